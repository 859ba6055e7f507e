import type { Uncertain, UncertainChange } from '../../../shared/api/backups';
import type { UncertainReport } from '../../../shared/commands/site/invite';
import { groupBy } from '../../../shared/domain/groupBy';
import { toEnglish } from '../../../shared/i18n/messages';
import { formatTicketRanges } from '../../../shared/i18n/ticketText';
import { findTicketIndex, listFacts, SaleMatcher, type ShopReader } from '../../core/tickets';
import { describeDifferences, UNCERTAIN_PREFIX } from './describe';
import { isOnSale, listValidPrices, sum, type UncertainSale } from './differences';
import { FactWords } from './facts/changes';
import { indexFacts } from './facts/facts';
import type { HandedInLog, HandIn } from './handIn';
import { planHandIn } from './plan';
import { addUnlogged, type Unlogged } from './read';
import { summarize } from './summary';

/**
 * Names what a data folder or a backup has that only may have happened, as a hand-in would.
 * @param shop the state after its chosen entries. It is not changed
 * @returns null if there is nothing
 */
export async function findUncertain(uid: string, shop: ShopReader, unlogged: Unlogged): Promise<Uncertain | null> {
  if (unlogged.undecided.length === 0) return null;
  const lists = {
    hashes: [],
    sales: [],
    admissions: [],
    shifts: [],
    facts: [],
    visits: [],
    movements: [],
    reserves: [],
    withheld: [],
    guests: [],
  };
  const log: HandedInLog = { uid, slot: shop.applied, hash: '', ...lists };
  const handIn: HandIn = { log, ledgers: [], keys: [], unread: [] };
  await addUnlogged(handIn, uid, shop, unlogged);
  const plan = await planHandIn(handIn, { engine: { shop }, files: { site: { uid } } });
  // A scan that was sent, and then served offline, has happened for certain.
  const certain = new Set(unlogged.scans.flatMap(({ command }) => [command.requestId, command.offline]));
  const differences = plan.notEntered.filter((one) => {
    if (one.kind === 'uncertain_scan') return !certain.has(one.scan.requestId);
    return one.kind === 'uncertain_orphan' ? !certain.has(one.orphan.requestId) : one.kind === 'unknown_admission';
  });
  const { facts = [], reserves = [] } = log.uncertain ?? {};
  const names = [await indexFacts(facts.filter((fact) => fact.kind !== 'movement')), await indexFacts(listFacts(shop))];
  const lines = [
    ...describeDifferences(shop, [
      ...plan.uncertain,
      ...differences,
      ...reserves.map((reserve) => ({ kind: 'uncertain_reserve' as const, reserve })),
    ]),
    ...new FactWords(shop, names).describeAll(facts).map((note) => UNCERTAIN_PREFIX + toEnglish(note)),
    ...handIn.unread.map(() => `an entry after slot ${shop.applied} can't be applied, so this list may lack it and the later ones`),
  ];
  if (lines.length === 0) return null;
  const soldItems = plan.uncertain.flatMap(({ sale, isNew }) => (isNew ? sale.items : []));
  const unseen = groupBy(soldItems, ({ event }) => event).flatMap((items) => {
    const pool = shop.inventory.get(items[0]!.event);
    return pool === undefined ? [] : { event: pool.spec.id, n: pool.countUpTo(items.flatMap((item) => item.tickets)) };
  });
  const changes = plan.uncertain.flatMap((sale) => listChanges(shop, sale)).sort((a, b) => a.at - b.at);
  return { ...(await summarize(plan, shop)).uncertain, changes, lines, unseen };
}

/** Says what has become of the numbers of the sales that may have happened. Call it after they are withheld. */
export function traceNumbers(shop: ShopReader, uncertain: readonly UncertainSale[]): NonNullable<UncertainReport['numbers']> {
  const { inventory, sales } = shop;
  const findState = (event: string, number: number) => {
    if (isOnSale(shop, event, number)) return 'on sale';
    const rows = sales.listMatchingRows(new SaleMatcher({ event: shop.eventIndex(event) ?? -1, ticket: number }));
    const holders = Array.from(rows, (row) => sales.read(row));
    return holders.some((sale) => sale.returned[findTicketIndex(sale, event, number)] === false) ? 'sold again' : 'not on sale';
  };
  const numbers = uncertain
    .flatMap(({ sale, isNew }) => (isNew ? sale.items : []))
    .flatMap(({ event, tickets }) => tickets.map((number) => ({ event, number, state: findState(event, number) }) as const));
  return groupBy(numbers, ({ state, event }) => `${state} ${event}`).map((group) => {
    const { state, event } = group[0]!;
    return { state, tickets: `${inventory.get(event)?.spec.name ?? event} ${formatTicketRanges(group.map(({ number }) => number))}` };
  });
}

function listChanges({ inventory }: ShopReader, { sale, history, isNew }: UncertainSale): UncertainChange[] {
  const all = sale.items.flatMap(({ event, tickets }) => tickets.map((number) => ({ event, number })));
  const prices = listValidPrices({ sale });
  const toChange = (kind: UncertainChange['kind'], indexes: readonly number[], { kiosk, at }: Pick<UncertainChange, 'kiosk' | 'at'>) => ({
    kind,
    kiosk,
    at,
    cents: sum(indexes.map((index) => prices[index]!)),
    items: groupBy(
      indexes.map((index) => all[index]!),
      ({ event }) => event,
    ).map((group) => ({
      name: inventory.get(group[0]!.event)?.spec.name ?? group[0]!.event,
      tickets: group.map(({ number }) => number),
    })),
  });
  return [
    ...(isNew ? [toChange('sold', [...all.keys()], sale)] : []),
    ...history.reversals.map((reversal) => toChange('refunded', reversal.ticketIndexes, reversal)),
    ...history.admissions.map((admission) => toChange('used', [admission.ticketIndex], admission)),
  ];
}
