import type { RequestId } from '../../shared/domain/ids';
import type { EventSpec } from '../../shared/domain/site/site';
import { computeStats } from './figures';
import { Findings } from './findings';
import { findHandOverRepeats } from './handOvers';
import {
  type Attempt,
  type CommandAttempt,
  type HistoryLine,
  type Isolation,
  isAttempt,
  isCommand,
  listAttempts,
  wasDecidedOffline,
} from './history';
import { checkMembership, compareDumps, type LogDump } from './logs';
import { findMisplacedReads, findOutOfOrderWrites } from './order';
import { findSentCommand, Replay } from './replay';
import { type AttemptsById, checkPrints, checkResponses, checkShows, listWrites } from './responses';

export interface Evidence {
  readonly history: readonly HistoryLine[];
  readonly dumps: readonly LogDump[];
  readonly events: readonly EventSpec[];
}

/** How much must happen in a run. With less activity, finding no violation proves nothing. */
export interface Minimums {
  readonly sold: number;
  readonly confirmedShows: number;
}

/**
 * The longest log that can be checked. In a longer one, a retry may be refused as `expired`, which the reference model does not predict.
 */
const MAX_SLOTS = 50_000;

/**
 * Checks that a history is linearizable. The committed log gives the order of the writes. The log must be the same at every kiosk, and its
 * results must match the reference model. Every response must be correct at some point in that order while its client was waiting.
 * @returns the violations; in `shortfalls`, the reasons why even a clean run would prove nothing; and statistics
 */
export function checkHistory({ history, dumps, events }: Evidence, minimums: Minimums) {
  const findings = new Findings();
  const attempts = history.filter(isAttempt).sort((a, b) => a.start - b.start);
  checkRecording(attempts, findings);
  const attemptsById = new Map<RequestId, CommandAttempt[]>();
  for (const attempt of attempts.filter(isCommand))
    attemptsById.set(attempt.call.requestId, [...(attemptsById.get(attempt.call.requestId) ?? []), attempt]);

  const entries = compareDumps(dumps, findings);
  if (entries.length > MAX_SLOTS) findings.add('malformed', `the log has ${entries.length} slots, so requests may have expired`);
  checkMembership(entries, findings);
  const repeats = findHandOverRepeats(entries, attemptsById);
  const replay = new Replay(
    events,
    entries,
    (logged) =>
      repeats.has(logged.requestId) ? null : findSentCommand(logged, attemptsById.get(logged.offline ?? logged.requestId) ?? [], findings),
    findings,
  );

  const writes = listWrites(attemptsById, replay);
  // Such a refusal is the result of the further hand-over, and not of the client's own command.
  const refusedRepeats = [...repeats.values()].filter(({ outcome }) => outcome.kind === 'refused');
  const answeredById = new Map([...attemptsById].map(([id, all]) => [id, all.filter((attempt) => !refusedRepeats.includes(attempt))]));
  const reads = [
    ...checkResponses(answeredById, replay, findings),
    ...checkShows(listAttempts(history, 'show'), entries, replay, findings),
  ];
  for (const { first, second } of findOutOfOrderWrites(writes)) {
    const message = `${describe(second.subject)} was answered before ${describe(first.subject)} was sent, but is later in the log`;
    findings.add('realtime-order', message, second.subject, first.subject);
  }
  for (const { kind, read, other } of findMisplacedReads(reads, writes))
    findings.add(kind, `the response to ${describe(read.subject)} does not fit into the log at that time`, read.subject, other?.subject);
  checkPrints(listAttempts(history, 'print'), replay, findings);
  for (const line of history) if (line.type === 'isolation') checkIsolation(line, attempts, attemptsById, findings);

  const figures = { ...computeStats(history), slots: entries.length };
  const shortfalls = (['sold', 'confirmedShows'] as const)
    .filter((name) => figures[name] < minimums[name])
    .map((name) => `${name} is ${figures[name]}, but must be at least ${minimums[name]}`);
  if (!dumps.some(({ complete }) => complete)) shortfalls.push('no log was read to its end');
  if (!attempts.some(({ start }, index) => index > 0 && start < attempts[index - 1]!.end)) shortfalls.push('no two attempts overlapped');
  return { violations: findings.violations, shortfalls, figures };
}

/** Checks that each client did only one thing at a time. `attempts` must be sorted by start time. */
function checkRecording(attempts: readonly Attempt[], findings: Findings): void {
  const lastByClient = new Map<string, Attempt>();
  for (const attempt of attempts) {
    const previous = lastByClient.get(attempt.client);
    if (!(attempt.end >= attempt.start) || (previous !== undefined && previous.end > attempt.start))
      findings.add('malformed', `${describe(attempt)} has impossible times`, attempt, previous);
    lastByClient.set(attempt.client, attempt);
  }
}

/**
 * Checks that a kiosk without a majority neither decides requests nor confirms reads. An isolated kiosk that still receives messages is
 * allowed to report what the other kiosks have decided.
 */
function checkIsolation(isolation: Isolation, attempts: readonly Attempt[], attemptsById: AttemptsById, findings: Findings): void {
  const { kiosks, hears } = isolation;
  for (const attempt of attempts) {
    if (!kiosks.includes(attempt.kiosk) || attempt.start <= isolation.start || attempt.end >= isolation.end) continue;
    const message = `${describe(attempt)} succeeded while the kiosk was cut off`;
    if (!isCommand(attempt)) {
      if (attempt.outcome.kind === 'ok' && attempt.outcome.answer.confirmed) findings.add('minority-read', message, attempt, isolation);
      continue;
    }
    const retries = attemptsById.get(attempt.call.requestId)!;
    const isNew = retries.every(({ start }) => start > isolation.start);
    const mayBeDecidedOutside = retries.some(
      (other) => !kiosks.includes(other.kiosk) && other.start < attempt.end && (other.outcome.kind === 'unknown' || neededMajority(other)),
    );
    if (neededMajority(attempt) && isNew && !(hears && mayBeDecidedOutside)) findings.add('minority-sold', message, attempt, isolation);
  }
}

function neededMajority(attempt: CommandAttempt): boolean {
  const { outcome } = attempt;
  if (wasDecidedOffline(attempt)) return false;
  return outcome.kind === 'ok' || (outcome.kind === 'refused' && (outcome.reason === 'sold_out' || outcome.reason === 'not_enough'));
}

function describe({ call, client, kiosk }: Attempt): string {
  return `${call.op === 'show' ? 'a show' : `${call.op} ${call.requestId}`} (client ${client}, kiosk ${kiosk})`;
}
