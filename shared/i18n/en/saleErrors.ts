// The part of `errors.ts` about payments, refunds, holds and shifts.

import { pluralize } from '../pluralize';
import { formatId } from '../ticketText';

export const saleErrors = {
  comp_needs_guest: (category: string) => `${category} tickets are comps; give the name of the guest`,
  refund_in_doubt: () =>
    "it is not certain that the kiosks' clocks are right, so the event may be over; ask a manager to approve the refund",
  comp_needs_manager: () => 'comps need the approval of a manager; ask one for a PIN',
  unknown_hold: (hold: string) => `hold ${formatId(hold)} has ended, or its tickets were sold; sell them without it`,
  pick_up_needs_network: () => 'this kiosk is cut off, and a sale for pick-up needs the network; sell the tickets without it, or wait',
  hand_over_needs_network: () =>
    'this kiosk is cut off, and a pick-up needs the network; send the guest to a connected kiosk, or admit them by name at the gate',
  not_for_pick_up: (sale: string) => `sale ${formatId(sale)} was not kept for pick-up; find the guest's sale by its name at will-call`,
  picked_up: (sale: string, kiosk: number) =>
    `sale ${formatId(sale)} was already picked up at kiosk ${kiosk}; if the guest needs a copy, reprint it`,
  picked_up_in_part: (sale: string, waiting: number) =>
    `sale ${formatId(sale)} was already picked up, except for ${pluralize(waiting, 'ticket')}; add --rest to hand over what still waits`,
  not_picked_up: (sale: string) => `sale ${formatId(sale)} still waits for pick-up, so it has no tickets to replace; hand it over`,
  hold_past: () => 'this time has passed; choose a later time for the hold',
  hold_after_sales: (name: string) => `sales for ${name} end before that; hold the tickets until an earlier time`,
  unknown_sale: (sale: string) => `there is no sale ${formatId(sale)}; look it up by a ticket's number`,
  already_void: (sale: string) => `sale ${formatId(sale)} was already refunded; its tickets are no longer valid`,
  ticket_refunded: (sale: string) => `this ticket of sale ${formatId(sale)} was refunded, so it is no longer valid; check the sale again`,
  used_refund: (sale: string) => `tickets of sale ${formatId(sale)} were used: only a manager can refund them`,
  refunded_in_part: (sale: string) => `tickets of sale ${formatId(sale)} were refunded, so it can only be voided: void ${formatId(sale)}`,
  sale_cancelled: (sale: string) => `sale ${formatId(sale)} was cancelled; it has no tickets`,
  not_claimed: (sale: string) => `some of these tickets of sale ${formatId(sale)} were never printed; print them`,
  printed: (sale: string) =>
    `tickets or a receipt of sale ${formatId(sale)} were printed, so it can only be refunded: void ${formatId(sale)}`,
  may_be_printed: (sale: string, kiosk: number) =>
    `kiosk ${kiosk} may have printed sale ${formatId(sale)} offline; cancel it at that kiosk, or refund it: void ${formatId(sale)}`,
  void_late: () => 'only the clerk who sold it can undo a sale, at the same kiosk and within a minute; after that a manager refunds it',
  not_cancellable: (id: string) => `request ${id} can't be cancelled: it is not a sale, and it has taken effect`,
  price_changed: (total: string, expected: string) =>
    `prices have changed: the total is ${total} now, not ${expected}; tell the customer and sell again`,
  refund_changed: (sale: string) =>
    `sale ${formatId(sale)} was changed meanwhile, and so was its refund; check the amount and refund it again`,
  not_paid: (total: string, given: string, missing: string) => `the total is ${total}, but only ${given} was given: ${missing} is missing`,
  not_free: (total: string) => `the total is ${total}, so it is not free; choose cash or card`,
  part_unfit: (total: string, cash: string) =>
    `the total is ${total}, so ${cash} can't be the cash part; choose a smaller amount that can be paid in notes and coins`,
  days_reversed: () => 'the last day is before the first; name the earlier day first',
  drawer_short: () => 'there is not enough cash in the drawer; count it, or take out less',
  refund_short: () => 'there is not enough cash in the drawer for this refund; put cash in, or refund it at another drawer',
  no_such_drop: (shift: number) => `shift ${shift} has no such safe drop, or it was taken back already; look at its report`,
  float_spent: () => 'with so little starting cash, the drawer could not have paid what it has paid; check the amount',
  shift_open_already: () => 'a shift is already open at this kiosk; use that one, or count and close it first',
  unknown_shift: (shift: number) => `there is no shift ${shift}; open one`,
  shift_closed: (shift: number, z: string) => `shift ${shift} was closed (Z report ${z}); open a new one and try again`,
  repeat_needs_shift: () =>
    'this kiosk does not know that id, which may be for another drawer; add --shift with the number that "shifts" lists. To open a shift, leave out --id, at the kiosk of that drawer',
  package_event_past: (event: string) => `${event} is over or cancelled, so no package can get it; leave it out`,
  no_open_shift: () => 'no shift is open at this kiosk; open one with: shift open <money>',
  drawer_closed: () => 'no shift is open at this kiosk; count the drawer and open one',
  cash_back_drawer: () => 'a cash refund needs an open shift, and this kiosk has none; count the drawer and open one',
  no_tickets_left: (sale: string) => `sale ${formatId(sale)} no longer has tickets; sell new ones`,
  not_all_of_sale: (sale: string) => `sale ${formatId(sale)} does not have all of these tickets; check the sale again`,
  which_sale: (sale: string, other: string) =>
    `nothing was refunded, because the tickets of sales ${formatId(sale)} and ${formatId(other)} all show ${formatId(sale)}; scan one under Sales, or name the sale and add --ticket with its numbers`,
  which_ticket: (number: number, sale: string) =>
    `sale ${formatId(sale)} has several tickets ${number}: add the event, for example match/${number}`,
  being_cancelled: (sale: string) => `sale ${formatId(sale)} is being cancelled at this kiosk, so it can't be printed; wait for the result`,
  card_unpaid: (sale: string) =>
    `sale ${formatId(sale)} has not been paid, so it can't be printed; answer its question in the window, or see Messages`,
  card_open: () => 'a card sale at this kiosk is not finished; answer its question, or wait until its answer has reached the other kiosks',
  change_waits: (sale: string) =>
    `the new payment of sale ${formatId(sale)} has not reached the other kiosks yet; try again when the network is back`,
  card_answered: () => 'this card sale has just changed; read the screen again',
  recount_open: (shift: number) => `shift ${shift} is still open, so it has no count to correct; count and close it instead`,
  recount_unknown: (shift: number) => `there is no shift ${shift}; check its number on the Z report`,
  shift_final: (shift: number, z: string) =>
    `shift ${shift} is closed, and its Z report ${z} can't be changed; if the count is wrong, a manager can record a recount`,
} as const;
