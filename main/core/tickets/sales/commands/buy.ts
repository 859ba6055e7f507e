import type { Command } from '../../../../../shared/commands';
import { type BuyCommand, type BuyItem, countTickets } from '../../../../../shared/commands/sales/buy.format';
import { MAX_TICKETS_PER_BUY } from '../../../../../shared/constants';
import type { Hold } from '../../../../../shared/domain/events/events';
import { findPrice } from '../../../../../shared/domain/events/packagePrices';
import type { PackageLine, SoldPackage } from '../../../../../shared/domain/events/packageSpec';
import { splitPrice } from '../../../../../shared/domain/events/packages';
import { groupBy } from '../../../../../shared/domain/groupBy';
import { roundToCoins } from '../../../../../shared/domain/money/money';
import type { Payment, PaymentDetails } from '../../../../../shared/domain/money/payment';
import { findCashGiven, isFree } from '../../../../../shared/domain/money/paymentKinds';
import { computePaymentDetails } from '../../../../../shared/domain/money/takings';
import type { SaleExtras } from '../../../../../shared/domain/sales/saleExtras';
import type { Comp } from '../../../../../shared/domain/sales/sales';
import { supports } from '../../../../../shared/domain/site/features';
import { formatMoney, type MoneyFormat } from '../../../../../shared/i18n/formatters';
import { resolvePackage, toPricedEvent } from '../../events/commands/package';
import type { Pool, PoolReader } from '../../events/pool';
import type { ChoosingHandler, State, StateReader } from '../../handler';
import { checkRoomForCheck } from '../../money/bankChecks';
import { toTransaction } from '../../money/shifts';
import { checkOnSale, type Refused, refuse, refuseUnknownCategory, refuseUnknownEvent, refuseUnknownHold } from '../../refusals';
import { checkAvailability, recallIfNeeded } from '../../reserves/commands/recall';
import { type NewSale, type SaleItem, toBuyResult } from '../sales';

/** Sells all of the items and packages, or none of them. If two kiosks want the last ticket, the buy that comes first in the log gets it. */
export const buy: ChoosingHandler<BuyCommand, { readonly items: readonly BuyItem[] }> = {
  // The fingerprint omits the payment: a retry with a different payment is still the same sale, and gets the original result.
  fingerprint: ({ items, packages }) => (packages === undefined ? [items] : [items, packages]),
  readChoices: ([items]: [BuyItem[]]) => ({ op: 'buy', items }),

  apply(state, command, slot, index) {
    const { inventory, shifts, sales, venueSettings } = state;
    const order = resolveOrder(state, command);
    if ('ok' in order) return order;
    const { quantities, lines, total, extras } = order;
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
    const payment = resolveBuyPayment(command, total, venueSettings!);
    if ('ok' in payment) return payment;
    const { requestId, kiosk, clerk, at, shift = null, secret = 0 } = command;
    const refusal =
      shifts.checkOpen('buy', shift) ?? checkRoomForCheck(state, 'buy', shift, payment) ?? recallIfNeeded(state, command, demands);
    if (refusal !== null) return refusal;
    const fromHold = heldTickets === null ? undefined : takeFromHold(state, heldTickets.pool, heldTickets.hold, quantities);
    const items = lines.map(({ n, ...line }): SaleItem => ({ ...line, tickets: inventory.edit(line.pool).take(n, line.categoryIndex) }));
    const remaining = items[0]!.pool.remaining;
    const tag = state.logTags.find(slot);
    const sale: NewSale = {
      requestId,
      slot,
      index,
      tag,
      kiosk,
      clerk,
      at,
      payment,
      shift,
      secret,
      own: command.own && extras.pickUp === undefined,
      remaining,
      items,
      fromHold,
      ...extras,
    };
    sales.add(sale);
    shifts.addSale(shift, toTransaction(sale, currency));
    return toBuyResult(sale);
  },
};

/** Takes an order's tickets from its hold. Returns what the sale must remember to restore it, once every kiosk can read such a row. */
function takeFromHold({ inventory, commandsVersion }: State, pool: Pool, hold: Hold, quantities: Order['quantities']): NewSale['fromHold'] {
  const n = Math.min(hold.n, quantities.get(pool)!);
  pool.holds.take(hold, n);
  inventory.updateDeadline();
  return !supports({ commandsVersion }, 'reversals') ? undefined : { pool, id: hold.id, n, until: hold.until };
}

/** Makes the compiler ask for each optional field, if only as undefined. */
type EveryField<T> = { [Name in keyof Required<T>]: T[Name] };

type OrderLine = Omit<SaleItem, 'tickets'> & { readonly n: number };

/** The packages and items of a buy, resolved to pools and current prices. */
interface Order {
  readonly quantities: ReadonlyMap<PoolReader, number>;
  /** The lines of each package, and then one line for each item of the buy. */
  readonly lines: readonly OrderLine[];
  /** The total price in cents. */
  readonly total: number;
  readonly extras: SaleExtras;
}

/** Resolves a buy, and refuses it if an event, a category or a package is not on sale, or if comps lack a name. */
export function resolveOrder(state: StateReader, command: BuyCommand): Order | Refused {
  const { inventory } = state;
  const lines: OrderLine[] = [];
  const packages: SoldPackage[] = [];
  for (const order of command.packages ?? []) {
    const found = resolvePackage(state, command, order);
    if ('ok' in found) return found;
    const { id, name, price, tickets } = found.spec;
    const indexOf = (pool: PoolReader, line: PackageLine) => pool.indexOf(findPrice(toPricedEvent(pool), line, command.namesakes)!.id);
    const singly = found.pools.flatMap((pool) => tickets.map((line) => toLine(pool, indexOf(pool, line), line.n)));
    if (countTickets(lines) + order.n * countTickets(singly) + countTickets(command.items) > MAX_TICKETS_PER_BUY)
      return refuse('buy', 'not_allowed', 'packages_too_many', MAX_TICKETS_PER_BUY);
    const shares = sharePrice(price, singly);
    for (let copy = 0; copy < order.n; copy += 1) {
      lines.push(...shares);
      packages.push({ id, name, lines: shares.length });
    }
  }
  let comp: Comp | undefined;
  for (const { event, category, n } of command.items) {
    const pool = inventory.get(event);
    if (pool === undefined) return refuseUnknownEvent('buy', event, inventory.ids);
    const closedRefusal = checkOnSale('buy', pool);
    if (closedRefusal !== null) return closedRefusal;
    const categoryIndex = pool.indexOf(category);
    if (categoryIndex === -1) return refuseUnknownCategory('buy', pool, category);
    const { name, comp: isComp } = pool.spec.categories[categoryIndex]!;
    if (isComp) {
      if (command.guest === undefined) return refuse('buy', 'not_allowed', 'comp_needs_guest', name);
      const { guest, host, approver = null } = command;
      comp = { guest, ...(host !== undefined && { host }), approver };
    }
    lines.push(toLine(pool, categoryIndex, n));
  }
  const { expectsTickets } = command;
  if (expectsTickets !== undefined && expectsTickets !== countTickets(lines))
    return refuse('buy', 'price_changed', 'package_changed', countTickets(lines), expectsTickets);
  const quantities = new Map<PoolReader, number>();
  for (const { pool, n } of lines) quantities.set(pool, (quantities.get(pool) ?? 0) + n);
  const total = lines.reduce((sum, { price, n }) => sum + price * n, 0);
  const heldFor = command.hold === undefined ? undefined : inventory.findHold(command.hold)?.hold.for;
  const extras: EveryField<SaleExtras> = {
    comp,
    heldFor,
    packages: packages.length === 0 ? undefined : packages,
    pickUp: command.pickUp,
    unapproved: command.unapproved,
  };
  return { quantities, lines, total, extras };
}

/** Returns a line at the category's ordinary price. */
function toLine(pool: PoolReader, categoryIndex: number, n: number): OrderLine {
  const { price, name, comp } = pool.spec.categories[categoryIndex]!;
  return { pool, categoryIndex, categoryName: name, price, isComp: comp, n };
}

/** Gives the tickets of a package their shares of its price. A line has one price, so it is divided if its shares differ by a cent. */
function sharePrice(cents: number, lines: readonly OrderLine[]): OrderLine[] {
  const ordinaryPrices = lines.flatMap(({ price, n }) => Array<number>(n).fill(price));
  const shares = splitPrice(cents, ordinaryPrices);
  return lines.flatMap((line) =>
    groupBy(shares.splice(0, line.n), String).map((equal) => ({ ...line, price: equal[0]!, n: equal.length })),
  );
}

/** Computes the payment of a buy, and refuses it if the customer was quoted a different total. */
export function resolveBuyPayment({ expects, payment }: BuyCommand, total: number, site: MoneyFormat): PaymentDetails | Refused {
  if (expects !== undefined && expects !== total)
    return refuse('buy', 'price_changed', 'price_changed', formatMoney(total, site), formatMoney(expects, site));
  return resolvePayment('buy', payment, total, site);
}

/** Computes the change and rounding for a total in cents, and refuses a payment that does not cover it. */
export function resolvePayment(
  op: Command['op'],
  payment: Payment | undefined,
  total: number,
  site: MoneyFormat,
): PaymentDetails | Refused {
  const { currency } = site;
  const money = (cents: number) => formatMoney(cents, site);
  const kind = payment?.kind ?? (total === 0 ? 'free' : 'cash');
  if (isFree({ kind }) && total > 0) return refuse(op, 'not_paid', 'not_free', money(total));
  // Nobody writes a check for nothing, so none must be looked for at closing.
  if (payment !== undefined && 'reference' in payment)
    return total === 0
      ? computePaymentDetails('free', 0, 0, currency)
      : computePaymentDetails(kind, total, total, currency, payment.reference);
  if (payment !== undefined && 'cash' in payment) {
    const isValidSplit = payment.cash < total && roundToCoins(payment.cash, currency) === payment.cash;
    return isValidSplit
      ? computePaymentDetails(kind, payment.cash, total, currency)
      : refuse(op, 'not_paid', 'part_unfit', money(total), money(payment.cash));
  }
  const due = roundToCoins(total, currency);
  const given = findCashGiven(payment) ?? due;
  if (given < due) return refuse(op, 'not_paid', 'not_paid', money(due), money(given), money(due - given));
  return computePaymentDetails(kind, given, total, currency);
}
