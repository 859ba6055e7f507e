import type { SaleStatus } from '../../shared/api/service';
import type { PaymentKind } from '../../shared/domain/money/money';
import { ALL, type Period, resolvePeriod } from '../input/filters';
import type { SearchFilter } from './useSearch';

const ALL_DATES: Period = { kind: 'all', first: '', last: '' };
export const NO_FILTERS = { text: '', time: ALL_DATES, event: ALL, clerk: ALL, kiosk: ALL, payment: ALL, status: ALL };
export type Filters = Readonly<typeof NO_FILTERS>;

export function toSearchFilter({ text, time, event, clerk, kiosk, payment, status }: Filters, now: number, timeZone: string): SearchFilter {
  return {
    ...resolvePeriod(time, now, timeZone),
    ...(text.trim() !== '' && { text: text.trim() }),
    ...(event !== ALL && { event }),
    ...(clerk !== ALL && { clerk }),
    ...(kiosk !== ALL && { kiosk: Number(kiosk) }),
    ...(payment !== ALL && { payment: payment as PaymentKind }),
    ...(status !== ALL && { status: status as SaleStatus }),
  };
}

/** Whether a filter is set that has no room beside the title. The others are then unfolded, so that it stays in sight. */
export function hasFoldedFilter({ text, time, event, ...others }: Filters, isWide: boolean): boolean {
  return Object.values(others).some((value) => value !== ALL) || (isWide ? time.kind === 'dates' : time.kind !== 'all' || event !== ALL);
}
