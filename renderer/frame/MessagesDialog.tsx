import { CircleCheck, Printer } from 'lucide-react';
import type { ReactNode } from 'react';
import { hasAccess } from '../../shared/api/access';
import { ACTION_STATES, type ActionView } from '../../shared/api/actions';
import { describeCommand, describeCount, describeSale } from '../../shared/api/commandText';
import { findName, formatSale } from '../../shared/api/orderText';
import type { KioskView, SaleView } from '../../shared/api/service';
import { listUnprintedTickets } from '../../shared/api/unprinted';
import type { VoidResponse } from '../../shared/commands/void';
import { usesCard } from '../../shared/domain/takings';
import { routeQuery, useQuery, useSaleView } from '../api/queries';
import { acknowledge, getCheckingText, isUnableToSubmit, useAction, useDelayedActions } from '../features/actions/useAction';
import { RefundDue } from '../features/cash/LargeAmount';
import { OpenDrawer } from '../features/cash/OpenDrawer';
import { UnprintedRow } from '../features/print-jobs/UnprintedRow';
import { findRefundDue } from '../features/sold-tickets/refundDue';
import { ExcessWarning } from '../features/sold-tickets/TerminalWarning';
import { isOffline } from '../features/stock/offline';
import { ignoreDoubleTap } from '../input/touch';
import { messages, region } from '../messages';
import { Dialog, DialogActions } from '../ui/Dialog';
import { ErrorLine, ErrorText, refusalError } from '../ui/errors';
import { formatMoney, formatTimestamp } from '../ui/format';
import { List, ListRow, type RowAction, RowButton } from '../ui/List';
import { ScrollRegion, Section, StatusLine } from '../ui/layout';
import { NoticeRows } from './NoticeRows';
import type { Notice } from './notices';
import type { UnfinishedItems } from './useUnfinishedItems';

const NO_UNFINISHED_ITEMS: UnfinishedItems = { actions: [], unprinted: [], remoteSales: [] };

interface MessagesDialogProps {
  readonly notices: readonly Notice[];
  /** Null if nobody is signed in. */
  readonly unfinishedItems: UnfinishedItems | null;
  readonly view: KioskView;
  readonly onPrint: (sale: string) => void;
  readonly onClose: () => void;
}

/** Lists all notices, delayed actions and unprinted sales. What the person who is signed in can act on comes first. */
export function MessagesDialog({ notices, unfinishedItems, view, onPrint, onClose }: MessagesDialogProps) {
  const texts = messages.openSales;
  const { actions, unprinted, remoteSales } = unfinishedItems ?? NO_UNFINISHED_ITEMS;
  const unreachableSales = remoteSales.filter((other) => other.isKioskUnreachable);
  const sales = useQuery({ ...routeQuery('openSaleDetails'), enabled: unprinted.length > 0 }).data ?? [];
  const listUnprinted = (isOwn: boolean) =>
    unprinted.filter(({ sale: id }) => sales.some(({ sale, clerk }) => sale === id && (clerk === view.session.clerk?.id) === isOwn));
  // A problem without a button has its remedy in its text.
  const mayAct = ({ kind, action }: Notice) =>
    action === undefined ? kind === 'problem' : !action.needsManager || hasAccess(view.session, ['kiosks']);
  const renderNotices = (title: string, list: readonly Notice[]) =>
    list.length > 0 && (
      <Section title={title}>
        <NoticeRows notices={list} onDone={onClose} />
      </Section>
    );
  const renderSales = (title: string, list: readonly { readonly sale: string }[]) =>
    list.length > 0 && (
      <Section title={title}>
        <List>
          {list.map(({ sale }) => (
            <UnprintedRow key={sale} id={sale} view={view} onPrint={onPrint} />
          ))}
        </List>
      </Section>
    );
  return (
    <Dialog title={texts.title} onClose={onClose}>
      <ScrollRegion className="stack-wide scroll" aria-label={texts.title}>
        {actions.length > 0 && (
          <Section title={messages.actions.title}>
            {actions.some(({ state }) => state === 'done' || state === 'refused') && <p className="hint">{messages.actions.hint}</p>}
            <List>
              {actions.map((action) => (
                <ActionRow key={action.command.requestId} action={action} view={view} onPrint={onPrint} />
              ))}
            </List>
          </Section>
        )}
        {renderNotices(texts.toDo, notices.filter(mayAct))}
        {renderSales(texts.unprintedTitle, listUnprinted(true))}
        {renderNotices(
          texts.toKnow,
          notices.filter((notice) => !mayAct(notice)),
        )}
        {renderSales(texts.othersTitle, listUnprinted(false))}
        {renderSales(texts.elsewhereTitle, unreachableSales)}
        {unfinishedItems !== null && !isOffline(view) && actions.length + unprinted.length + unreachableSales.length === 0 && (
          <StatusLine icon={CircleCheck} text={texts.none} />
        )}
      </ScrollRegion>
      <DialogActions close={messages.common.close} focusClose />
    </Dialog>
  );
}

function ActionRow({ action, view, onPrint }: { action: ActionView; view: KioskView; onPrint: (sale: string) => void }) {
  const { command, response } = action;
  const cancelAction = useAction();
  const sale = useSaleView(response?.ok && (response.op === 'buy' || response.op === 'payment') ? response.sale : null);
  const { currency } = view.site;
  const state =
    action.state === 'refused' && response?.ok === false && response.said?.code === 'outcome_forgotten' ? 'unknown' : action.state;
  const { isOpen, isUnpaid } = ACTION_STATES[action.state];
  const isUnprinted =
    sale === null || sale.items.some(({ printed, states }) => states.some((ticket, index) => ticket !== 'void' && printed[index] === 0));
  // An unpaid sale would be offered for printing once its message is gone, so the message stays while it has an unprinted ticket.
  const mayDismiss = !isOpen && !(isUnpaid && isUnprinted);
  const { clerks } = view.session;
  const site = { ...view.site, events: view.events, packages: view.packages, clerks, messages };
  const cancel = state === 'checking' &&
    command.op === 'buy' && {
      label: messages.openSales.cancelSale,
      onClick: () => void cancelAction.run({ op: 'cancel', target: command.requestId }),
    };
  const print = sale?.status === 'live' &&
    !isUnpaid &&
    (command.op === 'buy' || isUnprinted) && {
      label: messages.common.print,
      icon: Printer,
      onClick: () => onPrint(sale.sale),
    };
  const dismiss = mayDismiss && { label: messages.common.ok, onClick: ignoreDoubleTap(() => void acknowledge(command.requestId)) };
  // Printing is the next step until every ticket has come out. The other button opens with the row.
  const needsPrint = sale !== null && listUnprintedTickets(sale).length > 0;
  const [next, other]: RowAction[] = (needsPrint ? [cancel, print, dismiss] : [cancel, dismiss, print]).flatMap((offer) => offer || []);
  const subject =
    command.op === 'buy' && response?.ok && response.op === 'buy'
      ? describeSale(response, command.guest, site)
      : describeCommand(command, site);
  return (
    <ListRow
      data-testid="delayed-action"
      data-state={state}
      tone={state === 'done' ? undefined : ['refused', 'not_cancelled', 'not_changed'].includes(state) ? 'bad' : 'waits'}
      title={`${messages.actions.states[state]} · ${subject}`}
      detail={`${formatTimestamp(command.at, view.site.timeZone)} · ${findName(clerks, command.clerk)}`}
      action={next}
      footer={
        <>
          <span>
            {sale !== null && sale.status !== 'live' && !isOpen
              ? messages.openSales.voidedText(sale.sale)
              : describeOutcome(action, currency)}
          </span>
          {action.card && isUnpaid && <ExcessWarning excess={action.card.excess} currency={currency} />}
          {action.answerRefusal && (sale?.status ?? 'live') === 'live' && <ErrorText error={refusalError(action.answerRefusal)} />}
          {sale && <OpenDrawer sale={sale.sale} />}
          <ErrorLine error={cancelAction.error} />
          {cancelAction.approval}
        </>
      }
    >
      {other && <RowButton className="self-start" {...other} />}
    </ListRow>
  );
}

function LateRefund({ response, reason, currency }: { response: VoidResponse; reason: string | undefined; currency: string }) {
  const [sale, actions] = [useSaleView(response.sale), useDelayedActions()];
  return (
    <span className="refund-row flex-column">
      {sale && <RefundDue refund={findRefundDue(sale, response.refund, reason, actions)} currency={currency} />}
    </span>
  );
}

function describePaid({ total, payment }: Pick<SaleView, 'total' | 'payment'>, currency: string): string {
  const changeText = payment.change > 0 ? ` · ${messages.result.changeDue} ${formatMoney(payment.change, currency)}` : '';
  return `${formatMoney(total, currency)} ${messages.payment.kinds[payment.kind]}${changeText}`;
}

/** Describes the outcome of an action, and what the clerk still has to do. */
function describeOutcome({ command, response, state, card, quote }: ActionView, currency: string): ReactNode {
  if (command.op === 'payment' && card !== undefined) {
    if (state === 'done') return messages.actions.doneText;
    const [cash, byCard] = [formatMoney(card.owed.cash, currency), formatMoney(card.excess.card, currency)];
    if (state === 'not_changed') return messages.payment.notChanged(command.sale, cash, byCard);
    return messages.payment[isUnableToSubmit() ? 'changeElsewhere' : 'changing'](command.sale, cash);
  }
  if (state === 'cancelling') return messages.openSales.cancellingText;
  if (response === null) return getCheckingText();
  if (!response.ok)
    return response.op === 'buy' && response.reason === 'cancelled' ? (
      [messages.result.cancelledText, usesCard(quote) && messages.payment.cancelledElsewhere].filter(Boolean).join(' ')
    ) : (
      <ErrorText error={refusalError(response)} />
    );
  switch (response.op) {
    case 'buy': {
      const { sale, items, tickets } = response;
      if (state === 'not_cancelled') return messages.payment.notCancelled(sale);
      return `${formatSale(sale, items, tickets, messages)} · ${describePaid(response, currency)}`;
    }
    case 'payment':
      return describePaid(response, currency);
    case 'void':
      return <LateRefund response={response} reason={command.op === 'void' ? command.reason : undefined} currency={currency} />;
    case 'replace':
      return response.notQueued ? messages.replacing.notQueued : messages.replacing.queued;
    case 'admit':
      return (
        messages.gate.markManual(messages.gate.done[response.action], response.manual) +
        (response.unmatched ? ` · ${messages.gate.lists.unmatched}` : '') +
        (response.check === null ? '' : ` · ${messages.gate.checkId(response.check)}`)
      );
    case 'shift':
      return response.closed ? describeCount(response.closed, { currency, region, messages }) : messages.actions.doneText;
    default:
      return messages.actions.doneText;
  }
}
