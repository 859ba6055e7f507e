import { useRef, useState } from 'react';
import type { TraceEvent, TraceResponse } from '../../shared/commands/site/trace';
import { ELECTION_EVENTS_MAX, RECENT_EVENTS_MAX } from '../../shared/commands/site/traceEvents';
import { call } from '../api/call';
import { useRoute } from '../api/queries';
import { useEffect } from '../ui/effects';

/** While events come faster than they can be drawn, the page asks for them only this often. */
const SKIPPING_INTERVAL_MS = 500;

export interface LiveTrace extends TraceResponse {
  /** Whether the newest events came so fast that the kiosk has left some out. */
  readonly isSkipping: boolean;
}

/**
 * Returns this kiosk's protocol events and keeps them up to date, or null while they load. The kiosk pushes one notice after each read, so
 * it does no work for a page that has stopped reading.
 * `error` is set if the last read has failed.
 * @param role the kiosk's role in its view, which can change without an event
 */
export function useTrace(role: string): { trace: LiveTrace | null; error: Error | null } {
  const [trace, setTrace] = useState<LiveTrace | null>(null);
  const [error, setError] = useState<Error | null>(null);
  const version = useRoute('traceVersion').data?.version;
  const lastSeq = useRef(0);
  const isSkipping = trace?.isSkipping ?? false;
  // biome-ignore lint/correctness/useExhaustiveDependencies: `version` and `role` say when to read again
  useEffect(() => {
    const read = async () => {
      const after = lastSeq.current;
      const news = await call('trace', { after });
      // When a rush is over, read all that the kiosk has kept, which fills the gaps.
      const isRushOver = isSkipping && !hasGap(after, news.events);
      const response = isRushOver ? await call('trace', { after: 0 }) : news;
      lastSeq.current = Math.max(lastSeq.current, response.events.at(-1)?.seq ?? 0);
      setTrace((old) => addToTrace(isRushOver ? null : old, response));
      setError(null);
    };
    const timer = setTimeout(() => read().catch(setError), isSkipping ? SKIPPING_INTERVAL_MS : 0);
    return () => clearTimeout(timer);
  }, [version, role, isSkipping && trace]);
  return { trace, error };
}

/** Adds the new events of a response to those that the page has. */
export function addToTrace(old: LiveTrace | null, response: TraceResponse): LiveTrace {
  const oldEvents = old?.events ?? [];
  const lastSeq = oldEvents.at(-1)?.seq ?? 0;
  const added = response.events.filter(({ seq }) => seq > lastSeq);
  const isSkipping = lastSeq > 0 && hasGap(lastSeq, added);
  return { ...response, events: added.length === 0 ? oldEvents : dropOldest([...oldEvents, ...added]), isSkipping };
}

function hasGap(after: number, events: readonly TraceEvent[]): boolean {
  return (events.at(-1)?.seq ?? after) - after > events.length;
}

/** The page keeps as many events as the kiosk does. */
function dropOldest(events: readonly TraceEvent[]): TraceEvent[] {
  const elections = events.slice(0, -RECENT_EVENTS_MAX).filter(({ isElection }) => isElection);
  return [...elections.slice(-ELECTION_EVENTS_MAX), ...events.slice(-RECENT_EVENTS_MAX)];
}
