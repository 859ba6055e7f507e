// The window's versions of the messages in `errors.ts`. Where those tell the user to run a command, these name the button to press instead.

import { formatId } from '../ticketText';
import {
  errors as clientErrors,
  notSelling as clientNotSelling,
  type LocalizedMessage,
  type MessageCode,
  type NotSelling,
  REFUSAL_PHRASES,
} from './errors';

type MessageFormatters = { readonly [C in MessageCode]: (...values: Parameters<(typeof clientErrors)[C]>) => string };

export const errors: MessageFormatters = {
  ...clientErrors,
  lost_repeatable: () =>
    `the following differs between the handed-in data ("there") and this site ("here"), which may have later entries. It is not entered automatically; once the rest is entered, and while the shift is open, repeat only what its X report lacks, and move no cash. Use Pay in, Pay out, Correct the starting cash or Edit payment, or the Console for another kiosk's drawer`,
  no_reserve_here: (name) =>
    `this kiosk can't reach the others and has no reserve for ${name}; sell at another kiosk, or wait for the network`,
  unknown_reserve: (reserve) => `there is no open reserve ${reserve}; the reserves are listed under Kiosks`,
  write_off_asks: (event, first, last, end) =>
    `the ${end === 'lowest' ? 'lowest' : 'highest'} ticket number of ${event} that was sold from this reserve is needed; enter a number from ${first} to ${last}, or 0 if none was`,
  reserve_lost: (reserve, kiosk) =>
    `kiosk ${kiosk} has lost its data, so its reserve is out of sale; unless it comes back with its old data, put reserve ${reserve} back on sale under Kiosks`,
  reserve_without_vote: (reserve, kiosk) =>
    `kiosk ${kiosk} has no vote but holds a reserve; switch it on, or if it is lost, put reserve ${reserve} back on sale under Kiosks`,
  reserve_left: (reserve, kiosk) =>
    `kiosk ${kiosk} is no longer part of this site, so its reserve is out of sale; if its sales are missing, let it start over. Then put reserve ${reserve} back on sale under Kiosks`,
  reserve_handed_in: (reserve, kiosk) =>
    `kiosk ${kiosk} has handed in its sales, but the rest of its reserve is out of sale; put reserve ${reserve} back on sale under Kiosks`,
  lost_reserves: () =>
    "the handed-in data have reserves that this site lacks, so the following tickets may have been sold offline; count them as sold, unless that kiosk's own latest data have been entered",
  lost_reserve_to_keep: (reserve, kiosk, event, tickets) =>
    `reserve ${reserve} of kiosk ${kiosk}: ${event} ${tickets}; to keep them out of sale, finish the update and import these data again, before you put tickets back on sale`,
  own_reserve_lost: (reserve) =>
    `this kiosk can't be sure what it has sold from its reserve, so the rest of it is out of sale; put reserve ${reserve} back on sale here, under Kiosks`,
  may_be_stranded: (reached, members) =>
    `too few kiosks answer (${reached} of ${members} connected); if the other machines were replaced, let this kiosk start over. Otherwise check the network cable, and switch them on`,
  withheld_unknown: (id) => `nothing is withheld as ${formatId(id)}; what is withheld is listed under Kiosks`,
  withheld_lacks: (id, event) =>
    `not all of these numbers of ${event} are withheld as ${formatId(id)}; compare them with the list under Kiosks`,
  withheld_unconfirmed: (_id, kiosk, n) =>
    `tickets that kiosk ${kiosk} may have sold are still on sale (${n}); take them off sale under Kiosks, Tickets in doubt`,
  unplugged: () => 'this kiosk is unplugged; plug it in again',
  unplugged_from: () => 'the network is split, and this kiosk reaches only a part of the site; mend it',
  refunded_in_part: (sale) => `some tickets of sale ${sale} were refunded already; refund the rest under Sales`,
  printed: (sale) => `tickets or a receipt of sale ${sale} were sent to print, so it can only be refunded; do that under Sales`,
  may_be_printed: (sale, kiosk) =>
    `kiosk ${kiosk} may have printed sale ${sale} offline; cancel it at that kiosk, or refund it under Sales`,
  no_member: (kiosk) => `kiosk ${kiosk} has no vote; the voters are listed under Kiosks`,
  change_not_allowed(kind, kiosk) {
    if (kind === 'address') return `kiosk ${kiosk} can't have this address; compare it with the one that its own Kiosks screen shows`;
    return clientErrors.change_not_allowed(kind, kiosk);
  },
  unknown_clerk: (_id) => 'this clerk does not exist; add one under Clerks',
  clerk_gone: (_id) => 'this clerk no longer exists; ask a manager',
  clerk_name_taken: (name, _id) => `another clerk signs in as ${name} already; add an initial to the name, for example`,
  clerk_exists: (clerk) => `the clerk ${clerk} already exists; choose another name, or change that one`,
  event_exists: (event) => `the event ${event} already exists; choose another name, or change that one`,
  package_exists: (name) => `the package ${name} already exists; choose another name, or change that one`,
  unknown_event: (_id, _knownIds, _more) => 'this site has no such event; choose another',
  unknown_category: (event, _id, _knownIds, _more) => `${event} no longer has this price; choose another`,
  unknown_package: (_id) => 'this package is no longer offered; choose another',
  category_twice: (_id) => 'a price appears twice; list each one once',
  passes_choose_price: (event, _ids) => `a pass list for ${event} needs one of its prices for comps; choose one`,
  game_exists: (name, _id) => `${name} is already there with this start; change that event, or give this one another name or start`,
  code_of_other_log: () =>
    "this ticket can't be checked here, because this kiosk lacks the data of its sale; call a manager to import them or, if that is done, to sell a new ticket for the old payment",
  cancelling: (_id) => 'the cancellation is saved; it takes effect once the other kiosks answer. Until then it may still be sold',
  not_committed: (sale) => `sale ${sale} is not confirmed; only confirmed sales can be printed`,
  outcome_forgotten: () => 'this is too old to check here; ask a manager to look it up',
  unable: (refusalPhrase, why, kiosk) =>
    `${REFUSAL_PHRASES[refusalPhrase]}: ${why === null ? 'the kiosks are reconnecting' : notSelling(why, kiosk)}`,
  majority_away: (kiosks) =>
    `nothing was changed: a majority needs some of the kiosks ${kiosks.join(', ')}; start them or, if they are lost for good, recover the site under Kiosks`,
  unknown_yet: (id) => `outcome unknown: the request may still complete; repeat it, at any connected kiosk, with the id ${id}`,
  sold_and_unsure: (id) =>
    `it was sold, but until the other kiosks answer it is unknown whether it was undone since; repeat the request with the id ${id}`,
  game_may_exist: (name, _id) =>
    `${name} is already there, and no start time tells the two apart; change that event, or save again for a second game`,
  no_open_shift: () => 'no shift is open at this kiosk; open one under Shift',
  recover_asks: () => 'nothing was changed, because an event lacks the count of tickets that may have been sold; enter one for each event',
  nothing_to_recover: () => 'a majority is connected, so nothing has to be recovered; retire the kiosks that are gone',
  say_where: (kiosk) => `the new address of kiosk ${kiosk} is missing; enter it as host:port`,
  still_joining: (kiosk, _step, address) =>
    `kiosk ${kiosk} has no vote yet; check that it is running${address === null ? '' : ` at ${address}`}. The site keeps trying until you choose Withdraw`,
};

/** Formats a message. The text begins with a lower-case letter, so that it can be part of a sentence. */
export function formatMessage({ code, values }: LocalizedMessage): string {
  return (errors[code] as (...values: readonly unknown[]) => string)(...values.map(formatId));
}

/** Explains why a kiosk can't sell. The text begins with a lower-case letter. */
export function notSelling(why: NotSelling, kiosk: number): string {
  if (why.kind === 'no_sales')
    return 'the sales of this site are neither here nor at a kiosk that is reached; start one that has them. If there is none, choose Restore';
  if (why.kind === 'no_majority')
    return `check the network cable, and switch the other kiosks on (${why.reached} of ${why.members} connected)`;
  if (why.kind === 'electing') return 'the kiosks are reconnecting; wait a moment';
  return 'said' in why ? formatMessage(why.said) : clientNotSelling(why, kiosk);
}
