import { describe, expect, it } from 'vitest';
import type { DepositsResponse } from '../../../../shared/commands/money/deposits';
import { DAY_MS, HOUR_MS } from '../../../../shared/constants';
import { WORDS } from '../../../../shared/terminal/table';
import { VENUE_SETTINGS } from '../../../../shared/testing/venue';
import { ShopState } from '../../../core/tickets';
import { applyOne, bootstrap, buy, event, offlineSale, type PartialCommand } from '../../../core/tickets/fixtures';
import { createTypedKiosk } from '../testing/typedKiosk';

const NOON = Date.parse('2027-02-06T12:00:00-08:00');

function openSite(version?: number) {
  const shop = new ShopState();
  shop.apply(1, { ...bootstrap(event('match', 500)), ...(version && { version }) });
  const run = (command: object, at = NOON) => {
    const result = applyOne(shop, { ...command, at } as PartialCommand);
    expect(result).toMatchObject({ ok: true });
    return result as { sale: string };
  };
  const sell = (n: number, fields: object = {}) => run({ ...buy(`r${shop.applied + 1}`, `${n} match`, { clerk: 'ann' }), ...fields }).sale;
  /** Works a shift with $100 of starting cash, in which each ticket brings $12. */
  const work = (tickets: number, { at = NOON, check = '', paidOut = 0 } = {}) => {
    run({ op: 'shift', action: { kind: 'open', float: 10_000 } }, at);
    const shift = shop.shifts.lastShiftNumber;
    if (tickets > 0) sell(tickets, { shift });
    if (paidOut > 0) run({ op: 'shift', action: { kind: 'out', shift, cents: paidOut, reason: 'Ice' } }, at);
    const checks = check === '' ? undefined : [sell(1, { shift, payment: { kind: 'check', reference: check } })];
    run({ op: 'shift', action: { kind: 'close', shift, counted: 10_000 + tickets * 1_200 - paidOut, checks } }, at);
  };
  const kiosk = createTypedKiosk(shop, NOON + 3 * DAY_MS);
  const type = async (line: string) => {
    const response = await kiosk.type(line);
    if (!response.ok) return response.message;
    return (WORDS[response.op] as typeof WORDS.deposits).formatResponse(response as DepositsResponse, VENUE_SETTINGS, String);
  };
  return { shop, run, sell, work, type, kiosk };
}

it('a second bag on one day has only what the first has left', async () => {
  const { shop, work, type } = openSite();
  work(20, { check: '1042' });
  expect(await type('bank 252 --bag A 17')).toBe(
    'deposit 1: 1 shift, $252.00 ($240.00 from the drawer, $0.00 in safe drops, $12.00 in checks)',
  );
  work(5);
  work(0, { paidOut: 300 });
  expect((await type('deposits')).split('\n')).toEqual([
    'not yet deposited: $57.00 ($57.00 from the drawer, $0.00 in safe drops, $0.00 in checks)',
    expect.stringMatching(/^ {2}shift 2, ann at kiosk 1, Z report 2: \$60.00 /),
    expect.stringMatching(/^ {2}shift 3, .*: -\$3.00 /),
    expect.stringMatching(/^deposit 1, .* by operator, bag "A 17", 1 shift: \$252.00 /),
  ]);
  expect(await type('bank 309')).toMatch(/come to \$57.00, not \$309.00/);
  expect(await type('bank 312 --shifts 1, 2')).toBe('shift 1 is already in deposit 1; leave it out');
  expect(await type('bank 0 --shifts 3')).toMatch(/come to -\$3.00/);
  expect(await type('bank 0 --shifts 4')).toMatch(/shift 4 is open, or does not exist/);
  expect(await type('bank 60 --shifts 2,2')).toMatch(/^deposit 2: 1 shift, \$60.00/);
  expect(await type('deposits 1')).toMatch(/\n {2}shift 1, .*\n {2}check "1042", shift 1, sale \d-1: \$12.00$/);
  expect(new ShopState(shop.snapshot()).deposits).toEqual(shop.deposits);
});

it('a repeat gets its first answer, although nothing is left to deposit', async () => {
  const { shop, work, type } = openSite();
  work(1);
  const first = await type('bank 12 --id bag');
  work(1);
  expect([await type('bank 12 --id bag'), shop.deposits.all.length]).toEqual([first, 1]);
  expect(await type('bank 12 --bag 7 --id bag')).toMatch(/already/);
});

it('is refused if a recount has changed what was shown, even if the total is the same', async () => {
  const { run, work, kiosk } = openSite();
  work(1, { check: '7' });
  run({ op: 'recount', shift: 1, counted: 12_400, checks: [], reason: 'Paid in cash after all' });
  const shifts = [{ shift: 1, shown: { cash: 1_200, drops: 0, checks: 1_200 } }];
  expect(await kiosk.send({ op: 'bank', action: { kind: 'make', total: 2_400, shifts } })).toMatchObject({
    said: { code: 'deposit_recounted' },
  });
});

it('keeps its amounts, shows a recount and a late sale beside them, and passes neither on to the next', async () => {
  const { run, work, type } = openSite();
  work(10);
  await type('bank 120');
  run({ op: 'recount', shift: 1, counted: 17_000, reason: 'Mistyped' });
  run({
    op: 'import',
    sale: { ...offlineSale('9.1001', [400]), shift: 1, payment: { kind: 'cash', given: 1_200, change: 0, rounding: 0 } },
  });
  work(1);
  expect((await type('deposits')).split('\n')).toEqual([
    expect.stringMatching(/^not yet deposited: \$12.00 /),
    expect.stringMatching(/^ {2}shift 2/),
    expect.stringMatching(/^deposit 1, .*: \$120.00 /),
    '  since then, shift 1 was recounted: $50.00 less',
    '  since then, $12.00 of offline sales came in for shift 1',
  ]);
});

it('can be taken back once, and then both it and its successor show', async () => {
  const { work, type } = openSite();
  work(1);
  await type('bank 12');
  expect(await type('bank take-back 1 --reason Wrong bag')).toMatch(/^deposit 1 is taken back/);
  await type('bank 12');
  expect(await type('bank take-back 1 --reason again')).toMatch(/already taken back/);
  expect(await type('bank 12 --shifts 1')).toMatch(/already in deposit 2/);
  expect(await type('deposits')).toMatch(
    /^every closed shift is deposited\ndeposit 2, .*\ndeposit 1, .*\n {2}taken back .* by operator: "Wrong bag"$/,
  );
});

it('names the money in no drawer until an added amount covers it, and again if that is taken back', async () => {
  const { run, sell, work, type } = openSite();
  const readNoDrawer = async () => (await type('deposits')).split('\n').filter((line) => /no drawer|check "/.test(line));
  const sale = sell(3);
  sell(1, { payment: { kind: 'card' } });
  sell(2, { payment: { kind: 'check', reference: '88' } });
  await readNoDrawer();
  run({ op: 'void', sale, tickets: [{ event: 'match', number: 1 }], clerk: 'operator' });
  const named = ['in no drawer, and not included: $24.00 in cash, from kiosk 1', '  check "88", sale 4-1: $24.00'];
  work(1);
  await type('bank 12');
  expect(await readNoDrawer()).toEqual(named);
  expect(await type('bank 48 --add 48')).toMatch(/needs a reason/);
  expect(await type('bank 48 --add -1 --reason x')).toMatch(/--add is an amount/);
  expect(await type('bank 48 --add 48 --reason Sold without a shift')).toMatch(/0 shifts, \$48.00 .*\$48.00 added/);
  work(1);
  await type('bank 12');
  expect(await readNoDrawer()).toEqual([]);
  await type('bank take-back 2 --reason mistake');
  expect(await readNoDrawer()).toEqual(named);
});

describe('a site with shifts from before the update', () => {
  function update() {
    const site = openSite(4);
    site.sell(7, { at: NOON });
    for (const day of [0, 1, 2]) site.work(day + 1, { at: NOON + day * DAY_MS + 11 * HOUR_MS });
    site.shop.apply(site.shop.applied + 1, { kind: 'version', version: 5 });
    site.work(4, { at: NOON + 2 * DAY_MS + 11.5 * HOUR_MS });
    return site;
  }

  it('is asked once up to which day they are banked', async () => {
    const { type } = update();
    expect(await type('deposits')).toMatch(/^closed before the update: 3 shifts, from 02.06.2027 to 02.08.2027; .*bank earlier/);
    expect(await type('bank 120')).toMatch(/answer that first/);
    expect(await type('bank earlier 2/7/2027')).toMatch(/^deposit 1: 2 shifts, \$36.00/);
    expect(await type('deposits')).toMatch(
      /^not yet deposited: \$84.00 .*\n.*\n.*\ndeposit 1, .* 2 shifts up to 02.07.2027: \$36.00 [^\n]*$/,
    );
    expect(await type('bank earlier today')).toMatch(/no shift from before the update is in question/);
  });

  it('is asked again if the answer is taken back, and can’t cover a newer shift with it', async () => {
    const { type } = update();
    await type('bank earlier 2/6/2027');
    await type('bank take-back 1 --reason wrong day');
    expect(await type('bank earlier today')).toMatch(/^deposit 2: 3 shifts, \$72.00/);
  });

  it('may say that none is', async () => {
    const { shop, type } = update();
    expect(await type('bank earlier NONE')).toBe('no earlier shift is banked');
    expect(await type('deposits')).toMatch(/^not yet deposited: \$120.00 .*in no drawer, and not included: \$84.00/s);
    expect(new ShopState(shop.snapshot()).deposits.isAsking).toBe(false);
  });
});
