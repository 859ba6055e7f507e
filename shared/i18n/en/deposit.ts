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
  dropsHint: 'A safe drop is deposited with its shift, in the period in which that is closed. The safe should have a bag for each.',
  cashOf: (shifts: number) => `Cash from ${pluralize(shifts, 'shift')}, less the starting cash`,
  checkCount: (n: number) => pluralize(n, 'check'),
  preparedBy: 'Prepared by',
  verifiedBy: 'Verified by',
  signature: 'name, date and signature',
  missing: (checks: string) => `Missing, and not in this deposit: ${checks}.`,
  others: (shifts: string) => `Still open or closed in another period, and so in another deposit: ${shifts}.`,
  csv: {
    shift: 'deposit by shift',
    check: 'check to deposit',
    movements: { in: 'pay-in', out: 'pay-out', drop: 'safe drop', 'take-back': 'safe drop taken back' },
  },
};
