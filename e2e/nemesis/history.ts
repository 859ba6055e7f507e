import type { LocalReason, Reason, Response, ShowResponse } from '../../shared/api/responses';
import type { KioskId, Slot } from '../../shared/ballot';
import type { BuyItem, BuyResponse } from '../../shared/commands/buy';
import type { CancelResponse } from '../../shared/commands/cancel';
import type { ChangeResponse } from '../../shared/commands/change';
import type { PrintResponse } from '../../shared/commands/print';
import type { AppliedReason } from '../../shared/commands/results';
import type { VoidResponse } from '../../shared/commands/void';
import type { EventState } from '../../shared/domain/events';
import type { RequestId } from '../../shared/domain/ids';
import type { LogEntryView } from './logJson';

/**
 * What the clients saw: who sent what to which kiosk, when, and the answer. One process records it with one monotonic clock, so the order
 * of events is certain.
 */

export interface BuyCall {
  readonly op: 'buy';
  readonly requestId: RequestId;
  readonly items: readonly BuyItem[];
}
export interface CancelCall {
  readonly op: 'cancel';
  readonly requestId: RequestId;
  readonly target: RequestId;
}
export interface VoidCall {
  readonly op: 'void';
  readonly requestId: RequestId;
  readonly sale: string;
}
/** A claim of all tickets of a sale for printing. */
export interface PrintCall {
  readonly op: 'print';
  readonly requestId: RequestId;
  readonly sale: string;
  readonly tickets: readonly { readonly event: string; readonly number: number }[];
}
export interface ChangeCall {
  readonly op: 'change';
  readonly requestId: RequestId;
  /** As in the log, for example `add 4`. */
  readonly change: string;
}
export interface ShowCall {
  readonly op: 'show';
}
/** A request with an id, which the log answers. */
export type CommandCall = BuyCall | CancelCall | VoidCall | PrintCall | ChangeCall;

/** The part of a `show` answer that can be checked. */
export interface Shown {
  readonly confirmed: boolean;
  readonly applied: Slot;
  readonly hash: string;
  readonly events: readonly Pick<EventState, 'id' | 'capacity' | 'sold' | 'remaining' | 'lent'>[];
  readonly log: readonly LogEntryView[];
}

export type NotAnswered =
  /** A final answer from the log. */
  | { readonly kind: 'refused'; readonly reason: AppliedReason; readonly remaining?: number }
  /** Final for this attempt: it never left the kiosk. */
  | { readonly kind: 'not-sent'; readonly reason: Exclude<LocalReason, 'timeout'> }
  /** Unknown: it may have taken effect, or still may. */
  | { readonly kind: 'unknown' };

interface AttemptOf<Call, Ok> {
  readonly type: 'attempt';
  /** Each client does one thing at a time. */
  readonly client: string;
  readonly kiosk: KioskId;
  /** Time in ms of the recording process's monotonic clock. */
  readonly start: number;
  /** When the answer came, or when the client stopped waiting. */
  readonly end: number;
  readonly call: Call;
  readonly outcome: { readonly kind: 'ok'; readonly answer: Ok } | NotAnswered;
}

export type BuyAttempt = AttemptOf<BuyCall, BuyResponse>;
export type CancelAttempt = AttemptOf<CancelCall, CancelResponse>;
export type VoidAttempt = AttemptOf<VoidCall, VoidResponse>;
export type PrintAttempt = AttemptOf<PrintCall, PrintResponse>;
export type ChangeAttempt = AttemptOf<ChangeCall, ChangeResponse>;
export type ShowAttempt = AttemptOf<ShowCall, Shown>;
/** One attempt of a request at one kiosk. Repeated attempts have the same request id. */
export type CommandAttempt = BuyAttempt | CancelAttempt | VoidAttempt | PrintAttempt | ChangeAttempt;
export type Attempt = CommandAttempt | ShowAttempt;

/** These kiosks could not reach a majority at any time between start and end. */
export interface Isolation {
  readonly type: 'isolation';
  readonly kiosks: readonly KioskId[];
  /** Messages from the others still arrived. */
  readonly hears: boolean;
  readonly start: number;
  readonly end: number;
}

/** The faults, for people who read the history. */
export interface FaultNote {
  readonly type: 'fault';
  readonly what: string;
  readonly start: number;
  readonly end: number;
}

export type HistoryLine = Attempt | Isolation | FaultNote;

const LOCAL: ReadonlySet<Reason> = new Set<LocalReason>(['bad_request', 'faulty', 'unreachable', 'no_majority', 'timeout']);

function isLocal(reason: Reason): reason is LocalReason {
  return LOCAL.has(reason);
}

function notAnswered(answer: Extract<Response, { ok: false }>): NotAnswered {
  const { reason, remaining } = answer;
  if (reason === 'timeout') return { kind: 'unknown' };
  if (isLocal(reason)) return { kind: 'not-sent', reason };
  return { kind: 'refused', reason, ...(remaining === undefined ? {} : { remaining }) };
}

/** The client, the kiosk, and the times. */
export type Frame = Pick<Attempt, 'client' | 'kiosk' | 'start' | 'end'>;

/** A call with its answer, for the history. @throws Error if the answer belongs to another kind of request */
export function attemptOf(frame: Frame, call: CommandCall | ShowCall, answer: Response): Attempt {
  const base = { type: 'attempt' as const, ...frame };
  if (!answer.ok) return { ...base, call, outcome: notAnswered(answer) } as Attempt;
  if (call.op === 'buy' && answer.op === 'buy') return { ...base, call, outcome: { kind: 'ok', answer } };
  if (call.op === 'cancel' && answer.op === 'cancel') return { ...base, call, outcome: { kind: 'ok', answer } };
  if (call.op === 'void' && answer.op === 'void') return { ...base, call, outcome: { kind: 'ok', answer } };
  if (call.op === 'print' && answer.op === 'print') return { ...base, call, outcome: { kind: 'ok', answer } };
  if (call.op === 'change' && (answer.op === 'change' || answer.op === 'add_kiosk'))
    return { ...base, call, outcome: { kind: 'ok', answer } };
  if (call.op === 'show' && answer.op === 'show') return { ...base, call, outcome: { kind: 'ok', answer: shownOf(answer) } };
  throw new Error(`kiosk ${frame.kiosk} answered ${answer.op} to ${call.op}: ${JSON.stringify(answer)}`);
}

function shownOf({ confirmed, state, log }: ShowResponse): Shown {
  const events = state.events.map(({ id, capacity, sold, remaining, lent = 0 }) => ({ id, capacity, sold, remaining, lent }));
  return { confirmed, applied: state.applied, hash: state.hash, events, log };
}

export function isAttempt(line: HistoryLine): line is Attempt {
  return line.type === 'attempt';
}

export function isCommand(attempt: Attempt): attempt is CommandAttempt {
  return attempt.call.op !== 'show';
}

/** Whether the answer came from the log and is final. */
export function isSettled({ outcome }: Attempt): boolean {
  return outcome.kind === 'ok' || outcome.kind === 'refused';
}
