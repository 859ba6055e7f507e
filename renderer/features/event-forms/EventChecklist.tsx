import type { KioskView } from '../../../shared/api/service';
import { isOver } from '../../../shared/domain/events/eventTimes';
import { getSiteTime } from '../../api/clock';
import { listEventOptions } from '../../input/filters';
import { messages } from '../../messages';
import { FieldGroup, type FieldProps } from '../../ui/fields';
import { List } from '../../ui/List';
import { AllButton, bindTickedRows } from '../../ui/ticks';

interface EventChecklistProps extends FieldProps {
  readonly view: KioskView;
  /** The ids of the events that were chosen when the form was last saved, and of those that are chosen now. */
  readonly saved: readonly string[];
  readonly chosen: readonly string[];
  readonly onChange: (chosen: string[]) => void;
}

/** A checkbox for each event. Past and cancelled events are offered only if they are saved or chosen. */
export function EventChecklist({ view, saved, chosen, onChange, ...field }: EventChecklistProps) {
  const upcoming = view.events.filter((event) => !event.cancelled && !isOver(event, getSiteTime())).map(({ id }) => id);
  const offered = view.events.filter(({ id }) => [upcoming, saved, chosen].some((ids) => ids.includes(id)));
  const ticks = bindTickedRows(chosen, onChange);
  return (
    <FieldGroup className="stack list-events" {...field}>
      {upcoming.length > 1 && (
        <div>
          <AllButton ticks={ticks} rows={upcoming} />
        </div>
      )}
      <List>
        {listEventOptions(offered, view.site.timeZone).map(({ value, label }) => (
          <li key={value} className="list-row">
            <label className="check list-row-main">
              <input type="checkbox" checked={chosen.includes(value)} onChange={({ target }) => ticks([value]).onChecked(target.checked)} />
              <span>{label}</span>
            </label>
          </li>
        ))}
      </List>
      {offered.length === 0 && <p className="text-warn">{messages.lists.noEvents}</p>}
    </FieldGroup>
  );
}

/** Returns the labels that the checklist has for these events. */
export function labelEvents(ids: readonly string[], { events, site }: KioskView): string[] {
  const chosen = events.filter(({ id }) => ids.includes(id));
  return listEventOptions(chosen, site.timeZone).map(({ label }) => label);
}
