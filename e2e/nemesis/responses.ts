import { type ExpectedResult, fingerprint, listTickets, matches, type Position } from '../../main/core/tickets/testing/model';
import type { RequestId } from '../../shared/domain/ids';
import type { SoldItem } from '../../shared/domain/sales/sales';
import type { Findings } from './findings';
import { type Attempt, type CommandAttempt, isSettled, type PrintAttempt, type ShowAttempt, wasDecidedOffline } from './history';
import { fingerprintEntry, type LogEntryView } from './logs';
import type { Read, Span, Write } from './order';
import { type Replay, toCommand } from './replay';

export type AttemptsById = ReadonlyMap<RequestId, readonly CommandAttempt[]>;

/** The factor by which `toNumber` multiplies a slot. It exceeds the number of commands in any slot. */
const SLOT_SIZE = 10_000;

/** Turns a position in the log into one number that sorts in the same order. */
function toNumber({ slot, index }: Position): number {
  return slot * SLOT_SIZE + index;
}

/**
 * Returns a write for each command that took effect. The write spans the time from the command's first request to its first response. One
 * from a ledger has no end: it is logged later, under an id of its own, so responses to the client's id are about another entry.
 */
export function listWrites(attemptsById: AttemptsById, replay: Replay): Write<Attempt>[] {
  return replay.executed.map(({ command, position }) => {
    const offlineId = 'offline' in command && command.offline;
    const attempts = attemptsById.get(offlineId || command.requestId)!;
    const matchingAttempts = attempts.filter(({ call, kiosk }) => fingerprint(toCommand(call, kiosk)) === fingerprint(command));
    const first = matchingAttempts.sort((a, b) => a.start - b.start)[0]!;
    const end = Math.min(...attempts.filter((attempt) => isFromLog(attempt, attemptsById, replay)).map((attempt) => attempt.end));
    return { position: toNumber(position), start: first.start, end: offlineId ? Infinity : end, subject: first };
  });
}

/**
 * Compares the responses to commands with the model. Each response is also returned as a `Read`, so that its timing can be checked. A
 * response is correct from the log position at which its request got that result until the result changes, for example because the sale is
 * cancelled.
 */
export function checkResponses(attemptsById: AttemptsById, replay: Replay, findings: Findings): Read<Attempt>[] {
  return [...attemptsById.values()].flat().flatMap((attempt) => {
    if (!isFromLog(attempt, attemptsById, replay)) return [];
    const { call, kiosk, start, end, outcome } = attempt;
    const versions = replay.model.findResults(toCommand(call, kiosk));
    const index = versions.findIndex(({ result }) => hasResult(attempt, result));
    if (index >= 0) {
      const next = versions[index + 1];
      const span: Span = [toNumber(versions[index]!), next === undefined ? Infinity : toNumber(next) - 1];
      return [{ spans: [span], start, end, mayBeOld: false, subject: attempt }];
    }
    // A membership change that has no effect may be answered without a log entry.
    const needsEntry = call.op !== 'change' || (outcome.kind === 'ok' && 'inForce' in outcome.answer);
    const label = `${call.op} ${call.requestId} at kiosk ${kiosk}`;
    if (versions.length > 0) findings.add('wrong-response', `${label} got a result that it never had in the log`, attempt, ...versions);
    else if (needsEntry) findings.add('lost-ack', `${label} got a final response, but is not in the log`, attempt);
    return [];
  });
}

function hasResult({ call, outcome }: CommandAttempt, result: ExpectedResult): boolean {
  if (outcome.kind !== 'ok') return matches({ ok: false, ...outcome }, result);
  const tickets = result.items && listTickets(result.items as SoldItem[]).map(({ number }) => number);
  return matches(outcome.answer, { ...result, requestId: call.requestId, tickets });
}

/**
 * Reports whether an attempt got a final response that must match the log. That is true of all final responses, with two exceptions. One is
 * a response that was decided offline. The other is a refusal to print a sale that the same kiosk is still cancelling, because the kiosk
 * refuses without consulting the log. The second exception does not apply if that kiosk has already granted the same print claim.
 */
function isFromLog(attempt: CommandAttempt, attemptsById: AttemptsById, { model }: Replay): boolean {
  const { call, kiosk, start, end, outcome } = attempt;
  if (wasDecidedOffline(attempt)) return false;
  if (call.op !== 'print' || outcome.kind !== 'refused' || outcome.reason !== 'cancelled') return isSettled(attempt);
  const target = model.sales.get(call.sale)?.requestId;
  const endedHereBefore = (other: CommandAttempt) => other.kiosk === kiosk && other.end < start;
  if (attemptsById.get(call.requestId)!.some((other) => endedHereBefore(other) && other.outcome.kind === 'ok')) return true;
  return ![...attemptsById.values()].some((attempts) => {
    const cancels = attempts.filter((other) => other.kiosk === kiosk && other.call.op === 'cancel' && other.call.target === target);
    const hasBegun = cancels.some((other) => other.start < end && other.outcome.kind !== 'not-sent');
    return hasBegun && !cancels.some((other) => endedHereBefore(other) && isSettled(other));
  });
}

/**
 * Checks that no ticket was printed as an original twice, and that no printed sale was cancelled. Retries of a print claim count as one
 * claim, and offline claims are included. Returns the number of originals.
 */
export function checkPrints(prints: readonly PrintAttempt[], { model }: Replay, findings: Findings): number {
  const originals = new Map<string, PrintAttempt>();
  for (const attempt of prints) {
    const { call, outcome } = attempt;
    if (outcome.kind !== 'ok') continue;
    if (model.sales.get(call.sale)?.status === 'cancelled')
      findings.add('printed-and-cancelled', `sale ${call.sale} is both printed and cancelled`, attempt);
    for (const { event, number } of call.tickets.filter((_, index) => outcome.answer.copies[index] === 0)) {
      const ticket = `${number} of ${event} in sale ${call.sale}`;
      const first = originals.get(ticket) ?? attempt;
      if (first.call.requestId !== call.requestId) findings.add('two-originals', `ticket ${ticket} has two originals`, first, attempt);
      originals.set(ticket, first);
    }
  }
  return originals.size;
}

/**
 * Checks the responses to `show`: the state must be the model's state after the same slot, and the entries must be those of the log.
 * Returns each response as a read.
 */
export function checkShows(
  shows: readonly ShowAttempt[],
  entries: readonly LogEntryView[],
  { countsAfter }: Replay,
  findings: Findings,
): Read<Attempt>[] {
  const firstShowBySlot = new Map<number, { readonly hash: string; readonly show: ShowAttempt }>();
  return shows.flatMap((show) => {
    if (show.outcome.kind !== 'ok') return [];
    const { applied, hash, events, log, confirmed } = show.outcome.answer;
    const first = firstShowBySlot.get(applied) ?? { hash, show };
    firstShowBySlot.set(applied, first);
    if (first.hash !== hash)
      findings.add('state-diverged', `kiosks ${first.show.kiosk} and ${show.kiosk} differ after slot ${applied}`, first.show, show);
    // A `show` may be ahead of the collected log, because an election can add slots later, so clamp the slot to the log's length. Before
    // slot 1, a kiosk knows no events.
    const counts = applied === 0 ? [] : countsAfter[Math.min(applied, entries.length)]!;
    for (const expected of counts.map((count) => ({ ...count, remaining: count.capacity - count.sold })))
      if (!events.some((event) => matches(event, expected)))
        findings.add('wrong-counts', `kiosk ${show.kiosk} should show ${JSON.stringify(expected)} after slot ${applied}`, show);
    for (const entry of log)
      if (fingerprintEntry(entry) !== fingerprintEntry(entries[entry.slot - 1] ?? entry))
        findings.add('log-diverged', `kiosk ${show.kiosk} showed another entry in slot ${entry.slot}`, entry, entries[entry.slot - 1]);
    const position = toNumber({ slot: applied, index: SLOT_SIZE - 1 });
    const spans: Span[] = applied > entries.length ? [] : [[position, position]];
    return [{ spans, start: show.start, end: show.end, mayBeOld: !confirmed, subject: show }];
  });
}
