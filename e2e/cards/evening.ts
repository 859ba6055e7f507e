import { expect, onTestFailed, onTestFinished } from 'vitest';
import type { Random } from '../../main/simulator/random';
import { ACTION_STATES, type ActionView, isAsked } from '../../shared/api/actions';
import { parseLine } from '../../shared/api/commandLine';
import type { Response } from '../../shared/api/responses';
import type { BuyRequest, BuyResponse } from '../../shared/commands/buy';
import type { HoldResult } from '../../shared/commands/hold';
import { computeTakings } from '../../shared/domain/takings';
import { LiveSite } from '../harness/liveSite';
import { Counter } from './counter';

export const ORDERS = ['card', 'split', 'package', 'hold', 'last tickets'] as const;
export const ENDINGS = ['approved', 'cash', 'cancel'] as const;
export const MOMENTS = ['during the sale', 'at the question', 'after the terminal', 'during the answer', 'after the answer'] as const;
export const FAULTS = ['lock', 'next clerk', 'kill', 'outage'] as const;

export interface Customer {
  readonly order: (typeof ORDERS)[number];
  /** What happens after any declined cards. A customer who can't pay cash, because the network is down, leaves instead. */
  readonly ending: (typeof ENDINGS)[number];
  readonly faults: Partial<Record<(typeof MOMENTS)[number], readonly (typeof FAULTS)[number][]>>;
  /** Whether the network comes back before this customer. */
  readonly reconnects: boolean;
}

const PINS = { ann: '730419', bob: '925083' };
const OTHERS = [2, 3];
const PRICE = 1_000;
const SITE = { currency: 'USD', region: 'US' };
/** Longer than any election or restart. */
const WAIT = { timeout: 30_000, interval: 20 };

/** Card sales at kiosk 1, by clerks who go only by what the routes say. The terminal's record is kept here, apart from the kiosk's. */
export class Evening {
  /** The cents that the terminal has approved and the cash that the clerks have taken, by request id. */
  private readonly paid = new Map<string, { readonly sale: string; readonly card: number; readonly cash: number }>();
  /** The ids of the requests that a clerk has cancelled. */
  private readonly cancelled = new Set<string>();
  private readonly story: string[] = [];
  private readonly rivals: Promise<unknown>[] = [];
  private clerk: keyof typeof PINS = 'ann';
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

  async serve({ order, ending, faults, reconnects }: Customer): Promise<void> {
    if (reconnects) await this.reconnect();
    const id = this.newId();
    this.story.push(`${id}: ${order}, ${ending}, ${JSON.stringify(faults)}${this.isCutOff ? ', cut off' : ''}`);
    const suffer = async (moment: keyof typeof faults) => {
      for (const fault of faults[moment] ?? []) await this.suffer(fault);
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
    const sale = await this.waitFor(id, (action) => action?.state !== 'checking' || this.isCutOff);
    this.story.push(`  ${sale?.state ?? response?.ok}`);
    if (sale?.state === 'checking') {
      if (await this.cancel(id)) this.cancelled.add(id);
      return;
    }
    if (sale?.state !== 'asking') {
      expect(response?.ok, `${id} was sold without a question`).not.toBe(true);
      if (sale !== undefined) await this.counter.call('acknowledge', id);
      return;
    }

    const sold = sale.response as BuyResponse;
    const { card, cash } = computeTakings(sold.payment, sold.total, SITE.currency);
    expect(sold.total).toBe(request.expects);
    await suffer('at the question');
    await this.expectQuestion(sold);
    if (ending === 'approved') this.paid.set(id, { sale: sold.sale, card, cash });
    await suffer('after the terminal');
    await this.expectQuestion(sold);
    const answers = {
      approved: () => this.counter.call('acknowledge', id).catch(() => null),
      cash: () => this.send({ op: 'payment', sale: sold.sale, payment: { kind: 'cash' }, id: this.newId() }),
      cancel: () => this.send({ op: 'cancel', target: id, id: this.newId() }),
    };
    const answering = answers[ending]();
    await suffer('during the answer');
    await this.waitFor(id, (action) => action?.state !== 'asking', answering);
    const rest = await this.waitFor(id, (action) => action?.state !== 'checking' && (action?.state !== 'changing' || this.isCutOff));
    this.story.push(`  ${ending}, and then ${rest?.state ?? 'gone'}`);
    // If the question is still there, the clerk approves again, or else gives up.
    if (ending === 'approved') await this.counter.call('acknowledge', id);
    else if (rest !== undefined && isAsked(rest) ? await this.cancel(id) : ending === 'cancel') this.cancelled.add(id);
    else this.paid.set(id, { sale: sold.sale, card: 0, cash: sold.total });
    await suffer('after the answer');
    if (!this.paid.has(id)) return this.expectNoPrint(sold.sale);
    expect(
      await this.waitFor(id, (action) => action === undefined || action.state === 'asking'),
      `${id} is asked about again`,
    ).toBeUndefined();
    expect(await this.send({ op: 'cancel', target: id, id: this.newId() }), `${id} can be cancelled after its payment`).toMatchObject({
      ok: false,
    });
    await this.print(sold.sale);
  }

  /** Brings the network back, closes the shift, and compares the books with the terminal. */
  async close(): Promise<{ readonly paid: number; readonly cancelled: number }> {
    await this.reconnect();
    await Promise.all(this.rivals);
    await expect.poll(async () => (await this.listActions()).filter(({ state }) => ACTION_STATES[state].isOpen), WAIT).toEqual([]);
    const refusals = (await this.listActions()).filter(({ state }) => state === 'not_cancelled');
    expect(refusals, 'a cancellation was refused').toEqual([]);
    await this.manage('shift close 0', 1);
    // A kill may have interrupted a print. The clerk then prints whatever the kiosk lists as unprinted.
    const listUnprinted = async () => {
      for (const { sale } of (await this.counter.call('openSales')).unprinted) await this.print(sale).catch(() => undefined);
      const paidSales = await Promise.all([...this.paid.values()].map(({ sale }) => this.counter.call('sale', sale)));
      return paidSales.filter((sale) => !sale?.items.every(({ confirmed }) => confirmed.every(Boolean))).map((sale) => sale?.requestId);
    };
    await expect.poll(listUnprinted, { ...WAIT, message: 'paid sales lack their tickets' }).toEqual([]);
    const { sales } = await this.listSales();
    const live = sales.filter(({ status }) => status === 'live').map(({ requestId }) => requestId);
    expect(live.sort(), 'the sales that stand are not those that were paid').toEqual([...this.paid.keys()].sort());
    const { shifts } = await this.site.askUntilOk<Extract<Response, { ok: true; op: 'shifts' }>>(1, { op: 'shifts' });
    const { totals, expected, cancelledCardSales } = shifts[0]!;
    const sum = (part: 'card' | 'cash') => [...this.paid.values()].reduce((cents, payment) => cents + payment[part], 0);
    expect({ card: totals.sold.card.cents, cash: expected - 10_000, refunded: totals.back.card.cents }).toEqual({
      card: sum('card'),
      cash: sum('cash'),
      refunded: 0,
    });
    // A sale that was cancelled while it was being checked is counted only if the log had made it.
    const made = [...this.cancelled].flatMap((id) => sales.find(({ requestId }) => requestId === id) ?? []);
    expect(cancelledCardSales).toEqual({
      sales: made.filter(({ payment }) => payment.kind !== 'cash').length,
      cents: made.reduce((cents, { payment, total }) => cents + computeTakings(payment, total, SITE.currency).card, 0),
    });
    return { paid: this.paid.size, cancelled: this.cancelled.size };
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

  /** Checks that the question is there with its amount, and that the sale is neither printed nor left behind. */
  private async expectQuestion({ requestId, sale, total, payment }: BuyResponse): Promise<void> {
    const action = await this.waitFor(requestId, (found) => found?.state !== 'checking');
    expect(action, `the question of ${requestId} is gone`).toMatchObject({ state: 'asking', response: { sale, total, payment } });
    await this.expectNoPrint(sale);
    const close = await this.site.ask(1, { op: 'shift', action: { kind: 'close', counted: 0 } });
    expect(close, 'the shift can be closed').toMatchObject({ said: { code: 'card_open' } });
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

  /** Cancels a sale. Returns false if it has ended just before. */
  private async cancel(id: string): Promise<boolean> {
    const cancelling = this.send({ op: 'cancel', target: id, id: this.newId() });
    const action = await this.waitFor(id, (found) => found?.state === 'cancelling' && this.isCutOff, cancelling);
    if (action?.state !== 'cancelling' || !this.isCutOff) return (await cancelling)?.ok === true;
    if (action.response !== null)
      await expect(this.counter.call('acknowledge', id), `${id} is approved after its cancellation`).rejects.toThrow();
    return true;
  }

  private async suffer(fault: (typeof FAULTS)[number]): Promise<void> {
    if (fault === 'outage') {
      this.isCutOff = true;
      return this.counter.call('setCable', 'out');
    }
    if (fault === 'kill') {
      await this.counter.kill();
      // The cable is in again at the start, so keep the others silent until it is out.
      if (this.isCutOff) this.signalOthers('SIGSTOP');
      await this.counter.start();
    } else await this.counter.call(fault === 'lock' ? 'lock' : 'signOut');
    if (fault === 'next clerk') this.clerk = this.clerk === 'ann' ? 'bob' : 'ann';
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
    await expect
      .poll(() => this.counter.call('view'), WAIT)
      .toMatchObject({ connection: 'selling', reserve: { unreported: [], left: expect.arrayContaining([expect.anything()]) } });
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
