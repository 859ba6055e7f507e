// Texts for setting up a kiosk and for changing the members of the site.

import { formatAge } from '../age';
import type { Catalogue } from '../catalogue';
import { nav } from './frame';

export const assistant: Catalogue['assistant'] = {
  title: 'Diesen Kiosk einrichten',
  welcome: 'Was soll dieses Gerät tun?',
  installerFor: (place) => `Dieses Programm ist für ${place}.`,
  flows: {
    create: {
      title: 'Standort anlegen',
      hint: 'Das ist Ihr erster Kiosk.',
    },
    join: { title: 'Standort beitreten', hint: 'Sie haben schon einen Kiosk.' },
    startOver: { title: 'Mit einem Code neu anfangen', hint: 'Ein anderer Kiosk verkauft. Verkäufe übergeben und beitreten.' },
    restore: {
      title: 'Wiederherstellen',
      hint: 'Alle Kioske sind verloren. Verwenden Sie eine Sicherung.',
    },
  },
  progress: (flow, step, steps) => `${flow} · Schritt ${step} von ${steps}`,
  search: 'Suchen',

  looking: 'Kioske in diesem Netz werden gesucht …',
  found: {
    title: 'Es gibt schon einen Kiosk',
    text: (host) => `Das Gerät unter ${host} ist ein Kiosk oder wird gerade als Kiosk eingerichtet.`,
    advice:
      'Verkauft es für denselben Ort, treten Sie seinem Standort bei. Zwei Standorte wissen nichts voneinander und würden dieselben Tickets verkaufen.',
    separate: 'Eigenen Standort anlegen',
  },

  siteTitle: 'Ihr Standort',
  siteName: 'Name des Veranstaltungsorts',
  currency: 'Währung',
  timeZone: 'Zeitzone',
  region: 'Region',
  formatSample: (money, time) => `Auf Bildschirmen und Tickets steht dann: ${money} · ${time}`,
  siteHint: (highestPrice) =>
    `Der Name steht auf den Tickets. Die Währung lässt sich später nicht ändern. Ein Ticket oder Paket kostet höchstens ${highestPrice}.`,
  managerTitle: 'Die Leitung',
  managerHint: 'Mit dieser PIN melden Sie sich an.',
  eventTitle: 'Die erste Veranstaltung',
  eventsTitle: 'Ihre Veranstaltungen',
  eventHint: 'Unter „Veranstaltungen“ können Sie später alles ändern.',
  tomorrow: 'Morgen',
  category: 'Normalpreis',
  create: 'Standort anlegen',
  siteSetUp: 'Der Standort ist eingerichtet',
  sheetHint:
    'Sie brauchen dieses Blatt, um eine Sicherung zu öffnen oder wenn die Leitung die PIN vergisst. Drucken Sie es jetzt, und schließen Sie es ein.',

  joinTitle: 'Der Code Ihres Standorts',
  joinHint: 'Den Code zeigt ein laufender Kiosk: „Verwalten“, „Kioske“, dann „Kiosk aufnehmen“.',
  code: 'Code für den Beitritt',
  kioskNameHint: 'Der Name des Kiosks lässt sich später nicht ändern.',
  kioskName: 'Ein Name für diesen Kiosk, etwa Nordtor',
  address: 'Adresse, wie beim Code angezeigt',
  join: 'Beitreten',

  backupTitle: 'Sicherung wählen',
  backupHint: 'Wählen Sie die neueste. Wenn noch ein Kiosk des Standorts läuft, gehen Sie zurück und treten Sie dem Standort bei.',
  noBackups: 'Keine Sicherung gefunden. Stecken Sie den Stick mit den Sicherungen ein oder wählen Sie deren Ordner.',
  ownData: (name) => `Frühere Daten auf diesem Gerät · ${name}`,
  noDate: 'Datum unbekannt',
  browse: 'Anderen Ordner wählen …',
  backupCodeTitle: 'Sicherung öffnen',
  backupCodeHint: (name) => `Geben Sie den Sicherungscode von Ihrem Notfallblatt ein, um ${name} zu öffnen.`,
  checkTitle: 'Ist das Ihre Sicherung?',
  backupSummary: (site, time, sales) => `Standort ${site}, Stand ${time}. Verkäufe: ${sales}.`,
  kiosk: (id, name) => (name === `Kiosk ${id}` ? name : `${name} (Nr. ${id})`),
  laterBackup: (name, sales) => `Das ist nicht die neueste: ${name} endet später. Verkäufe dort: ${sales}.`,
  damagedData: 'Diese Daten sind beschädigt, daher fehlen vielleicht ihre letzten Verkäufe.',
  uncertain: {
    hint: 'Auch das Folgende ist vielleicht geschehen. Es wird nicht gebucht, und diese Tickets werden nicht noch einmal verkauft. Vergleichen Sie es mit Kasse und Kartenterminal. Die Wiederherstellung speichert die Liste im Datenordner unter „exports“, mit dem Vorgehen, falls jemand bezahlt hat.',
    others: 'Die letzten Änderungen fehlen vielleicht. Die Wiederherstellung listet sie im Datenordner unter „exports“ auf.',
    sold: (tickets) => `Verkauft: ${tickets}`,
    refunded: (tickets) => `Erstattet: ${tickets}`,
    used: (tickets) => `Eingelassen: ${tickets}`,
    where: (kiosk, time) => `Kiosk ${kiosk} · ${time}`,
  },
  useLaterBackup: 'Die neueste verwenden',
  otherTaken: (kiosk, name, sales) => `Was Kiosk ${kiosk} ohne Netz getan hat, wird aus ${name} mit wiederhergestellt. Verkäufe: ${sales}.`,
  otherLeftOut: (kiosk, name, sales) =>
    `Was Kiosk ${kiosk} laut ${name} ohne Netz getan hat, bleibt außen vor, denn diese Sicherung besteht die Prüfung nicht, oder ihr Kiosk ist gestohlen oder unbekannt. Verkäufe: ${sales}. Importieren Sie sie später, wenn Sie ihr vertrauen.`,
  uncompared: (n) =>
    `Andere Sicherungen, die nicht verglichen werden konnten: ${n}. Sie brauchen einen anderen Code, sind beschädigt, stammen von einer anderen Seite oder dauerten zu lange. Vielleicht sind sie neuer.`,
  signedBy: (kiosk) => `Signiert von ${kiosk}.`,
  enrolledThrough: (kiosks) => `Beigetreten über ${kiosks}.`,
  stolenHint:
    'Verwenden Sie diese Sicherung nicht, wenn ein hier genannter Kiosk gestohlen oder stillgelegt wurde und ein Fremder sie geschrieben haben könnte.',
  signerStolen:
    'Ein hier genannter Kiosk wurde gestohlen; ein Dieb könnte diese Sicherung geschrieben haben. Wählen Sie eine andere, außer sie war immer in Ihren Händen.',
  noFingerprint: 'Diese Daten haben keinen Fingerabdruck, weil sie der Datenordner eines Kiosks sind. Nur Sie wissen, woher sie kommen.',
  fingerprintMatches: 'Der Fingerabdruck ist derselbe wie auf meinem Notfallblatt',
  trusted: 'Diese Daten stammen von meinem eigenen Kiosk',
  unseenTitle: 'Seit der Sicherung verkaufte Tickets',
  unseenHint:
    'Wie viele Tickets können seit der Sicherung verkauft worden sein? So viele werden eingefroren und nicht verkauft. Vorgeschlagen ist ein Viertel der übrigen. Geben Sie im Zweifel mehr an: Die können Sie später freigeben, bei zu wenigen werden Plätze vielleicht doppelt verkauft.',
  restore: 'Standort wiederherstellen',

  startOver: {
    title: 'Neu anfangen',
    damaged:
      'Die Dateien, die dieses Gerät zu einem Kiosk machen, fehlen oder sind beschädigt. Mit einem Code von einem anderen Kiosk übergibt es seine Verkäufe und macht als neuer Kiosk weiter. War dies der einzige Kiosk, wählen Sie auf dem nächsten Bildschirm „Wiederherstellen“. Seine Daten bleiben erhalten.',
    stopped:
      'Dieser Kiosk ist angehalten, und seine Daten bleiben in jedem Fall erhalten. Wurde das Neuanfangen unterbrochen, fangen Sie erneut neu an, und gehen Sie nicht zurück zum Kiosk: Der Standort hat ihn vielleicht schon stillgelegt.',
    createHint: 'Ein neuer Standort, ohne die alten Verkäufe.',
    back: 'Zurück zum Kiosk',
    handsIn:
      'Dieses Gerät übergibt die Verkäufe und Änderungen, die dem Standort fehlen, außer es ist dort als gestohlen eingetragen. Es bekommt eine neue Nummer und behält Namen und Einstellungen.',
    waiting:
      'Gehen Sie jetzt zu dem Kiosk, der den Code zeigt. Fehlen dem Standort Verkäufe dieses Geräts, müssen sie dort angenommen oder abgelehnt werden.',
  },

  machineTitle: 'Drucker und Schalter',
  noPrinter: 'Kein Drucker gefunden. Schließen Sie jetzt oder später einen an, oder fügen Sie einen Bondrucker hinzu.',
  printer: 'Ticketdrucker',
  testPrint: 'Testseite drucken',
  printing: 'Wird gesendet …',
  tested: 'Die Testseite wurde an den Drucker gesendet.',
  printsAtOnce: 'Nach jedem Verkauf sofort drucken',
  kioskMode: 'Vollbild; Beenden nur mit PIN der Leitung',
  startAtLogin: 'Bei der Anmeldung am Gerät starten',
  finish: 'Verkauf starten',
  testPage: 'Wenn der Rahmen vollständig ist, schneidet der Drucker nichts ab.',
};

export const backups: Catalogue['backups'] = {
  title: 'Sicherungen',
  noTarget: 'Dieser Kiosk sichert noch nicht. Ein Kiosk genügt, denn jede Sicherung enthält die Verkäufe des ganzen Standorts.',
  target: (place) => `Dieser Kiosk sichert nach ${place}`,
  lastGood: (when) => `Letzte gute Sicherung: ${when}`,
  running: 'Eine Sicherung läuft. Sie können dies schließen und weiter verkaufen.',
  explanation:
    'Gesichert wird nach jeder abgeschlossenen Schicht oder Änderung der Kioske und einmal am Tag. Jede Sicherung ist verschlüsselt und geprüft, von den älteren bleiben nur einige erhalten. Zum Wiederherstellen brauchen Sie das Notfallblatt.',
  now: 'Jetzt sichern',
  choose: 'Ort wählen',
  change: 'Ort ändern',
  tapDrive:
    'Tippen Sie auf den Stick oder das Laufwerk für die Sicherungen, und lassen Sie es eingesteckt. Ihre anderen Dateien bleiben unberührt.',
  noDrives: 'Stecken Sie einen USB-Stick in dieses Gerät. Er erscheint hier nach wenigen Sekunden.',
  useFolder: 'Ordner verwenden',
  folder: 'Ganzer Pfad des Ordners',
  ownDisk:
    'Dieser Ordner liegt auf der Festplatte dieses Kiosks, die Sicherungen gingen also mit dem Gerät verloren. Wählen Sie einen USB-Stick oder einen Ordner im Netz.',
  folderHint:
    'Zum Beispiel /mnt/buero/sicherungen oder unter Windows Z:\\Sicherungen. Nehmen Sie einen Ordner im Netz oder einen, der woandershin kopiert wird. Eine Sicherung auf diesem Gerät geht mit ihm verloren.',
  none: 'Die Verkäufe sind nicht gesichert',
  noneText: 'Siehe Kioske, Sicherungen.',
  singleKiosk: 'Keine Sicherung',
  singleKioskText: 'Mehr Geräte und Sicherungen: siehe Kioske.',
  outdated: (date) => `Keine Sicherung seit dem ${date}`,
  failed: 'Die letzte Sicherung ist fehlgeschlagen',
  seeWhy: 'Den Grund sehen Sie unter Kioske, Sicherungen.',
};

export const emergencySheet: Catalogue['emergencySheet'] = {
  title: 'Notfallblatt',
  site: 'Standort',
  date: 'Datum',
  fingerprint: 'Fingerabdruck (Kennung des Standorts)',
  backupCode: 'Sicherungscode',
  resetCode: 'Rücksetzcode (für eine vergessene PIN)',
  resetPurpose:
    'Kann sich niemand von der Leitung anmelden, tippen Sie auf „PIN vergessen?“ und geben Sie den Rücksetzcode ein. Er gilt einmal, für jeden, der ihn hat.',
  withoutResetCode:
    'Dieses Blatt hat keinen Rücksetzcode. Behalten Sie das Blatt, auf dem er steht, oder erstellen Sie unter Kioske, Sicherungen einen neuen.',
  resetCodeElsewhere: 'Nur auf dem Blatt, für das er erstellt wurde',
  noResetCode: 'Keiner',
  newResetCode: 'Neuer Rücksetzcode',
  newResetCodeText:
    'Der Rücksetzcode früherer Blätter gilt dann nicht mehr. Drucken Sie den neuen sofort oder schreiben Sie ihn ab, denn kein Kiosk speichert ihn.',
  keepResetCode: 'Drucken Sie das Blatt jetzt oder schreiben Sie es ab. Der Rücksetzcode wird nie wieder angezeigt.',
  purpose:
    'Wenn alle Kioske verloren sind, wählen Sie auf einem neuen Gerät „Wiederherstellen“. Geben Sie dort den Sicherungscode ein und vergleichen Sie den Fingerabdruck.',
  askManager: 'Fragen Sie die Leitung nach dem Notfallblatt.',
  kept: 'Wir haben das Blatt mit diesem Sicherungscode gedruckt, gespeichert oder abgeschrieben',
  keep: 'Schließen Sie dieses Blatt ein, getrennt von den Kiosken und den Sicherungen. Ohne das Blatt lässt sich keine Sicherung öffnen.',
  thermalPaperWarning: 'Thermopapier verblasst. Falls dies Thermopapier ist, bewahren Sie auch eine Fotokopie auf.',
  copy: 'Dieser Kiosk hat keinen Drucker. Schreiben Sie das Blatt ab, oder drucken Sie es an einem Kiosk mit Drucker.',
  print: 'Blatt drucken',
  printed: 'Das Blatt wurde an den Drucker gesendet.',
  save: 'Als PDF speichern',
  saved: (file) => `Das Blatt wurde als ${file} gespeichert. Verschieben Sie es auf ein anderes Gerät.`,
};

export const kiosks: Catalogue['kiosks'] = {
  title: nav.kiosks,
  self: 'Dieser Kiosk',
  leader: 'Hauptkiosk',
  linked: 'Verbunden',
  notLinked: 'Nicht verbunden',
  loggedAddress: (address) => `Im Protokoll: ${address}`,
  standing: {
    member: 'Mit Stimme',
    joining: 'Mit Stimme',
    learner: 'Ohne Stimme',
    lost: 'Daten verloren',
    removed: 'Entfernt',
    none: 'Ohne Stimme',
  },
  groups: {
    voters: { title: (n) => `Mit Stimme: ${n}`, hint: 'Eingeschaltet lassen. Der Verkauf braucht mehr als die Hälfte.' },
    nonVoters: { title: (n) => `Ohne Stimme: ${n}`, hint: 'Sie verkaufen auch und dürfen jederzeit ausgeschaltet werden.' },
    former: (n) => `Stillgelegt, gestohlen oder zurückgelassen: ${n}`,
  },
  unreported: 'Eingeschaltet lassen, bis er alles gemeldet hat',
  awaitsVoters: (ids) =>
    `Seine Stimme kommt, sobald ${/,/.test(ids) ? `die Kioske ${ids} eingeschaltet oder stillgelegt sind` : `Kiosk ${ids} eingeschaltet oder stillgelegt ist`}.`,
  awaitsFreeVote: 'Neun Kioske haben schon eine Stimme. Seine kommt, sobald einer die eigene abgibt.',
  lag: (n) => (n === 0 ? 'Synchron' : `${n} ${n === 1 ? 'Eintrag' : 'Einträge'} im Rückstand`),
  lastSeen: (seconds) => (seconds === 0 ? 'Kontakt gerade eben' : `Kontakt vor ${formatAge(seconds)}`),
  noPrinter: 'Drucker unbekannt',
  needsNoPrinter: 'Kein Drucker nötig',
  add: 'Kiosk aufnehmen',
  addLabel: (id) => `Kiosk ${id} aufnehmen`,
  start: 'Starten',
  startLabel: (id) => `Kiosk ${id} starten`,
  agreed: (n, total) => `Bestätigungen: ${n} von ${total}`,
  machine: {
    title: 'Dieses Gerät',
    fullScreen: 'Vollbild',
    window: 'Im Fenster',
    atLogin: 'Startet bei der Anmeldung am Gerät',
    byHand: 'Startet nicht bei der Anmeldung am Gerät',
    saved: 'Gespeichert. Das gilt ab dem nächsten Start dieses Kiosks.',
  },
  activityTitle: 'Letzte Ereignisse',
  activity: {
    online: (id) => `Kiosk ${id} ist online`,
    offline: (id) => `Kein Kontakt zu Kiosk ${id}`,
    joined: (id) => `Kiosk ${id} stimmt mit`,
    removed: (id) => `Kiosk ${id} ohne Stimme`,
    leader: (id) => `Kiosk ${id} ist Hauptkiosk`,
  },
  stolen: 'Gestohlen',
  retired: 'Stillgelegt',
  leftBehind: 'Zurückgelassen',
  secondVote: 'Mit einer zweiten Stimme stoppt jeder Ausfall den Verkauf. Vergeben Sie Stimmen, sobald drei Rechner immer laufen.',
  giveVote: 'Stimme geben',
  giveVoteLabel: (id) => `Stimme geben: Kiosk ${id}`,
  takeVote: 'Stimme nehmen',
  takeVoteHint: 'Er verkauft weiter, hat aber keine Reserve und zählt nicht mehr für die Mehrheit.',
  cancelVote: 'Keine Stimme',
  cancelVoteLabel: (id) => `Keine Stimme für Kiosk ${id}`,
  more: 'Mehr',
  moreLabel: (id) => `Mehr zu Kiosk ${id}`,
  makeLeader: 'Als Hauptkiosk',
  makeLeaderHint: 'Er ordnet ab jetzt die Verkäufe. Sonst wählen die Kioske selbst.',
  recovered: (n) => (n === 1 ? 'Einmal wiederhergestellt' : `${n}-mal wiederhergestellt`),
  working: {
    add: (id) => `Kiosk ${id} erhält eine Stimme`,
    remove: (id) => `Kiosk ${id} gibt seine Stimme ab`,
    retire: (id) => `Kiosk ${id} wird stillgelegt`,
    leader: (id) => `Kiosk ${id} wird Hauptkiosk`,
    address: (id) => `Kiosk ${id} erhält eine neue Adresse`,
  },
  loadingHistory: (n) => `Die anderen Kioske laden zuerst den gesamten Verlauf: ${n} %`,
  steps: { contacting: 'Verbindung', catching_up: 'Datenabgleich', voting: 'Abstimmung', member: 'Mit Stimme', selling: 'Verkauf' },
  startFirst: (id) => `Warten auf Kiosk ${id}. Falls er nicht läuft, zuerst starten.`,
  percent: (n) => `${n} %`,
  withdraw: 'Zurücknehmen',
  withdrawing: 'Wird zurückgenommen …',
  withdrawn: (id) => `Zurückgenommen. Für Kiosk ${id} ändert sich nichts`,
  otherChangePending: 'Eine frühere Änderung von diesem Kiosk läuft noch.',
  done: {
    add: (id, members) => `Kiosk ${id} hat eine Stimme. Mit Stimme: ${members}`,
    remove: (id, members) => `Kiosk ${id} verkauft ohne Stimme weiter. Mit Stimme: ${members}`,
    retire: (id) => `Kiosk ${id} ist stillgelegt`,
    leader: (id) => `Kiosk ${id} ist jetzt Hauptkiosk`,
    address: (id) => `Kiosk ${id} ist ab jetzt unter der neuen Adresse zu finden`,
  },
  blockedMajority: 'Stimmen lassen sich ändern, sobald wieder eine Mehrheit verbunden ist.',
  blockedWorking: 'Bitte warten, bis die laufende Änderung abgeschlossen ist.',
};

export const mesh: Catalogue['mesh'] = {
  title: 'Verbindungen',
  bothWays: (a, b) => `Kioske ${a} und ${b} erreichen einander`,
  oneWay: (a, b) => `Nur Kiosk ${a} erreicht Kiosk ${b}`,
  nonVoters: 'In Betrieb ohne Stimme:',
  legendBothWays: 'Beide Richtungen',
  legendOneWay: 'Nur eine Richtung',
};

export const membership: Catalogue['membership'] = {
  title: 'Änderungsverlauf',
  recovery: 'Der Standort wurde wiederhergestellt',
  bootstrap: 'Der Standort wurde eröffnet',
  unknown: 'Eine Änderung der Stimmen',
  theft: (removal) => `${removal} (gestohlen)`,
  members: (ids) => `Mit Stimme: ${ids}`,
  entry: (slot) => `Eintrag ${slot}`,
};
