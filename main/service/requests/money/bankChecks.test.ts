import { describe, expect, it } from 'vitest';
import type { Response } from '../../../../shared/api/responses';
import { CHECKS_PER_SHIFT_MAX } from '../../../../shared/domain/money/bankChecks';
import { getLatestCount } from '../../../../shared/domain/money/shifts';
import { listChecks, listInvoices, ShopState } from '../../../core/tickets';
import { applyOne, bootstrap, buy, event } from '../../../core/tickets/fixtures';
import { TestBoxOffice } from '../../../core/tickets/testing/office';
import { formatResponse } from '../../../io/client/format';
import { createTypedKiosk } from '../testing/typedKiosk';

/** A kiosk whose shift 1 has $100, a check of $36 (sale 3-1), one of $12 (4-1) and an invoice of $24 (5-1). */
async function start(version = 4) {
  const shop = new ShopState();
  shop.apply(1, { ...bootstrap(event('match', 500)), version });
  const { type, send } = createTypedKiosk(shop);
  const say = async (line: string) => {
    const response = await type(line);
    return response.ok ? formatResponse(response as Response, shop.venueSettings!).replace(/\n +/g, ' ') : response.message;
  };
  await say('shift open 100');
  const sold =
    version < 4
      ? []
      : [
          await say('buy 3 match --pay check --reference 1042'),
          await say('buy 1 match --pay check --reference 007'),
          await say('buy 2 match --pay invoice --reference Music Department'),
        ];
  const shift = (number = 1) => shop.shifts.view(number)!;
  const checks = () => listChecks(shop, shift()).map(({ reference, isMissing }) => (isMissing ? `${reference} missing` : reference));
  return { shop, say, send, sold, shift, checks };
}

describe('a sale by check or on invoice', () => {
  it('is neither cash nor card, and keeps its reference in a snapshot', async () => {
    const { shop, sold, shift } = await start();
    expect(sold[0]).toContain('$36.00 by check 1042 (sale 3-1)');
    expect(sold[2]).toContain('$24.00 on invoice to Music Department (sale 5-1)');
    expect(shift()).toMatchObject({
      expected: 10_000,
      totals: {
        sold: { cash: { sales: 0 }, card: { cents: 0 }, check: { sales: 2, tickets: 4, cents: 4_800 }, invoice: { cents: 2_400 } },
      },
    });
    const restored = new ShopState(shop.snapshot());
    expect(restored.sale('4.1')!.payment).toEqual({ kind: 'check', given: 1_200, change: 0, rounding: 0, reference: '007' });
    expect(listInvoices(restored, shift())).toMatchObject([{ sale: '5.1', reference: 'Music Department', cents: 2_400 }]);
  });

  it.each([
    ['buy 1 --pay check', "give the check's number"],
    ['buy 1 --pay invoice', 'say who is billed'],
    ['buy 1 --reference 1042', '--reference is for a check or an invoice'],
    ['buy 1 --pay card --reference 1042', '--reference is for a check or an invoice'],
    ['buy 1 --pay check --reference 1 --given 20', '--given is for cash'],
    [`buy 1 --pay check --reference ${'1'.repeat(61)}`, 'at most 60 letters'],
    ['payment 3-1 invoice', 'say who is billed'],
    ['shift close 100', 'the drawer should have these checks: 1042, 007'],
    ['shift close 100 --checks 1042,7', 'shift 1 has no check 7'],
    ['shift close 100 --checks 1042,1042', 'shift 1 has no check 1042, or has it less often'],
    ['shift close 100 --checks 5-1', 'shift 1 has no check 5-1'],
  ])('`%s` is refused, and changes nothing', async (line, why) => {
    const { shop, say } = await start();
    const { hash } = shop;
    expect(await say(line)).toContain(why);
    expect(shop.hash).toBe(hash);
  });

  it('waits for the update, before which a shift has no totals that an older kiosk could not read', async () => {
    const { shop, say, shift } = await start(3);
    expect(shop.requiresNewerVersion({ ...buy('a', '1 match'), payment: { kind: 'invoice', reference: 'Art' } })).toBe(true);
    const edit = { ...buy('a', '1 match'), op: 'payment', sale: '3.1', payment: { kind: 'check', reference: '1' } } as const;
    expect(shop.requiresNewerVersion(edit)).toBe(true);
    await say('buy 1');
    expect(Object.keys(shift().totals.sold)).toEqual(['cash', 'card', 'free']);
    expect(await say('shift close 112 --checks none')).toContain('difference $0.00');
  });

  it('needs the network', () => {
    for (const kind of ['check', 'invoice'] as const)
      expect(new TestBoxOffice().planSale('a', '1 match', { payment: { kind, reference: '1' } })).toMatchObject({
        said: { code: 'check_needs_network' },
      });
  });

  it('is refused beyond as many checks as a closing can tick off', async () => {
    const { shop, say, send, shift } = await start();
    for (let count = 2; count < CHECKS_PER_SHIFT_MAX; count += 1) await say(`buy 1 --pay check --reference ${count}`);
    for (const line of ['buy 1 --pay check --reference 1', 'payment 5-1 check --reference 1'])
      expect(await say(line)).toContain('at most 200 checks');
    expect(await say('payment 3-1 check --reference 1043')).toBe('sale 3-1: $36.00 by check 1043');
    const checks = listChecks(shop, shift()).map(({ sale }) => sale);
    expect(await send({ op: 'shift', action: { kind: 'close', counted: 10_000, checks } })).toMatchObject({ closed: { difference: 0 } });
  });
});

describe('closing', () => {
  it.each([
    ['100 --checks 1042, 007', '$100.00 expected, $100.00 counted, difference $0.00; $48.00 in checks', ['1042', '007']],
    [
      '100 --checks 4-1',
      '($36.00 of it for missing checks), $100.00 counted, difference -$36.00; $12.00 in checks',
      ['1042 missing', '007'],
    ],
    ['148 --checks none', '$148.00 counted, difference $0.00', ['1042 missing', '007 missing']],
  ])('with %s', async (words, outcome, listed) => {
    const { say, checks } = await start();
    const line = `shift close ${words} --shift 1 --id a`;
    expect(await say(line)).toContain(outcome);
    expect(await say(line)).toContain(outcome);
    expect(checks()).toEqual(listed);
  });

  it('takes a check for missing if the command does not name it', async () => {
    const { shop } = await start();
    const result = applyOne(shop, { op: 'shift', action: { kind: 'close', shift: 1, counted: 10_000 } });
    expect(result).toMatchObject({ closed: { difference: -4_800 } });
  });

  it('is corrected by a recount that finds a check, which a later recount of the cash keeps', async () => {
    const { shop, say, shift, checks } = await start();
    await say('shift close 100 --checks 007');
    expect(await say('recount 100 --shift 1 --checks 007,1042 --reason Under the tray')).toContain('difference $0.00; $48.00 in checks');
    expect(await say('recount 99 --shift 1 --reason Mistyped')).toContain('difference -$1.00; $48.00 in checks');
    expect([checks(), shift().closed!.difference]).toEqual([['1042', '007'], -3_600]);
    expect(getLatestCount(new ShopState(shop.snapshot()).shifts.view(1)!.closed!).difference).toBe(-100);
  });
});

describe('a refund', () => {
  it.each([
    ['void 3-1', 'the check of $36.00 (hand it back)', ['007']],
    ['void 3-1 --payment-failed', 'payment failed; refunded nothing', ['007']],
    ['void 3-1 --ticket 1', '$12.00 (owed by the business office)', ['1042', '007']],
    ['void 3-1 --ticket 1; void 3-1', '$24.00 (owed by the business office)', ['1042', '007']],
    ['void 5-1', '$24.00 (owed by the business office)', ['1042', '007']],
  ])('is never cash: %s', async (lines, outcome, listed) => {
    const { say, shift, checks } = await start();
    let said = '';
    for (const line of lines.split('; ')) said = await say(line);
    expect(said).toContain(outcome);
    expect([checks(), shift().expected, shift().totals.back.cash.sales, shift().totals.back.card.cents]).toEqual([listed, 10_000, 0, 0]);
  });

  it('at another kiosk takes a whole check out of its own drawer', async () => {
    const { shop, shift, checks } = await start();
    applyOne(shop, { op: 'shift', kiosk: 2, action: { kind: 'open', float: 0 } });
    expect(applyOne(shop, { op: 'void', kiosk: 2, sale: '3.1', shift: 2 })).toMatchObject({ refund: { cash: 0, check: 3_600 } });
    expect([checks(), shift(1).totals.back.check?.cents, shift(2).totals.back.check]).toEqual([['007'], 3_600, undefined]);
    expect(shop.sale('3.1')!.reversals).toMatchObject([{ isHandedBack: true }]);
    expect(shop.sale('3.1')!.reversals[0]).not.toHaveProperty('unpaid');
  });

  it.each([
    ['void 3-1', '$36.00 (owed by the business office)'],
    ['void 3-1 --payment-failed', 'refunded nothing'],
  ])('after closing changes no deposit: %s', async (line, outcome) => {
    const { say, shift, checks } = await start();
    await say('shift close 100 --checks 1042,007');
    await say('shift open 0');
    expect(await say(line)).toContain(outcome);
    expect(getLatestCount(shift().closed!)).toMatchObject({ difference: 0, checks: { foundCents: 4_800 } });
    expect([checks(), shift(2).expected]).toEqual([['1042', '007'], 0]);
  });
});

it('an edit moves a sale between all kinds, and records what it has taken from the drawer', async () => {
  const { shop, say, shift, checks } = await start();
  const steps = [];
  for (const words of ['cash', 'check --reference 9', 'check --reference 10', 'card', 'invoice --reference Art']) {
    await say(`payment 3-1 ${words}`);
    const { cents, checks: change = 0 } = shop.shifts.corrections.at(-1)!;
    steps.push([shift().expected, checks().join(), shop.sale('3.1')!.payment.reference, cents, change]);
  }
  expect(steps).toEqual([
    [13_600, '007', undefined, 3_600, -3_600],
    [10_000, '9,007', '9', -3_600, 3_600],
    [10_000, '10,007', '10', 0, 0],
    [10_000, '007', undefined, 0, -3_600],
    [10_000, '007', 'Art', 0, 0],
  ]);
});

it.each([
  ['1042', 'name each sale that it pays for: 3-1,6-1'],
  ['1042,1042', '$60.00 in checks'],
  ['1042,3-1', '$60.00 in checks'],
  ['3-1', '($36.00 of it for missing checks)'],
])('one check for two sales needs a tick for each: --checks %s', async (names, outcome) => {
  const { say } = await start();
  await say('buy 2 match --pay check --reference 1042');
  expect(await say(`shift close 100 --checks ${names}`)).toContain(outcome);
});

it('a check that bounces after a partial refund ends what was owed', async () => {
  const { say } = await start();
  await say('void 3-1 --ticket 1');
  expect(await say('void 3-1 --payment-failed')).toContain('the $12.00 refunded earlier is no longer owed');
});
