import { CalendarX, Plus, X } from 'lucide-react';
import { useState } from 'react';
import type { KioskView } from '../../shared/api/service';
import type { EventState } from '../../shared/domain/events';
import { sortByDate } from '../../shared/domain/eventTimes';
import { siteTime } from '../api/clock';
import {
  CATEGORIES_MAX,
  type CategoryForm,
  describeFormError,
  type EventForm,
  formFromTemplate,
  type TIME_FIELDS,
  toEventAction,
  toEventForm,
} from '../features/eventForm';
import { toast } from '../features/Toast';
import { useAction } from '../features/useAction';
import { DateField } from '../input/DateField';
import { messages } from '../messages';
import { Button, IconButton } from '../ui/Button';
import { Dialog, DialogActions, DialogForm } from '../ui/Dialog';
import { ErrorLine, inputError } from '../ui/errors';
import { Checkbox, TextField } from '../ui/fields';
import { usesDecimalComma } from '../ui/format';

interface EventDialogProps {
  /** The latest state of the event being edited, or null when creating a new event. */
  readonly event: EventState | null;
  readonly view: KioskView;
  /** Called when the manager asks to cancel the event. */
  readonly onCancel: (event: EventState) => void;
  readonly onClose: () => void;
}

/** Edits an event. All changes are saved as one log entry. */
export function EventDialog({ event, view, onCancel, onClose }: EventDialogProps) {
  const { timeZone, currency } = view.site;
  /** The fields that the manager has edited. All other fields keep showing the latest values from the log. */
  const [edits, setEdits] = useState<Partial<EventForm>>(() =>
    event === null ? formFromTemplate(toEventForm(sortByDate(view.events, siteTime())[0] ?? null, view.site, usesDecimalComma())) : {},
  );
  const savedForm = toEventForm(event, view.site, usesDecimalComma());
  const form = { ...savedForm, ...edits };
  const savedPrices = JSON.stringify(savedForm.categories);
  /** The saved prices as they were when the manager began editing them. Used to detect a concurrent change by another manager. */
  const [basePrices, setBasePrices] = useState(savedPrices);
  const { run, busy, error, setError, dialog } = useAction(onClose);
  const update = (patch: Partial<EventForm>) => {
    if (edits.categories === undefined) setBasePrices(savedPrices);
    setEdits((old) => ({ ...old, ...patch }));
    setError(null);
  };
  const setCategory = (key: number, patch: Partial<CategoryForm>) =>
    update({ categories: form.categories.map((category) => (category.key === key ? { ...category, ...patch } : category)) });

  const renderTimeField = (time: (typeof TIME_FIELDS)[number]) => (
    <DateField label={messages.events.times[time]} timeZone={timeZone} value={form[time]} onValue={(value) => update({ [time]: value })} />
  );

  const submit = async () => {
    const result = toEventAction(
      form,
      event,
      view.events.map(({ id }) => id),
      view.site,
    );
    if (!result.ok) {
      const { error: formError } = result;
      return setError(inputError(() => describeFormError(formError, view.site.currency)));
    }
    if (result.action === null) return onClose();
    // If another manager has changed the prices meanwhile, discard our price edits: saving the whole list would overwrite that change.
    if ('categories' in result.action && savedPrices !== basePrices) {
      setEdits(({ categories: _, ...others }) => others);
      return setError(inputError(() => messages.events.pricesChanged));
    }
    if (!(await run({ op: 'event', action: result.action }))?.ok) return;
    onClose();
    toast(messages.common.saved(form.name.trim()));
  };

  return (
    <Dialog title={event === null ? messages.events.create : messages.common.editThis(event.name)} onClose={onClose}>
      <DialogForm className="event-form" onSubmit={submit}>
        <TextField
          label={messages.common.name}
          autoCapitalize="words"
          maxLength={120}
          value={form.name}
          onValue={(value) => update({ name: value })}
        />
        <div className="form-pair">
          {renderTimeField('starts')}
          <TextField
            label={messages.events.capacity}
            inputMode="numeric"
            value={form.capacity}
            onValue={(value) => update({ capacity: value })}
          />
        </div>
        {event !== null && event.sold > 0 && <p className="hint">{messages.events.soldHint(event.sold)}</p>}
        <fieldset className="stack">
          <legend className="label">{messages.events.categories(currency)}</legend>
          {form.categories.map((category, index) => (
            <div key={category.key} className="category-row">
              <input
                aria-label={messages.events.categoryName(index + 1)}
                placeholder={messages.events.categoryHint}
                autoComplete="off"
                maxLength={80}
                autoCapitalize="words"
                value={category.name}
                onChange={(changeEvent) => setCategory(category.key, { name: changeEvent.target.value })}
              />
              <input
                aria-label={messages.events.categoryPrice(index + 1)}
                className="category-price numeric"
                placeholder={messages.sell.price}
                inputMode="decimal"
                autoComplete="off"
                value={category.price}
                onChange={(changeEvent) => setCategory(category.key, { price: changeEvent.target.value })}
              />
              <input
                aria-label={messages.events.categoryQuota(index + 1)}
                placeholder={messages.events.quotaHint}
                className="category-price numeric"
                inputMode="numeric"
                autoComplete="off"
                value={category.quota}
                onChange={(changeEvent) => setCategory(category.key, { quota: changeEvent.target.value })}
              />
              <label className="check">
                <input
                  type="checkbox"
                  aria-label={messages.events.categoryCheckId(index + 1)}
                  checked={category.checkId === true}
                  onChange={({ target }) => setCategory(category.key, { checkId: target.checked })}
                />
                {messages.events.checkId}
              </label>
              <IconButton
                icon={X}
                kind="quiet"
                disabled={form.categories.length === 1}
                label={messages.events.removeCategory(index + 1)}
                onClick={() => update({ categories: form.categories.filter(({ key }) => key !== category.key) })}
              />
            </div>
          ))}
          {form.categories.length < CATEGORIES_MAX && (
            <Button
              icon={Plus}
              onClick={() =>
                update({
                  categories: [
                    ...form.categories,
                    { id: null, key: Math.max(...form.categories.map(({ key }) => key)) + 1, name: '', price: '', quota: '' },
                  ],
                })
              }
            >
              {messages.events.addCategory}
            </Button>
          )}
        </fieldset>
        <div className="form-pair">
          {renderTimeField('ends')}
          {renderTimeField('salesEnd')}
        </div>
        <p className="hint">{messages.events.timesHint(timeZone)}</p>
        <Checkbox label={messages.events.reentry} checked={form.reentry} onChecked={(checked) => update({ reentry: checked })} />
        <label className="event-keep">
          <span>{messages.reserve.keep.before}</span>
          <input
            inputMode="numeric"
            autoComplete="off"
            placeholder="0"
            value={form.keep}
            onChange={(changeEvent) => update({ keep: changeEvent.target.value })}
          />
          <span>
            {messages.reserve.keep.after}
            <br />
            <span className="hint">{messages.reserve.keep.hint}</span>
          </span>
        </label>
        {event !== null && event.cancelled !== true && (
          <Button icon={CalendarX} className="event-cancel" onClick={() => onCancel(event)}>
            {messages.events.cancelEvent}
          </Button>
        )}
      </DialogForm>
      <ErrorLine error={error} />
      <DialogActions confirm={messages.common.save} disabled={busy}>
        <p className="hint event-prices">{form.categories.map(({ name, price }) => `${name} ${price}`).join(' · ')}</p>
      </DialogActions>
      {dialog}
    </Dialog>
  );
}
