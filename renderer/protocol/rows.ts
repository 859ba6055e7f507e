import type { KioskId, Slot } from '../../shared/ballot';
import type { TraceEvent, TraceTopic } from '../../shared/commands/site/trace';
import { nameTraceEvent } from '../../shared/commands/site/traceEvents';
import type { Folding, FoldKind } from './folds';

/** After a pause of this length, the diagram shows the time. */
const PAUSE_MS = 5_000;

/** A row of the diagram: one event, or the same message to several kiosks. */
export interface Row {
  readonly event: TraceEvent;
  /** The receivers of the message. */
  readonly receivers: readonly KioskId[];
  /** The number of the row's last event. */
  readonly lastSeq: number;
  /** How many events are left out before this row. */
  readonly skippedCount: number;
  readonly showsTime: boolean;
  /** Set if the row stands for all events of this kind until the next pause. `event` is the first of them. */
  readonly fold?: FoldKind;
}

/**
 * Returns the events that are only about values that nobody has asked for. A vote or a Commit has no value, so the events before it tell.
 * An election is never housekeeping.
 */
export function findHousekeeping(events: readonly TraceEvent[]): ReadonlySet<TraceEvent> {
  const found = new Set<TraceEvent>();
  /** The events that have shown values, the newest last. */
  const proposals: TraceEvent[] = [];
  const ballots = new Set<string>();
  const isHousekeeping = (slot: Slot) => proposals.findLast((other) => isAbout(other, [slot, slot]))?.isHousekeeping;
  for (const event of events) {
    const name = nameTraceEvent(event);
    if (name === 'accept' || name === 'chosen') proposals.push(event);
    if (event.isHousekeeping) found.add(event);
    if (event.kind !== 'message' || event.slots === undefined) continue;
    const [first, last] = event.slots;
    // A Commit that opens a ballot is how a follower hears who has won.
    const isAnswer = name === 'accepted' || (name === 'commit' && ballots.has(`${event.ballot} ${event.to}`));
    if (name === 'accept' || name === 'commit') ballots.add(`${event.ballot} ${event.to}`);
    let slot = first;
    while (isAnswer && slot <= last && isHousekeeping(slot)) slot += 1;
    if (slot > last) found.add(event);
  }
  return found;
}

/** Returns the events that involve one of some kiosks. */
export function listEventsWith(events: readonly TraceEvent[], kiosks: readonly KioskId[]): TraceEvent[] {
  return events.filter((event) =>
    ('peer' in event ? [event.peer] : 'from' in event ? [event.from, event.to] : []).some((id) => kiosks.includes(id)),
  );
}

/** @param hidden events that get no row, and don't count as skipped either */
export function toRows(
  events: readonly TraceEvent[],
  hidden: ReadonlySet<TraceEvent> = new Set(),
  foldings: ReadonlyMap<TraceEvent, Folding> = new Map(),
): Row[] {
  const rows: Row[] = [];
  /** The kinds that have got their line since the last pause. */
  const folds = new Set<FoldKind>();
  let previous: TraceEvent | undefined;
  let hiddenCount = 0;
  for (const event of events) {
    const fold = foldings.get(event);
    const showsTime = previous === undefined || event.at - previous.at > PAUSE_MS;
    if (showsTime) folds.clear();
    if (hidden.has(event) || fold === 'silent' || (fold !== undefined && folds.has(fold))) {
      hiddenCount += 1;
      continue;
    }
    const skippedCount = event.seq - (previous?.seq ?? 0) - 1 - hiddenCount;
    [previous, hiddenCount] = [event, 0];
    const row = rows.at(-1);
    const receivers = event.kind === 'message' ? [event.to] : [];
    if (fold !== undefined) {
      folds.add(fold);
      rows.push({ event, receivers: [], lastSeq: event.seq, skippedCount, showsTime, fold });
    } else if (row !== undefined && row.fold === undefined && skippedCount === 0 && !showsTime && isCopy(event, row))
      rows[rows.length - 1] = { ...row, receivers: [...row.receivers, ...receivers], lastSeq: event.seq };
    else rows.push({ event, receivers, lastSeq: event.seq, skippedCount, showsTime });
  }
  return rows;
}

/** Reports whether an event is the row's message, on its way to one more kiosk. */
function isCopy(event: TraceEvent, { event: first, receivers }: Row): boolean {
  if (event.kind !== 'message' || first.kind !== 'message') return false;
  return event.from === first.from && event.type === first.type && event.text === first.text && !receivers.includes(event.to);
}

/** Returns the kiosks that get a line in the diagram, in order: the given ones, and all that appear in the rows. */
export function listLanes(kiosks: readonly KioskId[], rows: readonly Row[]): KioskId[] {
  const others = rows.flatMap(({ event, receivers }) => ('peer' in event ? event.peer : 'from' in event ? [event.from, ...receivers] : []));
  return [...new Set([...kiosks, ...others])].sort((a, b) => a - b);
}

/** Returns the kiosks whose links are known to be closed after the last of the events. */
export function listUnlinkedKiosks(events: readonly TraceEvent[]): KioskId[] {
  const unlinked = new Set<KioskId>();
  for (const [index, event] of events.entries()) {
    if (events[index - 1]?.seq !== event.seq - 1) unlinked.clear();
    if (event.kind === 'disconnected') unlinked.add(event.peer);
    if (event.kind === 'connected') unlinked.delete(event.peer);
  }
  return [...unlinked];
}

/** Reports whether an event is about one of some slots, or belongs to the election of a ballot. */
export function isAbout(event: TraceEvent, topic: TraceTopic): boolean {
  if (typeof topic === 'string')
    return 'ballot' in event && event.ballot === topic && (event.kind !== 'message' || ['prepare', 'promise'].includes(event.type));
  const slots = 'slots' in event ? event.slots : undefined;
  return slots !== undefined && slots[0] <= topic[1] && topic[0] <= slots[1];
}

/** Returns the event that settles a topic: its last slot is chosen, or its ballot wins. If this kiosk saw none, another event stands in. */
export function findOutcome(events: readonly TraceEvent[], topic: TraceTopic): TraceEvent | undefined {
  const about = events.filter((event) => isAbout(event, topic));
  return about.findLast(({ kind }) => kind === 'chosen' || kind === 'leader') ?? about[0];
}

/** Returns the kiosk that led after the last of the events, or null if they show none. */
export function findLeader(events: readonly TraceEvent[], self: KioskId): KioskId | null {
  let leader: { readonly kiosk: KioskId; readonly ballot: string | undefined } | null = null;
  for (const event of events) {
    if (event.kind === 'leader') leader = { kiosk: self, ballot: event.ballot };
    else if (event.kind === 'message' && ['accept', 'commit'].includes(event.type)) leader = { kiosk: event.from, ballot: event.ballot };
    else if (leader !== null && endsLead(event, leader.kiosk, leader.ballot, self)) leader = null;
  }
  return leader?.kiosk ?? null;
}

function endsLead(event: TraceEvent, leader: KioskId, ballot: string | undefined, self: KioskId): boolean {
  if (event.kind === 'message')
    return event.from === self && (event.ballot === ballot ? event.type === 'reject' : event.type === 'promise');
  if (event.kind === 'disconnected') return event.peer === leader;
  return event.kind === 'candidate' || (event.kind === 'follower' && leader === self);
}
