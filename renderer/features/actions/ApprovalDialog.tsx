import { type ReactNode, useRef, useState } from 'react';
import { hasAccess } from '../../../shared/api/access';
import { findName } from '../../../shared/api/orderText';
import { previewPayback, type RefundFacts } from '../../../shared/api/refundQuote';
import type { PageRequest } from '../../../shared/api/requests';
import type { Response } from '../../../shared/api/responses';
import type { KioskView, SaleView } from '../../../shared/api/service';
import type { Approval, RequiredApproval } from '../../../shared/api/session';
import { hasTakenPlace } from '../../../shared/domain/events/eventTimes';
import { needsManager } from '../../../shared/domain/money/paymentKinds';
import { namePayment } from '../../../shared/i18n/checkText';
import type { LocalizedMessage } from '../../../shared/i18n/messages';
import { call, send } from '../../api/call';
import { getSiteTime } from '../../api/clock';
import { routeQuery, useQuery, useRoute } from '../../api/queries';
import { ClerkSelect, sortClerks } from '../../input/clerks';
import { PinField } from '../../input/PinField';
import { messages } from '../../messages';
import { Dialog, DialogActions, DialogForm } from '../../ui/Dialog';
import { useEffect } from '../../ui/effects';
import { type DisplayError, ErrorLine, refusalError, toDisplayError } from '../../ui/errors';
import { capitalize, formatMoney, joinFacts } from '../../ui/format';
import { Kept } from '../../ui/Kept';
import { describeFailure } from '../cash/LargeAmount';

interface PinDialogProps {
  readonly requiredPermission: RequiredApproval;
  /** Overrides the dialog's texts. By default, a clerk is asked to get a manager, and a signed-in manager is asked to reenter their PIN. */
  readonly texts?: { readonly title: string; readonly text: string; readonly allow: string };
  /** Says what is to be approved. */
  readonly subject?: ReactNode;
  /** See `Dialog`. */
  readonly hasEntries?: boolean;
  /** Called with the entered PIN. Resolves with an error to show in the dialog, or with null if there is none. */
  readonly onSubmit: (approval: Approval) => Promise<DisplayError | null>;
  readonly onClose: () => void;
}

interface ApprovalDialogProps extends Pick<PinDialogProps, 'requiredPermission' | 'texts'> {
  readonly request: PageRequest;
  /** The message with which the kiosk has asked for approval. */
  readonly why?: LocalizedMessage | undefined;
  /** Receives the response, or null if nobody approved the request. */
  readonly onEnd: (response: Response | null) => void;
}

/** Asks somebody with the required permission to approve a single request with their PIN. This does not sign them in. */
export function ApprovalDialog({ request, why, onEnd, ...props }: ApprovalDialogProps) {
  /** Closing the dialog can't cancel a request in flight, so `onEnd` is then deferred until the response arrives. */
  const state = useRef({ isSending: false, wasClosed: false }).current;
  const close = () => {
    state.wasClosed = true;
    if (!state.isSending) onEnd(null);
  };
  const submit = async (approval: Approval) => {
    state.isSending = true;
    const response = await send(request, approval);
    state.isSending = false;
    if (!state.wasClosed && !response.ok && (response.reason === 'wrong_pin' || response.reason === 'not_permitted'))
      return refusalError(response);
    onEnd(response);
    return null;
  };
  // The other messages say no more than the dialog does.
  const inDoubt = why?.code === 'refund_in_doubt' && {
    texts: { ...messages.approval, text: `${capitalize(messages.formatMessage(why))}.` },
  };
  return <PinDialog {...props} {...inDoubt} subject={<Subject request={request} />} onSubmit={submit} onClose={close} />;
}

/** Says what a request does and how much money it moves, because the dialog covers the screen that said so. */
function Subject({ request }: { request: PageRequest }) {
  const view = useRoute('view').data!;
  const needsSale = request.op === 'payment' || request.op === 'void';
  const { data: sale } = useQuery({ ...routeQuery('sale', 'sale' in request ? request.sale : ''), enabled: needsSale });
  const { data: facts } = useQuery({ ...routeQuery('refundFacts', sale?.sale ?? ''), enabled: request.op === 'void' && Boolean(sale) });
  const { data: shift } = useQuery({ ...routeQuery('shiftReport', view.session.shift?.shift ?? 0), enabled: request.op === 'shift' });
  const [action, ...amounts] = describeRequest(request, view, { sale, facts, oldFloat: shift?.float });
  if (action === undefined) return null;
  return (
    <p className="approval-subject flex-column" data-testid="approval-subject">
      {action}
      {amounts.map((amount) => (
        <strong key={amount}>{amount}</strong>
      ))}
    </p>
  );
}

/** Returns the action and then its amounts. It returns nothing for a request whose dialog or console line already names it. */
function describeRequest(
  request: PageRequest,
  { site, session, events }: KioskView,
  { sale, facts, oldFloat }: { sale: SaleView | null | undefined; facts: RefundFacts | null | undefined; oldFloat: number | undefined },
): readonly string[] {
  const texts = messages.approval.actions;
  const money = (cents: number) => formatMoney(cents, site.currency);
  switch (request.op) {
    case 'void': {
      const isPast = events.some(
        (one) => (request.tickets ?? sale?.items)?.some(({ event }) => event === one.id) && hasTakenPlace(one, getSiteTime()),
      );
      const action = joinFacts(texts.refund(request.sale), isPast && messages.voiding.pastShort);
      if (!sale || !facts) return [action];
      const payback = previewPayback(sale, facts, request);
      const { cash, card } = payback.back;
      const amounts = [cash > 0 && texts.inCash(money(cash)), card > 0 && texts.toCard(money(card))].filter((text) => text !== false);
      const nothing = sale.payment.reference === undefined ? messages.voiding.nothing : namePayment(sale.payment, messages);
      return [action, ...(amounts.length > 0 ? amounts : [nothing]), ...describeFailure(payback, site.currency)];
    }
    case 'payment':
      return [texts.payment(request.sale, namePayment(request.payment, messages)), ...(sale?.total ? [money(sale.total)] : [])];
    case 'shift': {
      const { action } = request;
      if (action.kind === 'close') return [messages.shift.close, money(action.counted)];
      if (action.kind === 'float' && (action.shift ?? session.shift?.shift) === session.shift?.shift && oldFloat !== undefined)
        return [messages.shift.steps.float.title, messages.shift.fromTo(money(oldFloat), money(action.float))];
      if (action.kind === 'open' || action.kind === 'float') return [messages.shift.steps[action.kind].title, money(action.float)];
      if (action.kind === 'drop') return [messages.safeDrop.title, money(action.cents)];
      if (action.kind === 'take-back') return [messages.safeDrop.takeBack.subject, money(action.cents)];
      return [`${messages.shift[action.kind]}: ${action.reason}`, money(action.cents)];
    }
    case 'bank': {
      const [{ action }, { log, make }] = [request, messages.deposits];
      if (action.kind === 'make') return [make, money(action.total)];
      return [action.kind === 'earlier' ? log.earlier : log.takeBack(action.deposit, action.reason)];
    }
    case 'recount':
      return [`${messages.shift.recount.title}, ${messages.shift.numbered(request.shift)}: ${request.reason}`, money(request.counted)];
    case 'buy': {
      const { payment, expects } = request;
      const invoice = payment && needsManager(payment) ? [namePayment(payment, messages), ...(expects ? [money(expects)] : [])] : [];
      if (request.guest === undefined) return invoice;
      const lines = request.items.flatMap(({ n, event, category }) => {
        const price = events.find(({ id }) => id === event)?.categories.find(({ id }) => id === category);
        return price?.comp ? messages.sell.order(n, price.name) : [];
      });
      return [messages.comps.for(request.guest), lines.join(', '), ...invoice];
    }
    case 'replace':
      return [texts.replace(request.sale)];
    case 'admit':
      if (request.action === 'undo') return [texts.undoScan];
      return request.manual ? [messages.gate.modes[request.action ?? 'in'], messages.gate.lists.typed] : [];
    case 'event':
      return request.action.kind === 'revalidate' ? [messages.events.revalidate, findName(events, request.action.event)] : [];
    case 'clerk':
      return [texts.clerk(request.action.name ?? findName(session.clerks, request.action.target))];
    default:
      return [];
  }
}

interface ManagerPinGuardProps {
  readonly title: string;
  /** If true, the content is shown without asking for a PIN. */
  readonly skipsPin?: boolean;
  readonly onClose: () => void;
  /** Renders the content, which must send `approval` with each of its calls. `approval` is undefined if no PIN is needed. */
  readonly children: (approval: Approval | undefined) => ReactNode;
}

/** Asks for a manager's PIN before showing `children`. After a lock it asks again, and then shows them as they were. */
export function ManagerPinGuard({ title, skipsPin = false, onClose, children }: ManagerPinGuardProps) {
  const { session } = useRoute('view').data!;
  const [approval, setApproval] = useState<Approval>();
  const isExempt = skipsPin || session.state === 'set_up' || (session.demo && hasAccess(session, ['kiosks']));
  const isAllowed = approval !== undefined || isExempt;
  const wasAllowed = useRef(false);
  wasAllowed.current ||= approval !== undefined;
  useEffect(() => () => setApproval(undefined), []);
  return (
    <>
      <Kept isShown={isAllowed}>{children(approval)}</Kept>
      {!isAllowed && (
        <ManagerPinDialog
          title={title}
          hasEntries={wasAllowed.current}
          onEnd={(entered) => (entered === null ? onClose() : setApproval(entered))}
        />
      )}
    </>
  );
}

interface ManagerPinDialogProps extends Partial<Pick<PinDialogProps, 'hasEntries' | 'requiredPermission'>> {
  readonly title: string;
  readonly onEnd: (approval: Approval | null) => void;
}

/** Asks for a manager's PIN until a correct one is entered. `onEnd` receives the approval, or null if the dialog was closed. */
export function ManagerPinDialog({ title, requiredPermission = 'kiosks', onEnd, ...props }: ManagerPinDialogProps) {
  const check = (entered: Approval) =>
    call('checkManager', entered).then(() => {
      onEnd(entered);
      return null;
    }, toDisplayError);
  const texts =
    requiredPermission === 'own_pin' ? messages.approval.own : { title, text: messages.flows.pin, allow: messages.common.continue };
  return <PinDialog {...props} requiredPermission={requiredPermission} texts={texts} onSubmit={check} onClose={() => onEnd(null)} />;
}

/** Asks for the name and the PIN of a clerk who has the permission `requiredPermission`, or only for the clerk's own PIN. */
export function PinDialog({ requiredPermission, texts: customTexts, subject, hasEntries = false, onSubmit, onClose }: PinDialogProps) {
  const { session } = useRoute('view').data!;
  const isOwn = requiredPermission === 'own_pin';
  const texts = customTexts ?? (isOwn || hasAccess(session, [requiredPermission]) ? messages.approval.own : messages.approval);
  const approvers = sortClerks(session.clerks, session.recentClerks).filter(({ id, active, permissions }) =>
    isOwn ? id === session.clerk?.id : active && permissions.includes(requiredPermission),
  );
  const [selectedId, setSelectedId] = useState(session.clerk?.id);
  const clerk = (approvers.find(({ id }) => id === selectedId) ?? approvers[0])?.id ?? '';
  const [pin, setPin] = useState('');
  const [busy, setBusy] = useState(false);
  const [error, setError] = useState<DisplayError | null>(null);
  const submit = async () => {
    setBusy(true);
    setError(null);
    setError(await onSubmit({ clerk, pin }));
    setBusy(false);
    setPin('');
  };
  return (
    <Dialog title={texts.title} hasEntries={hasEntries} onClose={onClose}>
      {approvers.length === 0 ? (
        <p>{messages.approval.nobody}</p>
      ) : (
        <DialogForm onSubmit={submit}>
          <div className="form-pair form-pair-top">
            <div className="stack-wide">
              {subject}
              <p>{texts.text}</p>
              {!isOwn && <ClerkSelect label={messages.approval.who} value={clerk} clerks={approvers} onChange={setSelectedId} />}
              <ErrorLine error={error} />
            </div>
            <PinField label={isOwn ? messages.clerks.ownPin.old : messages.approval.pin} pin={pin} onPinChange={setPin} disabled={busy} />
          </div>
        </DialogForm>
      )}
      <DialogActions confirm={approvers.length > 0 ? texts.allow : undefined} disabled={busy || pin === ''} />
    </Dialog>
  );
}
