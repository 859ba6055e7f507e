import type { HandInQuestion as Counts } from '../../../shared/commands/site/invite';
import { groupBy } from '../../../shared/domain/groupBy';
import type { SaleHistory } from '../../../shared/domain/handIn/handIn';
import { advanceKey, listKiosksIn, mergeKeys } from '../../../shared/domain/site/keys';
import type { ShopReader } from '../../core/tickets';
import { visitAll } from '../../lib/visitAll';
import { listValidPrices, sum } from './differences';
import { listLostEvents, type PlannedCommand, type PlannedImport } from './ledgers/ledgers';
import type { Plan } from './plan';

/** What a hand-in has that the site's log lacks. */
export interface HandInSummary extends Readonly<Counts>, Pick<Plan, 'warnings'> {
  /** The tickets of the new sales that are not refunded. */
  readonly tickets: number;
  /** Set if entering it will withhold numbers. */
  readonly hasDoubts?: true;
}

/** Returns how many things a hand-in has that the log lacks. If it is 0, entering the hand-in changes nothing. */
export function countNews(counts: Counts & Pick<HandInSummary, 'hasDoubts'>): number {
  const {
    sales,
    refunded,
    used,
    printed,
    exits,
    undone,
    shifts,
    stolen,
    lost,
    uncertain,
    refundedTwice,
    shiftNotes = [],
    changes = [],
  } = counts;
  const notEntered = lost.sales + countUncertain(uncertain) + refundedTwice.tickets + shiftNotes.length;
  const news = sales + refunded + used + printed + exits + undone + shifts.count + stolen.length + changes.length + notEntered;
  return news || Number(counts.awaitsUpdate ?? counts.hasDoubts ?? false);
}

export function countUncertain({ sales, refunded, used }: Counts['uncertain']): number {
  return sales + refunded + used;
}

const SCAN_COUNTS = { in: 'used', out: 'exits', undo: 'undone' } as const;

/**
 * Counts what a plan's commands will do to this state.
 * @param newEvents the events that will be created first. Their sales are not lost
 */
export async function summarize(plan: Plan, shop: ShopReader, newEvents: readonly string[] = []): Promise<HandInSummary> {
  const { stages, keys, uncertain, refundedTwice, warnings } = plan;
  const listMissing = ({ sale }: PlannedImport) => listLostEvents(shop, sale).filter((event) => !newEvents.includes(event));
  const lost = { sales: 0, cents: 0, events: new Set<string>() };
  const counts = { sales: 0, tickets: 0, cents: 0, refunded: 0, used: 0, printed: 0, exits: 0, undone: 0 };
  const shifts = { count: 0, cents: 0 };
  const thefts: number[] = [];
  /** A print and its confirmation are about the same page. */
  const pages = new Set<string>();
  const countImport = (command: PlannedImport) => {
    counts.refunded += countRefunded(command.history);
    counts.used += command.history?.admissions.length ?? 0;
    counts.printed += command.printed ?? 0;
    if (shop.sales.findReported(command.sale) !== null) return;
    const prices = listValidPrices(command);
    counts.sales += 1;
    counts.tickets += prices.length;
    counts.cents += sum(prices);
  };
  const count = (command: PlannedCommand) => {
    switch (command.op) {
      case 'import':
        if (listLostEvents(shop, command.sale).length === 0) countImport(command);
        break;
      case 'admit':
        counts[SCAN_COUNTS[command.action]] += command.group?.tickets.length ?? 1;
        break;
      case 'print':
      case 'confirm':
        if (command.tickets.length === 0) pages.add(command.sale);
        for (const { event, number } of command.tickets) pages.add(`${command.sale} ${event} ${number}`);
        break;
      case 'shift':
        shifts.count += 1;
        shifts.cents += 'float' in command.action ? command.action.float : 0;
        break;
      case 'stolen':
        thefts.push(command.kiosk);
        break;
      default:
        command satisfies never;
    }
  };
  for (const stage of stages) await visitAll(stage, count);
  await visitAll(plan.lost, (command) => {
    if (listMissing(command).length === 0) return countImport(command);
    lost.sales += 1;
    lost.cents += sum(listValidPrices(command));
    for (const event of listMissing(command)) lost.events.add(event);
  });

  const before = shop.roster.keys;
  const after = mergeKeys(
    before,
    keys.map((key) => advanceKey(key, 'left_behind')),
  );
  const listAdded = (as: 'left_behind' | 'stolen') => listKiosksIn(after, as).filter((kiosk) => !listKiosksIn(before, as).includes(kiosk));
  const uncertainSales = uncertain.filter(({ isNew }) => isNew);
  return {
    ...counts,
    printed: counts.printed + pages.size,
    offSale: await listOffSale(stages.flat(), shop),
    shifts,
    stolen: [...thefts, ...listAdded('stolen')],
    leftBehind: listAdded('left_behind'),
    lost: { ...lost, events: [...lost.events] },
    uncertain: {
      sales: uncertainSales.length,
      cents: sum(uncertainSales.flatMap(({ sale }) => listValidPrices({ sale }))),
      refunded: sum(uncertain.map(({ history }) => countRefunded(history))),
      used: sum(uncertain.map(({ history }) => history.admissions.length)),
    },
    refundedTwice: { tickets: refundedTwice.length, cents: sum(refundedTwice) },
    warnings,
  };
}

/** Counts, for each event, the seats of known sales that these commands refund, but that neither they nor a write-off put to use again. */
async function listOffSale(commands: readonly PlannedCommand[], shop: ShopReader): Promise<Counts['offSale']> {
  if (!commands.some((command) => command.op === 'import' && command.history?.reversals.length)) return [];
  const seats = new Map<string, string>();
  const resold = new Set<string>();
  await visitAll(commands, (command) => {
    if (command.op !== 'import' || listLostEvents(shop, command.sale).length > 0) return;
    const { sale, history = { reversals: [], admissions: [] } } = command;
    const own = shop.sales.findReported(sale);
    const reversed = history.reversals.flatMap(({ ticketIndexes }) => ticketIndexes);
    const tickets = sale.items.flatMap(({ event, tickets: numbers }) => numbers.map((number) => ({ event, number })));
    for (const [ticketIndex, { event, number }] of tickets.entries()) {
      const isUsed =
        history.admissions.some((admission) => admission.ticketIndex === ticketIndex) ||
        (own !== null && shop.admissions.find({ sale: own.row, ticketIndex }) !== null);
      const isReleased = reversed.includes(ticketIndex) && !isUsed;
      if (own === null && !isReleased) resold.add(`${event} ${number}`);
      if (own !== null && isReleased && shop.reserves.frozen.findReaching(event, number) === undefined)
        seats.set(`${event} ${number}`, event);
    }
  });
  const events = [...seats].flatMap(([seat, event]) => (resold.has(seat) ? [] : event));
  return groupBy(events, (event) => event).map((group) => ({ event: group[0]!, n: group.length }));
}

function countRefunded(history: SaleHistory | undefined): number {
  return sum(history?.reversals.map(({ ticketIndexes }) => ticketIndexes.length) ?? []);
}
