// Texts for packages, such as family and season tickets.

import { MAX_TICKETS_PER_BUY } from '../../constants';
import { formatTicketCount } from './plurals';

export const packages = {
  title: 'Packages',
  create: 'New package',
  none: 'No packages',
  noneHint: 'A package is one price for several tickets, such as a family ticket or a season ticket.',
  nameHint: 'Family ticket, Season ticket …',
  price: (currency: string) => `Total in ${currency}`,
  scope: 'Valid for',
  scopes: { any: 'Any one event', chosen: 'All chosen events' },
  scopeHints: {
    any: 'It is offered with every event that has these prices, as a family ticket is.',
    chosen: 'As a season ticket. Bought late, it has the events that are left, at the full price.',
  },
  tickets: { any: 'Tickets', chosen: 'Tickets for each event' },
  count: (price: string) => `Number of tickets: ${price}`,
  summary: (n: number, singly: string) => `${formatTicketCount(n)}, worth ${singly}`,
  inputErrors: {
    name: 'Give the package a name.',
    events: 'Choose its events.',
    tickets: 'Enter how many tickets it has, as whole numbers.',
  },
  tooLarge: (n: number) =>
    `This package has ${n} tickets, but one sale takes at most ${MAX_TICKETS_PER_BUY}. Choose fewer tickets or events.`,
  withdraw: 'Withdraw',
  withdrawLabel: (name: string) => `Withdraw ${name}`,
  withdrawTitle: (name: string) => `Withdraw ${name}?`,
  withdrawText: 'It is no longer sold at any kiosk. Sold tickets stay valid, and Reports keeps its figures.',
  withdrawn: (name: string) => `${name} is withdrawn.`,
  forAnyEvent: 'for any one event',
  forEvents: (n: number) => (n === 1 ? 'for 1 event' : `for each of ${n} events`),
  severalEvents: 'Several events',
  late: (left: number, all: number) => `Only ${left} of ${all} events ${left === 1 ? 'is' : 'are'} left, at the full price`,
  notOffered: 'No event on sale has this package',
  /** Why a package can't be sold whole. */
  stopped: (names: string) => `Until then, these packages can’t be sold either: ${names}.`,
  losesPrice: (name: string, price: string) => `Without the price ${price}, the package ${name} can’t be sold for this event.`,
  changesPrice: (name: string, before: string, after: string) => `The package ${name} will have ${after} in place of ${before} here.`,
  moreChanges: (n: number) => `Further changes to packages: ${n}.`,
  obstacles: {
    sold_out: (event: string) => `Not enough tickets left: ${event}`,
    closed: (event: string) => `Not on sale: ${event}`,
    price: (event: string) => `Lacks a price of the package: ${event}`,
  },
  acceptChange: (n: number, total: string) => `Use it as it is now: ${formatTicketCount(n)}, ${total}`,
  share: (name: string) => `Share of ${name}`,
  sharesHint: 'A package’s price is split over its tickets by their ordinary prices. The shares are rounded, so they may differ a little.',
  reportHint: 'Their tickets also count in the other tables. A package counts as refunded once all its tickets are.',
};
