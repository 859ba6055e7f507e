/** The file that lists what a hand-in has, and the log does not take. */
import path from 'node:path';
import type { SaleHistory } from '../../../shared/domain/handIn';
import type { ReserveSale, TicketNumbers } from '../../../shared/domain/reserves';
import { formatMoney } from '../../../shared/i18n/formatters';
import { formatId, formatTicketRanges } from '../../../shared/i18n/ticketText';
import { findVisit, type Sale, type ShopState } from '../../core/tickets';
import { FOLDER_MODE, makeFolder, writeDurably } from '../../io/storage/files';
import { sha256 } from '../../lib/hash';
import { escapeControls } from '../../lib/terminal';
import { describeState, formatTime, RESERVE_PREFIX, SCAN_PREFIX } from './describe';
import type { HandedInLog } from './handIn';

export const UNCERTAIN_PREFIX = 'may have happened: ';

interface SaleWithHistory {
  readonly sale: ReserveSale;
  readonly history?: SaleHistory | undefined;
}

/** Returns the price of each ticket that is not refunded, in cents. */
export function listValidPrices({ sale, history }: SaleWithHistory): number[] {
  const refunded = history?.reversals.flatMap(({ ticketIndexes }) => ticketIndexes) ?? [];
  return sale.items.flatMap(({ price, tickets }) => tickets.map(() => price)).filter((_, index) => !refunded.includes(index));
}

export function sum(numbers: readonly number[]): number {
  return numbers.reduce((total, number) => total + number, 0);
}

/** Returns the name of each ticket of a sale, such as "match 12". */
export function nameTickets({ items }: { readonly items: readonly TicketNumbers[] }): string[] {
  return items.flatMap(({ event, tickets }) => tickets.map((number) => `${event} ${number}`));
}

/** Reports whether a number is free, or in the reserve of a kiosk that can sell it. */
export function isOnSale(shop: ShopState, event: string, number: number): boolean {
  const reserve = shop.reserves.findByTicket(event, number);
  return shop.inventory.get(event)?.isFree(number) || (reserve?.state === 'open' && shop.isMember(reserve.incarnation));
}

function nameSale({ sale, kiosk, clerk, at }: ReserveSale): string {
  return `sale ${formatId(sale)} (kiosk ${kiosk}, ${clerk}, ${formatTime(at)})`;
}

function describeSale({ venueSettings }: ShopState, { sale, history }: SaleWithHistory): string {
  const items = sale.items.map(({ event, tickets }) => `${event} ${formatTicketRanges(tickets)}`).join(' + ');
  return `${nameSale(sale)}: ${items}, ${formatMoney(sum(listValidPrices({ sale, history })), venueSettings!)} ${sale.payment.kind}`;
}

export function describeLostSale(shop: ShopState, lost: SaleWithHistory): string {
  return `${describeSale(shop, lost)}; create its event, and import these data again`;
}

export function describeUnknownAdmission({ event, number, kiosk, at }: HandedInLog['admissions'][number]): string {
  return `ticket ${event} ${number}: admitted at kiosk ${kiosk} ${formatTime(at)}, but no valid sale is known`;
}

/** @param isNew whether the sale itself is uncertain, and not only its history */
export function describeUncertain(shop: ShopState, sale: ReserveSale, history: SaleHistory, isNew: boolean): string[] {
  const names = nameTickets(sale);
  const describe = (ticketIndex: number, what: string, { kiosk, clerk, at }: Pick<ReserveSale, 'kiosk' | 'clerk' | 'at'>) =>
    `ticket ${names[ticketIndex]} of sale ${formatId(sale.sale)} was ${what} (kiosk ${kiosk}, ${clerk}, ${formatTime(at)})`;
  return [
    ...(isNew ? [describeSale(shop, { sale })] : []),
    ...history.reversals.flatMap((reversal) =>
      reversal.ticketIndexes.map((index) => describe(index, reversal.status === 'void' ? 'refunded' : 'cancelled', reversal)),
    ),
    ...history.admissions.map((admission) => describe(admission.ticketIndex, 'used', admission)),
  ].map((line) => UNCERTAIN_PREFIX + line);
}

/** Returns the other log's refund of each ticket that this log has given back at another time or place. */
export function listRefundedTwice(shop: ShopState, own: Sale, { reversals }: SaleHistory) {
  return reversals.flatMap(({ status, ticketIndexes, kiosk, clerk, at }) => {
    const others = shop.reversals.findBySale(own.row).filter((other) => other.at !== at || other.kiosk !== kiosk);
    const twice = ticketIndexes.filter((index) => status === 'void' && others.some((other) => other.ticketIndexes.includes(index)));
    return twice.map((ticketIndex) => ({ ticketIndex, kiosk, clerk, at }));
  });
}

/**
 * Describes what the other log has done with a sale, and this one can't follow.
 * @param own the sale as this log has it
 * @param news the part of `history` that will be entered
 */
export function describeConflicts(shop: ShopState, own: Sale, sale: ReserveSale, history: SaleHistory, news: SaleHistory): string[] {
  const lines: string[] = [];
  const names = nameTickets(sale);
  if (history.reversals.some(({ status }) => status === 'cancelled') && own.status === 'live' && news.reversals.length === 0)
    lines.push('cancelled there, but printed, used or partly refunded here');
  for (const { ticketIndex, kiosk, clerk, at } of listRefundedTwice(shop, own, history))
    lines.push(`ticket ${names[ticketIndex]} was refunded twice; the books lack the refund at kiosk ${kiosk}, ${clerk}, ${formatTime(at)}`);
  for (const { ticketIndex, at, leftAt } of history.admissions) {
    const last = findVisit(shop, own, ticketIndex);
    if (leftAt === undefined || last === null || last.leftAt !== undefined || last.at > at) continue;
    lines.push(`the holder of ticket ${names[ticketIndex]} left ${formatTime(leftAt)}, but counts as inside here`);
  }
  return lines.map((line) => `${nameSale(sale)}: ${line}`);
}

/** Lists how the rest of the other log's state differs, such as its events and clerks. `findMissingReserves` compares the reserves. */
export function compareStates(shop: ShopState, log: HandedInLog | null): string[] {
  const own = describeState(shop);
  const compare = (descriptions: HandedInLog['descriptions'] = [], prefix = '') =>
    descriptions.flatMap(([name, text]) =>
      own.get(name) === text || name.startsWith(RESERVE_PREFIX)
        ? []
        : [prefix + name, `  there: ${text}`, `  here:  ${own.get(name) ?? 'none'}`],
    );
  const isKnownScan = (name: string) => name.startsWith(SCAN_PREFIX) && shop.findStoredResult(name.slice(SCAN_PREFIX.length)) !== null;
  const uncertain = log?.uncertain?.descriptions.filter(([name]) => !isKnownScan(name));
  return [...compare(log?.descriptions), ...compare(uncertain, UNCERTAIN_PREFIX)];
}

/** Returns the file's path, or null if there are no lines. It is named after its contents, so that a repeated hand-in makes no second one. */
export async function writeDifferences(lines: readonly string[], dataFolder: string): Promise<string | null> {
  if (lines.length === 0) return null;
  const title = 'The handed-in data ("there") differ from the log of this site ("here"). These differences remain.';
  return writeList('hand-in', [title, '', ...lines], dataFolder);
}

/** Writes lines into a data folder's exports, and returns the file's path. @throws the system's error */
export async function writeList(prefix: string, lines: readonly string[], dataFolder: string): Promise<string> {
  const text = `${lines.map(escapeControls).join('\n')}\n`;
  const folder = path.join(dataFolder, 'exports');
  const file = path.join(folder, `${prefix}-${sha256(text).slice(0, 8)}.txt`);
  await makeFolder(folder, FOLDER_MODE);
  await writeDurably(file, text);
  return file;
}
