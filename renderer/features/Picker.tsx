import type { EventState } from '../../shared/api/responses';
import { byDate } from '../../shared/domain/eventTimes';
import { siteTime } from '../api/clock';

/** The value of the first option, which leaves nothing out. */
export const ALL = '';

interface PickerProps {
  readonly label: string;
  readonly value: string;
  readonly onValue: (value: string) => void;
  /** The first option. */
  readonly all?: string;
  readonly children: readonly { readonly value: string; readonly label: string }[];
}

/** A list to choose one from, for example an event. */
export function Picker({ label, value, onValue, all, children }: PickerProps) {
  return (
    <label className="field picker">
      <span>{label}</span>
      <select value={value} onChange={(change) => onValue(change.target.value)}>
        {all !== undefined && <option value={ALL}>{all}</option>}
        {children.map((option) => (
          <option key={option.value} value={option.value}>
            {option.label}
          </option>
        ))}
      </select>
    </label>
  );
}

/** Events as options, the next one first. */
export function eventOptions(events: readonly EventState[]): PickerProps['children'] {
  return byDate(events, siteTime()).map(({ id, name }) => ({ value: id, label: name }));
}
