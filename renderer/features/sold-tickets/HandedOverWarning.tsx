import type { SaleView } from '../../../shared/api/service';
import { useView } from '../../api/queries';
import { messages } from '../../messages';
import { describePickUpOf } from './pickUpText';

/** Tells whoever is about to undo or refund a sale that another kiosk has handed it over. */
export function HandedOverWarning({ sale }: { readonly sale: SaleView }) {
  const text = useView((view) => (sale.handedOverBy ?? view.kiosk.id) !== view.kiosk.id && describePickUpOf(sale, view));
  return text && <p className="dialog-warning">{`${text}. ${messages.pickUp.handedOver}`}</p>;
}
