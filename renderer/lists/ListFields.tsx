import type { KioskView } from '../../shared/api/service';
import { listEventIds } from '../../shared/domain/gate/listEvents';
import type { ListView } from '../../shared/domain/gate/lists';
import type { FieldTexts } from '../features/actions/edits';
import { EventChecklist, labelEvents } from '../features/event-forms/EventChecklist';
import { messages } from '../messages';
import { SegmentedControl, toOptions } from '../ui/fields';

export interface ListSettings {
  readonly events: string[];
  readonly takesPlaces: boolean;
}

/** `list` is null for a new one. */
export function getSettings(list: ListView | null): ListSettings {
  return { events: list === null ? [] : listEventIds(list), takesPlaces: list?.takesPlaces ?? false };
}

export function describeListFields(view: KioskView): FieldTexts<ListSettings> {
  const texts = messages.lists;
  return {
    events: [texts.admitsTo, (ids) => labelEvents(ids, view)],
    takesPlaces: [texts.capacity, (takesPlaces) => texts.kinds[takesPlaces ? 'places' : 'counted']],
  };
}

interface ListFieldsProps {
  readonly list: ListView | null;
  readonly view: KioskView;
  readonly settings: ListSettings;
  readonly showsMistakes: boolean;
  readonly onChange: (patch: Partial<ListSettings>) => void;
}

/** The fields for whether a list takes places, and for its events. */
export function ListFields({ list, view, settings, showsMistakes, onChange }: ListFieldsProps) {
  const texts = messages.lists;
  const kind = settings.takesPlaces ? 'places' : 'counted';
  return (
    <>
      <SegmentedControl
        label={texts.capacity}
        value={kind}
        options={toOptions(['counted', 'places'], texts.kinds)}
        onChange={(next) => onChange({ takesPlaces: next === 'places' })}
      />
      <p className="hint">{texts.kindHints[kind]}</p>
      <EventChecklist
        label={texts.admitsTo}
        view={view}
        saved={getSettings(list).events}
        error={showsMistakes && settings.events.length === 0 ? texts.needsEvents : null}
        chosen={settings.events}
        onChange={(events) => onChange({ events })}
      />
    </>
  );
}
