import { z } from 'zod';
import { CUSTOMER_NAME_LENGTH_MAX } from '../../constants';
import { saleIdSchema } from '../ids';
import type { WithheldView } from '../reserves/withheld';
import { type CategorySpec, type EventSpec, isoTimeSchema } from '../site/site';

export const customerNameSchema = z.string().trim().min(1).max(CUSTOMER_NAME_LENGTH_MAX);

/** A hold: tickets that are kept for a customer. They get their ticket numbers only when they are sold. */
export const holdSchema = z.strictObject({
  /** The hold's id, such as 12.1. Like a sale id, it consists of the command's log slot and its position in that slot's batch. */
  id: saleIdSchema,
  /** The number of tickets held. */
  n: z.int().min(1),
  /** The name of the customer who will collect the tickets. */
  for: customerNameSchema,
  /** When unsold tickets return to the pool, as ISO 8601 with offset. */
  until: isoTimeSchema,
});
export type Hold = z.infer<typeof holdSchema>;

export interface CategoryState extends CategorySpec {
  /** How many more tickets the category's quota allows. Omitted if there is no quota. */
  readonly left?: number;
}

/** A guest list at one event; see `ListEvent`. */
export interface EventList {
  readonly id: string;
  readonly name: string;
  readonly count: number;
  readonly places: number;
}

export interface EventState extends Omit<EventSpec, 'categories'> {
  /** The categories on sale. */
  readonly categories: readonly CategoryState[];
  readonly sold: number;
  readonly remaining: number;
  readonly open: boolean;
  /** How many people are inside. Omitted if zero. */
  readonly inside?: number;
  /** Set if a gate has ever accepted a scan for the event. */
  readonly hasScans?: true;
  /** The event's guest lists, including erased ones. Their `places` do not count toward `remaining`. Omitted if there are none. */
  readonly lists?: readonly EventList[];
  /** Set if sales have ended automatically. */
  readonly ended?: true;
  readonly cancelled?: true;
  /** Set while the event waits for a new date. Nothing is sold and nobody is admitted, but its tickets stay valid. */
  readonly postponed?: true;
  /** The event's holds, oldest first. Omitted if there are none. Held tickets do not count toward `remaining`. */
  readonly holds?: readonly Hold[];
  /** The holds that lapsed while a clock was wrong, and whose tickets were taken before it was corrected. Omitted if there are none. */
  readonly lostHolds?: readonly Hold[];
  /** Set if a manager reopened the event after it was over. Its sales then no longer end automatically. */
  readonly reopened?: true;
  /** How many of the remaining tickets are lent to kiosks as reserves. Omitted if zero. */
  readonly lent?: number;
  /** How many tickets are withheld from sale because they may have been sold by a lost kiosk or in a lost part of the log. */
  readonly heldBack?: number;
  /** The numbers in doubt, oldest first. Those that are neither sold nor lent count toward `heldBack`. Omitted if there are none. */
  readonly withheld?: readonly WithheldView[];
  /**
   * Set if tickets are sold from the highest free number down. A recovery reverses the selling order, to avoid reusing the ticket numbers
   * of sales that were lost.
   */
  readonly downward?: boolean;
}
