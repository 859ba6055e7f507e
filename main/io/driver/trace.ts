import { EventEmitter } from 'node:events';
import { type Ballot, compareBallots, formatBallot, isSameBallot, type KioskId, type Slot } from '../../../shared/ballot';
import type {
  ChosenEvent,
  LinkEvent,
  MessageType,
  RoleEvent,
  SlotRange,
  TracedSlot,
  TraceEvent,
} from '../../../shared/commands/site/trace';
import { ELECTION_EVENTS_MAX, RECENT_EVENTS_MAX, SHOWN_SLOTS } from '../../../shared/commands/site/traceEvents';
import type { EngineReader } from '../../core/engine';
import type { JournalRecord } from '../../core/formats/journal';
import type { Message } from '../../core/formats/messages';
import type { Value } from '../../core/formats/values';
import { ALPHA } from '../../paxos';
import {
  describeMessageOutline,
  describeRange,
  describeValueOutline,
  type EntryOutline,
  findSlots,
  isHousekeeping,
  isSale,
  type MessageOutline,
  outlineEntries,
  outlineMessage,
  outlineValue,
  type ValueOutline,
} from './outline';

/** So many events after an election count as a part of it, because they show how the new leader finishes the open slots. */
const AFTERMATH_EVENTS = 16;
const ELECTION_MESSAGES: ReadonlySet<MessageType> = new Set<MessageType>(['prepare', 'promise', 'reject', 'hand-over']);
/** For each link, so many messages that may be sent again are remembered. */
const REPEATABLE_MAX = 32;
/** The votes are kept for this many slots: those that may be shown, and those that may be in flight. */
const TALLIES_MAX = 4 * ALPHA;

interface MessageRecord {
  readonly kind: 'message';
  readonly from: KioskId;
  readonly to: KioskId;
  readonly message: MessageOutline;
  /** For a Commit, the slots that are news to its receiver. */
  readonly slots?: SlotRange | undefined;
  /** Set for the second copy of a message, which also stands for all later ones. */
  readonly isRepeat?: boolean;
}

/** What is kept of an event. It is put into words only when somebody reads it. */
type EventRecord =
  | MessageRecord
  | LinkEvent
  | { readonly kind: RoleEvent['kind']; readonly ballot: Ballot }
  | (ChosenEvent & { readonly entries: readonly EntryOutline[]; readonly heartbeatOf: KioskId | null });

interface KeptRecord {
  readonly seq: number;
  readonly at: number;
  readonly isElection: boolean;
  readonly record: EventRecord;
}

/** What this kiosk has seen of one slot. */
interface Tally {
  /** The highest ballot in which it has seen a vote, and who cast those votes. */
  ballot: Ballot;
  voters: KioskId[];
  /** A value that it has seen accepted, and in which ballot; see `identify`. */
  accepted?: { readonly ballot: Ballot; readonly id: string };
}

/** What this kiosk has exchanged with a linked peer. */
interface PeerState {
  /** The last ping since the peer's last pong, or null. */
  ping: MessageOutline | null;
  /** Whether the peer answers. A new link is `unproven` until its first pong. */
  heartbeat: 'unproven' | 'answered' | 'missed';
  /** The highest commit index that an Accept or a Commit has carried over this link. */
  announced: Slot | null;
  /** How often each of the last repeatable messages has crossed this link; see `identifyRepeatable`. */
  readonly copies: Map<string, number>;
}

/**
 * Records the Paxos messages that this kiosk sends and receives, and what they change, for the Protocol screen and for `trace`. It only
 * watches: nothing in the engine depends on it. Its memory is bounded, and it starts empty with each start of the kiosk.
 *
 * It emits `change` after each new event or vote.
 */
export class Trace extends EventEmitter<{ change: [] }> {
  readonly startedAt = Date.now();
  /** Increases with each change. */
  version = 0;
  /** A ring: the event with number `seq` is at index `seq % RECENT_EVENTS_MAX`. */
  private readonly recent: KeptRecord[] = [];
  /** The events of elections that have left `recent`, oldest first. */
  private readonly elections: KeptRecord[] = [];
  private readonly tallies = new Map<Slot, Tally>();
  private readonly peers = new Map<KioskId, PeerState>();
  private seq = 0;
  private aftermathEnd = 0;
  private role: RoleEvent['kind'] = 'follower';
  private commitIndex: Slot;
  /** The leader's heartbeat that the engine is handling. It is not drawn, but it may bring a commit index before the Commit does. */
  private heartbeat: { readonly from: KioskId; readonly commitIndex: Slot } | null = null;

  constructor(
    private readonly self: KioskId,
    private readonly paxos: EngineReader['paxos'],
  ) {
    super();
    this.commitIndex = paxos.commitIndex;
  }

  /** Call this when a message has been handed to an open link. */
  onSent(to: KioskId, message: Message): void {
    // The step that sent this message may have chosen a slot or changed the role, which comes first.
    this.observeReplica();
    const peer = this.peers.get(to);
    if (message.t === 'ping' && peer !== undefined) peer.ping = { t: 'ping', heartbeatRound: message.heartbeatRound };
    else this.addMessage(this.self, to, message, peer);
  }

  /** Call this before the engine gets a message. */
  onReceived(from: KioskId, message: Message): void {
    const peer = this.peers.get(from);
    const status = message.t === 'ping' || message.t === 'pong' ? message.status : undefined;
    this.heartbeat = status?.claims ? { from, commitIndex: status.commitIndex } : null;
    if (message.t === 'pong' && peer !== undefined) {
      // Heartbeats are left out, except for one that is missed and the response that ends the silence.
      if (peer.heartbeat === 'missed') this.add({ kind: 'message', from, to: this.self, message }, true);
      peer.heartbeat = 'answered';
      peer.ping = null;
      return;
    }
    if (message.t === 'accepted') for (const slot of message.slots.slice(0, ALPHA)) this.addVote(slot, message.ballot, from);
    if (message.t === 'promise') for (const { slot, ballot, value } of message.entries.slice(0, ALPHA)) this.noteValue(slot, ballot, value);
    this.addMessage(from, this.self, message, peer);
  }

  /** Call this when journal records are on disk, which is when this kiosk's own votes count. */
  onDurable(records: readonly JournalRecord[]): void {
    for (const record of records) {
      if (record.t !== 'accept') continue;
      this.addVote(record.slot, record.ballot, this.self);
      this.noteValue(record.slot, record.ballot, record.value);
      this.onChange();
    }
  }

  onConnected(peer: KioskId): void {
    this.peers.set(peer, { ping: null, heartbeat: 'unproven', announced: null, copies: new Map() });
    this.add({ kind: 'connected', peer }, false);
  }

  onDisconnected(peer: KioskId): void {
    if (this.peers.delete(peer)) this.add({ kind: 'disconnected', peer }, this.mayCauseElection(peer));
  }

  /** Call this after each step of the engine. */
  onStep(): void {
    for (const [to, peer] of this.peers) {
      if (peer.heartbeat !== 'answered' || peer.ping === null) continue;
      const neighbour = this.paxos.peers.neighbour(to);
      if (neighbour === undefined || !this.paxos.peers.isSuspected(neighbour)) continue;
      peer.heartbeat = 'missed';
      this.add({ kind: 'message', from: this.self, to, message: peer.ping }, this.mayCauseElection(to));
    }
    this.observeReplica();
    this.heartbeat = null;
  }

  /** Returns the kept events whose `seq` is above `after`, oldest first; at most the newest `limit`, and those of elections. */
  listEvents(after = 0, limit = RECENT_EVENTS_MAX): TraceEvent[] {
    return this.listRecords()
      .filter(({ seq, isElection }) => seq > after && (isElection || seq > this.seq - limit))
      .map(({ seq, at, isElection, record }) => ({
        seq,
        at,
        ...(isElection && { isElection }),
        ...(hasOnlyHousekeeping(record) && { isHousekeeping: true as const }),
        ...describe(record),
      }));
  }

  /** Returns the last slots of this kiosk's log, and the last ones that are no housekeeping, oldest first. */
  listLastSlots(): TracedSlot[] {
    const { commitIndex } = this.paxos;
    const entries = this.paxos
      .listEntries(Math.max(1, commitIndex - (TALLIES_MAX - ALPHA) + 1))
      .map((entry) => ({ ...entry, value: outlineValue(entry.value) }));
    const asked = entries.filter(({ value }) => !isHousekeeping(value)).slice(-SHOWN_SLOTS);
    const shown = entries.filter((entry, index) => index >= entries.length - SHOWN_SLOTS || asked.includes(entry));
    return shown.map(({ slot, ballot, value }) => ({
      slot,
      text: describeValueOutline(value),
      isSale: isSale(value),
      isHousekeeping: isHousekeeping(value),
      isChosen: slot <= commitIndex,
      voters: this.listVoters(slot, ballot),
    }));
  }

  /** Returns the ranges of slots whose Accept is still kept. They may overlap. A slot that was only fetched has no votes to show. */
  listKeptSlots(): SlotRange[] {
    return this.listRecords().flatMap(({ record }) => {
      const slots = record.kind === 'message' && record.message.t === 'accept' ? findSlots(record.message) : undefined;
      return slots === undefined ? [] : [slots];
    });
  }

  /** Returns the ballots whose Prepare is still kept. */
  listKeptBallots(): string[] {
    return this.listRecords().flatMap(({ record }) =>
      record.kind === 'message' && record.message.t === 'prepare' ? formatBallot(record.message.ballot) : [],
    );
  }

  private listRecords(): KeptRecord[] {
    const oldest = (this.seq + 1) % RECENT_EVENTS_MAX;
    // `flat` drops the hole at index 0, which stays empty until the ring is full.
    return [this.elections, this.recent.slice(oldest), this.recent.slice(0, oldest)].flat();
  }

  /** The loss of a peer matters to elections if it is the leader, or if this kiosk is, and might lose its majority. */
  private mayCauseElection(peer: KioskId): boolean {
    return this.paxos.promised.node === peer || this.role !== 'follower';
  }

  private addMessage(from: KioskId, to: KioskId, original: Message, peer: PeerState | undefined): void {
    const message = outlineMessage(original);
    if (message === null) return;
    const copy = peer === undefined ? 1 : countCopy(peer.copies, identifyRepeatable(from, original, message));
    if (copy > 2) return;
    let slots: SlotRange | undefined;
    if (peer !== undefined && (message.t === 'accept' || message.t === 'commit')) {
      const { commitIndex } = message;
      if (message.t === 'commit') slots = [Math.min(commitIndex, (peer.announced ?? commitIndex) + 1), commitIndex];
      peer.announced = commitIndex;
    }
    const isElection = copy === 1 && ELECTION_MESSAGES.has(message.t);
    if (isElection) this.aftermathEnd = this.seq + 1 + AFTERMATH_EVENTS;
    this.add({ kind: 'message', from, to, message, slots, isRepeat: copy === 2 }, isElection);
  }

  private observeReplica(): void {
    const { roleKind, promised, commitIndex } = this.paxos;
    if (roleKind !== this.role) {
      this.role = roleKind;
      this.add({ kind: roleKind, ballot: promised }, true);
    }
    if (commitIndex <= this.commitIndex) return;
    const first = this.commitIndex + 1;
    this.commitIndex = commitIndex;
    this.addChosen(first, commitIndex);
  }

  private addChosen(first: Slot, last: Slot): void {
    const { paxos, heartbeat } = this;
    const listed = paxos.listEntries(first, Math.min(last, first + ALPHA - 1));
    const entries = listed[0]?.slot === first ? outlineEntries(listed) : [];
    const ballot = (listed.at(-1)?.slot === last ? listed.at(-1) : paxos.listEntries(last, last)[0])?.ballot;
    const finishedEntries = entries.filter(({ slot, ballot: chosenIn }, index) => {
      const accepted = this.tallies.get(slot)?.accepted;
      return accepted !== undefined && compareBallots(accepted.ballot, chosenIn) < 0 && accepted.id === identify(listed[index]!.value);
    });
    const finished = finishedEntries.find(({ value }) => isSale(value)) ?? finishedEntries[0];
    const voters = ballot === undefined ? [] : this.listVoters(last, ballot);
    const memberCount = paxos.configurations.findForSlot(last)?.members.length ?? 0;
    const isCounted = ballot?.node !== this.self && voters.length > 1 && 2 * voters.length > memberCount;
    this.add(
      {
        kind: 'chosen',
        slots: [first, last],
        leader: ballot === undefined || ballot.node === 0 ? null : ballot.node,
        voters,
        ...(isCounted && { isCounted }),
        memberCount,
        hasSale: entries.some(({ value }) => isSale(value)),
        ...(finished && { finished: { slot: finished.slot, isSale: isSale(finished.value) } }),
        entries,
        heartbeatOf: heartbeat !== null && heartbeat.commitIndex >= last ? heartbeat.from : null,
      },
      false,
    );
  }

  private add(record: EventRecord, isElection: boolean): void {
    this.seq += 1;
    const index = this.seq % RECENT_EVENTS_MAX;
    const oldest = this.recent[index];
    if (oldest?.isElection && this.elections.push(oldest) > ELECTION_EVENTS_MAX) this.elections.shift();
    this.recent[index] = { seq: this.seq, at: Date.now(), isElection: isElection || this.seq <= this.aftermathEnd, record };
    this.onChange();
  }

  private onChange(): void {
    this.version += 1;
    this.emit('change');
  }

  private addVote(slot: Slot, ballot: Ballot, voter: KioskId): void {
    const tally = this.findOrAddTally(slot, ballot);
    if (compareBallots(ballot, tally.ballot) > 0) Object.assign(tally, { ballot, voters: [] });
    if (isSameBallot(ballot, tally.ballot) && !tally.voters.includes(voter)) tally.voters.push(voter);
  }

  /** Notes a value that was accepted in a slot, unless it has been seen there before. */
  private noteValue(slot: Slot, ballot: Ballot, value: Value): void {
    const tally = this.findOrAddTally(slot, ballot);
    const id = identify(value);
    const { accepted } = tally;
    if (accepted === undefined || (accepted.id !== id && compareBallots(ballot, accepted.ballot) > 0)) tally.accepted = { ballot, id };
  }

  private findOrAddTally(slot: Slot, ballot: Ballot): Tally {
    let tally = this.tallies.get(slot);
    if (tally !== undefined) return tally;
    tally = { ballot, voters: [] };
    if (this.tallies.size >= TALLIES_MAX) this.tallies.delete(this.tallies.keys().next().value!);
    this.tallies.set(slot, tally);
    return tally;
  }

  private listVoters(slot: Slot, ballot: Ballot): KioskId[] {
    const tally = this.tallies.get(slot);
    return tally !== undefined && isSameBallot(tally.ballot, ballot) ? tally.voters.toSorted((a, b) => a - b) : [];
  }
}

/** Tells the values of one slot apart, without keeping them. A command that is proposed anew is in a batch with another time. */
function identify(value: Value): string {
  if (value.kind === 'batch') return `${value.at} ${value.commands[0]?.requestId}`;
  return value.kind === 'configuration' ? value.command.requestId : value.kind;
}

/** Identifies a message that is sent again and again until it has its effect. Returns null for other messages. */
function identifyRepeatable(from: KioskId, original: Message, outline: MessageOutline): string | null {
  if (original.t === 'forward') return `${from} ${original.commands.length} ${original.commands[0]?.requestId}`;
  return ELECTION_MESSAGES.has(outline.t) ? `${from} ${outline.t} ${describeMessageOutline(outline)}` : null;
}

/** Counts a message, and returns 1 for its first copy. */
function countCopy(copies: Map<string, number>, id: string | null): number {
  if (id === null) return 1;
  const count = (copies.get(id) ?? 0) + 1;
  copies.set(id, count);
  if (copies.size > REPEATABLE_MAX) copies.delete(copies.keys().next().value!);
  return count;
}

function hasOnlyHousekeeping(record: EventRecord): boolean {
  const areAll = (entries: readonly { value: ValueOutline }[]) => entries.every(({ value }) => isHousekeeping(value));
  if (record.kind === 'chosen') return record.entries.length > record.slots[1] - record.slots[0] && areAll(record.entries);
  if (record.kind !== 'message') return false;
  const { message } = record;
  if (message.t === 'accept') return !message.omitted && areAll(message.entries);
  return message.t === 'sign' || (message.t === 'forward' && isHousekeeping(message.value));
}

function describe(record: EventRecord) {
  switch (record.kind) {
    case 'message': {
      const { kind, from, to, message, slots = findSlots(message) } = record;
      return {
        kind,
        from,
        to,
        type: message.t,
        ...('ballot' in message && { ballot: formatBallot(message.ballot) }),
        ...(slots && { slots }),
        ...(message.t === 'ping' && { isMissed: true as const }),
        text: describeMessageOutline(message) + (message.t === 'ping' ? ', no answer' : record.isRepeat ? ', repeated' : ''),
      };
    }
    case 'chosen': {
      const { entries, heartbeatOf, ...event } = record;
      const change = entries
        .flatMap(({ slot, value }) => (value.kind === 'configuration' ? { slot, members: value.members.map(({ node }) => node) } : []))
        .at(-1);
      const told = heartbeatOf === null ? '' : `, says kiosk ${heartbeatOf} in a heartbeat`;
      const source = event.isCounted ? `, by the votes of ${event.voters.join(' and ')}` : told;
      return { ...event, ...(change && { change }), text: describeRange(event.slots, entries) + source };
    }
    case 'connected':
    case 'disconnected':
      return { ...record, text: `kiosk ${record.peer}` };
    default: {
      const ballot = formatBallot(record.ballot);
      return { kind: record.kind, ballot, text: `${record.kind === 'follower' ? 'has promised' : 'ballot'} ${ballot}` };
    }
  }
}
