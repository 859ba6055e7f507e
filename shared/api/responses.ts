import type { KioskId, Slot } from '../ballot';
import type { Command, OkResponse } from '../commands';
import type { AdmitResult } from '../commands/admit';
import type { BuyResult } from '../commands/buy';
import type { CancelResult } from '../commands/cancel';
import type { ClerkResult } from '../commands/clerk';
import type { ConfirmResult } from '../commands/confirm';
import type { Applied } from '../commands/definition';
import type { EventResult } from '../commands/event';
import type { Hold, RequestId } from '../commands/fields';
import type { HoldResult } from '../commands/hold';
import type { ImportResult } from '../commands/import';
import type { LendResult } from '../commands/lend';
import type { PaymentResult } from '../commands/payment';
import type { PrintResult } from '../commands/print';
import type { SettleResult } from '../commands/settle';
import type { ShiftResult } from '../commands/shift';
import type { VoidResult } from '../commands/void';
import type { WriteOffResult } from '../commands/writeOff';
import type { Permission } from '../constants';
import type { CategorySpec, EventSpec } from '../domain/site';
import type { LocalizedMessage } from '../i18n/messages';

/** Why an applied command was refused. This is final, and the same at every kiosk. */
export type AppliedReason =
  | 'sold_out'
  | 'not_enough'
  /** Reserves must be recalled first. This is the only reason that is not final: the kiosk retries, and clients never see it. */
  | 'lent'
  | 'closed'
  | 'cancelled'
  | 'withdrawn'
  | 'expired'
  | 'printed'
  | 'unknown_sale'
  /** The hold has ended, or all its tickets were sold. */
  | 'unknown_hold'
  | 'already_void'
  | 'id_reused'
  | 'unknown_event'
  | 'unknown_category'
  | 'change_pending'
  | 'unknown_kiosk'
  | 'not_allowed'
  /** The payment does not fit the total, for example too little cash. */
  | 'not_paid'
  /** The amount differs from the one that the customer was quoted. */
  | 'price_changed'
  /** The shift is not open. */
  | 'no_shift'
  /** Somebody was already admitted with this ticket. */
  | 'already_used'
  /** Nobody is inside with this ticket. */
  | 'not_inside'
  /** Undoing a scan needs a manager, because it is older than a minute or another clerk made it. Or the end time of a hold is invalid. */
  | 'too_late'
  /** The ticket is for an event that this gate is not admitting now. It stays valid. */
  | 'wrong_event'
  /** Not a ticket code of this site. */
  | 'bad_code'
  | 'unknown_clerk';
/** Why a kiosk or the client responded without a result from the log. After `timeout`, the outcome is unknown. */
export type LocalReason =
  | 'bad_request'
  | 'faulty'
  | 'unreachable'
  | 'no_majority'
  | 'timeout'
  /** Nobody is signed in at the window, or the screen is locked. */
  | 'signed_out'
  /** The clerk lacks a permission. A manager can approve the request with a PIN. */
  | 'not_permitted'
  | 'wrong_pin';
export type Reason = AppliedReason | LocalReason;

export interface SoldItem {
  readonly event: string;
  readonly category: string;
  readonly n: number;
  readonly tickets: readonly number[];
}

/** When and where somebody was admitted with a ticket. */
export interface Admission {
  readonly kiosk: KioskId;
  readonly clerk: string;
  /** The log's time, in ms since 1970. */
  readonly at: number;
  readonly slot: Slot;
}

/** When, where and by whom a sale was refunded or cancelled. */
export type Undoing = Admission;

/** The result of closing a shift, in cents. */
export interface Counted {
  /** The number of the Z report. These numbers are consecutive across the whole site. */
  readonly z: number;
  readonly expected: number;
  readonly counted: number;
  readonly difference: number;
}

/** The result of applying a command. It depends only on the log, so it is the same at every kiosk. */
export type CommandResult =
  | AdmitResult
  | BuyResult
  | CancelResult
  | Applied<'change'>
  | ClerkResult
  | ConfirmResult
  | EventResult
  | HoldResult
  | ImportResult
  | LendResult
  | PaymentResult
  | PrintResult
  | SettleResult
  | ShiftResult
  | VoidResult
  | WriteOffResult
  | {
      readonly ok: false;
      readonly op: Command['op'];
      readonly reason: AppliedReason;
      readonly message: string;
      /** The message as code and values, for a window in another language. */
      readonly said: LocalizedMessage;
      readonly remaining?: number;
      /** For `lent`: the reserves that are being recalled. */
      readonly reserves?: readonly string[];
      /** For `already_used`: the earlier admission. */
      readonly first?: Admission;
      /** For `wrong_event`: the event on the ticket. */
      readonly event?: string;
      readonly duplicate?: true;
    };

export interface ProgressResponse {
  readonly ok: true;
  readonly op: 'add_kiosk' | 'change';
  readonly requestId: RequestId;
  readonly kiosk: KioskId;
  readonly progress: 'contacting' | 'catching_up' | 'voting';
  readonly percent: number;
}

export interface CategoryState extends CategorySpec {
  /** How many tickets its quota leaves; absent without a quota. */
  readonly left?: number;
}

export interface EventState extends Omit<EventSpec, 'categories'> {
  /** The categories on sale. */
  readonly categories: readonly CategoryState[];
  readonly sold: number;
  readonly remaining: number;
  readonly open: boolean;
  /** How many people are inside; absent for none. */
  readonly inside?: number;
  /** Set if sales have ended automatically. */
  readonly ended?: true;
  /** Set if the event was cancelled. */
  readonly cancelled?: true;
  /** Tickets that are held for somebody, the oldest first; absent for none. They do not count as remaining. */
  readonly holds?: readonly Hold[];
  /** Set if a manager reopened the event after it was over, so that its sales no longer end automatically. */
  readonly reopened?: true;
  /** How many of the remaining tickets are in reserves; absent for none. */
  readonly lent?: number;
  /** Number of tickets that a lost kiosk or a lost part of the log may have sold. They are not on sale. */
  readonly heldBack?: number;
  /** Set if the highest free number is sold first, which a recovery causes. */
  readonly downward?: boolean;
}

export type Role = 'leader' | 'follower' | 'candidate' | 'learner' | 'founding' | 'removed' | 'faulty';

export interface Refusal {
  readonly ok: false;
  /** The operation, or the first word of a line that can't be parsed. */
  readonly op: string;
  /** Set for every command that changes the state. */
  readonly requestId?: RequestId;
  readonly reason: Reason;
  readonly message: string;
  /** The message as code and values, for a window in another language. Absent if only clients see it. */
  readonly said?: LocalizedMessage;
  /** For `not_permitted`: the permission that a manager needs in order to approve the request. */
  readonly needs?: Permission;
  readonly remaining?: number;
  /** For `already_used`: the earlier admission. */
  readonly first?: Admission;
  /** For `wrong_event`: the event on the ticket. */
  readonly event?: string;
  /** For a scanned ticket that is `already_void` or `cancelled`: when and where that happened. */
  readonly undone?: Undoing;
}

/** The final response to a request. */
export type Response = OkResponse | Refusal;

/** Returns the client's exit status for a response. An interactive session exits with the highest status of its responses. */
export function exitStatus(response: Response): 0 | 1 | 2 | 3 | 4 {
  if (response.ok) return 0;
  if (response.reason === 'bad_request') return 2;
  if (response.reason === 'unreachable') return 3;
  if (response.reason === 'timeout') return 4;
  return 1;
}
