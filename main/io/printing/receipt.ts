import type { SaleView } from '../../../shared/api/service';
import { groupByPackage } from '../../../shared/domain/events/packages';
import { haveFailed, listPaybacks, type Payback } from '../../../shared/domain/money/payback';
import { hasCash, isAllCash, isFree } from '../../../shared/domain/money/paymentKinds';
import { computeTakings, sumMoney } from '../../../shared/domain/money/takings';
import { CATALOGUES } from '../../../shared/i18n';
import { namePayment } from '../../../shared/i18n/checkText';
import { formatMoney } from '../../../shared/i18n/formatters';
import { formatId, formatTicketRanges } from '../../../shared/i18n/ticketText';
import { formatDate, formatDateAndTime, formatSeller, type PrintContext } from './format';
import { BOLD, gap, paragraph, row, rule, type Slip, stack, stamp } from './slip';

type Item = SaleView['items'][number];

/** Lays out the receipt of a sale, including any refunds. `copy` is 0 for the original; copy n is stamped "COPY n". */
export function layOutReceipt(sale: SaleView, copy: number, context: PrintContext): Slip {
  const { site } = context;
  const catalogue = CATALOGUES[context.language];
  const { paper: texts, checks } = catalogue;
  const money = (cents: number) => formatMoney(cents, site);
  const rowUnlessZero = (label: string, cents: number, style = {}) => (cents === 0 ? [] : [row(label, money(cents), style)]);
  const isRefund = sale.status === 'void';
  const hasFailed = isRefund && haveFailed(sale) && !sale.reversals.some(({ cashTaken }) => cashTaken);
  const formatReturned = (tickets: readonly number[], isUnpaid = isRefund && haveFailed(sale)) =>
    texts[isUnpaid ? 'unpaid' : 'refunded'](formatTicketRanges(tickets));
  const listRefunded = ({ tickets, states }: Item) => tickets.filter((_, index) => sale.status !== 'live' || states[index] === 'void');
  const layOutItem = (item: Item) => {
    const refunded = listRefunded(item);
    return stack([
      paragraph(item.eventName, { ...BOLD, size: 30 }),
      ...(item.cancelled ? [paragraph(texts.eventCancelled, BOLD)] : []),
      ...(item.postponed ? [paragraph(texts.postponed)] : []),
      ...(item.starts === null || item.postponed ? [] : [paragraph((item.allDay ? formatDate : formatDateAndTime)(item.starts, context))]),
      row(`${item.tickets.length} × ${money(item.price)} ${item.categoryName}`, money(item.tickets.length * item.price)),
      paragraph(texts.tickets(formatTicketRanges(item.tickets), item.tickets.length)),
      ...(refunded.length === 0 ? [] : [paragraph(formatReturned(refunded), BOLD)]),
      gap(12),
    ]);
  };
  const { packages, singles } = groupByPackage(sale);
  const layOutPackage = ({ name, items }: (typeof packages)[number], index: number) => {
    const price = items.reduce((sum, item) => sum + item.price * item.tickets.length, 0);
    const [first, ...others] = items.map(layOutItem);
    const isLast = index === packages.length - 1 && singles.length === 0;
    return [
      stack([paragraph(`${name}: ${money(price)}`, { ...BOLD, size: 33 }), gap(12), first!]),
      ...others,
      ...(isLast ? [] : [rule('thin')]),
    ];
  };

  const { given, change, rounding } = sale.payment;
  const paid = computeTakings(sale.payment, sale.total, site.currency);
  const refundedTotal = sale.items.reduce((sum, item) => sum + listRefunded(item).length * item.price, 0);
  // A sale that was cancelled before it reached the log has no reversal.
  const unlisted = refundedTotal - sale.reversals.reduce((sum, { total }) => sum + total, 0);
  const paybacks = listPaybacks({ ...sale, reversals: [...sale.reversals, ...(unlisted > 0 ? [{ total: unlisted }] : [])] }, site.currency);
  const sum = (getCents: (payback: Payback) => number | undefined) => paybacks.reduce((cents, one) => cents + (getCents(one) ?? 0), 0);
  const refundStyle = isRefund ? { ...BOLD, size: 36 } : {};
  const tender = [
    ...(isFree(sale.payment) ? [paragraph(texts.paid.free)] : []),
    ...(hasCash(sale.payment) ? [row(texts.paid.cash, money(given))] : []),
    ...rowUnlessZero(texts.paid.card, paid.card),
    ...rowUnlessZero(namePayment(sale.payment, catalogue), paid.check + paid.invoice),
    ...(isAllCash(sale.payment) ? [row(texts.change, money(change))] : []),
  ];
  const payment = [
    rule('thick'),
    row(texts.total, money(sale.total), isRefund ? BOLD : { ...BOLD, size: 48 }),
    ...rowUnlessZero(texts.rounding, rounding),
    ...(hasFailed ? [] : tender),
  ];
  const refunds = [
    rule('thin'),
    ...rowUnlessZero(texts.refund.cash, -sum(({ back }) => back.cash), refundStyle),
    ...rowUnlessZero(texts.refund.card, -sum(({ back }) => back.card), refundStyle),
    ...rowUnlessZero(checks.handedBack, -sum(({ back }) => back.check), refundStyle),
    ...rowUnlessZero(checks.owed, sale.status === 'cancelled' ? 0 : -sum(({ back }) => back.owed), refundStyle),
    ...rowUnlessZero(
      checks.noLongerOwed,
      sum(({ noLongerOwed }) => noLongerOwed),
    ),
    ...rowUnlessZero(texts.refund.unpaid, -sum(({ failed, noLongerOwed }) => failed + noLongerOwed), isRefund ? BOLD : {}),
    row(texts.afterRefunds, money(sumMoney(paid) - sum(({ booked }) => sumMoney(booked))), { ...BOLD, size: 33 }),
  ];
  const title = isRefund && !hasFailed ? texts.refundReceipt : texts.receipt;
  const refundStamps = sale.reversals.flatMap((reversal) => [
    paragraph(
      formatReturned(
        reversal.items.flatMap(({ tickets }) => tickets),
        reversal.unpaid === true,
      ),
    ),
    paragraph(formatDateAndTime(reversal.at, context)),
    paragraph(formatSeller(reversal, context)),
  ]);
  return {
    label: `${title}, ${texts.sale} ${formatId(sale.sale)}`,
    header: [
      paragraph(site.place || site.id, { ...BOLD, size: 42, maxHeight: 96 }),
      row(title.toUpperCase(), `${texts.sale} ${formatId(sale.sale)}`, { ...BOLD, size: 33 }),
      rule('thick'),
      ...(sale.status === 'cancelled' || hasFailed ? [stamp(texts.void)] : []),
      ...(copy === 0 ? [] : [stamp(texts.copy(copy))]),
    ],
    body: [
      paragraph(formatDateAndTime(sale.at, context)),
      paragraph(formatSeller(sale, context)),
      ...(sale.pickUp === undefined ? [] : [paragraph(CATALOGUES[context.language].pickUp.for(sale.pickUp), BOLD)]),
      rule('thin'),
      ...packages.flatMap(layOutPackage),
      ...singles.map(layOutItem),
      stack([...payment, ...(refundedTotal === 0 ? [] : refunds), gap(18), paragraph(texts.noTaxInvoice)]),
      ...(sale.status === 'cancelled' || refundStamps.length === 0 ? [] : [rule('thin'), ...refundStamps]),
    ],
  };
}
