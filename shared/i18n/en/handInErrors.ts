// The part of `errors.ts` about what a hand-in enters or shows. A message without values is a heading for those below it.

import { pluralize } from '../pluralize';
import { formatId } from '../ticketText';
import { clerks } from './clerks';

const listParts = (...parts: readonly (string | false | 0)[]) => parts.filter(Boolean).join(', ');
const namePermissions = (ids: string) =>
  Object.entries(clerks.permissions).flatMap(([id, name]) => (String(ids).split(' ').includes(id) ? name : []));

const countEntered = (entered: number, sales: number) =>
  sales === 0
    ? 'it has no new sales'
    : `at least ${entered} of ${pluralize(sales, 'sale')} ${entered === 1 || sales === 1 ? 'is' : 'are'} in`;

export const handInErrors = {
  unknown_change: (id: string) =>
    `${id} is none of the proposed changes; read the question again, and accept it without the ids that it names`,
  lost_changes: () => 'if you accept, these changes are entered too',
  lost_untick: () => 'untick what you want to leave out',
  lost_unticked: (why: string) => `unticked, because ${why}`,
  lost_cash_again: () => 'the same amount was entered in this shift since, so it would count twice',
  lost_hold_again: () => 'a hold for this name was made here since, so it would count twice',
  lost_repeated: () => 'the following was left out, because somebody has entered the like here since',
  lost_sold_again: () =>
    'the following sales look alike, and both count. If one was only entered again by hand, refund the one whose tickets the customer does not hold, because its payment failed',
  lost_sale_pair: (sale: string, own: string, name: string) => `${name}: sale ${formatId(sale)} there, and sale ${formatId(own)} here`,
  import_stopped: (entered: number, sales: number) =>
    `the kiosks did not confirm in time, so the import is not complete; ${countEntered(entered, sales)}. Nothing counts twice if you repeat it at this kiosk`,
  lost_awaits_update: () => 'the following is not entered until the update is finished. Finish it, and then import these data again',
  lost_twin: () =>
    'the following stays closed, because this site seems to have created the same game again. Its sales count, so lower the total of the other event by as many. If it is another game, reopen its sales',
  lost_no_list: () => 'this site lacks the following guest lists. Import them again; guests who have entered with them can enter once more',
  lost_kept: () => 'this site has changed the following too, and keeps its own. The handed-in data say this',
  lost_refused: () =>
    'the following could not be entered, because it does not fit what this site has now. Repeat by hand what is still needed',
  lost_unrelated: () =>
    'the following differs, and is not entered, because a part of the history is missing here or there. If this kiosk is still loading it, import these data again later. They say this',
  lost_distrusted: () => 'the following is not entered, because these data may be from a stolen kiosk',
  lost_declined: () => 'the following was left out',
  lost_uncertain: () => 'the following may have happened, and is not entered. Ask the clerk before you repeat it',
  lost_reserves_withheld: () =>
    'the handed-in data have reserves that this site lacks, so the following tickets may have been sold offline; entering the data withholds them, until their sales arrive or a manager releases them',

  lost_reserve_withheld: (reserve: string, kiosk: number, event: string, tickets: string) =>
    `reserve ${formatId(reserve)} of kiosk ${kiosk}: ${event} ${tickets}`,
  lost_ticket_line: (line: string) => (line === '' ? 'tickets have no line of the site' : `the line on tickets is "${line}"`),
  lost_venue: (place: string, timeZone: string, region: string) => `the venue is ${listParts(place, timeZone, region)}`,
  lost_event: (event: string) => `new event: ${event}`,
  lost_name: (event: string, name: string) => `${event} is renamed to ${name}`,
  lost_times: (event: string, starts: string, ends: string, salesEnd: string) =>
    `${event}: ${listParts(starts ? `starts ${starts}` : 'no date', ends && `ends ${ends}`, salesEnd && `sales end ${salesEnd}`)}`,
  lost_postponed: (event: string) => `${event} is postponed`,
  lost_uid: (event: string) => `${event}: another entry of the calendar`,
  lost_reentry: (event: string, isAllowed: boolean) => `${event}: ${isAllowed ? 'guests may leave and return' : 'no re-entry'}`,
  lost_keep: (event: string, n: number) => `${event}: each kiosk keeps a reserve of ${n}`,
  lost_capacity: (event: string, n: number) => `${event}: ${pluralize(n, 'ticket')} in all`,
  lost_sales: (event: string, isOpen: boolean) => `${event}: sales are ${isOpen ? 'open' : 'closed'}`,
  lost_cancelled: (event: string) => `${event} is called off`,
  lost_price: (event: string, name: string, price: string, quota: number, checksId: boolean, isComp: boolean) =>
    `${event}: ${listParts(`${name} costs ${price}`, quota && `at most ${quota}`, checksId && 'with an ID check', isComp && 'complimentary')}`,
  lost_no_price: (event: string, name: string) => `${event}: the price ${name} is removed`,
  lost_hold: (event: string, n: number, name: string, until: string) =>
    `${event}: ${pluralize(n, 'ticket')} held for ${name}, until ${until}`,
  lost_no_hold: (event: string, name: string) => `${event}: the hold for ${name} has ended`,
  lost_package: (name: string, price: string) => `the package ${name}, for ${price}`,
  lost_no_package: (name: string) => `the package ${name} is withdrawn`,

  lost_clerk: (name: string) => `new clerk: ${name}`,
  lost_clerk_name: (clerk: string, name: string) => `the clerk ${clerk} is renamed to ${name}`,
  lost_permissions: (clerk: string, ids: string) => `the permissions of ${clerk}: ${namePermissions(ids).join(', ') || 'none'}`,
  lost_pin: (clerk: string) => `${clerk} has a new PIN`,
  lost_disabled: (clerk: string, isDisabled: boolean) =>
    isDisabled ? `${clerk} is disabled, and can't sign in` : `${clerk} can sign in again`,

  lost_list: (list: string, events: string, takesPlaces: boolean) =>
    `the guest list ${list}, for ${events}; ${takesPlaces ? 'it takes places' : 'its guests are only counted'}`,
  lost_cards: (list: string) => `the guest list ${list}: how cards are read`,
  lost_list_declined: (list: string, event: string, isDeclined: boolean) =>
    `the guest list ${list} ${isDeclined ? 'is not meant for' : 'may be meant for'} ${event}`,
  lost_erased: (list: string) => `the guest list ${list} is erased`,
  lost_codes: (list: string, n: number, isListed: boolean) =>
    `the guest list ${list}: ${pluralize(n, 'code')} ${isListed ? 'added' : 'removed'}`,
  lost_scans: (event: string, n: number, state: 'unused' | 'inside' | 'left') =>
    `${event}: ${pluralize(n, 'code')} ${state === 'unused' ? 'valid again' : state === 'left' ? 'checked out' : 'used'}`,
  lost_replaced: (n: number) => `${pluralize(n, 'ticket')} replaced with a new code`,

  lost_movement: (shift: number, kiosk: number, direction: 'in' | 'out', amount: string, reason: string) =>
    `shift ${shift}, kiosk ${kiosk}: paid ${direction === 'in' ? 'in' : 'out'} ${amount} (${reason})`,
  lost_banked: () =>
    'these deposits are not entered, because one of their shifts is unknown here or is deposited already. Keep their slips',
  lost_deposit: (time: string, amount: string, bag: string, isTakenBack: boolean) =>
    `deposit of ${amount}, ${time}${bag === '' ? '' : `, bag ${bag}`}${isTakenBack ? ', taken back' : ''}`,
  lost_earlier_deposit: (time: string, isTakenBack: boolean) => `the shifts before ${time} are banked${isTakenBack ? ', taken back' : ''}`,
  lost_drop: (shift: number, kiosk: number, amount: string) => `shift ${shift}, kiosk ${kiosk}: safe drop of ${amount}`,
  lost_take_back: (shift: number, kiosk: number, amount: string) => `shift ${shift}, kiosk ${kiosk}: safe drop of ${amount} taken back`,
  lost_starting_cash: (shift: number, kiosk: number, amount: string) => `shift ${shift}, kiosk ${kiosk}: starting cash of ${amount}`,
  lost_count: (shift: number, kiosk: number, counted: string, isRecount: boolean) =>
    `shift ${shift}, kiosk ${kiosk}: ${isRecount ? 'recounted' : 'closed'}, with ${counted} in the drawer`,
  lost_edit: (sale: string, to: string, cash: string, clerk: string) =>
    `sale ${formatId(sale)}: payment edited by ${clerk}, to ${cash ? `${cash} in cash and the rest by card` : to}`,
} as const;
