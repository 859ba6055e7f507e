// The statement and the drawers of a period. Amounts are in cents, and times in ms since 1970. The page loads this file, so it has no schemas.
import type { KioskId } from '../ballot';
import type { Command } from '../commands';
import type { ShiftAction } from '../commands/money/shift.format';
import type { DrawerCheck, FollowedSale, OwedRefund, ReferencedKind } from '../domain/money/bankChecks';
import type { CashMovement, Closing, DropTakenBack, ShiftHeader } from '../domain/money/shifts';

/** What lowers a drawer's expected cash, apart from a pay-out or a safe drop. Each can cover a theft, because the drawer still balances. */
export const REDUCTION_KINDS = ['undo', 'refund', 'cancellation', 'edit', 'float'] as const;
export type ReductionKind = (typeof REDUCTION_KINDS)[number];

/**
 * The ways in which each command can lower a drawer's expected cash. Reports show all of them, with the clerk. The compiler asks for the
 * row of a new command, and the generated months fail if a command with an empty row lowers the cash.
 */
export const WAYS_TO_LOWER_CASH = {
  admit: [],
  // It keeps the amounts of closed drawers, and changes none.
  bank: [],
  // The expected cash is as much lower than it would be. A check that is not there is short at closing, and an invoice needs a manager.
  buy: ['check', 'invoice'],
  cancel: ['cancellation'],
  change: [],
  clerk: [],
  confirm: [],
  enrol: [],
  event: [],
  hold: [],
  import: ['undo', 'refund', 'cancellation'],
  lend: [],
  list: [],
  merge: ['edit', 'float'],
  package: [],
  paid: [],
  payment: ['edit'],
  print: [],
  // It changes the count, and is listed beside the Z report.
  recount: [],
  replace: [],
  'reset-code': [],
  // It may cancel an abandoned attempt, but only to record the same order in its place.
  settle: [],
  'shift close': [],
  // The drawer balances without the cash, but the deposit does not.
  'shift drop': ['drop'],
  'shift float': ['float'],
  'shift in': [],
  // Less starting cash than the last count is in `DrawersReport.openings`.
  'shift open': [],
  'shift out': ['payOut'],
  // It raises the expected cash. Whoever keeps the bag makes the drawer short, so reports name them beside that shortage.
  'shift take-back': [],
  site: [],
  stolen: [],
  update: [],
  void: ['undo', 'refund'],
  withhold: [],
  'write-off': [],
} as const satisfies Record<
  Exclude<Command['op'], 'shift'> | `shift ${ShiftAction['kind']}`,
  readonly (ReductionKind | ReferencedKind | 'payOut' | 'drop')[]
>;

export interface Reduction {
  readonly kind: ReductionKind;
  /** Never negative. An undo or a refund has the price of its tickets, also if they were paid by card. The others have only cash and checks. */
  readonly cents: number;
}

/** A reduction that a report lists by itself. Undos and refunds are too many for that. */
export interface ListedReduction extends Reduction, Pick<CashMovement, 'at' | 'clerk' | 'approver'> {
  readonly kind: Exclude<ReductionKind, 'undo' | 'refund'>;
  /** True if the next correction of the same payment or starting cash has raised the expected cash by as much. */
  readonly isTakenBack: boolean;
  /** Null if no drawer was involved. */
  readonly shift: number | null;
  /** Null for the starting cash. */
  readonly sale: string | null;
}

export type ReductionSums = Readonly<Record<ReductionKind, { readonly count: number; readonly cents: number }>>;

export function sumReductions(reductions: readonly Reduction[]): ReductionSums {
  const sums = Object.fromEntries(REDUCTION_KINDS.map((kind) => [kind, { count: 0, cents: 0 }]));
  for (const { kind, cents } of reductions) {
    sums[kind]!.count += 1;
    sums[kind]!.cents += cents;
  }
  return sums as ReductionSums;
}

/** The lines of a statement, in their order. `cash`, `counted` and `deposit` should equal the sums of the lines above them. */
export const STATEMENT_LINES = [
  'revenue',
  'card',
  'check',
  'invoice',
  'rounding',
  'cash',
  'countedElsewhere',
  'takenElsewhere',
  'noDrawer',
  'cashIn',
  'cashOut',
  'drops',
  'missingChecks',
  'short',
  'over',
  'unexplained',
  'counted',
  'inSafe',
  'checks',
  'deposit',
] as const;
export type StatementLine = (typeof STATEMENT_LINES)[number];

/** A drawer's part of a line. */
export interface DrawerPart extends ShiftHeader {
  readonly closedAt: number | null;
  /** See `ShiftReport.spansRecovery`. */
  readonly spansRecovery: boolean;
  readonly cents: number;
}

/** A kiosk's sales, or its refunds, whose cash is in no drawer. */
export interface NoDrawerPart {
  readonly kiosk: KioskId;
  readonly areRefunds: boolean;
  readonly clerks: readonly string[];
  /** The starts of the first and the last day on which they were made. */
  readonly days: readonly [number, number];
  readonly cents: number;
}

/** Leads from a period's revenue to what its closed shifts have for the bank. An amount is negative if it is subtracted on that way. */
export interface Statement {
  /** Each is added up from its own sales, refunds or shifts. Only `unexplained` is a difference, and it should be 0. */
  readonly lines: Readonly<Record<StatementLine, number>>;
  /** The undos and refunds that the revenue is already less. */
  readonly refundedCents: number;
  /** The part of those that is of checks which were not handed back, and so have stayed in their drawers. Omitted if it is 0. */
  readonly refundedChecks?: number;
  /** The period's cash in drawers that are open, or were counted in another period. */
  readonly countedElsewhere: readonly DrawerPart[];
  /** The cash of other periods in the drawers that were counted in this one. */
  readonly takenElsewhere: readonly DrawerPart[];
  readonly noDrawer: readonly NoDrawerPart[];
}

/** The figures of one or more closed shifts, by their latest counts. */
export interface DrawerFigures {
  readonly shifts: number;
  readonly float: number;
  /** With the sales that were reported or cancelled after closing, and with `missingChecks`. */
  readonly expected: number;
  readonly counted: number;
  /** They are added up apart, so that they can't cancel out. Neither is negative. */
  readonly short: number;
  readonly over: number;
  readonly cashIn: number;
  readonly cashOut: number;
  /** Less those that were taken back. */
  readonly drops: number;
  /** After refunds, and with the sales that were reported or cancelled after closing. */
  readonly card: number;
  /** The checks that were ticked off, which go to the bank. No refund after closing changes them. */
  readonly checks: number;
  /** The checks that were not there. Their amounts were expected in cash instead, so they are part of `short`. */
  readonly missingChecks: number;
}

export interface ClosedDrawer extends DrawerFigures, ShiftHeader {
  readonly closed: Closing;
  /** Those without `isMissing` add up to `checks`. */
  readonly checkList: readonly DrawerCheck[];
  /** Omitted if there are none. */
  readonly takenBack?: readonly DropTakenBack[];
  /** What its Z report has by check and on invoice, after refunds. Omitted unless a sale has failed or was cancelled since. */
  readonly onZ?: Readonly<Record<ReferencedKind, number>>;
  /** All that its Z report lists, whatever the day. */
  readonly reductions: ReductionSums;
  /** See `ShiftReport.spansRecovery`. */
  readonly spansRecovery: boolean;
}

/** A shift that began with other cash than the latest count of the shift that its kiosk had opened before. */
export interface Opening extends ShiftHeader {
  readonly float: number;
  /** The starting cash as it was first entered. */
  readonly firstFloat: number;
  readonly lastCount: number;
  readonly countedAt: number;
}

/** What a kiosk has taken by card on one day and in one shift, after refunds. */
export interface CardTakings {
  /** The start of the day in the site's time zone. */
  readonly day: number;
  readonly kiosk: KioskId;
  readonly shift: number | null;
  readonly cents: number;
}

/**
 * A drawer belongs to the period in which it was closed. A reduction belongs to the period in which it was made, as a refund does in the
 * revenue, so that it shows even while its shift is open. A cancellation belongs to the period of its sale, and an edit to both. One
 * that a wrong clock has dated outside its shift also belongs to the period of its drawer.
 */
export interface DrawersReport {
  readonly statement: Statement;
  readonly totals: DrawerFigures & { readonly reductions: ReductionSums };
  /** In the order of their Z reports. */
  readonly shifts: readonly ClosedDrawer[];
  /** A drawer counts for the clerk who opened its shift, and a reduction for the clerk who made it. The largest shortage is first. */
  readonly clerks: readonly (DrawerFigures & { readonly clerk: string; readonly reductions: ReductionSums })[];
  /** Oldest first. */
  readonly corrections: readonly ListedReduction[];
  /** Of the shifts that were opened in the period, oldest first. */
  readonly openings: readonly Opening[];
  /** By day, kiosk and shift. They add up to the statement's line. */
  readonly cards: readonly CardTakings[];
  /** The period's sales by check or on invoice, oldest first, without those that were cancelled. */
  readonly referenced: readonly FollowedSale[];
  /** The period's refunds that the business office owes, and its failed payments that end such a debt, oldest first. */
  readonly owed: readonly OwedRefund[];
}

/** The pay-ins, pay-outs and safe drops that were made in a period, or belong to a drawer that was counted in it. */
export interface PeriodMovements {
  /** Oldest first. Those with `isCounted` add up to the statement's lines. */
  readonly movements: readonly (CashMovement & Pick<ShiftHeader, 'shift' | 'kiosk'> & { readonly isCounted: boolean })[];
  /** False if this kiosk is still fetching the history that has some of them. */
  readonly hasAllMovements: boolean;
}
