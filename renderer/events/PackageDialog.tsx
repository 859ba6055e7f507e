import { useState } from 'react';
import { findName } from '../../shared/api/orderText';
import type { KioskView } from '../../shared/api/service';
import { MAX_ITEMS_PER_BUY, MAX_PRICE_CENTS, MAX_TICKETS_PER_BUY, PACKAGE_NAME_LENGTH_MAX } from '../../shared/constants';
import { sortByDate } from '../../shared/domain/eventTimes';
import { groupBy } from '../../shared/domain/groupBy';
import type { PackageSpec } from '../../shared/domain/packageSpec';
import { countPackageTickets, findMissingCategory, isStillToCome } from '../../shared/domain/packages';
import { makeSlug } from '../../shared/domain/slug';
import { parseCount } from '../../shared/i18n/formatters';
import { getSiteTime } from '../api/clock';
import { useEdits, useOverwriteCheck } from '../features/actions/edits';
import { useAction } from '../features/actions/useAction';
import { EventChecklist, labelEvents } from '../features/event-forms/EventChecklist';
import { describeFormError } from '../features/event-forms/eventForm';
import { toast } from '../features/feedback/Toast';
import { messages } from '../messages';
import { Dialog, DialogActions, DialogForm } from '../ui/Dialog';
import { ErrorLine } from '../ui/errors';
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

/** Makes or edits a package. Only the edited fields are saved, so a colleague's change to another field stays. */
export function PackageDialog({ saved, view, onClose }: PackageDialogProps) {
  const texts = messages.packages;
  const { currency } = view.site;
  const savedForm: PackageForm = {
    name: saved?.name ?? '',
    price: saved === null ? '' : formatTypedAmount(saved.price, currency),
    scope: saved?.events === undefined ? 'any' : 'chosen',
    counts: new Map(saved?.tickets.map(({ category, n }) => [category, String(n)])),
    events: saved?.events ?? [],
  };
  const { form, edits, edit } = useEdits(savedForm);
  const { run, busy, error, setError, dialog } = useAction(onClose);
  const [mistakes, setMistakes] = useState<Partial<Record<keyof PackageForm, string>>>({});
  const update = (patch: Partial<PackageForm>) => {
    edit(patch);
    setError(null);
    setMistakes({});
  };

  const allEvents = sortByDate(view.events, getSiteTime());
  const toCome = allEvents.filter((event) => isStillToCome(event, getSiteTime()));
  const categories = toCome.flatMap((event) => event.categories).filter(({ comp }) => !comp);
  // A price that no coming event has stays in the form, so that it can be taken out.
  const prices = groupBy([...categories, ...[...form.counts.keys()].map((id) => ({ id, name: id }))], ({ id }) => id).map(
    ([first]) => first!,
  );
  const tickets = prices
    .map(({ id }) => ({ category: id, n: parseCount(form.counts.get(id)?.trim() || '0') ?? Number.NaN }))
    .filter(({ n }) => n !== 0);
  const events = form.scope === 'any' ? undefined : allEvents.map(({ id }) => id).filter((id) => form.events.includes(id));
  const size = countPackageTickets({ tickets, events });
  const pricedEvents = events
    ? allEvents.filter(({ id }) => events.includes(id))
    : toCome.filter((event) => findMissingCategory({ tickets }, event.categories) === undefined).slice(0, 1);
  const singly = pricedEvents
    .flatMap((event) => tickets.map(({ category, n }) => n * (event.categories.find(({ id }) => id === category)?.price ?? 0)))
    .reduce((sum, cents) => sum + cents, 0);

  const save = async () => {
    const [name, price] = [form.name.trim(), parseMoney(form.price, currency)];
    if (name === '') return setMistakes({ name: texts.inputErrors.name });
    if (price === null || price > MAX_PRICE_CENTS) return setMistakes({ price: describeFormError('price', currency) });
    if (events?.length === 0) return setMistakes({ events: texts.inputErrors.events });
    if (!(size > 0) || tickets.length > MAX_ITEMS_PER_BUY) return setMistakes({ counts: texts.inputErrors.tickets });
    if (size > MAX_TICKETS_PER_BUY) return setMistakes({ counts: texts.tooLarge(size) });
    const changes = {
      ...('name' in edits && { name }),
      ...('price' in edits && { price }),
      ...('counts' in edits && { tickets }),
      ...(('events' in edits || 'scope' in edits) && { events: events ?? null }),
    };
    if (Object.keys(changes).length === 0) return onClose();
    const takenIds = view.packages.map(({ id }) => id);
    const action =
      saved === null
        ? ({ kind: 'create', id: makeSlug(name, takenIds, 'package'), name, price, tickets, ...(events && { events }) } as const)
        : ({ kind: 'change', id: saved.id, ...changes } as const);
    if (!(await run({ op: 'package', action }))?.ok) return;
    onClose();
    toast(messages.common.saved(name));
  };
  const showCounts = (counts: PackageForm['counts']) => [...counts].map(([id, n]) => `${n || 0} × ${findName(prices, id)}`);
  const overwrite = useOverwriteCheck(
    savedForm,
    {
      name: messages.common.name,
      price: texts.price(currency),
      scope: [texts.scope, (scope) => texts.scopes[scope]],
      counts: [texts.tickets[form.scope], showCounts],
      events: [messages.events.label, (ids) => labelEvents(ids, view)],
    },
    save,
  );

  return (
    <Dialog className="event-dialog" title={saved === null ? texts.create : messages.common.editLabel(saved.name)} onClose={onClose}>
      <DialogForm onSubmit={() => overwrite.submit({ ...edits, ...(edits.scope === 'any' && { events: [] }) })}>
        <div className="field-row">
          <NameField
            placeholder={texts.nameHint}
            maxLength={PACKAGE_NAME_LENGTH_MAX}
            className="field-wide"
            value={form.name}
            error={mistakes.name}
            onValue={(name) => update({ name })}
          />
          <TextField
            label={texts.price(currency)}
            className="field-number"
            inputMode="decimal"
            value={form.price}
            error={mistakes.price}
            onValue={(price) => update({ price })}
          />
        </div>
        <SegmentedControl
          label={texts.scope}
          value={form.scope}
          options={toOptions(SCOPES, texts.scopes)}
          onChange={(scope) => update({ scope })}
        />
        <p className="hint">{texts.scopeHints[form.scope]}</p>
        <FieldGroup className="package-counts" label={texts.tickets[form.scope]} error={mistakes.counts}>
          {prices.map(({ id, name }) => (
            <TextField
              key={id}
              label={name}
              aria-label={texts.count(name)}
              inputMode="numeric"
              placeholder="0"
              value={form.counts.get(id) ?? ''}
              onValue={(count) => update({ counts: new Map(form.counts).set(id, count) })}
            />
          ))}
          {prices.length === 0 && <p className="text-warn">{messages.lists.noEvents}</p>}
        </FieldGroup>
        {form.scope === 'chosen' && (
          <EventChecklist
            label={messages.events.label}
            view={view}
            saved={saved?.events ?? []}
            chosen={form.events}
            error={mistakes.events}
            onChange={(chosen) => update({ events: chosen })}
          />
        )}
      </DialogForm>
      <ErrorLine error={error} />
      <DialogActions confirm={messages.common.save} disabled={busy}>
        <p className="hint dialog-summary">{size > 0 && texts.summary(size, formatMoney(singly, currency))}</p>
      </DialogActions>
      {overwrite.dialog}
      {dialog}
    </Dialog>
  );
}
