import type { KioskView } from '../../shared/api/service';
import { getDayRange } from '../../shared/domain/day';
import type { EventState } from '../../shared/domain/events';
import { isOnDay } from '../../shared/domain/eventTimes';
import { useNow } from '../api/clock';
import { messages } from '../messages';
import { formatEventStart, formatNumber } from '../ui/format';
import { ScrollRegion } from '../ui/layout';

const DAY_CHECK_INTERVAL_MS = 60_000;

/** Returns the events that this gate admits guests to. `gateEventId` is the id of a single event, or null for all of today's events. */
export function useGateEvents({ events, site }: KioskView, gateEventId: string | null): readonly EventState[] {
  const now = useNow(DAY_CHECK_INTERVAL_MS);
  const today = getDayRange(now, site.timeZone, 0);
  return events.filter((event) => (gateEventId === null ? isOnDay(event, today, now) : event.id === gateEventId));
}

/** Lists the gate's events, each with the number of guests who are inside. */
export function GateEvents({ view, events }: { readonly view: KioskView; readonly events: readonly EventState[] }) {
  return (
    <ScrollRegion className="gate-events" aria-label={messages.gate.guestsInside}>
      <ul data-testid="gate-events">
        {events.map((event) => (
          <li key={event.id}>
            <EventLine event={event} timeZone={view.site.timeZone} />
            <strong className="gate-inside numeric">{messages.gate.inside(formatNumber(countGuestsInside(view, event)))}</strong>
          </li>
        ))}
        {events.length === 0 && <li className="text-warn">{messages.gate.none}</li>}
      </ul>
    </ScrollRegion>
  );
}

/** Returns how many people are inside: the count in the log, adjusted by this gate's scans that are not in the log yet. */
function countGuestsInside({ reserve }: KioskView, { id, inside = 0 }: EventState): number {
  return Math.max(0, inside + (reserve?.inside.find(({ event }) => event === id)?.n ?? 0));
}

export function EventLine({ event, timeZone }: { readonly event: EventState; readonly timeZone: string }) {
  return (
    <span className="event-line">
      <strong>{event.name}</strong>
      {event.starts !== undefined && <span>{formatEventStart(event, timeZone)}</span>}
    </span>
  );
}
