import { type ComponentProps, useState } from 'react';
import { hasAccess, PRINT_ACCESS } from '../../shared/api/access';
import { findName, formatCount, groupByEvent } from '../../shared/api/orderText';
import type { ScannedTicket } from '../../shared/api/reports';
import type { KioskView, SaleView } from '../../shared/api/service';
import { findPackageName, groupByPackage } from '../../shared/domain/events/packages';
import { listPaybacks, type Payback } from '../../shared/domain/money/payback';
import { isPartlyCash } from '../../shared/domain/money/paymentKinds';
import { type AuditStamp, findReplacements } from '../../shared/domain/sales/sales';
import { awaitsPickUp, hasTicketsWaiting } from '../../shared/domain/sales/willCall';
import { namePayment } from '../../shared/i18n/checkText';
import { formatTicketRanges } from '../../shared/i18n/ticketText';
import { getSiteTime } from '../api/clock';
import { usePrintQueue } from '../api/queries';
import { useDelayedActions } from '../features/actions/useAction';
import { PrintJobRows } from '../features/print-jobs/PrintJobRow';
import { listAskedJobs } from '../features/print-jobs/printStage';
import { ReceiptButton } from '../features/print-jobs/ReceiptButton';
import { describePickUpOf } from '../features/sold-tickets/pickUpText';
import { findOutcome, findPendingAnswer, nameOutcome, useIsShiftClosed } from '../features/sold-tickets/saleStatus';
import { findSupersedingReplacement } from '../features/sold-tickets/TicketChoice';
import { ReplacedCodeWarning, VoidDialog } from '../features/sold-tickets/VoidDialog';
import { messages } from '../messages';
import { Button } from '../ui/Button';
import { describeEventDate, formatMoney, formatShortDateTime, joinFacts } from '../ui/format';
import { List, ListRow } from '../ui/List';
import { Section } from '../ui/layout';
import { CorrectPaymentDialog } from './CorrectPaymentDialog';
import { ReplaceDialog } from './ReplaceDialog';

interface SaleDetailsProps {
  readonly sale: SaleView;
  /** The tickets of the sale that the clerk has scanned. */
  readonly scans: readonly ScannedTicket[];
  readonly view: KioskView;
  readonly onPrint: (sale: string) => void;
}

export function SaleDetails({ sale, scans, view, onPrint }: SaleDetailsProps) {
  const [dialog, setDialog] = useState<'refund' | 'replace' | 'correct' | null>(null);
  const dialogProps = { sale, view, onClose: () => setDialog(null) };
  const { currency, timeZone } = view.site;
  const answer = findPendingAnswer(sale, useDelayedActions());
  const [{ reversals }, { payment }] = [sale, answer ?? sale];
  const isLive = sale.status === 'live' && !answer?.isCancelling;
  const mayPrint = hasAccess(view.session, PRINT_ACCESS);
  const isClosed = useIsShiftClosed(sale, view);
  const isPaymentEditable = isLive && sale.total > 0 && reversals.length === 0 && !isClosed;
  const queue = usePrintQueue();
  const hints = messages.sales.actionHints;
  const refunded = reversals.reduce((sum, { total }) => sum + total, 0);
  const money = (cents: number) => formatMoney(cents, currency);
  const packages = groupByPackage(sale).packages.map(
    ({ name, items }) => `${name} ${money(items.reduce((sum, { price, tickets }) => sum + price * tickets.length, 0))}`,
  );
  const formatStart = (item: SaleView['items'][number]) => {
    const event = view.events.find(({ id }) => id === item.event);
    return event?.starts && describeEventDate(event, timeZone);
  };
  return (
    <article className="details-card stack-wide" data-testid="sale-details" data-sale={sale.sale} data-status={sale.status}>
      <header className="flex-row">
        <div className="fill">
          <h3>{messages.result.sale(sale.sale)}</h3>
          <p className="note">{formatStamp(sale, view)}</p>
          {sale.heldFor && <p>{messages.holds.for(sale.heldFor)}</p>}
          {sale.pickUp && <p>{joinFacts(messages.pickUp.for(sale.pickUp), (isLive || sale.pickedUp) && describePickUpOf(sale, view))}</p>}
        </div>
        {answer || (isLive && reversals.length > 0) ? (
          <span className="chip chip-low">{answer?.label ?? messages.sales.partlyRefunded}</span>
        ) : (
          !isLive && <span className="chip chip-removed">{nameOutcome(sale)}</span>
        )}
      </header>
      <ReplacedCodeWarning sale={sale} scans={scans} view={view} />
      {sale.unreported && <p className="dialog-warning">{messages.reserve.unreported}</p>}
      <List>
        {queue && <PrintJobRows jobs={listAskedJobs(queue, sale.sale)} view={view} queue={queue} />}
        <ListRow
          className="details-payment"
          title={joinFacts(sale.total > 0 && money(sale.total), namePayment(payment, messages))}
          detail={joinFacts(
            isPartlyCash(payment) && messages.payment.parts(money(payment.given), money(sale.total - payment.given)),
            ...(payment.change > 0
              ? [messages.payment.givenAmount(money(payment.given)), messages.sales.change(money(payment.change))]
              : []),
            payment.rounding !== 0 && `${messages.shift.rounding} ${money(payment.rounding)}`,
            packages.length > 0 && messages.sales.ofWhich(packages.join(', ')),
          )}
          action={isPaymentEditable ? { label: messages.sales.editPayment, onClick: () => setDialog('correct') } : undefined}
        />
      </List>
      {groupByEvent(sale.items).map((items) => (
        <Section key={items[0]!.event} title={items[0]!.eventName} note={formatStart(items[0]!)}>
          <List>
            {items.map((item) => (
              <ItemRow key={item.tickets[0]} sale={sale} item={item} scans={scans} currency={currency} />
            ))}
          </List>
        </Section>
      ))}
      <History sale={sale} view={view} refunded={refunded} />
      {isLive && reversals.length > 0 && <p className="note">{messages.sales.numberReuseHint}</p>}
      {isLive && (
        <section className="details-actions cluster">
          <SaleAction
            kind="primary"
            label={hasTicketsWaiting(sale) ? messages.pickUp.handOver : messages.common.print}
            hint={hasTicketsWaiting(sale) ? messages.pickUp.handOverHint : hints.print}
            onClick={() => onPrint(sale.sale)}
          />
          {mayPrint && (
            <ReceiptButton key={sale.sale} sale={sale.sale}>
              {messages.print.receipt}
            </ReceiptButton>
          )}
          {!awaitsPickUp(sale) && (
            <SaleAction label={messages.replacing.replace} hint={hints.replace} onClick={() => setDialog('replace')} />
          )}
          <SaleAction label={messages.common.refund} hint={hints.refund} onClick={() => setDialog('refund')} />
        </section>
      )}
      {sale.status === 'void' && mayPrint && (
        <section className="details-actions cluster">
          <ReceiptButton key={sale.sale} sale={sale.sale} kind="primary">
            {findOutcome(sale) === 'unpaid' ? messages.print.receipt : messages.paper.refundReceipt}
          </ReceiptButton>
        </section>
      )}
      {dialog === 'correct' && <CorrectPaymentDialog {...dialogProps} />}
      {dialog === 'replace' && <ReplaceDialog {...dialogProps} />}
      {dialog === 'refund' && <VoidDialog {...dialogProps} scans={scans} />}
    </article>
  );
}

/** Says whether some tickets of a sale were refunded, undone or cancelled. */
function nameReversals({ status, payment }: SaleView, reversals: SaleView['reversals']): string {
  return nameOutcome({ status: status === 'cancelled' ? status : 'void', payment, reversals });
}

/** Says how a refund has gone back, if the payment does not. */
function nameSettlement({ back, marks, noLongerOwed }: Payback, money: (cents: number) => string): string | false {
  if (noLongerOwed > 0) return `${messages.checks.noLongerOwed}: ${money(noLongerOwed)}`;
  if (marks.cashTaken) return `${messages.paper.refund.cash}: ${money(back.cash)}`;
  return back.check ? messages.checks.handedBack : back.owed !== undefined && messages.checks.owed;
}

function formatStamp({ at, clerk, kiosk }: AuditStamp, { site, session }: KioskView): string {
  return [formatShortDateTime(at, site.timeZone, getSiteTime()), findName(session.clerks, clerk), messages.common.kiosk(kiosk)].join(' · ');
}

/** Who got a sale's comps, and what has been refunded, replaced or corrected since. */
function History({ sale, view, refunded }: { sale: SaleView; view: KioskView; refunded: number }) {
  const { reversals, replacements = [], corrections = [] } = sale;
  const money = (cents: number) => formatMoney(cents, view.site.currency);
  const paybacks = listPaybacks(sale, view.site.currency);
  const clerkName = (id: string) => findName(view.session.clerks, id);
  const formatApprover = (id: string | null | undefined) => id && messages.shift.approvedBy(clerkName(id));
  /** Each event numbers its own tickets, so a refund for only some of the sale's events names them. */
  const nameEvents = (items: readonly { readonly event: string }[]) => {
    const names = groupByEvent(items).map(([item]) => findName(view.events, item!.event));
    return names.length < groupByEvent(sale.items).length && names.join(', ');
  };
  return (
    <List className="details-sums">
      {sale.comp && <ListRow title={messages.comps.for(sale.comp.guest)} detail={formatApprover(sale.comp.approver ?? sale.clerk)} />}
      {reversals.map((reversal, index) => (
        <ListRow
          key={reversal.slot}
          title={`${nameReversals(sale, [reversal])}: ${formatNumbers(reversal.items.flatMap(({ tickets }) => tickets))}`}
          detail={joinFacts(
            nameEvents(reversal.items),
            sale.status !== 'cancelled' && nameSettlement(paybacks[index]!, money),
            reversal.reason ?? (reversal.unpaid && messages.voiding.reasons.payment),
            formatStamp(reversal, view),
            formatApprover(reversal.approver),
          )}
          value={money(0 - reversal.total)}
        />
      ))}
      {reversals.length > 0 && sale.status === 'live' && <ListRow title={messages.sales.net} value={money(sale.total - refunded)} />}
      {[...new Map(replacements.map((replacement) => [replacement.slot, replacement])).values()].map((stamp) => {
        const numbers = formatNumbers(replacements.filter(({ slot }) => slot === stamp.slot).map(({ number }) => number));
        return <ListRow key={stamp.slot} title={`${messages.replacing.replaced}: ${numbers}`} detail={formatStamp(stamp, view)} />;
      })}
      {corrections.map(({ from, to, at, clerk, approver }, index) => (
        <ListRow
          // biome-ignore lint/suspicious/noArrayIndexKey: the rows have no state, and two of them can be equal
          key={index}
          title={messages.shift.paymentCorrected(messages.payment.kinds[from], messages.payment.kinds[to])}
          detail={joinFacts(formatShortDateTime(at, view.site.timeZone, getSiteTime()), clerkName(clerk), formatApprover(approver))}
        />
      ))}
    </List>
  );
}

function formatNumbers(numbers: readonly number[]): string {
  return messages.result.numbers(formatTicketRanges(numbers));
}

/** A button with a second line that says what it is for. */
function SaleAction({ label, hint, ...props }: ComponentProps<typeof Button> & { label: string; hint: string }) {
  return (
    <Button aria-label={label} aria-description={hint} {...props}>
      {label}
      <small aria-hidden="true">({hint})</small>
    </Button>
  );
}

interface ItemRowProps extends Pick<SaleDetailsProps, 'sale' | 'scans'> {
  readonly item: SaleView['items'][number];
  readonly currency: string;
}

/** Shows a sale's tickets in one category, and labels any that have been scanned, used, refunded or replaced. */
function ItemRow({ sale, item, scans, currency }: ItemRowProps) {
  const { event, tickets, states } = item;
  const packageName = findPackageName(sale, item);
  const isReplaced = (number: number) => findReplacements(sale, { event, number }).length > 0;
  const isScanned = (number: number) =>
    scans.some((scan) => scan.event === event && scan.number === number && !findSupersedingReplacement(sale, scan));
  // Hide the print count if a ticket has been replaced, because the count includes its old codes, which may never have been printed.
  const claims = Math.max(...item.printed);
  const isUnfinished = claims > 0 && item.confirmed.some((isIssued, index) => !isIssued && item.states[index] !== 'void');
  const printText = tickets.some(isReplaced) ? '' : ` · ${isUnfinished ? messages.sales.unfinished : messages.sales.printed(claims)}`;
  // Leave refunded tickets out of the main list, because their numbers may have been resold. They get a separate label below.
  const kept = tickets.filter((_, index) => states[index] !== 'void');
  const outcome = findOutcome(sale);
  const stateNames = { ...messages.sales.states, void: messages.sales.returned[outcome === 'live' ? 'void' : outcome] };
  const labels = [
    ['scanned', 'chip-member', tickets.filter(isScanned)],
    ['used', 'chip-closed', tickets.filter((_, index) => states[index] === 'used').filter((number) => !item.manual?.includes(number))],
    ['manual', 'chip-closed', item.manual ?? []],
    ['replaced', 'chip-low', tickets.filter(isReplaced)],
    ['void', 'chip-removed', tickets.filter((_, index) => states[index] === 'void')],
  ] as const;
  return (
    <ListRow
      title={formatCount([item], item.categoryName)}
      detail={
        <span className="cluster">
          {joinFacts(packageName, kept.length > 0 && formatNumbers(kept) + printText)}
          {labels.map(
            ([state, className, numbers]) =>
              numbers.length > 0 && (
                <span key={state} className={`chip ${className}`}>
                  {formatNumbers(numbers)} {stateNames[state]}
                </span>
              ),
          )}
        </span>
      }
      value={sale.items.length > 1 ? formatMoney(item.price * tickets.length, currency) : undefined}
    />
  );
}
