import type { CommandResult } from '../../shared/api/responses';
import type { Slot } from '../../shared/ballot';
import type { Command } from '../../shared/commands';
import type { BuyItem } from '../../shared/commands/buy';
import type { RequestId } from '../../shared/commands/fields';
import { canonicalJson } from '../../shared/hash';
import { invariant } from '../../shared/invariant';
import { findHandler } from './commands';
import { cancelledBuy, reused, withdrawn } from './refusals';
import { type Sales, saleResult, sameItems, soldItems } from './sales';
import type { SettledTable } from './settled';

/** Slots for which a refusal is remembered, and the answer to a cancel, void, print claim or confirmation. */
export const REFUSALS_KEPT_SLOTS = 100_000;
/** A command is refused as `expired` if it was first issued more than this many slots ago and its answer is no longer known. */
export const EXPIRY_SLOTS = 50_000;

/**
 * The table of requests, which makes each one take effect once. It is part of the replicated state and changes only when a slot is
 * applied. Sales, cancels and membership changes stay for the season, all others for REFUSALS_KEPT_SLOTS.
 */
export class Requests {
  constructor(
    private readonly sales: Sales,
    readonly lasting: SettledTable,
    readonly refusals: SettledTable,
  ) {}

  /**
   * The answer to a request that was applied before: the first answer, an updated one if the sale was undone, or `id_reused` for other
   * contents.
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
    return settled.asked === commandFingerprint(command) ? settled.result : reused(command);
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

  /** The outcome of a request that was not a sale. */
  settled(id: RequestId, slot: Slot) {
    return this.lasting.find(id, slot) ?? this.refusals.find(id, slot);
  }

  add(slot: Slot, command: Command, result: CommandResult): void {
    const { requestId } = command;
    invariant(
      this.sales.ofRequest(requestId) === null && this.settled(requestId, slot) === null,
      `request ${requestId} takes effect a second time`,
    );
    const table = command.op === 'change' && result.ok ? this.lasting : this.refusals;
    table.add(slot, requestId, commandFingerprint(command), result);
  }
}

/** Returns what a command asks for, as text. Two commands that mean the same have the same text. */
export function commandFingerprint(command: Command): string {
  return canonicalJson([command.op, ...findHandler(command).fingerprint(command)]);
}
