/** Takes every kind of payment through every way of giving tickets back, and compares all that names an amount with the test's own drawers. */

import { expect, it } from 'vitest';
import { quoteRefund, type RefundFacts } from '../../../../shared/api/refundQuote';
import type { Command } from '../../../../shared/commands';
import type { VoidCommand, VoidResponse } from '../../../../shared/commands/sales/void.format';
import { HOUR_MS, UNDO_WINDOW_MS } from '../../../../shared/constants';
import { PAYMENT_KINDS } from '../../../../shared/domain/money/money';
import { CATALOGUES } from '../../../../shared/i18n';
import { formatMoney } from '../../../../shared/i18n/formatters';
import { listDrawerTables } from '../../../../shared/reports/drawers';
import { createReportText } from '../../../../shared/reports/text';
import { shiftsWords } from '../../../../shared/terminal/money/shifts';
import { byDepth } from '../../../../shared/testing/depth';
import { VENUE_SETTINGS } from '../../../../shared/testing/venue';
import { ShopState } from '../../../core/tickets';
import { applyOne, bootstrap, event, type PartialCommand } from '../../../core/tickets/fixtures';
import { layOutReceipt } from '../../../io/printing/receipt';
import { readSlip } from '../../../io/printing/testing/slip';
import { Reports, type ReportsDeps } from '../../../reports/reports';
import { Random } from '../../../simulator/random';
import type { HandlerDeps } from '../handler';
import { Submitter } from '../submitter';
import { findRefundFacts, voidSale } from './refund';

const SEEDS = Array.from({ length: byDepth({ quick: 1, all: 3, nightly: 20 }) }, (_, seed) => seed);
const STEPS = ['refund', 'undo', 'late undo', 'failed', 'failed, cash taken'] as const;
const CASES = [...PAYMENT_KINDS, 'cash instead' as const].flatMap((kind) =>
  STEPS.flatMap((step) => [false, true].flatMap((isClosed) => [1, 2].map((kiosk) => ({ kind, step, isClosed, kiosk })))),
);
const [FLOAT, CASH_PART] = [10_000, 2_000];

type Case = (typeof CASES)[number];

/** Ann sells three tickets from Smith's hold in shift 1 at kiosk 1. Shift 2 is open at kiosk 2. */
function openSite(kind: Case['kind'], currency: string, version: number) {
  const price = kind === 'free' ? 0 : 1_203;
  const site = { ...VENUE_SETTINGS, id: 'arena', place: 'Arena', currency };
  const shop = new ShopState();
  const first = bootstrap({ ...event('match', 9), categories: [{ id: 'adult', name: 'Adult', price }] });
  shop.apply(1, { ...first, locality: { ...first.locality, currency }, version });
  const run = (command: PartialCommand) => {
    const result = applyOne(shop, { clerk: 'ann', at: shop.now, ...command });
    if (!result.ok) throw new Error(result.message);
    return result;
  };
  for (const kiosk of [1, 2]) run({ op: 'shift', action: { kind: 'open', float: FLOAT }, kiosk });
  run({ op: 'hold', action: { kind: 'make', event: 'match', n: 3, for: 'Smith', until: new Date(HOUR_MS).toISOString() } });
  const isReferenced = kind === 'check' || kind === 'invoice';
  const payment = isReferenced
    ? { kind, reference: '7' }
    : kind === 'split'
      ? { kind, cash: CASH_PART }
      : { kind: kind === 'cash instead' ? ('card' as const) : kind };
  run({ op: 'buy', items: [{ event: 'match', category: 'adult', n: 3 }], hold: '4.1', payment, shift: 1 });
  if (kind === 'cash instead') run({ op: 'payment', sale: '5.1', payment: { kind: 'cash' } });

  /** Asks the question at a kiosk, and sends the request that goes with it. */
  const giveBack = async (kiosk: number, at: number, wish: Parameters<typeof quoteRefund>[2], paid: RefundFacts['paid'] = null) => {
    const engine = { shop, siteTime: at, findSale: (id: string) => shop.sale(id) };
    const request = async (command: Command) => ({ kind: 'applied', result: run({ ...command, at }) });
    const parts = { self: { id: kiosk }, engine, cards: { findPaid: () => paid }, driver: { request } } as unknown as HandlerDeps;
    const deps = { ...parts, submitter: new Submitter(parts) };
    const quote = quoteRefund(shop.sale('5.1')!, findRefundFacts('5.1', 'ann', deps)!, wish);
    const base = { requestId: `back-${shop.applied}`, kiosk, clerk: 'ann', issued: shop.applied, at };
    const command = voidSale.build({ op: 'void', sale: '5.1', tickets: wish.tickets, ...quote.fields }, base, deps) as VoidCommand;
    expect(shop.requiresNewerVersion(command)).toBe(false);
    return { quote, response: (await voidSale.send!(command, deps, {})).response as VoidResponse };
  };
  return { shop, site, price, run, giveBack };
}

const toTickets = (numbers: readonly number[]) => numbers.map((number) => ({ event: 'match', number }));

async function play({ kind, step, isClosed, kiosk }: Case, random: Random): Promise<void> {
  const [currency, version] = [random.pick(['USD', 'CHF']), random.pick([4, 5, 5])];
  const isUndoing = step === 'undo' || step === 'late undo';
  const earlier = random.pick([[], [], [1]]);
  const numbers = [1, 2, 3].slice(earlier.length, isUndoing ? 3 : random.pick([2, 3, 3]));
  const { shop, site, price, run, giveBack } = openSite(kind, currency, version);

  // The test's own books. The card gets its money back first.
  const toCoins = (cents: number) => (currency === 'CHF' ? Math.round(cents / 5) * 5 : cents);
  const paidFor = (n: number) => {
    const cents = n * price;
    if (kind === 'split' && cents > CASH_PART) return { cash: CASH_PART, card: cents - CASH_PART, billed: 0 };
    const [card, billed] = [kind === 'card' ? cents : 0, kind === 'check' || kind === 'invoice' ? cents : 0];
    return { cash: toCoins(cents - card - billed), card, billed };
  };
  const between = (from: number, to: number) => {
    const [more, less] = [paidFor(from), paidFor(to)];
    return { cash: more.cash - less.cash, card: more.card - less.card, billed: more.billed - less.billed };
  };
  const left = 3 - earlier.length;
  const [before, part] = [between(3, left), between(left, left - numbers.length)];
  const isHandedBack = kind === 'check' && numbers.length === 3 && !isClosed;
  const awaitsUpdate = version === 4 && step === 'failed, cash taken' && part.cash > 0 && part.card > 0;
  const hasFailed = step.startsWith('failed') && !isHandedBack && !awaitsUpdate;
  const neverPaid = { cash: step === 'failed' ? part.cash : 0, card: hasFailed ? part.card : 0, billed: hasFailed ? part.billed : 0 };
  const due = {
    cash: part.cash - neverPaid.cash,
    card: part.card - neverPaid.card,
    check: isHandedBack ? part.billed : 0,
    owed: hasFailed || isHandedBack ? 0 : part.billed,
  };
  const noLongerOwed = hasFailed ? before.billed : 0;
  const drawers = [
    { cash: FLOAT + paidFor(left).cash - neverPaid.cash, card: paidFor(left).card - neverPaid.card },
    { cash: FLOAT, card: 0 },
    { cash: FLOAT, card: 0 },
  ];
  const close = (shift: number) => {
    const checks = kind === 'check' && shift === 1 && !isHandedBack ? ['5.1'] : [];
    run({ op: 'shift', action: { kind: 'close', shift, counted: drawers[shift - 1]!.cash, checks } });
  };

  if (earlier.length > 0) await giveBack(1, 0, { tickets: toTickets(earlier) });
  if (isClosed) {
    close(1);
    run({ op: 'shift', action: { kind: 'open', float: FLOAT } });
  }
  const zReport = () => {
    const { totals, expected, closed } = shop.shifts.view(1)!;
    return closed && [totals, expected, closed.difference];
  };
  const filed = zReport();
  const failure = step.startsWith('failed') && { unpaid: true as const, cashTaken: step !== 'failed' || undefined };
  const wish = isUndoing ? { undo: true as const } : { tickets: toTickets(numbers), ...failure };
  const { quote, response } = await giveBack(kiosk, step === 'undo' ? UNDO_WINDOW_MS : UNDO_WINDOW_MS + 1, wish);
  const drawer = drawers[kiosk === 2 ? 1 : isClosed ? 2 : 0]!;
  [drawer.cash, drawer.card] = [drawer.cash - due.cash, drawer.card - due.card];

  const failed = neverPaid.cash + neverPaid.card + neverPaid.billed;
  expect({ check: 0, owed: 0, ...quote.back }, 'the question').toMatchObject(due);
  expect(quote, 'the question').toMatchObject({ failed, noLongerOwed, awaitsUpdate, asksAboutCash: Boolean(failure) && part.cash > 0 });
  expect(quote.fields.undo, 'the permission').toBe((step === 'undo' && kiosk === 1) || undefined);
  expect([response.refund, response.noLongerOwed ?? 0], 'the result').toEqual([quote.back, noLongerOwed]);
  expect(response.restored?.n, 'the hold').toBe(isUndoing ? numbers.length : undefined);
  expect(zReport(), 'the Z report').toEqual(filed);

  const { paper, checks } = CATALOGUES.en;
  const receipt = readSlip(layOutReceipt(shop.sale('5.1')!, 0, { site, clerks: [], language: 'en' })).replaceAll(/\s/g, ' ');
  const rows = {
    [paper.refund.cash]: -before.cash - due.cash,
    [paper.refund.card]: -before.card - due.card,
    [checks.handedBack]: -due.check,
    [checks.owed]: -before.billed - due.owed,
    [checks.noLongerOwed]: noLongerOwed,
    [paper.refund.unpaid]: -failed - noLongerOwed,
  };
  for (const [label, cents] of Object.entries(rows))
    if (cents === 0) expect(receipt).not.toContain(`${label} `);
    else expect(receipt).toContain(`${label} ${formatMoney(cents, site)}`.replaceAll(/\s/g, ' '));

  for (const { shift } of shop.shifts.openShifts) close(shift);
  const state = random.chance(0.5) ? shop : new ShopState(shop.snapshot());
  const history = { range: async () => [] };
  const reports = new Reports({
    shop: () => state,
    now: () => state.now,
    history,
    venueSettings: () => site,
    kioskName: String,
  } as unknown as ReportsDeps);
  const report = (await reports.report({})).drawers!;
  const { statement, shifts, cards, owed, referenced } = report;
  expect(statement.lines, 'the statement').toMatchObject({ unexplained: 0, noDrawer: 0, countedElsewhere: 0, takenElsewhere: 0, over: 0 });
  for (const { shift, expected, card, reductions } of shifts) {
    expect({ cash: expected, card }, `shift ${shift}`).toEqual(drawers[shift - 1]);
    expect(cards.reduce((sum, row) => sum + (row.shift === shift ? row.cents : 0), 0)).toBe(card);
    const { refunds, totals } = await reports.shiftReport(state.shifts.view(shift)!);
    expect(
      refunds.reduce((sum, { cash, card: toCard }) => sum + cash + toCard, 0),
      'the list on the Z report',
    ).toBe(totals.back.cash.cents + totals.back.card.cents + (shift === 1 ? shop.sale('5.1')!.payment.rounding : 0) - totals.rounding);
    if (drawers[shift - 1] === drawer && due.cash > 0) expect(reductions.undo.cents + reductions.refund.cents).toBeGreaterThan(0);
  }
  expect(
    owed.map(({ cents }) => cents),
    'what is owed',
  ).toEqual([before.billed, due.owed - noLongerOwed].filter((cents) => cents !== 0));
  expect((statement.refundedChecks ?? 0) - statement.lines.check, 'the checks').toBe(statement.lines.checks);
  if (neverPaid.billed > 0) expect(receipt, 'the title of the receipt').not.toContain(paper.refundReceipt.toUpperCase());
  if (failed > 0 && isClosed) {
    const tables = listDrawerTables(report, undefined, createReportText(CATALOGUES.en, site, {}, reports));
    const changes = tables.find(({ title }) => title === CATALOGUES.en.reports.drawerFigures.changes);
    expect(changes?.rows, 'the changes since the Z report').not.toEqual([]);
    const typed = shiftsWords.formatResponse({ ok: true, op: 'shifts', shifts: [await reports.shiftReport(state.shifts.view(1)!)] }, site);
    expect(typed, 'the client').toContain('since closing');
  }
  if (kind === 'check') expect(referenced[0]!.fate).toBe(isHandedBack ? 'handedBack' : hasFailed ? 'failed' : 'tickedOff');
}

it.for(SEEDS)('the question, the result, the receipt and the reports agree with the drawers: seed %i', async (seed) => {
  const random = new Random(seed);
  for (const one of CASES)
    await play(one, random).catch((cause) => {
      throw new Error(JSON.stringify(one), { cause });
    });
});

it.for([
  ['nothing', { cash: 0, card: 0 }],
  ['cash', { cash: 3_609, card: 0 }],
] as const)('gives back what the outbox knows to have been paid: %s', async ([paid, refund]) => {
  for (const wish of [{}, { unpaid: true, cashTaken: true }] as const) {
    const { quote, response } = await openSite('split', 'USD', 5).giveBack(1, 0, wish, paid);
    expect([quote.back, response.refund, quote.asksAboutCash]).toMatchObject([refund, refund, false]);
  }
});

it('owes nothing for the other tickets of a check that has bounced', async () => {
  const { giveBack } = openSite('check', 'USD', 5);
  await giveBack(1, 0, { tickets: toTickets([1]), unpaid: true });
  expect((await giveBack(1, 0, {})).response).toMatchObject({ unpaid: true, refund: { cash: 0, card: 0 } });
});

it('pays the cash of a failed payment only from an open drawer that has it', () => {
  const { shop, run } = openSite('split', 'USD', 5);
  const refund = { op: 'void', sale: '5.1', unpaid: true, cashTaken: true, kiosk: 2, shift: 2 } as const;
  run({ op: 'shift', action: { kind: 'drop', shift: 2, cents: FLOAT - CASH_PART + 1 } });
  expect(applyOne(shop, refund)).toMatchObject({ said: { code: 'refund_short' } });
  run({ op: 'shift', action: { kind: 'close', shift: 2, counted: 0 } });
  expect(applyOne(shop, refund)).toMatchObject({ said: { code: 'shift_closed' } });
});
