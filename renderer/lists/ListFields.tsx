import type { KioskView } from '../../shared/api/service';
import { isOver } from '../../shared/domain/eventTimes';
import { listEventIds } from '../../shared/domain/listEvents';
import type { ListView } from '../../shared/domain/lists';
import { getSiteTime } from '../api/clock';
import { listEventOptions } from '../features/filters';
import { messages } from '../messages';
import { Button } from '../ui/Button';
import { Checkbox, SegmentedControl, toOptions } from '../ui/fields';

export interface ListSettings {
  readonly events: string[];
  readonly takesPlaces: boolean;
}

/** `list` is null for a new one. */
export function getSettings(list: ListView | null): ListSettings {
  return { events: list === null ? [] : listEventIds(list), takesPlaces: list?.takesPlaces ?? false };
}

interface ListFieldsProps {
  readonly list: ListView | null;
  readonly view: KioskView;
  readonly settings: ListSettings;
  readonly onChange: (settings: ListSettings) => void;
}

/** The fields for whether a list takes places, and for its events. Past and cancelled events are offered only if the list has them. */
export function ListFields({ list, view, settings, onChange }: ListFieldsProps) {
  const texts = messages.lists;
  const kind = settings.takesPlaces ? 'places' : 'counted';
  const upcoming = view.events.filter((event) => !event.cancelled && !isOver(event, getSiteTime()));
  const kept = [...getSettings(list).events, ...settings.events];
  const offered = view.events.filter((event) => upcoming.includes(event) || kept.includes(event.id));
  const select = (ids: readonly string[], isChecked: boolean) =>
    onChange({ ...settings, events: [...settings.events.filter((id) => !ids.includes(id)), ...(isChecked ? ids : [])] });
  const upcomingIds = upcoming.map(({ id }) => id);
  const areAllSelected = upcomingIds.every((id) => settings.events.includes(id));
  return (
    <>
      <SegmentedControl
        label={texts.capacity}
        value={kind}
        options={toOptions(['counted', 'places'], texts.kinds)}
        onChange={(next) => onChange({ ...settings, takesPlaces: next === 'places' })}
      />
      <p className="hint">{texts.kindHints[kind]}</p>
      <fieldset className="list-events">
        <legend className="label">{texts.admitsTo}</legend>
        {listEventOptions(offered, view.site.timeZone).map(({ value, label }) => (
          <Checkbox key={value} label={label} checked={settings.events.includes(value)} onChecked={(checked) => select([value], checked)} />
        ))}
        {upcoming.length > 1 && (
          <Button onClick={() => select(upcomingIds, !areAllSelected)}>
            {areAllSelected ? messages.calendar.selectNone : messages.calendar.selectAll(upcoming.length)}
          </Button>
        )}
        {offered.length === 0 && <p className="text-warn">{texts.noEvents}</p>}
      </fieldset>
    </>
  );
}
