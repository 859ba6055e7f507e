import { CalendarDays, CircleSlash, TriangleAlert } from 'lucide-react';
import type { EventState } from '../../shared/domain/events';
import { eventPhase } from '../../shared/domain/eventTimes';
import { siteTime } from '../api/clock';
import { windowMode } from '../api/queries';
import { canBeSold, type Stock, stockLevel } from '../features/stock';
import { messages } from '../messages';
import { formatEventDate, formatFullDate, formatNumber } from '../ui/format';

interface EventTileProps {
  readonly event: EventState;
  readonly timeZone: string;
  /** If true, the remaining tickets are those in this kiosk's reserve. */
  readonly offline: boolean;
  /** Warns that some tickets are in the reserves of unreachable kiosks. */
  readonly reserveWarning: string | null;
  readonly selected: boolean;
  readonly onSelect: () => void;
}

/** An event's button, styled as a ticket. The stub shows the date, and the body shows the name and the number of tickets left. */
export function EventTile({ event, timeZone, offline, reserveWarning, selected, onSelect }: EventTileProps) {
  const stock = stockLevel(event);
  const phase = eventPhase(event, siteTime());
  return (
    <button type="button" className={`event event-${stock}`} aria-pressed={selected} disabled={!canBeSold(event)} onClick={onSelect}>
      <Stub
        starts={event.starts}
        timeZone={timeZone}
        phaseLabel={phase === 'doors_open' || phase === 'started' ? messages.events.phases[phase] : null}
      />
      <span className="event-body flex-column">
        <span className="event-name clamp">{event.name}</span>
        <span className="event-stock flex-row numeric">
          {(stock === 'sold_out' || stock === 'closed') && <CircleSlash aria-hidden="true" />}
          {stock === 'low' && <TriangleAlert aria-hidden="true" />}
          {stockText(event, stock, offline)}
        </span>
        {windowMode() === 'demo' && !offline && event.lent !== undefined && (
          <span className="event-reserve">{messages.reserve.hasReserve}</span>
        )}
        {reserveWarning !== null && <span className="event-away">{reserveWarning}</span>}
        <meter className="event-meter" min={0} max={event.capacity} value={event.remaining} aria-hidden="true" />
      </span>
    </button>
  );
}

/** Shows the event's date. A `phaseLabel`, such as "Doors open", replaces the start time. */
function Stub({ starts, timeZone, phaseLabel }: { starts: string | undefined; timeZone: string; phaseLabel: string | null }) {
  if (starts === undefined) {
    return (
      <span className="event-stub flex-column">
        <CalendarDays aria-hidden="true" />
        <span className="event-when">{messages.sell.open}</span>
      </span>
    );
  }
  const { month, day, when } = formatEventDate(starts, timeZone, new Date(siteTime()));
  return (
    <span className="event-stub flex-column">
      <span className="visually-hidden">{formatFullDate(starts, timeZone)}</span>
      <span className="event-month note" aria-hidden="true">
        {month}
      </span>
      <span className="event-day numeric" aria-hidden="true">
        {day}
      </span>
      <span className="event-when" aria-hidden={phaseLabel === null}>
        {phaseLabel ?? when}
      </span>
    </span>
  );
}

function stockText({ remaining, capacity, cancelled }: EventState, stock: Stock, offline: boolean): string {
  if (cancelled) return messages.events.phases.cancelled;
  if (offline && stock !== 'closed') return remaining === 0 ? messages.reserve.noneLeft : messages.reserve.left(formatNumber(remaining));
  switch (stock) {
    case 'sold_out':
      return messages.sell.soldOut;
    case 'closed':
      return messages.sell.closed;
    case 'low':
      return messages.sell.low(formatNumber(remaining));
    case 'plenty':
      return messages.sell.left(formatNumber(remaining), formatNumber(capacity));
  }
}
