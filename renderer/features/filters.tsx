import { type DayRange, getDayRange, parseDayRange, toDateInput } from '../../shared/domain/day';
import type { EventState } from '../../shared/domain/events';
import { sortByDate } from '../../shared/domain/eventTimes';
import { getSiteTime } from '../api/clock';
import { DateField } from '../input/DateField';
import { messages } from '../messages';
import { type ChoiceProps, type Option, SelectField } from '../ui/fields';

/** The value of a filter's "All" option. */
export const ALL = '';

/** A drop-down list for a toolbar. If `all` is given, an option with that label and the value `ALL` is added at the top. */
export function Picker({ all, options, ...props }: ChoiceProps<string> & { all?: string }) {
  return <SelectField className="picker" options={all === undefined ? options : [{ value: ALL, label: all }, ...options]} {...props} />;
}

export function listEventOptions(events: readonly EventState[]): readonly Option[] {
  return sortByDate(events, getSiteTime()).map(({ id, name }) => ({ value: id, label: name }));
}

export const PERIOD_KINDS = ['today', 'yesterday', 'day', 'all'] as const;
export type PeriodKind = (typeof PERIOD_KINDS)[number];

export interface Period {
  readonly kind: PeriodKind;
  readonly date: string;
}

/** Returns a period of this kind. For `day`, the date defaults to today. */
export function createPeriod(kind: PeriodKind, now: number, timeZone: string): Period {
  return { kind, date: kind === 'day' ? toDateInput(now, timeZone) : '' };
}

/**
 * Returns the start and end of a period in ms since 1970. Both are omitted for the period `all`. An incomplete date gives an empty range.
 */
export function resolvePeriod({ kind, date }: Period, now: number, timeZone: string): Partial<DayRange> {
  if (kind === 'all') return {};
  if (kind === 'day') return parseDayRange(date, timeZone) ?? { from: 0, to: 0 };
  return getDayRange(now, timeZone, kind === 'today' ? 0 : 1);
}

export function DayField({
  period: { kind, date },
  timeZone,
  onPeriodChange,
}: {
  period: Period;
  timeZone: string;
  onPeriodChange: (period: Period) => void;
}) {
  return (
    <DateField
      type="date"
      label={messages.sales.periods.day}
      timeZone={timeZone}
      value={date}
      onValue={(next) => onPeriodChange({ kind, date: next })}
    />
  );
}
