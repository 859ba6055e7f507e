import { mkdir, mkdtemp, readdir, readFile, rm, writeFile } from 'node:fs/promises';
import os from 'node:os';
import path from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { listPinnedEnrolments } from '../../shared/domain/site';
import { unwrap } from '../cli/command';
import { cli, failure } from '../cli/testing/run';
import { unpackReleaseData } from '../kiosk/testing/keptRelease';
import oldBackup from '../kiosk/testing/releases/backup-0.1.0.json';
import { readCodeAtGate } from '../requests/codes';
import { writeKioskFiles } from '../site/create';
import { readKeys } from '../site/keyFiles';
import { Keyring } from '../site/keyring';
import { formatFingerprint } from '../site/keys';
import { loadSite, locateKiosk, siteFileIn } from '../site/load';
import { SnapshotFolder } from '../storage';
import { quarantine } from '../storage/quarantine';
import { Tickets } from '../tickets';
import { writeBackup } from './backup';
import { findBackups } from './findBackups';
import { inspectBackup, restoreAsNewSite } from './newSite';
import { createSoldSite, UID } from './testing/sold';

const SELF = { host: 'new-machine', port: 7401 };
const NOTHING_SINCE = new Map<string, number>();

let root: string;
const inRoot = (...names: string[]) => path.join(root, ...names);
beforeEach(async () => {
  root = await mkdtemp(path.join(os.tmpdir(), 'qk-new-site-'));
  await mkdir(inRoot('media/STICK'), { recursive: true });
});
afterEach(() => rm(root, { recursive: true, force: true }));

/** Backs up a kiosk of the site in `folder` to the stick, and returns what its recovery sheet says. */
async function backUp(folder: string, kiosk: number, name: string) {
  const location = unwrap(await locateKiosk(kiosk, { site: siteFileIn(folder), data: path.join(folder, `kiosk-${kiosk}`) }));
  const file = inRoot('media/STICK', name);
  const code = unwrap(readKeys(folder, kiosk)).backupCode;
  unwrap(await writeBackup(location, file, code));
  return { file, code, fingerprint: formatFingerprint(location.site.uid, listPinnedEnrolments(location.site)[0]!) };
}

async function restoreIn(home: string, backup: string, code: string | null, soldUpTo = NOTHING_SINCE) {
  const inspected = unwrap(await inspectBackup(backup, code));
  const files = unwrap(await restoreAsNewSite(inspected, { self: SELF, soldUpTo, home: inRoot(home) }));
  const folder = inRoot(home, files.site.site);
  await writeKioskFiles(folder, files);
  return { ...files, folder, summary: inspected.summary };
}

describe('a site whose keys are lost', () => {
  let sheet: Awaited<ReturnType<typeof backUp>>;
  beforeEach(async () => {
    await createSoldSite(inRoot('old/one'), inRoot('old/one/kiosk-1'));
    sheet = await backUp(inRoot('old/one'), 1, 'first.backup');
  });

  it('is restored as a new root, whose own backups restore again', async () => {
    const first = await restoreIn('a', sheet.file, sheet.code, new Map([['match', 200]]));
    expect(first).toMatchObject({
      summary: { site: 'one', fingerprint: sheet.fingerprint, chain: [{ kiosk: 1 }], events: [{ id: 'match', downward: false }] },
      kiosk: 3,
      site: { uid: UID, members: [3] },
      keyring: { lost: [1, 2] },
      heldBack: [{ event: 'match', upTo: 200 }],
    });
    const newSheet = await backUp(first.folder, 3, 'second.backup');
    expect(newSheet.fingerprint).not.toBe(sheet.fingerprint);
    expect(await restoreIn('b', newSheet.file, newSheet.code)).toMatchObject({
      summary: { fingerprint: newSheet.fingerprint, sales: first.summary.sales, events: [{ downward: true }] },
      kiosk: 4,
      generation: 3,
      keyring: { lost: [1, 2, 3] },
    });
  });

  it('shows no signer for a data folder, which anybody could have written', async () => {
    expect(unwrap(await inspectBackup(inRoot('old/one/kiosk-1'), null)).summary).toMatchObject({ fingerprint: null, chain: [] });
  });

  it('is not restored with a wrong code, or from a damaged file', async () => {
    expect(await inspectBackup(sheet.file, 'WRONG')).toMatchObject({ said: { code: 'backup_code_wrong' } });
    expect(await inspectBackup(inRoot('old/one/site.json'), null)).toMatchObject({ said: { code: 'backup_unreadable' } });
    const [archive] = await readdir(inRoot('old/one/kiosk-1/archive'));
    const file = inRoot('old/one/kiosk-1/archive', archive!);
    await writeFile(file, (await readFile(file, 'latin1')).replace('adult', 'adolt'), 'latin1');
    expect(await inspectBackup(inRoot('old/one/kiosk-1'), null)).toMatchObject({ said: { code: 'backup_not_verified' } });
  });

  it('is found on sticks and in old folders, but not in what an interrupted restore has left', async () => {
    const inspected = unwrap(await inspectBackup(sheet.file, sheet.code));
    const contents = await readFile(sheet.file);
    const changed = { ...inspected, audit: { ...inspected.audit, totals: { ...inspected.audit.totals, hash: 'another' } } };
    const options = { self: SELF, soldUpTo: NOTHING_SINCE, home: inRoot('old') };
    expect(await restoreAsNewSite(changed, options)).toMatchObject({ said: { code: 'restore_failed' } });
    expect(await inspectBackup(inRoot('old/one/kiosk-3'), null)).toMatchObject({ ok: false });
    await writeFile(inRoot('media/STICK/._first.backup'), 'the attributes that macOS has added');
    expect(await findBackups(inRoot('old'), [inRoot('media')])).toMatchObject([
      { name: 'first.backup', drive: 'STICK', isEncrypted: true },
      { name: path.join('one', 'kiosk-1'), drive: null, isEncrypted: false },
    ]);
    expect(await restoreAsNewSite(inspected, options)).toMatchObject({ value: { kiosk: 3, generation: 2 } });
    expect(await readFile(sheet.file)).toEqual(contents);
  });

  it('is restored from the data that a rejoin has set aside', async () => {
    const aside = await quarantine(inRoot('old/one/kiosk-1'));
    expect(await findBackups(inRoot('old'), [])).toMatchObject([{ path: aside, name: path.join('one', 'kiosk-1', 'aside', '1') }]);
    expect(await restoreIn('a', aside, null)).toMatchObject({ site: { site: 'one' }, keyring: { lost: [1, 2] } });
  });

  it('is restored from the command line only with its fingerprint, and under an unused number', async () => {
    await writeFile(inRoot('code'), sheet.code);
    const paths = ['--site', inRoot('new/site.json'), '--data', inRoot('new/data'), '--code-file', inRoot('code')];
    const restore = (...args: string[]) => cli('restore', sheet.file, ...args, '--nothing-since', ...paths);
    expect(await restore('3')).toMatchObject(failure('--fingerprint'));
    expect(await restore('3', '--fingerprint', 'AAAA')).toMatchObject(failure('its fingerprint is not AAAA'));
    expect(await restore('2', '--fingerprint', sheet.fingerprint)).toMatchObject(failure('restore as kiosk 3'));
    expect(await restore('3', '--fingerprint', sheet.fingerprint)).toMatchObject({ status: 0 });
    expect(await cli('audit', sheet.file, '--site', inRoot('new/site.json'), '--code-file', inRoot('code'))).toMatchObject({ status: 0 });
  });
});

describe('the data of version 0.1.0', () => {
  it.each([true, false])('become a new site in which printed tickets stay valid; old site folder at hand: %s', async (hasSiteFolder) => {
    const { uid, key, said } = await unpackReleaseData(inRoot('old'), '0.1.0');
    const siteFile = inRoot('site/site.json');
    if (hasSiteFolder) {
      const { kiosks, ...site } = unwrap(await loadSite(await createSoldSite(inRoot('template'), inRoot('template/data'))));
      await mkdir(inRoot('site'));
      await writeFile(siteFile, JSON.stringify({ ...site, uid, revoked: ['AB'], kiosks: kiosks.map(({ keys: _, ...spec }) => spec) }));
      await writeFile(inRoot('site/tickets.pub'), key!);
    }
    const paths = ['--site', siteFile, '--data', inRoot('site/kiosk-1')];
    expect(await cli('restore', inRoot('old/k2'), '1', '--nothing-since', ...paths)).toMatchObject({ status: 0 });
    // The old keys, or the knowledge that they are gone, must also survive the next restore.
    const { file, code } = await backUp(inRoot('site'), 1, 'later.backup');
    const { site, keyring: saved, folder, kiosk } = await restoreIn('next', file, code);
    expect(site.oldTicketKeys).toHaveLength(hasSiteFolder ? 1 : 0);
    const files = { site, keyring: new Keyring(uid, listPinnedEnrolments(site), saved) };
    const tickets = new Tickets(await new SnapshotFolder(path.join(folder, `kiosk-${kiosk}`)).load());
    expect(readCodeAtGate(said.code, files, tickets)).toMatchObject({ ok: true, event: 'match' });
    // The limit is the slot of the first restore, not of the second.
    expect(site.oldTicketsBefore).toBe(tickets.memberships.at(-2)!.slot);
    expect(readCodeAtGate(said.code, files, new Tickets())).toMatchObject({ ok: false });
    expect(readCodeAtGate(said.code, { ...files, site: {} }, tickets)).toMatchObject({ ok: false });
  });
});

describe('a backup that version 0.1.0 has written', () => {
  const file = () => inRoot('media/STICK/old.backup');
  beforeEach(() => writeFile(file(), oldBackup.backup, 'base64'));

  async function expectTicketValid(folder: string, kiosk: number): Promise<void> {
    const site = unwrap(await loadSite(siteFileIn(folder)));
    const tickets = new Tickets(await new SnapshotFolder(path.join(folder, `kiosk-${kiosk}`)).load());
    const check = readCodeAtGate(oldBackup.ticket, { site, keyring: new Keyring(site.uid, listPinnedEnrolments(site)) }, tickets);
    expect(check).toMatchObject({ ok: true, event: 'match', number: 2, secret: tickets.sales.find('2.1')!.secret });
  }

  it('is restored on a new machine, where its printed tickets stay valid', async () => {
    expect(await findBackups(inRoot('new'), [inRoot('media')])).toMatchObject([{ path: file(), isEncrypted: true }]);
    const { summary, folder, kiosk } = await restoreIn('new', file(), oldBackup.code);
    expect(summary).toMatchObject({ site: 'old', sales: 1, fingerprint: null });
    await expectTicketValid(folder, kiosk);
  });

  it("is audited and restored with the old site's folder, whose key has signed it", async () => {
    await mkdir(inRoot('site'));
    await writeFile(inRoot('site/site.json'), JSON.stringify(oldBackup.site));
    await writeFile(inRoot('site/tickets.pub'), oldBackup.ticketKey);
    await writeFile(inRoot('code'), oldBackup.code);
    const args = ['--code-file', inRoot('code'), '--site', inRoot('site/site.json')];
    expect(await cli('audit', file(), ...args)).toMatchObject({ status: 0, stdout: expect.stringContaining('a key of version 0.1.0') });
    expect(await cli('restore', file(), '1', '--nothing-since', ...args, '--data', inRoot('site/kiosk-1'))).toMatchObject({ status: 0 });
    await expectTicketValid(inRoot('site'), 1);
  });
});
