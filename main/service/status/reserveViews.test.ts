import { describe, expect, it } from 'vitest';
import type { KeyRecord } from '../../../shared/domain/site/keys';
import {
  applyOne,
  bootstrapSite,
  buy,
  change,
  event,
  fakeEnrolment,
  fakeKey,
  offlineSale,
  recovery,
  setTime,
} from '../../core/tickets/fixtures';
import { TestBoxOffice } from '../../core/tickets/testing/office';
import type { Driver } from '../../io/driver/driver';
import { member } from '../../paxos/fixtures';
import { formatSuccessionId, listFrozen, listMissingReserveWarnings, listReserveAlarms, listReserves } from './reserveViews';

const alarmCodes = ({ shop }: TestBoxOffice) => listReserveAlarms(shop, []).map(({ code }) => code);

it('ends the alarm of a number that was sold twice when one ticket is refunded, even a used one', () => {
  const office = new TestBoxOffice();
  office.sellOffline('a', '2 match');
  office.writeOff(0);
  office.execute(buy('b', '1 match'));
  office.settle();
  office.admit('3.1001', 1);
  expect(alarmCodes(office)).toEqual(['note_sold_twice']);
  office.execute({ op: 'void', sale: '3.1001', tickets: [{ event: 'match', number: 1 }], manager: true });
  expect(alarmCodes(office)).toEqual([]);
});

it('has an alarm about a number for as long as two of its tickets are valid, and names only those', () => {
  const sales = ['9.1001', '9.1002', '9.1003', '9.1004'];
  for (let refunds = 0; refunds < 2 ** sales.length; refunds += 1) {
    const shop = bootstrapSite(event('match', 100));
    for (const sale of sales) applyOne(shop, { op: 'import', sale: offlineSale(sale, [7]) });
    const valid = sales.filter((_, index) => (refunds & (1 << index)) === 0);
    for (const sale of sales) if (!valid.includes(sale)) applyOne(shop, { op: 'void', sale, manager: true });
    const pairs = listReserveAlarms(shop, []).map(({ values }) => values.slice(2));
    expect(pairs, String(valid)).toHaveLength(Math.max(0, valid.length - 1));
    expect(new Set(pairs.flat()), String(valid)).toEqual(new Set(valid.length > 1 ? valid : []));
  }
});

/** Enrols the machine of each of these kiosks after its hand-in. */
function handIn(office: TestBoxOffice, ...kiosks: number[]): void {
  for (const old of kiosks) {
    const enrol = { op: 'enrol', kiosk: 2, requestId: formatSuccessionId(old), ...fakeEnrolment(old + 10, `machine${old}`, 2) };
    expect(office.execute(enrol)).toMatchObject({ ok: true });
  }
}

describe('frozen tickets count as unsold', () => {
  const recoverAtTwo = (office: TestBoxOffice, ...keys: KeyRecord[]) =>
    office.apply({ ...recovery([{ event: 'match', n: 5 }]), members: [member(2)], keys });
  const isHandedIn = ({ shop }: TestBoxOffice) => listFrozen(shop)[0]!.isHandedIn === true;
  function openOffice(): TestBoxOffice {
    const office = new TestBoxOffice([1, 2, 3].map((kiosk) => fakeKey(kiosk).enrolment));
    office.setMembers(1, 2, 3);
    return office;
  }

  it.each<[string, (office: TestBoxOffice) => unknown]>([
    ['was left behind', (office) => recoverAtTwo(office)],
    ['was marked as stolen at the survivor', (office) => recoverAtTwo(office, fakeKey(3, 'stolen'))],
    ['was marked as stolen in the log', (office) => [office.execute({ op: 'stolen', kiosks: [3] }), recoverAtTwo(office)]],
    ['may have got its vote back in the lost entries', (office) => [office.setMembers(1, 2), recoverAtTwo(office)]],
    ['was retired in the lost entries', (office) => recoverAtTwo(office, fakeKey(3, 'retired'))],
    [
      'was about to lose its vote',
      (office) => {
        office.apply({ kind: 'configuration', members: [member(1), member(2)], command: change('remove', 'remove', 3) });
        recoverAtTwo(office);
      },
    ],
  ])('only once a voter that %s has handed in too', (_, recover) => {
    const office = openOffice();
    recover(office);
    handIn(office, 1);
    expect(isHandedIn(office)).toBe(false);
    handIn(office, 3);
    expect(isHandedIn(office)).toBe(true);
  });

  it('only once a paired kiosk has handed in that may have got its first vote in the lost entries', () => {
    const office = openOffice();
    office.execute({ op: 'enrol', kiosk: 2, ...fakeEnrolment(4, 'laptop', 2) });
    recoverAtTwo(office);
    handIn(office, 1, 3);
    expect(isHandedIn(office)).toBe(false);
    handIn(office, 4);
    expect(isHandedIn(office)).toBe(true);
  });

  it('no longer after another recovery, whose lost entries may have sold them, until its voters have handed in too', () => {
    const office = openOffice();
    recoverAtTwo(office);
    handIn(office, 1, 3);
    office.setMembers(2, 11, 13);
    office.apply({ ...recovery(), generation: 2, tag: 'two', members: [member(2)] });
    handIn(office, 11);
    expect(isHandedIn(office)).toBe(false);
    handIn(office, 13);
    expect(isHandedIn(office)).toBe(true);
  });

  it('without a kiosk that had lost its vote and its key before', () => {
    const office = openOffice();
    office.setMembers(1, 2);
    office.execute({ op: 'stolen', kiosks: [3] });
    recoverAtTwo(office);
    handIn(office, 1);
    expect(isHandedIn(office)).toBe(true);
  });

  it.each(['known', 'stolen'] as const)('only once a %s kiosk has handed in that was paired in the lost entries', (state) => {
    const office = openOffice();
    recoverAtTwo(office);
    office.execute({ op: 'import', sale: offlineSale('9.1001', [11]), keys: [fakeKey(5, state)] });
    handIn(office, 1, 3);
    expect(isHandedIn(office)).toBe(false);
    handIn(office, 5);
    expect(isHandedIn(office)).toBe(true);
  });
});

it.each([
  ['incarnation1', true],
  ['incarnation9', undefined],
])('takes a reserve for unsold only if the data that were handed in are those that borrowed it (%s)', (incarnation, isHandedIn) => {
  const office = new TestBoxOffice();
  const command = change('add', 'add', 1);
  office.apply({ kind: 'configuration', members: [{ ...member(1), incarnation }, member(2)], command });
  office.apply({ ...recovery(), members: [member(2)] });
  handIn(office, 1);
  const driver = { engine: { shop: office.shop, config: { self: member(2) } }, view: () => ({ peers: [] }) };
  expect(listReserves(driver as unknown as Driver).map((reserve) => reserve.isHandedIn)).toEqual([isHandedIn]);
});

it('says what has become of the holder of a lost reserve', () => {
  const office = new TestBoxOffice();
  const lost = { id: '3.1', kiosk: 1, since: 0, state: 'lost', items: [] } as const;
  const findCode = (fields = {}) => listReserveAlarms(office.shop, [{ ...lost, ...fields }])[0]!.code;
  office.setMembers(1, 2);
  expect(findCode()).toBe('reserve_lost');
  office.setMembers(2);
  expect(findCode()).toBe('reserve_without_vote');
  office.apply({ ...recovery(), members: [member(2)] });
  expect([findCode(), findCode({ isHandedIn: true })]).toEqual(['reserve_left', 'reserve_handed_in']);
});

it('has one alarm for a sale of a lost event, until it is entered', () => {
  const office = new TestBoxOffice();
  const sale = {
    ...office.sellOffline('a', '1 match'),
    items: [{ event: 'cup', category: 'gone', categoryName: 'Gone', price: 1_200, tickets: [4] }],
  };
  office.settle([sale, sale]);
  expect(alarmCodes(office)).toEqual(['note_event_lost']);
  office.execute({ op: 'event', action: { kind: 'create', event: event('cup', 2) } });
  office.execute({ op: 'import', sale });
  expect(alarmCodes(office)).toEqual(['note_capacity_raised']);
  expect(office.shop.events()[1]).toMatchObject({ capacity: 4, sold: 1, remaining: 2 });
  const change = (id: string, fields: object) => office.execute({ op: 'event', action: { kind: 'change', event: id, ...fields } });
  // Another event, another field and a refused capacity don't end the alarm.
  const results = [change('match', { capacity: 90 }), change('cup', { name: 'Cup', capacity: 4 }), change('cup', { capacity: 1 })];
  expect([results.map((result) => result?.ok), alarmCodes(office)]).toEqual([[true, true, false], ['note_capacity_raised']]);
  change('cup', { capacity: 2 });
  expect(alarmCodes(office)).toEqual([]);
});

it('lists conflicts at the gates in the order in which they happened, not in the order of their reports', () => {
  const { shop } = new TestBoxOffice();
  const scan = (at: number) => ({ kiosk: 1, at: shop.now + at });
  const ticket = { event: 'match', sale: '4.1' };
  shop.reserves.raiseAlarm({ kind: 'admitted_twice', ...ticket, number: 3, scan: scan(-9), otherScan: scan(-1) }, shop.now);
  shop.reserves.raiseAlarm({ kind: 'admitted_invalid', ...ticket, number: 2, scan: scan(-2) }, shop.now);
  shop.reserves.raiseAlarm({ kind: 'admitted_twice', ...ticket, number: 1, scan: scan(-3), otherScan: scan(-4) }, shop.now);
  expect(listReserveAlarms(shop, []).map(({ values }) => values[0])).toEqual([1, 2, 3]);
});

it('warns of events that get no reserve: those with quotas only, and the last ones if there is no room', () => {
  const office = new TestBoxOffice();
  expect(listMissingReserveWarnings(office.shop)).toEqual([]);
  office.changeEvent({ quotas: ['adult', 'child'].map((category) => ({ category, quota: 50 })) });
  for (const day of [9, 1, 2, 3, 4, 5, 6, 7, 8]) {
    const newEvent = { ...event(`day${day}`, 5_000), name: `Day ${day}`, keep: 150, starts: `2030-01-0${day}T18:00:00Z` };
    office.execute({ op: 'event', action: { kind: 'create', event: newEvent } });
  }
  expect(listMissingReserveWarnings(office.shop)).toMatchObject([{ code: 'reserve_quotas' }, { values: [999, 'Day 9, Day 7, Day 8'] }]);
});

it('shows an alarm for a day of true time, whether it was raised before a clock was wrong or meanwhile', () => {
  const DAY_MS = 86_400_000;
  const { shop } = new TestBoxOffice();
  const start = shop.now;
  const raise = (number: number) =>
    shop.reserves.raiseAlarm({ kind: 'admitted_invalid', event: 'match', sale: '4.1', number, scan: { kiosk: 1, at: 0 } }, shop.now);
  raise(1);
  setTime(shop, start + 365 * DAY_MS);
  raise(2);
  const counts = [0, DAY_MS - 1, DAY_MS].map((ms) => {
    setTime(shop, start + ms);
    return listReserveAlarms(shop, []).length;
  });
  expect(counts).toEqual([2, 2, 0]);
});

it('only the newest thousand alarms are listed', () => {
  const shop = bootstrapSite(event('match', 100));
  const numbers = Array.from({ length: 100 }, (_, index) => index + 1);
  for (let sale = 1_001; sale <= 1_012; sale += 1) applyOne(shop, { op: 'import', sale: offlineSale(`9.${sale}`, numbers) });
  const alarms = listReserveAlarms(shop, []);
  expect([shop.reserves.alarms.length, alarms.length]).toEqual([1_100, 1_000]);
  expect(alarms.at(-1)?.values).toContain('9.1012');
});
