/** Late work goes into the shift in which it was done, or into none. */
import type { KioskId } from '../../../../shared/ballot';
import { type RequestId, splitId } from '../../../../shared/domain/ids';
import { addTakings, NO_TAKINGS, type Takings, TENDERS } from '../../../../shared/domain/money/takings';
import type { ReserveSale } from '../../../../shared/domain/reserves/reserves';
import { formatMoney } from '../../../../shared/i18n/formatters';
import { type LocalizedMessage, localized } from '../../../../shared/i18n/messages';
import type { LedgerRecord } from '../../../core/formats/ledger';
import { findChoices, findOpenedShift, type ShopReader, toRefund, toTransaction } from '../../../core/tickets';
import { sum } from '../differences';
import type { HandedInSale } from '../handIn';

/** A shift that a kiosk has opened offline, or else all its shifts that had a number, with the sales that come late. */
export interface LateShift {
  readonly kiosk: KioskId;
  /** The command that opened it offline. */
  readonly opening: RequestId | undefined;
  readonly sales: ReserveSale[];
  readonly refunds: LateRefund[];
}

/** A refund that a drawer of `kiosk` has paid in another log. The sale may be of any shift. */
export interface LateRefund {
  readonly kiosk: KioskId;
  /** The number of that drawer's shift in the other log. */
  readonly shift: number;
  readonly sale: ReserveSale;
  readonly ticketIndexes: readonly number[];
  /** The sale's tickets that were refunded before. They decide how this refund was paid. */
  readonly earlierIndexes: readonly number[];
}

/** Returns the number that this log has for a late sale's shift, or null. Call it after the log has taken or refused `opening`. */
export function findOwnShift(shop: ShopReader, sale: ReserveSale, opening: RequestId | undefined): number | null {
  if (opening !== undefined) return findOpenedShift(shop, opening);
  const shift = sale.shift === null ? null : shop.shifts.view(sale.shift);
  if (shift === null) return sale.shift;
  // A recovery gives out the numbers of lost shifts again, and the kiosks that it leaves behind never learn of that.
  const { tag } = splitId(sale.sale);
  const since = tag === undefined ? 0 : (shop.logTags.all.find((log) => log.tag === tag)?.slot ?? Number.POSITIVE_INFINITY);
  const isReused = shop.memberships.some(
    ({ kind, slot, members }) => kind === 'recovery' && since < slot && slot < shift.openedSlot && members[0]!.node !== sale.kiosk,
  );
  return isReused ? null : sale.shift;
}

/** Reports whether a sale is from this log or one before it. If not, only its own log can tell which shift its number stands for. */
export function isOfKnownLog({ logTags }: ShopReader, sale: string): boolean {
  const { tag } = splitId(sale);
  return tag === undefined || logTags.all.some((log) => log.tag === tag);
}

/** Returns the refunds of a sale from another log that a drawer has paid. A cancelled sale has none. */
export function listLateRefunds({ sale, history: { reversals } }: Pick<HandedInSale, 'sale' | 'history'>): LateRefund[] {
  if (reversals.some(({ status }) => status === 'cancelled')) return [];
  return reversals.flatMap(({ kiosk, shift, ticketIndexes }, index) => {
    const earlierIndexes = reversals.slice(0, index).flatMap((earlier) => earlier.ticketIndexes);
    return shift === null ? [] : { kiosk, shift, sale, ticketIndexes, earlierIndexes };
  });
}

/** Groups late work by shift. Of two ledgers that are copies of each other, each sale counts once. */
export function listLateShifts(records: readonly LedgerRecord[], refunds: readonly LateRefund[] = []): LateShift[] {
  const shifts = new Map<string, LateShift>();
  const get = (kiosk: KioskId, opening: RequestId | undefined) => {
    const key = `${kiosk} ${opening}`;
    return shifts.get(key) ?? shifts.set(key, { kiosk, opening, sales: [], refunds: [] }).get(key)!;
  };
  const seen = new Set<string>();
  for (const record of records) {
    if (record.t === 'command' && record.command.op === 'shift') get(record.command.kiosk, record.command.requestId);
    if (record.t !== 'sale') continue;
    const { sale, opening } = record;
    const isFirstSight = seen.size < seen.add(`${sale.sale} ${sale.secret}`).size;
    if (isFirstSight && (opening !== undefined || sale.shift !== null)) get(sale.kiosk, opening).sales.push(sale);
  }
  for (const refund of refunds) get(refund.kiosk, undefined).refunds.push(refund);
  return [...shifts.values()];
}

/** Names the money of these shifts that no Z report has. Call it after their work is entered; a repeated hand-in gets the same answer. */
export function describeMoneyWithoutShift(shop: ShopReader, shifts: readonly LateShift[]): LocalizedMessage[] {
  const money = (cents: number) => formatMoney(cents, shop.venueSettings!);
  return shifts.flatMap(({ kiosk, opening, sales, refunds }) => {
    const entered = sales.flatMap((sale) => shop.sales.findReported(sale) ?? []);
    const takings = entered
      .filter(({ shift, status }) => shift === null && status !== 'cancelled')
      .map((sale) => toTransaction(sale, shop.venueSettings!.currency).takings)
      .concat(refunds.flatMap((refund) => toNegativeTakings(shop, refund)));
    const { cash, total } = sumMoney(takings);
    const stored = opening === undefined ? null : shop.findStoredResult(opening);
    if (stored?.result.op !== 'shift') return takings.length === 0 ? [] : localized('late_shift_unknown', kiosk, money(total), money(cash));
    // If its kiosk has reconnected, the sales are in the shift that was open.
    if (stored.result.ok || (entered.length > 0 && takings.length === 0)) return [];
    // The ledger may no longer hand in the opening, but the log remembers what it has refused.
    const choices = findChoices(stored);
    const float = choices?.op === 'shift' && 'float' in choices.action ? choices.action.float : 0;
    return localized('late_shift_refused', kiosk, money(total), money(cash), money(float));
  });
}

/** Names the refunds that were entered after their shift was closed. Unlike late sales, they do not correct its Z report. */
export function describeRefundsAfterClosing(shop: ShopReader, refunds: readonly LateRefund[]): LocalizedMessage[] {
  const money = (cents: number) => formatMoney(Math.abs(cents), shop.venueSettings!);
  return [...new Set(refunds.map(({ shift }) => shift))].flatMap((shift) => {
    const takings = refunds.flatMap((refund) => (refund.shift === shift ? toNegativeTakings(shop, refund) : []));
    const { cash, total } = sumMoney(takings);
    return total === 0 ? [] : localized('late_refunds', shift, money(total), money(cash));
  });
}

function sumMoney(takings: readonly Takings[]): { cash: number; total: number } {
  const sums = takings.reduce((all, one) => addTakings(all, one), NO_TAKINGS);
  return { cash: sums.cash, total: sum(TENDERS.map((tender) => sums[tender])) };
}

/** Returns what a refund has taken out of its drawer, or nothing if the log lacks its sale. */
function toNegativeTakings({ sales, venueSettings }: ShopReader, { sale, ticketIndexes, earlierIndexes }: LateRefund) {
  const own = sales.findReported(sale);
  if (own === null) return [];
  const returned = own.returned.map((_, index) => earlierIndexes.includes(index));
  const { takings } = toRefund({ ...own, returned }, ticketIndexes, own.clerk, venueSettings!.currency);
  return addTakings(NO_TAKINGS, takings, -1);
}

/** Says to close those of these shifts that the log has open. Their kiosk would sell on in them, perhaps with another drawer. */
export function describeOpenShifts(shop: ShopReader, shifts: readonly LateShift[]): LocalizedMessage[] {
  return shifts.flatMap(({ kiosk, opening }) => {
    const shift = opening === undefined ? null : findOpenedShift(shop, opening);
    return shift !== null && shop.shifts.isOpen(shift) ? localized('late_shift_open', kiosk, shift) : [];
  });
}
