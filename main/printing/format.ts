import { OPERATOR } from '../../shared/domain/clerks';
import { formatMoney } from '../../shared/domain/money';
import type { VenueSettings } from '../../shared/domain/site';
import { CATALOGUES } from '../../shared/i18n';
import type { Catalogue } from '../../shared/i18n/catalogue';
import { getDateFormat } from '../../shared/i18n/formatters';
import type { Language } from '../../shared/i18n/languages';

export type PrintTexts = Catalogue['paper'];

/** The site, clerks and language that are needed to lay out any ticket, receipt or report. */
export interface PrintContext {
  readonly site: VenueSettings & { readonly id: string };
  /** All clerks of the site, including former ones. */
  readonly clerks: readonly { readonly id: string; readonly name: string }[];
  readonly language: Language;
}

export function findClerkName(id: string, { clerks }: PrintContext): string {
  return clerks.find((clerk) => clerk.id === id)?.name ?? id;
}

/** Formats a kiosk and its clerk, as in "Kiosk 2 · Ann". The command-line operator is left out, because it is not a person. */
export function formatSeller({ kiosk, clerk }: { readonly kiosk: number; readonly clerk: string }, context: PrintContext): string {
  const kioskName = `${CATALOGUES[context.language].paper.kiosk} ${kiosk}`;
  return clerk === OPERATOR ? kioskName : `${kioskName} · ${findClerkName(clerk, context)}`;
}

/** Like `formatAmount`, but a price of zero is shown as "Free". */
export function formatPrice(cents: number, currency: string, texts: PrintTexts): string {
  return cents === 0 ? texts.free : formatAmount(cents, currency, texts);
}

export function formatAmount(cents: number, currency: string, { locale }: PrintTexts): string {
  return formatMoney(cents, currency, locale);
}

export function formatDate(at: string | number, timeZone: string, { locale }: PrintTexts): string {
  return getDateFormat(locale, { timeZone, weekday: 'short', day: 'numeric', month: 'short', year: 'numeric' }).format(new Date(at));
}

export function formatTime(at: string | number, timeZone: string, { locale }: PrintTexts): string {
  return getDateFormat(locale, { timeZone, hour: 'numeric', minute: '2-digit' }).format(new Date(at));
}

export function formatDateAndTime(at: string | number, timeZone: string, texts: PrintTexts): string {
  return `${formatDate(at, timeZone, texts)}, ${formatTime(at, timeZone, texts)}`;
}
