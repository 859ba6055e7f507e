import { formatId } from '../ticketText';

// Texts for the Log screen and the Console.

import { formatAge } from '../age';
import type { Catalogue } from '../catalogue';
import { formatTicketCount } from './plurals';

/** Turns a membership change in command syntax, such as `add 4`, into a readable phrase. */
function describeChange(change: string): string {
  const [kind, kiosk = '', where = ''] = change.split(' ');
  switch (kind) {
    case 'add':
      return `Kiosk ${kiosk} aufnehmen`;
    case 'remove':
      return `Kiosk ${kiosk} entfernen`;
    case 'readmit':
      return `Kiosk ${kiosk} wieder zulassen`;
    case 'leader':
      return `Kiosk ${kiosk} als Hauptkiosk festlegen`;
    case 'address':
      return `Kiosk ${kiosk} erhält die Adresse ${where}`;
    default:
      return `Änderung ${change}`;
  }
}

export const log: Catalogue['log'] = {
  title: 'Protokoll',
  state: 'Status des Standorts',
  newest: 'Neueste',
  oldest: 'Älteste',
  jump: 'Gehe zu Nr.',
  go: 'Los',
  allEvents: 'Alle Veranstaltungen',
  noSlot: (slot, first, last) => `Eintrag ${slot} gibt es nicht. Das Protokoll reicht von ${first} bis ${last}.`,
  empty: 'Noch nichts im Protokoll',
  emptyFilter: 'Kein Eintrag passt zu diesem Filter',
  searching: (slot) => `Suche läuft … bei Eintrag ${slot}`,
  agreed: (ids, slot) => `Bis Nr. ${slot} vereinbart. Mitglieder:\u00a0${ids || 'keine'}.`,
  leader: (id) => (id === null ? 'Kein Hauptkiosk.' : `Hauptkiosk ist ${id}.`),
  findSale: 'Einzelne Verkäufe finden Sie unter „Verkäufe“.',
  filter: 'Filtern',
  allEntries: 'Alle Einträge',
  kinds: {
    refused: 'Nur Abgelehntes',
    sales: 'Verkäufe und Reservierungen',
    refunds: 'Erstattungen und Abbrüche',
    gate: 'Einlass',
    printing: 'Druck',
    shifts: 'Schichten und Bargeld',
    setup: 'Veranstaltungen und Personal',
    kiosks: 'Kioske und Vorräte',
  },
  stock: 'Kartenbestand',
  ballot: (ballot) => `Vorgeschlagen in Runde ${ballot}`,
  newBallot: (leader, ballot) => `Kiosk ${leader} ist Hauptkiosk, in Runde ${ballot}`,
  housekeeping: 'Routine der Kioske',
  open: 'Anzeigen',
  columns: { slot: 'Nr.', time: 'Zeit', what: 'Vorgang', result: 'Ergebnis' },
  details: (slot, n) => `Alle ${n} Befehle in Eintrag ${slot}`,
  detailsShort: (n) => `${n} Befehle`,
  detailsTitle: (slot) => `Eintrag ${slot}`,
  runTitle: (from, to) => `Einträge ${from} bis ${to}`,
  slotCount: (n) => `${n} Einträge`,
  bootstrap: (members, n) => `Standort eröffnet von Kiosken ${members} mit ${n} ${n === 1 ? 'Veranstaltung' : 'Veranstaltungen'}`,
  noOp: 'Planmäßig übersprungen: Wechsel der Mitglieder oder des Hauptkiosks',
  time: 'Zeit: Verkaufsschluss, Ende einer Reservierung oder Korrektur einer falschen Zeit',
  configuration: (change, members, from) => `${change}: Mitglieder ${members}, in Kraft ab Eintrag ${from}`,
  noOps: (from, to) => `Nr. ${from} bis ${to} planmäßig übersprungen: Mitglieder oder Hauptkiosk neu`,
  recovery: (generation, members) =>
    `Wiederherstellung: Generation ${generation} des Standorts beginnt mit Kiosk ${members} allein; was andere ohne ihn verkauft haben, zählt nicht`,
  version: (version) => `Alle Kioske unterstützen Befehle der Version ${version}`,
  change: describeChange,
  confirmed: 'Bestätigt',
  unconfirmed: (seconds) => `Nicht bestätigt, ${formatAge(seconds)} alt`,
  refused: (reason) => `abgelehnt: ${reason}`,
  conflict: (reason) => `Konflikt: ${reason}`,
  reasons: {
    sold_out: 'ausverkauft',
    lent: 'wartet auf die Rückgabe von Vorräten',
    not_enough: 'nicht genug übrig',
    closed: 'Veranstaltung geschlossen',
    cancelled: 'abgebrochen',
    withdrawn: 'zurückgenommen',
    printed: 'schon ausgestellt',
    unknown_sale: 'unbekannter Verkauf',
    unknown_hold: 'nicht mehr reserviert',
    already_void: 'schon erstattet',
    expired: 'abgelaufen',
    id_reused: 'Kennung bereits vergeben',
    unknown_event: 'unbekannte Veranstaltung',
    unknown_category: 'unbekannte Kategorie',
    change_pending: 'eine andere Änderung lief noch',
    unknown_kiosk: 'unbekannter Kiosk',
    not_allowed: 'nicht erlaubt',
    not_paid: 'nicht bezahlt',
    price_changed: 'Betrag geändert',
    no_shift: 'keine offene Schicht',
    replaced: 'ersetzt',
    already_used: 'bereits entwertet',
    postponed: 'Veranstaltung verschoben',
    wrong_event: 'falsche Veranstaltung',
    not_inside: 'nicht eingelassen',
    too_late: 'zu spät',
    bad_code: 'gefälscht',
    unknown_clerk: 'unbekannter Mitarbeiter',
  },
  duplicate: 'Wiederholung einer früheren Anfrage',
  more: (n) => `und ${n} weitere`,
  loading: '…',
  failed: 'Das Protokoll konnte nicht gelesen werden',
  retry: 'Wiederholen',
};

export const commands: Catalogue['commands'] = {
  done: 'eingetragen',
  sale: (sale) => `Verkauf ${formatId(sale)}`,
  numbers: (numbers, n) => `${n === 1 ? 'Ticket' : 'Tickets'} ${numbers}`,
  buy: (order) => `Kauf ${order}`,
  cancel: (request) => `${request} abbrechen`,
  neverSold: 'nie verkauft',
  undone: (sale) => `Verkauf ${formatId(sale)} storniert`,
  freed: (numbers) => `${numbers} wieder frei`,
  refund: (sale) => `Verkauf ${formatId(sale)} erstatten`,
  refundPart: (n, sale) => `${formatTicketCount(n)} von Verkauf ${formatId(sale)} erstatten`,
  refunded: (numbers) => `${numbers} erstattet`,
  replace: (sale) => `Tickets von Verkauf ${formatId(sale)} ersetzen`,
  replaced: (tickets) => `${tickets} ersetzt`,
  correctPayment: (sale) => `Zahlung von Verkauf ${formatId(sale)} korrigieren`,
  printReceipt: (sale) => `Beleg von Verkauf ${formatId(sale)} drucken`,
  printTickets: (tickets, sale) => `${tickets} von Verkauf ${formatId(sale)} drucken`,
  original: 'Original',
  cleared: (prints) => `${prints} zum Druck freigegeben`,
  issued: (prints) => `${prints} ausgestellt`,
  prints: { original: ['Original', 'Originale'], replacement: ['Ersatzticket', 'Ersatztickets'], copy: ['Kopie', 'Kopien'] },
  printed: (what, sale) => `${what} von Verkauf ${formatId(sale)} ausgestellt`,
  notPrinted: (what, sale) => `${what} von Verkauf ${formatId(sale)} nicht gedruckt`,
  scanKinds: { in: 'Einlass', out: 'Auslass', undo: 'Scan zurückgenommen' },
  admitted: 'eingelassen',
  scan: (kind, number, event, sale) => `${kind}: Ticket ${number} für ${event}, Verkauf ${formatId(sale)}`,
  hold: (what, name, until) => `${what} für ${name} reservieren bis ${until}`,
  held: (hold) => `Reservierung ${formatId(hold)}`,
  release: (hold) => `Reservierung ${formatId(hold)} freigeben`,
  lend: 'Vorrat anlegen',
  lent: (reserve, numbers) => `Vorrat ${formatId(reserve)}: ${numbers}`,
  nothingLent: 'nichts zugeteilt',
  settle: (reserve) => `Vorrat ${formatId(reserve)} abrechnen`,
  import: 'Import aus einem Vorratsbuch',
  saleReported: (sale) => `Verkauf ${formatId(sale)} gemeldet`,
  salesReported: (n) => `${n === 0 ? 'keine' : n} Verkäufe gemeldet`,
  enrol: (kiosk, name, address) => `„${name}“ unter ${address} als Kiosk ${kiosk} aufnehmen`,
  stolen: (kiosks) => `Kiosk ${kiosks} als gestohlen eintragen`,
  lockedOut: 'ausgesperrt',
  writtenOff: (reserve) => `Vorrat ${formatId(reserve)} abgeschrieben`,
  writeOff: (reserve) => `Vorrat ${formatId(reserve)} abschreiben`,
  writeOffStolen: (reserve) => `Vorrat ${formatId(reserve)} als gestohlen abschreiben`,
  heldBack: (numbers) => `${numbers} gesperrt`,
  eventOpened: (event) => `Veranstaltung ${event} geöffnet`,
  eventClosed: (event) => `Veranstaltung ${event} geschlossen`,
  eventPostponed: (event) => `Veranstaltung ${event} verschoben`,
  eventRevalidated: (event) => `Entwertete Tickets für ${event} wieder gültig gemacht`,
  eventCancelled: (event) => `Veranstaltung ${event} abgesagt`,
  eventCreated: (event, details) => `Veranstaltung ${event} angelegt: ${details}`,
  eventChanged: (event, details) => `Veranstaltung ${event} geändert: ${details}`,
  name: (name) => `Name ${name}`,
  linked: 'mit einem Kalender verknüpft',
  starts: (time) => (time === null ? 'ohne Termin' : `beginnt ${time}`),
  ends: (time) => (time === null ? 'endet nach drei Stunden' : `endet ${time}`),
  salesEnd: (time) => (time === null ? 'Verkauf bis zum Ende' : `Verkauf bis ${time}`),
  checkId: 'Ausweis prüfen',
  idChecks: (categories) => (categories === '' ? 'keine Ausweisprüfung' : `Ausweis prüfen bei ${categories}`),
  quota: (n) => (n === null ? 'ohne Kontingent' : `höchstens ${n}`),
  keep: (n) => (n === 0 ? 'keine Vorräte' : `Vorrat von ${n} je Kiosk`),
  reentry: (allowed) => (allowed ? 'Wiedereinlass erlaubt' : 'kein Wiedereinlass'),
  clerkAdded: (clerk, details) => `Mitarbeiter ${clerk} angelegt: ${details}`,
  clerkChanged: (clerk, details) => `Mitarbeiter ${clerk} geändert: ${details}`,
  permissions: (list) => (list === '' ? 'keine Berechtigungen' : `Berechtigungen: ${list}`),
  newPin: 'neue PIN',
  active: (active) => (active ? 'darf sich wieder anmelden' : 'darf sich nicht mehr anmelden'),
  shiftOpened: (amount) => `Schicht mit ${amount} geöffnet`,
  floatCorrected: (amount) => `Anfangsbestand auf ${amount} korrigiert`,
  shiftClosed: (shift) => `Schicht ${shift} geschlossen`,
  paidIn: (amount, reason) => `${amount} eingelegt (${reason})`,
  paidOut: (amount, reason) => `${amount} entnommen (${reason})`,
};

export const commandConsole: Catalogue['commandConsole'] = {
  prompt: 'Befehl',
  placeholder: 'Befehl eingeben, oder help',
  run: 'Ausführen',
  running: '…',
  hint: 'Dieselben Befehle und Antworten wie in der Kommandozeile, auf Englisch. Tab ergänzt ein Wort; Pfeil nach oben ruft frühere Befehle auf.',
};
