import { DAY_MS } from '../constants';
import type { DrawerCheck } from '../domain/money/bankChecks';
import { type DepositShift, type MadeDeposit, sumAmounts } from '../domain/money/deposit';

export function makeDepositShift(shift: number, cash: number, drops = 0, checks = 0): DepositShift {
  return {
    shift,
    kiosk: 9,
    clerk: 'ann',
    z: String(shift + 2),
    closedAt: DAY_MS,
    isRecounted: false,
    ...sumAmounts([{ cash, drops, checks }]),
  };
}

export function makeCheck(sale: string, reference: string, cents: number): DrawerCheck {
  return { kind: 'check', sale, reference, cents, shift: 3, at: 0, clerk: 'ann' };
}

/** A deposit of $490, with one shift, a check for two sales, and an added amount. */
export function makeDeposit(fields: Partial<MadeDeposit> = {}): MadeDeposit {
  const [shifts, added] = [[makeDepositShift(3, 17_500, 10_000, 21_000)], { cents: 500, reason: 'Found' }];
  const checks = [makeCheck('4.1', '007', 20_000), makeCheck('5.1', '007', 1_000)];
  const head = { number: 2, name: '2', at: 2 * DAY_MS, clerk: 'ben', approver: null, bag: 'A17', shiftCount: 1, changes: [] };
  return { ...head, shifts, checks, added, sums: sumAmounts(shifts, added.cents), ...fields };
}
