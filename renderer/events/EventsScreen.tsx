import { CalendarArrowDown, CalendarPlus, ListChecks, Package } from 'lucide-react';
import { useState } from 'react';
import type { KioskView } from '../../shared/api/service';
import type { EventAction } from '../../shared/commands/events/event.format';
import { MINUTE_MS } from '../../shared/constants';
import type { EventState } from '../../shared/domain/events/events';
import { isOver, sortByDate } from '../../shared/domain/events/eventTimes';
import { isSeasonList } from '../../shared/domain/gate/listEvents';
import { searchList } from '../../shared/domain/sales/search';
import { useNow } from '../api/clock';
import { routeQuery, useQuery, useView } from '../api/queries';
import { useAction } from '../features/actions/useAction';
import { isCutOff } from '../features/attendance/cutOff';
import { toast } from '../features/feedback/Toast';
import { messages } from '../messages';
import { Button } from '../ui/Button';
import { Dialog, DialogActions } from '../ui/Dialog';
import { refusalError } from '../ui/errors';
import { SearchBox } from '../ui/fields';
import { describeEventDate, formatMoney, joinFacts } from '../ui/format';
import { List } from '../ui/List';
import { FoldedList } from '../ui/LongList';
import { EmptyState, Page } from '../ui/layout';
import { type ConfirmedAction, EventDialog } from './EventDialog';
import { EventRow, listEventTexts } from './EventRow';
import { ImportDialog, type Imported } from './ImportDialog';
import { ListsDialog, type NewEvents } from './ListsDialog';
import { type PriceChange, PricesDialog } from './PricesDialog';

/** The search field is shown only if there are more events than this. */
const SEARCH_BOX_THRESHOLD = 6;

export function EventsScreen({ view, onNavigate }: { view: KioskView; onNavigate: (page: 'lists' | 'packages') => void }) {
  const [edited, setEdited] = useState<{ event: EventState | null; model?: EventState; isNewDate: boolean } | null>(null);
  /** The open question, and those that wait behind it. */
  const [[prompt = null, ...nextPrompts], setPrompts] = useState<readonly ConfirmPrompt[]>([]);
  const setPrompt = (next: ConfirmPrompt | null) => setPrompts([...(next ? [next] : []), ...nextPrompts]);
  /** The toast for the edited event waits until this offer is closed, because it would cover the buttons. */
  const [priceOffer, setPriceOffer] = useState<{ change: PriceChange; savedText: string } | null>(null);
  const [created, setCreated] = useState<NewEvents | null>(null);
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
  const foundEvents = searchList(
    events,
    query,
    ({ name }) => ({ texts: [name] }),
    (event) => ({ texts: listEventTexts(event, now, view) }),
  );
  const isToCome = (event: EventState) => !event.cancelled && !isOver(event, now);
  const upcomingEvents = foundEvents.filter(isToCome);
  // Postponed events come first, because they wait for the manager.
  upcomingEvents.sort((a, b) => Number(b.postponed ?? false) - Number(a.postponed ?? false));
  const cancelledEvents = foundEvents.filter((event) => event.cancelled && !isOver(event, now));
  const [nextCancelled] = cancelledEvents;
  const pastEvents = foundEvents.filter((event) => isOver(event, now));
  const renderRow = (event: EventState) => (
    <EventRow
      key={event.id}
      event={event}
      now={now}
      view={view}
      onEdit={(isNewDate) => setEdited({ event, isNewDate })}
      onCopy={() => setEdited({ event: null, model: event, isNewDate: false })}
      onAsk={(kind) => setPrompt({ kind, event })}
      onReopen={() => void run({ kind: 'open', event: event.id }, texts.opened(event.name))}
    />
  );
  const hasSeasonLists = view.lists.some(isSeasonList);
  const endImport = (imported: readonly Imported[]) => {
    setIsImporting(false);
    const moved = events.filter(({ id }) => imported.some(({ event, hasUsedTickets }) => event === id && hasUsedTickets));
    setPrompts(moved.map((event) => ({ kind: 'revalidate', event })));
    const ids = imported.flatMap(({ event, isNew }) => (isNew ? event : []));
    if (hasSeasonLists && ids.length > 0) setCreated({ ids, savedText: texts.lists.imported(ids.length) });
  };
  const createButton = (
    <Button kind="primary" icon={CalendarPlus} onClick={() => setEdited({ event: null, isNewDate: false })}>
      {texts.create}
    </Button>
  );
  return (
    <Page
      title={messages.nav.events}
      filters={
        events.length > SEARCH_BOX_THRESHOLD && (
          <SearchBox className="fill" aria-label={texts.search} placeholder={texts.search} spellCheck value={query} onValue={setQuery} />
        )
      }
      actions={
        <>
          <Button icon={Package} onClick={() => onNavigate('packages')}>
            {messages.packages.title}
          </Button>
          <Button icon={ListChecks} onClick={() => onNavigate('lists')}>
            {messages.lists.title}
          </Button>
          <Button icon={CalendarArrowDown} onClick={() => setIsImporting(true)}>
            {messages.calendar.open}
          </Button>
          {events.length > 0 && createButton}
        </>
      }
    >
      {events.length > 0 && isCutOff(view) && <p className="dialog-warning">{texts.cutOff}</p>}
      {events.length === 0 && (
        <EmptyState title={messages.sell.noEvents} hint={texts.noneHint}>
          {createButton}
        </EmptyState>
      )}
      {events.length > 0 && foundEvents.length === 0 && (
        <EmptyState title={texts.noMatch} hint={texts.noMatchHint}>
          <Button onClick={() => setQuery('')}>{texts.showAll}</Button>
        </EmptyState>
      )}
      {foundEvents.length > 0 && !events.some(isToCome) && <EmptyState title={texts.noneToCome} hint={texts.noneHint} />}
      <List>{upcomingEvents.map(renderRow)}</List>
      <FoldedList
        pinned={
          nextCancelled && joinFacts(nextCancelled.name, nextCancelled.starts && describeEventDate(nextCancelled, view.site.timeZone))
        }
        title={texts.calledOff(cancelledEvents.length)}
        items={cancelledEvents}
        renderRow={renderRow}
      />
      <FoldedList title={texts.past(pastEvents.length)} items={pastEvents} renderRow={renderRow} />
      {isImporting && <ImportDialog view={view} onClose={endImport} />}
      {created !== null && prompt === null && <ListsDialog {...created} view={view} onClose={() => setCreated(null)} />}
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
          onNewPrices={(change, savedText) => setPriceOffer({ change, savedText })}
          onCreated={(newEvent) => (hasSeasonLists ? setCreated(newEvent) : toast(newEvent.savedText))}
          onClose={() => setEdited(null)}
        />
      )}
      {prompt !== null && (
        <ConfirmDialog
          key={`${prompt.kind} ${prompt.event.id}`}
          prompt={{ ...prompt, event: latestVersion(prompt.event) }}
          onClose={() => setPrompt(null)}
          onPostpone={() => setPrompt({ ...prompt, kind: 'postpone' })}
          onConfirm={() => {
            const { kind, event } = prompt;
            setPrompt(null);
            const { closed, postponed, opened, revalidated, cancelled } = texts;
            const describeSuccess = { close: closed, postpone: postponed, open: opened, revalidate: revalidated, cancel: cancelled }[kind];
            void run({ kind, event: event.id }, describeSuccess(event.name, latestVersion(event).sold));
          }}
        />
      )}
      {priceOffer !== null && prompt === null && (
        <PricesDialog
          change={priceOffer.change}
          view={view}
          onClose={() => {
            setPriceOffer(null);
            toast(priceOffer.savedText);
          }}
        />
      )}
      {eventAction.dialog}
    </Page>
  );
}

interface ConfirmPrompt {
  readonly kind: ConfirmedAction;
  readonly event: EventState;
}

type ConfirmDialogProps = { prompt: ConfirmPrompt } & Record<'onConfirm' | 'onPostpone' | 'onClose', () => void>;

function ConfirmDialog({ prompt: { kind, event }, onConfirm, onPostpone, onClose }: ConfirmDialogProps) {
  const currency = useView(({ site }) => site.currency);
  const seasons = useView(({ packages }) => packages).filter(({ events }) => events?.includes(event.id));
  const { data: cents } = useQuery({ ...routeQuery('refundable', event.id), enabled: kind === 'cancel' });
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
      {kind === 'cancel' && <p className="semibold">{texts.toRefund(cents === undefined ? '…' : formatMoney(cents, currency))}</p>}
      {kind === 'postpone' && event.holds && <p>{texts.holdsFollow}</p>}
      {kind === 'close' && seasons.length > 0 && <p>{messages.packages.stopped(seasons.map((spec) => spec.name).join(', '))}</p>}
      <DialogActions close={close} confirm={confirm} danger={isStop} onConfirm={onConfirm}>
        {isStop && !event.postponed && <Button onClick={onPostpone}>{texts.postponeInstead}</Button>}
      </DialogActions>
    </Dialog>
  );
}
