import { type ReactElement, type ReactNode, useRef, useState } from 'react';
import { hasAccess } from '../../../shared/api/access';
import type { PageRequest } from '../../../shared/api/requests';
import type { Response } from '../../../shared/api/responses';
import type { Approval, RequiredApproval } from '../../../shared/api/session';
import type { LocalizedMessage } from '../../../shared/i18n/messages';
import { call, send } from '../../api/call';
import { routeQuery, useQuery, useRoute } from '../../api/queries';
import { ClerkSelect, sortClerks } from '../../input/clerks';
import { PinField } from '../../input/PinField';
import { messages } from '../../messages';
import { Dialog, DialogActions, DialogForm } from '../../ui/Dialog';
import { useEffect } from '../../ui/effects';
import { type DisplayError, ErrorLine, refusalError, toDisplayError } from '../../ui/errors';
import { capitalize } from '../../ui/format';
import { Kept } from '../../ui/Kept';
import { type ApprovableRequest, describeSubject } from './approvalSubject';

interface PinDialogProps {
  readonly requiredPermission: RequiredApproval;
  /** Overrides the dialog's texts. By default, a clerk is asked to get a manager, and a signed-in manager is asked to reenter their PIN. */
  readonly texts?: { readonly title: string; readonly text: string; readonly allow: string };
  /** Says what is to be approved. It may be null only if the title in `texts` says so. */
  readonly subject: ReactElement | null;
  /** See `Dialog`. */
  readonly hasEntries?: boolean;
  /** Called with the entered PIN. Resolves with an error to show in the dialog, or with null if there is none. */
  readonly onSubmit: (approval: Approval) => Promise<DisplayError | null>;
  readonly onClose: () => void;
}

interface ApprovalDialogProps extends Pick<PinDialogProps, 'requiredPermission' | 'texts'> {
  readonly request: PageRequest & ApprovableRequest;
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
function Subject({ request }: { request: ApprovableRequest }) {
  const view = useRoute('view').data!;
  const needsSale = request.op === 'payment' || request.op === 'void';
  const { data: sale } = useQuery({ ...routeQuery('sale', 'sale' in request ? request.sale : ''), enabled: needsSale });
  const { data: facts } = useQuery({ ...routeQuery('refundFacts', sale?.sale ?? ''), enabled: request.op === 'void' && Boolean(sale) });
  const { data: shift } = useQuery({ ...routeQuery('shiftReport', view.session.shift?.shift ?? 0), enabled: request.op === 'shift' });
  const [action, ...amounts] = describeSubject(request, { ...view, sale, facts, oldFloat: shift?.float });
  return (
    <p className="approval-subject flex-column" data-testid="approval-subject">
      {action}
      {amounts.map((amount) => (
        <strong key={amount}>{amount}</strong>
      ))}
    </p>
  );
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
          subject={null}
          hasEntries={wasAllowed.current}
          onEnd={(entered) => (entered === null ? onClose() : setApproval(entered))}
        />
      )}
    </>
  );
}

interface ManagerPinDialogProps extends Pick<PinDialogProps, 'hasEntries' | 'subject'> {
  readonly title: string;
  readonly onEnd: (approval: Approval | null) => void;
}

/** Asks for a manager's PIN until a correct one is entered. `onEnd` receives the approval, or null if the dialog was closed. */
export function ManagerPinDialog({ title, onEnd, ...props }: ManagerPinDialogProps) {
  const check = (entered: Approval) =>
    call('checkManager', entered).then(() => {
      onEnd(entered);
      return null;
    }, toDisplayError);
  const texts = { title, text: messages.flows.pin, allow: messages.common.continue };
  return <PinDialog {...props} requiredPermission="kiosks" texts={texts} onSubmit={check} onClose={() => onEnd(null)} />;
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
