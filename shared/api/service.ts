import type { KioskId, Slot } from '../ballot';
import type { Command } from '../commands';
import type { AppliedRefusalReason } from '../commands/results.format';
import type { BackupState } from '../commands/site/backups';
import type { Role } from '../commands/site/status';
import type { EventState } from '../domain/events/events';
import type { PackageSpec } from '../domain/events/packageSpec';
import type { ListView } from '../domain/gate/lists';
import type { PaymentDetails } from '../domain/money/payment';
import type { PaymentCorrection } from '../domain/money/shifts';
import type { FrozenView, LocalReserveView, ReserveView } from '../domain/reserves/reserves';
import type { SaleExtras } from '../domain/sales/saleExtras';
import type { ReplacementView, SoldItem } from '../domain/sales/sales';
import type { PickedUp, PickUpRest } from '../domain/sales/willCall';
import type { FaultKind } from '../domain/site/faults';
import type { IncidentView } from '../domain/site/incidents';
import type { KeyState } from '../domain/site/keys';
import type { Leftover } from '../domain/site/leftovers';
import type { Remedy } from '../domain/site/remedy';
import type { VenueSettings } from '../domain/site/site';
import type { UpdateView } from '../domain/site/updates';
import type { SiteFormat } from '../i18n/formatters';
import type { BootstrapWait, LocalizedMessage, NotSelling } from '../i18n/messages';
import type { KioskReport } from './kioskReport';
import type { LogEntryView } from './log';
import type { Request } from './requests';
import type { ProgressListener, Response } from './responses';
import type { Approval, SessionView } from './session';

/** Whether a kiosk can sell. While it is `starting`, it does not know yet which peers it can reach. */
export type ConnectionState = 'starting' | 'selling' | 'waiting' | 'cut_off';

export type { BootstrapWait, NotSelling };

export interface KioskSummary {
  readonly id: KioskId;
  readonly name: string;
  /** The newest address that the local kiosk has learned, as `host:port`. */
  readonly address: string;
  /** A member's address in the log, if that is another one. It is out of date, or a thief has left it there. */
  readonly loggedAddress: string | null;
  /**
   * The kiosk's membership status.
   * - member: it votes.
   * - joining: it has been added, but the change has not taken effect yet.
   * - learner: it is connected and receives the log, but does not vote.
   * - removed: it is the local kiosk, and has learned that it was retired, stolen or replaced.
   * - lost: it is a member, but has lost its data.
   * - none: it is neither connected nor a member.
   */
  readonly membership: 'member' | 'joining' | 'learner' | 'removed' | 'lost' | 'none';
  readonly isLeader: boolean;
  readonly isSelf: boolean;
  /** True if the kiosk is connected to the local kiosk. */
  readonly isConnected: boolean;
  /** The commit index that the kiosk last reported, or null if it is not responding. */
  readonly commitIndex: Slot | null;
  /** How many slots the kiosk lags behind the most up-to-date kiosk, or null if it is not connected. */
  readonly lag: number | null;
  /** The approximate time since the last message from the kiosk, in ms. It is null if none has arrived since the local kiosk started. */
  readonly msSinceHeard: number | null;
  /** The peers that the kiosk reports being connected to, or null if the kiosk is not responding. */
  readonly reachablePeers: readonly KioskId[] | null;
  /** The kiosk's latest status report, which is kept after it disconnects. It is null if none has arrived since the local kiosk started. */
  readonly report: KioskReport | null;
  /** What is wrong with the kiosk, or null if it works well or is no member. */
  readonly fault: FaultKind | null;
  /** How the kiosk was enrolled, or null if it is the kiosk that created or restored the site. */
  readonly enrolment: {
    /** The kiosk that performed the enrolment. */
    readonly by: KioskId;
    /** The clerk who enrolled the kiosk, or null if the enrolment is not in the log. */
    readonly clerk: string | null;
    /** When the kiosk was enrolled, in ms since 1970, or null if the enrolment is not in the log. */
    readonly at: number | null;
  } | null;
  /** The kiosks that were enrolled by this kiosk, directly or indirectly. Omits the local kiosk and any that are already locked out. */
  readonly enrolledKiosks: readonly KioskId[];
  /** True if the kiosk was paired to vote, and is still waiting for that vote. It comes by itself. */
  readonly isJoining: boolean;
  /** The voters that have to be switched on, or retired, before the kiosk can get its first vote. They lack its key. */
  readonly awaitedVoters: readonly KioskId[];
  /** The state of its key in the local kiosk's keyring. Only a `known` kiosk belongs to the site, with or without a vote. */
  readonly key: KeyState | 'unknown';
  /**
   * Whether the kiosk is marked as stolen. It is `logged` if the mark is in the replicated log, `here` if only the local kiosk has it so
   * far, and null if there is no mark.
   */
  readonly stolen: 'logged' | 'here' | null;
}

/** A request whose outcome is unknown. */
export interface PendingRequestView {
  readonly requestId: string;
  readonly op: Command['op'];
  /** When the request was made, in ms since 1970 by this kiosk's clock. */
  readonly at: number;
  /** For a `cancel` request: the id of the request being cancelled. */
  readonly target: string | null;
}

/** Everything that a kiosk's screen shows. The version increases with each change. */
export interface KioskView {
  readonly version: number;
  readonly kiosk: { readonly id: KioskId; readonly name: string };
  readonly site: { readonly id: string } & VenueSettings;
  readonly connection: ConnectionState;
  /** A sentence that explains why the kiosk can't sell, or null if it can. */
  readonly reason: string | null;
  /** `reason` in structured form, so that a screen can translate it. */
  readonly notSellingCause: NotSelling | null;
  /** What a manager can do about `reason`, if a guided flow can help. */
  readonly remedy: Remedy | null;
  readonly role: Role;
  readonly leader: KioskId | null;
  readonly ballot: string;
  /** The number of members that this kiosk can reach, including itself. */
  readonly reachableMemberCount: number;
  readonly memberCount: number;
  readonly events: readonly EventState[];
  /** The packages that are not withdrawn, oldest first. */
  readonly packages: readonly PackageSpec[];
  /** The guest lists that are not erased, oldest first. */
  readonly lists: readonly ListView[];
  /** Erased lists count towards the site's limit. */
  readonly erasedListCount?: number;
  readonly kiosks: readonly KioskSummary[];
  /** Who is signed in at this kiosk's window. */
  readonly session: SessionView;
  /** The last slot that this kiosk has applied. */
  readonly applied: Slot;
  readonly runtime: string;
  readonly appVersion: string;
  /** How far this machine's clock is ahead of the site's time, in ms, rounded to whole minutes. */
  readonly clockOffMs: number;
  /** How far this machine's clock is ahead of the site's time, in ms, if a clerk has to say which is right (`clock`); otherwise null. */
  readonly clockJumpMs: number | null;
  /** True while the gate decides no entry, because this kiosk has just started or is loading the log. */
  readonly isLogOutdated: boolean;
  /** True if the gate can decide no entry, neither with the others nor by itself. `notSellingCause` says why. */
  readonly isGateBarred: boolean;
  /** The requests sent by this kiosk that are still awaiting a response. */
  readonly pending: readonly PendingRequestView[];
  /** True if this kiosk has lost its data. It may still sell, and gets its vote back once it has loaded the log. */
  readonly hasLostData: boolean;
  /** True if this kiosk was paired, and is still loading the log or waiting for its first vote. */
  readonly isJoining: boolean;
  readonly generation: number;
  /** A description of the fault that has stopped this kiosk, or null if there is none. */
  readonly problem: string | null;
  /** Problems that the operator should correct, but that don't stop sales. */
  readonly warnings: readonly LocalizedMessage[];
  /** What should have been finished by now. The page gets only what concerns the clerk who is signed in. */
  readonly leftovers: readonly Leftover[];
  /** The kiosks at which a shift is open. */
  readonly kiosksWithShift: readonly KioskId[];
  /** The other kiosks with an open shift that would lose their majority if this one stopped. */
  readonly dependentKiosks: readonly KioskId[];
  /** The wrong PINs and the refused links at all kiosks. The page gets them only while a manager is signed in. */
  readonly incidents: readonly IncidentView[];
  /** The reserves of all kiosks, according to this kiosk's log. */
  readonly reserves: readonly ReserveView[];
  /** What recoveries have frozen, oldest first. */
  readonly frozen: readonly FrozenView[];
  /** This kiosk's automatic backups. */
  readonly backup: BackupState;
  /** True while the demo simulates an unplugged network cable. */
  readonly isUnplugged: boolean;
  /** True while the demo delays the messages between its kiosks. */
  readonly isSlowMotion: boolean;
  readonly update: UpdateView;
  /** The state of this kiosk's own reserve, or null if it has never asked for a reserve or worked offline. */
  readonly reserve: LocalReserveView | null;
}

/** A sale is `live` as long as at least one of its tickets is valid. */
export type SaleStatus = 'live' | 'cancelled' | 'void';

/** A ticket is `void` if it was refunded or cancelled. */
export type TicketState = 'good' | 'used' | 'void';

/** A sale that is recorded in the replicated log, or in this kiosk's local ledger of offline sales. */
export interface SaleView extends SaleExtras {
  readonly sale: string;
  readonly requestId: string;
  readonly slot: Slot;
  readonly kiosk: KioskId;
  readonly clerk: string;
  /** The time of the sale according to the log, in ms since 1970. */
  readonly at: number;
  readonly status: SaleStatus;
  /** Set for an offline sale that has not reached the log yet. `slot` then refers to the log entry that lent this kiosk its reserve. */
  readonly unreported?: true;
  readonly total: number;
  readonly payment: PaymentDetails;
  /** The shift in which the sale was made, or null if there was none. */
  readonly shift: number | null;
  /** Set if this kiosk's drawer has stayed shut for the sale's cash, because the clerk may have been away. */
  readonly isDrawerDue?: true;
  /** Set if the sale was kept for pick-up, and no longer waits. */
  readonly pickedUp?: PickedUp;
  /** The kiosk that has handed over the sale's tickets last. Only that one may go on without saying what it has seen; see `rest`. */
  readonly handedOverBy?: KioskId;
  /** Set if the sale was picked up in part, and any kiosk may hand over the other tickets. */
  readonly rest?: PickUpRest;
  /** Set if only the kiosk that has made this card sale knows whether it was paid. */
  readonly mayBeUnpaid?: true;
  /** How many times the receipt has been claimed for printing. */
  readonly receipts: number;
  /** The refunds and cancellations of the sale's tickets, oldest first. */
  readonly reversals: readonly {
    readonly at: number;
    readonly slot: Slot;
    readonly kiosk: KioskId;
    readonly clerk: string;
    readonly approver: string | null;
    readonly reason: string | null;
    /** Set if the seller has undone the sale within its minute. */
    readonly isUndo?: true;
    /** Set if the payment failed, so that nothing was paid back, unless `cashTaken` is set. */
    readonly unpaid?: true;
    /** Set if only the card has failed, and the part in cash was paid back. */
    readonly cashTaken?: true;
    /** Set if the customer has got the check back. */
    readonly isHandedBack?: true;
    /** The refund in cents. */
    readonly total: number;
    readonly items: readonly SoldItem[];
  }[];
  /** The replacements issued for the sale's lost tickets, oldest first. Omitted if there are none. */
  readonly replacements?: readonly ReplacementView[];
  /** The corrections of the payment, oldest first. Omitted if there are none. */
  readonly corrections?: readonly PaymentCorrection[];
  readonly items: readonly {
    readonly event: string;
    readonly eventName: string;
    readonly cancelled?: true;
    /** Set while the event waits for a new date. `starts` is then the old one. */
    readonly postponed?: true;
    /** Set if the event's guests may leave and come back. */
    readonly reentry?: true;
    readonly starts: string | null;
    /** Set if the start time has not been announced yet. In that case, show only the date part of `starts`. */
    readonly allDay?: true;
    /** Set if these tickets were given as comps. */
    readonly isComp?: true;
    readonly category: string;
    readonly categoryName: string;
    /** Set if holders of tickets in this category must show an ID at the gate. */
    readonly checkId?: true;
    /** The price of one ticket, in cents. */
    readonly price: number;
    readonly tickets: readonly number[];
    /** How many times each ticket has been claimed for printing. */
    readonly printed: readonly number[];
    /** Whether each ticket is known to have been printed. */
    readonly confirmed: readonly boolean[];
    readonly states: readonly TicketState[];
    /** The numbers of the tickets that were last admitted manually, without a scan. Omitted if there are none. */
    readonly manual?: readonly number[];
  }[];
}

/** A ticket that was looked up by its number at the gate. */
export interface GateTicket {
  readonly sale: string;
  readonly event: string;
  readonly number: number;
  /**
   * Set if the ticket has been replaced: 0 for the original, 1 for the first replacement, and so on. The lookup returns a separate result
   * for each of these.
   */
  readonly replacement?: number;
  /** The name of the category. */
  readonly category: string;
  /** Set if the ticket is valid for entry but requires an ID check. */
  readonly needsId?: true;
  /** Why the gate would refuse the ticket, as far as this kiosk knows, or null if the gate would admit it. */
  readonly refusal: AppliedRefusalReason | null;
}

export type SaleRef = Pick<SaleView, 'sale' | 'requestId' | 'kiosk'>;

export interface LogPageView {
  readonly entries: readonly LogEntryView[];
  readonly firstSlot: Slot;
  readonly applied: Slot;
}

/** The client at the other end of the kiosk's socket, as one of its requests sees it. */
export interface Caller {
  hasLeft(): boolean;
  /** Call it once, before work that takes much time or memory. Resolves when that may begin, or when the client has left. */
  waitForTurn(): Promise<void>;
}

/**
 * The sender of a request. The operator may do anything. A clerk is limited by their permissions, unless a manager approves the request.
 */
export type Actor =
  | { readonly kind: 'operator'; readonly caller?: Caller }
  /** `isConsole` is set for a typed command. Like the client, the console has no card terminal. */
  | { readonly kind: 'clerk'; readonly approval: Approval | null; readonly isConsole?: boolean };

/** The interface through which the command-line client's requests reach a running kiosk. */
export interface KioskService {
  /** How the site writes amounts and times. */
  readonly format: SiteFormat;
  /** How many times longer the kiosk's time limits last. It is 1, except in the demo's slow motion. */
  readonly slowdown: number;
  /** Returns the name of an event, or its id if there is no such event. */
  nameEvent(id: string): string;
  /**
   * Executes a request if the actor is allowed to make it. It never throws: refusals are returned as responses. For `exit` and `stop`, the
   * response is returned before the request takes effect. A clerk's state-changing request never times out, and resolves only when its
   * outcome is final. Its progress shows in the outbox.
   */
  handle(request: Request, actor: Actor, onProgress?: ProgressListener): Promise<Response>;
}
