import type { KioskId, Slot } from '../ballot';

/** The rows of a shift's report. The tickets of a split payment are counted under `cash`. */
export const SHIFT_KINDS = ['cash', 'card', 'free'] as const;
export type SumsByKind = Readonly<Record<(typeof SHIFT_KINDS)[number], Sums>>;

export interface Sums {
  readonly sales: number;
  readonly tickets: number;
  readonly cents: number;
}

/** The totals of a shift. Amounts are in cents. */
export interface ShiftTotals {
  /** The sales of this shift, before cash rounding. */
  readonly sold: SumsByKind;
  /** Refunds in this shift, also for sales of other shifts. */
  readonly back: SumsByKind;
  readonly cashIn: number;
  readonly cashOut: number;
  /** The net amount that cash rounding added to the drawer. It may be negative. */
  readonly rounding: number;
}

/** A clerk's shift at a kiosk: an X report while it is open, a Z report once it is closed. */
export interface ShiftView {
  readonly shift: number;
  readonly kiosk: KioskId;
  readonly clerk: string;
  /** ms since 1970, by the log's time. */
  readonly openedAt: number;
  readonly openedSlot: Slot;
  /** Cash in the drawer at the start. */
  readonly float: number;
  readonly totals: ShiftTotals;
  /** Cash that should be in the drawer. */
  readonly expected: number;
  readonly closed: {
    /** The number of the Z report. These numbers are consecutive across the whole site. */
    readonly z: number;
    readonly at: number;
    readonly slot: Slot;
    /** The clerk who closed the shift. */
    readonly clerk: string;
    readonly counted: number;
    /** counted - expected; negative if money is missing. */
    readonly difference: number;
    /** Sales in these totals that were cancelled after the shift was closed; null for none. */
    readonly cancelledSince: SumsByKind | null;
    /** Sales from a reserve that were reported after the shift was closed. They are not in the totals. Absent for none. */
    readonly reportedSince?: SumsByKind;
  } | null;
}

/** The result of closing a shift, in cents. */
export interface DrawerCount {
  /** The number of the Z report. These numbers are consecutive across the whole site. */
  readonly z: number;
  readonly expected: number;
  readonly counted: number;
  readonly difference: number;
}
