// The texts about ticket numbers that are in doubt.

import type { Catalogue } from '../catalogue';
import { formatId } from '../ticketText';
import { formatTicketCount } from './plurals';

export const withheld: Catalogue['withheld'] = {
  doubts: {
    uncertain: (kiosk) => `Kiosk ${kiosk} hat sie vielleicht kurz vor seinem Ausfall verkauft`,
    reserve: (kiosk, reserve) => `Kiosk ${kiosk} hat sie vielleicht aus Vorrat ${formatId(reserve)} verkauft, der in diesen Büchern fehlt`,
    outvoted: (kiosk) => `laut den Daten, die Kiosk ${kiosk} beiseitegelegt hat, sind sie verkauft`,
  },
  section: 'Ungeklärte Tickets',
  title: (n) => `${formatTicketCount(n)} ungeklärt`,
  why: (doubt) => `Grund: ${doubt}`,
  offSale: (numbers) => `Gesperrt: ${numbers}`,
  proposed: (numbers) => `Erst gesperrt, wenn Sie bestätigen: ${numbers}`,
  explanation:
    'Vielleicht haben Kunden diese Tickets. Sobald ihre Verkäufe eingetragen sind, verschwinden sie von selbst aus dieser Liste.',
  bound: 'Von sich aus sperrt ein Kiosk höchstens ein Zehntel der freien Plätze, denn ein Dieb kann ihn getäuscht haben.',
  open: 'Entscheiden',
  confirm: 'Den Rest sperren',
  release: 'Wieder verkaufen',
  nobodyHas: 'Ich bin sicher, dass niemand diese Tickets hat',
  released: (n) => `${formatTicketCount(n)} wieder im Verkauf.`,
  notReleased: (n) => `Verkauft, in einem Vorrat oder aus anderem Grund gesperrt: ${n}.`,
  confirmed: (n) => `Zusätzlich gesperrt: ${formatTicketCount(n)}.`,
  ended: 'Diese Tickets sind nicht mehr ungeklärt.',
  folder: {
    open: 'Seine Verkäufe eintragen',
    text: 'Dieser Kiosk hat Daten beiseitegelegt. Hiermit kommen die Verkäufe, Erstattungen und Einlässe in die Bücher, die nur dort stehen.',
    thief:
      'Fehlt ein Rechner an seinem Platz, tragen Sie ihn zuerst als gestohlen ein. Kann ein Dieb diesen Kiosk erreicht haben, brechen Sie ab: Diese Verkäufe können gefälscht sein.',
  },
  log: {
    take: (doubt) => `Tickets sperren: ${doubt}`,
    confirm: 'Weitere Tickets sperren',
    release: 'Gesperrte Tickets freigeben',
    taken: (id, n) => `${n} gesperrt als ${id}`,
    waiting: (n) => `${n} nicht bestätigt`,
    freed: (id, n) => `${n} von ${id} wieder im Verkauf`,
    notFreed: (n) => `${n} nicht, wegen eines Verkaufs, eines Vorrats oder eines anderen Zweifels`,
  },
};
