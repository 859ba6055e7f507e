import { z } from 'zod';
import { kioskIdSchema } from '../../ballot';
import { MAX_CAPACITY } from '../../constants';
import { reserveIdSchema } from '../ids';

/** With so many ranges in all, a command fits into a page even if it names every event. */
export const WITHHOLD_RANGES_MAX = 5_000;

/** Ticket numbers in a row: the first, and how many they are. */
export const numberRangeSchema = z.tuple([z.int().min(1).max(MAX_CAPACITY), z.int().min(1).max(MAX_CAPACITY)]).readonly();
export type NumberRanges = readonly z.infer<typeof numberRangeSchema>[];

export interface EventRanges {
  readonly event: string;
  readonly ranges: NumberRanges;
}

/** Why numbers are in doubt. `kiosk` may have sold them. */
export const doubtSchema = z.discriminatedUnion('kind', [
  /** Handed-in data have a sale that may have happened. */
  z.strictObject({ kind: z.literal('uncertain'), kiosk: kioskIdSchema }),
  /** Handed-in data have a reserve that this log lacks. */
  z.strictObject({ kind: z.literal('reserve'), kiosk: kioskIdSchema, reserve: reserveIdSchema }),
  /** The kiosk has set aside a log that has sold them. `log` is a digest of that log's sales. No manager has seen these data. */
  z.strictObject({ kind: z.literal('outvoted'), kiosk: kioskIdSchema, log: z.string().regex(/^[0-9a-f]{16}$/) }),
]);
export type Doubt = z.infer<typeof doubtSchema>;

const rangesSchema = z.array(z.tuple([z.int().min(1), z.int().min(1)]).readonly()).readonly();

/** What one command has withheld of one event. */
const recordSchema = z.strictObject({
  /** It is named after the command's place in the log, so its records in all events share it. */
  id: reserveIdSchema,
  /** In ms since 1970. */
  since: z.int().min(0),
  doubt: doubtSchema,
  numbers: rangesSchema,
  /** What an outvoted kiosk has named beyond its bound. These stay on sale until a manager confirms. */
  proposed: rangesSchema,
  /** What a manager has released of an outvoted kiosk's numbers, so that the kiosk does not withhold them again at its next start. */
  released: rangesSchema,
  isConfirmed: z.literal(true).optional(),
});
export type WithheldRecord = Readonly<z.infer<typeof recordSchema>>;

/** An event's withheld numbers, as stored in a snapshot. `offSale` has those that would be free otherwise. */
export const withheldSchema = z.strictObject({ records: z.array(recordSchema).readonly(), offSale: rangesSchema });
export type WithheldState = z.infer<typeof withheldSchema>;

/** An event's numbers in doubt, as displayed by `show`, `status` and the window. */
export type WithheldView = Pick<WithheldRecord, 'id' | 'since' | 'doubt' | 'numbers' | 'proposed'>;
