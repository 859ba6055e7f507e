/** Generates evenings at a counter, and compares the checkout with what its clerks have entered. fast-check prints the seed of a failure. */

import assert from 'node:assert/strict';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import type { Order } from '../../../shared/api/checkout';
import type { ClerkView } from '../../../shared/domain/clerks/clerks';
import { byDepth } from '../../../shared/testing/depth';
import { slowIt } from '../../../shared/testing/slow';
import { ANN, BEN } from '../../testing/fixtures';
import { findLastSaleId, toPendingSale } from '../saleState';
import { EXACT_CASH, type Tender } from '../tender';
import { Counter } from '../testing/counter';
import { CUP, HOLD, MATCH, makeRefusal } from '../testing/fixtures';
import { step } from './reducer';
import { findSelected, showsCart } from './state';

const CLERKS = { ann: ANN, ben: BEN, steward: { ...BEN, id: 'sam', permissions: ['admit'] }, nobody: null } satisfies Record<
  string,
  ClerkView | null
>;
const TENDERS: readonly Tender[] = [{ kind: 'card', cash: 0 }, { kind: 'card', cash: 300 }, { kind: 'cash', given: 10_000 }, EXACT_CASH];
const PRICES = new Map([MATCH, CUP].flatMap(({ id, categories }) => categories.map((price) => [`${id}/${price.id}`, price.price])));

const pick = <T>(list: readonly T[], n: number) => list[n % list.length]!;
const newCustomer = () => ({
  counts: new Map<string, number>(),
  typedPrices: new Set<string>(),
  tender: EXACT_CASH,
  hold: null as string | null,
});
type Customer = ReturnType<typeof newCustomer>;

/** What a clerk expects of the cart, written without the reducer's help. Each step takes a number, which picks one of its variants. */
function playEvening(steps: readonly (readonly [string, number])[], reducer: typeof step): void {
  const counter = new Counter({}, reducer);
  let [customer, typed] = [newCustomer(), ''];
  /** The customer of each request. */
  const orders = new Map<string, Customer>();
  /** The request that has just been sent, until it has to wait. */
  let promptId: string | null = null;
  const waiting: Customer[] = [];
  const confirmedIds = new Set<string>();
  const hasBegun = () => customer.counts.size > 0 || customer.hold !== null;
  const listLines = () => [...customer.counts].map(([price, n]) => `${n} ${price}`);
  const setCount = (price: string, n: number) => {
    if (n > 999) return;
    if (n < 10) customer.typedPrices.delete(price);
    if (n > 0) customer.counts.set(price, n);
    else customer.counts.delete(price);
    if (!hasBegun()) customer = newCustomer();
    typed = '';
  };
  const tapLine = (type: 'add_one' | 'remove_one' | 'remove_line', price: string | undefined, change: (n: number) => number) => {
    if (price === undefined) return;
    const [event = '', category = ''] = price.split('/');
    counter.dispatch({ type, price: { event, category } });
    setCount(price, change(customer.counts.get(price) ?? 0));
    typed = '';
  };
  const expectOrder = ({ items, expects, payment, hold }: Order) => {
    const total = [...customer.counts].reduce((sum, [price, n]) => sum + n * PRICES.get(price)!, 0);
    const payments = [{ kind: 'card' }, { kind: 'split', cash: 300 }, { kind: 'cash', given: 10_000 }, { kind: 'cash' }];
    assert.deepEqual(
      [items.map(({ n, event, category }) => `${n} ${event}/${category}`), expects, payment, hold ?? null],
      [listLines(), total, total === 0 ? { kind: 'free' } : payments[TENDERS.indexOf(customer.tender)], customer.hold],
      'what is sold is not what was shown',
    );
  };

  const inputs: Record<string, (n: number) => void> = {
    price(n) {
      const { event } = findSelected(counter.state);
      const price = `${event!.id}/${pick(event!.categories, n).id}`;
      tapLine('add_one', price, (count) => count + 1);
      assert.equal(counter.selected, price);
    },
    minus: () => customer.counts.has(counter.selected) && tapLine('remove_one', counter.selected, (count) => count - 1),
    remove: (n) => tapLine('remove_line', pick([...customer.counts.keys()], n), () => 0),
    quantity(n) {
      if (customer.counts.has(counter.selected)) setCount(counter.selected, 1 + (n % 6));
      counter.dispatch({ type: 'set_quantity', n: 1 + (n % 6) });
    },
    digit(n) {
      const next = typed + (n % 3);
      if (Number(next) >= 10) customer.typedPrices.add(counter.selected);
      setCount(counter.selected, Number(next));
      if (Number(next) <= 999) typed = next;
      counter.press(String(n % 3));
    },
    arrow(n) {
      const before = counter.selected;
      counter.press(pick(['ArrowDown', 'ArrowRight', 'ArrowUp', 'ArrowLeft'], n));
      if (counter.selected !== before) typed = '';
    },
    scan(n) {
      const before = counter.selected;
      counter.dispatch({ type: 'burst' });
      counter.press(
        ...pick(
          [
            ['0', '7'],
            ['9', '1', '2', '3'],
            ['Q', '1'],
            ['4', 'ArrowDown'],
          ],
          n,
        ),
      );
      counter.dispatch({ type: 'scan' });
      assert.equal(counter.selected, before, 'a scan has changed the selection');
      typed = '';
    },
    tender(n) {
      counter.dispatch({ type: 'set_tender', tender: pick(TENDERS, n) });
      if (customer.counts.size > 0) [customer.tender, typed] = [pick(TENDERS, n), ''];
    },
    hold() {
      counter.dispatch({ type: 'take_hold', event: MATCH.id, hold: HOLD.id });
      if (customer.hold !== null && customer.counts.size > 0) return;
      if (customer.counts.size > 0) waiting.push(customer);
      const earlier = waiting.findIndex(({ hold }) => hold === HOLD.id);
      typed = '';
      customer = earlier === -1 ? { ...newCustomer(), hold: HOLD.id } : waiting.splice(earlier, 1)[0]!;
      if (earlier === -1) setCount('match/adult', HOLD.n);
    },
    clear(n) {
      counter.press('Escape');
      typed = '';
      if (n % 2 === 0 && customer.counts.size > 0) counter.dispatch({ type: 'bring_back' });
      else customer = newCustomer();
    },
    fetch() {
      counter.dispatch({ type: 'fetch_waiting' });
      if (waiting.length > 0 && !hasBegun()) [customer, typed] = [waiting.shift()!, ''];
    },
    editOrder() {
      const { sale } = counter.state;
      if (sale.kind !== 'refused') return;
      counter.dispatch({ type: 'edit_order' });
      if (customer.counts.size > 0) waiting.push(customer);
      [customer, typed] = [orders.get(sale.pending.id)!, ''];
    },
    undo() {
      const [{ sale }, effectCount] = [counter.state, counter.effects.length];
      if (sale.kind !== 'sold' || hasBegun()) return;
      counter.dispatch({ type: 'ask_undo' });
      counter.press('Enter');
      assert.deepEqual([counter.state.question?.kind, counter.effects.length], ['undo', effectCount], 'Undo does not ask');
    },
    sell(n) {
      const [count, wasShown, question] = [counter.requests.length, showsCart(counter.state), counter.state.question?.kind];
      const asked = counter.state.question;
      const isEnter = n % 5 === 0 || !(question === 'guest' || question === 'typed' || question === 'over_hold');
      // Every tap may be a double tap.
      for (let tap = 0; tap <= n % 2; tap += 1)
        if (isEnter) counter.press('Enter');
        else counter.dispatch(question === 'guest' ? { type: 'name_guest', guest: 'Kim' } : { type: 'confirm', kind: question as 'typed' });
      if (!isEnter && asked?.kind === 'typed') confirmedIds.add(asked.pending.id);
      if (counter.requests.length === count) return;
      const { id, order } = counter.requests[count]!;
      assert.equal(confirmedIds.has(id), customer.typedPrices.size > 0, 'a typed quantity is not confirmed');
      orders.set(id, { ...customer, typedPrices: new Set(), ...(order.expects === 0 && { tender: EXACT_CASH }) });
      expectOrder(order);
      const matchCount = order.items.reduce((sum, line) => sum + (line.event === MATCH.id ? line.n : 0), 0);
      assert(wasShown && (question || !order.hold || matchCount <= HOLD.n), 'a sale was not shown, or not confirmed');
      assert.equal(order.guest, customer.counts.has('match/guest') ? 'Kim' : undefined);
      assert.match(counter.selected, /adult$/, 'the price passes to the next customer');
      [customer, typed, saleCount, promptId] = [newCustomer(), '', saleCount + 1, id];
    },
    dismiss: () => counter.dispatch({ type: 'dismiss' }),
    approve: () => counter.approveCard(),
    messages: (n) => counter.readMessages(n % 2 === 0),
  };
  const events: Record<string, (n: number) => void> = {
    respond(n) {
      const request = counter.requests.filter(({ response }) => response === null).at(-(n % 2));
      const reason = pick([undefined, undefined, 'sold_out', 'price_changed', 'cancelled'] as const, n);
      const { sale } = counter.state;
      counter.respond(reason && makeRefusal(reason), -(n % 2));
      if (!reason || reason === 'cancelled' || !request || toPendingSale(sale)?.id !== request.id) return;
      if (request.id === promptId && sale.kind === 'selling' && !hasBegun()) [customer, typed] = [orders.get(request.id)!, ''];
      else assert.equal(counter.state.sale.kind, 'refused', 'an order that has waited is not offered');
    },
    view: (n) => counter.show({ applied: n }),
    clerk(n) {
      const clerk = pick([ANN, BEN, ...Object.values(CLERKS)], n);
      if (clerk !== counter.clerk) [typed, promptId] = ['', null];
      counter.signIn(clerk);
    },
    reload() {
      // While nobody sells, the clerk who has left last comes first.
      const { absent, clerk } = counter.state;
      for (const { sale } of clerk === null ? absent.toReversed() : [counter.state, ...absent])
        if (sale.kind === 'refused') waiting.push(orders.get(sale.pending.id)!);
      counter.reload();
      [typed, promptId] = ['', null];
    },
  };

  let saleCount = 0;
  for (const [name, n] of steps) {
    const wasOffered = counter.state.sale.kind === 'refused' && !['dismiss', 'editOrder', 'clerk', 'reload'].includes(name);
    if (name in events) events[name]!(n);
    else if (counter.state.clerk !== null) inputs[name]!(n);
    assert.equal(counter.requests.length, saleCount, 'something is sold without a tap on Sell');
    if (counter.state.clerk === null) continue;
    const { draft, sale, question } = counter.state;
    assert.equal(counter.state.waiting.length, waiting.length, 'a waiting order is lost');
    assert(!wasOffered || (sale.kind === 'refused' && !showsCart(counter.state)), 'an offered order is lost');
    assert(question?.kind !== 'undo' || question.sale === findLastSaleId(sale), 'Undo asks about another sale');
    assert.deepEqual([counter.lines, draft.tender, draft.hold], [listLines(), customer.tender, customer.hold], 'the cart is wrong');
    const request = counter.requests.find(({ id }) => 'pending' in sale && id === sale.pending.id);
    assert(request === undefined || request.clerk === counter.state.clerk, 'a colleague’s sale is shown');
  }

  for (const _ of counter.requests) counter.respond();
  for (const clerk of [ANN, BEN]) counter.signIn(clerk);
  for (const _ of counter.requests) counter.approveCard();
  counter.readMessages(true);
  for (const { response, printCount } of counter.requests) assert.equal(printCount, Number(response!.ok), 'a sale does not print once');
}

const WEIGHTS = { price: 6, sell: 8, clerk: 5, respond: 5, tender: 2, digit: 4, arrow: 2, messages: 2 };
const RARE = ['minus', 'remove', 'quantity', 'scan', 'hold', 'clear', 'fetch', 'editOrder', 'undo', 'dismiss', 'approve', 'view', 'reload'];
const names = [...Object.entries(WEIGHTS).flatMap(([name, weight]) => Array<string>(weight).fill(name)), ...RARE];
const evenings = fc.array(fc.noBias(fc.tuple(fc.constantFrom(...names), fc.nat(59))), { maxLength: 120, size: 'max' });

it('what is shown is sold once and prints once, and nothing passes to the next customer', async () => {
  await fc.assert(
    fc.property(evenings, (steps) => playEvening(steps, step)),
    { numRuns: byDepth({ quick: 200, all: 500, nightly: 15_000 }) },
  );
});

const BROKEN: [name: string, error: string, reducer: typeof step][] = [
  [
    'Enter confirms',
    'is not confirmed',
    (state, event) => step(state, event.type === 'sell' && state.question ? { type: 'confirm', kind: 'typed' } : event),
  ],
  [
    'a number goes on after a scan',
    'the cart is wrong',
    (state, event) => (event.type === 'scan' ? [{ ...step(state, event)[0], isTyping: true }] : step(state, event)),
  ],
  [
    'a price hides a refusal',
    'an offered order is lost',
    (state, event) => step(event.type === 'add_one' ? step(state, { type: 'dismiss' })[0] : state, event),
  ],
  [
    'the next customer inherits the tender',
    'the cart is wrong',
    (before, event) => {
      const [state, ...effects] = step(before, event);
      return [event.type === 'sell' ? { ...state, draft: { ...state.draft, tender: before.draft.tender } } : state, ...effects];
    },
  ],
  [
    'Sell ignores the tender',
    'what is sold is not what was shown',
    (state, event) => {
      const wrong = step({ ...state, draft: { ...state.draft, tender: EXACT_CASH } }, event);
      return event.type === 'sell' && wrong.length > 1 ? wrong : step(state, event);
    },
  ],
  [
    'a scan is typed into the cart',
    'the cart is wrong|a scan has changed',
    (state, event) => (event.type === 'scan' ? [state] : step(state, event)),
  ],
  [
    'a reload gives a sale a new id',
    'sold without a tap',
    (state, event) =>
      step(
        state,
        event.type === 'restore' && event.saved.pending
          ? { ...event, saved: { ...event.saved, pending: { ...event.saved.pending, id: '999.1' } } }
          : event,
      ),
  ],
  [
    'saving comes last',
    'sent before it is saved',
    (before, event) => {
      const [state, ...effects] = step(before, event);
      return [state, ...effects.toReversed()];
    },
  ],
  [
    'a sale that has waited is printed unchecked',
    'does not print once',
    (before, event) => {
      const [state, ...effects] = step(before, event);
      return [state, ...effects.map((effect) => ({ ...effect, isLate: false }))];
    },
  ],
  [
    'a sale passes to the next clerk',
    'a colleague’s sale is shown',
    (before, event) => {
      const [state, ...effects] = step(before, event);
      return [before.clerk && state.clerk && before.clerk !== state.clerk ? { ...state, sale: before.sale } : state, ...effects];
    },
  ],
];

for (const [name, error, reducer] of BROKEN)
  slowIt(`the rule is broken if ${name}`, async () => {
    const run = fc.assert(
      fc.property(evenings, (steps) => playEvening(steps, reducer)),
      { seed: 1, numRuns: 1_000, endOnFailure: true },
    );
    expect(await run.catch(({ cause }: Error) => String(cause))).toMatch(new RegExp(error));
  });
