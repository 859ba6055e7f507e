import { Play } from 'lucide-react';
import { useState } from 'react';
import type { KioskView } from '../../shared/api/service';
import { DAY_MS } from '../../shared/constants';
import { fromDateTimeInput } from '../../shared/domain/day';
import type { EventState } from '../../shared/domain/events';
import { formatTypedDate } from '../../shared/i18n/formatters';
import { getSiteTime } from '../api/clock';
import { useOverwriteCheck } from '../features/actions/edits';
import { useAction } from '../features/actions/useAction';
import {
  createFormLike,
  describeEventFields,
  describeFormError,
  type EventForm,
  endsSales,
  type FormMistake,
  moveFormTimes,
  type TIME_FIELDS,
  toEventAction,
  toEventForm,
} from '../features/event-forms/eventForm';
import { toast } from '../features/feedback/Toast';
import { DateField } from '../input/DateField';
import { messages, region } from '../messages';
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

type TimeField = (typeof TIME_FIELDS)[number];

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
  const [mistake, setMistake] = useState<FormMistake | null>(null);
  /** What is wrong with one of the times. If it is only a warning, saving again keeps the time. */
  const [timeError, setTimeError] = useState<{ field: TimeField; text: string; isWarning?: true } | null>(null);
  const { run, busy, error, setError, dialog } = useAction(onClose);
  const update = (patch: Partial<EventForm>) => {
    setEdits((old) => ({ ...old, ...patch }));
    setError(null);
    setMistake(null);
    setTimeError(null);
  };
  const day = form.starts.slice(0, 10);

  const texts = messages.events;
  const { defaultTimes } = texts;
  const placeholders = {
    ...defaultTimes,
    ends: day === '' ? defaultTimes.starts : form.allDay ? texts.endOfDay : defaultTimes.ends,
  };
  const getTimeError = (time: TimeField) => (timeError?.field === time ? timeError.text : null);
  const renderTimeField = (time: TimeField) => (
    <DateField
      label={texts.times[time]}
      timeZone={timeZone}
      placeholder={placeholders[time]}
      value={form[time]}
      error={getTimeError(time)}
      onValue={(value) => update({ [time]: value })}
    />
  );

  const save = async () => {
    const result = toEventAction(form, event, view.events, view.site);
    if (!result.ok && (result.error === 'time' || result.error === 'order'))
      return setTimeError({ field: result.error === 'time' ? 'starts' : 'ends', text: describeFormError(result.error, currency) });
    // The form for a new date has no other fields that could show the mistake.
    if (!result.ok) return isNewDate ? setError(inputError(() => describeFormError(result.error, currency))) : setMistake(result);
    if (isNewDate && form.starts === savedForm.starts) return setTimeError({ field: 'starts', text: texts.sameDate });
    if (result.action === null) return onClose();
    const newStart = form.starts === savedForm.starts || form.starts === '' ? null : fromDateTimeInput(form.starts, timeZone);
    const formatStart = (start: string) => formatFullDate(start, timeZone, form.allDay || undefined);
    const isFarAway = newStart !== null && Date.parse(newStart) > getSiteTime() + FAR_AWAY_MS;
    if (!timeError?.isWarning && (isFarAway || endsSales(form, event, timeZone, getSiteTime()))) {
      const field = isFarAway ? 'starts' : ((['starts', 'salesEnd', 'ends'] as const).find((time) => edits[time]) ?? 'starts');
      const warning = isFarAway ? texts.farAway(formatStart(newStart)) : texts.timePassed;
      return setTimeError({ field, text: `${warning} ${texts.saveAgain}`, isWarning: true });
    }
    if (!(await run({ op: 'event', action: result.action }))?.ok) return;
    const isMoved = form.starts !== savedForm.starts && (event?.postponed || day !== savedForm.starts.slice(0, 10));
    if (isMoved && event?.inside !== undefined && !event.cancelled) onAsk('revalidate', event);
    else onClose();
    const saved = messages.common.saved(form.name.trim());
    toast(newStart === null ? saved : `${saved} ${texts.startsAt(formatStart(newStart))}`);
  };

  const overwrite = useOverwriteCheck(
    event && { ...savedForm, postponed: event.postponed === true },
    { ...describeEventFields(currency), postponed: texts.phases.postponed },
    save,
  );
  // A new start ends a postponement.
  const submit = () => overwrite.submit({ ...edits, ...(form.starts !== savedForm.starts && { postponed: false }) });

  const startField = form.allDay ? (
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
          checked={form.allDay === true}
          onChecked={(allDay) =>
            update({
              allDay,
              starts: day && `${day}T${allDay ? '00:00' : DEFAULT_START_TIME}`,
              ...(allDay ? { ends: '', salesEnd: '' } : {}),
            })
          }
        />
      </div>
      <p className="hint">{form.allDay ? texts.allDayHint : texts.timesHint(formatTimeZone(timeZone))}</p>
    </>
  );
  const describeTime = (time: TimeField) => `${texts.times[time]}: ${formatTypedDate(form[time], region) || placeholders[time]}`;
  const summary = [...(form.allDay ? [texts.allDay] : []), describeTime('ends'), ...(form.salesEnd ? [describeTime('salesEnd')] : [])];
  const title = event === null ? texts.create : (isNewDate ? texts.newDateLabel : messages.common.editLabel)(event.name);
  return (
    <Dialog className="event-dialog" title={title} onClose={onClose}>
      <DialogForm className="event-form" onSubmit={submit}>
        {isNewDate ? (
          <>
            {startField}
            {otherTimeFields}
          </>
        ) : (
          <TicketFields
            form={form}
            currency={currency}
            event={event}
            mistake={mistake}
            more={{ fields: otherTimeFields, summary }}
            onChange={update}
          >
            <NameField
              className="field-wide"
              maxLength={120}
              value={form.name}
              error={mistake?.error === 'name' ? texts.inputErrors.name : null}
              onValue={(name) => update({ name })}
            />
            {startField}
          </TicketFields>
        )}
      </DialogForm>
      <ErrorLine error={error} />
      <DialogActions confirm={messages.common.save} disabled={busy}>
        {isNewDate && event?.postponed && (
          <Button icon={Play} onClick={() => onAsk('open', event)}>
            {texts.resume}
          </Button>
        )}
      </DialogActions>
      {overwrite.dialog}
      {dialog}
    </Dialog>
  );
}
