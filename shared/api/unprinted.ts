import type { SaleView } from './service';

type SaleItem = SaleView['items'][number];

/** Whether the ticket at this index needs no paper any more: its guest is checked in, and can't come back with it. */
export function isUsedUp({ states, reentry }: SaleItem, index: number): boolean {
  return states[index] === 'used' && !reentry;
}

/** Returns the tickets that count as unprinted: those that could still admit somebody, and are not known to be printed. */
export function listUnprintedTickets({ items }: SaleView): { readonly event: string; readonly number: number }[] {
  return items.flatMap((item) => {
    const { event, tickets, cancelled, confirmed, states } = item;
    return tickets.flatMap((number, index) =>
      cancelled || confirmed[index] || states[index] === 'void' || isUsedUp(item, index) ? [] : { event, number },
    );
  });
}
