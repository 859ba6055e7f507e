import { z } from 'zod';
import { MAX_ITEMS_PER_BUY, MAX_TICKETS_PER_BUY, PACKAGE_NAME_LENGTH_MAX } from '../../constants';
import { categorySchema, nameIdSchema } from '../site/site';

const hasNoRepeats = (ids: readonly string[]) => new Set(ids).size === ids.length;

/** Some of a package's tickets. `name` is what their price was called when they were saved; see `findPrice`. */
const packageLineSchema = z.strictObject({
  category: nameIdSchema,
  n: z.int().min(1).max(MAX_TICKETS_PER_BUY),
  name: categorySchema.shape.name.optional(),
});
export type PackageLine = z.infer<typeof packageLineSchema>;

/** A package: one price for several ordinary tickets. See docs/packages.md. */
export const packageSchema = z.strictObject({
  id: nameIdSchema,
  name: z.string().trim().min(1).max(PACKAGE_NAME_LENGTH_MAX),
  /** The price of the whole package, in cents. */
  price: categorySchema.shape.price,
  /** The tickets that it has for each of its events. */
  tickets: z
    .array(packageLineSchema)
    .min(1)
    .max(MAX_ITEMS_PER_BUY)
    .refine((tickets) => hasNoRepeats(tickets.map(({ category }) => category)), 'name each category once'),
  /** Its events, as of a season ticket. Without them, it is for any one event that has its categories, as a family ticket is. */
  events: z.array(nameIdSchema).min(1).max(MAX_TICKETS_PER_BUY).refine(hasNoRepeats, 'name each event once').optional(),
});
export type PackageSpec = z.infer<typeof packageSchema>;

/** Says that at `event`, the line of a package with this `category` and `name` means the price whose id is `instead`. */
const namesakeSchema = packageLineSchema.omit({ n: true }).extend({ event: nameIdSchema, instead: nameIdSchema });
export type Namesake = z.infer<typeof namesakeSchema>;
/** The field of the commands that check or sell a package. Each entry stands for a ticket at least, so a sale's limit is enough. */
export const namesakeFields = { namesakes: z.array(namesakeSchema).min(1).max(MAX_TICKETS_PER_BUY).optional() };

/** One package in a sale, with the name that it had then. Its price is that of its lines; see `groupByPackage`. */
export const soldPackageSchema = packageSchema.pick({ id: true, name: true }).extend({
  /** How many of the sale's lines it takes. The lines of the packages come first, in the order of the packages. */
  lines: z.int().min(1).max(MAX_TICKETS_PER_BUY),
});
export type SoldPackage = Readonly<z.infer<typeof soldPackageSchema>>;
