import { centsPerUnit, moneyFormat } from '../../shared/domain/money';
import type { Catalogue } from '../../shared/i18n/catalogue';

/** The fixed texts on tickets and receipts. */
export type PrintTexts = Catalogue['paper'];

/** Cents in the site's currency. Free tickets say so. */
export function money(cents: number, currency: string, texts: PrintTexts): string {
  return cents === 0 ? texts.free : amount(cents, currency, texts);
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
