/** The part of `merge` about replaced codes. A sale itself comes with `import`. */
import type { Slot } from '../../../../../shared/ballot';
import type { FactOf } from '../../../../../shared/domain/handIn/facts';
import type { State } from '../../handler';
import { listSecrets } from '../sales';

export function mergeReplacement({ sales }: State, fact: FactOf<'replacement'>, slot: Slot): boolean {
  const { ticketIndex, newSecret: secret } = fact;
  const sale = sales.findReported(fact);
  if (sale === null || ticketIndex >= sale.returned.length) return false;
  if (listSecrets(sale, ticketIndex).includes(secret)) return true;
  sales.replace(sale, { ticketIndex, secret, slot, ...fact.value, handedIn: true });
  // Mark the new ticket as printed, because the customer has it. `sale` still knows whether it was refunded, which `replace` has cleared.
  sales.confirm({ ...sale, claims: sales.read(sale.row).claims }, ticketIndex);
  return true;
}
