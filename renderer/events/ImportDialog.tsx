import { CircleCheck } from 'lucide-react';
import { useMemo, useReducer, useState } from 'react';
import type { KioskView } from '../../shared/api/service';
import { CALENDAR_TIMEOUT_MS, type Calendar } from '../../shared/calendar/entry';
import { countOccurrences } from '../../shared/calendar/games';
import {
  canImport,
  checkEventLimit,
  type Game,
  isAlreadyImported,
  isListedElsewhere,
  matchesFilter,
  orderForImport,
  planImport,
  selectByDefault,
  toImportAction,
} from '../../shared/calendar/plan';
import type { readCalendar } from '../../shared/calendar/read';
import type { EventTimes } from '../../shared/domain/events/eventTimes';
import { localized } from '../../shared/i18n/messages';
import { getSiteTime } from '../api/clock';
import { useEntries, useOverwriteCheck } from '../features/actions/edits';
import { FormDialog } from '../features/actions/FormDialog';
import { useAction } from '../features/actions/useAction';
import { type EventForm, type FormMistake, toEventAction } from '../features/event-forms/eventForm';
import { FileChooser } from '../features/files/FileChooser';
import { runInWorker } from '../features/files/workers';
import { ALL } from '../input/filters';
import { messages } from '../messages';
import { Button } from '../ui/Button';
import { Dialog, DialogActions } from '../ui/Dialog';
import { ErrorLine, messageError } from '../ui/errors';
import { SelectField, TextField } from '../ui/fields';
import { capitalize, formatEventStart } from '../ui/format';
import { List, ListRow } from '../ui/List';
import { EmptyState, ScrollRegion, StatusLine } from '../ui/layout';
import { AllButton, bindTicks } from '../ui/ticks';
import { GameRow, movesUsedTickets } from './GameRow';
import { askAboutPaidComps, useQuestions } from './questions';
import { createNewEventForm, TicketFields } from './TicketFields';

/** An event that the import has changed, and what the manager may have to be asked about it. */
export interface Imported {
  readonly event: string;
  readonly isNew: boolean;
  readonly hasUsedTickets: boolean;
}

/** Imports events from a calendar: choose a file, select the games, and enter the capacity and prices once. */
export function ImportDialog({ view, onClose }: { view: KioskView; onClose: (imported: readonly Imported[]) => void }) {
  const { timeZone } = view.site;
  const [source, setSource] = useState<CalendarSource | null>(null);
  const [imported, addImported] = useReducer((all: readonly Imported[], one: Imported) => [...all, one], []);
  const close = () => onClose(imported);
  if (source !== null) return <ImportSteps {...source} view={view} onImported={addImported} onClose={close} />;
  return (
    <Dialog title={messages.calendar.title} onClose={close}>
      <FileChooser
        kind="calendar"
        texts={messages.calendar}
        timeZone={timeZone}
        onChoose={async (bytes, fileName) => setSource({ calendar: await readInWorker(bytes, timeZone), fileName })}
      />
    </Dialog>
  );
}

function readInWorker(bytes: Uint8Array, timeZone: string): Promise<Calendar> {
  const worker = new Worker(new URL('./calendarWorker.ts', import.meta.url));
  return runInWorker<typeof readCalendar>(worker, [bytes, timeZone, getSiteTime()], CALENDAR_TIMEOUT_MS, localized('calendar_too_slow'));
}

interface CalendarSource {
  readonly calendar: Calendar;
  readonly fileName: string;
}

/** Returns a request for each game, or the mistake in `form`, which only new games need. */
export function toImportRequests(games: readonly Game[], form: EventForm, { events, site }: KioskView) {
  const result = toEventAction({ ...form, name: messages.calendar.title }, null, events, site);
  if (!result.ok && games.some(({ status }) => status === 'new')) return { mistake: result };
  const template = result.ok && result.action?.kind === 'create' ? result.action.event : null;
  return games.map((game) => ({ op: 'event', action: toImportAction(game, template) }) as const);
}

/** The state of a running import. */
interface ImportProgress {
  /** In the order of their import. */
  readonly games: readonly Game[];
  /** The number of games processed so far. */
  readonly position: number;
  /** The games imported so far. A game is left out if another kiosk imported it first. */
  readonly imported: readonly Game[];
  /** Set if a refusal, the screen's lock or a wait that the manager gave up has ended the import early. */
  readonly isStopped?: true;
}

interface ImportStepsProps extends CalendarSource {
  readonly view: KioskView;
  readonly onImported: (imported: Imported) => void;
  readonly onClose: () => void;
}

/**
 * The steps of an import: select, confirm, and show the progress. Each step is a separate dialog, so that a double tap can't press the next
 * step's button (see input/touch.ts).
 */
export function ImportSteps({ calendar, fileName, view, onImported, onClose }: ImportStepsProps) {
  const { events, site } = view;
  const texts = messages.calendar;
  const [moves, setMoves] = useState<ReadonlyMap<string, string>>(new Map());
  const plan = useMemo(() => planImport(calendar.entries, events, site, getSiteTime(), moves), [calendar, events, site, moves]);
  const [filter, editFilter] = useEntries(() => ({ text: '', place: ALL }));
  /** Maps a game's UID to whether it is selected. Only games that the manager has checked or unchecked by hand have an entry. */
  const [selections, setSelections] = useState<ReadonlyMap<string, boolean>>(new Map());
  const [isConfirming, setIsConfirming] = useState(false);
  const [form, setForm] = useState(() => createNewEventForm(events, site));
  const [mistake, setMistake] = useState<FormMistake | null>(null);
  const [progress, setProgress] = useState<ImportProgress | null>(null);
  const stop = () => setProgress((old) => old && { ...old, isStopped: true });
  const { run, error, setError, dialog } = useAction(stop);

  const upcoming = plan.games.filter(({ status }) => status !== 'past');
  const passesFilter = (game: Game) =>
    matchesFilter(game, { text: filter.text, place: '' }) && (filter.place === ALL || game.entry.place === filter.place);
  // Keep manually selected games in the list even if the filter excludes them, so that the manager sees everything to be imported.
  const listed = upcoming
    .filter((game) => selections.get(game.entry.uid) || passesFilter(game))
    .sort((a, b) => getSortRank(a) - getSortRank(b));
  // A colleague may call an event off after it was chosen as moved. That must not create it anew.
  const isStale = ({ status, entry }: Game) => status === 'new' && moves.has(entry.uid);
  const selected = selectByDefault(plan.games.filter(passesFilter), filter);
  const isChosen = (game: Game) => canImport(game) && !isStale(game) && (selections.get(game.entry.uid) ?? selected.has(game));
  const chosen = listed.filter(isChosen);
  const hasNew = chosen.some(({ status }) => status === 'new');
  const select = (games: readonly Game[], checked: boolean) =>
    setSelections(new Map([...selections, ...games.map(({ entry }) => [entry.uid, checked] as const)]));
  const answer = (game: Game, checked: boolean, movedId?: string) => {
    select([game], checked);
    const others = [...moves].filter(([uid]) => uid !== game.entry.uid);
    if (game.similar.length > 0 || isStale(game))
      setMoves(new Map(movedId === undefined ? others : [...others, [game.entry.uid, movedId]]));
  };

  const questions = useQuestions(() => void startImport());
  const startImport = async (): Promise<void> => {
    const ordered = orderForImport(chosen);
    const requests = toImportRequests(ordered, form, view);
    if ('mistake' in requests) return setMistake(requests.mistake);
    const noRoom = checkEventLimit(chosen, events);
    if (noRoom !== null) return setError(messageError(noRoom));
    const prices = requests.flatMap(({ action }) => (action.kind === 'create' ? [action.event.categories] : []))[0] ?? [];
    if (questions.ask([askAboutPaidComps(prices, [], site.currency)])) return;
    let imported: readonly Game[] = [];
    for (const [position, game] of ordered.entries()) {
      setProgress({ games: ordered, position, imported });
      const response = await run(requests[position]!);
      if (response === null || !(response.ok || isAlreadyImported(response))) return stop();
      setError(null);
      if (!response.ok) continue;
      imported = [...imported, game];
      onImported({ event: response.event, isNew: game.status === 'new', hasUsedTickets: movesUsedTickets(game, site.timeZone) });
    }
    setProgress({ games: chosen, position: chosen.length, imported: chosen.filter((game) => imported.includes(game)) });
  };
  const rescheduled = chosen.flatMap((game) =>
    (game.status === 'moved' || game.status === 'postponed') && game.event ? { ...game.event, entry: game.entry } : [],
  );
  const showStart = (times?: EventTimes) => times && (times.postponed ? texts.statuses.postponed : formatEventStart(times, site.timeZone));
  const overwrite = useOverwriteCheck<Record<string, EventTimes>>(
    Object.fromEntries(events.map((event) => [event.id, event])),
    Object.fromEntries(rescheduled.map(({ id, name }) => [id, [name, showStart]])),
    startImport,
  );

  if (progress !== null) {
    const { games, position, imported, isStopped } = progress;
    // The game at which the import has stopped may have reached the log since.
    const leftOut = games.slice(position).filter(({ entry }) => plan.games.some((game) => game.entry === entry && canImport(game)));
    const isDone = position === games.length || (isStopped === true && leftOut.length === 0);
    const done = position === games.length ? imported : [...imported, ...games.slice(position)];
    const hasEnded = isDone || isStopped;
    return (
      <Dialog key="progress" title={texts.title} onClose={() => hasEnded && onClose()}>
        {isDone ? (
          <StatusLine tone="good" icon={CircleCheck} text={texts.done(summarize(done), games.length - done.length)} />
        ) : (
          <StatusLine>
            {isStopped ? texts.stopped(games.length - leftOut.length, games.length) : texts.progress(position, games.length)}
          </StatusLine>
        )}
        {hasEnded && <GameList games={isDone ? done : leftOut} timeZone={site.timeZone} />}
        <ErrorLine error={error} />
        {hasEnded && (
          <DialogActions
            focusClose={isDone}
            close={isDone ? messages.common.done : messages.common.close}
            confirm={isDone ? undefined : messages.common.back}
            onConfirm={() => setProgress(null)}
          />
        )}
        {dialog}
      </Dialog>
    );
  }

  if (isConfirming) {
    const soldCount = chosen.reduce((sum, game) => sum + (game.status === 'moved' ? game.event.sold : 0), 0);
    const unansweredCount = listed.filter((game) => game.similar.length > 0 && !isChosen(game)).length;
    const submit = () => overwrite.submit(Object.fromEntries(rescheduled.map(({ id, entry }) => [id, entry])));
    const step = { submit, onClose, disabled: chosen.length === 0, error, dialog: overwrite.dialog || questions.dialog };
    const back = <Button onClick={() => setIsConfirming(false)}>{messages.common.back}</Button>;
    const edit = (patch: Partial<EventForm>) => {
      setForm({ ...form, ...patch });
      setMistake(null);
    };
    return (
      <FormDialog form={step} hasEntries title={texts.title} focusClose confirm={texts.confirm} betweenButtons={back}>
        <p className="semibold">{capitalize(summarize(chosen))}</p>
        {unansweredCount > 0 && <p className="dialog-warning">{texts.unanswered(unansweredCount)}</p>}
        {soldCount > 0 && <p className="dialog-warning">{texts.soldWarning(soldCount)}</p>}
        {hasNew && <p className="hint">{texts.templateHint}</p>}
        {hasNew && <TicketFields form={form} currency={site.currency} mistake={mistake} onChange={edit} />}
        <GameList games={chosen} timeZone={site.timeZone} />
      </FormDialog>
    );
  }

  const placeCounts = countOccurrences(upcoming.map(({ entry }) => entry.place).filter(Boolean));
  const newGames = listed.filter((game) => game.status === 'new' && game.similar.length === 0 && !isStale(game));
  const notes = [
    plan.games.length > upcoming.length && texts.pastOmitted(plan.games.length - upcoming.length),
    calendar.unreadable.length > 0 && texts.unreadable(calendar.unreadable.join(', ')),
    plan.missing.length > 0 && texts.missing(plan.missing.map(({ name }) => name).join(', ')),
  ].filter(Boolean);
  return (
    <Dialog key="games" hasEntries className="import-dialog" title={texts.fileTitle(fileName)} onClose={onClose}>
      <div className="import-filters">
        <TextField label={texts.search} placeholder={texts.searchHint} value={filter.text} onValue={(text) => editFilter({ text })} />
        <SelectField
          label={texts.place}
          value={filter.place}
          options={[
            { value: ALL, label: texts.allPlaces },
            ...placeCounts.map(([place, count]) => ({ value: place, label: `${place} (${count})` })),
          ]}
          onChange={(place) => editFilter({ place })}
        />
        <AllButton ticks={bindTicks(isChosen, select)} rows={newGames} />
      </div>
      <ScrollRegion className="scroll stack fill" aria-label={texts.games}>
        <List>
          {listed.map((game) => (
            <GameRow
              key={game.entry.uid}
              game={game}
              checked={isChosen(game)}
              onChecked={(checked, movedId) => answer(game, checked, movedId)}
            />
          ))}
        </List>
        {listed.length === 0 &&
          (upcoming.length === 0 ? (
            <EmptyState title={messages.sell.noEvents} hint={texts.allPast} />
          ) : (
            <EmptyState title={messages.events.noMatch} hint={messages.events.noMatchHint} />
          ))}
        {notes.length > 0 && <p className="hint">{notes.join(' ')}</p>}
      </ScrollRegion>
      <DialogActions focusClose confirm={messages.common.continue} disabled={chosen.length === 0} onConfirm={() => setIsConfirming(true)}>
        <p className="dialog-summary semibold" role="status">
          {texts.selected(chosen.length, listed.length)}
        </p>
      </DialogActions>
    </Dialog>
  );
}

/** Returns a game's sort key in the checklist: changes to existing events first, then new games, then entries that need no action. */
function getSortRank(game: Game): number {
  if (game.similar.length > 0) return 0;
  if (game.status === 'postponed' ? canImport(game) : game.status === 'postponed_here' || game.status === 'cancelled_here') return 0;
  if (game.status === 'moved' || (game.status === 'cancelled' && game.event !== undefined && !game.event.cancelled)) return 0;
  if (isListedElsewhere(game)) return game.venue === 'away' ? 0 : 1;
  return game.status === 'unchanged' ? 2 : 1;
}

function summarize(games: readonly Game[]): string {
  const parts = (['new', 'moved', 'postponed', 'typed'] as const).flatMap((status) => {
    const count = games.filter((game) => game.status === status).length;
    return count === 0 ? [] : messages.calendar.counts[status](count);
  });
  return parts.join(', ') || messages.calendar.noChanges;
}

function GameList({ games, timeZone }: { games: readonly Game[]; timeZone: string }) {
  return (
    <ScrollRegion className="scroll" aria-label={messages.calendar.games}>
      <List>
        {games.map(({ entry, status }) => (
          <ListRow
            key={entry.uid}
            title={entry.name}
            detail={formatEventStart(entry, timeZone)}
            value={messages.calendar.statuses[status]}
          />
        ))}
      </List>
    </ScrollRegion>
  );
}
