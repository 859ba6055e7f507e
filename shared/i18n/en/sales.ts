// Texts for what happens to a sale afterwards: finding it, refunding it, and checking its tickets at the gate.

import { ticketCount } from './plurals';

export const sales = {
  correct: 'Change payment',
  correctText: 'How was it paid? This can be corrected until the shift is closed.',
  text: 'Ticket or sale number',
  when: 'Time',
  period: 'Period',
  periods: { today: 'Today', yesterday: 'Yesterday', day: 'Date', all: 'All' },
  day: 'Date',
  event: 'Event',
  clerk: 'Clerk',
  kiosk: 'Kiosk',
  payment: 'Payment',
  status: 'Status',
  all: 'All',
  statuses: { live: 'Sold', void: 'Refunded', cancelled: 'Cancelled' },
  reset: 'Clear filters',
  none: 'No sales found',
  noneHint: 'Try fewer filters, or another number.',
  filters: 'More filters',
  more: 'Show more',
  details: 'Selected sale',
  choose: 'Select a sale or scan a ticket.',
  tickets: (numbers: string, n: number) => `${n === 1 ? 'ticket' : 'tickets'} ${numbers}`,
  printed: (times: number) => (times === 0 ? 'not printed' : times === 1 ? 'issued' : `issued ${times} times`),
  unfinished: 'printing not finished',
  states: { manual: 'admitted manually', scanned: 'scanned', used: 'used', replaced: 'replaced', void: 'refunded' },
  oldCode: (number: number, at: string) =>
    `The scanned code is no longer valid: ticket ${number} was replaced ${at}. Only the new ticket counts.`,
  uses: { print: 'same code', replace: 'lost ticket', refund: 'money back' },
  partly: (n: number) => `${n} refunded`,
  approver: (name: string) => `approved by ${name}`,
};

export const refunds = {
  title: 'Left to refund',
  left: (sales: number, n: number, amount: string) =>
    `Cancelled events: ${sales === 1 ? '1 sale' : `${sales} sales`} with ${ticketCount(n)} left to refund, ${amount}.`,
  cash: (amount: string) => `${amount} of it in cash.`,
  none: 'Nothing is left to refund.',
  reason: 'Event cancelled',
};

export const voiding = {
  title: (sale: string) => `Refund sale ${sale}?`,
  inCash: 'Give back in cash',
  byCard: 'Refund at the card terminal',
  alsoByCard: (amount: string) => `and ${amount} at the card terminal`,
  nothing: 'Nothing to give back',
  otherSale: (sale: string) => `That ticket is not part of sale ${sale}.`,
  replaced: (numbers: string, n: number) =>
    `${n === 1 ? `Ticket ${numbers} was` : `Tickets ${numbers} were`} replaced. Refund only against the new ticket, and scan it to be sure.`,
  text: 'The tickets become invalid and go back on sale.',
  reasons: {
    changed: 'Customer changed their mind',
    wrong: 'Wrong tickets',
    payment: 'Payment failed',
    duplicate: 'Sold twice by mistake',
  },
  otherReason: 'Other reason',
  tickets: 'Tickets to refund: tap or scan them',
  all: (n: number) => `All ${n} tickets`,
  done: 'Refund recorded.',
  used: (n: number) =>
    n === 1
      ? 'One of these tickets was used. A manager must approve the refund, and the place stays taken.'
      : `${n} of these tickets were used. A manager must approve the refund, and their places stay taken.`,
  keep: 'Keep the sale',
  do: 'Refund the sale',
  some: (n: number) => `Refund ${ticketCount(n)}`,
};

export const replacing = {
  replace: 'Replace',
  replaced: 'Replaced',
  title: (sale: string) => `Replace tickets of sale ${sale}?`,
  text: 'Each chosen ticket is printed with a new code, and the gate refuses the old one and its copies. Make sure that this is the buyer. For a damaged ticket, Print is enough.',
  tickets: 'Lost or stolen tickets',
  do: (n: number) => (n === 0 ? 'Replace and print' : `Replace and print ${ticketCount(n)}`),
  done: (numbers: string, n: number) => (n === 1 ? `Ticket ${numbers} has a new code.` : `Tickets ${numbers} have new codes.`),
  replacement: 'Replacement',
  unprinted: 'A ticket of this sale was replaced. Print what is missing, because the old code no longer works.',
  queued: 'The replacement is in the print queue.',
  notQueued: 'The replacement still has to be printed.',
};

export const gate = {
  code: 'Scan a ticket',
  check: 'Submit',
  mode: 'Scan mode',
  modes: { in: 'Check in', out: 'Check out', verify: 'Verify only' },
  events: 'Entry for',
  today: 'Today’s events',
  none: 'No event today. Choose one.',
  last: 'Last scan',
  delayed: 'Delayed scans',
  ready: 'Ready to scan',
  readyText: 'Scan the code on the ticket. If it is torn, tap “By number”.',
  reading: 'Reading …',
  readingText: 'The scanner is sending the code.',
  dialogOpen: 'This scan was not checked. Close the dialog, and scan the ticket again.',
  byNumber: 'By number',
  restOfSale: (sale: string) => `Rest of sale ${sale}`,
  manual: {
    title: 'Admit without the code',
    hint: 'Type the ticket’s number, such as 12, or its sale number, such as 34.1. The admission is logged as manual.',
    compare: 'Compare the event and the sale number with the paper.',
    none: 'No such ticket',
    noneHint: 'This gate’s events have no sold ticket with this number. Try the sale number.',
    noSaleHint: 'This kiosk knows no sale with this number. Try the ticket’s number.',
    offlineHint: 'This gate is cut off, and does not know the latest sales of other kiosks. Send the guest to a connected gate.',
    why: 'Details',
    original: 'The original, without the mark REPLACEMENT',
    replacement: (n: number) => `The paper must say REPLACEMENT ${n}`,
  },
  earlier: 'Recent scans',
  earlierNone: 'No scans yet.',
  done: { in: 'Checked in', out: 'Checked out', undo: 'Undone' },
  undo: 'Undo scan',
  undoEarlier: 'Undo earlier check-in',
  undoEarlierText: (at: string, kiosk: number, clerk: string) =>
    `This ticket was checked in ${at} at kiosk ${kiosk} by ${clerk}. Undo that only if nobody went in, because the ticket becomes valid again.`,
  /** Marks a text about a ticket that was admitted by its number. */
  marked: (text: string, isManual = false) => (isManual ? `${text} (manual)` : text),
  notInside: 'Not checked in',
  good: 'Valid ticket',
  signatureOnly: 'Genuine ticket',
  signatureText: 'Only its signature was checked: this kiosk has no record of this code yet.',
  used: 'Already used',
  wrongEvent: 'Wrong event',
  void: 'Refunded ticket',
  cancelled: 'Cancelled',
  noTicket: 'Not a ticket for this site',
  unknown: 'Not confirmed',
  refused: 'Entry refused',
  checkId: (category: string) => `${category}: check ID`,
  inside: (n: string) => `${n} inside`,
  ticket: (number: number, event: string, sale: string) => `Ticket ${number}, ${event}, sale ${sale}`,
  first: (at: string, kiosk: number, clerk: string, isManual = false) =>
    `Checked in ${isManual ? 'manually ' : ''}${at} at kiosk ${kiosk} by ${clerk}. Do not admit.`,
  chooseEvent: 'There is no event today. To admit this ticket, choose its event under “Entry for” and scan it again.',
  notUsedUp: 'Do not admit here. This scan did not use up the ticket.',
  replaced: 'Replaced ticket',
  replacedText: (at: string, kiosk: number, clerk: string) =>
    `Replaced ${at} at kiosk ${kiosk} by ${clerk}. Only the new ticket is valid. Do not admit.`,
  undone: (at: string, kiosk: number, clerk: string) => `Refunded ${at} at kiosk ${kiosk} by ${clerk}. Do not admit.`,
};
