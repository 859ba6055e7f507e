import type { CommandResult } from '../../../shared/api/responses';
import type { PrintCommand } from '../../../shared/commands/print';
import { notLive, refunded, unknownSale } from '../refusals';
import type { PaperTable } from '../sales';
import { findTicketIndex } from '../ticketIndex';
import type { CommandHandler } from './handler';

/**
 * Only tickets of a live sale are claimed, and each claim is counted, whatever becomes of the page. A receipt says
 * what was paid once, whatever became of the sale.
 */
export const print = {
  fingerprint: ({ sale, receipt, tickets }) => [sale, receipt === true ? 'receipt' : tickets],

  apply({ sales }: { readonly sales: PaperTable }, { sale: id, receipt, tickets }, slot): CommandResult {
    const sale = sales.find(id);
    if (sale === null) return unknownSale('print', id);
    if (receipt === true) return { ok: true, op: 'print', sale: id, copies: [sales.claimReceipt(sale)], slot };
    if (sale.status !== 'live') return notLive('print', sale);
    const places = tickets.map(({ event, number }) => findTicketIndex(sale, event, number));
    if (places.includes(-1)) return unknownSale('print', id);
    if (places.some((place) => sale.returned[place])) return refunded('print', sale);
    // The sale is read anew each time: one command may claim a ticket twice.
    const copies = places.map((place) => sales.claim(sales.find(id)!, place));
    return { ok: true, op: 'print', sale: id, copies, slot };
  },
} satisfies CommandHandler<PrintCommand>;
