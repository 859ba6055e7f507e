/** What the text of a search is compared with in a sale, and which rows need not be decoded for it. */
import type { SaleView } from '../../../shared/api/service';
import { MINUTE_MS } from '../../../shared/constants';
import { isReferencedKind } from '../../../shared/domain/money/bankChecks';
import { PAYMENT_KINDS } from '../../../shared/domain/money/money';
import type { SaleExtras } from '../../../shared/domain/sales/saleExtras';
import { prepareSearch, type SearchWord, type Spellings, spellRow } from '../../../shared/domain/sales/search';
import { CATALOGUES } from '../../../shared/i18n';
import { formatDateTime, formatMoney, listCalendarWords } from '../../../shared/i18n/formatters';
import { formatId, formatTicketRanges } from '../../../shared/i18n/ticketText';
import type { ShopReader } from '../../core/tickets';
import type { SaleClue, SaleCriteria } from '../../core/tickets/sales/saleRow';

export const TICKET_NUMBER_PATTERN = /^\d{1,7}$/;
/** Every time zone begins its days at a multiple of this. */
const QUARTER_HOUR_MS = 15 * MINUTE_MS;

/** The kiosk does not know the language of the screen, so the words of each count. */
const LANGUAGES = Object.values(CATALOGUES);

export type ShownSale = Pick<SaleView, 'sale' | 'at' | 'total' | 'status' | 'payment' | 'comp' | 'heldFor' | 'pickUp' | 'packages'> & {
  readonly items: readonly Pick<SaleView['items'][number], 'event' | 'eventName' | 'categoryName' | 'tickets'>[];
};

export interface SaleText {
  readonly criteria: Pick<SaleCriteria, 'ticket' | 'clues'>;
  matches(sale: ShownSale): boolean;
}

function listCustomers({ pickUp, heldFor, comp }: SaleExtras) {
  return [pickUp, heldFor, comp?.guest, comp?.host];
}

function listNames(sale: ShownSale) {
  return [...listCustomers(sale), sale.payment.reference];
}

function listNumbers({ sale, items }: ShownSale) {
  const tickets = items.flatMap((item) => item.tickets);
  return [formatId(sale), formatTicketRanges(tickets), tickets.join(' ')];
}

/** Searches for a ticket's number alone. It finds nothing if the text is none. */
export function searchTicket(text: string, event: string | undefined): SaleText {
  const ticket = TICKET_NUMBER_PATTERN.test(text) ? Number(text) : 0;
  return {
    criteria: { ticket },
    matches: ({ items }) => items.some((item) => (event ?? item.event) === item.event && item.tickets.includes(ticket)),
  };
}

/**
 * Searches what tells a sale from the others: its names, its check or payer, and its numbers.
 * @param event the event to which the search is limited, if any
 */
export function searchOwnText(text: string, event: string | undefined): SaleText {
  const { words, matches } = prepareSearch(text);
  const numberClue = {
    ticket: Number.parseInt(text, 10) || 0,
    isInExtras: (extras: SaleExtras) => listCustomers(extras).some((name = '') => /\d/.test(name)),
  };
  if (TICKET_NUMBER_PATTERN.test(text)) {
    const hasTicket = searchTicket(text, event).matches;
    // Only a whole number counts, or ticket 2 would be lost among the checks.
    return { criteria: { clues: [numberClue] }, matches: (sale) => hasTicket(sale) || matches(spellRow({ texts: listNames(sale) })) };
  }
  const nameWords = words.filter(({ isNumber }) => !isNumber);
  const isInExtras = (extras: SaleExtras) => {
    const row = spellRow({ names: listCustomers(extras) });
    return nameWords.every((word) => word.isIn(row));
  };
  return {
    criteria: { clues: [nameWords.length === 0 ? numberClue : { isInExtras }] },
    matches: (sale) => matches(spellRow({ names: listNames(sale), texts: nameWords.length < words.length ? listNumbers(sale) : [] })),
  };
}

/**
 * Also searches what a sale has in common with many: its events, prices, packages, total, payment, status and time. Returns null if no
 * word can be among those, so that a search for an unknown name reads the rows only once.
 */
export function searchWholeText(text: string, shop: ShopReader): SaleText | null {
  const site = shop.venueSettings;
  if (site === null) return null;
  const { words } = prepareSearch(text, site);
  const spellShared = memoize((key: string) => spellRow({ texts: [key] }));
  const spellTime = memoize((at: number) =>
    spellRow({ texts: LANGUAGES.map(({ languageCode }) => formatDateTime(at, 'dayAndTime', site, languageCode)) }),
  );
  const spellStep = (at: number, stepMs: number) => spellTime(at - (at % stepMs));

  const findPlaces = ({ typed, isNumber, cents, isIn }: SearchWord): Omit<SaleClue, 'isInExtras'> => {
    if (cents !== undefined) return { total: cents };
    if (isNumber) return typed.includes(':') ? { isInTime: (at) => isIn(spellStep(at, MINUTE_MS)) } : {};
    const isAmong = (texts: readonly string[]) => texts.some((other) => isIn(spellShared(other)));
    // A price that is renamed keeps its id, and its old sales keep the old name.
    const events = shop.inventory.pools.flatMap(({ spec }, index) =>
      isAmong([spec.name, ...spec.categories.flatMap(({ id, name }) => [id, name])]) ? index : [],
    );
    const payments = PAYMENT_KINDS.filter((kind) => isAmong(namePayment(kind)));
    const statuses = (['void', 'cancelled'] as const).filter((status) => isAmong(nameStatus(status)));
    return {
      ...(events.length > 0 && { events: new Set(events) }),
      ...(payments.length > 0 && { payments }),
      ...(statuses.length > 0 && { statuses }),
      ...(isAmong([listCalendarWords(site.region).join(' '), 'am pm']) && { isInTime: (at) => isIn(spellStep(at, QUARTER_HOUR_MS)) }),
    };
  };
  const places = words.map(findPlaces);
  const isPackage = ({ isNumber, isIn }: SearchWord) =>
    !isNumber && [...shop.packages.values()].some(({ name }) => isIn(spellShared(name)));
  if (places.every((place) => Object.keys(place).length === 0) && !words.some(isPackage)) return null;
  const listPackages = ({ packages = [] }: SaleExtras) => packages.map(({ name }) => name);
  const clues = words.flatMap((word, index): SaleClue | [] => {
    // Any other number may be a ticket's, a day or a count.
    if (word.isNumber && Object.keys(places[index]!).length === 0) return [];
    return { ...places[index], isInExtras: (extras) => word.isIn(spellRow({ names: listCustomers(extras), texts: listPackages(extras) })) };
  });
  const hasTime = places.some(({ isInTime }) => isInTime !== undefined);
  return {
    criteria: { clues },
    matches(sale) {
      const { items, total, payment, status, at } = sale;
      const lines = items.flatMap(({ eventName, tickets, categoryName }) => [eventName, `${tickets.length} ${categoryName}`]);
      const shared = [...lines, ...listPackages(sale), formatMoney(total, site), ...namePayment(payment.kind), ...nameStatus(status)];
      const parts = [
        ...shared.map(spellShared),
        ...(hasTime ? [spellStep(at, MINUTE_MS)] : []),
        spellRow({ names: listNames(sale), texts: listNumbers(sale) }),
      ];
      return words.every((word) => parts.some(word.isIn));
    },
  };
}

function memoize<Key>(spell: (key: Key) => Spellings): (key: Key) => Spellings {
  const known = new Map<Key, Spellings>();
  return (key) => known.get(key) ?? known.set(key, spell(key)).get(key)!;
}

function namePayment(kind: ShownSale['payment']['kind']): string[] {
  return LANGUAGES.map(({ payment, checks }) => `${payment.kinds[kind]} ${isReferencedKind(kind) ? checks.named[kind]('') : ''}`);
}

function nameStatus(status: ShownSale['status']): string[] {
  return status === 'live' ? [] : LANGUAGES.map(({ sales }) => sales.statuses[status]);
}
