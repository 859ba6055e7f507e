// The list of sales, refunds and replacements.

import type { Catalogue } from '../catalogue';
import { formatId } from '../ticketText';
import { formatTicketCount } from './plurals';

export const sales: Catalogue['sales'] = {
  editPayment: 'Zahlung korrigieren',
  editPaymentText: 'Wie wurde wirklich bezahlt? Eine Korrektur ist bis zum Kassenabschluss möglich.',
  searchLabel: 'Ticket-, Verkaufsnummer oder Name',
  searchHint: 'Nummer oder Name',
  period: 'Zeitraum',
  periods: {
    today: 'Heute',
    yesterday: 'Gestern',
    thisWeek: 'Diese Woche',
    thisMonth: 'Dieser Monat',
    lastMonth: 'Vormonat',
    dates: 'Von–bis',
    all: 'Alle',
  },
  dates: { first: 'Von', last: 'Bis' },
  event: 'Veranstaltung',
  clerk: 'Mitarbeiter',
  kiosk: 'Kiosk',
  payment: 'Zahlungsart',
  status: 'Status',
  all: 'Alle',
  ofWhich: (packages) => `Davon ${packages}`,
  allDates: 'Alle Tage',
  statuses: { live: 'Verkauft', void: 'Erstattet', cancelled: 'Abgebrochen', undone: 'Storniert', unpaid: 'Zahlung fehlgeschlagen' },
  reset: 'Filter löschen',
  none: 'Keine passenden Verkäufe',
  noneHint: 'Mit weniger Filtern oder einer anderen Nummer suchen.',
  noneYet: 'Noch keine Verkäufe',
  noneYetHint: 'Hier erscheinen die Verkäufe aller Kioske.',
  missing: {
    unreported: {
      title: 'Dieser Verkauf ist nicht gemeldet',
      hint: 'Das Ticket ist echt, und der Eingang nimmt es einmal an. Sein Kiosk hat es ohne Netz verkauft und war seitdem nicht verbunden.',
    },
    frozen: {
      title: 'Dieser Verkauf ging bei einer Wiederherstellung verloren',
      hint: 'Das Ticket ist echt, und der Eingang nimmt es einmal an.',
    },
    freed: {
      title: 'Dieser Verkauf ging bei einer Wiederherstellung verloren',
      hint: 'Sein Platz ist nicht eingefroren und wird vielleicht erneut verkauft, daher weist der Eingang das Ticket ab.',
    },
    possible: { title: 'Dieser Verkauf ging vielleicht bei einer Wiederherstellung verloren', hint: 'Zum Prüfen das Ticket scannen.' },
  },
  payBack:
    'Zum Erstatten übernimmt die Leitung zuerst die Verkäufe jenes Kiosks. Sind sie endgültig verloren: das Ticket einbehalten, den aufgedruckten Preis auszahlen und unter „Schicht“ eine Entnahme mit der Verkaufsnummer als Grund buchen. Eine Kartenzahlung nur am Terminal erstatten.',
  sell: 'Jetzt verkaufen',
  filters: 'Filter',
  export: 'Exportieren',
  back: 'Alle Verkäufe',
  numberReuseHint: 'Erstattete Nummern werden neu vergeben.',
  net: 'Nach Erstattung',
  change: (amount) => `${amount} Rückgeld`,
  partlyRefunded: 'Teilweise erstattet',
  more: 'Mehr anzeigen',
  details: 'Gewählter Verkauf',
  choose: 'Einen Verkauf wählen oder ein Ticket scannen.',
  printed: (times) => (times === 0 ? 'nicht gedruckt' : times === 1 ? 'zum Druck gesendet' : `${times}-mal zum Druck gesendet`),
  unfinished: 'Druck nicht abgeschlossen',
  states: { manual: 'manuell eingelassen', scanned: 'vorgelegt', used: 'entwertet', replaced: 'ersetzt' },
  returned: { void: 'erstattet', undone: 'storniert', cancelled: 'abgebrochen', unpaid: 'ungültig' },
  oldCode: (number, at) => `Der gescannte Code gilt nicht mehr: Ticket ${number} wurde am ${at} ersetzt. Nur das neue Ticket zählt.`,
  actionHints: { print: 'Code bleibt', replace: 'bei Verlust', refund: 'Geld zurück' },
  refundedCount: (n) => `${n} erstattet`,
};

export const refunds: Catalogue['refunds'] = {
  title: 'Noch zu erstatten',
  left: (sales, n, amount) =>
    `Abgesagt: noch ${sales === 1 ? '1 Verkauf' : `${sales} Verkäufe`} mit ${formatTicketCount(n)} zu erstatten, ${amount}.`,
  cash: (amount) => `Davon ${amount} in bar.`,
  none: 'Es ist nichts mehr zu erstatten.',
  reason: 'Veranstaltung abgesagt',
};

export const voiding: Catalogue['voiding'] = {
  title: (sale) => `Verkauf ${formatId(sale)} erstatten?`,
  inCash: 'Bar auszahlen',
  byCard: 'Am Terminal erstatten',
  planned: { inCash: 'Erstattung (bar)', byCard: 'Erstattung (Karte)' },
  alsoByCard: (amount) => `und ${amount} am Terminal`,
  nothing: 'Nichts auszuzahlen',
  unpaid: (amount) => `Die Zahlung von ${amount} ist fehlgeschlagen und geht von der Schicht des Verkaufs ab.`,
  cash: {
    part: 'Bar gebucht',
    question: (amount) => `Wurden die ${amount} in bar kassiert?`,
    yes: 'Ja, kassiert',
    no: 'Nein',
    choose: 'Wurde bar kassiert?',
  },
  awaitsUpdate: 'Bis das Update abgeschlossen ist, wird dies als gewöhnliche Erstattung gebucht. Nur zurückgeben, was bezahlt wurde.',
  lateUndo: 'Nach der ersten Minute storniert',
  printedUnpaid: (sale) => `Verkauf ${formatId(sale)} wurde nicht bezahlt`,
  printedUnpaidText: 'Die Tickets sind nicht mehr gültig. Hier gedruckte bitte einziehen.',
  backOnHold: (name) => `Die Tickets werden ungültig. Die Reservierung für ${name} gilt wieder, sofern sie nicht abgelaufen ist.`,
  log: {
    undo: (sale) => `Verkauf ${formatId(sale)} stornieren`,
    undone: (amount) => `storniert, ${amount} zurück`,
    unpaid: (amount) => `Zahlung von ${amount} fehlgeschlagen`,
    unpaidButCash: (amount) => `Karte fehlgeschlagen, Baranteil von ${amount} erstattet`,
    restored: (n, hold) => `${n} wieder in Reservierung ${formatId(hold)}`,
  },
  otherSale: (sale) => `Dieses Ticket gehört nicht zu Verkauf ${formatId(sale)}.`,
  replaced: (numbers, n) =>
    `${n === 1 ? `Ticket ${numbers} wurde` : `Tickets ${numbers} wurden`} ersetzt. Das neue Ticket scannen, sonst muss die Leitung die Erstattung genehmigen.`,
  text: 'Die Tickets werden ungültig und gehen zurück in den Verkauf.',
  onlyInvalid: 'Die Tickets werden ungültig.',
  past: (event, n) =>
    `${n === 1 ? `${event} ist` : `${n} dieser Veranstaltungen sind`} vorbei. Diese Erstattung braucht daher die Leitung.`,
  pastShort: 'die Veranstaltung ist vorbei',
  reasons: {
    changed: 'Kundenwunsch',
    wrong: 'Falsche Tickets',
    payment: 'Zahlung fehlgeschlagen',
    duplicate: 'Aus Versehen doppelt verkauft',
  },
  otherReason: 'Anderer Grund',
  tickets: 'Tickets antippen oder scannen',
  all: (n, used) => `${n === 1 ? '1 Ticket' : `Alle ${n} Tickets`}${used === 0 ? '' : ` (${used}\u00a0benutzt)`}`,
  done: 'Erstattung gebucht.',
  used: (n) =>
    n === 1
      ? 'Eines dieser Tickets ist entwertet. Die Leitung muss die Erstattung genehmigen, und der Platz bleibt belegt.'
      : `${n} dieser Tickets sind entwertet. Die Leitung muss die Erstattung genehmigen, und ihre Plätze bleiben belegt.`,
  chooseTickets: 'Tickets wählen',
  chooseReason: 'Grund wählen',
  keep: 'Verkauf behalten',
  confirm: 'Verkauf erstatten',
  confirmPartial: (n) => `${formatTicketCount(n)} erstatten`,
};

export const replacing: Catalogue['replacing'] = {
  replace: 'Ersetzen',
  replaced: 'Ersetzt',
  title: (sale) => `Tickets von Verkauf ${formatId(sale)} ersetzen?`,
  text: 'Jedes gewählte Ticket wird mit einem neuen Code gedruckt, und der Eingang weist das alte samt Kopien ab. Prüfen Sie, ob die Person es gekauft hat. Für ein beschädigtes Ticket genügt Drucken.',
  tickets: 'Verlorene oder gestohlene Tickets',
  confirm: (n) => `${formatTicketCount(n)} ersetzen und drucken`,
  done: (numbers, n) => (n === 1 ? `Ticket ${numbers} hat einen neuen Code.` : `Tickets ${numbers} haben neue Codes.`),
  replacement: 'Ersatz',
  unprinted: 'Ein Ticket dieses Verkaufs wurde ersetzt. Drucken Sie, was fehlt, denn der alte Code gilt nicht mehr.',
  queued: 'Der Ersatz steht in der Druckwarteschlange.',
  notQueued: 'Der Ersatz muss noch gedruckt werden.',
};
