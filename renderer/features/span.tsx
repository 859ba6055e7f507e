import { type Day, dateInput, dayOn, dayRange } from '../../shared/domain/day';
import { DateField } from '../input/DateField';
import { messages } from '../messages';

/** The period that is shown. */
export const SPANS = ['today', 'yesterday', 'day', 'all'] as const;
export type Span = (typeof SPANS)[number];

/** A period, with the date for `day`. */
export interface SpanChoice {
  readonly span: Span;
  readonly date: string;
}

/** The selection after a change of the period. `day` begins with today. */
export function spanChosen(span: Span, now: number, timeZone: string): SpanChoice {
  return { span, date: span === 'day' ? dateInput(now, timeZone) : '' };
}

/** Start and end of the period; none for all time. An incomplete date matches nothing. */
export function resolveSpan({ span, date }: SpanChoice, now: number, timeZone: string): Partial<Day> {
  if (span === 'all') return {};
  if (span === 'day') return dayOn(date, timeZone) ?? { from: 0, to: 0 };
  return dayRange(now, timeZone, span === 'today' ? 0 : 1);
}

/** The selected day. */
export function DayField({ time, timeZone, onTime }: { time: SpanChoice; timeZone: string; onTime: (time: SpanChoice) => void }) {
  return (
    <DateField type="date" label={messages.sales.day} timeZone={timeZone} value={time.date} onValue={(date) => onTime({ ...time, date })} />
  );
}
