import type { KioskId, Slot } from '../../../../shared/ballot';
import { HEARTBEAT_MS, type Identity, isMember, type Millis } from '../../../paxos';
import type { ShopStatus } from '../../formats/messages';
import type { EngineState } from '../config';

/** A kiosk waits this long and two round trips before it suspends itself, because the other members may be about to give one side a majority. */
const DISPUTE_WAIT_MS: Millis = 3 * HEARTBEAT_MS;

type StateHash = NonNullable<ShopStatus['appliedHash']>;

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
  /** Its latest hash that differs, or null. */
  mismatch: StateHash | null;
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

  /** Reports whether a peer's log is this kiosk's or a beginning of it, as far as that can be told. */
  isPrefix(kiosk: KioskId): boolean {
    const log = this.logs.get(kiosk);
    return log?.isChecked === true && log.differsFrom === null && log.status.applied <= this.deps.shop().applied;
  }

  /** Returns the hash for a heartbeat to a peer. One that differs gets it at its own slot if possible, so that it finds out too. */
  getHashFor(kiosk: KioskId): StateHash {
    const { applied, hash } = this.deps.shop();
    const latest = { slot: applied, hash };
    const log = this.logs.get(kiosk);
    if (log === undefined || log.differsFrom === null) return latest;
    const own = this.findOwnHash(log, log.status.applied);
    return own === null ? latest : { slot: log.status.applied, hash: own };
  }

  onApplied(slot: Slot): void {
    // Under load, the leader is always ahead, so its hash can be compared only later.
    for (const log of this.logs.values()) if (log.status.appliedHash?.slot === slot) this.compare(log);
  }

  onStatus(peer: Identity, status: ShopStatus): void {
    const log = this.logs.get(peer.node) ?? {
      peer,
      status,
      isChecked: false,
      matchesUpTo: 0,
      differsFrom: null,
      mismatch: null,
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
    if (this.dispute === null && !this.hasMismatch) return;
    const { config, replica, now } = this.deps;
    const { voters } = replica;
    // An accused voter does not count. Its accuser would otherwise be outvoted before it has responded, and both would lose their votes.
    const isCounted = ({ peer, status }: PeerLog) => isMember(voters, peer) && isHeeded(peer.node) && !status.isAccused;
    const logs = [...this.logs.values()];
    const dissenters = logs.filter((log) => log.differsFrom !== null && isCounted(log));
    const isMajority = (count: number) => 2 * count > voters.length;
    const mismatches = dissenters.map(({ mismatch }) => mismatch!);
    const majorityHash = mismatches.find(({ slot, hash }) =>
      isMajority(mismatches.filter((other) => other.slot === slot && other.hash === hash).length),
    );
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

  private get hasMismatch(): boolean {
    for (const { differsFrom } of this.logs.values()) if (differsFrom !== null) return true;
    return false;
  }

  private check(log: PeerLog): void {
    this.compare(log);
    const slot = log.status.appliedHash?.slot ?? 0;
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

  private compare(log: PeerLog): void {
    const theirs = log.status.appliedHash;
    const own = theirs === undefined ? null : this.findOwnHash(log, theirs.slot);
    if (theirs === undefined || own === null) return;
    if (own !== theirs.hash) {
      log.differsFrom = Math.min(log.differsFrom ?? theirs.slot, theirs.slot);
      log.mismatch = theirs;
      return;
    }
    log.matchesUpTo = Math.max(log.matchesUpTo, theirs.slot);
    // A snapshot is served without a comparison if the history is missing, so one of the two may have replaced its state.
    if (theirs.slot >= (log.differsFrom ?? Number.POSITIVE_INFINITY)) Object.assign(log, { differsFrom: null, mismatch: null });
  }

  private findOwnHash({ archived }: PeerLog, slot: Slot): string | null {
    return this.deps.shop().findHash(slot) ?? (archived?.slot === slot ? (archived.hash ?? null) : null);
  }
}

/** Reports whether a peer has this kiosk's state at a slot. A match at an earlier one proves nothing, because the states may diverge later. */
function agreesAt({ differsFrom, matchesUpTo }: PeerLog, slot: Slot): boolean {
  return differsFrom === null && matchesUpTo >= slot;
}

/** Reports whether a peer has a slot of this kiosk's log in its archive. */
function hasSlot({ differsFrom, status: { firstSlot, applied } }: PeerLog, slot: Slot): boolean {
  return differsFrom === null && firstSlot <= slot && slot < applied;
}
