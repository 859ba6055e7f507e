import { Play } from 'lucide-react';
import { useState } from 'react';
import type { KioskView } from '../../shared/api/service';
import { listPossibleTwins } from '../../shared/calendar/twins';
import type { EventAction } from '../../shared/commands/events/event.format';
import { DAY_MS } from '../../shared/constants';
import { fromDateTimeInput } from '../../shared/domain/day';
import type { EventState } from '../../shared/domain/events/events';
import { isSameGame, mayBeSameGame } from '../../shared/domain/events/eventTimes';
import { formatTypedDate } from '../../shared/i18n/formatters';
import { getSiteTime } from '../api/clock';
import { routeQuery, useQuery } from '../api/queries';
import { type Draft, FormDialog, useForm } from '../features/actions/FormDialog';
import {
  createFormLike,
  describeEventFields,
  describeFormError,
  type EventForm,
  endsSales,
  type FormMistake,
  leavesTicketsUsed,
  moveFormTimes,
  type TIME_FIELDS,
  toEventAction,
  toEventForm,
} from '../features/event-forms/eventForm';
import { toast } from '../features/feedback/Toast';
import { describePackageChanges } from '../features/stock/packages';
import { DateField } from '../input/DateField';
import { messages, region } from '../messages';
import { Button } from '../ui/Button';
import { inputError } from '../ui/errors';
import { Checkbox, NameField } from '../ui/fields';
import { formatFullDate, formatTimeZone } from '../ui/format';
import { useOnChange } from '../ui/Kept';
import type { NewEvents } from './ListsDialog';
import { listPricedEvents, type PriceChange } from './PricesDialog';
import { askAboutLowQuotas, askAboutPaidComps, askAboutTwins, useQuestions } from './questions';
import { createNewEventForm, TicketFields } from './TicketFields';

/** The default start time when "Start time to be announced" is turned off. */
const DEFAULT_START_TIME = '19:00';
/** A later start probably has a mistyped year. */
const FAR_AWAY_MS = 365 * DAY_MS;

type TimeField = (typeof TIME_FIELDS)[number];
type EventDraft = Draft<'event', FormMistake>;
const TIME_MISTAKES: Partial<Record<string, TimeField>> = { time: 'starts', same_date: 'starts', order: 'ends' };

/** The actions that a manager has to confirm. */
export type ConfirmedAction = 'close' | 'postpone' | 'open' | 'revalidate' | 'cancel';

interface EventDialogProps {
  /** The latest state of the event being edited, or null when creating a new event. */
  readonly event: EventState | null;
  /** The event that a new event is modelled on. */
  readonly model?: EventState | undefined;
  /** If true, the form has only the event's times. */
  readonly isNewDate: boolean;
  readonly view: KioskView;
  /** Closes this dialog, and asks the manager to confirm an action. */
  readonly onAsk: (kind: ConfirmedAction, event: EventState) => void;
  /** Called after saving new amounts that other coming events could get too. The toast with `savedText` is left to the caller. */
  readonly onNewPrices: (change: PriceChange, savedText: string) => void;
  /** Called after creating an event. The toast with `savedText` is left to the caller. */
  readonly onCreated: (created: NewEvents) => void;
  readonly onClose: () => void;
}

/** Returns the entries of a form that started with `base`. A new start moves the times that were not edited. */
export function applyEventEdits(base: EventForm, edits: Partial<EventForm>): EventForm {
  return { ...base, ...moveFormTimes(base, { ...base, ...edits }), ...edits };
}

export function toEventRequest(event: EventState | null, entries: EventForm, view: KioskView, isNewDate: boolean): EventDraft {
  const result = toEventAction(entries, event, view.events, view.site);
  if (!result.ok) return { mistake: result };
  if (isNewDate && entries.starts === toEventForm(event, view.site).starts) return { mistake: { error: 'same_date' } };
  if (result.action === null) return 'unchanged';
  // The form sends such a request only after the manager has said that this is another game.
  const doubleheader = findTwins(result.action, event, view).twins.length > 0;
  return { op: 'event', action: result.action, ...(doubleheader && { doubleheader }) };
}

/** Returns the game as an action leaves it, and the other events that it may be. Those that it was as much like before are left out. */
function findTwins(action: EventAction, event: EventState | null, { events, site }: KioskView) {
  const list = (game: Parameters<typeof listPossibleTwins>[0]) => listPossibleTwins(game, events, site, getSiteTime());
  if (action.kind === 'create') return { game: action.event, twins: list(action.event) };
  const saved = event!;
  if (action.kind !== 'change' || (action.name === undefined && action.starts === undefined)) return { game: saved, twins: [] };
  const { starts, allDay } = action.starts === undefined ? saved : action;
  const game = { id: saved.id, name: action.name ?? saved.name, starts: starts ?? undefined, allDay };
  const getLikeness = (a: typeof game | EventState, b: EventState) => (isSameGame(a, b) ? 2 : Number(mayBeSameGame(a, b, site.timeZone)));
  const before = list(saved).filter((twin) => getLikeness(saved, twin) >= getLikeness(game, twin));
  return { game, twins: list(game).filter((twin) => !before.includes(twin)) };
}

function toPriceChange(event: EventState, entries: EventForm, view: KioskView): PriceChange {
  const result = toEventAction(entries, event, view.events, view.site);
  const categories = result.ok && result.action?.kind === 'change' ? (result.action.categories ?? []) : [];
  return {
    event: event.id,
    prices: categories.filter(({ id, price }) => event.categories.some((old) => old.id === id && old.price !== price)),
  };
}

/** Edits an event. All changes are saved as one log entry. */
export function EventDialog({ event: opened, model, isNewDate, view, onAsk, onNewPrices, onCreated, onClose }: EventDialogProps) {
  const { timeZone, currency } = view.site;
  /** The event that a new game has turned out to be. The form then edits that one. */
  const [twinId, setTwinId] = useState<string | null>(null);
  const event = opened ?? view.events.find(({ id }) => id === twinId) ?? null;
  const { data: soldByPrice = {} } = useQuery({ ...routeQuery('soldByPrice', event?.id ?? ''), enabled: !isNewDate && !!event?.sold });
  /** The fields that the manager has edited. All other fields keep showing the latest values from the log. */
  const [edits, setEdits] = useState<Partial<EventForm>>({});
  const [newForm] = useState(() => (model ? createFormLike(model, view.site, getSiteTime()) : createNewEventForm(view.events, view.site)));
  const savedForm = toEventForm(event, view.site);
  const entries = applyEventEdits(event === null ? newForm : savedForm, edits);
  const texts = messages.events;
  const day = entries.starts.slice(0, 10);
  const isMoved = entries.starts !== savedForm.starts;
  const getNewStart = () => (isMoved && entries.starts !== '' ? fromDateTimeInput(entries.starts, timeZone) : null);
  const formatStart = (start: string) => formatFullDate(start, timeZone, entries.allDay || undefined);
  /** Why one of the times is unlikely. Saving again keeps it. */
  const [warning, setWarning] = useState<{ field: TimeField; text: string } | null>(null);
  const questions = useQuestions(() => form.submit());
  const editTwin = (twin: EventState) => {
    // A date without a time says nothing new about a game that has a time on that day.
    const isNews = day !== '' && !(entries.allDay && toEventForm(twin, view.site).starts.startsWith(day));
    setEdits(isNews ? { starts: entries.starts, allDay: entries.allDay === true } : {});
    setTwinId(twin.id);
    questions.close();
  };
  const result = toEventAction(entries, event, view.events, view.site);
  const action = result.ok ? result.action : null;
  /** The prices that would be saved. It is empty while they are unchanged, or the form has a mistake. */
  const prices = action?.kind === 'create' ? action.event.categories : action?.kind === 'change' ? (action.categories ?? []) : [];
  const packageChanges = event !== null && prices.length > 0 ? describePackageChanges(event, prices, view) : [];
  const listQuestions = () => {
    if (action === null) return [];
    const { game, twins } = findTwins(action, event, view);
    const mayBeOther = !twins.some((twin) => isSameGame(twin, game) && (event?.uid === undefined || twin.uid === undefined));
    return [
      askAboutTwins(twins, timeZone, { onSame: event === null ? editTwin : undefined, mayBeOther }),
      askAboutPaidComps(prices, event?.categories ?? [], currency),
      askAboutLowQuotas(prices, event?.categories ?? [], soldByPrice),
    ];
  };
  const form = useForm({
    toRequest: () => toEventRequest(event, entries, view, isNewDate),
    overwrite: {
      saved: event && { ...savedForm, postponed: event.postponed === true },
      // A new start ends a postponement.
      edits: { ...edits, ...(isMoved && { postponed: false }) },
      labels: { ...describeEventFields(currency), postponed: texts.phases.postponed },
    },
    warn(): boolean {
      const start = getNewStart();
      const isFarAway = start !== null && Date.parse(start) > getSiteTime() + FAR_AWAY_MS;
      if (warning !== null || !(isFarAway || endsSales(entries, event, timeZone, getSiteTime()))) return questions.ask(listQuestions());
      const field = isFarAway ? 'starts' : ((['starts', 'salesEnd', 'ends'] as const).find((time) => edits[time]) ?? 'starts');
      setWarning({ field, text: `${isFarAway ? texts.farAway(formatStart(start)) : texts.timePassed} ${texts.saveAgain}` });
      return true;
    },
    onSaved(response) {
      if (event !== null && leavesTicketsUsed(event, entries.starts, timeZone)) onAsk('revalidate', event);
      const [saved, start] = [messages.common.saved(entries.name.trim()), getNewStart()];
      const savedText = start === null ? saved : `${saved} ${texts.startsAt(formatStart(start))}`;
      if (event === null) return onCreated({ ids: [response.event], savedText });
      const change = toPriceChange(event, entries, view);
      if (listPricedEvents(change, view.events).some(({ changed }) => changed.length > 0)) onNewPrices(change, savedText);
      else toast(savedText);
    },
    onClose,
  });
  const update = (patch: Partial<EventForm>) => {
    setEdits((old) => ({ ...old, ...patch }));
    form.clearErrors();
    setWarning(null);
  };
  const { mistake } = form;
  // The form for a new date has no other fields that could show the mistake.
  useOnChange(mistake, () => {
    if (isNewDate && mistake && !TIME_MISTAKES[mistake.error]) form.setError(inputError(() => describeFormError(mistake.error, currency)));
  });
  const fieldError = mistake ? { field: TIME_MISTAKES[mistake.error], text: describeFormError(mistake.error, currency) } : warning;
  const { defaultTimes } = texts;
  const placeholders = {
    ...defaultTimes,
    ends: day === '' ? defaultTimes.starts : entries.allDay ? texts.endOfDay : defaultTimes.ends,
  };
  const getTimeError = (time: TimeField) => (fieldError?.field === time ? fieldError.text : null);
  const renderTimeField = (time: TimeField) => (
    <DateField
      label={texts.times[time]}
      timeZone={timeZone}
      placeholder={placeholders[time]}
      value={entries[time]}
      error={getTimeError(time)}
      onValue={(value) => update({ [time]: value })}
    />
  );

  const startField = entries.allDay ? (
    <DateField
      type="date"
      label={texts.times.starts}
      timeZone={timeZone}
      value={day}
      error={getTimeError('starts')}
      onValue={(value) => update({ starts: value && `${value}T00:00` })}
    />
  ) : (
    renderTimeField('starts')
  );
  const otherTimeFields = (
    <>
      <div className="form-pair form-pair-top">
        {renderTimeField('ends')}
        {renderTimeField('salesEnd')}
        <Checkbox
          label={texts.allDay}
          checked={entries.allDay === true}
          onChecked={(allDay) =>
            update({
              allDay,
              starts: day && `${day}T${allDay ? '00:00' : DEFAULT_START_TIME}`,
              ...(allDay ? { ends: '', salesEnd: '' } : {}),
            })
          }
        />
      </div>
      <p className="hint">{entries.allDay ? texts.allDayHint : texts.timesHint(formatTimeZone(timeZone))}</p>
    </>
  );
  const describeTime = (time: TimeField) => `${texts.times[time]}: ${formatTypedDate(entries[time], region) || placeholders[time]}`;
  const summary = [
    ...(entries.allDay ? [texts.allDay] : []),
    describeTime('ends'),
    ...(entries.salesEnd ? [describeTime('salesEnd')] : []),
  ];
  const title = event === null ? texts.create : (isNewDate ? texts.newDateLabel : messages.common.editLabel)(event.name);
  const resume = isNewDate && event?.postponed && (
    <Button icon={Play} onClick={() => onAsk('open', event)}>
      {texts.resume}
    </Button>
  );
  return (
    <FormDialog
      form={{ ...form, dialog: questions.dialog || form.dialog }}
      className="event-dialog"
      formClassName="event-form"
      title={title}
      aboveButtons={
        packageChanges.length > 0 && (
          <p className="dialog-warning">
            {packageChanges[0]}
            {packageChanges.length > 1 && ` ${messages.packages.moreChanges(packageChanges.length - 1)}`}
          </p>
        )
      }
      betweenButtons={resume}
    >
      {isNewDate ? (
        <>
          {startField}
          {otherTimeFields}
        </>
      ) : (
        <TicketFields
          form={entries}
          currency={currency}
          event={event}
          mistake={mistake}
          more={{ fields: otherTimeFields, summary }}
          onChange={update}
        >
          <NameField
            className="field-wide"
            maxLength={120}
            value={entries.name}
            error={mistake?.error === 'name' ? texts.inputErrors.name : null}
            onValue={(name) => update({ name })}
          />
          {startField}
        </TicketFields>
      )}
    </FormDialog>
  );
}
