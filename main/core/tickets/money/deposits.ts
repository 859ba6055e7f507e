import type { DepositAmounts } from '../../../../shared/domain/money/deposit';
import type { DepositRecord } from '../../../../shared/domain/money/depositRecord';
import { type ClosedShift, getLatestCount, getTotals } from '../../../../shared/domain/money/shifts';

/**
 * The deposits, numbered from 1. One keeps the amounts that it was made with, whatever becomes known of its shifts, so that a later recount
 * can't move money between bags. One that is taken back stays in the list, and its shifts are free again.
 */
export class Deposits {
  /** The shifts that are in a deposit which stands. */
  private readonly numberByShift = new Map<number, number>();

  constructor(
    public all: readonly DepositRecord[] = [],
    /** The shifts with Z reports up to this one were closed before the log had deposits. */
    public olderShifts = 0,
  ) {
    for (const [index, deposit] of all.entries()) this.index(deposit, index + 1);
  }

  /** Whether a manager has still to say which of the older shifts are banked. */
  get isAsking(): boolean {
    return this.olderShifts > 0 && !this.all.some(({ until, takenBack }) => until !== undefined && takenBack === undefined);
  }

  /** Returns the number of the deposit that has a shift, unless that was taken back. */
  findByShift(shift: number): number | undefined {
    return this.numberByShift.get(shift);
  }

  /** Returns the new deposit's number. */
  add(deposit: DepositRecord): number {
    this.all = [...this.all, deposit];
    this.index(deposit, this.all.length);
    return this.all.length;
  }

  takeBack(number: number, takenBack: NonNullable<DepositRecord['takenBack']>): void {
    const deposit = this.all[number - 1]!;
    this.all = this.all.with(number - 1, { ...deposit, takenBack });
    for (const { shift } of deposit.shifts) this.numberByShift.delete(shift);
  }

  private index({ shifts, takenBack }: DepositRecord, number: number): void {
    if (takenBack === undefined) for (const { shift } of shifts) this.numberByShift.set(shift, number);
  }
}

/** Returns what a closed shift has for the bank, by its latest count. Neither a shortage nor a missing check is in it. */
export function toDepositAmounts({ float, totals, closed }: ClosedShift): DepositAmounts {
  const { counted, checks } = getLatestCount(closed);
  return { cash: counted - float, drops: totals.drops ?? 0, checks: checks?.foundCents ?? 0 };
}

/** Returns the cash of a shift's offline sales that have come in after its closing. */
export function sumLateCash({ closed }: ClosedShift): number {
  return getTotals(closed.reportedSince, 'cash').cents;
}
