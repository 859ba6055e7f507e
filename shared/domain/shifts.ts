import type { KioskId, Slot } from '../ballot';

/** The rows of a shift's report. Tickets that were paid in parts are in the first one. */
export const SHIFT_KINDS = ['cash', 'card', 'free'] as const;
export type SumsByKind = Readonly<Record<(typeof SHIFT_KINDS)[number], Sums>>;

/** Sums over some sales. */
export interface Sums {
  readonly sales: number;
  readonly tickets: number;
  readonly cents: number;
}

/** What happened in a shift. Amounts are in cents. */
export interface ShiftTotals {
  /** Without rounding. */
  readonly sold: SumsByKind;
  /** Refunds in this shift, also for sales of other shifts. */
  readonly back: SumsByKind;
  readonly cashIn: number;
  readonly cashOut: number;
  /** What rounding cash brought to the drawer; negative if it took from it. */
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
    /** Number of the Z report. The whole site counts them without gaps. */
    readonly z: number;
    readonly at: number;
    readonly slot: Slot;
    /** Who closed it. */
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
