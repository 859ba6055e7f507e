import type { Ballot, KioskId, Slot } from '../../../shared/ballot';
import type { Command } from '../../../shared/commands';
import type { CommandResult } from '../../../shared/commands/results.format';
import type { FencesByKind } from '../../../shared/domain/site/fences';
import { appError, type LocalizedMessage, localized, toEnglish } from '../../../shared/i18n/messages';
import { invariant } from '../../../shared/invariant';
import { type Entry, type Envelope, type Input, type Millis, Replica, WriteQueue } from '../../paxos';
import type { AppliedEntry } from '../formats/appliedEntry';
import { mayStartEpoch } from '../formats/epochs';
import type { PersistedState } from '../formats/journal';
import { isPaxosMessage, type Message } from '../formats/messages';
import type { Snapshot } from '../formats/snapshot';
import { commandsIn, type Shop, type Value } from '../formats/values';
import { ShopState } from '../tickets';
import { applyOrExplain } from './apply';
import type { EngineConfig } from './config';
import type { Effect, EngineDeps, Event, LogInput, RequestEvent, StopReason } from './effects';
import { ProgressMonitor } from './health/progress';
import { ShopStatuses } from './health/shopStatuses';
import { Escrow } from './offline/escrow';
import { Batcher } from './proposals/batcher';
import { checkAtDoor } from './proposals/door';
import { Forwarder } from './proposals/forwarder';
import { PendingRequests } from './proposals/pendingRequests';
import { Reads } from './proposals/reads';
import { EngineReader } from './reader';
import { assessSelling, type Selling } from './selling';
import { Accusations } from './trust/accusations';
import { Fences } from './trust/fences';
import { Keys } from './trust/keys';
import { Peers } from './trust/peers';
import { Reconciler } from './trust/reconciler';
import { SplitBrainGuard } from './trust/splitBrainGuard';

/**
 * The logic of one kiosk, as a deterministic state machine with no I/O: events go in, and effects come out. For example, a client's request
 * is an event, and the response is an effect. Real kiosks and the simulator run the same engine.
 *
 * Only `step` changes it. What may be read between two steps is in `EngineReader`.
 */
export class Engine extends EngineReader {
  protected readonly requests: PendingRequests;
  private readonly reads: Reads;
  protected readonly fences: Fences;
  protected readonly guard: SplitBrainGuard;
  protected readonly escrow: Escrow;
  protected readonly peers: Peers;
  protected readonly keys: Keys;
  protected readonly statuses: ShopStatuses;
  protected readonly deps: EngineDeps;
  protected readonly accusations: Accusations;
  private readonly reconciler: Reconciler;
  protected readonly replica: Replica<Shop>;
  protected readonly writeQueue = new WriteQueue<Shop>();
  private readonly forwarder: Forwarder;
  private readonly batcher: Batcher;
  protected readonly progress: ProgressMonitor;
  private readonly inputs: LogInput[] = [];
  protected application: ShopState;
  protected selling: Selling;
  private effects: Effect[] = [];
  private started = false;
  /** Once this is set, the replica and the escrow get no more events. */
  protected stopped = false;
  /** The site's time at the last tick at which this kiosk was online and had loaded the log, or 0. */
  protected onlineAt = 0;
  /** Once this is set, all requests and reads fail at once. It implies `stopped`. */
  private halted = false;
  private wasStalled = false;
  private now: Millis = 0;
  /** The snapshot being saved. If `installs` is true, it comes from another kiosk and will replace the application's state. */
  private activeSave: { readonly snapshot: Snapshot; readonly installs: boolean } | null = null;
  private snapshotToInstall: Snapshot | null = null;
  private snapshotSlot: Slot;
  private commandsSinceSnapshot = 0;

  /** @throws AppError if the snapshot needs a newer version of the app */
  constructor(
    readonly config: EngineConfig,
    persisted: PersistedState & { readonly fences?: FencesByKind },
  ) {
    super();
    this.application = new ShopState(persisted.snapshot);
    if (this.application.commandsVersion > config.supports) throw appError('too_old', this.application.commandsVersion);
    this.snapshotSlot = persisted.snapshot?.slot ?? 0;
    const replica = new Replica<Shop>(
      {
        ...config,
        getBootstrapFields: () => this.getBootstrapFields(),
        nextProposal: () => this.batcher.nextProposal(),
        canRestore: (snapshot, from) => this.canRestore(snapshot, from),
        // Such an entry may revoke its own sender, whose message must then not be believed any further.
        pausesLearner: (value) => value.kind === 'recovery' || commandsIn(value).some(mayStartEpoch),
      },
      persisted,
      this.application.memberships,
    );
    this.replica = replica;
    const readers = { config, replica, shop: () => this.application, now: () => this.now };
    this.statuses = new ShopStatuses(readers, (slot) => this.effects.push({ type: 'read-hash', slot }));
    this.progress = new ProgressMonitor(replica, this.statuses);
    const logDeps: Omit<EngineDeps, 'forwarder'> = {
      ...readers,
      statuses: this.statuses,
      progress: this.progress,
      enqueueInput: (input) => this.enqueueInput(input),
      submit: (input) => this.stopped || this.escrow.intercept(input) || this.enqueueInput(input),
      emit: (effect) => this.effects.push(effect),
    };
    this.requests = new PendingRequests(logDeps, {
      findResult: (command) => (this.escrow.ledger.has(command.requestId) ? null : this.application.findKnownResult(command)),
      wasServedOffline: (id) => this.escrow.ledger.has(id),
    });
    this.keys = new Keys(logDeps);
    this.batcher = new Batcher({ ...logDeps, keys: this.keys, mayPropose: (kiosk) => this.peers.believes(kiosk, 'forward') }, (command) =>
      this.forwarder.onProposed(command),
    );
    this.forwarder = new Forwarder(logDeps, this.batcher, persisted.records, this.requests);
    const deps: EngineDeps = { ...logDeps, forwarder: this.forwarder };
    this.deps = deps;
    this.peers = new Peers(deps, this.keys);
    this.accusations = new Accusations(deps, this.peers);
    this.reads = new Reads(deps);
    this.fences = new Fences(deps, persisted.fences ?? {});
    this.guard = new SplitBrainGuard(deps, this.fences, this.peers, this.accusations);
    this.escrow = new Escrow(deps, persisted.ledger ?? [], this.requests, this.guard, this.fences);
    this.reconciler = new Reconciler(deps, this.keys);
    this.selling = assessSelling(this.guard, this.progress, this.escrow.offlineHandler);
  }

  /**
   * Handles events in order, and returns the effects, which the caller must execute in order.
   * @param now the current time on a monotonic clock
   * @throws InvariantError if the kiosk is in a state that should be impossible, or AppError if an entry can't be applied. The engine must
   * not be used again
   */
  step(now: Millis, ...events: readonly Event[]): readonly Effect[] {
    this.now = now;
    if (!this.started) this.guard.start();
    this.started = true;
    for (const event of events) this.handle(event);
    if (!this.stopped) this.advance(events.some(({ type }) => type === 'snapshot-saved'));
    if (!this.stopped) this.afterStep(events.some(({ type }) => type === 'tick'));
    if (this.halted) {
      this.requests.fail();
      this.reads.fail();
    }
    const { effects } = this;
    this.effects = [];
    const finished = this.peers.finishStep(effects, this.stopped);
    this.selling = assessSelling(this.guard, this.progress, this.escrow.offlineHandler);
    return finished;
  }

  /** Routes an event to its handler. Once the engine has stopped, only `request`, `read` and `halt` events are still handled. */
  private handle(event: Event): void {
    if (event.type === 'request') this.startRequest({ ...event, command: this.escrow.offlineHandler.withLedgerFields(event.command) });
    else if (event.type === 'read') this.reads.start(event);
    else if (event.type === 'halt') this.halt(event.failure);
    else if (!this.stopped && !this.escrow.intercept(event)) this.dispatch(event);
  }

  private startRequest(request: RequestEvent): void {
    const { command, handle } = request;
    const isBarredSale = command.op === 'buy' && this.guard.otherLog !== null;
    const refusal = checkAtDoor(command, this.application);
    if (refusal !== null) this.effects.push({ type: 'response', handle, outcome: refusal });
    // A repeated request must still learn what became of it.
    else if (isBarredSale && this.requests.mayRefuse(command) && !this.escrow.ledger.has(command.requestId))
      this.effects.push({ type: 'response', handle, outcome: { kind: 'faulty' } });
    else this.requests.start(request);
  }

  private dispatch(event: Exclude<Event, { type: 'request' | 'read' | 'halt' }>): void {
    switch (event.type) {
      case 'ledger-appended':
      case 'stopping':
        return;
      case 'appended':
        this.enqueueInput(this.onAppended());
        return;
      case 'history':
        this.statuses.firstSlot = event.firstSlot;
        return;
      case 'hash-read':
        this.statuses.divergence.onArchivedHash(event.slot, event.hash);
        return;
      case 'snapshot-saved':
        this.onSnapshotSaved();
        return;
      case 'replaced':
        this.fences.raise('revoked', localized('own_vote_replaced', this.config.self.node), event.by);
        return;
      case 'fences-saved':
        this.fences.onSaved(event.fences);
        this.guard.reevaluate();
        return;
      case 'connected':
        this.peers.onConnected(event.peer, event.epochs);
        this.accusations.onConnected(event.peer);
        return;
      case 'disconnected':
        this.peers.onDisconnected(event.node);
        this.accusations.onDisconnected(event.node);
        return;
      case 'greeting':
        this.guard.onGreeting(event.link, event.greeting, event.address);
        return;
      case 'message': {
        const message = this.peers.receive(event.from, event.message);
        if (message?.t === 'log-page') this.accusations.onPage(event.from.node);
        if (this.accusations.isAccused) return;
        if (message?.t === 'forward') {
          this.forwarder.onForward(event.from.node, message);
          this.enqueueInput({ type: 'activity' });
        }
        if (message === null || !isPaxosMessage(message)) return;
        this.stopIfOutdated(message);
        this.enqueueInput({ ...event, message });
        return;
      }
      case 'recover':
        this.enqueueInput({ ...event, keys: this.config.keyring.keys, replacements: this.forwarder.planRecovery() });
        return;
      case 'clock-chosen':
        this.statuses.clusterTime.onChosen(event.right);
        return;
      case 'slept':
        this.progress.onSlept();
        break;
      case 'leave':
        this.guard.onLeave();
        break;
    }
    this.enqueueInput(event);
  }

  private enqueueInput(input: LogInput): void {
    if (!this.stopped) this.inputs.push(input);
  }

  /** Steps the replica and the escrow alternately until both are idle. `checkpoint` is true if a snapshot was just saved. */
  private advance(checkpoint: boolean): void {
    this.stepLog(...this.inputs.splice(0));
    this.drain(checkpoint);
    if (!this.stopped && this.escrow.isLedgerLost) this.stop({ kind: 'amnesia', why: localized('ledger_gone') });
    if (!this.stopped && !this.peers.update()) this.stop({ kind: 'deceived' });
    if (this.stopped) return;
    // The guard has the last word before the kiosk goes offline.
    if (this.progress.isStalled && !this.wasStalled) this.guard.reevaluate();
    this.wasStalled = this.progress.isStalled;
    this.escrow.tick();
    if (this.inputs.length > 0) this.advance(false);
  }

  /** Hands the inputs to the forwarder and the replica, and then sends whatever is due to the leader, which may be this kiosk. */
  private stepLog(...inputs: readonly LogInput[]): void {
    const { forwarder } = this;
    const replicaInputs = inputs.map((input): Input<Shop> => {
      if (input.type === 'propose') this.propose(input.command);
      else if (input.type === 'withdraw') forwarder.withdraw(input.requestId);
      else return input;
      return { type: 'activity' };
    });
    for (const input of replicaInputs) this.statuses.onInput(input);
    const { divergence, clusterTime } = this.statuses;
    divergence.update((kiosk) => this.peers.isHashHeeded(kiosk));
    this.accusations.update();
    const isSuspended = divergence.disputedBy.length > 0 || this.accusations.isAccused;
    // A leader with a wrong clock would stamp batches with a time that it only knows from the others.
    const condition = { isSuspended, isReluctant: clusterTime.isLocalClockWrong };
    this.stepReplica([{ type: 'condition', ...condition }, ...replicaInputs]);
    if (forwarder.advance()) this.stepReplica([]);
    this.reads.advance();
    this.progress.update(forwarder.oldestCommand);
  }

  /** Every command of this kiosk gets to the forwarder through here, also those that it makes or changes by itself. */
  private propose(command: Command): void {
    const refusal = checkAtDoor(command, this.application);
    if (refusal === null) this.forwarder.propose(command);
    else this.effects.push({ type: 'log', line: `${command.op} ${command.requestId} is not sent: ${toEnglish(refusal.why)}` });
  }

  private stepReplica(inputs: readonly Input<Shop>[]): void {
    const { leadership } = this.replica;
    this.replica.step(this.now, ...inputs);
    if (leadership === null || leadership === this.replica.leadership) return;
    this.batcher.onLeadershipLost();
    this.forwarder.onLeadershipLost();
  }

  private getBootstrapFields() {
    const { venueSettings, events, manager, enrolments, initialMembers, bootstrapVersion = 1, supports } = this.config;
    const version = Math.min(bootstrapVersion, ...initialMembers.map((kiosk) => this.statuses.get(kiosk)?.supports ?? supports));
    return { locality: venueSettings, events: [...events], ...(manager && { manager }), enrolments, version };
  }

  /**
   * Runs the checks that follow each step, such as timing out requests.
   *
   * This must run after the replica has stepped. By then, every command that was sent is marked as in flight, so it can't be refused by
   * mistake. A command that is refused here is withdrawn from the replica in the same step, so it is never sent later.
   */
  private afterStep(isTick: boolean): void {
    const { replica, progress, guard, requests } = this;
    if (progress.isOnline) this.fences.lift();
    // If a stalled disk has stopped sales, check after every step whether it has recovered, instead of waiting for the next tick.
    if (guard.problem?.code === 'disk_silent') guard.reevaluate();
    if (requests.awaitsMembershipChange) {
      const { areMembersEffective, leader } = replica.view();
      requests.onMembershipStatus(areMembersEffective, leader);
    }
    if (isTick) {
      guard.tick();
      requests.tick({ hasProblem: guard.problem !== null, isStalled: progress.isStalled, isElecting: replica.isElecting });
      const isOnline = guard.problem === null && progress.isOnline;
      this.reads.tick(isOnline);
      if (isOnline && !this.isLogOutdated) this.onlineAt = this.siteTime;
      this.reconciler.tick();
    }
    if (this.inputs.length > 0) this.advance(false);
  }

  private halt(failure: LocalizedMessage | null): void {
    this.stopped = true;
    this.halted = true;
    this.guard.problem = failure ?? this.guard.problem;
  }

  private onAppended(): Input<Shop> {
    const { records, messages, input } = this.writeQueue.finishWrite();
    this.requests.onAppended(records);
    this.send(messages);
    return input;
  }

  private onSnapshotSaved(): void {
    const { activeSave } = this;
    invariant(activeSave !== null, 'a snapshot was saved that was never started');
    this.activeSave = null;
    const { snapshot, installs } = activeSave;
    this.snapshotSlot = Math.max(this.snapshotSlot, snapshot.slot);
    if (installs) this.enqueueInput(this.install(snapshot));
    this.enqueueInput({ type: 'snapshot', snapshot });
    this.requests.onCheckpoint();
  }

  /** Parses a snapshot from another kiosk. This must succeed before it is saved, because saving it deletes the previous one. */
  private canRestore(snapshot: Snapshot, from: KioskId): boolean {
    try {
      return this.peers.acceptsSnapshot(new ShopState(snapshot), from);
    } catch (error) {
      this.effects.push({ type: 'log', line: `another kiosk's snapshot of slot ${snapshot.slot} is ignored: ${(error as Error).message}` });
      return false;
    }
  }

  private install(snapshot: Snapshot): Input<Shop> {
    this.application = new ShopState(snapshot);
    this.commandsSinceSnapshot = 0;
    this.effects.push({ type: 'installed', snapshot });
    this.escrow.onSnapshotInstalled();
    this.requests.onSnapshotInstalled();
    this.forwarder.onSnapshotInstalled();
    return { type: 'installed', start: { slot: snapshot.slot, memberships: this.application.memberships } };
  }

  /**
   * Converts all of the replica's pending output into effects.
   * @param checkpoint true if a snapshot was just saved. The first batch then rewrites the older journal records that are still needed
   */
  private drain(checkpoint: boolean): void {
    for (let isCheckpoint = checkpoint; ; isCheckpoint = false) {
      const ready = this.replica.takeReady();
      this.stopOnFault();
      if (this.stopped) return;
      for (const { slot, value } of ready.committed) {
        this.progress.committedCount += commandsIn(value).length;
        this.forwarder.onCommitted(value);
        this.batcher.onCommitted(slot, value);
      }
      this.send(this.writeQueue.add(ready, isCheckpoint));
      // Emit the `append` effect before the effects of the committed entries, so that the driver starts the disk write first.
      this.startNextAppend();
      for (const { id, index } of ready.reads) this.reads.onReadIndex(id, index);
      for (const committed of ready.committed) if (!this.apply(committed)) return;
      this.reads.onApplied(this.application.applied);
      this.snapshotToInstall = ready.install ?? this.snapshotToInstall;
      if (ready.committed.length === 0) break;
      this.stepLog({ type: 'applied', slot: this.application.applied });
    }
    this.saveSnapshotIfDue();
  }

  /**
   * Stops this kiosk if a peer's log needs a newer version of the app. An outdated kiosk would drop the messages that it can't parse, and
   * so would never catch up.
   */
  private stopIfOutdated(message: Message): void {
    if ((message.t !== 'ping' && message.t !== 'pong') || message.shop === undefined) return;
    const { version } = message.shop;
    if (version > this.config.supports) this.stop({ kind: 'too_old', version });
  }

  private stopOnFault(): void {
    const { outvotedAt } = this.statuses.divergence;
    const { conviction } = this.accusations;
    if (outvotedAt !== null) this.stop({ kind: 'divergence', why: localized('log_outvoted', this.config.self.node, outvotedAt) });
    else if (conviction !== null) this.stop({ kind: 'amnesia', why: conviction });
  }

  private stop(why: StopReason): void {
    this.stopped = true;
    this.effects.push({ type: 'stop', why });
  }

  private startNextAppend(): void {
    const batch = this.writeQueue.startWrite();
    if (batch !== null) this.effects.push({ type: 'append', ...batch });
  }

  private send(envelopes: readonly Envelope<Shop>[]): void {
    // This also drops the votes that were waiting for the disk when the accusation came.
    if (this.accusations.isAccused) return;
    for (const { to, message } of envelopes) this.effects.push({ type: 'send', to, message: this.statuses.addTo(message, to) });
  }

  /** Applies a committed entry. If the entry needs a newer version of the app, this stops the engine and returns false instead. */
  private apply({ slot, ballot, value }: Entry<Shop>): boolean {
    const version = 'version' in value ? value.version : 0;
    if (version > this.config.supports) {
      this.stop({ kind: 'too_old', version });
      return false;
    }
    const results = applyOrExplain(this.application, slot, value);
    this.commandsSinceSnapshot += commandsIn(value).length;
    const entry = new LazyAppliedEntry(slot, ballot, value, results, this.application.lazyHash());
    this.effects.push({ type: 'applied', entry });
    for (const [index, command] of commandsIn(value).entries()) this.escrow.onApplied(command, results[index]!);
    this.requests.onEntry(entry);
    this.statuses.divergence.onApplied(slot);
    return true;
  }

  /**
   * Starts saving a snapshot if one is due and none is being saved. A snapshot from another kiosk takes priority. The previous snapshot is
   * kept until the new one is durable.
   */
  private saveSnapshotIfDue(): void {
    if (this.activeSave !== null) return;
    const { snapshotToInstall: toInstall, application, config } = this;
    this.snapshotToInstall = null;
    const isDue =
      application.applied >= this.snapshotSlot + config.snapshotIntervalSlots ||
      this.commandsSinceSnapshot >= config.snapshotIntervalCommands;
    if (toInstall === null && (!isDue || application.applied === this.snapshotSlot)) return;
    this.commandsSinceSnapshot = 0;
    const snapshot = toInstall ?? application.snapshot();
    // Another kiosk's snapshot is installed only once it is saved. Otherwise this kiosk could answer for slots that a crash takes from it.
    this.activeSave = { snapshot, installs: toInstall !== null };
    this.effects.push({ type: 'save-snapshot', snapshot });
  }
}

/** An applied entry. Its hash is computed on first use. */
class LazyAppliedEntry implements AppliedEntry {
  constructor(
    readonly slot: Slot,
    readonly ballot: Ballot,
    readonly value: Value,
    readonly results: readonly CommandResult[],
    private readonly lazyHash: () => string,
  ) {}

  get hash(): string {
    return this.lazyHash();
  }
}
