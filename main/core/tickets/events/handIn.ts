/** What a hand-in does with events, their prices and holds, and packages. */
import { listPossibleTwins } from '../../../../shared/calendar/twins';
import { parseTime } from '../../../../shared/domain/events/eventTimes';
import { localized } from '../../../../shared/i18n/messages';
import type { PoolState } from '../../formats/snapshot';
import { type Comparing, findValue, isInEither, propose, type Verdict } from '../handIn/comparison';
import type { Nested, OfKind, SubjectTable, Words } from '../handIn/row';
import type { ShopReader } from '../shopReader';

export const EVENTS = {
  pools: {
    *each(shop) {
      for (const pool of shop.inventory.pools) yield pool.state();
    },
    rows: {
      spec: {
        each: (pool) => [pool],
        rows: {
          id: {
            kind: 'event',
            read: ({ spec }) => [{ event: spec.id, value: true }],
            describe: ({ event }, words) => localized('lost_event', nameEvent(event, words)),
            // A new event is created closed, and opens once its sales are entered.
            addEntry: ({ event }) => ['event', { kind: 'sales', event, value: 'closed' }],
            listImplied: ({ event }, { ours, theirs }) =>
              findValue(ours, { kind: 'event', event }) || findValue(theirs, { kind: 'sales', event })
                ? []
                : [{ kind: 'sales', event, value: null }],
          },
          name: {
            kind: 'name',
            read: ({ spec }) => [{ event: spec.id, value: spec.name }],
            describe: ({ event, value }, words) => localized('lost_name', nameEvent(event, words), value),
            isImpliedIfNew: () => true,
          },
          starts: {
            kind: 'times',
            read: ({ spec: { id, starts, allDay, ends, salesEnd }, postponed }) => [
              { event: id, value: { starts, allDay, ends, salesEnd, postponed: postponed === true } },
            ],
            describe({ event, value: { starts, ends, salesEnd, postponed } }, words) {
              const [name, { time }] = [nameEvent(event, words), words];
              return postponed
                ? localized('lost_postponed', name)
                : localized('lost_times', name, time(starts), time(ends), time(salesEnd));
            },
            isImpliedIfNew: ({ value }) => !value.starts && !value.postponed,
          },
          allDay: 'in times',
          ends: 'in times',
          salesEnd: 'in times',
          uid: {
            kind: 'uid',
            read: ({ spec }) => [{ event: spec.id, value: spec.uid ?? null }],
            describe: ({ event }, words) => localized('lost_uid', nameEvent(event, words)),
            isImpliedIfNew: () => true,
          },
          reentry: {
            kind: 'reentry',
            read: ({ spec }) => [{ event: spec.id, value: spec.reentry || null }],
            describe: ({ event, value }, words) => localized('lost_reentry', nameEvent(event, words), value !== null),
          },
          keep: {
            kind: 'keep',
            read: ({ spec }) => [{ event: spec.id, value: spec.keep || null }],
            describe: ({ event, value }, words) => localized('lost_keep', nameEvent(event, words), value ?? 0),
          },
          capacity: {
            kind: 'capacity',
            read: ({ spec }) => [{ event: spec.id, value: spec.capacity }],
            describe: ({ event, value }, words) => localized('lost_capacity', nameEvent(event, words), value),
            judge(fact, comparing) {
              const verdict = comparing.weigh(fact);
              return verdict === 'kept' && comparing.common?.stretchedEvents.has(fact.event) ? 'entered' : verdict;
            },
            step: (fact, shop) => (isLowered(fact, shop) ? 'capacity' : 'event'),
            // It is entered again after the sales, which raise it if they have numbers that a lower capacity has left out.
            addEntry: (fact, shop) => (isLowered(fact, shop) ? null : ['capacity', fact]),
            isDue: ({ event, value }, { inventory }) => inventory.get(event)?.spec.capacity !== value,
          },
          categories: {
            kind: 'price',
            read: ({ spec: { id: event } }, { inventory }) =>
              inventory.get(event)!.categories.map(({ id: category, ...value }) => ({ event, category, value })),
            describe(fact, words) {
              const event = nameEvent(fact.event, words);
              if (fact.value === null) return localized('lost_no_price', event, words.lookUp(fact)?.name ?? fact.category);
              const { name, price, quota = 0, checkId = false, comp = false } = fact.value;
              return localized('lost_price', event, name, words.money(price), quota, checkId, comp);
            },
            namesUncertainRemoval: true,
          },
        },
      } satisfies Nested<PoolState, PoolState, PoolState['spec']>,
      open: {
        kind: 'sales',
        read: ({ spec, open, reopened }) => [{ event: spec.id, value: !open ? 'closed' : reopened ? 'reopened' : null }],
        describe: ({ event, value }, words) => localized('lost_sales', nameEvent(event, words), value !== 'closed'),
        judge: judgeSales,
        isMoot: isCalledOff,
        isNamedIfUncertain: ({ event }, _isNew, { inventory }) => !inventory.get(event)!.isCancelled,
        step: ({ value }) => (value === 'closed' ? 'event' : 'opening'),
      },
      reopened: 'in sales',
      reopening: 'never',
      cancelled: {
        kind: 'cancelled',
        read: ({ spec, cancelled }) => [{ event: spec.id, value: cancelled ?? null }],
        describe: ({ event }, words) => localized('lost_cancelled', nameEvent(event, words)),
        judge: propose,
      },
      postponed: 'in times',
      // Each code is made valid again by itself, because a new round would also free those that were used here since.
      revalidation: 'in visit',
      holds: {
        kind: 'hold',
        read: ({ spec, holds = [] }) => holds.map(({ id: hold, ...value }) => ({ event: spec.id, hold, value })),
        describe: (fact, words) =>
          fact.value === null
            ? localized('lost_no_hold', nameEvent(fact.event, words), words.lookUp(fact)?.for ?? fact.hold)
            : localized('lost_hold', nameEvent(fact.event, words), fact.value.n, fact.value.for, words.time(fact.value.until)),
        // A hold whose time has passed counts as gone in every state, because that is nobody's change.
        hasLapsed: ({ event, value }, facts, { now }) =>
          value === null || !(findValue(facts, { kind: 'times', event })?.postponed || parseTime(value.until) > now),
        isMoot: isCalledOff,
        step: 'hold',
      },
      lapsedHolds: 'never',
      free: 'derived',
      taken: 'derived',
      paid: 'derived',
      inside: 'derived',
      hasScans: 'derived',
      listPlaces: 'derived',
      gaps: 'derived',
      soldTwice: 'derived',
      withheld: 'withheld',
      heldBack: 'never',
      downward: 'never',
      lent: 'never',
      recalled: 'never',
    },
  } satisfies Nested<ShopReader, PoolState>,
  packages: {
    kind: 'package',
    read: (shop) => Array.from(shop.packages.values(), ({ id, ...value }) => ({ package: id, value })),
    describe: (fact, { lookUp, money }) =>
      fact.value === null
        ? localized('lost_no_package', lookUp(fact)?.name ?? fact.package)
        : localized('lost_package', fact.value.name, money(fact.value.price)),
    namesUncertainRemoval: true,
    step: 'package',
    findDetails: (fact, { packages }) => (packages.has(fact.package) ? {} : { isNew: true }),
  },
} satisfies SubjectTable;

export function nameEvent(event: string, { shop, lookUp }: Words): string {
  return shop.inventory.get(event)?.spec.name ?? lookUp({ kind: 'name', event }) ?? event;
}

function isLowered({ event, value }: OfKind<'capacity'>, { inventory }: ShopReader): boolean {
  return value < (inventory.get(event)?.spec.capacity ?? 0);
}

function isCalledOff({ event }: { readonly event: string }, comparing: Comparing): boolean {
  return isInEither(comparing, { kind: 'cancelled', event });
}

function judgeSales(fact: OfKind<'sales'>, comparing: Comparing): Verdict | null {
  const { common, shop } = comparing;
  const { event, value } = fact;
  const opensNewEvent = value !== 'closed' && common !== null && findValue(common.facts, { kind: 'event', event }) === undefined;
  const verdict = comparing.weigh(fact, opensNewEvent && shop.inventory.get(event) === undefined);
  return verdict === 'entered' && opensNewEvent ? judgeOpening(event, comparing) : verdict;
}

/** Keeps a new event closed if the site has created the same game again under another id. Two pools would sell its seats twice. */
function judgeOpening(event: string, { theirs, shop }: Comparing): Verdict | null {
  if (findValue(theirs, { kind: 'cancelled', event })) return null;
  const game = { id: event, name: findValue(theirs, { kind: 'name', event }) ?? '', ...findValue(theirs, { kind: 'times', event }) };
  const uid = findValue(theirs, { kind: 'uid', event });
  const own = shop.events().filter(({ id, cancelled }) => !cancelled && findValue(theirs, { kind: 'event', event: id }) === undefined);
  const hasTwin =
    (uid !== undefined && own.some((other) => other.uid === uid)) || listPossibleTwins(game, own, shop.venueSettings!, shop.now).length > 0;
  return hasTwin ? 'twin' : 'entered';
}
