/** The English lines of the file that lists what a hand-in has, and the log does not take. */
import path from 'node:path';
import type { ReserveSale } from '../../../shared/domain/reserves/reserves';
import { formatMoney, toDate } from '../../../shared/i18n/formatters';
import { formatId, formatTicketRanges } from '../../../shared/i18n/ticketText';
import type { ShopReader } from '../../core/tickets';
import { FOLDER_MODE, makeFolder, writeDurably } from '../../io/storage/files';
import { sha256 } from '../../lib/hash';
import { escapeControls } from '../../lib/terminal';
import { type Difference, listValidPrices, nameTickets, type SaleWithHistory, sum, type UncertainSale } from './differences';

export const UNCERTAIN_PREFIX = 'may have happened: ';

const LEDGER_TEXTS = {
  forged: 'records that are left out, because they are not the offline work of its kiosk at this site',
  guests: 'scans of guest lists that are left out, so these guests are not counted and can enter again',
  unprinted: 'sales with unprinted tickets, which now print as marked copies, because these data may be older than their print',
  no_shift: 'sales that were entered earlier without their shift, so its Z report will be over by their cash',
};

const ORPHAN_TEXTS = { admit: 'scan', void: 'refund', payment: 'payment edit' };

const formatTime = (at: number) => `${toDate(at).toISOString().slice(0, 19).replace('T', ' ')} UTC`;
const formatStamp = ({ kiosk, clerk, at }: Pick<ReserveSale, 'kiosk' | 'clerk' | 'at'>) => `kiosk ${kiosk}, ${clerk}, ${formatTime(at)}`;
const nameSale = (sale: ReserveSale) => `sale ${formatId(sale.sale)} (${formatStamp(sale)})`;

/** Returns the lines for these differences. It leaves out the facts, which `FactWords` lists in every language. */
export function describeDifferences(shop: ShopReader, differences: readonly Difference[]): string[] {
  return differences.flatMap((difference) => describe(shop, difference));
}

function describe(shop: ShopReader, difference: Difference): string | string[] {
  switch (difference.kind) {
    case 'fact':
      return [];
    case 'lost_sale':
      return `${describeSale(shop, difference)}; create its event, and import these data again`;
    case 'unknown_admission': {
      const { event, number, kiosk, at } = difference.admission;
      return `${difference.isCertain ? '' : UNCERTAIN_PREFIX}ticket ${event} ${number}: admitted at kiosk ${kiosk} ${formatTime(at)}, but no valid sale is known`;
    }
    case 'cancelled_late':
      return `${nameSale(difference.sale)}: cancelled there, but printed, used or partly refunded here`;
    case 'refunded_twice': {
      const { sale, ticketIndex, refund } = difference;
      return `${nameSale(sale)}: ticket ${nameTickets(sale)[ticketIndex]} was refunded twice; the books lack the refund at ${formatStamp(refund)}`;
    }
    case 'unpaid_awaits_update':
      return `${nameSale(difference.sale)}: refunded there, because its payment failed; finish the update, and import these data again`;
    case 'still_inside': {
      const { sale, ticketIndex, leftAt } = difference;
      return `${nameSale(sale)}: the holder of ticket ${nameTickets(sale)[ticketIndex]} left ${formatTime(leftAt)}, but counts as inside here`;
    }
    case 'stolen_in_use':
      return `kiosk ${difference.kiosk}: marked as stolen there, but in use here`;
    case 'ledger':
      return `${difference.file}: ${LEDGER_TEXTS[difference.what]}: ${difference.n}`;
    case 'uncertain_sale':
      return describeUncertainSale(shop, difference).map((line) => UNCERTAIN_PREFIX + line);
    case 'uncertain_scan': {
      const { action, event, number } = difference.scan;
      const who = number === null ? `a guest of ${event}` : `ticket ${event} ${number}`;
      return `${UNCERTAIN_PREFIX}${action === 'out' ? 'exit' : 'undone entry'} of ${who} (${formatStamp(difference.scan)})`;
    }
    case 'uncertain_orphan': {
      const { orphan } = difference;
      return `${UNCERTAIN_PREFIX}${ORPHAN_TEXTS[orphan.op]} of sale ${formatId(orphan.sale)}, which these data lack (${formatStamp(orphan)})`;
    }
    case 'uncertain_reserve': {
      const { id, event, kiosk, numbers } = difference.reserve;
      return `${UNCERTAIN_PREFIX}reserve ${formatId(id)} for ${event}: kiosk ${kiosk} holds ${formatTicketRanges(numbers)}`;
    }
  }
}

function describeSale({ venueSettings }: ShopReader, { sale, history }: SaleWithHistory): string {
  const items = sale.items.map(({ event, tickets }) => `${event} ${formatTicketRanges(tickets)}`).join(' + ');
  return `${nameSale(sale)}: ${items}, ${formatMoney(sum(listValidPrices({ sale, history })), venueSettings!)} ${sale.payment.kind}`;
}

function describeUncertainSale(shop: ShopReader, { sale, history, isNew }: UncertainSale): string[] {
  const names = nameTickets(sale);
  const describeTicket = (ticketIndex: number, what: string, stamp: Parameters<typeof formatStamp>[0]) =>
    `ticket ${names[ticketIndex]} of sale ${formatId(sale.sale)} was ${what} (${formatStamp(stamp)})`;
  return [
    ...(isNew ? [describeSale(shop, { sale })] : []),
    ...history.reversals.flatMap((reversal) =>
      reversal.ticketIndexes.map((index) => describeTicket(index, reversal.status === 'void' ? 'refunded' : 'cancelled', reversal)),
    ),
    ...history.admissions.map((admission) => describeTicket(admission.ticketIndex, 'used', admission)),
  ];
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
