import type { Command } from '../../../shared/commands';
import type { BuyCommand } from '../../../shared/commands/buy';
import { roundToCoins } from '../../../shared/domain/money';
import type { Payment, PaymentDetails } from '../../../shared/domain/payment';
import type { Comp } from '../../../shared/domain/sales';
import { computePaymentDetails } from '../../../shared/domain/takings';
import type { Pool } from '../pool';
import { checkOnSale, type Refused, refuse, refuseUnknownCategory, refuseUnknownEvent, refuseUnknownHold } from '../refusals';
import { type NewSale, type SaleItem, toBuyResult } from '../sales';
import { toTransaction } from '../shifts';
import type { CommandHandler, State } from './handler';
import { checkAvailability, recallIfNeeded } from './recall';

/** Sells all of the items or none of them. If two kiosks want the last ticket, the buy that comes first in the log gets it. */
export const buy: CommandHandler<BuyCommand> = {
  // The fingerprint omits the payment: a retry with a different payment is still the same sale, and gets the original result.
  fingerprint: ({ items }) => [items],

  apply(state, command, slot, index) {
    const { inventory, shifts, sales, venueSettings } = state;
    const order = resolveOrder(state, command);
    if ('ok' in order) return order;
    const { quantities, lines, total, comp } = order;
    const heldTickets = command.hold === undefined ? null : inventory.findHold(command.hold);
    if (command.hold !== undefined && (heldTickets === null || !quantities.has(heldTickets.pool)))
      return refuseUnknownHold('buy', command.hold);
    const demands = [...quantities].map(([pool, n]) => ({
      pool,
      n,
      available: pool === heldTickets?.pool ? pool.countAvailableForHold(heldTickets.hold) : pool.available,
    }));
    for (const demand of demands) {
      const refusal = checkAvailability(state, command, demand);
      if (refusal !== null) return refusal;
    }
    for (const { pool, categoryIndex } of lines) {
      const quotaRemaining = pool.remainingQuota(categoryIndex);
      if (quotaRemaining === null) continue;
      const { name } = pool.spec.categories[categoryIndex]!;
      const n = lines.reduce((sum, line) => (line.pool === pool && line.categoryIndex === categoryIndex ? sum + line.n : sum), 0);
      if (quotaRemaining === 0) return refuse('buy', 'sold_out', 'category_sold_out', name, pool.spec.name);
      if (n > quotaRemaining) return refuse('buy', 'not_enough', 'category_not_enough', name, pool.spec.name, quotaRemaining, n);
    }
    const { currency } = venueSettings!;
    const payment = resolveBuyPayment(command, total, currency);
    if ('ok' in payment) return payment;
    const { requestId, kiosk, clerk, at, shift = null, secret = 0, own } = command;
    const refusal = shifts.checkOpen('buy', shift) ?? recallIfNeeded(state, command, demands);
    if (refusal !== null) return refusal;
    if (heldTickets !== null) {
      heldTickets.pool.holds.take(heldTickets.hold, quantities.get(heldTickets.pool));
      inventory.updateDeadline();
    }
    const items = lines.map(({ n, ...line }): SaleItem => ({ ...line, tickets: line.pool.take(n, line.categoryIndex) }));
    const remaining = items[0]!.pool.remaining;
    const heldFor = heldTickets?.hold.for;
    const tag = state.logTags.find(slot);
    const sale: NewSale = { requestId, slot, index, tag, kiosk, clerk, at, payment, shift, secret, own, remaining, items, comp, heldFor };
    sales.add(sale);
    shifts.addSale(shift, toTransaction(sale, currency));
    return toBuyResult(sale);
  },
};

type OrderLine = Omit<SaleItem, 'tickets'> & { readonly n: number };

/** The items of a buy, resolved to pools and current prices. */
interface Order {
  readonly quantities: ReadonlyMap<Pool, number>;
  /** One line for each item of the buy. */
  readonly lines: readonly OrderLine[];
  /** The total price in cents. */
  readonly total: number;
  readonly comp: Comp | undefined;
}

/** Resolves the items of a buy, and refuses it if an event or a category is not on sale, or if comps lack a name. */
export function resolveOrder({ inventory }: State, command: BuyCommand): Order | Refused {
  const quantities = new Map<Pool, number>();
  const lines: OrderLine[] = [];
  let total = 0;
  let comp: Comp | undefined;
  for (const { event, category, n } of command.items) {
    const pool = inventory.get(event);
    if (pool === undefined) return refuseUnknownEvent('buy', event, inventory.ids);
    const closedRefusal = checkOnSale('buy', pool);
    if (closedRefusal !== null) return closedRefusal;
    const categoryIndex = pool.indexOf(category);
    if (categoryIndex === -1) return refuseUnknownCategory('buy', pool, category);
    const { price, name, comp: isComp } = pool.spec.categories[categoryIndex]!;
    if (isComp) {
      if (command.guest === undefined) return refuse('buy', 'not_allowed', 'comp_needs_guest', name);
      comp = { guest: command.guest, approver: command.approver ?? null };
    }
    quantities.set(pool, (quantities.get(pool) ?? 0) + n);
    lines.push({ pool, categoryIndex, categoryName: name, price, isComp, n });
    total += price * n;
  }
  return { quantities, lines, total, comp };
}

/** Computes the payment of a buy, and refuses it if the customer was quoted a different total. */
export function resolveBuyPayment({ expects, payment }: BuyCommand, total: number, currency: string): PaymentDetails | Refused {
  if (expects !== undefined && expects !== total) return refuse('buy', 'price_changed', 'price_changed', total, expects, currency);
  return resolvePayment('buy', payment, total, currency);
}

/** Computes the change and rounding for a total in cents, and refuses a payment that does not cover it. */
export function resolvePayment(op: Command['op'], payment: Payment | undefined, total: number, currency: string): PaymentDetails | Refused {
  const kind = payment?.kind ?? (total === 0 ? 'free' : 'cash');
  if (kind === 'free' && total > 0) return refuse(op, 'not_paid', 'not_free', total, currency);
  if (payment?.kind === 'split') {
    const isValidSplit = payment.cash < total && roundToCoins(payment.cash, currency) === payment.cash;
    return isValidSplit
      ? computePaymentDetails(kind, payment.cash, total, currency)
      : refuse(op, 'not_paid', 'part_unfit', total, payment.cash, currency);
  }
  const due = roundToCoins(total, currency);
  const given = (payment?.kind === 'cash' ? payment.given : undefined) ?? due;
  if (given < due) return refuse(op, 'not_paid', 'not_paid', due, given, currency);
  return computePaymentDetails(kind, given, total, currency);
}
