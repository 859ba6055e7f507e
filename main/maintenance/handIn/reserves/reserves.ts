/** Finds the reserves that a handed-in log has, and this log lacks. Their kiosks may have sold tickets that no disk at hand knows of. */

import type { KioskId } from '../../../../shared/ballot';
import { groupBy } from '../../../../shared/domain/groupBy';
import { type LocalizedMessage, localized } from '../../../../shared/i18n/messages';
import { formatTicketRanges } from '../../../../shared/i18n/ticketText';
import {
  deriveReserveId,
  formatSaleId,
  listEventNumbers,
  parseSaleSlot,
  type ShopReader,
  toSoldItems,
  toTicketSaleId,
} from '../../../core/tickets';
import { visitAll } from '../../../lib/visitAll';
import { isOnSale, nameTickets } from '../differences';
import type { HandedInLog, HandedInReserve } from '../handIn';

/** It bounds the work for a forged log. A site has far fewer pairs of a reserve and an event. */
const RESERVES_MAX = 5_000;

/** Numbers of such a reserve that have fared alike in this log. */
export interface MissingReserve extends HandedInReserve {
  readonly state: 'on sale' | 'sold again' | 'not on sale';
  /** The reserve of this log whose write-off would free them, and the last number to enter so that it does not. */
  readonly writeOff?: { readonly reserve: string; readonly upTo: number; readonly downward: boolean };
}

/** Leaves out the numbers whose sales have been entered. A reserve that only may have been lent counts too. */
export async function findMissingReserves(shop: ShopReader, log: HandedInLog | null): Promise<MissingReserve[]> {
  const reserves: HandedInReserve[] = [];
  await visitAll([...(log?.reserves ?? []), ...(log?.uncertain?.reserves ?? [])], (reserve) => {
    const numbers = reserves.length < RESERVES_MAX ? listUnknownNumbers(shop, reserve) : [];
    if (numbers.length > 0) reserves.push({ ...reserve, numbers });
  });
  const sales = await findSales(shop, reserves);
  return reserves.flatMap((reserve) => {
    const { id, event } = reserve;
    const traced = reserve.numbers.flatMap((number) => {
      const all = sales.get(`${event} ${number}`)!;
      const isEntered = all.some(({ sale, isValid }) => deriveReserveId(sale) === id || (isValid && shop.logTags.isOfOtherLog(sale)));
      if (isEntered) return [];
      return { number, ...(all.some(({ isValid }) => isValid) ? { state: 'sold again' as const } : traceUnsold(shop, event, number)) };
    });
    return groupBy(traced, ({ state, writeOff }) => `${state} ${writeOff?.reserve}`).map((group) => {
      const { number: _, ...fate } = group[0]!.writeOff?.downward ? group[0]! : group.at(-1)!;
      return { ...reserve, numbers: group.map(({ number }) => number), ...fate };
    });
  });
}

/**
 * Returns a line for each, below one that says what they mean.
 * @param areWithheld whether entering the hand-in withholds them. If not, only a manager's care at a write-off protects them
 */
export function describeMissingReserves(reserves: readonly MissingReserve[], areWithheld = false): LocalizedMessage[] {
  const notes = reserves.map(({ id, kiosk, event, numbers, state, writeOff }) => {
    const values = [id, kiosk, event, formatTicketRanges(numbers)] as const;
    if (areWithheld && state !== 'sold again') return localized('lost_reserve_withheld', ...values);
    return writeOff === undefined
      ? localized('lost_reserve', ...values, state)
      : localized('lost_reserve_to_keep', ...values, writeOff.reserve, writeOff.upTo, writeOff.downward ? 'lowest' : 'highest');
  });
  return notes.length === 0 ? [] : [localized(areWithheld ? 'lost_reserves_withheld' : 'lost_reserves'), ...notes];
}

/** Reports whether writing off one of this kiosk's reserves would free a number that another kiosk may have sold. */
export function wouldFreeMissing({ reserves }: ShopReader, kiosk: KioskId, missing: readonly MissingReserve[]): boolean {
  return missing.some(({ kiosk: holder, writeOff }) => holder !== kiosk && reserves.get(writeOff?.reserve ?? '')?.kiosk === kiosk);
}

function listUnknownNumbers({ reserves, logTags }: ShopReader, { id, kiosk, event, numbers }: HandedInReserve): number[] {
  const own = reserves.get(id);
  // A recovery may drop or lack earlier commands, so the same `lend` can have lent other numbers here.
  if (own?.kiosk === kiosk) return own.state === 'written_off' ? [] : numbers.filter((n) => !listEventNumbers(own, event).includes(n));
  const isSettled = !logTags.isOfOtherLog(id) && parseSaleSlot(id) <= parseSaleSlot(reserves.findNewestId(kiosk) ?? '0');
  return isSettled ? [] : numbers;
}

/** Returns this log's sales of each of these numbers, with the ids that are on their tickets. */
async function findSales({ sales }: ShopReader, reserves: readonly HandedInReserve[]) {
  const found = new Map<string, { sale: string; isValid: boolean }[]>();
  await visitAll(reserves, ({ event, numbers }) => {
    for (const number of numbers) found.set(`${event} ${number}`, []);
  });
  await visitAll(Array(found.size === 0 ? 0 : sales.count).keys(), (row) => {
    const sale = sales.read(row);
    for (const [index, name] of nameTickets({ items: toSoldItems(sale) }).entries())
      found.get(name)?.push({ sale: toTicketSaleId(formatSaleId(sale), sale.secret), isValid: !sale.returned[index] });
  });
  return found;
}

function traceUnsold(shop: ShopReader, event: string, number: number): Pick<MissingReserve, 'state' | 'writeOff'> {
  if (isOnSale(shop, event, number)) return { state: 'on sale' };
  const state = 'not on sale';
  if (shop.inventory.get(event)?.withheld.has(number)) return { state };
  // A lent number that a recovery's reserve reaches passes to that one, whatever its own write-off says.
  const frozen = shop.reserves.findFrozen(event, number);
  if (frozen !== undefined) {
    const { first, downward } = frozen.items.find((item) => item.event === event)!;
    return { state, writeOff: { reserve: frozen.id, upTo: Math.max(number, first), downward } };
  }
  const lent = shop.reserves.findByTicket(event, number);
  return lent === undefined || lent.state === 'stolen'
    ? { state }
    : { state, writeOff: { reserve: lent.id, upTo: number, downward: false } };
}
