// The English texts of refusals, errors and warnings. Use the functions in `../messages.ts` to create a message. The message types must be
// declared here because they are recursive: a message's code is a key of `errors`, and some entries of `errors` take a message.

import type { Fault, FaultKind } from '../../domain/site/faults';
import { formatAge } from '../age';
import { formatWait } from '../formatters';
import { pluralize } from '../pluralize';
import { formatId } from '../ticketText';
import { backupErrors } from './backupErrors';
import { checkErrors } from './checkErrors';
import { depositErrors } from './depositErrors';
import { deviceErrors } from './deviceErrors';
import { fileErrors } from './fileErrors';
import { gateErrors } from './gateErrors';
import { handInErrors } from './handInErrors';
import { limitErrors } from './limitErrors';
import { formatTicketCount } from './plurals';
import { saleErrors } from './saleErrors';
import { withheldErrors } from './withheldErrors';

export type MessageCode = keyof typeof errors;

/** A message as a code and its values, which the receiver formats in its own language. It is plain data, so it can be sent or saved. */
export interface LocalizedMessage {
  readonly code: MessageCode;
  readonly values: readonly unknown[];
}

/** What a kiosk is waiting for while it has no log yet. */
export type BootstrapWait =
  | { readonly kind: 'connecting' }
  /** The kiosk has lost its data, and can't reach a peer that has a copy. */
  | { readonly kind: 'no_sales' }
  /** The site is being bootstrapped. `awaited` lists the initial members that have yet to connect or to sign slot 1. */
  | { readonly kind: 'founding'; readonly awaited: readonly number[] }
  /** The initial members disagree about the site's initial settings, so bootstrap can't complete. */
  | { readonly kind: 'disagreement'; readonly said: LocalizedMessage };

/** The reason why a kiosk can't sell. The function `notSelling` turns it into text. */
export type NotSelling =
  | BootstrapWait
  | { readonly kind: 'problem'; readonly said: LocalizedMessage }
  /** The kiosk can't connect to its peers until the network, the clock or a port is fixed. */
  | { readonly kind: 'linkError'; readonly said: LocalizedMessage }
  /** `by` is the peer that says so. Without it, this kiosk's own log does. */
  | { readonly kind: 'removed' | 'stolen'; readonly by?: number | undefined }
  /** The kiosk is downloading a snapshot. `have` is the amount received so far, and `of` is the total. */
  | { readonly kind: 'fetching'; readonly have: number; readonly of: number }
  | { readonly kind: 'no_majority'; readonly reached: number; readonly members: number }
  | { readonly kind: 'electing'; readonly reached: number; readonly members: number }
  /** The kiosk reaches enough members, but they don't vote in time. */
  | { readonly kind: 'stalled'; readonly faults: readonly Fault[] };

/** What a kiosk knows of its own side, while another log is in sight. */
export interface OwnSide {
  /** The kiosks that it reaches, and itself. */
  readonly kiosks: readonly number[];
  readonly hasMajority: boolean;
  /** The recovery or restore with which its log began, or null for the site's first log. `time` is null until the history has it. */
  readonly recovery: { readonly time: string | null } | null;
}

function describeFork(others: readonly number[]): string {
  return `this kiosk's log differs from that of kiosk ${others.join(' and ')}, so tickets may have been sold twice`;
}

function adviseFork(others: readonly number[]): string {
  return `if a machine is missing from its place, mark it as stolen first. Then switch on all the other kiosks. If one of them sells, and this message stays, let this kiosk start over. If none sells, keep either side; the sales of both get into the books. To keep this one, switch off kiosk ${others.join(' and ')}, and follow the next message here`;
}

function describeSide({ kiosks, hasMajority, recovery }: OwnSide): string {
  const start =
    recovery === null ? 'when the site was opened' : `with a recovery or a restore${recovery.time === null ? '' : ` (${recovery.time})`}`;
  const count = kiosks.length === 1 ? '1 running kiosk' : `${kiosks.length} running kiosks`;
  return `this side has ${count} (no. ${kiosks.join(', ')})${hasMajority ? '' : ' and no majority'}, and its log began ${start}`;
}

/** A thief who has a majority can revoke any key. `by` is the peer that says so, or 0 if that was not saved. It is missing if the own log does. */
function adviseRevoked(by: number | undefined): string {
  const otherwise = by === undefined ? 'restore a backup from before' : 'mark the kiosks that say so as stolen, and recover';
  return `${by ? `, says kiosk ${by}` : ''}; if none of your managers did that, ${otherwise}. Otherwise, to use this machine again, let it start over`;
}

/** Joins names with commas. `more` is the number of names that are left out. */
function joinNames(names: readonly string[], more: number): string {
  return more <= 0 ? names.join(', ') : `${names.join(', ')} and ${more} more`;
}

function describeHolders(kiosks: readonly number[], n: number): string {
  return kiosks.length === 1 ? `kiosk ${kiosks[0]} holds ${n} and is cut off` : `kiosks ${kiosks.join(', ')} hold ${n} and are cut off`;
}

/** Identifies what did not happen because a request was refused. Each value selects a phrase such as "nothing was sold". */
export type RefusalPhrase = 'sold' | 'cancelled' | 'known_cancelled' | 'undone' | 'printed' | 'noted' | 'let_in' | 'changed';

export const REFUSAL_PHRASES: Readonly<Record<RefusalPhrase, string>> = {
  sold: 'nothing was sold',
  cancelled: 'nothing was cancelled',
  known_cancelled: 'it is unknown whether anything was cancelled',
  undone: 'nothing was refunded',
  printed: 'nothing was printed',
  noted: 'nothing was noted as printed',
  let_in: 'nobody was admitted',
  changed: 'nothing was changed',
};

export type FileOperation = 'load' | 'write' | 'journal' | 'snapshot' | 'folder' | 'close' | 'history';

const FILE_OPERATIONS: Readonly<Record<FileOperation, string>> = {
  load: 'load',
  write: 'write',
  journal: 'write the journal in',
  snapshot: 'write a snapshot in',
  folder: 'open the data folder',
  close: 'close the data folder',
  history: 'write the history in',
};

const REMEDIES: Readonly<Record<string, string>> = {
  ENOSPC: 'the disk is full: free some space, then restart this kiosk',
  EDQUOT: 'the disk quota is used up: free some space, then restart this kiosk',
  EROFS: 'the disk has become read-only: check it, then restart this kiosk',
  EIO: 'the disk reports an error: check or replace it, then restart this kiosk',
  EACCES: 'this user may not use the file: correct its owner and mode, then restart this kiosk',
  EPERM: 'this user may not use the file: correct its owner and mode, then restart this kiosk',
};

type ChangeKind = 'add' | 'remove' | 'retire' | 'leader' | 'address';

const NOT_ALLOWED: Readonly<Record<ChangeKind, (kiosk: number) => string>> = {
  add: (kiosk) => `kiosk ${kiosk} can't get a vote, because nine kiosks have one, which is the limit; it sells without one`,
  remove: (kiosk) => `kiosk ${kiosk} is the last member and can't be removed; add another one first`,
  retire: (kiosk) => `kiosk ${kiosk} is the last member and can't be retired; add another one first`,
  leader: (kiosk) => `kiosk ${kiosk} can't lead now, because it is unreachable or far behind; try again later`,
  address: (kiosk) => `kiosk ${kiosk} can't have this address; check its host and its port`,
};

/** The stages that a joining kiosk goes through before it is a member. */
type JoiningStep = 'contacting' | 'catching_up' | 'introducing' | 'voting';

const PERMITTED_ACTIONS = {
  sell: 'selling',
  void: 'refunding a sale',
  reprint: 'reprinting tickets',
  admit: 'admitting people',
  manual: 'admitting people by number',
  reports: 'viewing reports',
  events: 'changing events',
  kiosks: 'changing the kiosks of the site',
  clerks: "a manager's tasks",
} as const;

/**
 * The text of each message, by code. The command-line client and log files always use these English texts. If a text tells the user to run
 * a command, `windowErrors.ts` overrides it for the window. A parameter named `detail` is untranslated text from the operating system, a
 * print spooler or a library.
 */
const FAULTS: Record<FaultKind, { readonly what: string; readonly remedy: string }> = {
  silent: { what: 'does not answer', remedy: 'check its connection, or start it if it is off' },
  suspended: { what: 'has stopped voting', remedy: 'its screen says why, and what to do' },
  disk_full: { what: 'has stopped because its disk is full', remedy: 'free some space there, then restart it' },
  disk_error: { what: 'has stopped because its disk reports an error', remedy: 'check or replace that disk, then restart it' },
  disk: { what: 'has a disk that is slow or hangs', remedy: 'restart that computer, and replace it if this goes on' },
  processor: { what: 'has an overloaded processor', remedy: 'close other programs on that computer' },
  link: {
    what: 'answers slowly, because of a poor link or an overloaded computer',
    remedy: 'check the cables or the Wi-Fi, and close other programs on both computers',
  },
  behind: { what: 'is catching up with the others', remedy: 'leave it on' },
};

export const errors = {
  ...backupErrors,
  ...deviceErrors,
  ...fileErrors,
  ...gateErrors,
  ...handInErrors,
  ...limitErrors,
  ...saleErrors,
  ...checkErrors,
  ...depositErrors,
  ...withheldErrors,

  // Messages about reserves and offline sales.
  lent: () => 'reserves have to come back first; the kiosk tries again by itself',
  sold_out_but_lent: (name: string, kiosks: readonly number[], n: number) => `${name} is sold out; ${describeHolders(kiosks, n)}`,
  not_enough_but_lent: (name: string, remaining: number, kiosks: readonly number[], n: number) =>
    `only ${remaining} of ${name} left (${describeHolders(kiosks, n)}); choose fewer`,
  below_lent: (smallest: number, name: string) =>
    `${name} needs at least ${formatTicketCount(smallest)} for what is sold, held or in the reserves of kiosks that are cut off; reconnect them, or put their reserves back on sale`,
  none_left_here: (name: string) => `this kiosk is cut off and has no tickets of ${name} left; send the customer to another kiosk`,
  no_reserve_here: (name: string) =>
    `nothing was sold: this kiosk has no majority, and no reserve for ${name}; try again when more than half of the members answer`,
  few_left_here: (name: string, remaining: number) => `this kiosk is cut off and has only ${remaining} of ${name} left; choose fewer`,
  needs_network: () => 'this kiosk is cut off, and held tickets and prices with a quota need the network; sell other tickets, or wait',
  sale_unreported: (sale: string, kiosk: number) =>
    `kiosk ${kiosk} has not reported sale ${formatId(sale)} yet; try again when it is connected`,
  only_selling: (refusalPhrase: RefusalPhrase) =>
    `${REFUSAL_PHRASES[refusalPhrase]}: this kiosk is cut off, and this needs the network; try again when the network is back`,
  not_reported_by: (holder: number, signer: number) =>
    `kiosk ${signer} signed this ticket, but it is from the reserve of kiosk ${holder}, whose sale is not known here; scan it at a connected kiosk, and call a manager if that refuses it too`,
  sold_alone: (sale: string) => `this was sold from the reserve as sale ${formatId(sale)}; refund that sale while this kiosk is connected`,
  ticket_of_thief: (kiosk: number) =>
    `this ticket is from kiosk ${kiosk}, which was stolen, and its sale was never reported; don't admit anybody, and call a manager`,
  ticket_of_retired: (kiosk: number) =>
    `kiosk ${kiosk} signed this ticket, but is retired, and is not known here to have issued it; scan it at a connected kiosk, and call a manager if that refuses it too`,
  unknown_reserve: (reserve: string) => `there is no open reserve ${formatId(reserve)}; status lists the reserves`,
  write_off_asks: (event: string, first: number, last: number, end: 'highest' | 'lowest') =>
    `the ${end === 'lowest' ? 'lowest' : 'highest'} ticket number of ${event} that was sold from this reserve is needed; give ${event}=N with N from ${first} to ${last}, or 0 if none was`,
  write_off_only_frees: (event: string, number: number) =>
    `a correction can only put more tickets back on sale, and ticket ${number} of ${event} is beyond those that still count as sold; if it was sold, let its kiosk start over, or import its data`,
  holder_runs: (kiosk: number) =>
    `kiosk ${kiosk} is running and can still sell from this reserve; to get the tickets back, set the number to keep to 0`,
  reserve_lost: (reserve: string, kiosk: number) =>
    `kiosk ${kiosk} has lost its data, so its reserve is out of sale; if it is running again, it reports its old sales by itself, otherwise import its ledger.db if you have it; once it can never sell again with its old data: write-off ${formatId(reserve)} EVENT=N`,
  reserve_without_vote: (reserve: string, kiosk: number) =>
    `kiosk ${kiosk} has no vote but holds a reserve; start it, or if lost: write-off ${formatId(reserve)} EVENT=N`,
  reserve_left: (reserve: string, kiosk: number) =>
    `kiosk ${kiosk} is no longer part of this site, so its reserve is out of sale; if its sales are missing, let it start over or import its data. Then: write-off ${formatId(reserve)} EVENT=N`,
  reserve_handed_in: (reserve: string, kiosk: number) =>
    `kiosk ${kiosk} has handed in its sales, but the rest of its reserve is out of sale; unless its data were an old copy, give 0 for each event: write-off ${formatId(reserve)} EVENT=N`,
  own_reserve_lost: (reserve: string) =>
    `this kiosk can't be sure what it has sold from its reserve, so the rest of it is out of sale; find the highest number that was sold, and enter at this kiosk: write-off ${formatId(reserve)} EVENT=N`,
  reserve_quotas: (events: string) =>
    `kiosks keep no reserve of ${events}, because every price has a quota and an offline kiosk can't count it; remove a quota to sell offline`,
  reserve_full: (max: number, events: string) =>
    `a kiosk keeps at most ${max} tickets in all, for the next events first, so it keeps fewer or none of ${events}; lower the numbers to keep`,
  fault: (kiosk: number, kind: FaultKind) => `kiosk ${kiosk} ${FAULTS[kind].what}; ${FAULTS[kind].remedy}`,
  link_missing: (kiosk: number) =>
    `kiosk ${kiosk} is running, but has no link with this kiosk, so one more failure may stop sales; check both addresses and firewalls`,
  unplugged: () => 'this kiosk is unplugged; to plug it in, type: plug',
  unplugged_from: (kiosks: string) => `this kiosk is unplugged from kiosk ${kiosks}; to plug it in, type: plug`,
  cable_only_in_demo: () => 'only a kiosk of the demo can be unplugged by a command; at a real site, pull its network cable',
  no_such_link: (kiosk: number) => `this kiosk has no link to kiosk ${kiosk}; name other kiosks of the site, or none for all links`,
  ledger_gone: () => 'this kiosk has a reserve, but its ledger is gone: it may have sold tickets that it has forgotten',
  nothing_to_import: (file: string) =>
    `${file} is not a readable data folder, backup or ledger of this site; give its full path on the machine of this kiosk`,
  import_needs_code: (file: string) => `${file} is encrypted; give the code that it was made with`,
  hand_in_unread: (file: string) =>
    `${file} is damaged, was changed or belongs to another site, so some sales may be missing; check the tickets before you put any back on sale`,
  sale_renumbered: (sale: string, there: string, here: string) =>
    `the tickets of sale ${formatId(sale)} show ${there}, but the books have ${here}, so the gates refuse them; replace them under Sales`,
  hand_in_of_other_site: () => 'these data belong to another site, so their sales are not entered; import them at that site',
  ledger_in_part: (file: string, records: string, lost: string) =>
    `${file} is damaged, so only its intact sales are entered: record ${records} can't be read${lost && `, and sale ${formatId(lost)} is missing`}; check the tickets before you put any back on sale`,
  old_ledger_unread: (file: string) =>
    `${file} is not a readable ledger of this site, so its offline sales are not reported; check the tickets before you put any back on sale`,
  late_shift_refused: (kiosk: number, total: string, cash: string, float: string) =>
    `a shift that kiosk ${kiosk} opened offline is in no Z report, because that kiosk had another one open; the offline sales of ${total} count without a shift. Its drawer had ${float} starting cash, and ${cash} from sales. Keep that out of other drawers, unless it was counted there as starting cash`,
  late_shift_unknown: (kiosk: number, total: string, cash: string) =>
    `sales of ${total} (after refunds) at kiosk ${kiosk} are in no Z report, because this site lacks their shift; they count without one. Of that sum, ${cash} is cash. Keep that out of other drawers, unless it was counted there as starting cash`,
  late_shift_open: (kiosk: number, shift: number) =>
    `the shift that kiosk ${kiosk} opened offline is now open as shift ${shift}; count its cash and close it now, before that kiosk sells or reconnects, or other sales will go into it`,
  late_refunds: (shift: number, total: string, cash: string) =>
    `shift ${shift} was closed before its refunds of ${total} came in, so its Z report lacks them. Its drawer has paid ${cash} in cash for them, and seems short by that much; note that on the Z report`,
  lost_repeatable: () =>
    `the following differs between the handed-in data ("there") and this site ("here"), which may have later entries. It is not entered automatically; once the rest is entered, and while the shift is open, repeat only what its X report lacks, and move no cash. Use shift in|out <money> --shift N --reason TEXT, shift float|close <money> --shift N, or payment <sale> cash|card|cash=MONEY,card`,
  lost_final: () =>
    'the following differs between the handed-in data ("there") and this site ("here"), and can\'t be repeated: its shift is closed or unknown here, or its sale has a refund. Note it for the treasurer, and book it in no other shift',
  lost_pay_in: (shift: number, kiosk: number, there: string, here: string) =>
    `shift ${shift}, kiosk ${kiosk}: paid in ${there} there, and ${here} here`,
  lost_pay_out: (shift: number, kiosk: number, there: string, here: string) =>
    `shift ${shift}, kiosk ${kiosk}: paid out ${there} there, and ${here} here`,
  lost_float: (shift: number, kiosk: number, there: string, here: string) =>
    `shift ${shift}, kiosk ${kiosk}: starting cash of ${there} there, and ${here} here`,
  lost_closing: (shift: number, kiosk: number, counted: string) =>
    `shift ${shift}, kiosk ${kiosk}: closed there, with ${counted} counted; if no clerk works in it now, close it here last, with the cash that its drawer really had`,
  lost_shift: (kiosk: number, opened: string, float: string, paidIn: string, paidOut: string, drops: string) =>
    `the shift that kiosk ${kiosk} opened there on ${opened}: starting cash of ${float}, paid in ${paidIn}, paid out ${paidOut}${drops ? `, safe drops of ${drops}` : ''}`,
  lost_edits: () =>
    "the following sales are entered with their edited payments, but the reports can't show those edits; repeat nothing, and note them for the treasurer",
  lost_payment: (sale: string, total: string, to: string, cash: string, clerk: string) =>
    `sale ${formatId(sale)}, ${total}: payment edited there by ${clerk}, to ${cash ? `${cash} in cash and the rest by card` : to}`,
  lost_perhaps: (note: LocalizedMessage): string => `may have happened, so ask the clerk first: ${formatMessage(note)}`,
  passes_stopped: (added: number, refunded: number, why: LocalizedMessage): string =>
    `the import has stopped (tickets added: ${added}, refunded: ${refunded}): ${formatMessage(why)}. Then import the file again, which adds only what is missing`,
  lost_more: (n: number) => `and ${n} more; once the data are entered, the file of differences lists them`,
  lost_reserves: () =>
    "the handed-in data have reserves that this site lacks, so the following tickets may have been sold offline; count them as sold, unless that kiosk's own latest data have been entered. If several lines give a number for one event and reserve, enter one that fits them all",
  lost_reserve_to_keep: (
    reserve: string,
    kiosk: number,
    event: string,
    tickets: string,
    writeOff: string,
    upTo: number,
    end: 'highest' | 'lowest',
  ) =>
    `reserve ${formatId(reserve)} of kiosk ${kiosk}: ${event} ${tickets}; to keep them out of sale, enter ${upTo} or ${end === 'lowest' ? 'lower, but not 0,' : 'higher'} when you write off reserve ${formatId(writeOff)}`,
  lost_reserve: (reserve: string, kiosk: number, event: string, tickets: string, state: 'on sale' | 'sold again' | 'not on sale') =>
    `reserve ${formatId(reserve)} of kiosk ${kiosk}: ${event} ${tickets}; ${state === 'on sale' ? 'they are on sale here, so they may be sold twice' : state === 'sold again' ? 'this site has sold them, so they may have been sold twice' : 'they are not on sale here'}`,
  note_sold_twice: (number: number, event: string, sale: string, other: string) =>
    `ticket ${number} of ${event} was sold twice, in sales ${formatId(other)} and ${formatId(sale)}; refund one of them`,
  note_repeated: (sale: string, other: string) =>
    `one request made two sales, ${formatId(other)} and ${formatId(sale)}; if the customer paid only once, refund one of them`,
  note_replaced: (sale: string, other: string) =>
    `sale ${formatId(sale)} replaces sale ${formatId(other)}, which was never printed; there is nothing to do`,
  note_request_cancelled: (sale: string) =>
    `sale ${formatId(sale)} is valid, although its request was cancelled elsewhere; if nobody has its tickets, refund it`,
  note_price_changed: (sale: string) => `the price has changed meanwhile; sale ${formatId(sale)} keeps the price that was paid`,
  note_shift_closed: (sale: string) => `the shift of sale ${formatId(sale)} was closed meanwhile; the sale is listed beside its Z report`,
  note_event_cancelled: (sale: string, event: string) =>
    `${event} was cancelled meanwhile; sale ${formatId(sale)} is on the list of refunds`,
  note_event_closed: (sale: string, event: string) =>
    `sales for ${event} were closed meanwhile; sale ${formatId(sale)} is valid all the same`,
  note_quota_exceeded: (sale: string, event: string) =>
    `a quota for ${event} was set meanwhile; sale ${formatId(sale)} exceeds it, and is valid`,
  note_holds_short: (sale: string, event: string) =>
    `sale ${formatId(sale)} is valid, but leaves too few tickets for the holds and guest lists of ${event}; tell a manager`,
  note_capacity_raised: (sale: string, event: string) =>
    `the capacity of ${event} was raised to make room for sale ${formatId(sale)}; lower it again. If too few tickets are free, refund some first`,
  holds_short: (event: string, missing: number) =>
    `${event} is overbooked: its holds and guest lists exceed the unsold tickets by ${missing}; release a hold, refund tickets or raise the capacity`,
  note_clerk_disabled: (sale: string) => `the clerk of sale ${formatId(sale)} was disabled meanwhile; the sale is valid`,
  note_clock_wrong: (sale: string) => `the kiosk's clock was wrong at sale ${formatId(sale)}, so its time was estimated; the sale is valid`,
  note_admitted_twice: (number: number, event: string, sale: string, first: number, firstAt: string, second: number, secondAt: string) =>
    `ticket ${number} of ${event} (sale ${formatId(sale)}) was admitted twice while a gate was offline: at kiosk ${first} at ${firstAt}, and at kiosk ${second} at ${secondAt}`,
  note_admitted_invalid: (number: number, event: string, sale: string, kiosk: number, at: string) =>
    `ticket ${number} of ${event} (sale ${formatId(sale)}) is refunded, replaced or not valid, but kiosk ${kiosk} admitted it at ${at} while it was offline`,
  note_guest_twice: (list: string, event: string, first: number, firstAt: string, second: number, secondAt: string) =>
    `a code of the list ${list} was admitted twice to ${event} while a gate was offline: at kiosk ${first} at ${firstAt}, and at kiosk ${second} at ${secondAt}`,
  note_guest_invalid: (list: string, event: string, kiosk: number, at: string) =>
    `a code of the list ${list} is removed or not valid for ${event}, but kiosk ${kiosk} admitted it at ${at} while it was offline; the guest is counted`,
  note_event_lost: (sale: string, event: string) =>
    `sale ${formatId(sale)} is for ${event}, which the site has lost or never had; create the event, then restart the kiosk that sold it or import its old data`,

  // Refusals that result from applying a command in the log.
  no_events: () => 'this site has no events yet; ask a manager to add one',
  unknown_event: (event: string, knownIds: readonly string[], more: number) =>
    `there is no event "${event}"; events: ${joinNames(knownIds, more)}`,
  unknown_category: (event: string, category: string, knownIds: readonly string[], more: number) =>
    `event ${event} has no category "${category}"; categories: ${joinNames(knownIds, more)}`,
  sold_out: (name: string) => `${name} is sold out; choose another event, or ask a manager to raise its capacity`,
  not_enough: (name: string, remaining: number, requested: number) =>
    `only ${remaining} of ${name} left, but ${requested} requested; choose fewer`,
  category_sold_out: (category: string, name: string) => `no ${category} tickets left for ${name}; choose another price`,
  category_not_enough: (category: string, name: string, remaining: number, requested: number) =>
    `only ${pluralize(remaining, `${category} ticket`)} left for ${name}, but ${requested} requested; choose fewer`,
  closed: (name: string) => `${name} is closed; choose another event, or ask a manager to open it`,
  sales_ended: (name: string) => `sales for ${name} have ended; choose another event, or ask a manager to open it`,
  event_postponed: (name: string) => `${name} is postponed; sold tickets stay valid for the new date`,
  revalidated: (event: string) => `the tickets for ${event} were made valid again after this scan; scan it again when the guest returns`,
  event_cancelled: (name: string) => `${name} is cancelled: no tickets are sold, and nobody is admitted; see what is left to refund`,
  not_yet: () => 'this needs the newest program at every kiosk: update the others first, and finish the update',
  nothing_to_finish: () => 'there is nothing to finish: the site already uses all that this version has; to update it, install a newer one',
  needs_version: (kiosk: number, installed: string, needed: string) =>
    `kiosk ${kiosk} needs version ${needed} or later, but ${installed} is installed there: install the newer one`,
  no_turn: () => 'this kiosk does not have the turn to restart; it asks again by itself',
  no_update: () => 'no update is installed, or its installation has not finished; try again when it has',
  not_updated: (kiosk: number) =>
    `kiosk ${kiosk} is away, runs another version, or has yet to restart: start or update it first, or retire it if it is lost`,
  update_needs_backup: () => 'a backup must be made first: choose a place for the backups of this kiosk',
  expired: (refusalPhrase: RefusalPhrase) => `this request is too old; ${REFUSAL_PHRASES[refusalPhrase]}, please start again`,
  ends_first: () => 'an event must end after it starts; change both times',
  id_reused: (id: string) => `request id ${id} was already used for something else; use another id`,
  cancelled: (id: string) => `request ${id} was cancelled; nothing was sold`,
  withdrawn: () => 'this change was withdrawn; nothing was changed',
  change_pending: () => 'another membership change is still pending; try again later',
  no_member: (kiosk: number) => `kiosk ${kiosk} is not a member of this site; status lists the members`,
  change_not_allowed: (kind: ChangeKind, kiosk: number) => NOT_ALLOWED[kind](kiosk),
  change_alone: () => 'a membership change needs a log entry of its own; request it separately',
  number_taken: (kiosk: number) => `the number or the keys of kiosk ${kiosk} are already in use; start joining again on the new machine`,
  numbers_used_up: () => 'this site has used all its kiosk numbers, so no machine can join; create a new site',
  too_many_changes: () =>
    "this site's kiosks have been changed thousands of times, so they can only be retired now; see in the log who did that, and restore an earlier backup",
  enrol_no_majority: () => "the site's kiosks have no majority, so no machine can join now; switch the missing kiosks on and try again",
  enrolment_of_other: (kiosk: number) => `kiosk ${kiosk} did not sign this enrolment; start joining again on the new machine`,
  needed_for_majority: (kiosk: number) =>
    `without the vote of kiosk ${kiosk}, too few members are running, so nothing was changed; switch the others on, or retire them first`,
  kiosk_retired: (kiosk: number) => `kiosk ${kiosk} is retired for good; to use that machine again, let it start over`,
  no_such_kiosk: (kiosk: number, kiosks?: string) =>
    `this site has no kiosk ${kiosk}, so nothing was changed; ${kiosks ? `its kiosks are ${kiosks}` : 'check the number'}`,
  kiosk_stolen: (kiosk: number) =>
    `kiosk ${kiosk} is marked as stolen and stays locked out; if you have the machine back, let it start over`,
  stolen_self: (kiosk: number) => `kiosk ${kiosk} can't mark itself as stolen; do this at another kiosk`,
  stolen_only_here: (kiosks: string) =>
    `kiosk ${kiosks} is locked out at this kiosk only, so do the same at every kiosk that is running; before you connect anything, mark every kiosk that the thief may have reached as stolen too, even if it is off. Then connect the rest or, if they are no majority, recover the site`,
  stolen_not_saved: (kiosks: string) =>
    `kiosk ${kiosks} is locked out only until this kiosk restarts, because that can't be saved; check this kiosk's disk, and mark the theft at the others too`,
  stolen_not_logged: (kiosks: string) =>
    `kiosk ${kiosks} is locked out at this kiosk only, because the log can't take that from here; mark it as stolen at a kiosk that sells too or, if no member is left, recover the site`,
  stolen_all_members: () => 'no member would be left; recover the site at a kiosk that is still in your hands',
  clerks_exist: () => 'this site already has clerks; sign in as one of them',
  first_is_manager: () => 'the first clerk of a site must be a manager: add the permission "clerks"',
  clerk_name_taken: (name: string, clerk: string) =>
    `the clerk ${clerk} signs in as ${name} already; add an initial to the name, for example`,
  clerk_exists: (clerk: string) => `clerk ${clerk} already exists; use another id, or change that one`,
  unknown_clerk: (clerk: string) => `there is no clerk ${clerk}; add it with: clerk add ${clerk} --pin PIN`,
  trivial_pin: () =>
    'this PIN is too easy to guess for a manager; choose digits without a pattern, ideally six or more: no repeats, runs, keypad lines or years',
  trivial_old_pin: (clerk: string) => `the PIN of ${clerk} is too easy to guess for a manager; set a new PIN together with the permission`,
  reset_code_wrong: () => "this is not the site's reset code: check it for typos. A code works once, and only the newest one works",
  reset_needs_manager: () => 'the reset code only sets the PIN of somebody who may manage clerks: choose another name',
  last_manager: (clerk: string) => `${clerk} is the last manager; add another one first`,
  event_exists: (event: string) => `event ${event} already exists; use another id, or change that one`,
  game_exists: (name: string, event: string) =>
    `${name} is already there with this start (${event}); change that event, or give this one another name or start`,
  game_may_exist: (name: string, event: string) =>
    `${name} is already there (${event}), and no start time tells the two apart; change that event, or add --doubleheader for a second game`,
  cancelled_for_good: (name: string) =>
    `${name} is cancelled for good, and gets no new date; if it is played after all, create a new event`,
  name_blank: () => 'a name is blank; give the event and each of its prices one',
  price_name_twice: (name: string) => `two prices have the name ${name}; give each its own`,
  event_imported: (event: string) => `this entry of the calendar is already imported as ${event}; change that event instead`,
  package_exists: (id: string) => `package ${id} already exists; use another id, or change that one`,
  unknown_package: (id: string) => `there is no package ${id}, or it was withdrawn; choose another`,
  package_fits_no_event: (name: string) => `no event has all the prices of ${name}; choose prices of one event, and no comps`,
  package_price_missing: (name: string, price: string, event: string) =>
    `${name} needs the price ${price}, which ${event} lacks or gives only as comps; change the package or the event`,
  package_over: (name: string) => `all events of ${name} are over; choose another package`,
  package_not_for_event: (name: string, event: string) => `${name} is not for ${event}; choose one of its events`,
  package_changed: (n: number, expected: number) =>
    `a package has changed, so the order has ${formatTicketCount(n)} now, not ${expected}; tell the customer and sell again`,
  package_needs_network: () => 'this kiosk is cut off, and packages need the network; sell single tickets, or wait',
  category_twice: (category: string) => `category ${category} appears twice; list each one once`,
  below_sold: (minimum: number, event: string) =>
    `${formatTicketCount(minimum)} of ${event} ${minimum === 1 ? 'is' : 'are'} sold or held; choose a capacity of at least ${minimum}`,

  // Refusals that a kiosk makes locally, without going through the log.
  unable: (refusalPhrase: RefusalPhrase, why: NotSelling | null, kiosk: number) =>
    `${REFUSAL_PHRASES[refusalPhrase]}: ${why === null ? 'there is no leader' : notSelling(why, kiosk)}`,
  majority_away: (kiosks: readonly number[], site: string) =>
    `nothing was changed: a majority needs ${kiosks.length === 1 ? 'kiosk' : 'some of the kiosks'} ${kiosks.join(', ')}; only if too many are lost for good, use: recover ${site}`,
  unknown_yet: (id: string) => `outcome unknown: the request may still complete; repeat it, at any connected kiosk, with --id ${id}`,
  sold_and_unsure: (id: string) =>
    `it was sold, but without a majority it is unknown whether it was undone since; repeat the request with --id ${id}`,
  cancelling: (id: string) =>
    `the cancellation of ${id} is saved; it takes effect once a majority is reachable. Until then it may still be sold`,
  cancels_itself: () => 'a request can’t cancel itself: use another id',
  sale_lost: (sale: string, number: number) =>
    `sale ${formatId(sale)} was lost in a recovery, and ticket ${number} is not held back, so it may be sold again; call a manager to import the old kiosks or, if that is done, to sell a new ticket for the old payment`,
  not_of_sale: (sale: string, number: number, event: string) =>
    `sale ${formatId(sale)} has no ticket ${number} of ${event}; don't admit anybody`,
  ticket_replaced: (number: number, sale: string) =>
    `ticket ${number} of sale ${formatId(sale)} was replaced, so this code is no longer valid; don't admit anybody`,
  used_replace: (number: number, kiosk: number) =>
    `ticket ${number} was already used, at kiosk ${kiosk}, so a new code would admit nobody; nothing was replaced`,
  ticket_undone: (sale: string) => `this ticket of sale ${formatId(sale)} was refunded, so it is no longer valid; don't admit anybody`,
  never_made: (sale: string) =>
    `sale ${formatId(sale)} does not exist, although the code is signed: don't admit anybody, and tell the manager`,
  unknown_here: (sale: string) => `there is no sale ${formatId(sale)} here; look it up by a ticket's number`,
  no_window: (sale: string) => `this kiosk has no window and can't print sale ${formatId(sale)}; repeat this at a kiosk that has one`,
  other_site: (ownSite: string, site: string) => `this is a kiosk of site ${ownSite}, not of ${site}; use that name`,
  no_log: () => 'this kiosk has no log yet, so there is nothing to recover; connect it with another kiosk',
  recover_removed: () =>
    'this kiosk was retired or marked as stolen, so it would sell tickets again that others have sold since; recover at another kiosk, or restore a backup. But if none of your managers did that, first mark the kiosks that say so as stolen',
  recover_while_comparing: () => 'this kiosk is comparing its log with that of another one; try again in five seconds',
  recover_while_fetching: () => 'this kiosk is still receiving sales from another one; try again when that is done',
  recover_asks: (site: string, events: readonly { readonly id: string; readonly n: number }[], absentIds: readonly number[]) =>
    `nothing was changed: tickets that others have sold without this kiosk would be sold again; say how many that may be, and if in doubt, a quarter of those left: recover ${site} ${events.map(({ id, n }) => `${id}=${n}`).join(' ')}. It would leave behind kiosk ${absentIds.join(', ')}. If one of them is still running, it may be selling now: stop it first. If other machines have replaced them, let this kiosk start over instead. Recover at one kiosk only: two would both sell the same tickets, whatever count you give`,
  nothing_to_recover: () => 'a majority is connected, so nothing has to be recovered; to remove kiosks, use change remove',
  vote_awaits_voters: (kiosk: number, voters: readonly number[]) =>
    `kiosk ${kiosk} sells, and gets its vote once kiosk ${voters.join(', ')} is switched on or retired`,
  address_being_tried: (kiosk: number) =>
    `there is no majority to save the address. Until it restarts, this kiosk looks for kiosk ${kiosk} there; repeat the command once that is found`,
  say_where: (kiosk: number) => `the new address of kiosk ${kiosk} is missing: change address ${kiosk} host:port`,
  still_joining: (kiosk: number, step: JoiningStep, address: string | null) =>
    `${
      step === 'contacting'
        ? `kiosk ${kiosk} does not answer${address === null ? '' : ` at ${address}`} (is it running?)`
        : `kiosk ${kiosk} is not yet a member (${step.replace('_', ' ')})`
    }; the site keeps trying. To withdraw this: change remove ${kiosk}`,
  stopped: () => 'this kiosk has stopped; restart it',

  // Messages for requests made in the kiosk's window.
  watch_by_client: () => '--watch only works in the command-line client; see the Kiosks screen or the Protocol screen instead',
  clerks_unknown: () => 'this kiosk does not know yet whether the site has clerks: try again once it is selling',
  signed_out: () => 'nobody is signed in at this kiosk; sign in first',
  locked: () => 'the screen is locked; enter your PIN',
  not_permitted: (permission: keyof typeof PERMITTED_ACTIONS) =>
    `you don't have permission for ${PERMITTED_ACTIONS[permission]}; ask a manager for a PIN`,
  needs_own_pin: () => 'a new PIN needs your current one; try again, and enter it when you are asked',
  needs_pin: () => "this needs a manager's PIN; try again, and enter it when you are asked",
  no_pin_to_check: () =>
    "this kiosk has not loaded the site's clerks, so it can't check a manager's PIN; try again once it is selling. Until then it can only start over, or restore the site",
  may_not_allow: (clerk: string) => `${clerk} can't approve this either; ask a manager`,
  clerk_gone: (clerk: string) => `clerk ${clerk} no longer exists; ask a manager`,
  wrong_pin: () => 'wrong PIN; try again, or ask a manager for a new one',
  pin_wait: (seconds: number) => `too many wrong PINs; wait ${formatWait(seconds)}, or ask a manager for a new PIN`,
  not_committed: (sale: string) => `there is no committed sale ${formatId(sale)}; only committed sales can be printed`,
  no_permission: () => "you don't have permission for this; ask a manager to sign in",
  operator_only: () => 'only the operator can do this; use the command-line client',
  not_open: () => "this is already finished, so it can't be cancelled; refund a sale under Sales",
  outcome_forgotten: () => 'this is too old to check here; ask a manager to look it up in the log',
  actions_lost: () => 'the list of open actions was lost; repeat none until a manager has checked the last ones in the log, at this kiosk',
  still_checking: () => 'this was not sent, because an earlier attempt was still being checked; see its outcome under Messages',
  action_unsaved: (code: string) => `nothing was done, because this kiosk can't write to its disk (${code}); call the operator`,
  not_leading: (kiosk: number) => `kiosk ${kiosk} has not become the leader; check that it is running, and try again`,
  misunderstood: (detail: string) => `invalid request: ${detail}`,
  foreign_page: () => "only the kiosk's own page can do this; reload it",
  unexpected: (detail: string) => detail,

  // Messages about printing.
  spooler_silent: (detail: string) => `the print spooler does not answer (${detail}); make sure that it is running, or print to the folder`,

  // Messages about backups.
  backup_failed: (detail: string) => `this kiosk's sales can't be backed up now: try again later, or at another kiosk (${detail})`,
  backup_not_verified: (detail: string) => `this backup is damaged or was changed: choose another one (${detail})`,
  restore_failed: (detail: string) => `the site was not restored: check that this machine's disk has room, and try again (${detail})`,

  // Failures that stop a kiosk.
  file_failed: (work: FileOperation, file: string, code: string) =>
    `could not ${FILE_OPERATIONS[work]} ${file} (${code}); ${REMEDIES[code] ?? 'check the disk, then restart this kiosk'}`,
  keyring_not_saved: () =>
    "this kiosk can't save which kiosks are retired or stolen, and may forget it; check its disk before you restart it",
  write_stalled: (file: string) =>
    `the disk does not answer, so sales or printing may be stuck; use another kiosk, and check the disk with ${file}`,
  disk_silent: (folder: string) =>
    `the disk with ${folder} does not answer, so this kiosk can't sell: use another kiosk, and check the disk`,
  snapshot_damaged: (file: string) => `the snapshot file ${file} is damaged or missing; these data can't be used`,
  history_contradicts: (slot: number) => `the log and the history of this kiosk differ up to slot ${slot}; these data can't be used`,
  journal_miscounted: (file: string, recordsInFile: number, recordsLoaded: number) =>
    `the journal ${file} holds ${pluralize(recordsInFile, 'record')}, but the database reads ${recordsLoaded}; this kiosk must not vote`,
  folder_of_other_user: (folder: string) =>
    `the folder ${folder} belongs to another user, and was not changed; run this as that user, without sudo. If it should be yours, take it over with chown -R`,
  data_older: (file: string) =>
    `${file} was written by an older version of this program, and can't be read: use that version, or move it away to start afresh`,
  data_newer: (file: string) => `${file} was written by a newer version of this program: update this kiosk`,
  data_impossible: (file: string, detail: string) =>
    `${file} has a record that breaks the limits of a kiosk, so it can't be used: use another copy of the data (${detail})`,
  entry_failed: (slot: number, detail: string) =>
    `the entry in slot ${slot} of the log can't be applied: install an update at every kiosk, or restore the site from a data folder or the newest backup (${detail})`,
  time_zone_unknown: (timeZone: string) =>
    `this kiosk does not know the site's time zone ${timeZone}, and goes by UTC: update this kiosk, or choose another time zone`,
  too_old: (version: number) => `the site now uses commands of version ${version}, which this kiosk does not support: update this kiosk`,
  disk_forgot: (peer: number, heardRound: number, heardSlot: number, hadRound: number, hadSlot: number) =>
    `kiosk ${peer} remembers a vote of this kiosk in ballot ${heardRound} and slot ${heardSlot}, but its disk only had ballot ${hadRound} and slot ${hadSlot}: the disk has lost data, so this kiosk must not vote`,
  healing: () => 'this kiosk has lost data; wait a moment: it sets aside what is damaged, and loads the sales from the others',
  keeps_losing_data: () =>
    'this kiosk has lost data again and again, so its disk or its memory is probably broken; have the machine repaired, and then start over',
  recovery_not_saved: () =>
    'outcome unknown: the disk has not confirmed the recovery; check the disk, and recover again if nothing is sold',

  /** A fence stores only `kiosk`. */
  other_log_sells: (kiosk: number, side?: OwnSide) =>
    `kiosk ${kiosk} has another log of this site, so nothing is sold here; ${side === undefined ? 'see the message at each side' : describeSide(side)}. After a theft, keep the side that never left your hands, and that the thief can't have reached. Otherwise ${
      side?.hasMajority === false
        ? "switch this side's other kiosks on; if they are on, or there are none, let this machine start over"
        : 'keep the side with more kiosks or, if they are equal, the older log, and let each machine of the other side start over'
    }. A kiosk that the kept side has marked as stolen hands in nothing. The others hand in their sales and changes`,
  kiosk_left_behind: (kiosk: number) => `kiosk ${kiosk} was left behind by a recovery or a restore: start over on that machine`,
  states_differ: (self: number, others: readonly number[]) =>
    `${describeFork(others)}; kiosk ${self} sells nothing for now: ${adviseFork(others)}`,
  logs_differ_here: (others: readonly number[]) => `${describeFork(others)}; ${adviseFork(others)}`,
  logs_differed: (others: readonly number[]) =>
    `${describeFork(others)}; if no kiosk sells, leave that side off, and recover at one kiosk of this side, as if the others were lost. Then let all other machines start over, which puts their sales into the books. If another kiosk sells, let this one start over`,
  logs_differ_elsewhere: (kiosk: number) =>
    `the logs of other kiosks differ, so tickets may have been sold twice; do what kiosk ${kiosk} says`,
  log_outvoted: (self: number, slot: number) =>
    `the log of kiosk ${self} differs from the majority's by slot ${slot}, so tickets may have been sold twice; import the folder that it sets aside`,

  // Warnings.
  folder_not_imported: (folder: string) =>
    `this kiosk has set aside sales that the books may lack; enter them now, as its incident says. If a thief may have reached this kiosk, delete the folder ${folder} instead`,
  logs_differ: (others: readonly number[]) =>
    `${describeFork(others)}; if a machine is missing from its place, mark it as stolen first. Then follow the message at a kiosk that does not sell`,
  gate_loading: () => 'this gate is loading the latest scans and sales; nothing was used up. Wait, and scan again',
  clock_jumped: (machineTime: string, siteTime: string) =>
    `this machine's clock has jumped to ${machineTime}, but the site's time is still ${siteTime} here; nothing was used up. Say which is right`,
  clock_not_in_doubt: () => 'this kiosk knows the time; there is nothing to choose',
  clock_ahead: (seconds: number, time: string, siteTime: string) =>
    `this machine's clock is ${formatAge(seconds)} ahead of the other kiosks: it says ${time}, and they say ${siteTime}. Their time applies until the clocks agree; check the clock and the time zone`,
  clock_behind: (seconds: number, time: string, siteTime: string) =>
    `this machine's clock is ${formatAge(seconds)} behind the other kiosks: it says ${time}, and they say ${siteTime}. Their time applies until the clocks agree; check the clock and the time zone`,
  clock_impossible: (time: string) => `this machine's clock says ${time}, which can't be right, so it is ignored; correct the clock`,
  clock_of_other: (times: string, siteTime: string) =>
    `another kiosk's clock is ignored (kiosk ${times}), because the site's time is ${siteTime}; check the clock and the time zone there`,
  clocks_differ: (times: string, siteTime: string) =>
    `the clocks disagree (kiosk ${times}), and the site goes by ${siteTime}; compare them with your watch, and correct any that is wrong`,
  clocks_changed: (time: string, siteTime: string) =>
    `the clocks were changed and show ${time}, but the site still goes by ${siteTime}; compare them with your watch, and correct them if they are wrong`,
  clock_before_log: (time: string, logTime: string) =>
    `this machine's clock says ${time}, but the site's time was already ${logTime}; compare the clock with your watch`,
  holds_lost: (events: string) =>
    `holds for ${events} lapsed while a clock was wrong, and their tickets were sold or put into reserves; make them again or tell the customers, and then release the lapsed ones under Will-call`,
  site_file_differs: (file: string, site: string) =>
    `this kiosk's site file says ${file}, but the site uses ${site}: replace the file with the site's`,

  // Conditions that make a kiosk wait. It resumes automatically once they are resolved.
  port_taken: (port: number) => `waiting for port ${port}, which another process is using; if this does not change, end that process`,
  own_certificate_revoked: (kiosk: number, by?: number) => `kiosk ${kiosk} was marked as stolen${adviseRevoked(by)}`,
  own_key_retired: (kiosk: number, by?: number) => `kiosk ${kiosk} was retired${adviseRevoked(by)}`,
  own_vote_replaced: (kiosk: number) =>
    `the site has gone on with another copy of kiosk ${kiosk}; to use this machine again, let it start over`,
  shut_out: () =>
    "this kiosk can't link with any of the kiosks that are selling; let it start over. But if a thief may have reached those, mark them as stolen, and recover",
  strangers_sell: () =>
    'machines that this kiosk does not know, or has locked out, say that they are selling; anybody can say so. If the other machines of your site were replaced, let this kiosk start over. Join none that has been out of your hands',
  may_be_stranded: (reached: number, members: number) =>
    `this kiosk reaches ${reached} of ${members} members, but needs a majority to sell; if the other machines were replaced, let it start over. Otherwise switch them on, or check the network`,
  deceived: () =>
    "this kiosk's log differs from the others', so tickets may have been sold twice. A disk has lost data, or a stolen or retired kiosk has given this one false entries; if a machine is missing from its place, mark it as stolen first. Then let this one start over, and do what the kiosk says that takes it in",
  fences_unreadable: (file: string) =>
    `${file} is damaged, so this kiosk does not know whether it may sell offline; connect it to the other kiosks`,
  runs_twice: (kiosk: number) =>
    `kiosk ${kiosk} runs twice, and the site uses the other machine; switch the other off, or let both start over`,
  name_unknown: (kiosk: number, host: string) =>
    `waiting for the network: the address of ${host} (kiosk ${kiosk}) can't be found; if this does not change, change that kiosk's address`,
  not_valid_now: (kiosk: number, time: string) =>
    `the clock of kiosk ${kiosk} says ${time}, which can't be right; correct the clock, or connect this kiosk to the others`,

  // Reasons why a machine could not join a site.
  join_code_malformed: () => 'this is not a code for joining a site; enter all 16 letters and digits that "Add kiosk" shows',
  join_code_wrong: () => 'this code is wrong, or a newer one has replaced it; compare it with the code that "Add kiosk" shows now',
  join_code_used: () => 'this code has just been used by another machine, or has ended; get a new one with "Add kiosk"',
  join_name_invalid: (max: number) => `this name can't be used; enter one line of at most ${max} characters`,
  join_address_malformed: (address: string) =>
    `"${address}" is not an address; enter the one that "Add kiosk" shows, for example 192.168.1.20:7401`,
  join_unreachable: (address: string) =>
    `no kiosk answers at ${address}; check the address, the network cable, and that both machines have the same version`,
  join_not_invited: (address: string) =>
    `the kiosk at ${address} has no valid code: it has expired, was used or was cancelled; get a new one there with "Add kiosk"`,
  join_nobody_invites: () =>
    'no kiosk that was found has a valid code: it has expired, was used or was cancelled; get a new one with "Add kiosk", or enter the address that is shown there',
  join_nobody_found: () => 'no kiosk was found on this network; check the network cable, or enter the address that "Add kiosk" shows',
  join_impostor: (address: string) =>
    `the machine at ${address} poses as a kiosk, but does not know the code; check the address, and tell whoever looks after the network`,
  join_other_site: (site: string, expectedSite: string) =>
    `this code is for site ${site}, but this program was made for site ${expectedSite}; install the program for ${site}, or get a code of ${expectedSite}`,
  join_other_version: (siteVersion: string, ownVersion: string) =>
    `the site runs version ${siteVersion}, which does not work with this machine's version ${ownVersion}; install the same version on both, then close this window and start the kiosk again`,
  start_over_other_version: (siteVersion: string, ownVersion: string) =>
    `starting over needs the same version at both ends, but the inviting kiosk has ${siteVersion}, and this machine has ${ownVersion}; update the older one, start it again, and try again`,
  join_no_majority: () => "the site can't add a kiosk now, because too few of its kiosks are connected; start the others, then try again",
  join_interrupted: () => 'joining was interrupted, so this machine is not a kiosk yet; get a new code with "Add kiosk", and try again',

  // Conflicts between the kiosks that bootstrap a site.
  founder_of_other_site: (kiosk: number) => `kiosk ${kiosk} belongs to another site with the same name; give all kiosks the same site file`,
  founder_of_earlier_data: (kiosk: number) =>
    `kiosk ${kiosk} has signed with an earlier data folder of this kiosk: nothing was sold yet, so empty the data folders of all founders and start them again`,
  founder_with_other_events: (kiosk: number) =>
    `kiosk ${kiosk} has signed other events: give both the same site file, empty the data folders of all founders and start them again (nothing was sold yet)`,
  founder_with_other_locality: (kiosk: number) =>
    `kiosk ${kiosk} has signed another currency, time zone, region or place: give both the same site file, empty the data folders of all founders and start them again (nothing was sold yet)`,
  founder_with_other_list: (kiosk: number) =>
    `kiosk ${kiosk} has signed another list of founders: give all the same site file, empty the data folders of all founders and start them again (nothing was sold yet)`,

  // Errors during the first-time setup of a machine.
  not_installed: () => 'this kiosk was started by its number, so it has no first screen to go back to: stop it instead',
  login_refused: () =>
    "the system has not changed the start at login: change it in the system's settings, under Login Items (macOS) or Startup (Windows)",
  login_needs_installer: () => 'on this system, only a kiosk from the installer can start at login: install that, and try again',
  site_exists: (host: string) => `the machine at ${host} is already a kiosk, or is being set up as one: join its site`,
  setup_out_of_order: () => 'this step is not possible now: wait a moment, or close the program and open it again',
  setup_unwritable: (folder: string, code: string) =>
    `this machine was not set up, because nothing can be saved in ${folder} (${code}): make room on its disk, and try again`,
  setup_damaged: (file: string) => `the file ${file} is missing or damaged: let this kiosk start over`,
  page_not_taken: (printer: string, detail: LocalizedMessage | string): string =>
    `the printer ${printer} refused the page${detail === '' ? '' : `: ${typeof detail === 'string' ? detail : formatMessage(detail)}`}`,
} as const;

/** Formats a message. The text begins with a lower-case letter, so that it can be part of a sentence. */
export function formatMessage({ code, values }: LocalizedMessage): string {
  return (errors[code] as (...values: readonly unknown[]) => string)(...values);
}

/** Explains why a kiosk can't sell. The text begins with a lower-case letter. */
export function notSelling(why: NotSelling, kiosk: number): string {
  switch (why.kind) {
    case 'problem':
    case 'linkError':
    case 'disagreement':
      return formatMessage(why.said);
    case 'connecting':
      return 'waiting for another kiosk to connect';
    case 'no_sales':
      return 'the sales of this site are neither here nor at a kiosk that is reached; start one that has them. If there is none, restore them ("Restoring a site" in the manual)';
    case 'founding':
      return `waiting for kiosk ${why.awaited.join(' and ')} to open the site`;
    case 'removed':
      return errors.own_key_retired(kiosk, why.by);
    case 'stolen':
      return errors.own_certificate_revoked(kiosk, why.by);
    case 'fetching':
      return `this kiosk is far behind and is loading the sales (${why.have} of ${why.of})`;
    case 'no_majority':
      return `this kiosk reaches ${why.reached} of ${why.members} members, but needs a majority to sell; start the others or check the network`;
    case 'electing':
      return `this kiosk reaches ${why.reached} of ${why.members} members; they are electing a leader`;
    case 'stalled': {
      const causes = why.faults.map(({ kiosk, kind }) => `kiosk ${kiosk} ${FAULTS[kind].what}`).join(', and ');
      return causes === ''
        ? 'too few kiosks answer in time'
        : `${causes}, so too few kiosks answer in time; get one of these working again`;
    }
  }
}
