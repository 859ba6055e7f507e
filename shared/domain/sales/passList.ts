// A pass list names the guests who get comps for a game. Its import is the difference between the list and the comps that they have.

import { z } from 'zod';
import { MAX_TICKETS_PER_BUY } from '../../constants';
import { customerNameSchema } from '../events/events';
import { groupBy } from '../groupBy';
import { createRowFinder, type PassNames, toPassKey } from './passNames';

export const PASSES_MAX = 2_000;

/** One row of a pass list: a guest, whose guest that is, and how many tickets they get. */
export const passSchema = z.strictObject({
  guest: customerNameSchema,
  host: customerNameSchema.optional(),
  n: z.int().min(0).max(MAX_TICKETS_PER_BUY),
});
export type Pass = Readonly<z.infer<typeof passSchema>>;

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

/** A guest of the list whose comps have the name in another order, or with or without a host. New comps get the names of these. */
export interface Respelling extends PassNames {
  readonly issuedAs: PassNames;
}

export interface PassPlan {
  readonly additions: readonly PassChange[];
  readonly reductions: readonly Reduction[];
  /** How many guests of the list have just what it says. */
  readonly unchanged: number;
  /** Missing if there is none. */
  readonly respellings?: readonly Respelling[];
}

/**
 * Compares a list with the comps that its game has.
 * @param issued oldest first
 */
export function planPasses(passes: readonly Pass[], issued: readonly IssuedPass[]): PassPlan {
  const issuedGuests = groupBy(issued, toPassKey).map(([first]) => first!);
  const findRow = createRowFinder(passes, issuedGuests);
  const salesByKey = Map.groupBy(issued, (sale) => toPassKey(findRow(sale) ?? sale));
  const listed = new Map(passes.map((pass) => [toPassKey(pass), pass]));
  const additions: PassChange[] = [];
  const reductions: Reduction[] = [];
  const respellings: Respelling[] = [];
  let unchanged = 0;
  for (const key of new Set([...listed.keys(), ...salesByKey.keys()])) {
    const sales = salesByKey.get(key) ?? [];
    const names = pickNames(listed.get(key) ?? sales[0]!);
    const change = { ...names, n: listed.get(key)?.n ?? 0, has: countSaleTickets(sales) };
    const respelled = sales.find((sale) => toPassKey(sale) !== key);
    if (respelled !== undefined) respellings.push({ ...names, issuedAs: pickNames(respelled) });
    if (change.n > change.has) additions.push(change);
    else if (change.n < change.has)
      reductions.push({ ...change, isMissing: !listed.has(key), ...takeSurplus(sales, change.has - change.n) });
    else unchanged += 1;
  }
  return { additions, reductions, unchanged, ...(respellings.length > 0 && { respellings }) };
}

function pickNames({ guest, host }: PassNames): PassNames {
  return { guest, ...(host !== undefined && { host }) };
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
