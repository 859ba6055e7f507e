import { type Ballot, compareBallots, isSameBallot, type KioskId, type Slot } from '../../shared/ballot';
import { invariant } from '../../shared/invariant';
import { type Configuration, isMember, type VoterKey, voterKey } from './configurations';
import type { Core } from './core';
import type { Election } from './election';
import type { Lsn } from './io';
import { entryBytes, type Message, type MessageOf } from './messages';
import type { PromiseState } from './rules';
import { ALPHA, BATCH_WAIT_MS, CAMPAIGN_TIMEOUT_MS, HAND_OVER_TIMEOUT_MS, type Millis, RESEND_MAX_MS, RESEND_MS } from './timing';
import { commandsIn, type Entry, type Identity, type Member, NO_OP, type Value } from './values';

/** Supplies new values to the leader. `next` returns null if there is nothing to propose. */
export interface WorkSource {
  next(): Value | null;
}

/** An acceptor's promise, which may arrive in several pages. */
interface ReceivedPromise extends PromiseState {
  readonly identity: Identity;
  /** The promise's entries have arrived for all slots below this one. It is Infinity once the last page has arrived. */
  receivedBelow: number;
  isComplete: boolean;
  commitIndex: Slot;
}

interface Proposal {
  readonly slot: Slot;
  readonly value: Value;
}

/** A slot that is proposed but not yet chosen. */
interface InFlight {
  readonly value: Value;
  readonly acks: Set<VoterKey>;
  /** The sequence number of the leader's own `accept` record. The leader's vote counts once that record is on disk. */
  readonly ownLsn: Lsn;
  readonly proposedAt: Millis;
  sentAt: Millis;
}

/**
 * The proposer for one ballot. It runs phase 1 once for all uncommitted slots, and then only phase 2 for each new slot (Lamport, "Paxos
 * Made Simple", section 3). The object lives from the start of a campaign until the node steps down.
 *
 * A slot may be proposed only with promises from a majority of the configuration that governs that slot. Even a stable leader therefore
 * runs phase 1 again when the members change.
 */
export class Leadership {
  readonly startedAt: Millis;
  /** The last slot in which phase 1 found a value. Gaps below this slot are filled with no-ops, and new commands go above it. */
  private lastAdoptedSlot: Slot;
  private serving = false;
  /** The first slot that was not committed when the campaign started. */
  private readonly firstSlot: Slot;
  /** The sequence number of the journal record that holds this node's own promise. */
  private readonly promiseLsn: Lsn;
  private readonly promises = new Map<VoterKey, ReceivedPromise>();
  /** For each slot, the value with the highest ballot among the promises. It may have been chosen, so it must be proposed again. */
  private readonly adopted = new Map<Slot, { ballot: Ballot; value: Value }>();
  private readonly inFlight = new Map<Slot, InFlight>();
  private nextSlot: Slot;
  private prepareSentAt: Millis;
  private lastProposedAt: Millis = Number.NEGATIVE_INFINITY;
  /** The slot of the newest configuration whose members have been sent a Prepare. */
  private preparedConfigurationSlot: Slot;
  /** Caches the last list of members for which `hasPromiseQuorum` returned true. */
  private promiseQuorumMembers: readonly Member[] | null = null;
  /** The members that have acknowledged the barrier (see `mayPropose`). Each has a commit index of at least `barrierSlot - 1` on disk. */
  private readonly barrierAcks = new Set<VoterKey>();
  private barrierSlot: Slot = 0;
  private barrierLsn: Lsn | null = null;
  private barrierSentAt: Millis = Number.NEGATIVE_INFINITY;
  /** The last slot that `announceCommits` has examined. */
  private lastScannedSlot: Slot;
  /** The commit index that was last sent to each node. */
  private readonly sentCommitIndexes = new Map<KioskId, Slot>();
  /** The nodes to which `announceCommits` will send the current commit index. */
  private readonly commitRecipients = new Set<KioskId>();
  private commitIndexAtTick: Slot = 0;
  /** The target of a leadership transfer, and the time at which it was told to campaign. */
  private successor: { readonly kiosk: KioskId; askedAt: Millis | null } | null = null;

  /** Starts the campaign: promises the ballot locally and sends Prepare (phase 1a). */
  constructor(
    private readonly core: Core,
    private readonly election: Election,
    private readonly work: WorkSource,
    readonly ballot: Ballot,
  ) {
    const { log } = core;
    this.startedAt = core.now;
    this.prepareSentAt = core.now;
    this.firstSlot = log.commitIndex + 1;
    this.nextSlot = this.firstSlot;
    this.lastAdoptedSlot = log.commitIndex;
    this.lastScannedSlot = log.commitIndex;
    this.preparedConfigurationSlot = log.configurations.newest?.slot ?? 0;
    core.promise(ballot);
    this.promiseLsn = core.out.lastLsn;
    for (const entry of log.range(this.firstSlot, log.last)) this.adopt(entry);
    this.sendPrepares();
  }

  /** Whether phase 1 is complete, so that the leader accepts new commands. */
  get isServing(): boolean {
    return this.serving;
  }

  /**
   * Whether this leader's commit index covers everything that earlier leaders committed. Reads must wait for this. It is true once all
   * values found in phase 1 are committed, and a majority of the current members has promised.
   */
  get isUpToDate(): boolean {
    return this.adopted.size === 0 && this.hasPromiseQuorum(this.core.voters);
  }

  /** Whether a configuration is proposed or committed, but not yet in force. */
  get isChangePending(): boolean {
    const { newest } = this.core.log.configurations;
    if (newest !== null && this.core.log.commitIndex < newest.from && newest.slot > 1) return true;
    // Scan all uncommitted slots, not just `inFlight`. A slot that is chosen out of order has left `inFlight`, but is not yet committed.
    for (let slot = this.core.log.commitIndex + 1; slot < this.nextSlot; slot += 1) {
      if (this.core.log.get(slot)?.value.kind === 'configuration') return true;
    }
    return false;
  }

  /** How long the oldest slot in flight has been waiting for its votes, or 0 if there is none. */
  get waitMs(): Millis {
    const [oldest] = this.inFlight.values();
    return oldest === undefined ? 0 : this.core.now - oldest.proposedAt;
  }

  /** Whether every proposed slot is chosen. */
  get isIdle(): boolean {
    return this.inFlight.size === 0;
  }

  /** Reports whether this request is proposed but not yet applied. */
  isProposing(requestId: string): boolean {
    return this.isAnyProposed((value) => commandsIn(value).some((command) => command.requestId === requestId));
  }

  /** Reports whether a command that cancels this request is proposed but not yet applied. */
  isCancelling(requestId: string): boolean {
    return this.isAnyProposed((value) => commandsIn(value).some((command) => this.core.config.findCancelledRequest(command) === requestId));
  }

  /** Reports whether a value of this kind is proposed but not yet applied. */
  isProposingKind(kind: Value['kind']): boolean {
    return this.isAnyProposed((value) => value.kind === kind);
  }

  /**
   * Starts a transfer of leadership: the leader takes no new commands, and tells the target to campaign once all proposed slots are
   * committed. If the target does not take over in time, the leader resumes (Ongaro, "Consensus: Bridging Theory and Practice", section
   * 3.10).
   */
  handOverTo(kiosk: KioskId): void {
    this.successor = { kiosk, askedAt: null };
  }

  sendHandOver(kiosk: KioskId): void {
    this.core.out.send(kiosk, { t: 'hand-over', ballot: this.ballot, chosen: this.core.log.commitIndex });
  }

  /** Collects one page of a promise, adopts its values, and requests the next page if there is one. */
  onPromise(from: Identity, message: MessageOf<'promise'>): void {
    if (!isSameBallot(message.ballot, this.ballot)) return;
    const voter = voterKey(from);
    const promise = this.promises.get(voter) ?? { identity: from, voter, receivedBelow: this.firstSlot, isComplete: false, commitIndex: 0 };
    // Ignore a page that would leave a gap in the promise. This happens if `onDisconnected` has discarded the earlier pages.
    if (message.from > promise.receivedBelow) return;
    promise.commitIndex = Math.max(promise.commitIndex, message.chosen);
    promise.receivedBelow = Math.max(promise.receivedBelow, message.more ?? Number.POSITIVE_INFINITY);
    promise.isComplete = promise.receivedBelow === Number.POSITIVE_INFINITY;
    this.promises.set(voter, promise);
    for (const entry of message.entries) this.adopt(entry);
    if (!promise.isComplete) this.sendPrepare(from.kiosk, promise.receivedBelow);
  }

  onAccepted(from: Identity, message: MessageOf<'accepted'>): void {
    if (!this.core.rules.mayCountAcceptance(this.ballot, message.ballot)) return;
    for (const slot of message.slots) this.recordVote(slot, voterKey(from));
  }

  /** Counts a member's acknowledgement of the barrier (see `mayPropose`), unless it is for another ballot or an earlier barrier. */
  onBarrierAck(from: Identity, message: MessageOf<'held'>): void {
    if (isSameBallot(message.ballot, this.ballot) && message.slot + 1 >= this.barrierSlot) this.barrierAcks.add(voterKey(from));
  }

  /** Counts this node's own promise and votes once they are on disk. */
  onDurable(): void {
    const self = voterKey(this.core.config.self);
    if (this.isOwnVoteValid(this.promiseLsn) && !this.promises.has(self)) {
      this.promises.set(self, {
        identity: this.core.config.self,
        voter: self,
        receivedBelow: Number.POSITIVE_INFINITY,
        isComplete: true,
        commitIndex: this.firstSlot - 1,
      });
    }
    for (const [slot, { ownLsn }] of this.inFlight) if (this.isOwnVoteValid(ownLsn)) this.recordVote(slot, self);
    if (this.barrierLsn !== null && this.core.out.isDurable(this.barrierLsn)) this.barrierAcks.add(self);
  }

  /**
   * Discards a disconnected peer's promise if it is not usable yet. A promise is unusable while pages are missing, or while this node still
   * has to fetch committed entries. A disconnected peer can supply neither.
   */
  onDisconnected(kiosk: KioskId): void {
    for (const [voter, promise] of this.promises) {
      if (promise.identity.kiosk !== kiosk || voter === voterKey(this.core.config.self)) continue;
      if (!this.isPromiseUsable(promise)) this.promises.delete(voter);
    }
  }

  /** Resends everything that a reconnected peer may have missed. */
  onConnected(kiosk: KioskId): void {
    const entries = [...this.inFlight].map(([slot, { value }]) => ({ slot, value }));
    this.sendAccepts([kiosk], entries);
    if (this.needsPromiseFrom(kiosk)) this.sendPrepare(kiosk, this.firstSlot);
  }

  /** Resends overdue Prepares and Accepts, and schedules a Commit for the peers that have not been told the commit index. */
  tick(): void {
    const { now } = this.core;
    const resendMs = Math.max(RESEND_MS, this.election.estimateVotesMs());
    if (now - this.prepareSentAt >= resendMs) this.sendPrepares();
    // Schedule a Commit for each peer that has not yet been sent the commit index as of the previous tick. This is rarely needed under
    // load, because every Accept carries the commit index.
    for (const { peer } of this.election.allNeighbours())
      if ((this.sentCommitIndexes.get(peer.kiosk) ?? 0) < this.commitIndexAtTick) this.commitRecipients.add(peer.kiosk);
    this.commitIndexAtTick = this.core.log.commitIndex;
    for (const [slot, proposal] of this.inFlight) {
      // Back off, because the votes may be late only because the link is congested.
      if (now - proposal.sentAt < Math.max(resendMs, Math.min(RESEND_MAX_MS, proposal.sentAt - proposal.proposedAt))) continue;
      proposal.sentAt = now;
      for (const member of this.core.electorate(slot)) {
        if (!proposal.acks.has(voterKey(member))) this.sendAccepts([member.kiosk], [{ slot, value: proposal.value }]);
      }
    }
  }

  /** Whether the campaign has taken too long, and should be retried with a higher ballot. */
  get hasTimedOut(): boolean {
    return (
      !this.serving &&
      this.core.now - this.startedAt >= CAMPAIGN_TIMEOUT_MS + 4 * (this.election.estimateVotesMs() + this.core.health.diskMs)
    );
  }

  /**
   * Phase 2a: proposes queued work in the next slots, as far as the ALPHA window and the received promises allow. It runs after every step.
   */
  advance(): void {
    if (!this.core.rules.mayChoose(this.core.installing)) return;
    this.skipChosenSlots();
    this.prepareNewMembers();
    this.advanceBarrier();
    const proposals: Proposal[] = [];
    for (;;) {
      const slot = this.nextSlot;
      if (!this.core.rules.isWithinWindow(slot, this.core.applied, ALPHA)) break;
      const members = this.core.electorate(slot);
      if (!this.hasPromiseQuorum(members)) break;
      this.startServing(slot);
      const configuration = this.core.log.configurations.findForSlot(slot);
      invariant(configuration !== null, `slot ${slot} is proposed before the bootstrap`);
      if (!this.mayPropose(configuration)) break;
      const value = this.chooseValue(slot, configuration);
      if (value === null) break;
      this.propose(slot, value);
      proposals.push({ slot, value });
      this.nextSlot += 1;
      this.skipChosenSlots();
    }
    this.advanceHandOver();
    if (proposals.length > 0) this.sendToElectorates(proposals);
    this.announceCommits();
  }

  private sendToElectorates(proposals: readonly Proposal[]): void {
    const peers = new Set<KioskId>();
    for (const { slot } of proposals) for (const member of this.core.electorate(slot)) peers.add(member.kiosk);
    this.sendAccepts([...peers], proposals);
    // An Accept carries the commit index, so these peers need no Commit.
    for (const kiosk of peers) this.sentCommitIndexes.set(kiosk, this.core.log.commitIndex);
  }

  private isAnyProposed(predicate: (value: Value) => boolean): boolean {
    for (let slot = this.core.applied + 1; slot < this.nextSlot; slot += 1) {
      const value = this.core.log.get(slot)?.value;
      if (value !== undefined && predicate(value)) return true;
    }
    return false;
  }

  private advanceHandOver(): void {
    const { successor, core } = this;
    if (successor === null) return;
    if (successor.askedAt !== null) {
      if (core.now - successor.askedAt > HAND_OVER_TIMEOUT_MS + 2 * this.election.estimateRoundTrip(successor.kiosk).timeoutMs)
        this.successor = null;
      return;
    }
    if (!this.isIdle || core.log.commitIndex + 1 < this.nextSlot) return;
    successor.askedAt = core.now;
    this.sendHandOver(successor.kiosk);
  }

  private adopt(entry: Entry): void {
    if (this.core.log.isChosen(entry.slot)) return;
    const previous = this.adopted.get(entry.slot);
    if (previous === undefined || this.core.rules.shouldReplace(previous, entry)) {
      this.adopted.set(entry.slot, { ballot: entry.ballot, value: entry.value });
    }
  }

  private isOwnVoteValid(lsn: Lsn): boolean {
    return this.core.rules.mayCountOwnVote(this.core.out.isDurable(lsn));
  }

  private isPromiseUsable(promise: PromiseState): boolean {
    return this.core.rules.mayCountPromise(promise, this.core.log.commitIndex);
  }

  /** Reports whether a majority of these members has sent a usable promise; see `mayCountPromise` in `rules.ts`. */
  private hasPromiseQuorum(members: readonly Member[]): boolean {
    // A true result can be cached, because a usable promise is never discarded and the commit index only grows.
    if (this.promiseQuorumMembers === members) return true;
    const voters = new Set<VoterKey>();
    for (const promise of this.promises.values()) if (this.isPromiseUsable(promise)) voters.add(promise.voter);
    if (!this.core.rules.isQuorum(members, voters)) return false;
    this.promiseQuorumMembers = members;
    return true;
  }

  /**
   * Called for each slot once a majority has promised. It raises `lastAdoptedSlot` to the highest slot found in phase 1, so that the values
   * found there are proposed before any new command. The first call also marks this leader as serving and tells the peers.
   */
  private startServing(slot: Slot): void {
    for (const adoptedSlot of this.adopted.keys())
      if (adoptedSlot >= slot && adoptedSlot > this.lastAdoptedSlot) this.lastAdoptedSlot = adoptedSlot;
    if (this.serving) return;
    this.serving = true;
    this.election.broadcastStatus();
  }

  /** Returns the value to propose in a slot: the adopted value, a no-op to fill a gap, or new work. Returns null if there is none. */
  private chooseValue(slot: Slot, configuration: Configuration): Value | null {
    if (slot <= this.lastAdoptedSlot) return this.core.rules.valueToRepropose(this.adopted.get(slot)?.value, NO_OP);
    const newValue = this.core.leaving || this.successor !== null || this.isPipelineFull(slot) ? null : this.work.next();
    if (newValue !== null) return newValue;
    // A new configuration must come into force even if no commands arrive, so fill the log with no-ops up to and including its first slot.
    const { newest } = this.core.log.configurations;
    const isChangePending = newest !== null && newest.slot > 1 && slot <= newest.from && this.core.log.commitIndex < newest.from;
    return isChangePending && configuration.from <= slot ? NO_OP : null;
  }

  /**
   * Reports whether so many batches are in flight that new commands should wait and share a later batch. Proposing more batches would cost
   * more messages without being faster, because they would all wait for the same disks. That is no longer true if the votes are slow: a
   * command that waited for them would then need twice as long.
   */
  private isPipelineFull(slot: Slot): boolean {
    const { log, config, now } = this.core;
    return (
      slot - 1 - Math.max(log.commitIndex, this.lastAdoptedSlot) >= config.batchesInFlight && now - this.lastProposedAt < BATCH_WAIT_MS
    );
  }

  private propose(slot: Slot, value: Value): void {
    const { core, ballot } = this;
    invariant(isSameBallot(core.promised, ballot), `a leader proposes in ${ballot.round} after it promised ${core.promised.round}`);
    core.log.put(slot, ballot, value);
    const ownLsn = core.write({ t: 'accept', slot, ballot, value, chosen: core.log.commitIndex });
    this.inFlight.set(slot, { value, acks: new Set(), ownLsn, proposedAt: core.now, sentAt: core.now });
    this.lastProposedAt = core.now;
    for (const { requestId } of commandsIn(value)) core.out.markInFlight(requestId);
  }

  /** Counts a vote for a slot. The slot is chosen once a majority of its configuration has voted in this ballot. */
  private recordVote(slot: Slot, voter: VoterKey): void {
    const proposal = this.inFlight.get(slot);
    if (proposal === undefined) return;
    proposal.acks.add(voter);
    if (!this.core.rules.isQuorum(this.core.electorate(slot), proposal.acks)) return;
    this.inFlight.delete(slot);
    this.core.log.markChosen(slot);
    // Announce a slow slot to everybody at once, because the followers that accepted it may be about to consider the log stalled.
    if (this.core.now - proposal.proposedAt > RESEND_MS)
      for (const { peer } of this.election.allNeighbours()) this.commitRecipients.add(peer.kiosk);
  }

  private skipChosenSlots(): void {
    while (this.core.log.isChosen(this.nextSlot)) this.nextSlot += 1;
    for (const slot of this.inFlight.keys()) if (this.core.log.isChosen(slot)) this.inFlight.delete(slot);
    for (const slot of this.adopted.keys()) if (slot <= this.core.log.commitIndex) this.adopted.delete(slot);
  }

  /**
   * Reports whether slots of this configuration may be proposed. Before the first such slot, the leader waits until a majority of the new
   * members has journaled that all earlier slots are committed. This wait is called the barrier. Once it has been passed, the old members
   * can be switched off without losing anything.
   */
  private mayPropose(configuration: Configuration): boolean {
    if (configuration.slot === 1 || this.core.log.commitIndex >= configuration.from) return true;
    if (!isMember(configuration.members, this.core.config.self)) return false;
    return this.core.rules.mayStartConfiguration(this.core.applied >= configuration.from - 1, this.isBarrierComplete(configuration));
  }

  private isBarrierComplete(configuration: Configuration): boolean {
    return this.barrierSlot === configuration.from && this.core.rules.isQuorum(configuration.members, this.barrierAcks);
  }

  /** Whether this leader has been removed and the new members have passed the barrier, so that it can hand over leadership. */
  get isRemovalComplete(): boolean {
    const configuration = this.core.log.configurations.findForSlot(this.core.log.commitIndex + 1);
    if (configuration === null || isMember(configuration.members, this.core.config.self)) return false;
    return this.isBarrierComplete(configuration) || this.core.log.commitIndex >= configuration.from;
  }

  /**
   * Starts the barrier (see `mayPropose`) once the last slot of the old configuration is committed. The request is resent periodically to
   * the members that have not acknowledged it.
   */
  private advanceBarrier(): void {
    const { commitIndex, configurations } = this.core.log;
    const { newest } = configurations;
    if (newest === null || newest.slot === 1 || commitIndex !== newest.from - 1 || !this.serving) return;
    if (this.barrierSlot !== newest.from) {
      this.barrierSlot = newest.from;
      this.barrierAcks.clear();
      this.barrierSentAt = Number.NEGATIVE_INFINITY;
      this.barrierLsn = this.core.write({ t: 'chosen', slot: commitIndex });
      this.core.savedCommitIndex = commitIndex;
    }
    if (this.core.now - this.barrierSentAt < Math.max(RESEND_MS, this.election.estimateVotesMs())) return;
    this.barrierSentAt = this.core.now;
    for (const member of newest.members) {
      if (!this.barrierAcks.has(voterKey(member))) this.sendToMember(member, { t: 'hold', ballot: this.ballot, slot: commitIndex });
    }
  }

  /** Sends Prepare to the members of a newly committed configuration, so that their promises arrive before it comes into force. */
  private prepareNewMembers(): void {
    const newestSlot = this.core.log.configurations.newest?.slot ?? 0;
    if (newestSlot === this.preparedConfigurationSlot) return;
    this.preparedConfigurationSlot = newestSlot;
    this.sendPrepares();
  }

  private sendPrepares(): void {
    this.prepareSentAt = this.core.now;
    const recipients = new Set<KioskId>();
    for (const { members } of this.core.log.configurations.listFromSlot(this.core.log.commitIndex + 1)) {
      for (const member of members) {
        if (recipients.has(member.kiosk) || !this.needsPromiseFrom(member.kiosk)) continue;
        recipients.add(member.kiosk);
        const promise = this.promises.get(voterKey(member));
        this.sendPrepare(member.kiosk, promise === undefined || promise.isComplete ? this.firstSlot : promise.receivedBelow);
      }
    }
  }

  /**
   * Reports whether a node should be asked for a promise: it is connected, belongs to a current or upcoming configuration, and has not yet
   * sent a usable promise.
   */
  private needsPromiseFrom(kiosk: KioskId): boolean {
    const neighbour = this.election.neighbour(kiosk);
    if (neighbour === undefined) return false;
    const configurations = this.core.log.configurations.listFromSlot(this.core.log.commitIndex + 1);
    if (!configurations.some(({ members }) => isMember(members, neighbour.peer))) return false;
    const promise = this.promises.get(voterKey(neighbour.peer));
    return promise === undefined || !this.isPromiseUsable(promise);
  }

  private sendPrepare(kiosk: KioskId, from: Slot): void {
    // Send the Prepare only once this node's own promise is on disk. Otherwise the node could crash, use the same ballot again, and propose
    // two different values for one slot in that ballot.
    this.core.out.sendAfter(this.promiseLsn, kiosk, { t: 'prepare', ballot: this.ballot, from });
  }

  /** Sends the proposals to the given nodes, skipping any that are disconnected. They are split into messages of about `pageBytes`. */
  private sendAccepts(kiosks: readonly KioskId[], entries: readonly Proposal[]): void {
    if (entries.length === 0) return;
    const pages: Proposal[][] = [[]];
    let bytes = 0;
    for (const entry of entries) {
      const size = entries.length === 1 ? 0 : entryBytes(entry.value);
      if (bytes + size > this.core.config.pageBytes && bytes > 0) {
        pages.push([]);
        bytes = 0;
      }
      pages.at(-1)!.push(entry);
      bytes += size;
    }
    const messages = pages.map((page): Message => ({ t: 'accept', ballot: this.ballot, chosen: this.core.log.commitIndex, entries: page }));
    for (const kiosk of kiosks) {
      if (kiosk === this.core.config.self.kiosk || this.election.neighbour(kiosk) === undefined) continue;
      for (const message of messages) this.core.out.send(kiosk, message);
    }
  }

  /** Sends the commit index to a node, unless that node has already been sent this index. */
  sendCommitIndex(kiosk: KioskId): void {
    const { commitIndex } = this.core.log;
    if (!this.serving || (this.sentCommitIndexes.get(kiosk) ?? 0) >= commitIndex) return;
    this.sentCommitIndexes.set(kiosk, commitIndex);
    this.core.out.send(kiosk, { t: 'commit', ballot: this.ballot, chosen: commitIndex });
  }

  /**
   * Sends the new commit index at once to the nodes that need it, whether or not they are members. If `notifiesOriginOnly` is true of all
   * commands in a batch, only the nodes that submitted them are notified. The others get the commit index with the next Accept or from
   * `tick`. Sending a Commit to every node for every slot would double the traffic of a lightly loaded cluster.
   */
  private announceCommits(): void {
    const { log } = this.core;
    for (; this.lastScannedSlot < log.commitIndex; this.lastScannedSlot += 1) {
      const value = log.get(this.lastScannedSlot + 1)?.value;
      if (value === undefined || value.kind === 'no-op') continue;
      const recipients =
        value.kind === 'batch' && value.commands.every(this.core.config.notifiesOriginOnly)
          ? value.commands
          : this.election.allNeighbours().map(({ peer }) => peer);
      for (const { kiosk } of recipients) if (kiosk !== this.core.config.self.kiosk) this.commitRecipients.add(kiosk);
    }
    if (this.commitRecipients.size === 0) return;
    // A node that this leader does not reach learns the result from its relay, which may be any peer.
    const needsRelay = [...this.commitRecipients].some((kiosk) => !this.election.reaches(kiosk));
    for (const { peer } of this.election.allNeighbours())
      if (needsRelay || this.commitRecipients.has(peer.kiosk)) this.sendCommitIndex(peer.kiosk);
    this.commitRecipients.clear();
  }

  private sendToMember(member: Member, message: Message): void {
    if (this.election.findLinkedNeighbour(member) !== undefined) this.core.out.send(member.kiosk, message);
  }

  hasBallotBelow(ballot: Ballot): boolean {
    return compareBallots(this.ballot, ballot) < 0;
  }
}
