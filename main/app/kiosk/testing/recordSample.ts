import { rm, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { expect } from 'vitest';
import { LiveSite } from '../../../../e2e/harness/liveSite';
import { BUILD_FOLDER } from '../../../../e2e/harness/process';
import { LOGGED_COMMANDS } from '../../../../shared/commands';
import type { BuyResponse } from '../../../../shared/commands/sales/buy.format';
import { PERMISSIONS } from '../../../../shared/constants';
import type { AppliedEntry } from '../../../core/formats/appliedEntry';
import { commandsIn } from '../../../core/formats/values';
import { keysFolder } from '../../../io/site/keyFiles';
import { readArchive } from '../../../io/storage/archive';
import { SnapshotFolder } from '../../../io/storage/snapshots';
import { bundleCli } from './bundle';
import { encodeTicket, readSaleSecret } from './codes';
import { runNewerWork } from './newerWork';
import { runOfficeDay } from './officeDay';
import { BACKUP_FILE, copyFiles, RESPONSES_FILE, type Responses, readResponses, SAMPLE_KIOSK } from './releases';

const event = 'match';
const SNAPSHOT_INTERVAL_SLOTS = 4;
/** The files of a data folder that belong to one machine or one run. */
const LOCAL_FILES = /\.anchor$|\.gitignore$|\.log$|client\.address$|lock|exports/;

/**
 * Runs a short life of a site on the current sources, and saves what its last kiosk has in the folder `sample`. Call it in a test.
 * @throws if the log lacks a kind of command
 */
export async function recordSample(sample: string): Promise<void> {
  const site = await LiveSite.create({ kiosks: 3 });
  // This build takes snapshots so often that the last one has almost everything.
  site.programs = path.join(site.folder, 'build');
  await bundleCli(site.programs, [
    ['main/app/kiosk/timing.ts', 'SNAPSHOT_INTERVAL_SLOTS = 4_096', `SNAPSHOT_INTERVAL_SLOTS = ${SNAPSHOT_INTERVAL_SLOTS}`],
  ]);
  await site.startSelling();
  const owner = { target: 'owner', name: 'Owner', permissions: [...PERMISSIONS], pin: '7294' };
  await site.askUntilOk(1, { op: 'clerk', action: { kind: 'add', ...owner, first: true }, id: 'owner' });
  await runOfficeDay(site, 1, '1');
  await runNewerWork(site);
  await site.askUntilOk(1, { op: 'stolen', kiosks: [await site.enrol(1, { noVote: true })], id: 'stolen' });
  const code = await sellAndPrint(site, 'unused');
  await loseOneKiosk(site);
  await loseTheOthers(site);
  const { applied } = await site.status(1);
  const readSnapshotSlot = async () => (await new SnapshotFolder(site.dataFolder(1)).readLatestManifest())?.slot ?? 0;
  await expect.poll(readSnapshotSlot).toBeGreaterThanOrEqual(applied - SNAPSHOT_INTERVAL_SLOTS);
  await site.kill(1, 'SIGTERM');

  site.programs = BUILD_FOLDER;
  await site.start(1);
  await sellAndPrint(site, 'after-the-snapshot');
  await site.waitUntilArchived(1);
  const responses: Responses = { ...(await readResponses(site)), code };
  await site.kill(1, 'SIGTERM');
  const backup = await site.runProgram('backup', [...site.kioskArgs(1), path.join(site.folder, BACKUP_FILE)]);
  expect(backup).toMatchObject({ status: 0 });

  const unusedOps = new Set(LOGGED_COMMANDS.map(({ op }) => op));
  for await (const { value } of readArchive(site.dataFolder(1)) as AsyncGenerator<AppliedEntry>)
    for (const { op } of commandsIn(value)) unusedOps.delete(op);
  expect([...unusedOps], 'the commands that the sample lacks').toEqual([]);

  await rm(sample, { recursive: true, force: true });
  const kept = [
    site.siteFile,
    keysFolder(site.siteFolder, SAMPLE_KIOSK),
    site.dataFolder(SAMPLE_KIOSK),
    path.join(site.folder, BACKUP_FILE),
  ];
  await copyFiles(
    site.folder,
    sample,
    (name) => kept.some((prefix) => path.join(site.folder, name).startsWith(prefix)) && !LOCAL_FILES.test(name),
  );
  await writeFile(path.join(sample, RESPONSES_FILE), `${JSON.stringify(responses, null, 2)}\n`);
}

/** Returns the code of a new ticket of kiosk 1. */
async function sellAndPrint(site: LiveSite, id: string): Promise<string> {
  const { sale, tickets } = await site.askUntilOk<BuyResponse>(1, { op: 'buy', items: [{ n: 1, event }], id });
  const number = tickets[0]!;
  for (const op of ['print', 'confirm'] as const) await site.askUntilOk(1, { op, sale, tickets: [{ event, number }], id: `${op}-${id}` });
  return encodeTicket(site, { sale, event, number, secret: await readSaleSecret(site, 1, id) });
}

/** Kiosk 1 works offline and reports that. Kiosk 2 sells offline and is lost, so its sale is imported. */
async function loseOneKiosk(site: LiveSite): Promise<void> {
  const listReserves = async () => (await site.status(1)).reserves ?? [];
  const sellOffline = (kiosk: number) =>
    site.askUntilOk<BuyResponse>(kiosk, { op: 'buy', items: [{ n: 2, event }], id: `offline-${kiosk}` });
  const code = await sellAndPrint(site, 'guest');
  await site.askUntilOk(1, { op: 'shift', action: { kind: 'close', counted: 0 }, id: 'close' });
  await site.askUntilOk(1, { op: 'recount', shift: 1, counted: 1_700, reason: 'Mistyped', id: 'recount' });
  await keepInReserve(site, 1, 10);
  await expect.poll(listReserves).toHaveLength(3);
  await site.waitForConvergence([1, 2, 3]);

  await site.killKiosks([2, 3]);
  const { sale, tickets } = await sellOffline(1);
  await site.askUntilOk(1, { op: 'shift', action: { kind: 'open', float: 5_000 }, id: 'open-offline' });
  for (const op of ['print', 'confirm'] as const)
    await site.askUntilOk(1, { op, sale, tickets: tickets.map((number) => ({ event, number })), id: `${op}-offline` });
  await site.askUntilOk(1, { op: 'admit', action: 'in', code, gate: event, id: 'admit-offline' });
  await site.startAll([2, 3]);
  await site.waitForConvergence([1, 2, 3]);

  await site.killKiosks([1, 3]);
  const lostSale = await sellOffline(2);
  await site.kill(2);
  await site.startAll([1, 3]);
  await site.askUntilOk(1, { op: 'import', file: site.dataFolder(2), id: 'import' });
  const reserve = (await listReserves()).find(({ kiosk }) => kiosk === 2)!.id;
  await site.askUntilOk(1, { op: 'write-off', reserve, soldUpTo: [{ event, upTo: lostSale.tickets.at(-1)! }], id: 'write-off' });
  await keepInReserve(site, 1, 0);
  await expect.poll(listReserves).toEqual([]);
  await expect.poll(() => site.retire(1, 2)).toMatchObject({ ok: true });
}

/** Kiosk 1 misses a new event, new reserves and a sale. Then the others are lost, it recovers alone, and takes in the data of one of them. */
async function loseTheOthers(site: LiveSite): Promise<void> {
  const newcomer = await site.pair(1);
  await site.regainVote(1, newcomer);
  await site.waitForConvergence([1, 3, newcomer]);
  const unseen = (await site.show(1)).state.events.map(({ id }) => ({ event: id, n: id === event ? 2 : 0 }));
  await site.kill(1, 'SIGTERM');
  const friendly = { id: 'friendly', name: 'Friendly', capacity: 10, categories: [{ id: 'adult', name: 'Adult', price: 500 }] };
  await site.askUntilOk(3, { op: 'event', action: { kind: 'create', event: friendly }, id: 'friendly' });
  await keepInReserve(site, 3, 4);
  await expect.poll(async () => (await site.status(3)).reserves).toHaveLength(2);
  await site.sellWithRetry(3);
  await site.waitUntilArchived(3);
  await site.killKiosks([3, newcomer]);

  await site.start(1);
  await expect.poll(() => site.ask(1, { op: 'recover', site: 'test', unseen })).toEqual(expect.objectContaining({ ok: true }));
  await site.askUntilOk(1, { op: 'import', file: site.dataFolder(3), answer: 'accept', id: 'hand-in' });
  const withheld = (await site.show(1)).state.events.find(({ id }) => id === event)!.withheld![0]!.id;
  await site.askUntilOk(1, { op: 'withhold', action: { kind: 'release', withheld }, id: 'release' });
  await keepInReserve(site, 1, 0);
  await expect.poll(async () => (await site.status(1)).reserves?.filter(({ kiosk }) => kiosk === 1) ?? []).toEqual([]);
  await site.sellWithRetry(1);
}

function keepInReserve(site: LiveSite, kiosk: number, n: number) {
  return site.askUntilOk(kiosk, { op: 'event', action: { kind: 'change', event, keep: n }, id: `keep-${site.newId()}` });
}
