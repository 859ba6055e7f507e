import { groupByEvent } from '../../shared/api/orderText';
import type { ScannedTicket } from '../../shared/api/reports';
import type { SaleView } from '../../shared/api/service';
import { findReplacements, type ReplacementView } from '../../shared/domain/sales';
import { messages } from '../messages';
import { ToggleButton } from '../ui/Button';

/** A ticket that has not been refunded. */
export interface ValidTicket {
  readonly event: string;
  readonly eventName: string;
  readonly number: number;
  readonly categoryName: string;
  readonly price: number;
  readonly isUsed: boolean;
  /** The ticket's most recent replacement, if any. */
  readonly replacement: ReplacementView | undefined;
}

/** The `ticketKey` of each selected ticket, or `all` if the whole sale is selected. */
export type TicketSelection = readonly string[] | 'all';

export function ticketKey({ event, number }: { readonly event: string; readonly number: number }): string {
  return `${event}/${number}`;
}

export function listValidTickets(sale: SaleView): readonly ValidTicket[] {
  return sale.items.flatMap(({ event, eventName, categoryName, price, tickets, states }) =>
    tickets.flatMap((number, index) => {
      if (states[index] === 'void') return [];
      const replacement = findReplacements(sale, { event, number }).at(-1);
      return [{ event, eventName, number, categoryName, price, isUsed: states[index] === 'used', replacement }];
    }),
  );
}

/** Returns the items of a sale with refunded tickets removed. Fully refunded items are omitted. */
export function listValidItems(sale: SaleView) {
  return sale.items
    .map(({ states, printed, confirmed, ...item }) => ({ ...item, tickets: item.tickets.filter((_, index) => states[index] !== 'void') }))
    .filter(({ tickets }) => tickets.length > 0);
}

export function filterSelected(tickets: readonly ValidTicket[], selection: TicketSelection): readonly ValidTicket[] {
  return selection === 'all' ? tickets : tickets.filter((ticket) => selection.includes(ticketKey(ticket)));
}

/** Returns the ticket replacement that superseded a scanned code, or undefined if the code is still current. */
export function findSupersedingReplacement(sale: SaleView, scan: ScannedTicket): ReplacementView | undefined {
  return findReplacements(sale, scan)[scan.secretIndex];
}

interface TicketChoiceProps {
  readonly label: string;
  readonly tickets: readonly ValidTicket[];
  readonly selection: TicketSelection;
  readonly onChange: (selection: TicketSelection) => void;
}

/** Lets a clerk select some or all tickets of a sale. Tapping a ticket while "All" is selected narrows the selection to that ticket. */
export function TicketChoice({ label, tickets, selection, onChange }: TicketChoiceProps) {
  const keys = selection !== 'all' ? selection : tickets.length === 1 ? tickets.map(ticketKey) : [];
  const toggle = (key: string) => onChange(keys.includes(key) ? keys.filter((other) => other !== key) : [...keys, key]);
  return (
    <section className="ticket-choices">
      <fieldset className="options ticket-choice">
        <legend className="label">{label}</legend>
        {tickets.length > 1 && (
          <ToggleButton pressed={selection === 'all'} onClick={() => onChange(selection === 'all' ? [] : 'all')}>
            {messages.voiding.all(tickets.length, tickets.filter(({ isUsed }) => isUsed).length)}
          </ToggleButton>
        )}
        {groupByEvent(tickets).flatMap((group) => [
          <p key={group[0]!.event} className="ticket-event">
            {group[0]!.eventName}
          </p>,
          ...group.map((ticket) => (
            <ToggleButton
              key={ticketKey(ticket)}
              className={ticket.isUsed ? 'ticket-used' : ''}
              pressed={keys.includes(ticketKey(ticket))}
              onClick={() => toggle(ticketKey(ticket))}
            >
              {ticket.number} · {ticket.categoryName}{' '}
              {(ticket.isUsed || ticket.replacement) && <small>{messages.sales.states[ticket.isUsed ? 'used' : 'replaced']}</small>}
            </ToggleButton>
          )),
        ])}
      </fieldset>
    </section>
  );
}
