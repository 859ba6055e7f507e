import type { KioskView } from '../../shared/api/service';
import { dayRange } from '../../shared/domain/day';
import type { EventState } from '../../shared/domain/events';
import { isOnDay } from '../../shared/domain/eventTimes';
import { useNow } from '../api/clock';
import { ALL, eventOptions, Picker } from '../features/filters';
import { messages } from '../messages';
import { formatFullDate, formatNumber } from '../ui/format';

/** How often the current day is checked. */
const POLL_MS = 60_000;

/** The events that a gate lets in. */
export function useGateEvents({ events, site }: KioskView, gate: string | null): readonly EventState[] {
  const now = useNow(POLL_MS);
  const today = dayRange(now, site.timeZone, 0);
  return events.filter((event) => (gate === null ? isOnDay(event, today, now) : event.id === gate));
}

interface GateEventsProps {
  readonly view: KioskView;
  /** The events that the gate admits to. */
  readonly events: readonly EventState[];
  /** An event; null for those of today. */
  readonly gate: string | null;
  readonly onGate: (gate: string | null) => void;
}

/** Selects whether the gate admits to one event or to all of today's, and lists those events. */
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
            <strong className="gate-inside">{messages.gate.inside(formatNumber(event.inside ?? 0))}</strong>
          </li>
        ))}
        {events.length === 0 && <li className="gate-none">{messages.gate.none}</li>}
      </ul>
    </div>
  );
}

/** An event with its date. */
export function EventLine({ event: { name, starts }, timeZone }: { readonly event: EventState; readonly timeZone: string }) {
  return (
    <span className="event-line">
      <strong>{name}</strong>
      {starts !== undefined && <span>{formatFullDate(starts, timeZone)}</span>}
    </span>
  );
}
