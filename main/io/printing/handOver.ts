import type { PrintJob } from '../../../shared/api/printing';
import { awaitsPickUp, isPickedUpElsewhere } from '../../../shared/domain/sales/willCall';
import { appError } from '../../../shared/i18n/messages';
import { mustWaitForNetwork, type PrintOrder, type QueueDeps } from './deps';

/**
 * Returns the fields that make the jobs of an order a hand-over at will-call, or null. Any order is one while the whole sale waits. If the
 * clerk has asked for a hand-over, they never get a copy in its place.
 * @throws AppError if the sale can't be handed over. A job that waited for the network would print when its guest has long gone
 */
export function planHandOver(
  deps: Pick<QueueDeps, 'kiosk' | 'findSale' | 'canPrintOffline' | 'isOffline'>,
  id: string,
  { handOver, after }: Pick<PrintOrder, 'handOver' | 'after'>,
): Pick<PrintJob, 'handOver' | 'after'> | null {
  const sale = deps.findSale(id);
  if (sale?.pickUp === undefined || !(handOver || awaitsPickUp(sale))) return null;
  if (isPickedUpElsewhere(sale, deps.kiosk, after)) throw appError('picked_up', id, sale.handedOverBy ?? sale.pickedUp!.kiosk);
  if (mustWaitForNetwork(deps, id)) throw appError('hand_over_needs_network');
  return { handOver: true, ...(after !== undefined && { after }) };
}
