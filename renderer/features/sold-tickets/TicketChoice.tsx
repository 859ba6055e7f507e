import { Fragment } from 'react';
import { groupByEvent } from '../../../shared/api/orderText';
import type { ScannedTicket } from '../../../shared/api/reports';
import type { KioskView, SaleView } from '../../../shared/api/service';
import { findPackageName } from '../../../shared/domain/events/packages';
import { findReplacements, type ReplacementView } from '../../../shared/domain/sales/sales';
import { messages } from '../../messages';
import { FieldGroup } from '../../ui/fields';
import { formatDayAndMonth, formatMoney } from '../../ui/format';
import { List, ListRow } from '../../ui/List';
import { bindTickedRows } from '../../ui/ticks';

/** A ticket that has not been refunded. */
export interface ValidTicket {
  readonly event: string;
  readonly eventName: string;
  readonly number: number;
  readonly categoryName: string;
  readonly price: number;
  /** Set if the price is a share of this package's. */
  readonly packageName: string | undefined;
  readonly isUsed: boolean;
  /** The ticket's most recent replacement, if any. */
  readonly replacement: ReplacementView | undefined;
}

/** The `ticketKey` of each selected ticket. */
export type TicketSelection = readonly string[];

export function ticketKey({ event, number }: { readonly event: string; readonly number: number }): string {
  return `${event}/${number}`;
}

export function listValidTickets(sale: SaleView): readonly ValidTicket[] {
  return sale.items.flatMap((item) => {
    const { event, eventName, categoryName, price, tickets, states } = item;
    const packageName = findPackageName(sale, item);
    return tickets.flatMap((number, index) => {
      if (states[index] === 'void') return [];
      const replacement = findReplacements(sale, { event, number }).at(-1);
      return [{ event, eventName, number, categoryName, price, packageName, isUsed: states[index] === 'used', replacement }];
    });
  });
}

/** Returns the items of a sale with refunded tickets removed. Fully refunded items are omitted. */
export function listValidItems(sale: SaleView) {
  return sale.items
    .map(({ states, printed, confirmed, ...item }) => ({ ...item, tickets: item.tickets.filter((_, index) => states[index] !== 'void') }))
    .filter(({ tickets }) => tickets.length > 0);
}

export function countRefundedTickets({ items }: SaleView): number {
  return items.flatMap(({ states }) => states).filter((state) => state === 'void').length;
}

export function filterSelected(tickets: readonly ValidTicket[], selection: TicketSelection): readonly ValidTicket[] {
  return tickets.filter((ticket) => selection.includes(ticketKey(ticket)));
}

/** Returns the ticket replacement that superseded a scanned code, or undefined if the code is still current. */
export function findSupersedingReplacement(sale: SaleView, scan: ScannedTicket): ReplacementView | undefined {
  return findReplacements(sale, scan)[scan.secretIndex];
}

interface TicketChoiceProps {
  readonly label: string;
  readonly view: KioskView;
  readonly tickets: readonly ValidTicket[];
  readonly selection: TicketSelection;
  readonly onChange: (selection: TicketSelection) => void;
}

/** Lets a clerk select some or all tickets of a sale. */
export function TicketChoice({ label, view, tickets, selection, onChange }: TicketChoiceProps) {
  const ticks = bindTickedRows(selection, onChange);
  const toggle = (some: readonly ValidTicket[]) => {
    const { checked, onChecked } = ticks(some.map(ticketKey));
    return { checked, onOpen: () => onChecked(!checked) };
  };
  const money = (cents: number) => formatMoney(cents, view.site.currency);
  const describeEvent = ({ event: id, eventName }: ValidTicket) => {
    const event = view.events.find((other) => other.id === id);
    return event?.starts === undefined || event.postponed
      ? eventName
      : `${eventName} · ${formatDayAndMonth(event.starts, view.site.timeZone)}`;
  };
  // The tickets of a season each name their event. Where an event has several, it is named once above them.
  const hasHeadings = groupByEvent(tickets).length < tickets.length;
  const renderTicket = (ticket: ValidTicket) => (
    <ListRow
      key={ticketKey(ticket)}
      title={`${messages.result.numbers(String(ticket.number))} · ${ticket.categoryName}`}
      detail={
        <>
          <span className={hasHeadings ? 'visually-hidden' : undefined}>
            {describeEvent(ticket)}
            {ticket.packageName && ' · '}
          </span>
          {ticket.packageName && messages.packages.share(ticket.packageName)}
        </>
      }
      value={
        <>
          {money(ticket.price)}
          {(ticket.isUsed || ticket.replacement) && (
            <span className="chip chip-low">{messages.sales.states[ticket.isUsed ? 'used' : 'replaced']}</span>
          )}
        </>
      }
      {...toggle([ticket])}
    />
  );
  return (
    <section className="ticket-choices">
      <FieldGroup className="stack" label={label}>
        {tickets.some(({ packageName }) => packageName) && <p className="note">{messages.packages.sharesHint}</p>}
        <List>
          {tickets.length > 1 && (
            <ListRow
              title={messages.voiding.all(tickets.length, tickets.filter(({ isUsed }) => isUsed).length)}
              value={money(tickets.reduce((sum, { price }) => sum + price, 0))}
              {...toggle(tickets)}
            />
          )}
          {groupByEvent(tickets).map((group) => (
            <Fragment key={group[0]!.event}>
              {hasHeadings && (
                <li className="list-label label" aria-hidden="true">
                  {describeEvent(group[0]!)}
                </li>
              )}
              {group.map(renderTicket)}
            </Fragment>
          ))}
        </List>
      </FieldGroup>
    </section>
  );
}
