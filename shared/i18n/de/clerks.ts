// Texts for signing in, approvals, and managing clerks.

import type { Catalogue } from '../catalogue';
import { formatWait } from '../formatters';
import { formatId } from '../ticketText';

export const signIn: Catalogue['signIn'] = {
  title: 'Wer verkauft?',
  hint: (kiosk) => `Namen wählen, um ${kiosk} zu öffnen.`,
  locked: 'Gesperrt',
  lockedHint: (name) => `Mit einer PIN geht es weiter, wo ${name} aufgehört hat.`,
  demo: (pin) => `Die Demo-PIN lautet ${pin}.`,
  newPin: (name) => `${name} hat eine neue PIN und wurde abgemeldet.`,
  choose: 'Zuerst einen Namen wählen.',
  pin: (name) => `PIN für ${name}`,
  unlock: 'Entsperren',
  enter: 'Anmelden',
  failures: {
    wrong_pin: 'falsche PIN; erneut versuchen',
    unknown_clerk: 'dieser Mitarbeiter kann sich nicht mehr anmelden; bitte die Leitung fragen',
    wait: 'zu viele Fehlversuche; einen Moment warten',
    faulty: 'dieser Kiosk kann gerade keine PIN prüfen; neu starten',
  },
  wait: (seconds) => `Zu viele Fehlversuche. ${formatWait(seconds)} warten oder die Leitung um eine neue PIN bitten.`,
  waitIsOver: 'Sie können es jetzt erneut versuchen.',
};

export const pinReset: Catalogue['pinReset'] = {
  open: 'PIN vergessen?',
  askManager: 'Die Leitung kann Ihnen unter „Mitarbeiter“ eine neue PIN geben.',
  text: 'Kann sich niemand von der Leitung anmelden, geben Sie den Rücksetzcode vom Notfallblatt ein. Er gilt einmal.',
  noCode: 'Kann sich niemand von der Leitung anmelden, hilft nur ein Rücksetzcode, aber dieser Kiosk kennt keinen unbenutzten.',
  code: 'Rücksetzcode',
  manager: 'Leitung',
  done: (name) => `${name} kann sich mit der neuen PIN anmelden.`,
  everywhere: 'Der Rücksetzcode ist verbraucht. Erstellen Sie einen neuen unter Kioske, Sicherungen, Notfallblatt.',
  here: 'Zu wenige Kioske antworten. Bis die anderen zurück sind, gilt die PIN nur an diesem Kiosk, und ein Neustart verwirft sie. Erstellen Sie danach einen neuen Rücksetzcode.',
};

export const clerkMenu: Catalogue['clerkMenu'] = {
  open: (name) => `${name}: Schicht, Sperren und Abmelden`,
  noShift: 'Keine Schicht offen',
  shift: (n) => `Schicht ${n} offen`,
  noSale: 'Lade öffnen',
  noSaleHint: 'Ohne Verkauf, zum Beispiel um einen Schein zu wechseln.',
  drawerOpens: 'Die Lade wird geöffnet. Bleibt sie zu, den Schlüssel verwenden.',
  lock: 'Bildschirm sperren',
  lockHint: 'Der Warenkorb bleibt. Entsperren mit PIN.',
  signOut: 'Abmelden',
  signOutHint: 'Die Schicht bleibt für die Ablösung offen.',
};

export const approval: Catalogue['approval'] = {
  title: 'Genehmigung nötig',
  text: 'Dafür muss ein berechtigter Mitarbeiter seine PIN eingeben. Sie bleiben angemeldet.',
  actions: {
    refund: (sale) => `Erstattung von Verkauf ${formatId(sale)}`,
    inCash: (amount) => `${amount} in bar`,
    toCard: (amount) => `${amount} auf die Karte`,
    payment: (sale, kind) => `Zahlungsart von Verkauf ${formatId(sale)} ändern auf: ${kind}`,
    replace: (sale) => `Tickets von Verkauf ${formatId(sale)} ersetzen`,
    undoScan: 'Einlass rückgängig machen',
    sell: 'Verkaufen',
    cancel: 'Abbrechen, was noch geprüft wird',
    hold: (name) => `Tickets für ${name} reservieren`,
    pickUp: (sale) => `Tickets von Verkauf ${formatId(sale)} aushändigen`,
    print: (sale) => `Für Verkauf ${formatId(sale)} drucken`,
    list: { import: 'Gästeliste importieren', change: 'Gästeliste ändern', erase: 'Gästeliste löschen' },
    event: {
      change: 'Veranstaltung ändern',
      open: 'Verkauf wieder öffnen',
      close: 'Verkauf stoppen',
      postpone: 'Veranstaltung verschieben',
      cancel: 'Veranstaltung absagen',
    },
    package: { change: 'Paket ändern', withdraw: 'Paket zurückziehen' },
    clerk: {
      add: 'Mitarbeiter anlegen',
      addManager: 'Neue Leitung anlegen',
      promote: 'Zur Leitung machen',
      permissions: 'Berechtigungen ändern',
      pin: 'Neue PIN festlegen',
      enable: 'Anmeldung wieder erlauben',
      disable: 'Anmeldung sperren',
      rename: (name) => `In ${name} umbenennen`,
      change: 'Zugang speichern',
    },
    site: 'Name, Zeitzone, Region oder Ticketzeile des Standorts ändern',
    withhold: { confirm: 'Aus dem Verkauf nehmen', release: 'Wieder freigeben' },
  },
  who: 'Genehmigt von',
  pin: 'PIN',
  nobody: 'An diesem Standort hat niemand die Berechtigung dafür.',
  allow: 'Genehmigen',
  own: {
    title: 'Mit Ihrer PIN bestätigen',
    text: 'Geben Sie Ihre aktuelle PIN ein, damit das niemand sonst an Ihrem Bildschirm tun kann.',
    allow: 'Weiter',
  },
};

export const exit: Catalogue['exit'] = {
  open: 'Beenden',
  title: 'Diesen Kiosk beenden?',
  text: 'Der Kiosk wird beendet. Offene Warenkörbe gehen verloren. Nötig ist die PIN eines Mitarbeiters, der Kioske verwalten darf.',
  noClerks: 'Der Kiosk wird beendet. Da noch keine Mitarbeiter angelegt sind, ist keine PIN nötig.',
  closes: 'Der Kiosk wird beendet. Offene Warenkörbe gehen verloren.',
  openShifts: (kiosks: string) =>
    `Ohne diesen Kiosk fehlt die Mehrheit, und keine Schicht lässt sich abschließen. Eine Schicht ist noch offen an: ${kiosks}. Schließen Sie zuerst alle Kassen ab.`,
  anyway: 'Trotzdem beenden',
  busy: 'Kiosk wird beendet …',
  failed: (why: string) => `Dieser Kiosk ließ sich nicht beenden: ${why}`,
};

export const setUp: Catalogue['setUp'] = {
  title: 'Zugang für die Leitung anlegen',
  text: 'Danach meldet sich jeder mit einer PIN an, und jeder Verkauf ist einem Mitarbeiter zugeordnet. Die Leitung kann Mitarbeiter, Veranstaltungen und Kioske anlegen.',
  notice: 'Noch keine Mitarbeiter: Jeder hat Vollzugriff.',
  open: 'Leitung anlegen',
  pin: 'PIN, 4 bis 12 Ziffern',
  repeatPin: 'PIN wiederholen',
  pinMismatch: 'Die PINs stimmen nicht überein.',
  trivialPin: 'Zu leicht zu erraten. Ziffern ohne Muster wählen, am besten sechs oder mehr.',
  create: 'Anlegen',
};

export const clerks: Catalogue['clerks'] = {
  add: 'Neuer Mitarbeiter',
  none: 'Keine Mitarbeiter',
  search: 'Name suchen',
  former: 'Ehemalige Mitarbeiter',
  formerName: (name) => `${name} (ehemalig)`,
  nameTaken: 'So heißt schon jemand. Ergänzen Sie etwa eine Initiale.',
  inactive: 'Anmeldung gesperrt',
  you: 'Sie',
  manager: 'Leitung: alle Berechtigungen',
  noPermissions: 'Keine Berechtigungen',
  permissionsLabel: 'Berechtigungen',
  permissions: {
    sell: 'Verkaufen',
    void: 'Erstatten',
    reprint: 'Nachdrucken',
    admit: 'Gäste einlassen',
    manual: 'Per Nummer einlassen',
    reports: 'Berichte ansehen',
    events: 'Veranstaltungen verwalten',
    kiosks: 'Kioske verwalten',
    clerks: 'Mitarbeiter verwalten',
  },
  newPin: 'Neue PIN (optional)',
  signsOut: (name) => `Beim Speichern wird ${name} überall abgemeldet. Dann gilt nur die neue PIN.`,
  ownPin: {
    title: 'Eigene PIN ändern',
    text: 'Die Änderung meldet Sie an allen Kiosken ab.',
    new: 'Neue PIN, 4 bis 12 Ziffern',
    old: 'Aktuelle PIN',
  },
  active: 'Anmeldung erlaubt',
};
