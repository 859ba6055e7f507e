import type { BankCommand } from '../../../../shared/commands/money/bank.format';
import type { CommandResult } from '../../../../shared/commands/results.format';
import { invariant } from '../../../../shared/invariant';

/** Checks that only closed shifts are deposited, and none twice. `reports/money/deposit.test.ts` compares the amounts with a real bag. */
export class ModelDeposits {
  /** The shifts of each deposit. One that was taken back has null. */
  private readonly deposits: (readonly number[] | null)[] = [];

  check({ action }: BankCommand, actual: CommandResult, shifts: ReadonlyMap<number | null | undefined, { readonly open: boolean }>) {
    if (!actual.ok) return { ok: false, reason: actual.reason } as const;
    const free = [...shifts].flatMap(([shift, { open }]) => (open || this.deposits.flat().includes(shift!) ? [] : shift!));
    if (action.kind === 'take-back') {
      invariant(Boolean(this.deposits[action.deposit - 1]), `deposit ${action.deposit} can't be taken back`);
      this.deposits[action.deposit - 1] = null;
    } else if (action.kind === 'make') {
      const named = action.shifts?.map(({ shift }) => shift) ?? free;
      invariant(
        named.every((shift) => free.includes(shift)),
        `one of the shifts ${named} is open or deposited`,
      );
      this.deposits.push(named);
    } else invariant(actual.op === 'bank' && actual.deposit === null, 'the model has no shifts from before the update');
    return { ok: true } as const;
  }
}
