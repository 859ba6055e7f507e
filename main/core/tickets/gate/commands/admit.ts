import type { Slot } from '../../../../../shared/ballot';
import type { AdmitCommand, AdmitResult } from '../../../../../shared/commands/gate/admit.format';
import { MAX_CAPACITY, UNDO_WINDOW_MS } from '../../../../../shared/constants';
import { gateAcceptsEvent, isOver } from '../../../../../shared/domain/events/eventTimes';
import type { TicketCode } from '../../../../../shared/domain/gate/codes';
import type { ReconciliationNote } from '../../../../../shared/domain/reserves/reserves';
import type { Admission } from '../../../../../shared/domain/sales/sales';
import type { Pool, PoolReader } from '../../events/pool';
import type { CommandHandler, State, StateReader } from '../../handler';
import { type Refused, refuse, refuseRefunded, refuseReversedSale, refuseUnknownSale } from '../../refusals';
import { deriveReserveId, listEventNumbers, parseSaleSlot } from '../../reserves/reserves';
import { SaleMatcher } from '../../sales/saleRow';
import {
  findCategory,
  findTicketIndex,
  formatSaleId,
  listReplacements,
  listSecrets,
  type Sale,
  type SaleItem,
  selectTickets,
  toTicketSaleId,
} from '../../sales/sales';
import { checkSigner, findFrozenReserve, findSignerStanding } from '../../site/signers';
import type { TicketKey } from '../admissions';
import { listEventIds } from '../guestLists';
import {
  countInside,
  findLastEntry,
  findUndoneEntry,
  hasEntry,
  identifyTicket,
  listConflicts,
  orderScans,
  orderValidScans,
  type RecordedScan,
  type TicketId,
  toAdmission,
} from '../scans';
import { addListPlace } from './list';

export type Scan = Pick<
  AdmitCommand,
  'action' | 'sale' | 'list' | 'onOtherList' | 'event' | 'number' | 'secret' | 'signer' | 'gate' | 'at' | 'clerk' | 'manager' | 'manual'
>;
/** What one sale id has stood for, by the secret that came with it. It saves a group from reading its sale for each ticket. */
export type ReadSales = Map<number, Sale | null>;
/** A gate's own scan that the log lacks. One with a `moved` record only stands for what the scan has done to a counted entry. */
export type OwnScan = AdmitCommand & { readonly moved?: RecordedScan };
type SaleScan = Scan & { readonly sale: string };

/** A ticket of a sale, or a code of a guest list. From here on, the same rules hold for both. */
export interface FoundTicket {
  readonly ok: true;
  readonly pool: PoolReader;
  /** Where `Admissions` marks the ticket as used. It is null for a code of a list. */
  readonly key: TicketKey | null;
  /** The refusal to give if the ticket was refunded, its sale was cancelled, or its code was removed from its list; null if it is valid. */
  readonly reversalRefusal: Refused | null;
  /** Extra fields to copy into the result of a successful scan. */
  readonly resultFields: Pick<AdmitResult, 'check' | 'unreported' | 'listName'>;
  /** The ticket's scans, in log order. */
  readonly scans: readonly RecordedScan[];
  /** If the ticket is unused, the entry with which another code has used up its number. That code may be forged, or sold twice. */
  readonly otherEntry: Admission | null;
}

/**
 * Admits one person per ticket. If two gates scan the same ticket, the scan that comes first in the log wins. If the losing gate was
 * offline, it has already let somebody in, so an alarm is raised when its scan reaches the log.
 */
export const admitOne: CommandHandler<AdmitCommand> = {
  fingerprint: ({ action, sale, list, event, number, secret = 0, manual }) => [
    action,
    sale ?? list,
    event,
    number,
    secret,
    ...(manual ? ['manual'] : []),
  ],

  apply: (state, command, slot) => applyScan(state, command, lookUpScan(state, command), slot),
};

export function applyScan(state: State, command: AdmitCommand, ticket: FoundTicket | Refused, slot: Slot): AdmitResult | Refused {
  if (command.offline !== undefined) return applyReport(state, command, ticket, slot);
  if (!ticket.ok) return ticket;
  return checkScan(state, ticket, command) ?? acceptScan(state, ticket, command, toRecordedScan(command, slot, null));
}

/** Reports whether a scan counts for its ticket now, unless the ticket's other scans stand in the way. */
export function isInForce(state: StateReader, ticket: FoundTicket, command: AdmitCommand): boolean {
  const isReport = command.offline !== undefined;
  if (isReport && precedesRevalidation(ticket.pool, command)) return false;
  return command.action !== 'in' || checkMayEnter(state, ticket, command, isReport) === null;
}

export function lookUpScan(state: StateReader, scan: Scan, readSales?: ReadSales): FoundTicket | Refused {
  return isOfSale(scan) ? (checkScanSigner(state, scan) ?? findTicket(state, scan, readSales)) : findListCode(state, scan);
}

/** Records a scan that an offline gate has accepted. The person has passed the gate, so the scan counts even if the log refuses it. */
function applyReport(state: State, command: AdmitCommand, ticket: FoundTicket | Refused, slot: Slot): AdmitResult | Refused {
  const { action, event } = command;
  const pool = state.inventory.get(event);
  const scan = toRecordedScan(command, slot, command.issued);
  const isOutdated = pool !== undefined && precedesRevalidation(pool, command);
  const refusal = ticket.ok ? (action === 'in' && !isOutdated ? checkMayEnter(state, ticket, command, true) : null) : ticket;
  if (refusal !== null && action === 'in') raiseAlarm(state, command, scan, refusal.first);
  if (pool === undefined) return refusal!;
  const id = identifyScan(pool, command);
  if (isOutdated) {
    state.scans.add({ ...id, round: id.round - 1 }, { ...scan, isValid: ticket.ok && ticket.reversalRefusal === null });
    return refusal ?? refuse('admit', 'too_late', 'revalidated', pool.spec.name);
  }
  const scans = state.scans.list(id);
  if (action === 'undo') {
    const entry = findUndoneEntry(orderScans(scans), scan);
    if (entry === null) return refuse('admit', 'not_inside', 'not_inside', pool.spec.name);
    if (entry.isValid && !ticket.ok) return ticket;
    if (!entry.isValid) withdrawAlarm(state, command, [entry]);
  }
  const recorded = refusal === null ? scan : { ...scan, isValid: false };
  // A report can also end a conflict: an exit shows that two entries were one guest, and an undo takes one of them back.
  const [before, after] = [listConflicts(scans, pool), listConflicts([...scans, recorded], pool)];
  const isIn = (pairs: typeof before, [a, b]: (typeof before)[number]) => pairs.some((pair) => pair[0] === a && pair[1] === b);
  for (const pair of before) if (!isIn(after, pair)) withdrawAlarm(state, command, pair);
  for (const pair of after)
    if (!isIn(before, pair)) raiseAlarm(state, command, ...(pair[0] === scan ? pair : ([pair[1], pair[0]] as const)));
  // A used code keeps its place. So it takes one back if it was removed, or its list was erased, before its gate had reported.
  if (command.list !== undefined && ticket.ok && action === 'in' && !hasEntry(scans)) {
    const { erased, replaced } = state.lists.get(command.list)!;
    // The list that has replaced it holds the place.
    const isErasedEarly = erased && !replaced && !pool.isCancelled && !isOver(pool.spec, state.now);
    if (ticket.reversalRefusal !== null || isErasedEarly) addListPlace(state, pool, command.list);
  }
  if (!ticket.ok || refusal !== null) {
    recordScan(state, pool, id, recorded);
    return refusal!;
  }
  const result = acceptScan(state, ticket, command, scan);
  const rival = after.find((pair) => pair.includes(scan))?.find((entry) => entry !== scan);
  return rival === undefined ? result : refuseUsed(pool, toAdmission(rival));
}

export function acceptScan(state: State, ticket: FoundTicket, command: AdmitCommand, scan: RecordedScan): AdmitResult {
  const { pool, key, reversalRefusal, scans } = ticket;
  recordScan(state, pool, identifyScan(pool, command), scan);
  const entry = findLastEntry([...scans, scan]);
  // A refund has kept the number of a used ticket off sale, so that ticket stays marked. So does a number that another code has used.
  const isMarkOwn = reversalRefusal === null && (entry ?? findLastEntry(scans)) !== null;
  if (key !== null && scan.action !== 'out' && isMarkOwn) state.admissions.set(key, entry);
  return toAdmitResult(ticket, command, scan.slot);
}

/** Adds a scan to a ticket's scans, and brings the number of people inside up to date. */
export function recordScan(state: State, pool: PoolReader, ticket: TicketId, scan: RecordedScan): void {
  const scans = state.scans.list(ticket);
  state.scans.add(ticket, scan);
  state.inventory.edit(pool).countScan(countInside([...scans, scan]) - countInside(scans));
}

export function toRecordedScan(command: AdmitCommand, slot: Slot, knownSlot: Slot | null): RecordedScan {
  const { action, at, kiosk, clerk, manual, group } = command;
  const byCount = action === 'in' && group?.byCount;
  return { action, slot, at, kiosk, clerk, ...(manual && { manual }), knownSlot, isValid: true, ...(byCount && { byCount }) };
}

function identifyScan(pool: PoolReader, { sale, list, number, secret = 0 }: Scan): TicketId {
  return identifyTicket(pool, { sale: sale && toTicketSaleId(sale, secret), list, number });
}

/** Returns the pool of a sold ticket, and the id under which its scans are recorded. */
export function identifySoldTicket(sale: Sale, ticketIndex: number): { readonly pool: PoolReader; readonly id: TicketId } {
  const { pool, tickets } = selectTickets(sale, [ticketIndex]).items[0]!;
  return { pool, id: identifyTicket(pool, { sale: toTicketSaleId(formatSaleId(sale), sale.secret), number: tickets[0]! }) };
}

/** The last entry with a ticket. */
export interface Visit extends Admission {
  /** When its holder has left since, in ms since 1970. */
  readonly leftAt?: number;
  /** Set for a counted entry that can still move. `slot` is then the one in which it has come to this ticket. */
  readonly byCount?: true;
}

/** Returns the last entry of a sold ticket, or null if it is unused. */
export function findVisit(state: StateReader, sale: Sale, ticketIndex: number): Visit | null {
  const admission = state.admissions.find({ sale: sale.row, ticketIndex });
  if (admission === null) return null;
  const last = orderValidScans(state.scans.list(identifySoldTicket(sale, ticketIndex).id)).at(-1);
  return { ...admission, ...(last?.action === 'out' && { leftAt: last.at }), ...(last?.byCount && { byCount: true, slot: last.slot }) };
}

/**
 * Makes an event's used tickets valid again. Afterwards nobody counts as inside, and the earlier scans stay in their round.
 * A ticket that was refunded after it was used keeps its admission, which is the reason why its number is not on sale.
 */
export function revalidateTickets(state: State, pool: Pool, slot: Slot): void {
  const { sales, admissions, inventory, now } = state;
  const { id } = pool.spec;
  const matcher = new SaleMatcher({ event: inventory.pools.indexOf(pool) });
  for (const sale of sales.search(matcher, sales.count, sales.count, sales.count).sales)
    for (const [ticketIndex, owner] of sale.items.flatMap((item) => item.tickets.map(() => item.pool)).entries()) {
      if (owner === pool && !sale.returned[ticketIndex]) admissions.set({ sale: sale.row, ticketIndex }, null);
    }
  const unreportedKeys = admissions.listKeys(deriveUnreportedKey(state, id, 1).sale, deriveUnreportedKey(state, id, MAX_CAPACITY).sale);
  for (const key of unreportedKeys.filter(({ ticketIndex }) => ticketIndex === 0)) admissions.move(key, toProofKey(key));
  pool.revalidate(slot, now);
}

/** Reports whether an offline gate made a scan before the event's tickets were made valid again. Such a scan must not use a ticket up. */
function precedesRevalidation({ revalidation }: PoolReader, { issued, at }: AdmitCommand): boolean {
  return revalidation !== undefined && issued < revalidation.slot && at < revalidation.at;
}

/**
 * Decides whether an offline gate accepts a scan, without changing the state. The caller must have verified the code's signature.
 * @param earlierScans the scans of this event and ticket number that are not in the applied log yet, oldest first
 */
export function checkOfflineScan(state: StateReader, scan: Scan, earlierScans: readonly OwnScan[]): AdmitResult | Refused {
  const [found, ownScans] = isOfSale(scan)
    ? findTicketOffline(state, scan, earlierScans)
    : [findListCode(state, scan, earlierScans), earlierScans];
  if (!found.ok) return found;
  const ticket = { ...found, scans: withOwnScans(found.scans, ownScans) };
  return checkScan(state, ticket, scan) ?? toAdmitResult(ticket, scan, state.applied);
}

/** Appends a gate's unreported scans of a ticket to those that the log has. */
export function withOwnScans(logged: readonly RecordedScan[], ownScans: readonly OwnScan[]): RecordedScan[] {
  return [...logged, ...ownScans.map((own) => own.moved ?? toRecordedScan(own, own.issued, own.issued))];
}

/**
 * Looks up a ticket at an offline gate, and selects the earlier scans that are of the same ticket.
 *
 * The gate's log may be out of date, so two kinds of unknown ticket are admitted: a ticket that was sold after the last applied slot, and a
 * code with an unknown secret, which may be a replacement that was issued during the outage.
 */
function findTicketOffline(
  state: StateReader,
  scan: SaleScan,
  earlierScans: readonly OwnScan[],
): [FoundTicket | Refused, readonly OwnScan[]] {
  const { sale, event, number, signer } = scan;
  const isNewer = parseSaleSlot(sale) > state.applied && !state.logTags.isLost(sale) && state.inventory.get(event) !== undefined;
  const secrets = state.ticketSecrets(scan);
  const isUnknownCode = hasUnknownSecret(state, scan);
  const lookup =
    checkScanSigner(state, scan) ??
    (isNewer ? toUnreportedTicket(state, scan) : findTicket(state, isUnknownCode ? { ...scan, secret: secrets.at(-1) } : scan));
  // Replacing a ticket gives it a new code. Ignore earlier scans of its older codes, so that they don't lock out the holder of the new one.
  // Those scans raise an alarm when they reach the log. A code with an unknown secret is assumed to be the newest, so each unknown code
  // admits one person.
  const isOlderScan = ({ secret }: AdmitCommand) =>
    secret !== undefined && secret !== scan.secret && (isUnknownCode || secrets.slice(0, -1).includes(secret));
  // Whoever has a retired kiosk's disk can sign a number of its reserve, or one that is frozen, with any sale id and any secret. The
  // number still admits only one.
  const isFrozen = state.reserves.findFrozen(event, number) !== undefined && lookup.ok && lookup.resultFields.unreported;
  const isFromRetiredReserve = secrets.length === 0 && signer !== undefined && findSignerStanding(state, signer) === 'retired';
  const isSameTicket = (other: AdmitCommand) =>
    isFromRetiredReserve ? deriveReserveId(other.sale!) === deriveReserveId(sale) : other.sale === sale && !isOlderScan(other);
  return [lookup, isFrozen ? earlierScans : earlierScans.filter(isSameTicket)];
}

function isOfSale<S extends Scan>(scan: S): scan is S & SaleScan {
  return scan.sale !== undefined;
}

function checkScanSigner(state: StateReader, { signer, sale, event, number, secret = 0 }: SaleScan): Refused | null {
  return signer === undefined ? null : checkSigner(state, { sale, event, number, secret }, signer);
}

function toAdmitResult({ pool, resultFields, scans }: FoundTicket, scan: Scan, slot: Slot): AdmitResult {
  const { action, sale, list, event, number, manual } = scan;
  const flags = { ...(manual && { manual }), ...(action === 'out' && countInside(scans) === 0 && { unmatched: true as const }) };
  const origin = list === undefined ? { sale } : { list };
  return { ok: true, op: 'admit', action, ...origin, event, number, ...resultFields, ...flags, inside: pool.insideCount, slot };
}

/**
 * Reports whether a code has a secret that the applied log does not know. Such a code is forged, was issued after the last applied
 * slot, or was lost in a recovery.
 */
export function hasUnknownSecret(state: StateReader, { sale, event, number, secret }: Pick<SaleScan, keyof TicketCode>): boolean {
  if (secret === undefined || state.sales.findReported({ sale, secret }) !== null) return false;
  if (findFrozenReserve(state, { sale, event, number }) !== undefined) return false;
  return !state.ticketSecrets({ sale, event, number }).includes(secret);
}

/** Returns why a gate must refuse a scan, or null if it may accept it. */
export function checkScan(state: StateReader, ticket: FoundTicket, scan: Scan): Refused | null {
  const { action, clerk, at, manager } = scan;
  const { pool, reversalRefusal, scans } = ticket;
  const valid = orderValidScans(scans);
  const last = valid.at(-1);
  if (action === 'in') {
    // A cut-off gate may have admitted this guest through a list that the code had left. The log has taken that entry for invalid.
    const visits = scan.onOtherList ? orderScans(scans) : valid;
    const mayReturn = visits.at(-1)?.action === 'out' && pool.spec.reentry === true;
    const entry = (mayReturn ? null : visits.findLast((other) => other.action === 'in')) ?? null;
    return checkMayEnter(state, ticket, scan, false) ?? (entry && refuseUsed(pool, toAdmission(entry)));
  }
  // An exit needs no entry, because a cut-off gate may have made that one.
  if (action === 'out') return pool.spec.reentry === true ? null : refuse('admit', 'not_allowed', 'no_reentry', pool.spec.name);
  // Refuse to undo the admission of a refunded ticket. The refund kept the number off sale because the ticket had been used, and an undo
  // would contradict that.
  if (reversalRefusal !== null) return reversalRefusal;
  if (last?.action !== 'in') return refuse('admit', 'not_inside', 'not_inside', pool.spec.name);
  if (manager === true) return null;
  if (Math.abs(at - last.at) > UNDO_WINDOW_MS) return refuse('admit', 'too_late', 'undo_late');
  // Clerks may undo only their own scans. Otherwise a clerk could mark a friend's used ticket as unused, and then refund it.
  return last.clerk === clerk ? null : refuse('admit', 'too_late', 'undo_other', last.clerk);
}

/**
 * Returns why a ticket does not admit anybody, whatever its own scans are, or null.
 * @param isReport true if an offline gate has already decided the scan
 */
function checkMayEnter(state: StateReader, ticket: FoundTicket, { event, gate, at }: Scan, isReport: boolean): Refused | null {
  const { pool, reversalRefusal, otherEntry } = ticket;
  if (reversalRefusal !== null) return reversalRefusal;
  const { spec, isCancelled, isPostponed } = pool;
  if (isCancelled) return refuse('admit', 'cancelled', 'event_cancelled', spec.name);
  // An offline gate went by the schedule that it knew. If that has changed since, the guest is inside all the same, with a valid ticket.
  const isTimeSettled = isReport && typeof gate !== 'string';
  if (isPostponed && !isReport) return refuse('admit', 'postponed', 'event_postponed', spec.name);
  if (!isTimeSettled && !gateAcceptsEvent(gate, spec, state.inventory.schedule, at))
    return { ...refuse('admit', 'wrong_event', 'wrong_event', spec.name), event };
  return otherEntry && refuseUsed(pool, otherEntry);
}

function refuseUsed({ spec }: PoolReader, first: Admission): Refused {
  return { ...refuse('admit', 'already_used', 'used_before', spec.name, first.kiosk), first };
}

/** Raises an alarm about an entry that an offline gate should not have accepted. Without another entry, the ticket was invalid. */
function raiseAlarm({ reserves, now }: State, { sale, list, event, number }: AdmitCommand, entry: Admission, other?: Admission): void {
  const toNote = ({ kiosk, at }: Admission) => ({ kiosk, at });
  const fields = { ...(list === undefined ? { sale } : { list }), event, number, scan: toNote(entry) };
  const note: ReconciliationNote =
    other === undefined ? { kind: 'admitted_invalid', ...fields } : { kind: 'admitted_twice', ...fields, otherScan: toNote(other) };
  reserves.raiseAlarm(note, now);
}

/** Removes the last alarm about this ticket that names all of these entries, if there is one. */
function withdrawAlarm({ reserves }: State, ticket: AdmitCommand, entries: readonly RecordedScan[]): void {
  reserves.withdrawAlarm((note) => {
    if (!('scan' in note) || (['sale', 'list', 'event', 'number'] as const).some((key) => note[key] !== ticket[key])) return false;
    const named = 'otherScan' in note ? [note.scan, note.otherScan] : [note.scan];
    return entries.every((entry) => named.some(({ kiosk, at }) => kiosk === entry.kiosk && at === entry.at));
  });
}

/** Looks up a code of a guest list. The gate has found its number by its digest, which the log can't check. */
function findListCode(state: StateReader, scan: Scan, ownScans: readonly OwnScan[] = []): FoundTicket | Refused {
  const { event, number } = scan;
  const list = state.lists.get(scan.list!);
  const isOfList = list?.events.some((other) => other.event === event) && state.lists.hasNumber(list.id, number);
  if (list === undefined || !isOfList) return refuse('admit', 'bad_code', 'code_not_listed');
  const pool = state.inventory.get(event)!;
  const scans = state.scans.list(identifyScan(pool, scan));
  // Once its entry is undone, the other gates take the other list, and this one must not admit too.
  const isKeptByOther = scan.onOtherList === true && hasEntry(withOwnScans(scans, ownScans));
  const isOnList = isKeptByOther || (state.lists.isListed(number) && listEventIds(list).includes(event));
  // The guests whom a cut-off gate has admitted before it heard of the erasing still count for the list.
  const isListed = isOnList && (!list.erased || 'offline' in scan);
  return {
    ok: true,
    pool,
    key: null,
    reversalRefusal: isListed ? null : refuse('admit', 'unlisted', 'code_removed', list.name),
    resultFields: { check: null, listName: list.name },
    scans,
    otherEntry: null,
  };
}

/** Looks up a scanned ticket, and refuses it if it was never sold or its code was replaced. */
function findTicket(state: StateReader, scan: SaleScan, readSales?: ReadSales): FoundTicket | Refused {
  const { sale: id, event, number, secret = 0 } = scan;
  if (findFrozenReserve(state, scan) !== undefined) return toUnreportedTicket(state, scan);
  const sale = readSales?.get(secret) ?? state.sales.findReported({ sale: id, secret }) ?? state.sales.find(id);
  readSales?.set(secret, sale);
  if (sale === null) return findUnreportedTicket(state, scan);
  const ticketIndex = findTicketIndex(sale, event, number);
  const secretIndex = listSecrets(sale, ticketIndex).lastIndexOf(secret);
  // Refuse a code with the wrong secret, even if its signature is valid.
  if (secretIndex === -1) return refuse('admit', 'bad_code', 'code_not_of_sale', id);
  const replacement = listReplacements(sale, ticketIndex)[secretIndex];
  if (replacement !== undefined) {
    const { slot, at, kiosk, clerk } = replacement;
    return { ...refuse('admit', 'replaced', 'ticket_replaced', number, id), replaced: { slot, at, kiosk, clerk } };
  }
  const item = sale.items.find(({ pool, tickets }) => pool.spec.id === event && tickets.includes(number));
  if (item === undefined) return refuse('admit', 'unknown_sale', 'not_of_sale', id, number, event);
  const reversalRefusal =
    sale.status !== 'live' ? refuseReversedSale('admit', sale) : sale.returned[ticketIndex] ? refuseRefunded('admit', sale) : null;
  return {
    ...readScans(state, scan, { sale: sale.row, ticketIndex }),
    reversalRefusal,
    resultFields: { check: findIdCheckCategory(item) },
  };
}

/**
 * Looks up a ticket that was sold offline and is not reported yet. Its number must be in the reserve that its sale id refers to. The log
 * does not know the sale's secret yet, so only the code's signature shows that the ticket is genuine.
 */
function findUnreportedTicket(state: StateReader, scan: SaleScan): FoundTicket | Refused {
  const { sale, event, number } = scan;
  const reserve = state.reserves.get(deriveReserveId(sale));
  if (reserve === undefined || !listEventNumbers(reserve, event).includes(number)) return refuseUnknownSale('admit', sale);
  if (reserve.state === 'stolen') return refuse('admit', 'bad_code', 'ticket_of_thief', reserve.kiosk);
  return toUnreportedTicket(state, scan);
}

/** Builds the lookup result for a ticket whose sale is not in the applied log. The event must exist. */
function toUnreportedTicket(state: StateReader, scan: SaleScan): FoundTicket {
  const key = deriveUnreportedKey(state, scan.event, scan.number);
  return { ...readScans(state, scan, key), reversalRefusal: null, resultFields: { check: null, unreported: true } };
}

function readScans(state: StateReader, scan: SaleScan, key: TicketKey): Omit<FoundTicket, 'reversalRefusal' | 'resultFields'> {
  const { event, number } = scan;
  const pool = state.inventory.get(event)!;
  const scans = state.scans.list(identifyScan(pool, scan));
  const findOtherEntry = () =>
    state.admissions.find(key) ?? (pool.isSoldTwice(number) ? findDuplicateAdmission(state, event, number) : null);
  return { ok: true, pool, key, scans, otherEntry: findLastEntry(scans) === null ? findOtherEntry() : null };
}

/**
 * Returns the admission key of a ticket whose sale is not reported yet. Such a sale has no row, so the key is derived from the event and
 * the ticket number, in a range above all row numbers.
 */
export function deriveUnreportedKey({ inventory }: StateReader, event: string, number: number): TicketKey {
  return { sale: 2 ** 31 + inventory.ids.indexOf(event) * MAX_CAPACITY + number, ticketIndex: 0 };
}

/**
 * Returns the key to which the admission of an unreported ticket moves when the ticket is made valid again. There it bars nobody, but still
 * proves that the number was sold.
 */
export function toProofKey(unreportedKey: TicketKey): TicketKey {
  return { ...unreportedKey, ticketIndex: 1 };
}

/** Reports whether a gate has admitted this ticket number while the ticket's offline sale is still unreported. */
export function wasAdmittedUnreported(state: StateReader, event: string, number: number): boolean {
  const key = deriveUnreportedKey(state, event, number);
  return (state.admissions.find(key) ?? state.admissions.find(toProofKey(key))) !== null;
}

/** Returns the numbers of an event for which `wasAdmittedUnreported` is true. A number may be listed more than once. */
export function listAdmittedUnreported(state: StateReader, event: string): number[] {
  const base = deriveUnreportedKey(state, event, 0).sale;
  const numbers = state.admissions.listKeys(base + 1, base + MAX_CAPACITY).map(({ sale }) => sale - base);
  return numbers.filter((number) => wasAdmittedUnreported(state, event, number));
}

/** Returns the admissions of the tickets whose sales the log lacks, because they are unreported or were lost in a recovery. */
export function listUnreportedAdmissions(state: StateReader): { event: string; number: number; admission: Admission }[] {
  return state.inventory.ids.flatMap((event) =>
    [...new Set(listAdmittedUnreported(state, event))].flatMap((number) => {
      const admission = state.admissions.find(deriveUnreportedKey(state, event, number));
      return admission === null ? [] : { event, number, admission };
    }),
  );
}

/**
 * If a ticket number was sold twice, the two tickets together admit only one person. Returns the admission of whichever ticket was used, or
 * null if neither was. Refunded tickets are ignored.
 */
function findDuplicateAdmission({ reserves, sales, admissions }: StateReader, event: string, number: number): Admission | null {
  const ids = reserves.alarms.flatMap(({ note }) =>
    note.kind === 'sold_twice' && note.event === event && note.number === number ? [note.sale, note.other] : [],
  );
  for (const sale of [...new Set(ids)].map((id) => sales.find(id)!)) {
    const ticketIndex = findTicketIndex(sale, event, number);
    const last = admissions.find({ sale: sale.row, ticketIndex });
    if (last !== null && !sale.returned[ticketIndex]) return last;
  }
  return null;
}

/** Returns the name of the ticket's category, such as "Student", if the gate must check the holder's ID. Otherwise it returns null. */
export function findIdCheckCategory(item: SaleItem): string | null {
  return findCategory(item).checkId ? item.categoryName : null;
}
