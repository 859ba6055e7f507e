import type { KioskView } from '../../shared/api/service';
import { dayRange } from '../../shared/domain/day';
import type { EventState } from '../../shared/domain/events';
import { isOnDay } from '../../shared/domain/eventTimes';
import { useNow } from '../api/clock';
import { ALL, eventOptions, Picker } from '../features/filters';
import { messages } from '../messages';
import { formatFullDate, formatNumber } from '../ui/format';

const DAY_CHECK_INTERVAL_MS = 60_000;

/** Returns the events that this gate admits: the selected one, or all of today's if `gate` is null. */
export function useGateEvents({ events, site }: KioskView, gate: string | null): readonly EventState[] {
  const now = useNow(DAY_CHECK_INTERVAL_MS);
  const today = dayRange(now, site.timeZone, 0);
  return events.filter((event) => (gate === null ? isOnDay(event, today, now) : event.id === gate));
}

interface GateEventsProps {
  readonly view: KioskView;
  readonly events: readonly EventState[];
  /** The id of the selected event, or null for all of today's events. */
  readonly gate: string | null;
  readonly onGate: (gate: string | null) => void;
}

/** Lets the clerk choose whether the gate accepts tickets for one event or for all of today's events, and lists those events. */
export function GateEvents({ view, events, gate, onGate }: GateEventsProps) {
  return (
    <div className="gate-events">
      <Picker
        label={messages.gate.events}
        value={gate ?? ALL}
        onChange={(event) => onGate(event === ALL ? null : event)}
        all={messages.gate.today}
        options={eventOptions(view.events)}
      />
      <ul data-testid="gate-events">
        {events.map((event) => (
          <li key={event.id}>
            <EventLine event={event} timeZone={view.site.timeZone} />
            <strong className="gate-inside">{messages.gate.inside(formatNumber(countInside(view, event)))}</strong>
          </li>
        ))}
        {events.length === 0 && <li className="gate-none">{messages.gate.none}</li>}
      </ul>
    </div>
  );
}

/** Returns how many people are inside: the count in the log, adjusted by this gate's scans that are not in the log yet. */
function countInside({ reserve }: KioskView, { id, inside = 0 }: EventState): number {
  return Math.max(0, inside + (reserve?.inside.find(({ event }) => event === id)?.n ?? 0));
}

export function EventLine({ event: { name, starts, allDay }, timeZone }: { readonly event: EventState; readonly timeZone: string }) {
  return (
    <span className="event-line">
      <strong>{name}</strong>
      {starts !== undefined && <span>{formatFullDate(starts, timeZone, allDay)}</span>}
    </span>
  );
}
