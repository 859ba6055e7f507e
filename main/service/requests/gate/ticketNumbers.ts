import type { GateTicket } from '../../../../shared/api/service';
import type { ManualTicketRef } from '../../../../shared/commands/gate/admit.format';
import { type GateScope, gateAcceptsEvent } from '../../../../shared/domain/events/eventTimes';
import type { CodeCheckResult, TicketCode } from '../../../../shared/domain/gate/codes';
import { joinId, splitId } from '../../../../shared/domain/ids';
import { localized } from '../../../../shared/i18n/messages';
import { formatId } from '../../../../shared/i18n/ticketText';
import type { EngineReader } from '../../../core/engine';
import { searchSales } from '../../../reports/sales/search';

/** A ticket together with all the fields of its QR code. These include the secret, which must never be sent to a page or a client. */
type FoundTicket = Omit<GateTicket, 'refusal'> & TicketCode;

/** The maximum number of tickets that a refusal lists. */
const LISTED_TICKETS_MAX = 10;

/**
 * Finds tickets by the numbers printed on them, newest sale first. Ticket numbers are unique only within an event, so if neither a sale nor
 * an event is given, only the events that this gate admits are searched. Several tickets may still match, because a refunded number is sold
 * again.
 */
export async function findByNumber(
  { sale, event, number }: ManualTicketRef,
  gate: GateScope,
  engine: EngineReader,
): Promise<FoundTicket[]> {
  const { shop, siteTime: at } = engine;
  const { ledger } = engine;
  const { sales } = await searchSales(
    { text: sale ?? String(number), limit: Number.POSITIVE_INFINITY },
    {
      shop: () => shop,
      listUnreportedSales: () =>
        ledger
          .unreportedSales()
          .filter((other) => sale === undefined || other.sale === sale)
          .flatMap((other) => ledger.view(other.sale) ?? []),
      readCode: () => ({ ok: false, why: localized('code_unreadable') }),
      isExact: true,
    },
  );
  const { schedule } = shop.inventory;
  const isWanted = (id: string) =>
    event === undefined ? sale !== undefined || gateAcceptsEvent(gate, shop.inventory.get(id)!.spec, schedule, at) : id === event;
  return sales.flatMap(({ sale: id, unreported, items }) =>
    items
      .filter((item) => isWanted(item.event))
      .flatMap((item) => item.tickets.map((n) => ({ sale: id, event: item.event, number: n, category: item.categoryName })))
      .filter((ticket) => number === undefined || ticket.number === number)
      .flatMap((ticket) => {
        const offlineSale = unreported ? ledger.findUnreportedSale(id) : null;
        const secrets = offlineSale === null ? shop.ticketSecrets(ticket) : [offlineSale.secret];
        return secrets.map((secret, replacement) => ({ ...ticket, secret, ...(secrets.length > 1 && { replacement }) }));
      }),
  );
}

/** Returns the ids that a typed sale number may mean. The gate's keypad has no letters, so it may lack the tag of its log. */
export function listSaleIds(typed: string, { shop }: EngineReader): string[] {
  const id = splitId(typed);
  const tag = id.tag === undefined ? shop.logTags.find(id.slot) : undefined;
  return tag === undefined ? [typed] : [joinId({ ...id, tag }), typed];
}

/**
 * Looks up a ticket by its printed numbers, and returns the fields of its QR code, so that the gate can treat a typed number like a scan.
 * It returns a refusal unless exactly one ticket matches.
 */
export async function resolveTicketNumber(numbers: ManualTicketRef, gate: GateScope, engine: EngineReader): Promise<CodeCheckResult> {
  const found = (await findByNumber(numbers, gate, engine)).filter(({ replacement = 0 }) => replacement === (numbers.replacement ?? 0));
  const [ticket] = found;
  if (ticket === undefined) return { ok: false, why: localized('number_unknown') };
  if (found.length === 1) return { ok: true, sale: ticket.sale, event: ticket.event, number: ticket.number, secret: ticket.secret };
  const choices = found
    .slice(0, LISTED_TICKETS_MAX)
    .map(({ sale, event, number, category }) => `--sale ${formatId(sale)} --ticket ${event}/${number} (${category})`);
  return { ok: false, why: localized('number_ambiguous', found.length, choices.join(', ')) };
}
