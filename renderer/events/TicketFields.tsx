import { Plus, X } from 'lucide-react';
import type { EventState } from '../../shared/domain/events';
import { sortByDate } from '../../shared/domain/eventTimes';
import { countHeld } from '../../shared/domain/holds';
import { countListPlaces } from '../../shared/domain/listEvents';
import type { VenueSettings } from '../../shared/domain/site';
import { getSiteTime } from '../api/clock';
import { CATEGORIES_MAX, type CategoryForm, createFormFromTemplate, type EventForm, toEventForm } from '../features/eventForm';
import { messages } from '../messages';
import { Button, IconButton } from '../ui/Button';
import { Checkbox, TextField } from '../ui/fields';

/** Returns the form for a new event, prefilled with the capacity and prices of the next upcoming event. */
export function createNewEventForm(events: readonly EventState[], site: VenueSettings): EventForm {
  return createFormFromTemplate(toEventForm(sortByDate(events, getSiteTime())[0] ?? null, site));
}

interface TicketFieldsProps {
  readonly form: EventForm;
  readonly currency: string;
  /** The event being edited. Null or omitted for a new event. */
  readonly event?: EventState | null;
  readonly onChange: (patch: Partial<EventForm>) => void;
}

/** The fields for an event's tickets: how many there are, what they cost, and how they are sold and admitted. */
export function TicketFields({ form, currency, event, onChange }: TicketFieldsProps) {
  const texts = messages.events;
  const sold = event?.sold ?? 0;
  const held = event ? countHeld(event) + countListPlaces(event) + (event.heldBack ?? 0) : 0;
  const setCategory = (key: number, patch: Partial<CategoryForm>) =>
    onChange({ categories: form.categories.map((category) => (category.key === key ? { ...category, ...patch } : category)) });
  const addCategory = () => {
    const key = Math.max(...form.categories.map((category) => category.key)) + 1;
    onChange({ categories: [...form.categories, { id: null, key, name: '', price: '', quota: '' }] });
  };
  return (
    <>
      <div className="form-pair event-pair">
        <TextField label={texts.capacity} inputMode="numeric" value={form.capacity} onValue={(capacity) => onChange({ capacity })} />
        <Checkbox label={texts.reentry} checked={form.reentry} onChecked={(reentry) => onChange({ reentry })} />
      </div>
      {sold + held > 0 && <p className="hint">{texts.capacityHint(sold, held)}</p>}
      <fieldset className="stack">
        <legend className="visually-hidden">{texts.categories(currency)}</legend>
        {form.categories.map((category, index) => (
          <div key={category.key} className="category-row">
            <TextField
              label={texts.category}
              aria-label={texts.categoryName(index + 1)}
              placeholder={texts.categoryHint}
              maxLength={80}
              autoCapitalize="words"
              value={category.name}
              onValue={(name) => setCategory(category.key, { name })}
            />
            <TextField
              label={texts.priceIn(currency)}
              aria-label={texts.categoryPrice(index + 1)}
              className="category-price numeric"
              inputMode="decimal"
              value={category.price}
              onValue={(price) => setCategory(category.key, { price })}
            />
            <TextField
              label={texts.quota}
              aria-label={texts.categoryQuota(index + 1)}
              placeholder={texts.quotaHint}
              className="category-price numeric"
              inputMode="numeric"
              value={category.quota}
              onValue={(quota) => setCategory(category.key, { quota })}
            />
            <label className="check control flex-row">
              <input
                type="checkbox"
                aria-label={texts.categoryCheckId(index + 1)}
                checked={category.checkId === true}
                onChange={({ target }) => setCategory(category.key, { checkId: target.checked })}
              />
              {texts.checkId}
            </label>
            <label className="check control flex-row">
              <input
                type="checkbox"
                aria-label={texts.categoryComp(index + 1)}
                checked={category.comp === true}
                onChange={({ target }) => setCategory(category.key, { comp: target.checked })}
              />
              {texts.comp}
            </label>
            <IconButton
              icon={X}
              kind="quiet"
              disabled={form.categories.length === 1}
              label={texts.removeCategory(index + 1)}
              onClick={() => onChange({ categories: form.categories.filter(({ key }) => key !== category.key) })}
            />
          </div>
        ))}
        {form.categories.length < CATEGORIES_MAX && (
          <Button className="self-start" icon={Plus} onClick={addCategory}>
            {texts.addCategory}
          </Button>
        )}
      </fieldset>
      <label className="event-keep">
        <span className="label">{texts.reserve}</span>
        <span>{messages.reserve.keep.before}</span>
        <input
          inputMode="numeric"
          autoComplete="off"
          placeholder="0"
          value={form.keep}
          onChange={(changeEvent) => onChange({ keep: changeEvent.target.value })}
        />
        <span>
          {messages.reserve.keep.after}
          <br />
          <span className="hint">{messages.reserve.keep.hint}</span>
        </span>
      </label>
    </>
  );
}
