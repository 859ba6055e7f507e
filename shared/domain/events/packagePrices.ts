/** Which price of an event a package means: the one with the name that it has saved, or else with its id, or else with a name of that id. */

import { toNameKey } from '../names';
// The page loads this file at start-up, so it must not import schemas.
import { FEATURES, supports, type VersionedLog } from '../site/features';
import type { CategorySpec } from '../site/site';
import type { Namesake, PackageLine, PackageSpec } from './packageSpec';

type Contents = Pick<PackageSpec, 'tickets'>;
type Line = Omit<PackageLine, 'n'>;
export interface PricedEvent<Category extends CategorySpec = CategorySpec> {
  readonly id: string;
  readonly categories: readonly Category[];
}

/** Returns the command version that a package's lines, or the namesakes for them, need. */
export function getLinesVersion(lines: readonly Line[] = []): number {
  return lines.some(({ name }) => name !== undefined) ? FEATURES.priceNames : 1;
}

/** Returns the price that an event sells to everybody for a line of a package. */
export function findPrice<Category extends CategorySpec>(event: PricedEvent<Category>, line: Line, namesakes?: readonly Namesake[]) {
  const prices = event.categories.filter(({ comp }) => !comp);
  const namesake = namesakes?.find((entry) => entry.event === event.id && entry.category === line.category && entry.name === line.name);
  const [byId, instead] = [line.category, namesake?.instead].map((id) => prices.find((price) => price.id === id));
  // The very same name needs no namesake, so it also wins if the selling kiosk has not heard of a renaming yet.
  return line.name === undefined ? (byId ?? instead) : (prices.find(({ name }) => name === line.name) ?? instead ?? byId);
}

/** Returns the first line of a package for which an event has no price, or undefined if it has them all. */
export function findMissingLine({ tickets }: Contents, event: PricedEvent, namesakes?: readonly Namesake[]): Line | undefined {
  return tickets.find((line) => findPrice(event, line, namesakes) === undefined);
}

/**
 * Returns a function that lists the prices of an event that a package means, but `findPrice` would not find by itself. The selling kiosk
 * compares the names, because Unicode's tables differ between runtimes, and the log must not.
 */
export function createNamesakeFinder(siteEvents: readonly PricedEvent[], log: VersionedLog) {
  const keysByLine = new Map<string, Set<string>>();
  /** A line also goes by its id, and by the names that this id has at the site, except where the line means another price. */
  const getKeys = (line: Line) => {
    const cacheKey = `${line.category} ${line.name ?? ''}`;
    if (!keysByLine.has(cacheKey)) {
      const names = siteEvents.flatMap(
        (event) => (findNamed(event, line) ?? event.categories.find(({ id }) => id === line.category))?.name ?? [],
      );
      keysByLine.set(cacheKey, new Set([line.category, ...new Set(names)].map(toNameKey)));
    }
    return keysByLine.get(cacheKey)!;
  };
  return ({ tickets }: { readonly tickets: readonly Line[] }, event: PricedEvent): Namesake[] =>
    tickets.flatMap((line) => {
      if (!supports(log, 'namesakes')) return [];
      const { category, name } = line;
      const plain = findPrice(event, line);
      const price =
        findNamed(event, line) ?? plain ?? event.categories.find((other) => !other.comp && getKeys(line).has(toNameKey(other.name)));
      return price === undefined || price === plain ? [] : { event: event.id, category, ...(name && { name }), instead: price.id };
    });
}

function findNamed({ categories }: PricedEvent, { name }: Line): CategorySpec | undefined {
  return name === undefined ? undefined : categories.find((price) => !price.comp && toNameKey(price.name) === toNameKey(name));
}
