import { CalendarClock, CalendarDays, CalendarX, CircleSlash, Copy, Pencil, Play, TicketCheck } from 'lucide-react';
import type { KioskView } from '../../shared/api/service';
import type { EventState } from '../../shared/domain/events/events';
import { type EventPhase, getEventPhase } from '../../shared/domain/events/eventTimes';
import { countHeld } from '../../shared/domain/events/holds';
import { countListPlaces } from '../../shared/domain/gate/listEvents';
import { listMissingGates } from '../../shared/readiness/missingGates';
import { getSiteTime } from '../api/clock';
import { describeTickets } from '../features/attendance/expected';
import { listQuotas } from '../features/event-forms/eventForm';
import { getStockLevel, type StockLevel } from '../features/stock/stock';
import { messages } from '../messages';
import { Button } from '../ui/Button';
import { formatDateTime, formatEventStart, formatMoney, formatNumber } from '../ui/format';
import { ListRow } from '../ui/List';
import type { ConfirmedAction } from './EventDialog';

interface EventRowProps {
  readonly event: EventState;
  /** In ms since 1970. */
  readonly now: number;
  readonly view: KioskView;
  readonly onEdit: (isNewDate: boolean) => void;
  readonly onCopy: () => void;
  readonly onAsk: (kind: ConfirmedAction) => void;
  readonly onReopen: () => void;
}

function describeEvent(event: EventState, now: number, { site: { timeZone, currency } }: KioskView) {
  const texts = messages.events;
  const prices = event.categories.map(
    ({ name, price, comp }) =>
      `${name}\u00a0${price === 0 ? (comp ? texts.comp : messages.sell.free) : formatMoney(price, currency, true)}`,
  );
  const start = formatEventStart(event, timeZone);
  const quotas = listQuotas(event.categories);
  const facts = [
    event.postponed ? texts.oldDate(start) : start,
    (event.inside ?? 0) > event.sold ? describeTickets(event) : texts.sold(formatNumber(event.sold)),
    quotas !== '' && texts.quotas(quotas),
    event.holds !== undefined && messages.holds.count(formatNumber(countHeld(event))),
    event.heldBack !== undefined && texts.offSale(formatNumber(event.heldBack)),
    countListPlaces(event) > 0 && messages.lists.places(formatNumber(countListPlaces(event))),
    event.inside !== undefined && messages.gate.inside(formatNumber(event.inside)),
  ];
  return { prices, facts, status: describeStatus(getStockLevel(event), getEventPhase(event, now)) };
}

/** Returns what an event's row shows, for the search. */
export function listEventTexts(event: EventState, now: number, view: KioskView): readonly (string | false)[] {
  const { prices, facts, status } = describeEvent(event, now, view);
  return [event.name, ...facts, status.text, ...prices];
}

/** An event with its date, state and stock. Its prices, and what else can be done with it, open with the row. */
export function EventRow({ event, now, view, onEdit, onCopy, onAsk, onReopen }: EventRowProps) {
  const { timeZone } = view.site;
  const { name, postponed, cancelled } = event;
  const texts = messages.events;
  const phase = getEventPhase(event, now);
  const { prices, facts, status } = describeEvent(event, now, view);
  const missingGates = event.inside === undefined ? [] : listMissingGates(view, [{ event: event.id }], getSiteTime());
  const edit = { 'aria-label': messages.common.editLabel(name), onClick: () => onEdit(false) };
  const needsDate = postponed && !cancelled;
  return (
    <ListRow
      data-testid={`event-${event.id}`}
      data-open={event.open}
      data-phase={phase}
      tone={cancelled ? 'quiet' : undefined}
      lead={<DateStub starts={postponed ? undefined : event.starts} now={now} timeZone={timeZone} />}
      title={name}
      detail={
        <>
          {facts.filter(Boolean).join(' · ')}
          {missingGates.length > 0 && <span className="text-warn"> · {messages.attendance.missing(missingGates.length)}</span>}
        </>
      }
      value={
        <>
          {!event.cancelled && messages.sell.left(formatNumber(event.remaining), formatNumber(event.capacity))}
          <span className={`event-row-state ${status.className}`}>{status.text}</span>
        </>
      }
      action={
        needsDate
          ? { label: texts.newDate, 'aria-label': texts.newDateLabel(name), onClick: () => onEdit(true) }
          : { label: messages.common.edit, ...edit }
      }
    >
      <p className="hint">{[...prices, ...(event.keep ? [messages.reserve.kept(event.keep)] : [])].join(' · ')}</p>
      <div className="cluster">
        {needsDate && (
          <Button icon={Pencil} {...edit}>
            {messages.common.edit}
          </Button>
        )}
        <Button icon={Copy} aria-label={`${texts.createLike}: ${name}`} onClick={onCopy}>
          {texts.createLike}
        </Button>
        {!cancelled && (
          <>
            {!postponed && (
              <Button
                icon={event.open ? CircleSlash : Play}
                aria-label={(event.open ? texts.closeLabel : texts.openLabel)(name)}
                onClick={event.open ? () => onAsk('close') : onReopen}
              >
                {event.open ? texts.close : texts.open}
              </Button>
            )}
            <Button icon={postponed ? Play : CalendarClock} onClick={() => onAsk(postponed ? 'open' : 'postpone')}>
              {postponed ? texts.resume : texts.postpone}
            </Button>
            {event.inside !== undefined && (
              <Button icon={TicketCheck} onClick={() => onAsk('revalidate')}>
                {texts.revalidate}
              </Button>
            )}
            <Button icon={CalendarX} className="text-bad" onClick={() => onAsk('cancel')}>
              {texts.cancelEvent}
            </Button>
          </>
        )}
      </div>
    </ListRow>
  );
}

/** It needs no year, because the whole date stands beside it. */
function DateStub({ starts, now, timeZone }: { starts: string | undefined; now: number; timeZone: string }) {
  const isToday = starts !== undefined && formatDateTime(starts, 'date', timeZone) === formatDateTime(now, 'date', timeZone);
  return (
    <span className="event-row-date flex-column" aria-hidden="true">
      {starts === undefined ? (
        <CalendarDays />
      ) : (
        <>
          <span className="note">{isToday ? messages.sales.periods.today : formatDateTime(starts, 'month', timeZone, starts)}</span>
          <span className="bold numeric">{formatDateTime(starts, 'day', timeZone)}</span>
        </>
      )}
    </span>
  );
}

/** Returns the text and class of an event's state: a stock warning if few or no tickets are left, and otherwise its phase. */
function describeStatus(stock: StockLevel, phase: EventPhase): { text: string; className: string } {
  const { phases, stocks } = messages.events;
  if (phase === 'postponed') return { text: phases.postponed, className: 'text-warn' };
  if (stock === 'plenty') return { text: phases[phase], className: 'text-good' };
  if (stock !== 'closed') return { text: stocks[stock], className: 'text-warn' };
  return { text: phases[phase === 'doors_open' || phase === 'started' ? 'upcoming' : phase], className: 'quiet' };
}
