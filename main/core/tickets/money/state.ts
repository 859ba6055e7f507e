import { supports, type VersionedLog } from '../../../../shared/domain/site/features';
import type { SalesReader } from '../sales/state';
import type { SiteReader } from '../site/state';
import type { Saved, SnapshotHeader, Tables } from '../snapshotHeader';
import { Deposits } from './deposits';
import { Shifts, toBookedRefund, toTransaction } from './shifts';

export interface MoneyState {
  readonly shifts: Shifts;
  readonly deposits: Deposits;
}

export interface MoneyReader {
  readonly shifts: Readonly<
    Pick<
      Shifts,
      | 'lastShiftNumber'
      | 'closedCount'
      | 'closedRevision'
      | 'openShifts'
      | 'recounts'
      | 'takenBack'
      | 'mayTakeBack'
      | 'isOpen'
      | 'isClosed'
      | 'checkOpen'
      | 'hasCash'
      | 'findOpen'
      | 'findLastCount'
      | 'findOpenedBefore'
      | 'findCorrections'
      | 'listSpans'
      | 'list'
      | 'view'
      | 'createOpenShift'
    >
  > & { readonly corrections: Readonly<Shifts['corrections']>; readonly reportedSince: ReadonlyMap<number, unknown> };
  readonly deposits: Readonly<Pick<Deposits, 'all' | 'olderShifts' | 'isAsking' | 'findByShift'>>;
}

/** Restores the shifts. It works out from the reversals what each has lost since it was closed, because no snapshot has that. */
export function restoreMoney(
  { openShifts, lastShift, reportedSince, corrections, recounts, takenBack, deposits, olderShifts }: SnapshotHeader,
  tables: Tables,
  state: SalesReader & Pick<SiteReader, 'venueSettings'>,
): MoneyState {
  const { sales, reversals, venueSettings } = state;
  const shifts = new Shifts(openShifts, lastShift, tables.shifts, new Map(reportedSince), corrections, recounts, takenBack);
  for (const row of reversals.listCancelledAfterClose()) {
    const sale = sales.read(row);
    shifts.subtractSale(sale.shift, toTransaction(sale, venueSettings!.currency));
  }
  for (const refund of reversals.unpaid.filter(({ afterClose }) => afterClose)) {
    const sale = sales.read(refund.sale);
    shifts.addUnpaid(sale.shift, toBookedRefund(state, sale, refund));
  }
  return { shifts, deposits: new Deposits(deposits, olderShifts) };
}

export function saveMoney({
  shifts,
  deposits,
}: MoneyState): Saved<
  'openShifts' | 'lastShift' | 'corrections' | 'recounts' | 'takenBack' | 'reportedSince' | 'deposits' | 'olderShifts'
> {
  const { openShifts, lastShiftNumber, corrections, recounts, takenBack, reportedSince } = shifts;
  return {
    openShifts,
    lastShift: lastShiftNumber,
    corrections: corrections.length === 0 ? undefined : corrections,
    recounts: recounts.length === 0 ? undefined : recounts,
    takenBack: takenBack.length === 0 ? undefined : takenBack,
    reportedSince: reportedSince.size === 0 ? undefined : [...reportedSince],
    deposits: deposits.all.length === 0 ? undefined : deposits.all,
    olderShifts: deposits.olderShifts || undefined,
  };
}

/** Call it before the log's version is raised. Nothing says whether the shifts that were closed until then have gone to the bank. */
export function beforeNewVersion(state: MoneyState & VersionedLog, commandsVersion: number): void {
  if (!supports(state, 'deposits') && supports({ commandsVersion }, 'deposits')) state.deposits.olderShifts = state.shifts.closedCount;
}
