import type { FoundingWait } from '../../shared/api/service';
import type { ChangeCommand } from '../../shared/commands/change';
import type { HeldBack } from '../../shared/commands/recover';
import type { EventSpec, Locality } from '../../shared/domain/site';
import type { LocalizedMessage } from '../../shared/i18n/messages';
import type { JournalRecord } from '../log/journal';
import type { Remembered } from './durable';
import type { LogStart } from './log';
import type { Ballot, Command, Incarnation, KioskId, Member, Message, RequestId, Role, Slot, Snapshot, Value } from './types';

/** Milliseconds of a monotonic clock. */
export type Millis = number;

/** Sequence number of a journal record: 1, 2, 3, ... per replica object. */
export type Lsn = number;

/** A voter is a kiosk in one of its incarnations. */
export interface Identity {
  readonly kiosk: KioskId;
  readonly incarnation: Incarnation;
}

/** A peer, as it introduced itself in the handshake. */
export interface Peer extends Identity {
  readonly name: string;
  readonly host: string;
  readonly port: number;
  readonly priority: number;
  /** The version of commands that it supports. */
  readonly supports: number;
  /** The highest votes that it heard from this incarnation of this kiosk; null for none. */
  readonly remembers: Remembered | null;
}

export interface ReplicaConfig {
  /** This kiosk as a member. */
  readonly self: Member;
  readonly uid: string;
  /** From the site file. These count only before the founding. */
  readonly founders: readonly KioskId[];
  readonly events: readonly EventSpec[];
  readonly locality: Locality;
  /** False if the data of this kiosk were lost or set aside: it joins a site and founds none. */
  readonly mayFound: boolean;
  /** The version of commands that this kiosk supports, and the one that the log is at. */
  readonly supports: number;
  readonly logVersion: () => number;
  /** The version of commands with which a new site begins, if all founders support it; by default the first. */
  readonly foundingVersion?: number;
  /** Slots below the newest snapshot that stay in memory, for kiosks that are a little behind. */
  readonly keptSlots: number;
  /** Most bytes of entries in one message. */
  readonly pageBytes: number;
  /** Most batches of new commands in flight, within ALPHA. Later commands share the next batch. */
  readonly batchesInFlight: number;
  /** Heartbeat rounds count from here. No earlier run had this number, so a late answer to an earlier run proves nothing. */
  readonly firstRound: number;
  /** A random number from 0 to 1. */
  readonly random: () => number;
  /** ms since 1970, by this machine's clock. It may be wrong, and may jump. */
  readonly clock: () => number;
  /** When the log next has to tell the time, because the sales of an event end; null for never. */
  readonly deadline: () => number | null;
  /** Whether the application already has an answer to this command. */
  readonly isAnswered: (command: Command) => boolean;
  /** Whether the application needs something back from a kiosk before this command removes it; by default never. */
  readonly recallsFirst?: (removal: ChangeCommand) => boolean;
  /** The request that this command cancels; null for none. Such a command is durable from the start and survives a restart. */
  readonly cancels: (command: Command) => RequestId | null;
}

export type Input =
  /** Time passes. Given at least every TICK_MS. */
  | { readonly type: 'tick' }
  /** Somebody uses this kiosk. */
  | { readonly type: 'touched' }
  | { readonly type: 'message'; readonly from: Identity; readonly message: Message }
  /** A link to a peer opened or closed. Each peer has at most one link. */
  | { readonly type: 'connected'; readonly peer: Peer }
  | { readonly type: 'disconnected'; readonly kiosk: KioskId }
  /** A client's command. It is forwarded until it is applied or withdrawn. Repeats are harmless. */
  | { readonly type: 'propose'; readonly command: Command }
  /** Stop forwarding this command. It may still be chosen if it has left this kiosk. */
  | { readonly type: 'withdraw'; readonly requestId: RequestId }
  /** Start a confirmed read. `Ready.reads` has the result. */
  | { readonly type: 'read'; readonly id: RequestId }
  | { readonly type: 'withdraw-read'; readonly id: RequestId }
  /** All records up to this one are durable. */
  | { readonly type: 'durable'; readonly lsn: Lsn }
  /**
   * The application has applied the log up to this slot. Given for each multiple of HASH_INTERVAL, with the chained state hash
   * there.
   */
  | { readonly type: 'applied'; readonly slot: Slot; readonly hash: string | null }
  /** The newest snapshot is durable: older entries may leave memory, and kiosks that are too far behind get this snapshot. */
  | { readonly type: 'snapshot'; readonly snapshot: Snapshot }
  /** The snapshot of `Ready.install` is durable and has replaced the application. */
  | { readonly type: 'installed'; readonly start: LogStart }
  /** Write the chosen mark now, not with the next vote: a restart without peers is to apply the log this far. */
  | { readonly type: 'save-chosen' }
  /** This kiosk's archive is complete from this slot on. */
  | { readonly type: 'history'; readonly firstSlot: Slot }
  /** The operator recovers the site: begin a new generation with this kiosk alone. `at`: ms since 1970. */
  | { readonly type: 'recover'; readonly at: number; readonly heldBack?: HeldBack }
  /** The machine is about to sleep, or has slept: forget who was reached, and who leads. */
  | { readonly type: 'slept' }
  /** The site has another log, which may be the right one. While this is on, the kiosk neither votes nor sends log entries. */
  | { readonly type: 'hold-back'; readonly on: boolean }
  /** The kiosk is shutting down: hand over leadership and take no new work. */
  | { readonly type: 'leave' };

export interface Envelope {
  readonly to: KioskId;
  readonly message: Message;
  /** May leave once all records up to this one are durable; 0 means at once. */
  readonly after: Lsn;
}

export interface WriteRequest {
  readonly lsn: Lsn;
  readonly record: JournalRecord;
}

export interface Committed {
  readonly slot: Slot;
  readonly ballot: Ballot;
  readonly value: Value;
}

/**
 * What the engine has to do, from `replica.take()`: append `writes` in order; send each message once its `after` is durable; apply
 * `committed` in order and report `applied`; answer `reads` once their index is applied.
 */
export interface Ready {
  readonly writes: readonly WriteRequest[];
  readonly messages: readonly Envelope[];
  readonly committed: readonly Committed[];
  readonly reads: readonly { readonly id: RequestId; readonly index: Slot }[];
  /**
   * Commands that have just left this kiosk or entered its journal. They may take effect from now on, so the answer `no_majority`
   * is no longer possible.
   */
  readonly inFlight: readonly RequestId[];
  /** A snapshot to install: save it, restore the application from it, then report `installed`. */
  readonly install: Snapshot | null;
  /** This kiosk has lost votes and must not vote again; says why. */
  readonly amnesia: LocalizedMessage | null;
  /** A majority has a different state: this kiosk must stop and not use its data again; says why. */
  readonly contradicted: string | null;
}

/** A snapshot of the replica for status answers and the screen. */
export interface ReplicaView {
  readonly role: Exclude<Role, 'faulty'>;
  readonly ballot: Ballot;
  /** The leader that this kiosk follows, or itself; null if there is none. */
  readonly leader: KioskId | null;
  /** It leads, or reaches a serving leader directly or through one other kiosk. */
  readonly selling: boolean;
  /** It reaches a majority of the members, itself included. */
  readonly majority: boolean;
  readonly connected: readonly KioskId[];
  readonly chosen: Slot;
  readonly applied: Slot;
  /** Members of the newest chosen configuration. */
  readonly members: readonly Member[];
  /** The slot from which the newest configuration governs, and whether the chosen mark has reached it. */
  readonly inForceFrom: Slot;
  readonly inForce: boolean;
  readonly generation: number;
  /** Name of the recovery that began the generation; empty for the first. */
  readonly recovery: string;
  /** This kiosk was removed from the site at this slot; null if not. */
  readonly removedFrom: Slot | null;
  /** A member has its id and another incarnation: it lost its data. `change readmit` lets it vote again. */
  readonly lostData: boolean;
  /** How long the disk has kept the oldest write waiting. */
  readonly diskMs: Millis;
  /** How far this machine's clock is ahead of the site's time; 0 if it is right. */
  readonly clockOffMs: Millis;
  /** Members whose state differs, while it is unclear who is right. */
  readonly disputedBy: readonly KioskId[];
  /** Progress of a kiosk that is far behind, in parts of a snapshot or slots of the log. */
  readonly fetching: { readonly have: number; readonly of: number } | null;
  /** Requests of this kiosk's clients whose outcome is unknown, oldest first. */
  readonly pending: readonly Command[];
  /** What the founding waits for; null if the site is founded. */
  readonly waiting: FoundingWait | null;
  readonly peers: readonly {
    readonly kiosk: KioskId;
    readonly incarnation: Incarnation;
    readonly heardMs: Millis;
    /** It has lately answered a heartbeat. */
    readonly reached: boolean;
    readonly chosen: Slot;
    readonly applied: Slot;
    readonly firstSlot: Slot;
    /** The kiosks that it says it reaches. */
    readonly reaches: readonly KioskId[] | null;
  }[];
}
