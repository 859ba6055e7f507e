import type { KioskView } from '../../../shared/api/service';
import type { CategoryState, EventState } from '../../../shared/domain/events/events';
import { createNamesakeFinder, findMissingLine, findPrice } from '../../../shared/domain/events/packagePrices';
import type { Namesake, PackageLine, PackageSpec } from '../../../shared/domain/events/packageSpec';
import { countPerEvent, isStillToCome, PACKAGE_PREFIX } from '../../../shared/domain/events/packages';
import { toNameKey } from '../../../shared/domain/names';
import type { CategorySpec } from '../../../shared/domain/site/site';
import { getSiteTime } from '../../api/clock';
import { messages } from '../../messages';

/** A package as it would be sold now. */
export interface PackageOffer {
  readonly spec: PackageSpec;
  /** The ids of the events that it has tickets for. */
  readonly events: readonly string[];
  readonly namesakes: readonly Namesake[];
  /** Why it can't be sold whole, with the event's name, or null if it can. */
  readonly obstacle: { readonly kind: 'closed' | 'price' | 'sold_out'; readonly event: string } | null;
}

/** What a clerk can tap: a price of an event, or a package, whose id begins with `PACKAGE_PREFIX`. */
export interface Offer extends CategoryState {
  readonly package?: PackageOffer;
}

export interface EventWithOffers extends EventState {
  readonly categories: readonly Offer[];
}

/** Adds each package to the prices of the events that it is sold for, so that it is sold like any price. `now` is in ms since 1970. */
export function withPackages(
  events: readonly EventState[],
  { packages, update }: Pick<KioskView, 'packages' | 'update'>,
  now = getSiteTime(),
): readonly EventWithOffers[] {
  if (packages.length === 0) return events;
  const listNamesakes = createNamesakeFinder(events, update);
  const toOffer = (spec: PackageSpec, left: readonly EventState[]): Offer => {
    const namesakes = left.flatMap((event) => listNamesakes(spec, event));
    const offer = { spec, events: left.map(({ id }) => id), namesakes, obstacle: findObstacle(spec, left, namesakes) };
    return { id: PACKAGE_PREFIX + spec.id, name: spec.name, price: spec.price, package: offer };
  };
  const toCome = events.filter((event) => isStillToCome(event, now));
  const seasons = packages.map(
    (spec) =>
      spec.events &&
      toOffer(
        spec,
        toCome.filter(({ id }) => spec.events!.includes(id)),
      ),
  );
  return events.map((event) => {
    const offers = packages.flatMap((spec, index) => {
      const season = seasons[index];
      if (season !== undefined) return season.package!.events.includes(event.id) ? season : [];
      return findMissingLine(spec, event, listNamesakes(spec, event)) === undefined ? toOffer(spec, [event]) : [];
    });
    return { ...event, categories: [...event.categories, ...offers] };
  });
}

function findObstacle(spec: PackageSpec, events: readonly EventState[], namesakes: readonly Namesake[]): PackageOffer['obstacle'] {
  for (const event of events) {
    const { name, open, postponed, remaining } = event;
    if (!open && !postponed) return { kind: 'closed', event: name };
    if (findMissingLine(spec, event, namesakes) !== undefined) return { kind: 'price', event: name };
    const exceedsQuota = spec.tickets.some((line) => line.n > (findPrice(event, line, namesakes)!.left ?? line.n));
    if (exceedsQuota || countPerEvent(spec) > remaining) return { kind: 'sold_out', event: name };
  }
  return null;
}

export function describeObstacle({ obstacle }: PackageOffer): string | null {
  return obstacle && messages.packages.obstacles[obstacle.kind](obstacle.event);
}

/** Describes what a package has, for example "2 × Adult + 2 × Child". The prices have the names that they have in `events`. */
export function describeContents(
  { tickets }: Pick<PackageSpec, 'tickets'>,
  events: readonly EventState[],
  namesakes?: readonly Namesake[],
): string {
  const findName = (line: PackageLine) => events.flatMap((event) => findPrice(event, line, namesakes) ?? [])[0]?.name;
  const lines = tickets.map((line) => messages.sell.order(line.n, findName(line) ?? line.name ?? line.category));
  return messages.openSales.what(lines);
}

/** Says what becomes of the packages that are sold for an event, if it gets these prices. */
export function describePackageChanges(
  event: EventState,
  categories: readonly CategorySpec[],
  { events, packages, update }: Pick<KioskView, 'events' | 'packages' | 'update'>,
): string[] {
  const listPrices = (version: EventState) => {
    const siteEvents = events.map((other) => (other.id === event.id ? version : other));
    const listNamesakes = createNamesakeFinder(siteEvents, update);
    return (spec: PackageSpec) => spec.tickets.map((line) => findPrice(version, line, listNamesakes(spec, version))?.name);
  };
  const [listOld, listNew] = [listPrices(event), listPrices({ ...event, categories })];
  return packages.flatMap((spec) => {
    const [before, after] = [listOld(spec), listNew(spec)];
    if (spec.events?.includes(event.id) === false || before.includes(undefined)) return [];
    if (after.includes(undefined)) return messages.packages.losesPrice(spec.name, before[after.indexOf(undefined)]!);
    return before.flatMap((name, index) =>
      toNameKey(name!) === toNameKey(after[index]!) ? [] : messages.packages.changesPrice(spec.name, name!, after[index]!),
    );
  });
}

/** Says that a package has lost some of its events, or returns null if it has them all. */
export function describeLateness({ spec, events }: PackageOffer): string | null {
  return events.length < (spec.events?.length ?? 1) ? messages.packages.late(events.length, spec.events!.length) : null;
}
