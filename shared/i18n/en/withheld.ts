// The texts about ticket numbers that are in doubt.

import { formatId } from '../ticketText';
import { formatTicketCount } from './plurals';

export const withheld = {
  doubts: {
    uncertain: (kiosk: number) => `kiosk ${kiosk} may have sold them just before it stopped`,
    reserve: (kiosk: number, reserve: string) =>
      `kiosk ${kiosk} may have sold them from reserve ${formatId(reserve)}, which these books lack`,
    outvoted: (kiosk: number) => `the data that kiosk ${kiosk} has set aside list them as sold`,
  },
  section: 'Tickets in doubt',
  title: (n: number) => `${formatTicketCount(n)} in doubt`,
  why: (doubt: string) => `Why: ${doubt}`,
  offSale: (numbers: string) => `Not sold again: ${numbers}`,
  proposed: (numbers: string) => `Not withheld until you confirm: ${numbers}`,
  explanation: 'Customers may have these tickets. Once their sales are entered, they leave this list by themselves.',
  bound: 'A kiosk withholds at most a tenth of the free seats by itself, because a thief may have deceived it.',
  open: 'Decide',
  confirm: 'Withhold the rest',
  release: 'Put back on sale',
  nobodyHas: 'I am sure that nobody has these tickets',
  released: (n: number) => `${formatTicketCount(n)} back on sale.`,
  notReleased: (n: number) => `Sold, lent or out of sale for another reason: ${n}.`,
  confirmed: (n: number) => `Also withheld: ${formatTicketCount(n)}.`,
  ended: 'These tickets are no longer in doubt.',
  folder: {
    open: 'Enter its sales',
    text: 'This kiosk has set data aside. This puts the sales, refunds and entries that only those data have into the books.',
    thief:
      'If a machine is missing from its place, mark it as stolen first. If a thief may have reached this kiosk, cancel: these sales may be forged.',
  },
  log: {
    take: (doubt: string) => `Withhold tickets: ${doubt}`,
    confirm: 'Withhold more tickets',
    release: 'Release withheld tickets',
    taken: (id: string, n: number) => `${n} withheld as ${id}`,
    waiting: (n: number) => `${n} not confirmed`,
    freed: (id: string, n: number) => `${n} of ${id} back on sale`,
    notFreed: (n: number) => `${n} not, because of a sale, a reserve or another doubt`,
  },
};
