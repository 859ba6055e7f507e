import type { KioskView } from '../../shared/api/service';
import { getDayRange } from '../../shared/domain/day';
import type { EventState } from '../../shared/domain/events/events';
import { gateAcceptsEvent, isOnDay, sortByDate } from '../../shared/domain/events/eventTimes';
import { useNow } from '../api/clock';
import { messages } from '../messages';
import { describeEventDate } from '../ui/format';
import { ScrollRegion } from '../ui/layout';
import { GateAttendance } from './GateAttendance';

const CLOCK_INTERVAL_MS = 10_000;

interface GateSchedule {
  /** The events that this gate admits guests to. */
  readonly events: readonly EventState[];
  /** Today's other events, if the gate follows the clock. The clerk may admit their tickets one by one. */
  readonly waiting: readonly EventState[];
}

/** `gateEventId` is the id of the event that the clerk has chosen, or null for the events that are on. */
export function useGateEvents(view: KioskView, gateEventId: string | null): GateSchedule {
  return getGateSchedule(view, gateEventId, useNow(CLOCK_INTERVAL_MS));
}

export function getGateSchedule({ events, site }: KioskView, gateEventId: string | null, now: number): GateSchedule {
  if (gateEventId !== null) return { events: events.filter(({ id }) => id === gateEventId), waiting: [] };
  const today = getDayRange(now, site.timeZone, 0);
  const schedule = events.filter((event) => !event.cancelled && !event.postponed && isOnDay(event, today, now));
  const accepted = schedule.filter((event) => gateAcceptsEvent(today, event, schedule, now));
  return { events: sortByDate(accepted, now), waiting: schedule.filter((event) => !accepted.includes(event)) };
}

/** Lists the gate's events, each with the number of guests who are inside. */
export function GateEvents({ view, events }: { readonly view: KioskView; readonly events: readonly EventState[] }) {
  if (events.length === 0) return null;
  return (
    <ScrollRegion className="gate-events" aria-label={messages.gate.guestsInside}>
      <ul data-testid="gate-events">
        {events.map((event) => (
          <GateAttendance key={event.id} view={view} event={event} inside={countGuestsInside(view, event)}>
            <EventLine event={event} timeZone={view.site.timeZone} />
          </GateAttendance>
        ))}
      </ul>
    </ScrollRegion>
  );
}

/** Returns how many people are inside: the count in the log, adjusted by this gate's scans that are not in the log yet. */
function countGuestsInside({ reserve }: KioskView, { id, inside = 0 }: EventState): number {
  return Math.max(0, inside + (reserve?.inside.find(({ event }) => event === id)?.n ?? 0));
}

function EventLine({ event, timeZone }: { readonly event: EventState; readonly timeZone: string }) {
  return (
    <span className="event-line">
      <strong>{event.name}</strong>
      {(event.postponed || event.starts) && <span>{describeEventDate(event, timeZone)}</span>}
    </span>
  );
}
