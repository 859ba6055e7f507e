// The part of `errors.ts` about checks and invoices.

import type { Catalogue } from '../catalogue';

const KINDS: Readonly<Record<string, string>> = { cash: 'Bar', card: 'Karte', check: 'Scheck', invoice: 'Rechnung', free: 'Gratis' };

/** Names a kind of payment that is an argument of a message. */
export function nameKind(kind: string): string {
  return Object.hasOwn(KINDS, kind) ? KINDS[kind]! : kind;
}

export const checkErrors = {
  check_needs_network: () =>
    'dieser Kiosk ist getrennt, und Schecks und Rechnungen brauchen das Netzwerk; bar oder mit Karte kassieren oder warten',
  invoice_needs_manager: () => 'eine Rechnung braucht eine Genehmigung; von der Leitung per PIN genehmigen lassen',
  too_many_checks: (max) => `eine Schicht nimmt höchstens ${max} Schecks; sie abschließen und eine neue öffnen`,
  checks_not_ticked: (references) =>
    `in der Kasse sollten diese Schecks sein: ${references}; die vorhandenen mit --checks nennen oder --checks none angeben`,
  check_too_seldom: (reference, sales) =>
    `der Scheck ${reference} ist für mehrere Verkäufe gebucht; statt seiner Nummer jeden Verkauf nennen, den er bezahlt: ${sales}`,
  unknown_check: (name, shift) => `Schicht ${shift} hat den Scheck ${name} nicht oder nicht so oft; in ihrem Bericht nachsehen`,
} satisfies Partial<Catalogue['errors']>;
