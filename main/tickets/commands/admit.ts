import type { Slot } from '../../../shared/ballot';
import type { AdmitCommand, AdmitResult } from '../../../shared/commands/admit';
import { MAX_CAPACITY, QUARTER_HOUR_MS, UNDO_WINDOW_MS } from '../../../shared/constants';
import type { TicketCode } from '../../../shared/domain/codes';
import { gateAcceptsEvent } from '../../../shared/domain/eventTimes';
import type { ReconciliationNote } from '../../../shared/domain/reserves';
import type { Admission } from '../../../shared/domain/sales';
import type { AdmissionState, LastAdmission, TicketKey } from '../admissions';
import type { Pool } from '../pool';
import { type Refused, refuse, refuseRefunded, refuseReversedSale, refuseUnknownSale } from '../refusals';
import { deriveReserveId, listEventNumbers, parseSaleSlot } from '../reserves';
import { SaleMatcher } from '../saleRow';
import { findTicketIndex, listReplacements, listSecrets, type SaleItem } from '../sales';
import { checkSigner, findHeldBackReserve, findSignerStanding } from '../signers';
import type { CommandHandler, State } from './handler';

export type Scan = Pick<
  AdmitCommand,
  'action' | 'sale' | 'event' | 'number' | 'secret' | 'signer' | 'gate' | 'at' | 'clerk' | 'manager' | 'manual'
>;

interface FoundTicket<L = LastAdmission> {
  readonly ok: true;
  readonly pool: Pool;
  readonly key: TicketKey;
  /** The refusal to give if the ticket was refunded or its sale was cancelled; null if it is valid. */
  readonly reversalRefusal: Refused | null;
  /** Extra fields to copy into the result of a successful scan. */
  readonly resultFields: Pick<AdmitResult, 'check' | 'unreported'>;
  /** The ticket's most recent admission, or null if there is none. */
  readonly lastAdmission: L | null;
}

/**
 * Admits one person per ticket. If two gates scan the same ticket, the scan that comes first in the log wins. If the losing gate was
 * offline, it has already let somebody in, so an alarm is raised when its scan reaches the log.
 */
export const admit: CommandHandler<AdmitCommand> = {
  fingerprint: ({ action, sale, event, number, secret = 0, manual }) => [
    action,
    sale,
    event,
    number,
    secret,
    ...(manual ? ['manual'] : []),
  ],

  apply(state, command, slot) {
    const { action, event, number, kiosk, clerk, at } = command;
    const isReport = command.offline !== undefined;
    const lookup = checkScanSigner(state, command) ?? findTicket(state, command);
    const admission = lookup.ok ? lookup.lastAdmission?.admission : undefined;
    if (isReport && action !== 'in' && admission?.kiosk !== kiosk) {
      // This command may undo an offline scan that the log refused. In that case there is no admission to undo, so only withdraw the alarm
      // that the scan raised.
      const wasRefused = action === 'undo' && withdrawAlarm(state, command);
      // Also refuse the undo or check-out if another gate admitted the ticket after this gate went offline. This gate did not know of that
      // admission, so the command can't refer to it.
      if (wasRefused || (admission !== undefined && admission.slot > command.issued))
        return refuse('admit', 'not_inside', 'not_inside', number, event);
    }
    if (isReport && lookup.ok && precedesRevalidation(lookup.pool, command))
      return refuse('admit', 'too_late', 'revalidated', number, event);
    const ticket = checkScan(state, isReport && action === 'in' ? rewindToScan(lookup, command) : lookup, command, isReport);
    if (!ticket.ok) {
      if (isReport && action === 'in') raiseAlarm(state, command, ticket);
      return ticket;
    }
    const { pool, key, lastAdmission } = ticket;
    if (action === 'in') state.admissions.add(key, { slot, at, kiosk, clerk, ...manualField(command) });
    else if (action === 'out') state.admissions.leave(key, lastAdmission!, at);
    else state.admissions.undo(lastAdmission!);
    pool.insideCount += action === 'in' ? 1 : -1;
    return toAdmitResult(ticket, command, slot);
  },
};

/**
 * Makes an event's used tickets valid again. Afterwards nobody counts as inside, but the pool remembers how many had come, and when.
 * A ticket that was refunded after it was used keeps its admission, which is the reason why its number is not on sale.
 */
export function revalidateTickets(state: State, pool: Pool, slot: Slot): void {
  const { sales, admissions, inventory, now } = state;
  const { id } = pool.spec;
  const counts = new Map(pool.earlierAdmissions.map(({ at, n }) => [at, n]));
  const remember = (last: LastAdmission | null) => {
    if (last === null) return;
    const quarter = last.admission.at - (last.admission.at % QUARTER_HOUR_MS);
    counts.set(quarter, (counts.get(quarter) ?? 0) + 1);
  };
  const matcher = new SaleMatcher({ event: inventory.pools.indexOf(pool) });
  for (const sale of sales.search(matcher, sales.count, sales.count, sales.count).sales)
    for (const [ticketIndex, owner] of sale.items.flatMap((item) => item.tickets.map(() => item.pool)).entries()) {
      const key = { sale: sale.row, ticketIndex };
      const last = owner === pool ? admissions.find(key) : null;
      if (last !== null && !sale.returned[ticketIndex]) {
        remember(last);
        admissions.clear(key);
      } else if (last?.presence === 'in') admissions.leave(key, last, now);
    }
  const unreportedKeys = admissions.listKeys(deriveUnreportedKey(state, id, 1).sale, deriveUnreportedKey(state, id, MAX_CAPACITY).sale);
  for (const key of unreportedKeys.filter(({ ticketIndex }) => ticketIndex === 0)) {
    remember(admissions.find(key));
    if (admissions.find(toProofKey(key)) === null) admissions.move(key, toProofKey(key));
    else admissions.clear(key);
  }
  pool.insideCount = 0;
  pool.earlierAdmissions = [...counts].map(([at, n]) => ({ at, n }));
  pool.revalidation = { slot, at: now };
}

/** Reports whether an offline gate made a scan before the event's tickets were made valid again. Such a scan must not use a ticket up. */
function precedesRevalidation({ revalidation }: Pool, { issued, at }: AdmitCommand): boolean {
  return revalidation !== undefined && issued < revalidation.slot && at < revalidation.at;
}

/**
 * Decides whether an offline gate accepts a scan, without changing the state. The caller must have verified the code's signature.
 *
 * The gate's log may be out of date, so two kinds of unknown ticket are admitted: a ticket that was sold after the last applied slot, and a
 * code with an unknown secret, which may be a replacement that was issued during the outage.
 * @param earlierScans the scans of this event and ticket number that are not in the applied log yet, oldest first
 */
export function checkOfflineScan(state: State, scan: Scan, earlierScans: readonly AdmitCommand[]): AdmitResult | Refused {
  const { sale, event, number, signer } = scan;
  const refusal = checkScanSigner(state, scan);
  if (refusal !== null) return refusal;
  const isNewer = parseSaleSlot(sale) > state.applied && !state.logTags.isLost(sale) && state.inventory.get(event) !== undefined;
  const secrets = state.ticketSecrets(scan);
  const isUnknownCode = hasUnknownSecret(state, scan);
  const lookup = isNewer
    ? toUnreportedTicket(state, event, number)
    : findTicket(state, isUnknownCode ? { ...scan, secret: secrets.at(-1) } : scan);
  // Replacing a ticket gives it a new code. Ignore earlier scans of its older codes, so that they don't lock out the holder of the new one.
  // Those scans raise an alarm when they reach the log. A code with an unknown secret is assumed to be the newest, so each unknown code
  // admits one person.
  const isOlderScan = ({ secret }: AdmitCommand) =>
    secret !== undefined && secret !== scan.secret && (isUnknownCode || secrets.slice(0, -1).includes(secret));
  // Whoever has a retired kiosk's disk can sign a number of its reserve, or one that is held back, with any sale id and any secret. The
  // number still admits only one.
  const isHeldBack = state.reserves.findHeldBack(event, number) !== undefined && lookup.ok && lookup.resultFields.unreported;
  const isFromRetiredReserve = secrets.length === 0 && signer !== undefined && findSignerStanding(state, signer) === 'retired';
  const isSameTicket = (other: AdmitCommand) =>
    isFromRetiredReserve ? deriveReserveId(other.sale) === deriveReserveId(sale) : other.sale === sale && !isOlderScan(other);
  const scans = isHeldBack ? earlierScans : earlierScans.filter(isSameTicket);
  const ticket = checkScan<AdmissionState>(
    state,
    lookup.ok ? { ...lookup, lastAdmission: scans.reduce(applyScan, lookup.lastAdmission) } : lookup,
    scan,
  );
  return ticket.ok ? toAdmitResult(ticket, scan, state.applied) : ticket;
}

function checkScanSigner(state: State, { signer, sale, event, number, secret = 0 }: Scan): Refused | null {
  return signer === undefined ? null : checkSigner(state, { sale, event, number, secret }, signer);
}

function toAdmitResult({ pool, resultFields }: FoundTicket<AdmissionState>, scan: Scan, slot: Slot): AdmitResult {
  const { action, sale, event, number } = scan;
  return { ok: true, op: 'admit', action, sale, event, number, ...resultFields, ...manualField(scan), inside: pool.insideCount, slot };
}

/**
 * Reports whether a code has a secret that the applied log does not know. Such a code is forged, was issued after the last applied
 * slot, or was lost in a recovery.
 */
export function hasUnknownSecret(state: State, { sale, event, number, secret }: Pick<Scan, keyof TicketCode>): boolean {
  if (secret === undefined || state.sales.findReported({ sale, secret }) !== null) return false;
  if (findHeldBackReserve(state, { sale, event, number }) !== undefined) return false;
  return !state.ticketSecrets({ sale, event, number }).includes(secret);
}

/**
 * Returns a ticket's state at the time when an offline gate scanned it. Suppose that another gate admitted the holder during the outage,
 * and checked them out only after this scan. The holder was then still inside, so this scan is a conflict and not a re-entry.
 */
function rewindToScan(ticket: FoundTicket | Refused, { kiosk, issued, at }: AdmitCommand): FoundTicket | Refused {
  if (!ticket.ok || ticket.lastAdmission?.leftAt === undefined) return ticket;
  const { admission, leftAt } = ticket.lastAdmission;
  const wasInside = admission.kiosk !== kiosk && admission.slot > issued && at < leftAt;
  return wasInside ? { ...ticket, lastAdmission: { ...ticket.lastAdmission, presence: 'in' } } : ticket;
}

/** Returns the state of a ticket's admission after a successful scan. */
function applyScan(last: AdmissionState | null, scan: AdmitCommand): AdmissionState | null {
  const { action, issued: slot, at, kiosk, clerk } = scan;
  if (action === 'in') return { presence: 'in', isReentry: last !== null, admission: { slot, at, kiosk, clerk, ...manualField(scan) } };
  return last !== null && (action === 'out' || last.isReentry) ? { ...last, presence: 'out' } : null;
}

function manualField({ manual }: Scan): { manual?: true } {
  return manual ? { manual } : {};
}

/**
 * Returns the ticket if the scan is allowed, and otherwise the refusal.
 * @param isReport true if an offline gate has already decided the scan
 */
function checkScan<L extends AdmissionState>(
  state: State,
  ticket: FoundTicket<L> | Refused,
  scan: Scan,
  isReport = false,
): FoundTicket<L> | Refused {
  if (!ticket.ok) return ticket;
  const { action, event, number, clerk, at, manager } = scan;
  const { pool, reversalRefusal, lastAdmission } = ticket;
  if (action === 'in') return checkMayEnter(state, ticket, scan, isReport) ?? ticket;
  if (action === 'out' && pool.spec.reentry !== true) return refuse('admit', 'not_allowed', 'no_reentry', pool.spec.name);
  // Refuse to undo the admission of a refunded ticket. The refund kept the number off sale because the ticket had been used, and an undo
  // would contradict that. The holder can still be checked out.
  if (action === 'undo' && reversalRefusal !== null) return reversalRefusal;
  if (lastAdmission?.presence !== 'in') return refuse('admit', 'not_inside', 'not_inside', number, event);
  if (action === 'out' || manager === true) return ticket;
  if (Math.abs(at - lastAdmission.admission.at) > UNDO_WINDOW_MS) return refuse('admit', 'too_late', 'undo_late');
  // Clerks may undo only their own scans. Otherwise a clerk could mark a friend's used ticket as unused, and then refund it.
  return lastAdmission.admission.clerk === clerk ? ticket : refuse('admit', 'too_late', 'undo_other', lastAdmission.admission.clerk);
}

/** Raises an alarm for the manager when the log refuses a scan that an offline gate had already accepted. */
function raiseAlarm({ reserves, now }: State, { sale, event, number, kiosk, at }: AdmitCommand, { first }: Refused): void {
  const fields = { sale, event, number, scan: { kiosk, at } };
  const note: ReconciliationNote =
    first === undefined
      ? { kind: 'admitted_invalid', ...fields }
      : { kind: 'admitted_twice', ...fields, otherScan: { kiosk: first.kiosk, at: first.at } };
  reserves.alarms.push({ note, at: now });
}

/** Removes the last alarm about this ticket at this gate. Returns false if there is none. */
function withdrawAlarm({ reserves: { alarms } }: State, { sale, event, number, kiosk }: AdmitCommand): boolean {
  const index = alarms.findLastIndex(
    ({ note }) => 'scan' in note && note.scan.kiosk === kiosk && note.sale === sale && note.event === event && note.number === number,
  );
  if (index !== -1) alarms.splice(index, 1);
  return index !== -1;
}

/** Looks up a scanned ticket, and refuses it if it was never sold or its code was replaced. */
function findTicket(state: State, scan: Scan): FoundTicket | Refused {
  const { sale: id, event, number, secret = 0 } = scan;
  if (findHeldBackReserve(state, scan) !== undefined) return toUnreportedTicket(state, event, number);
  const sale = state.sales.findReported({ sale: id, secret }) ?? state.sales.find(id);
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
  const key = { sale: sale.row, ticketIndex };
  const reversalRefusal =
    sale.status !== 'live' ? refuseReversedSale('admit', sale) : sale.returned[ticketIndex] ? refuseRefunded('admit', sale) : null;
  const details = { check: findIdCheckCategory(item) };
  return { ok: true, pool: item.pool, key, reversalRefusal, resultFields: details, lastAdmission: state.admissions.find(key) };
}

/**
 * Looks up a ticket that was sold offline and is not reported yet. Its number must be in the reserve that its sale id refers to. The log
 * does not know the sale's secret yet, so only the code's signature shows that the ticket is genuine.
 */
function findUnreportedTicket(state: State, { sale, event, number }: Scan): FoundTicket | Refused {
  const reserve = state.reserves.get(deriveReserveId(sale));
  if (reserve === undefined || !listEventNumbers(reserve, event).includes(number)) return refuseUnknownSale('admit', sale);
  if (reserve.state === 'stolen') return refuse('admit', 'bad_code', 'ticket_of_thief', reserve.kiosk);
  return toUnreportedTicket(state, event, number);
}

/** Builds the lookup result for a ticket whose sale is not in the applied log. The event must exist. */
function toUnreportedTicket(state: State, event: string, number: number): FoundTicket {
  const key = deriveUnreportedKey(state, event, number);
  const pool = state.inventory.get(event)!;
  return {
    ok: true,
    pool,
    key,
    reversalRefusal: null,
    resultFields: { check: null, unreported: true },
    lastAdmission: state.admissions.find(key),
  };
}

/**
 * Returns the admission key of a ticket whose sale is not reported yet. Such a sale has no row, so the key is derived from the event and
 * the ticket number, in a range above all row numbers.
 */
export function deriveUnreportedKey({ inventory }: State, event: string, number: number): TicketKey {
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
export function wasAdmittedUnreported(state: State, event: string, number: number): boolean {
  const key = deriveUnreportedKey(state, event, number);
  return (state.admissions.find(key) ?? state.admissions.find(toProofKey(key))) !== null;
}

/** Returns the numbers of an event for which `wasAdmittedUnreported` is true. A number may be listed more than once. */
export function listAdmittedUnreported(state: State, event: string): number[] {
  const base = deriveUnreportedKey(state, event, 0).sale;
  const numbers = state.admissions.listKeys(base + 1, base + MAX_CAPACITY).map(({ sale }) => sale - base);
  return numbers.filter((number) => wasAdmittedUnreported(state, event, number));
}

/** Returns the admissions of the tickets whose sales the log lacks, because they are unreported or were lost in a recovery. */
export function listUnreportedAdmissions(state: State): { event: string; number: number; admission: Admission }[] {
  return state.inventory.ids.flatMap((event) =>
    [...new Set(listAdmittedUnreported(state, event))].flatMap((number) => {
      const last = state.admissions.find(deriveUnreportedKey(state, event, number));
      return last === null ? [] : { event, number, admission: last.admission };
    }),
  );
}

/** Returns the reason to refuse this ticket at the gate, or null if its holder may enter. */
function checkMayEnter(
  state: State,
  ticket: FoundTicket<AdmissionState>,
  { event, number, gate, at }: Scan,
  isReport: boolean,
): Refused | null {
  const { pool, reversalRefusal, lastAdmission } = ticket;
  if (reversalRefusal !== null) return reversalRefusal;
  const { spec, isCancelled, isPostponed } = pool;
  if (isCancelled) return refuse('admit', 'cancelled', 'event_cancelled', spec.name);
  // An offline gate went by the schedule that it knew. If that has changed since, the guest is inside all the same, with a valid ticket.
  const isTimeSettled = isReport && typeof gate !== 'string';
  if (isPostponed && !isReport) return refuse('admit', 'postponed', 'event_postponed', spec.name);
  if (!isTimeSettled && !gateAcceptsEvent(gate, spec, state.inventory.schedule, at))
    return { ...refuse('admit', 'wrong_event', 'wrong_event', spec.name), event };
  if (lastAdmission?.presence === 'out' && spec.reentry === true) return null;
  const firstAdmission = (lastAdmission ?? (pool.isSoldTwice(number) ? findDuplicateAdmission(state, event, number) : null))?.admission;
  if (firstAdmission === undefined) return null;
  return {
    ...refuse('admit', 'already_used', 'used_before', number, event, firstAdmission.kiosk),
    first: firstAdmission,
  };
}

/**
 * If a ticket number was sold twice, the two tickets together admit only one person. Returns the admission of whichever ticket was used, or
 * null if neither was. Refunded tickets are ignored.
 */
function findDuplicateAdmission({ reserves, sales, admissions }: State, event: string, number: number): LastAdmission | null {
  const ids = reserves.alarms.flatMap(({ note }) =>
    note.kind === 'sold_twice' && note.event === event && note.number === number ? [note.sale, note.other] : [],
  );
  for (const sale of ids.map((id) => sales.find(id)!)) {
    const ticketIndex = findTicketIndex(sale, event, number);
    const last = admissions.find({ sale: sale.row, ticketIndex });
    if (last !== null && !sale.returned[ticketIndex]) return last;
  }
  return null;
}

/** Returns the name of the ticket's category, such as "Student", if the gate must check the holder's ID. Otherwise it returns null. */
export function findIdCheckCategory({ pool, categoryIndex }: Pick<SaleItem, 'pool' | 'categoryIndex'>): string | null {
  const { name, checkId } = pool.spec.categories[categoryIndex]!;
  return checkId ? name : null;
}
