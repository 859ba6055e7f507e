import { centsPerUnit, currencyFormatOptions } from '../../shared/domain/money';
import type { Catalogue } from '../../shared/i18n/catalogue';
import { getDateFormat, getNumberFormat } from '../../shared/i18n/formatters';

export type PrintTexts = Catalogue['paper'];

/** Like `formatAmount`, but a price of zero is shown as "Free". */
export function formatPrice(cents: number, currency: string, texts: PrintTexts): string {
  return cents === 0 ? texts.free : formatAmount(cents, currency, texts);
}

export function formatAmount(cents: number, currency: string, { locale }: PrintTexts): string {
  return getNumberFormat(locale, currencyFormatOptions(currency)).format(cents / centsPerUnit(currency));
}

export function formatDate(at: string | number, timeZone: string, { locale }: PrintTexts): string {
  return getDateFormat(locale, { timeZone, weekday: 'short', day: 'numeric', month: 'short', year: 'numeric' }).format(new Date(at));
}

export function formatTime(at: string | number, timeZone: string, { locale }: PrintTexts): string {
  return getDateFormat(locale, { timeZone, hour: 'numeric', minute: '2-digit' }).format(new Date(at));
}
