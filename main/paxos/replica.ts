import { type Ballot, compareBallots, isSameBallot, type KioskId, type Slot, ZERO_BALLOT } from '../../shared/ballot';
import { invariant } from '../../shared/invariant';
import { Acceptor } from './acceptor';
import { Bootstrapper } from './bootstrap';
import { CatchUp } from './catchUp';
import { type ReplicaConfig, withDefaults } from './config';
import { isMember, type MembershipEntry } from './configurations';
import { Core } from './core';
import { DivergenceCheck } from './divergence';
import { Election } from './election';
import type { Input, LogStart, Peer, Ready } from './io';
import type { JournalRecord, ObservedVote, PersistedState } from './journal';
import { Leadership } from './leadership';
import type { Message, MessageOf, PeerStatus } from './messages';
import { ProgressMonitor } from './progress';
import { forceRecovery, recordUnacknowledged } from './recovery';
import { replayJournal } from './replay';
import type { RoundTripEstimate } from './roundTrip';
import { Routing, WorkQueue } from './routing';
import { RULES, type Rules } from './rules';
import { SnapshotExchange } from './snapshots';
import { type Millis, SAVE_VOTES_INTERVAL_MS } from './timing';
import { type App, commandsIn, type Entry, type Identity, type RequestId, type Snapshot } from './values';
import { buildView, type ReplicaView } from './view';

/** The maximum number of entries per `takeReady` call, so that replaying a long log does not block other work. */
const ENTRIES_PER_READY_MAX = 1_000;

/**
 * One node of a Multi-Paxos cluster: an acceptor, a learner and, while it leads, a proposer.
 *
 * Like RawNode in etcd/raft, it is a deterministic state machine that does no I/O. The driver passes every event to `step`, and then calls
 * `takeReady` and does what the result says, until nothing is left to do. `counter.test.ts` has a complete driver.
 *
 * Only this class is generic over the application's types; its components use the base type `App`. The casts between the two are sound,
 * because the components only return values that the application passed in.
 */
export class Replica<A extends App = App> {
  private readonly core: Core;
  private readonly election: Election;
  private readonly acceptor: Acceptor;
  private readonly catchUp: CatchUp;
  private readonly bootstrapper: Bootstrapper;
  private readonly workQueue: WorkQueue;
  private readonly progress: ProgressMonitor;
  private readonly routing: Routing;
  private readonly divergence: DivergenceCheck;
  private readonly snapshots: SnapshotExchange;
  private leadership: Leadership | null = null;
  /** The peers that have connected since this run started. */
  private readonly seenPeers = new Set<KioskId>();
  /** The last slot that `takeReady` has returned. */
  private lastTakenSlot: Slot = 0;
  private wasContent = false;
  private votesSavedAt: Millis = Number.NEGATIVE_INFINITY;

  /**
   * Restores a replica from what is on disk, or creates an empty one. After a restore, `takeReady` returns all committed entries above the
   * snapshot again, so that the application can replay them.
   * @param memberships the membership entries that the application kept in the snapshot
   * @param rules replaced only by tests, to show that a broken rule is caught
   * @throws InvariantError if the journal contradicts itself
   */
  constructor(
    config: ReplicaConfig<A>,
    { snapshot, promised, records }: PersistedState<A> = { snapshot: null, promised: ZERO_BALLOT, records: [] },
    memberships: readonly MembershipEntry[] = [],
    rules: Rules = RULES,
  ) {
    const start = snapshot === null ? null : { slot: snapshot.slot, memberships };
    this.core = new Core(
      withDefaults(config as unknown as ReplicaConfig),
      rules,
      replayJournal(records as readonly JournalRecord[], start, promised),
    );
    this.lastTakenSlot = this.core.log.base;
    this.election = new Election(this.core, () => ({
      claims: this.leadership !== null,
      serves: this.leadership?.isServing === true && !this.core.leaving,
      overdueMs: this.progress.measureLeaderStall(this.leadership?.waitMs ?? 0),
    }));
    this.progress = new ProgressMonitor(this.core, this.election);
    this.acceptor = new Acceptor(this.core);
    this.snapshots = new SnapshotExchange(this.core, this.election);
    if (snapshot !== null) this.snapshots.offer(snapshot);
    this.catchUp = new CatchUp(this.core, this.election, this.snapshots);
    this.bootstrapper = new Bootstrapper(this.core, this.election);
    this.workQueue = new WorkQueue(this.core, this.election);
    this.routing = new Routing(this.core, this.election, this.catchUp, this.workQueue, this.progress);
    this.divergence = new DivergenceCheck(this.core, this.election);
  }

  /**
   * Processes the inputs in order. Passing several at once lets their commands share a batch.
   * @param now the time of a monotonic clock; it must not decrease from one call to the next
   * @throws InvariantError if an invariant is violated. The replica must not be used again, and the node has to stop.
   */
  step(now: Millis, ...inputs: readonly Input<A>[]): void {
    invariant(now >= this.core.now, `time went back from ${this.core.now} to ${now}`);
    this.core.now = now;
    const { health, out } = this.core;
    health.onStep(
      now,
      this.tickMs,
      inputs.some(({ type }) => type === 'tick'),
    );
    for (const input of inputs) this.handle(input as Input);
    this.advance();
    this.progress.update(this.canPropose, this.routing.oldestCommand);
    if (!out.isDurable(out.lastLsn)) health.onWriteStarted();
  }

  /** Returns the work that has accumulated since the last call. Call it again if it returned committed entries, as there may be more. */
  takeReady(): Ready<A> {
    const committed: Entry[] = [];
    while (this.lastTakenSlot < this.core.log.commitIndex && committed.length < ENTRIES_PER_READY_MAX) {
      this.lastTakenSlot += 1;
      const stored = this.core.log.get(this.lastTakenSlot);
      invariant(stored !== undefined, `chosen slot ${this.lastTakenSlot} is not held`);
      committed.push({ slot: this.lastTakenSlot, ballot: stored.ballot, value: stored.value });
      for (const command of commandsIn(stored.value)) {
        this.progress.committedCount += 1;
        this.routing.onCommitted(command.requestId);
        this.workQueue.onCommitted(command, this.lastTakenSlot);
        // Stop resending the request that this command cancels. That request's outcome is final, even if the cancellation failed.
        const cancelledId = this.core.config.findCancelledRequest(command);
        if (cancelledId !== null) this.routing.onCommitted(cancelledId);
      }
    }
    return this.core.out.take(committed) as Ready<A>;
  }

  /** Returns a local client's command if it is still pending (that is, it may yet take effect), or null otherwise. */
  findPending(id: RequestId): A['command'] | null {
    return this.core.pending.get(id) ?? null;
  }

  /** Reports whether this command is still being resent to the leader. */
  isPending(id: RequestId): boolean {
    return this.routing.isPending(id);
  }

  /** The interval at which the replica needs `tick` inputs. It is longer while the cluster is idle. */
  get tickMs(): Millis {
    return this.election.tickMs;
  }

  estimateRoundTrip(kiosk: KioskId): RoundTripEstimate {
    return this.election.estimateRoundTrip(kiosk);
  }

  /** Reports whether a connected peer has stopped responding. The transport may then try to replace the connection. */
  isSilent(kiosk: KioskId): boolean {
    return this.election.isSilent(kiosk);
  }

  /** The time that the members agree on, in milliseconds since 1970; see `clusterTime.ts`. */
  get clusterTime(): number {
    return this.election.clusterTime.now;
  }

  /** Whether this node has caught up and has a route to a serving leader. The log may be stalled all the same. */
  get canPropose(): boolean {
    return this.isReady && this.routing.reachesLeader;
  }

  /** Whether a command that is proposed now can't be expected to commit in time, for whatever reason; see `ProgressMonitor`. */
  get isStalled(): boolean {
    return this.progress.isStalled;
  }

  /** Whether this node has a route to a leader, and the log is not stalled. */
  get isOnline(): boolean {
    return !this.isStalled && this.canPropose;
  }

  /** Whether an election is expected to succeed soon: this node reaches no leader, but it does reach a majority. */
  get isElecting(): boolean {
    return this.isReady && !this.routing.reachesLeader && this.election.reachesMajority();
  }

  /** Whether the members that this node knows can't help it: it reaches no leader, and can't expect them to elect one. */
  get isCutOff(): boolean {
    return !this.routing.reachesLeader && (this.isStalled || !this.election.reachesMajority());
  }

  get highestRound(): number {
    return this.core.highestRound;
  }

  /** Reports whether any incarnation of a node decides an uncommitted slot, or has yet to see its removal take effect. */
  isMember(kiosk: KioskId): boolean {
    const { configurations, commitIndex } = this.core.log;
    if (commitIndex === 0) return this.core.config.initialMembers.includes(kiosk);
    const includes = (member: Identity) => member.kiosk === kiosk;
    return configurations.newest!.members.some(includes) || configurations.findForSlot(commitIndex)!.members.some(includes);
  }

  /** Returns the uncommitted commands that would add or readmit a node: this node's own and, at the leader, everybody's. */
  listAdditions(kiosk: KioskId): readonly A['command'][] {
    return this.routing.listAdditions(kiosk);
  }

  /** Whether this node has accepted an entry that a node proposed for a slot after its own removal. No correct node does that. */
  get holdsProposalOfRemovedNode(): boolean {
    const { log } = this.core;
    return [...log.range(log.commitIndex + 1, log.last)].some(
      ({ slot, ballot }) => slot >= (log.configurations.findRemovalSlot(ballot.kiosk) ?? Number.POSITIVE_INFINITY),
    );
  }

  private get isReady(): boolean {
    return this.core.isBootstrapped && !this.core.isSuspended && this.catchUp.lag === 0;
  }

  view(now: Millis): ReplicaView<A> {
    const { core, election, bootstrapper, catchUp, leadership, canPropose, isStalled } = this;
    return buildView({ core, election, bootstrapper, catchUp, leadership }, { canPropose, isStalled }, now) as ReplicaView<A>;
  }

  private handle(input: Input): void {
    if (isActivity(input)) this.election.onActivity();
    switch (input.type) {
      case 'tick':
        this.tick();
        return;
      case 'activity':
        return;
      case 'message':
        this.onMessage(input.from, input.message);
        return;
      case 'connected':
        this.onConnected(input.peer);
        return;
      case 'disconnected':
        this.onDisconnected(input.kiosk);
        return;
      case 'propose':
        this.routing.propose(input.command);
        return;
      case 'withdraw':
        this.routing.withdraw(input.requestId);
        return;
      case 'read':
        this.routing.read(input.id);
        return;
      case 'withdraw-read':
        this.routing.withdrawRead(input.id);
        return;
      case 'durable':
        this.core.out.setDurable(input.lsn);
        this.core.health.onWriteEnded();
        return;
      case 'applied':
        this.onApplied(input.slot, input.hash);
        return;
      case 'snapshot':
        this.onSnapshot(input.snapshot);
        return;
      case 'installed':
        this.onSnapshotInstalled(input.start);
        return;
      case 'save-commit-index':
        if (input.slot > this.core.commitIndexInLastVote) this.acceptor.saveCommitIndex(input.slot);
        return;
      case 'history':
        this.core.firstSlot = input.firstSlot;
        return;
      case 'recover': {
        const { type: _, ...details } = input;
        this.stepDown();
        forceRecovery(this.core, details);
        return;
      }
      case 'slept':
        this.election.resetReachability();
        this.election.clusterTime.onSlept();
        return;
      case 'suspend':
        this.core.suspendedByApp = input.on;
        return;
      case 'leave':
        this.core.leaving = true;
        return;
    }
  }

  private onMessage(from: Identity, message: Message): void {
    // Ignore late messages from a closed link or from an earlier incarnation.
    if (this.election.findLinkedNeighbour(from) === undefined) return;
    if (this.core.isSuspended && message.t !== 'ping' && message.t !== 'pong') return;
    switch (message.t) {
      case 'ping':
        this.election.onPing(from, message.round, message.status);
        if (message.status !== undefined) this.onStatus(from, message.status);
        return;
      case 'pong':
        if (this.election.onPong(from, message.round, message.status)) this.onStatus(from, message.status);
        return;
      case 'prepare':
        this.onPrepare(from, message);
        return;
      case 'promise':
        this.onPromise(from, message);
        return;
      case 'accept':
        this.onAccept(from, message);
        return;
      case 'accepted':
        this.core.observedVotes.observe(from, message.ballot, Math.max(...message.slots));
        this.leadership?.onAccepted(from, message);
        return;
      case 'reject':
        this.core.observeBallot(message.promised);
        this.onHigherPromise(from, message.promised);
        return;
      case 'commit':
        this.onCommit(from, message.ballot, message.chosen);
        return;
      case 'hold':
        if (this.core.isBootstrapped) this.acceptor.onBarrier(from, message);
        return;
      case 'held':
        this.leadership?.onBarrierAck(from, message);
        return;
      case 'log-request':
        // Send log pages to a non-member only while this node has a leader. A node without a leader may hold an obsolete log from before a
        // forced recovery, and must not spread it. Members are always served, because they may need to catch up in order to elect a leader.
        if (this.canPropose || this.isVotingMember(from)) this.catchUp.onRequest(from, message);
        return;
      case 'log-page':
        // A leader must step down when it learns of a value that was chosen in a higher ballot, because it may have proposed a different
        // value for the same slot. If it stayed leader and announced its new commit index, the followers that accepted its proposal would
        // commit the wrong value.
        if (this.leadership?.isServing && message.entries.some(({ ballot }) => this.leadership?.hasBallotBelow(ballot))) this.stepDown();
        this.onPage(from, message);
        return;
      case 'snapshot-request':
        this.snapshots.onRequest(from, message);
        return;
      case 'snapshot-page':
        this.snapshots.onPage(from, message);
        // Step down for a snapshot too, because its slots may have been chosen in a higher ballot, or may affect the peers.
        if (this.core.installing) this.stepDown();
        return;
      case 'forward':
        this.routing.onForward(from, message);
        return;
      case 'read':
        this.routing.onRead(from, message);
        return;
      case 'read-index':
        this.routing.onReadIndex(message.id, message.index);
        return;
      case 'sign':
        this.bootstrapper.onSign(from, message.founding);
        return;
      case 'hand-over':
        this.onCommit(from, message.ballot, message.chosen);
        if (isSameBallot(message.ballot, this.core.promised) && this.mayLead() && this.election.reachesMajority()) this.campaign();
        return;
    }
  }

  /**
   * Makes all progress that is possible after a step: bootstraps, steps down, campaigns, proposes, forwards commands and confirms reads.
   */
  private advance(): void {
    this.bootstrapper.advance();
    this.leadership?.onDurable();
    if (this.leadership !== null && !this.shouldKeepLeading()) {
      if (this.leadership.hasTimedOut) this.election.onCampaignFailed();
      this.stepDown();
    }
    if (this.leadership === null && this.election.shouldCampaign()) this.campaign();
    this.leadership?.advance();
    this.catchUp.relayCommits();
    this.routing.advance();
    // Routing may just have queued local commands. Propose them in this step rather than the next.
    if (this.workQueue.hasWork) this.leadership?.advance();
    for (const { id, from, index } of this.workQueue.takeConfirmedReads()) {
      if (from === this.core.config.self.kiosk) this.routing.onReadIndex(id, index);
      else {
        this.leadership?.sendCommitIndex(from);
        this.core.out.send(from, { t: 'read-index', id, index });
      }
    }
    const verdict = this.divergence.evaluate();
    if (verdict?.kind === 'wrong') this.core.out.reportDivergence(verdict.own);
    this.core.disputedBy = verdict?.kind === 'disputed' ? verdict.by : [];
    if (this.core.isSuspended) this.stepDown();
    const { isContent } = this.election;
    // Tell the peers at once that this node has lost its leader. They won't campaign as long as this node reports a healthy leader.
    if (this.wasContent && !isContent) this.election.broadcastStatus();
    this.wasContent = isContent;
  }

  private tick(): void {
    this.core.out.writeDeferred();
    if (this.core.health.isProbeDue(this.election.isIdle)) this.core.write({ t: 'chosen', slot: this.core.savedCommitIndex });
    this.election.tick();
    this.leadership?.tick();
    this.catchUp.tick();
    this.snapshots.tick();
    if (this.core.now - this.votesSavedAt < SAVE_VOTES_INTERVAL_MS) return;
    this.votesSavedAt = this.core.now;
    for (const record of this.core.observedVotes.takeUnsaved()) this.core.write(record);
  }

  private onStatus(from: Identity, status: PeerStatus): void {
    this.divergence.onStatus(from, status);
    this.onHigherPromise(from, status.promised);
    if (status.claims && status.promised.kiosk === from.kiosk) this.onCommit(from, status.promised, status.chosen);
  }

  private onDisconnected(kiosk: KioskId): void {
    const neighbour = this.election.neighbour(kiosk);
    if (neighbour !== undefined) this.divergence.onDisconnected(neighbour.peer);
    this.election.onDisconnected(kiosk);
    this.leadership?.onDisconnected(kiosk);
    this.catchUp.onDisconnected(kiosk);
    this.snapshots.onDisconnected(kiosk);
  }

  private onApplied(slot: Slot, hash: string | undefined): void {
    invariant(
      slot >= this.core.applied && slot <= this.core.log.commitIndex,
      `applied ${slot} is not between ${this.core.applied} and chosen ${this.core.log.commitIndex}`,
    );
    this.core.applied = slot;
    if (hash !== undefined) this.divergence.onApplied(slot, hash);
  }

  /** A leader or candidate that learns of a change among the peers starts again, because it may hold a promise of one that is now barred. */
  private onPage(from: Identity, message: MessageOf<'log-page'>): void {
    const { core } = this;
    const previousCommitIndex = core.log.commitIndex;
    this.catchUp.onPage(from, message);
    if (core.log.commitIndex > previousCommitIndex && core.affectsPeers(core.log.commitIndex)) this.stepDown();
  }

  private onPrepare(from: Identity, message: MessageOf<'prepare'>): void {
    this.core.observedVotes.observe(from, message.ballot, 0);
    // A node does not vote until it knows which cluster it belongs to.
    if (!this.core.isBootstrapped) return;
    if (this.leadership?.hasBallotBelow(message.ballot)) this.stepDown();
    if (this.acceptor.onPrepare(from, message)) this.election.onClaim(from, message.t);
  }

  private onPromise(from: Identity, message: MessageOf<'promise'>): void {
    this.core.observedVotes.observe(from, message.ballot, 0);
    this.leadership?.onPromise(from, message);
    if (message.chosen > this.core.log.commitIndex) this.catchUp.requestPage(from.kiosk);
  }

  private onAccept(from: Identity, message: MessageOf<'accept'>): void {
    if (!this.core.isBootstrapped) {
      this.catchUp.requestPage(from.kiosk);
      return;
    }
    if (this.leadership?.hasBallotBelow(message.ballot)) this.stepDown();
    if (!this.acceptor.onAccept(from, message)) return;
    this.election.onClaim(from, message.t);
    this.onCommit(from, message.ballot, message.chosen);
  }

  /**
   * Handles a commit index announced by the leader of `ballot`. This node commits its own entries up to `commitIndex`, but stops at the
   * first entry that is missing or was accepted in another ballot, because a different value may have been chosen in that slot. It requests
   * the remaining entries from the sender.
   */
  private onCommit(from: Identity, ballot: Ballot, commitIndex: Slot): void {
    const { log, rules, installing } = this.core;
    if (installing) return;
    while (log.commitIndex < commitIndex) {
      const next = log.get(log.commitIndex + 1);
      if (next === undefined || !rules.mayCommit(next.ballot, ballot)) break;
      log.markChosen(log.commitIndex + 1);
      if (this.core.affectsPeers(log.commitIndex)) break;
    }
    if (log.commitIndex < commitIndex) this.catchUp.requestPage(from.kiosk);
  }

  /** Steps down if a member has promised a higher ballot. A non-member, such as a removed node, cannot depose the leader. */
  private onHigherPromise(from: Identity, promised: Ballot): void {
    if (this.leadership?.hasBallotBelow(promised) === true && this.isVotingMember(from)) this.stepDown();
  }

  /** Reports whether the sender belongs to any configuration that governs an uncommitted slot. */
  private isVotingMember(from: Identity): boolean {
    const configurations = this.core.log.configurations.listFromSlot(this.core.log.commitIndex + 1);
    return configurations.some(({ members }) => isMember(members, from));
  }

  private mayLead(): boolean {
    return this.core.isBootstrapped && this.core.isVoter && !this.core.leaving && this.leadership === null;
  }

  /**
   * Reports whether this node should remain leader or candidate. If it is stepping down voluntarily, this method also tells a successor to
   * campaign.
   */
  private shouldKeepLeading(): boolean {
    const { core, leadership } = this;
    if (leadership === null) return false;
    // A leader that has lost its majority steps down, as with CheckQuorum in etcd/raft. So does a candidate that has timed out.
    if (!this.election.reachesMajority() || leadership.hasTimedOut) return false;
    // An unfit leader does not wait for its slots, because it may be the reason why they are not chosen. Its successor finishes them.
    if (this.election.isLeaderUnfit || leadership.isRemovalComplete || (core.leaving && leadership.isIdle)) {
      const successor = this.election.findSuccessor();
      if (successor !== undefined) leadership.sendHandOver(successor.peer.kiosk);
      return false;
    }
    return true;
  }

  private onConnected(peer: Peer): void {
    const { core, election } = this;
    const { observedVote } = peer;
    // Check that this node has not forgotten a vote that the peer remembers. A peer that connects for the first time since startup can only
    // have seen votes from before the restart. In that case, compare with what was on disk at startup, because newer votes could hide a
    // loss.
    const stored = this.seenPeers.has(peer.kiosk)
      ? { ballot: core.promised, slot: Math.max(core.startupState.slot, core.lastVotedSlot) }
      : core.startupState;
    this.seenPeers.add(peer.kiosk);
    if (observedVote !== null && (compareBallots(observedVote.ballot, stored.ballot) > 0 || observedVote.slot > stored.slot)) {
      core.out.reportAmnesia({ peer: peer.kiosk, observed: observedVote, stored });
      return;
    }
    election.onConnected(peer);
    this.bootstrapper.onConnected(peer.kiosk);
    this.leadership?.onConnected(peer.kiosk);
  }

  /** Compacts the log, and rewrites the journal records that are still needed, so that the driver can delete the old ones. */
  private onSnapshot(snapshot: Snapshot): void {
    const { core } = this;
    this.snapshots.offer(snapshot);
    core.log.compact(Math.max(core.log.base, snapshot.slot - core.config.keptSlots));
    for (const [id, command] of core.pending) {
      if (core.isSettled(command)) core.pending.delete(id);
      else core.write({ t: 'pending', command });
    }
    if (core.targetLogId.generation > core.log.configurations.generation) core.write({ t: 'follow', ...core.targetLogId });
    for (const vote of core.observedVotes.all()) core.write({ t: 'peer', ...vote });
  }

  private onSnapshotInstalled(start: LogStart): void {
    const { core } = this;
    core.log.install(start);
    core.applied = start.slot;
    core.savedCommitIndex = Math.max(core.savedCommitIndex, start.slot);
    core.installing = false;
    this.lastTakenSlot = start.slot;
    for (const [id, command] of core.pending) if (core.isSettled(command)) this.routing.onCommitted(id);
  }

  /**
   * Returns the first slot in which a removed node or incarnation is no longer a member, or null if it has not been removed. The result
   * stays null until that slot is committed, because the node's vote may still be needed.
   */
  findRemovalSlot(identity: Identity): Slot | null {
    const { configurations, commitIndex } = this.core.log;
    const from = configurations.removedFrom(identity) ?? configurations.findRemovalSlot(identity.kiosk);
    return from !== null && commitIndex >= from ? from : null;
  }

  /**
   * Returns the votes that this node has seen from each incarnation of a peer. The transport sends them to that peer when it connects, and
   * the peer's replica receives them as `Peer.observedVote`.
   */
  observedVotes(kiosk: KioskId): readonly ObservedVote[] {
    return this.core.observedVotes.forKiosk(kiosk);
  }

  private campaign(): void {
    const ballot = this.core.nextBallot();
    this.leadership = new Leadership(this.core, this.election, this.workQueue, ballot);
    this.workQueue.setLeadership(this.leadership);
    this.election.onCampaignStarted();
  }

  private stepDown(): void {
    if (this.leadership === null) return;
    recordUnacknowledged(this.core);
    this.leadership = null;
    this.workQueue.setLeadership(null);
    this.election.broadcastStatus();
  }
}

/** Reports whether an input counts as activity, which resets the cluster's idle timer. Ticks, heartbeats and housekeeping do not count. */
function isActivity(input: Input): boolean {
  const { type } = input;
  if (type === 'message') return input.message.t !== 'ping' && input.message.t !== 'pong' && input.message.t !== 'commit';
  return type !== 'tick' && type !== 'durable' && type !== 'applied' && type !== 'history' && type !== 'snapshot';
}
