// @vitest-environment happy-dom
import { beforeAll, beforeEach, expect, it, vi } from 'vitest';
import type { MutatingRequest } from '../shared/api/requests';
import type { SaleView } from '../shared/api/service';
import { call } from './api/call';
import { takeSounds } from './testing/browser';
import { control, findAll, textOf, texts } from './testing/find';
import { ANN, BEN, makeEvent } from './testing/fixtures';
import { loadPage, startRealKiosk } from './testing/realKiosk';
import { typeAsScanner } from './testing/scanner';

/** A few stories of the built page against a built kiosk. They share one start, and each leaves Ann signed in, with an empty cart. */

const PIN = '4711';
const until = <T>(check: () => T | Promise<T>) => vi.waitFor(check, { timeout: 30_000, interval: 50 });
const see = (selector: string, expected: unknown[]) => until(() => expect(texts(selector), selector).toEqual(expected));

/** Taps each control as soon as it is there and enabled. A string that begins with a dot is a selector. */
async function tap(...names: (string | RegExp)[]): Promise<void> {
  for (const name of names)
    await until(() => {
      const button = typeof name === 'string' && name.startsWith('.') ? findAll(name)[0] : control(name);
      if (button?.closest('[disabled], [aria-disabled=true]') !== null) throw new Error(`${name} can't be tapped in: ${textOf()}`);
      button.click();
    });
}

async function execute(request: MutatingRequest): Promise<void> {
  const id = `w1-${crypto.randomUUID()}`;
  const response = await call('approve', { request: { ...request, id }, approval: { clerk: ANN.id, pin: PIN } });
  if (!response.ok) throw new Error(response.message);
  await call('acknowledge', id);
}

/** Taps Sell and then `more`. Returns the one sale that this makes, once each of its tickets has been printed. */
async function sell(more = async () => {}): Promise<SaleView> {
  const listSales = async () => (await call('search', { limit: 50 })).sales;
  const earlier = await listSales();
  await tap('.sell-button');
  await more();
  await see('.cart-what', []);
  return until(async () => {
    const sales = await listSales();
    expect(sales).toHaveLength(earlier.length + 1);
    expect(sales[0]!.items.flatMap(({ confirmed }) => confirmed)).not.toContain(false);
    return sales[0]!;
  });
}

const lock = () => tap(/: shift, lock and sign out$/, /^Lock the screen/);
const signIn = (name: string) => tap(new RegExp(`^(. )?${name}$`), ...PIN, /^(Unlock|Sign in)$/);
const [ADULT, CHILD] = [/^Adult \$12/, /^Child \$5/];

beforeAll(startRealKiosk);

beforeAll(async () => {
  await until(async () => expect((await call('view')).connection).toBe('selling'));
  await execute({ op: 'event', action: { kind: 'change', event: 'match', categories: [...makeEvent().categories] } });
  for (const { id, name, permissions } of [ANN, BEN])
    await execute({ op: 'clerk', action: { kind: 'add', target: id, name, pin: PIN, permissions: [...permissions] } });
  await execute({ op: 'shift', action: { kind: 'open', float: 0 } });
  await loadPage();
  await tap('.tab[data-screen=printing]', 'Print after each sale');
});

beforeEach(() => tap('.tab[data-screen=sell]'));

it('sells a mixed order with change, and prints it once, even across a lock', async () => {
  const calls = vi.spyOn(window.kiosk, 'call');
  await tap(ADULT, ADULT, CHILD, '$50.00 received');
  await see('.cart-what', ['2 × Adult', '1 × Child']);
  const { sale } = await sell(() => see('[data-testid=change-due] strong', ['$21.00']));
  await lock();
  await signIn('Ann');
  // Whatever the return has set off is over once the next sale is printed.
  await tap(CHILD);
  const next = await sell();
  expect(next.payment).toMatchObject({ kind: 'cash', given: 500, change: 0 });
  expect(calls.mock.calls.filter(([route]) => route === 'print').map(([, order]) => order)).toMatchObject([{ sale }, { sale: next.sale }]);
  expect(await call('sale', sale)).toMatchObject({
    total: 2_900,
    payment: { kind: 'cash', given: 5_000, change: 2_100 },
    items: [
      { category: 'adult', printed: [1, 1] },
      { category: 'child', printed: [1] },
    ],
  });
});

it('sells by card, and the next customer pays exact cash', async () => {
  await tap(ADULT, CHILD, 'Card');
  const byCard = await sell(async () => {
    await until(() => expect(textOf(control('Approved').closest('dialog')!)).toContain('$17.00'));
    await tap('Approved');
  });
  expect(byCard).toMatchObject({ total: 1_700, payment: { kind: 'card' } });
  await tap(ADULT);
  await see('.payment [aria-pressed=true]', ['Cash', 'Exact']);
  expect((await sell()).payment).toMatchObject({ kind: 'cash', given: 1_200, change: 0 });
});

it('keeps the cart behind a lock, and passes it to the next clerk, who sells it once', async () => {
  await tap(ADULT, CHILD, CHILD);
  for (const name of ['Ann', 'Ben']) {
    await lock();
    await see('.cart-what', []);
    await signIn(name);
    await see('.cart-what', ['1 × Adult', '2 × Child']);
  }
  expect(await sell()).toMatchObject({ clerk: BEN.id, total: 2_200 });
  await lock();
  await signIn('Ann');
  await tap(CHILD);
  await see('.cart-what', ['1 × Child']);
  await tap(/^Remove 1/);
});

it('admits each ticket once at the gate, and then refuses it', async () => {
  await tap(ADULT, ADULT);
  const [first, second] = await call('tickets', (await sell()).sale);
  const calls = vi.spyOn(window.kiosk, 'call');
  await tap('Gate');
  // The screen takes scans once its effects have run, which also load its figures.
  await until(() => expect(calls).toHaveBeenCalledWith('attendance', 'match'));
  takeSounds();
  for (const { code, number } of [first!, second!]) {
    typeAsScanner(code);
    await see('.verdict-good :is(h2, .verdict-ticket)', ['Checked in', `No. ${number} · Adult`]);
  }
  typeAsScanner(first!.code);
  await see('.verdict-bad h2', ['Already used']);
  await see('.gate-inside', ['2 inside']);
  expect(takeSounds()).toEqual(['good', 'good', 'wrongTicket']);
});
