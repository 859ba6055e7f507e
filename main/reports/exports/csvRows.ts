/** What the rows of all CSV files share. */

import { REDUCTION_KINDS, type ReductionKind, type ReductionSums } from '../../../shared/api/drawers';
import { toDateInput } from '../../../shared/domain/day';
import type { Attendance, GuestKind, ReportedEvent } from '../../../shared/domain/gate/attendance';
import { type CashMovement, type Closing, toDrawerChange } from '../../../shared/domain/money/shifts';
import type { VenueSettings } from '../../../shared/domain/site/site';
import type { Catalogue } from '../../../shared/i18n/catalogue';
import type { CsvCell } from './csv';

export type CsvTexts = Catalogue['csv'];

export type Column = keyof CsvTexts['columns'];
/** A row's cells. The other columns stay empty. */
export type Row = { readonly [Name in Column]?: CsvCell | undefined };

export interface RowContext extends VenueSettings {
  readonly texts: CsvTexts;
  /** The words of the Reports screen. */
  readonly labels: Catalogue['reports'];
  /** The reason of a refund that has only said that its payment failed. */
  readonly paymentFailed: string;
  readonly checkTexts: Catalogue['checks']['table'];
  readonly movementKinds: Readonly<Record<CashMovement['kind'], string>>;
  /** Returns a clerk's name, or an empty text for nobody. */
  readonly nameOf: (clerk: string | null | undefined) => string;
  readonly lacksGate: (day: Attendance) => boolean;
}

/** Returns the date of an event's start, unless it has none or is postponed. */
export function toEventDate(
  { starts, postponed }: Pick<ReportedEvent, 'postponed'> & { readonly starts?: string | null | undefined },
  timeZone: string,
) {
  return starts == null || postponed ? undefined : { date: toDateInput(Date.parse(starts), timeZone) };
}

/** A plain Z number is a number, although typed digits are text. */
export function toZCell(z: string): CsvCell {
  return /^\d+$/.test(z) ? Number(z) : z;
}

export function listNames(clerks: readonly (string | null)[], { nameOf }: RowContext): string {
  return [...new Set(clerks)].map(nameOf).filter(Boolean).join(', ');
}

/** Turns numbers of cents into cells. */
export function toAmounts(amounts: { readonly [Name in Column]?: number }): Row {
  return Object.fromEntries(Object.entries(amounts).map(([column, cents]) => [column, { cents }]));
}

const REDUCTION_COLUMNS: Readonly<Record<ReductionKind, Column>> = {
  undo: 'undoneAmount',
  refund: 'otherRefundsAmount',
  cancellation: 'cancelledCash',
  edit: 'editedAwayCash',
  float: 'loweredFloat',
};

export function toReductionCells(sums: ReductionSums): Row {
  const amounts = REDUCTION_KINDS.map((kind) => [REDUCTION_COLUMNS[kind], { cents: sums[kind].cents }]);
  return { undos: sums.undo.count, refunds: sums.refund.count, ...Object.fromEntries(amounts) };
}

export function toSinceClosingCells({ cancelledSince, reportedSince }: Closing): Row {
  return toAmounts({
    cashCancelled: cancelledSince?.cash.cents ?? 0,
    cardCancelled: cancelledSince?.card.cents ?? 0,
    cashReported: reportedSince?.cash.cents ?? 0,
    cardReported: reportedSince?.card.cents ?? 0,
  });
}

export function toMovementCells({ at, kind, cents, reason, clerk, approver }: CashMovement, { nameOf }: RowContext): Row {
  return { time: { at }, amount: { cents: toDrawerChange({ kind, cents }) }, reason, clerk: nameOf(clerk), approvedBy: nameOf(approver) };
}

export function nameKind(guest: GuestKind): string {
  return 'name' in guest ? guest.name : '';
}
