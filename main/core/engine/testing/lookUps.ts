import type { Command } from '../../../../shared/commands';
import { Ledger, type ShopState } from '../../tickets';
import { lookUp, type Pending } from '../lookUp';

/** Returns the engine's look-ups for a test that has no engine: they read this state, this ledger and these pending requests. */
export function fakeLookUps(shop: ShopState, ledger = new Ledger(() => shop, []), pending: ReadonlyMap<string, Pending> = new Map()) {
  return {
    lookUp: (id: string) => lookUp(id, shop, ledger, pending.get(id) ?? null),
    findResult: (command: Command) => ledger.findKnownResult(command) ?? shop.findKnownResult(command),
    isBeingCancelled: () => false,
  };
}
