/** The rows of the CSV files of sales and of scans. */

import type { SaleView } from '../../../shared/api/service';
import { findPackageName } from '../../../shared/domain/events/packages';
import { listPaybacks } from '../../../shared/domain/money/payback';
import { allocatePayment, computeRefund, NO_TAKINGS, type Takings } from '../../../shared/domain/money/takings';
import { findReplacements } from '../../../shared/domain/sales/sales';
import { formatId, formatTicketRanges } from '../../../shared/i18n/ticketText';
import type { FindRefundShift } from '../../core/tickets';
import type { Row, RowContext } from '../exports/csvRows';
import { listNames, nameKind, toEventDate } from '../exports/csvRows';
import type { AnonymousScan } from '../gate/attendanceTotals';
import { toSaleCheckCells } from '../money/checkCells';

/** Returns a sale's rows, or those for `onlyEvent`. Each item gets one row for its unrefunded tickets, and one for each refund. */
export function toSaleRows(sale: SaleView, onlyEvent: string | undefined, findRefundShift: FindRefundShift, context: RowContext): Row[] {
  const { texts, currency, timeZone, nameOf } = context;
  const groups = sale.items.flatMap((item) => {
    const liveTickets = item.tickets.filter((_, ticketIndex) => item.states[ticketIndex] !== 'void');
    const refundedGroups = sale.reversals.flatMap((reversal) =>
      reversal.items
        .filter(({ event, category }) => event === item.event && category === item.category)
        .map(({ tickets }) => ({ item, tickets: tickets.filter((number) => item.tickets.includes(number)), reversal })),
    );
    return [{ item, tickets: liveTickets, reversal: null }, ...refundedGroups].filter(({ tickets }) => tickets.length > 0);
  });
  const lines = groups.map(({ item, tickets, reversal }) => ({ cents: reversal === null ? item.price * tickets.length : 0 }));
  const takings = allocatePayment(sale.payment, lines, currency);
  // A split payment is refunded to the card first, so the refunds are worked out in the order in which they were made.
  const refunds = new Map<(typeof groups)[number], Takings>();
  let validCents = sale.items.reduce((sum, { price, tickets }) => sum + price * tickets.length, 0);
  for (const group of sale.reversals.flatMap((reversal) => groups.filter((other) => other.reversal === reversal))) {
    const cents = group.item.price * group.tickets.length;
    refunds.set(group, computeRefund(sale.payment, validCents, validCents - cents, currency));
    validCents -= cents;
  }
  const { corrections = [] } = sale;
  const paybacks = listPaybacks(sale, currency);
  const rows = groups.map(({ item, tickets, reversal }, index): Row => {
    // As in Reports, a cancelled sale is in no total: nothing was taken, and nothing refunded.
    const isRefund = reversal !== null && sale.status !== 'cancelled';
    const refundedCount = isRefund ? tickets.length : 0;
    const [kept, refund] = [takings[index]!, isRefund ? refunds.get(groups[index]!)! : NO_TAKINGS];
    const isFirstOfRefund = isRefund && groups.findIndex((other) => other.reversal === reversal) === index;
    const noLongerOwed = isFirstOfRefund ? paybacks[sale.reversals.indexOf(reversal)]!.noLongerOwed : 0;
    return {
      sale: { id: formatId(sale.sale) },
      time: { at: sale.at },
      kiosk: sale.kiosk,
      clerk: nameOf(sale.clerk),
      shift: sale.shift ?? '',
      status: texts.statuses[reversal === null ? 'live' : sale.status === 'cancelled' ? 'cancelled' : 'void'],
      payment: texts.payments[sale.payment.kind],
      eventName: item.eventName,
      eventDate: toEventDate(item, timeZone),
      category: item.categoryName,
      price: { cents: item.price },
      numbers: { id: formatTicketRanges(tickets) },
      tickets: reversal === null ? tickets.length : 0,
      revenue: lines[index]!,
      cash: { cents: kept.cash },
      card: { cents: kept.card },
      refundedTickets: refundedCount,
      refundedAmount: { cents: item.price * refundedCount },
      guest: sale.comp?.guest ?? sale.heldFor ?? sale.pickUp,
      cashTaken: { cents: kept.cash + refund.cash },
      cardTaken: { cents: kept.card + refund.card },
      cashRefunded: { cents: refund.cash },
      cardRefunded: { cents: refund.card },
      refundShift: (isRefund ? findRefundShift(sale, reversal) : null) ?? '',
      refundedAt: reversal === null ? '' : { at: reversal.at },
      refundedBy: nameOf(reversal?.clerk),
      approvedBy: nameOf((reversal ?? sale.comp)?.approver),
      reason: reversal?.reason ?? (reversal?.unpaid ? context.paymentFailed : ''),
      firstPayment: corrections[0] && texts.payments[corrections[0].from],
      editedBy: listNames(
        corrections.map(({ clerk }) => clerk),
        context,
      ),
      editApprovedBy: listNames(
        corrections.map(({ approver }) => approver),
        context,
      ),
      replaced: { id: formatTicketRanges(tickets.filter((number) => findReplacements(sale, { event: item.event, number }).length > 0)) },
      manual: { id: formatTicketRanges(tickets.filter((number) => item.manual?.includes(number))) },
      event: { id: item.event },
      requestId: { id: sale.requestId },
      package: findPackageName(sale, item),
      isUndo: reversal?.isUndo ? texts.yes : '',
      ...toSaleCheckCells(sale, reversal, kept, refund, noLongerOwed),
    };
  });
  return rows.filter((_, index) => onlyEvent === undefined || groups[index]!.item.event === onlyEvent);
}

export function toScanRow({ event, guest, ...scan }: AnonymousScan, gate: string, { texts, timeZone, nameOf }: RowContext): Row {
  const mark = (isSet = false) => (isSet ? texts.yes : '');
  return {
    time: { at: scan.at },
    eventName: event.name,
    eventDate: toEventDate(event, timeZone),
    scan: texts.scans[scan.action],
    kiosk: scan.kiosk,
    gate,
    clerk: nameOf(scan.clerk),
    kind: texts.kinds[guest.kind],
    priceOrList: nameKind(guest),
    isManual: mark(scan.manual),
    isOffline: mark(scan.isOffline),
    isConflict: mark(scan.isConflict),
    event: { id: event.event },
  };
}
