import type { SalesFigures } from '../../shared/api/reports';
import { HOUR_MS, SECOND_MS } from '../../shared/constants';
import { getDayRange } from '../../shared/domain/day';
import { formatDateTime } from '../ui/format';

/** If the sales span more hours than this, the chart shows one bar per day instead of one per hour. */
const HOURLY_BARS_MAX = 96;

export interface Bars {
  readonly unit: 'hour' | 'day';
  /** Start of each hour or day, in seconds since 1970. */
  readonly from: number[];
  readonly tickets: number[];
  readonly cents: number[];
}

interface Bar {
  readonly at: number;
  tickets: number;
  cents: number;
}

type HourFigures = Pick<SalesFigures, 'tickets' | 'cents' | 'refundedTickets' | 'refundedCents'> & { readonly from: number };

/** Converts hourly figures to chart data. Refunds are subtracted, and hours or days without sales are filled in with empty bars. */
export function toBars(hours: readonly HourFigures[], timeZone: string): Bars {
  const spanHours = hours.length === 0 ? 0 : (hours.at(-1)!.from - hours[0]!.from) / HOUR_MS;
  const unit = spanHours > HOURLY_BARS_MAX ? 'day' : 'hour';
  // Use `getDayRange` for days, because a day has 23 or 25 hours when the clocks change.
  const barStart = (at: number) => (unit === 'hour' ? at : getDayRange(at, timeZone, 0).from);
  const nextStart = (at: number) => (unit === 'hour' ? at + HOUR_MS : getDayRange(at, timeZone, 0).to);
  const bars: Bar[] = [];
  for (const { from, tickets, refundedTickets, cents, refundedCents } of hours) {
    const at = barStart(from);
    for (let last = bars.at(-1); last !== undefined && last.at < at; last = bars.at(-1))
      bars.push(emptyBar(Math.min(nextStart(last.at), at)));
    if (bars.length === 0) bars.push(emptyBar(at));
    const bar = bars.at(-1)!;
    bar.tickets += tickets - refundedTickets;
    bar.cents += cents - refundedCents;
  }
  return {
    unit,
    from: bars.map(({ at }) => at / SECOND_MS),
    tickets: bars.map((bar) => bar.tickets),
    cents: bars.map((bar) => bar.cents),
  };
}

function emptyBar(at: number): Bar {
  return { at, tickets: 0, cents: 0 };
}

/** Returns the axis labels for `ticks`, which are in seconds since 1970. The first label of each day has the date. */
export function formatTickLabels(ticks: readonly number[], unit: Bars['unit'], timeZone: string): string[] {
  const dates = ticks.map((tick) => formatDateTime(tick * SECOND_MS, 'dayAndMonth', timeZone));
  return ticks.map((tick, index) => {
    const date = dates[index]!;
    if (unit === 'day') return date === dates[index - 1] ? '' : date;
    const text = formatDateTime(tick * SECOND_MS, 'hour', timeZone);
    return date !== dates[index - 1] ? `${text}\n${date}` : text;
  });
}
