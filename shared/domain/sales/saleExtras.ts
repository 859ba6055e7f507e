import { z } from 'zod';
import { MAX_TICKETS_PER_BUY } from '../../constants';
import { customerNameSchema } from '../events/events';
import { soldPackageSchema } from '../events/packageSpec';
import { clerkSchema } from '../ids';

/**
 * The optional fields of a sale. They go together from the order to the sale's row, its view, the ledger and a hand-in, so no step can
 * forget one. CONTRIBUTING.md says how to add one.
 */
export const saleExtrasSchema = z.strictObject({
  /**
   * Set if the sale has complimentary tickets. `host` says whose guest they are for. `approver` is the manager who gave a PIN, or null if the
   * seller needed no approval.
   */
  comp: z.strictObject({ guest: customerNameSchema, host: customerNameSchema.optional(), approver: clerkSchema.nullable() }).optional(),
  /** The customer's name, if the sale collected a hold. */
  heldFor: customerNameSchema.optional(),
  /** Set if the sale has packages. */
  packages: z.array(soldPackageSchema).min(1).max(MAX_TICKETS_PER_BUY).readonly().optional(),
  /** The name under which the sale is kept for pick-up. It stays set once the sale is picked up. */
  pickUp: customerNameSchema.optional(),
  /** Set if the sale was made before its card was asked for. `paid` clears it, and only a sale that is kept for pick-up gets that. */
  unapproved: z.literal(true).optional(),
});
export type SaleExtras = Readonly<z.infer<typeof saleExtrasSchema>>;

const EXTRA_NAMES = saleExtrasSchema.keyof().options;

/** Returns the optional fields that a sale has, and nothing else of it. */
export function pickExtras(sale: SaleExtras): SaleExtras {
  return Object.fromEntries(EXTRA_NAMES.flatMap((name) => (sale[name] === undefined ? [] : [[name, sale[name]]])));
}
