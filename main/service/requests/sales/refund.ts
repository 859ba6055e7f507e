import { asPaid, type RefundFacts } from '../../../../shared/api/refundQuote';
import { refusalFactory } from '../../../../shared/api/responses';
import type { VoidResponse } from '../../../../shared/commands/sales/void.format';
import { listPaybacks } from '../../../../shared/domain/money/payback';
import { messageFields } from '../../../../shared/i18n/messages';
import { formatSaleId, mayUndo } from '../../../core/tickets';
import { getVenueSettings } from '../../status/status';
import { copyFields, type Handler, type HandlerDeps } from '../handler';
import { openDrawerIfNeeded } from '../money/cashDrawer';
import { toAttempt } from '../submitter';
import { checkSale, resolveTickets } from './soldTickets';
import { buildRestoringField } from './unpaid';

/** Voids a sale or some of its tickets. The refund is booked to this kiosk's open shift, unless nothing was paid. */
export const voidSale: Handler<'void'> = {
  check(request, base, deps) {
    // Two logs may have printed one id. Unless the request says more, it might refund another customer's sale.
    const [, other] = deps.engine.shop.sales.findAll(request.sale);
    if (other !== undefined && request.tickets === undefined && request.expects === undefined)
      return refusalFactory('void', base.requestId)('bad_request', messageFields('which_sale', request.sale, formatSaleId(other)));
    return checkSale(request, 'money', base, deps);
  },
  build(request, base, deps) {
    const { tickets: _, restoresHold, ...fields } = copyFields(request, base);
    const tickets = resolveTickets(request, base, deps);
    if ('ok' in tickets) return tickets;
    const drawer = request.unpaid && !request.cashTaken ? {} : deps.submitter.buildShiftField(base.clerk);
    return { ...fields, ...drawer, ...tickets, ...((request.undo ?? restoresHold) && buildRestoringField(deps)) };
  },
  async send(command, deps, { timeoutMs }) {
    const { kind, response } = toAttempt(command, await deps.submitter.send(command, timeoutMs));
    return { kind, response: response.ok && response.op === 'void' ? completeResponse(response, deps) : response };
  },
  onOutcome: openDrawerIfNeeded,
};

/** Adds what the log's result lacks: what the outbox knows, and what becomes of the sale's earlier refunds. */
function completeResponse(response: VoidResponse, deps: HandlerDeps): VoidResponse {
  const { refund, unpaid, slot } = response;
  if (!unpaid) return refund.card === 0 ? response : { ...response, refund: asPaid(refund, deps.cards.findPaid(response.sale)) };
  const sale = deps.engine.shop.sale(response.sale);
  const paybacks = sale === null ? [] : listPaybacks(sale, getVenueSettings(deps).currency);
  const noLongerOwed = paybacks.find((one, index) => one.noLongerOwed > 0 && sale!.reversals[index]!.slot === slot)?.noLongerOwed;
  return noLongerOwed === undefined ? response : { ...response, noLongerOwed };
}

/** Returns what the question before a refund needs beside the sale, or null if the sale is unknown. `clerk` is who would make it. */
export function findRefundFacts(id: string, clerk: string, deps: HandlerDeps): RefundFacts | null {
  const { engine, cards, self } = deps;
  const { shifts, commandsVersion } = engine.shop;
  const sale = engine.findSale(id);
  if (sale === null) return null;
  return {
    commandsVersion,
    currency: getVenueSettings(deps).currency,
    // A shift that was opened offline is not in the log yet.
    isShiftOpen: sale.shift === null ? null : !shifts.view(sale.shift)?.closed,
    mayUndo: mayUndo(sale, { clerk, kiosk: self.id, at: engine.siteTime }),
    paid: cards.findPaid(id),
  };
}
