// Texts for what happens to a sale afterwards: finding it, refunding it, and checking its tickets at the gate.

import type { Catalogue } from '../catalogue';
import { ticketCount } from './plurals';

export const sales: Catalogue['sales'] = {
  correct: 'Zahlung korrigieren',
  correctText: 'Wie wurde bezahlt? Eine Korrektur ist bis zum Kassenabschluss möglich.',
  text: 'Ticket- oder Verkaufsnummer',
  when: 'Zeit',
  period: 'Zeitraum',
  periods: { today: 'Heute', yesterday: 'Gestern', day: 'Datum', all: 'Alle' },
  day: 'Datum',
  event: 'Veranstaltung',
  clerk: 'Mitarbeiter',
  kiosk: 'Kiosk',
  payment: 'Zahlungsart',
  status: 'Status',
  all: 'Alle',
  statuses: { live: 'Verkauft', void: 'Erstattet', cancelled: 'Abgebrochen' },
  reset: 'Filter löschen',
  none: 'Keine passenden Verkäufe',
  noneHint: 'Mit weniger Filtern oder einer anderen Nummer suchen.',
  filters: 'Weitere Filter',
  more: 'Mehr anzeigen',
  details: 'Gewählter Verkauf',
  choose: 'Einen Verkauf wählen oder ein Ticket scannen.',
  tickets: (numbers, n) => `${n === 1 ? 'Ticket' : 'Tickets'} ${numbers}`,
  printed: (times) => (times === 0 ? 'nicht gedruckt' : times === 1 ? 'ausgestellt' : `${times}-mal ausgestellt`),
  unfinished: 'Druck nicht abgeschlossen',
  states: { manual: 'manuell eingelassen', scanned: 'gescannt', used: 'entwertet', replaced: 'ersetzt', void: 'erstattet' },
  oldCode: (number, at) => `Der gescannte Code gilt nicht mehr: Ticket ${number} wurde am ${at} ersetzt. Nur das neue Ticket zählt.`,
  uses: { print: 'Code bleibt', replace: 'bei Verlust', refund: 'Geld zurück' },
  partly: (n) => `${n} erstattet`,
  approver: (name) => `genehmigt von ${name}`,
};

export const refunds: Catalogue['refunds'] = {
  title: 'Noch zu erstatten',
  left: (sales, n, amount) =>
    `Abgesagt: noch ${sales === 1 ? '1 Verkauf' : `${sales} Verkäufe`} mit ${ticketCount(n)} zu erstatten, ${amount}.`,
  cash: (amount) => `Davon ${amount} in bar.`,
  none: 'Es ist nichts mehr zu erstatten.',
  reason: 'Veranstaltung abgesagt',
};

export const voiding: Catalogue['voiding'] = {
  title: (sale) => `Verkauf ${sale} erstatten?`,
  inCash: 'Bar auszahlen',
  byCard: 'Am Terminal erstatten',
  alsoByCard: (amount) => `und ${amount} am Terminal`,
  nothing: 'Nichts auszuzahlen',
  otherSale: (sale) => `Dieses Ticket gehört nicht zu Verkauf ${sale}.`,
  replaced: (numbers, n) =>
    `${n === 1 ? `Ticket ${numbers} wurde` : `Tickets ${numbers} wurden`} ersetzt. Nur gegen das neue Ticket erstatten und es zur Sicherheit scannen.`,
  text: 'Die Tickets werden ungültig und gehen zurück in den Verkauf.',
  reasons: {
    changed: 'Kundenwunsch',
    wrong: 'Falsche Tickets',
    payment: 'Zahlung fehlgeschlagen',
    duplicate: 'Aus Versehen doppelt verkauft',
  },
  otherReason: 'Anderer Grund',
  tickets: 'Tickets antippen oder scannen',
  all: (n) => `Alle ${n} Tickets`,
  done: 'Erstattung gebucht.',
  used: (n) =>
    n === 1
      ? 'Eines dieser Tickets ist entwertet. Die Leitung muss die Erstattung genehmigen, und der Platz bleibt belegt.'
      : `${n} dieser Tickets sind entwertet. Die Leitung muss die Erstattung genehmigen, und ihre Plätze bleiben belegt.`,
  keep: 'Nicht erstatten',
  do: 'Verkauf erstatten',
  some: (n) => `${ticketCount(n)} erstatten`,
};

export const replacing: Catalogue['replacing'] = {
  replace: 'Ersetzen',
  replaced: 'Ersetzt',
  title: (sale) => `Tickets von Verkauf ${sale} ersetzen?`,
  text: 'Jedes gewählte Ticket wird mit einem neuen Code gedruckt, und der Einlass weist das alte samt Kopien ab. Prüfen Sie, ob die Person es gekauft hat. Für ein beschädigtes Ticket genügt Drucken.',
  tickets: 'Verlorene oder gestohlene Tickets',
  do: (n) => (n === 0 ? 'Ersetzen und drucken' : `${ticketCount(n)} ersetzen und drucken`),
  done: (numbers, n) => (n === 1 ? `Ticket ${numbers} hat einen neuen Code.` : `Tickets ${numbers} haben neue Codes.`),
  replacement: 'Ersatz',
  unprinted: 'Ein Ticket dieses Verkaufs wurde ersetzt. Drucken Sie, was fehlt, denn der alte Code gilt nicht mehr.',
  queued: 'Der Ersatz steht in der Druckwarteschlange.',
  notQueued: 'Der Ersatz muss noch gedruckt werden.',
};

export const gate: Catalogue['gate'] = {
  code: 'Ticket scannen',
  check: 'Prüfen',
  mode: 'Scanmodus',
  modes: { in: 'Einlass', out: 'Auslass', verify: 'Nur prüfen' },
  events: 'Einlass für',
  today: 'Heutige Veranstaltungen',
  none: 'Heute ist keine Veranstaltung. Bitte eine wählen.',
  last: 'Letzter Scan',
  delayed: 'Verzögerte Scans',
  ready: 'Bereit zum Scannen',
  readyText: 'Den Code auf dem Ticket scannen. Ist er beschädigt, „Per Nummer“ wählen.',
  reading: 'Wird gelesen …',
  readingText: 'Der Scanner sendet den Code.',
  dialogOpen: 'Dieser Scan wurde nicht geprüft. Den Dialog schließen und das Ticket erneut scannen.',
  byNumber: 'Per Nummer',
  restOfSale: (sale) => `Rest von Verkauf ${sale}`,
  manual: {
    title: 'Einlass ohne Code',
    hint: 'Die Ticketnummer eingeben, etwa 12, oder die Verkaufsnummer, etwa 34.1. Der Einlass wird als manuell protokolliert.',
    compare: 'Veranstaltung und Verkaufsnummer mit dem Papier vergleichen.',
    none: 'Kein solches Ticket',
    noneHint: 'Für diesen Einlass wurde kein Ticket mit dieser Nummer verkauft. Die Verkaufsnummer versuchen.',
    noSaleHint: 'Dieser Kiosk kennt keinen Verkauf mit dieser Nummer. Die Ticketnummer versuchen.',
    offlineHint:
      'Dieser Einlass ist getrennt und kennt die neuesten Verkäufe anderer Kioske nicht. Den Gast zu einem verbundenen Einlass schicken.',
    why: 'Mehr dazu',
    original: 'Das Original, ohne den Vermerk ERSATZ',
    replacement: (n) => `Auf dem Papier muss ERSATZ ${n} stehen`,
  },
  earlier: 'Bisherige Scans',
  earlierNone: 'Noch keine Scans.',
  done: { in: 'Eingelassen', out: 'Auslass erfasst', undo: 'Zurückgenommen' },
  undo: 'Scan zurücknehmen',
  undoEarlier: 'Früheren Einlass zurücknehmen',
  undoEarlierText: (at, kiosk, clerk) =>
    `Dieses Ticket wurde am ${at} an Kiosk ${kiosk} von ${clerk} entwertet. Nehmen Sie das nur zurück, wenn niemand eingelassen wurde, denn das Ticket wird wieder gültig.`,
  marked: (text, isManual = false) => (isManual ? `${text} (manuell)` : text),
  notInside: 'Nicht eingelassen',
  good: 'Ticket gültig',
  signatureOnly: 'Ticket echt',
  signatureText: 'Nur die Signatur wurde geprüft. Dieser Code ist hier noch nicht bekannt.',
  used: 'Bereits entwertet',
  wrongEvent: 'Falsche Veranstaltung',
  void: 'Ticket erstattet',
  cancelled: 'Abgesagt',
  noTicket: 'Kein Ticket dieses Standorts',
  unknown: 'Nicht bestätigt',
  refused: 'Kein Einlass',
  checkId: (category) => `${category}: Ausweis prüfen`,
  inside: (n) => `${n} anwesend`,
  ticket: (number, event, sale) => `Ticket ${number}, ${event}, Verkauf ${sale}`,
  first: (at, kiosk, clerk, isManual = false) =>
    `${isManual ? 'Manuell eingelassen' : 'Eingelassen'} ${at} an Kiosk ${kiosk} von ${clerk}. Kein weiterer Einlass.`,
  chooseEvent: 'Heute ist keine Veranstaltung. Für den Einlass diese unter „Einlass für“ wählen und erneut scannen.',
  notUsedUp: 'Hier kein Einlass. Das Ticket wurde nicht entwertet.',
  replaced: 'Ticket ersetzt',
  replacedText: (at, kiosk, clerk) => `Ersetzt am ${at} an Kiosk ${kiosk} von ${clerk}. Nur das neue Ticket gilt. Kein Einlass.`,
  undone: (at, kiosk, clerk) => `Erstattet am ${at} an Kiosk ${kiosk} von ${clerk}. Kein Einlass.`,
};
