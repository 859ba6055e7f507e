// Texts for the Log screen and the Console.

import { formatAge } from '../age';
import { PRINT_KIND_NAMES } from '../ticketText';
import { formatTicketCount } from './plurals';

/** Turns a membership change in command syntax, such as `add 4`, into a readable phrase. */
function describeChange(change: string): string {
  const [kind, kiosk = '', where = ''] = change.split(' ');
  switch (kind) {
    case 'add':
      return `Add kiosk ${kiosk}`;
    case 'remove':
      return `Remove kiosk ${kiosk}`;
    case 'readmit':
      return `Readmit kiosk ${kiosk}`;
    case 'leader':
      return `Make kiosk ${kiosk} the leader`;
    case 'address':
      return `Kiosk ${kiosk} moves to ${where}`;
    default:
      return `Change ${change}`;
  }
}

export const log = {
  title: 'Committed log',
  state: 'Site status',
  newest: 'Newest',
  oldest: 'Oldest',
  jump: 'Go to slot',
  go: 'Go',
  allEvents: 'All events',
  noSlot: (slot: number, first: number, last: number) => `There is no slot ${slot}: this log has ${first} to ${last}.`,
  empty: 'Nothing is committed yet',
  emptyFilter: 'No entry matches this filter',
  searching: (slot: number) => `Searching … now at slot ${slot}`,
  agreed: (ids: string, slot: number) => `Agreed up to slot ${slot}. Members:\u00a0${ids || 'none'}.`,
  leader: (id: number | null) => (id === null ? 'No kiosk leads.' : `Kiosk ${id} leads.`),
  findSale: 'A slot is a numbered entry. To find a sale, search in Sales.',
  filter: 'Filter',
  allEntries: 'All entries',
  kinds: {
    refused: 'Refused only',
    sales: 'Sales and holds',
    refunds: 'Refunds and cancellations',
    gate: 'Check-ins',
    printing: 'Printing',
    shifts: 'Shifts and cash',
    setup: 'Changes to events and clerks',
    kiosks: 'Kiosks and reserves',
  },
  stock: 'Ticket availability',
  ballot: (ballot: string) => `Proposed in ballot ${ballot}`,
  newBallot: (leader: number, ballot: string) => `Kiosk ${leader} leads, in ballot ${ballot}`,
  housekeeping: 'The kiosks’ housekeeping',
  open: 'Details',
  columns: { slot: 'Slot', time: 'Time', what: 'What happened', result: 'Result' },
  details: (slot: number, n: number) => `All ${n} commands in slot ${slot}`,
  detailsShort: (n: number) => `${n} commands`,
  detailsTitle: (slot: number) => `Slot ${slot}`,
  runTitle: (from: number, to: number) => `Slots ${from} to ${to}`,
  slotCount: (n: number) => `${n} slots`,
  bootstrap: (members: string, n: number) => `Site opened by kiosks ${members} with ${n} ${n === 1 ? 'event' : 'events'}`,
  noOps: (from: number, to: number) => `Slots ${from} to ${to} were skipped on purpose: new members or a new leader`,
  noOp: 'Skipped on purpose while the members or the leader changed',
  time: 'Time: sales or a hold ended, or a wrong time was corrected',
  configuration: (change: string, members: string, from: number) => `${change}: members ${members}, in force from slot ${from}`,
  recovery: (generation: number, members: string) =>
    `Recovery: generation ${generation} of the site begins with kiosk ${members} alone. Sales it never received from other kiosks are not counted`,
  version: (version: number) => `All kiosks support command version ${version}`,
  change: describeChange,
  confirmed: 'Confirmed',
  unconfirmed: (seconds: number) => `Not confirmed, ${formatAge(seconds)} old`,
  refused: (reason: string) => `refused: ${reason}`,
  conflict: (reason: string) => `conflict: ${reason}`,
  reasons: {
    sold_out: 'sold out',
    lent: 'waits for reserves to come back',
    not_enough: 'not enough left',
    closed: 'event closed',
    cancelled: 'cancelled',
    withdrawn: 'withdrawn',
    printed: 'already issued',
    unknown_sale: 'unknown sale',
    unknown_hold: 'no longer held',
    already_void: 'already refunded',
    expired: 'too old',
    id_reused: 'request id already used',
    unknown_event: 'unknown event',
    unknown_category: 'unknown category',
    change_pending: 'another change was pending',
    unknown_kiosk: 'unknown kiosk',
    not_allowed: 'not allowed',
    not_paid: 'not paid',
    price_changed: 'amount changed',
    no_shift: 'no open shift',
    replaced: 'replaced',
    already_used: 'already used',
    wrong_event: 'wrong event',
    not_inside: 'not checked in',
    too_late: 'too late',
    bad_code: 'forged',
    unknown_clerk: 'unknown clerk',
  },
  duplicate: 'repeat of an earlier request',
  more: (n: number) => `and ${n} more`,
  loading: '…',
  failed: 'The log could not be read',
  retry: 'Try again',
};

/** The phrases that describe a command and its result. They are used by renderer/features/commandText.ts. */
export const commands = {
  done: 'recorded',
  sale: (sale: string) => `sale ${sale}`,
  numbers: (numbers: string, n: number) => `${n === 1 ? 'ticket' : 'tickets'} ${numbers}`,
  buy: (order: string) => `Buy ${order}`,
  cancel: (request: string) => `Cancel ${request}`,
  neverSold: 'never sold',
  undone: (sale: string) => `sale ${sale} undone`,
  freed: (numbers: string) => `${numbers} back in the pool`,
  refund: (sale: string) => `Refund sale ${sale}`,
  refundPart: (n: number, sale: string) => `Refund ${formatTicketCount(n)} of sale ${sale}`,
  refunded: (numbers: string) => `${numbers} refunded`,
  replace: (sale: string) => `Replace tickets of sale ${sale}`,
  replaced: (tickets: string) => `${tickets} replaced`,
  correctPayment: (sale: string) => `Correct the payment of sale ${sale}`,
  printReceipt: (sale: string) => `Print the receipt of sale ${sale}`,
  printTickets: (tickets: string, sale: string) => `Print ${tickets} of sale ${sale}`,
  original: 'original',
  cleared: (prints: string) => `${prints} cleared for printing`,
  issued: (prints: string) => `${prints} issued`,
  prints: PRINT_KIND_NAMES,
  printed: (what: string, sale: string) => `${what} of sale ${sale} issued`,
  notPrinted: (what: string, sale: string) => `${what} of sale ${sale} not printed`,
  scanKinds: { in: 'Check-in', out: 'Check-out', undo: 'Scan undone' },
  admitted: 'admitted',
  scan: (kind: string, number: number, event: string, sale: string) => `${kind}: ticket ${number} of ${event}, sale ${sale}`,
  hold: (what: string, name: string, until: string) => `Hold ${what} for ${name} until ${until}`,
  held: (hold: string) => `hold ${hold}`,
  release: (hold: string) => `Release hold ${hold}`,
  lend: 'Take a reserve',
  lent: (reserve: string, numbers: string) => `reserve ${reserve}: ${numbers}`,
  nothingLent: 'nothing lent',
  settle: (reserve: string) => `Settle reserve ${reserve}`,
  import: 'Import from a ledger',
  saleReported: (sale: string) => `sale ${sale} reported`,
  salesReported: (n: number) => `${n === 0 ? 'no' : n} sales reported`,
  enrol: (kiosk: number, name: string, address: string) => `Enrol “${name}” at ${address} as kiosk ${kiosk}`,
  stolen: (kiosks: string) => `Mark kiosk ${kiosks} as stolen`,
  lockedOut: 'locked out',
  writtenOff: (reserve: string) => `reserve ${reserve} written off`,
  writeOff: (reserve: string) => `Write off reserve ${reserve}`,
  writeOffStolen: (reserve: string) => `Write off reserve ${reserve} as stolen`,
  heldBack: (numbers: string) => `${numbers} out of sale`,
  eventOpened: (event: string) => `Event ${event} opened`,
  eventClosed: (event: string) => `Event ${event} closed`,
  eventCancelled: (event: string) => `Event ${event} cancelled`,
  eventCreated: (event: string, details: string) => `Event ${event} created: ${details}`,
  eventChanged: (event: string, details: string) => `Event ${event} changed: ${details}`,
  name: (name: string) => `name ${name}`,
  linked: 'linked to a calendar',
  starts: (time: string | null) => (time === null ? 'no date' : `starts ${time}`),
  ends: (time: string | null) => (time === null ? 'ends after three hours' : `ends ${time}`),
  salesEnd: (time: string | null) => (time === null ? 'on sale until it ends' : `sales end ${time}`),
  checkId: 'check ID',
  idChecks: (categories: string) => `check ID for ${categories || 'nobody'}`,
  quota: (n: number | null) => (n === null ? 'without a quota' : `at most ${n}`),
  keep: (n: number) => (n === 0 ? 'no reserves' : `keep ${n} at each kiosk`),
  reentry: (allowed: boolean) => (allowed ? 're-entry allowed' : 'no re-entry'),
  clerkAdded: (clerk: string, details: string) => `Clerk ${clerk} added: ${details}`,
  clerkChanged: (clerk: string, details: string) => `Clerk ${clerk} changed: ${details}`,
  permissions: (list: string) => (list === '' ? 'no permissions' : `permissions: ${list}`),
  newPin: 'new PIN',
  active: (active: boolean) => (active ? 'can sign in again' : 'can no longer sign in'),
  shiftOpened: (amount: string) => `Shift opened with ${amount}`,
  shiftClosed: (shift: number) => `Shift ${shift} closed`,
  paidIn: (amount: string, reason: string) => `${amount} paid in (${reason})`,
  paidOut: (amount: string, reason: string) => `${amount} paid out (${reason})`,
};

export const commandConsole = {
  prompt: 'Command',
  placeholder: 'Type a command, or help',
  run: 'Run',
  running: '…',
  hint: 'The same commands and answers as the command-line client. Tab completes a word, and the up arrow recalls earlier commands.',
};
