import { useState } from 'react';
import type { KioskView } from '../../shared/api/service';
import type { EventState } from '../../shared/domain/events/events';
import { sortByDate } from '../../shared/domain/events/eventTimes';
import { isStillToCome } from '../../shared/domain/events/packages';
import { toNameKey } from '../../shared/domain/names';
import type { CategorySpec } from '../../shared/domain/site/site';
import { getSiteTime } from '../api/clock';
import { useOverwriteCheck } from '../features/actions/edits';
import { FormDialog } from '../features/actions/FormDialog';
import { useAction } from '../features/actions/useAction';
import { toast } from '../features/feedback/Toast';
import { messages } from '../messages';
import { formatEventStart, formatMoney, joinFacts } from '../ui/format';
import { List, ListRow } from '../ui/List';
import { AllButton, bindTickedRows } from '../ui/ticks';

/** The prices whose amounts a manager has just changed, and the id of their event. */
export interface PriceChange {
  readonly event: string;
  readonly prices: readonly CategorySpec[];
}

/** Lists the other coming events that have one of the prices: their `present` prices, and those that would be `changed`. */
export function listPricedEvents(change: PriceChange, events: readonly EventState[]) {
  const now = getSiteTime();
  const others = events.filter((event) => event.id !== change.event && isStillToCome(event, now));
  return sortByDate(others, now).flatMap((event) => {
    // Only the name counts, because a price that was renamed keeps its id, even if it now means something else. A comp
    // gets no amount from an ordinary price, because the list does not show that it is one.
    const findNew = (own: CategorySpec) =>
      change.prices.find(({ name, comp }) => toNameKey(name) === toNameKey(own.name) && !comp === !own.comp);
    const present = event.categories.filter(findNew);
    const wanted = present.map((own) => ({ ...own, price: findNew(own)!.price }));
    const changed = wanted.filter(({ price }, index) => price !== present[index]!.price);
    return present.length === 0 ? [] : [{ event, present, wanted, changed }];
  });
}

/** Gives new amounts to the events that the manager ticks, with one request each. After an interruption, saving again sends the rest. */
export function PricesDialog({ change, view, onClose }: { change: PriceChange; view: KioskView; onClose: () => void }) {
  const texts = messages.events.otherPrices;
  const { currency, timeZone } = view.site;
  const [ticked, setTicked] = useState<readonly string[]>([]);
  const { run, busy, error, dialog } = useAction();
  const rows = listPricedEvents(change, view.events);
  const differing = rows.filter(({ changed }) => changed.length > 0);
  const chosen = differing.filter(({ event }) => ticked.includes(event.id));
  const tickedCount = rows.filter(({ event }) => ticked.includes(event.id)).length;
  const ticks = bindTickedRows(ticked, setTicked);
  const describe = (prices: readonly CategorySpec[] = []) => prices.map(({ name, price }) => `${name} ${formatMoney(price, currency)}`);
  const describeStart = (event: EventState) => (event.postponed ? messages.events.phases.postponed : formatEventStart(event, timeZone));
  const save = async () => {
    for (const { event, changed } of chosen) {
      const prices = changed.map(({ id, price }) => ({ category: id, price }));
      const response = await run({ op: 'event', action: { kind: 'change', event: event.id, prices } });
      if (!response?.ok) return;
    }
    onClose();
    toast(texts.saved(tickedCount));
  };
  const overwrite = useOverwriteCheck<Record<string, readonly CategorySpec[]>>(
    Object.fromEntries(rows.map(({ event, present }) => [event.id, present])),
    Object.fromEntries(chosen.map(({ event }) => [event.id, [joinFacts(event.name, describeStart(event)), describe]])),
    save,
  );
  const submit = () => overwrite.submit(Object.fromEntries(chosen.map(({ event, wanted }) => [event.id, wanted])));
  const doneCount = tickedCount - chosen.length;
  return (
    <FormDialog
      form={{ submit, onClose, disabled: busy || tickedCount === 0, error, dialog: overwrite.dialog || dialog }}
      className="event-dialog"
      title={texts.title}
      intro={
        <p>
          {texts.intro(joinFacts(...describe(change.prices)))} {texts.hint}
        </p>
      }
      close={doneCount === 0 ? texts.decline : messages.common.close}
      aboveButtons={!busy && doneCount > 0 && chosen.length > 0 && <p role="status">{texts.stopped(doneCount, tickedCount)}</p>}
      betweenButtons={
        <fieldset disabled={busy}>
          <AllButton ticks={ticks} rows={differing.map(({ event }) => event.id)} />
        </fieldset>
      }
    >
      <List>
        {rows.map(({ event, present, changed }) => {
          const { checked, onChecked } = ticks([event.id]);
          return (
            <ListRow
              key={event.id}
              title={event.name}
              detail={describeStart(event)}
              value={describe(present).map((text) => <span key={text}>{text}</span>)}
              tone={changed.length === 0 ? 'quiet' : undefined}
              checked={checked || changed.length === 0}
              disabled={busy || changed.length === 0}
              onOpen={() => onChecked(!checked)}
            />
          );
        })}
      </List>
    </FormDialog>
  );
}
