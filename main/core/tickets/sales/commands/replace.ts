import type { ReplaceCommand } from '../../../../../shared/commands/sales/replace.format';
import { sha256 } from '../../../../lib/hash';
import { findVisit } from '../../gate/commands/admit';
import type { CommandHandler } from '../../handler';
import { refuse } from '../../refusals';
import { findPickedUp } from '../pickUps';
import { selectTickets, toItemTickets } from '../sales';
import { findLiveSale, findValidTickets } from './reversal';

/**
 * Gives tickets new secrets, which changes their codes. A ticket keeps its number and its admissions. The command is refused if the event
 * is cancelled. A used ticket can be replaced only if its holder has checked out and the event allows re-entry. A sale that waits
 * for pick-up has no ticket to lose.
 */
export const replace: CommandHandler<ReplaceCommand> = {
  fingerprint: ({ sale, tickets = [] }) => [sale, tickets],

  apply(state, command, slot) {
    const { seed, at, kiosk, clerk } = command;
    const sale = findLiveSale(state, command);
    if ('ok' in sale) return sale;
    const ticketIndexes = findValidTickets(sale, command);
    if ('ok' in ticketIndexes) return ticketIndexes;
    const findEntry = (ticketIndex: number) => state.admissions.find({ sale: sale.row, ticketIndex });
    if (sale.pickUp !== undefined && findPickedUp(sale, findEntry) === null)
      return refuse('replace', 'not_allowed', 'not_picked_up', command.sale);
    const allTickets = sale.items.flatMap(({ pool, tickets }) => tickets.map((number) => ({ pool, number })));
    const tickets = ticketIndexes.map((ticketIndex) => ({ ticketIndex, ...allTickets[ticketIndex]! }));
    for (const { ticketIndex, pool, number } of tickets) {
      if (pool.isCancelled) return refuse('replace', 'cancelled', 'event_cancelled', pool.spec.name);
      const last = findVisit(state, sale, ticketIndex);
      if (last !== null && (last.leftAt === undefined || pool.spec.reentry !== true))
        return refuse('replace', 'already_used', 'used_replace', number, last.kiosk);
    }
    for (const { ticketIndex, pool, number } of tickets)
      state.sales.replace(sale, { ticketIndex, secret: deriveSecret(seed, pool.spec.id, number), slot, at, kiosk, clerk });
    return { ok: true, op: 'replace', sale: command.sale, items: toItemTickets(selectTickets(sale, ticketIndexes)), slot };
  },
};

/** Returns a ticket's new secret, from 1 to 2^32 - 1. It reveals nothing about the other secrets from the same seed. */
export function deriveSecret(seed: string, event: string, number: number): number {
  return Number.parseInt(sha256(`${seed} ${event} ${number}`).slice(0, 8), 16) || 1;
}
