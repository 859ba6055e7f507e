import { setImmediate } from 'node:timers/promises';
import type { NoDrawerMoney } from '../../../shared/domain/money/deposit';
import type { DepositRecord } from '../../../shared/domain/money/depositRecord';
import {
  bookSale,
  createRefundShiftFinder,
  listShares,
  type Reversal,
  type ShopReader,
  sumTakings,
  toBookedRefund,
  toReferencedSale,
} from '../../core/tickets';
import { SerialQueue } from '../../lib/serialQueue';

/** After so many rows, other work gets a turn. */
const ROWS_PER_TURN = 500;

/** The sums so far, and the first rows that are still to be read. */
interface Tally {
  /** What the sums depend on, apart from new rows. */
  readonly key: string;
  nextSale: number;
  nextSlot: number;
  readonly cashByKiosk: Map<number, number>;
  readonly checkRows: Set<number>;
}

/**
 * Adds up the money that was taken without a drawer, and is in no deposit. It goes by the order of the log and not by time, because a
 * hand-in brings old sales. Each row is read once.
 */
export class NoDrawer {
  private readonly tallies = new WeakMap<ShopReader, Tally>();
  private readonly queue = new SerialQueue();

  /** Resolves with null if there is none. */
  sum(shop: ShopReader): Promise<NoDrawerMoney | null> {
    return this.queue.run(async () => {
      const { cashByKiosk, checkRows } = await this.update(shop);
      const cash = [...cashByKiosk.values()].reduce((sum, cents) => sum + cents, 0);
      const checkSales = [...checkRows].map((row) => shop.sales.read(row));
      const kiosks = [...cashByKiosk].flatMap(([kiosk, cents]) => (cents === 0 ? [] : kiosk)).concat(checkSales.map(({ kiosk }) => kiosk));
      const checks = checkSales.flatMap((sale) => toReferencedSale(sale) ?? []);
      return cash > 0 || checks.length > 0 ? { cash, checks, kiosks: [...new Set(kiosks)].sort((a, b) => a - b) } : null;
    });
  }

  private async update(shop: ShopReader): Promise<Tally> {
    const { sales, reversals, applied } = shop;
    const covered = findCoveredSlot(shop.deposits.all);
    const from = shop.deposits.all.find(({ until, takenBack }) => until !== undefined && takenBack === undefined)?.until ?? 0;
    const key = `${covered} ${from} ${shop.shifts.corrections.filter(({ shift }) => shift === null).length}`;
    const known = this.tallies.get(shop);
    const tally: Tally =
      known?.key === key
        ? known
        : { key, nextSale: findFirstAfter(shop, covered), nextSlot: covered + 1, cashByKiosk: new Map(), checkRows: new Set() };
    this.tallies.set(shop, tally);
    const addCash = (kiosk: number, cents: number) => tally.cashByKiosk.set(kiosk, (tally.cashByKiosk.get(kiosk) ?? 0) + cents);
    let rowCount = 0;

    const [end, filter] = [sales.count, { event: 0, from }];
    const findNext = (row: number) => sales.shiftIndex.findNext(row, end, filter);
    for (let row = findNext(tally.nextSale); row < end; row = findNext(row + 1)) {
      if (++rowCount % ROWS_PER_TURN === 0) await setImmediate();
      const sale = sales.readReportFields(row);
      if (sale === null || sale.at < from) continue;
      addCash(sale.kiosk, sumTakings(bookSale(sale, shop.venueSettings!.currency)).cash);
      if (sale.payment.kind === 'check') tally.checkRows.add(row);
    }

    const findShift = createRefundShiftFinder(shop);
    const firstRow = reversals.rowIndex.findNext(0, reversals.count, { from });
    const firstSlot = firstRow < reversals.count ? Math.max(tally.nextSlot, reversals.read(firstRow).slot) : applied + 1;
    for (const reversal of listAllShares(reversals.listBetween(firstSlot, applied))) {
      if (++rowCount % ROWS_PER_TURN === 0) await setImmediate();
      const sale = sales.read(reversal.sale);
      const wasNeverTaken = reversal.status === 'cancelled' || reversal.unpaid;
      const shift = wasNeverTaken ? sale.shift : findShift(sale, reversal);
      if ((wasNeverTaken ? sale.at : reversal.at) < from || shift !== null) continue;
      addCash(wasNeverTaken ? sale.kiosk : reversal.kiosk, -toBookedRefund(shop, sale, reversal).takings.cash);
      if (wasNeverTaken && sale.status !== 'live') tally.checkRows.delete(sale.row);
    }
    return Object.assign(tally, { nextSale: end, nextSlot: applied + 1 });
  }
}

function* listAllShares(reversals: Iterable<Reversal>): Iterable<Reversal> {
  for (const reversal of reversals) yield* listShares(reversal);
}

/** A deposit may have found nothing left only because of an added amount. It covers nothing once that has been taken back. */
function findCoveredSlot(deposits: readonly DepositRecord[]): number {
  let [slot, doubtedUntil] = [0, -1];
  for (const { at, added, covers = 0, takenBack } of deposits) {
    if (takenBack === undefined && (added !== undefined || at > doubtedUntil)) slot = Math.max(slot, covers);
    if (takenBack !== undefined && added !== undefined) doubtedUntil = Math.max(doubtedUntil, takenBack.at);
  }
  return slot;
}

/** Returns the first row of the sales that has come after a slot. */
function findFirstAfter({ sales }: ShopReader, slot: number): number {
  let row = sales.first;
  for (let end = sales.count; row < end;) {
    const middle = (row + end) >>> 1;
    if (sales.read(middle).slot <= slot) row = middle + 1;
    else end = middle;
  }
  return row;
}
