// Texts that every screen shares: navigation, settings, notices, keyboards and the menu.

import { MAX_LISTED_UNPRINTED_SALES } from '../../constants';
import { formatAge } from '../age';
import { formatId } from '../ticketText';
import { formatTicketCount } from './plurals';

export const common = {
  cancel: 'Cancel',
  close: 'Close',
  ok: 'OK',
  back: 'Back',
  next: 'Next',
  continue: 'Continue',
  total: 'Total',
  done: 'Done',
  later: 'Later',
  open: 'Open',
  edit: 'Edit',
  editLabel: (name: string) => `Edit ${name}`,
  save: 'Save',
  saved: (name: string) => `${name} was saved.`,
  overwrite: {
    title: 'Somebody else has changed this meanwhile',
    before: 'Before',
    now: 'Now',
    yours: 'Yours',
    yes: 'Yes',
    no: 'No',
    nothing: 'None',
    confirm: 'Overwrite',
  },
  pages: { label: 'Page', previous: 'Previous page', next: 'Next page', position: (page: number, last: number) => `${page} of ${last}` },
  print: 'Print',
  invalidEntry: 'Something that you entered is too long, too large or not allowed here. Correct it, and try again.',
  refund: 'Refund',
  name: 'Name',
  nameIsKept: 'This is kept for good, so leave out telephone numbers.',
  chooseFile: 'Choose a file',
  reason: 'Reason',
  wait: 'One moment …',
  progress: {
    percent: (percent: number) => `${percent}%`,
    tasks: {
      sales: 'Adding up the sales …',
      scans: 'Counting who came …',
      rows: 'Writing the rows …',
      file: 'Saving the file …',
      passes: 'Entering the guests …',
      backup: 'Writing the backup …',
      verify: 'Checking the backup …',
      compare: 'Comparing it with the other backups …',
      restore: 'Restoring the site …',
      handIn: 'Reading the data to hand in …',
      enter: 'Entering what is missing …',
    },
  },
  kiosk: (id: number) => `Kiosk ${id}`,
  tickets: formatTicketCount,
};

export const nav = {
  sell: 'Sell',
  'will-call': 'Will-call',
  sales: 'Sales',
  printing: 'Printing',
  gate: 'Gate',
  shift: 'Shift',
  reports: 'Reports',
  events: 'Events',
  clerks: 'Clerks',
  kiosks: 'Kiosks',
  log: 'Log',
  protocol: 'Protocol',
  console: 'Console',
  label: 'Screens',
  manage: 'Manage',
  hints: {
    reports: 'Revenue and exports',
    events: 'Dates and prices',
    clerks: 'PINs and permissions',
    kiosks: 'Devices, backups',
    log: 'Every entry, in order',
    protocol: 'Watch the kiosks agree',
    console: 'Type a command',
  },
};

export const majority = {
  starting: 'Waiting for others',
  connecting: 'connecting to the other kiosks',
  joining: 'Joining',
  selling: 'Selling',
  waiting: 'Waiting for others',
  waitingFor: { electing: 'Electing a leader', stalled: 'Waiting for answers', fetching: 'Catching up' },
  cut_off: 'Cut off',
  reconnecting: 'reconnecting',
  removed: 'Removed',
  notMember: 'no longer part of the site',
  stolen: 'marked as stolen',
  faulty: 'Stopped',
  otherLog: 'another log is in sight',
  seeMessage: 'see the message',
  update: 'update this kiosk',
  reached: (n: number, total: number) => `${n} of ${total} ${total === 1 ? 'kiosk' : 'kiosks'}`,
  leader: (id: number) => `kiosk ${id} leads`,
  none: 'No majority',
  noLeader: 'no leader',
  stalled: 'answers come too late',
};

export const state = {
  loading: 'Starting …',
  reloading: 'Reloading the screen. No sale is lost.',
  cantStart: "This kiosk can't start; it keeps trying",
  problem: 'This kiosk has stopped',
  bootstrapping: 'The site is not open yet',
  joining: 'This kiosk is joining the site',
  removed: 'This kiosk was removed from the site',
  stolen: 'This kiosk is locked out as stolen',
  dataLost: 'This kiosk lost its data',
  /** A regular expression for where a warning goes on to its consequence, cause or remedy. What comes before is its title. */
  endOfClause: '[;:] |, (so|because) ',
  tellManager: 'Tell a manager.',
  lastKnown: (seconds: number | null) =>
    `The data on this screen is ${seconds === null ? 'from before this kiosk was started,' : `${formatAge(seconds)} old`} and not confirmed.`,
  noScreens: 'You have no permissions yet. Ask a manager.',
  noBridge: 'This page only works in a kiosk window. Start Quorum Kiosk.',
  crashed: 'This screen has crashed. The kiosk is still running, and no sale is lost.',
  reload: 'Reload the screen',
};

export const actions = {
  title: 'Did it go through?',
  checking: 'Checking …',
  checkingText: 'It is not known yet whether this went through. Don’t repeat it, and hand nothing over yet. The outcome appears by itself.',
  askElsewhere: 'This kiosk can’t find out now whether this went through. Check at another kiosk before you repeat it.',
  detach: 'Continue working',
  doneText: 'This went through. Don’t repeat it.',
  pricesDoneText: 'This went through. If other events still have the old price, edit one of them to change the rest.',
  importDoneText: 'This went through. If a calendar’s import was interrupted, import it again to add the rest.',
  states: {
    checking: 'Checking',
    asking: 'Waiting for the card',
    asking_cash: 'Waiting for the cash',
    refunded: 'Refunded before it was paid',
    changing: 'Changing to cash',
    not_changed: 'Not changed to cash',
    cancelling: 'Cancelling',
    not_cancelled: 'Not cancelled',
    done: 'Done',
    refused: 'Not done',
    unknown: 'Unknown',
  },
};

export const openSales = {
  title: 'Messages',
  checking: (n: number) => (n === 1 ? '1 action is being checked' : `${n} actions are being checked`),
  notCancelled: (n: number) => (n === 1 ? '1 card sale could not be cancelled' : `${n} card sales could not be cancelled`),
  notChanged: (n: number) => (n === 1 ? '1 cash sale is recorded as a card sale' : `${n} cash sales are recorded as card sales`),
  changing: (n: number) => (n === 1 ? '1 change to cash waits for the other kiosks' : `${n} changes to cash wait for the other kiosks`),
  cancelling: (n: number) => (n === 1 ? '1 cancellation waits for the other kiosks' : `${n} cancellations wait for the other kiosks`),
  finished: (n: number) => (n === 1 ? 'Did it go through? See the answer' : `Did they go through? See ${n} answers`),
  inDoubt: (n: number) => `Printed or not? Check ${n === 1 ? '1 page' : `${n} pages`}`,
  unprinted: (n: number) => (n === 1 ? '1 sale is not printed' : `${formatUnprintedCount(n)} sales are not printed`),
  elsewhere: (n: number) =>
    n === 1
      ? '1 sale from an unreachable kiosk is not printed'
      : `${formatUnprintedCount(n)} sales from unreachable kiosks are not printed`,
  elsewhereTitle: 'Sold at unreachable kiosks, not printed',
  view: 'View',
  more: (n: number) => (n === 1 ? '1 more message' : `${n} more messages`),
  none: 'No sale is pending, and no ticket is waiting to be printed.',
  unprintedTitle: 'Sold, not printed yet',
  toDo: 'To do',
  toKnow: 'Good to know',
  answers: 'Answers',
  clearAll: (n: number) => `OK to these ${n}`,
  othersTitle: 'Sold by others, not printed yet',
  cancellingText: 'This continues automatically. Until the other kiosks have answered, the sale may still count.',
  voidedText: (id: string) => `It was sold as sale ${formatId(id)} and refunded later. Its tickets are on sale again.`,
  unfinished: 'Printing did not finish. If you print these tickets again, they are marked as copies.',
  sale: (id: string, numbers: string, n: number) => `Sale ${formatId(id)} · ${n === 1 ? 'ticket' : 'tickets'} ${numbers}`,
  printSale: (id: string) => `Print sale ${formatId(id)}`,
  what: (lines: readonly string[]) => lines.join(' + '),
  line: (n: number, event: string, category: string) => `${n} × ${event}, ${category}`,
};

/** Formats an error code that the clerk can read out when calling for help. */
export const errorCode = (kiosk: number | null, code: string) => (kiosk === null ? `Code ${code}` : `Kiosk ${kiosk} · code ${code}`);

export const exports = {
  pdf: 'PDF',
  csv: 'CSV',
  where: 'Where should the file be saved?',
  stick: (name: string) => `USB stick ${name}`,
  here: 'This computer',
  searching: 'Looking for USB sticks …',
  /** As in "2 of 5". */
  pageOf: 'of',
  saved: (file: string) => `Saved as ${file}`,
  savedRows: (file: string, rows: number, shown: string) => `${shown} ${rows === 1 ? 'row' : 'rows'} saved as ${file}`,
};

export const settings = {
  title: 'Language and appearance',
  textSize: 'Text size',
  percent: (n: number) => `${n}%`,
  lock: 'Lock the screen when idle',
  minutes: (n: number) => (n === 0 ? 'Never' : `${n} min`),
  sound: 'Sounds after sales and scans',
  sounds: { on: 'On', off: 'Off' },
};

export const theme = { label: 'Theme', system: 'System', light: 'Light', dark: 'Dark', contrast: 'High contrast' };

export const language = { label: 'Language', name: 'English' };

/** `day`, `month` and `year` stand for the digits in an empty date field. */
export const dateField = { day: 'dd', month: 'mm', year: 'yyyy', invalid: (sample: string) => `Type it like this: ${sample}` };

export const keyboard = {
  title: 'On-screen keyboard',
  letters: 'qwertyuiop asdfghjkl- zxcvbnm,.',
  shift: 'Shift key',
  units: { month: 'Month', day: 'Day', hour: 'Hour', minute: 'Minutes' },
  later: 'later',
  earlier: 'earlier',
  space: 'Space',
  enter: 'Enter',
  hide: 'Hide the keyboard',
};

export const keypad = {
  erase: 'Delete',
  invalid: (example: string) => `This is not a valid amount. Type one such as ${example}.`,
  large: (amount: string, keys: string) => `That is a lot. If you mean ${amount}, type ${keys}.`,
};

export const demo = {
  title: 'Things to try',
  label: 'Demo',
  sell: { name: 'Buy', hint: 'and print' },
  protocol: { name: 'Watch', hint: 'Paxos work' },
  log: { name: 'Show', hint: 'state and log' },
  kiosks: { name: 'Add kiosk', hint: 'while selling' },
  split: { name: 'Split', hint: 'the network' },
  mend: { name: 'Mend', hint: 'the network' },
  crash: { name: 'Crash', hint: 'close window' },
  unplug: { name: 'Unplug', hint: 'the network' },
  plugIn: { name: 'Plug in', hint: 'the network' },
  slowMotion: { name: 'Slow motion', waiting: 'Slow motion is on, so the kiosks take a few seconds to agree.' },
  noMajority: 'No majority, so nothing was sold.',
  pair: 'Pair kiosk',
  strip: {
    title: 'The end of this kiosk’s log',
    members: (kiosks: string) => `kiosks ${kiosks}`,
    tickets: (numbers: string, n: number) => `${n === 1 ? 'ticket' : 'tickets'} ${numbers}`,
    refused: (command: string) => `${command}, refused`,
  },
  crashTitle: (id: number) => `Crash kiosk ${id}?`,
  crashText:
    'This kills the kiosk like a power cut. Closing its window does the same. No sale is lost, and the others keep selling as long as they have a majority.',
  crashLater: 'Mid-sale',
  crashLaterText: 'Mid-sale puts off the crash until this kiosk has proposed the next sale.',
  crashWaitingTitle: 'Waiting for the next sale',
  crashWaiting: 'Now press Buy at another kiosk. This one crashes as soon as it has sent its Accept, before it learns the outcome.',
  crashUnplugged: 'When you restart this kiosk, it will be plugged in again.',
  restart: { name: 'Restart', hint: 'after a crash' },
  starting: (ids: string, n: number) => `Starting ${n === 1 ? 'kiosk' : 'kiosks'} ${ids}.`,
};

export const menu = {
  stop: 'Exit this kiosk',
  edit: 'Edit',
  cut: 'Cut',
  copy: 'Copy',
  paste: 'Paste',
  selectAll: 'Select all',
  view: 'View',
  system: 'System theme',
  light: 'Light',
  dark: 'Dark',
  fullScreen: 'Full screen',
};

/** The list of unprinted sales is capped, so a full list is reported as "at least". */
function formatUnprintedCount(n: number): string {
  return n < MAX_LISTED_UNPRINTED_SALES ? `${n}` : `At least ${n}`;
}
