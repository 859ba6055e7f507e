/** The questions about a sale that need other subjects' state too. `ShopState` offers them as its methods. */

import type { SaleView } from '../../../../shared/api/service';
import type { BuyItem } from '../../../../shared/commands/sales/buy.format';
import { groupByPackage } from '../../../../shared/domain/events/packages';
import type { TicketCode } from '../../../../shared/domain/gate/codes';
import type { RequestId } from '../../../../shared/domain/ids';
import type { PaymentCorrection } from '../../../../shared/domain/money/shifts';
import { usesCard } from '../../../../shared/domain/money/takings';
import type { Admission } from '../../../../shared/domain/sales/sales';
import { supports } from '../../../../shared/domain/site/features';
import { findChoices } from '../choices';
import type { StateReader } from '../handler';
import { findRest } from './pickUps';
import { findTicketIndex, formatSaleId, listSecrets, type Sale, toSaleView, toSoldItems } from './sales';

/** Returns a ticket's last entry, given its index in the sale, or null if it is unused. */
export type FindEntry = (ticketIndex: number) => Admission | null;

/** Returns a sale as screens and printers see it, with its refunds and admissions. */
export function viewSale(
  state: StateReader,
  sale: Sale,
  findEntry: FindEntry = (ticketIndex) => state.admissions.find({ sale: sale.row, ticketIndex }),
): SaleView {
  const corrections = state.shifts.findCorrections(formatSaleId(sale));
  const view = toSaleView(sale, state.reversals.findBySale(sale.row), (ticketIndex) => findEntry(ticketIndex) ?? undefined);
  const rest = findRest(state, sale, findEntry);
  return {
    ...view,
    ...(corrections.length > 0 && { corrections }),
    ...(rest && { rest }),
    ...(mayBeUnpaid(state, view, corrections) && { mayBeUnpaid: true }),
  };
}

/** A kiosk prints nothing of a sale whose card it is still asking for. A log without approvals does not say which sales those are. */
function mayBeUnpaid(state: StateReader, sale: SaleView, corrections: readonly PaymentCorrection[]): boolean {
  const isRecorded = supports(state, 'approvals');
  const isAsked = isRecorded ? sale.unapproved : usesCard(sale.payment) || corrections.some(({ from }) => usesCard({ kind: from }));
  if (!isAsked || sale.status !== 'live') return false;
  if (isRecorded && sale.pickUp !== undefined) return true;
  return sale.items.every(({ printed, states }) => !printed.some(Boolean) && !states.includes('used'));
}

/** Returns the view of the committed sale with this id, such as 2.1, or null. */
export function findSaleView(state: StateReader, id: string): SaleView | null {
  const sale = state.sales.find(id);
  return sale === null ? null : viewSale(state, sale);
}

/** Returns the view of the sale that a request made, or null if it made none. */
export function findSaleByRequest(state: StateReader, id: RequestId): SaleView | null {
  const sale = state.sales.findByRequest(id);
  return sale === null || sale.status === 'never' ? null : viewSale(state, sale);
}

/** Returns every secret that a ticket has had, oldest first. Only the last one is valid. The list is empty if the sale is unknown. */
export function listTicketSecrets({ sales }: StateReader, { sale: id, event, number }: Omit<TicketCode, 'secret'>): readonly number[] {
  const sale = sales.find(id);
  return sale === null ? [] : listSecrets(sale, findTicketIndex(sale, event, number));
}

/**
 * Returns the owner of a sale, which alone may print its original tickets or cancel it, or null if any kiosk may. The owner is the selling
 * kiosk's incarnation at the time the sale entered the log.
 */
export function findOwner({ memberships }: StateReader, { own, slot, kiosk }: Sale): string | null {
  const members = own ? memberships.findLast((entry) => entry.slot <= slot)!.members : [];
  return members.find((member) => member.node === kiosk)?.incarnation ?? null;
}

/** Returns the items of the `buy` request with this id, without its packages, or null if that request is not in the log. */
export function findItems(state: StateReader, id: RequestId): readonly BuyItem[] | null {
  const sale = state.sales.findByRequest(id);
  if (sale?.status === 'never') return null;
  if (sale !== null) return toSoldItems({ items: groupByPackage(sale).singles }).map(({ event, category, n }) => ({ event, category, n }));
  const stored = state.findStoredResult(id);
  const choices = stored && findChoices(stored);
  return choices?.op === 'buy' ? choices.items : null;
}
