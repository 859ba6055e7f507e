// This file imports no schemas, because the page loads it.

import type { EventState } from '../domain/events/events';
import { groupBy } from '../domain/groupBy';
import type { Doubt, EventRanges, NumberRanges, WithheldView } from '../domain/reserves/withheld';
import type { Catalogue } from './catalogue';
import { withheld as english } from './en/withheld';
import { formatClockTime, type TimeFormat } from './formatters';
import { formatId } from './ticketText';

/** A text lists no more ranges of an event than this. */
const LISTED_RANGES_MAX = 20;

/** What one command has withheld, in all events. */
export interface WithheldGroup extends Pick<WithheldView, 'id' | 'since' | 'doubt'> {
  readonly numbers: readonly EventRanges[];
  /** The numbers that are withheld only once a manager confirms. */
  readonly proposed: readonly EventRanges[];
}

export function groupWithheld(events: readonly Pick<EventState, 'id' | 'withheld'>[]): WithheldGroup[] {
  const all = events.flatMap(({ id: event, withheld = [] }) => withheld.map((record) => ({ ...record, event })));
  return groupBy(all, ({ id }) => id).map((records) => {
    const { id, since, doubt } = records[0]!;
    const list = (field: 'numbers' | 'proposed') =>
      records.flatMap(({ event, [field]: ranges }) => (ranges.length === 0 ? [] : { event, ranges }));
    return { id, since, doubt, numbers: list('numbers'), proposed: list('proposed') };
  });
}

export function describeDoubt(doubt: Doubt, { doubts }: Catalogue['withheld']): string {
  return doubt.kind === 'reserve' ? doubts.reserve(doubt.kiosk, doubt.reserve) : doubts[doubt.kind](doubt.kiosk);
}

export function countInRanges(items: readonly EventRanges[]): number {
  return items.flatMap(({ ranges }) => ranges).reduce((sum, [, count]) => sum + count, 0);
}

/** Formats ranges, for example "1, 3-4". */
export function formatRanges(ranges: NumberRanges): string {
  const listed = ranges.slice(0, LISTED_RANGES_MAX).map(([first, count]) => (count === 1 ? first : `${first}-${first + count - 1}`));
  return [...listed, ...(ranges.length > listed.length ? ['...'] : [])].join(', ');
}

/** Formats numbers as "<count> of <event id> (<ranges>)" for each event. */
export function formatEventRanges(items: readonly EventRanges[]): string {
  return items.map((item) => `${countInRanges([item])} of ${item.event} (${formatRanges(item.ranges)})`).join(', ') || 'nothing';
}

/** Formats withheld numbers as a line of `show` or `status`. */
export function formatWithheld({ id, since, doubt, numbers, proposed }: WithheldGroup, site: TimeFormat): string {
  const rest = proposed.length === 0 ? '' : `; not confirmed: ${formatEventRanges(proposed)}`;
  return `withheld ${formatId(id)}: ${formatEventRanges(numbers)} since ${formatClockTime(since, site)}${rest}; ${describeDoubt(doubt, english)}`;
}
