import { DAY_MS } from '../../shared/constants';
import { type DayRange, getDayRange, getMonth, getWeek, parseDayRange, toDateInput } from '../../shared/domain/day';
import type { EventState } from '../../shared/domain/events/events';
import { type EventTimes, isOver, sortByDate } from '../../shared/domain/events/eventTimes';
import { getFirstWeekday } from '../../shared/i18n/formatters';
import { getSiteTime } from '../api/clock';
import { messages, region } from '../messages';
import { type ChoiceProps, type Option, SelectField } from '../ui/fields';
import { formatDateTime, formatDayAndMonth, joinFacts } from '../ui/format';
import { SearchableSelect } from '../ui/SearchableSelect';
import { DateField } from './DateField';

/** The value of a filter's "All" option. */
export const ALL = '';
/** About two seasons. A longer list of events gets a search. */
const FEW_EVENTS_MAX = 60;

/** A drop-down list for a toolbar. If `all` is given, an option with that label and the value `ALL` is added at the top. */
export function Picker({ all, options, ...props }: ChoiceProps<string> & { all?: string }) {
  return <SelectField options={all === undefined ? options : [{ value: ALL, label: all }, ...options]} {...props} />;
}

type NamedEvent = EventTimes & Pick<EventState, 'id' | 'name'>;

/** A label is made only when it is shown, because formatting hundreds of dates would slow down a screen. */
export function listEventOptions(events: readonly NamedEvent[], timeZone: string): readonly Option[] {
  return sortByDate(events, getSiteTime()).map((event) => ({
    value: event.id,
    // The date comes first, because a narrow field cuts off the end, where long names differ.
    get label() {
      return joinFacts(formatWhen(event, events, timeZone), event.name);
    },
  }));
}

/** Formats an event's day. It adds the time if another event would look the same, as in a doubleheader. */
function formatWhen({ id, name, starts, allDay, postponed }: NamedEvent, events: readonly NamedEvent[], timeZone: string): string | null {
  if (starts === undefined) return null;
  const day = formatDayAndMonth(starts, timeZone);
  const isSameDay = (other: string) =>
    Math.abs(Date.parse(other) - Date.parse(starts)) < 2 * DAY_MS && formatDayAndMonth(other, timeZone) === day;
  const namesakes = events.filter((other) => other.name === name && other.id !== id && other.postponed === postponed);
  const hasTwin = namesakes.some((other) => other.starts !== undefined && (postponed || isSameDay(other.starts)));
  const start = hasTwin && !allDay ? formatDateTime(starts, 'dayAndTime', timeZone) : day;
  return postponed ? `${messages.events.phases.postponed}${hasTwin ? ` (${start})` : ''}` : start;
}

interface EventFilterProps extends Omit<ChoiceProps<string>, 'options'> {
  readonly events: readonly NamedEvent[];
  readonly timeZone: string;
  /** The label of a first option with the value `ALL`. */
  readonly all: string;
  /** Options that come before the events. */
  readonly others?: readonly Option[];
}

/** Chooses one of the events, past ones included. Among many, it has a search, and folds the past ones away. */
export function EventFilter({ events, timeZone, all, others = [], ...props }: EventFilterProps) {
  const options = [{ value: ALL, label: all }, ...others, ...listEventOptions(events, timeZone)];
  if (events.length <= FEW_EVENTS_MAX) return <SelectField options={options} {...props} />;
  const now = getSiteTime();
  const past = options.splice(options.length - events.filter((event) => isOver(event, now)).length);
  return <SearchableSelect {...props} options={options} folded={{ title: messages.events.past(past.length), options: past }} />;
}

export const PERIOD_KINDS = ['today', 'yesterday', 'thisWeek', 'thisMonth', 'lastMonth', 'dates', 'all'] as const;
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
  if (kind === 'thisWeek') return getWeek(now, timeZone, getFirstWeekday(region));
  if (kind === 'thisMonth' || kind === 'lastMonth') return getMonth(now, timeZone, kind === 'thisMonth' ? 0 : 1);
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
