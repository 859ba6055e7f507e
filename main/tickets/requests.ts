import type { CommandResult } from '../../shared/api/responses';
import type { Slot } from '../../shared/ballot';
import type { Command } from '../../shared/commands';
import type { BuyItem } from '../../shared/commands/buy';
import type { RequestId } from '../../shared/commands/fields';
import { invariant } from '../../shared/invariant';
import { cancelledBuy, reused, withdrawn } from './refusals';
import { type Sales, saleResult, sameItems, soldItems } from './sales';
import type { SettledTable } from './settled';

/** For how many slots the result of a command is kept. Sales and membership changes are kept permanently. */
export const REFUSALS_KEPT_SLOTS = 100_000;
/** A command that was first issued more than this many slots ago is refused as `expired`, unless its result is known. */
export const EXPIRY_SLOTS = 50_000;

/**
 * Deduplicates requests, so that each takes effect at most once (Ongaro's dissertation, section 6.3). The table is part of the replicated
 * state and changes only when a slot is applied. Sales, cancelled requests and membership changes are kept permanently, and all other
 * results for RESULTS_KEPT_SLOTS.
 */
export class Requests {
  constructor(
    private readonly sales: Sales,
    readonly lasting: SettledTable,
    readonly refusals: SettledTable,
    private readonly fingerprint: (command: Command) => string,
  ) {}

  /**
   * Returns the result of a request that was applied before, or null. This is the original result, updated if the sale has been reversed
   * since. If the id was used for a different command, the result is `id_reused`.
   */
  lookup(command: Command, slot: Slot): CommandResult | null {
    const { requestId } = command;
    const sale = this.sales.ofRequest(requestId);
    if (sale !== null) {
      if (sale.status === 'never') return command.op === 'change' ? withdrawn() : cancelledBuy(command);
      if (command.op !== 'buy' || !sameItems(sale, command.items)) return reused(command);
      if (sale.status === 'cancelled') return cancelledBuy(command);
      return saleResult(sale);
    }
    const settled = this.settled(requestId, slot);
    if (settled === null) return null;
    return settled.asked === this.fingerprint(command) ? settled.result : reused(command);
  }

  /** The items of the buy with this id, if the log has it. */
  findItems(id: RequestId, slot: Slot): readonly BuyItem[] | null {
    const sale = this.sales.ofRequest(id);
    if (sale !== null) return sale.status === 'never' ? null : soldItems(sale).map(({ event, category, n }) => ({ event, category, n }));
    const settled = this.settled(id, slot);
    if (settled?.result.op !== 'buy') return null;
    const [, items] = JSON.parse(settled.asked) as ['buy', BuyItem[]];
    return items;
  }

  /** Returns the stored result of a request that did not make a sale, or null. */
  settled(id: RequestId, slot: Slot) {
    return this.lasting.find(id, slot) ?? this.refusals.find(id, slot);
  }

  /** Stores the result of a command. @throws InvariantError if the request already has one */
  add(slot: Slot, command: Command, result: CommandResult): void {
    const { requestId } = command;
    invariant(
      this.sales.ofRequest(requestId) === null && this.settled(requestId, slot) === null,
      `request ${requestId} takes effect a second time`,
    );
    const table = command.op === 'change' && result.ok ? this.lasting : this.refusals;
    table.add(slot, requestId, this.fingerprint(command), result);
  }
}
