import type { CommandResult } from '../../../../../shared/commands/results.format';
import type { ConfirmCommand } from '../../../../../shared/commands/sales/confirm.format';
import type { PrintCommand } from '../../../../../shared/commands/sales/print.format';
import type { CommandHandler, State } from '../../handler';
import { type Refused, refuse, refuseRefunded, refuseReversedSale, refuseUnknownSale } from '../../refusals';
import { findPickedUp, isClaimedHere, listPickedUp } from '../pickUps';
import { findTicketIndex, listReplacements, listValidIndexes, type PrintClaimTable, type Sale, selectTickets } from '../sales';

/** The part of the state that printing uses. The ledger supplies its own implementation for printing offline. */
export type PrintState = Pick<State, 'findOwner'> &
  Partial<Pick<State, 'codeDigests' | 'admissions'>> & { readonly sales: PrintClaimTable };

/**
 * Claims tickets or a receipt for printing. Every claim is counted, whether or not printing succeeds, and only the first claim gives an
 * original. Only valid tickets can be claimed, but a receipt can also be printed after a refund. If the sale has an owner (see
 * `State.findOwner`), other kiosks get only copies of its tickets, because the owner may have printed the originals offline. The first
 * claim of a sale that is kept for pick-up is recorded as its hand-over.
 */
export const print = {
  fingerprint: ({ sale, receipt, tickets, handOver, after }) => [
    sale,
    receipt === true ? 'receipt' : tickets,
    ...(handOver ? ['hand-over'] : []),
    ...(after === undefined ? [] : [after]),
  ],

  apply(state: PrintState, command, slot): CommandResult {
    const { sale: id, receipt, tickets, incarnation, offline, issued } = command;
    const { sales } = state;
    const sale = sales.find(id);
    if (sale === null) return refuseUnknownSale('print', id);
    if (receipt === true) return { ok: true, op: 'print', sale: id, copies: [sales.claimReceipt(sale)], slot };
    if (sale.status !== 'live') return refuseReversedSale('print', sale);
    const ticketIndexes = tickets.map(({ event, number }) => findTicketIndex(sale, event, number));
    if (ticketIndexes.includes(-1)) return refuseUnknownSale('print', id);
    if (ticketIndexes.some((ticketIndex) => sale.returned[ticketIndex])) return refuseRefunded('print', sale);
    const refusal = command.handOver ? checkHandOver(state, sale, ticketIndexes, command) : null;
    if (refusal !== null) return refusal;
    if (sale.handOver?.first === null && tickets.length > 0) sales.setHandOver(sale, { kiosk: command.kiosk, at: command.at });
    else if (command.handOver && sale.handOver && sale.handOver.keeper !== command.kiosk) sales.takeOver(sale, command.kiosk);
    // A digest stands in for a signature, and whoever had the lost kiosk's disk could have written one into its ledger.
    const digests = command.importedBy === undefined ? (command.digests ?? []) : [];
    for (const [index, digest] of digests.entries())
      state.codeDigests?.add({ digest, sale: sale.row, ticketIndex: ticketIndexes[index]!, signer: command.kiosk });
    const owner = state.findOwner(sale);
    if (owner !== null && owner !== incarnation)
      for (const ticketIndex of ticketIndexes) if (sale.claims[ticketIndex] === 0) sales.claim(sale, ticketIndex);
    // Read the sale again for each claim, because one command may name the same ticket twice.
    const copies = ticketIndexes.map((ticketIndex) => sales.claim(sales.find(id)!, ticketIndex));
    const replacements = ticketIndexes.filter((ticketIndex, index) => {
      const replacement = listReplacements(sale, ticketIndex).at(-1);
      // An offline print doesn't count as the replacement if the kiosk did not know of the replacement yet: it has the old code.
      return replacement !== undefined && replacement.copy === copies[index] && (offline === undefined || issued >= replacement.slot);
    }).length;
    return { ok: true, op: 'print', sale: id, copies, ...(replacements > 0 && { replacements }), slot };
  },
} satisfies CommandHandler<PrintCommand>;

/**
 * Refuses a second pick-up, and one whose events are all cancelled. A roll printer claims one ticket at a time, so the first claim keeps
 * the whole sale for its kiosk. Otherwise two kiosks that start together would each get some of the originals. Another kiosk gets the rest
 * only by naming how many tickets are picked up. Its claim changes that number, so of two that have seen the same, only one succeeds.
 */
function checkHandOver({ admissions }: PrintState, sale: Sale, ticketIndexes: readonly number[], command: PrintCommand): Refused | null {
  const isCalledOff = selectTickets(sale, listValidIndexes(sale)).items.every(({ pool }) => pool.isCancelled);
  if (isCalledOff) return refuse('print', 'closed', 'event_cancelled', sale.items[0]!.pool.spec.name);
  const findEntry = (ticketIndex: number) => admissions?.find({ sale: sale.row, ticketIndex });
  const [pickedUp, taken] = [findPickedUp(sale, findEntry), listPickedUp(sale, findEntry)];
  const isContinued = sale.handOver?.keeper === command.kiosk && !ticketIndexes.some((index) => isClaimedHere(sale, index));
  const isRest = command.after === taken.filter(Boolean).length && !ticketIndexes.some((index) => taken[index]);
  if (pickedUp === null || isContinued || isRest) return null;
  const hasChangedHands = sale.handOver!.keeper !== sale.handOver!.first?.kiosk;
  return refuse('print', 'printed', 'picked_up', command.sale, hasChangedHands ? sale.handOver!.keeper! : pickedUp.kiosk);
}

/** Records that tickets were printed, or releases their claims if printing certainly failed. This is allowed even after a refund. */
export const confirm = {
  fingerprint: ({ sale, receipt, tickets, missing = null }) => [sale, receipt === true ? 'receipt' : tickets, missing],

  apply({ sales }: Pick<PrintState, 'sales'>, { sale: id, receipt, tickets, missing, issued }, slot): CommandResult {
    const sale = sales.find(id);
    const ticketIndexes = sale === null ? [-1] : tickets.map(({ event, number }) => findTicketIndex(sale, event, number));
    if (sale === null || ticketIndexes.includes(-1)) return refuseUnknownSale('confirm', id);
    if (receipt === true && missing?.[0] === sale.receipts - 1) sales.unclaimReceipt(sale);
    // A ticket without a claim can't have been sent to a printer.
    if (ticketIndexes.some((ticketIndex) => sale.claims[ticketIndex] === 0)) return refuse('confirm', 'not_allowed', 'not_claimed', id);
    for (const [index, ticketIndex] of ticketIndexes.entries()) {
      // Skip this ticket if it was replaced after the page was claimed. The page has the old code, so its outcome says nothing about
      // whether the replacement was printed.
      const replacement = listReplacements(sale, ticketIndex).at(-1);
      if (replacement !== undefined && (missing === undefined ? issued < replacement.slot : (missing[index] ?? 0) < replacement.copy))
        continue;
      if (missing === undefined) sales.confirm(sale, ticketIndex);
      else if (sale.claims[ticketIndex] === (missing[index] ?? -1) + 1) sales.unclaim(sale, ticketIndex);
    }
    if (missing !== undefined && sale.handOver?.first) {
      const released = sales.find(id)!;
      if (!released.claims.some((_, ticketIndex) => isClaimedHere(released, ticketIndex))) sales.setHandOver(sale, null);
    }
    return { ok: true, op: 'confirm', sale: id, slot };
  },
} satisfies CommandHandler<ConfirmCommand>;
