import { type DayRange, getDayRange, parseDayRange, toDateInput } from '../../shared/domain/day';
import type { EventState } from '../../shared/domain/events';
import { type EventTimes, sortByDate } from '../../shared/domain/eventTimes';
import { getSiteTime } from '../api/clock';
import { messages } from '../messages';
import { type ChoiceProps, type Option, SelectField } from '../ui/fields';
import { formatDayAndMonth } from '../ui/format';
import { DateField } from './DateField';

/** The value of a filter's "All" option. */
export const ALL = '';

/** A drop-down list for a toolbar. If `all` is given, an option with that label and the value `ALL` is added at the top. */
export function Picker({ all, options, ...props }: ChoiceProps<string> & { all?: string }) {
  return <SelectField options={all === undefined ? options : [{ value: ALL, label: all }, ...options]} {...props} />;
}

export function listEventOptions(events: readonly (EventTimes & Pick<EventState, 'id' | 'name'>)[], timeZone: string): readonly Option[] {
  return sortByDate(events, getSiteTime()).map(({ id, name, starts, postponed }) => ({
    value: id,
    // The date comes first, because a narrow field cuts off the end, where long names differ.
    label: starts === undefined ? name : `${postponed ? messages.events.phases.postponed : formatDayAndMonth(starts, timeZone)} · ${name}`,
  }));
}

export const PERIOD_KINDS = ['today', 'yesterday', 'dates', 'all'] as const;
export type PeriodKind = (typeof PERIOD_KINDS)[number];

export interface Period {
  readonly kind: PeriodKind;
  /** The first and the last day of the kind `dates`, such as 2026-12-01. */
  readonly first: string;
  readonly last: string;
}

/** Returns a period of this kind. For `dates`, it runs from the first of this month until today. */
export function createPeriod(kind: PeriodKind, now: number, timeZone: string): Period {
  const today = toDateInput(now, timeZone);
  return { kind, first: today.replace(/\d+$/, '01'), last: today };
}

/**
 * Returns the start and end of a period in ms since 1970. Both are omitted for the period `all`. An incomplete date gives an empty range.
 */
export function resolvePeriod({ kind, first, last }: Period, now: number, timeZone: string): Partial<DayRange> {
  if (kind === 'all') return {};
  if (kind !== 'dates') return getDayRange(now, timeZone, kind === 'today' ? 0 : 1);
  const [start, end] = [first, last].sort().map((date) => parseDayRange(date, timeZone));
  return start && end ? { from: Math.max(0, start.from), to: Math.max(0, end.to) } : { from: 0, to: 0 };
}

export function PeriodFields({ period, timeZone, onChange }: { period: Period; timeZone: string; onChange: (period: Period) => void }) {
  if (period.kind !== 'dates') return null;
  return (['first', 'last'] as const).map((end) => (
    <DateField
      key={end}
      type="date"
      label={messages.sales.dates[end]}
      timeZone={timeZone}
      value={period[end]}
      onValue={(date) => onChange({ ...period, [end]: date })}
    />
  ));
}
