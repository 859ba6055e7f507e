/** What has become of a sale, in the same words on every screen. */
import { type ActionView, findSaleAction } from '../../../shared/api/actions';
import type { KioskView, SaleView } from '../../../shared/api/service';
import { haveFailed } from '../../../shared/domain/money/payback';
import { routeQuery, useQuery } from '../../api/queries';
import { messages } from '../../messages';

/** Returns a sale's status, and tells an undo and a failed payment from a refund. */
export function findOutcome({ status, payment, reversals }: Pick<SaleView, 'status' | 'payment' | 'reversals'>) {
  if (status !== 'void' || reversals.length === 0) return status;
  return haveFailed({ payment, reversals }) ? 'unpaid' : reversals.every(({ isUndo }) => isUndo) ? 'undone' : status;
}

export function nameOutcome(sale: Pick<SaleView, 'status' | 'payment' | 'reversals'>): string {
  return messages.sales.statuses[findOutcome(sale)];
}

/** Says what a clerk has answered about a sale, as long as the log does not have it. The label is the one under Messages. */
export function findPendingAnswer(sale: SaleView, actions: readonly ActionView[]) {
  const action = findSaleAction(actions, sale);
  const state = sale.status === 'live' ? action?.state : undefined;
  if (state === undefined || state === 'done' || state === 'refused' || state === 'checking') return null;
  return {
    label: messages.actions.states[state],
    isCancelling: state === 'cancelling',
    payment: (state === 'changing' && action?.card?.payment) || sale.payment,
  };
}

/** Reports whether a sale's shift is closed. That of another kiosk counts as closed until it is known to be open. */
export function useIsShiftClosed({ shift }: Pick<SaleView, 'shift'>, { session }: KioskView): boolean {
  const mayBeClosed = shift !== null && shift !== session.shift?.shift;
  return useQuery({ ...routeQuery('isShiftClosed', shift ?? 0), enabled: mayBeClosed }).data ?? mayBeClosed;
}
