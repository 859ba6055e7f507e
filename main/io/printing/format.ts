import { OPERATOR } from '../../../shared/domain/clerks/clerks';
import type { VenueSettings } from '../../../shared/domain/site/site';
import { CATALOGUES } from '../../../shared/i18n';
import type { Catalogue } from '../../../shared/i18n/catalogue';
import { formatDateTime, formatMoney, type Moment } from '../../../shared/i18n/formatters';
import type { Language } from '../../../shared/i18n/languages';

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

export function formatKiosk(kiosk: number, { language }: PrintContext): string {
  return `${CATALOGUES[language].paper.kiosk} ${kiosk}`;
}

/** Formats a kiosk and its clerk, as in "Kiosk 2 · Ann". The command-line operator is left out, because it is not a person. */
export function formatSeller({ kiosk, clerk }: { readonly kiosk: number; readonly clerk: string }, context: PrintContext): string {
  const kioskName = formatKiosk(kiosk, context);
  return clerk === OPERATOR ? kioskName : `${kioskName} · ${findClerkName(clerk, context)}`;
}

/** Like `formatMoney`, but a price of zero is shown as "Free". */
export function formatPrice(cents: number, { site, language }: PrintContext): string {
  return cents === 0 ? CATALOGUES[language].paper.free : formatMoney(cents, site);
}

export function formatDate(at: Moment, { site, language }: PrintContext): string {
  return formatDateTime(at, 'date', site, language);
}

export function formatTime(at: Moment, { site, language }: PrintContext): string {
  return formatDateTime(at, 'time', site, language);
}

export function formatDateAndTime(at: Moment, context: PrintContext): string {
  return `${formatDate(at, context)}, ${formatTime(at, context)}`;
}
