/** A complete node, to be copied: a replicated counter that survives crashes. ../README.md explains it, and quotes all of it. */
import { z } from 'zod';
import {
  type App,
  getFirstGovernedSlot,
  type Identity,
  type Input,
  isSameIdentity,
  type JournalRecord,
  type Member,
  type MembershipEntry,
  type Message,
  type Millis,
  type NodeId,
  type ObservedVote,
  type ReadId,
  Replica,
  type Slot,
  SNAPSHOT_PART_BYTES,
  type Snapshot,
  toMembershipEntry,
  type Value,
  type WriteBatch,
  WriteQueue,
  ZERO_BALLOT,
} from '../index';

/** A client numbers its commands from 1, and repeats each until it is acknowledged. */
export const commandSchema = z.strictObject({ kind: z.literal('add'), client: z.int(), sequence: z.int().min(1), amount: z.int() });

export interface Counter extends App {
  readonly command: z.infer<typeof commandSchema>;
  readonly record: never;
}

/** What the log up to `slot` adds up to. All of it goes into a snapshot. */
interface State {
  slot: Slot;
  count: number;
  /** The last applied `sequence` of each client. */
  readonly sequences: Record<number, number>;
  readonly memberships: MembershipEntry[];
}

function applyCommand(state: State, { client, sequence, amount }: Counter['command']): void {
  // A command that was repeated may be in the log twice.
  if (sequence <= (state.sequences[client] ?? 0)) return;
  state.sequences[client] = sequence;
  state.count += amount;
}

/** What a node finds on its disk when it starts. A new disk has only `self`, with a random incarnation. */
export interface Stored {
  readonly self: Member;
  readonly snapshot: Snapshot | null;
  readonly journal: readonly JournalRecord<Counter>[];
}

/** The world around a node. A write resolves once it is synced to the disk, and a crash keeps all of it or nothing. */
export interface Io {
  appendToJournal(records: readonly JournalRecord<Counter>[]): Promise<void>;
  replaceJournal(records: readonly JournalRecord<Counter>[]): Promise<void>;
  replaceSnapshot(snapshot: Snapshot): Promise<void>;
  /** May lose the message, but must not call a node before it returns. */
  send(to: NodeId, message: Message<Counter>): void;
  /** Reads a monotonic clock. */
  now(): Millis;
  /** Returns a number in [0, 1). The numbers must differ from run to run. */
  random(): number;
}

/** The first thing that each end of a new link sends: first the dialler, and then the listener. */
export interface Hello {
  readonly self: Member;
  readonly observedVotes: readonly ObservedVote[];
}

export const SNAPSHOT_INTERVAL_SLOTS = 100;
const REQUEST_TIMEOUT_MS = 1_000;

export class CounterNode {
  readonly self: Member;
  readonly replica: Replica<Counter>;
  private readonly writeQueue = new WriteQueue<Counter>();
  private state: State;
  /** A copy of the journal on disk, including the write in progress. */
  private journal: JournalRecord<Counter>[];
  private snapshotSlot: Slot;
  private isSavingSnapshot = false;
  private snapshotToInstall: Snapshot | null = null;
  private proposals: Value<Counter>[] = [];
  private readonly readIndexes = new Map<ReadId, Slot>();
  private readonly requests = new Set<{ isDone(): boolean; deadline: Millis; resolve(isDone: boolean): void }>();

  constructor(
    private readonly io: Io,
    { self, snapshot, journal }: Stored,
    cluster: { readonly initialMembers: readonly NodeId[]; readonly mayBootstrap: boolean },
  ) {
    this.self = self;
    this.state = snapshot === null ? { slot: 0, count: 0, sequences: {}, memberships: [] } : decode(snapshot);
    this.snapshotSlot = this.state.slot;
    this.journal = [...journal];
    this.replica = new Replica<Counter>(
      {
        ...cluster,
        self,
        firstRound: Math.floor(io.random() * 2 ** 52),
        random: () => io.random(),
        nextProposal: () => this.nextProposal(),
        keptSlots: SNAPSHOT_INTERVAL_SLOTS,
      },
      { snapshot, promised: ZERO_BALLOT, records: journal },
      this.state.memberships,
    );
    this.step();
  }

  /** Gives the inputs to the replica, and then does what it asks until nothing is left. */
  private step(...inputs: Input<Counter>[]): void {
    const { io, replica, writeQueue } = this;
    replica.step(io.now(), ...inputs);
    for (let checkpoint = inputs.some(({ type }) => type === 'snapshot'); ; checkpoint = false) {
      const ready = replica.takeReady();
      if (ready.amnesia !== null) throw new Error(`node ${this.self.node} has lost votes that node ${ready.amnesia.peer} has seen`);
      for (const { to, message } of writeQueue.add(ready, checkpoint)) io.send(to, message);
      for (const { id, index } of ready.reads) if (this.readIndexes.has(id)) this.readIndexes.set(id, index);
      for (const { slot, value } of ready.committed) this.apply(slot, value);
      this.snapshotToInstall = ready.install ?? this.snapshotToInstall;
      if (ready.committed.length === 0) break;
      replica.step(io.now(), { type: 'applied', slot: this.state.slot });
    }
    if (replica.leadership === null) this.proposals = [];
    this.answerRequests();
    // If a write fails, the unhandled rejection ends the process, as it must.
    void this.writeNextBatch();
    void this.saveSnapshotIfDue();
  }

  private async writeNextBatch(): Promise<void> {
    const batch = this.writeQueue.startWrite();
    if (batch === null) return;
    await this.write(batch);
    const { messages, input } = this.writeQueue.finishWrite();
    for (const { to, message } of messages) this.io.send(to, message);
    this.step(input);
  }

  private apply(slot: Slot, value: Value<Counter>): void {
    const { state } = this;
    state.slot = slot;
    if (value.kind === 'add') applyCommand(state, value);
    const last = state.memberships.at(-1);
    const membership = toMembershipEntry(slot, value, last ? { ...last, fromSlot: getFirstGovernedSlot(last) } : null);
    if (membership !== null) state.memberships.push(membership);
  }

  /** Call this every TICK_MS. */
  tick(): void {
    this.step({ type: 'tick' });
  }

  createHello(to: NodeId): Hello {
    return { self: this.self, observedVotes: this.replica.observedVotes(to) };
  }

  onConnected({ self, observedVotes }: Hello): void {
    const observedVote = observedVotes.find((vote) => isSameIdentity(vote, this.self)) ?? null;
    this.step({ type: 'connected', peer: { ...self, observedVote } });
  }

  onMessage(from: Identity, message: Message<Counter>): void {
    this.step({ type: 'message', from, message });
  }

  onDisconnected(node: NodeId): void {
    this.step({ type: 'disconnected', node });
  }

  /** Resolves to true once the command is applied. After false, it may or may not take effect: repeat it, at the leader. */
  async add(command: Counter['command']): Promise<boolean> {
    return this.propose(command) && this.waitUntil(() => (this.state.sequences[command.client] ?? 0) >= command.sequence);
  }

  /** Resolves to a count that includes every command acknowledged before the call, or to null if no leader confirms that in time. */
  async read(): Promise<number | null> {
    const id = `${this.self.node}-${this.io.random()}`;
    this.readIndexes.set(id, Number.POSITIVE_INFINITY);
    this.step({ type: 'read', id });
    const isDone = await this.waitUntil(() => this.state.slot >= this.readIndexes.get(id)!);
    this.readIndexes.delete(id);
    return isDone ? this.state.count : null;
  }

  /**
   * Returns false unless this node leads. Even then, the value is lost if the leader changes too soon.
   * @throws Error if the value is refused. The node goes on.
   */
  propose(value: Value<Counter>): boolean {
    if (this.replica.leadership === null) return false;
    const error = this.replica.leadership.findProposalError(value);
    if (error !== null) throw new Error(error);
    // The peers parse commands with this schema. A value that they refuse would block the log.
    if (value.kind !== 'configuration') commandSchema.parse(value);
    this.proposals.push(value);
    this.step({ type: 'activity' });
    return true;
  }

  private nextProposal(): { value: Value<Counter> } | null {
    const [value] = this.proposals;
    if (value === undefined || (value.kind === 'configuration' && this.replica.leadership?.isChangePending)) return null;
    this.proposals.shift();
    // New members may have lost their links while the value has waited.
    return this.replica.leadership!.findProposalError(value) === null ? { value } : this.nextProposal();
  }

  private async waitUntil(isDone: () => boolean): Promise<boolean> {
    return isDone() || new Promise((resolve) => this.requests.add({ isDone, deadline: this.io.now() + REQUEST_TIMEOUT_MS, resolve }));
  }

  private answerRequests(): void {
    for (const request of this.requests) {
      if (!request.isDone() && this.io.now() < request.deadline) continue;
      this.requests.delete(request);
      request.resolve(request.isDone());
    }
  }

  /** Saves a peer's snapshot if one has arrived, or else this node's own if one is due. */
  private async saveSnapshotIfDue(): Promise<void> {
    const { snapshotToInstall } = this;
    const isDue = snapshotToInstall !== null || this.state.slot >= this.snapshotSlot + SNAPSHOT_INTERVAL_SLOTS;
    if (this.isSavingSnapshot || !isDue) return;
    const snapshot = snapshotToInstall ?? encode(this.state);
    this.snapshotToInstall = null;
    this.isSavingSnapshot = true;
    await this.io.replaceSnapshot(snapshot);
    this.isSavingSnapshot = false;
    this.snapshotSlot = snapshot.slot;
    if (snapshotToInstall === null) return this.step({ type: 'snapshot', snapshot });
    this.state = decode(snapshot);
    this.step({ type: 'installed', start: { slot: snapshot.slot, memberships: this.state.memberships } }, { type: 'snapshot', snapshot });
  }

  /** Appends a batch to the journal. A checkpoint also drops the records that the snapshot on disk has replaced. */
  private write({ records, checkpoint }: WriteBatch<Counter>): Promise<void> {
    if (!checkpoint) {
      for (const record of records) this.journal.push(record);
      return this.io.appendToJournal(records);
    }
    const kept = this.journal.filter((record) => {
      if (record.t === 'accept' || record.t === 'learn') return record.slot > this.snapshotSlot;
      return record.t === 'commit' && record.commitIndex > this.snapshotSlot;
    });
    this.journal = [{ t: 'promise', ballot: this.replica.promised }, ...kept, ...records];
    return this.io.replaceJournal([...this.journal]);
  }
}

function encode(state: State): Snapshot {
  const bytes = new TextEncoder().encode(JSON.stringify(state));
  const parts = [];
  for (let at = 0; at < bytes.length; at += SNAPSHOT_PART_BYTES)
    parts.push({ kind: 'json', bytes: bytes.slice(at, at + SNAPSHOT_PART_BYTES) });
  return { slot: state.slot, hash: '', parts };
}

function decode({ parts }: Snapshot): State {
  const decoder = new TextDecoder();
  return JSON.parse(parts.map(({ bytes }) => decoder.decode(bytes, { stream: true })).join(''));
}
