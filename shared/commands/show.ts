import { z } from 'zod';
import { type KioskId, type Slot, slotSchema } from '../ballot';
import type { EventState } from '../domain/events';
import type { ReserveView } from '../domain/reserves';
import { nameIdSchema } from '../domain/site';
import type { CommandDefinition } from './definition';
import { parseEventId, parseIntegerOption, parseOptional, rejectExtraWords, splitOptions } from './parsing';

export const SHOW_ENTRIES_MAX = 10_000;

const requestSchema = z.strictObject({
  op: z.literal('show'),
  event: nameIdSchema.optional(),
  /** The first slot to list. By default, the newest entries are listed. */
  from: slotSchema.optional(),
  /** The maximum number of log entries to list. */
  last: z.int().min(1).max(SHOW_ENTRIES_MAX).optional(),
  /** By default, the kiosk first asks a majority to confirm that its log is up to date. The client does this only for the first page. */
  confirm: z.literal(false).optional(),
});

export type ShowRequest = z.infer<typeof requestSchema>;

export interface ShowSummary {
  readonly ok: true;
  readonly op: 'show';
  /** True if a majority confirmed that the response is up to date. */
  readonly confirmed: boolean;
  /** If the response is unconfirmed, how long ago this kiosk was last known to be up to date. */
  readonly ageSeconds?: number;
  readonly state: {
    readonly events: readonly EventState[];
    readonly members: readonly KioskId[];
    readonly leader: KioskId | null;
    readonly applied: Slot;
    readonly hash: string;
    /** The reserves that are lent to kiosks. Omitted if there are none. */
    readonly reserves?: readonly ReserveView[];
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
  help: [{ usage: 'show [event] [--from SLOT] [--last N]', description: 'the state, then the committed log' }],
  parse(words): ShowRequest {
    const { positional, options } = splitOptions(words, ['from', 'last']);
    const [event, ...extra] = positional;
    rejectExtraWords(extra, 'show takes one event');
    return {
      op: 'show',
      event: parseOptional(event, parseEventId),
      from: parseIntegerOption(options, 'from', 1, Number.MAX_SAFE_INTEGER),
      last: parseIntegerOption(options, 'last', 1, SHOW_ENTRIES_MAX),
    };
  },
  /** Formats only the first line. `formatShow` adds the log entries. */
  formatResponse({ state: { events, members, leader, applied }, confirmed, ageSeconds = 0 }: ShowSummary): string {
    const eventsText = events
      .map(
        (event) =>
          `${event.id}: ${event.remaining} of ${event.capacity} left${event.lent === undefined ? '' : ` (${event.lent} in reserves)`}${event.inside === undefined ? '' : `, ${event.inside} inside`}${event.postponed ? ', postponed' : ''}`,
      )
      .join('; ');
    const freshness = confirmed ? 'confirmed' : `last known, not confirmed, ${ageSeconds} seconds old`;
    return `${eventsText || 'no events yet'} | members ${members.join(' ') || 'none'}, leader ${leader ?? 'none'}, applied ${applied}, ${freshness}`;
  },
} as const satisfies CommandDefinition;
