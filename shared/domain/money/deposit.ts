// What closed shifts have for the bank. Amounts are in cents, and times in ms since 1970.
import type { DrawerCheck } from './bankChecks';
import type { CashMovement, ShiftHeader } from './shifts';

export const SHIFTS_PER_DEPOSIT_MAX = 200;
export const CHECKS_PER_DEPOSIT_MAX = 1_000;
export const BAG_LENGTH_MAX = 40;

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
  readonly closedAt: number;
  readonly isRecounted: boolean;
}

/** What the shifts that were closed in a period have for the bank, whether or not it has gone there. */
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

export type DepositAmounts = Omit<DepositSums, 'total'>;
type Stamp = Pick<CashMovement, 'at' | 'clerk' | 'approver'>;

/** @param added what a manager has added to the shifts' amounts */
export function sumAmounts(parts: readonly DepositAmounts[], added = 0): DepositSums {
  const sum = (field: keyof DepositAmounts) => parts.reduce((total, part) => total + part[field], 0);
  const [cash, drops, checks] = [sum('cash'), sum('drops'), sum('checks')];
  return { cash, drops, checks, total: cash + drops + checks + added };
}

/** A deposit that was made, with the amounts that it had then. `sums.total` includes `added`. */
export interface DepositHead extends Stamp {
  readonly number: number;
  /** The number as it is shown. After a recovery, it has the log's tag, because a lost deposit may have the same number. */
  readonly name: string;
  readonly bag?: string | undefined;
  /** Set if it stands for the shifts that were banked before deposits were recorded. They were closed before this time. */
  readonly until?: number | undefined;
  readonly sums: DepositSums;
  readonly shiftCount: number;
  readonly added?: { readonly cents: number; readonly reason: string } | undefined;
  readonly takenBack?: (Stamp & { readonly reason: string }) | undefined;
  /** What has become known of its shifts since. None of it is in any deposit. */
  readonly changes: readonly DepositChange[];
}

export interface DepositChange {
  readonly shift: number;
  /** By how much a recount differs from what was deposited, or the cash of the offline sales that have come in. */
  readonly kind: 'recount' | 'late';
  readonly cents: number;
}

export interface MadeDeposit extends DepositHead, Pick<Deposit, 'shifts' | 'checks'> {}

/** The cash and the checks that were taken without a drawer, after refunds. */
export interface NoDrawerMoney {
  readonly cash: number;
  readonly checks: readonly DrawerCheck[];
  readonly kiosks: readonly number[];
}

/** What is still to go to the bank, and the deposits that were made. */
export interface DepositBook {
  /** The closed shifts that are in no deposit, oldest first, up to the most that one can have. `moreShifts` counts the others. */
  readonly waiting: Pick<Deposit, 'shifts' | 'checks' | 'missingChecks'> & { readonly moreShifts: number };
  readonly noDrawer: NoDrawerMoney | null;
  /** Set while a manager has to say up to which day the shifts from before the update are banked. Nothing is listed until then. */
  readonly older: { readonly shifts: number; readonly firstAt: number; readonly lastAt: number } | null;
  /** Newest first. */
  readonly deposits: readonly DepositHead[];
  readonly depositCount: number;
}
