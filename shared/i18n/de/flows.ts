import type { Catalogue } from '../catalogue';
import { pluralize } from '../pluralize';

export const flows: Catalogue['flows'] = {
  site: 'Dieser Standort',
  ownAddress: (addresses) => `Adresse dieses Kiosks: ${addresses}`,
  kioskName: (id, name) => (name === `Kiosk ${id}` ? name : `Kiosk ${id} (${name})`),
  pin: 'Dafür ist die PIN der Leitung nötig.',
  failureRisk: {
    one: 'Hat nur ein Kiosk eine Stimme, stoppt ein Ausfall jeden Verkauf, und mit der Festplatte kann alles seit der letzten Sicherung verloren gehen. Drei überstehen einen Ausfall.',
    two: 'Haben zwei Kioske eine Stimme, werden beide gebraucht: Fällt einer aus, ruht der Verkauf, bis er zurück ist oder Sie den Standort wiederherstellen. Drei überstehen einen Ausfall.',
  },
  needsMajority:
    'Dafür ist eine Mehrheit der Kioske nötig, und dieser Kiosk hat gerade keine. Die anderen einschalten oder das Netz prüfen.',
  restarting: 'Der Kiosk startet neu …',

  restart: {
    installed: 'Update installiert',
    byItself: 'Einfach weiterarbeiten. Der Kiosk startet von selbst neu, wenn ihn niemand benutzt.',
    needsManager: 'Update installiert: Die Leitung muss diesen Kiosk neu starten',
    startOthers: 'Starten Sie zuerst ausgeschaltete Kioske. Das kann schon genügen.',
    missing: (kiosk) => `Kiosk ${kiosk} ist nach seinem Update nicht zurückgekommen`,
    missingText: 'Kein weiterer Kiosk startet von selbst neu. Ihn starten oder wieder die alte Version installieren lassen.',
    open: 'Für das Update neu starten',
    text: (from, to) => `Der Kiosk wechselt von Version ${from} zu ${to}. Die Schicht bleibt offen, ein Warenkorb wird aber geleert.`,
    waits: 'Ein anderer Kiosk startet gerade neu. Warten, bis er zurück ist.',
    ended: 'Ein Kiosk ist nach seinem Update nicht rechtzeitig zurückgekommen. Das kann auch diesem passieren.',
    needsKiosk: 'Der Verkauf kann an allen Kiosken stillstehen, bis dieser zurück ist. Einen ruhigen Moment wählen.',
    confirm: 'Jetzt neu starten',
    backSoon: 'Er wird aktualisiert und ist gleich wieder da.',
  },

  finishUpdate: {
    notice: (version) => `Alle laufenden Kioske haben Version ${version}`,
    noticeText: 'Das Update abschließen, wenn es sich bewährt hat.',
    open: 'Update abschließen',
    text: (version) => `Nach einer Sicherung werden die Neuerungen von Version ${version} eingeschaltet. Der Verkauf läuft weiter.`,
    noWayBack: 'Danach führt kein Weg zur alten Version zurück.',
    kiosksOff: (kiosks) => `Ausgeschaltet: Kiosk ${kiosks}. Ein Kiosk mit der alten Version arbeitet erst nach seinem Update wieder.`,
    noBackups: 'Zuerst ist eine Sicherung nötig. Hier Sicherungen einrichten oder das Update an einem Kiosk abschließen, der sichert.',
    confirm: 'Sichern und abschließen',
    backingUp: 'Die Sicherung läuft …',
    done: 'Das Update ist abgeschlossen.',
  },

  venue: {
    title: 'Name, Zeitzone, Region',
    ticketLine: 'Zeile auf jedem Ticket (optional)',
    ticketLineHint: 'Zum Beispiel Ihre Regeln für Erstattungen oder ein Sponsor.',
    keepTimes: (n) =>
      `Uhrzeit ${n === 1 ? 'der kommenden Veranstaltung' : `von ${n} kommenden Veranstaltungen`} in der neuen Zeitzone beibehalten`,
    done: 'Für alle Kioske gespeichert. Schon gedruckte Tickets bleiben gültig.',
  },

  add: {
    title: 'Einen Kiosk aufnehmen',
    enter: 'Am neuen Rechner „Standort beitreten“ oder „Neu anfangen“ wählen und diesen Code eingeben.',
    address: 'Er muss in diesem Netz sein. Falls er nach einer Adresse fragt:',
    endsWithLock: 'Für mehr Zeit den Bildschirm antippen.',
    timeLeft: (time) => `Gilt einmal, noch ${time} Min. Lassen Sie diesen Dialog offen.`,
    question: 'Ist der neue Rechner immer eingeschaltet?',
    alwaysOn: {
      title: 'Immer eingeschaltet',
      hint: (voters, mayFail) =>
        `Er erhält eine Stimme. Mit ${voters} Stimmen verkauft der Standort weiter, wenn ${mayFail} davon ${mayFail === 1 ? 'ausfällt' : 'ausfallen'}.`,
      third: (kiosks) =>
        `Er erhält eine Stimme, und danach können Sie ${kiosks} eine geben. Drei Stimmen überstehen einen Ausfall. Bei nur zweien stoppt jeder Ausfall den Verkauf.`,
    },
    sometimesOff: { title: 'Manchmal aus', hint: 'Er verkauft ohne Stimme und darf jederzeit ausgeschaltet werden, etwa ein Laptop.' },
    second: {
      question: 'Soll der zweite Rechner eine Stimme haben? Das lässt sich später ändern.',
      vote: { title: 'Mit Stimme', hint: 'Jeder Verkauf steht auf zwei Festplatten. Ist aber einer der Rechner aus, ruht der Verkauf.' },
      noVote: {
        title: 'Ohne Stimme',
        hint: 'Er darf jederzeit aus sein, verkauft aber nur, solange dieser Kiosk läuft. Ein Verkauf steht vielleicht nur auf dessen Festplatte.',
      },
    },
    proposed: 'Vorschlag',
    thirdVote: 'Bei zwei Stimmen stoppt jeder Ausfall den Verkauf. Geben Sie eine dritte einem Rechner, der immer eingeschaltet ist.',
    giveVote: (kiosk) => `${kiosk} eine Stimme geben`,
    sellsAtOnce: 'Der neue Kiosk verkauft sofort.',
    expired: 'Dieser Code gilt nicht mehr. Lassen Sie sich einen neuen geben.',
    failed:
      'Ein Rechner hat den Code benutzt, aber der Standort konnte das nicht bestätigen. Prüfen Sie, ob die anderen Kioske laufen, und nehmen Sie einen neuen Code.',
    newCode: 'Neuer Code',
    joining: (kiosk) => `${kiosk} hat den Code benutzt`,
    joiningText: 'Er lädt die Verkäufe. Sie können diesen Dialog schließen.',
    unknownMachine: 'Das ist nicht unser Rechner',
    joined: {
      has: (kiosk) => `${kiosk} verkauft und hat eine Stimme.`,
      comes: (kiosk) => `${kiosk} verkauft und erhält seine Stimme von selbst.`,
      none: (kiosk) => `${kiosk} verkauft und darf jederzeit ausgeschaltet werden.`,
    },
    another: 'Weiteren Kiosk aufnehmen',
  },

  replace: {
    open: 'Ersetzen',
    hint: 'Ein neuer Rechner tritt an seine Stelle, und der alte wird stillgelegt.',
    title: (id) => `Kiosk ${id} ersetzen`,
    takesName: (name) => `Der neue Rechner übernimmt den Namen „${name}“, gleich welcher Name dort eingegeben wird.`,
    retireLater: (id) => `Wenn Sie ihn schließen, legen Sie danach Kiosk ${id} still: in seiner Zeile „Mehr“, dann „Stilllegen“ wählen.`,
    unfinished: (successor) => `Kiosk ${successor} ersetzt ihn: zum Abschluss „Mehr“, dann „Ersetzen“ wählen`,
    joined: (successor) => `Der neue Rechner ist als Kiosk ${successor} beigetreten.`,
    retireNow: 'Legen Sie jetzt den alten Kiosk still.',
  },

  retire: {
    open: 'Stilllegen',
    hint: 'Er verkauft nicht mehr und verlässt den Standort für immer.',
    title: (id) => `Kiosk ${id} stilllegen`,
    connected: (kiosk) =>
      `${kiosk} verkauft nicht mehr, gibt einen Vorrat zurück und verlässt den Standort für immer. Lassen Sie ihn bis dahin eingeschaltet.`,
    unreachable: (kiosk) => `${kiosk} antwortet nicht, aber seine Schlüssel gelten noch.`,
    unreachableWithReserve: (kiosk) =>
      `${kiosk} antwortet nicht. Er verkauft vielleicht noch aus seinem Vorrat, und seine Schlüssel gelten noch.`,
    leftBehind: (kiosk) =>
      `${kiosk} wurde bei einer Wiederherstellung zurückgelassen. Ist er stillgelegt, merkt dieser Standort nicht mehr, wenn er aus seinem eigenen Protokoll verkauft.`,
    switchOnFirst: (kiosks) =>
      `Schalten Sie zuerst ein: ${kiosks}. Ein Kiosk, der aus war, seit die verbleibenden Kioske mit Stimme dazukamen, kennt keinen davon und müsste neu anfangen.`,
    openShift: (kiosk) =>
      `An ${kiosk} ist noch eine Schicht offen. Zählen und schließen Sie sie zuerst unter „Schicht“, solange das Geld zur Hand ist.`,
    lastBackups: (kiosk) => `Nur ${kiosk} macht Sicherungen. Wählen Sie dafür an einem anderen Kiosk einen Ort.`,
    inPossession: 'Wir haben den Rechner, und er ist ausgeschaltet',
    missing: 'Wir haben ihn nicht: als gestohlen eintragen',
    afterwards: (cost) => `Danach gilt: ${cost}`,
    onlyKiosk:
      'Dies ist der einzige Kiosk mit Stimme, er lässt sich nicht stilllegen. Nehmen Sie zuerst einen weiteren auf, oder geben Sie einem anderen eine Stimme.',
    done: (kiosk) => `${kiosk} ist stillgelegt.`,
    reserveLeft: (n) => `Er konnte seinen Vorrat nicht zurückgeben. Tickets, die gesperrt bleiben, bis Sie sie freigeben: ${n}.`,
    disposalHint:
      'Der Rechner hat noch die Daten des Standorts. Bevor Sie ihn weggeben, löschen oder zerstören Sie seine Festplatte. Um ihn wieder zu benutzen, wählen Sie dort „Neu anfangen“.',
  },

  writeOff: {
    open: 'Zum Verkauf freigeben',
    correct: 'Weitere freigeben',
    keep: 'Gesperrt lassen',
    title: 'Unverkaufte Tickets freigeben',
    question:
      'Können Tickets verkauft worden sein, die unter „Verkäufe“ fehlen? Wählen Sie „Keines“ nur, wenn Sie sicher sind. Die Kasse beweist es nicht: Eine Freikarte bringt kein Geld, und eine Erstattung kann einen Verkauf verdecken.',
    enterFirst:
      'Lässt sich ein verlorener Kiosk starten, lassen Sie ihn zuerst neu anfangen. Ist seine Festplatte lesbar, stecken Sie einen Stick mit seinem Datenordner ein.',
    signInToImport: 'Um vorher Verkäufe von einem USB-Stick zu importieren, muss die Schichtleitung angemeldet sein.',
    import: (file) => `${file} importieren`,
    imported: (n) => `Die Daten wurden importiert. Neue Verkäufe: ${n}.`,
    differences: (file) => `Was sonst abweicht, steht in ${file}.`,
    inDoubt: (event, n) => `${event}: ${n} fraglich`,
    none: 'Keines verkauft',
    some: (n) => `Vielleicht: ${n} gesperrt lassen`,
    handedIn: 'Die Verkäufe wurden übergeben. „Keines“ stimmt also, außer ein Rechner lief mit einer alten Kopie oder hat einen Klon.',
    admitted: (n) => `Am Eingang gesehen: ${n}. Deshalb bleiben alle gesperrt, bis diese Verkäufe übergeben sind.`,
    noneOfTheRest: '„Keines“ für alle offenen Fragen',
    preview: (freed, kept) => `Freizugeben: ${freed}. Weiter gesperrt: ${kept}.`,
    raiseTotal:
      'Niemand weiß, welche Nummern verkauft wurden. Deshalb bleiben alle gesperrt, bis die alten Daten übergeben sind. Um Plätze zu verkaufen, die sicher frei sind, erhöhen Sie die Gesamtzahl unter „Programm“.',
    lowerTotal: 'Haben Sie für diese Tickets eine Gesamtzahl erhöht, senken Sie sie unter „Programm“ wieder, sonst wird zu viel verkauft.',
    leftBehind: 'die bei einer Wiederherstellung zurückgelassenen',
    neverSellsAgain: (kiosks) => `Diese können mit ihren alten Daten nie wieder verkaufen: ${kiosks}`,
    nothingLeft: 'Es warten keine Tickets auf die Freigabe.',
    done: (freed, kept) => `Wieder im Verkauf: ${freed}. Weiter gesperrt: ${kept}.`,
  },

  stolen: {
    open: 'Gestohlen',
    hint: 'Er ist gestohlen oder verschwunden. Für immer aussperren.',
    title: (id) => `Kiosk ${id} als gestohlen eintragen`,
    text: (kiosk) =>
      `${kiosk} wird ausgesperrt und entfernt. Sein Vorrat bleibt aus dem Verkauf, und der Eingang weist Tickets ab, die er nicht gemeldet hat. Seine anderen Tickets bleiben gültig.`,
    irreversible: 'Das lässt sich nicht zurücknehmen. Taucht der Rechner wieder auf, muss er neu anfangen.',
    enrolled:
      'Diese Kioske sind über ihn beigetreten, und auch ein Dieb kann Kioske aufnehmen. Kreuzen Sie nur die an, die Sie nicht aufgenommen haben oder nicht kennen: Sie werden ebenfalls für immer ausgesperrt.',
    addedAt: (kiosk, time) => `${kiosk}, aufgenommen ${time}`,
    confirm: 'Als gestohlen eintragen',
    leftBehind: (kiosk) =>
      `${kiosk} wurde bei einer Wiederherstellung zurückgelassen, dieser Standort kann ihn nicht anhalten. Er verkauft vielleicht weiter dieselben Plätze, und der Eingang weist seine neuen Tickets ab. Wenn Sie ihn erreichen, lassen Sie ihn stattdessen neu anfangen.`,
    notInPossession: 'Er ist nicht in unseren Händen',
    leftBehindDone: (kiosk) =>
      `${kiosk} ist als gestohlen eingetragen und hält den Verkauf hier nicht mehr auf. Jener Rechner verkauft vielleicht weiter.`,
    stopsSales:
      'Der Standort verlöre seine Mehrheit, und der Verkauf stünde still, bis Sie andere Kioske einschalten oder den Standort wiederherstellen. Das vermeiden Sie, wenn Sie den Kiosk zuerst stilllegen.',
    retireFirst: (id) => `Kiosk ${id} zuerst stilllegen`,
    afterRetiring: 'Er ist noch nicht ausgesperrt. Wählen Sie „Weiter“ und tragen Sie ihn als gestohlen ein.',
    confirmMore: 'Auch diese als gestohlen eintragen',
    done: (kiosk) => `${kiosk} ist ausgesperrt.`,
    onlyHere: (kiosk) => `${kiosk} ist nur an diesem Kiosk ausgesperrt.`,
    beforeConnecting:
      'Tun Sie dasselbe an jedem laufenden Kiosk. Bevor Sie etwas verbinden, tragen Sie jeden Kiosk als gestohlen ein, den der Dieb erreicht haben kann, auch wenn er aus ist. Verbinden Sie dann die übrigen oder, wenn sie keine Mehrheit sind, stellen Sie den Standort wieder her.',
    backups: (id) =>
      `Der Dieb hat den Sicherungscode und könnte jede Sicherung lesen, die er in die Hände bekommt, auch eine spätere. Schließen Sie die Sicherungen weg und notieren Sie „Kiosk ${id} gestohlen“ auf dem Notfallblatt, damit niemand eine von ihm signierte Sicherung wiederherstellt.`,
    changePins: 'PINs ändern',
    showShifts: 'Schichten anzeigen',
    pins: 'Ein Dieb kann die PINs aus der Festplatte ermitteln. Geben Sie daher unter „Mitarbeiter“ allen eine neue PIN. Erstellen Sie dann unter „Sicherungen“ einen neuen Rücksetzcode.',
    shift:
      'Ist dort noch eine Schicht offen, wählen Sie sie unter „Schicht“ und schließen Sie sie ab. Zählen Sie 0, wenn das Bargeld weg ist.',
  },

  address: {
    open: 'Adresse ändern',
    hint: 'Er läuft unter einer neuen Netzadresse und wird nicht gefunden.',
    title: (id) => `Adresse von Kiosk ${id} ändern`,
    text: (id) => `Öffnen Sie an Kiosk ${id} „Kioske“. Geben Sie hier ein, was dort als „Adresse dieses Kiosks“ steht.`,
    field: 'Neue Adresse',
    invalid: 'Die Adresse mit ihrem Port eingeben, zum Beispiel 192.168.1.20:7401.',
    found: (id) => `Kiosk ${id} ist verbunden.`,
    trying: (id) => `Dieser Kiosk versucht es jetzt unter der neuen Adresse. Kiosk ${id} erscheint als verbunden, sobald er antwortet.`,
  },

  recover: {
    offer: 'Kioske für immer verloren? Wiederherstellen',
    title: 'Standort wiederherstellen',
    text: 'Wenn Sie wiederherstellen, macht dieser Kiosk allein weiter, ohne die Verkäufe und Änderungen, die nur die fehlenden Kioske kennen, etwa die Absage eines Spiels. Versuchen Sie zuerst, diese zurückzuholen: Es genügt, eine Festplatte in einen anderen Rechner zu setzen.',
    splitBrainWarning:
      'Ein Kiosk, der nur abgeschnitten ist, verkauft vielleicht gerade. Tickets würden dann doppelt verkauft. Sehen Sie nach. Wurden diese Rechner durch andere ersetzt, lassen Sie diesen Kiosk stattdessen neu anfangen.',
    notReplaced: 'Die fehlenden Kioske wurden nicht durch andere Rechner ersetzt',
    onlyOne: 'Stellen Sie nur an einem Kiosk wieder her. Zwei würden dieselben Tickets verkaufen, gleich welche Anzahl Sie angeben.',
    isOff: (kiosk) => `${kiosk} ist ausgeschaltet oder zerstört`,
    progress: (n) =>
      `Dieser Kiosk hat ${pluralize(n, 'Eintrag', 'Einträge')} im Protokoll. Ist noch ein anderer übrig, vergleichen Sie diese Zahl und nehmen Sie den mit den meisten.`,
    otherKioskAhead: (kiosk) => `${kiosk} kennt vielleicht mehr Verkäufe als dieser. Stellen Sie den Standort dort wieder her.`,
    notNeeded: 'Dieser Kiosk hat eine Mehrheit, es gibt also nichts wiederherzustellen.',
    unseenHint:
      'Wie viele Tickets können die fehlenden Kioske ohne diesen verkauft haben? Zählen Sie Freikarten und wieder erstattete Tickets mit. So viele werden eingefroren und nicht verkauft. Vorgeschlagen ist ein Viertel der übrigen. Geben Sie im Zweifel mehr an: Die können Sie später freigeben, bei zu wenigen werden Plätze vielleicht doppelt verkauft.',
    unseen: (event, left) => `${event}: vielleicht verkaufte Tickets, von ${left} übrigen`,
    total: (n) => `Insgesamt eingefroren: ${n}.`,
    margin: (n) => `Darin ist ein Zuschlag von ${n} für Vorräte enthalten, die sich die verlorenen Kioske geholt haben können.`,
    confirm: 'Wiederherstellen',
    done: 'Der Standort ist wiederhergestellt. Dieser Kiosk verkauft alle Tickets, die nicht eingefroren sind.',
    quotas: (events) =>
      `Senken Sie unter „Programm“ die Kontingente von ${events}, denn niemand weiß, wie viele der verlorenen Verkäufe dazu zählen.`,
    reserves: 'Sobald die verlorenen Verkäufe übergeben sind oder es sicher keine gab, geben Sie die übrigen Tickets unter „Kioske“ frei.',
    addKiosks: 'Nehmen Sie Kioske auf, bis wieder drei eine Stimme haben. Bis dahin stoppt ein weiterer Ausfall den Verkauf.',
    others:
      'Taucht einer der anderen Kioske wieder auf, wählen Sie dort „Neu anfangen“. Er übergibt dann seine Verkäufe und Änderungen, außer er ist als gestohlen eingetragen.',
    gates:
      'Der Eingang nimmt die Tickets verlorener Verkäufe an, wenn ihre Nummern eingefroren sind, weist aber die ab, die ein als gestohlen eingetragener Kiosk gedruckt hat.',
  },

  restore: {
    open: 'Wiederherstellen',
    hint: 'Kein Kiosk hat mehr die Verkäufe. Eine Sicherung oder die alten Daten dieses Rechners verwenden.',
    title: 'Aus einer Sicherung wiederherstellen',
    stop: 'Dieser Kiosk hält an. Wählen Sie auf dem nächsten Bildschirm „Wiederherstellen“, oder gehen Sie dort zurück.',
    choose: 'Wählen Sie eine Sicherung oder die Daten, die dieser Rechner beiseitegelegt hat. Das Neueste steht oben.',
    isFinal:
      'Das ist endgültig. Hat ein anderer Kiosk noch die Verkäufe, starten Sie stattdessen diesen: Dieser Kiosk lädt sie dann von selbst.',
    notInstalled:
      'Dieser Kiosk wurde in einem Terminal gestartet. Beenden Sie ihn, und rufen Sie das Programm restore mit einer Sicherung auf, oder mit dem neuesten Ordner unter „aside“ in seinem Datenordner. Die Demo starten Sie stattdessen mit --reset.',
  },

  startOver: {
    open: 'Neu anfangen',
    hint: 'Die Verkäufe dieses Rechners übergeben und als neuer Kiosk weitermachen. Oder den Standort wiederherstellen.',
    stop: 'Dieser Kiosk hält an und fragt nach einem Code aus „Kiosk aufnehmen“ an einem Kiosk des Standorts, den Sie behalten.',
    handIn:
      'Er übergibt die Verkäufe und Änderungen, die dem Standort fehlen, außer er ist dort als gestohlen eingetragen. Seine alten Daten bleiben auf diesem Rechner.',
    join: 'Er bekommt eine neue Nummer und behält Namen und Einstellungen.',
    restore:
      'Sind alle anderen Kioske verloren, wählen Sie auf dem nächsten Bildschirm „Wiederherstellen“. Bis zur Wahl können Sie zurück.',
    onlyKiosk:
      'Dies ist der einzige Kiosk mit Stimme. Sein Standort verkauft dann nichts mehr. Fahren Sie nur fort, wenn Sie einen anderen Standort behalten oder wiederherstellen wollen.',
    majorityAtRisk:
      'Ohne diesen Kiosk kann sein Standort nicht verkaufen. Fahren Sie fort, wenn Sie einen anderen Standort behalten. Starten Sie sonst die ausgeschalteten Kioske, oder legen Sie diesen zuerst still.',
    notInstalled:
      'Dieser Kiosk wurde in einem Terminal gestartet. Holen Sie an einem Kiosk des Standorts, den Sie behalten, mit „Kiosk aufnehmen“ einen Code, und beenden Sie diesen Kiosk. Starten Sie ihn wie bisher, aber zusätzlich mit --join HOST --code-file FILE --start-over. Die Demo starten Sie stattdessen mit --reset.',
    confirm: 'Kiosk anhalten',
  },

  handIn: {
    startsOver: (kiosk) => `${kiosk} fängt neu an`,
    question: 'Übergabe annehmen?',
    keepOpen: 'Lassen Sie diesen Dialog offen.',
    lacks: 'Er übergibt, was diesem Standort fehlt:',
    sales: (n, total) => `${n === 1 ? '1 Verkauf' : `${n} Verkäufe`} über ${total}`,
    refunded: (n) => (n === 1 ? '1 erstattetes Ticket' : `${n} erstattete Tickets`),
    used: (n) => (n === 1 ? '1 benutztes Ticket' : `${n} benutzte Tickets`),
    printed: (n) => (n === 1 ? '1 gedrucktes Ticket' : `${n} gedruckte Tickets`),
    exits: (n) => (n === 1 ? '1 Auslass' : `${n} Auslässe`),
    undone: (n) => (n === 1 ? '1 zurückgenommener Scan' : `${n} zurückgenommene Scans`),
    shifts: (n, total) => `${n === 1 ? '1 Schicht' : `${n} Schichten`} mit ${total} Anfangsbestand`,
    damaged:
      'Seine Daten sind beschädigt oder wurden verändert, daher fehlen vielleicht Verkäufe. Prüfen Sie die Tickets, bevor Sie welche freigeben.',
    uncertain: (what) =>
      `Vielleicht geschehen, kurz bevor jener Kiosk ausfiel: ${what}. Seine Daten sagen es nicht sicher, darum steht das nur in einer Datei und wird nicht eingetragen. Vergleichen Sie die Liste mit der Kasse und dem Kartenterminal.`,
    numbers: {
      'on sale': (tickets) => `Noch im Verkauf: ${tickets}.`,
      'sold again': (tickets) => `An jemand anderen verkauft: ${tickets}.`,
      'not on sale': (tickets) => `Nicht im Verkauf: ${tickets}.`,
    },
    paid: 'Hat jemand bezahlt, importieren Sie zuerst die anderen alten Kioske, die den Verkauf vielleicht haben, und dann diesen erneut. Wird der Verkauf weiter genannt, nehmen Sie alte Tickets zurück und verkaufen neue mit derselben Zahlungsart, ohne erneut zu kassieren. Bei Karte antworten Sie mit „Bezahlt“. Legen Sie Bargeld aus der alten Kasse in Ihre, bevor die alte Schicht geschlossen wird, sonst hat diese einen Überschuss. Ist auch so kein Platz mehr frei, zahlen Sie das Geld zurück, ohne etwas zu buchen.',
    refundedTwice: (n, total) =>
      `${n === 1 ? '1 Ticket wurde' : `${n} Tickets wurden`} doppelt erstattet, dort und hier. Ausgezahlt wurde also mehr als gebucht: ${total}.`,
    leftBehind: (ids) =>
      `Diese Daten nennen Kioske, die dieser Standort noch nicht kannte: ${ids}. Sie gelten als zurückgelassen. Läuft einer davon mit einem anderen Protokoll, stoppt er hier den Verkauf, bis Sie ihn stilllegen.`,
    stolen: (id) => `den Diebstahl von Kiosk ${id}`,
    lost: (sales, events) =>
      `Nicht eingetragen: ${sales}, denn diesem Standort fehlen Veranstaltungen (${events}). Importieren Sie die alten Daten jenes Rechners, sobald sie sich eintragen lassen, bevor Sie Tickets dafür verkaufen.`,
    distrusted: (sales) =>
      `Sein Protokoll weicht von dem dieses Standorts ab${sales === null ? '' : ` und enthält zusätzlich ${sales}`}. Es wurde nicht eingetragen, weil ein gestohlener oder stillgelegter Kiosk es gefälscht haben kann. Importieren Sie seine alten Daten nur, wenn sicher kein Dieb den Rechner erreicht hat.`,
    differences: (file) => `Was nicht eingetragen wurde, steht in ${file}`,
    offSale: (seats) =>
      `Diese erstatteten Plätze bleiben gesperrt, weil die andere Seite sie neu verkauft haben kann: ${seats}. Wenn alle ihre Geräte übergeben haben, erhöhen Sie unter „Programm“ die Zahl der Tickets um so viele.`,
    acceptText:
      'Wenn Sie annehmen, gelten die Verkäufe am Eingang, für Erstattungen und in den Berichten. Nehmen Sie nur an, wenn Sie dem Rechner trauen.',
    declineText:
      'Wenn Sie ablehnen, fängt er ohne diese Daten neu an, und seine Tickets bleiben hier unbekannt. Die Daten bleiben auf seiner Festplatte.',
    acceptList: 'Wenn Sie annehmen, wird diese Liste gespeichert. Er fängt in jedem Fall neu an.',
    accept: 'Annehmen',
    decline: 'Ablehnen',
    wasKiosk: (id) => `Er war Kiosk ${id}.`,
    outcomes: {
      accepted: 'Was er übergeben hat, ist eingetragen.',
      declined: 'Seine Daten wurden abgelehnt und bleiben auf seiner Festplatte.',
      none: 'Er hatte nichts zu übergeben.',
      stolen: 'Jener Kiosk ist als gestohlen eingetragen, darum hat er nichts übergeben.',
    },
    stranded: (kiosks) =>
      `Ausgeschaltet und älter als alle verbleibenden Kioske mit Stimme: Kiosk ${kiosks}. Schalten Sie jeden jetzt ein. Wer keine Mehrheit findet, muss neu anfangen.`,
    reserveLeft: 'Der Rest seines Vorrats bleibt gesperrt, bis Sie ihn freigeben.',
  },
};
