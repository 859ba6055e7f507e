import type { KioskView } from '../../shared/api/service';
import { isOver } from '../../shared/domain/eventTimes';
import { getSiteTime } from '../api/clock';
import { messages } from '../messages';
import { Button } from '../ui/Button';
import { Checkbox, FieldGroup, type FieldProps } from '../ui/fields';
import { listEventOptions } from './filters';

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
  const select = (ids: readonly string[], isChecked: boolean) =>
    onChange([...chosen.filter((id) => !ids.includes(id)), ...(isChecked ? ids : [])]);
  const areAllSelected = upcoming.every((id) => chosen.includes(id));
  return (
    <FieldGroup className="list-events" {...field}>
      {listEventOptions(offered, view.site.timeZone).map(({ value, label: name }) => (
        <Checkbox key={value} label={name} checked={chosen.includes(value)} onChecked={(checked) => select([value], checked)} />
      ))}
      {upcoming.length > 1 && (
        <Button onClick={() => select(upcoming, !areAllSelected)}>
          {areAllSelected ? messages.calendar.selectNone : messages.calendar.selectAll(upcoming.length)}
        </Button>
      )}
      {offered.length === 0 && <p className="text-warn">{messages.lists.noEvents}</p>}
    </FieldGroup>
  );
}
