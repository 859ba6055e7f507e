import { type Ballot, isSameBallot, type NodeId, type Slot } from '../../shared/ballot';
import { invariant } from '../../shared/invariant';
import { Announcer } from './announcer';
import { Barrier } from './barrier';
import { type Configuration, isMajority, isMember, type VoterKey, voterKey } from './configurations';
import type { Core } from './core';
import { getResendMs, isOverdue, measureMajority } from './delays';
import type { Lsn, Proposal } from './io';
import { listLearners, sendVotesToLearners } from './learnerVotes';
import { entryBytes, type MessageOf } from './messages';
import { findProposalError } from './misuse';
import type { Promises } from './promises';
import { ALPHA, BATCH_SPACING_MS, BATCH_WAIT_MS, HAND_OVER_TIMEOUT_MS, type Millis, RESEND_MAX_MS, RESEND_MS, STALL_MS } from './timing';
import { type Identity, NO_OP, type Value } from './values';

/** A slot that is proposed but not yet chosen. */
interface InFlight {
  readonly slot: Slot;
  readonly value: Value;
  readonly voters: Set<VoterKey>;
  /** The members that count the votes too. */
  readonly learners: NodeId[];
  /** The journal record of the leader's own vote. */
  readonly ownLsn: Lsn;
  readonly proposedAt: Millis;
  sentAt: Millis;
}

/**
 * A candidate that a majority has promised. It needs only phase 2 for each slot (Lamport, "Paxos Made Simple", section 3), until it becomes
 * a `Follower` again. Phase 1 goes on in `promises`, for members that are added meanwhile.
 */
export class Leader {
  readonly kind = 'leader';
  readonly ballot: Ballot;
  readonly announcer: Announcer;
  /** The slot of the next proposal. */
  nextSlot: Slot;
  private readonly inFlight = new Map<Slot, InFlight>();
  private barrier: Barrier | null = null;
  private lastProposedAt: Millis = Number.NEGATIVE_INFINITY;
  /** Since when slots have been in flight without a commit, as a reading of `Health.runningMs`. */
  private stall: { readonly since: Millis; readonly commitIndex: Slot } | null = null;
  /** The target of a leadership transfer, and the time at which it was told to campaign. */
  private successor: { readonly node: NodeId; askedAt: Millis | null } | null = null;

  constructor(
    private readonly core: Core,
    readonly promises: Promises,
  ) {
    this.ballot = promises.ballot;
    this.nextSlot = core.log.commitIndex + 1;
    this.announcer = new Announcer(core, this.ballot);
  }

  /** Counts this node's own votes, and proposes in the next slots as far as it may. It runs after every step. */
  advance(): void {
    const { core } = this;
    // The leader's own vote counts only once it is on disk, like any other.
    for (const { slot, ownLsn } of this.inFlight.values()) if (core.out.isDurable(ownLsn)) this.countVote(slot, core.config.self);
    this.skipChosenSlots();
    this.promises.advance();
    this.advanceBarrier();
    const proposed: InFlight[] = [];
    while (this.mayPropose(this.nextSlot)) {
      const proposal = this.chooseValue(this.nextSlot);
      if (proposal === null) break;
      proposed.push(this.propose(this.nextSlot, proposal));
      this.nextSlot += 1;
      this.skipChosenSlots();
    }
    this.advanceHandOver();
    if (proposed.length > 0) this.sendProposals(proposed);
    this.announcer.advance();
    const { commitIndex } = core.log;
    if (this.isIdle) this.stall = null;
    else if (this.stall?.commitIndex !== commitIndex) this.stall = { since: core.health.runningMs, commitIndex };
  }

  private sendProposals(proposed: readonly InFlight[]): void {
    const { core } = this;
    const recipients = new Set(proposed.flatMap(({ slot }) => core.electorate(slot).map(({ node }) => node)));
    this.sendAccepts(recipients, proposed);
    for (const { slot, learners } of proposed) sendVotesToLearners(core, this.ballot, [slot], learners);
    for (const node of recipients) this.announcer.onAcceptSent(node);
  }

  /**
   * A slot may be proposed once its members are known and a majority of them has promised. That is why two configurations can't disagree:
   * every leader finds the same members for a slot, and counts only those.
   */
  private mayPropose(slot: Slot): boolean {
    const { core } = this;
    if (!core.isWithinWindow(slot) || !this.promises.hasMajorityOf(core.electorate(slot))) return false;
    // Agreement needs nothing more. The rest makes the first slot of a new configuration wait for its `Barrier`.
    const configuration = core.log.configurations.findForSlot(slot)!;
    if (core.log.commitIndex >= configuration.fromSlot) return true;
    return isMember(configuration.members, core.config.self) && this.hasPassedBarrier(configuration);
  }

  /** Returns what to propose in a slot, or null if there is nothing yet. What phase 1 has found comes before anything new. */
  private chooseValue(slot: Slot): Proposal | null {
    const { log, config, leaving } = this.core;
    const forcedValue = this.promises.findForcedValue(slot);
    if (forcedValue !== null) return { value: forcedValue };
    const proposal = leaving || this.successor !== null || this.isPipelineFull(slot) ? null : config.nextProposal();
    if (proposal !== null) {
      const error = this.findProposalError(proposal.value);
      invariant(error === null, `a proposal is refused: ${error}`);
      invariant(proposal.value.kind !== 'configuration' || !this.isChangePending, `slot ${slot}: one change at a time`);
      return proposal;
    }
    // A new configuration must come into force even if no commands arrive, so fill the log with no-ops up to and including its first slot.
    return slot <= log.configurations.newest!.fromSlot ? { value: NO_OP } : null;
  }

  findProposalError(value: Value): string | null {
    const { log, detector } = this.core;
    const { members } = log.configurations.newest!;
    // A member that is down may return. One whose node is linked under another incarnation has lost its disk, and will not.
    return findProposalError(value, (member) =>
      detector.neighbour(member.node) === undefined ? isMember(members, member) : detector.findLinkedNeighbour(member) !== undefined,
    );
  }

  /** Phase 2a at this node, which also votes for its own proposal. */
  private propose(slot: Slot, { value, waiting = value.kind === 'no-op' ? [] : undefined }: Proposal): InFlight {
    const { core, ballot } = this;
    invariant(isSameBallot(core.promised, ballot), `a leader proposes in ${ballot.round} after it promised ${core.promised.round}`);
    core.log.put(slot, ballot, value);
    const ownLsn = core.write({ t: 'accept', slot, ballot, value, commitIndex: core.log.commitIndex });
    const learners = waiting === undefined || value.kind === 'configuration' ? [] : listLearners(core, slot, waiting);
    if (learners.length > 0) core.lastNamedSlot = Math.max(core.lastNamedSlot, slot);
    const proposal: InFlight = { slot, value, voters: new Set(), learners, ownLsn, proposedAt: core.now, sentAt: core.now };
    this.inFlight.set(slot, proposal);
    this.lastProposedAt = core.now;
    if (waiting !== undefined) this.announcer.setWaiting(slot, waiting, learners);
    return proposal;
  }

  /** Phase 2b has arrived. A vote in another ballot does not count, because it may be for a different value. */
  onAccepted(from: Identity, message: MessageOf<'accepted'>): void {
    if (!isSameBallot(message.ballot, this.ballot)) return;
    for (const slot of message.slots) this.countVote(slot, from);
  }

  /** A slot is chosen once a majority of the members that decide it has voted. */
  private countVote(slot: Slot, voter: Identity): void {
    const proposal = this.inFlight.get(slot);
    if (proposal === undefined) return;
    proposal.voters.add(voterKey(voter));
    if (!isMajority(this.core.electorate(slot), proposal.voters)) return;
    this.inFlight.delete(slot);
    this.core.log.markChosen(slot);
    // Announce a slow slot to everybody at once, because the followers that accepted it may be about to consider the log stalled.
    if (this.core.now - proposal.proposedAt > RESEND_MS) this.announcer.notifyAll();
  }

  private skipChosenSlots(): void {
    while (this.core.log.isChosen(this.nextSlot)) this.nextSlot += 1;
    for (const slot of this.inFlight.keys()) if (this.core.log.isChosen(slot)) this.inFlight.delete(slot);
  }

  /**
   * Reports whether so many slots are in flight that new commands should wait and share a later one. More slots would cost more messages
   * without being faster, because they would all wait for the same disks. That is no longer true if the votes are slow, or have far to
   * travel: a command that waited for them would then need twice as long.
   */
  private isPipelineFull(slot: Slot): boolean {
    const { log, config, now } = this.core;
    const count = slot - 1 - Math.max(log.commitIndex, this.promises.lastForcedSlot);
    if (count < config.batchesInFlight || now - this.lastProposedAt >= BATCH_WAIT_MS) return false;
    const travelling = Math.floor(measureMajority(this.core, ({ roundTrip }) => roundTrip.baseMs) / BATCH_SPACING_MS);
    // A burst may fill only half of the window, or the next command would have to wait for a whole round trip.
    return count >= Math.min(config.batchesInFlight + travelling, ALPHA / 2);
  }

  /** Whether every proposed slot is chosen. */
  get isIdle(): boolean {
    return this.inFlight.size === 0;
  }

  /** Whether this leader's commit index covers everything that earlier leaders have committed. */
  get isUpToDate(): boolean {
    return this.core.log.commitIndex >= this.promises.lastForcedSlot && this.promises.hasMajorityOf(this.core.voters);
  }

  /** How long this leader's slots have been waiting without a commit if that is too long, and otherwise 0. */
  get overdueMs(): Millis {
    const ms = this.stall === null ? 0 : this.core.health.runningMs - this.stall.since;
    return isOverdue(this.core, ms, STALL_MS) ? ms : 0;
  }

  /** Reports whether any value that is proposed but not yet applied satisfies the predicate. */
  isAnyProposed(predicate: (value: Value) => boolean): boolean {
    for (let slot = this.core.applied + 1; slot < this.nextSlot; slot += 1) {
      const value = this.core.log.get(slot)?.value;
      if (value !== undefined && predicate(value)) return true;
    }
    return false;
  }

  /** Whether a configuration is proposed or committed, but not yet in force. No other may be proposed meanwhile. */
  get isChangePending(): boolean {
    const { log } = this.core;
    if (log.commitIndex < log.configurations.newest!.fromSlot) return true;
    // Scan all uncommitted slots, not just `inFlight`. A slot that is chosen out of order has left `inFlight`, but is not yet committed.
    return [...log.range(log.commitIndex + 1, this.nextSlot - 1)].some(({ value }) => value.kind === 'configuration');
  }

  private advanceBarrier(): void {
    const { core, ballot } = this;
    const configuration = core.log.configurations.newest!;
    if (core.log.commitIndex !== configuration.fromSlot - 1) return;
    if (this.barrier?.configuration !== configuration) this.barrier = new Barrier(core, ballot, configuration);
    this.barrier.advance();
  }

  onBarrierAck(from: Identity, message: MessageOf<'barrier-ack'>): void {
    this.barrier?.onAck(from, message);
  }

  private hasPassedBarrier(configuration: Configuration): boolean {
    return this.core.applied >= configuration.fromSlot - 1 && this.barrier?.configuration === configuration && this.barrier.isPassed;
  }

  /** Whether this leader has been removed, and the new members can do without it. */
  get isRemovalComplete(): boolean {
    const { log, isVoter } = this.core;
    const configuration = log.configurations.findForSlot(log.commitIndex + 1)!;
    return !isVoter && (log.commitIndex >= configuration.fromSlot || this.hasPassedBarrier(configuration));
  }

  /**
   * Starts a transfer of leadership: the leader takes no new commands, and tells the target to campaign once all proposed slots are
   * committed. If the target does not take over in time, the leader resumes (Ongaro, "Consensus: Bridging Theory and Practice", section
   * 3.10).
   */
  handOverTo(node: NodeId): void {
    this.successor = { node, askedAt: null };
  }

  private advanceHandOver(): void {
    const { successor, core } = this;
    if (successor === null) return;
    if (successor.askedAt !== null) {
      if (core.now - successor.askedAt > HAND_OVER_TIMEOUT_MS + 2 * this.core.detector.estimateRoundTrip(successor.node).timeoutMs)
        this.successor = null;
      return;
    }
    if (!this.isIdle || core.log.commitIndex + 1 < this.nextSlot) return;
    successor.askedAt = core.now;
    core.sendHandOver(successor.node);
  }

  /** Resends the slots in flight to a peer that has reconnected. */
  onConnected(node: NodeId): void {
    this.sendAccepts([node], [...this.inFlight.values()]);
  }

  /** Resends overdue Accepts. */
  tick(): void {
    const { now } = this.core;
    const resendMs = getResendMs(this.core);
    this.announcer.tick();
    for (const proposal of this.inFlight.values()) {
      // Back off, because the votes may be late only because the link is congested.
      if (now - proposal.sentAt < Math.max(resendMs, Math.min(RESEND_MAX_MS, proposal.sentAt - proposal.proposedAt))) continue;
      proposal.sentAt = now;
      const silentMembers = this.core.electorate(proposal.slot).filter((member) => !proposal.voters.has(voterKey(member)));
      for (const { node } of silentMembers) this.sendAccepts([node], [proposal]);
    }
  }

  /** Sends the proposals to those of the nodes that are connected, in messages of about `pageBytes`. Those in one have the same learners. */
  private sendAccepts(nodes: Iterable<NodeId>, proposals: readonly InFlight[]): void {
    if (proposals.length === 0) return;
    const { log, config, out } = this.core;
    const messages: MessageOf<'accept'>[] = [];
    let bytes = 0;
    for (const { slot, value, learners } of proposals) {
      const size = proposals.length === 1 ? 0 : entryBytes(value);
      const last = messages.at(-1);
      if (last === undefined || bytes + size > config.pageBytes || (last.learners ?? []).join() !== learners.join()) {
        messages.push({
          t: 'accept',
          ballot: this.ballot,
          commitIndex: log.commitIndex,
          entries: [],
          ...(learners.length > 0 && { learners }),
        });
        bytes = 0;
      }
      messages.at(-1)!.entries.push({ slot, value });
      bytes += size;
    }
    for (const node of nodes) if (this.core.detector.neighbour(node) !== undefined) for (const message of messages) out.send(node, message);
  }
}
