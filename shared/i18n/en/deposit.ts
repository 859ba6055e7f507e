import { pluralize } from '../pluralize';

// Texts for safe drops and the deposit.

export const safeDrop = {
  title: 'Safe drop',
  plural: 'Safe drops',
  logged: (amount: string) => `${amount} dropped in the safe`,
  printSlip: 'Print the slip',
  droppedBy: 'Dropped by',
  approvedBy: 'Approved by',
  /** Stands above an empty line if the clerk has needed no approval. */
  witnessedBy: 'Witnessed by',
  keep: 'Sign this slip, and put it into the bag with the cash.',
  takenBack: 'Safe drop taken back',
  takenBackPlural: 'Safe drops taken back',
  takenBackOf: (amount: string, manager: string) => `safe drop of ${amount} taken back by ${manager}`,
  takeBack: {
    open: 'Take back …',
    title: (amount: string) => `Take back the safe drop of ${amount}?`,
    text: (amount: string) =>
      `The drawer is then expected to have ${amount} more. Put any cash from the bag back into it. This needs a manager, and a slip prints for the clerk to sign.`,
    confirm: 'Take it back',
    subject: 'Take back a safe drop',
    done: (amount: string) => `The safe drop of ${amount} is taken back.`,
    logged: (amount: string) => `Safe drop of ${amount} taken back`,
    by: 'Taken back by',
    inDrawer: 'The cash is in the drawer',
    keep: 'Sign only if the cash is in the drawer. Keep this slip with the Z report.',
  },
};

export const deposit = {
  slip: 'Deposit slip',
  toDeposit: 'To deposit',
  byShift: 'Deposit by shift',
  byShiftHint: '“Cash” is what was counted, less the starting cash.',
  closed: 'Closed',
  z: 'Z report',
  cash: 'Cash',
  checks: 'Checks',
  check: 'Check',
  checkList: 'Checks to deposit',
  inThis: 'In this deposit',
  inAnother: 'In another',
  dropsHint:
    'A safe drop is deposited with its shift, in the period in which that is closed. The safe should have a bag for each that was not taken back.',
  cashOf: (shifts: number) => `Cash from ${pluralize(shifts, 'shift')}, less the starting cash`,
  checkCount: (n: number) => pluralize(n, 'check'),
  preparedBy: 'Prepared by',
  verifiedBy: 'Verified by',
  signature: 'name, date and signature',
  missing: (checks: string) => `Missing, and not in this deposit: ${checks}.`,
  csv: {
    shift: 'deposit by shift',
    check: 'check to deposit',
    movements: { in: 'pay-in', out: 'pay-out', drop: 'safe drop', 'take-back': 'safe drop taken back' },
  },
};

/** Texts about the deposits that are recorded. */
export const deposits = {
  title: 'Deposits',
  waiting: 'Not yet deposited',
  allDeposited: 'Every closed shift is deposited.',
  since: (day: string) => `since ${day}`,
  shiftCount: (n: number) => pluralize(n, 'shift'),
  moreShifts: (n: number) => `${pluralize(n, 'later shift')} will need another deposit.`,
  afterUpdate: 'Deposits can be recorded once the update is finished. Until then, the report’s PDF has a period’s deposit.',
  make: 'Make a deposit',
  confirm: (amount: string) => `Deposit ${amount}`,
  negative: 'The ticked shifts have paid out more than they took. Untick one, or wait for the next shift.',
  made: (name: string, amount: string) => `Deposit ${name} of ${amount} is recorded. Put the slip into the bag.`,
  bag: 'Bag number',
  bagNumber: (bag: string) => `Bag ${bag}`,
  noDrawer: (amount: string, kiosks: string) => `${amount} was taken without a drawer (${kiosks}), and is in no shift`,
  add: 'Add an amount',
  addHint: 'For money that is in the bag, but is in none of its shifts.',
  addReasons: { lost: 'Shift lost in a recovery', noShift: 'Sold without a shift', recount: 'Found in a recount' },
  added: 'Added',
  addedFor: (reason: string) => `Added: ${reason}`,
  dropAdded: 'Add nothing',
  none: 'No deposit has been made yet.',
  showMore: 'Show more',
  numbered: (name: string) => `Deposit ${name}`,
  upTo: (day: string) => `Banked up to ${day}`,
  takenBack: 'Taken back',
  takenBackBy: (name: string, time: string, reason: string) => `Taken back by ${name}, ${time}: ${reason}`,
  takeBack: 'Take back',
  takeBackTitle: (name: string) => `Take back deposit ${name}?`,
  takeBackText: 'Its shifts count as not yet deposited again. It stays in the list, marked as taken back.',
  takeBackReasons: { shifts: 'Wrong shifts', bag: 'Wrong bag number' },
  changed: 'Changed since',
  changes: {
    less: (shift: string, amount: string) => `${shift} was recounted since: ${amount} less than was deposited.`,
    more: (shift: string, amount: string) => `${shift} was recounted since: ${amount} more than was deposited.`,
    late: (shift: string, amount: string) => `${shift} has got ${amount} of offline sales since. Their cash was in its count.`,
  },
  printing: 'The slip is in the print queue.',
  older: {
    title: 'Which shifts are already at the bank?',
    text: (shifts: number, first: string, last: string) =>
      `Before deposits were recorded, this site closed ${pluralize(shifts, 'shift')}, from ${first} to ${last}.`,
    answer: 'Say up to which day',
    day: 'Banked up to and including',
    hint: 'The shifts up to this day become one deposit. The later ones are listed as not yet deposited.',
    none: 'None is banked',
  },
  log: {
    make: (amount: string) => `Deposit of ${amount}`,
    earlier: 'Say which earlier shifts are banked',
    takeBack: (deposit: number, reason: string) => `Take back deposit ${deposit} (${reason})`,
  },
};
