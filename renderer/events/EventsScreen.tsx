import { CalendarArrowDown, CalendarClock, CalendarDays, CalendarPlus, CircleSlash, ListChecks, Package, Pencil, Play } from 'lucide-react';
import { useState } from 'react';
import type { KioskView } from '../../shared/api/service';
import { matchesWords } from '../../shared/calendar/games';
import type { EventAction } from '../../shared/commands/event';
import { MINUTE_MS } from '../../shared/constants';
import type { EventState } from '../../shared/domain/events';
import { type EventPhase, getEventPhase, isOver, sortByDate } from '../../shared/domain/eventTimes';
import { countHeld } from '../../shared/domain/holds';
import { countListPlaces } from '../../shared/domain/listEvents';
import { listMissingGates } from '../../shared/readiness/missingGates';
import { getSiteTime, useNow } from '../api/clock';
import { isOffline } from '../features/offline';
import { getStockLevel, type StockLevel } from '../features/stock';
import { toast } from '../features/Toast';
import { useAction } from '../features/useAction';
import { messages } from '../messages';
import { Button } from '../ui/Button';
import { Dialog, DialogActions } from '../ui/Dialog';
import { refusalError } from '../ui/errors';
import { SearchBox } from '../ui/fields';
import { formatEventDate, formatEventStart, formatMoney, formatMonth, formatNumber } from '../ui/format';
import { EmptyState, PageHeader } from '../ui/layout';
import { type ConfirmedAction, EventDialog } from './EventDialog';
import { ImportDialog } from './ImportDialog';

/** The search field is shown only if there are more events than this. */
const SEARCH_BOX_THRESHOLD = 6;

export function EventsScreen({ view, onNavigate }: { view: KioskView; onNavigate: (page: 'lists' | 'packages') => void }) {
  const [edited, setEdited] = useState<{ event: EventState | null; model?: EventState; isNewDate: boolean } | null>(null);
  const [prompt, setPrompt] = useState<ConfirmPrompt | null>(null);
  const [isImporting, setIsImporting] = useState(false);
  const [query, setQuery] = useState('');
  const eventAction = useAction();
  const texts = messages.events;
  const now = useNow(MINUTE_MS);
  const run = async (action: EventAction, successText: string) => {
    const response = await eventAction.run({ op: 'event', action });
    if (response !== null) toast(response.ok ? successText : refusalError(response));
  };
  const events = sortByDate(view.events, now);
  const latestVersion = (event: EventState) => events.find(({ id }) => id === event.id) ?? event;
  const foundEvents = events.filter(({ name }) => matchesWords(name, query));
  const upcomingEvents = foundEvents.filter((event) => !isOver(event, now));
  // Postponed events come first, because they wait for the manager.
  upcomingEvents.sort((a, b) => Number(b.postponed ?? false) - Number(a.postponed ?? false));
  const months = upcomingEvents.map(({ starts, postponed }) =>
    postponed ? texts.phases.postponed : starts === undefined ? messages.sell.noDate : formatMonth(starts, view.site.timeZone),
  );
  const pastEvents = foundEvents.filter((event) => isOver(event, now));
  const renderCards = (list: readonly EventState[]) =>
    list.map((event) => (
      <EventCard
        key={event.id}
        event={event}
        phase={getEventPhase(event, now)}
        view={view}
        onEdit={(isNewDate) => setEdited({ event, isNewDate })}
        onCopy={() => setEdited({ event: null, model: event, isNewDate: false })}
        onClose={() => setPrompt({ kind: 'close', event })}
        onOpen={() => void run({ kind: 'open', event: event.id }, texts.opened(event.name))}
      />
    ));
  return (
    <div className="page events-page">
      <PageHeader title={texts.title}>
        {events.length > SEARCH_BOX_THRESHOLD && (
          <SearchBox
            className="events-search"
            aria-label={texts.search}
            placeholder={texts.search}
            spellCheck
            value={query}
            onValue={setQuery}
          />
        )}
        <Button icon={Package} onClick={() => onNavigate('packages')}>
          {messages.packages.title}
        </Button>
        <Button icon={ListChecks} onClick={() => onNavigate('lists')}>
          {messages.lists.title}
        </Button>
        <Button icon={CalendarArrowDown} onClick={() => setIsImporting(true)}>
          {messages.calendar.open}
        </Button>
        <Button kind="primary" icon={CalendarPlus} onClick={() => setEdited({ event: null, isNewDate: false })}>
          {texts.create}
        </Button>
      </PageHeader>
      {view.events.length === 0 && <EmptyState title={messages.sell.noEvents} hint={texts.noneHint} />}
      {events.length > 0 && foundEvents.length === 0 && <p className="empty">{texts.noMatch}</p>}
      {[...new Set(months)].map((month) => (
        <section key={month} className="stack">
          <h3>{month}</h3>
          <ul className="stack">{renderCards(upcomingEvents.filter((_, index) => months[index] === month))}</ul>
        </section>
      ))}
      {pastEvents.length > 0 && (
        <details className="past-events">
          <summary>{texts.past(pastEvents.length)}</summary>
          <ul className="stack">{renderCards(pastEvents)}</ul>
        </details>
      )}
      {isImporting && <ImportDialog view={view} onClose={() => setIsImporting(false)} />}
      {edited !== null && (
        <EventDialog
          event={edited.event && latestVersion(edited.event)}
          model={edited.model}
          isNewDate={edited.isNewDate}
          view={view}
          onAsk={(kind, event) => {
            setEdited(null);
            setPrompt({ kind, event });
          }}
          onClose={() => setEdited(null)}
        />
      )}
      {prompt !== null && (
        <ConfirmDialog
          key={prompt.kind}
          prompt={{ ...prompt, event: latestVersion(prompt.event) }}
          onClose={() => setPrompt(null)}
          onPostpone={() => setPrompt({ ...prompt, kind: 'postpone' })}
          onConfirm={() => {
            const { kind, event } = prompt;
            setPrompt(null);
            const { closed, postponed, opened, revalidated, cancelled } = texts;
            const describeSuccess = { close: closed, postpone: postponed, open: opened, revalidate: revalidated, cancel: cancelled }[kind];
            void run({ kind, event: event.id }, describeSuccess(event.name));
          }}
        />
      )}
      {eventAction.dialog}
    </div>
  );
}

interface ConfirmPrompt {
  readonly kind: ConfirmedAction;
  readonly event: EventState;
}

function ConfirmDialog({
  prompt: { kind, event },
  onConfirm,
  onPostpone,
  onClose,
}: {
  prompt: ConfirmPrompt;
  onConfirm: () => void;
  onPostpone: () => void;
  onClose: () => void;
}) {
  const texts = messages.events;
  const { name, sold, inside = 0 } = event;
  const { cancel } = messages.common;
  const { title, text, close, confirm } = {
    close: { title: texts.closeTitle(name), text: texts.closeText, close: cancel, confirm: texts.close },
    postpone: { title: texts.postponeTitle(name), text: texts.postponeText, close: cancel, confirm: texts.postpone },
    open: { title: texts.resumeTitle(name), text: texts.resumeText, close: cancel, confirm: texts.resume },
    revalidate: { title: texts.revalidateTitle, text: texts.revalidateText(name, inside), close: texts.keepUsed, confirm: texts.makeValid },
    cancel: { title: texts.cancelTitle(name), text: texts.cancelText(sold), close: texts.keep, confirm: texts.cancelEvent },
  }[kind];
  const isStop = kind === 'close' || kind === 'cancel';
  return (
    <Dialog title={title} onClose={onClose}>
      <p>{text}</p>
      {kind === 'postpone' && event.holds && <p>{texts.holdsFollow}</p>}
      <DialogActions close={close} confirm={confirm} danger={isStop} onConfirm={onConfirm}>
        {isStop && !event.postponed && <Button onClick={onPostpone}>{texts.postponeInstead}</Button>}
      </DialogActions>
    </Dialog>
  );
}

interface EventCardProps {
  readonly event: EventState;
  readonly phase: EventPhase;
  readonly view: KioskView;
  readonly onEdit: (isNewDate: boolean) => void;
  readonly onCopy: () => void;
  readonly onClose: () => void;
  readonly onOpen: () => void;
}

function EventCard({ event, phase, view, onEdit, onCopy, onClose, onOpen }: EventCardProps) {
  const { site } = view;
  const texts = messages.events;
  const stock = getStockLevel(event);
  const date =
    event.starts === undefined || event.postponed
      ? null
      : formatEventDate(event.starts, site.timeZone, new Date(getSiteTime()), event.allDay);
  const prices = event.categories.map(
    ({ name, price, comp }) =>
      `${name}\u00a0${price === 0 ? (comp ? messages.events.comp : messages.sell.free) : formatMoney(price, site.currency, true)}`,
  );
  const missingGates = event.inside === undefined ? [] : listMissingGates(view, [{ event: event.id }], getSiteTime());
  const counts = [
    texts.sold(formatNumber(event.sold)),
    event.holds !== undefined && messages.holds.count(formatNumber(countHeld(event))),
    countListPlaces(event) > 0 && messages.lists.places(formatNumber(countListPlaces(event))),
    event.inside !== undefined && messages.gate.inside(formatNumber(event.inside)),
  ].filter((count) => count !== false);
  const remaining = formatNumber(event.remaining);
  const status = describeStatus(stock, phase);
  const start = formatEventStart(event, site.timeZone);
  return (
    <li className={`event-card event-${stock}`} data-testid={`event-${event.id}`} data-open={event.open} data-phase={phase}>
      <div className="event-card-date flex-column">
        {date === null ? (
          <CalendarDays aria-hidden="true" />
        ) : (
          <>
            <span className="bold note">{date.month}</span>
            <span className="event-day numeric">{date.day}</span>
          </>
        )}
      </div>
      <div className="event-card-text">
        <p className="event-card-name flex-row">
          <strong>{event.name}</strong>
          <span className={`chip ${status.className}`}>{status.text}</span>
        </p>
        <p className="hint">
          {[event.postponed ? texts.oldDate(start) : start, ...(event.keep ? [messages.reserve.kept(event.keep)] : [])].join(' · ')}
        </p>
        <p className="hint">{prices.join(' · ')}</p>
      </div>
      <ul className="event-card-counts hint numeric">
        {counts.map((count) => (
          <li key={count}>{count}</li>
        ))}
        {missingGates.length > 0 && <li className="text-warn">{messages.attendance.missing(missingGates.length)}</li>}
      </ul>
      <div className="event-card-stock numeric">
        <strong>{isOffline(view) ? messages.reserve.left(remaining) : messages.sell.left(remaining, formatNumber(event.capacity))}</strong>
        <meter className="event-meter" min={0} max={event.capacity} value={event.remaining} aria-hidden="true" />
      </div>
      <div className="event-card-actions strip">
        <Button icon={Pencil} aria-label={messages.common.editLabel(event.name)} onClick={() => onEdit(false)}>
          {messages.common.edit}
        </Button>
        <Button className="event-copy" aria-label={`${texts.createLike}: ${event.name}`} onClick={onCopy}>
          {texts.createLike}
        </Button>
        {event.cancelled ? null : event.postponed ? (
          <Button kind="primary" icon={CalendarClock} aria-label={texts.newDateLabel(event.name)} onClick={() => onEdit(true)}>
            {texts.newDate}
          </Button>
        ) : event.open ? (
          <Button kind="quiet" icon={CircleSlash} aria-label={texts.closeLabel(event.name)} onClick={onClose}>
            {texts.close}
          </Button>
        ) : (
          <Button kind="primary" icon={Play} aria-label={texts.openLabel(event.name)} onClick={onOpen}>
            {texts.open}
          </Button>
        )}
      </div>
    </li>
  );
}

/** Returns the text and class of an event's status badge: a stock warning if few or no tickets are left, and otherwise its phase. */
function describeStatus(stock: StockLevel, phase: EventPhase): { text: string; className: string } {
  const { phases, stocks } = messages.events;
  if (phase === 'postponed') return { text: phases.postponed, className: 'chip-low' };
  if (stock === 'plenty') return { text: phases[phase], className: 'chip-member' };
  if (stock !== 'closed') return { text: stocks[stock], className: 'chip-low' };
  return { text: phases[phase === 'doors_open' || phase === 'started' ? 'upcoming' : phase], className: 'chip-closed' };
}
