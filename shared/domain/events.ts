import { z } from 'zod';
import { HOLDER_LENGTH_MAX } from '../constants';
import { saleIdSchema } from './ids';
import type { CategorySpec, EventSpec } from './site';

/** Tickets that are held for somebody. They have no numbers before they are sold. */
export const holdSchema = z.strictObject({
  /** The slot and position of the command that made the hold, as in a sale id. */
  id: saleIdSchema,
  n: z.int().min(1),
  /** The name of the customer who will collect them. */
  for: z.string().trim().min(1).max(HOLDER_LENGTH_MAX),
  /** When unsold tickets return to the pool, as ISO 8601 with offset. */
  until: z.iso.datetime({ offset: true }),
});
export type Hold = z.infer<typeof holdSchema>;

export interface CategoryState extends CategorySpec {
  /** How many more tickets its quota allows. It is absent if there is no quota. */
  readonly left?: number;
}

export interface EventState extends Omit<EventSpec, 'categories'> {
  /** The categories on sale. */
  readonly categories: readonly CategoryState[];
  readonly sold: number;
  readonly remaining: number;
  readonly open: boolean;
  /** How many people are inside; absent for none. */
  readonly inside?: number;
  /** Set if sales have ended automatically. */
  readonly ended?: true;
  readonly cancelled?: true;
  /** Tickets that are held for somebody, the oldest first; absent for none. They do not count as remaining. */
  readonly holds?: readonly Hold[];
  /** Set if a manager reopened the event after it was over, so that its sales no longer end automatically. */
  readonly reopened?: true;
  /** How many of the remaining tickets are in reserves; absent for none. */
  readonly lent?: number;
  /** Number of tickets that a lost kiosk or a lost part of the log may have sold. They are not on sale. */
  readonly heldBack?: number;
  /** Set if the highest free number is sold first, which a recovery causes. */
  readonly downward?: boolean;
}
