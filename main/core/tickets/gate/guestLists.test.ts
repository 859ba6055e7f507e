import { beforeEach, describe, expect, it } from 'vitest';
import { DIGESTS_PER_COMMAND } from '../../../../shared/commands/gate/list.format';
import { DAY_MS } from '../../../../shared/constants';
import { applyOne, bootstrapSite, buy, event } from '../fixtures';
import { ShopState } from '../shopState';
import { fakeDigests, fakeList } from '../testing/lists';
import { RESERVE_ID, TestBoxOffice } from '../testing/office';
import { isListExpired } from './guestLists';

const LIST = fakeList('a', 'Presale');
const range = (first: number, last: number) => Array.from({ length: last - first + 1 }, (_, index) => first + index);

let office: TestBoxOffice;
const run = (action: object) => office.execute({ ...LIST, action });
const stage = (codes: readonly number[], draft = 'one', isFirst = true) =>
  run({ kind: 'stage', draft, isFirst, digests: fakeDigests(codes) });
const commit = (count: number, settings: object = {}, draft = 'one') =>
  run({ kind: 'change', events: ['match'], takesPlaces: true, ...settings, draft: { id: draft, count } });
function importCodes(codes: readonly number[], settings: object = {}) {
  stage(codes);
  return commit(codes.length, settings);
}
function scan(code: number, fields: object = {}) {
  const number = office.shop.lists.findNumber(LIST.list, fakeDigests([code]));
  return office.execute({ op: 'admit', action: 'in', list: LIST.list, event: 'match', number, gate: 'match', ...fields });
}

beforeEach(() => {
  office = new TestBoxOffice();
  run({ kind: 'create', events: ['match'], takesPlaces: true });
});

describe('a list that takes places', () => {
  it('takes a count from the pool, and no ticket numbers', () => {
    importCodes(range(1, 30));
    expect(office.matchEvent).toMatchObject({ sold: 0, remaining: 70, lists: [{ name: 'Presale', count: 30, places: 30 }] });
    expect(office.execute(buy('a', '60 match'))).toMatchObject({ items: [{ tickets: range(11, 70) }], remaining: 10 });
    expect(office.execute(buy('b', '11 match'))).toMatchObject({ reason: 'not_enough' });
  });

  it('recalls reserves, and is refused if they stay away or the event is too small', () => {
    expect(importCodes(range(1, 101))).toMatchObject({ said: { code: 'list_places_short', values: ['Event match', 101, 100] } });
    expect(importCodes(range(1, 95))).toMatchObject({ reason: 'lent', reserves: [RESERVE_ID] });
    const action = { kind: 'change', events: ['match'], takesPlaces: true, draft: { id: 'one', count: 95 } };
    expect(office.execute({ ...LIST, action, without: [RESERVE_ID] })).toMatchObject({ said: { code: 'list_places_lent' } });
    expect(scan(1)).toMatchObject({ reason: 'unlisted' });
    office.settle();
    expect(commit(95)).toMatchObject({ ok: true, added: 95 });
  });

  it.each([
    [{ realigns: true }, 13],
    [{}, 14],
  ])('frees the place of a used and removed code when the tickets are made valid again with %j', (fields, places) => {
    importCodes(range(1, 14));
    scan(14);
    importCodes(range(1, 13));
    office.execute({ op: 'event', action: { kind: 'revalidate', event: 'match' }, ...fields });
    expect(office.matchEvent).toMatchObject({ remaining: 100 - places, lists: [{ count: 13, places }] });
  });

  it('keeps the place of a used code when it is imported again or erased, and gives the others back', () => {
    importCodes([1, 2, 3, 4]);
    scan(1);
    expect(importCodes([3, 4, 5])).toMatchObject({ count: 3, added: 1, removed: 2 });
    expect(office.matchEvent).toMatchObject({ remaining: 96, inside: 1 });
    expect([scan(1), scan(2), scan(5)]).toMatchObject([{ reason: 'unlisted' }, { reason: 'unlisted' }, { ok: true }]);
    importCodes([1, 5, 6]);
    expect(scan(1)).toMatchObject({ reason: 'already_used' });
    run({ kind: 'erase' });
    expect(office.matchEvent).toMatchObject({ remaining: 98, inside: 2, lists: [{ count: 3, places: 2 }] });
    const lateReport = { op: 'admit', action: 'in', list: LIST.list, event: 'match', number: 6, gate: 'match', offline: 'late' };
    expect(office.execute(lateReport)).toMatchObject({ ok: true });
    expect(office.matchEvent).toMatchObject({ remaining: 97, inside: 3 });
  });

  it('leaves the figures of a game that is over, so that a sold-out game does not stop it from growing', () => {
    const opener = { ...event('opener', 2), starts: new Date(DAY_MS).toISOString() };
    office.execute({ op: 'event', action: { kind: 'create', event: opener } });
    const events = ['opener', 'match'];
    importCodes([1, 2], { events });
    expect(importCodes([1, 2, 3], { events })).toMatchObject({ reason: 'not_enough' });
    office.apply({ kind: 'batch', at: 2 * DAY_MS, commands: [] });
    expect(importCodes([1, 2, 3], { events })).toMatchObject({ ok: true });
    expect(office.shop.events()).toMatchObject([{ lists: [{ count: 3, places: 3 }] }, { lists: [{ count: 2, places: 2 }] }]);

    const move = (day: number) => office.changeEvent({ event: 'opener', starts: new Date(day * DAY_MS).toISOString() });
    move(9);
    expect(office.shop.events()[1]).toMatchObject({ lists: [{ count: 3, places: 3 }] });
    expect(office.shop.inventory.describeOverbooking()).toMatchObject([{ values: ['Event opener', 1] }]);
    move(1);

    run({ kind: 'change', events: ['opener'], takesPlaces: true });
    const { lists, inventory } = office.shop;
    expect([30, 32].map((days) => isListExpired(lists.all[0]!, inventory, days * DAY_MS))).toEqual([false, true]);
  });
});

it('a new list takes a name that is in use only by replacing the list that has it', () => {
  const create = (name: string, replaces?: string) =>
    office.execute({ ...fakeList('b', name), action: { kind: 'create', events: ['match'], takesPlaces: true, replaces } });
  expect(create('Students', LIST.list)).toMatchObject({ reason: 'unknown_list' });
  for (const replaces of [undefined, fakeList('c', 'Other').list])
    expect(create('Presale', replaces)).toMatchObject({ said: { code: 'list_exists' } });
  expect(create('Presale', LIST.list)).toMatchObject({ ok: true });
});

it('an import that is broken off, or crossed by another, leaves the old list whole', () => {
  importCodes([1, 2]);
  stage([2, 3]);
  expect([scan(1), scan(3)]).toMatchObject([{ ok: true }, { reason: 'unlisted' }]);
  expect(commit(4)).toMatchObject({ said: { code: 'list_interrupted' } });
  stage([4], 'two');
  expect([stage([5], 'one', false), commit(2)]).toMatchObject(Array(2).fill({ said: { code: 'list_interrupted' } }));
  expect(commit(1, {}, 'two')).toMatchObject({ count: 1, added: 1, removed: 2 });
  expect([scan(3), scan(4)]).toMatchObject([{ reason: 'unlisted' }, { ok: true }]);
});

it('a code goes through the ledger as a ticket does, and a conflict raises an alarm', () => {
  importCodes([1]);
  const request = { op: 'admit', action: 'in', list: LIST.list, event: 'match', number: 1, gate: 'match' } as const;
  const plan = (requestId: string) => office.ledger.planCommand({ ...request, requestId, kiosk: 2, clerk: 'ann', issued: 0, at: 0 }, 0, []);
  const record = plan('first');
  if ('ok' in record) throw new Error(record.message);
  office.ledger.add(record);
  expect(plan('second')).toMatchObject({ reason: 'already_used' });
  scan(1);
  expect(office.execute(record.command)).toMatchObject({ reason: 'already_used' });
  expect(office.shop.reserves.alarms).toMatchObject([{ note: { kind: 'admitted_twice', list: LIST.list } }]);
  expect(office.matchEvent.inside).toBe(2);
});

it('a list for twenty games takes about the room of one', () => {
  const games = range(1, 20).map((game) => event(`game${game}`, 30_000));
  const measure = (gameCount: number) => {
    const shop = bootstrapSite(...games);
    const settings = { events: games.slice(0, gameCount).map(({ id }) => id), takesPlaces: true };
    applyOne(shop, { ...LIST, action: { kind: 'create', ...settings } });
    for (const first of [1, DIGESTS_PER_COMMAND + 1]) {
      const digests = fakeDigests(range(first, first + DIGESTS_PER_COMMAND - 1));
      applyOne(shop, { ...LIST, action: { kind: 'stage', draft: 'one', isFirst: first === 1, digests } });
    }
    const draft = { id: 'one', count: 2 * DIGESTS_PER_COMMAND };
    expect(applyOne(shop, { ...LIST, action: { kind: 'change', ...settings, draft } })).toMatchObject({ ok: true });
    return shop.snapshot().parts.reduce((sum, { bytes }) => sum + bytes.length, 0);
  };
  expect(measure(20) / measure(1)).toBeLessThan(1.05);
});

it('an alias stands for its code from the moment it is staged, also after a snapshot, and takes no place', () => {
  importCodes([1, 2]);
  scan(1);
  run({ kind: 'stage', draft: 'one', isFirst: true, digests: fakeDigests([1, 2, 3]), aliases: fakeDigests([11, 12, 3]) });
  expect(commit(3)).toMatchObject({ added: 1, removed: 0 });
  expect([11, 12, 2, 3].map((code) => scan(code)?.ok)).toEqual([false, true, false, true]);
  expect(importCodes([11, 12, 3])).toMatchObject({ added: 0, removed: 0 });
  expect(office.matchEvent).toMatchObject({ lists: [{ count: 3, places: 3 }] });
  for (const { lists } of [office.shop, new ShopState(office.shop.snapshot())]) {
    expect([lists.findNumber(LIST.list, fakeDigests([12])), lists.findAlias(2), lists.hasNumber(LIST.list, 3)]).toEqual([
      2,
      fakeDigests([12]),
      false,
    ]);
    expect(lists.listNumbers(LIST.list)).toEqual([1, 2, 5]);
  }
});
