import { describe, expect, it, vi } from 'vitest';
import type { ReportQuery } from '../../../shared/api/reports';
import { DAY_MS, HOUR_MS } from '../../../shared/constants';
import { attendanceWords } from '../../../shared/terminal/gate/attendance';
import { slowIt } from '../../../shared/testing/slow';
import { VENUE_SETTINGS } from '../../../shared/testing/venue';
import type { ShopState } from '../../core/tickets';
import { Rows } from '../../core/tickets/collections/rows';
import { applyOne, batch, bootstrapSite, buy, event, type PartialCommand } from '../../core/tickets/fixtures';
import { TestBoxOffice } from '../../core/tickets/testing/office';
import { handleAttendance } from '../../service/requests/gate/attendance';
import { AttendanceTotals } from './attendanceTotals';

const STARTS = Date.parse('2026-12-04T19:00:00Z');
const toId = (name: string) => Buffer.from(name.padEnd(8)).toString('hex');

function createSite() {
  const game = (id: string, at: number) => ({ ...event(id, 50_000), starts: new Date(at).toISOString(), reentry: true });
  const shop = bootstrapSite(game('match', STARTS), game('gala', STARTS + 7 * DAY_MS));
  const clock = { now: STARTS };
  const totals = new AttendanceTotals({ shop: () => shop, now: () => clock.now, kioskName: (kiosk) => `Gate ${kiosk}` });
  return { shop, clock, totals };
}

function run(shop: ShopState, command: PartialCommand): void {
  expect(applyOne(shop, { at: STARTS, ...command })).toMatchObject({ ok: true });
}

/** Imports a list for both events, whose codes are the numbers from `first` to `last`. Returns a function that admits one to the match. */
function importList(shop: ShopState, name: string, takesPlaces: boolean, first: number, last: number) {
  const [list, events] = [toId(name), ['match', 'gala']];
  const toDigest = (code: number) => String(code).padStart(12, '0');
  const digests = Array.from({ length: last - first + 1 }, (_, index) => toDigest(first + index));
  if (shop.lists.get(list) === undefined) run(shop, { op: 'list', list, name, action: { kind: 'create', events, takesPlaces } });
  run(shop, { op: 'list', list, name, action: { kind: 'stage', draft: 'd', isFirst: true, digests: digests.join('') } });
  run(shop, { op: 'list', list, name, action: { kind: 'change', events, takesPlaces, draft: { id: 'd', count: digests.length } } });
  return (code: number, event = 'match') =>
    run(shop, { op: 'admit', action: 'in', list, event, gate: event, number: shop.lists.findNumber(list, toDigest(code))! });
}

describe('an event with only guest lists', () => {
  it('is reported, and has no-shows only where places were taken, also after the lists are erased', async () => {
    const { shop, clock, totals } = createSite();
    const [presale, students] = [importList(shop, 'Presale', true, 1, 5), importList(shop, 'Students', false, 1, 100)];
    const today = { from: STARTS - HOUR_MS, to: STARTS + DAY_MS };
    expect(await totals.ofPeriod(today)).toMatchObject([{ event: 'match', sold: 0, listed: 105, admitted: 0, awaited: null }]);
    for (const code of [1, 2]) presale(code);
    students(7);
    // The first code is removed after it was used, so three of the four that remain are still to come.
    importList(shop, 'Presale', true, 2, 5);
    expect(await totals.ofPeriod(today)).toMatchObject([{ admitted: 3, inside: 3, awaited: 3, noShows: null }]);
    clock.now += DAY_MS;
    for (const name of ['Presale', 'Students']) run(shop, { op: 'list', list: toId(name), name, action: { kind: 'erase' }, at: clock.now });
    expect(await totals.ofPeriod(today)).toMatchObject([
      {
        awaited: null,
        noShows: 3,
        kinds: [
          { name: 'Presale', issued: 4, admitted: 2, noShows: 3 },
          { name: 'Students', issued: 100, admitted: 1, noShows: null },
        ],
      },
    ]);
  });
});

it('counts a guest once whose first entry is reported only after the ticket was refunded', async () => {
  const { shop, totals } = createSite();
  run(shop, buy('sale', '1 match', { at: STARTS }));
  const scan = { op: 'admit', sale: '2.1', event: 'match', number: 1, gate: 'match' } as const;
  expect(await totals.ofEvent('match')).toMatchObject([{ admitted: 0 }]);
  run(shop, { ...scan, action: 'out', at: STARTS + 2 });
  run(shop, { ...scan, action: 'in', at: STARTS + 3 });
  run(shop, { op: 'void', sale: '2.1', manager: true });
  applyOne(shop, { ...scan, action: 'in', at: STARTS + 1, kiosk: 3, issued: 2, offline: 'first' });
  expect(await totals.ofEvent('match')).toMatchObject([
    { admitted: 1, inside: 1, kinds: [{ name: 'Adult', issued: 0, admitted: 1, admittedThenRefunded: 1 }], gates: [{ kiosk: 3 }] },
  ]);
});

it('counts a copy and a refund after entry, and has only the events and scans that are asked for', async () => {
  const { shop, totals } = createSite();
  run(shop, buy('sale', '7 match + 1 gala', { at: STARTS }));
  const scan = { op: 'admit', action: 'in', sale: '2.1', event: 'match', gate: 'match' } as const;
  run(shop, { ...scan, number: 1, kiosk: 2 });
  run(shop, { ...scan, number: 2, at: STARTS + 2 * HOUR_MS + 1 });
  applyOne(shop, { ...scan, number: 1, at: STARTS + HOUR_MS, kiosk: 3, issued: 2, offline: 'copy' });
  expect(await totals.ofEvent('match')).toMatchObject([{ sold: 7, awaited: 5 }]);
  run(shop, { op: 'void', sale: '2.1', manager: true, tickets: [2, 3, 4].map((number) => ({ event: 'match', number })) });
  expect(await totals.ofEvent('match')).toMatchObject([
    {
      sold: 4,
      awaited: 3,
      kinds: [
        { admitted: 2, admittedThenRefunded: 1 },
        { kind: 'conflict', admitted: 1 },
      ],
      quarters: [0, 1, 2].map((hours) => ({ from: STARTS + hours * HOUR_MS, admitted: 1 })),
    },
  ]);
  const list = async (query: ReportQuery) => {
    const found = (await totals.ofPeriod(query)).map(({ event }) => event);
    for await (const page of totals.listScans(query))
      found.push(...page.map(({ kiosk, guest, isConflict }) => `${kiosk} ${isConflict ? 'copy' : guest.kind}`));
    return found;
  };
  expect(await list({ event: 'match' })).toEqual(['match', '2 price', '3 copy', '1 price']);
  expect(await list({ event: 'gala' })).toEqual(['gala']);
  expect(await list({ from: STARTS + HOUR_MS, to: STARTS + 2 * HOUR_MS })).toEqual(['match', '3 copy']);
  expect(await list({ from: STARTS + 1, to: STARTS + HOUR_MS })).toEqual([]);
  expect(await list({ from: STARTS + 2 * HOUR_MS + 1 })).toEqual(['gala', '1 price']);
});

it('finds the price of a ticket whose sale id a restored kiosk has used twice', async () => {
  const office = new TestBoxOffice();
  const first = office.sellOffline('first', '1 match');
  const second = { ...office.sellOffline('second', '1 match/child', { secret: 8 }), sale: first.sale };
  office.settle([first, second]);
  office.execute({ op: 'admit', action: 'in', sale: first.sale, event: 'match', number: 2, secret: 8, gate: 'match' });
  const [day] = await new AttendanceTotals({ shop: () => office.shop, now: () => 0, kioskName: String }).ofEvent('match');
  expect(day!.kinds).toMatchObject([
    { name: 'Adult', admitted: 0 },
    { name: 'Child', admitted: 1 },
  ]);
});

it('the client says who came, and for one event also where and when', async () => {
  const { shop, totals } = createSite();
  const admit = importList(shop, 'Students', false, 1, 100);
  for (const event of ['match', 'gala']) admit(7, event);
  run(shop, buy('sale', '2 match', { at: STARTS }));
  const ask = async (event?: string) => {
    const response = await handleAttendance({ op: 'attendance', event }, shop, totals, 'Europe/Berlin');
    return response.ok && response.op === 'attendance' ? attendanceWords.formatResponse(response, VENUE_SETTINGS).split('\n') : response;
  };
  const kinds = ['Event match: 1 admitted, 1 inside', '  price Adult: 0; sold: 2', '  list Students: 1; listed: 100'];
  expect(await ask()).toEqual([...kinds, 'Event gala: 1 admitted, 1 inside', kinds[2]]);
  expect(await ask('match')).toEqual([...kinds, '  kiosk 1, Gate 1: 1', '  from 12/04/2026, 11:00 AM: 1']);
  expect(await ask('opera')).toMatchObject({ reason: 'unknown_event' });
});

slowIt('reads a bounded number of rows per turn of the event loop, and after a scan only a few', async () => {
  const GUEST_COUNT = 5_000;
  const READS_PER_TURN_MAX = 2_000;
  const { shop, totals } = createSite();
  const admit = importList(shop, 'Students', false, 1, GUEST_COUNT + 1);
  const scan = { op: 'admit', action: 'in', list: toId('Students'), event: 'match', gate: 'match', kiosk: 1, clerk: 'ann' } as const;
  const scans = Array.from({ length: GUEST_COUNT }, (_, n) => ({ ...scan, requestId: `s${n}`, issued: 0, at: STARTS, number: n + 1 }));
  for (let start = 0; start < GUEST_COUNT; start += 100) shop.apply(shop.applied + 1, batch(...scans.slice(start, start + 100)));
  const readSpy = vi.spyOn(Rows.prototype, 'read');
  /** Returns the number of rows that were read in each turn. */
  const measure = async (work: () => Promise<unknown>) => {
    const reads: number[] = [];
    const endTurn = () => {
      reads.push(readSpy.mock.calls.length);
      readSpy.mockClear();
    };
    readSpy.mockClear();
    let turn = setImmediate(function onTurn() {
      endTurn();
      turn = setImmediate(onTurn);
    });
    await work().finally(() => clearImmediate(turn));
    endTurn();
    return { total: reads.reduce((sum, n) => sum + n), most: Math.max(...reads) };
  };
  // A gate for another event reads none of these scans.
  expect((await measure(() => totals.ofEvent('gala'))).total).toBe(0);
  expect((await measure(() => totals.ofEvent('match'))).most).toBeLessThan(READS_PER_TURN_MAX);
  admit(GUEST_COUNT + 1);
  expect((await measure(() => totals.ofEvent('match'))).total).toBeLessThan(10);
  let exported = 0;
  const exportScans = async () => {
    for await (const page of totals.listScans({})) exported += page.length;
  };
  expect((await measure(exportScans)).most).toBeLessThan(READS_PER_TURN_MAX);
  expect([exported, (await totals.ofEvent('match'))[0]!.admitted]).toEqual([GUEST_COUNT + 1, GUEST_COUNT + 1]);
});
