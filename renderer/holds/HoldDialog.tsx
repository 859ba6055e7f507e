import { useState } from 'react';
import type { KioskView } from '../../shared/api/service';
import { HOUR_MS, MAX_TICKETS_PER_BUY } from '../../shared/constants';
import { fromDateTimeInput, toDateTimeInput } from '../../shared/domain/day';
import type { Hold } from '../../shared/domain/events/events';
import { type EventTimes, getSalesEndTime, parseTime, sortByDate } from '../../shared/domain/events/eventTimes';
import { formatTypedDate } from '../../shared/i18n/formatters';
import { getSiteTime } from '../api/clock';
import { useEdits } from '../features/actions/edits';
import { type Draft, FormDialog, useForm } from '../features/actions/FormDialog';
import { canBeSold, findDefaultEvent } from '../features/stock/stock';
import { DateField } from '../input/DateField';
import { listEventOptions } from '../input/filters';
import { messages, region } from '../messages';
import { inputError } from '../ui/errors';
import { CustomerNameField, SelectField, TextField } from '../ui/fields';

import type { HoldListItem } from './HoldRow';

/** `until` is a local time. A new hold gets its own from the event that is chosen. */
export function toHoldForm(hold: Hold | undefined, timeZone: string) {
  return { name: hold?.for ?? '', quantity: String(hold?.n ?? 2), until: hold ? toDateTimeInput(hold.until, timeZone) : '' };
}

/** `defaultExpiry` (ISO 8601) decides which moment is meant by a time that occurs twice when the clocks go back. */
type HoldEntries = ReturnType<typeof toHoldForm> & { readonly event: string; readonly defaultExpiry: string };

const isQuantity = (text: string) => /^\d+$/.test(text) && Number(text) >= 1 && Number(text) <= MAX_TICKETS_PER_BUY;

export function toHoldRequest(hold: Hold | undefined, entries: HoldEntries, timeZone: string): Draft<'hold'> {
  const { event, name, quantity, until, defaultExpiry } = entries;
  if (event === '' || name.trim() === '' || until === '' || !isQuantity(quantity)) return 'incomplete';
  const terms = { event, n: Number(quantity), for: name.trim(), until: fromDateTimeInput(until, timeZone, defaultExpiry) };
  return { op: 'hold', action: { kind: 'make', ...terms, ...(hold && { replaces: hold.id }) } };
}

/** Makes a new hold, or changes the one that is `edited`. */
export function HoldDialog({ view, edited, onClose }: { view: KioskView; edited: HoldListItem | null; onClose: () => void }) {
  const { timeZone } = view.site;
  const texts = messages.holds;
  const { entries, saved, edits, edit } = useEdits(toHoldForm(edited?.hold, timeZone));
  const { name, quantity } = entries;
  const [eventId, setEventId] = useState(edited?.event ?? '');
  // The selected event stays in the list even if it sells out, so that the selection never changes unnoticed.
  const events = sortByDate(view.events, getSiteTime()).filter((other) => (edited === null && canBeSold(other)) || other.id === eventId);
  const defaultEvent = findDefaultEvent(view.events, getSiteTime());
  if (eventId === '' && defaultEvent !== undefined) setEventId(defaultEvent.id);
  // The hold's expiry is derived from the selected event until the clerk edits it.
  const defaultExpiry = edited?.hold.until ?? getDefaultHoldExpiry(events.find(({ id }) => id === eventId) ?? {}, getSiteTime());
  const [until = toDateTimeInput(defaultExpiry, timeZone), setUntil] = useState<string>();
  const showTime = (time: string) => formatTypedDate(time, region);
  const labels = { name: messages.common.name, quantity: messages.sell.quantity, until: [texts.untilLabel, showTime] } as const;
  const form = useForm({
    toRequest: () => toHoldRequest(edited?.hold, { name, quantity, until, event: eventId, defaultExpiry }, timeZone),
    overwrite: { saved: edited && saved, edits: { ...edits, until }, labels },
    onRefused: ({ reason }): unknown => reason === 'unknown_hold' && form.setError(inputError(() => messages.holds.endedMeanwhile)),
    onClose,
  });
  const [title, confirm] = edited === null ? [texts.create, texts.confirm] : [texts.edit(edited.hold.for), messages.common.save];
  return (
    <FormDialog form={form} title={title} intro={<p>{texts.text}</p>} errorInForm confirm={confirm}>
      <CustomerNameField value={name} onValue={(name) => edit({ name })} />
      <SelectField
        label={messages.sales.event}
        hint={edited === null && !view.events.some(canBeSold) ? messages.events.nothingToHold : undefined}
        value={eventId}
        options={listEventOptions(events, timeZone)}
        onChange={(id) => {
          setEventId(id);
          setUntil(undefined);
        }}
      />
      <div className="form-pair">
        <TextField
          label={messages.sell.quantity}
          inputMode="numeric"
          error={quantity === '' || isQuantity(quantity) ? null : messages.holds.quantityError}
          value={quantity}
          onValue={(quantity) => edit({ quantity })}
        />
        <DateField label={messages.holds.untilLabel} timeZone={timeZone} value={until} onValue={setUntil} />
      </div>
    </FormDialog>
  );
}

/**
 * Returns a hold's default expiry in ISO 8601 format. A hold expires half an hour before the event starts or, if the start time is still to
 * be announced, when sales end. It lasts at least an hour from `now` (ms since 1970), unless sales end sooner.
 */
export function getDefaultHoldExpiry(event: EventTimes, now: number): string {
  const beforeStart = event.starts === undefined ? 0 : parseTime(event.starts) - HOUR_MS / 2;
  const salesEnd = getSalesEndTime(event) ?? 0;
  const end = Math.max(event.allDay ? salesEnd : beforeStart, now + HOUR_MS);
  return new Date(salesEnd > now ? Math.min(end, salesEnd) : end).toISOString();
}
