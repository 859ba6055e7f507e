/** What a hand-in needs of a log's history, because the state lacks it. */
import type { Command } from '../../../shared/commands';
import { SHORT_HASH_LENGTH } from '../../../shared/commands/handIn/merge.format';
import type { CommandResult } from '../../../shared/commands/results.format';
import type { Movement } from '../../../shared/domain/handIn/facts';
import type { AppliedEntry } from '../../core/formats/appliedEntry';
import { commandsIn } from '../../core/formats/values';
import type { ShopReader } from '../../core/tickets';

export function shortenHash(hash: string): string {
  return hash.slice(0, SHORT_HASH_LENGTH);
}

/** Returns the commands of an entry that have taken effect in it, with their results. */
export function listEffective({ value, results }: Pick<AppliedEntry, 'value' | 'results'>): [Command, CommandResult & { ok: true }][] {
  return commandsIn(value).flatMap((command, index) => {
    const result = results[index];
    return result?.ok && !result.duplicate ? [[command, result]] : [];
  });
}

/** Collects the hashes and the cash movements of a history. Add its entries in order. */
export class Trail {
  readonly hashes: string[] = [];
  private readonly movements: (Pick<Movement, 'requestId' | 'value'> & { readonly slot: number; readonly shift: number })[] = [];

  add(entry: Omit<AppliedEntry, 'ballot'>): void {
    const { slot, value } = entry;
    this.hashes.push(shortenHash(entry.hash));
    for (const [command] of listEffective(entry)) {
      if (command.op !== 'shift' || !('cents' in command.action)) continue;
      const { offline, requestId, clerk, approver = null, at } = command;
      const { shift, kind: direction, ...about } = command.action;
      const time = offline === undefined && value.kind === 'batch' ? value.at : at;
      const movement = { at: time, clerk, approver, direction, ...about } as Movement['value'];
      this.movements.push({ slot, shift, requestId: offline ?? requestId, value: movement });
    }
  }

  /** @param shop the state after these entries */
  listMovements({ shifts }: ShopReader): { slot: number; fact: Movement }[] {
    return this.movements.flatMap(({ slot, shift, ...fields }) => {
      const view = shifts.view(shift);
      return view === null ? [] : { slot, fact: { kind: 'movement' as const, kiosk: view.kiosk, openedAt: view.openedAt, ...fields } };
    });
  }
}
