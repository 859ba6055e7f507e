import { z } from 'zod';
import type { KioskId } from '../ballot';
import { MAX_CAPACITY } from '../constants';
import { nameIdSchema } from '../domain/site';
import type { Definition } from './definition';
import { ParseError, parseEventUpTo, parseNameId } from './parsing';

const request = z.strictObject({
  op: z.literal('recover'),
  /** The site's id, as a confirmation. */
  site: nameIdSchema,
  /** For each event, the last number in selling order that other kiosks may have sold; 0 if no such ticket was seen. */
  heldBack: z
    .array(z.strictObject({ event: nameIdSchema, upTo: z.int().min(0).max(MAX_CAPACITY) }))
    .max(200)
    .optional(),
  /** The operator confirms that this kiosk knows all sales. */
  nothingSince: z.literal(true).optional(),
});

/**
 * Tickets that may have been sold in the lost part of the log: all free numbers up to `upTo`, in the order of selling. They are not
 * sold again.
 */
export const heldBackSchema = z.array(z.strictObject({ event: nameIdSchema, upTo: z.int().min(1).max(MAX_CAPACITY) })).max(200);
export type HeldBack = z.infer<typeof heldBackSchema>;

export type RecoverRequest = z.infer<typeof request>;
export interface RecoverResponse {
  readonly ok: true;
  readonly op: 'recover';
  readonly generation: number;
  /** The other members. If one of them still runs, it must be stopped. */
  readonly away: readonly KioskId[];
}

/** Begins a new generation of the site with this kiosk as its only member. */
export const recover = {
  op: 'recover',
  permission: 'kiosks',
  request,
  help: [
    {
      use: 'recover <site> event=N ... | nothing-since',
      does: 'after a majority was lost for good: go on with this kiosk alone; N is the last ticket number that anybody has seen',
    },
  ],
  parse([site, ...words]): RecoverRequest {
    if (site === undefined) throw new ParseError('say which site, to show that it is meant: recover <site>');
    const base = { op: 'recover', site: parseNameId(site, 'site') } as const;
    if (words.join() === 'nothing-since') return { ...base, nothingSince: true };
    const heldBack = words.map(parseEventUpTo);
    return heldBack.length === 0 ? base : { ...base, heldBack };
  },
  formatResponse: ({ generation, away }: RecoverResponse) =>
    `generation ${generation} of the site has begun at this kiosk${away.length === 0 ? '' : `; end kiosk ${away.join(' and ')} if one still runs, then start each with --rejoin and add it again`}`,
} as const satisfies Definition;
