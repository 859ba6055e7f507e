import { CircleCheckBig, CircleX, CreditCard, Hourglass, Undo2 } from 'lucide-react';
import type { ReactNode } from 'react';
import type { PendingSale } from '../../shared/api/checkout';
import { describeCommand } from '../../shared/api/commandText';
import { findName, formatCount, formatOrder, groupByEvent, listPackageCounts } from '../../shared/api/orderText';
import type { PrinterState } from '../../shared/api/printing';
import type { KioskView } from '../../shared/api/service';
import type { EventState } from '../../shared/domain/events';
import { groupBy } from '../../shared/domain/groupBy';
import type { PaymentKind } from '../../shared/domain/money';
import type { SoldItem } from '../../shared/domain/sales';
import { computeRefund, computeTakings, usesCard } from '../../shared/domain/takings';
import { formatTicketRanges } from '../../shared/i18n/ticketText';
import { LargeAmount, RefundDue } from '../features/cash/LargeAmount';
import { AgreementDots, showsProtocol } from '../features/cluster/AgreementDots';
import { toast } from '../features/feedback/Toast';
import type { PrintProgress } from '../features/print-jobs/printStage';
import { countLocalStock, isOffline } from '../features/stock/offline';
import { withPackages } from '../features/stock/packages';
import { addHoldToStock } from '../features/stock/stock';
import { ignoreDoubleTap } from '../input/touch';
import { messages } from '../messages';
import { Button } from '../ui/Button';
import { ErrorText, inputError, refusalError } from '../ui/errors';
import { capitalize, formatMoney } from '../ui/format';
import { ScrollRegion } from '../ui/layout';
import { type Cart, countTickets } from './cart';
import { EventName } from './EventName';
import { type CompletedSale, reduceCartToAvailable, type SaleController } from './useSale';

export interface ResultPanelProps {
  readonly sale: SaleController;
  readonly view: KioskView;
  /** The selected event, with the stock that this kiosk can sell. */
  readonly event: EventState | null;
  readonly printing: PrintProgress | PrinterState;
  /** How many tickets of the sale are in the print queue. */
  readonly queuedCount: number;
  readonly school: string;
  readonly onPrint: (sale: string) => void;
  readonly onUndo: (sale: string) => void;
  /** Retries a refused order with only the tickets that are still available. */
  readonly onRetry: (cart: Cart) => void;
  /** Puts a refused or cancelled order back into the cart. */
  readonly onChange: (cart: Cart) => void;
  /** The cart that was last cleared, and a function that brings it back; null once there has been another one. */
  readonly cleared: { readonly cart: Cart; readonly restore: () => void } | null;
}

/** Shows the progress or outcome of the latest sale, which stays visible until the next sale begins. */
export function ResultPanel(props: ResultPanelProps) {
  const { state, card, unwatchedSale } = props.sale;
  const kind = card.sale !== null ? 'asking' : state.kind === 'idle' && unwatchedSale !== null ? 'checking' : state.kind;
  return (
    <section
      className={`result stack result-${kind}`}
      aria-live="polite"
      aria-label={messages.result.title}
      data-testid="result"
      data-state={kind}
    >
      <ResultContent {...props} />
      {props.cleared !== null && (
        <Button icon={Undo2} onClick={ignoreDoubleTap(props.cleared.restore)}>
          {messages.cart.restore(countTickets(props.cleared.cart))}
        </Button>
      )}
    </section>
  );
}

function ResultContent(props: ResultPanelProps) {
  const { sale, view } = props;
  const { state } = sale;
  const { currency } = view.site;
  const offline = isOffline(view);
  const renderQuote = (what: string, total: number | null, kind: PaymentKind) => (
    <p className="semibold">
      {[what, total !== null && formatMoney(total, currency), messages.payment.kinds[kind]].filter(Boolean).join(' · ')}
    </p>
  );
  const renderOrder = ({ order }: PendingSale) =>
    renderQuote(formatOrder(order.items, withPackages(view.events, view.packages), messages), order.expects, order.payment.kind);
  const renderWait = (kind: 'selling' | 'checking' | 'cancelling', id: string, payment: PaymentKind, quote: ReactNode) => {
    const hints = {
      selling: offline ? messages.reserve.saving : messages.result.sellingHint,
      checking: offline ? messages.reserve.checking : view.isSlowMotion ? messages.demo.slowMotion.waiting : messages.result.checkingText,
      cancelling: messages.result.cancellingText,
    };
    return (
      <>
        <ResultHeading icon={Hourglass} title={messages.result[kind]} />
        {quote}
        <p>
          {hints[kind]} {kind === 'checking' && usesCard({ kind: payment }) && messages.payment.notYet}
        </p>
        {kind === 'checking' && <Button onClick={() => sale.cancelSale(id)}>{messages.result.cancelSale}</Button>}
      </>
    );
  };
  if (sale.card.sale !== null) return <ResultHeading icon={CreditCard} title={messages.actions.states[sale.card.sale.state]} />;
  switch (state.kind) {
    case 'idle':
      if (sale.unwatchedSale !== null) {
        const { command, quote } = sale.unwatchedSale;
        const site = { ...view.site, events: view.events, packages: view.packages, clerks: view.session.clerks, messages };
        return renderWait(
          'checking',
          command.requestId,
          quote!.kind,
          renderQuote(describeCommand(command, site), quote!.total, quote!.kind),
        );
      }
      if (offline ? countLocalStock(view) === 0 : view.notSellingCause !== null)
        return (
          <>
            <h2>{messages.result.notNow}</h2>
            <p>{describeRemedy(view)}</p>
          </>
        );
      if (offline && props.event?.remaining === 0)
        return (
          <>
            <h2>{messages.reserve.notThisEvent}</h2>
            <p>{messages.reserve.notThisEventText}</p>
          </>
        );
      return (
        <>
          {props.cleared === null && <PitchIllustration />}
          <h2>{offline ? messages.reserve.keepSelling : messages.result.none}</h2>
          <p>{offline ? messages.reserve.workingText : messages.result.noneHint}</p>
        </>
      );
    case 'selling':
    case 'checking':
    case 'cancelling':
      return renderWait(state.kind, state.pending.id, state.pending.order.payment.kind, renderOrder(state.pending));
    case 'cancelled':
      return (
        <>
          <ResultHeading icon={Undo2} title={messages.result.refused} />
          <p>{messages.result.cancelledText}</p>
          {renderOrder(state.pending)}
          <div className="cluster">
            <Button onClick={ignoreDoubleTap(sale.dismiss)}>{messages.common.ok}</Button>
            <Button onClick={ignoreDoubleTap(() => props.onChange(state.pending.order.items))}>{messages.result.change}</Button>
          </div>
        </>
      );
    case 'sold':
      return (
        <>
          {(offline ? props.event?.remaining === 0 : view.connection === 'cut_off') && (
            <p className="result-next dialog-warning semibold">{messages.result.nextElsewhere}</p>
          )}
          <SoldDetails sold={state.sold} {...props} />
        </>
      );
    case 'undone': {
      const { payment, total } = state.sold;
      return (
        <>
          <ResultHeading icon={Undo2} title={messages.result.undone} />
          {sale.wasUndoneHere && total > 0 && <RefundDue refund={computeRefund(payment, total, 0, currency)} currency={currency} />}
          {sale.wasUndoneHere && usesCard(payment) && <p>{messages.payment.onlyIfCharged}</p>}
          <p>{messages.result.undoneText}</p>
          <p className="result-id">{messages.result.sale(state.sold.sale)}</p>
        </>
      );
    }
    case 'refused': {
      const { items, hold } = state.pending.order;
      const offer = reduceCartToAvailable(state, addHoldToStock(view.events, hold));
      return (
        <>
          <ResultHeading icon={CircleX} title={messages.result.refused} />
          <p>
            <ErrorText error={refusalError(state.refusal)} />
          </p>
          {sale.hasUnseenRefusal && (
            <Button kind="primary" onClick={sale.dismiss}>
              {messages.common.ok}
            </Button>
          )}
          {!sale.hasUnseenRefusal && offer !== null && (
            <Button kind="primary" disabled={view.connection !== 'selling'} onClick={() => props.onRetry(offer)}>
              {offer.length === 1 ? messages.result.offer(countTickets(offer)) : messages.result.offerSeveral(countTickets(offer))}
            </Button>
          )}
          {!sale.hasUnseenRefusal && <Button onClick={() => props.onChange(items)}>{messages.result.change}</Button>}
        </>
      );
    }
  }
}

/** Tells the clerk what to do while the kiosk can't sell. */
function describeRemedy(view: KioskView): string {
  if (isOffline(view)) return messages.reserve.usedUpText;
  return view.notSellingCause === null ? messages.common.wait : `${capitalize(messages.notSelling(view.notSellingCause, view.kiosk.id))}.`;
}

function SoldDetails({ sold, ...props }: ResultPanelProps & { sold: CompletedSale }) {
  const { sale, view, school, printing: progress, queuedCount, onPrint, onUndo } = props;
  const { currency } = view.site;
  const { progressLabels, printerStates } = messages.print;
  // If the printer has a fault, `progress` is a printer state. Hide the Print button in that case: the job resumes once the fault is fixed,
  // so printing again would only produce duplicates.
  const isStalled = progress in printerStates;
  const { change, kind } = sold.payment;
  const { cash, card, rounding } = computeTakings(sold.payment, sold.total, currency);
  return (
    <>
      <ResultHeading icon={CircleCheckBig} title={messages.result.sold} />
      {change > 0 && <LargeAmount testId="change-due" label={messages.result.changeDue} amount={formatMoney(change, currency)} />}
      <ScrollRegion className="result-details flex-column">
        <p className="result-paid numeric">
          {messages.common.total} <strong className="result-total">{formatMoney(sold.total, currency)}</strong> ·{' '}
          <span>
            {kind === 'cash' && change > 0
              ? messages.payment.givenAmount(formatMoney(cash + change, currency))
              : messages.payment.kinds[kind]}
          </span>
        </p>
        {kind === 'split' && card > 0 && <p>{messages.payment.parts(formatMoney(cash, currency), formatMoney(card, currency))}</p>}
        {change === 0 && rounding !== 0 && <p>{messages.payment.inCash(formatMoney(cash, currency))}</p>}
        {sold.packages && <p className="bold">{messages.openSales.what(listPackageCounts(sold))}</p>}
        {sold.items.length === 1 ? (
          <>
            <p className="result-tickets numeric">{formatTickets(sold.tickets)}</p>
            <p>{formatCount(sold.items, sold.items[0]!.categoryName)}</p>
            <p className="note">
              <EventName name={findName(view.events, sold.items[0]!.event)} school={school} />
            </p>
          </>
        ) : (
          groupByEvent(sold.items).map((items) => <SoldItems key={items[0]!.event} items={items} events={view.events} school={school} />)
        )}
      </ScrollRegion>
      <p className="result-agreed flex-row" data-unreported={sold.unreported}>
        <span className="result-id">{messages.result.sale(sold.sale)}</span> ·{' '}
        {sold.unreported ? messages.reserve.savedHere : messages.result.saved}
        {!sold.unreported && showsProtocol(view) && (
          <AgreementDots kiosks={view.kiosks} slot={sold.slot} kiosksWithSlot={sale.kiosksWithSlot} />
        )}
      </p>
      <div className="result-actions">
        <span className="result-printed" data-fault={progress === 'unknown' || isStalled}>
          {isStalled && <strong className="result-waiting">{messages.print.waitingCount(queuedCount, sold.tickets.length)}</strong>}{' '}
          {{ ...progressLabels, ...printerStates }[progress]}
        </span>
        {!isStalled && (
          <Button onClick={ignoreDoubleTap(() => onPrint(sold.sale))}>
            {progress === 'notPrinted' || progress === 'unknown' ? messages.common.print : messages.result.reprint}
          </Button>
        )}
        <Button onClick={ignoreDoubleTap(() => (isOffline(view) ? toast(inputError(() => messages.reserve.notNow)) : onUndo(sold.sale)))}>
          {messages.result.undo}
        </Button>
      </div>
    </>
  );
}

/** Shows an event's name, followed by the tickets that were sold for it. */
function SoldItems({ items, events, school }: { items: readonly SoldItem[]; events: KioskView['events']; school: string }) {
  return (
    <div className="result-items">
      <p className="semibold">
        <EventName name={findName(events, items[0]!.event)} school={school} />
      </p>
      <ul>
        {groupBy(items, ({ category }) => category).map((group) => (
          <li key={group[0]!.category} className="strip">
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

function ResultHeading({ icon: Icon, title }: { icon: typeof Hourglass; title: string }) {
  return (
    <h2 className="result-head flex-row">
      <Icon className="result-icon" />
      {title}
    </h2>
  );
}

/** A decorative drawing of a football pitch, shown while there is no sale to display. */
function PitchIllustration() {
  return (
    <svg className="pitch-mark" viewBox="0 0 240 120" aria-hidden="true">
      <rect x="3" y="3" width="234" height="114" rx="4" />
      <path d="M120 3v114M3 30h34v60H3M237 30h-34v60h34M37 48a16 16 0 0 1 0 24M203 48a16 16 0 0 0 0 24" />
      <circle cx="120" cy="60" r="26" />
      <circle className="pitch-spot" cx="120" cy="60" r="3" />
    </svg>
  );
}
