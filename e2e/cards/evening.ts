import { expect, onTestFailed, onTestFinished } from 'vitest';
import type { Random } from '../../main/simulator/random';
import { ACTION_STATES, type ActionView, type Amounts, findCashTaken, isAsked } from '../../shared/api/actions';
import { parseLine } from '../../shared/api/commandLine';
import type { Response } from '../../shared/api/responses';
import type { HoldResult } from '../../shared/commands/events/hold.format';
import type { BuyRequest, BuyResponse } from '../../shared/commands/sales/buy.format';
import { computeTakings } from '../../shared/domain/money/takings';
import { LiveSite } from '../harness/liveSite';
import { Counter } from './counter';

export const SETTINGS = ['with a reserve', 'without a reserve', 'without a vote'] as const;
export const ORDERS = ['card', 'split', 'package', 'hold', 'last tickets'] as const;
export const ENDINGS = ['approved', 'cash', 'cancel'] as const;
export const MOMENTS = ['during the sale', 'at the question', 'after the money', 'during the answer', 'after the answer'] as const;
export const FAULTS = ['sign-in', 'kill', 'outage', 'refund elsewhere'] as const;

export interface Customer {
  /** An evening goes through the settings in their order. */
  readonly setting: (typeof SETTINGS)[number];
  readonly order: (typeof ORDERS)[number];
  /** What happens after any declined cards. A customer whose cash can't be taken leaves instead. */
  readonly ending: (typeof ENDINGS)[number];
  readonly faults: Partial<Record<(typeof MOMENTS)[number], readonly (typeof FAULTS)[number][]>>;
  /** Whether the network comes back before this customer. Without a reserve, it always does. */
  readonly reconnects: boolean;
}

/** What has really happened to a customer, whatever the kiosk thinks. Amounts are in cents. */
interface Visit {
  sale?: BuyResponse;
  /** What the terminal and the drawer have got. */
  paid: Amounts;
  /** By how much the screen has said that the Z report will exceed them. */
  excess: Amounts;
  /** Whether the clerk has seen the money being paid. A kill or a sign-in makes them forget. */
  isRemembered: boolean;
  /** A refund elsewhere is late if the counter could not know of it before the answer. The customer then gets the money there. */
  refund?: 'early' | 'late';
  isCancelled?: boolean;
}

const NOTHING: Amounts = { cash: 0, card: 0 };
const PINS = { ann: '730419', bob: '925083' };
const OTHERS = [2, 3];
const PRICE = 1_000;
const SITE = { currency: 'USD', timeZone: 'UTC', region: 'US' };
/** Longer than any election or restart. */
const WAIT = { timeout: 30_000, interval: 20 };

/** Card sales at kiosk 1, by clerks who do exactly what the screen says. The terminal's record is kept here, apart from the kiosk's. */
export class Evening {
  /** By request id. */
  private readonly visits = new Map<string, Visit>();
  private readonly story: string[] = [];
  private readonly rivals: Promise<unknown>[] = [];
  private clerk: keyof typeof PINS = 'ann';
  private setting: Customer['setting'] = SETTINGS[0];
  private isCutOff = false;
  private idCount = 0;

  private constructor(
    private readonly site: LiveSite,
    private readonly counter: Counter,
    private readonly random: Random,
  ) {}

  /** @param programs the folder with the counter's worker.js, if it is not the build's */
  static async open(random: Random, programs?: string): Promise<Evening> {
    const site = await LiveSite.create({ kiosks: 3, events: [`match=2000:${PRICE}`] });
    const counter = new Counter(site, 1, programs);
    const evening = new Evening(site, counter, random);
    onTestFinished(() => counter.kill());
    onTestFailed(() => console.error(evening.story.join('\n')));
    await Promise.all([site.startAll(OTHERS), counter.start()]);
    for (const [id, pin] of Object.entries(PINS))
      await evening.manage(`clerk add ${id} --pin ${pin} --may ${id === 'ann' ? 'sell,reprint,kiosks,clerks' : 'sell,reprint,kiosks'}`);
    await evening.manage('event change match --keep 40');
    await evening.manage('package create pair --price 15 --tickets adult=2');
    await evening.waitUntilOnline();
    await evening.signIn();
    await evening.manage('shift open 100 --clerk ann', 1);
    return evening;
  }

  async serve({ setting, order, ending, faults: plannedFaults, reconnects }: Customer): Promise<void> {
    if (reconnects || setting !== SETTINGS[0]) await this.reconnect();
    await this.enter(setting);
    const id = this.newId();
    const visit: Visit = { paid: NOTHING, excess: NOTHING, isRemembered: false };
    this.visits.set(id, visit);
    this.story.push(`${id}: ${setting}, ${order}, ${ending}, ${JSON.stringify(plannedFaults)}${this.isCutOff ? ', cut off' : ''}`);
    const faults = { ...plannedFaults };
    /** Each moment comes once. Resolves with whether anything has happened. */
    const suffer = async (moment: keyof typeof faults) => {
      const list = faults[moment] ?? [];
      delete faults[moment];
      for (const fault of list) await this.suffer(fault, visit, moment);
      return list.length > 0;
    };
    const request = await this.prepareOrder(order, id);
    // Paused kiosks still receive the sale, and may commit it later. That is the attempt that a sale from the reserve abandons.
    const isAbandoned = !this.isCutOff && faults['during the sale']?.includes('outage') === true;
    if (isAbandoned) this.signalOthers('SIGSTOP');
    const selling = this.send(request);
    if (isAbandoned) await this.waitFor(id, (action) => action !== undefined, selling);
    await suffer('during the sale');
    if (isAbandoned) this.signalOthers('SIGCONT');
    const response = await Promise.race([selling, this.waitFor(id, (action) => action !== undefined, selling).then(() => null)]);
    const first = await this.waitFor(id, (action) => action?.state !== 'checking' || this.isCutOff);
    this.story.push(`  ${first?.state ?? response?.ok}`);
    if (first?.state === 'checking') return void (await this.cancel(id));
    if (first?.state !== 'asking') {
      expect(response?.ok, `${id} was sold without a question`).not.toBe(true);
      if (first !== undefined) await this.counter.call('acknowledge', id);
      return;
    }
    visit.sale = first.response as BuyResponse;
    expect(first.card!.owed.cash + first.card!.owed.card).toBe(request.expects);
    await this.answer(id, ending, suffer);
    await suffer('after the answer');
    if (visit.isCancelled) return this.expectNoPrint(visit.sale.sale);
    const action = await this.waitFor(id, (found) => found?.state !== 'checking');
    expect(action, `${id} is asked about again`).toBeUndefined();
    const cancellation = await this.send({ op: 'cancel', target: id, id: this.newId() });
    expect(cancellation, `${id} can be cancelled after its payment`).toMatchObject({ ok: false });
    await this.handOver(visit.sale.sale);
  }

  /** Kiosk 2 prints a sale from a hold while its question is open, and a clerk who may not refund cancels it. */
  async cancelPrintedSale(): Promise<void> {
    const id = this.newId();
    const request = await this.prepareOrder('hold', id);
    const { sale, items, tickets } = (await this.send(request)) as BuyResponse;
    await this.site.askUntilOk(2, { op: 'print', sale, tickets: [{ event: items[0]!.event, number: tickets[0]! }], id: this.newId() });
    expect(await this.send({ op: 'cancel', target: id, id: this.newId() })).toMatchObject({ ok: true, restored: { hold: request.hold } });
    expect(await this.counter.call('sale', sale)).toMatchObject({ status: 'void', reversals: [{ unpaid: true, clerk: this.clerk }] });
    await this.waitFor(id, (action) => action === undefined);
  }

  /** Reads the question, and does what it says, until it is gone. */
  private async answer(id: string, ending: Customer['ending'], suffer: (moment: (typeof MOMENTS)[number]) => Promise<boolean>) {
    const visit = this.visits.get(id)!;
    const { sale } = visit.sale!;
    for (let mayBeGone = false; ;) {
      const action = await this.waitFor(id, (found) => found?.state !== 'checking');
      this.story.push(`  ${action?.state ?? 'gone'} ${JSON.stringify(action?.card)}`);
      if (action === undefined || !isAsked(action)) return void expect(mayBeGone, `the question of ${id} is gone`).toBe(true);
      visit.isCancelled = false;
      if (!mayBeGone) await this.expectUnfinished(sale);
      const { owed, mayBePaid, isChanged, excess } = action.card!;
      const isPaid = !isChanged && (visit.isRemembered || mayBePaid) && visit.paid !== NOTHING;
      const wantsCash = ending === 'cash' && action.state === 'asking' && !isPaid;
      // With cash there are two questions and two answers, and a fault may hit either.
      const isNow = () => !wantsCash || this.random.chance(0.5);
      if (isNow() && (await suffer('at the question'))) continue;
      if (isChanged) visit.paid = NOTHING;
      if (wantsCash && action.answers!.includes('payment')) {
        const pay = (given: number) => this.send({ op: 'payment', sale, payment: { kind: 'cash', given }, id: this.newId() });
        expect(await pay(1), 'too little cash is accepted').toMatchObject({ reason: 'not_paid' });
        const paying = pay(5_000);
        if (isNow()) await suffer('during the answer');
        await this.waitFor(id, (found) => found?.state !== 'asking', paying);
      } else if (action.state !== 'refunded' && (ending === 'cancel' || wantsCash)) {
        if (await suffer('after the money')) continue;
        const cancelling = this.send({ op: 'cancel', target: id, id: this.newId() });
        await suffer('during the answer');
        await this.waitFor(id, (found) => found === undefined || !isAsked(found), cancelling);
        visit.isCancelled = mayBeGone = true;
      } else {
        if (!isPaid) visit.paid = { cash: visit.paid.cash + owed.cash, card: visit.paid.card + owed.card };
        visit.isRemembered = true;
        if (await suffer('after the money')) continue;
        visit.excess = excess;
        const answering = this.counter.call('acknowledge', { id, taken: owed }).catch(() => null);
        await suffer('during the answer');
        await answering;
        mayBeGone = true;
      }
    }
  }

  /** Prints a paid sale. The customer of a kiosk that is cut off does not wait for the network. */
  private async handOver(sale: string): Promise<void> {
    if (await this.isPrinted(sale)) return;
    await this.print(sale);
    if (!this.isCutOff) return;
    await expect.poll(() => this.isPrinted(sale), { ...WAIT, message: `paid sale ${sale} is not printed while cut off` }).toBe(true);
    if (findCashTaken(await this.listActions(), sale)?.state !== 'changing') return;
    await expect(this.counter.call('print', { sale, receipt: true, printer: null, paper: 'sheet' })).rejects.toThrow('new payment');
    expect(await this.site.ask(1, { op: 'void', sale })).toMatchObject({ said: { code: 'change_waits' } });
    await this.expectOpenShift();
  }

  /** Brings the network back, closes the shift, and compares the books with the terminal. Resolves with the number of paid sales. */
  async close(): Promise<number> {
    await this.reconnect();
    await Promise.all(this.rivals);
    await this.readMessages();
    await this.manage('shift close 0', 1);
    const visits = [...this.visits];
    // A kill may have interrupted a print. The clerk then prints whatever the kiosk lists as unprinted.
    const listUnprinted = async () => {
      for (const { sale } of (await this.counter.call('openSales')).unprinted) await this.print(sale).catch(() => undefined);
      const ids = await Promise.all(
        visits.map(async ([id, { sale }]) => (sale === undefined || (await this.isPrinted(sale.sale)) ? [] : id)),
      );
      return ids.flat();
    };
    await expect.poll(listUnprinted, { ...WAIT, message: 'paid sales lack their tickets' }).toEqual([]);

    const { sales } = await this.listSales();
    for (const [id, { paid, excess, refund }] of visits) {
      const made = sales.filter(({ requestId, status }) => requestId === id && status !== 'cancelled');
      const reversals = made.flatMap((sale) => sale.reversals);
      const refundedElsewhere = sumOf(reversals, ({ kiosk, total }) => (kiosk === 1 ? 0 : total));
      const paidBack = refund === 'late' ? refundedElsewhere - excess.cash - excess.card : 0;
      const validTickets = sumOf(made, ({ total }) => total) - sumOf(reversals, ({ total }) => total);
      expect(paid.cash + paid.card - paidBack, `${id} has not paid for just the tickets that they hold`).toBe(validTickets);
    }
    const { shifts } = await this.site.askUntilOk<Extract<Response, { ok: true; op: 'shifts' }>>(1, { op: 'shifts' });
    const { totals, expected, cancelledCardSales } = shifts[0]!;
    const sum = (part: keyof Amounts) => sumOf(visits, ([, { paid, excess }]) => paid[part] + excess[part]);
    const books = { card: totals.sold.card.cents - totals.back.card.cents, cash: expected - 10_000 };
    expect(books, 'the Z report differs from the terminal and the drawer').toEqual({ card: sum('card'), cash: sum('cash') });
    // A sale that was cancelled while it was being checked is counted only if the log had made it.
    const cancelled = visits
      .flatMap(([id, { isCancelled }]) => (isCancelled && sales.find(({ requestId }) => requestId === id)) || [])
      .filter(({ status, payment }) => status === 'cancelled' && payment.kind !== 'cash');
    expect(cancelledCardSales).toEqual({
      sales: cancelled.length,
      cents: sumOf(cancelled, ({ payment, total }) => computeTakings(payment, total, SITE.currency).card),
    });
    return visits.filter(([, { paid }]) => paid.cash + paid.card > 0).length;
  }

  /** Does what the messages about refused answers say. Only a refund elsewhere may have caused one. */
  private async readMessages(): Promise<void> {
    await expect.poll(async () => (await this.listActions()).filter(({ state }) => ACTION_STATES[state].isOpen), WAIT).toEqual([]);
    for (const { command, state, card } of await this.listActions()) {
      if (state !== 'not_cancelled' && state !== 'not_changed') continue;
      this.story.push(`${command.requestId}: ${state} ${JSON.stringify(card)}`);
      const visit =
        this.visits.get(command.requestId) ??
        [...this.visits.values()].find(({ sale }) => sale?.sale === (command as { sale: string }).sale)!;
      expect(visit.refund, `a ${state === 'not_changed' ? 'change' : 'cancellation'} was refused`).toBeDefined();
      const { sale } = visit.sale!;
      visit.excess = state === 'not_changed' ? { cash: -card!.excess.card, card: card!.excess.card } : card!.excess;
      if (state === 'not_cancelled' && (await this.counter.call('sale', sale))!.status === 'live')
        await this.manage(`void ${sale} --clerk ann`, 1);
      await this.counter.call('acknowledge', command.requestId);
    }
  }

  private async enter(setting: Customer['setting']): Promise<void> {
    if (setting === this.setting) return;
    this.setting = setting;
    if (setting === 'without a reserve') await this.manage('event change match --keep 0');
    else expect(await this.site.changeMembership(2, 'remove', 1)).toMatchObject({ ok: true });
    await this.waitUntilOnline();
  }

  private async prepareOrder(order: Customer['order'], id: string): Promise<BuyRequest & { id: string }> {
    const n = this.random.int(1, 3);
    const plain = { op: 'buy', id, items: [{ event: 'match', n }], payment: { kind: 'card' }, expects: n * PRICE } satisfies BuyRequest;
    if (order === 'split') return { ...plain, payment: { kind: 'split', cash: 500 } };
    if (order === 'card' || this.isCutOff) return plain;
    if (order === 'package') return { ...plain, items: [], packages: [{ package: 'pair', event: 'match', n }], expects: n * 1_500 };
    if (order === 'hold') {
      const until = new Date(Date.now() + 3_600_000).toISOString();
      return { ...plain, hold: ((await this.manage(`hold ${n} match --until ${until} --for Smith`, 1)) as HoldResult).hold };
    }
    await this.manage(`event create ${id} --capacity ${n} --price adult=10`, 1);
    const items = [{ event: id, n }];
    const rival = this.site.ask(2, { op: 'buy', items });
    if (this.random.chance(0.3)) await rival;
    this.rivals.push(rival);
    return { ...plain, items };
  }

  /** Checks that an unpaid sale is neither printed nor left behind. */
  private async expectUnfinished(sale: string): Promise<void> {
    await this.expectNoPrint(sale);
    await this.expectOpenShift();
  }

  private async expectOpenShift(): Promise<void> {
    const close = await this.site.ask(1, { op: 'shift', action: { kind: 'close', counted: 0 } });
    expect(close, 'the shift can be closed').toMatchObject({ said: { code: 'card_open' } });
  }

  /** Reports whether every valid ticket of a sale has come out. */
  private async isPrinted(sale: string): Promise<boolean> {
    const { status, items } = (await this.counter.call('sale', sale))!;
    return (
      status !== 'live' || items.every(({ states, confirmed }) => states.every((state, index) => state === 'void' || confirmed[index]))
    );
  }

  private async expectNoPrint(sale: string): Promise<void> {
    const { event, tickets } = (await this.counter.call('sale', sale))!.items[0]!;
    const claim = await this.site.ask(1, { op: 'print', sale, tickets: [{ event, number: tickets[0]! }] });
    expect(claim, `unpaid sale ${sale} can be printed`).toMatchObject({ ok: false });
    expect((await this.counter.call('openSales')).unprinted.map((ref) => ref.sale)).not.toContain(sale);
  }

  private print(sale: string) {
    return this.counter.call('print', { sale, printer: null, paper: 'sheet' });
  }

  /** Cancels a sale that is being checked. */
  private async cancel(id: string): Promise<void> {
    const cancelling = this.send({ op: 'cancel', target: id, id: this.newId() });
    const action = await this.waitFor(id, (found) => found?.state === 'cancelling', cancelling);
    this.visits.get(id)!.isCancelled = action?.state === 'cancelling' || (await cancelling)?.ok === true;
  }

  /** Kiosk 2 refunds one ticket or all, if it knows the sale. */
  private async refundElsewhere(visit: Visit, isLate: boolean): Promise<void> {
    if (visit.sale === undefined) return;
    const { sale, tickets } = visit.sale;
    const part = this.random.chance(0.6) ? { tickets: [{ number: tickets[0]! }] } : {};
    if (!(await this.site.ask(2, { op: 'void', sale, ...part })).ok) return;
    visit.refund = isLate ? 'late' : 'early';
    if (!this.isCutOff) await expect.poll(async () => (await this.counter.call('sale', sale))!.reversals, WAIT).not.toEqual([]);
  }

  private async suffer(fault: (typeof FAULTS)[number], visit: Visit, moment: (typeof MOMENTS)[number]): Promise<void> {
    if (fault === 'refund elsewhere')
      return visit.refund ? undefined : this.refundElsewhere(visit, this.isCutOff || moment.endsWith('answer'));
    if (fault === 'outage') {
      this.isCutOff = true;
      return this.counter.call('setCable', 'out');
    }
    visit.isRemembered = false;
    const isNextClerk = this.random.chance(0.5);
    if (fault === 'kill') {
      await this.counter.kill();
      // The cable is in again at the start, so keep the others silent until it is out.
      if (this.isCutOff) this.signalOthers('SIGSTOP');
      await this.counter.start();
    } else await this.counter.call(isNextClerk ? 'signOut' : 'lock');
    if (isNextClerk) this.clerk = this.clerk === 'ann' ? 'bob' : 'ann';
    await this.signIn();
    if (fault !== 'kill') return;
    if (!this.isCutOff) return this.waitUntilOnline();
    await this.counter.call('setCable', 'out');
    this.signalOthers('SIGCONT');
  }

  private async reconnect(): Promise<void> {
    this.isCutOff = false;
    await this.counter.call('setCable', 'in');
    await this.waitUntilOnline();
  }

  private async waitUntilOnline(): Promise<void> {
    const describe = async () => {
      const { connection, reserve, role } = await this.counter.call('view');
      const setting = SETTINGS[role === 'learner' ? 2 : reserve?.left.length ? 0 : 1];
      return { connection, unreported: reserve?.unreported ?? [], setting };
    };
    await expect.poll(describe, WAIT).toEqual({ connection: 'selling', unreported: [], setting: this.setting });
  }

  private async signIn(): Promise<void> {
    await expect.poll(async () => (await this.counter.call('view')).session.clerks, WAIT).toHaveLength(2);
    expect(await this.counter.call('signIn', { clerk: this.clerk, pin: PINS[this.clerk] })).toEqual({ ok: true });
  }

  /** Sends a clerk's request. Resolves with null if the kiosk is killed first. */
  private send(request: Parameters<typeof this.counter.call<'execute'>>[1]): Promise<Response | null> {
    return this.counter.call('execute', request).catch(() => null);
  }

  /** Returns a request's action as soon as `isReached` accepts it, or once `otherwise` has resolved. */
  private async waitFor(id: string, isReached: (action: ActionView | undefined) => boolean, otherwise?: Promise<unknown>) {
    let isOver = false;
    void otherwise?.then(() => (isOver = true));
    let action: ActionView | undefined;
    const look = async () => {
      action = isOver ? action : await this.findAction(id);
      return isOver || isReached(action);
    };
    await expect.poll(look, { ...WAIT, message: `${id} is stuck` }).toBe(true);
    return action;
  }

  private async findAction(id: string): Promise<ActionView | undefined> {
    return (await this.listActions()).find(({ command }) => command.requestId === id);
  }

  private async listActions(): Promise<readonly ActionView[]> {
    return (await this.counter.call('actions')).actions;
  }

  private listSales() {
    return this.counter.call('search', { kiosk: 1, limit: 100 });
  }

  /** Runs a line of the client. */
  private manage(line: string, kiosk = 2): Promise<unknown> {
    const parsed = parseLine(line, SITE);
    if (!parsed?.ok) throw new Error(`${line}: ${parsed?.message}`);
    return this.site.askUntilOk(kiosk, { ...parsed.request, id: this.newId() } as typeof parsed.request);
  }

  private signalOthers(signal: NodeJS.Signals): void {
    for (const kiosk of OTHERS) this.site.signal(kiosk, signal);
  }

  private newId(): string {
    this.idCount += 1;
    return `r${this.idCount}`;
  }
}

function sumOf<Item>(items: readonly Item[], toCents: (item: Item) => number): number {
  return items.reduce((cents, item) => cents + toCents(item), 0);
}
