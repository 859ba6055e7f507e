// The list of sales, refunds and replacements.

import { formatId } from '../ticketText';
import { formatTicketCount } from './plurals';

export const sales = {
  editPayment: 'Edit payment',
  editPaymentText: 'How was it really paid? This can be corrected until the shift is closed.',
  searchLabel: 'Ticket or sale number, or name',
  searchHint: 'Number or name',
  period: 'Period',
  periods: {
    today: 'Today',
    yesterday: 'Yesterday',
    thisWeek: 'This week',
    thisMonth: 'This month',
    lastMonth: 'Last month',
    dates: 'Dates',
    all: 'All',
  },
  dates: { first: 'From', last: 'To' },
  event: 'Event',
  clerk: 'Clerk',
  kiosk: 'Kiosk',
  payment: 'Payment',
  status: 'Status',
  all: 'All',
  ofWhich: (packages: string) => `Of which ${packages}`,
  allDates: 'All dates',
  statuses: { live: 'Sold', void: 'Refunded', cancelled: 'Cancelled', undone: 'Undone', unpaid: 'Payment failed' },
  reset: 'Clear filters',
  none: 'No sales found',
  noneHint: 'Try fewer filters, or another number.',
  noneYet: 'No sales yet',
  noneYetHint: 'The sales of all kiosks appear here.',
  missing: {
    unreported: {
      title: 'This sale is not reported',
      hint: 'The ticket is genuine, and the gates admit it once. Its kiosk sold it while it was cut off, and has not been back since.',
    },
    frozen: { title: 'This sale was lost in a recovery', hint: 'The ticket is genuine, and the gates admit it once.' },
    freed: {
      title: 'This sale was lost in a recovery',
      hint: 'Its seat is not frozen and may be sold again, so the gates refuse the ticket.',
    },
    possible: { title: 'This sale may have been lost in a recovery', hint: 'Scan the ticket to find out.' },
  },
  payBack:
    'To refund it, a manager first enters that kiosk’s sales. If they are gone for good, keep the ticket, pay back the price on it, and enter a Pay out under Shift, with the sale’s number as the reason. Refund a card at the terminal only.',
  sell: 'Start selling',
  filters: 'Filters',
  export: 'Export list',
  back: 'All sales',
  numberReuseHint: 'A refunded ticket is no longer valid. Its number can go to a new sale.',
  net: 'Net',
  change: (amount: string) => `${amount} change`,
  partlyRefunded: 'Partly refunded',
  more: 'Show more',
  details: 'Selected sale',
  choose: 'Select a sale or scan a ticket.',
  printed: (times: number) => (times === 0 ? 'not printed' : times === 1 ? 'sent to print' : `sent to print ${times} times`),
  unfinished: 'printing not finished',
  states: { manual: 'admitted manually', scanned: 'shown to you', used: 'used', replaced: 'replaced' },
  returned: { void: 'refunded', undone: 'undone', cancelled: 'cancelled', unpaid: 'invalid' },
  oldCode: (number: number, at: string) =>
    `The scanned code is no longer valid: ticket ${number} was replaced ${at}. Only the new ticket counts.`,
  actionHints: { print: 'same code', replace: 'lost ticket', refund: 'money back' },
  refundedCount: (n: number) => `${n} refunded`,
};

export const refunds = {
  title: 'Left to refund',
  left: (sales: number, n: number, amount: string) =>
    `Cancelled events: ${sales === 1 ? '1 sale' : `${sales} sales`} with ${formatTicketCount(n)} left to refund, ${amount}.`,
  cash: (amount: string) => `${amount} of it in cash.`,
  none: 'Nothing is left to refund.',
  reason: 'Event cancelled',
};

export const voiding = {
  title: (sale: string) => `Refund sale ${formatId(sale)}?`,
  inCash: 'Give back in cash',
  byCard: 'Refund at the card terminal',
  planned: { inCash: 'Refund amount (cash)', byCard: 'Refund amount (card)' },
  alsoByCard: (amount: string) => `and ${amount} at the card terminal`,
  nothing: 'Nothing to give back',
  unpaid: (amount: string) => `The payment of ${amount} failed. It comes off the shift of the sale.`,
  cash: {
    part: 'Booked as cash',
    question: (amount: string) => `Was the ${amount} in cash taken?`,
    yes: 'Yes, taken',
    no: 'No, not taken',
    choose: 'Was the cash taken?',
  },
  awaitsUpdate: 'Until the update is finished, this is booked as an ordinary refund. Give back only what was paid.',
  lateUndo: 'Undone after the first minute',
  printedUnpaid: (sale: string) => `Sale ${formatId(sale)} was not paid`,
  printedUnpaidText: 'Its tickets are no longer valid. Take back any that were printed here.',
  backOnHold: (name: string) => `The tickets become invalid. Those of the hold for ${name} go back on hold, unless it has expired.`,
  log: {
    undo: (sale: string) => `Undo sale ${formatId(sale)}`,
    undone: (amount: string) => `undone, ${amount} back`,
    unpaid: (amount: string) => `payment of ${amount} failed`,
    unpaidButCash: (amount: string) => `card failed, and the part of ${amount} that was cash refunded`,
    restored: (n: number, hold: string) => `${n} back on hold ${formatId(hold)}`,
  },
  otherSale: (sale: string) => `That ticket is not part of sale ${formatId(sale)}.`,
  replaced: (numbers: string, n: number) =>
    `${n === 1 ? `Ticket ${numbers} was` : `Tickets ${numbers} were`} replaced. Scan the new ticket, or a manager must approve the refund.`,
  text: 'The tickets become invalid and go back on sale.',
  onlyInvalid: 'The tickets become invalid.',
  past: (event: string, n: number) => `${n === 1 ? `${event} is` : `${n} of these events are`} over, so this refund needs a manager.`,
  pastShort: 'the event is over',
  reasons: {
    changed: 'Customer changed their mind',
    wrong: 'Wrong tickets',
    payment: 'Payment failed',
    duplicate: 'Sold twice by mistake',
  },
  otherReason: 'Other reason',
  tickets: 'Tickets to refund: tap or scan them',
  all: (n: number, used: number) => `${n === 1 ? '1 ticket' : `All ${n} tickets`}${used === 0 ? '' : ` (incl.\u00a0${used}\u00a0used)`}`,
  done: 'Refund recorded.',
  used: (n: number) =>
    n === 1
      ? 'One of these tickets was used. A manager must approve the refund, and the place stays taken.'
      : `${n} of these tickets were used. A manager must approve the refund, and their places stay taken.`,
  chooseTickets: 'Choose tickets',
  chooseReason: 'Choose a reason',
  keep: 'Keep the sale',
  confirm: 'Refund the sale',
  confirmPartial: (n: number) => `Refund ${formatTicketCount(n)}`,
};

export const replacing = {
  replace: 'Replace',
  replaced: 'Replaced',
  title: (sale: string) => `Replace tickets of sale ${formatId(sale)}?`,
  text: 'Each chosen ticket is printed with a new code, and the gate refuses the old one and its copies. Make sure that this is the buyer. For a damaged ticket, Print is enough.',
  tickets: 'Lost or stolen tickets',
  confirm: (n: number) => `Replace and print ${formatTicketCount(n)}`,
  done: (numbers: string, n: number) => (n === 1 ? `Ticket ${numbers} has a new code.` : `Tickets ${numbers} have new codes.`),
  replacement: 'Replacement',
  unprinted: 'A ticket of this sale was replaced. Print what is missing, because the old code no longer works.',
  queued: 'The replacement is in the print queue.',
  notQueued: 'The replacement still has to be printed.',
};
