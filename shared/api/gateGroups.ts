import { z } from 'zod';
import type { AppliedRefusalReason } from '../commands/results.format';
import { CUSTOMER_NAME_LENGTH_MAX } from '../constants';
import type { IdCheck, NamedGuest } from '../domain/gate/groups';
import { saleIdSchema } from '../domain/ids';
import { nameIdSchema } from '../domain/site/site';

/** Looks for the groups of a `sale`, or for the sales that are kept for pick-up under a `name`. */
export const groupQuerySchema = z.union([
  z.strictObject({ sale: saleIdSchema, gate: nameIdSchema.optional() }),
  z.strictObject({ name: z.string().max(CUSTOMER_NAME_LENGTH_MAX), gate: nameIdSchema.optional() }),
]);
export type GroupQuery = z.infer<typeof groupQuerySchema>;

/** The tickets that a sale has for one event, as the gate lists them. It has a name if the sale is kept for pick-up. */
export interface GateGroup extends Partial<NamedGuest> {
  readonly sale: string;
  readonly event: string;
  /** How many tickets it has, without refunded ones. */
  readonly size: number;
  /** How many of them the gate would admit, as far as this kiosk knows. */
  readonly valid: number;
  readonly idChecks: readonly IdCheck[];
  /** The replacement numbers on the valid tickets, in ascending order. An original has 0. */
  readonly replacements: readonly number[];
  /** Why the gate would admit none, or null. */
  readonly refusal: AppliedRefusalReason | null;
}
