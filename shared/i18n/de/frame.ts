// Texts that every screen shares: navigation, settings, notices, keyboards and the menu.

import { MAX_LISTED_UNPRINTED_SALES } from '../../constants';
import { formatAge } from '../age';
import type { Catalogue } from '../catalogue';
import { formatId } from '../ticketText';
import { formatTicketCount } from './plurals';

export const common: Catalogue['common'] = {
  cancel: 'Abbrechen',
  close: 'Schließen',
  ok: 'OK',
  back: 'Zurück',
  next: 'Weiter',
  continue: 'Weiter',
  total: 'Summe',
  done: 'Fertig',
  later: 'Später',
  open: 'Öffnen',
  edit: 'Ändern',
  editLabel: (name) => `${name} ändern`,
  save: 'Speichern',
  saved: (name) => `${name} wurde gespeichert.`,
  overwrite: {
    title: 'Jemand anderes hat das inzwischen geändert',
    before: 'Vorher',
    now: 'Jetzt',
    yours: 'Ihre Eingabe',
    yes: 'Ja',
    no: 'Nein',
    nothing: 'Nichts',
    confirm: 'Überschreiben',
  },
  pages: { label: 'Seite', previous: 'Vorige Seite', next: 'Nächste Seite', position: (page, last) => `${page} von ${last}` },
  print: 'Drucken',
  invalidEntry: 'Eine Eingabe ist zu lang, zu groß oder hier nicht erlaubt. Bitte korrigieren und erneut versuchen.',
  refund: 'Erstatten',
  name: 'Name',
  nameIsKept: 'Bleibt für immer gespeichert. Bitte keine Telefonnummern.',
  chooseFile: 'Datei wählen',
  reason: 'Grund',
  wait: 'Einen Moment …',
  progress: {
    percent: (percent) => `${percent}\u00a0%`,
    tasks: {
      sales: 'Die Verkäufe werden addiert …',
      scans: 'Die Besucher werden gezählt …',
      rows: 'Die Zeilen werden geschrieben …',
      file: 'Die Datei wird gespeichert …',
      passes: 'Die Gäste werden eingetragen …',
      backup: 'Die Sicherung wird geschrieben …',
      verify: 'Die Sicherung wird geprüft …',
      compare: 'Sie wird mit den anderen Sicherungen verglichen …',
      restore: 'Der Standort wird wiederhergestellt …',
      handIn: 'Die Daten für die Übergabe werden gelesen …',
      enter: 'Was fehlt, wird eingetragen …',
    },
  },
  kiosk: (id) => `Kiosk ${id}`,
  tickets: formatTicketCount,
};

export const nav: Catalogue['nav'] = {
  sell: 'Kasse',
  'will-call': 'Abholung',
  sales: 'Verkäufe',
  printing: 'Drucken',
  gate: 'Eingang',
  shift: 'Schicht',
  reports: 'Berichte',
  events: 'Programm',
  clerks: 'Mitarbeiter',
  kiosks: 'Kioske',
  log: 'Protokoll',
  protocol: 'Paxos',
  console: 'Konsole',
  label: 'Seiten',
  manage: 'Verwalten',
  hints: {
    reports: 'Umsatz und Exporte',
    events: 'Termine und Preise',
    clerks: 'PINs und Rechte',
    kiosks: 'Geräte, Sicherung',
    log: 'Alle Einträge',
    protocol: 'Wie die Kioske sich einigen',
    console: 'Befehle eingeben',
  },
};

export const majority: Catalogue['majority'] = {
  starting: 'Wartet auf andere',
  connecting: 'verbindet sich mit den anderen Kiosken',
  joining: 'Tritt bei',
  selling: 'Verkauf läuft',
  waiting: 'Wartet auf andere',
  waitingFor: { electing: 'Wählt Hauptkiosk', stalled: 'Wartet auf Antwort', fetching: 'Holt auf' },
  cut_off: 'Getrennt',
  reconnecting: 'verbindet sich wieder',
  removed: 'Entfernt',
  notMember: 'nicht mehr Teil des Standorts',
  stolen: 'als gestohlen eingetragen',
  faulty: 'Gestoppt',
  otherLog: 'anderes Protokoll in Sicht',
  seeMessage: 'siehe Meldung',
  update: 'Update nötig',
  reached: (n, total) => `${n} von ${total} ${total === 1 ? 'Kiosk' : 'Kiosken'}`,
  leader: (id) => `Hauptkiosk ${id}`,
  none: 'Keine Mehrheit',
  noLeader: 'kein Hauptkiosk',
  stalled: 'Antworten kommen zu spät',
};

export const state: Catalogue['state'] = {
  loading: 'Startet …',
  reloading: 'Die Anzeige wird neu geladen. Kein Verkauf geht verloren.',
  cantStart: 'Dieser Kiosk kann nicht starten und versucht es weiter',
  problem: 'Dieser Kiosk wurde gestoppt',
  bootstrapping: 'Der Standort ist noch nicht eröffnet',
  joining: 'Dieser Kiosk tritt dem Standort bei',
  removed: 'Dieser Kiosk wurde vom Standort entfernt',
  stolen: 'Dieser Kiosk ist als gestohlen gesperrt',
  dataLost: 'Dieser Kiosk hat seine Daten verloren',
  endOfClause: '[;:] |, (daher|darum|weil|denn) ',
  tellManager: 'Bitte die Schichtleitung informieren.',
  lastKnown: (seconds) =>
    `Die angezeigten Daten sind ${seconds === null ? 'von vor dem Start dieses Kiosks' : `${formatAge(seconds)} alt`} und nicht bestätigt.`,
  noScreens: 'Sie haben noch keine Berechtigungen. Bitte die Leitung fragen.',
  noBridge: 'Diese Seite funktioniert nur im Kioskfenster. Bitte Quorum Kiosk starten.',
  crashed: 'Diese Anzeige ist abgestürzt. Der Kiosk selbst läuft weiter, und kein Verkauf ist verloren.',
  reload: 'Anzeige neu laden',
};

export const actions: Catalogue['actions'] = {
  title: 'Ist es gebucht?',
  checking: 'Wird geprüft …',
  checkingText: 'Noch ist unklar, ob das gebucht ist. Nicht wiederholen und noch nichts herausgeben. Das Ergebnis erscheint von selbst.',
  askElsewhere: 'Dieser Kiosk kann gerade nicht klären, ob das gebucht ist. Vor dem Wiederholen an einem anderen Kiosk nachsehen.',
  detach: 'Weiterarbeiten',
  doneText: 'Das ist gebucht. Nicht wiederholen.',
  pricesDoneText: 'Das ist gebucht. Haben weitere Veranstaltungen noch den alten Preis, eine davon ändern und dann den Rest wählen.',
  importDoneText: 'Das ist gebucht. Wurde der Import eines Kalenders unterbrochen, ergänzt ein neuer Import den Rest.',
  states: {
    checking: 'Wird geprüft',
    asking: 'Wartet auf die Karte',
    asking_cash: 'Wartet auf das Bargeld',
    refunded: 'Vor dem Bezahlen erstattet',
    changing: 'Wird auf bar geändert',
    not_changed: 'Nicht auf bar geändert',
    cancelling: 'Wird abgebrochen',
    not_cancelled: 'Nicht abgebrochen',
    done: 'Erledigt',
    refused: 'Nicht ausgeführt',
    unknown: 'Unbekannt',
  },
};

export const openSales: Catalogue['openSales'] = {
  title: 'Meldungen',
  checking: (n) => (n === 1 ? '1 Vorgang wird geprüft' : `${n} Vorgänge werden geprüft`),
  notCancelled: (n) => (n === 1 ? '1 Kartenverkauf ließ sich nicht abbrechen' : `${n} Kartenverkäufe ließen sich nicht abbrechen`),
  notChanged: (n) => (n === 1 ? '1 Barverkauf ist als Kartenverkauf gebucht' : `${n} Barverkäufe sind als Kartenverkäufe gebucht`),
  changing: (n) => (n === 1 ? '1 Änderung auf bar wartet auf die anderen Kioske' : `${n} Änderungen auf bar warten auf die anderen Kioske`),
  cancelling: (n) => (n === 1 ? '1 Abbruch wartet auf die anderen Kioske' : `${n} Abbrüche warten auf die anderen Kioske`),
  finished: (n) => (n === 1 ? 'Ist es gebucht? Antwort ansehen' : `Ist es gebucht? ${n} Antworten ansehen`),
  inDoubt: (n) => `Gedruckt oder nicht? ${n === 1 ? '1 Seite' : `${n} Seiten`} prüfen`,
  unprinted: (n) => (n === 1 ? '1 Verkauf ist nicht gedruckt' : `${formatUnprintedCount(n)} Verkäufe sind nicht gedruckt`),
  elsewhere: (n) =>
    n === 1
      ? '1 Verkauf eines getrennten Kiosks ist nicht gedruckt'
      : `${formatUnprintedCount(n)} Verkäufe getrennter Kioske sind nicht gedruckt`,
  elsewhereTitle: 'An getrennten Kiosken verkauft und nicht gedruckt',
  view: 'Ansehen',
  more: (n) => (n === 1 ? '1 weitere Meldung' : `${n} weitere Meldungen`),
  none: 'Kein Verkauf ist offen, und alle Tickets sind gedruckt.',
  unprintedTitle: 'Verkauft und noch nicht gedruckt',
  toDo: 'Zu erledigen',
  toKnow: 'Zur Information',
  answers: 'Antworten',
  clearAll: (n) => `OK für diese ${n}`,
  othersTitle: 'Von anderen verkauft und noch nicht gedruckt',
  cancellingText: 'Der Abbruch läuft automatisch weiter. Bis die anderen Kioske antworten, kann der Verkauf noch zählen.',
  voidedText: (id) => `Als Verkauf ${formatId(id)} gebucht und später erstattet. Die Tickets sind wieder im Verkauf.`,
  unfinished: 'Der Druck wurde nicht abgeschlossen. Beim Nachdruck werden diese Tickets als Kopien gekennzeichnet.',
  sale: (id, numbers, n) => `Verkauf ${formatId(id)} · ${n === 1 ? 'Ticket' : 'Tickets'} ${numbers}`,
  printSale: (id) => `Verkauf ${formatId(id)} drucken`,
  what: (lines) => lines.join(' + '),
  line: (n, event, category) => `${n} × ${event}, ${category}`,
};

export const errorCode: Catalogue['errorCode'] = (kiosk, code) => (kiosk === null ? `Code ${code}` : `Kiosk ${kiosk} · Code ${code}`);

export const exports: Catalogue['exports'] = {
  pdf: 'PDF',
  csv: 'CSV',
  where: 'Wo soll die Datei gespeichert werden?',
  stick: (name) => `USB-Stick ${name}`,
  here: 'Dieser Computer',
  searching: 'USB-Sticks werden gesucht …',
  pageOf: 'von',
  saved: (file) => `Gespeichert als ${file}`,
  savedRows: (file, rows, shown) => `${shown} ${rows === 1 ? 'Zeile' : 'Zeilen'} gespeichert als ${file}`,
};

export const settings: Catalogue['settings'] = {
  title: 'Sprache und Darstellung',
  textSize: 'Schriftgröße',
  percent: (n) => `${n} %`,
  lock: 'Bildschirm bei Inaktivität sperren',
  minutes: (n) => (n === 0 ? 'Nie' : `${n} min`),
  sound: 'Töne nach Verkauf und Scan',
  sounds: { on: 'An', off: 'Aus' },
};

export const theme: Catalogue['theme'] = {
  label: 'Darstellung',
  system: 'System',
  light: 'Hell',
  dark: 'Dunkel',
  contrast: 'Hoher Kontrast',
};

export const language: Catalogue['language'] = { label: 'Sprache', name: 'Deutsch' };

export const dateField: Catalogue['dateField'] = {
  day: 'TT',
  month: 'MM',
  year: 'JJJJ',
  invalid: (sample) => `Bitte so eingeben: ${sample}`,
};

export const keyboard: Catalogue['keyboard'] = {
  title: 'Bildschirmtastatur',
  letters: 'qwertzuiopü asdfghjklöä yxcvbnmß-.',
  shift: 'Umschalttaste',
  units: { month: 'Monat', day: 'Tag', hour: 'Stunde', minute: 'Minuten' },
  later: 'später',
  earlier: 'früher',
  space: 'Leertaste',
  enter: 'Eingabe',
  hide: 'Tastatur ausblenden',
};

export const keypad: Catalogue['keypad'] = {
  erase: 'Löschen',
  invalid: (example) => `Das ist kein gültiger Betrag. Beispiel: ${example}.`,
  large: (amount, keys) => `Das ist viel. Für ${amount} bitte ${keys} tippen.`,
};

export const demo: Catalogue['demo'] = {
  title: 'Zum Ausprobieren',
  label: 'Demo',
  sell: { name: 'Kaufen', hint: 'und drucken' },
  protocol: { name: 'Zusehen', hint: 'bei Paxos' },
  log: { name: 'Anzeigen', hint: 'Stand, Protokoll' },
  kiosks: { name: 'Erweitern', hint: 'um einen Kiosk' },
  split: { name: 'Teilen', hint: 'des Netzes' },
  mend: { name: 'Flicken', hint: 'des Netzes' },
  crash: { name: 'Absturz', hint: 'simulieren' },
  unplug: { name: 'Trennen', hint: 'vom Netz' },
  plugIn: { name: 'Verbinden', hint: 'mit dem Netz' },
  slowMotion: {
    name: 'Zeitlupe',
    waiting: 'In Zeitlupe brauchen die Kioske einige Sekunden, um sich zu einigen.',
  },
  noMajority: 'Keine Mehrheit, also wurde nichts verkauft.',
  pair: 'Kiosk koppeln',
  strip: {
    title: 'Das Ende des Protokolls dieses Kiosks',
    members: (kiosks) => `Kioske ${kiosks}`,
    tickets: (numbers, n) => `${n === 1 ? 'Ticket' : 'Tickets'} ${numbers}`,
    refused: (command) => `${command}, abgelehnt`,
  },
  crashTitle: (id) => `Kiosk ${id} abstürzen lassen?`,
  crashText:
    'Das beendet den Kiosk wie ein Stromausfall, genau wie das Schließen des Fensters. Kein Verkauf geht verloren, und die anderen verkaufen weiter, solange sie die Mehrheit haben.',
  crashLater: 'Im Verkauf',
  crashLaterText: '„Im Verkauf“ wartet mit dem Absturz, bis dieser Kiosk den nächsten Verkauf vorgeschlagen hat.',
  crashWaitingTitle: 'Warten auf den nächsten Verkauf',
  crashWaiting:
    'Jetzt an einem anderen Kiosk „Kaufen“ drücken. Dieser stürzt ab, sobald er sein Accept gesendet hat, und erfährt den Ausgang nicht.',
  crashUnplugged: 'Nach dem Neustart ist dieser Kiosk wieder mit dem Netz verbunden.',
  restart: { name: 'Neustart', hint: 'nach Absturz' },
  starting: (ids, n) => (n === 1 ? `Kiosk ${ids} startet.` : `Die Kioske ${ids} starten.`),
};

export const menu: Catalogue['menu'] = {
  stop: 'Diesen Kiosk beenden',
  edit: 'Bearbeiten',
  cut: 'Ausschneiden',
  copy: 'Kopieren',
  paste: 'Einfügen',
  selectAll: 'Alles auswählen',
  view: 'Ansicht',
  system: 'Systemeinstellung',
  light: 'Hell',
  dark: 'Dunkel',
  fullScreen: 'Vollbild',
};

/** The list of unprinted sales is capped, so a full list is reported as "at least". */
function formatUnprintedCount(n: number): string {
  return n < MAX_LISTED_UNPRINTED_SALES ? `${n}` : `Mindestens ${n}`;
}
