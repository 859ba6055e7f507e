import { BookmarkPlus } from 'lucide-react';
import { useState } from 'react';
import type { KioskView } from '../../shared/api/service';
import { HOLDER_LENGTH_MAX, MAX_TICKETS_PER_BUY } from '../../shared/constants';
import { fromDateTimeInput, toDateTimeInput } from '../../shared/domain/day';
import type { EventState, Hold } from '../../shared/domain/events';
import { type EventTimes, parseTime, salesEndTime, sortByDate } from '../../shared/domain/eventTimes';
import { siteTime } from '../api/clock';
import { canBeSold } from '../features/stock';
import { useAction } from '../features/useAction';
import { DateField } from '../input/DateField';
import { ignoreDoubleTap } from '../input/touch';
import { messages } from '../messages';
import { Button } from '../ui/Button';
import { Dialog, DialogActions, DialogForm } from '../ui/Dialog';
import { ErrorLine } from '../ui/errors';
import { SelectField, TextField } from '../ui/fields';
import { formatFullDate } from '../ui/format';
import { EmptyState, PageHeader } from '../ui/layout';

interface HoldsScreenProps {
  readonly view: KioskView;
  /** Puts the tickets of a hold into the cart. */
  readonly onSell: (event: EventState, hold: Hold) => void;
}

/**
 * Lists the holds in the order in which they expire. The buttons ignore the second tap of a double tap, because another row may have moved
 * under the finger by then.
 */
export function HoldsScreen({ view, onSell }: HoldsScreenProps) {
  const [dialogOpen, setDialogOpen] = useState(false);
  const { run, error, dialog } = useAction();
  const holds = view.events
    .flatMap((event) => (event.holds ?? []).map((hold) => ({ event, hold })))
    .sort((a, b) => parseTime(a.hold.until) - parseTime(b.hold.until));
  return (
    <div className="page">
      <PageHeader title={messages.holds.title}>
        <Button kind="primary" icon={BookmarkPlus} onClick={() => setDialogOpen(true)}>
          {messages.holds.make}
        </Button>
      </PageHeader>
      <ErrorLine error={error} />
      {holds.length === 0 && <EmptyState title={messages.holds.none} hint={messages.holds.noneHint} />}
      <ul>
        {holds.map(({ event, hold }) => (
          <li key={hold.id} className="open-row" data-testid={`hold-${hold.id}`}>
            <div className="open-text">
              <strong>{hold.for}</strong>
              <span>
                {[messages.common.tickets(hold.n), event.name, messages.holds.until(formatFullDate(hold.until, view.site.timeZone))].join(
                  ' · ',
                )}
              </span>
            </div>
            <div className="open-actions">
              <Button
                aria-label={messages.holds.releaseOf(hold.for)}
                onClick={ignoreDoubleTap(() => void run({ op: 'hold', action: { kind: 'release', hold: hold.id } }))}
              >
                {messages.holds.release}
              </Button>
              <Button
                kind="primary"
                aria-label={messages.holds.sellTo(hold.for)}
                disabled={!event.open}
                onClick={ignoreDoubleTap(() => onSell(event, hold))}
              >
                {messages.sell.sell}
              </Button>
            </div>
          </li>
        ))}
      </ul>
      {dialog}
      {dialogOpen && <HoldDialog view={view} onClose={() => setDialogOpen(false)} />}
    </div>
  );
}

function HoldDialog({ view, onClose }: { view: KioskView; onClose: () => void }) {
  const { timeZone } = view.site;
  const [name, setName] = useState('');
  const [quantity, setQuantity] = useState('2');
  const [eventId, setEventId] = useState('');
  // The selected event stays in the list even if it sells out, so that the selection never changes unnoticed.
  const events = sortByDate(view.events, siteTime()).filter((other) => canBeSold(other) || other.id === eventId);
  if (eventId === '' && events[0] !== undefined) setEventId(events[0].id);
  // The end of the hold follows the event's times until the clerk edits it.
  const defaultUntil = toDateTimeInput(defaultHoldEnd(events.find(({ id }) => id === eventId) ?? {}, siteTime()), timeZone);
  const [until = defaultUntil, setUntil] = useState<string>();
  const { run, busy, error, dialog } = useAction(onClose);
  const count = /^\d+$/.test(quantity) ? Number(quantity) : 0;
  const canSubmit = !busy && eventId !== '' && name.trim() !== '' && until !== '' && count >= 1 && count <= MAX_TICKETS_PER_BUY;
  const submit = async () => {
    if (!canSubmit) return;
    const action = { kind: 'make', event: eventId, n: count, for: name.trim(), until: fromDateTimeInput(until, timeZone) } as const;
    if ((await run({ op: 'hold', action }))?.ok) onClose();
  };
  return (
    <Dialog title={messages.holds.make} onClose={onClose}>
      <p>{messages.holds.text}</p>
      <DialogForm onSubmit={submit}>
        <div className="form-pair">
          <TextField label={messages.common.name} autoCapitalize="words" maxLength={HOLDER_LENGTH_MAX} value={name} onValue={setName} />
          <TextField label={messages.sell.quantity} inputMode="numeric" value={quantity} onValue={setQuantity} />
          <SelectField
            label={messages.sales.event}
            value={eventId}
            options={events.map((other) => ({ value: other.id, label: other.name }))}
            onChange={(id) => {
              setEventId(id);
              setUntil(undefined);
            }}
          />
          <DateField label={messages.holds.untilWhen} timeZone={timeZone} value={until} onValue={setUntil} />
        </div>
        <ErrorLine error={error} />
      </DialogForm>
      <DialogActions confirm={messages.holds.do} disabled={!canSubmit} />
      {dialog}
    </Dialog>
  );
}

const MS_PER_HOUR = 60 * 60 * 1_000;

/**
 * Returns the default end of a hold in ISO 8601: half an hour before the event starts, but at least an hour from `now` (ms since 1970), and
 * not after sales end. If the event's time is to be announced, the hold lasts until sales end.
 */
export function defaultHoldEnd(event: EventTimes, now: number): string {
  const beforeStart = event.starts === undefined ? 0 : parseTime(event.starts) - MS_PER_HOUR / 2;
  const salesEnd = salesEndTime(event) ?? 0;
  const end = Math.max(event.allDay ? salesEnd : beforeStart, now + MS_PER_HOUR);
  return new Date(salesEnd > now ? Math.min(end, salesEnd) : end).toISOString();
}
