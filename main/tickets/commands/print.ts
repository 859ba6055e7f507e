import type { CommandResult } from '../../../shared/api/responses';
import type { PrintCommand } from '../../../shared/commands/print';
import { notLive, refunded, unknownSale } from '../refusals';
import type { PaperTable } from '../sales';
import { findTicketIndex } from '../ticketIndex';
import type { CommandHandler } from './handler';

/**
 * Claims tickets or a receipt for printing. Every claim is counted, whether or not the page comes out. Only valid tickets can be claimed,
 * but a receipt can also be printed after a refund.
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
    // Read the sale again for each claim, because one command may name the same ticket twice.
    const copies = places.map((place) => sales.claim(sales.find(id)!, place));
    return { ok: true, op: 'print', sale: id, copies, slot };
  },
} satisfies CommandHandler<PrintCommand>;
