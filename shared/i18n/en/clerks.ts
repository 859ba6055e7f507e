// Texts for signing in, approvals, and managing clerks.

import { formatWait } from '../formatters';
import { formatId } from '../ticketText';

export const signIn = {
  title: 'Who is selling?',
  hint: (kiosk: string) => `Choose your name to open ${kiosk}.`,
  locked: 'Locked',
  lockedHint: (name: string) => `Enter a PIN to continue where ${name} left off.`,
  demo: (pin: string) => `The demo PIN is ${pin}.`,
  newPin: (name: string) => `${name} has a new PIN, and was signed out.`,
  choose: 'Choose a name first.',
  pin: (name: string) => `PIN for ${name}`,
  unlock: 'Unlock',
  enter: 'Sign in',
  failures: {
    wrong_pin: 'wrong PIN; try again',
    unknown_clerk: 'this clerk can no longer sign in; ask a manager',
    wait: 'too many wrong PINs; wait a moment',
    faulty: 'this kiosk can’t check PINs now; restart it',
  },
  wait: (seconds: number) => `Too many wrong PINs. Try again in ${formatWait(seconds)}, or ask a manager for a new PIN.`,
  waitIsOver: 'You can try again now.',
};

export const pinReset = {
  open: 'Forgot the PIN?',
  askManager: 'A manager can give you a new PIN under Clerks.',
  text: 'If no manager can sign in, type the reset code from your emergency sheet. It works once.',
  noCode: 'If no manager can sign in, only a reset code helps, but this kiosk knows of none that is unused.',
  code: 'Reset code',
  manager: 'Manager',
  done: (name: string) => `${name} can sign in with the new PIN.`,
  everywhere: 'The reset code is used up. Make a new one under Kiosks, Backups, Emergency sheet.',
  here: 'Too few kiosks answer. Until the others are back, the PIN works only at this kiosk, and a restart forgets it. Make a new reset code afterwards.',
};

export const clerkMenu = {
  open: (name: string) => `${name}: shift, lock and sign out`,
  noShift: 'No shift open',
  shift: (n: number) => `Shift ${n} open`,
  noSale: 'No sale',
  noSaleHint: 'Opens the cash drawer, for example to change a banknote.',
  drawerOpens: 'Opening the drawer. If it stays shut, use its key.',
  lock: 'Lock the screen',
  lockHint: 'The cart stays. Unlock with your PIN.',
  signOut: 'Sign out',
  signOutHint: 'The shift stays open for whoever works here next.',
};

export const approval = {
  title: 'Ask a manager',
  text: 'You need approval for this. Ask somebody with permission to enter a PIN. You stay signed in.',
  actions: {
    refund: (sale: string) => `Refund of sale ${formatId(sale)}`,
    inCash: (amount: string) => `${amount} in cash`,
    toCard: (amount: string) => `${amount} to the card`,
    payment: (sale: string, kind: string) => `Change the payment of sale ${formatId(sale)} to: ${kind}`,
    replace: (sale: string) => `Replace tickets of sale ${formatId(sale)}`,
    undoScan: 'Undo a check-in',
    sell: 'Sell',
    cancel: 'Cancel what is still being checked',
    hold: (name: string) => `Hold tickets for ${name}`,
    pickUp: (sale: string) => `Hand over the tickets of sale ${formatId(sale)}`,
    print: (sale: string) => `Print for sale ${formatId(sale)}`,
    list: { import: 'Import a guest list', change: 'Change a guest list', erase: 'Erase a guest list' },
    event: {
      change: 'Change an event',
      open: 'Reopen sales',
      close: 'Stop sales',
      postpone: 'Postpone an event',
      cancel: 'Cancel an event',
    },
    package: { change: 'Change a package', withdraw: 'Withdraw a package' },
    clerk: {
      add: 'Add a clerk',
      addManager: 'Add a manager',
      promote: 'Make a manager',
      permissions: 'Change the permissions',
      pin: 'Set a new PIN',
      enable: 'Allow signing in again',
      disable: 'Stop from signing in',
      rename: (name: string) => `Rename to ${name}`,
      change: 'Save the account',
    },
    site: 'Change the site’s name, time zone, region or line on tickets',
    withhold: { confirm: 'Take them off sale', release: 'Put them back on sale' },
  },
  who: 'Approved by',
  pin: 'PIN',
  nobody: 'Nobody at this site has permission for this.',
  allow: 'Approve',
  own: {
    title: 'Confirm with your PIN',
    text: 'Enter your current PIN, so that nobody else can do this at your screen.',
    allow: 'Continue',
  },
};

export const exit = {
  open: 'Exit',
  title: 'Exit this kiosk?',
  text: 'The kiosk closes. Unsold carts are lost. Somebody with permission to manage kiosks must enter their PIN.',
  noClerks: 'The kiosk closes. This site has no clerks yet, so no PIN is needed.',
  closes: 'The kiosk closes. Unsold carts are lost.',
  openShifts: (kiosks: string) =>
    `Without this kiosk there is no majority, and no shift can be closed. A shift is still open at: ${kiosks}. Close all drawers first.`,
  anyway: 'Exit anyway',
  busy: 'Closing this kiosk …',
  failed: (why: string) => `This kiosk could not be closed: ${why}`,
};

export const setUp = {
  title: 'Create the first manager',
  text: 'From then on everybody signs in with a PIN, and each sale has a clerk. The manager can add clerks, events and kiosks.',
  notice: 'No clerks yet: everybody has full access.',
  open: 'Create a manager',
  pin: 'PIN, 4 to 12 digits',
  repeatPin: 'Repeat the PIN',
  pinMismatch: 'The PINs don’t match.',
  trivialPin: 'Too easy for a manager. Choose digits without a pattern, ideally six or more.',
  create: 'Create',
};

export const clerks = {
  add: 'New clerk',
  none: 'No clerks yet',
  search: 'Search by name',
  former: 'Former clerks',
  formerName: (name: string) => `${name} (former)`,
  nameTaken: 'Another clerk has this name. Add an initial, for example.',
  inactive: 'Can’t sign in',
  you: 'You',
  manager: 'Manager: all permissions',
  noPermissions: 'No permissions',
  permissionsLabel: 'Permissions',
  permissions: {
    sell: 'Sell',
    void: 'Refund sales',
    reprint: 'Reprint',
    admit: 'Check in',
    manual: 'Admit by number',
    reports: 'View reports',
    events: 'Manage events',
    kiosks: 'Manage kiosks',
    clerks: 'Manage clerks',
  },
  newPin: 'New PIN (optional)',
  signsOut: (name: string) => `Saving signs ${name} out at every kiosk. Then only the new PIN works.`,
  ownPin: {
    title: 'Change your PIN',
    text: 'The change signs you out at every kiosk.',
    new: 'New PIN, 4 to 12 digits',
    old: 'Current PIN',
  },
  active: 'Can sign in',
};
