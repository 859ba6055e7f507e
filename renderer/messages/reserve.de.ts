import type { reserveEn } from './reserve.en';
import type { Texts } from './texts';

const sales = (n: number) => (n === 1 ? '1 Verkauf' : `${n} Verkäufe`);

export const reserveDe: Texts<typeof reserveEn> = {
  cutOff: (n) => `Getrennt: hier noch ${n} ${n === 1 ? 'Ticket' : 'Tickets'}`,
  toReport: (n) => `${sales(n)} noch nicht gemeldet`,
  selling: 'Verkauf aus dem Vorrat',
  sellingText: 'Gemeldet wird, sobald das Netzwerk wieder da ist.',
  usedUp: 'Der Vorrat ist aufgebraucht',
  usedUpText: 'An einen anderen Kiosk verweisen und das Netzwerk prüfen.',
  left: (n) => `Hier noch ${n}`,
  noneLeft: 'Hier keine mehr',
  available: (n) => (n === 0 ? 'Keine verfügbar' : `Nur ${n} verfügbar`),
  atKiosk: (n, kiosk) => `${n} ${n === 1 ? 'liegt' : 'liegen'} am getrennten Kiosk ${kiosk}`,
  atKiosks: (n, kiosks) => `${n} liegen an den getrennten Kiosken ${kiosks}`,
  saving: 'Wird an diesem Kiosk gespeichert.',
  savedHere: 'noch nicht gemeldet',
  checking: 'Das Netzwerk fiel während dieses Verkaufs aus. Geben Sie keine Tickets aus. Brechen Sie ihn ab, um weiterzuverkaufen.',
  cancelled: 'Der Abbruch ist gespeichert.',
  notNow: 'Das ist zurzeit nicht möglich: Dieser Kiosk ist getrennt. Versuchen Sie es erneut, wenn das Netzwerk wieder da ist.',
  unprintable: (n) => `${sales(n)} hier zurzeit nicht druckbar`,
  unprintableText:
    'Vor dem Ausfall verkaufte Tickets werden gedruckt, sobald das Netzwerk wieder da ist. Ein anderer Kiosk kann sie sofort drucken.',
  reported: (n) => `${sales(n)} gemeldet`,
  likewise: (n) => `Das gilt auch für ${n === 1 ? 'einen weiteren Verkauf' : `${n} weitere Verkäufe`}.`,
  alarm: 'Schichtleitung informieren',
  unreported: 'Noch nicht gemeldet',
  atGate: 'An einem getrennten Kiosk verkauft und noch nicht gemeldet. Kategorie auf dem Ticket prüfen.',
  verifyInstead: '„Nur prüfen“ wählen und erneut scannen. Das geht ohne Netzwerk, entwertet das Ticket aber nicht.',
  notInReport: (n) => `Dieser Kiosk hat ${sales(n)} noch nicht gemeldet. Der Bericht zählt nur gemeldete Verkäufe.`,
  cashNotInReport: (amount) => `In der Kasse sollten ${amount} mehr Bargeld sein als angezeigt.`,
  holderAway: (kiosk) => `Kiosk ${kiosk} ist nicht erreichbar. Im Bericht fehlt, was er seither aus seinem Vorrat verkauft hat.`,
  reportedSince: (n, kind) => `${sales(n)} seither gemeldet, ${kind}`,
  expectedWith: 'Sollbestand mit Nachträgen',
  differenceWith: 'Differenz mit Nachträgen',
  corrected: 'Berichtigte Differenz',
  keep: {
    before: 'Vorrat von',
    after: 'Tickets an jedem Kiosk, falls das Netzwerk ausfällt',
    hint: 'Die Vorräte schrumpfen, wenn nur noch wenige übrig sind.',
  },
  kept: (n) => `Vorrat: bis zu ${n} je Kiosk`,
  title: 'Vorräte',
  holds: (kiosk, n) => `Kiosk ${kiosk} hat ${n} ${n === 1 ? 'Ticket' : 'Tickets'}`,
  since: (id, time) => `Vorrat ${id} · seit ${time}`,
  states: { lost: 'Verloren', written_off: 'Abgeschrieben', stolen: 'Gestohlen' },
  maybeSold: 'Vielleicht teils verkauft',
  lostText: (id) =>
    `Der Befehl write-off ${id} in der Konsole gibt diese Tickets frei. Lesen Sie zuerst „A kiosk is lost with its reserve“ im Betriebshandbuch.`,
};
