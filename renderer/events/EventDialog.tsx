import { CalendarClock, CalendarX, ChevronsDown, Play, TicketCheck } from 'lucide-react';
import { useRef, useState } from 'react';
import type { KioskView } from '../../shared/api/service';
import { DAY_MS } from '../../shared/constants';
import { fromDateTimeInput } from '../../shared/domain/day';
import type { EventState } from '../../shared/domain/events';
import { getSiteTime } from '../api/clock';
import {
  createFormLike,
  describeFormError,
  type EventForm,
  endsSales,
  moveFormTimes,
  type TIME_FIELDS,
  toEventAction,
  toEventForm,
} from '../features/eventForm';
import { toast } from '../features/Toast';
import { useAction } from '../features/useAction';
import { DateField } from '../input/DateField';
import { messages } from '../messages';
import { Button } from '../ui/Button';
import { Dialog, DialogActions, DialogForm } from '../ui/Dialog';
import { ErrorLine, inputError } from '../ui/errors';
import { Checkbox, NameField } from '../ui/fields';
import { formatFullDate, formatTimeZone } from '../ui/format';
import { createNewEventForm, TicketFields } from './TicketFields';

/** The default start time when "Start time to be announced" is turned off. */
const DEFAULT_START_TIME = '19:00';
/** A later start probably has a mistyped year. */
const FAR_AWAY_MS = 365 * DAY_MS;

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
  readonly onClose: () => void;
}

/** Edits an event. All changes are saved as one log entry. */
export function EventDialog({ event, model, isNewDate, view, onAsk, onClose }: EventDialogProps) {
  const { timeZone, currency } = view.site;
  /** The fields that the manager has edited. All other fields keep showing the latest values from the log. */
  const [edits, setEdits] = useState<Partial<EventForm>>({});
  const [newForm] = useState(() => (model ? createFormLike(model, view.site, getSiteTime()) : createNewEventForm(view.events, view.site)));
  const savedForm = toEventForm(event, view.site);
  const baseForm = event === null ? newForm : savedForm;
  const form = { ...baseForm, ...moveFormTimes(baseForm, { ...baseForm, ...edits }), ...edits };
  const ticketFields = useRef<HTMLDivElement>(null);
  const savedPrices = JSON.stringify(savedForm.categories);
  /** The saved prices at the moment the manager began editing them. They are used to detect a concurrent change by another manager. */
  const [basePrices, setBasePrices] = useState(savedPrices);
  /** Whether the manager has been told that the times in the form have passed, or are far away. */
  const [isWarned, setWarned] = useState(false);
  const { run, busy, error, setError, dialog } = useAction(onClose);
  const update = (patch: Partial<EventForm>) => {
    if (edits.categories === undefined) setBasePrices(savedPrices);
    setEdits((old) => ({ ...old, ...patch }));
    setError(null);
    setWarned(false);
  };
  const day = form.starts.slice(0, 10);

  const texts = messages.events;
  const { defaultTimes } = texts;
  const placeholders = {
    ...defaultTimes,
    ends: day === '' ? defaultTimes.starts : form.allDay ? texts.endOfDay : defaultTimes.ends,
  };
  const renderTimeField = (time: (typeof TIME_FIELDS)[number]) => (
    <DateField
      label={texts.times[time]}
      timeZone={timeZone}
      placeholder={placeholders[time]}
      value={form[time]}
      onValue={(value) => update({ [time]: value })}
    />
  );

  const submit = async () => {
    const result = toEventAction(form, event, view.events, view.site);
    if (!result.ok) return setError(inputError(() => describeFormError(result.error, currency)));
    if (isNewDate && form.starts === savedForm.starts) return setError(inputError(() => messages.events.sameDate));
    if (result.action === null) return onClose();
    const newStart = form.starts === savedForm.starts || form.starts === '' ? null : fromDateTimeInput(form.starts, timeZone);
    const formatStart = (start: string) => formatFullDate(start, timeZone, form.allDay || undefined);
    const isFarAway = newStart !== null && Date.parse(newStart) > getSiteTime() + FAR_AWAY_MS;
    if (!isWarned && (isFarAway || endsSales(form, event, timeZone, getSiteTime()))) {
      setWarned(true);
      const describe = () => (isFarAway ? messages.events.farAway(formatStart(newStart)) : messages.events.timePassed);
      return setError(inputError(() => `${describe()} ${messages.events.saveAgain}`));
    }
    // If another manager has changed the prices meanwhile, discard our price edits: saving the whole list would overwrite that change.
    if ('categories' in result.action && savedPrices !== basePrices) {
      setEdits(({ categories: _, ...others }) => others);
      return setError(inputError(() => messages.events.pricesChanged));
    }
    if (!(await run({ op: 'event', action: result.action }))?.ok) return;
    const isMoved = form.starts !== savedForm.starts && (event?.postponed || day !== savedForm.starts.slice(0, 10));
    if (isMoved && event?.inside !== undefined && !event.cancelled) onAsk('revalidate', event);
    else onClose();
    const saved = messages.common.saved(form.name.trim());
    toast(newStart === null ? saved : `${saved} ${texts.startsAt(formatStart(newStart))}`);
  };

  const eventButtons = event !== null && event.cancelled !== true && (
    <div className="cluster event-buttons">
      <Button icon={event.postponed ? Play : CalendarClock} onClick={() => onAsk(event.postponed ? 'open' : 'postpone', event)}>
        {event.postponed ? texts.resume : texts.postpone}
      </Button>
      <Button icon={CalendarX} className="event-cancel" onClick={() => onAsk('cancel', event)}>
        {texts.cancelEvent}
      </Button>
      {event.inside !== undefined && !isNewDate && (
        <Button icon={TicketCheck} onClick={() => onAsk('revalidate', event)}>
          {texts.revalidate}
        </Button>
      )}
    </div>
  );
  const title = event === null ? texts.create : (isNewDate ? texts.newDateLabel : messages.common.editLabel)(event.name);
  return (
    <Dialog className={`event-dialog ${isNewDate ? '' : 'event-dialog-full'}`} title={title} onClose={onClose}>
      <DialogForm className="event-form" onSubmit={submit}>
        {!isNewDate && <NameField className="event-form-name" maxLength={120} value={form.name} onValue={(name) => update({ name })} />}
        <div className="stack-wide">
          <div className="event-times">
            {form.allDay ? (
              <DateField
                type="date"
                label={texts.times.starts}
                timeZone={timeZone}
                value={day}
                onValue={(value) => update({ starts: value && `${value}T00:00` })}
              />
            ) : (
              renderTimeField('starts')
            )}
            {renderTimeField('ends')}
            {renderTimeField('salesEnd')}
            <Checkbox
              label={texts.allDay}
              checked={form.allDay === true}
              onChecked={(allDay) =>
                update({
                  allDay,
                  starts: day && `${day}T${allDay ? '00:00' : DEFAULT_START_TIME}`,
                  ...(allDay ? { ends: '', salesEnd: '' } : {}),
                })
              }
            />
            <p className="hint">{form.allDay ? texts.allDayHint : texts.timesHint(formatTimeZone(timeZone))}</p>
          </div>
          {!isNewDate && eventButtons}
        </div>
        {!isNewDate && (
          <div ref={ticketFields} className="stack-wide event-tickets">
            <TicketFields form={form} currency={currency} event={event} onChange={update} />
          </div>
        )}
      </DialogForm>
      <ErrorLine error={error} />
      <DialogActions confirm={messages.common.save} disabled={busy}>
        {isNewDate ? (
          eventButtons
        ) : (
          <Button className="event-prices" icon={ChevronsDown} onClick={() => ticketFields.current?.scrollIntoView()}>
            <span className="row-text">
              {texts.prices}
              <span className="truncate">{form.categories.map(({ name, price }) => `${name} ${price}`).join(' · ')}</span>
            </span>
          </Button>
        )}
      </DialogActions>
      {dialog}
    </Dialog>
  );
}
