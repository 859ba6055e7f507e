import type { Slot } from '../../../../../shared/ballot';
import { isClearlyAfter } from '../../../../../shared/clocks';
import type { ImportCommand } from '../../../../../shared/commands/handIn/import.format';
import type { LendCommand } from '../../../../../shared/commands/reserves/lend.format';
import type { OfflineSalesReport, SettleCommand } from '../../../../../shared/commands/reserves/settle.format';
import type { WriteOffCommand } from '../../../../../shared/commands/reserves/writeOff.format';
import type { CommandResult } from '../../../../../shared/commands/results.format';
import { getSalesEndTime } from '../../../../../shared/domain/events/eventTimes';
import { groupByPackage } from '../../../../../shared/domain/events/packages';
import {
  type FrozenReserve,
  type ReconciliationNote,
  type Reserve,
  type ReserveSale,
  toBuyItems,
} from '../../../../../shared/domain/reserves/reserves';
import { advanceKey } from '../../../../../shared/domain/site/keys';
import { isOutOfEpochs } from '../../../formats/epochs';
import { isInRange } from '../../collections/ranges';
import type { Pool } from '../../events/pool';
import { deriveUnreportedKey, listAdmittedUnreported, toProofKey, wasAdmittedUnreported } from '../../gate/commands/admit';
import type { CommandHandler, State } from '../../handler';
import { toTransaction } from '../../money/shifts';
import { refuse } from '../../refusals';
import { listReleasedIndexes, recordHistory } from '../../sales/commands/handIn';
import { cancel, isUsed } from '../../sales/commands/reversal';
import { SaleMatcher } from '../../sales/saleRow';
import { computeTotal, findTicketIndex, formatSaleId, hasSameItems, type Sale, toSoldItems } from '../../sales/sales';
import { toFrozenView } from '../frozen';
import { deriveReserveId, listEventNumbers, listReserveNumbers } from '../reserves';

/** Lends a reserve to a kiosk. The kiosk must be a member, and must not have been reported as stolen. */
export const lend: CommandHandler<LendCommand> = {
  fingerprint: ({ incarnation, after }) => [incarnation, after],
  apply(state, command, slot, index) {
    const { reserves, now } = state;
    const { kiosk, incarnation } = command;
    const shares = reserves.computeGrant(command, now);
    if (shares.size === 0 || !state.isMember(incarnation) || !reserves.isLendUpToDate(command))
      return { ok: true, op: 'lend', reserve: null, lent: [], slot };
    const reserve = reserves.lend({ id: state.logTags.formatId(slot, index), kiosk, incarnation, since: now }, shares);
    return { ok: true, op: 'lend', reserve: reserve.id, lent: listReserveNumbers(reserve), slot };
  },
};

/**
 * Writes off the reserve of a lost kiosk. For each event, `soldUpTo` gives the last ticket number that the kiosk sold. A reserve is sold in
 * ascending order, so higher numbers go back on sale, and the others are withheld. Repeating the command with a lower number frees more
 * tickets. A higher one is refused, because freed tickets may have been sold again.
 */
export const writeOff: CommandHandler<WriteOffCommand> = {
  fingerprint: ({ reserve, soldUpTo }) => [reserve, soldUpTo],
  apply(state, { reserve: id, soldUpTo }, slot) {
    const frozenReserve = state.reserves.frozen.get(id);
    if (frozenReserve !== undefined) return writeOffFrozen(state, frozenReserve, soldUpTo, slot);
    const reserve = state.reserves.get(id);
    const isStolen = soldUpTo === 'stolen';
    if (reserve === undefined || (reserve.state === 'stolen' && !isStolen))
      return refuse('write-off', 'not_allowed', 'unknown_reserve', id);
    if (reserve.state === 'written_off' && !isStolen) {
      const findLast = (event: string) => reserve.items.find((item) => item.event === event)?.tickets.at(-1) ?? 0;
      const freed = soldUpTo.find(({ event, upTo }) => upTo > findLast(event));
      if (freed !== undefined) return refuse('write-off', 'not_allowed', 'write_off_only_frees', freed.event, freed.upTo);
    }
    const lastSold = new Map<string, number>();
    for (const { event, first, tickets } of reserve.items) {
      if (isStolen || tickets.length === 0) continue;
      const upTo = findLastSold(soldUpTo, event, first);
      if (upTo === null) return refuse('write-off', 'not_allowed', 'write_off_asks', event, first, tickets.at(-1)!, 'highest');
      // A ticket that a gate has admitted must have been sold, so raise the operator's number to cover it.
      lastSold.set(event, Math.max(upTo, ...tickets.filter((number) => wasAdmittedUnreported(state, event, number))));
    }
    const numbersBefore = listReserveNumbers(reserve);
    const freed = state.reserves.end(
      reserve,
      isStolen ? 'stolen' : 'written_off',
      (event, number) => !isStolen && number > lastSold.get(event)!,
    );
    const heldBack = numbersBefore.flatMap(({ event, tickets }) => {
      const freedNumbers = freed.find((item) => item.event === event)?.tickets ?? [];
      return freedNumbers.length === tickets.length ? [] : { event, tickets: tickets.filter((number) => !freedNumbers.includes(number)) };
    });
    return { ok: true, op: 'write-off', reserve: id, freed, heldBack, slot };
  },
};

/** Writes off what a recovery has frozen. The last number sold is the lowest one if the old log sold the highest first. */
function writeOffFrozen(state: State, reserve: FrozenReserve, soldUpTo: WriteOffCommand['soldUpTo'], slot: Slot): CommandResult {
  const { reserves } = state;
  if (reserve.state === 'written_off' && soldUpTo !== 'stolen') {
    const findReach = (event: string) => reserve.items.find((item) => item.event === event)?.reach ?? ([0, 0] as const);
    const freed = soldUpTo.find(({ event, upTo }) => upTo > 0 && !isInRange(upTo, findReach(event)));
    if (freed !== undefined) return refuse('write-off', 'not_allowed', 'write_off_only_frees', freed.event, freed.upTo);
  }
  const plan: [FrozenReserve['items'][number], number][] = [];
  let count = 0;
  for (const { event, downward, n, last } of toFrozenView(reserve).items) {
    const item = reserve.items.find((other) => other.event === event)!;
    const upTo = soldUpTo === 'stolen' ? null : findLastSold(soldUpTo, event, item.first);
    if (upTo === null)
      return refuse('write-off', 'not_allowed', 'write_off_asks', event, item.first, last, downward ? 'lowest' : 'highest');
    const admitted = listAdmittedUnreported(state, event).filter((number) => reserves.findFrozen(event, number) === reserve);
    plan.push([item, admitted.reduce((a, b) => (downward && a > 0 ? Math.min(a, b) : Math.max(a, b)), upTo)]);
    count += n;
  }
  const freed = plan.reduce((sum, [item, lastSold]) => sum + reserves.frozen.free(item, lastSold), 0);
  reserve.state = 'written_off';
  return { ok: true, op: 'write-off', reserve: reserve.id, freed: [], heldBack: [], counts: { freed, heldBack: count - freed }, slot };
}

/** Returns the last sold number that the operator gave for an event, or null if there is not exactly one that fits a reserve from `first`. */
function findLastSold(soldUpTo: Exclude<WriteOffCommand['soldUpTo'], 'stolen'>, event: string, first: number): number | null {
  const [limit, other] = soldUpTo.filter((entry) => entry.event === event);
  // A number below the reserve's range suggests that the operator typed a count instead of a ticket number.
  return limit === undefined || other !== undefined || (limit.upTo > 0 && limit.upTo < first) ? null : limit.upTo;
}

/** The kinds of notes that raise an alarm for the manager. */
const ALARM_KINDS: ReadonlySet<ReconciliationNote['kind']> = new Set(['sold_twice', 'repeated', 'request_cancelled', 'capacity_raised']);

/** Records the offline sales of a reserve. No sale is refused, because customers already hold the tickets. The command is idempotent. */
export const settle: CommandHandler<SettleCommand> = {
  fingerprint: ({ reserve }) => [reserve],
  apply(state, command, slot, index) {
    // If the incarnation that made these sales is no longer a member, record them as printed and without an owner. Otherwise the kiosk's
    // new incarnation would own them, and could print a second original because it does not know what was already printed.
    const own = state.isMember(command.incarnation);
    const reports = command.sales.map((sale) => recordOfflineSale(state, sale, own, slot, index));
    const reserve = state.reserves.get(command.reserve);
    const endsReserve = command.last && reserve?.incarnation === command.incarnation;
    const isUnsold = (event: string, number: number) => reserve?.state !== 'stolen' && !wasAdmittedUnreported(state, event, number);
    const freed = endsReserve ? state.reserves.end(reserve, 'settled', isUnsold) : [];
    const sales = reports.flatMap((report) => report.sales);
    const notes = reports.flatMap((report) => report.notes);
    return { ok: true, op: 'settle', sales, notes, freed, slot };
  },
};

/** Records one sale from a hand-in, and what has happened to its tickets. The command is idempotent. */
export const importSale: CommandHandler<ImportCommand> = {
  fingerprint: ({ sale }) => [sale.sale, sale.secret],
  apply(state, { sale, history, keys = [] }, slot, index) {
    // Their log may still be selling. What it says about the keys of this one does not count, because only a manager can tell who is right.
    const newKeys = isOutOfEpochs(state) ? [] : keys.filter(({ enrolment }) => state.roster.findByKey(enrolment) === undefined);
    state.roster.add(
      newKeys.map((key) => advanceKey(key, 'left_behind')),
      slot,
    );
    const isNew = state.sales.findReported(sale) === null;
    const released = isNew && history !== undefined ? listReleasedIndexes(history) : [];
    // Treat the tickets as printed, because the data may be a copy that was made before they were printed.
    const { sales, notes } = recordOfflineSale(state, sale, false, slot, index, released);
    const recorded = state.sales.findReported(sale);
    const alarms = recorded && history ? recordHistory(state, recorded.row, history, released, slot) : [];
    return { ok: true, op: 'import', sales, notes: [...notes, ...alarms], slot };
  },
};

/**
 * Records an offline sale with its original clerk, shift and prices, and its time unless that has not come yet. Does nothing if
 * the sale is already recorded, or is so far beyond the bounds that no row can hold it.
 * @param own whether the selling kiosk owns the sale. If not, its tickets count as printed
 * @param released the indexes of the tickets that take no number from the pool, because another log has refunded them
 */
function recordOfflineSale(
  state: State,
  offlineSale: ReserveSale,
  own: boolean,
  slot: Slot,
  index: number,
  released: readonly number[] = [],
): OfflineSalesReport {
  const { sales, inventory, shifts, reserves } = state;
  if (sales.findReported(offlineSale) !== null) return { sales: [], notes: [] };
  const unknownItem = offlineSale.items.find(({ event }) => inventory.get(event) === undefined);
  if (unknownItem !== undefined) {
    const note: ReconciliationNote = { kind: 'event_lost', sale: offlineSale.sale, event: unknownItem.event };
    if (!reserves.alarms.some((alarm) => alarm.note.sale === offlineSale.sale)) reserves.raiseAlarm(note, state.now);
    return { sales: [], notes: [note] };
  }

  // Until now this sale had no row, so any admissions of its tickets were stored under keys derived from the ticket numbers. Collect those
  // keys, so that the admissions can be moved to the sale's row below. Skip a number that is now in another reserve after a write-off,
  // because its admission belongs to another kiosk's ticket.
  const reserve = reserves.get(deriveReserveId(offlineSale.sale));
  const admissionKeys = offlineSale.items.flatMap(({ event, tickets }) =>
    tickets.map((number) =>
      reserves.findFrozen(event, number) !== undefined || (reserves.findByTicket(event, number) ?? reserve) === reserve
        ? deriveUnreportedKey(state, event, number)
        : null,
    ),
  );
  const recordedId = sales.deriveRecordedId(offlineSale);
  const { requestId, notes } = chooseRequestId(state, offlineSale, recordedId, slot, index);
  const fields = { ...offlineSale, offlineId: recordedId, requestId, slot, index, own };
  const lines = offlineSale.items.map((item) => ({ ...item, pool: inventory.get(item.event)!, categoryIndex: 0 }));
  if (!sales.hasRoomFor({ ...fields, items: lines })) return { sales: [], notes };
  const readSales = new Map<number, Sale>();
  let firstIndex = 0;
  const items = offlineSale.items.map(({ event, category, ...item }) => {
    const { categoryName, price, tickets } = item;
    const pool = inventory.get(event)!;
    const categoryIndex = pool.ensureCategory({ id: category, name: categoryName, price });
    const { capacity } = pool.spec;
    const taken = tickets.filter((_, position) => !released.includes(firstIndex + position));
    firstIndex += tickets.length;
    pool.addSoldCount(categoryIndex, taken.length);
    for (const number of taken) {
      const other = markNumberSold(state, own ? reserve : undefined, pool, number, readSales);
      if (other !== null) notes.push({ kind: 'sold_twice', sale: recordedId, other: formatSaleId(other), event, number });
    }
    if (pool.spec.capacity > capacity) notes.push({ kind: 'capacity_raised', sale: recordedId, event });
    return { ...item, pool, categoryIndex };
  });
  // Check that the shift number still refers to a shift at this kiosk. A recovery may have discarded the original shift, and the
  // number may have been reused since.
  const drawer = offlineSale.shift === null ? null : shifts.view(offlineSale.shift);
  const shift = drawer?.kiosk === offlineSale.kiosk ? offlineSale.shift : null;
  const at = isClearlyAfter(offlineSale.at, state.now) ? state.now : offlineSale.at;
  if (offlineSale.wrongClock || at !== offlineSale.at) notes.push({ kind: 'clock_wrong', sale: recordedId });
  const sale = sales.addReported({ ...fields, at, shift, items }, offlineSale.confirmed);
  const total = computeTotal(sale);

  for (const [ticketIndex, key] of admissionKeys.entries()) {
    if (key === null || released.includes(ticketIndex)) continue;
    state.admissions.move(key, { sale: sale.row, ticketIndex });
    state.admissions.set(toProofKey(key), null);
  }
  shifts.addSale(shift, toTransaction(sale, state.venueSettings!.currency));
  notes.push(...describeChanges(state, sale));
  for (const note of notes) if (ALARM_KINDS.has(note.kind)) reserves.raiseAlarm(note, state.now);
  return { sales: [{ sale: recordedId, requestId: offlineSale.requestId, items: toSoldItems(sale), total }], notes };
}

/**
 * Chooses the request id under which an offline sale is recorded. This is the id of the client's request, unless another command has
 * already used that id.
 */
function chooseRequestId(
  state: State,
  offlineSale: ReserveSale,
  sale: string,
  slot: Slot,
  index: number,
): { requestId: string; notes: ReconciliationNote[] } {
  const { requestId, kiosk, clerk } = offlineSale;
  const fallbackId = `reserve:${sale}:${offlineSale.secret}`;
  const earlierSale = state.sales.findByRequest(requestId);
  if (earlierSale === null) return { requestId: state.findStoredResult(requestId)?.result.ok ? fallbackId : requestId, notes: [] };
  if (earlierSale.status === 'never' || earlierSale.status === 'cancelled')
    return { requestId: fallbackId, notes: [{ kind: 'request_cancelled', sale }] };
  const other = formatSaleId(earlierSale);
  // The kiosk may have sent the request before it went offline, and then sold from its reserve instead. If the original request also made a
  // sale, cancel that sale here. A separate `cancel` command would not be reliable, because it could expire.
  const wasAbandoned =
    offlineSale.gaveUp &&
    earlierSale.kiosk === kiosk &&
    earlierSale.offlineId === undefined &&
    hasSameItems(earlierSale, { items: toBuyItems(offlineSale) });
  const incarnation = state.findOwner(earlierSale) ?? undefined;
  const command = {
    op: 'cancel',
    target: requestId,
    requestId: fallbackId,
    kiosk,
    clerk,
    issued: slot,
    at: state.now,
    incarnation,
  } as const;
  if (wasAbandoned && cancel.apply(state, command, slot, index).ok) return { requestId, notes: [{ kind: 'replaced', sale, other }] };
  return { requestId: fallbackId, notes: [{ kind: 'repeated', sale, other }] };
}

/**
 * Marks a ticket number from an offline sale as sold. The number is normally still in its reserve, unless that reserve was written off or
 * lost in a recovery.
 * @param source the reserve from which a member reports its own sale
 * @param readSales the sales that were read for its other numbers, by row, because two sales may share many
 * @returns another sale that has the same number, or null
 */
function markNumberSold(state: State, source: Reserve | undefined, pool: Pool, number: number, readSales: Map<number, Sale>): Sale | null {
  const { sales, reserves, inventory } = state;
  // What a member has sold from its reserve is not the sale in doubt, whose customer may still turn up.
  const isOtherSale = () => source?.state === 'open' && listEventNumbers(source, pool.spec.id).includes(number);
  if (pool.withheld.isNamed(number) && !isOtherSale() && pool.withheld.onSaleArrived(number)) {
    pool.addOffSale(-1);
    return null;
  }
  if (reserves.removeSoldNumber(pool.spec.id, number) || pool.takeIfFree(number)) return null;
  const matcher = new SaleMatcher({ event: inventory.pools.indexOf(pool), ticket: number });
  const findOther = () => {
    for (const row of sales.listMatchingRows(matcher)) {
      const sale = readSales.get(row) ?? readSales.set(row, sales.read(row)).get(row)!;
      const ticketIndex = findTicketIndex(sale, pool.spec.id, number);
      if (!sale.returned[ticketIndex] || isUsed(state, sale, ticketIndex)) return sale;
    }
    return null;
  };
  const other = findOther();
  if (other === null) pool.addOffSale(-1);
  else pool.markSoldTwice(number);
  return other;
}

/**
 * Returns a note for each relevant change that was made while the selling kiosk was offline, such as a cancelled event, a new price, a
 * closed shift or a disabled clerk.
 */
function describeChanges({ shifts, clerks }: State, record: Sale): ReconciliationNote[] {
  const { items, shift } = record;
  const sale = formatSaleId(record);
  const cancelledEvents = new Set(items.filter(({ pool }) => pool.isCancelled).map(({ pool }) => pool.spec.id));
  const notes = [...cancelledEvents].map((event): ReconciliationNote => ({ kind: 'event_cancelled', sale, event }));
  if (groupByPackage(record).singles.some(({ pool, categoryIndex, price }) => pool.spec.categories[categoryIndex]!.price !== price))
    notes.push({ kind: 'price_changed', sale });
  if (shift !== null && !shifts.isOpen(shift)) notes.push({ kind: 'shift_closed', sale });
  for (const pool of new Set(items.map((item) => item.pool))) {
    const event = pool.spec.id;
    const wasClosed = pool.haveSalesEnded ? record.at >= (getSalesEndTime(pool.spec) ?? 0) : !pool.isOnSale && !pool.isCancelled;
    if (wasClosed) notes.push({ kind: 'event_closed', sale, event });
    if (items.some((item) => item.pool === pool && pool.exceedsQuota(item.categoryIndex)))
      notes.push({ kind: 'quota_exceeded', sale, event });
    if (pool.missingForHolds > 0) notes.push({ kind: 'holds_short', sale, event });
  }
  if (clerks.get(record.clerk)?.active === false) notes.push({ kind: 'clerk_disabled', sale });
  return notes;
}
