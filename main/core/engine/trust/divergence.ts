import type { KioskId, Slot } from '../../../../shared/ballot';
import { HEARTBEAT_MS, type Identity, isMember, type Millis } from '../../../paxos';
import type { ShopStatus } from '../../formats/messages';
import type { EngineState } from '../config';

/** A heartbeat's `hash` is that of the last slot that is a multiple of this. Release 0.8.0 compares nothing else. */
export const HASH_INTERVAL_SLOTS = 64;
/** A kiosk waits this long and two round trips before it suspends itself, because the other members may be about to give one side a majority. */
const DISPUTE_WAIT_MS: Millis = 3 * HEARTBEAT_MS;

type HashField = 'hash' | 'appliedHash';
type StateHash = NonNullable<ShopStatus[HashField]>;

/** What is known of a linked peer's log. */
interface PeerLog {
  readonly peer: Identity;
  status: ShopStatus;
  /** Whether its hash has been compared, or can't be. */
  isChecked: boolean;
  /** The highest slot at which its hash has matched this kiosk's. */
  matchesUpTo: Slot;
  /** The lowest slot at which its hash has differed, or null. The hashes form a chain, so they differ in all later slots too. */
  differsFrom: Slot | null;
  /** Its latest hashes that differ, by the heartbeat's field. */
  mismatches: Partial<Record<HashField, StateHash>>;
  /** This kiosk's hash at the peer's slot, from the archive. It is undefined while it is being read, and null if the archive lacks it. */
  archived: { readonly slot: Slot; hash?: string | null } | null;
}

interface DivergenceDeps extends EngineState {
  /** Returns the oldest slot in this kiosk's archive. */
  firstSlot(): Slot;
  /** Has a hash read from the archive. The result goes to `onArchivedHash`. */
  readHash(slot: Slot): void;
}

/**
 * Detects kiosks whose logs or states differ, like the checksums of TigerBeetle's prepares and etcd's corruption check. Paxos guarantees
 * equal logs only if no disk loses what it has synced, and a bug or bad memory can still make the states differ. So every heartbeat has its
 * sender's applied slot and state hash. Whoever is ahead compares that with its own history and, if it differs, responds with its own hash
 * at that slot.
 */
export class DivergenceCheck {
  /** The slot at which a majority agrees on another state, or null. This kiosk must then stop, and set its data aside. */
  outvotedAt: Slot | null = null;
  /** The members with another state, while neither state has a majority. This kiosk is suspended meanwhile. */
  disputedBy: readonly KioskId[] = [];
  /** The hash at the last applied multiple of HASH_INTERVAL_SLOTS. */
  private intervalHash: StateHash | undefined;
  private readonly logs = new Map<KioskId, PeerLog>();
  /** The slot at which a member differs and no majority has agreed with this kiosk yet, and since when. */
  private dispute: { readonly slot: Slot; readonly since: Millis } | null = null;

  constructor(private readonly deps: DivergenceDeps) {}

  differs(kiosk: KioskId): boolean {
    return (this.logs.get(kiosk)?.differsFrom ?? null) !== null;
  }

  /** Reports whether a peer's log has been compared on this link, as far as that is possible. */
  isChecked(kiosk: KioskId): boolean {
    return this.logs.get(kiosk)?.isChecked ?? false;
  }

  /** Returns the hashes for a heartbeat to a peer. One that differs gets them at its own slots if possible, so that it finds out too. */
  getHashesFor(kiosk: KioskId): Pick<ShopStatus, HashField> {
    const { applied, hash } = this.deps.shop();
    const latest = { hash: this.intervalHash, appliedHash: { slot: applied, hash } };
    const log = this.logs.get(kiosk);
    if (log === undefined || log.differsFrom === null) return latest;
    const findAt = (slot = -1) => {
      const own = this.findOwnHash(log, slot);
      return own === null ? undefined : { slot, hash: own };
    };
    return { hash: findAt(log.status.hash?.slot) ?? latest.hash, appliedHash: findAt(log.status.applied) ?? latest.appliedHash };
  }

  onApplied(slot: Slot): void {
    if (slot % HASH_INTERVAL_SLOTS === 0) this.intervalHash = { slot, hash: this.deps.shop().hash };
    // Under load, the leader is always ahead, so its hash can be compared only later.
    for (const log of this.logs.values()) if (log.status.appliedHash?.slot === slot) this.compare(log, 'appliedHash');
  }

  onStatus(peer: Identity, status: ShopStatus): void {
    const log = this.logs.get(peer.node) ?? {
      peer,
      status,
      isChecked: false,
      matchesUpTo: 0,
      differsFrom: null,
      mismatches: {},
      archived: null,
    };
    log.status = status;
    this.logs.set(peer.node, log);
    this.check(log);
  }

  onArchivedHash(slot: Slot, hash: string | null): void {
    for (const log of this.logs.values()) {
      if (log.archived?.slot !== slot) continue;
      log.archived.hash = hash;
      this.check(log);
    }
  }

  onDisconnected(kiosk: KioskId): void {
    this.logs.delete(kiosk);
  }

  /**
   * Updates `outvotedAt` and `disputedBy`. It runs before every step of the replica.
   * @param isHeeded says whose hashes may stop this kiosk
   */
  update(isHeeded: (kiosk: KioskId) => boolean): void {
    const { config, replica, now } = this.deps;
    const { voters } = replica;
    const isCounted = ({ peer }: PeerLog) => isMember(voters, peer) && isHeeded(peer.node);
    const logs = [...this.logs.values()];
    const dissenters = logs.filter((log) => log.differsFrom !== null && isCounted(log));
    const isMajority = (count: number) => 2 * count > voters.length;
    const isHeldBy = ({ slot, hash }: StateHash, { mismatches }: PeerLog) =>
      Object.values(mismatches).some((other) => other.slot === slot && other.hash === hash);
    const majorityHash = dissenters
      .flatMap(({ mismatches }) => Object.values(mismatches))
      .find((hash) => isMajority(dissenters.filter((log) => isHeldBy(hash, log)).length));
    this.outvotedAt ??= majorityHash?.slot ?? null;
    // A dispute stays at its slot. Otherwise a thief could move his mismatch along with the log, ahead of every honest match.
    const slot = Math.min(this.dispute?.slot ?? Number.POSITIVE_INFINITY, ...dissenters.map(({ differsFrom }) => differsFrom!));
    const agreeing = logs.filter((log) => agreesAt(log, slot) && isCounted(log));
    const isDisputed = dissenters.length > 0 && isMember(voters, config.self) && !isMajority(1 + agreeing.length);
    this.dispute = isDisputed ? { slot, since: this.dispute?.since ?? now() } : null;
    const roundTripsMs = logs.map(({ peer, differsFrom }) =>
      differsFrom === null ? replica.peers.estimateRoundTrip(peer.node).timeoutMs : 0,
    );
    const isOverdue = this.dispute !== null && now() - this.dispute.since >= DISPUTE_WAIT_MS + 2 * Math.max(...roundTripsMs);
    this.disputedBy = isOverdue ? dissenters.map(({ peer }) => peer.node).sort((a, b) => a - b) : [];
  }

  private check(log: PeerLog): void {
    const { hash, appliedHash } = log.status;
    this.compare(log, 'hash');
    this.compare(log, 'appliedHash');
    const slot = (appliedHash ?? hash)?.slot ?? 0;
    const isPastMemory = slot > 0 && slot < this.deps.shop().applied && this.findOwnHash(log, slot) === null;
    if (!isPastMemory) log.isChecked = true;
    // While this kiosk fetches its history, the peer has to wait, or to turn to a kiosk that can compare.
    else if (slot < this.deps.firstSlot())
      log.isChecked ||= ![...this.logs.values()].some((other) => other !== log && hasSlot(other, slot));
    // One read is in flight for each peer, however many heartbeats it sends.
    else if (log.archived === null || (log.archived.hash !== undefined && log.archived.slot !== slot)) {
      log.archived = { slot };
      this.deps.readHash(slot);
    } else log.isChecked ||= log.archived.hash === null;
  }

  private compare(log: PeerLog, field: HashField): void {
    const theirs = log.status[field];
    const own = theirs === undefined ? null : this.findOwnHash(log, theirs.slot);
    if (theirs === undefined || own === null) return;
    if (own !== theirs.hash) {
      log.differsFrom = Math.min(log.differsFrom ?? theirs.slot, theirs.slot);
      log.mismatches[field] = theirs;
      return;
    }
    log.matchesUpTo = Math.max(log.matchesUpTo, theirs.slot);
    // Release 0.8.0 serves its snapshot without comparing, so one of the two may have replaced its state.
    if (theirs.slot >= (log.differsFrom ?? Number.POSITIVE_INFINITY)) Object.assign(log, { differsFrom: null, mismatches: {} });
  }

  private findOwnHash({ archived }: PeerLog, slot: Slot): string | null {
    return this.deps.shop().findHash(slot) ?? (archived?.slot === slot ? (archived.hash ?? null) : null);
  }
}

/**
 * Reports whether a peer has this kiosk's state at a slot. A match at an earlier one proves nothing, because the states may not have diverged
 * yet. But release 0.8.0 can do no better than its last `hash`, and would otherwise leave this kiosk alone with a thief.
 */
function agreesAt({ differsFrom, matchesUpTo, status }: PeerLog, slot: Slot): boolean {
  return differsFrom === null && matchesUpTo >= (status.appliedHash === undefined ? slot - (slot % HASH_INTERVAL_SLOTS) : slot);
}

/** Reports whether a peer has a slot of this kiosk's log in its archive. */
function hasSlot({ differsFrom, status: { firstSlot, applied } }: PeerLog, slot: Slot): boolean {
  return differsFrom === null && firstSlot <= slot && slot < applied;
}
