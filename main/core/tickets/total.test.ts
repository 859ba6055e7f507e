// @slow: it runs for seconds.

import { expect, it } from 'vitest';
import { describeLoggedCommand, describeOutcome } from '../../../shared/api/commandText';
import { exportSchema } from '../../../shared/api/reports';
import type { ShowResponse } from '../../../shared/api/responses';
import { ZERO_BALLOT } from '../../../shared/ballot';
import { LOGGED_COMMANDS } from '../../../shared/commands';
import { CATALOGUES } from '../../../shared/i18n';
import { toEnglish } from '../../../shared/i18n/messages';
import { byDepth } from '../../../shared/testing/depth';
import { formatLogEntry, ShowText } from '../../io/client/showText';
import { toLogEntryView } from '../../io/history/logEntryView';
import { handInSchema, summarizeHandIn, toHandIn } from '../../maintenance/handIn';
import { HistoryVerifier } from '../../maintenance/operator/historyVerifier';
import { Reports } from '../../reports/reports';
import { listLeftovers } from '../../service/status/leftovers';
import { findLostHoldsWarning, listMissingReserveWarnings, listReserveAlarms } from '../../service/status/reserveViews';
import { Random } from '../../simulator/random';
import type { AppliedEntry } from '../formats/appliedEntry';
import { ShopState } from './index';
import { LogGenerator } from './testing/generate';

const SLOT_COUNT = 80;
const SNAPSHOT_INTERVAL = 10;
/** A log takes about two seconds. To repeat one, set `QK_FIRST_SEED` to its seed and `QK_SEEDS` to 1. */
const SEED_COUNT = Number(process.env.QK_SEEDS ?? byDepth({ quick: 1, all: 10, nightly: 300 }));
const FIRST_SEED = Number(process.env.QK_FIRST_SEED ?? 1);

/** Applies a generated log, and does with it all that a kiosk does. Returns the kinds of commands that have succeeded. */
async function runLog(seed: number): Promise<string[]> {
  const [shop, verifier] = [new ShopState(), new HistoryVerifier()];
  const generator = new LogGenerator(new Random(seed), shop);
  const entries: AppliedEntry[] = [];
  /** A kiosk that restarts from its snapshot again and again. */
  let restarted = new ShopState();
  for (let slot = 1; slot <= SLOT_COUNT; slot += 1) {
    const value = generator.next();
    const results = shop.apply(slot, value);
    generator.learn(value, results);
    const entry = { slot, ballot: ZERO_BALLOT, value, results, hash: shop.hash };
    entries.push(entry);
    expect(verifier.verify(JSON.parse(JSON.stringify(entry)))?.what, `the audit of slot ${slot}`).toBeUndefined();
    restarted.apply(slot, value);
    expect(restarted.hash, `the hash of a restarted kiosk in slot ${slot}`).toBe(shop.hash);
    if (slot % SNAPSHOT_INTERVAL === 0) restarted = new ShopState(restarted.snapshot());
  }
  expect((await verifier.computeTotals()).slots).toBe(SLOT_COUNT);
  show(shop, entries);
  await report(shop, entries);
  const handIn = handInSchema.parse(await toHandIn('uid', shop));
  await summarizeHandIn(handIn, {
    history: { readHash: async () => null, readEntries: async () => [] },
    self: { id: 1 },
    engine: { shop, config: { dataFolder: '' } },
    files: { site: { uid: 'uid' } },
  });
  return entries.flatMap(({ results }) => results.flatMap(({ ok, op }) => (ok ? op : [])));
}

function show(shop: ShopState, entries: readonly AppliedEntry[]): void {
  const site = { ...shop.venueSettings!, events: shop.events(), packages: [...shop.packages.values()], clerks: [] };
  const views = entries.map(toLogEntryView);
  for (const view of views) formatLogEntry(view, site);
  for (const messages of Object.values(CATALOGUES))
    for (const command of views.flatMap(({ commands }) => commands))
      for (const describe of [describeLoggedCommand, describeOutcome]) describe(command, { ...site, messages });
  const state = { ...site, applied: shop.applied, members: [], reserves: [], heldBack: shop.reserves.frozen.view() };
  new ShowText({ op: 'show', all: true }, { ok: true, op: 'show', state } as unknown as ShowResponse, site).formatState();
  for (const warning of [...listReserveAlarms(shop, []), ...listMissingReserveWarnings(shop), findLostHoldsWarning(shop) ?? []].flat())
    toEnglish(warning);
  listLeftovers(shop, Date.UTC(2027, 5), () => true);
}

async function report(shop: ShopState, entries: readonly AppliedEntry[]): Promise<void> {
  const reports = new Reports({
    shop: () => shop,
    now: () => Date.UTC(2027, 5),
    listUnreportedSales: () => [],
    history: { range: async (from, to) => entries.slice(from - 1, to).map(toLogEntryView) },
    kioskName: String,
    readCode: () => ({ ok: false, why: { code: 'stopped', values: [] } }),
    site: 'test',
    venueSettings: () => shop.venueSettings!,
  });
  for (const { shape } of exportSchema.options)
    await reports.exportCsv(exportSchema.parse({ what: shape.what.value, ...('query' in shape && { query: {} }) }), 'en');
  await reports.membershipChanges();
  for (const shift of shop.shifts.list(null, 10)) await reports.shiftReport(shift);
}

it('every command that the log accepts can be applied, saved, shown, reported and audited', {
  timeout: 120_000 + SEED_COUNT * 30_000,
}, async () => {
  const succeeded = new Set<string>();
  for (let seed = FIRST_SEED; seed < FIRST_SEED + SEED_COUNT; seed += 1) {
    const ops = await runLog(seed).catch((cause: Error) => Promise.reject(new Error(`seed ${seed}: ${cause.message}`, { cause })));
    for (const op of ops) succeeded.add(op);
  }
  // A generator whose commands are all refused would prove little.
  if (SEED_COUNT >= 10) expect(LOGGED_COMMANDS.map(({ op }) => op).filter((op) => !succeeded.has(op))).toEqual([]);
});
