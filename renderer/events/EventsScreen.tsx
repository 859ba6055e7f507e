import { CalendarPlus, CircleSlash, Pencil, Play } from 'lucide-react';
import { useState } from 'react';
import type { KioskView } from '../../shared/api/service';
import type { EventAction } from '../../shared/commands/event';
import type { EventState } from '../../shared/domain/events';
import { eventPhase, isOver, type Phase, sortByDate } from '../../shared/domain/eventTimes';
import { countHeld } from '../../shared/domain/holds';
import { useNow } from '../api/clock';
import { stockLevel } from '../features/stock';
import { toast } from '../features/Toast';
import { useAction } from '../features/useAction';
import { messages } from '../messages';
import { Button } from '../ui/Button';
import { Dialog, DialogActions } from '../ui/Dialog';
import { refusalError } from '../ui/errors';
import { formatFullDate, formatMoney, formatNumber } from '../ui/format';
import { EmptyState, PageHeader } from '../ui/layout';
import { EventDialog } from './EventDialog';

const MS_PER_MINUTE = 60_000;

export function EventsScreen({ view }: { view: KioskView }) {
  const [editedEvent, setEditedEvent] = useState<EventState | 'new' | null>(null);
  const [prompt, setPrompt] = useState<Prompt | null>(null);
  const eventAction = useAction();
  const now = useNow(MS_PER_MINUTE);
  const run = async (action: EventAction, successText: string) => {
    const response = await eventAction.run({ op: 'event', action });
    if (response !== null) toast(response.ok ? successText : refusalError(response));
  };
  const events = sortByDate(view.events, now);
  const latestVersion = (event: EventState) => events.find(({ id }) => id === event.id) ?? event;
  const upcomingEvents = events.filter((event) => !isOver(event, now));
  const pastEvents = events.filter((event) => isOver(event, now));
  const renderCards = (list: readonly EventState[]) =>
    list.map((event) => (
      <EventCard
        key={event.id}
        event={event}
        phase={eventPhase(event, now)}
        view={view}
        onEdit={() => setEditedEvent(event)}
        onClose={() => setPrompt({ kind: 'close', event })}
        onOpen={() => void run({ kind: 'open', event: event.id }, messages.events.opened(event.name))}
      />
    ));
  return (
    <div className="page events-page">
      <PageHeader title={messages.events.title}>
        <Button kind="primary" icon={CalendarPlus} onClick={() => setEditedEvent('new')}>
          {messages.events.create}
        </Button>
      </PageHeader>
      {view.events.length === 0 && <EmptyState title={messages.sell.noEvents} hint={messages.events.noneHint} />}
      <ul className="event-cards">{renderCards(upcomingEvents)}</ul>
      {pastEvents.length > 0 && (
        <details className="past-events">
          <summary>{messages.events.past(pastEvents.length)}</summary>
          <ul className="event-cards">{renderCards(pastEvents)}</ul>
        </details>
      )}
      {editedEvent !== null && (
        <EventDialog
          event={editedEvent === 'new' ? null : latestVersion(editedEvent)}
          view={view}
          onCancel={(event) => {
            setEditedEvent(null);
            setPrompt({ kind: 'cancel', event });
          }}
          onClose={() => setEditedEvent(null)}
        />
      )}
      {prompt !== null && (
        <ConfirmDialog
          prompt={{ ...prompt, event: latestVersion(prompt.event) }}
          onClose={() => setPrompt(null)}
          onConfirm={() => {
            const { kind, event } = prompt;
            setPrompt(null);
            const successText = kind === 'close' ? messages.events.closed(event.name) : messages.events.cancelled(event.name);
            void run({ kind, event: event.id }, successText);
          }}
        />
      )}
      {eventAction.dialog}
    </div>
  );
}

interface Prompt {
  readonly kind: 'close' | 'cancel';
  readonly event: EventState;
}

function ConfirmDialog({ prompt: { kind, event }, onConfirm, onClose }: { prompt: Prompt; onConfirm: () => void; onClose: () => void }) {
  const isClose = kind === 'close';
  return (
    <Dialog title={isClose ? messages.events.closeTitle(event.name) : messages.events.cancelTitle(event.name)} onClose={onClose}>
      <p>{isClose ? messages.events.closeText : messages.events.cancelText(event.sold)}</p>
      <DialogActions
        close={isClose ? messages.common.cancel : messages.events.keep}
        confirm={isClose ? messages.events.close : messages.events.cancelEvent}
        danger
        onConfirm={onConfirm}
      />
    </Dialog>
  );
}

interface EventCardProps {
  readonly event: EventState;
  readonly phase: Phase;
  readonly view: KioskView;
  readonly onEdit: () => void;
  readonly onClose: () => void;
  readonly onOpen: () => void;
}

function EventCard({ event, phase, view: { site }, onEdit, onClose, onOpen }: EventCardProps) {
  const stock = stockLevel(event);
  return (
    <li
      className={`card event-card stack ${stock === 'closed' ? 'card-quiet' : ''}`}
      data-testid={`event-${event.id}`}
      data-open={event.open}
    >
      <header className="strip">
        <h3>{event.name}</h3>
        <span className={`chip ${stock === 'closed' ? 'chip-closed' : stock === 'plenty' ? 'chip-member' : 'chip-low'}`}>
          {stock === 'plenty' || stock === 'closed' ? messages.events.phases[phase] : messages.events.stocks[stock]}
        </span>
      </header>
      <p className="hint">{event.starts === undefined ? messages.sell.open : formatFullDate(event.starts, site.timeZone)}</p>
      <p className="event-card-count numeric">
        <strong>{messages.events.sold(formatNumber(event.sold), formatNumber(event.capacity))}</strong>
        <span>{messages.events.left(formatNumber(event.remaining))}</span>
        {event.holds !== undefined && <span>{messages.holds.count(formatNumber(countHeld(event)))}</span>}
        {event.inside !== undefined && <span>{messages.gate.inside(formatNumber(event.inside))}</span>}
      </p>
      <meter
        className="event-meter"
        min={0}
        max={event.capacity}
        value={event.sold}
        aria-label={messages.events.sold(formatNumber(event.sold), formatNumber(event.capacity))}
      />
      {event.keep ? <p className="hint">{messages.reserve.kept(event.keep)}</p> : null}
      <ul className="event-card-prices cluster">
        {event.categories.map(({ id, name, price }) => (
          <li key={id} className="chip">
            {name} <strong>{price === 0 ? messages.sell.free : formatMoney(price, site.currency)}</strong>
          </li>
        ))}
      </ul>
      <div className="event-card-actions strip">
        <Button icon={Pencil} aria-label={messages.common.editThis(event.name)} onClick={onEdit}>
          {messages.common.edit}
        </Button>
        {event.cancelled ? null : event.open ? (
          <Button icon={CircleSlash} aria-label={messages.events.closeThis(event.name)} onClick={onClose}>
            {messages.events.close}
          </Button>
        ) : (
          <Button kind="primary" icon={Play} aria-label={messages.events.openThis(event.name)} onClick={onOpen}>
            {messages.events.open}
          </Button>
        )}
      </div>
    </li>
  );
}
