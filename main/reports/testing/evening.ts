import { type ReductionKind, WAYS_TO_LOWER_CASH } from '../../../shared/api/drawers';
import { commandSchema } from '../../../shared/commands';
import type { ShiftCommand } from '../../../shared/commands/money/shift.format';
import type { BuyCommand } from '../../../shared/commands/sales/buy.format';
import { HOUR_MS, MINUTE_MS } from '../../../shared/constants';
import { isReferencedKind, type ReferencedKind } from '../../../shared/domain/money/bankChecks';
import type { Payment } from '../../../shared/domain/money/payment';
import type { CategorySpec, EventSpec } from '../../../shared/domain/site/site';
import type { AppliedEntry } from '../../core/formats/appliedEntry';
import { commandsIn, type Value } from '../../core/formats/values';
import { Ledger, ShopState, toShiftView } from '../../core/tickets';
import { batch, bootstrap } from '../../core/tickets/fixtures';
import { ballot } from '../../paxos/fixtures';
import { Crowd, type Dice, type Pass } from './crowd';

/** The site is 8 hours behind UTC in December. */
export const TIME_ZONE = 'America/Los_Angeles';
export const FIRST_DAY = Date.parse('2026-12-04T00:00:00-08:00');

const CATEGORIES: CategorySpec[] = [
  { id: 'adult', name: 'Adult', price: 1_503 },
  { id: 'youth', name: 'Youth (12 and under)', price: 701 },
  { id: 'student', name: 'UCSB Student', price: 0 },
  { id: 'guest', name: 'Player guest', price: 0, comp: true },
];
/** The names that prices get. Two prices may have the same one, in turn or at once. */
const NAMES = ['Adult', 'Senior', 'Ermäßigt', 'Player guest'];
const GAME = { capacity: 5_000, categories: CATEGORIES, keep: 100, reentry: true, salesEnd: '2027-06-01T00:00:00Z' };
/** The first game ends during the evening. */
export const EVENTS = [
  { ...GAME, id: 'men', name: "Men's Soccer vs. Fullerton", starts: '2026-12-04T20:00:00-08:00', ends: '2026-12-05T01:00:00-08:00' },
  { ...GAME, id: 'women', name: "Women's Soccer vs. Fullerton", starts: '2026-12-09T19:00:00-08:00', ends: '2026-12-09T22:00:00-08:00' },
] as const satisfies readonly EventSpec[];
/** The packages, with the share of each ticket as worked out by hand. Those of the family ticket have no event, since it is for either. */
const PACKAGES = [
  {
    terms: {
      id: 'family',
      price: 3_000,
      tickets: [
        { category: 'adult', n: 2 },
        { category: 'youth', n: 1 },
        { category: 'student', n: 1 },
      ],
    },
    shares: [
      { category: 'adult', price: 1_217 },
      { category: 'adult', price: 1_216 },
      { category: 'youth', price: 567 },
      { category: 'student', price: 0 },
    ],
  },
  {
    terms: { id: 'season', price: 1_001, tickets: [{ category: 'student', n: 1 }], events: ['men', 'women'] },
    shares: [
      { event: 'men', category: 'student', price: 501 },
      { event: 'women', category: 'student', price: 500 },
    ],
  },
];
const CLERKS = ['ann', 'ben', 'mia'];
/** A clerk who does nothing but sell, and steal. */
export const THIEF = 'tom';
const INCARNATION = 'incarnation1';
const SECRET = 7;

/** A shift, as the people at its drawer know it. */
export interface Drawer {
  readonly kiosk: number;
  /** It is 0 while the shift is known only to a kiosk that is cut off. */
  number: number;
  float: number;
  /** The cash that is in the drawer. */
  cash: number;
  /** The cents of the checks that its last count has found, and of those that it has not. */
  checks: { found: number; missing: number };
  /** By how much the drawer was miscounted, or null while it is open. */
  miscount: number | null;
  readonly opened: Pick<Deed, 'at' | 'clerk'>;
  /** When it was closed and recounted, and what was counted. */
  readonly counts: { readonly at: number; readonly cents: number; readonly missingChecks: number }[];
  readonly paid: { in: number; out: number; drop: number };
  /** The cents of the bags that the thief has taken back and kept. They are part of `cash`, and missing at the count. */
  keptBags?: number;
}

/** Who did something, where and when. */
export interface Deed {
  readonly at: number;
  readonly kiosk: number;
  readonly clerk: string;
  readonly drawer: Drawer;
}

export interface Ticket extends Pass {
  readonly category: string;
  readonly number: number;
  /** The name, the price and the comp flag that it was sold with. */
  readonly name: string;
  readonly price: number;
  readonly isComp: boolean;
  /** The package that it is part of. The tickets of one package share this object. */
  readonly package?: { readonly name: string };
  refund: Deed | null;
}

/** A ticket that is ordered, and has no number yet. */
type OrderedTicket = Pick<Ticket, 'event' | 'category' | 'price' | 'package'>;

export interface Sale extends Deed {
  readonly id: string;
  readonly requestId: string;
  readonly guest: string | undefined;
  readonly tickets: readonly Ticket[];
  /** What the customer has paid in the first place. */
  paid: Money;
  /** Where its check is. `invented` means that there never was one. */
  check: 'in the drawer' | 'mislaid' | 'invented' | 'handed back' | null;
  readonly refunds: (Deed & Money & { readonly price: number; readonly isUndo: boolean; readonly approver: string | null })[];
}

export interface Money {
  readonly cash: number;
  readonly card: number;
  readonly check: number;
  readonly invoice: number;
}

const NO_MONEY: Money = { cash: 0, card: 0, check: 0, invoice: 0 };

/** Cash that the thief has taken, in cents, and how he has covered it. `rounding` is the part that is not in the tickets' price. */
export interface Theft extends Deed {
  readonly way: ReductionKind | ReferencedKind | 'payOut' | 'drop';
  readonly cents: number;
  readonly rounding: number;
  readonly sale?: Sale;
}

/**
 * Works a random evening, which runs past midnight, at two kiosks. Beside the log it keeps its own record of what the clerks did. That
 * record takes only ids and numbers from the log's results, and computes every amount itself.
 */
export class Evening {
  shop = new ShopState();
  readonly entries: AppliedEntry[] = [];
  sales: Sale[] = [];
  readonly drawers: Drawer[] = [];
  readonly thefts: Theft[] = [];
  /** What clerks have done, other than undos and refunds, that lowered the cash of a drawer. A cancellation has the time of its sale. */
  readonly corrections: (Deed & { readonly kind: ReductionKind; readonly cents: number; readonly soldAt?: number })[] = [];
  /** The names of the things that have happened. */
  readonly happenings = new Set<string>();
  readonly crowd: Crowd;
  /** Reports the sales of an outage. It is null if the log has all sales. */
  private pendingReport: (() => void) | null = null;
  now = FIRST_DAY + 19 * HOUR_MS;
  private requestCount = 0;
  private readonly packageNames = new Map(PACKAGES.map(({ terms }) => [terms.id, terms.id]));
  /** The prices that are on sale for each event. */
  private readonly categories = new Map<string, CategorySpec[]>(EVENTS.map(({ id }) => [id, CATEGORIES]));
  private lastReserve: string | null = null;
  private readonly ledger = new Ledger(() => this.shop, []);

  constructor(
    private readonly dice: Dice,
    readonly currency: 'USD' | 'CHF',
  ) {
    const first = bootstrap(...EVENTS);
    this.apply({ ...first, locality: { ...first.locality, currency, timeZone: TIME_ZONE } });
    for (const { terms } of PACKAGES)
      this.run('package', { op: 'package', action: { kind: 'create', name: terms.id, ...terms } }, { kiosk: 1, clerk: 'mia' });
    this.crowd = new Crowd(dice, EVENTS, {
      evening: this,
      listTickets: () => this.sales.flatMap(({ tickets }) => tickets),
      toCommand: (fields, origin) => this.toCommand(fields, origin),
      submit: (command) => this.apply(batch(command))!,
    });
  }

  /** Lets the kiosk that was cut off report its sales. */
  reportSales(): void {
    this.pendingReport?.();
    this.pendingReport = null;
  }

  step(): void {
    const { dice } = this;
    this.reportSales();
    this.now += dice.int(0, 15) * MINUTE_MS;
    if (dice.chance(0.05)) this.shop = new ShopState(this.shop.snapshot());
    this.crowd.step();
    if (dice.chance(0.15)) this.editPrices('prices edited');
    const kiosk = dice.int(1, 2);
    if (kiosk === 1 && dice.chance(0.15)) {
      this.workOffline();
      return;
    }
    const deed = this.drawDeed(kiosk);
    const actions = [this.sell, this.sell, this.sell, this.refund, this.correctPayment, this.cancel, this.moveCash, this.count];
    (dice.chance(0.04) ? this.rain : dice.pick(actions)).call(this, deed);
  }

  /** Works a few minutes at the counters, one to five days later. The gates stay shut. */
  workLaterDay(): void {
    const { dice } = this;
    this.reportSales();
    this.now += dice.int(24, 120) * HOUR_MS;
    const actions = [this.sell, this.takeBack, this.takeBack, this.refund, this.refundByOperator, this.moveCash, this.count, this.recount];
    actions.push(this.sellByOperator, this.cancelAfterClosing, this.steal, this.steal);
    if (dice.chance(0.15)) this.keepBag(this.drawDeed(dice.int(1, 2)));
    for (let count = 0; count < 5; count += 1) {
      this.now += dice.int(2, 15) * MINUTE_MS;
      dice.pick(actions).call(this, this.drawDeed(dice.int(1, 2)));
    }
    if (dice.chance(0.2)) this.shop = new ShopState(this.shop.snapshot());
    if (dice.chance(0.15)) this.workOffline();
  }

  private drawDeed(kiosk: number): Deed {
    return {
      at: this.now,
      kiosk,
      clerk: this.dice.pick(CLERKS),
      drawer: this.findDrawer(kiosk) ?? this.open(kiosk, this.dice.int(0, 40) * 500),
    };
  }

  /** Sells, and then undoes the sale, or makes a refund that differs from an undo in one way. */
  private takeBack(sold: Deed): void {
    this.sell(sold);
    const way = this.dice.pick(['undo', 'undo', 'late', 'by a colleague', 'elsewhere', 'with a reason']);
    this.happenings.add(`taken back: ${way}`);
    this.now += way === 'late' ? MINUTE_MS + 1 : MINUTE_MS;
    const deed = {
      ...this.drawDeed(way === 'elsewhere' ? 3 - sold.kiosk : sold.kiosk),
      clerk: way === 'by a colleague' ? 'kim' : sold.clerk,
    };
    this.refund(deed, this.sales.at(-1), way === 'undo' ? { undo: true } : way === 'with a reason' ? { reason: 'Wrong tickets' } : {});
  }

  private refundByOperator(deed: Deed): void {
    this.happenings.add('refund by the operator');
    this.refund(byOperator(deed));
  }

  private sellByOperator(deed: Deed): void {
    this.happenings.add('sale by the operator');
    this.sell(byOperator(deed));
  }

  private cancelAfterClosing(deed: Deed): void {
    const sale = this.pickSale(
      (other) => other.drawer.miscount !== null && other.drawer.number > 0 && !other.check && isCancellable(other),
    );
    if (sale === undefined || !this.cancel({ ...deed, clerk: 'operator', drawer: sale.drawer }, sale)) return;
    this.happenings.add('cancellation after closing');
    sale.drawer.miscount! += sale.paid.cash;
  }

  /** The thief sells, takes cash, and enters something after which the drawer balances. Sometimes he hides it behind its opposite. */
  private steal(honest: Deed): void {
    const deed = { ...honest, clerk: THIEF };
    const { drawer } = deed;
    const way = this.dice.pick(Object.values(WAYS_TO_LOWER_CASH).flat());
    if (isReferencedKind(way)) {
      this.pocket(deed, way);
      return;
    }
    this.sell(deed, 'cash');
    const [sale, cash, float] = [this.sales.at(-1)!, drawer.cash, drawer.float];
    const covers: Record<typeof way, () => void> = {
      undo: () => this.refund(deed, sale, { undo: true }),
      refund: () => this.refund(deed, sale, { reason: 'Ill' }),
      cancellation: () => this.cancel(deed, sale),
      edit: () => this.correctPayment(deed, sale, this.drawPayment(0, this.dice.pick(['card', 'check', 'invoice'] as const))),
      float: () => this.moveCash(deed, 'float', Math.max(0, float - 1_000)),
      payOut: () => this.moveCash(deed, 'out', 500),
      drop: () => this.moveCash(deed, 'drop', 500),
    };
    covers[way]();
    const cents = cash - drawer.cash;
    if (cents === 0) return;
    this.happenings.add(`theft: ${way}`);
    this.thefts.push({ ...deed, way, cents, rounding: cents - (sale.refunds[0]?.price ?? cents) });
    if (sale.check !== null) sale.check = 'invented';
    if (way === 'edit' && this.dice.chance(0.5)) this.correctPayment(deed, sale, { payment: { kind: 'cash', given: 1_000_000 } });
    if (way === 'float' && this.dice.chance(0.5)) this.moveCash(deed, 'float', float);
  }

  /** A clerk makes a safe drop. The thief, who is a manager, takes it back and keeps the bag. */
  private keepBag(honest: Deed): void {
    const { drawer } = honest;
    if (drawer.cash < 500) return;
    this.moveCash(honest, 'drop', 500);
    const action = { kind: 'take-back', shift: drawer.number, cents: 500, drop: `r${this.requestCount}` };
    this.run('theft: drop taken back', { op: 'shift', action }, { ...honest, clerk: THIEF });
    drawer.cash += 500;
    drawer.paid.drop -= 500;
    drawer.keptBags = (drawer.keptBags ?? 0) + 500;
  }

  /** The thief keeps a customer's cash, and books a check or an invoice. Sometimes he then gets rid of the check, by an edit. */
  private pocket(deed: Deed, way: ReferencedKind): void {
    this.sell(deed, way);
    const sale = this.sales.at(-1)!;
    const cents = sale.paid[way];
    if (cents === 0) return;
    if (way === 'check') sale.check = 'invented';
    const isEdited = way === 'check' && this.dice.chance(0.3);
    if (isEdited) this.correctPayment(deed, sale, { payment: { kind: 'card' } });
    this.happenings.add(isEdited ? 'theft: check edited to card' : `theft: ${way}`);
    this.thefts.push({ ...deed, way: isEdited ? 'edit' : way, cents, rounding: 0, sale });
  }

  /** Ticks off the checks that are in a drawer. Returns the field of the count. */
  private tickOff(drawer: Drawer) {
    const sales = this.listChecks(drawer);
    const found = sales.filter(({ check }) => check === 'in the drawer');
    const sumChecks = (some: readonly Sale[]) => sum(some, ({ paid }) => paid.check);
    drawer.checks = { found: sumChecks(found), missing: sumChecks(sales) - sumChecks(found) };
    if (found.length < sales.length) this.happenings.add('check missing');
    return sales.length === 0 ? {} : { checks: found.map(({ id }) => id) };
  }

  /** Returns the sales whose checks belong in a drawer. */
  listChecks(drawer: Drawer): Sale[] {
    return this.sales.filter((sale) => sale.drawer === drawer && sale.check !== null && sale.check !== 'handed back');
  }

  private recount(deed: Deed): void {
    const closed = this.drawers.filter(({ miscount }) => miscount !== null).slice(-3);
    if (closed.length === 0) return;
    const drawer = this.dice.pick(closed);
    const { number, cash, counts } = drawer;
    const mislaid = this.listChecks(drawer).find(({ check }) => check === 'mislaid');
    if (mislaid !== undefined) {
      this.happenings.add('check found');
      mislaid.check = 'in the drawer';
    }
    const checks = mislaid === undefined ? {} : this.tickOff(drawer);
    const counted = Math.max(0, cash + this.dice.pick([0, -2_000, 300]));
    this.run(
      counts.length > 1 ? 'second recount' : 'recount',
      { op: 'recount', shift: number, counted, reason: 'Mistyped', ...checks },
      deed,
    );
    counts.push({ at: this.now, cents: counted, missingChecks: drawer.checks.missing });
  }

  /** Renames a price. That of the guests, which is in no package, is also repriced, made a comp or not, removed and added again. */
  private editPrices(happening: string): void {
    const { dice } = this;
    const event = dice.pick(EVENTS).id;
    const [before, renamed] = [this.categories.get(event)!, dice.pick(CATEGORIES).id];
    const categories = before
      .filter(({ id }) => id !== 'guest')
      .map((category) => (category.id === renamed ? { ...category, name: dice.pick(NAMES) } : category));
    if (dice.chance(0.75)) {
      if (before.length === categories.length) this.happenings.add('price added again');
      categories.push({ id: 'guest', name: dice.pick(NAMES), price: dice.pick([0, 0, 300]), comp: dice.chance(0.7) });
    }
    this.run(happening, { op: 'event', action: { kind: 'change', event, categories } }, { kiosk: 2, clerk: 'mia' });
    this.categories.set(event, categories);
  }

  private findCategory({ event, category }: Pick<Ticket, 'event' | 'category'>): CategorySpec {
    return this.categories.get(event)!.find(({ id }) => id === category)!;
  }

  private rain(deed: Deed): void {
    const event = this.dice.pick(EVENTS).id;
    this.crowd.sendHome(event);
    this.run('rain', { op: 'event', action: { kind: 'revalidate', event } }, deed);
  }

  private sell(deed: Deed, kind?: Payment['kind']): void {
    const { order, ordered } = this.drawOrder(this.dice.chance(0.3) ? this.dice.int(1, 2) : 0, kind);
    const action = { kind: 'make', event: ordered[0]!.event, n: this.dice.int(1, 3), for: 'Smith', until: '2027-05-01T00:00:00Z' };
    const held = this.dice.chance(0.2) ? this.run('hold', { op: 'hold', action }, deed) : null;
    const result = this.run('sale', { ...order, ...toShiftField(deed), ...(held?.op === 'hold' && { hold: held.hold }) }, deed);
    if (result.op === 'buy') this.recordSale(deed, order, ordered, result, `r${this.requestCount}`);
    if (order.packages !== undefined && this.dice.chance(0.2)) this.renamePackage(order.packages[0]!.package, deed);
  }

  private renamePackage(id: string, deed: Deed): void {
    const name = `${id} ${this.requestCount}`;
    this.run('package renamed', { op: 'package', action: { kind: 'change', id, name } }, deed);
    this.packageNames.set(id, name);
  }

  private drawOrder(packageLineCount: number, kind?: Payment['kind']) {
    const { dice } = this;
    const ordered: OrderedTicket[] = [];
    const packages = Array.from({ length: packageLineCount }, () => {
      const [{ terms, shares }, event, n] = [dice.pick(PACKAGES), dice.pick(EVENTS).id, dice.int(1, 2)];
      for (let copy = 0; copy < n; copy += 1) {
        const sold = { name: this.packageNames.get(terms.id)! };
        ordered.push(...shares.map((share) => ({ event, ...share, package: sold })));
      }
      return { package: terms.id, n, event };
    });
    const items = Array.from({ length: packages.length === 0 ? dice.int(1, 3) : dice.int(0, 1) }, () => {
      const event = dice.pick(EVENTS).id;
      return { event, category: dice.pick([...this.categories.get(event)!, CATEGORIES[0]!]).id, n: dice.int(1, 3) };
    });
    for (const { event, category, n } of items)
      ordered.push(...Array(n).fill({ event, category, price: this.findCategory({ event, category }).price }));
    const guest = items.some((item) => this.findCategory(item).comp) ? `Guest ${this.requestCount}` : undefined;
    const fields = { ...(packages.length > 0 && { packages }), ...(guest && { guest, approver: 'mia' }) };
    return { order: { op: 'buy', items, secret: SECRET, ...this.drawPayment(sumPrices(ordered), kind), ...fields } as const, ordered };
  }

  private drawPayment(total: number, kind?: Payment['kind']): { payment: Payment } {
    const cash = this.dice.int(1, 4) * 500;
    const split = cash < total ? [{ kind: 'split', cash } as const] : [];
    const payments: Payment[] = [
      { kind: 'cash', given: total + 2_000 },
      { kind: 'card' },
      ...split,
      { kind: 'check', reference: `00${this.requestCount}` },
      { kind: 'invoice', reference: 'Music' },
    ];
    return { payment: kind === undefined ? this.dice.pick(payments) : (payments.find((payment) => payment.kind === kind) ?? payments[0]!) };
  }

  private pay({ payment }: ReturnType<Evening['drawPayment']>, total: number): Money {
    this.happenings.add(payment.kind);
    if (payment.kind === 'cash') return { ...NO_MONEY, cash: this.toCoins(total) };
    if (payment.kind === 'split') return { ...NO_MONEY, cash: payment.cash, card: total - payment.cash };
    return { ...NO_MONEY, [payment.kind]: total };
  }

  private takeCheck({ check }: Money): Sale['check'] {
    return check === 0 ? null : this.dice.chance(0.25) ? 'mislaid' : 'in the drawer';
  }

  private toCoins(cents: number): number {
    return this.currency === 'CHF' ? Math.round(cents / 5) * 5 : cents;
  }

  private recordSale(
    deed: Deed,
    order: ReturnType<Evening['drawOrder']>['order'],
    ordered: readonly OrderedTicket[],
    sold: { readonly sale: string; readonly items: readonly { readonly tickets: readonly number[] }[] },
    requestId: string,
    isReported = true,
  ): void {
    const numbers = sold.items.flatMap((item) => item.tickets);
    const tickets = ordered.map(
      (ticket, index): Ticket => ({
        ...ticket,
        number: numbers[index]!,
        refund: null,
        name: this.findCategory(ticket).name,
        isComp: this.findCategory(ticket).comp === true,
        kind: `price ${this.findCategory(ticket).name}`,
        code: { sale: sold.sale, number: numbers[index]!, secret: SECRET },
        isValid: true,
        isReported,
      }),
    );
    const paid = this.pay(order, sumPrices(tickets));
    deed.drawer.cash += paid.cash;
    this.sales.push({ ...deed, id: sold.sale, requestId, guest: order.guest, tickets, paid, check: this.takeCheck(paid), refunds: [] });
  }

  private refund(
    deed: Deed,
    sale = this.pickSale(({ tickets }) => tickets.some(isValid)),
    fields: { undo?: true; reason?: string; approver?: string } = { reason: 'Ill', approver: 'mia' },
  ): void {
    if (sale === undefined) return;
    const valid = sale.tickets.filter(isValid);
    const tickets = valid.filter((_, index) => index === 0 || this.dice.chance(0.5));
    const price = sumPrices(tickets);
    // The card gets its money back first.
    const card = Math.min(price, sale.paid.card - sum(sale.refunds, (refund) => refund.card));
    const rest = sumPrices(valid) - price;
    const [check, invoice] = [sale.paid.check > 0 ? price : 0, sale.paid.invoice > 0 ? price : 0];
    const cash = card + check + invoice === price ? 0 : sale.paid.cash - sum(sale.refunds, (refund) => refund.cash) - this.toCoins(rest);
    if (cash > deed.drawer.cash) return;
    const named = tickets.map(({ event, number }) => ({ event, number }));
    const happening = sale.drawer === deed.drawer ? 'refund' : 'refund in another shift';
    this.run(happening, { op: 'void', sale: sale.id, tickets: named, manager: true, ...toShiftField(deed), ...fields }, deed);
    if (sale.at < FIRST_DAY + 24 * HOUR_MS && deed.at >= FIRST_DAY + 24 * HOUR_MS) this.happenings.add('refund on another day');
    for (const ticket of tickets) ticket.isValid = false;
    for (const { package: refunded } of tickets)
      if (refunded)
        this.happenings.add(
          sale.tickets.some((other) => other.package === refunded && other.isValid) ? 'package refunded in part' : 'package refunded',
        );
    deed.drawer.cash -= cash;
    const isAtHand = sale.drawer.number === 0 ? fields.undo === true : sale.drawer.miscount === null;
    const isHandedBack = check > 0 && tickets.length === sale.tickets.length && isAtHand;
    if (isHandedBack) sale.check = 'handed back';
    if (check + invoice > 0) this.happenings.add(isHandedBack ? 'check handed back' : check > 0 ? 'check owed' : 'invoice owed');
    const drawer = isHandedBack ? sale.drawer : deed.drawer;
    for (const ticket of tickets) ticket.refund = { ...deed, drawer };
    sale.refunds.push({
      ...deed,
      drawer,
      cash,
      card,
      check,
      invoice,
      price,
      isUndo: fields.undo === true,
      approver: fields.approver ?? null,
    });
  }

  private correctPayment(deed: Deed, sale = this.pickUntouchedSale(deed), chosen?: ReturnType<Evening['drawPayment']>): void {
    if (sale === undefined) return;
    const payment = chosen ?? this.drawPayment(sumPrices(sale.tickets));
    this.run('payment corrected', { op: 'payment', sale: sale.id, ...payment }, deed);
    const paid = this.pay(payment, sumPrices(sale.tickets));
    this.correctCash({ ...deed, soldAt: sale.at }, 'edit', paid.cash - sale.paid.cash, Math.max(0, sale.paid.check - paid.check));
    if (paid.check !== sale.paid.check) sale.check = this.takeCheck(paid);
    sale.paid = paid;
  }

  private correctCash(deed: Deed & { soldAt?: number }, kind: ReductionKind, cents: number, removedCheck = 0): void {
    deed.drawer.cash += cents;
    if (cents < removedCheck) this.corrections.push({ ...deed, kind, cents: removedCheck - cents });
  }

  /** Returns whether it has cancelled a sale. */
  private cancel(deed: Deed, sale = this.pickUntouchedSale(deed)): boolean {
    if (sale === undefined || sale.tickets.some((ticket) => this.crowd.wasScanned(ticket))) return false;
    this.run('cancellation', { op: 'cancel', target: sale.requestId, incarnation: INCARNATION }, deed);
    if (sale.tickets[0]!.package) this.happenings.add('package cancelled');
    this.correctCash({ ...deed, at: sale.at }, 'cancellation', -sale.paid.cash, sale.paid.check);
    for (const ticket of sale.tickets) ticket.isValid = false;
    this.sales = this.sales.filter((other) => other !== sale);
    return true;
  }

  private moveCash(deed: Deed, kind = this.dice.pick(['in', 'out', 'drop', 'float'] as const), cents = this.dice.int(1, 10) * 500): void {
    const { drawer } = deed;
    const change = { in: cents, out: -cents, drop: -cents, float: cents - drawer.float }[kind];
    if (drawer.cash + change < 0) return;
    const fields = kind === 'float' ? { float: cents } : kind === 'drop' ? { cents } : { cents, reason: 'bank' };
    this.run(`shift ${kind}`, { op: 'shift', action: { kind, shift: drawer.number, ...fields } }, deed);
    if (kind === 'float') {
      this.correctCash(deed, 'float', change);
      drawer.float = cents;
    } else {
      drawer.cash += change;
      drawer.paid[kind] += cents;
    }
  }

  /** Counts a drawer and closes its shift. Often the clerk takes over at once, with the counted cash. */
  private count(deed: Deed): void {
    const counted = this.close(deed);
    if (this.dice.chance(0.5)) return;
    this.happenings.add('handover');
    this.open(deed.kiosk, counted);
  }

  private close({ drawer, ...deed }: Deed): number {
    drawer.miscount = Math.max(-drawer.cash, this.dice.pick([0, 0, -100, 500]) - (drawer.keptBags ?? 0)) || 0;
    const counted = drawer.cash + drawer.miscount;
    this.run('count', { op: 'shift', action: { kind: 'close', shift: drawer.number, counted, ...this.tickOff(drawer) } }, deed);
    drawer.counts.push({ at: this.now, cents: counted, missingChecks: drawer.checks.missing });
    return counted;
  }

  private open(kiosk: number, float: number): Drawer {
    const clerk = this.dice.pick(CLERKS);
    const result = this.run('opening', { op: 'shift', action: { kind: 'open', float } }, { kiosk, clerk });
    return this.addDrawer(kiosk, result.op === 'shift' ? result.shift : 0, float, clerk);
  }

  private addDrawer(kiosk: number, number: number, float: number, clerk: string): Drawer {
    const drawer = {
      kiosk,
      number,
      float,
      cash: float,
      checks: { found: 0, missing: 0 },
      miscount: null,
      opened: { at: this.now, clerk },
      counts: [],
      paid: { in: 0, out: 0, drop: 0 },
    };
    this.drawers.push(drawer);
    return drawer;
  }

  /** Cuts kiosk 1 off for a few sales by any clerks. It may open its shift meanwhile, or a manager may close it from kiosk 2. */
  private workOffline(): void {
    const { dice, ledger } = this;
    const origin = { kiosk: 1, clerk: 'ann' };
    const wanted = EVENTS.map(({ id }) => ({ event: id, n: 50 }));
    const lent = this.run('outage', { op: 'lend', incarnation: INCARNATION, after: this.lastReserve, wanted }, origin);
    const reserve = structuredClone(this.shop.reserves.get((lent.op === 'lend' && lent.reserve) || '')!);
    this.lastReserve = reserve.id;
    const drawer = this.findDrawer(1) ?? this.addDrawer(1, 0, 10_000, origin.clerk);
    if (drawer.number === 0) {
      const opening = this.toCommand({ op: 'shift', action: { kind: 'open', float: drawer.float } }, origin) as ShiftCommand;
      ledger.add(unlessRefused(ledger.planCommand(opening, this.now, [])));
    }
    for (let count = dice.int(1, 4); count > 0; count -= 1) {
      this.now += dice.int(0, 15) * MINUTE_MS;
      const [deed, { order, ordered }] = [
        { at: this.now, kiosk: 1, clerk: dice.pick(CLERKS), drawer },
        this.drawOrder(0, dice.pick(['cash', 'card', 'split'] as const)),
      ];
      const command = this.toCommand({ ...order, ...toShiftField(deed) }, deed) as BuyCommand;
      const record = unlessRefused(ledger.planSale(command, reserve, this.now));
      ledger.add(record);
      if (order.guest !== undefined) this.happenings.add('offline comp');
      this.recordSale(deed, order, ordered, record.sale, command.requestId, false);
    }
    if (drawer.number > 0 && dice.chance(0.3)) {
      this.happenings.add('count during an outage');
      this.close({ at: this.now, kiosk: 2, clerk: 'mia', drawer });
    }
    if (dice.chance(0.5)) this.editPrices('prices edited during an outage');
    const unreported = this.sales.flatMap(({ tickets }) => tickets).filter(({ isReported }) => !isReported);
    for (const ticket of unreported) if (dice.chance(0.3)) this.crowd.move(ticket);
    this.pendingReport = () => {
      this.reportOutage(reserve.id, drawer);
      for (const ticket of unreported) ticket.isReported = true;
    };
  }

  private reportOutage(reserve: string, drawer: Drawer): void {
    const { ledger } = this;
    for (const opening of ledger.unreportedCommands()) {
      const result = this.run('offline opening', opening, opening);
      if (result.op === 'shift') drawer.number = result.shift;
    }
    this.run(
      'report',
      { op: 'settle', incarnation: INCARNATION, reserve, sales: ledger.unreportedSales(), last: true },
      { kiosk: 1, clerk: 'ann' },
    );
  }

  private findDrawer(kiosk: number): Drawer | undefined {
    return this.drawers.find((drawer) => drawer.kiosk === kiosk && drawer.miscount === null);
  }

  private pickSale(isWanted: (sale: Sale) => boolean): Sale | undefined {
    const sales = this.sales.filter(isWanted);
    return sales.length === 0 ? undefined : this.dice.pick(sales);
  }

  /** Picks a sale of this shift that has no refunds, and whose cash is still in the drawer. */
  private pickUntouchedSale({ drawer }: Deed): Sale | undefined {
    return this.pickSale((sale) => sale.drawer === drawer && isCancellable(sale));
  }

  private toCommand(fields: object, { kiosk, clerk }: Pick<Deed, 'kiosk' | 'clerk'>) {
    this.requestCount += 1;
    return commandSchema.parse({ requestId: `r${this.requestCount}`, kiosk, clerk, issued: this.shop.applied, at: this.now, ...fields });
  }

  /** Applies a command that must succeed. */
  run(happening: string, fields: object, origin: Pick<Deed, 'kiosk' | 'clerk'>) {
    this.happenings.add(happening);
    const result = this.apply(batch(this.toCommand(fields, origin)))!;
    if (!result.ok) throw new Error(`${happening}: ${result.message}`);
    return result;
  }

  private apply(value: Value) {
    const slot = this.shop.applied + 1;
    const before = this.listExpected();
    const results = this.shop.apply(slot, value);
    const [command] = commandsIn(value);
    if (command !== undefined && [...this.listExpected()].some(([shift, cents]) => cents < (before.get(shift) ?? 0))) {
      const name = command.op === 'shift' ? (`shift ${command.action.kind}` as const) : command.op;
      // A check or an invoice only keeps the expected cash from rising.
      if (WAYS_TO_LOWER_CASH[name].every(isReferencedKind))
        throw new Error(`${name} has lowered the expected cash, in a way that no report shows`);
    }
    this.entries.push({ slot, ballot: ballot(1), value, results, hash: this.shop.hash });
    return results[0];
  }

  /** Returns the expected cash of each open shift, by its number. */
  private listExpected(): Map<number, number> {
    return new Map(this.shop.shifts.openShifts.map((shift) => [shift.shift, toShiftView(shift).expected]));
  }
}

/** The operator has no drawer, although the kiosk has an open shift, and pays from the safe. */
function byOperator(deed: Deed): Deed {
  return { ...deed, clerk: 'operator', drawer: { ...deed.drawer, number: 0, cash: Number.POSITIVE_INFINITY } };
}

function toShiftField({ drawer }: Deed) {
  return drawer.number > 0 ? { shift: drawer.number } : {};
}

function isCancellable({ refunds, paid, drawer }: Sale): boolean {
  return refunds.length === 0 && paid.cash <= drawer.cash;
}

function unlessRefused<Plan extends object>(plan: Plan) {
  if ('message' in plan) throw new Error(String(plan.message));
  return plan as Exclude<Plan, { readonly ok: false }>;
}

function sumPrices(tickets: readonly OrderedTicket[]): number {
  return sum(tickets, ({ price }) => price);
}

export function isValid(ticket: Ticket): boolean {
  return ticket.isValid;
}

export function sum<T>(items: readonly T[], getValue: (item: T) => number): number {
  return items.reduce((total, item) => total + getValue(item), 0);
}
