import type { PrintLanguage } from '../../shared/api/printing';
import { centsPerUnit, moneyFormat } from '../../shared/domain/money';

/** The fixed texts on tickets and receipts. */
export interface PrintTexts {
  readonly locale: string;
  readonly admit: string;
  readonly copy: (n: number) => string;
  readonly void: string;
  readonly free: string;
  readonly ticket: string;
  readonly date: string;
  readonly time: string;
  readonly category: string;
  readonly price: string;
  readonly sale: string;
  readonly kiosk: string;
  readonly clerk: string;
  readonly valid: string;
  readonly open: string;
  readonly receipt: string;
  readonly total: string;
  readonly tickets: (numbers: string, n: number) => string;
  readonly noTaxInvoice: string;
  readonly page: (n: number, of: number) => string;
  readonly paid: Readonly<Record<'cash' | 'card' | 'free', string>>;
  readonly change: string;
  readonly rounding: string;
}

export const PRINT_TEXTS: Readonly<Record<PrintLanguage, PrintTexts>> = {
  en: {
    locale: 'en-US',
    admit: 'Admit one',
    copy: (n) => `Copy ${n}`,
    void: 'Void',
    free: 'Free',
    ticket: 'Ticket no.',
    date: 'Date',
    time: 'Starts',
    category: 'Category',
    price: 'Price',
    sale: 'Sale',
    kiosk: 'Kiosk',
    clerk: 'Clerk',
    valid: 'Valid for a single admission. The code is signed.',
    open: 'Any day',
    receipt: 'Receipt',
    total: 'Total',
    tickets: (numbers, n) => (n === 1 ? `Ticket ${numbers}` : `Tickets ${numbers}`),
    noTaxInvoice: 'This is not a tax invoice.',
    page: (n, of) => `Page ${n} of ${of}`,
    paid: { cash: 'Cash', card: 'Card', free: 'Nothing to pay' },
    change: 'Change',
    rounding: 'Rounding',
  },
  de: {
    locale: 'de-DE',
    admit: 'Eine Person',
    copy: (n) => `Kopie ${n}`,
    void: 'Ungültig',
    free: 'Gratis',
    ticket: 'Ticket-Nr.',
    date: 'Datum',
    time: 'Beginn',
    category: 'Kategorie',
    price: 'Preis',
    sale: 'Verkauf',
    kiosk: 'Kiosk',
    clerk: 'Bedient von',
    valid: 'Gilt einmal für eine Person. Der Code ist signiert.',
    open: 'Ohne Termin',
    receipt: 'Beleg',
    total: 'Summe',
    tickets: (numbers, n) => (n === 1 ? `Ticket ${numbers}` : `Tickets ${numbers}`),
    noTaxInvoice: 'Dies ist keine Rechnung im Sinne des Steuerrechts.',
    page: (n, of) => `Seite ${n} von ${of}`,
    paid: { cash: 'Bar', card: 'Karte', free: 'Nichts zu zahlen' },
    change: 'Rückgeld',
    rounding: 'Rundung',
  },
};

/** Cents in the site's currency. Free tickets say so. */
export function money(cents: number, currency: string, words: PrintTexts): string {
  return cents === 0 ? words.free : amount(cents, currency, words);
}

export function amount(cents: number, currency: string, { locale }: PrintTexts): string {
  return new Intl.NumberFormat(locale, moneyFormat(currency)).format(cents / centsPerUnit(currency));
}

export function formatDate(at: string | number, timeZone: string, { locale }: PrintTexts): string {
  return new Intl.DateTimeFormat(locale, { timeZone, weekday: 'short', day: 'numeric', month: 'short', year: 'numeric' }).format(
    new Date(at),
  );
}

export function formatTime(at: string | number, timeZone: string, { locale }: PrintTexts): string {
  return new Intl.DateTimeFormat(locale, { timeZone, hour: 'numeric', minute: '2-digit' }).format(new Date(at));
}
