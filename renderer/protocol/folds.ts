// Without *Housekeeping*, the diagram shows the messages of the paper, and what leads to them. This file says what becomes of the others.

import type { MessageType, TraceEvent } from '../../shared/commands/site/trace';

/** The events of each of these kinds share one line. */
export type FoldKind = 'repeat' | 'catchUp' | 'barrier' | 'lateHeartbeat';
/** `silent` events get no line, because another row says the same: a Commit leads to `chosen`. */
export type Folding = FoldKind | 'silent';

/** The types without a value keep their rows, unless they are repeats. */
const FOLDINGS: Readonly<Record<MessageType, Folding | null>> = {
  prepare: null,
  promise: null,
  accept: null,
  accepted: null,
  reject: null,
  forward: null,
  'hand-over': null,
  ping: null,
  pong: 'lateHeartbeat',
  barrier: 'barrier',
  'barrier-ack': 'barrier',
  'log-request': 'catchUp',
  'log-page': 'catchUp',
  'snapshot-request': 'catchUp',
  'snapshot-page': 'catchUp',
  commit: 'silent',
  read: 'silent',
  'read-index': 'silent',
  sign: 'silent',
};
/** One of these says nothing new if the same two kiosks have exchanged it before, for the same ballot, and in phase 2 for the same slots. */
const REPEATABLE: readonly MessageType[] = ['prepare', 'promise', 'accept', 'accepted', 'reject'];

/** Returns the events that get no row of their own. */
export function findFoldings(events: readonly TraceEvent[]): ReadonlyMap<TraceEvent, Folding> {
  const foldings = new Map<TraceEvent, Folding>();
  const seen = new Set<string>();
  for (const event of events) {
    if (event.kind !== 'message') continue;
    const { from, to, type, ballot, slots } = event;
    const key = [from, to, type, ballot, type.startsWith('accept') && slots].join();
    const isRepeat = FOLDINGS[type] === null && (REPEATABLE.includes(type) ? seen.has(key) : event.text.endsWith(', repeated'));
    const folding = isRepeat ? 'repeat' : isLateHeartbeat(event, events) ? 'lateHeartbeat' : FOLDINGS[type];
    if (folding !== null) foldings.set(event, folding);
    seen.add(key);
  }
  return foldings;
}

/** Reports whether an event is a missed heartbeat that was answered after all, or that answer. A busy machine has many of them. */
export function isLateHeartbeat(event: TraceEvent, events: readonly TraceEvent[]): boolean {
  if (event.kind !== 'message') return false;
  if (!event.isMissed) return event.type === 'pong';
  return events.some((other) => other.seq > event.seq && other.kind === 'message' && other.type === 'pong' && other.from === event.to);
}
