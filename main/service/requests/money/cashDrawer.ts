import type { Request } from '../../../../shared/api/requests';
import type { Response } from '../../../../shared/api/responses';
import type { Command } from '../../../../shared/commands';
import type { PaymentDetails } from '../../../../shared/domain/money/payment';
import { computeTakings } from '../../../../shared/domain/money/takings';
import { getVenueSettings } from '../../status/status';
import type { HandlerDeps } from '../handler';

/** Opens the drawer if cash changes hands in a clerk's action. If the clerk may have left, it stays shut. It is a handler's `onOutcome`. */
export function openDrawerIfNeeded(action: Request | Command, response: Response, deps: HandlerDeps, isClerkThere: boolean): void {
  const { self, engine, window, shutDrawerSales } = deps;
  const isOwnSale = (sale: string) => engine.findSale(sale)?.kiosk === self.id;
  // A shift that was opened offline has the number 0.
  const isOwnShift = (shift: number) => shift === 0 || engine.shop.shifts.view(shift)?.kiosk === self.id;
  if (!needsCashDrawer(action, response, getVenueSettings(deps).currency, isOwnSale, isOwnShift)) return;
  if (isClerkThere) window?.openDrawer();
  else if (response.ok && response.op === 'buy') shutDrawerSales.add(response.sale);
}

/**
 * Reports whether a clerk needs the cash drawer after an action. It is not needed after closing a shift, because the clerk has already
 * opened it to count the cash.
 * @param isOwnSale reports whether a sale was made at this kiosk, in which case its cash belongs in this drawer
 * @param isOwnShift reports whether a shift's drawer is this kiosk's
 */
export function needsCashDrawer(
  request: Request | Command,
  response: Response,
  currency: string,
  isOwnSale: (sale: string) => boolean,
  isOwnShift: (shift: number) => boolean,
): boolean {
  if (!response.ok) return false;
  if (response.op === 'buy') return response.voided !== true && goesIntoDrawer(response, currency);
  if (response.op === 'payment') return isOwnSale(response.sale) && goesIntoDrawer(response, currency);
  if (response.op === 'void') return response.refund.cash > 0 || (response.refund.check !== undefined && isOwnSale(response.sale));
  if (response.op === 'shift' && !isOwnShift(response.shift)) return false;
  return request.op === 'shift' && request.action.kind !== 'close' && request.action.kind !== 'float';
}

function goesIntoDrawer({ payment, total }: { payment: PaymentDetails; total: number }, currency: string): boolean {
  const { cash, check } = computeTakings(payment, total, currency);
  return cash + check > 0;
}
