import type { GateTicket } from '../../shared/api/service';
import type { TicketNumber } from '../../shared/commands/admit';
import type { CodeCheck, TicketCode } from '../../shared/domain/codes';
import { type Gate, isAdmittedAt } from '../../shared/domain/eventTimes';
import { localized } from '../../shared/i18n/messages';
import { searchSales } from '../reports/search';
import type { Ledger, Tickets } from '../tickets';

/** What a gate knows: its copy of the log, and its own offline sales. `at` is the time in ms since 1970. */
export interface GateState {
  readonly tickets: Tickets;
  readonly ledger: Ledger;
  readonly gate: Gate;
  readonly at: number;
}

/** A ticket with everything that its code would contain. The secret must never reach a page or a client. */
type FoundTicket = Omit<GateTicket, 'refusal'> & TicketCode;

/** The maximum number of tickets that a refusal lists. */
const LISTED_MAX = 10;

/**
 * Finds the tickets that have these printed numbers, newest sale first. Every event has a ticket 12, so a number without a sale or an event
 * is looked up only in the gate's events. It can still match several tickets, because a refunded number is sold again.
 */
export async function findByNumber(
  { sale, event, number }: TicketNumber,
  { tickets, ledger, gate, at }: GateState,
): Promise<FoundTicket[]> {
  const { sales } = await searchSales(
    { text: sale ?? String(number), limit: Number.POSITIVE_INFINITY },
    {
      tickets: () => tickets,
      unreported: () => ledger.unreportedSales().flatMap((offlineSale) => ledger.view(offlineSale.sale) ?? []),
      readCode: () => ({ ok: false, why: localized('code_unreadable') }),
    },
  );
  const isWanted = (id: string) =>
    event === undefined ? sale !== undefined || isAdmittedAt(gate, tickets.inventory.get(id)!.spec, at) : id === event;
  return sales.flatMap(({ sale: id, unreported, items }) =>
    items
      .filter((item) => isWanted(item.event))
      .flatMap((item) => item.tickets.map((n) => ({ sale: id, event: item.event, number: n, category: item.categoryName })))
      .filter((ticket) => number === undefined || ticket.number === number)
      .flatMap((ticket) => {
        const offlineSale = unreported ? ledger.unreportedSale(id) : null;
        const secrets = offlineSale === null ? tickets.ticketSecrets(ticket) : [offlineSale.secret];
        return secrets.map((secret, replacement) => ({ ...ticket, secret, ...(secrets.length > 1 && { replacement }) }));
      }),
  );
}

/**
 * Returns what the code of the ticket with these numbers would contain, so that the gate can treat it like a scan. Refuses if no ticket or
 * several tickets have them.
 */
export async function readNumber(numbers: TicketNumber, state: GateState): Promise<CodeCheck> {
  const found = (await findByNumber(numbers, state)).filter(({ replacement = 0 }) => replacement === (numbers.replacement ?? 0));
  const [ticket] = found;
  if (ticket === undefined) return { ok: false, why: localized('number_unknown') };
  if (found.length === 1) return { ok: true, sale: ticket.sale, event: ticket.event, number: ticket.number, secret: ticket.secret };
  const choices = found
    .slice(0, LISTED_MAX)
    .map(({ sale, event, number, category }) => `--sale ${sale} --ticket ${event}/${number} (${category})`);
  return { ok: false, why: localized('number_ambiguous', found.length, choices.join(', ')) };
}
