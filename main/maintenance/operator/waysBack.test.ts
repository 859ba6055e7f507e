// @slow: it runs for seconds.

import { randomInt } from 'node:crypto';
import { cp, readFile, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { buffer } from 'node:stream/consumers';
import { gunzipSync } from 'node:zlib';
import { beforeEach, describe, expect, it, vi } from 'vitest';
import { formatMoney } from '../../../shared/i18n/formatters';
import { toEnglish } from '../../../shared/i18n/messages';
import { byDepth, DEPTH, moreAtNight } from '../../../shared/testing/depth';
import { tempPath } from '../../../shared/testing/folder';
import { unwrap } from '../../app/cli/command';
import type { LedgerRecord } from '../../core/formats/ledger';
import { listUsedNumbers } from '../../core/tickets';
import { offlineSale } from '../../core/tickets/fixtures';
import * as ledger from '../../core/tickets/ledger';
import { readHistory, readStoredLog } from '../../io/history/dataFolder';
import { readKeys } from '../../io/site/keyFiles';
import { generateKeys } from '../../io/site/keys';
import { locateKiosk } from '../../io/site/load';
import { LEDGER_FILE } from '../../io/storage/ledgerFile';
import { Random } from '../../simulator/random';
import { OldLedgers } from '../handIn';
import * as ledgers from '../handIn/ledgers/ledgers';
import { type TestLog, UID } from '../handIn/testing/log';
import { writeBackup } from './backup';
import { decryptFile } from './encryptedFile';
import { inspectBackup, restoreAsNewSite } from './newSite';
import { readOfflineWork } from './offlineWork';
import { openHandIn } from './openHandIn';
import { forgeBackup } from './testing/forge';
import { GUEST_LIST, OfflineEvening } from './testing/offlineEvening';
import { copyTestSite, openStore, useCheapKeyDerivation } from './testing/sold';

const CODE = '7QK2M-0DX9T-ZB41H-RW6NE';

let siteFile: string;
let pathCount = 0;
const newPath = () => tempPath(String(++pathCount));
beforeEach(async () => {
  useCheapKeyDerivation();
  siteFile = await copyTestSite(tempPath('site'), 1);
});

async function writeFolder({ entries }: TestLog, records: readonly LedgerRecord[]): Promise<string> {
  const folder = newPath();
  const store = await openStore(folder);
  await store.archive.append(entries);
  await store.appendToLedger(records);
  await store.close();
  return folder;
}

async function backUp(data: string, notes: string[] = []): Promise<string> {
  const file = newPath();
  notes.push(...unwrap(await writeBackup(unwrap(await locateKiosk(1, { site: siteFile, data })), file, CODE)).notes);
  return file;
}

/** Brings the ledger in a folder or a file back into a log. Returns what the operator is told, or throws the refusal. */
type Way = (site: TestLog, source: string) => Promise<string>;

const runImport: Way = async (site, source) => {
  const handIn = await openHandIn(source, null, CODE);
  if ('code' in handIn) throw new Error(toEnglish(handIn));
  const report = await site.enter(handIn, undefined, 'unanswered');
  if (!report.ok) throw new Error(report.message);
  return report.differences === null ? '' : readFile(report.differences, 'utf8');
};

/** The source must have all of `site`, which then goes on as the restored log. */
const restore: Way = async (site, source) => {
  const options = { self: { host: '127.0.0.1', port: 7409 }, unseen: new Map(), data: newPath() };
  const { notes } = unwrap(await restoreAsNewSite(unwrap(await inspectBackup(source, CODE)), options));
  for await (const { slot, value } of readHistory((await readStoredLog(options.data)).history))
    if (slot > site.shop.applied) site.apply(value);
  return notes.join('\n');
};

const throughBackup =
  (way: Way): Way =>
  async (site, folder) => {
    const notes: string[] = [];
    const told = await way(site, await backUp(folder, notes));
    // Whoever uses a backup may not have seen it being made.
    if (notes.length > 0) expect(told).toMatch(/may be missing|is damaged/);
    return [...notes, told].join('\n');
  };

const WAYS: Record<string, Way> = {
  'import of the folder': runImport,
  'import of the ledger': (site, folder) => runImport(site, path.join(folder, LEDGER_FILE)),
  'import of the backup': throughBackup(runImport),
  'restore of the folder': restore,
  'restore of the backup': throughBackup(restore),
  async 'setting the data aside'(site, folder) {
    const [dataFolder, lines] = [newPath(), ['']];
    const [from, to] = [path.join(folder, LEDGER_FILE), path.join(dataFolder, 'aside', '1', LEDGER_FILE)];
    await cp(from, to);
    const old = new OldLedgers(
      { ...site, engine: { shop: site.shop, isOnline: true, config: { dataFolder } }, log: (line) => lines.push(line) },
      { newRequestId: () => '', buildBaseFields: () => site.buildBaseFields(), submit: site.createSubmit() },
    );
    await old.load();
    await old.tick();
    expect(await readFile(to, 'utf8')).toBe(await readFile(from, 'utf8'));
    return lines.join('\n');
  },
};
const NAMES = ['reconnecting', ...Object.keys(WAYS)];

function readBooks({ shop }: TestLog, evening: OfflineEvening) {
  const guests = listUsedNumbers(shop, GUEST_LIST.list, 'match', [1, 2, 3]).length;
  const { sold, inside = 0 } = shop.events()[0]!;
  const sales = evening.sales.map(({ sale }) => {
    const { row, kiosk, clerk, at, shift, payment, status, returned, confirmed, receipts, claims, items } = shop.sales.find(sale)!;
    const entered = claims.map((_, ticketIndex) => shop.admissions.find({ sale: row, ticketIndex })?.at);
    return { sale, kiosk, clerk, at, shift, payment, status, returned, confirmed, receipts, claims, entered, numbers: items[0]!.tickets };
  });
  const shifts = shop.shifts.list(null, 10).map(({ openedSlot: _, ...shift }) => shift);
  return { sales, shifts, sold, guests, holdersInside: inside - guests, alarms: shop.reserves.alarms.length };
}

/** The rule: after each of these ways, the books are those of a kiosk that has reconnected, or the operator is told how they differ. */
async function expectSameBooks(evening: OfflineEvening, before: TestLog, names: readonly string[], site = before.fork()): Promise<void> {
  const reconnected = before.fork();
  evening.reconnect(reconnected);
  const expected = readBooks(reconnected, evening);
  let guests = listUsedNumbers(site.shop, GUEST_LIST.list, 'match', [1, 2, 3]).length;
  for (const name of names) {
    const imported = expected.sales.filter(({ sale }) => name !== 'reconnecting' && site.shop.sales.find(sale) === null);
    if (name === 'reconnecting') evening.reconnect(site);
    const told = await WAYS[name]?.(site, await writeFolder(name.startsWith('restore') ? site : evening.log, evening.records));
    // Only its log says which code a ledger's number stands for.
    if (name !== 'import of the ledger') guests = expected.guests;
    expect(/scans of guest lists/.test(told ?? ''), name).toBe(guests < expected.guests);
    if (imported.some(({ claims }) => claims.includes(0))) expect(told, name).toContain('marked copies');
    for (const sale of expected.sales) if (!site.shop.sales.find(sale.sale)?.own) sale.claims = sale.claims.map((count) => count || 1);
    expect(readBooks(site, evening), `the books after ${name}, of ${names.join(' and ')}`).toEqual({ ...expected, guests });
  }
}

/** While the kiosk is cut off, the site may refund a ticket, and get a part of its report without the kiosk learning of it. */
function generate(seed: number) {
  const [evening, random] = [OfflineEvening.generate(seed), new Random(seed + 1)];
  const site = random.chance(0.3) ? evening.log : evening.log.fork();
  if (random.chance(0.6)) site.refund('3.1', random.int(61, 63));
  evening.reconnect(site, random.pick([0, 0, 1, 2]));
  return [evening, site] as const;
}

/** A shift with $50, a sale for $36, and a page of an earlier sale, of which one ticket is refunded meanwhile. */
function playExample() {
  const evening = new OfflineEvening();
  evening.execute({ op: 'shift', action: { kind: 'open', float: 5_000 } });
  evening.sell(3, 'cash');
  evening.print('3.1', [61, 62, 63], 'printed');
  const site = evening.log.fork();
  site.refund('3.1', 62);
  return [evening, site] as const;
}

const closeShift = (site: TestLog) => site.execute({ op: 'shift', action: { kind: 'close', shift: 1, counted: 8_600 } });

it.each(Object.keys(WAYS))('after %s, the Z report balances, and the earlier sale is printed', async (name) => {
  const [evening, before] = playExample();
  const site = before.fork();
  await expectSameBooks(evening, before, [name], site);
  expect(closeShift(site)).toMatchObject({ closed: { difference: 0 } });
  expect(site.shop.sales.find('3.1')).toMatchObject({ claims: [1, 0, 1], confirmed: [true, false, true] });
});

const FIRST_SEED = Number(process.env.SEED ?? randomInt(1e9));
const SEEDS = Array.from({ length: byDepth({ quick: 1, all: 1, nightly: 10 }) }, (_, index) => FIRST_SEED + 100 * index);

describe.each(SEEDS)('any offline evening gives the books of reconnecting (SEED=%i)', (seed) => {
  it.each(NAMES)('after %s, and after any other way that follows', async (first) => {
    // By day, the seed decides which way follows, and each way follows one.
    for (const [index, second] of NAMES.entries())
      if (DEPTH === 'nightly' || index === (seed + NAMES.indexOf(first)) % NAMES.length)
        await expectSameBooks(...generate(seed + 10 * NAMES.indexOf(first) + index), [first, second]);
  });

  it.each(NAMES)('after a backup of half the evening is imported, and then %s', async (name) => {
    const [evening, before] = generate(seed + 90 + NAMES.indexOf(name));
    const site = before.fork();
    await runImport(site, await backUp(await writeFolder(evening.log, evening.records.slice(0, Math.ceil(evening.records.length / 2)))));
    await expectSameBooks(evening, before, [name], site);
  });
});

/** The site has a shift open at that kiosk in which nothing was sold offline: the one before, as an older backup has it, or a later one. */
function generateWithOtherShift(seed: number) {
  const [evening, random] = [new OfflineEvening(), new Random(seed + 1)];
  const open = (log: TestLog) => log.execute({ op: 'shift', action: { kind: 'open', float: 10_000 } });
  const isEarlier = random.chance(0.5);
  if (isEarlier) open(evening.log);
  const backup = evening.log.fork();
  if (isEarlier) closeShift(evening.log);
  OfflineEvening.generate(seed, evening);
  // An evening may have had no shift so far.
  evening.execute({ op: 'shift', action: { kind: 'open', float: 5_000 } });
  evening.sell(1, 'cash');
  if (isEarlier) return [evening, backup] as const;
  const site = evening.log.fork();
  if (site.shop.shifts.isOpen(1)) closeShift(site);
  open(site);
  return [evening, site] as const;
}

/** The rule: all sales are entered, that shift is as before, and the operator is told of the money of a shift that was opened offline. */
async function expectOtherDrawerUnchanged(evening: OfflineEvening, site: TestLog, names: readonly string[]): Promise<void> {
  const other = site.shop.shifts.findOpen(1);
  const records = evening.records.filter((record) => record.t === 'sale');
  const items = records.flatMap(({ sale, opening }) => (opening === undefined ? [] : sale.items));
  const cents = items.reduce((sum, { price, tickets }) => sum + price * tickets.length, 0);
  for (const [index, name] of names.entries()) {
    const told = await WAYS[name]!(site, await writeFolder(name.startsWith('restore') ? site : evening.log, evening.records));
    expect(site.shop.shifts.findOpen(1), `the other drawer after ${name}`).toEqual(other);
    for (const { sale } of records) expect(site.shop.sales.findReported(sale), name).not.toBeNull();
    if (cents === 0 || (index > 0 && !name.startsWith('import'))) continue;
    for (const amount of [cents, 5_000]) expect(told, name).toContain(formatMoney(amount, site.shop.venueSettings!));
  }
}

describe.each(SEEDS)('no offline evening goes into another shift of its kiosk (SEED=%i)', (seed) => {
  it.each(Object.keys(WAYS))('after %s, and after another way that follows', async (name) => {
    for (const index of moreAtNight([0], [1])) {
      const ownSeed = seed + 10 * NAMES.indexOf(name) + index;
      await expectOtherDrawerUnchanged(...generateWithOtherShift(ownSeed), [name, new Random(ownSeed).pick(Object.keys(WAYS))]);
    }
  });
});

it('the rule catches a broken variant that takes the open shift, as a kiosk that reconnects does', async () => {
  vi.spyOn(ledger, 'findOpenedShift').mockImplementation(({ shifts }) => shifts.findOpen(1)!.shift);
  await expect(async () => {
    for (let seed = 1; seed <= 30; seed += 1) await expectOtherDrawerUnchanged(...generateWithOtherShift(seed), ['import of the folder']);
  }).rejects.toThrow('the other drawer after');
});

const { planLedgers } = ledgers;
const planWithout = (dropped: string) => () =>
  vi.spyOn(ledgers, 'planLedgers').mockImplementation((...args) => {
    const plan = planLedgers(...args);
    return { ...plan, stages: plan.stages.filter(([command]) => command?.op !== dropped) };
  });

it.each<[string, () => unknown]>([
  ['drops shifts', planWithout('shift')],
  ['drops prints', planWithout('print')],
  ['drops a page with a refunded ticket', () => vi.spyOn(ledger, 'listFollowUps').mockReturnValue([])],
  ['enters sales without their shift', () => vi.spyOn(ledger, 'findOpenedShift').mockReturnValue(null)],
])('the rule catches a broken variant that %s', async (_, breakCode) => {
  breakCode();
  await expect(async () => {
    for (let seed = 1; seed <= 30; seed += 1) await expectSameBooks(...generate(seed), ['restore of the backup']);
  }).rejects.toThrow('the books after');
});

it('a backup without ledgers has the sales and scans, and the import of its folder says what is off', async () => {
  const [evening, site] = playExample();
  evening.print('2.1001', [1], 'printed');
  evening.execute({ op: 'admit', action: 'in', sale: '3.1', secret: 7, event: 'match', number: 61, gate: 'match' });
  const [folder, old] = [await writeFolder(site, evening.records), newPath()];
  await forgeBackup(await backUp(folder), old, unwrap(readKeys(tempPath('site'), 1)).signing, ({ header }) => delete header.ledgers, CODE);
  await restore(site, old);
  expect(readBooks(site, evening)).toMatchObject({
    sold: 5,
    holdersInside: 1,
    shifts: [],
    sales: [{}, { confirmed: [true, false, false] }],
  });
  expect(await runImport(site, folder)).toContain('its Z report will be over by their cash: 1');
  expect(closeShift(site)).toMatchObject({ closed: { difference: 3_600 } });
});

it('a kiosk that reconnects reports the prints of a sale that was imported before it was printed', async () => {
  const [evening, site] = playExample();
  await runImport(site, await backUp(await writeFolder(evening.log, evening.records)));
  evening.print('2.1001', [1, 2, 3], 'printed');
  evening.print('2.1001', [2], 'printed');
  evening.reconnect(site);
  expect(site.shop.sales.find('2.1001')).toMatchObject({ claims: [1, 2, 1], confirmed: [true, true, true] });
});

it('the sales that a backup lists beside its ledgers name no other shift either', async () => {
  const [{ records }, site] = playExample();
  site.execute({ op: 'shift', action: { kind: 'open', float: 10_000 } });
  site.execute(records.find((record) => record.t === 'command')!.command);
  const { sales } = unwrap(await readOfflineWork(await writeFolder(site, records), UID, site.shop));
  expect(sales).toMatchObject([{ shift: null }]);
});

it('refuses to import a backup whose signature does not fit', async () => {
  const [[{ log, records }], forged] = [playExample(), newPath()];
  await forgeBackup(
    await backUp(await writeFolder(log, records)),
    forged,
    generateKeys().signing,
    ({ header }) => delete header.ledgers,
    CODE,
  );
  await expect(runImport(log, forged)).rejects.toThrow('damaged or was changed');
});

const PAY_OUT: LedgerRecord = {
  t: 'command',
  command: {
    op: 'shift',
    action: { kind: 'out', shift: 1, cents: 100, reason: 'x' },
    requestId: 'x',
    offline: 'y',
    kiosk: 1,
    clerk: 'eve',
    issued: 0,
    at: 0,
  },
  result: { ok: true, op: 'shift', shift: 1, expected: 0, slot: 1 },
};
const FORGED_SALE = { ...offlineSale('2.1002', [4]), clerk: 'eve' };

it.each<[string, { forge?: (records: LedgerRecord[]) => LedgerRecord[]; damage?: (text: string) => string }]>([
  ['a pay-out', { forge: (records) => [...records, PAY_OUT] }],
  ["another kiosk's sale", { forge: (records) => [...records, { t: 'sale', sale: { ...FORGED_SALE, kiosk: 2 } }] }],
  ["another kiosk's sale first", { forge: (records) => records.toSpliced(1, 0, { t: 'sale', sale: { ...FORGED_SALE, kiosk: 2 } }) }],
  ['a sale beyond the bounds', { forge: (records) => [...records, { t: 'sale', sale: { ...FORGED_SALE, sale: '2.99999999' } }] }],
  [
    "another site's header",
    {
      forge: () => [
        { t: 'begun', uid: 'other' },
        { t: 'sale', sale: FORGED_SALE },
      ],
    },
  ],
  ['a changed record', { damage: (text) => text.replace('ann', 'eve') }],
  ['half a record at its end', { damage: (text) => text.slice(0, -40) }],
  ['a repeated record', { damage: (text) => `${text}${text.split('\n').find((line) => line.includes('float'))}\n` }],
])('a ledger with %s gets a refusal or a warning on every way back, and is left unchanged', async (what, { forge, damage = String }) => {
  const [{ log, records }] = playExample();
  const folder = await writeFolder(log, forge?.(records) ?? records);
  const file = path.join(folder, LEDGER_FILE);
  const text = damage(await readFile(file, 'utf8'));
  await writeFile(file, text);
  for (const [name, way] of Object.entries(WAYS)) {
    const site = log.fork();
    expect(await way(site, folder).catch(String), name).toMatch(/ledger\.db (is damaged|has)/);
    expect(JSON.stringify(site.entries), name).not.toContain('"eve"');
    expect(await readFile(file, 'utf8'), name).toBe(text);
  }
  // The kiosk itself does not reconnect with it, but sets it aside. The bounds are only for data that come from elsewhere.
  if (what.includes('bounds')) return;
  await (await openStore(folder)).close();
  expect(await readFile(path.join(folder, 'aside', '1', LEDGER_FILE), 'utf8')).toBe(text);
});

it.each(NAMES.filter((name) => /folder|backup/.test(name)))('%s warns of a ledger that was emptied', async (name) => {
  const [{ log, records }] = playExample();
  const folder = await writeFolder(log, records);
  await writeFile(path.join(folder, LEDGER_FILE), '');
  expect(await WAYS[name]!(log, folder)).toContain('sales may be missing');
});

it('a backup carries neither another site’s ledger nor one that was reported and then damaged', async () => {
  const [evening] = playExample();
  const { log, records } = evening;
  evening.reconnect(log);
  const folder = await writeFolder(log, records);
  const foreign = await writeFolder(log, [
    { t: 'begun', uid: 'other' },
    { t: 'sale', sale: FORGED_SALE },
  ]);
  const setAside = (index: number) => path.join(folder, 'aside', String(index + 1), LEDGER_FILE);
  for (const [index, source] of [folder, foreign].entries()) await cp(path.join(source, LEDGER_FILE), setAside(index));
  await writeFile(setAside(0), (await readFile(setAside(0), 'utf8')).replace('float', 'flxat'));
  const backup = await backUp(folder);
  expect(gunzipSync(await buffer(decryptFile(backup, CODE))).toString()).not.toContain('"eve"');
  expect(await runImport(log, backup)).toBe('');
});
