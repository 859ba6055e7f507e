// The page loads this file at start-up, so it must not import schemas.
import { type EventTimes, getSalesEndTime } from './eventTimes';
import type { PackageSpec, SoldPackage } from './packageSpec';

/** Stands before a package's id where a category's id is expected: in `buy`, and in the cart. No category's id has a colon. */
export const PACKAGE_PREFIX = 'package:';

/** Returns the id of the package that a category's id stands for, or null if it stands for none. */
export function toPackageId(category: string): string | null {
  return category.startsWith(PACKAGE_PREFIX) ? category.slice(PACKAGE_PREFIX.length) : null;
}

/** Counts the tickets that a package has for each of its events. */
export function countPerEvent({ tickets }: Pick<PackageSpec, 'tickets'>): number {
  return tickets.reduce((sum, { n }) => sum + n, 0);
}

/** Counts the tickets of a whole package, including those for events that are over. */
export function countPackageTickets(spec: Pick<PackageSpec, 'tickets' | 'events'>): number {
  return countPerEvent(spec) * (spec.events?.length ?? 1);
}

/**
 * Reports whether a package that is sold at `now`, in ms since 1970, still has an event. It does unless that is cancelled or its sales have
 * reached their end. A postponed event is still to come, and so is one whose sales a manager has stopped.
 */
export function isStillToCome(event: EventTimes & { readonly open: boolean; readonly cancelled?: boolean }, now: number): boolean {
  return !event.cancelled && (event.open || event.postponed === true || now < (getSalesEndTime(event) ?? Number.POSITIVE_INFINITY));
}

/**
 * Splits a price in proportion to the weights, or evenly if they are all 0. The cents that rounding down leaves over go to the largest
 * remainders, and to the first of equal ones.
 * @returns the share of each weight, in cents. They add up to `cents`
 */
export function splitPrice(cents: number, weights: readonly number[]): number[] {
  const total = weights.reduce((sum, weight) => sum + weight, 0);
  if (total === 0 && weights.length > 0) return splitPrice(cents, Array(weights.length).fill(1));
  const remainders = weights.map((weight) => (cents * weight) % total);
  const shares = weights.map((weight, index) => (cents * weight - remainders[index]!) / total);
  const leftOver = cents - shares.reduce((sum, share) => sum + share, 0);
  const roundedUp = [...weights.keys()].sort((a, b) => remainders[b]! - remainders[a]!).slice(0, leftOver);
  return shares.map((share, index) => share + Number(roundedUp.includes(index)));
}

interface Lines<Item> {
  readonly items: readonly Item[];
  readonly packages?: readonly SoldPackage[] | undefined;
}

/** Divides the lines of a sale into those of each package, and those that were sold singly. */
export function groupByPackage<Item>({ items, packages = [] }: Lines<Item>) {
  const singles = [...items];
  const groups = packages.map(({ id, name, lines }) => ({ id, name, items: singles.splice(0, lines) }));
  return { packages: groups.filter((group) => group.items.length > 0), singles };
}

/** Returns the name of the package that one of a sale's `items` is part of, or undefined if it was sold singly. */
export function findPackageName<Item>(sale: Lines<Item>, item: Item): string | undefined {
  return groupByPackage(sale).packages.find(({ items }) => items.includes(item))?.name;
}
