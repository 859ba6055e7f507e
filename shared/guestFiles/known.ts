// All that we know about other people's files: whole headers and whole values. What is not here is asked, so nothing needs to be added.

import { garble } from '../domain/garbled';

export type Shop = 'pretix' | 'Hi.Events' | 'alf.io' | 'Eventbrite';
/** What a status means for its row. */
export type Meaning = 'admits' | 'cancelled' | 'unpaid';

/** Splits words at their commas. Each also comes garbled, or a file that is not UTF-8 would hide a column of dates or a cancellation. */
function listWords(words: string): string[] {
  return [...new Set(words.split(/,\s*/).flatMap((word) => [word, garble(word)]))];
}

/** Returns a test for these words, which are separated by commas. It ignores case, and takes `_` and `-` for spaces. */
function oneOf(words: string): (text: string) => boolean {
  const known = new Set(listWords(words));
  return (text) => known.has(text.toLowerCase().replace(/[_-]/g, ' '));
}

const PRETIX_PRODUCT = 'product, produkt, produit, producto, prodotto';
/** pretix's codes are random, or signed. */
const PRETIX_CODE_PATTERN = /^(?=.*[g-z])[a-z2-9]{12,64}$|^={0,2}[A-Za-z0-9+/]{80,}={0,2}$/;

interface ShopHeaders {
  readonly shop: Shop;
  readonly isCode: (header: string, cells: readonly string[]) => boolean;
  /** If other tables have such a column too, the export must also have one of these headers, or none of those. */
  readonly needs?: (header: string) => boolean;
  readonly lacks?: (header: string) => boolean;
}

const SHOPS: readonly ShopHeaders[] = [
  { shop: 'pretix', isCode: oneOf('secret, ticket secret, geheimnis') },
  // In other languages, pretix is known by its column of variations.
  {
    shop: 'pretix',
    isCode: (_, cells) => cells.length > 0 && cells.every((cell) => PRETIX_CODE_PATTERN.test(cell)),
    needs: oneOf('variation, variante, variación, variazione, variant'),
  },
  // Its export of orders has public ids too, which are on no ticket.
  { shop: 'Hi.Events', isCode: oneOf('public id, öffentliche id, id public, id público'), lacks: oneOf('total gross') },
  { shop: 'alf.io', isCode: oneOf('id'), needs: oneOf('reservationid, originalprice, paidprice') },
  { shop: 'Eventbrite', isCode: oneOf('barcode #, barcode number, barcode no, barcode no., barcode nr, barcode nr.') },
];

/** Returns the shop whose export begins with this header and these rows, and the position of its column of codes. */
export function findShop([header, ...rows]: readonly { readonly cells: readonly string[] }[]): {
  readonly shop: Shop;
  readonly column: number;
} | null {
  const headers = header?.cells ?? [];
  for (const { shop, isCode, needs = () => true, lacks = () => false } of SHOPS) {
    if (!headers.some(needs) || headers.some(lacks)) continue;
    const columns = headers.flatMap((name, column) =>
      isCode(
        name,
        rows.flatMap(({ cells }) => cells[column] || []),
      )
        ? column
        : [],
    );
    if (columns.length === 1) return { shop, column: columns[0]! };
  }
  return null;
}

/** Eventbrite's export has no barcodes unless they are asked for. */
export function lacksBarcodes(headers: readonly string[]): boolean {
  return (
    headers.some(oneOf('attendee status, attendee #, attendee no.')) &&
    !headers.some((header) => /code\b/i.test(header) && !/zip|post|promo/i.test(header))
  );
}

/** In a shop's export, these columns say what was bought, and for which event. */
export const isProductHeader = oneOf(
  `${PRETIX_PRODUCT}, product id, product name, produkt id, produktname, ticket id, ticket name, ticket type, ticketart, tickettyp, category,
  event, event id, event name, event slug`,
);
/** In a shop's export, these columns have words, and say nothing about admission. */
export const isHarmlessHeader =
  oneOf(`name, first name, last name, attendee name, full name, vorname, nachname, variation, variante, variación,
  checked in, is checked in, automatically checked in, requires special attention, email address verified, e mail address verified,
  automatisch eingecheckt, erfordert besondere aufmerksamkeit`);
const isStartHeader = oneOf(
  `start date, event start date, date attending, startdatum, start datum, anfangsdatum, beginn, date de début, fecha de inicio,
  data di inizio`,
);
/** Only pretix means a series' date by these. Elsewhere they may be the date of the order. */
const isPretixDateHeader = oneOf('date, datum, termin, fecha, data');

/** Returns the header of the column that says which date of a series a code is for. */
export function findDateHeader(shop: Shop, headers: readonly string[]): string | undefined {
  return headers.find(isStartHeader) ?? (shop === 'pretix' ? headers.find(isPretixDateHeader) : undefined);
}

/** In a pass list, these columns say which game a row is for. */
export function isGameHeader(header: string): boolean {
  return /\b(?:games?|match|event|opponent|fixture|week|spiel|spieltag|gegner|veranstaltung|termin)\b|^(?:date|day|datum|tag|vs\.?)$/i.test(
    header,
  );
}

type Meanings = Partial<Record<Meaning, (value: string) => boolean>>;

const isYes = oneOf('yes, ja, oui, sí, sì, si, true');
const isNo = oneOf('no, nein, non, nee, false');
const CANCELLED = `cancelled, canceled, refunded, expired, deleted, transferred, not attending, released, invalid, invalidated, void,
  inactive, withdrawn, storniert, erstattet, abgelaufen, inaktiv, nimmt nicht teil, annulé, expiré, cancelado, caducado, expirado,
  annullato, scaduto, geannuleerd, verlopen`;
const UNPAID = `pending, unpaid, not paid, awaiting payment, to be paid, ausstehend, unbezahlt, en attente, pendiente, in attesa,
  in sospeso, openstaand, in afwachting`;
const STATUSES = {
  admits: oneOf(`paid, valid, active, attending, checked in, acquired, approved, confirmed, enrolled, bezahlt, gültig, aktiv, nimmt teil,
    eingecheckt, payé, pagado, pagato, betaald`),
  cancelled: oneOf(CANCELLED),
  unpaid: oneOf(UNPAID),
} satisfies Meanings;

/** A value means something only under its header: "approved" admits as a status, but not as the status of a refund. */
const STATUS_COLUMNS: readonly (readonly [isHeader: (header: string) => boolean, meanings: Meanings])[] = [
  [
    oneOf(`status, attendee status, ticket status, order status, payment status, approval status, enrollment status, teilnehmerstatus,
      ticketstatus, bestellstatus, statut, estado, stato`),
    STATUSES,
  ],
  [oneOf('paid, bezahlt, payé, pagado, pagato, betaald'), { admits: isYes, unpaid: isNo }],
  [oneOf('blocked, gesperrt, blockiert'), { admits: (value) => value === '' || isNo(value), cancelled: isYes }],
];

/** Returns a function that gives the meaning of a value under this header, or null if the header is not that of a status. */
export function findStatusReader(header: string): ((value: string) => Meaning | undefined) | null {
  const [, meanings] = STATUS_COLUMNS.find(([isHeader]) => isHeader(header)) ?? [];
  return meanings === undefined ? null : (value) => (Object.keys(meanings) as Meaning[]).find((meaning) => meanings[meaning]!(value));
}

/** This, `isFlag` and `findBadWord` only ever lead to a question. */
export function mayBeStatusHeader(header: string): boolean {
  return /status|cancel|refund|void|storn/i.test(header);
}

/** This only decides where a column is shown. It is asked about either way. */
export function isPersonalHeader(header: string): boolean {
  return /^name$|(?:first|middle|last|given|family|preferred|full|nick|sur|vor|nach)[ _-]?name|initial|mail$|phone|telefon/i.test(header);
}

/** Reports whether a column has a sign of a status that is too weak to ask about each of its values. */
export function hintsAtStatus(header: string, values: readonly string[]): boolean {
  return (
    /\?$|stat|standing|eligib|enrol|regist|activ|aktiv|valid|gültig|paid|zahl|hold|block|sperr|suspend|drop|withdr|expir/i.test(header) ||
    values.some((value) => isYes(value) || isNo(value) || STATUSES.admits(value)) ||
    values.every((value) => /^[yjn01x]?$/i.test(value))
  );
}

/** Reports whether a column says yes for some rows, and no or nothing for the others, as one of blocked tickets would. */
export function isFlag(values: readonly string[]): boolean {
  return values.some(isYes) && values.every((value) => value === '' || isYes(value) || isNo(value));
}

const BAD_WORD = new RegExp(
  `(?<!\\p{L})(?:${listWords(`${CANCELLED}, ${UNPAID}, chargeback, declined, abgesagt`).join('|').replaceAll(' ', '[ _-]')})(?!\\p{L})`,
  'iu',
);

/** Returns the words in a cell that say that a ticket is not good, as in "Refunded on 3 May", or undefined if there are none. */
export function findBadWord(cell: string): string | undefined {
  return BAD_WORD.exec(cell)?.[0];
}
