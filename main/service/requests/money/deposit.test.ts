import { expect, it } from 'vitest';
import { parseLine } from '../../../../shared/api/commandLine';
import type { DepositRequest } from '../../../../shared/commands/money/deposit';
import { DAY_MS, HOUR_MS } from '../../../../shared/constants';
import { depositWords } from '../../../../shared/terminal/money/deposit';
import { VENUE_SETTINGS } from '../../../../shared/testing/venue';
import { applyOne, bootstrapSite, buy, event, type PartialCommand } from '../../../core/tickets/fixtures';
import { Reports, type ReportsDeps } from '../../../reports/reports';
import { handleDeposit } from './deposit';

/** 11 p.m. on February 6 at the site, which is 8 hours behind UTC. */
const EVENING = Date.parse('2027-02-06T23:00:00-08:00');

/** Shift 1 is closed in the evening. Shift 2 sells before midnight, and is closed after it. */
function workEvening() {
  const shop = bootstrapSite(event('match', 100));
  const run = (command: object, at = EVENING) => expect(applyOne(shop, { ...command, at } as PartialCommand)).toMatchObject({ ok: true });
  const sell = (shift: number, n: number, payment?: object) =>
    run({ ...buy(`r${shop.applied + 1}`, `${n} match`, { clerk: 'ann' }), shift, ...(payment && { payment }) });
  run({ op: 'shift', action: { kind: 'open', float: 10_000 } });
  sell(1, 10);
  for (const reference of ['1042', '007']) sell(1, 2, { kind: 'check', reference });
  run({ op: 'shift', action: { kind: 'drop', shift: 1, cents: 10_000 } });
  run({ op: 'shift', action: { kind: 'close', shift: 1, counted: 12_000, checks: ['4.1'] } });
  run({ op: 'shift', action: { kind: 'open', float: 0 } });
  sell(2, 1);
  run({ op: 'shift', action: { kind: 'close', shift: 2, counted: 1_200 } }, EVENING + 2 * HOUR_MS);
  const deps = { shop: () => shop, now: () => EVENING, venueSettings: () => VENUE_SETTINGS, kioskName: String };
  return new Reports({ ...deps, history: { range: async () => [] } } as unknown as ReportsDeps);
}

/** Types a line on the day after, and returns the lines of its response. */
async function type(line: string, isOnline = true): Promise<string[]> {
  const parsed = parseLine(line, VENUE_SETTINGS)!;
  if (!parsed.ok) return [parsed.message];
  const engine = { siteTime: EVENING + DAY_MS / 2, isOnline };
  const response = await handleDeposit(parsed.request as DepositRequest, workEvening(), engine, VENUE_SETTINGS.timeZone);
  return (response.ok ? depositWords.formatResponse(response as never, VENUE_SETTINGS) : response.message).split('\n');
}

it.each(['deposit yesterday', 'deposit 2027-02-06', 'deposit 2/6/2027 YESTERDAY'])(
  '`%s` lists the shifts and checks of that day',
  async (line) => {
    expect(await type(line)).toEqual([
      'to deposit for 02/06/2027: $144.00 ($20.00 from the drawer, $100.00 in safe drops, $24.00 in checks)',
      '  shift 1, ann at kiosk 1, Z report 1: $144.00 ($20.00 from the drawer, $100.00 in safe drops, $24.00 in checks)',
      '  check "1042", shift 1, sale 4-1: $24.00',
      'missing, and not included: check "007", shift 1, sale 5-1: $24.00',
      'shift 2 is not included: it was closed on another day',
    ]);
  },
);

it.each([
  ['deposit', 'to deposit for 02/07/2027: $12.00 '],
  ['deposit yesterday today', 'to deposit for 02/06/2027 to 02/07/2027: $156.00 '],
  ['deposit 2027-02-05', 'no shift was closed on 02/05/2027'],
  ['deposit 1969-12-31', 'no shift was closed on 12/31/1969'],
  ['deposit today yesterday', 'the last day is before the first'],
  ['deposit 2027-02-30', 'a day is today, yesterday, 02/06/2027 or 2027-02-06, not "2027-02-30"'],
  ['deposit today today today', 'deposit takes a first and a last day'],
])('`%s` begins with "%s"', async (line, start) => {
  expect((await type(line))[0]!.slice(0, start.length)).toBe(start);
});

it('says that a kiosk which is cut off may lack shifts', async () => {
  expect((await type('deposit', false)).at(-1)).toMatch(/not connected/);
});
