import { X } from 'lucide-react';
import { type ReactNode, useState } from 'react';
import type { EventState } from '../../shared/domain/events/events';
import { sortByDate } from '../../shared/domain/events/eventTimes';
import { countHeld } from '../../shared/domain/events/holds';
import { countListPlaces } from '../../shared/domain/gate/listEvents';
import type { VenueSettings } from '../../shared/domain/site/site';
import { formatTypedDate } from '../../shared/i18n/formatters';
import { getSiteTime } from '../api/clock';
import {
  CATEGORIES_MAX,
  type CategoryForm,
  createFormFromTemplate,
  describeFormError,
  type EventForm,
  type FormError,
  type FormMistake,
  listQuotas,
  toEventForm,
} from '../features/event-forms/eventForm';
import { messages, region } from '../messages';
import { IconButton } from '../ui/Button';
import { AddRowButton, Checkbox, FieldGroup, TextField } from '../ui/fields';
import { joinFacts } from '../ui/format';
import { Fold } from '../ui/layout';

/** Returns the form for a new event, prefilled with the capacity and prices of the next upcoming event. */
export function createNewEventForm(events: readonly EventState[], site: VenueSettings): EventForm {
  return createFormFromTemplate(toEventForm(sortByDate(events, getSiteTime())[0] ?? null, site));
}

/** Names the settings that a new event has `first` got from another one and still has, because their fields are folded away. */
function describeCopied(first: EventForm, form: EventForm): string {
  const texts = messages.events;
  const quotas = listQuotas(first.categories) && listQuotas(form.categories);
  const settings = joinFacts(
    quotas && texts.quotas(quotas),
    first.reentry && form.reentry && texts.reentry,
    first.keep !== '' && Number(form.keep) > 0 && messages.reserve.kept(Number(form.keep)),
    ...(['ends', 'salesEnd'] as const).map(
      (time) => first[time] && form[time] && `${texts.times[time]}: ${formatTypedDate(form[time], region)}`,
    ),
  );
  return settings && texts.copied(settings);
}

interface TicketFieldsProps {
  readonly form: EventForm;
  readonly currency: string;
  /** The event being edited. Null or omitted for a new event. */
  readonly event?: EventState | null;
  readonly mistake: FormMistake | null;
  /** The fields before the capacity. */
  readonly children?: ReactNode;
  /** More fields to fold away, and what they are set to. */
  readonly more?: { readonly fields: ReactNode; readonly summary: readonly string[] };
  readonly onChange: (patch: Partial<EventForm>) => void;
}

/** The fields for an event's tickets: how many there are, their prices with every tick, and, folded away, how they are sold and admitted. */
export function TicketFields({ form, currency, event, mistake, children, more, onChange }: TicketFieldsProps) {
  const texts = messages.events;
  const sold = event?.sold ?? 0;
  const [held, listed, offSale] = [countHeld(event ?? {}), countListPlaces(event ?? {}), event?.heldBack ?? 0];
  const setCategory = (key: number, patch: Partial<CategoryForm>) =>
    onChange({ categories: form.categories.map((category) => (category.key === key ? { ...category, ...patch } : category)) });
  const addCategory = () => {
    const key = Math.max(...form.categories.map((category) => category.key)) + 1;
    onChange({ categories: [...form.categories, { id: null, key, name: '', price: '', quota: '' }] });
  };
  const describe = (errors: readonly FormError[], category?: number) =>
    mistake && errors.includes(mistake.error) && mistake.category === category ? describeFormError(mistake.error, currency) : null;
  const quotas = listQuotas(form.categories);
  const [first] = useState(form);
  const notice = !event && describeCopied(first, form);
  const summary = [
    ...(more?.summary ?? []),
    form.reentry ? texts.reentry : texts.noReentry,
    Number(form.keep) > 0 ? messages.reserve.kept(Number(form.keep)) : texts.noReserve,
    quotas === '' ? texts.quotaHint : texts.quotas(quotas),
  ];
  return (
    <>
      <div className="field-row">
        {children}
        <TextField
          label={texts.capacity}
          className="field-number"
          inputMode="numeric"
          value={form.capacity}
          error={describe(['capacity'])}
          onValue={(capacity) => onChange({ capacity })}
        />
      </div>
      {notice && <p className="dialog-warning">{notice}</p>}
      {sold + held + listed + offSale > 0 && <p className="hint">{texts.capacityHint(sold, held, listed, offSale)}</p>}
      <FieldGroup className="price-rows" label={texts.categories(currency)} error={describe(['categories'])}>
        {form.categories.map((category, index) => (
          <div key={category.key} className="price-row">
            <TextField
              label={texts.categoryName(index + 1)}
              aria-label={texts.categoryName(index + 1)}
              placeholder={texts.categoryHint}
              maxLength={80}
              autoCapitalize="words"
              value={category.name}
              error={describe(['category_name', 'category_twice'], category.key)}
              onValue={(name) => setCategory(category.key, { name })}
            />
            <TextField
              label={texts.categoryPrice(index + 1)}
              aria-label={texts.categoryPrice(index + 1)}
              className="field-number"
              placeholder={currency}
              inputMode="decimal"
              value={category.price}
              error={describe(['price'], category.key)}
              onValue={(price) => setCategory(category.key, { price })}
            />
            <Checkbox
              label={texts.checkId}
              aria-label={texts.categoryCheckId(index + 1)}
              checked={category.checkId === true}
              onChecked={(checkId) => setCategory(category.key, { checkId })}
            />
            <Checkbox
              label={texts.comp}
              aria-label={texts.categoryComp(index + 1)}
              checked={category.comp === true}
              onChecked={(comp) => setCategory(category.key, { comp })}
            />
            <IconButton
              icon={X}
              kind="quiet"
              disabled={form.categories.length === 1}
              label={texts.removeCategory(index + 1)}
              onClick={() => onChange({ categories: form.categories.filter(({ key }) => key !== category.key) })}
            />
          </div>
        ))}
        {form.categories.length < CATEGORIES_MAX && <AddRowButton label={texts.addCategory} onAdd={addCategory} />}
      </FieldGroup>
      <Fold title={texts.more} summary={summary.join(' · ')}>
        {more?.fields}
        <div className="form-pair">
          <TextField
            label={`${texts.reserve}: ${messages.reserve.keep.label}`}
            inputMode="numeric"
            placeholder="0"
            value={form.keep}
            error={describe(['keep'])}
            onValue={(keep) => onChange({ keep })}
          />
          <Checkbox label={texts.reentry} checked={form.reentry} onChecked={(reentry) => onChange({ reentry })} />
        </div>
        <p className="hint">{messages.reserve.keep.hint}</p>
        <div className="price-rows">
          {form.categories.map((category, index) => (
            <div key={category.key} className="price-rules">
              <TextField
                label={`${texts.quota}: ${category.name}`}
                aria-label={texts.categoryQuota(index + 1)}
                placeholder={texts.quotaHint}
                inputMode="numeric"
                value={category.quota}
                error={describe(['quota'], category.key)}
                onValue={(quota) => setCategory(category.key, { quota })}
              />
            </div>
          ))}
        </div>
      </Fold>
    </>
  );
}
