// The part of `errors.ts` about scans, codes and guest lists.

import { pluralize } from '../pluralize';
import { formatId } from '../ticketText';

export const gateErrors = {
  used_before: (event: string, kiosk: number) => `this ticket for ${event} was already used, at kiosk ${kiosk}; don't admit anybody else`,
  no_reentry: (name: string) => `people who leave ${name} can't come back; a manager can allow it`,
  not_inside: (event: string) => `nobody is inside with this ticket for ${event}; there is no entry to undo`,
  undo_late: () => 'this scan is more than a minute old: only a manager can undo it',
  undo_other: (clerk: string) => `${clerk} scanned this ticket: only a manager can undo that for somebody else`,
  wrong_event: (name: string) => `this ticket is for ${name}, which this gate doesn't let in now; the ticket is not used up`,
  code_not_listed: () => 'this is neither a ticket of this site nor on a guest list; if it should be, scan or type it again',
  code_removed: (list: string) => `this code is no longer on the list ${list}; it may have been cancelled or refunded`,
  list_not_here: (list: string) => `this kiosk lacks the key of the list ${list}; send the guest to another gate, and tell a manager`,
  list_key_missing: (list: string) =>
    `this kiosk lacks the key of the list ${list}; switch on the other kiosks, which send it by themselves; if none has it, import the list again`,
  list_keys_missing: (lists: string) =>
    `this kiosk lacks the key of ${lists}, and can't check those codes; switch on a kiosk that has it or, after a restore, import each list again under Events, Guest lists`,
  list_awaits_codes: (list: string) => `the import of the list ${list} was broken off; import it again first`,
  list_awaits_update: (list: string) =>
    `no kiosk has the key of the list ${list}, and it can't be replaced before the update is finished; finish the update, and import it again`,
  list_admits_again: (list: string, used: number) =>
    `the key of ${list} is lost, so a new list replaces it, and ${pluralize(used, 'used code')} will admit again; confirm that`,
  list_key_not_deleted: (code: string) => `the list is erased, but its key is still on this kiosk's disk (${code}); check the disk`,
  unknown_list: (list: string) => `there is no guest list ${list}; check its name, or import its file`,
  list_exists: (list: string) => `there is a guest list ${list} already; import the file again to replace its codes`,
  list_needs_events: (list: string) => `${list} would be a new list: say which events it admits to`,
  list_needs_majority: () => 'the other kiosks did not answer, so no code was changed; import the file again when this kiosk is online',
  list_interrupted: (list: string) =>
    `another import of ${list} has begun meanwhile, so this one changed nothing; look at the list, and import again if needed`,
  list_duplicates: (count: number) => `${count} of the codes ${count === 1 ? 'is' : 'are'} given more than once; nothing was changed`,
  list_unrelated: (list: string) =>
    `this file has none of the codes of ${list}, so it is probably another game's; import it as a new list, with another name`,
  list_of_other_game: (list: string) =>
    `these are the codes of ${list}, which is for another game; export the right game, or add this game to that list`,
  list_newer_export: (list: string) =>
    `this file has all or nearly all codes of ${list}, which is for the same event; import that list again, so that its codes are replaced`,
  list_lacks_event: (list: string, events: string) => `the list ${list} does not admit to ${events}; if it should, a manager adds that`,
  list_event_past: (event: string) => `${event} is over or cancelled, so no list can get it; leave it out, or correct its times first`,
  list_has_event: (list: string, event: string) => `${list} admits to ${event}; to take that off, change the events of the list`,
  list_nothing_to_answer: () => 'the list admits to every coming game, so there is none to decline; nothing was changed',
  list_too_many_events: (max: number) => `that makes more than ${max} events for one list; choose fewer, or take past ones off the list`,
  list_in_use: (list: string, event: string, other: string) =>
    `guests of ${list} have come in to ${event}, and their codes could admit again through ${other}; erase the list after the event`,
  list_at_missing_gate: (list: string, kiosk: number, other: string) =>
    `kiosk ${kiosk} is out of reach and may still admit through ${list}, so a code could admit again through ${other}; erase the list when that kiosk is back, or after the event`,
  list_large_removal: (list: string, removed: number) =>
    `this would remove ${pluralize(removed, 'code')} from ${list}; check that the file is complete, and confirm it`,
  list_places_short: (event: string, needed: number, remaining: number) =>
    `the list needs ${pluralize(needed, 'more place')} for ${event}, but only ${remaining} ${remaining === 1 ? 'is' : 'are'} left; raise the capacity, or let the list only be counted`,
  list_places_lent: (event: string, needed: number, remaining: number) =>
    `the list needs ${pluralize(needed, 'more place')} for ${event}, but only ${remaining} can be had, because a kiosk that holds a reserve does not answer; switch it on`,
  card_lacks_number: () => 'the card does not hold this number; type the number as it is printed on the card, and swipe it again',
  card_like_bank_card: () => "nothing tells this card from a bank card; check the number, or scan the card's barcode instead",
  card_not_listed: (list: string) => `this number is not on the list ${list}; check it, or take the card of somebody who is on the list`,
  card_misread: () => 'the reader could not read the card; swipe it again, at an even speed',
  code_incomplete: () =>
    'the scanner stopped before Enter or Tab; scan it again, and if this happens every time, set the scanner to end with Enter',
  code_typed: () =>
    'this code came as slowly as typing, and you may only scan; call a manager, or set the reader to a shorter delay between keys',
  code_unreadable: () => 'this is not the code of a ticket, or it is incomplete: scan it again',
  code_of_other_site: () => 'this ticket is from another site, or was misread; scan it again, and admit nobody if it is refused again',
  code_forged: () => 'this code was misread, or the ticket is forged; scan it again, and call a manager if it is refused again',
  code_of_other_log: () =>
    "this ticket can't be checked here, because it names a log that this kiosk lacks; call a manager to import that log or, if that is done, to sell a new ticket for the old payment",
  signer_unknown: (kiosk: number) =>
    `this ticket can't be checked here, because the key of kiosk ${kiosk} is not known yet; scan it at a connected kiosk`,
  signer_stolen: (kiosk: number) =>
    `kiosk ${kiosk}, which signed this ticket, was stolen, so the signature proves nothing; scan it at a kiosk`,
  signer_retired: (kiosk: number) =>
    `kiosk ${kiosk}, which signed this ticket, is retired, so the signature alone proves nothing; scan it at a kiosk`,
  ticket_forged: (sale: string) =>
    `this ticket is forged: it does not belong to sale ${formatId(sale)}; don't admit anybody, and tell the manager`,
  code_not_of_sale: (sale: string) =>
    `this code is signed, but is not one of sale ${formatId(sale)}; a recovery may have lost a replacement. Don't admit anybody with it, and call a manager`,
  number_unknown: () => 'this kiosk knows no such ticket for this gate; check the numbers, and whether the kiosk is offline',
  group_too_small: (sale: string, event: string, left: number) =>
    `sale ${formatId(sale)} has only ${pluralize(left, 'valid ticket')} left for ${event}; nobody was checked in, so count again`,
  group_which_event: (sale: string, events: string) => `sale ${formatId(sale)} is for several events that are on; choose one of ${events}`,
  group_replaced: (sale: string, n: number) =>
    `this paper of sale ${formatId(sale)} does not admit; ask for a ticket that ${n === 0 ? 'is an original' : `says REPLACEMENT ${n}`}`,
  pick_up_unknown: (name: string) =>
    `this kiosk knows no pick-up under the name ${name} for this gate; check the spelling, the event, and whether the kiosk is offline`,
  pick_up_ambiguous: (name: string, choices: string) =>
    `the name ${name} does not fit exactly one pick-up; choose one (tickets still to come/in all): ${choices}`,
  number_ambiguous: (count: number, choices: string) => `${count} tickets match; compare the paper, and choose one: ${choices}`,
} as const;
