import { refusalFactory } from '../../../../shared/api/responses';
import { messageFields } from '../../../../shared/i18n/messages';
import { formatSaleId } from '../../../core/tickets';
import { copyFields, type Handler } from '../handler';
import { openDrawerIfNeeded } from '../money/cashDrawer';
import { checkSale, resolveTickets } from './soldTickets';
import { buildRestoringField } from './unpaid';

/** Voids a sale or some of its tickets. The refund is booked to this kiosk's open shift, unless the payment failed. */
export const voidSale: Handler<'void'> = {
  check(request, base, deps) {
    // Two logs may have printed one id. Unless the request says more, it might refund another customer's sale.
    const [, other] = deps.engine.shop.sales.findAll(request.sale);
    if (other !== undefined && request.tickets === undefined && request.expects === undefined)
      return refusalFactory('void', base.requestId)('bad_request', messageFields('which_sale', request.sale, formatSaleId(other)));
    return checkSale(request, 'money', base, deps);
  },
  build(request, base, deps) {
    const { tickets: _, ...fields } = copyFields(request, base);
    const tickets = resolveTickets(request, base, deps);
    if ('ok' in tickets) return tickets;
    const drawer = request.unpaid ? {} : deps.submitter.buildShiftField(base.clerk);
    return { ...fields, ...drawer, ...tickets, ...(request.undo && buildRestoringField(deps)) };
  },
  onOutcome: openDrawerIfNeeded,
};
