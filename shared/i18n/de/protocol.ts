import type { Catalogue } from '../catalogue';
import { pluralize } from '../pluralize';

export const protocol: Catalogue['protocol'] = {
  state: (role, ballot) => `${role}, Runde ${ballot} zugesagt`,
  roles: {
    leader: 'Hauptkiosk',
    follower: 'Folgt',
    candidate: 'Kandidat',
    learner: 'Liest mit',
    founding: 'Startet',
    removed: 'Entfernt',
    faulty: 'Gestoppt',
  },
  pause: 'Anhalten',
  paused: 'Angehalten: Neue Nachrichten fehlen',
  resume: 'Weiter',
  diagram: 'Nachrichten, die dieser Kiosk gesendet und empfangen hat',
  scope: 'Nur eigene Nachrichten',
  housekeeping: 'Routine',
  housekeepingHint: 'Auch zeigen, was die Kioske von selbst tun, etwa leere Einträge, Druckvermerke und Vorräte',
  folds: {
    repeat: 'Einige Nachrichten wurden wiederholt',
    catchUp: 'Ein Kiosk holt im Protokoll auf',
    barrier: 'Die Mitglieder bestätigen, dass sie das Protokoll haben',
    lateHeartbeat: 'Ein Lebenszeichen kam verspätet',
  },
  leads: 'führt',
  arrow: (from, to) => `Von Kiosk ${from} an ${to}:`,
  skipped: (count) => `${count} ausgelassen`,
  tooFast: 'Zu viele Nachrichten zum Zeichnen, die meisten werden ausgelassen. Zum Lesen anhalten.',
  notKept: 'Diese Nachrichten sind nicht mehr gespeichert.',
  showElection: (ballot) => `Wahl zu Runde ${ballot} anzeigen`,
  showSlot: (slot) => `Nachrichten zu Eintrag ${slot} anzeigen`,
  lastSlots: 'Einträge und Stimmen',
  chosen: 'beschlossen',
  accepted: 'akzeptiert',
  votes: (kiosks) => `Hier gesehene Stimmen: ${kiosks}`,
  votesHint:
    'Ein „slot“ ist ein Eintrag und steht fest, sobald er „chosen“ ist. Ein „ballot“ ist eine Runde (Zähler.Priorität.Kiosk); die höchste gewinnt. Ein Punkt nennt einen Kiosk, dessen Stimme hier ankam.',
  slots: (first, last) => (first === last ? `Eintrag ${first}` : `die Einträge ${first} bis ${last}`),
  say: {
    nothing: 'Noch keine Nachrichten. Sie erscheinen hier, sobald etwas verkauft wird.',
    founded: 'Eintrag 1 nennt die ersten Mitglieder. Alle haben ihn unterschrieben.',
    noMajority: (reached, members) =>
      `Dieser Kiosk erreicht ${reached} von ${pluralize(members, 'Kiosk', 'Kiosken')}. Ohne Mehrheit wird nichts beschlossen.`,
    reserve: 'Er verkauft nur seinen Vorrat: wenige Tickets, die er vorher bekommen hat.',
    forward: (from, to) => `Kiosk ${from} gibt einen Auftrag an Kiosk ${to} weiter, denn nur der Hauptkiosk macht Vorschläge.`,
    accept: (leader, what) => `Kiosk ${leader}, der Hauptkiosk, bittet die anderen, ${what} zu akzeptieren.`,
    acceptAgain: (leader, what) =>
      `Kiosk ${leader} führt jetzt. Eine Zusage meldete ${what}, vielleicht schon beschlossen. Also muss er dasselbe erneut vorschlagen.`,
    accepted: (voter, what) => `Kiosk ${voter} hat ${what} akzeptiert. Zum Beschluss braucht es eine Mehrheit.`,
    acceptedToBuyer: (voter, buyer, what) =>
      `Kiosk ${voter} hat ${what} akzeptiert und meldet das auch Kiosk ${buyer}, der auf den Verkauf wartet.`,
    counted: (slot, buyer, votes, members) =>
      `Eintrag ${slot} ist beschlossen: Kiosk ${buyer} hat selbst ${votes} von ${members} Stimmen gezählt.`,
    noCommit: 'Er muss nicht auf das Commit warten.',
    chosenByVotes: (slot, votes, members) =>
      `Eintrag ${slot} ist beschlossen: ${votes} von ${members} ${votes === 1 ? 'hat' : 'haben'} ihn akzeptiert.`,
    chosen: (slot) => `Eintrag ${slot} ist beschlossen: Der Hauptkiosk meldet eine Mehrheit.`,
    stable: 'Solange der Hauptkiosk bleibt, genügt ein Accept.',
    members: (members, majority) =>
      `Ein Eintrag, beschlossen wie jeder Verkauf, macht die Kioske ${members} zu Mitgliedern. Ihre Mehrheit ist ${majority}.`,
    finishedSale: (slot, leader) =>
      `Der Verkauf in Eintrag ${slot} ist gerettet. Er war noch offen; Kiosk ${leader} hat ihn mit Prepare gefunden und abgeschlossen.`,
    finished: (slot, leader) => `Eintrag ${slot} war noch offen. Kiosk ${leader} hat ihn mit Prepare gefunden und abgeschlossen.`,
    fetching: (kiosk, from) => `Kiosk ${kiosk} hat Kiosk ${from} um beschlossene Einträge gebeten.`,
    served: (kiosk, to, what) => `Kiosk ${to} hatte ${what} verpasst. Kiosk ${kiosk} hat ihm eine Kopie gesendet.`,
    fetched: (kiosk, what) => `Kiosk ${kiosk} hat ${what} nachgeholt.`,
    prepare: (candidate, ballot) =>
      `Kiosk ${candidate} sendet Prepare für Runde ${ballot}, um frühere Hauptkioske auszuschließen und zu erfahren, was offen blieb.`,
    prepareAfterLoss: (candidate, lost, ballot) =>
      `Kiosk ${candidate} hört Kiosk ${lost} nicht mehr. Er sendet Prepare für Runde ${ballot}, um ihn auszuschließen und zu erfahren, was offen blieb.`,
    prepareAgain: (leader, kiosk) =>
      `Kiosk ${leader} führt schon und bittet auch Kiosk ${kiosk} um seine Zusage. Ein Prepare ohne Antwort wird wiederholt.`,
    promise: (voter, candidate, ballot) =>
      `Kiosk ${voter} sagt Kiosk ${candidate} zu, Runden vor ${ballot} abzulehnen. Er hat keinen offenen Eintrag zu melden.`,
    promiseWithSlots: (voter, candidate, what) =>
      `Kiosk ${voter} sagt zu, ältere Runden abzulehnen, und meldet ${what} als akzeptiert. Das muss Kiosk ${candidate} zuerst abschließen.`,
    reject: (voter, ballot) => `Kiosk ${voter} lehnt Runde ${ballot} ab, weil er eine höhere zugesagt hat.`,
    leader: (leader, ballot) => `Kiosk ${leader} führt: Eine Mehrheit hat Runde ${ballot} zugesagt. Das gilt für alle weiteren Einträge.`,
    follower: (kiosk) => `Kiosk ${kiosk} gibt seine Runde auf und folgt wieder.`,
    handOver: (from, to) => `Kiosk ${from} bittet Kiosk ${to}, Hauptkiosk zu werden.`,
    barrier: 'Die Mitglieder wechseln. Zuvor braucht eine Mehrheit der neuen das ganze Protokoll.',
    missed: (kiosk) => `Kiosk ${kiosk} hat ein Lebenszeichen nicht rechtzeitig beantwortet.`,
    connected: (kiosk) => `Die Verbindung zu Kiosk ${kiosk} steht.`,
    disconnected: (kiosk) => `Die Verbindung zu Kiosk ${kiosk} ist getrennt.`,
  },
};

export const guide: Catalogue['guide'] = {
  title: 'Anleitung',
  hide: 'Anleitung ausblenden',
  hidden: 'Unter „Zusehen“ holt „Anleitung“ sie zurück.',
  count: (step, steps) => `${step}/${steps}`,
  steps: {
    buy: 'Drei Kassen, ein Bestand',
    show: 'Drei Kopien eines Protokolls',
    rescue: 'Absturz mitten im Verkauf',
    majority: 'Die Mehrheit verlieren',
    restart: 'Neu starten und aufholen',
    grow: 'Von drei auf fünf wachsen',
    split: 'Zwei von dreien abteilen',
    outvote: 'Die Mehrheit verkauft weiter',
    mend: 'Das Netz flicken',
    retire: 'Einen Kiosk stilllegen',
  },
  end: 'Das war Multi-Paxos',
  stuck: 'Die Demo braucht einen Neubeginn',
  actions: { slowMotion: 'Verlangsamen', retire: 'Stilllegen', season: 'Saison ergänzen', afresh: 'Neu beginnen' },
  afreshTitle: 'Neu beginnen?',
  afreshText: 'Das löscht die Demo mit all ihren Verkäufen. Die Fenster schließen sich, und drei neue öffnen sich.',
  how: {
    buy: (seller) => `Drei Kioske verkaufen aus einem Bestand, ohne Server.\nAn Kiosk ${seller} „Kaufen“ drücken.`,
    show: (at) =>
      `Jeder Kiosk hat den Verkauf im Protokoll, oben im Fenster.\nIm Druckdialog „Drucken“ und dann „Fertig“ drücken. An Kiosk ${at} „Anzeigen“ drücken, für das ganze Protokoll.`,
    slowMotion:
      'Oben steht die Einigung: Der Hauptkiosk hat Accept gesendet, und eine Mehrheit hat angenommen.\n„Verlangsamen“ drücken, um dem nächsten Verkauf zu folgen.',
    rescue: (leader, seller) =>
      `Kiosk ${leader} führt. Er soll mitten in einem Verkauf ausfallen.\nAn Kiosk ${leader} „Absturz“ und dann „Im Verkauf“ drücken. An Kiosk ${seller} „Kaufen“ drücken.`,
    election: 'Die Kioske wählen einen Hauptkiosk.\nEinen Moment warten.',
    again:
      'Ist der Hauptkiosk ausgefallen, wählen die anderen nun neu. Der neue findet den offenen Verkauf und vollendet ihn.\nOben zusehen. Geht es nach einer halben Minute nicht weiter, „Neustart“ drücken.',
    majority: (kiosk) =>
      `Der neue Hauptkiosk hat den Verkauf vollendet. Die Kioske verkaufen weiter, solange sie eine Mehrheit sind.\nAn Kiosk ${kiosk} „Absturz“ drücken und bestätigen.`,
    refuse: (seller) => `Die Mehrheit fehlt, also muss ein Verkauf abgelehnt werden.\nAn Kiosk ${seller} „Kaufen“ drücken.`,
    refuseWithReserve: (seller, event) =>
      `Die Mehrheit fehlt. Ein Kiosk verkauft nun nur seinen Vorrat für ${event}.\nAn Kiosk ${seller} „Kaufen“ drücken.`,
    restartAll:
      'Der Verkauf wurde abgelehnt. Die abgestürzten Kioske wissen noch alles und holen nach, was sie verpasst haben.\nUnten „Neustart“ drücken.',
    restart: 'Ein Kiosk läuft nicht.\nUnten „Neustart“ drücken.',
    plugIn: (kiosk) => `Kiosk ${kiosk} ist nicht verbunden.\nIst er vom Netz getrennt, dort „Verbinden“ drücken.`,
    plugInHere: 'Dieser Kiosk ist vom Netz getrennt.\nUnten „Verbinden“ drücken.',
    catchUp: 'Die Kioske finden einander und holen auf.\nEinen Moment warten.',
    grow: (at) =>
      `Alle Protokolle sind wieder gleich. Ein neuer Kiosk erhält seine Stimme durch einen Eintrag.\nAn Kiosk ${at} „Erweitern“ drücken.`,
    growMore: (at) => `Nun stimmen vier Kioske ab.\nAn Kiosk ${at} noch einmal „Erweitern“ drücken.`,
    split: 'Fünf stimmen ab, drei sind also die Mehrheit. Nun werden die Kioske 1 und 4, links, abgetrennt.\nUnten „Teilen“ drücken.',
    minority: (seller) => `Das Netz ist geteilt. Die beiden links sind keine Mehrheit.\nAn Kiosk ${seller} „Kaufen“ drücken.`,
    outvote: (seller) => `Links wurde der Verkauf abgelehnt. Die anderen drei sind eine Mehrheit.\nAn Kiosk ${seller} „Kaufen“ drücken.`,
    mend: 'Das Ticket ist verkauft, fehlt aber in den beiden Protokollen links.\nIm Druckdialog „Später“ drücken. Dann „Flicken“ drücken: Sie holen auf.',
    mendFirst: 'Das Netz ist geteilt.\nGeht es hier nicht weiter, unten „Flicken“ drücken.',
    retire: (kiosk) => `Alle fünf haben wieder dasselbe Protokoll. Nun soll Kiosk ${kiosk} für immer ausscheiden.\n„Stilllegen“ drücken.`,
    end: 'Der stillgelegte Kiosk verkauft nicht mehr. Jede Mehrheit hat weiter verkauft, und kein Ticket doppelt.\n„Saison ergänzen“ bringt mehr Spiele, Vorverkauf und Abholung.',
    endOfSeason:
      'Die Saison ist im Verkauf, mit Abholung und Eingang. Das zweite Spiel verkauft ein Kiosk auch ohne Netz.\nDazu dieses Spiel wählen, „Trennen“ und dann „Kaufen“ drücken.',
    soldOut: 'Alle Tickets sind verkauft.\n„Neu beginnen“ drücken, für einen neuen Bestand.',
    gamesOver: 'Kein Spiel ist mehr im Verkauf.\n„Neu beginnen“ drücken, für ein neues.',
    tooFew: 'Dieser Schritt braucht fünf Kioske, doch einer ist stillgelegt.\n„Neu beginnen“ drücken.',
  },
};
