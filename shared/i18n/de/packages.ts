import { MAX_TICKETS_PER_BUY } from '../../constants';
import type { Catalogue } from '../catalogue';
import { formatTicketCount } from './plurals';

export const packages: Catalogue['packages'] = {
  title: 'Pakete',
  create: 'Neues Paket',
  none: 'Keine Pakete',
  noneHint: 'Ein Paket ist ein Preis für mehrere Tickets, etwa eine Familienkarte oder eine Dauerkarte.',
  nameHint: 'Familienkarte, Dauerkarte …',
  price: (currency) => `Gesamtpreis in ${currency}`,
  scope: 'Gilt für',
  scopes: { any: 'Eine beliebige Veranstaltung', chosen: 'Alle ausgewählten' },
  scopeHints: {
    any: 'Es wird wie eine Familienkarte bei jeder Veranstaltung angeboten, die diese Preise hat.',
    chosen: 'Wie eine Dauerkarte. Wer spät kauft, erhält die restlichen Termine zum vollen Preis.',
  },
  tickets: { any: 'Enthaltene Tickets', chosen: 'Tickets je Veranstaltung' },
  count: (price) => `Anzahl der Tickets: ${price}`,
  summary: (n, singly) => `${formatTicketCount(n)}, einzeln ${singly}`,
  inputErrors: {
    name: 'Geben Sie dem Paket einen Namen.',
    events: 'Wählen Sie die Veranstaltungen aus.',
    tickets: 'Geben Sie in ganzen Zahlen an, wie viele Tickets es enthält.',
  },
  tooLarge: (n) =>
    `Dieses Paket hat ${n} Tickets, ein Verkauf aber höchstens ${MAX_TICKETS_PER_BUY}. Wählen Sie weniger Tickets oder Veranstaltungen.`,
  withdraw: 'Zurückziehen',
  withdrawLabel: (name) => `${name} zurückziehen`,
  withdrawTitle: (name) => `${name} zurückziehen?`,
  withdrawText: 'Kein Kiosk verkauft das Paket mehr. Verkaufte Tickets bleiben gültig, und die Berichte behalten seine Zahlen.',
  withdrawn: (name) => `${name} ist zurückgezogen.`,
  forAnyEvent: 'für eine beliebige Veranstaltung',
  forEvents: (n) => (n === 1 ? 'für 1 Veranstaltung' : `für jede von ${n} Veranstaltungen`),
  severalEvents: 'Mehrere Veranstaltungen',
  late: (left, all) => `Nur noch ${left} von ${all} Terminen, zum vollen Preis`,
  notOffered: 'Bei keiner Veranstaltung im Verkauf',
  stopped: (names) => `So lange lassen sich auch diese Pakete nicht verkaufen: ${names}.`,
  losesPrice: (name, price) => `Ohne den Preis ${price} lässt sich das Paket ${name} für diese Veranstaltung nicht verkaufen.`,
  changesPrice: (name, before, after) => `Das Paket ${name} enthält hier dann ${after} statt ${before}.`,
  moreChanges: (n) => `Weitere Änderungen an Paketen: ${n}.`,
  obstacles: {
    sold_out: (event) => `Zu wenige Tickets übrig: ${event}`,
    closed: (event) => `Nicht im Verkauf: ${event}`,
    price: (event) => `Ein Preis des Pakets fehlt: ${event}`,
  },
  acceptChange: (n, total) => `Änderung übernehmen: ${formatTicketCount(n)}, ${total}`,
  share: (name) => `Anteil an ${name}`,
  sharesHint: 'Der Preis eines Pakets ist nach den Einzelpreisen auf seine Tickets verteilt. Gerundete Anteile können leicht abweichen.',
  reportHint: 'Ihre Tickets zählen auch in den anderen Tabellen. Ein Paket gilt als erstattet, sobald alle seine Tickets erstattet sind.',
};
