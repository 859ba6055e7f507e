import { expect, it } from 'vitest';
import type { Command } from '../../../../shared/commands';
import { VENUE_SETTINGS } from '../../../../shared/testing/venue';
import { batch, bootstrapSite, buy, event } from '../../../core/tickets/fixtures';
import { formatResponse } from '../../../io/client/format';
import { Reports, type ReportsDeps } from '../../../reports/reports';
import { handleRefunds } from './dueRefunds';

const base = (requestId: string) => ({ requestId, kiosk: 1, clerk: 'operator', issued: 0, at: 0 });

function openSite() {
  const shop = bootstrapSite(event('match', 10), event('gala', 10));
  return {
    shop,
    run: (...commands: Command[]) => shop.apply(shop.applied + 1, batch(...commands)),
    list: (eventId?: string) => handleRefunds({ op: 'refunds', event: eventId }, shop),
  };
}

it('lists what is left to refund of cancelled events, with totals', async () => {
  const { run, list } = openSite();
  run(buy('a', '2 gala + 1 match'), { ...buy('b', '1 gala/child'), payment: { kind: 'card' } }, buy('c', '1 match'));
  expect(formatResponse(await list(), VENUE_SETTINGS)).toBe('nothing is left to refund');
  run({ op: 'event', ...base('cancel'), action: { kind: 'cancel', event: 'gala' } });
  expect(formatResponse(await list('gala'), VENUE_SETTINGS).split('\n')).toEqual([
    'void 2-1 --ticket gala/1,gala/2  $24.00 cash',
    'void 2-2 --ticket gala/3  $5.00 card',
    'left to refund: 2 sales, 3 tickets, $29.00; $24.00 of it in cash',
  ]);
  run({ op: 'void', ...base('first'), sale: '2.1', tickets: [{ event: 'gala', number: 1 }] }, { op: 'void', ...base('all'), sale: '2.2' });
  expect(await list()).toMatchObject({ sales: 1, tickets: 1, total: 1_200, due: [{ sale: '2.1', event: 'gala', tickets: [2] }] });
  expect(await list('match')).toMatchObject({ sales: 0 });
  expect(await list('opera')).toMatchObject({ ok: false, reason: 'unknown_event' });
});

it('reports and their exports mark a cancelled event, and have the same amount left to refund in any period', async () => {
  const { shop, run, list } = openSite();
  const deps = { site: 'ucsb', shop: () => shop, now: () => 0, venueSettings: () => shop.venueSettings, kioskName: String };
  const reports = new Reports(deps as unknown as ReportsDeps);
  run(buy('a', '2 gala + 1 match'), buy('b', '1 gala/child'), {
    op: 'void',
    ...base('v'),
    sale: '2.1',
    tickets: [{ event: 'gala', number: 1 }],
  });
  expect((await reports.report({})).refundsDue).toEqual([]);
  run({ op: 'event', ...base('cancel'), action: { kind: 'cancel', event: 'gala' } });
  expect(await list()).toMatchObject({ tickets: 2, total: 1_700 });
  for (const query of [{}, { from: 1e12 }, { event: 'gala' }])
    expect((await reports.report(query)).refundsDue).toMatchObject([{ event: 'gala', tickets: 2, cents: 1_700 }]);
  expect((await reports.report({ event: 'match' })).refundsDue).toEqual([]);
  const text = (await reports.exportCsv({ what: 'report', query: {} }, 'en')).bytes.toString();
  expect(text).toMatch(/,left to refund,Event gala,.*,event cancelled,17\.00/);
  expect(text.match(/,event,Event \w+(?=,.*,event cancelled,)/g)).toEqual([',event,Event gala']);
});

it('counts the cash of a sale with two cancelled events once, and names used tickets', async () => {
  const { run, list } = openSite();
  run({ ...buy('a', '1 gala + 1 match'), payment: { kind: 'split', cash: 1_000 } });
  run({ op: 'admit', ...base('in'), action: 'in', sale: '2.1', event: 'gala', number: 1, gate: 'gala' });
  for (const eventId of ['gala', 'match']) run({ op: 'event', ...base(eventId), action: { kind: 'cancel', event: eventId } });
  const lines = formatResponse(await list(), VENUE_SETTINGS).split('\n');
  expect(lines.sort()).toEqual([
    'left to refund: 2 sales, 2 tickets, $24.00; $10.00 of it in cash',
    'void 2-1 --ticket gala/1 --manager  $12.00 split',
    'void 2-1 --ticket match/1  $12.00 split',
  ]);
});
