import { z } from 'zod';
import type { KioskId } from '../ballot';
import { MAX_CAPACITY } from '../constants';
import { nameIdSchema } from '../domain/site';
import type { CommandDefinition } from './definition';
import { ParseError, parseLastSoldNumber, parseNameId } from './parsing';

const requestSchema = z.strictObject({
  op: z.literal('recover'),
  /** The site's id, which the operator must type to confirm the recovery. */
  site: nameIdSchema,
  /**
   * For each event, the last ticket number that the lost kiosks may have sold, or 0 if they sold none. "Last" normally means the highest,
   * but means the lowest if the event's tickets are sold in descending order.
   */
  heldBack: z
    .array(z.strictObject({ event: nameIdSchema, upTo: z.int().min(0).max(MAX_CAPACITY) }))
    .max(200)
    .optional(),
  /** Set if the operator confirms that no sale is missing from this kiosk's log. */
  nothingSince: z.literal(true).optional(),
});

/**
 * The tickets that a recovery withholds from sale, because they may have been sold in the lost part of the log. For each event, these are
 * all unsold numbers up to and including `upTo`, in selling order.
 */
export const heldBackRangesSchema = z.array(z.strictObject({ event: nameIdSchema, upTo: z.int().min(1).max(MAX_CAPACITY) })).max(200);
export type HeldBackRanges = z.infer<typeof heldBackRangesSchema>;

export type RecoverRequest = z.infer<typeof requestSchema>;
export interface RecoverResponse {
  readonly ok: true;
  readonly op: 'recover';
  readonly generation: number;
  /** The other members, which the recovery has removed. The operator must stop any that are still running. */
  readonly away: readonly KioskId[];
}

/** Recovers from the permanent loss of a majority, by starting a new generation of the site with this kiosk as its only member. */
export const recover = {
  op: 'recover',
  permission: 'kiosks',
  requestSchema,
  help: [
    {
      usage: 'recover <site> event=N ... | nothing-since',
      description: 'after a majority was lost for good: go on with this kiosk alone; N is the last ticket number that anybody has seen',
    },
  ],
  parse([site, ...words]): RecoverRequest {
    if (site === undefined) throw new ParseError('say which site, to show that it is meant: recover <site>');
    const base = { op: 'recover', site: parseNameId(site, 'site') } as const;
    if (words.join() === 'nothing-since') return { ...base, nothingSince: true };
    const heldBack = words.map(parseLastSoldNumber);
    return heldBack.length === 0 ? base : { ...base, heldBack };
  },
  formatResponse: ({ generation, away }: RecoverResponse) =>
    `generation ${generation} of the site has begun at this kiosk${away.length === 0 ? '' : `; end kiosk ${away.join(' and ')} if one still runs, then start each with --rejoin and add it again`}`,
} as const satisfies CommandDefinition;
