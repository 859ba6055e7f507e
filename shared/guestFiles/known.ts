// All that we know about other people's files: whole headers and whole values. What is not here is asked, so nothing needs to be added.

export type Shop = 'pretix' | 'Hi.Events' | 'alf.io' | 'Eventbrite';
/** What a status means for its row. */
export type Meaning = 'admits' | 'cancelled' | 'unpaid';

/** Returns a test for these words, which are separated by commas. It ignores case, and takes `_` and `-` for spaces. */
function oneOf(words: string): (text: string) => boolean {
  const known = new Set(words.split(/,\s*/));
  return (text) => known.has(text.toLowerCase().replace(/[_-]/g, ' '));
}

const PRETIX_PRODUCT = 'product, produkt, produit, producto, prodotto';
const isPretixVariation = oneOf('variation, variante, variación, variazione, variant');

interface ShopHeaders {
  readonly shop: Shop;
  readonly isCode: (header: string) => boolean;
  /** Set if other tables have that header too. The export must then also have one of these. */
  readonly isTypical?: (header: string) => boolean;
}

const SHOPS: readonly ShopHeaders[] = [
  { shop: 'pretix', isCode: oneOf('secret, ticket secret, geheimnis, ticket geheimnis, ticketgeheimnis') },
  {
    shop: 'pretix',
    isCode: oneOf('ticket code, secret du billet, secreto, secreto de la entrada, código, segreto, geheim, ticketgeheim'),
    isTypical: isPretixVariation,
  },
  { shop: 'Hi.Events', isCode: oneOf('public id, öffentliche id, id public, id público, id pubblico, openbare id') },
  { shop: 'alf.io', isCode: oneOf('id'), isTypical: oneOf('reservationid, originalprice, paidprice') },
  { shop: 'Eventbrite', isCode: oneOf('barcode #, barcode number, barcode no, barcode no., barcode nr, barcode nr.') },
];

/** Returns the shop whose export has these headers, and the position of its column of codes. */
export function findShop(headers: readonly string[]): { readonly shop: Shop; readonly column: number } | null {
  const found = SHOPS.find(({ isCode, isTypical }) => headers.some(isCode) && (isTypical === undefined || headers.some(isTypical)));
  return found === undefined ? null : { shop: found.shop, column: headers.findIndex(found.isCode) };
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

type Meanings = Partial<Record<Meaning, (value: string) => boolean>>;

const isYes = oneOf('yes, ja, oui, sí, sì, si, true');
const isNo = oneOf('no, nein, non, nee, false');
const STATUSES = {
  admits: oneOf(`paid, valid, active, attending, checked in, acquired, approved, confirmed, enrolled, bezahlt, gültig, aktiv, nimmt teil,
    eingecheckt, payé, pagado, pagato, betaald`),
  cancelled: oneOf(`cancelled, canceled, refunded, expired, deleted, transferred, not attending, released, invalid, invalidated, void,
    inactive, withdrawn, storniert, erstattet, abgelaufen, inaktiv, nimmt nicht teil, annulé, expiré, cancelado, caducado, expirado,
    annullato, scaduto, geannuleerd, verlopen`),
  unpaid: oneOf(`pending, unpaid, not paid, awaiting payment, to be paid, ausstehend, unbezahlt, en attente, pendiente, in attesa,
    in sospeso, openstaand, in afwachting`),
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

/** This and `isBadStatus` only ever lead to a question. */
export function mayBeStatusHeader(header: string): boolean {
  return /status|cancel|refund|void|storn/i.test(header);
}

export function isBadStatus(value: string): boolean {
  return STATUSES.cancelled(value) || STATUSES.unpaid(value);
}
