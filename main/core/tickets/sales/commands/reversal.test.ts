import { describe, expect, it } from 'vitest';
import { HOUR_MS } from '../../../../../shared/constants';
import { applyOne, bootstrap, buy, event, type PartialCommand, setTime } from '../../fixtures';
import { ShopState } from '../../shopState';

const HOLD = { id: '2.1', n: 3, for: 'Smith', until: new Date(HOUR_MS).toISOString() };
const UNDO = { op: 'void', sale: '3.1', undo: true, restoresHold: true } as const;
const CANCEL = { op: 'cancel', target: 'sale', restoresHold: true } as const;
const toTickets = (...numbers: number[]) => numbers.map((number) => ({ event: 'match', number }));

/** A match with five seats. Three are held for Smith, and sale 3.1 collects that hold. Each command starts from a snapshot. */
function collectHold(items: string, version?: number) {
  const site = {
    shop: new ShopState(),
    run(command: PartialCommand) {
      site.shop = new ShopState(site.shop.snapshot());
      return applyOne(site.shop, command);
    },
    read: () => site.shop.events().map(({ holds = [], remaining }) => ({ holds, remaining }))[1]!,
  };
  site.shop.apply(1, { ...bootstrap(event('gala', 5), event('match', 5)), ...(version && { version }) });
  site.run({ op: 'hold', action: { kind: 'make', event: 'match', n: 3, for: HOLD.for, until: HOLD.until } });
  expect(site.run({ ...buy('sale', items, { clerk: 'ann' }), hold: HOLD.id })).toMatchObject({ ok: true });
  return site;
}

describe.for([UNDO, CANCEL])('a $op that restores', (command) => {
  it.for(['1 match', '3 match', '5 match', '2 gala + 1 match/child + 1 match'])('leaves the hold as it was before %s', (items) => {
    const site = collectHold(items);
    expect(site.run(command)).toMatchObject({ ok: true, restored: { hold: HOLD.id } });
    expect([site.read(), site.shop.deadline]).toEqual([{ holds: [HOLD], remaining: 2 }, HOUR_MS]);
    expect(site.run(buy('stranger', '3 match'))).toMatchObject({ reason: 'not_enough' });
  });

  it('keeps what was edited in the rest of the hold', () => {
    const site = collectHold('2 match');
    const edited = { for: 'Smyth', until: new Date(2 * HOUR_MS).toISOString() };
    site.run({ op: 'hold', action: { kind: 'make', event: 'match', n: 2, ...edited, replaces: HOLD.id } });
    site.run(command);
    expect(site.read()).toEqual({ holds: [{ id: HOLD.id, n: 4, ...edited }], remaining: 1 });
  });

  it('waits for the update to be finished', () => {
    const { shop } = collectHold('3 match', 3);
    expect(shop.sales.find('3.1')!.fromHold).toBeUndefined();
    expect(shop.requiresNewerVersion({ requestId: 'r', kiosk: 1, clerk: 'ann', issued: 0, at: 0, ...command })).toBe(true);
  });
});

it('restores nothing for a refund, after the time of the hold, or for a game that is called off', () => {
  const [refunded, late, calledOff] = [collectHold('3 match'), collectHold('2 match'), collectHold('3 match')];
  setTime(late.shop, HOUR_MS);
  calledOff.run({ op: 'event', action: { kind: 'cancel', event: 'match' } });
  for (const result of [refunded.run({ op: 'void', sale: '3.1' }), late.run(CANCEL), calledOff.run(CANCEL)])
    expect([result.ok, 'restored' in result]).toEqual([true, false]);
  for (const site of [refunded, late, calledOff]) expect(site.read().holds).toEqual([]);
});

it('restores no more than the sale took, if it is undone ticket by ticket', () => {
  const site = collectHold('5 match');
  const held = [1, 2, 3, 4, 5].map((number) => site.run({ ...UNDO, tickets: toTickets(number) }).ok && (site.read().holds[0]?.n ?? 0));
  expect(held).toEqual([0, 0, 1, 2, 3]);
});
