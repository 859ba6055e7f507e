/** What has become of a period's checks and invoices. */
import type { SaleView } from '../../../shared/api/service';
import type { FollowedSale, OwedRefund } from '../../../shared/domain/money/bankChecks';
import { listPaybacks, sumOwed } from '../../../shared/domain/money/payback';
import { isPaper } from '../../../shared/domain/money/paymentKinds';
import { getLatestChecks } from '../../../shared/domain/money/shifts';
import { type Reversal, type Sale, type ShopReader, toReferencedSale } from '../../core/tickets';

/** Returns null unless the sale was paid by check or put on invoice. */
export function followSale(shop: ShopReader, sale: Sale): FollowedSale | null {
  const referenced = toReferencedSale(sale);
  if (referenced === null) return null;
  const view = shop.view(sale);
  return { ...referenced, fate: findFate(shop, view), owed: sumOwed(listPaybacks(view, shop.venueSettings!.currency)) };
}

function findFate({ shifts }: ShopReader, { sale, payment, shift, reversals }: SaleView): FollowedSale['fate'] {
  const failure = reversals.some(({ unpaid }) => unpaid) ? 'failed' : null;
  if (!isPaper(payment)) return failure;
  if (reversals.some(({ isHandedBack }) => isHandedBack)) return 'handedBack';
  const closed = shift === null ? null : shifts.view(shift)?.closed;
  // Whoever has invented a check must not be able to hide that by calling it bounced.
  if (closed && !getLatestChecks(closed)?.found.includes(sale)) return 'missing';
  return failure ?? (shift === null ? 'noDrawer' : closed ? 'tickedOff' : 'inDrawer');
}

/**
 * Returns what a refund means for the business office, and the cents of it that are of a check which was not handed back. Returns null
 * unless the sale was paid by check or put on invoice.
 */
export function settleRefund(
  shop: ShopReader,
  { sale: row, ticketIndexes, at, clerk }: Reversal,
): { owed: OwedRefund; keptCheck: number } | null {
  if (!shop.sales.references.has(row)) return null;
  const sold = shop.sales.read(row);
  const { sale, kind, reference } = toReferencedSale(sold)!;
  const index = shop.reversals.findBySale(row).findIndex((other) => other.ticketIndexes[0] === ticketIndexes[0]);
  const payback = listPaybacks(shop.view(sold), shop.venueSettings!.currency)[index]!;
  return {
    owed: { sale, kind, reference, cents: sumOwed([payback]), at, clerk },
    keptCheck: payback.booked.check - (payback.back.check ?? 0),
  };
}
