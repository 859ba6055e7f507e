import { CalendarDays, CircleSlash, TriangleAlert } from 'lucide-react';
import type { KioskView } from '../../shared/api/service';
import type { EventState } from '../../shared/domain/events';
import { getEventPhase } from '../../shared/domain/eventTimes';
import { getSiteTime } from '../api/clock';
import { windowMode } from '../api/queries';
import { isOffline, lacksReserve } from '../features/stock/offline';
import { canBeSold, getStockLevel, type StockLevel } from '../features/stock/stock';
import { ignoreDoubleTap } from '../input/touch';
import { messages } from '../messages';
import { formatEventDate, formatFullDate, formatNumber } from '../ui/format';
import { EventName } from './EventName';
import { findReserveWarning } from './sellCheck';

interface EventTileProps {
  readonly event: EventState;
  readonly view: KioskView;
  readonly school: string;
  readonly selected: boolean;
  readonly onSelect: () => void;
}

/** An event's button, styled as a ticket. The stub shows the date, and the body shows the name and the number of tickets left. */
export function EventTile({ event, view, school, selected, onSelect }: EventTileProps) {
  const reserveWarning = findReserveWarning(view, event);
  const stock = getStockLevel(event);
  const phase = getEventPhase(event, getSiteTime());
  return (
    <button
      type="button"
      className={`event event-${stock}`}
      aria-pressed={selected}
      disabled={!canBeSold(event)}
      onClick={ignoreDoubleTap(onSelect)}
    >
      <DateBadge event={event} timeZone={view.site.timeZone} />
      <span className="event-body flex-column">
        <span className="event-name">
          <EventName name={event.name} school={school} />
        </span>
        {(phase === 'doors_open' || phase === 'started') && <span className="event-phase note">{messages.events.phases[phase]}</span>}
        <span className="event-stock flex-row numeric">
          {(stock === 'sold_out' || stock === 'closed') && <CircleSlash className="icon-small" />}
          {stock === 'low' && <TriangleAlert className="icon-small" />}
          {describeStock(event, stock, view)}
        </span>
        {windowMode() === 'demo' && !isOffline(view) && event.lent !== undefined && (
          <span className="event-reserve">{messages.reserve.hasReserve}</span>
        )}
        {reserveWarning !== null && <span className="event-away">{reserveWarning}</span>}
        <meter className="event-meter" min={0} max={event.capacity} value={event.remaining} aria-hidden="true" />
      </span>
    </button>
  );
}

function DateBadge({ event: { starts, allDay }, timeZone }: { event: EventState; timeZone: string }) {
  if (starts === undefined) {
    return (
      <span className="event-stub flex-column">
        <CalendarDays />
        <span className="event-when">{messages.sell.noDate}</span>
      </span>
    );
  }
  const { month, day, weekdayAndTime } = formatEventDate(starts, timeZone, new Date(getSiteTime()), allDay);
  return (
    <span className="event-stub flex-column">
      <span className="visually-hidden">{formatFullDate(starts, timeZone, allDay)}</span>
      <span className="bold note" aria-hidden="true">
        {month}
      </span>
      <span className="event-day numeric" aria-hidden="true">
        {day}
      </span>
      <span className="event-when" aria-hidden="true">
        {weekdayAndTime}
      </span>
    </span>
  );
}

function describeStock({ id, remaining, capacity, cancelled, postponed }: EventState, stock: StockLevel, view: KioskView): string {
  if (cancelled) return messages.events.phases.cancelled;
  if (postponed) return messages.sell.disabled.postponed;
  if (isOffline(view) && stock === 'sold_out') return lacksReserve(view, id) ? messages.reserve.none : messages.reserve.noneLeft;
  if (isOffline(view) && stock !== 'closed') return messages.reserve.left(formatNumber(remaining));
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
