import type { CommandResult } from '../../shared/api/responses';
import type { SaleView } from '../../shared/api/service';
import type { Ballot, KioskId, Slot } from '../../shared/ballot';
import type { Command } from '../../shared/commands';
import type { RequestId } from '../../shared/commands/fields';
import { appError, localized } from '../../shared/i18n/messages';
import { invariant } from '../../shared/invariant';
import type { AppliedEntry } from '../log/appliedEntry';
import type { PersistedState } from '../log/journal';
import type { Message } from '../log/messages';
import type { Snapshot } from '../log/snapshot';
import { commandsIn, type Shop, type Value } from '../log/values';
import { type Entry, type Envelope, HASH_INTERVAL, type Identity, type Input, type Lsn, type Millis, type Ready, Replica } from '../paxos';
import type { Tickets } from '../tickets';
import { isAutomatic } from './borrower';
import { bootstrapWith, COMMAND_TRAITS, describeReplica, type EngineView } from './consensus';
import type { Effect, EngineConfig, Event } from './effects';
import { Escrow } from './escrow';
import { ENGINE_RULES, type EngineRules } from './rules';

/** Records that are appended together. */
interface Group {
  readonly writes: Lsn[];
  readonly records: Extract<Effect, { type: 'append' }>['records'][number][];
  /** They repeat what is still needed of the journal that the newest snapshot replaces. */
  readonly checkpoint: boolean;
}

/**
 * One kiosk without disk, network and clock: events go in, effects come out. A message that depends on a record leaves only once
 * that record is durable. One append runs at a time; records that arrive meanwhile share the next one. Real kiosks and the
 * simulator run this same engine.
 */
export class Engine {
  readonly escrow: Escrow;
  private readonly replica: Replica<Shop>;
  /** Inputs that the escrow has for the replica. */
  private readonly inputs: Input<Shop>[] = [];
  private application: Tickets;
  private effects: Effect[] = [];
  private stopped = false;
  private now: Millis = 0;
  /** The append in progress, and those that wait for it. */
  private appending: Group | null = null;
  private waiting: Group[] = [];
  /** Messages that wait for the disk. */
  private held: Envelope<Shop>[] = [];
  private durable: Lsn = 0;
  /** The snapshot being saved. `installs`: it comes from another kiosk and will replace the application. */
  private saving: { readonly snapshot: Snapshot; readonly installs: boolean } | null = null;
  private toInstall: Snapshot | null = null;
  private snapshotSlot: Slot;
  private commandsSinceSnapshot = 0;
  private reads: { readonly id: RequestId; readonly index: Slot }[] = [];

  constructor(
    private readonly config: EngineConfig,
    persisted: PersistedState,
    private readonly rules: EngineRules = ENGINE_RULES,
  ) {
    this.application = config.application(persisted.snapshot);
    if (this.application.commandsVersion > config.supports) throw appError('too_old', this.application.commandsVersion);
    this.snapshotSlot = persisted.snapshot?.slot ?? 0;
    this.replica = new Replica<Shop>(
      {
        ...config,
        ...COMMAND_TRAITS,
        completeBootstrap: bootstrapWith(config.events, config.locality),
        vetoRemoval: ({ change, without = [] }) =>
          this.application.reserves.open.some(({ id, kiosk }) => kiosk === change.kiosk && !without.includes(id)) ? 'lent' : null,
        hasResult: (command) => isAutomatic(command) || this.application.answer(command) !== null,
        logVersion: () => this.application.commandsVersion,
        deadline: () => this.application.deadline,
      },
      persisted,
      this.application.memberships,
      rules,
    );
    this.escrow = new Escrow(
      {
        config,
        rules,
        replica: this.replica,
        tickets: () => this.application,
        now: () => this.now,
        tell: (input) => this.inputs.push(input),
        emit: (effect) => this.effects.push(effect),
      },
      persisted.ledger ?? [],
    );
  }

  /** The application. Installing a snapshot replaces this object. */
  get tickets(): Tickets {
    return this.application;
  }

  /** Handles events in order; time never goes back. The caller carries out the effects in order. */
  step(now: Millis, ...events: readonly Event[]): readonly Effect[] {
    if (this.stopped) return [];
    this.now = now;
    for (const event of events) if (event.type === 'message') this.compareVersions(event.message);
    if (!this.stopped) {
      const saved = events.some(({ type }) => type === 'saved');
      this.replica.step(now, ...events.flatMap((event) => this.toInputs(event)));
      this.drain(saved);
      this.tickEscrow();
    }
    const { effects } = this;
    this.effects = [];
    return effects;
  }

  /** A sale in this kiosk's ledger or in the log; null for none. */
  sale(id: string): SaleView | null {
    return this.escrow.ledger.view(id) ?? this.application.sale(id);
  }

  /** The secret in the codes of such a sale's tickets; null if there is no such sale. */
  saleSecret(id: string): number | null {
    return this.escrow.ledger.unreportedSale(id)?.secret ?? this.application.saleSecret(id);
  }

  /** The log's answer to a command, if it is certain. Null if the command has to be proposed, also when the ledger will answer it. */
  answer(command: Command): CommandResult | null {
    return this.escrow.ledger.answer(command) === null ? this.application.answer(command) : null;
  }

  /** An unanswered command of this kiosk's clients that has left the kiosk, or null. */
  pending(id: RequestId): Command | null {
    return this.replica.pending(id);
  }

  /** The time that the site agrees on, in ms since 1970. */
  get siteTime(): number {
    return this.replica.clusterTime;
  }

  /** Commands of this kiosk reach a serving leader. The view says so too, but this is cheap. */
  get selling(): boolean {
    return this.replica.canPropose;
  }

  get electing(): boolean {
    return this.replica.electing;
  }

  /** Time until the next tick; longer while nobody uses the site. */
  get tickMs(): Millis {
    return this.replica.tickMs;
  }

  /** The time in which a peer almost always answers a small message; 0 if unknown. */
  responseMs(kiosk: KioskId): Millis {
    return this.replica.responseMs(kiosk);
  }

  view(now: Millis): EngineView {
    const view = describeReplica(this.replica.view(now));
    return { ...view, pending: this.escrow.pending(view.pending) };
  }

  /** The votes that this kiosk heard from a peer. The handshake tells them to the peer, whose disk may have lost them. */
  remembers(kiosk: KioskId): ReturnType<Replica['observedVotes']> {
    return this.replica.observedVotes(kiosk);
  }

  /** The slot from which a kiosk is excluded from the site; null if it is not. */
  fencedFrom(identity: Identity): Slot | null {
    return this.replica.fencedFrom(identity);
  }

  private toInputs(event: Event): readonly Input<Shop>[] {
    if (this.escrow.intercepts(event)) return [];
    switch (event.type) {
      case 'recorded':
        return [];
      case 'appended':
        return [this.appended()];
      case 'saved':
        return this.saved();
      case 'message': {
        const { type, from, message } = event;
        const isForPaxos = message.t !== 'history-request' && message.t !== 'history-page' && message.t !== 'printer';
        return isForPaxos ? [{ type, from, message }] : [];
      }
      default:
        return [event];
    }
  }

  /** Lets the escrow and the replica take turns until neither has anything left to do. */
  private tickEscrow(): void {
    if (!this.stopped && this.escrow.lostLedger) this.stop({ kind: 'forgot', why: localized('ledger_gone') });
    if (this.stopped) return;
    this.escrow.tick();
    if (this.inputs.length === 0) return;
    this.replica.step(this.now, ...this.inputs.splice(0));
    this.drain(false);
    this.tickEscrow();
  }

  private appended(): Input<Shop> {
    const { appending } = this;
    invariant(appending !== null, 'an append ended that was never started');
    this.appending = null;
    this.durable = appending.writes.at(-1) ?? this.durable;
    const held = this.held;
    this.held = [];
    for (const envelope of held) this.send(envelope);
    return { type: 'durable', lsn: this.durable };
  }

  private saved(): readonly Input<Shop>[] {
    const { saving } = this;
    invariant(saving !== null, 'a snapshot was saved that was never started');
    this.saving = null;
    const { snapshot, installs } = saving;
    this.snapshotSlot = Math.max(this.snapshotSlot, snapshot.slot);
    return [...(installs ? [this.install(snapshot)] : []), { type: 'snapshot', snapshot }];
  }

  private install(snapshot: Snapshot): Input<Shop> {
    this.application = this.config.application(snapshot);
    this.commandsSinceSnapshot = 0;
    this.effects.push({ type: 'installed', snapshot });
    this.escrow.onInstalled();
    return { type: 'installed', start: { slot: snapshot.slot, memberships: this.application.memberships } };
  }

  /**
   * Turns what the replica has to do into effects, until nothing is left.
   * @param checkpoint a snapshot was saved: the first records repeat what is still needed of the journal below it
   */
  private drain(checkpoint: boolean): void {
    for (let isCheckpoint = checkpoint; ; isCheckpoint = false) {
      const ready = this.replica.take();
      this.stopOnFault(ready);
      if (this.stopped) return;
      for (const id of ready.inFlight) {
        this.effects.push({ type: 'departed', id });
        this.escrow.onInFlight(id);
      }
      this.write(ready.writes, isCheckpoint);
      for (const envelope of ready.messages) this.send(envelope);
      // Start the append first: the disk works while committed entries are applied.
      this.append();
      this.reads.push(...ready.reads);
      for (const committed of ready.committed) if (!this.apply(committed)) return;
      this.answerReads();
      this.toInstall = ready.install ?? this.toInstall;
      if (ready.committed.length === 0) break;
      this.replica.step(this.now, { type: 'applied', slot: this.application.applied });
    }
    this.save();
  }

  /** A peer's log may already hold commands that this kiosk can't read. It would ignore the messages with them, and never catch up. */
  private compareVersions(message: Message): void {
    if (message.t !== 'ping' && message.t !== 'pong') return;
    const { version } = message.status;
    if (version > this.config.supports) this.stop({ kind: 'too_old', version });
  }

  private stopOnFault({ divergence, amnesia }: Ready<Shop>): void {
    if (divergence !== null) {
      const { slot, hash } = divergence;
      const why = `kiosk ${this.config.self.kiosk} stops: a majority of the members holds another state at slot ${slot} (state hash ${hash})`;
      this.stop({ kind: 'contradicted', why });
    } else if (amnesia !== null) {
      const { peer, observed, stored } = amnesia;
      const why = localized('disk_forgot', peer, observed.ballot.round, observed.slot, stored.ballot.round, stored.slot);
      this.stop({ kind: 'forgot', why });
    }
  }

  private stop(why: Extract<Effect, { type: 'stop' }>['why']): void {
    this.stopped = true;
    this.effects.push({ type: 'stop', why });
  }

  private write(writes: Ready<Shop>['writes'], checkpoint: boolean): void {
    if (writes.length === 0 && !checkpoint) return;
    let group = this.waiting.at(-1);
    if (checkpoint || group === undefined || group.checkpoint) {
      group = { writes: [], records: [], checkpoint };
      this.waiting.push(group);
    }
    for (const { lsn, record } of writes) {
      group.writes.push(lsn);
      group.records.push(record);
    }
  }

  private append(): void {
    if (this.appending !== null) return;
    const group = this.waiting.shift();
    if (group === undefined) return;
    this.appending = group;
    this.effects.push({ type: 'append', records: group.records, checkpoint: group.checkpoint });
  }

  private send(envelope: Envelope<Shop>): void {
    if (!this.rules.mayLeave(envelope.after, this.durable)) this.held.push(envelope);
    else this.effects.push({ type: 'send', to: envelope.to, message: envelope.message });
  }

  /** Returns false if the entry needs a newer version of the app; nothing more is applied then. */
  private apply({ slot, ballot, value }: Entry<Shop>): boolean {
    const version = 'version' in value ? (value.version ?? 0) : 0;
    if (version > this.config.supports) {
      this.stop({ kind: 'too_old', version });
      return false;
    }
    const results = this.application.apply(slot, value);
    this.commandsSinceSnapshot += commandsIn(value).length;
    const hash = this.application.hashLater();
    this.effects.push({ type: 'applied', entry: new Applied(slot, ballot, value, results, hash) });
    for (const [index, command] of commandsIn(value).entries()) this.escrow.onApplied(command, results[index]!);
    if (slot % HASH_INTERVAL === 0) this.replica.step(this.now, { type: 'applied', slot, hash: hash() });
    return true;
  }

  private answerReads(): void {
    if (this.reads.length === 0) return;
    const { applied } = this.application;
    for (const { id, index } of this.reads) if (index <= applied) this.effects.push({ type: 'confirmed', id });
    this.reads = this.reads.filter(({ index }) => index > applied);
  }

  /** Saves one snapshot at a time; one from another kiosk goes first. The old one stays until the new one is durable. */
  private save(): void {
    if (this.saving !== null) return;
    const { toInstall, application, config } = this;
    this.toInstall = null;
    const due = application.applied >= this.snapshotSlot + config.snapshotSlots || this.commandsSinceSnapshot >= config.snapshotCommands;
    if (toInstall === null && (!due || application.applied === this.snapshotSlot)) return;
    this.commandsSinceSnapshot = 0;
    const snapshot = toInstall ?? application.snapshot();
    // Never true, except in a test that breaks this rule.
    const early = toInstall !== null && this.rules.mayInstall(false);
    this.saving = { snapshot, installs: toInstall !== null && !early };
    this.effects.push({ type: 'save', snapshot });
    if (!early) return;
    this.replica.step(this.now, this.install(snapshot));
    this.drain(false);
  }
}

/** An applied entry. Its hash is computed on first use. */
class Applied implements AppliedEntry {
  constructor(
    readonly slot: Slot,
    readonly ballot: Ballot,
    readonly value: Value,
    readonly results: readonly CommandResult[],
    private readonly hashLater: () => string,
  ) {}

  get hash(): string {
    return this.hashLater();
  }
}
