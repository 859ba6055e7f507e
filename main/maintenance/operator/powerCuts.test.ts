// @slow: it runs for seconds.

import { readdir, readFile, stat, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { beforeEach, expect, it, vi } from 'vitest';
import { listPinnedEnrolments } from '../../../shared/domain/site/site';
import { byDepth, DEPTH } from '../../../shared/testing/depth';
import { tempPath } from '../../../shared/testing/folder';
import { IS_WINDOWS } from '../../../shared/testing/platform';
import { skipAllBecause } from '../../../shared/testing/skip';
import { commandsIn } from '../../core/formats/values';
import { batch, buy } from '../../core/tickets/fixtures';
import type { KioskLocation } from '../../io/site/load';
import { salvage } from '../../io/storage/line';
import { Disk, MOUNT_POINT, mount, openStore } from '../../io/storage/testing/disk';
import { Random } from '../../simulator/random';
import type { AuditResult } from './audit';
import type { Confirmed } from './testing/evening';

// These load NeDB, which must come after the simulated disk.
const { unwrap } = await import('../../app/cli/command');
const { readStoredLog } = await import('../../io/history/dataFolder');
const { readHandIn } = await import('../handIn');
const { locateKiosk } = await import('../../io/site/load');
const { writeBackup } = await import('./backup');
const { findBackupsIn } = await import('./findBackups');
const { inspectBackup, restoreAsNewSite } = await import('./newSite');
const { openHandIn } = await import('./openHandIn');
const { Evening, OWNER, SETTINGS } = await import('./testing/evening');
const { createTestSite, UID, useCheapKeyDerivation } = await import('./testing/sold');

skipAllBecause(IS_WINDOWS ? 'the simulated disk needs folders to be synced, which Windows does not offer' : null);

const SEED_COUNT = Number(process.env.QK_SEEDS ?? byDepth({ quick: 2, all: 8, nightly: 80 }));
/** By day, the cuts end early once they have reached every kind of evidence. */
const SEED_COUNT_MIN = DEPTH === 'nightly' || process.env.QK_SEEDS ? SEED_COUNT : 2;
const FIRST_SEED = Number(process.env.QK_FIRST_SEED ?? 1);
const FOLDER = `${MOUNT_POINT}/kiosk-1`;
const CODE = '7QK2M-0DX9T-ZB41H-RW6NE';

beforeEach(useCheapKeyDerivation);

type Setting = (typeof SETTINGS)[keyof typeof SETTINGS];

/** Lets clerks work until the power fails at a random call to the disk. Half of the cuts are aimed at a snapshot or the archive. */
async function workUntilPowerCut(setting: Setting, { site }: KioskLocation, disk: Disk, random: Random) {
  vi.useFakeTimers({
    toFake: ['setInterval', 'clearInterval', 'setTimeout', 'clearTimeout', 'performance', 'Date'],
    now: 1_790_000_000_000,
  });
  const store = await openStore({ folder: FOLDER, marksFolder: `${MOUNT_POINT}/marks`, kiosk: OWNER, uid: UID });
  const evening = new Evening(setting, { uid: UID, enrolments: listPinnedEnrolments(site) }, random, store);
  await evening.wait(3_000);
  for (let step = random.int(5, 40); step > 0; step -= 1) await evening.work();
  // The folder can be read while the kiosk writes to it.
  let isRead = false;
  const reading = inspectBackup(FOLDER, null).finally(() => {
    isRead = true;
  });
  while (!isRead) await evening.work();
  unwrap(await reading);
  if (setting.isCutOff) {
    evening.cutOff();
    for (let step = 0; step < 100; step += 1) await evening.work();
  }
  let isCut = false;
  void disk.scheduleFault('kill', random.int(0, 40), random.pick(['', '', 'snapshot', 'archive'])).then(() => {
    isCut = true;
  });
  for (let step = 0; step < 60 && !isCut; step += 1) await evening.work();
  // What is confirmed after this moment does not count.
  const confirmed = [...evening.confirmed];
  evening.end();
  await disk.restart('cut');
  vi.useRealTimers();
  return { confirmed, commands: evening.commands, chosen: [...evening.chosen.values()] };
}

async function listFiles(folder: string): Promise<string[]> {
  const paths = (await readdir(folder)).map((name) => path.join(folder, name));
  return (await Promise.all(paths.map(async (file) => ((await stat(file)).isDirectory() ? listFiles(file) : file)))).flat();
}

/** Flips a bit in a file, and then puts it back. The folder must be refused as damaged, unless the bit made no difference. */
async function checkDamage(
  file: string,
  location: KioskLocation,
  { totals, offline, offlineScans }: AuditResult,
  disk: Disk,
  random: Random,
): Promise<void> {
  const bytes = await readFile(file);
  if (bytes.length === 0) return;
  const offset = random.int(0, bytes.length - 1);
  await writeFile(file, Buffer.from(bytes.with(offset, bytes[offset]! ^ 1)));
  const callCount = disk.calls.length;
  const inspected = await inspectBackup(FOLDER, null);
  const where = `byte ${offset} of ${file}`;
  if (inspected.ok) expect(inspected.value.audit, where).toMatchObject({ totals, offline, offlineScans });
  else expect(inspected.message, where).toMatch(/\(.* is damaged/);
  if (file.includes('snapshot')) expect(await writeBackup(location, tempPath('despite-damage'), CODE), where).toMatchObject({ ok: true });
  expect(disk.calls.slice(callCount), 'changes to a damaged folder').toEqual([]);
  await writeFile(file, bytes);
}

const listNumbers = ({ result }: Pick<Confirmed, 'result'>) => (result.op === 'buy' ? result.items.flatMap(({ tickets }) => tickets) : []);

/** Returns what kinds of evidence the disk had, so that the test can tell that its cuts reach them. */
async function checkOnePowerCut(setting: Setting, location: KioskLocation, seed: number): Promise<readonly string[]> {
  const random = new Random(seed);
  const disk = new Disk(random);
  mount(disk);
  const { confirmed, commands, chosen } = await workUntilPowerCut(setting, location, disk, random);
  // All intact lines on the disk, whatever they mean.
  const lines = (await Promise.all((await listFiles(FOLDER)).map(async (file) => salvage(await readFile(file))))).join();
  const isOnDisk = ({ requestId }: { requestId: string }) => lines.includes(requestId);
  const due = confirmed.filter(({ command }) => isOnDisk(command));
  if (setting.kiosks.length === 1) expect(due).toEqual(confirmed);
  const expectNoneMissing = (tool: string, has: (item: Confirmed) => boolean) =>
    expect(
      due.filter((item) => !has(item)),
      `missing in ${tool}`,
    ).toEqual([]);
  const callCount = disk.calls.length;

  expect(await findBackupsIn(FOLDER)).toMatchObject([{ path: FOLDER }]);
  const backup = tempPath(`backup-${seed}`);
  const written = unwrap(await writeBackup(location, backup, CODE));
  const sources = [unwrap(await inspectBackup(FOLDER, null)), unwrap(await inspectBackup(backup, CODE))];
  const { totals, offline, offlineScans, uncertain } = sources[0]!.audit;
  expect(sources[1]!.audit).toMatchObject({ totals, offline, offlineScans, uncertain });
  expect(written).toMatchObject({ slots: totals.slots, offline, scans: offlineScans, uncertain });

  // The operator knows what the other kiosks have sold without this disk, and nothing more.
  const unseen = chosen
    .flatMap(({ value, results }) => commandsIn(value).map((command, index) => ({ command, result: results[index]! })))
    .flatMap(({ command, result }) => (result.ok && !isOnDisk(command) ? listNumbers({ result }) : [])).length;
  const refunded = commands.flatMap((command) => (command.op === 'void' ? command.tickets!.map(({ number }) => number) : []));
  const paidNumbers = due.flatMap(listNumbers).filter((number) => !refunded.includes(number));
  for (const [index, source] of sources.entries()) {
    const data = tempPath(`restored-${seed}-${index}`);
    const options = { self: { host: '127.0.0.1', port: 7409 }, unseen: new Map(unseen === 0 ? [] : [['match', unseen]]), data };
    const { uncertainFile } = unwrap(await restoreAsNewSite(source, options));
    const named = uncertainFile === null ? '' : await readFile(uncertainFile, 'utf8');
    const { shop } = await readStoredLog(data);
    // An offline scan is recorded even if the log refuses its ticket.
    const isInBooks = ({ command, result }: Confirmed) => {
      const known = shop.findKnownResult(command);
      return known !== null && (known.ok || 'offline' in result);
    };
    expectNoneMissing(`the restore of ${source.path}`, (item) => isInBooks(item) || named.includes(item.command.clerk));
    expect(
      due.filter((item) => isInBooks(item) && named.includes(item.command.clerk)),
      'counted twice',
    ).toEqual([]);
    expect(named).toContain(uncertain?.lines.join('\n  ') ?? '');
    const { sold } = shop.events()[0]!;
    expect(sold).toBe(totals.events[0]!.sold);
    const soldAgain: number[] = [];
    for (let left = shop.events()[0]!.remaining; left > 0; left -= 20) {
      const [result] = shop.apply(shop.applied + 1, batch(buy(`again-${left}`, `${Math.min(left, 20)} match`)));
      if (result?.ok) soldAgain.push(...listNumbers({ result }));
    }
    expect(soldAgain.length).toBeGreaterThan(0);
    expect(
      paidNumbers.filter((number) => soldAgain.includes(number)),
      'sold again',
    ).toEqual([]);
  }

  for (const handIn of [await readHandIn(FOLDER), await openHandIn(FOLDER, null, null), await openHandIn(backup, null, CODE)]) {
    expect(handIn).toMatchObject({ unread: [] });
    const text = JSON.stringify(handIn);
    // Of an exit in the log, a hand-in has only the time.
    const isLoggedExit = ({ command, result }: Confirmed) => 'action' in command && command.action === 'out' && result.slot <= totals.slots;
    expectNoneMissing('a hand-in', (item) => text.includes(item.command.clerk) || isLoggedExit(item));
  }
  expect(disk.calls.slice(callCount), 'changes to the disk').toEqual([]);

  const { history } = await readStoredLog(FOLDER);
  for (const file of await listFiles(FOLDER)) await checkDamage(file, location, sources[0]!.audit, disk, random);
  const kinds = { journal: history.journaled.length, snapshot: history.snapshot, uncertain, offline, offlineScans };
  return Object.entries(kinds).flatMap(([kind, value]) => (value ? kind : []));
}

it.for(Object.entries(SETTINGS))(
  'after a power cut at %s, every tool has or names each sale, refund and scan on its disk, and a restore sells none again',
  async ([, setting]) => {
    const site = await createTestSite(tempPath('site'), 3);
    const location = unwrap(await locateKiosk(OWNER, { site, data: FOLDER }));
    const wanted = ['snapshot', 'journal', ...(setting.isCutOff ? ['offline', 'offlineScans'] : ['uncertain'])];
    const reached = new Set<string>();
    for (let seed = FIRST_SEED; seed < FIRST_SEED + SEED_COUNT; seed += 1) {
      const kinds = await checkOnePowerCut(setting, location, seed).catch((error: Error) => {
        error.message = `repeat with QK_FIRST_SEED=${seed} QK_SEEDS=1: ${error.message}`;
        throw error;
      });
      for (const kind of kinds) reached.add(kind);
      if (seed + 1 - FIRST_SEED >= SEED_COUNT_MIN && wanted.every((kind) => reached.has(kind))) break;
    }
    if (SEED_COUNT >= 8) expect([...reached]).toEqual(expect.arrayContaining(wanted));
  },
);
