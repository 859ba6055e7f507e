/** The rules that the generated evenings of sequences.test.ts leave out. */

import { describe, expect, it } from 'vitest';
import { HOUR_MS } from '../../../shared/constants';
import { ANN, BEN, makeSale, makeSaleItem } from '../../testing/fixtures';
import { findDisabledReason } from '../sellCheck';
import { Counter } from '../testing/counter';
import { CUP, HOLD, MATCH, makeAction, makeRefusal, OFFLINE } from '../testing/fixtures';
import { findAskedCard, listEvents, showsCart } from './state';

const CARD = { type: 'set_tender', tender: { kind: 'card', cash: 0 } } as const;
const TODAY = { ...MATCH, starts: '2030-05-01T14:00:00Z' };
const TONIGHT = { ...CUP, starts: '2030-05-01T19:00:00Z' };
const NEXT_WEEK = { ...CUP, starts: '2030-05-08T19:00:00Z' };

/** Returns a counter at which Ann has just tapped Sell for two adults. */
function beginSale(byCard = false): Counter {
  const counter = new Counter();
  counter.press('2');
  if (byCard) counter.dispatch(CARD);
  counter.press('Enter');
  counter.effects.length = 0;
  return counter;
}

const listEffects = ({ effects }: Counter) => effects.splice(0).flatMap(({ type }) => (type === 'save' ? [] : type));

it.each([
  ['1 2', ['12 match/adult']],
  ['1 2 3 4', ['123 match/adult']],
  ['1 2 Backspace 5', ['15 match/adult']],
  ['2 Backspace', []],
  ['ArrowRight ArrowDown ArrowRight ArrowRight', []],
  ['2 ArrowRight 1', ['2 match/adult', '1 match/child']],
  ['2 ArrowRight 1 ArrowLeft 3', ['3 match/adult', '1 match/child']],
  ['2 ArrowRight 1 ArrowLeft Backspace', ['1 match/child']],
  ['ArrowRight 1 ArrowDown 2 ArrowUp 3', ['3 match/child', '2 cup/adult']],
])('the keys %s give %j', (keys, lines) => {
  const counter = new Counter();
  counter.press(...keys.split(' '));
  expect(counter.lines).toEqual(lines);
});

it('correcting the only line with Backspace keeps its payment', () => {
  const counter = new Counter();
  counter.press('2');
  counter.dispatch(CARD);
  counter.press('Backspace', '3');
  expect([counter.lines, counter.state.draft.tender]).toEqual([['3 match/adult'], CARD.tender]);
});

it('a number ends with its question', () => {
  const counter = new Counter();
  counter.press('2', '0', 'Enter');
  counter.dispatch({ type: 'close_question' });
  counter.press('2');
  expect(counter.lines).toEqual(['2 match/adult']);
});

describe('the selection', () => {
  it.each([
    ['returns to today’s game after a sale', NEXT_WEEK, 'Enter', 'match/adult'],
    ['returns to it after Escape', NEXT_WEEK, 'Escape', 'match/adult'],
    ['stays if the only line is removed', NEXT_WEEK, 'Backspace', 'cup/child'],
    ['stays on the second game of a doubleheader', TONIGHT, 'Escape', 'cup/adult'],
  ])('%s', (_name, other, key, selected) => {
    const counter = new Counter({ events: [other, TODAY] });
    counter.press('ArrowDown', 'ArrowRight', '1', key);
    expect([counter.selected, counter.lines]).toEqual([selected, []]);
  });

  it('stays on a game that sells out, also after Escape and a reload', () => {
    const counter = new Counter({ events: [{ ...TODAY, remaining: 0 }, NEXT_WEEK] });
    counter.press('1', 'Escape');
    expect(counter.selected).toBe('match/adult');
    counter.reload();
    expect([counter.selected, findDisabledReason(counter.state)]).toEqual(['match/adult', 'sold_out']);
  });

  it.each([{ type: 'select_event', event: 'cup' }, { type: 'open_screen' }] as const)('stays on a cancelled game until $type', (event) => {
    const counter = new Counter({ events: [TODAY, NEXT_WEEK] });
    counter.show({ events: [{ ...TODAY, open: false, cancelled: true }, NEXT_WEEK] });
    expect([counter.selected, findDisabledReason(counter.state)]).toEqual(['match/adult', 'cancelled']);
    counter.dispatch(event);
    expect([counter.selected, listEvents(counter.state)]).toEqual(['cup/adult', [NEXT_WEEK]]);
  });

  it.each([
    [[], 'cup/adult'],
    [['1'], 'match/adult'],
  ])('leaves a game that moves by a week, unless it is in the cart: %j', (keys, selected) => {
    const counter = new Counter({ events: [TODAY, TONIGHT] });
    counter.dispatch({ type: 'select_event', event: 'match' });
    counter.press(...keys);
    counter.show({ events: [{ ...TODAY, starts: NEXT_WEEK.starts }, TONIGHT] });
    expect(counter.selected).toBe(selected);
  });

  it('leaves a game that is over, even while the log stands still', () => {
    const counter = new Counter({ ...OFFLINE, events: [TODAY, NEXT_WEEK] });
    counter.now += 24 * HOUR_MS;
    counter.show();
    expect([counter.selected, counter.state.today.from]).toEqual(['cup/adult', Date.parse('2030-05-02')]);
  });

  it('leaves a game that has moved during a lock', () => {
    const counter = new Counter();
    counter.show({ events: [{ ...MATCH, starts: '2030-05-05T19:00:00Z' }, NEXT_WEEK] });
    counter.press('ArrowDown');
    counter.signIn(null);
    counter.show({ events: [counter.state.view.events[0]!, { ...CUP, starts: '2030-06-01T19:00:00Z' }] });
    counter.signIn(ANN);
    expect(counter.selected).toBe('match/adult');
  });

  it('is each clerk’s own', () => {
    const counter = new Counter();
    counter.press('ArrowDown');
    counter.signIn(BEN);
    expect(counter.selected).toBe('match/adult');
    counter.signIn(ANN);
    expect(counter.selected).toBe('cup/adult');
  });

  it('blocks Sell on an event that is not in the cart, unless the clerk has just removed it', () => {
    const counter = new Counter();
    counter.press('1', 'ArrowDown');
    expect(findDisabledReason(counter.state)).toBe('not_in_cart');
    counter.press('1', 'Backspace');
    expect(findDisabledReason(counter.state)).toBeNull();
  });
});

it('a question outlasts a lock, but not a colleague’s change of the cart', () => {
  const counter = new Counter();
  counter.press('2');
  counter.dispatch({ type: 'ask', kind: 'cash' });
  for (const clerk of [BEN, ANN]) counter.signIn(clerk);
  expect(counter.state.question).toEqual({ kind: 'cash' });
  counter.signIn(BEN);
  counter.press('3');
  counter.signIn(ANN);
  expect(counter.state.question).toBeNull();
});

describe('a hold', () => {
  it('is sold although its event is sold out, but not after it has ended', () => {
    const counter = new Counter({ events: [{ ...MATCH, remaining: 0 }] });
    counter.dispatch({ type: 'take_hold', event: 'match', hold: HOLD.id });
    expect(findDisabledReason(counter.state)).toBeNull();
    counter.show({ events: [{ ...MATCH, holds: [] }] });
    expect(findDisabledReason(counter.state)).toBe('hold_ended');
  });

  it('makes another customer’s cart a waiting order, with its payment and its pick-up', () => {
    const counter = new Counter();
    counter.dispatch({ type: 'add_one', price: { event: 'match', category: 'child' } });
    counter.dispatch({ type: 'set_pick_up', name: 'Kim' });
    const first = counter.state.draft;
    counter.dispatch({ type: 'take_hold', event: 'match', hold: HOLD.id });
    expect([counter.lines, counter.state.draft.pickUp, counter.state.waiting]).toEqual([[`${HOLD.n} match/adult`], undefined, [first]]);
  });

  it('makes the cart of another hold a waiting order, and goes on with that order when its hold is tapped again', () => {
    const counter = new Counter({ events: [{ ...MATCH, holds: [HOLD, { ...HOLD, id: '5.1', n: 1 }] }] });
    const take = (hold: string) => counter.dispatch({ type: 'take_hold', event: 'match', hold });
    take(HOLD.id);
    counter.dispatch({ type: 'add_one', price: { event: 'match', category: 'child' } });
    const first = counter.state.draft;
    take('5.1');
    const second = counter.state.draft;
    expect([counter.lines, second.hold, counter.state.waiting]).toEqual([['1 match/adult'], '5.1', [first]]);
    take(HOLD.id);
    expect([counter.state.draft, counter.state.waiting]).toEqual([first, [second]]);
  });
});

describe('a sale', () => {
  it('waits behind a lock and a colleague, with all its effects', () => {
    const counter = beginSale();
    counter.signIn(null);
    counter.respond();
    counter.signIn(BEN);
    expect([counter.state.sale.kind, listEffects(counter)]).toEqual(['idle', []]);
    counter.signIn(ANN);
    expect([counter.state.sale.kind, listEffects(counter)]).toEqual(['sold', ['print', 'sound', 'acknowledge']]);
    for (const clerk of [null, ANN]) counter.signIn(clerk);
    expect([counter.state.sale.kind, listEffects(counter)]).toEqual(['sold', []]);
  });

  it('is not shown again if a colleague has dealt with it', () => {
    const counter = beginSale();
    counter.signIn(BEN);
    counter.respond();
    counter.readMessages(true);
    counter.signIn(ANN);
    expect([counter.state.sale.kind, listEffects(counter)]).toEqual(['idle', []]);
  });

  it('does not reappear after the next cart is cleared, or a colleague has sold', () => {
    for (const [clerk, key] of [
      [ANN, 'Escape'],
      [ANN, 'Backspace'],
      [BEN, 'Enter'],
    ] as const) {
      const counter = beginSale();
      counter.respond();
      counter.signIn(clerk);
      counter.press('3', key);
      counter.signIn(ANN);
      expect(counter.state.sale.kind).toBe('idle');
    }
  });

  it('counts as seen only after a tap if it was delayed', () => {
    const counter = beginSale();
    counter.show();
    expect(counter.state.sale.kind).toBe('checking');
    counter.respond();
    expect(counter.effects).toContainEqual({ type: 'acknowledge', id: '1.1', wasDelayed: true });
  });

  it('that is refused during the next order must be seen first', () => {
    const counter = beginSale();
    counter.press('3');
    counter.respond(makeRefusal('sold_out'));
    expect([showsCart(counter.state), findDisabledReason(counter.state)]).toEqual([false, 'unseen']);
    counter.dispatch({ type: 'dismiss' });
    expect([counter.lines, findDisabledReason(counter.state)]).toEqual([['3 match/adult'], null]);
  });

  it.each([false, true])('that is cancelled offline frees the counter, by card: %s', (isCard) => {
    const counter = beginSale(isCard);
    if (isCard) counter.respond();
    if (isCard) counter.dispatch({ type: 'cancel_card', id: '1.1' });
    counter.show(OFFLINE);
    for (const _ of [1, 2]) counter.dispatch({ type: 'actions', actions: [makeAction('1.1', counter.requests[0]!.order, 'cancelling')] });
    counter.dispatch({ type: 'card_cancelled', clerk: ANN.id, id: '1.1' });
    expect([counter.state.sale, listEffects(counter)]).toEqual([{ kind: 'idle' }, ['show_cancelled']]);
  });

  it('by card prints for the clerk who approved it just before a lock', () => {
    const counter = beginSale(true);
    counter.respond();
    counter.approveCard(() => counter.signIn(null));
    counter.signIn(ANN);
    expect(listEffects(counter)).toEqual(['print', 'sound']);
  });

  it('by card keeps its question when another one goes through, also across a lock', () => {
    const counter = beginSale(true);
    counter.signIn(BEN);
    counter.press('1');
    counter.dispatch(CARD);
    counter.press('Enter');
    for (const _ of [1, 2]) counter.respond();
    for (const clerk of [null, BEN]) counter.signIn(clerk);
    expect(findAskedCard(counter.state)?.command.requestId).toBe('1.1');
  });

  it('is loaded after a reload without printing, and follows the log', () => {
    const counter = beginSale();
    counter.respond();
    counter.reload();
    const follow = (item: Parameters<typeof makeSaleItem>[0], fields: Parameters<typeof makeSale>[0] = {}) => {
      const payment = { kind: 'cash', given: 3_000, change: 600, rounding: 0 } as const;
      counter.dispatch({ type: 'sale_changed', sale: makeSale({ sale: '1.1', items: [makeSaleItem(item)], payment, ...fields }) });
      return counter.state.sale;
    };
    expect(follow({ confirmed: [true, false] })).toMatchObject({
      printed: false,
      sold: { total: 2_400, tickets: [1, 2], payment: { change: 600 } },
    });
    expect(follow({ confirmed: [false, true], states: ['void', 'good'] })).toMatchObject({
      printed: true,
      sold: { total: 1_200, tickets: [2], payment: { change: 0 } },
    });
    expect(follow({}, { sale: '9.1', status: 'void' }).kind).toBe('sold');
    expect(follow({}, { status: 'void' })).toEqual({ kind: 'undone', sold: expect.anything() });
    expect(listEffects(counter).filter((type) => type === 'print')).toHaveLength(1);
  });

  it('that is refused is back in the cart, with the short line selected', () => {
    const counter = new Counter({ events: [{ ...MATCH, remaining: 3 }, CUP] });
    counter.press('5', 'ArrowDown', '1', 'Enter');
    counter.respond(makeRefusal('not_enough'));
    counter.press('3', 'Enter');
    expect(counter.requests[1]?.order.items.map(({ n }) => n)).toEqual([3, 1]);
  });
});
