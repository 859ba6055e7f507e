import { expect, it } from 'vitest';
import { toDeposit } from '../../../shared/api/deposit';
import { DAY_MS, HOUR_MS, MINUTE_MS } from '../../../shared/constants';
import { DEPTH } from '../../../shared/testing/depth';
import { ShopState } from '../../core/tickets';
import { applyOne, bootstrapSite, buy, event, type PartialCommand } from '../../core/tickets/fixtures';
import { Random } from '../../simulator/random';
import { Reports, type ReportsDeps } from '../reports';

const SEEDS = Array.from({ length: DEPTH === 'nightly' ? 200 : 8 }, (_, seed) => seed);
const DAY_COUNT = 7;
const PRICE = 1_200;

interface Sale {
  readonly id: string;
  readonly drawer: Drawer;
  kind: 'cash' | 'card' | 'check' | 'invoice';
  readonly ticketCount: number;
  /** The numbers of the tickets that are not refunded. */
  readonly tickets: number[];
}

/** What one can touch: the cash and the paper checks in a drawer, and its bags in the safe. Amounts are in cents. */
interface Drawer {
  readonly shift: number;
  readonly float: number;
  readonly openedAt: number;
  cash: number;
  readonly checks: Set<Sale>;
  readonly lostChecks: Set<Sale>;
  inSafe: number;
  /** What was taken without an entry, the lost checks included. */
  stolen: number;
  closedAt: number | null;
}

/** Works a week at two kiosks in UTC, and moves the money by hand. It takes only ids and numbers from the log's results. */
class Week {
  shop = bootstrapSite(event('match', 50_000));
  readonly drawers: Drawer[] = [];
  readonly happenings = new Set<string>();
  private readonly open = new Map<number, Drawer>();
  private readonly sales: Sale[] = [];
  private now = HOUR_MS;
  private kiosk = 1;

  constructor(private readonly random: Random) {
    while (this.now < DAY_COUNT * DAY_MS) {
      this.kiosk = random.int(1, 2);
      const drawer = this.open.get(this.kiosk) ?? this.openShift();
      const { sell, refund, edit, move, steal, close } = this;
      random.pick([sell, sell, sell, sell, sell, refund, refund, edit, move, move, steal, close]).call(this, drawer);
      this.now += random.int(0, 80) * MINUTE_MS;
    }
    this.shop = new ShopState(this.shop.snapshot());
  }

  private run(command: object) {
    const result = applyOne(this.shop, { ...command, kiosk: this.kiosk, at: this.now } as PartialCommand);
    if (!result.ok) throw new Error(result.message);
    return result;
  }

  private openShift(): Drawer {
    const float = this.random.int(0, 3) * 5_000;
    this.run({ op: 'shift', action: { kind: 'open', float } });
    const empty = { checks: new Set<Sale>(), lostChecks: new Set<Sale>(), inSafe: 0, stolen: 0, closedAt: null };
    const drawer = { shift: this.shop.shifts.lastShiftNumber, openedAt: this.now, float, cash: float, ...empty };
    this.drawers.push(drawer);
    this.open.set(this.kiosk, drawer);
    return drawer;
  }

  /** Every check has the same number, as those of different banks may. */
  private toPayment(kind: Sale['kind']) {
    return kind === 'check' || kind === 'invoice' ? { kind, reference: '1042' } : { kind };
  }

  private take(sale: Sale, sign: 1 | -1): void {
    if (sale.kind === 'cash') sale.drawer.cash += sign * sale.ticketCount * PRICE;
    if (sale.kind === 'check') sale.drawer.checks[sign > 0 ? 'add' : 'delete'](sale);
  }

  private sell(drawer: Drawer): void {
    const [kind, ticketCount] = [this.random.pick(['cash', 'cash', 'card', 'check', 'check', 'invoice'] as const), this.random.int(1, 4)];
    const order = buy(`r${this.shop.applied + 1}`, `${ticketCount} match`, { clerk: 'ann' });
    const result = this.run({ ...order, shift: drawer.shift, payment: this.toPayment(kind) });
    if (result.op !== 'buy') return;
    this.sales.push({ id: result.sale, drawer, kind, ticketCount, tickets: [...result.items[0]!.tickets] });
    this.take(this.sales.at(-1)!, 1);
  }

  /** Picks a recent sale. One whose check is lost is left alone, because nobody could hand that back. */
  private pickSale(isWanted: (sale: Sale) => boolean): Sale | undefined {
    const sales = this.sales.slice(-12).filter((sale) => !sale.drawer.lostChecks.has(sale) && isWanted(sale));
    return sales.length === 0 ? undefined : this.random.pick(sales);
  }

  private canPay(drawer: Drawer, cents: number): boolean {
    return cents <= drawer.cash;
  }

  private refund(drawer: Drawer): void {
    const sale = this.pickSale(
      ({ kind, tickets }) => tickets.length > 0 && (kind !== 'cash' || this.canPay(drawer, tickets.length * PRICE)),
    );
    if (sale === undefined) return;
    const numbers = sale.tickets.splice(0, this.random.pick([1, sale.tickets.length]));
    const tickets = numbers.map((number) => ({ event: 'match', number }));
    this.run({ op: 'void', sale: sale.id, tickets, shift: drawer.shift, manager: true, reason: 'Ill' });
    if (sale.kind === 'cash') drawer.cash -= numbers.length * PRICE;
    if (sale.kind !== 'check') return;
    const isHandedBack = numbers.length === sale.ticketCount && sale.drawer.closedAt === null;
    if (isHandedBack) sale.drawer.checks.delete(sale);
    this.happenings.add(isHandedBack ? 'check handed back' : sale.drawer.closedAt === null ? 'part owed' : 'owed after closing');
  }

  private edit(drawer: Drawer): void {
    const isUntouched = ({ tickets, ticketCount }: Sale) => tickets.length === ticketCount && this.canPay(drawer, ticketCount * PRICE);
    const sale = this.pickSale((other) => other.drawer === drawer && isUntouched(other));
    if (sale === undefined) return;
    this.take(sale, -1);
    sale.kind = this.random.pick(['cash', 'check', 'invoice'] as const);
    this.take(sale, 1);
    this.run({ op: 'payment', sale: sale.id, payment: this.toPayment(sale.kind) });
    this.happenings.add(`edit to ${sale.kind}`);
  }

  private move(drawer: Drawer): void {
    const [kind, cents] = [this.random.pick(['in', 'out', 'drop', 'drop'] as const), this.random.int(1, 8) * 500];
    if (kind !== 'in' && !this.canPay(drawer, cents)) return;
    this.run({ op: 'shift', action: { kind, shift: drawer.shift, cents, ...(kind !== 'drop' && { reason: 'Ice' }) } });
    drawer.cash += kind === 'in' ? cents : -cents;
    if (kind === 'drop') drawer.inSafe += cents;
    this.happenings.add(kind);
  }

  private steal(drawer: Drawer): void {
    const [check] = drawer.checks;
    if (check !== undefined && this.random.chance(0.5)) {
      drawer.checks.delete(check);
      drawer.lostChecks.add(check);
      drawer.stolen += check.ticketCount * PRICE;
      this.happenings.add('check lost');
    } else if (this.canPay(drawer, 100)) {
      drawer.cash -= 100;
      drawer.stolen += 100;
    }
  }

  /** Sometimes the clerk overlooks a bill and the checks, and a manager recounts. */
  private close(drawer: Drawer): void {
    const [{ shift, cash }, checks] = [drawer, [...drawer.checks].map(({ id }) => id)];
    const isMiscounted = this.random.chance(0.2);
    const count = isMiscounted ? { counted: Math.max(0, cash - 500), checks: [] } : { counted: cash, checks };
    this.run({ op: 'shift', action: { kind: 'close', shift, ...count } });
    if (isMiscounted) this.run({ op: 'recount', shift, counted: cash, checks, reason: 'Miscounted' });
    if (isMiscounted && checks.length > 0) this.happenings.add('checks found by a recount');
    if (drawer.inSafe > 0 && toDay(drawer.openedAt) < toDay(this.now)) this.happenings.add('drop in a shift across midnight');
    if (cash < drawer.float) this.happenings.add('less than the starting cash');
    drawer.closedAt = this.now;
    this.open.delete(this.kiosk);
  }
}

function toDay(at: number): number {
  return Math.floor(at / DAY_MS);
}

function sum<T>(items: Iterable<T>, getCents: (item: T) => number): number {
  return [...items].reduce((total, item) => total + getCents(item), 0);
}

/** Packs the bank bag as a manager does: each drawer keeps its starting cash, and gives the rest, its checks, and its bags in the safe. */
function packBag(drawers: readonly Drawer[]) {
  const cash = sum(drawers, (drawer) => drawer.cash - drawer.float);
  const drops = sum(drawers, ({ inSafe }) => inSafe);
  const checks = sum(drawers, (drawer) => sum(drawer.checks, ({ ticketCount }) => ticketCount * PRICE));
  return { cash, drops, checks, total: cash + drops + checks };
}

it.each(SEEDS)('the deposit of each day and of the week equals the bag, and the statement leads to it: seed %i', async (seed) => {
  const { shop, drawers } = new Week(new Random(seed));
  const reports = new Reports({
    shop: () => shop,
    now: () => DAY_COUNT * DAY_MS,
    venueSettings: () => ({ currency: 'USD', timeZone: 'UTC', region: 'US' }),
    kioskName: String,
    history: { range: async () => [] },
  } as unknown as ReportsDeps);
  const days = Array.from({ length: DAY_COUNT }, (_, day) => ({ from: day * DAY_MS, to: (day + 1) * DAY_MS }));
  for (const { from, to } of [...days, { from: 0, to: DAY_COUNT * DAY_MS }]) {
    const closed = drawers.filter(({ closedAt }) => closedAt !== null && closedAt >= from && closedAt < to);
    const report = (await reports.report({ from, to })).drawers!;
    const { sums, shifts, checks, missingChecks } = toDeposit(report);
    const bag = packBag(closed);
    expect(sums).toEqual(bag);
    expect(shifts.toSorted((a, b) => a.shift - b.shift)).toMatchObject(closed.map((one) => ({ shift: one.shift, ...packBag([one]) })));
    const listPaper = (pile: 'checks' | 'lostChecks') =>
      closed.flatMap((drawer) => [...drawer[pile]].map(({ id, ticketCount }) => `${id} ${ticketCount * PRICE}`)).sort();
    const listed = [checks, missingChecks].map((some) => some.map(({ sale, cents }) => `${sale} ${cents}`).sort());
    expect(listed).toEqual([listPaper('checks'), listPaper('lostChecks')]);
    const { cash, counted, deposit, ...steps } = report.statement.lines;
    expect([sum(Object.values(steps), Number), deposit, counted]).toEqual([bag.total, bag.total, bag.cash]);
    expect(steps).toMatchObject({ unexplained: 0, over: 0, short: 0 - sum(closed, ({ stolen }) => stolen) });
  }
});

it('the generated weeks have all that can part the bag from the revenue', () => {
  const happenings = new Set(SEEDS.slice(0, 4).flatMap((seed) => [...new Week(new Random(seed)).happenings]));
  expect([...happenings].sort()).toEqual([
    'check handed back',
    'check lost',
    'checks found by a recount',
    'drop',
    'drop in a shift across midnight',
    'edit to cash',
    'edit to check',
    'edit to invoice',
    'in',
    'less than the starting cash',
    'out',
    'owed after closing',
    'part owed',
  ]);
});
