import { CalendarDays, CircleSlash, TriangleAlert } from 'lucide-react';
import { hasAccess } from '../../shared/api/access';
import type { KioskView } from '../../shared/api/service';
import { MINUTE_MS } from '../../shared/constants';
import type { EventState } from '../../shared/domain/events/events';
import { getEventPhase, isOver } from '../../shared/domain/events/eventTimes';
import { useView, windowMode } from '../api/queries';
import { isOffline, lacksReserve } from '../features/stock/offline';
import { canBeSold, getStockLevel, type StockLevel } from '../features/stock/stock';
import { ignoreDoubleTap } from '../input/touch';
import { messages } from '../messages';
import { Button } from '../ui/Button';
import { formatEventDate, formatFullDate, formatNumber } from '../ui/format';
import { EmptyState } from '../ui/layout';
import { memo } from '../ui/select';
import { listEvents } from './checkout/state';
import { dispatch, useCheckout } from './checkout/store';
import { EventName, useSchool } from './EventName';
import { findReserveWarning } from './sellCheck';
import { useSelectionInView } from './useSelectionInView';

/** The events that are on sale. `onEvents` opens the Events screen. */
export function EventList({ onEvents }: { readonly onEvents: () => void }) {
  const school = useSchool();
  const { events, selected, today, now } = useCheckout((state) => ({
    events: listEvents(state),
    selected: state.selection?.event,
    today: state.today.from,
    now: state.now - (state.now % MINUTE_MS),
  }));
  const tiles = useView((view) => events.map((event) => describeTile(event, view, now)));
  const list = useSelectionInView(selected);
  return (
    <section className="events" aria-label={messages.events.title} ref={list}>
      {tiles.length === 0 && <NothingToSell onEvents={onEvents} />}
      {tiles.map((tile) => (
        <EventTile key={tile.event.id} {...tile} selected={tile.event.id === selected} school={school} today={today} />
      ))}
    </section>
  );
}

function NothingToSell({ onEvents }: { readonly onEvents: () => void }) {
  const cause = useCheckout(({ events, now }) =>
    events.length === 0 ? 'noEvents' : events.every((event) => isOver(event, now)) ? 'allOver' : 'noneOpen',
  );
  const mayEdit = useView(({ session }) => hasAccess(session, ['events']));
  return (
    <EmptyState title={messages.sell[cause]} hint={messages.sell[cause === 'noEvents' ? 'noEventsHint' : 'allOverHint']}>
      {mayEdit && <Button onClick={onEvents}>{messages.sell.toEvents}</Button>}
    </EmptyState>
  );
}

function describeTile(event: EventState, view: KioskView, now: number) {
  const reserve = { offline: isOffline(view), hasReserve: !lacksReserve(view, event.id), warning: findReserveWarning(view, event) };
  return { event, ...reserve, phase: getEventPhase(event, now), timeZone: view.site.timeZone };
}

type EventTileProps = ReturnType<typeof describeTile> & { readonly selected: boolean; readonly school: string; readonly today: number };

/** An event's button, styled as a ticket. The stub shows the date, and the body shows the name and the number of tickets left. */
const EventTile = memo((props: EventTileProps) => {
  const { event, phase, selected, offline, warning, school, timeZone, today } = props;
  const stock = getStockLevel(event);
  return (
    <button
      type="button"
      className={`event event-${stock}`}
      aria-pressed={selected}
      disabled={!canBeSold(event)}
      onClick={ignoreDoubleTap(() => dispatch({ type: 'select_event', event: event.id }))}
    >
      <DateBadge starts={event.starts} allDay={event.allDay} timeZone={timeZone} today={today} />
      <span className="event-body flex-column">
        <span className="event-name">
          <EventName name={event.name} school={school} />
        </span>
        {(phase === 'doors_open' || phase === 'started') && <span className="event-phase note">{messages.events.phases[phase]}</span>}
        <span className="event-stock flex-row numeric">
          {(stock === 'sold_out' || stock === 'closed') && <CircleSlash className="icon-small" />}
          {stock === 'low' && <TriangleAlert className="icon-small" />}
          {describeStock(props, stock)}
        </span>
        {windowMode() === 'demo' && !offline && event.lent !== undefined && (
          <span className="event-reserve">{messages.reserve.hasReserve}</span>
        )}
        {warning !== null && <span className="event-away">{warning}</span>}
        <meter className="event-meter" min={0} max={event.capacity} value={event.remaining} aria-hidden="true" />
      </span>
    </button>
  );
});

const DateBadge = memo(
  ({ starts, allDay, timeZone, today }: Pick<EventState & EventTileProps, 'starts' | 'allDay' | 'timeZone' | 'today'>) => {
    if (starts === undefined) {
      return (
        <span className="event-stub flex-column">
          <CalendarDays />
          <span className="event-when">{messages.sell.noDate}</span>
        </span>
      );
    }
    const { month, day, weekdayAndTime } = formatEventDate(starts, timeZone, new Date(today), allDay);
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
  },
);

function describeStock({ event, offline, hasReserve }: EventTileProps, stock: StockLevel): string {
  const { remaining, capacity, cancelled, postponed } = event;
  if (cancelled) return messages.events.phases.cancelled;
  if (postponed) return messages.sell.postponed;
  if (offline && stock === 'sold_out') return hasReserve ? messages.reserve.noneLeft : messages.reserve.none;
  if (offline && stock !== 'closed') return messages.reserve.left(formatNumber(remaining));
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
