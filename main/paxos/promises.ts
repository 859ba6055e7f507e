import { type Ballot, compareBallots, isSameBallot, type NodeId, type Slot } from '../../shared/ballot';
import { isMajority, type VoterKey, voterKey } from './configurations';
import type { Core } from './core';
import { getResendMs } from './delays';
import type { Lsn } from './io';
import type { MessageOf } from './messages';
import type { Millis } from './timing';
import { type Entry, type Identity, type Member, NO_OP, type Value } from './values';

/** An acceptor's promise, which may arrive in several pages. */
interface ReceivedPromise {
  readonly from: Identity;
  /** The promise's entries have arrived for all slots below this one. It is Infinity once the last page has arrived. */
  readonly receivedBelow: number;
  /** The acceptor's commit index. Its promise omits the entries up to here. */
  readonly commitIndex: Slot;
}

/**
 * Phase 1 of one ballot, for all uncommitted slots at once (Lamport, "Paxos Made Simple", section 3). A candidate starts it, and keeps it
 * when it becomes the leader, because each slot needs promises from a majority of the members that decide that very slot.
 */
export class Promises {
  /** When phase 1 began, or last received a new page of a promise that has more. */
  advancedAt: Millis;
  /** The highest slot for which a promise has reported a value. */
  private lastReportedSlot: Slot;
  /** The first slot that was not committed when the ballot started. */
  private readonly firstSlot: Slot;
  /** The journal record that holds this node's own promise. */
  private readonly ownLsn: Lsn;
  private readonly received = new Map<VoterKey, ReceivedPromise>();
  /** For each uncommitted slot, the reported entry with the highest ballot. */
  private readonly reported = new Map<Slot, Entry>();
  private preparedAt: Millis = 0;
  /** The slot of the newest configuration whose members have been sent a Prepare. */
  private preparedConfigurationSlot: Slot = 0;
  /** Caches the last list of members for which `hasMajorityOf` returned true. */
  private majorityMembers: readonly Member[] | null = null;

  /** Phase 1a: promises the ballot at this node, and asks the other members to do the same. */
  constructor(
    private readonly core: Core,
    readonly ballot: Ballot,
  ) {
    const { log } = core;
    this.advancedAt = core.now;
    this.firstSlot = log.commitIndex + 1;
    this.lastReportedSlot = log.commitIndex;
    core.promise(ballot);
    this.ownLsn = core.out.lastLsn;
    for (const entry of log.range(this.firstSlot, log.last)) this.report(entry);
    this.sendPrepares();
  }

  /** The last slot whose value phase 1 dictates. The leader is free to choose the values of the slots above it. */
  get lastForcedSlot(): Slot {
    return this.lastReportedSlot;
  }

  /**
   * Returns the value that must be proposed in a slot, or null if any value may be. Call it only once `hasMajorityOf` the slot's members.
   *
   * This is P2c of "Paxos Made Simple". If a value was chosen, a majority accepted it, and one of that majority has promised and so has
   * reported the slot. Every higher ballot proposed the same value, so the report with the highest ballot has it. If nobody has reported
   * the slot, no lower ballot can choose anything there any more. Such a gap gets a no-op, so that the slots above it can be applied.
   */
  findForcedValue(slot: Slot): Value | null {
    if (slot > this.lastReportedSlot) return null;
    return this.reported.get(slot)?.value ?? NO_OP;
  }

  private report(entry: Entry): void {
    if (this.core.log.isChosen(entry.slot)) return;
    const previous = this.reported.get(entry.slot);
    if (previous === undefined || compareBallots(entry.ballot, previous.ballot) > 0) this.reported.set(entry.slot, entry);
    this.lastReportedSlot = Math.max(this.lastReportedSlot, entry.slot);
  }

  /** Reports whether a majority of these members has promised. */
  hasMajorityOf(members: readonly Member[]): boolean {
    // A true result can be cached, because those members stay bound by their promises, and what they reported is kept.
    if (this.majorityMembers === members) return true;
    const voters = new Set<VoterKey>();
    for (const [voter, promise] of this.received) if (this.counts(promise)) voters.add(voter);
    // This node's own promise counts only once it is on disk, like any other.
    if (this.core.out.isDurable(this.ownLsn)) voters.add(voterKey(this.core.config.self));
    if (!isMajority(members, voters)) return false;
    this.majorityMembers = members;
    return true;
  }

  /**
   * A promise counts only when all its pages have arrived, and this node has caught up with the acceptor's commit index. Otherwise a slot
   * that the promise leaves out would be taken for a gap.
   */
  private counts({ receivedBelow, commitIndex }: ReceivedPromise): boolean {
    return receivedBelow === Number.POSITIVE_INFINITY && commitIndex <= this.core.log.commitIndex;
  }

  /** Collects one page of a promise, and requests the next page if there is one. */
  onPromise(from: Identity, message: MessageOf<'promise'>): void {
    if (!isSameBallot(message.ballot, this.ballot)) return;
    // A restart may have lowered the acceptor's commit index, and then nobody may have the slots that its earlier promise has left out.
    const known = this.received.get(voterKey(from));
    if (known !== undefined && !this.counts(known) && message.commitIndex < known.commitIndex && message.fromSlot === this.firstSlot)
      this.received.delete(voterKey(from));
    const previous = this.received.get(voterKey(from)) ?? { receivedBelow: this.firstSlot, commitIndex: 0 };
    // Ignore a page that would leave a gap in the promise. This happens if the earlier pages were discarded.
    if (message.fromSlot > previous.receivedBelow) return;
    const receivedBelow = Math.max(previous.receivedBelow, message.nextSlot ?? Number.POSITIVE_INFINITY);
    this.received.set(voterKey(from), { from, receivedBelow, commitIndex: Math.max(previous.commitIndex, message.commitIndex) });
    for (const entry of message.entries) this.report(entry);
    // Only a new page is followed by a request. Otherwise each repeated message would start another chain of requests.
    if (receivedBelow === previous.receivedBelow || receivedBelow === Number.POSITIVE_INFINITY) return;
    this.advancedAt = this.core.now;
    this.sendPrepare(from);
  }

  onConnected(peer: Identity): void {
    if (this.isAwaited(peer)) this.sendPrepare(peer);
  }

  /** Discards a peer's promise if it does not count yet, because the peer can no longer supply what is missing. */
  onDisconnected(node: NodeId): void {
    for (const [voter, promise] of this.received) if (promise.from.node === node && !this.counts(promise)) this.received.delete(voter);
  }

  tick(): void {
    if (this.core.now - this.preparedAt >= getResendMs(this.core)) this.sendPrepares();
  }

  /** Runs after every step. The members of a new configuration are asked at once, so that they have promised when it comes into force. */
  advance(): void {
    const { log } = this.core;
    for (const slot of this.reported.keys()) if (slot <= log.commitIndex) this.reported.delete(slot);
    if (log.configurations.newest!.slot !== this.preparedConfigurationSlot) this.sendPrepares();
  }

  private sendPrepares(): void {
    this.preparedAt = this.core.now;
    this.preparedConfigurationSlot = this.core.log.configurations.newest!.slot;
    for (const { peer } of this.core.detector.allNeighbours()) if (this.isAwaited(peer)) this.sendPrepare(peer);
  }

  /** Reports whether a peer decides any uncommitted slot, and has yet to send a promise that counts. */
  private isAwaited(peer: Identity): boolean {
    const promise = this.received.get(voterKey(peer));
    return this.core.decidesUncommittedSlot(peer) && (promise === undefined || !this.counts(promise));
  }

  private sendPrepare(peer: Identity): void {
    const { receivedBelow = Number.POSITIVE_INFINITY } = this.received.get(voterKey(peer)) ?? {};
    const from = receivedBelow === Number.POSITIVE_INFINITY ? this.firstSlot : receivedBelow;
    // Send the Prepare only once this node's own promise is on disk. Otherwise the node could crash, use the same ballot again, and propose
    // two different values for one slot in that ballot.
    this.core.out.sendAfter(this.ownLsn, peer.node, { t: 'prepare', ballot: this.ballot, fromSlot: from });
  }
}
