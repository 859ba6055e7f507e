// @slow: it runs for seconds.

/** Tests reports of offline sales that arrive after their reserve was written off, perhaps with too low a number. */

import { expect, it } from 'vitest';
import { buy, recovery } from '../../core/tickets/fixtures';
import { Model } from '../../core/tickets/testing/model';
import { RESERVE_ID, TestBoxOffice } from '../../core/tickets/testing/office';
import { listReserveAlarms } from '../../service/status/reserveViews';
import { NOTHING_UNLOGGED } from '../handIn';
import { audit, formatReport } from './audit';
import type { HistorySource } from './source';
import { NO_TRUST_ANCHOR } from './trustAnchor';

const SOLD_OFFLINE = 6;

const alarmCodes = ({ shop }: TestBoxOffice) => listReserveAlarms(shop, []).map(({ code }) => code);

function hold(office: TestBoxOffice, n: number) {
  return office.execute({ op: 'hold', action: { kind: 'make', event: 'match', n, for: 'Smith', until: '2030-01-01T00:00:00Z' } });
}

async function auditReport({ entries }: TestBoxOffice): Promise<string> {
  async function* read(): HistorySource['entries'] {
    yield* entries;
    return { kind: 'whole', trailer: null, unlogged: NOTHING_UNLOGGED };
  }
  const [result] = await audit(
    [{ name: 'log', uid: '', kiosk: 1, entries: read(), header: null, snapshot: null, notes: [], gaps: [] }],
    NO_TRUST_ANCHOR,
  );
  return formatReport(result!);
}

/** The ways to give away `n` free tickets, and the alarm if a late report shows that there were fewer. */
const PROMISES: readonly [name: string, alarm: string, promise: (office: TestBoxOffice, n: number) => unknown][] = [
  ['held', 'holds_short', hold],
  ['sold', 'note_sold_twice', (office, n) => office.execute(buy('online', `${n} match`))],
  ['removed', 'note_capacity_raised', (office, n) => office.changeEvent({ capacity: 100 - n })],
];

it.each(PROMISES)(
  'raises an alarm exactly if tickets that were sold offline have been %s, and the audit verifies',
  async (_, alarm, promise) => {
    for (const report of ['settle', 'import'])
      for (const upTo of [1, SOLD_OFFLINE - 1, SOLD_OFFLINE])
        for (const spare of [0, 1, 5]) {
          const office = new TestBoxOffice();
          const sale = office.sellOffline('offline', `${SOLD_OFFLINE} match`);
          office.writeOff(upTo);
          expect(promise(office, 100 - upTo - spare)).toMatchObject({ ok: true });
          office.execute(
            report === 'import'
              ? { op: 'import', sale }
              : { op: 'settle', incarnation: 'incarnation1', reserve: RESERVE_ID, sales: [sale], last: true },
          );
          // A sale takes the lowest numbers, so spare tickets do not help.
          const isOvercommitted = upTo + (alarm === 'note_sold_twice' ? 0 : spare) < SOLD_OFFLINE;
          const name = `${report} after a write-off up to ${upTo}, with ${spare} to spare`;
          expect([...new Set(alarmCodes(office))], name).toEqual(isOvercommitted ? [alarm] : []);
          expect(await auditReport(office), name).toContain('THE HISTORY IS VERIFIED');
          office.execute({ op: 'void', sale: sale.sale, manager: true });
          if (alarm === 'note_capacity_raised' && isOvercommitted) {
            // The refunded tickets are on sale, although there is no room for them.
            expect(alarmCodes(office), name).toEqual([alarm]);
            promise(office, 100 - upTo - spare);
          }
          expect(alarmCodes(office), name).toEqual([]);
          const model = new Model();
          for (const { slot, value, results } of office.entries) model.check(slot, value, results);
          const event = model.events.get('match')!;
          expect(office.matchEvent, name).toMatchObject({ capacity: event.capacity, sold: event.sold.size, remaining: event.available() });
        }
  },
);

it('says how many held tickets are missing, and counts lent tickets towards the holds', async () => {
  const office = new TestBoxOffice();
  const sale = office.sellOffline('offline', '10 match');
  office.execute(buy('online', '1 match'));
  office.writeOff(0);
  office.execute(buy('first', '10 match'));
  office.execute({ op: 'lend', incarnation: 'incarnation1', after: RESERVE_ID, wanted: [{ event: 'match', n: 4 }] });
  office.execute({ op: 'cancel', target: 'first' });
  hold(office, 95);
  expect(office.execute({ op: 'import', sale })).toMatchObject({ notes: [{ kind: 'holds_short' }] });
  expect(office.matchEvent).toMatchObject({ sold: 11, lent: 4, remaining: 0 });
  expect(listReserveAlarms(office.shop, [])).toMatchObject([{ code: 'holds_short', values: [expect.any(String), 6] }]);
  expect(await auditReport(office)).toMatch(/note: .* is overbooked: .* by 6;.*11 of 100 sold, 89 left/s);
});

it('raises the same alarm if a recovery freezes tickets that are held', () => {
  const office = new TestBoxOffice();
  hold(office, 90);
  office.apply(recovery([{ event: 'match', n: 5 }]));
  expect(alarmCodes(office)).toEqual(['holds_short']);
});
