import type { Slot } from '../../../../../shared/ballot';
import type { SaleHistory } from '../../../../../shared/domain/handIn/handIn';
import type { ReconciliationNote } from '../../../../../shared/domain/reserves/reserves';
import { supports } from '../../../../../shared/domain/site/features';
import { identifySoldTicket, recordScan } from '../../gate/commands/admit';
import { applyMove, countEntries, findMove, listMembers, toRemoval } from '../../gate/countedEntries';
import { findLastEntry, orderValidScans, type RecordedScan } from '../../gate/scans';
import type { State, StateReader } from '../../handler';
import { toRefund, toTransaction } from '../../money/shifts';
import { isClaimedHere } from '../pickUps';
import { formatSaleId, type Sale, selectTickets } from '../sales';
import { isUnissued, isUsed } from './reversal';

type HandOver = NonNullable<SaleHistory['handOver']>;
type HandedInAdmission = SaleHistory['admissions'][number];
type HandedInReversal = SaleHistory['reversals'][number];

/** Returns the refunds, admissions and hand-over in another log's history of a sale that would change this state. */
export function findNewHistory(state: StateReader, sale: Sale, { reversals, admissions, handOver }: SaleHistory): SaleHistory {
  const isValid = (ticketIndex: number) => sale.returned[ticketIndex] === false;
  // Reports subtract a cancelled sale as a whole. And whoever got its tickets here has paid for them.
  const mayCancel = () => !sale.returned.includes(true) && isUnissued(state, sale);
  return {
    reversals: reversals
      .map((reversal) => ({ ...reversal, ticketIndexes: [...new Set(reversal.ticketIndexes)].filter(isValid) }))
      .filter(({ status, ticketIndexes }) =>
        status === 'void' ? ticketIndexes.length > 0 : ticketIndexes.length === sale.returned.length && mayCancel(),
      ),
    admissions: admissions.filter((admission) => isNewAdmission(state, sale, admission)),
    ...(handOver && isNewHandOver(state, sale, handOver) && { handOver }),
  };
}

function isNewHandOver(state: StateReader, sale: Sale, handOver: HandOver): boolean {
  if (sale.handOver === undefined) return false;
  return sale.handOver.first === null || (supports(state, 'partialPickUps') && listUnclaimed(sale, handOver).length > 0);
}

/** Lists the tickets that the other log has handed over, and this one has not. */
function listUnclaimed(sale: Sale, { ticketIndexes }: HandOver): number[] {
  return [...sale.claims.keys()].filter((index) => (ticketIndexes?.includes(index) ?? true) && !isClaimedHere(sale, index));
}

function isNewAdmission(state: StateReader, sale: Sale, { ticketIndex, kiosk, at, byCount }: HandedInAdmission): boolean {
  if (ticketIndex >= sale.returned.length) return false;
  const { pool, id } = identifySoldTicket(sale, ticketIndex);
  // An admission that both logs had may have been undone here since.
  const scans = state.scans.list(id);
  if (scans.some((scan) => scan.kiosk === kiosk && scan.at === at) || at < (pool.revalidation?.at ?? 0)) return false;
  // The two logs may have moved the entries of one check-in to different tickets, so only their number tells.
  if (byCount !== undefined) return countEntries(state, sale, pool, { kiosk, at }) < byCount;
  return !(pool.spec.reentry === true && isUsed(state, sale, ticketIndex) && !orderValidScans(scans).at(-1)?.byCount);
}

/** Returns the alarm for an admission with a ticket that is used or refunded here, or null if the ticket is valid. */
function findConflict({ admissions }: StateReader, sale: Sale, { ticketIndex, kiosk, at }: HandedInAdmission) {
  const { pool, tickets } = selectTickets(sale, [ticketIndex]).items[0]!;
  const fields = { sale: formatSaleId(sale), event: pool.spec.id, number: tickets[0]!, scan: { kiosk, at } };
  const other = admissions.find({ sale: sale.row, ticketIndex });
  if (other !== null) return { kind: 'admitted_twice', ...fields, otherScan: { kiosk: other.kiosk, at: other.at } } as const;
  return sale.returned[ticketIndex] ? ({ kind: 'admitted_invalid', ...fields } as const) : null;
}

/** Returns the indexes of the tickets that were refunded without being used. Their numbers went back on sale in the other log. */
export function listReleasedIndexes({ reversals, admissions }: SaleHistory): number[] {
  const refunded = reversals.flatMap(({ status, ticketIndexes }) => (status === 'void' ? ticketIndexes : []));
  return refunded.filter((index) => !admissions.some(({ ticketIndex }) => ticketIndex === index));
}

/**
 * Records what has happened to a sale's tickets in another log. Repeating it changes nothing.
 * @param unnumbered the indexes of the tickets whose numbers were never taken from the pool
 * @returns the alarms that it has raised
 */
export function recordHistory(
  state: State,
  row: number,
  history: SaleHistory,
  unnumbered: readonly number[],
  slot: Slot,
): ReconciliationNote[] {
  const { sales, admissions, reserves } = state;
  const notes: ReconciliationNote[] = [];
  const sale = sales.read(row);
  sales.markHandedIn(sale);
  if (history.handOver !== undefined && isNewHandOver(state, sale, history.handOver)) recordHandOver(state, sale, history.handOver);
  // The counted entries come first, so that one which a scan displaces goes to a ticket that none of them needs.
  for (const asked of history.admissions.toSorted((a, b) => (b.byCount ?? 0) - (a.byCount ?? 0))) {
    if (!isNewAdmission(state, sale, asked)) continue;
    const handedIn = asked.byCount === undefined ? asked : moveIfTaken(state, sale, asked, history, slot);
    const { ticketIndex, leftAt, manual, byCount, ...stamp } = handedIn;
    const admission = { ...stamp, slot, ...(manual && { manual }) };
    const { pool, id } = identifySoldTicket(sale, ticketIndex);
    const entry: RecordedScan = { ...admission, action: 'in', knownSlot: 0, isValid: true };
    const mayDisplace = !byCount && state.scans.list(id).some((scan) => scan.byCount);
    const move = mayDisplace ? findMove(listMembers(state, sale, pool), id.number, entry, pool) : null;
    if (move !== null) applyMove(state, pool, move, entry);
    const conflict = findConflict(state, sale, handedIn);
    if (conflict === null) admissions.set({ sale: row, ticketIndex }, admission);
    else {
      notes.push(conflict);
      reserves.raiseAlarm(conflict, state.now);
    }
    const scan = { ...entry, isValid: conflict === null };
    recordScan(state, pool, id, { ...scan, ...(byCount && { byCount: true }) });
    if (leftAt !== undefined) recordScan(state, pool, id, { ...scan, action: 'out', at: leftAt });
  }
  for (const handedIn of history.reversals) {
    const current = sales.read(row);
    const [reversal] = findNewHistory(state, current, { reversals: [handedIn], admissions: [] }).reversals;
    if (reversal !== undefined) recordReversal(state, current, reversal, unnumbered, slot);
  }
  return notes;
}

/** Returns a counted entry with another ticket, if its own is used or refunded here, and one is unused in both logs. */
function moveIfTaken(state: State, sale: Sale, counted: HandedInAdmission, { admissions }: SaleHistory, slot: Slot): HandedInAdmission {
  if (findConflict(state, sale, counted) === null) return counted;
  const { pool, id } = identifySoldTicket(sale, counted.ticketIndex);
  const spare = listMembers(state, sale, pool).findLast(
    ({ key, scans }) => findLastEntry(scans) === null && !admissions.some(({ ticketIndex }) => ticketIndex === key.ticketIndex),
  );
  if (spare === undefined) return counted;
  // Its own ticket records that it has come and gone, as after any move. So a repeated hand-in knows it, wherever it is by then.
  const removal = toRemoval({ ...counted, slot });
  for (const scan of [{ ...removal, action: 'in' } as const, removal]) recordScan(state, pool, id, scan);
  return { ...counted, ticketIndex: spare.key.ticketIndex };
}

/** The other log has printed these originals, so each gets a claim, and any print here is a copy. */
function recordHandOver({ sales, now }: State, sale: Sale, handOver: HandOver): void {
  if (sale.handOver!.first === null) sales.setHandOver(sale, { kiosk: handOver.kiosk, at: Math.min(handOver.at, now) });
  for (const ticketIndex of listUnclaimed(sale, handOver)) sales.claim(sale, ticketIndex);
}

/** Unlike a refund that is made here, this frees no number. The other log may have sold it again, in entries that are not handed in. */
function recordReversal(
  state: State,
  sale: Sale,
  { shift, ...reversal }: HandedInReversal,
  unnumbered: readonly number[],
  slot: Slot,
): void {
  const { sales, shifts, reversals } = state;
  const { ticketIndexes, status, clerk, unpaid } = reversal;
  const { currency } = state.venueSettings!;
  const released = ticketIndexes.filter((ticketIndex) => !isUsed(state, sale, ticketIndex) && !unnumbered.includes(ticketIndex));
  for (const { pool, tickets, categoryIndex } of selectTickets(sale, released).items) {
    state.inventory.edit(pool).restock(tickets, categoryIndex);
    for (const number of tickets) state.reserves.frozen.add(pool.spec.id, number);
  }
  if (status === 'cancelled') shifts.subtractSale(sale.shift, toTransaction(sale, currency));
  else shifts.addRefund(toRefund(sale, ticketIndexes, clerk, currency), reversal, sale.shift, shift);
  sales.markReturned(sale, ticketIndexes, status);
  const afterClose = (status === 'cancelled' || unpaid === true) && shifts.isClosed(sale.shift);
  reversals.add({ ...reversal, at: Math.min(reversal.at, state.now), sale: sale.row, afterClose, slot });
}
