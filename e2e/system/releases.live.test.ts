import { mkdir } from 'node:fs/promises';
import path from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { unwrap } from '../../main/app/cli/command';
import { recordSample } from '../../main/app/kiosk/testing/recordSample';
import { BACKUP_FILE, RELEASES, RELEASES_FOLDER, readResponses, SAMPLE_KIOSK, unpackSample } from '../../main/app/kiosk/testing/releases';
import { AUTO_ID_PREFIX } from '../../main/core/engine';
import type { AppliedEntry } from '../../main/core/formats/appliedEntry';
import { commandsIn } from '../../main/core/formats/values';
import { ShopState } from '../../main/core/tickets';
import { readKeys } from '../../main/io/site/keyFiles';
import { readArchive } from '../../main/io/storage/archive';
import { SnapshotFolder } from '../../main/io/storage/snapshots';
import { APP_VERSION } from '../../main/lib/version';
import { audit } from '../../main/maintenance/operator/audit';
import { inspectBackup, restoreAsNewSite } from '../../main/maintenance/operator/newSite';
import { openSource } from '../../main/maintenance/operator/source';
import { loadTrustAnchor } from '../../main/maintenance/operator/trustAnchor';
import type { ShowResponse } from '../../shared/api/responses';
import { LINKED_COMMANDS_VERSION } from '../../shared/domain/site/versions';
import { DEPTH } from '../../shared/testing/depth';
import { tempPath } from '../../shared/testing/folder';
import { Site } from '../harness/site';

/** If one of these tests fails, sites that run a release can't be updated: change the code, not the sample. */

/** A backup has a low priority, so on a busy machine it can outlast the usual timeouts. */
const BACKUP_TIMEOUT_MS = 300_000;

async function expectToContinue(sample: string): Promise<void> {
  const site = new Site();
  onTestFinished(() => site.remove());
  const { code, ...responses } = await unpackSample(sample, site);
  const { slot, hash } = responses;
  const data = site.dataFolder(SAMPLE_KIOSK);

  // An audit applies the log from its first entry, and compares each result and each hash with the recorded one.
  const { backupCode } = unwrap(readKeys(site.siteFolder, SAMPLE_KIOSK));
  const anchor = loadTrustAnchor(site.siteFolder, await site.readSite());
  for (const source of [data, path.join(site.folder, BACKUP_FILE)])
    expect(await audit([unwrap(await openSource(source, backupCode))], anchor)).toMatchObject([
      { finding: null, problems: [], totals: { slots: slot, hash } },
    ]);

  const backup = unwrap(await inspectBackup(path.join(site.folder, BACKUP_FILE), backupCode));
  const restored = tempPath('restored');
  unwrap(await restoreAsNewSite(backup, { self: { host: '127.0.0.1', port: 7409 }, unseen: new Map(), data: restored }));
  const { sales, taken, givenBack } = backup.audit.totals;
  expect(unwrap(await inspectBackup(restored, null)).audit).toMatchObject({ totals: { sales, taken, givenBack }, offline: 0 });

  const shop = new ShopState(await new SnapshotFolder(data).read());
  expect(shop.applied).toBeGreaterThan(slot / 2);
  const snapshotSlot = shop.applied;
  const [loggedOps, repeatedOps] = [new Set<string>(), new Set<string>()];
  for await (const entry of readArchive(data) as AsyncGenerator<AppliedEntry>) {
    if (entry.slot > shop.applied) shop.apply(entry.slot, entry.value);
    // A request may be repeated across the update. The snapshot has the release's fingerprints, and today's must match them.
    for (const [index, command] of commandsIn(entry.value).entries()) {
      loggedOps.add(command.op);
      if (command.requestId.startsWith(AUTO_ID_PREFIX)) continue;
      const [first, again] = [entry.results[index]!, shop.findKnownResult(command)];
      // A sale may have been cancelled since.
      if (again?.ok !== false || again.reason !== 'cancelled')
        expect(again, command.requestId).toMatchObject(first.ok ? { ok: true } : { reason: first.reason });
      if (entry.slot <= snapshotSlot) repeatedOps.add(command.op);
    }
  }
  // Kiosks make these two by themselves, with a new id each time.
  expect([...loggedOps].filter((op) => !repeatedOps.has(op))).toEqual(['lend', 'settle']);
  expect(shop).toMatchObject({ applied: slot, hash });

  await site.start(SAMPLE_KIOSK);
  expect(await readResponses(site)).toMatchObject({ events: responses.events, queries: responses.queries });
  await site.askUntilOk(SAMPLE_KIOSK, { op: 'admit', code, gate: 'match' });
  expect(await site.ask(SAMPLE_KIOSK, { op: 'admit', code, gate: 'match' })).toMatchObject({ reason: 'already_used' });
  await site.askUntilOk(SAMPLE_KIOSK, { op: 'buy', items: [{ n: 1, event: 'match' }], id: 'today' });
  expect(site.stderr(SAMPLE_KIOSK)).not.toContain('aside');
  if (shop.commandsVersion < LINKED_COMMANDS_VERSION) await expectAutomaticFinish(site, slot);
}

/** Gives the kiosk a place for backups. It must then turn on the commands of the previous release by itself, and no newer ones. */
async function expectAutomaticFinish(site: Site, lastOldSlot: number): Promise<void> {
  const target = path.join(site.folder, 'stick');
  await mkdir(target);
  await site.askUntilOk(SAMPLE_KIOSK, { op: 'backups', target });
  const listVersions = async () => {
    const { log } = await site.askUntilOk<ShowResponse>(SAMPLE_KIOSK, { op: 'show', from: lastOldSlot + 1 });
    return log.filter(({ kind }) => kind === 'version').map(({ version }) => version);
  };
  await expect.poll(listVersions, { timeout: BACKUP_TIMEOUT_MS, interval: 500 }).toEqual([LINKED_COMMANDS_VERSION]);
}

it.for(RELEASES)('a kiosk continues with the data of release %s', { timeout: 400_000 }, (version) =>
  expectToContinue(path.join(RELEASES_FOLDER, version)),
);

const isSaving = process.env.QK_SAVE_SAMPLE !== undefined;
if (isSaving || DEPTH === 'nightly')
  it('a sample of this version is recorded', async () => {
    const sample = isSaving ? path.join(RELEASES_FOLDER, APP_VERSION) : tempPath('sample');
    await recordSample(sample);
    await expectToContinue(sample);
  });
