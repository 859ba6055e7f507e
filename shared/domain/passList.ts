// A pass list names the guests who get comps for a game. Its import is the difference between the list and the comps that they have.

import { z } from 'zod';
import { MAX_TICKETS_PER_BUY } from '../constants';
import { customerNameSchema } from './events';
import { groupBy } from './groupBy';
import { toLooseNameKey } from './names';

export const PASSES_MAX = 2_000;

/** One row of a pass list: a guest, whose guest that is, and how many tickets they get. */
export const passSchema = z.strictObject({
  guest: customerNameSchema,
  host: customerNameSchema.optional(),
  n: z.int().min(0).max(MAX_TICKETS_PER_BUY),
});
export type Pass = Readonly<z.infer<typeof passSchema>>;
type PassNames = Omit<Pass, 'n'>;

/** Some tickets of a sale, all for the game of the pass list. */
export interface SaleTickets {
  readonly sale: string;
  readonly tickets: readonly number[];
}

/** The valid comps for one game in a sale that is kept for pick-up. */
export interface IssuedPass extends PassNames, SaleTickets {
  /** Those of `tickets` that have let somebody in. */
  readonly used: readonly number[];
  readonly isPickedUp: boolean;
}

/** A guest who should have `n` tickets, and `has` more or fewer. */
export interface PassChange extends Pass {
  readonly has: number;
}

export interface Reduction extends PassChange {
  /** Set if the list no longer names the guest. */
  readonly isMissing: boolean;
  /** The tickets that a refund would take. It is too few if some were used. */
  readonly surplus: readonly SaleTickets[];
  /** Whether the guest may hold some of the `surplus` already. */
  readonly isPickedUp: boolean;
}

export interface PassPlan {
  readonly additions: readonly PassChange[];
  readonly reductions: readonly Reduction[];
  /** How many guests of the list have just what it says. */
  readonly unchanged: number;
}

/** Returns the same key for a guest whose name was typed again with other case, accents, spaces or punctuation. */
export function toPassKey({ guest, host = '' }: PassNames): string {
  return `${toLooseNameKey(guest)}/${toLooseNameKey(host)}`;
}

/** Returns the first two things that are for the same guest and host. */
export function findTwiceListed<T extends PassNames>(passes: readonly T[]): readonly T[] | undefined {
  return groupBy(passes, toPassKey).find((same) => same.length > 1);
}

/**
 * Compares a list with the comps that its game has.
 * @param issued oldest first
 */
export function planPasses(passes: readonly Pass[], issued: readonly IssuedPass[]): PassPlan {
  const salesByKey = Map.groupBy(issued, toPassKey);
  const listed = new Map(passes.map((pass) => [toPassKey(pass), pass]));
  const additions: PassChange[] = [];
  const reductions: Reduction[] = [];
  let unchanged = 0;
  for (const key of new Set([...listed.keys(), ...salesByKey.keys()])) {
    const sales = salesByKey.get(key) ?? [];
    const { guest, host } = listed.get(key) ?? sales[0]!;
    const change = { guest, ...(host !== undefined && { host }), n: listed.get(key)?.n ?? 0, has: countSaleTickets(sales) };
    if (change.n > change.has) additions.push(change);
    else if (change.n < change.has)
      reductions.push({ ...change, isMissing: !listed.has(key), ...takeSurplus(sales, change.has - change.n) });
    else unchanged += 1;
  }
  return { additions, reductions, unchanged };
}

/** Takes the newest unused tickets. Two kiosks that lower a count at once then refund the same ones, and not twice as many. */
function takeSurplus(sales: readonly IssuedPass[], count: number): Pick<Reduction, 'surplus' | 'isPickedUp'> {
  const surplus: SaleTickets[] = [];
  let isPickedUp = false;
  for (const pass of sales.toReversed()) {
    const unused = pass.tickets.filter((number) => !pass.used.includes(number));
    const tickets = unused.slice(Math.max(0, unused.length - (count - countSaleTickets(surplus))));
    if (tickets.length === 0) continue;
    surplus.push({ sale: pass.sale, tickets });
    isPickedUp ||= pass.isPickedUp;
  }
  return { surplus, isPickedUp };
}

export function countSaleTickets(sales: readonly SaleTickets[]): number {
  return sales.reduce((sum, { tickets }) => sum + tickets.length, 0);
}

export function countAdded(additions: readonly PassChange[]): number {
  return additions.reduce((sum, { n, has }) => sum + n - has, 0);
}

/** Reports whether a pass list can give out tickets at this price. It takes no money. */
export function isPassPrice({ comp, price }: { readonly comp?: boolean | undefined; readonly price: number }): boolean {
  return comp === true && price === 0;
}
