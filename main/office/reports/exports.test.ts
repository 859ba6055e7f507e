import { expect, it } from 'vitest';
import { CATALOGUES } from '../../../shared/i18n';
import { localized } from '../../../shared/i18n/messages';
import { VENUE_SETTINGS } from '../../../shared/testing/venue';
import { applyOne, bootstrapSite, event } from '../../core/tickets/fixtures';
import { Reports } from './reports';

/** A shift with a sale by cash and one by card, each partly refunded, so that no two amounts are equal. */
function createReports(): Reports {
  const tickets = bootstrapSite(event('match', 100));
  applyOne(tickets, { op: 'shift', action: { kind: 'open', float: 10_000 } });
  applyOne(tickets, { op: 'buy', shift: 1, items: [{ event: 'match', category: 'adult', n: 3 }], payment: { kind: 'cash' } });
  applyOne(tickets, { op: 'buy', shift: 1, items: [{ event: 'match', category: 'child', n: 4 }], payment: { kind: 'card' } });
  applyOne(tickets, { op: 'void', shift: 1, sale: '3.1', tickets: [{ event: 'match', number: 1 }] });
  applyOne(tickets, { op: 'void', shift: 1, sale: '4.1', tickets: [{ event: 'match', number: 4 }] });
  applyOne(tickets, { op: 'shift', action: { kind: 'in', shift: 1, cents: 900, reason: 'Safe' } });
  applyOne(tickets, { op: 'shift', action: { kind: 'out', shift: 1, cents: 200, reason: 'Ice' } });
  applyOne(tickets, { op: 'shift', action: { kind: 'close', shift: 1, counted: 13_000 } });
  return new Reports({
    site: 'ucsb',
    tickets: () => tickets,
    now: () => tickets.now,
    history: { range: async () => [] },
    kioskName: String,
    venueSettings: () => VENUE_SETTINGS,
    readCode: () => ({ ok: false, why: localized('code_unreadable') }),
  });
}

it.each([
  [
    { what: 'sales', query: {} },
    { revenue: 39, cash: 24, card: 15, cashTaken: 36, cardTaken: 20, cashRefunded: 12, cardRefunded: 5 },
  ],
  [{ what: 'shifts' }, { cashSales: 36, cardSales: 20, cashRefunded: 12, cardRefunded: 5, grossTickets: 7, refundedTickets: 2 }],
  [{ what: 'shifts' }, { float: 100, cashIn: 9, cashOut: 2, expected: 131, counted: 130, difference: -1 }],
] as const)('the columns of %j add up to %j', async (query, sums) => {
  const { text } = await createReports().exportCsv(query, 'en');
  const [header, ...rows] = text
    .trim()
    .split('\r\n')
    .map((line) => line.split(','));
  const addUp = (title: string) => rows.reduce((sum, row) => sum + Number(row[header!.indexOf(title)]), 0);
  expect(Object.fromEntries(Object.entries(CATALOGUES.en.csv.columns).map(([key, title]) => [key, addUp(title)]))).toMatchObject(sums);
});
