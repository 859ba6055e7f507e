import type { KioskId, Slot } from '../ballot';
import type { Command } from '../commands';
import type { BackupState } from '../commands/backups';
import type { AppliedReason } from '../commands/results';
import type { Role } from '../commands/status';
import type { EventState } from '../domain/events';
import type { PaymentDetails } from '../domain/payment';
import type { LocalReserveView, ReserveView } from '../domain/reserves';
import type { ReplacementView, SoldItem } from '../domain/sales';
import type { BootstrapWait, LocalizedMessage, NotSelling } from '../i18n/messages';
import type { KioskReport } from './kioskReport';
import type { LogEntryView } from './log';
import type { Request } from './requests';
import type { ProgressListener, Response } from './responses';
import type { Approval, SessionView } from './session';

/** Whether a kiosk can sell. While it is `starting`, it does not know yet which peers it can reach. */
export type Connection = 'starting' | 'selling' | 'waiting' | 'cut_off';

export type { BootstrapWait, NotSelling };

export interface KioskSummary {
  readonly id: KioskId;
  readonly name: string;
  readonly address: string;
  /**
   * The kiosk's membership status. `joining` means that the kiosk was added, but the change is not in force yet. `lost` is a member that
   * has lost its data. `none` is a kiosk that is neither connected nor a member.
   */
  readonly standing: 'member' | 'joining' | 'learner' | 'removed' | 'lost' | 'none';
  readonly leader: boolean;
  readonly self: boolean;
  /** True if the local kiosk is connected to this one. */
  readonly linked: boolean;
  /** The commit index that the kiosk last reported, or null if it is not responding. */
  readonly commitIndex: Slot | null;
  /** How many slots the kiosk is behind the most up-to-date one, or null if it is not connected. */
  readonly lag: number | null;
  /** The time since the kiosk was last heard from, coarsely rounded, or null if it has been silent since the local kiosk started. */
  readonly heardMs: number | null;
  /** The peers that the kiosk reports being connected to, or null if the kiosk is not responding. */
  readonly reaches: readonly KioskId[] | null;
  /** The kiosk's latest status report, which is kept after it disconnects. It is null if none has arrived since the local kiosk started. */
  readonly report: KioskReport | null;
  /**
   * How the kiosk was enrolled, or null if it created or restored the site. `by` is the kiosk that enrolled it. `clerk` and `at` (in ms
   * since 1970) are null if the enrolment is not in the log.
   */
  readonly enrolment: { readonly by: KioskId; readonly clerk: string | null; readonly at: number | null } | null;
  /**
   * The kiosks that this one has enrolled, directly or indirectly. The list omits the local kiosk and kiosks that are already locked out.
   */
  readonly enrolled: readonly KioskId[];
  /** True if the kiosk is enrolled and will add itself to the members as soon as it is connected. */
  readonly joining: boolean;
  /**
   * Where the kiosk is marked as stolen: in the log (`logged`), or so far only at the local kiosk (`here`). It is null if it is not marked.
   */
  readonly stolen: 'logged' | 'here' | null;
}

/** A request whose outcome is unknown. */
export interface PendingRequestView {
  readonly requestId: string;
  readonly op: Command['op'];
  /** When the request was made, in ms since 1970 by this kiosk's clock. */
  readonly at: number;
  /** For a `cancel`: the request to cancel. */
  readonly target: string | null;
}

/** Everything that a kiosk's screen shows. The version increases with each change. */
export interface KioskView {
  readonly version: number;
  readonly kiosk: { readonly id: KioskId; readonly name: string };
  readonly site: { readonly id: string; readonly place: string; readonly currency: string; readonly timeZone: string };
  readonly connection: Connection;
  /** A sentence that explains why the kiosk can't sell, or null if it can. */
  readonly reason: string | null;
  /** `reason` in structured form, so that a screen can translate it. */
  readonly why: NotSelling | null;
  readonly role: Role;
  readonly leader: KioskId | null;
  readonly ballot: string;
  /** The number of members that this kiosk can reach, including itself. */
  readonly reached: number;
  readonly memberCount: number;
  readonly events: readonly EventState[];
  readonly kiosks: readonly KioskSummary[];
  /** The kiosks from before a restore. They never link with this site, so nothing here can stop them from selling. */
  readonly lostKiosks: readonly KioskId[];
  /** Who is signed in at this kiosk's window. */
  readonly session: SessionView;
  /** The last slot that this kiosk has applied. */
  readonly applied: Slot;
  readonly runtime: string;
  readonly appVersion: string;
  /** How far this machine's clock is ahead of the site's time, in ms, rounded to whole minutes. */
  readonly clockOffMs: number;
  /** Requests that this kiosk has sent and that have no response yet. */
  readonly pending: readonly PendingRequestView[];
  /** True if this kiosk has lost its data. It may still sell, but has no vote until it is readmitted. */
  readonly lostData: boolean;
  readonly generation: number;
  /** Why this kiosk has failed; null if it has not. */
  readonly problem: string | null;
  /** Problems that the operator should correct, but that don't stop sales. */
  readonly warnings: readonly LocalizedMessage[];
  /** The reserves of all kiosks, according to this kiosk's log. */
  readonly reserves: readonly ReserveView[];
  /** This kiosk's automatic backups. */
  readonly backup: BackupState;
  /** True while the demo simulates an unplugged network cable. */
  readonly unplugged: boolean;
  /** The state of this kiosk's own reserve, or null if it has never asked for a reserve or worked offline. */
  readonly reserve: LocalReserveView | null;
}

/** A sale is `live` as long as at least one of its tickets is valid. */
export type SaleStatus = 'live' | 'cancelled' | 'void';

/** A ticket is `void` if it was refunded or cancelled. */
export type TicketState = 'good' | 'used' | 'void';

/** A sale that is recorded in the replicated log, or in this kiosk's local ledger of offline sales. */
export interface SaleView {
  readonly sale: string;
  readonly requestId: string;
  readonly slot: Slot;
  readonly kiosk: KioskId;
  readonly clerk: string;
  /** The time of the sale according to the log, in ms since 1970. */
  readonly at: number;
  readonly status: SaleStatus;
  /** Set for an offline sale that is only in this kiosk's ledger so far. `slot` is then the slot in which the reserve was lent. */
  readonly unreported?: true;
  readonly total: number;
  readonly payment: PaymentDetails;
  /** The shift in which the sale was made, or null if there was none. */
  readonly shift: number | null;
  /** How many times the receipt has been claimed for printing. */
  readonly receipts: number;
  /** The refunds and cancellations of its tickets, oldest first. */
  readonly reversals: readonly {
    readonly at: number;
    readonly slot: Slot;
    readonly kiosk: KioskId;
    readonly clerk: string;
    readonly approver: string | null;
    readonly reason: string | null;
    /** The refund in cents. */
    readonly total: number;
    readonly items: readonly SoldItem[];
  }[];
  /** The replacements of its tickets, oldest first. It is absent if there are none. */
  readonly replacements?: readonly ReplacementView[];
  readonly items: readonly {
    readonly event: string;
    readonly eventName: string;
    readonly cancelled?: true;
    readonly starts: string | null;
    /** Set if the time is to be announced, so that only the day of `starts` may be shown. */
    readonly allDay?: true;
    readonly category: string;
    readonly categoryName: string;
    /** Set if the gate checks the ID of guests with this category. */
    readonly checkId?: true;
    /** The price of one ticket, in cents. */
    readonly price: number;
    readonly tickets: readonly number[];
    /** How many times each ticket has been claimed for printing. */
    readonly printed: readonly number[];
    /** Whether each ticket is known to have been printed. */
    readonly confirmed: readonly boolean[];
    readonly states: readonly TicketState[];
    /** The numbers of the tickets whose last admission was manual. It is absent if there are none. */
    readonly manual?: readonly number[];
  }[];
}

/** A ticket that a gate has found by its number. */
export interface GateTicket {
  readonly sale: string;
  readonly event: string;
  readonly number: number;
  /** Set if the ticket was replaced: 0 for the original paper, 1 for its first replacement, and so on. Each is listed separately. */
  readonly replacement?: number;
  /** The name of the category. */
  readonly category: string;
  /** Set if the gate would admit the ticket, and its holder must show an ID. */
  readonly needsId?: true;
  /** Why the gate would refuse the ticket, as far as this kiosk knows; null if it would not. */
  readonly refusal: AppliedReason | null;
}

export type SaleRef = Pick<SaleView, 'sale' | 'requestId' | 'kiosk'>;

export interface LogPageView {
  readonly entries: readonly LogEntryView[];
  readonly firstSlot: Slot;
  readonly applied: Slot;
}

/** Who makes a request: the operator, who may do anything, or the clerk at the window, optionally with a manager's approval. */
export type Actor = { readonly kind: 'operator' } | { readonly kind: 'clerk'; readonly approval: Approval | null };

/** What the command-line client's socket needs from a running kiosk. `Requests` implements it. */
export interface KioskService {
  /** The currency of all amounts. */
  readonly currency: string;
  /**
   * Executes a request if the actor is allowed to make it. It never throws, and returns refusals as responses. `exit` and `stop` respond
   * before they take effect. A clerk's state-changing request never times out: it resolves only when its outcome is final.
   */
  handle(request: Request, actor: Actor, onProgress?: ProgressListener): Promise<Response>;
}
