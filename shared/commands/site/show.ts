import { z } from 'zod';
import type { KioskId, Slot } from '../../ballot';
import type { EventState } from '../../domain/events/events';
import type { PackageSpec } from '../../domain/events/packageSpec';
import type { MissingGates } from '../../domain/gate/attendance';
import type { HeldBackView, ReserveView } from '../../domain/reserves/reserves';
import { nameIdSchema } from '../../domain/site/site';
import { formatAge } from '../../i18n/age';
import { parseEventId, parseIntegerOption, parseOptional, rejectExtraWords, splitOptions } from '../../terminal/parsing';
import { LINE_WIDTH } from '../../terminal/typedText';
import type { CommandDefinition } from '../definition';
import { countSchema } from '../fields.format';

export const SHOW_ENTRIES_MAX = 10_000;

const requestSchema = z.strictObject({
  op: z.literal('show'),
  event: nameIdSchema.optional(),
  /** The first slot to list. By default, the newest entries are listed. */
  from: countSchema.optional(),
  /** The maximum number of log entries to list. */
  last: z.int().min(1).max(SHOW_ENTRIES_MAX).optional(),
  /** By default, the kiosk first asks a majority to confirm that its log is up to date. The client does this only for the first page. */
  confirm: z.literal(false).optional(),
  /** Asks for all details in the text. The response is the same. */
  all: z.literal(true).optional(),
});

export type ShowRequest = z.infer<typeof requestSchema>;

/** How old a kiosk's data are while no majority confirms them. */
export interface DataAge {
  /** How long ago this kiosk was last known to be up to date. */
  readonly ageSeconds: number;
  /** Set if it has not been up to date since it was started. `ageSeconds` then counts from its last entry, and so may be too high. */
  readonly predatesStart?: true;
}

/** An unconfirmed response has its `DataAge`. */
export interface ShowSummary extends MissingGates, Partial<DataAge> {
  readonly ok: true;
  readonly op: 'show';
  /** True if a majority confirmed that the response is up to date. */
  readonly confirmed: boolean;
  readonly state: {
    readonly events: readonly EventState[];
    /** Omitted if there are none. */
    readonly packages?: readonly PackageSpec[];
    readonly members: readonly KioskId[];
    readonly leader: KioskId | null;
    readonly applied: Slot;
    readonly hash: string;
    readonly timeZone: string;
    /** The reserves that are lent to kiosks. Omitted if there are none. */
    readonly reserves?: readonly ReserveView[];
    /** What recoveries have held back. Omitted if there is nothing. */
    readonly heldBack?: readonly HeldBackView[];
    /** Messages about problems with reserves or offline sales. Omitted if there are none. */
    readonly alarms?: readonly string[];
  };
  readonly firstSlot: Slot;
  /** The first slot of the next page. It is absent on the last page. */
  readonly nextSlot?: Slot;
}

export const show = {
  op: 'show',
  permission: 'kiosks',
  requestSchema,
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
} as const satisfies CommandDefinition;

/** Returns the event in the first line of `show`. It is the one that `buy` sells by default, because the events are sorted by date. */
export function findShownEvent({ state: { events } }: ShowSummary): EventState | undefined {
  return events.find(({ open }) => open) ?? events[0];
}

/** Says how many tickets of an event are left, and why they are not on sale. */
export function formatStock({ remaining, capacity, inside, open, ended, postponed, cancelled }: EventState): string {
  const closedText = cancelled ? 'cancelled' : postponed ? 'postponed' : ended ? 'sales ended' : 'closed';
  return `${remaining} of ${capacity} left${inside === undefined ? '' : `, ${inside} inside`}${open ? '' : `, ${closedText}`}`;
}
