// What a period's closed shifts have for the bank. Amounts are in cents.
import type { DrawerCheck } from './bankChecks';
import type { ShiftHeader } from './shifts';

export interface DepositSums {
  /** What was counted, less the starting cash. It is negative if a drawer has paid out more than it took. */
  readonly cash: number;
  readonly drops: number;
  readonly checks: number;
  readonly total: number;
}

export interface DepositShift extends DepositSums, Pick<ShiftHeader, 'shift' | 'kiosk' | 'clerk'> {
  /** The formatted number of its Z report. */
  readonly z: string;
  /** In ms since 1970. */
  readonly closedAt: number;
  readonly isRecounted: boolean;
}

export interface Deposit {
  readonly sums: DepositSums;
  /** In the order of their Z reports. */
  readonly shifts: readonly DepositShift[];
  /** Those that were ticked off, by shift. */
  readonly checks: readonly DrawerCheck[];
  /** They are short, and not in the deposit. */
  readonly missingChecks: readonly DrawerCheck[];
  /** The shifts that have taken cash in the period, but are open or were closed in another one. */
  readonly otherShifts: readonly (Pick<ShiftHeader, 'shift' | 'kiosk'> & { readonly closedAt: number | null })[];
}
