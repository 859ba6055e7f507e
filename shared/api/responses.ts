import type { KioskId } from '../ballot';
import type { OkResponse } from '../commands';
import type { ScannedTicketRef } from '../commands/gate/admit.format';
import type { AppliedRefusalReason, RefusalDetails } from '../commands/results.format';
import type { HandInChange, UncertainReport } from '../commands/site/invite';
import type { ShowSummary } from '../commands/site/show';
import type { RequestId } from '../domain/ids';
import type { AuditStamp } from '../domain/sales/sales';
import type { LocalizedMessage, MessageFields } from '../i18n/messages';
import type { LogEntryView } from './log';
import type { RequiredApproval } from './session';

/**
 * The reasons for refusals that come from the kiosk or the client itself, rather than from applying the log. After a `timeout`, the request
 * may still take effect.
 */
export type LocalRefusalReason =
  | 'bad_request'
  | 'faulty'
  | 'unreachable'
  | 'no_majority'
  | 'timeout'
  /** Nobody is signed in at the window, or the screen is locked. */
  | 'signed_out'
  /** The clerk lacks a permission. A manager can approve the request with a PIN. */
  | 'not_permitted'
  /** This kiosk lacks the key of a guest list. */
  | 'cannot_check'
  /** The gate is loading the log, and decides no entry until it has it. */
  | 'loading'
  /** The gate decides no entry until a `clock` request says which time is right. */
  | 'clock_jumped'
  | 'wrong_pin';
export type RefusalReason = AppliedRefusalReason | LocalRefusalReason;

export interface ProgressResponse {
  readonly ok: true;
  readonly op: 'add_kiosk' | 'change' | 'retire';
  readonly requestId: RequestId;
  readonly kiosk: KioskId;
  /** `introducing` means that the `awaited` voters have yet to save the kiosk's key. */
  readonly progress: 'contacting' | 'catching_up' | 'introducing' | 'voting';
  readonly percent: number;
  /** The kiosks that the change waits for: to answer, to catch up, or to vote. */
  readonly awaited: readonly KioskId[];
  /** Set if the votes of the awaited kiosks are needed, but they don't answer. */
  readonly silent?: true;
}

/** A callback that is called whenever a membership change makes progress. */
export type ProgressListener = (progress: ProgressResponse) => void;

export interface Refusal extends RefusalDetails {
  readonly ok: false;
  /** The operation, or the first word of a line that can't be parsed. */
  readonly op: string;
  /** Set for every command that changes the state. */
  readonly requestId?: RequestId;
  readonly reason: RefusalReason;
  readonly message: string;
  /** The translatable form of `message`: a code and its parameters. Omitted if the refusal is specific to the command-line client. */
  readonly said?: LocalizedMessage;
  /** For `not_permitted`: whose PIN would allow the request. */
  readonly needs?: RequiredApproval;
  /** For a refusal at the gate: the ticket, if its code or number could be read. */
  readonly ticket?: ScannedTicketRef;
  /** For a scanned ticket that is `already_void` or `cancelled`: when and where it was refunded or cancelled. */
  readonly undone?: AuditStamp;
  /** For a code that a cut-off gate has not found on its guest lists: up to when it knows their changes, in ms since 1970. */
  readonly listsAsOf?: number;
  /** For `no_majority`: the members that don't answer this kiosk, unless `cause` explains that. Omitted if there are none. */
  readonly silentKiosks?: readonly KioskId[];
  /** For `no_majority`: what is wrong with this kiosk itself. It may be unplugged or retired, for example. */
  readonly cause?: string;
  /** For an `import` that has stopped: how many new sales its data have, and how many of them are in the log. */
  readonly imported?: { readonly entered: number; readonly sales: number };
  /** For an `import` of damaged data, whose intact part is entered: what may have happened. */
  readonly uncertain?: UncertainReport;
  /** For such an `import`: what has become of the shifts of its offline work, and the entries to repeat. */
  readonly shiftNotes?: readonly LocalizedMessage[];
  /** For such an `import`: the reserves that its data have, and the site lacks. */
  readonly reserveNotes?: readonly LocalizedMessage[];
  /** For such an `import`: the changes that wait for a manager's answer. */
  readonly asking?: readonly HandInChange[];
  /** Set if an earlier attempt with this request id may have succeeded. The refusal is then only about this attempt. */
  readonly mayBeRepeat?: true;
  /** For a buy whose event is sold out: the soonest event that has enough tickets, and the line that buys them. */
  readonly next?: { readonly name: string; readonly command: string };
}

export type Response = Exclude<OkResponse, ShowSummary> | ShowResponse | Refusal;

/** The response to a request with this `op`, unless it is refused. Some responses serve several operations, so `Extract` would miss them. */
export type Success<Op, R = Response> = R extends { ok: true; op: infer Ops } ? (Op extends Ops ? R : never) : never;

/** Returns a function that builds the refusals of one request. `requestId` is omitted for requests that have no id, such as reads. */
export function refusalFactory(op: string, requestId?: string) {
  const id = requestId === undefined ? {} : { requestId };
  return (reason: Refusal['reason'], explanation: MessageFields): Refusal => ({ ok: false, op, ...id, reason, ...explanation });
}

/** Reports whether a retry would get the same response. It may not after these refusals, which come from the kiosk and not the log. */
export function isFinal(response: Response): boolean {
  return response.ok || !['timeout', 'no_majority', 'faulty', 'loading', 'clock_jumped'].includes(response.reason);
}

/** Returns the client's exit status for a response. An interactive session exits with the highest status of its responses. */
export function getExitStatus(response: Response): 0 | 1 | 2 | 3 | 4 {
  if (response.ok) return 0;
  if (response.reason === 'bad_request') return 2;
  if (response.reason === 'unreachable') return 3;
  if (response.reason === 'timeout') return 4;
  return 1;
}

export interface ShowResponse extends ShowSummary {
  readonly log: readonly LogEntryView[];
}
