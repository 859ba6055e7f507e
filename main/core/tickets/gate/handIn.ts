/** What a hand-in does with guest lists and scans. */
import { listEventIds } from '../../../../shared/domain/gate/listEvents';
import type { GuestList } from '../../../../shared/domain/gate/lists';
import { localized } from '../../../../shared/i18n/messages';
import { nameEvent } from '../events/handIn';
import { type Comparing, findValue, indexOnce, isInEither, isTaken, propose, type Verdict, type Visit } from '../handIn/comparison';
import type { Nested, OfKind, Rules, SubjectTable, Unread, Words } from '../handIn/row';
import type { Sale } from '../sales/sales';
import type { ShopReader } from '../shopReader';
import { identifySoldTicket } from './commands/admit';
import { listIndexes } from './countedEntries';
import { encodeTicketId, findLastEntry, identifyTicket, orderValidScans, type RecordedScan, type TicketId } from './scans';

type ListFact = OfKind<'list' | 'erased' | 'cards' | 'declined' | 'code' | 'guest'>;

const OF_LIST: Pick<Rules<ListFact>, 'isMoot' | 'findDetails'> = {
  // Erasing settles the rest of a list. And of a list that the site lacks, only that is said.
  isMoot: ({ kind, list }, comparing) =>
    (kind !== 'erased' && isInEither(comparing, { kind: 'erased', list })) ||
    (kind !== 'list' && comparing.shop.lists.get(list) === undefined),
  findDetails: ({ list }, { lists }) => ({ listName: lists.get(list)?.name }),
};

const OF_VISIT: Pick<Rules<Visit['fact']>, 'describe' | 'countBy' | 'step'> = {
  describe: (fact, words, n) => localized('lost_scans', nameEvent(fact.event, words), n, toScanState(fact)),
  countBy: (fact) => `scan ${fact.event} ${toScanState(fact)}`,
  step: 'visit',
};

export const GATE = {
  lists: {
    each: ({ lists }) => lists.all,
    rows: {
      // A list that only the other log has lacks its key here, and is named for a new import.
      id: 'shown',
      name: 'shown',
      events: {
        kind: 'list',
        ...OF_LIST,
        read: (list) => [{ list: list.id, value: { name: list.name, events: listEventIds(list).sort(), takesPlaces: list.takesPlaces } }],
        describe({ list, value: { events, takesPlaces } }, words) {
          return localized('lost_list', nameList(list, words), events.map((event) => nameEvent(event, words)).join(', '), takesPlaces);
        },
        judge: judgeList,
        step: 'list',
      },
      takesPlaces: 'in list',
      erased: {
        kind: 'erased',
        ...OF_LIST,
        read: ({ id, erased }) => [{ list: id, value: erased ?? null }],
        describe: ({ list }, words) => localized('lost_erased', nameList(list, words)),
        judge: propose,
        step: 'erased',
      },
      cards: {
        kind: 'cards',
        ...OF_LIST,
        read: ({ id, cards, erased }) => (erased ? [] : [{ list: id, value: [...cards] }]),
        describe: ({ list }, words) => localized('lost_cards', nameList(list, words)),
        step: 'list',
      },
      declined: {
        kind: 'declined',
        ...OF_LIST,
        read: ({ id, declined = [], erased }) => (erased ? [] : declined.map((event) => ({ list: id, event, value: true }))),
        describe: ({ list, event, value }, words) =>
          localized('lost_list_declined', nameList(list, words), nameEvent(event, words), value !== null),
        step: 'list',
      },
      count: {
        kind: 'code',
        ...OF_LIST,
        *read({ id: list, erased }, { lists }) {
          for (const number of erased ? [] : lists.listNumbers(list)) {
            if (lists.isListed(number)) yield { list, digest: lists.readDigest(number), value: true };
            const alias = lists.findAlias(number);
            if (alias !== null) yield { list, digest: lists.readDigest(number), alias, value: true };
          }
        },
        describe: ({ list, value }, words, n) => localized('lost_codes', nameList(list, words), n, value !== null),
        countBy: ({ list, value }) => `code ${list} ${value}`,
        namesUncertainRemoval: true,
        step: 'code',
      },
      // Here it is only erased, and the list that has replaced it is named for a new import.
      replaced: 'shown',
      importedAt: 'derived',
      draft: 'never',
    },
  } satisfies Nested<ShopReader, GuestList>,
  // A scan is of a sale's ticket, or of a list's code. `readVisits` reads both.
  scans: {
    rows: {
      sale: { kind: 'visit', ...OF_VISIT, judgeVisit },
      list: { kind: 'guest', ...OF_LIST, ...OF_VISIT, judgeVisit },
    },
  } satisfies Unread<Pick<TicketId, 'sale' | 'list'>>,
  // The later entries of a ticket are facts of the kind `visit`.
  admissions: 'with its sale',
  // A gate reads the whole code of a ticket that has no digest.
  digests: 'never',
} satisfies SubjectTable;

function nameList(list: string, { lookUp }: Words): string {
  return lookUp({ kind: 'list', list })?.name ?? list;
}

function judgeList(fact: OfKind<'list'>, comparing: Comparing): Verdict | null {
  const { lists } = comparing.shop;
  if (lists.get(fact.list) !== undefined) return comparing.weigh(fact);
  // A namesake that the other log has erased is the list that this one has replaced.
  const namesake = lists.findByName(fact.value.name);
  return namesake === undefined || findValue(comparing.theirs, { kind: 'erased', list: namesake.id }) ? 'no_list' : null;
}

/**
 * Yields the codes that gates have scanned. It leaves out a sold ticket with a single entry, which comes with its sale. It yields null after
 * each piece of work without a result, so that the caller can pause.
 */
export function* readVisits(shop: ShopReader): Generator<Visit | null> {
  const codes = new Map<string, { ticket: TicketId; scannedAt: number[] }>();
  for (const row of Array(shop.scans.count).keys()) {
    const { ticket, scan } = shop.scans.read(row);
    const key = encodeTicketId({ ...ticket, round: 0 });
    (codes.get(key) ?? codes.set(key, { ticket, scannedAt: [] }).get(key)!).scannedAt.push(scan.at);
    yield null;
  }
  for (const { ticket, scannedAt } of codes.values()) yield readVisit(shop, ticket, scannedAt);
}

function readVisit({ admissions, scans, inventory, sales, lists }: ShopReader, ticket: TicketId, scannedAt: number[]): Visit | null {
  const { event, sale, list, number } = ticket;
  const id = identifyTicket(inventory.get(event)!, ticket);
  const sold = sale === undefined ? null : sales.findTicket(sale, event, number);
  if (sold !== null && scannedAt.length === 1 && id.round === ticket.round) return null;
  // A ticket that was refunded after its use stays used, also in a new round.
  if (sold?.sale.returned[sold.ticketIndex] && admissions.find({ ...sold, sale: sold.sale.row }) !== null) return null;
  const value = toVisit(scans.list(id));
  if (sale !== undefined) return { fact: { kind: 'visit', event, sale, number, value }, scannedAt };
  if (!lists.hasNumber(list!, number)) return null;
  return { fact: { kind: 'guest', event, list: list!, digest: lists.readDigest(number), value }, scannedAt };
}

/** Returns the last entry among the scans of one code, which must be in log order. */
function toVisit(scans: readonly RecordedScan[]): Visit['fact']['value'] {
  const [entry, last] = [findLastEntry(scans), orderValidScans(scans).at(-1)];
  if (entry === null) return null;
  const { slot: _, ...stamp } = entry;
  return { ...stamp, ...(last?.action === 'out' && { leftAt: last.at }), ...(last?.byCount && { byCount: true }) };
}

function toScanState({ value }: Visit['fact']) {
  return value === null ? 'unused' : value.leftAt === undefined ? 'inside' : 'left';
}

/** The times of the other log's scans, for each of its sales. */
const indexScanTimes = indexOnce(({ sales, visits }) => {
  const times = new Map(sales.map(({ sale, history }) => [sale.sale, new Set(history.admissions.map(({ at }) => at))]));
  for (const { fact, scannedAt } of visits) if (fact.kind === 'visit') for (const at of scannedAt) times.get(fact.sale)?.add(at);
  return times;
});

const indexSaleIds = indexOnce(({ sales }) => new Set(sales.map(({ sale }) => sale.sale)));

/** A used code always counts. An exit, an undo or a new round counts only if the other log knew every scan that the site has. */
function judgeVisit({ fact, scannedAt }: Visit, comparing: Comparing): Verdict | null {
  const { shop, common } = comparing;
  const { inventory, lists, sales, scans } = shop;
  const { event, value } = fact;
  const pool = inventory.get(event);
  if (fact.kind === 'guest' && !isListFor(fact, comparing)) return null;
  const number = fact.kind === 'guest' ? lists.findNumber(fact.list, fact.digest) : fact.number;
  const own = pool === undefined || number === null ? [] : scans.list(identifyTicket(pool, { ...fact, number }));
  const visit = toVisit(own);
  // The time of an exit is not compared, because a second exit of somebody who is outside changes nothing.
  const hasLeft = visit?.leftAt !== undefined;
  if (visit?.at === value?.at && hasLeft === (value?.leftAt !== undefined)) return null;
  // No scan takes back an entry after its exit. Such a code is as good as unused, as long as guests may return.
  if (value === null && hasLeft && willAllowReentry(event, comparing)) return null;
  const verdictIfKnown = value === null && hasLeft ? 'refused' : 'entered';
  const sold = fact.kind === 'visit' ? sales.findTicket(fact.sale, event, fact.number) : null;
  // Counted entries move between tickets, so the other log must have known every scan of the sale. Otherwise they come with the sale.
  if (sold !== null && own.some(({ byCount }) => byCount) && !sold.sale.returned[sold.ticketIndex])
    return common !== null && knewAllScans(fact as OfKind<'visit'>, sold.sale, comparing) ? verdictIfKnown : null;
  const isOutdated = value !== null && value.at !== visit?.at && own.some(({ at }) => at === value.at);
  if (sold?.sale.returned[sold.ticketIndex] || isOutdated || (value !== null && value.at < (pool?.revalidation?.at ?? 0))) return null;
  // The first entry of a sold ticket comes with its sale, and so does the alarm about a second one.
  const hasSale = fact.kind === 'visit' && (sold !== null || indexSaleIds(comparing).has(fact.sale));
  if (visit === null) return hasSale ? null : 'entered';
  if (own.every(({ at }) => scannedAt.includes(at))) return common === null ? 'unrelated' : verdictIfKnown;
  return hasSale || value === null || value.at === visit.at ? null : 'kept';
}

/** Reports whether the other log has every scan that the site has of a sale's tickets for an event. */
function knewAllScans({ sale: id, event }: OfKind<'visit'>, sale: Sale, comparing: Comparing): boolean {
  const { inventory, scans } = comparing.shop;
  const known = indexScanTimes(comparing).get(id);
  return listIndexes(sale, inventory.get(event)!).every((index) =>
    scans.list(identifySoldTicket(sale, index).id).every(({ at }) => known?.has(at)),
  );
}

function willAllowReentry(event: string, { differences, shop }: Comparing): boolean {
  const change = differences.find(({ fact, verdict }) => fact.kind === 'reentry' && fact.event === event && isTaken(verdict));
  return (change === undefined ? shop.inventory.get(event)?.spec.reentry : change.fact.value) === true;
}

/** Reports whether the site has this list, and it is, was or will be for this event. */
function isListFor({ list, event }: OfKind<'guest'>, { shop, theirs }: Comparing): boolean {
  const own = shop.lists.current.find(({ id }) => id === list);
  const willBe = findValue(theirs, { kind: 'list', list })?.events.includes(event) === true;
  return own !== undefined && (willBe || own.events.some((other) => other.event === event));
}
