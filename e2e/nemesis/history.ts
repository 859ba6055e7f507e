import type { LocalRefusalReason, RefusalReason, Response } from '../../shared/api/responses';
import type { KioskId, Slot } from '../../shared/ballot';
import type { AppliedRefusalReason } from '../../shared/commands/results.format';
import type { BuyItem, BuyResponse } from '../../shared/commands/sales/buy.format';
import type { CancelResponse } from '../../shared/commands/sales/cancel.format';
import type { PrintResponse } from '../../shared/commands/sales/print.format';
import type { VoidResponse } from '../../shared/commands/sales/void.format';
import type { ChangeResponse } from '../../shared/commands/site/change.format';
import type { EventState } from '../../shared/domain/events/events';
import type { RequestId } from '../../shared/domain/ids';
import type { LogEntryView } from './logs';

/**
 * A history records what the clients saw: who sent what to which kiosk, when, and what the response was. One process records it with one
 * monotonic clock, so the order of its events is certain.
 */

/** A request that the log decides. */
export type CommandCall = { readonly requestId: RequestId } & (
  | { readonly op: 'buy'; readonly items: readonly BuyItem[] }
  | { readonly op: 'cancel'; readonly target: RequestId }
  | { readonly op: 'void'; readonly sale: string }
  | { readonly op: 'print'; readonly sale: string; readonly tickets: readonly { readonly event: string; readonly number: number }[] }
  /** A membership change. The `change` field has the same form as in the log, for example `add 4`. */
  | { readonly op: 'change'; readonly change: string }
);
export type Call = CommandCall | { readonly op: 'show' };

/** The part of a response to `show` that can be checked. */
export interface ShownState {
  readonly confirmed: boolean;
  readonly applied: Slot;
  readonly hash: string;
  readonly events: readonly Pick<EventState, 'id' | 'capacity' | 'sold' | 'remaining' | 'lent'>[];
  readonly log: readonly LogEntryView[];
}

type Failure =
  /** The log refused the request. This is final. */
  | { readonly kind: 'refused'; readonly reason: AppliedRefusalReason; readonly remaining?: number | undefined; readonly offline?: true }
  /** This attempt never left the kiosk. */
  | { readonly kind: 'not-sent'; readonly reason: Exclude<LocalRefusalReason, 'timeout'> }
  /** The request may have taken effect, or may still do so. */
  | { readonly kind: 'unknown' };

interface AttemptOf<Op extends Call['op'], Success> {
  readonly type: 'attempt';
  /** The name of the client. A client never has two attempts in flight at once. */
  readonly client: string;
  readonly kiosk: KioskId;
  /** When the request was sent, in ms of the recording process's monotonic clock. */
  readonly start: number;
  /** When the response arrived, or when the client stopped waiting. */
  readonly end: number;
  readonly call: Extract<Call, { op: Op }>;
  readonly outcome: { readonly kind: 'ok'; readonly answer: Success } | Failure;
}

export type BuyAttempt = AttemptOf<'buy', BuyResponse>;
export type PrintAttempt = AttemptOf<'print', PrintResponse>;
export type ShowAttempt = AttemptOf<'show', ShownState>;
/** One attempt of a request at one kiosk. Retries have the same request id. */
export type CommandAttempt =
  BuyAttempt | PrintAttempt | AttemptOf<'cancel', CancelResponse> | AttemptOf<'void', VoidResponse> | AttemptOf<'change', ChangeResponse>;
export type Attempt = CommandAttempt | ShowAttempt;

/** An interval during which `kiosks` could not reach a majority at any time. */
export interface Isolation {
  readonly type: 'isolation';
  readonly kiosks: readonly KioskId[];
  /** Whether the isolated kiosks still received messages from the others. */
  readonly hears: boolean;
  readonly start: number;
  readonly end: number;
}

/** A fault that was injected. These lines are for people who read the history; the checkers ignore them. */
export interface FaultNote {
  readonly type: 'fault';
  readonly what: string;
  readonly start: number;
  readonly end: number;
}

export type HistoryLine = Attempt | Isolation | FaultNote;

const LOCAL_REASONS: ReadonlySet<RefusalReason> = new Set<LocalRefusalReason>([
  'bad_request',
  'faulty',
  'unreachable',
  'no_majority',
  'timeout',
]);

function isLocal(reason: RefusalReason): reason is LocalRefusalReason {
  return LOCAL_REASONS.has(reason);
}

/**
 * Combines a call and its response into a line of the history.
 * @throws Error if the response belongs to another kind of request
 */
export function toAttempt(context: Pick<Attempt, 'client' | 'kiosk' | 'start' | 'end'>, call: Call, response: Response): Attempt {
  if (response.ok && (response.op === 'add_kiosk' ? 'change' : response.op) !== call.op)
    throw new Error(`kiosk ${context.kiosk} answered ${response.op} to ${call.op}: ${JSON.stringify(response)}`);
  return { type: 'attempt', ...context, call, outcome: toOutcome(response) } as Attempt;
}

function toOutcome(response: Response): Failure | { readonly kind: 'ok'; readonly answer: Response | ShownState } {
  if (!response.ok) {
    const { reason, remaining } = response;
    if (reason === 'timeout') return { kind: 'unknown' };
    return isLocal(reason)
      ? { kind: 'not-sent', reason }
      : { kind: 'refused', reason, remaining, ...(response.offline && { offline: true }) };
  }
  if (response.op !== 'show') return { kind: 'ok', answer: response };
  const { confirmed, state, log } = response;
  const events = state.events.map(({ id, capacity, sold, remaining, lent = 0 }) => ({ id, capacity, sold, remaining, lent }));
  return { kind: 'ok', answer: { confirmed, applied: state.applied, hash: state.hash, events, log } };
}

export function listAttempts<Op extends Call['op']>(history: readonly HistoryLine[], op: Op) {
  return history.filter((line): line is Extract<Attempt, { call: { op: Op } }> => isAttempt(line) && line.call.op === op);
}

export function isAttempt(line: HistoryLine): line is Attempt {
  return line.type === 'attempt';
}

export function isCommand(attempt: Attempt): attempt is CommandAttempt {
  return attempt.call.op !== 'show';
}

/** Reports whether a kiosk decided a print claim or a cancel offline, in its local ledger. Such a response may differ from the log. */
export function wasDecidedOffline({ outcome }: CommandAttempt): boolean {
  return outcome.kind === 'ok' ? 'offline' in outcome.answer : 'offline' in outcome;
}

export function isSettled({ outcome }: Attempt): boolean {
  return outcome.kind === 'ok' || outcome.kind === 'refused';
}
