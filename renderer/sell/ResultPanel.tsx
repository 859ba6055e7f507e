import { CircleCheckBig, CircleX, CreditCard, Hourglass, Undo2 } from 'lucide-react';
import { type ReactNode, useState } from 'react';
import type { ActionView } from '../../shared/api/actions';
import type { PendingSale } from '../../shared/api/checkout';
import { describeOrder } from '../../shared/api/commandText';
import { findName, formatCount, formatOrder, groupByEvent, listPackageCounts } from '../../shared/api/orderText';
import { isInProgress, type PrintQueueView } from '../../shared/api/printing';
import { groupBy } from '../../shared/domain/groupBy';
import { findCashPart, isPartlyCash } from '../../shared/domain/money/paymentKinds';
import { computeTakings, usesCard } from '../../shared/domain/money/takings';
import type { SoldItem } from '../../shared/domain/sales/sales';
import { namePayment } from '../../shared/i18n/checkText';
import { formatTicketRanges } from '../../shared/i18n/ticketText';
import { routeQuery, useQuery, useView } from '../api/queries';
import { useUnwatchedActions } from '../features/actions/useAction';
import { LargeAmount, RefundDue } from '../features/cash/LargeAmount';
import { OpenDrawer } from '../features/cash/OpenDrawer';
import { AgreementDots, listDots, showsProtocol } from '../features/cluster/AgreementDots';
import { countTickets as countJobTickets, findPrintProgress } from '../features/print-jobs/printStage';
import { ReceiptButton } from '../features/print-jobs/ReceiptButton';
import { CancelDialog } from '../features/sold-tickets/CancelDialog';
import { isOffline } from '../features/stock/offline';
import { messages } from '../messages';
import { Button } from '../ui/Button';
import { ErrorText, refusalError } from '../ui/errors';
import { formatMoney } from '../ui/format';
import { ScrollRegion } from '../ui/layout';
import { memo } from '../ui/select';
import { CheckIn } from './CheckIn';
import { countTickets } from './cart';
import { findAskedCard, isEmpty } from './checkout/state';
import { dispatch, useCheckout } from './checkout/store';
import { EventName } from './EventName';
import { Idle, type IdleProps } from './Idle';
import type { CompletedSale, Pending, SaleState, Sold } from './saleState';

interface ResultPanelProps extends IdleProps {
  readonly school: string;
  readonly onPrint: (sale: string) => void;
  readonly onCancel: (requestId: string) => void;
}

const dismiss = () => dispatch({ type: 'dismiss' });
const editOrder = () => dispatch({ type: 'edit_order' });

/** Shows the progress or outcome of the latest sale, which stays visible until the next sale begins. */
export function ResultPanel(props: ResultPanelProps) {
  const { sale, cleared, waiting, card } = useCheckout((state) => ({
    sale: state.sale,
    cleared: state.cleared,
    waiting: isEmpty(state.draft) && state.waiting[0],
    card: findAskedCard(state)?.state,
  }));
  // This sale is a colleague's, or was made before a restart. It does not hold up the next one.
  const unwatched = useUnwatchedActions().find(
    ({ command, state }) => sale.kind === 'idle' && command.op === 'buy' && state === 'checking',
  );
  const kind = card ? 'asking' : unwatched ? 'checking' : sale.kind;
  return (
    <section
      className={`result stack guards-taps result-${kind}`}
      aria-live="polite"
      aria-label={messages.result.title}
      data-testid="result"
      data-state={kind}
    >
      {card ? (
        <ResultHeading icon={CreditCard} title={messages.actions.states[card]} />
      ) : unwatched ? (
        <Waiting kind="checking" sale={unwatched} onCancel={props.onCancel} />
      ) : (
        <ResultContent state={sale} {...props} />
      )}
      {cleared !== null && (
        <Button icon={Undo2} onClick={() => dispatch({ type: 'bring_back' })}>
          {messages.cart.restore(countTickets(cleared.cart))}
        </Button>
      )}
      {waiting && <Button onClick={() => dispatch({ type: 'fetch_waiting' })}>{messages.cart.waiting(countTickets(waiting.cart))}</Button>}
    </section>
  );
}

function ResultContent({ state, ...props }: ResultPanelProps & { readonly state: SaleState }) {
  const currency = useView(({ site }) => site.currency);
  const cash = 'pending' in state ? findCashPart(state.pending.order.payment) : 0;
  const cashBack = cash > 0 && (
    <p className="result-next dialog-warning semibold">{messages.payment.cashBack(formatMoney(cash, currency))}</p>
  );
  switch (state.kind) {
    case 'idle':
    case 'returned':
      return <Idle onNavigate={props.onNavigate} />;
    case 'selling':
    case 'checking':
    case 'cancelling':
      return <Waiting kind={state.kind} sale={state.pending} onCancel={props.onCancel} />;
    case 'cancelled':
    case 'refused':
      return (
        <>
          <ResultHeading icon={'refusal' in state ? CircleX : Undo2} title={messages.result.refused} />
          <Quote sale={state.pending} />
          <p>{'refusal' in state ? <ErrorText error={refusalError(state.refusal)} /> : messages.result.cancelledText}</p>
          {cashBack}
          <div className="result-actions">
            <Button onClick={dismiss}>{'refusal' in state ? messages.result.discard : messages.common.ok}</Button>
            <Button onClick={editOrder}>{messages.result.change}</Button>
          </div>
        </>
      );
    case 'sold':
      return (
        <>
          <SoldDetails sold={state.sold} school={props.school} currency={currency} />
          <Agreement {...state} />
          <SoldActions {...state} {...props} />
        </>
      );
    case 'undone': {
      const { sold, refund } = state;
      return (
        <>
          <ResultHeading icon={Undo2} title={messages.result.undone}>
            {refund && sold.total > 0 && <RefundDue refund={refund} currency={currency} />}
          </ResultHeading>
          {refund && refund.card > 0 && <p>{messages.payment.onlyIfCharged}</p>}
          <p>{messages.result.undoneText}</p>
          <p className="result-id">{messages.result.sale(sold.sale)}</p>
        </>
      );
    }
  }
}

/** A sale without an outcome, as the checkout or the outbox has it. */
type OpenSale = PendingSale | ActionView;

function toQuote(sale: OpenSale) {
  return 'order' in sale
    ? { id: sale.id, total: sale.order.expects, kind: sale.order.payment.kind }
    : { ...sale.quote!, id: sale.command.requestId };
}

function Quote({ sale }: { readonly sale: OpenSale }) {
  const { total, kind } = toQuote(sale);
  const parts = useCheckout(({ events, view: { site, packages, session } }) => [
    'order' in sale
      ? formatOrder(sale.order.items, events, messages)
      : sale.command.op === 'buy' && describeOrder(sale.command, { ...site, events, packages, clerks: session.clerks, messages }),
    total !== null && formatMoney(total, site.currency),
  ]);
  return <p className="semibold">{[...parts, messages.payment.kinds[kind]].filter(Boolean).join(' · ')}</p>;
}

function Waiting({ kind, sale, onCancel }: Pick<Pending & ResultPanelProps, 'kind' | 'onCancel'> & { readonly sale: OpenSale }) {
  const { result, reserve, demo } = messages;
  const { id, total } = toQuote(sale);
  const [askedId, ask] = useState<string | null>(null);
  const hints = useView((view) => ({
    selling: isOffline(view) ? reserve.saving : result.sellingHint,
    checking: isOffline(view) ? reserve.checking : view.isSlowMotion ? demo.slowMotion.waiting : result.checkingText,
    cancelling: result.cancellingText,
  }));
  return (
    <>
      <ResultHeading icon={Hourglass} title={result[kind]} />
      <Quote sale={sale} />
      <p>
        {hints[kind]} {kind === 'checking' && usesCard(toQuote(sale)) && messages.payment.notYet}
      </p>
      {kind === 'checking' && <Button onClick={() => ask(id)}>{result.cancelSale}</Button>}
      {kind === 'checking' && askedId === id && <CancelDialog total={total} onCancel={() => onCancel(id)} onClose={() => ask(null)} />}
    </>
  );
}

const SoldDetails = memo(({ sold, school, currency }: { sold: CompletedSale; school: string; currency: string }) => {
  const events = useView((view) => sold.items.map(({ event: id }) => ({ id, name: findName(view.events, id) })));
  const nextElsewhere = useCheckout(({ view, events }) => {
    if (!isOffline(view)) return view.connection === 'cut_off' && messages.result.nextElsewhere;
    const usedUp = events.filter(({ id, remaining }) => remaining === 0 && sold.items.some(({ event }) => event === id));
    return usedUp.length > 0 && messages.result.nextElsewhereFor(usedUp.map(({ name }) => name).join(', '));
  });
  const { change } = sold.payment;
  const { cash, card, rounding } = computeTakings(sold.payment, sold.total, currency);
  return (
    <>
      <ResultHeading icon={CircleCheckBig} title={messages.result.sold}>
        {change > 0 && <LargeAmount testId="change-due" label={messages.result.changeDue} amount={formatMoney(change, currency)} />}
        <p className="result-paid numeric">
          {messages.common.total} <strong className="result-total">{formatMoney(sold.total, currency)}</strong> ·{' '}
          <span>
            {change > 0 ? messages.payment.givenAmount(formatMoney(cash + change, currency)) : namePayment(sold.payment, messages)}
          </span>
        </p>
        {isPartlyCash(sold.payment) && card > 0 && (
          <p className="bold">{messages.payment.parts(formatMoney(cash, currency), formatMoney(card, currency))}</p>
        )}
        {change === 0 && rounding !== 0 && <p>{messages.payment.inCash(formatMoney(cash, currency))}</p>}
      </ResultHeading>
      {nextElsewhere && <p className="result-next dialog-warning semibold">{nextElsewhere}</p>}
      <ScrollRegion className="result-details flex-column">
        {sold.packages && <p className="bold">{messages.openSales.what(listPackageCounts(sold))}</p>}
        {sold.items.length === 1 ? (
          <>
            <p className="semibold">
              <EventName name={events[0]!.name} school={school} />
            </p>
            <p className="result-row">
              <span className="fill">{formatCount(sold.items, sold.items[0]!.categoryName)}</span>{' '}
              <strong className="result-tickets">{formatTickets(sold.tickets)}</strong>
            </p>
          </>
        ) : (
          groupByEvent(sold.items).map((items) => (
            <SoldItems key={items[0]!.event} items={items} name={findName(events, items[0]!.event)} school={school} />
          ))
        )}
      </ScrollRegion>
    </>
  );
});

function Agreement({ sold, kiosksWithSlot }: Sold) {
  const dots = useView((view) => !sold.unreported && showsProtocol(view) && listDots(view.kiosks, sold.slot, kiosksWithSlot));
  return (
    <p className="result-agreed flex-row" data-unreported={sold.unreported}>
      <span className="result-id">{messages.result.sale(sold.sale)}</span> ·{' '}
      {sold.unreported ? messages.reserve.savedHere : messages.result.saved}
      {dots && <AgreementDots dots={dots} />}
    </p>
  );
}

function SoldActions({ sold, printed, needsPaper, isPrintStarting, onPrint }: Sold & ResultPanelProps) {
  const select = ({ jobs: allJobs, printers }: Pick<PrintQueueView, 'jobs' | 'printers'>) => {
    const jobs = allJobs.filter((job) => job.sale === sold.sale && job.kind === 'tickets');
    const state = { ticketCount: sold.tickets.length, isIssued: printed, isPrinting: isPrintStarting || jobs.some(isInProgress) };
    return { progress: findPrintProgress(jobs, printers, state), queuedCount: countJobTickets(jobs.filter(isInProgress)) };
  };
  const { progress: found, queuedCount } = useQuery({ ...routeQuery('printQueue'), select }).data ?? select({ jobs: [], printers: [] });
  // Once the guests are inside, it does not matter whether a failed page came out.
  const progress = found === 'unknown' && !needsPaper ? 'notPrinted' : found;
  const { progressLabels, printerStates } = messages.print;
  // If the printer has a fault, `progress` is a printer state. Hide the Print button in that case: the job resumes once the fault is fixed,
  // so printing again would only produce duplicates.
  const isStalled = progress in printerStates;
  const isKept = sold.pickUp !== undefined && progress === 'notPrinted';
  const label = progress === 'notPrinted' && !needsPaper ? messages.print.notNeeded : { ...progressLabels, ...printerStates }[progress];
  return (
    <div className="result-actions">
      <div className="result-first-row cluster">
        <span className="result-printed" data-fault={progress === 'unknown' || isStalled}>
          {isStalled && <strong className="result-waiting">{messages.print.waitingCount(queuedCount, sold.tickets.length)}</strong>}{' '}
          {isKept ? messages.pickUp.for(sold.pickUp) : label}
        </span>
        {!isKept && (progress === 'notPrinted' || progress === 'unknown') && (
          <Button onClick={() => onPrint(sold.sale)}>{progress === 'unknown' ? messages.result.answer : messages.common.print}</Button>
        )}
        <OpenDrawer sale={sold.sale} />
      </div>
      {sold.pickUp === undefined && <CheckIn sold={sold} />}
      <div className="result-last-row strip">
        {!isStalled && (
          <ReceiptButton key={sold.sale} sale={sold.sale}>
            {messages.print.receipt}
          </ReceiptButton>
        )}
        <Button kind="quiet" className="result-undo" onClick={() => dispatch({ type: 'ask_undo' })}>
          {messages.result.undo}
        </Button>
      </div>
    </div>
  );
}

/** Shows an event's name, followed by the tickets that were sold for it. */
function SoldItems({ items, name, school }: { items: readonly SoldItem[]; name: string; school: string }) {
  return (
    <div className="result-items">
      <p className="semibold">
        <EventName name={name} school={school} />
      </p>
      <ul>
        {groupBy(items, ({ category }) => category).map((group) => (
          <li key={group[0]!.category} className="result-row">
            <span className="fill">{formatCount(group, group[0]!.categoryName)}</span>{' '}
            <strong>{messages.result.numbers(formatTicketRanges(group.flatMap(({ tickets }) => tickets).sort((a, b) => a - b)))}</strong>
          </li>
        ))}
      </ul>
    </div>
  );
}

function formatTickets(tickets: readonly number[]): string {
  const numbers = formatTicketRanges(tickets);
  return tickets.length === 1 ? messages.result.ticket(numbers) : messages.result.tickets(numbers);
}

/** The tinted top of a result, with the amounts that the clerk acts on. */
function ResultHeading({ icon: Icon, title, children }: { icon: typeof Hourglass; title: string; children?: ReactNode }) {
  return (
    <div className="result-top">
      <h2 className="result-head flex-row">
        <Icon />
        {title}
      </h2>
      {children}
    </div>
  );
}
