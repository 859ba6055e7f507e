import { SHOW_ENTRIES_MAX, type ShowRequest, type ShowSummary } from '../../commands/site/show';
import type { EventState } from '../../domain/events/events';
import { formatAge } from '../../i18n/age';
import type { CommandWords } from '../definition';
import { parseEventId } from '../events/arguments';
import { parseIntegerOption, parseOptional, rejectExtraWords, splitOptions } from '../parsing';
import { LINE_WIDTH } from '../typedText';

export const showWords = {
  help: [
    { usage: 'show', description: 'the next event, the members and the leader, then the committed log' },
    { usage: 'show --all', description: 'also all events and packages with their prices, reserves, housekeeping and request ids' },
    { usage: 'show [event] [--from SLOT] [--last N]', description: 'only one event, or a part of the log' },
  ],
  parse(words): ShowRequest {
    const { positional, options } = splitOptions(words, ['from', 'last'], { flags: ['all'] });
    const [event, ...extra] = positional;
    rejectExtraWords(extra, 'show takes one event');
    return {
      op: 'show',
      event: parseOptional(event, parseEventId),
      from: parseIntegerOption(options, 'from', 1, Number.MAX_SAFE_INTEGER),
      last: parseIntegerOption(options, 'last', 1, SHOW_ENTRIES_MAX),
      all: options.has('all') || undefined,
    };
  },
  /** Formats only the first line. `ShowText` in main/io/client adds the rest. */
  formatResponse(response: ShowSummary): string {
    const { state, confirmed, ageSeconds = 0, predatesStart } = response;
    const event = findShownEvent(response);
    const others = state.events.length - 1;
    const othersText = others > 0 ? ` (and ${others} more event${others === 1 ? '' : 's'})` : '';
    const leaderText = state.leader === null ? 'no leader' : `leader ${state.leader}`;
    const stock = event === undefined ? 'no events yet' : `${event.name}: ${formatStock(event)}`;
    const age = predatesStart ? 'from before this kiosk was started' : `${formatAge(ageSeconds)} old`;
    const site = ` | members ${state.members.join(' ') || 'none'}, ${confirmed ? leaderText : `not confirmed, ${age}`}`;
    return `${stock}${(stock + othersText + site).length > LINE_WIDTH ? '' : othersText}${site}`;
  },
} as const satisfies CommandWords;

/** Returns the event in the first line of `show`. It is the one that `buy` sells by default, because the events are sorted by date. */
export function findShownEvent({ state: { events } }: ShowSummary): EventState | undefined {
  return events.find(({ open }) => open) ?? events[0];
}

/** Says how many tickets of an event are left, and why they are not on sale. */
export function formatStock({ remaining, capacity, inside, open, ended, postponed, cancelled }: EventState): string {
  const closedText = cancelled ? 'cancelled' : postponed ? 'postponed' : ended ? 'sales ended' : 'closed';
  return `${remaining} of ${capacity} left${inside === undefined ? '' : `, ${inside} inside`}${open ? '' : `, ${closedText}`}`;
}
