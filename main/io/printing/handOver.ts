import { awaitsPickUp, isPickedUpElsewhere } from '../../../shared/domain/sales/willCall';
import { appError } from '../../../shared/i18n/messages';
import { mustWaitForNetwork, type QueueDeps } from './deps';

/**
 * Reports whether an order of a sale's tickets is a hand-over at will-call. Any order is one while the sale waits.
 * @param isMeant whether the clerk has asked for a hand-over. They then never get a copy in its place
 * @throws AppError if the sale can't be handed over. A job that waited for the network would print when its guest has long gone
 */
export function isHandOver(deps: Pick<QueueDeps, 'kiosk' | 'findSale' | 'canPrintOffline' | 'isOffline'>, id: string, isMeant = false) {
  const sale = deps.findSale(id);
  if (sale?.pickUp === undefined || !(isMeant || awaitsPickUp(sale))) return false;
  if (isPickedUpElsewhere(sale, deps.kiosk)) throw appError('picked_up', id, sale.pickedUp!.kiosk);
  if (mustWaitForNetwork(deps, id)) throw appError('hand_over_needs_network');
  return true;
}
