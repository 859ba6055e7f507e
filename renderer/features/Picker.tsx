import type { EventState } from '../../shared/domain/events';
import { byDate } from '../../shared/domain/eventTimes';
import { siteTime } from '../api/clock';
import { type ChoiceProps, type Option, SelectField } from '../ui/fields';

/** The value of the option that filters nothing out. */
export const ALL = '';

/** A drop-down list in a toolbar. If `all` is given, it is the label of a first option with the value `ALL`. */
export function Picker({ all, options, ...props }: ChoiceProps<string> & { all?: string }) {
  return <SelectField className="picker" options={all === undefined ? options : [{ value: ALL, label: all }, ...options]} {...props} />;
}

/** Events as options, the next one first. */
export function eventOptions(events: readonly EventState[]): readonly Option[] {
  return byDate(events, siteTime()).map(({ id, name }) => ({ value: id, label: name }));
}
