import { findName } from '../../shared/api/orderText';
import type { KioskView } from '../../shared/api/service';
import { MAX_ITEMS_PER_BUY, MAX_PRICE_CENTS, MAX_TICKETS_PER_BUY, PACKAGE_NAME_LENGTH_MAX } from '../../shared/constants';
import type { EventState } from '../../shared/domain/events/events';
import { sortByDate } from '../../shared/domain/events/eventTimes';
import { createNamesakeFinder, findPrice } from '../../shared/domain/events/packagePrices';
import type { PackageLine, PackageSpec } from '../../shared/domain/events/packageSpec';
import { countPackageTickets, isStillToCome } from '../../shared/domain/events/packages';
import { toNameKey } from '../../shared/domain/names';
import { supports } from '../../shared/domain/site/features';
import type { CategorySpec } from '../../shared/domain/site/site';
import { makeSlug } from '../../shared/domain/slug';
import { parseCount } from '../../shared/i18n/formatters';
import { getSiteTime } from '../api/clock';
import { type FieldTexts, useEdits } from '../features/actions/edits';
import { type Draft, FormDialog, useForm } from '../features/actions/FormDialog';
import { EventChecklist, labelEvents } from '../features/event-forms/EventChecklist';
import { describeFormError } from '../features/event-forms/eventForm';
import { toast } from '../features/feedback/Toast';
import { messages } from '../messages';
import { FieldGroup, NameField, SegmentedControl, TextField, toOptions } from '../ui/fields';
import { formatMoney, formatTypedAmount, parseMoney } from '../ui/format';

const SCOPES = ['any', 'chosen'] as const;

interface PackageForm {
  readonly name: string;
  readonly price: string;
  readonly scope: (typeof SCOPES)[number];
  /** What is typed as the number of tickets, by category. */
  readonly counts: ReadonlyMap<string, string>;
  readonly events: string[];
}

interface PackageDialogProps {
  /** The latest state of the package, or null for a new one. */
  readonly saved: PackageSpec | null;
  readonly view: KioskView;
  readonly onClose: () => void;
}

export function toPackageForm(saved: PackageSpec | null, currency: string): PackageForm {
  return {
    name: saved?.name ?? '',
    price: saved === null ? '' : formatTypedAmount(saved.price, currency),
    scope: saved?.events === undefined ? 'any' : 'chosen',
    counts: new Map(saved?.tickets.map(({ category, n }) => [category, String(n)])),
    events: saved?.events ?? [],
  };
}

type MatchPrice = (event: EventState, line: Omit<PackageLine, 'n'>) => CategorySpec | undefined;

/** Returns the prices that the form has a field for. `id` is the category that a package is saved with. */
function listFields(saved: readonly PackageLine[], toCome: readonly EventState[], matchPrice: MatchPrice, savesNames: boolean) {
  const isSameName = (a: string, b = '') => toNameKey(a) === toNameKey(b);
  const savedNames = saved.map((line) => {
    const names = toCome.flatMap((event) => matchPrice(event, line)?.name ?? []);
    return names.find((name) => isSameName(name, line.name)) ?? names[0];
  });
  const prices = toCome.flatMap((event) => event.categories.flatMap((price) => (price.comp ? [] : { event, price })));
  const fields: { id: string; name: string }[] = [];
  for (const { event, price } of prices) {
    const hasField = fields.some(({ id, name }) =>
      savesNames ? isSameName(name, price.name) : id === price.id || matchPrice(event, { category: id }) === price,
    );
    if (hasField) continue;
    const line = saved[savedNames.findIndex((name) => isSameName(price.name, name))];
    const taken = [...saved.map(({ category }) => category), ...fields.map(({ id }) => id)];
    // Where an event lacks the name, the id counts. So a new line takes no id that is also another price's.
    const others = prices.flatMap((other) => (isSameName(other.price.name, price.name) ? [] : other.price.id));
    const isAmbiguous = savesNames && [...taken, ...others].includes(price.id);
    fields.push({
      id: line?.category ?? (isAmbiguous ? makeSlug(price.name, [...taken, ...others], 'price') : price.id),
      name: price.name,
    });
  }
  return fields;
}

/** Returns the events and prices that the form offers at `now` (ms since 1970), and what it has of them. An invalid count is NaN. */
export function readContents(form: PackageForm, view: KioskView, now: number, saved: readonly PackageLine[] = []) {
  const allEvents = sortByDate(view.events, now);
  const toCome = allEvents.filter((event) => isStillToCome(event, now));
  const listNamesakes = createNamesakeFinder(view.events, view.update);
  const matchPrice: MatchPrice = (event, line) => findPrice(event, line, listNamesakes({ tickets: [line] }, event));
  const savesNames = supports(view.update, 'priceNames');
  const fields = listFields(saved, toCome, matchPrice, savesNames);
  // A price that no coming event has stays in the form, so that it can be taken out.
  const gone = [...form.counts.keys()]
    .filter((id) => !fields.some((field) => field.id === id))
    .map((id) => ({ id, name: saved.find(({ category }) => category === id)?.name ?? id }));
  const prices = [...fields, ...gone];
  const isNamed = ({ id, name }: (typeof prices)[number]) => savesNames && (name !== id || fields.some((field) => field.id === id));
  const tickets = prices
    .map(({ id, name }) => ({
      category: id,
      n: parseCount(form.counts.get(id)?.trim() || '0') ?? Number.NaN,
      ...(isNamed({ id, name }) && { name }),
    }))
    .filter(({ n }) => n !== 0);
  const events = form.scope === 'any' ? undefined : allEvents.map(({ id }) => id).filter((id) => form.events.includes(id));
  const size = countPackageTickets({ tickets, events });
  const pricedEvents = events
    ? allEvents.filter(({ id }) => events.includes(id))
    : toCome.filter((event) => tickets.every((line) => matchPrice(event, line))).slice(0, 1);
  const singly = pricedEvents
    .flatMap((event) => tickets.map((line) => line.n * (matchPrice(event, line)?.price ?? 0)))
    .reduce((sum, cents) => sum + cents, 0);
  return { prices, tickets, events, size, singly };
}

type PackageDraft = Draft<'package', Partial<Record<keyof PackageForm, string>>>;

export function toPackageRequest(saved: PackageSpec | null, edits: Partial<PackageForm>, view: KioskView, now: number): PackageDraft {
  const [texts, { currency }] = [messages.packages, view.site];
  const form = { ...toPackageForm(saved, currency), ...edits };
  const { tickets, events, size } = readContents(form, view, now, saved?.tickets);
  const [name, price] = [form.name.trim(), parseMoney(form.price, currency)];
  if (name === '') return { mistake: { name: texts.inputErrors.name } };
  if (price === null || price > MAX_PRICE_CENTS) return { mistake: { price: describeFormError('price', currency) } };
  if (events?.length === 0) return { mistake: { events: texts.inputErrors.events } };
  if (!(size > 0) || tickets.length > MAX_ITEMS_PER_BUY) return { mistake: { counts: texts.inputErrors.tickets } };
  if (size > MAX_TICKETS_PER_BUY) return { mistake: { counts: texts.tooLarge(size) } };
  const changes = {
    ...('name' in edits && { name }),
    ...('price' in edits && { price }),
    ...('counts' in edits && { tickets }),
    ...(('events' in edits || 'scope' in edits) && { events: events ?? null }),
  };
  if (Object.keys(changes).length === 0) return 'unchanged';
  if (saved !== null) return { op: 'package', action: { kind: 'change', id: saved.id, ...changes } };
  const takenIds = view.packages.map(({ id }) => id);
  const id = makeSlug(name, takenIds, 'package');
  return { op: 'package', action: { kind: 'create', id, name, price, tickets, ...(events && { events }) } };
}

/** Makes or edits a package. Only the edited fields are saved, so a colleague's change to another field stays. */
export function PackageDialog({ saved, view, onClose }: PackageDialogProps) {
  const texts = messages.packages;
  const { currency } = view.site;
  const { entries, saved: savedForm, edits, edit } = useEdits(toPackageForm(saved, currency));
  const { prices, size, singly } = readContents(entries, view, getSiteTime(), saved?.tickets);
  const labels: FieldTexts<PackageForm> = {
    name: messages.common.name,
    price: texts.price(currency),
    scope: [texts.scope, (scope) => texts.scopes[scope]],
    counts: [texts.tickets[entries.scope], (counts) => [...counts].map(([id, n]) => `${n || 0} × ${findName(prices, id)}`)],
    events: [messages.events.label, (ids) => labelEvents(ids, view)],
  };
  const form = useForm({
    toRequest: () => toPackageRequest(saved, edits, view, getSiteTime()),
    overwrite: { saved: savedForm, edits: { ...edits, ...(edits.scope === 'any' && { events: [] }) }, labels },
    onSaved: () => toast(messages.common.saved(entries.name.trim())),
    onClose,
  });
  const update = (patch: Partial<PackageForm>) => {
    edit(patch);
    form.clearErrors();
  };
  const title = saved === null ? texts.create : messages.common.editLabel(saved.name);
  const summary = <p className="hint dialog-summary">{size > 0 && texts.summary(size, formatMoney(singly, currency))}</p>;
  return (
    <FormDialog form={form} className="event-dialog" title={title} betweenButtons={summary}>
      <div className="field-row">
        <NameField
          placeholder={texts.nameHint}
          maxLength={PACKAGE_NAME_LENGTH_MAX}
          className="field-wide"
          value={entries.name}
          error={form.mistake?.name}
          onValue={(name) => update({ name })}
        />
        <TextField
          label={texts.price(currency)}
          className="field-number"
          inputMode="decimal"
          value={entries.price}
          error={form.mistake?.price}
          onValue={(price) => update({ price })}
        />
      </div>
      <SegmentedControl
        label={texts.scope}
        value={entries.scope}
        options={toOptions(SCOPES, texts.scopes)}
        onChange={(scope) => update({ scope })}
      />
      <p className="hint">{texts.scopeHints[entries.scope]}</p>
      <FieldGroup className="package-counts" label={texts.tickets[entries.scope]} error={form.mistake?.counts}>
        {prices.map(({ id, name }) => (
          <TextField
            key={id}
            label={name}
            aria-label={texts.count(name)}
            inputMode="numeric"
            placeholder="0"
            value={entries.counts.get(id) ?? ''}
            onValue={(count) => update({ counts: new Map(entries.counts).set(id, count) })}
          />
        ))}
        {prices.length === 0 && <p className="text-warn">{messages.lists.noEvents}</p>}
      </FieldGroup>
      {entries.scope === 'chosen' && (
        <EventChecklist
          label={messages.events.label}
          view={view}
          saved={saved?.events ?? []}
          chosen={entries.events}
          error={form.mistake?.events}
          onChange={(chosen) => update({ events: chosen })}
        />
      )}
    </FormDialog>
  );
}
