// The part of `errors.ts` about the limits of a site and of a request.

import type { Catalogue } from '../catalogue';

/** The words for the fields of a request that a window can fill beyond their limits. */
const FIELDS: Readonly<Record<string, string>> = {
  capacity: 'Kapazität',
  code: 'Code',
  for: 'Name',
  guest: 'Name des Gastes',
  items: 'Preise und Pakete',
  keep: 'Reserve',
  line: 'Zeile',
  name: 'Name',
  packages: 'Pakete',
  pin: 'PIN',
  place: 'Name des Standorts',
  ticketLine: 'Zeile auf Tickets',
  price: 'Preis in Cent',
  quota: 'Kontingent',
  reason: 'Grund',
  text: 'Text',
  ticketIndexes: 'Tickets',
  tickets: 'Tickets',
};

export const limitErrors = {
  limit_events: (max) =>
    `höchstens ${max} Veranstaltungen sind wählbar; vergangene weglassen oder den Rest in eine weitere Liste oder ein weiteres Paket nehmen`,
  limit_prices: (max) => `eine Veranstaltung hat höchstens ${max} Preise im Verkauf; einige entfernen`,
  limit_tickets: (max) => `ein Verkauf, eine Reservierung oder ein Paket hat höchstens ${max} Tickets; auf mehrere verteilen`,
  limit_entries: (field, max) => `höchstens ${max} ${FIELDS[field] ?? field} sind auf einmal möglich; einige weglassen`,
  limit_length: (field, max) => `„${FIELDS[field] ?? field}“ ist länger als ${max} Zeichen; bitte kürzen`,
  limit_number: (field, max) => `„${FIELDS[field] ?? field}“ darf höchstens ${max} sein; eine kleinere Zahl eingeben`,
  command_too_large: () => 'das ist mehr, als der Standort auf einmal beschließen kann; in kleineren Teilen wiederholen',
  holds_full: (name, max) => `für ${name} gibt es schon ${max} Reservierungen; eine davon freigeben`,
  site_full: (members) => `dieser Standort hat schon ${members} Kioske, mehr sind nicht möglich; zuerst einen außer Betrieb nehmen`,
  clerks_full: (max) => `die Höchstzahl von ${max} Mitarbeitern ist erreicht; einen vorhandenen Zugang neu vergeben`,
  events_full: (max) => `die Höchstzahl von ${max} Veranstaltungen ist erreicht; für weitere einen neuen Standort einrichten`,
  packages_full: (max) => `die Höchstzahl von ${max} Paketen ist erreicht; zuerst eines zurückziehen`,
  package_too_large: (n, max) =>
    `dieses Paket hat ${n} Tickets, ein Verkauf aber höchstens ${max}; weniger Tickets oder Veranstaltungen wählen`,
  packages_too_many: (max) => `ein Verkauf hat höchstens ${max} Tickets; die Pakete auf mehrere Verkäufe verteilen`,
  categories_full: (event, max) => `für ${event} ist die Höchstzahl von ${max} Preisen erreicht; einen vorhandenen verwenden`,
  lists_full: (max) =>
    `ein Standort hat höchstens ${max} Gästelisten, gelöschte mitgezählt; die Datei in eine bestehende Liste importieren`,
  card_rules_full: (list) => `${list} kennt zu viele Arten von Karten; sie vergessen lassen und nur die gebräuchlichen neu anlernen`,
} satisfies Partial<Catalogue['errors']>;
