/** The whole page at a counter: what a clerk reads on it, and what it sends. The test plays the main process. */

import { act, fireEvent } from '@testing-library/react/pure';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import type { ActionState } from '../../shared/api/actions';
import { DEFAULT_SETTINGS } from '../../shared/api/defaults';
import type { PrinterView, PrintJob } from '../../shared/api/printing';
import type { Response } from '../../shared/api/responses';
import type { KioskView } from '../../shared/api/service';
import type { ClerkView } from '../../shared/domain/clerks/clerks';
import { appError } from '../../shared/i18n/messages';
import { messages, setLanguage } from '../messages';
import { LASER } from '../printing/testing/fixtures';
import { dispatch } from '../sell/checkout/store';
import { CUP, HOLD, MATCH, makeAction, makeRefusal, makeSellingView, makeSold, OFFLINE } from '../sell/testing/fixtures';
import {
  ANN,
  type Answers,
  BEN,
  control,
  fill,
  findAll,
  isDisabled,
  kiosk,
  makePrintJob,
  makePrintQueue,
  makeSale,
  makeSaleItem,
  makeSession,
  press,
  render,
  takeSounds,
  tap,
  textOf,
  texts,
} from '../testing';
import { App, startStores } from './App';

const [ADULT, CHILD] = [/^Adult/, /^Child/];
let resolvers: ((response: Response) => void)[];

async function open(fields: Partial<KioskView> = {}, answers: Answers = {}) {
  onTestFinished(startStores());
  resolvers = [];
  document.body.innerHTML = '<div id="root"></div>';
  const execute = () => new Promise<Response>((resolve) => resolvers.push(resolve));
  await render(<App />, {
    view: makeSellingView(fields),
    settings: { ...DEFAULT_SETTINGS, printsAtOnce: true },
    execute,
    approve: execute,
    print: ['job-1'],
    ...answers,
  });
}

const sellButton = () => findAll('.sell-button')[0]!;
const read = (selector: string) => texts(selector).join(' | ');
const signIn = (clerk: ClerkView | null) => kiosk.push('view', makeSellingView({}, clerk));
const lastPending = () => kiosk.calls('saveCheckout').findLast(({ pending }) => pending)!.pending!;
const respond = (response: Response = makeSold(lastPending().id, lastPending().order)) => act(async () => resolvers.pop()!(response));

async function list(state: ActionState, order = lastPending().order) {
  const { id } = lastPending();
  kiosk.answer({ acknowledge: { version: 99, actions: [] } });
  await kiosk.push('actions', { actions: [makeAction(id, order, state, state === 'checking' ? null : makeSold(id, lastPending().order))] });
}

describe('the cart', () => {
  it('sells two adults and a child with four taps, once', async () => {
    await open();
    expect([read('.categories .choice'), read('.event-stock')]).toEqual([
      'Adult $12.00 | Child $5.00 | Guest Comp',
      '100 of 100 left | 100 of 100 left',
    ]);
    await tap(ADULT, ADULT, CHILD);
    expect([read('.cart-text'), read('.checkout-total')]).toEqual(['2 × Adult $24.00 | 1 × Child $5.00', 'Total 3 tickets $29.00']);
    expect(read('.choice-count')).toBe('2 | 1');
    await tap(sellButton(), sellButton());
    const items = [
      { event: 'match', category: 'adult', n: 2 },
      { event: 'match', category: 'child', n: 1 },
    ];
    expect(kiosk.calls('execute')).toEqual([{ op: 'buy', id: lastPending().id, items, expects: 2_900, payment: { kind: 'cash' } }]);
    expect(read('.result-selling')).toMatch(/2 × .*Adult.*1 × .*Child.* · \$29.00 · Cash/);
    await respond();
    expect(read('.result-sold')).toMatch(/^Sold Total \$29.00 · Cash Match 2 × Adult No. 1-2 1 × Child No. 3 Sale 4-1 · saved/);
    expect([kiosk.calls('print'), takeSounds(), kiosk.calls('acknowledge')]).toEqual([
      [{ sale: '4.1', printer: null, paper: 'roll80' }],
      ['good'],
      [lastPending().id],
    ]);
  });

  it('is kept for pick-up under a name, prints nothing, and passes the name to no other customer', async () => {
    await open();
    await tap(ADULT, 'Keep for pick-up');
    expect(isDisabled('Keep')).toBe(true);
    await fill('Pick-up name', ' Elm School ');
    await tap('Keep');
    await kiosk.push('view', makeSellingView(OFFLINE));
    expect([sellButton().hasAttribute('disabled'), read('.why')]).toEqual([true, 'A pick-up needs the network']);
    await kiosk.push('view', makeSellingView());
    await tap(sellButton());
    await respond(makeRefusal('closed', { said: { code: 'closed', values: ['Match'] } }));
    expect(read('.cart-pick-up')).toBe('For pick-up: Elm School');
    await tap(sellButton());
    await respond({ ...makeSold(lastPending().id, lastPending().order), pickUp: 'Elm School' });
    expect([read('.result-printed'), kiosk.calls('print')]).toEqual(['For pick-up: Elm School', []]);
    await tap(ADULT, sellButton());
    expect(kiosk.calls('execute').map((request) => 'pickUp' in request && request.pickUp)).toEqual(['Elm School', 'Elm School', false]);
  });

  it('can drop its pick-up', async () => {
    await open();
    await tap(ADULT, 'Keep for pick-up');
    await fill('Pick-up name', 'Kim');
    await tap('Keep', 'For pick-up: Kim', 'No pick-up');
    expect(read('.cart-pick-up')).toBe('Keep for pick-up');
  });

  it('has one row that names and sets the selected line, and needs a line', async () => {
    await open();
    await press('{ArrowRight}');
    expect([read('.categories [aria-pressed=true]'), read('.quantity h2'), read('.quantity :disabled')]).toEqual([
      'Child $5.00',
      'Quantity',
      '1 | 2 | 3 | 4 | 5 | More | − | +',
    ]);
    await tap(CHILD, ADULT, '5', 'One fewer: Adult', /^1 × Child/, 'One more: Child');
    expect([read('.cart-what'), read('[data-chosen=true] .cart-what'), read('.quantity [aria-pressed=true]')]).toEqual([
      '2 × Child | 4 × Adult',
      '2 × Child',
      '2',
    ]);
    expect(read('.quantity h2')).toBe('Quantity: Child');
    await tap('More', '1', '2', '3');
    expect(isDisabled('Apply')).toBe(true);
    await press('{Backspace}{Enter}');
    await tap(/^Remove 4/);
    expect([read('.cart-text'), kiosk.calls('execute')]).toEqual(['12 × Child $60.00', []]);
    await tap('Card', 'Clear', 'Bring the cart back: 12 tickets');
    expect([read('.cart-what'), read('.payment-kinds [aria-pressed=true]')]).toEqual(['12 × Child', 'Card']);
  });

  it('asks about a large typed quantity, and no Enter answers', async () => {
    await open();
    await press('20{Enter}');
    expect(textOf()).toContain('Sell 20 tickets for $240.00? You have typed 20 × Adult.');
    await press('{Enter}{Enter}{Enter}');
    expect(kiosk.calls('execute')).toEqual([]);
    await tap(sellButton(), 'Sell 20 tickets');
    expect(kiosk.calls('execute')).toMatchObject([{ items: [{ n: 20 }] }]);
  });

  it('counts quick taps, but not on a line that has slid under the finger', async () => {
    await open();
    const tapQuickly = (...names: (string | RegExp)[]) => names.map((name, index) => fireEvent.click(control(name), { detail: index + 1 }));
    tapQuickly(CHILD, CHILD, CHILD);
    tapQuickly(ADULT, ADULT);
    tapQuickly('One fewer: Adult', 'One fewer: Adult', /^Remove 3/, /^3 × Child/, 'Clear');
    expect([read('.cart-what'), read('[data-chosen=true]')]).toEqual(['3 × Child', '']);
  });

  it('lets no further touch, tap or Enter through to what replaces a button', async () => {
    vi.spyOn(performance, 'now').mockReturnValue(performance.now() + 1_000);
    await open();
    await tap(ADULT, CHILD, /^Guest/);
    for (const name of [/^Remove .*Guest/, /^Remove .*Child/])
      fireEvent(control(name), new PointerEvent('click', { bubbles: true, detail: 1, pointerType: 'touch' }));
    await tap('Other amount', 'Cancel');
    for (const detail of [2, 3]) fireEvent.click(control(ADULT), { detail });
    control(/^Remove .*Child/).focus();
    await press('{Enter}{Enter}{Enter}');
    expect([read('.cart-what'), kiosk.calls('execute')]).toEqual(['1 × Adult', []]);
    await press('{ArrowLeft}{Enter}');
    expect(kiosk.calls('execute')).toHaveLength(1);
  });

  it('names each line’s event, and warns of another day and of a shortage', async () => {
    await open({
      events: [
        { ...MATCH, remaining: 2 },
        { ...CUP, starts: '2099-01-09T19:00:00Z' },
      ],
    });
    await tap(CHILD, /Match/, ADULT, '3');
    expect(read('.event[aria-pressed=true] .event-body')).toBe('Match Only 2 left');
    expect([read('.cart-line-event'), read('.cart-price')]).toEqual(['Cup Not today: Jan 9, 2099 | Match', '$7.00 | $36.00']);
    expect([read('.cart-note'), read('.why')]).toEqual(['Only 2 left', 'Not enough left: see the cart']);
  });

  it('keeps the quoted price until the clerk accepts the new one', async () => {
    await open();
    await tap(ADULT, ADULT);
    await kiosk.push('view', makeSellingView({ events: [{ ...MATCH, categories: CUP.categories }] }));
    await press('{Enter}');
    expect([read('.cart-price'), read('.checkout-amount'), read('.sell-button:disabled')]).toEqual(['$24.00 $40.00', '$24.00', 'Sell']);
    await tap('Use the new price: $40.00');
    await press('{Enter}');
    expect(kiosk.calls('execute')).toMatchObject([{ expects: 4_000 }]);
  });

  it('says how many are held, and asks before selling more', async () => {
    await open();
    act(() => dispatch({ type: 'take_hold', event: 'match', hold: HOLD.id }));
    await tap(CHILD);
    expect(read('.cart')).toMatch(/^Held for Smith: 4 Match Clear 4 × Adult .* In the cart: 5/);
    await tap(sellButton());
    expect(textOf()).toContain('The hold for Smith has 4 tickets, but the cart has 5');
    await tap('Cancel');
    expect(kiosk.calls('execute')).toEqual([]);
    await tap(sellButton(), 'Sell 5 tickets');
    expect(kiosk.calls('execute')).toMatchObject([{ hold: HOLD.id, expects: 5_300 }]);
  });

  it.each<[string, Partial<KioskView>]>([
    ['has ended', { events: [{ ...MATCH, holds: [] }] }],
    ['needs the network', OFFLINE],
  ])('stays with its payment, after one tap, if its hold %s', async (_name, fields) => {
    await open();
    act(() => dispatch({ type: 'take_hold', event: 'match', hold: HOLD.id }));
    await tap('2', CHILD, '$30.00 received');
    await kiosk.push('view', makeSellingView(fields));
    await tap(sellButton(), 'Keep the cart without the hold');
    // A double tap would hit the payment, which has returned under the finger.
    fireEvent.click(control('Card'), { detail: 2 });
    await tap(sellButton());
    expect(kiosk.calls('execute')).toMatchObject([{ items: [{ n: 2 }, { n: 1 }], payment: { kind: 'cash', given: 3_000 } }]);
    expect(kiosk.calls('execute')[0]).not.toHaveProperty('hold');
  });

  it('sells a package as one line', async () => {
    const tickets = [
      { category: 'adult', n: 2 },
      { category: 'child', n: 1 },
    ];
    await open({ packages: [{ id: 'family', name: 'Family', price: 2_500, tickets }] });
    await tap('Family $25.00 3 tickets', '2');
    expect([read('.cart-line'), read('.checkout-total')]).toEqual(['2 × Family $50.00 2 × Adult + 1 × Child', 'Total 6 tickets $50.00']);
    await tap(sellButton());
    expect(kiosk.calls('execute')).toMatchObject([
      { items: [], packages: [{ package: 'family', event: 'match', n: 2 }], expectsTickets: 6 },
    ]);
  });

  it('shows what each event has left, and whether the kiosk sells', async () => {
    await open({
      events: [
        { ...MATCH, remaining: 60 },
        { ...CUP, remaining: 0 },
      ],
    });
    expect([read('.event-stock'), read('.majority-selling')]).toEqual([
      '60 of 100 left | Sold out',
      expect.stringMatching(/^Selling 3 of 3/),
    ]);
    await kiosk.push('view', makeSellingView(OFFLINE));
    expect([read('.event-stock'), read('.majority-offline strong')]).toEqual([
      '3 left here | Cut off, no reserve',
      'Cut off: 3 tickets left here',
    ]);
    await kiosk.push('view', makeSellingView({ events: [{ ...MATCH, open: false, cancelled: true }] }));
    expect([read('.event-stock'), isDisabled(ADULT)]).toEqual(['Cancelled', true]);
  });

  const NO_SHIFT = { session: makeSession({ shift: null }) };
  it.each<[string, Partial<KioskView>, string]>([
    ['nothing is in the way', {}, 'Ready for the next sale Tap a price for each ticket, then press Sell.'],
    ['the game is sold out', { events: [{ ...MATCH, remaining: 0 }, CUP] }, 'Sold out: Match Switch to Cup'],
    ['the only game is sold out', { events: [{ ...MATCH, remaining: 0 }] }, 'Sold out: Match Show the events'],
    [
      'every quota is used up',
      { events: [{ ...MATCH, categories: MATCH.categories.map((price) => ({ ...price, quota: 1, left: 0 })) }, CUP] },
      'Sold out: Match Switch to Cup',
    ],
    [
      'all games are over',
      { events: [{ ...MATCH, open: false, starts: '2020-01-01T00:00:00Z' }] },
      'There is nothing to sell When you are done, count the drawer and close the shift. Show the shift',
    ],
    ['no shift is open', NO_SHIFT, 'No shift is open Open one to start selling.'],
    ['the kiosk is cut off without a shift', { ...OFFLINE, ...NO_SHIFT }, 'No shift is open Open one to start selling.'],
    [
      'the reserve is for another game',
      { ...OFFLINE, reserve: { ...OFFLINE.reserve, left: [{ event: CUP.id, n: 3 }] } },
      'No reserve here for Match Send its customers to another kiosk. Switch to Cup',
    ],
  ])('says before a sale what is the matter, if %s', async (_, fields, text) => {
    await open(fields);
    expect(read('.result')).toBe(text);
  });

  it('stays on the game just sold while today’s is sold out, and names a game that can’t be sold', async () => {
    const inHours = (hours: number) => new Date(Date.now() + hours * 3_600_000).toISOString();
    const [today, later] = [
      { ...MATCH, starts: inHours(1), remaining: 0 },
      { ...CUP, starts: inHours(170) },
    ];
    await open({ events: [today, later] });
    expect(read('.why')).toBe('');
    await tap('Switch to Cup', ADULT, sellButton());
    await respond();
    expect([read('.event[aria-pressed=true] .event-name'), read('.why')]).toEqual(['Cup', 'Tap a price to start a sale']);
    await kiosk.push('view', makeSellingView({ events: [today, { ...later, remaining: 0 }] }));
    expect(read('.why')).toBe('Sold out: Cup');
  });

  it('follows the language in every part', async () => {
    await open();
    await tap(ADULT);
    act(() => setLanguage('de'));
    expect(findAll('.frame')[0]!.innerHTML).not.toMatch(/ left|No date|Comp<|One more|Quantity|Exact|Selling|Total/);
  });
});

describe('a payment of $24', () => {
  it.each([
    [['$30.00 received'], { kind: 'cash', given: 3_000 }, 'Change $6.00'],
    [['$30.00 received', 'Exact'], { kind: 'cash' }, ''],
    [['Card', 'Cash'], { kind: 'cash' }, ''],
    [['Other amount', '2', '4', 'Apply'], { kind: 'cash', given: 2_400 }, ''],
    [['Other amount', '2', '6', '.', '5', 'Apply'], { kind: 'cash', given: 2_650 }, 'Change $2.50'],
    [['Card'], { kind: 'card' }, ''],
    [['Other amount', '9', 'Rest by card'], { kind: 'split', cash: 900 }, ''],
    [['Card', 'Part in cash', '9', 'Apply'], { kind: 'split', cash: 900 }, ''],
    [['Card', 'Part in cash', '9', 'Apply', 'In cash $9.00', 'Cancel', 'Full amount'], { kind: 'card' }, ''],
  ])('with %j is sent as %j, and the next customer pays exact cash', async (taps, payment, change) => {
    await open();
    await tap(ADULT, ADULT, ...taps);
    expect([read('.why'), read('.payment-kinds [aria-pressed=true]')]).toEqual([change, payment.kind === 'cash' ? 'Cash' : 'Card']);
    await tap(sellButton());
    expect(kiosk.calls('execute')).toEqual([expect.objectContaining({ payment })]);
    await respond();
    expect(read('[data-testid=change-due]')).toBe(change);
    await tap(CHILD);
    expect([read('.payment [aria-pressed=true]'), read('.why')]).toEqual(['Cash | Exact', '']);
  });

  it('is checked on the keypad, and again if the cart grows', async () => {
    await open();
    const readPad = () => [read('.given-total'), read('.given-change'), read('.dialog-actions :disabled')];
    await tap(ADULT, ADULT, 'Card', 'Part in cash', '2');
    expect(readPad()).toEqual(['Total $24.00', '$22.00 by card', '']);
    await tap('4');
    expect(readPad()).toEqual(['Total $24.00', '$0.00 by card', 'Apply']);
    await tap('Cancel', 'Cash', 'Other amount', '2');
    expect(readPad()).toEqual(['Total $24.00', '$22.00 short', 'Apply']);
    await tap('7');
    expect(readPad()).toEqual(['Total $24.00', 'Change $3.00', 'Rest by card']);
    await tap('Apply', CHILD);
    expect([read('.why'), read('.sell-button:disabled')]).toEqual(['Not enough cash received', 'Sell']);
  });

  it('in cash is rounded to coins', async () => {
    await open({
      site: { ...makeSellingView().site, currency: 'CHF' },
      events: [{ ...MATCH, categories: [{ id: 'adult', name: 'Adult', price: 2_402 }] }],
    });
    await tap(ADULT);
    expect([read('.checkout-amount'), read('.why')]).toEqual(['CHF 24.02', 'In cash CHF 24.00']);
    await tap('Other amount', '2', '4', 'Apply');
    expect([read('.why'), read('.sell-button:disabled')]).toEqual(['In cash CHF 24.00', '']);
    await tap(/30.00 received/);
    expect(read('.why')).toBe('Change CHF 6.00');
  });

  async function sellByCard(...taps: string[]) {
    await open();
    await tap(ADULT, ADULT, 'Card', ...taps, sellButton());
    await list('asking');
    await respond();
  }

  it('that is split charges only the rest, and prints once it is approved', async () => {
    await sellByCard('Part in cash', '9', 'Apply');
    await press('{Enter}{Escape}');
    expect(textOf()).toMatch(/^\$15.00 by card .* take \$9.00 in cash/);
    expect([kiosk.calls('print'), takeSounds()]).toEqual([[], []]);
    await tap('Approved');
    expect(kiosk.calls('acknowledge')).toEqual([{ id: lastPending().id, taken: { cash: 900, card: 1_500 } }]);
    expect(read('.result')).toContain('$9.00 in cash, $15.00 by card Match 2 × Adult Tickets 1-2');
    expect(kiosk.calls('print')).toHaveLength(1);
  });

  it('that is split names its cash at every step of Cash instead', async () => {
    await sellByCard('Part in cash', '9', 'Apply');
    for (const button of ['Cash instead', 'Other amount']) {
      await tap(button);
      expect(textOf()).toContain('If you already have the $9.00 in cash, $15.00 is still due');
    }
    await tap('2', '9', 'Apply');
    await list('asking_cash', { ...lastPending().order, payment: { kind: 'cash', given: 2_900 } });
    expect(textOf()).toContain('Change $5.00 If you already have the $9.00, take only $20.00 more');
  });

  it.each([
    ['by its clerk', ANN, {}, '.result'],
    ['by a colleague', BEN, {}, '[data-testid=toast]'],
    ['offline', ANN, OFFLINE, '[data-testid=toast]'],
  ])('that is split names its cash if it is cancelled %s', async (_name, clerk, fields, selector) => {
    await sellByCard('Part in cash', '9', 'Apply');
    await kiosk.push('view', makeSellingView(fields, clerk));
    await list('asking');
    await tap('Cancel the sale', 'Cancel the sale');
    await list('cancelling');
    if (fields !== OFFLINE) {
      await respond();
      await kiosk.push('actions', { actions: [] });
    }
    expect(read(selector)).toContain('If you have taken the $9.00 in cash, or more, give it back.');
  });

  it('that is split names its cash if it is refused', async () => {
    await open();
    await tap(ADULT, ADULT, 'Other amount', '9', 'Rest by card', sellButton());
    await respond(makeRefusal('sold_out'));
    expect(read('.cart')).toContain('the $9.00 in cash and sell nothing, give it back');
  });

  it('by card warns of what happens to its own event, at every step', async () => {
    await sellByCard();
    for (const [change, warning, next] of [
      [{ postponed: true }, /^Match is postponed/, 'Cash instead'],
      [{ starts: '2099-01-09T19:00:00Z' }, /^Match has just been moved: .*Jan 9/, 'Back to the card'],
      [{ postponed: true, cancelled: true }, /called off/, 'Approved'],
    ] as const) {
      await kiosk.push('view', makeSellingView({ events: [MATCH, { ...CUP, ...change }] }));
      expect(read('.dialog-warning')).toBe('');
      await kiosk.push('view', makeSellingView({ events: [{ ...MATCH, ...change }, CUP] }));
      expect(read('.dialog-warning')).toMatch(warning);
      await tap(next);
    }
  });

  it('by card can become cash, with its change', async () => {
    await sellByCard();
    await tap('Cash instead');
    expect(read('h2')).toBe('$24.00 in cash');
    await tap('$40.00 received');
    const payment = { kind: 'cash', given: 4_000 } as const;
    expect(kiosk.calls('execute')[1]).toMatchObject({ op: 'payment', sale: '4.1', payment });
    await list('asking_cash', { ...lastPending().order, payment });
    expect([read('h2'), read('[data-testid=cash-change]')]).toEqual(['$24.00 in cash', '$40.00 received · Change $16.00']);
    await tap('Cash taken');
    expect(read('.result')).toContain('Change $16.00 Total $24.00 · $40.00 received');
  });

  it('by card prints nothing if it is cancelled or refunded', async () => {
    await sellByCard();
    await tap('Cancel the sale', 'Cancel the sale');
    expect(kiosk.calls('execute')[1]).toMatchObject({ op: 'cancel', target: lastPending().id });
    await list('refunded');
    expect(read('h2')).toBe('Don’t charge the card');
    await tap('OK');
    expect([kiosk.calls('print'), read('.result-sold')]).toEqual([[], '']);
  });
});

describe('the result', () => {
  it('of a refused sale is its cart, with the payment and the reason', async () => {
    await open({ events: [{ ...MATCH, remaining: 2 }] });
    await tap(ADULT, '5', 'Card', sellButton());
    await respond(makeRefusal('not_enough'));
    fireEvent.click(sellButton(), { detail: 2 });
    expect([read('[data-refused=true] .cart-line'), takeSounds(), kiosk.calls('print')]).toEqual([
      '5 × Adult $60.00 Only 2 left',
      ['refused'],
      [],
    ]);
    await tap('2', sellButton());
    expect(kiosk.calls('execute')[1]).toMatchObject({ items: [{ n: 2 }], expects: 2_400, payment: { kind: 'card' } });
    await list('checking');
    await respond(makeRefusal('closed', { said: { code: 'closed', values: ['Match'] } }));
    await tap(CHILD, 'Edit order');
    expect(read('.cart')).toMatch(/2 × Adult \$24.00 Keep for pick-up Not sold. Match is closed.* open it$/);
    await tap('Clear', 'Waiting order: 1 ticket');
    expect(read('.cart-what')).toBe('1 × Child');
  });

  it('names the change even if the next cart hides it', async () => {
    await open();
    await tap(ADULT, '$20.00 received', sellButton(), CHILD);
    await respond();
    expect([read('.cart-what'), read('[data-testid=toast]')]).toEqual(['1 × Child', 'Change $8.00']);
  });

  it('of a delayed sale says to wait, and can cancel it', async () => {
    await open();
    await tap(ADULT, sellButton());
    await list('checking');
    expect([read('.result-checking h2'), read('[data-testid=open-sales]')]).toEqual(['Checking', '']);
    await tap('Cancel this sale');
    expect([read('h2'), kiosk.calls('execute').length]).toEqual(['Cancel this sale of $12.00?', 1]);
    await tap('Cancel the sale');
    expect(kiosk.calls('execute')[1]).toMatchObject({ op: 'cancel', target: lastPending().id });
  });

  it('of comps needs a guest and a manager', async () => {
    await open();
    await signIn(BEN);
    await tap(/^Guest/, sellButton());
    expect(read('.field-hint')).toContain('kept for good');
    await fill('Name of the guest', 'Kim');
    await tap('Continue');
    await respond(makeRefusal('not_permitted', { needs: 'clerks' }));
    expect(read('.approval-subject')).toBe('Comps for Kim 1 × Guest');
    await tap('Cancel');
    expect([read('.cart-footer strong'), kiosk.calls('print')]).toEqual(['Not sold.', []]);
  });

  it('follows the printer, and after Undo names what to give back', async () => {
    await open();
    kiosk.answer({ sale: makeSale({ items: [makeSaleItem({ tickets: [1] })] }) });
    await tap(ADULT, '$20.00 received', sellButton());
    await respond();
    for (const [job, text] of [
      [{ sale: '3.1', state: 'done' }, /^Not printed.* Print /],
      [{}, /^Printing/],
      [{ state: 'done' }, /PDF Receipt/],
    ] as const) {
      await kiosk.push('printQueue', makePrintQueue({ jobs: [makePrintJob(job)] }));
      expect(read('.result-actions')).toMatch(text);
    }
    vi.useFakeTimers({ toFake: ['setTimeout'] });
    await tap('Undo sale …');
    vi.useRealTimers();
    // This tap comes too soon after its button, and Enter keeps the sale.
    fireEvent.click(control('Undo the sale'), { detail: 1 });
    expect(textOf()).toContain('Undo sale 4-1? Refund amount (cash) $12.00');
    await press('{Enter}');
    expect(kiosk.calls('execute')).toHaveLength(1);
    await tap('Undo sale …', 'Undo the sale');
    const undo = { op: 'void', id: expect.any(String), sale: '4.1', expects: { cash: 1_200, card: 0 } };
    expect(kiosk.calls('execute')[1]).toEqual({ ...undo, undo: true });
    // The minute has ended while the question was open. No other dialog follows.
    await respond(makeRefusal('too_late', { op: 'void' }));
    expect(kiosk.calls('execute')[2]).toEqual({ ...undo, restoresHold: true, reason: 'Undone after the first minute' });
    await respond({
      ok: true,
      op: 'void',
      requestId: 'undo',
      sale: '4.1',
      slot: 5,
      items: [],
      tickets: [1],
      used: [],
      total: 1_200,
      refund: { cash: 1_200, card: 0, rounding: 0 },
    });
    expect(read('.result-undone [data-testid=refund-due]')).toMatch(/cash \$12.00$/);
    for (const clerk of [null, ANN]) await signIn(clerk);
    expect(read('[data-testid=refund-due]')).toBe('');
  });

  it.each<[string, Answers]>([
    ['printing at once is off', { settings: DEFAULT_SETTINGS }],
    ['printing fails', { print: () => Promise.reject(new Error('no')) }],
  ])('opens the print dialog if %s, for its own clerk only', async (_name, answers) => {
    await open({}, answers);
    await tap(ADULT, sellButton());
    await respond();
    await expect.poll(() => read('h2'), { interval: 5 }).toBe('Print tickets');
    await signIn(BEN);
    expect(read('.result h2')).toBe('Ready for the next sale');
    await signIn(ANN);
    expect(read('h2')).toBe('Print tickets');
  });

  it.each<[string, Answers, number]>([
    ['nobody has printed it', {}, 1],
    ['it is in the queue', { printQueue: makePrintQueue({ jobs: [makePrintJob()] }) }, 0],
    ['it was printed elsewhere', { sale: makeSale({ items: [makeSaleItem({ printed: [1, 1] })] }) }, 0],
    ['it was refunded', { sale: makeSale({ status: 'void' }) }, 0],
  ])('waits behind a lock, after which %s', async (_name, answers, printCount) => {
    await open({}, { sale: makeSale(), ...answers });
    await tap(ADULT, sellButton());
    await signIn(null);
    await respond();
    expect([kiosk.calls('print'), takeSounds(), read('.sell')]).toEqual([[], [], '']);
    for (const clerk of [ANN, null, ANN]) await signIn(clerk);
    expect([kiosk.calls('print').length, kiosk.calls('execute').length]).toEqual([printCount, 1]);
  });
});

describe('Receipt', () => {
  const pushQueue = (...receipts: Partial<PrintJob>[]) => {
    const jobs = receipts.map((fields, copy) => makePrintJob({ id: `${copy}`, kind: 'receipt', tickets: [], copy, ...fields }));
    return kiosk.push('printQueue', makePrintQueue({ jobs: [makePrintJob({ state: 'done' }), ...jobs] }));
  };
  const listReceipts = () => kiosk.calls('print').filter(({ receipt }) => receipt);

  async function sellAndPrint(...receipts: Partial<PrintJob>[]) {
    await open();
    await tap(ADULT, sellButton());
    await respond();
    await pushQueue(...receipts);
  }

  it('prints one with one tap, and says what became of it', async () => {
    await sellAndPrint();
    let queue = (_ids: string[]) => {};
    kiosk.answer({ print: () => new Promise((resolve) => (queue = resolve)) });
    await tap('Receipt', 'Receipt');
    await pushQueue({});
    await act(async () => queue(['0']));
    expect([read('[data-testid=toast]'), isDisabled('Receipt')]).toEqual(['', true]);
    await pushQueue({ state: 'done' });
    expect([read('[data-testid=toast]'), isDisabled('Receipt')]).toEqual(['Receipt · Saved as PDF', false]);
    expect(listReceipts()).toEqual([{ sale: '4.1', receipt: true, printer: null, paper: 'roll80' }]);
  });

  it.each([
    [appError('change_waits', '4.1'), 'new payment'],
    [appError('no_permission'), 'For a copy, ask a manager'],
  ])('says why it is refused: %s', async (error, text) => {
    await sellAndPrint();
    kiosk.answer({ print: () => Promise.reject(error) });
    await tap('Receipt');
    expect([read('[data-testid=toast]'), isDisabled('Receipt')]).toEqual([expect.stringContaining(text), false]);
  });

  it('shows a copy that is stuck, and does not call it printed once it is cancelled', async () => {
    await sellAndPrint({ state: 'done' }, { reason: 'no_majority' });
    await tap('Receipt', messages.print.cancelJob);
    expect([listReceipts(), kiosk.calls('printDecision')]).toEqual([[], [{ id: '1', decision: 'drop' }]]);
    await pushQueue({ state: 'done' });
    expect([read('[data-testid=toast]'), isDisabled('Receipt')]).toEqual(['', false]);
  });
});

describe('No sale', () => {
  const receipt = {
    name: 'receipt:1',
    label: 'Till',
    address: '127.0.0.1',
    paper: 'roll80',
    hasDrawer: true,
    proof: 'none',
    reportsStatus: true,
  } as const;

  async function openMenu(printer: Partial<PrinterView>, fields: Partial<KioskView> = {}) {
    const printQueue = makePrintQueue({ printers: [{ ...LASER, receipt, ...printer }] });
    await open(makeSellingView(fields, BEN), { printQueue, openDrawer: undefined });
    await tap(/^Ben.*sign out/);
  }

  it.each([
    ['ready', /^Opening the drawer/],
    ['unreachable', /need the key/],
  ] as const)('opens the drawer of a printer that is %s, also offline', async (state, text) => {
    await openMenu({ state }, OFFLINE);
    await tap(/^No sale/);
    expect([kiosk.calls('openDrawer').length, read('[data-testid=toast]')]).toEqual([1, expect.stringMatching(text)]);
  });

  it.each([
    ['a drawer', { receipt: { ...receipt, hasDrawer: false } }, {}],
    ['a shift', {}, { session: makeSession({ clerk: BEN, shift: null }) }],
  ])('is not offered without %s', async (_name, printer, fields) => {
    await openMenu(printer, fields);
    expect(textOf()).not.toContain('No sale');
  });
});

describe('the demo’s Buy', () => {
  const session = { ...makeSellingView().session, demo: true };
  const BUY = /^Buy/;

  it('sells one ticket from any screen, once for a double click, and else the cart', async () => {
    await open({ session });
    await tap(/^Watch/, BUY);
    await respond();
    await act(async () => fireEvent.click(control(BUY), { detail: 2 }));
    await tap(CHILD, CHILD, BUY);
    expect(kiosk.calls('execute')).toMatchObject([{ items: [{ category: 'adult', n: 1 }] }, { items: [{ category: 'child', n: 2 }] }]);
    await tap(BUY);
    expect(read('[data-testid=toast]')).toContain(messages.sell.disabled.selling);
    expect(kiosk.calls('saveCheckout').at(-1)!.cart).toEqual([]);
  });

  it('says that there is no majority, and leaves the cart empty for a game with a reserve', async () => {
    const reserve = { ...OFFLINE.reserve, left: [{ event: CUP.id, n: 3 }] };
    await open({ session, ...OFFLINE, reserve, memberCount: 3, reachableMemberCount: 1 });
    await tap(/^Watch/, BUY);
    for (const id of ['toast', 'offline']) expect(read(`[data-testid=${id}]`)).toMatch(/^No majority/);
    expect(kiosk.calls('noteSaleAttempt')).toHaveLength(1);
    await tap(findAll('.event')[1]!, BUY);
    expect(kiosk.calls('execute')).toMatchObject([{ items: [{ event: CUP.id, n: 1 }] }]);
  });
});
