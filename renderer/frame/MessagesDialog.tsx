import { CircleCheck, CircleX, Hourglass } from 'lucide-react';
import { type ReactNode, useState } from 'react';
import { hasAccess } from '../../shared/api/access';
import { ACTION_STATES, type ActionView } from '../../shared/api/actions';
import { describeCommand, describeCount, describeOrder, describeSale } from '../../shared/api/commandText';
import { findName, formatSale } from '../../shared/api/orderText';
import { isInProgress } from '../../shared/api/printing';
import type { KioskView, SaleView } from '../../shared/api/service';
import type { EventAction } from '../../shared/commands/events/event.format';
import { nameListsLacking } from '../../shared/domain/gate/listEvents';
import { usesCard } from '../../shared/domain/money/takings';
import { describeAdmission, describeIdCheck } from '../../shared/i18n/checkInText';
import { getSiteTime } from '../api/clock';
import { routeQuery, usePrintQueue, useQuery, useSaleView } from '../api/queries';
import { ClearAll } from '../features/actions/ClearAll';
import { acknowledge, getCheckingText, isUnableToSubmit, useAction, useDelayedActions } from '../features/actions/useAction';
import { describeFailure, describeRefund } from '../features/cash/LargeAmount';
import { OpenDrawer } from '../features/cash/OpenDrawer';
import { PrintJobRows } from '../features/print-jobs/PrintJobRow';
import { listAskedJobs } from '../features/print-jobs/printStage';
import { UnprintedRow } from '../features/print-jobs/UnprintedRow';
import { CancelDialog } from '../features/sold-tickets/CancelDialog';
import { nameOutcome } from '../features/sold-tickets/saleStatus';
import { ExcessWarning } from '../features/sold-tickets/TerminalWarning';
import { isOffline } from '../features/stock/offline';
import { ignoreDoubleTap } from '../input/touch';
import { messages, region } from '../messages';
import { Dialog, DialogActions } from '../ui/Dialog';
import { ErrorLine, ErrorText, refusalError } from '../ui/errors';
import { formatMoney, formatShortDateTime } from '../ui/format';
import { List, ListRow, RowButton } from '../ui/List';
import { ScrollRegion, Section, StatusLine } from '../ui/layout';
import { NoticeRows } from './NoticeRows';
import { isPlainReport, type Notice } from './notices';
import type { UnfinishedItems } from './useUnfinishedItems';

const NO_UNFINISHED_ITEMS: UnfinishedItems = { actions: [], jobs: [], unprinted: [], remoteSales: [] };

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
  const queue = usePrintQueue();
  const { actions, jobs, unprinted, remoteSales } = unfinishedItems ?? NO_UNFINISHED_ITEMS;
  const unreachableSales = remoteSales.filter((other) => other.isKioskUnreachable);
  const sales = useQuery({ ...routeQuery('openSaleDetails'), enabled: unprinted.length > 0 }).data ?? [];
  // The lists leave out what another screen shows, and a clerk who may not print knows nothing of the tickets.
  const isQueueIdle = queue !== null && !queue.jobs.some((job) => job.kind === 'tickets' && isInProgress(job));
  const openCount = useDelayedActions().length + jobs.length + unprinted.length + unreachableSales.length;
  const isAllClear = unfinishedItems !== null && !isOffline(view) && isQueueIdle && openCount === 0;
  const listUnprinted = (isOwn: boolean) =>
    unprinted.filter(({ sale: id }) => sales.some(({ sale, clerk }) => sale === id && (clerk === view.session.clerk?.id) === isOwn));
  // A problem without a button has its remedy in its text.
  const mayAct = ({ kind, action }: Notice) =>
    action === undefined ? kind === 'problem' : !action.needsManager || hasAccess(view.session, ['kiosks']);
  const renderRows = (title: string, count: number, rows: ReactNode) =>
    count > 0 && (
      <Section title={title}>
        <List>{rows}</List>
      </Section>
    );
  const toSaleRow = ({ sale }: { readonly sale: string }) => <UnprintedRow key={sale} id={sale} view={view} onPrint={onPrint} />;
  // Several messages that only inform share one OK. Their own would slide under the finger, one after the other.
  const informing = [...actions.filter(onlyInforms), ...notices.filter(isPlainReport)];
  const shared = informing.length > 1 ? informing : [];
  const [sharedActions, sharedNotices] = [actions.filter((one) => shared.includes(one)), notices.filter((one) => shared.includes(one))];
  const otherActions = actions.filter((action) => !shared.includes(action));
  const clearShared = () => {
    for (const { command } of sharedActions) void acknowledge(command.requestId);
    for (const { action } of sharedNotices) action?.run();
  };
  const toActionRow = (action: ActionView) => (
    <ActionRow key={action.command.requestId} action={action} view={view} hasOk={!shared.includes(action)} onPrint={onPrint} />
  );
  const renderSales = (title: string, list: readonly { readonly sale: string }[]) => renderRows(title, list.length, list.map(toSaleRow));
  const renderNotices = (title: string, isToDo: boolean) => {
    const list = notices.filter((notice) => mayAct(notice) === isToDo && !shared.includes(notice));
    return renderRows(title, list.length, <NoticeRows notices={list} onDone={onClose} />);
  };
  return (
    <Dialog className="messages" title={texts.title} onClose={onClose}>
      <ScrollRegion className="stack-wide scroll guards-taps" aria-label={texts.title}>
        {queue && renderRows(messages.nav.printing, jobs.length, <PrintJobRows jobs={jobs} view={view} queue={queue} />)}
        {renderRows(messages.actions.title, otherActions.length, otherActions.map(toActionRow))}
        {shared.length > 0 && (
          <Section title={texts.answers}>
            <ClearAll ids={shared.map((one) => ('command' in one ? one.command.requestId : one.title))} onClear={clearShared} />
            <List>
              {sharedActions.map(toActionRow)}
              <NoticeRows notices={sharedNotices.map((notice) => ({ ...notice, action: undefined }))} onDone={onClose} />
            </List>
          </Section>
        )}
        {renderNotices(texts.toDo, true)}
        {renderSales(texts.unprintedTitle, listUnprinted(true))}
        {renderNotices(texts.toKnow, false)}
        {renderSales(texts.othersTitle, listUnprinted(false))}
        {renderSales(texts.elsewhereTitle, unreachableSales)}
        {isAllClear && <StatusLine icon={CircleCheck} text={texts.none} />}
      </ScrollRegion>
      <DialogActions close={messages.common.close} focusClose />
    </Dialog>
  );
}

const isForgotten = ({ state, response }: ActionView) =>
  state === 'refused' && response?.ok === false && response.said?.code === 'outcome_forgotten';

/** Whether an action's outcome is known, and names no money that the clerk has to hand over. */
function onlyInforms(action: ActionView): boolean {
  const { state, response } = action;
  if (response?.ok !== true) return state === 'refused' && !isForgotten(action);
  const hasChange = (response.op === 'buy' || response.op === 'payment') && response.payment.change > 0;
  return state === 'done' && response.op !== 'void' && !hasChange;
}

function ActionRow({
  action,
  view,
  hasOk,
  onPrint,
}: Pick<MessagesDialogProps, 'view' | 'onPrint'> & { action: ActionView; hasOk: boolean }) {
  const { command, response, quote } = action;
  const [cancelAction, queue] = [useAction(), usePrintQueue()];
  const [isAsking, setAsking] = useState(false);
  const sale = useSaleView(response?.ok && (response.op === 'buy' || response.op === 'payment') ? response.sale : null);
  const { currency } = view.site;
  const state = isForgotten(action) ? 'unknown' : action.state;
  const { isOpen, isUnpaid } = ACTION_STATES[action.state];
  const isUnprinted =
    sale === null || sale.items.some(({ printed, states }) => states.some((ticket, index) => ticket !== 'void' && printed[index] === 0));
  // An unpaid sale would be offered for printing once its message is gone, so the message stays while it has an unprinted ticket.
  const mayDismiss = hasOk && !isOpen && !(isUnpaid && isUnprinted);
  const { clerks } = view.session;
  const site = { ...view.site, events: view.events, packages: view.packages, clerks, messages };
  const cancel = state === 'checking' && command.op === 'buy' && { label: messages.result.cancelSale, onClick: () => setAsking(true) };
  const cancelSale = () => void cancelAction.run({ op: 'cancel', target: command.requestId });
  const openSales = useQuery({ ...routeQuery('openSales'), enabled: queue !== null }).data?.unprinted;
  const toPrint = openSales?.find(({ sale: id }) => id === sale?.sale && !isUnpaid && listAskedJobs(queue, id).length === 0);
  const dismiss = mayDismiss && { label: messages.common.ok, onClick: ignoreDoubleTap(() => void acknowledge(command.requestId)) };
  // The dialog that offers a new event to the guest lists was closed before the event was saved.
  const newEvent = response?.ok && command.op === 'event' && command.action.action.kind === 'create' ? command.event : null;
  const lackingLists = newEvent === null ? [] : nameListsLacking(view.lists, newEvent);
  const sold = response?.ok && response.op === 'buy' && response;
  const order = command.op === 'buy' && (sold ? describeSale(sold, command.guest, site) : describeOrder(command, site));
  const saleLabels = order && { done: sale ? nameOutcome(sale) : messages.sales.statuses.live, refused: messages.result.refused };
  const labels = { ...messages.actions.states, ...saleLabels };
  const tone = state === 'done' ? undefined : ['refused', 'not_cancelled', 'not_changed'].includes(state) ? 'bad' : 'waits';
  return (
    <ListRow
      key={state}
      data-testid="delayed-action"
      data-state={state}
      lead={tone === 'bad' ? <CircleX /> : tone === 'waits' ? <Hourglass /> : <CircleCheck />}
      tone={tone}
      title={`${labels[state]} · ${order || describeCommand(command, site)}`}
      detail={`${formatShortDateTime(command.at, view.site.timeZone, getSiteTime())} · ${findName(clerks, command.clerk)}`}
      value={toPrint && <RowButton label={messages.common.print} onClick={() => onPrint(toPrint.sale)} />}
      action={cancel || dismiss || undefined}
      footer={
        <>
          <span>
            {sale !== null && sale.status !== 'live' && !isOpen
              ? messages.openSales.voidedText(sale.sale)
              : describeOutcome(action, currency)}
          </span>
          {lackingLists.length > 0 && <span className="text-warn">{messages.events.lists.lacking(lackingLists.join(', '))}</span>}
          {action.card && isUnpaid && <ExcessWarning excess={action.card.excess} currency={currency} />}
          {action.answerRefusal && (sale?.status ?? 'live') === 'live' && <ErrorText error={refusalError(action.answerRefusal)} />}
          {sale && <OpenDrawer sale={sale.sale} />}
          <ErrorLine error={cancelAction.error} />
          {cancel && isAsking && <CancelDialog total={quote?.total ?? null} onCancel={cancelSale} onClose={() => setAsking(false)} />}
          {cancelAction.approval}
        </>
      }
    />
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
      return <strong>{[...describeRefund(response.refund, currency), ...describeFailure(response, currency)].join(' ')}</strong>;
    case 'replace':
      return response.notQueued ? messages.replacing.notQueued : messages.replacing.queued;
    case 'admit':
      return (
        describeAdmission(response, messages) +
        (response.unmatched ? ` · ${messages.gate.lists.unmatched}` : '') +
        (response.check === null ? '' : ` · ${describeIdCheck(response, messages)}`)
      );
    case 'shift':
      return response.closed ? describeCount(response.closed, { currency, region, messages }) : messages.actions.doneText;
    default:
      return command.op === 'event' ? describeEventDone(command.action.action) : messages.actions.doneText;
  }
}

/** New prices and imports send one request for each event, so others may be missing. Both are safe to repeat. */
function describeEventDone(action: EventAction): string {
  const texts = messages.actions;
  if (action.kind === 'change' && action.prices !== undefined) return texts.pricesDoneText;
  const fields = action.kind === 'create' ? action.event : action;
  const mayBeImported = 'uid' in fields || (action.kind === 'change' && action.starts !== undefined);
  return mayBeImported ? texts.importDoneText : texts.doneText;
}
