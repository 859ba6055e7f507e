/**
 * The check-in of a group says how many guests have come, and not which. It uses up the first free tickets, whose holders may still be on
 * their way. So such a *counted entry* moves within its sale and event when a scan shows whose ticket it is on:
 *
 * - The holder of its ticket arrives. It moves to an unused ticket, and the scan takes its place. A scanned entry never moves.
 * - A guest leaves with a ticket that has no entry. A counted entry moves there, so that the return uses up no further ticket.
 *
 * The log and the ledger of a cut-off gate both decide by `findMove`.
 */

import type { AuditStamp } from '../../../../shared/domain/sales/sales';
import type { PoolReader } from '../events/pool';
import type { State, StateReader } from '../handler';
import type { Sale } from '../sales/sales';
import type { TicketKey } from './admissions';
import { identifySoldTicket, recordScan } from './commands/admit';
import {
  findCountedEntry,
  findLastEntry,
  listConflicts,
  NO_KNOWN_SLOT,
  orderScans,
  orderValidScans,
  type RecordedScan,
  type TicketId,
} from './scans';

/** A ticket that a counted entry may move from or to. */
export interface Member {
  readonly id: TicketId;
  readonly key: TicketKey;
  /** In log order. */
  readonly scans: readonly RecordedScan[];
}

export interface Move {
  readonly from: Member;
  readonly to: Member;
  readonly entry: RecordedScan;
}

/** Lists a sale's tickets for an event, without those that are refunded or whose number may admit somebody else. */
export function listMembers({ scans, admissions }: StateReader, sale: Sale, pool: PoolReader): Member[] {
  return listIndexes(sale, pool).flatMap((ticketIndex) => {
    if (sale.returned[ticketIndex]) return [];
    const { id } = identifySoldTicket(sale, ticketIndex);
    const member = { id, key: { sale: sale.row, ticketIndex }, scans: scans.list(id) };
    const isUsedByOther = findLastEntry(member.scans) === null && admissions.find(member.key) !== null;
    return isUsedByOther || pool.isSoldTwice(id.number) ? [] : member;
  });
}

/** Counts the entries that one check-in has left on a sale's tickets for an event, wherever they have moved to. */
export function countEntries(
  { scans }: StateReader,
  sale: Sale,
  pool: PoolReader,
  { kiosk, at }: Pick<AuditStamp, 'kiosk' | 'at'>,
): number {
  const all = listIndexes(sale, pool).flatMap((ticketIndex) => orderScans(scans.list(identifySoldTicket(sale, ticketIndex).id)));
  return all.filter((scan) => scan.action === 'in' && scan.kiosk === kiosk && scan.at === at).length;
}

/** Returns the indexes of a sale's tickets for an event. */
export function listIndexes(sale: Sale, pool: PoolReader): number[] {
  const pools = sale.items.flatMap((item) => item.tickets.map(() => item.pool));
  return pools.flatMap((other, ticketIndex) => (other === pool ? ticketIndex : []));
}

/** Reports whether a scan may move an entry, given its ticket's scans. It saves nearly every scan from reading the other tickets. */
export function mayMove(scans: readonly RecordedScan[], scan: RecordedScan, { spec }: PoolReader): boolean {
  if (scan.action === 'in') return scans.some(({ byCount }) => byCount);
  return scan.action === 'out' && spec.reentry === true && findOpenExit([...scans, scan]) === scan;
}

/** Returns the move that must come before a scan of the ticket with this number, or null. */
export function findMove(members: readonly Member[], number: number, scan: RecordedScan, pool: PoolReader): Move | null {
  const own = members.find(({ id }) => id.number === number);
  if (own === undefined || !mayMove(own.scans, scan, pool)) return null;
  if (scan.action === 'out') return findMoveToExit(members, own, scan);
  const entry = findCountedEntry(orderValidScans(own.scans));
  const isSecond = (scans: readonly RecordedScan[]) => listConflicts([...scans, scan], pool).some((pair) => pair.includes(scan));
  if (entry === null || !isSecond(own.scans) || isSecond([...own.scans, toRemoval(scan)])) return null;
  const unused = members.filter(({ scans }) => findLastEntry(scans) === null);
  // From the end, because the gates that are cut off go on from the start.
  const to = unused.find(({ scans }) => findOpenExit(scans) !== null) ?? unused.at(-1);
  return to === undefined ? null : { from: own, to, entry: toMoved(entry, findOpenExit(to.scans)) };
}

/** Moves counted entries to the exits that lack one. The guests of a count may have left at other gates before it was reported. */
export function matchExits(state: State, sale: Sale, pool: PoolReader, stamp: AuditStamp): void {
  for (;;) {
    const members = listMembers(state, sale, pool);
    const to = members.find(({ scans }) => findOpenExit(scans) !== null);
    const move = to === undefined ? null : findMoveToExit(members, to, findOpenExit(to.scans)!);
    if (move === null) return;
    applyMove(state, pool, move, stamp);
  }
}

function findMoveToExit(members: readonly Member[], to: Member, exit: RecordedScan): Move | null {
  const findLast = ({ scans }: Member) => orderValidScans(scans).at(-1);
  // The ticket's own comes first. With two counted entries on it, the report of its holder's scan could not displace the earlier one.
  const from = [...members, to].findLast((member) => findLast(member)?.byCount);
  return from === undefined ? null : { from, to, entry: toMoved(findLast(from)!, exit) };
}

/** Returns a ticket's first scan, if that is an exit. */
function findOpenExit(scans: readonly RecordedScan[]): RecordedScan | null {
  const [first] = orderValidScans(scans);
  return first?.action === 'out' ? first : null;
}

/** Any guest of a count may be the one who has left, so the entry that is matched with an exit is dated before it if need be. */
function toMoved(entry: RecordedScan, exit: RecordedScan | null): RecordedScan {
  return { ...entry, at: Math.max(0, Math.min(entry.at, (exit?.at ?? Number.POSITIVE_INFINITY) - 1)) };
}

/** Returns the record that takes a counted entry off its ticket. It has the stamp of the scan that has caused the move. */
export function toRemoval({ slot, at, kiosk, clerk }: AuditStamp): RecordedScan {
  return { action: 'undo', byCount: true, slot, at, kiosk, clerk, knownSlot: null, isValid: true };
}

export function applyMove(state: State, pool: PoolReader, { from, to, entry }: Move, stamp: AuditStamp): void {
  const { admissions, scans } = state;
  const before = admissions.find(from.key);
  recordScan(state, pool, from.id, toRemoval(stamp));
  recordScan(state, pool, to.id, { ...entry, slot: stamp.slot, knownSlot: NO_KNOWN_SLOT });
  admissions.set(from.key, findLastEntry(scans.list(from.id)));
  // The admission keeps its first slot, by which the undo of a group finds all tickets of one check-in.
  const last = findLastEntry(scans.list(to.id))!;
  admissions.set(to.key, before?.at === last.at && before.kiosk === last.kiosk ? before : last);
}
