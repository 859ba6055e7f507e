// @slow: it runs for seconds.

import { cp, mkdir, readdir, readFile, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { Readable } from 'node:stream';
import { beforeEach, describe, expect, it } from 'vitest';
import { toKnownKey } from '../../../shared/domain/site/keys';
import { listPinnedEnrolments } from '../../../shared/domain/site/site';
import { tempPath } from '../../../shared/testing/folder';
import { unwrap } from '../../app/cli/command';
import { cli, failure } from '../../app/cli/testing/run';
import { chooseListenHost } from '../../io/mesh/addresses';
import { writeKioskFiles } from '../../io/site/create';
import { readKeys } from '../../io/site/keyFiles';
import { buildKeyring } from '../../io/site/keyring';
import { enrolRoot, formatFingerprint, generateKeys } from '../../io/site/keys';
import { loadSite, locateKiosk, siteFilePath } from '../../io/site/load';
import { signTicketCode, verifyCode } from '../../io/site/ticketCode';
import { readArchive } from '../../io/storage/archive';
import { setAside } from '../../io/storage/setAside';
import { writeBackup } from './backup';
import { writeBackupFile } from './backupFile';
import { findBackups, findBackupsIn } from './findBackups';
import { inspectBackup, restoreAsNewSite } from './newSite';
import { createSoldSite, UID, useCheapKeyDerivation } from './testing/sold';

const SELF = { host: 'new-machine', port: 7401 };
const NOTHING_SINCE = new Map<string, number>();

beforeEach(async () => {
  await mkdir(tempPath('media/STICK'), { recursive: true });
});

/** Backs up a kiosk of the site in `folder` to the stick, and returns what its emergency sheet says. */
async function backUp(folder: string, kiosk: number, name: string) {
  const location = unwrap(await locateKiosk(kiosk, { site: siteFilePath(folder), data: path.join(folder, `kiosk-${kiosk}`) }));
  const file = tempPath('media/STICK', name);
  const code = unwrap(readKeys(folder, kiosk)).backupCode;
  unwrap(await writeBackup(location, file, code));
  return { file, code, fingerprint: formatFingerprint(location.site.uid, listPinnedEnrolments(location.site)[0]!) };
}

async function restoreIn(home: string, backup: string, code: string | null, unseen = NOTHING_SINCE) {
  const inspected = unwrap(await inspectBackup(backup, code));
  const files = unwrap(await restoreAsNewSite(inspected, { self: SELF, unseen, home: tempPath(home) }));
  const folder = tempPath(home, files.site.site);
  await writeKioskFiles(folder, files);
  const keyStates = files.keyring.keys.map(({ enrolment, state }) => `${enrolment.kiosk} ${state}`).join(', ');
  return { ...files, folder, summary: inspected.summary, keyStates };
}

describe('a site whose keys are lost', () => {
  let sheet: Awaited<ReturnType<typeof backUp>>;
  beforeEach(async () => {
    useCheapKeyDerivation();
    await createSoldSite(tempPath('old/one'), tempPath('old/one/kiosk-1'));
    sheet = await backUp(tempPath('old/one'), 1, 'first.backup');
  });

  it('is restored as a new root, whose own backups restore again', async () => {
    const first = await restoreIn('a', sheet.file, sheet.code, new Map([['match', 200]]));
    expect(first).toMatchObject({
      summary: { site: 'one', fingerprint: sheet.fingerprint, chain: [{ kiosk: 1 }], events: [{ id: 'match' }] },
      kiosk: 3,
      site: { uid: UID, members: [3] },
      heldBack: [{ event: 'match', n: 200 }],
    });
    const newSheet = await backUp(first.folder, 3, 'second.backup');
    expect(newSheet.fingerprint).not.toBe(sheet.fingerprint);
    expect(await restoreIn('b', newSheet.file, newSheet.code)).toMatchObject({
      summary: { fingerprint: newSheet.fingerprint, sales: first.summary.sales },
      kiosk: 4,
      generation: 3,
      keyStates: '1 left_behind, 2 left_behind, 3 left_behind, 4 known',
    });
  });

  it('keeps its line on tickets, which the new site file does not have', async () => {
    await createSoldSite(tempPath('lined/one'), tempPath('lined/one/kiosk-1'), [{ op: 'site', ticketLine: 'No refunds' }]);
    const { folder, kiosk } = await restoreIn('a', tempPath('lined/one/kiosk-1'), null);
    expect(await loadSite(siteFilePath(folder))).toMatchObject({ ok: true });
    const { metadata } = unwrap(await inspectBackup(path.join(folder, `kiosk-${kiosk}`), null));
    expect(metadata.venueSettings.ticketLine).toBe('No refunds');
  });

  it('stays on loopback, unless one of its kiosks was elsewhere', async () => {
    const inspected = unwrap(await inspectBackup(sheet.file, sheet.code));
    const { members } = inspected.metadata;
    const restore = async (host: string) => {
      const metadata = { ...inspected.metadata, members: [...members, { ...members[0]!, host }] };
      const { site } = unwrap(
        await restoreAsNewSite({ ...inspected, metadata }, { self: SELF, unseen: NOTHING_SINCE, home: tempPath(host) }),
      );
      return [site.kiosks[0]!.host, chooseListenHost(site, site.kiosks[0]!)];
    };
    expect(await restore('localhost')).toEqual(['127.0.0.1', '127.0.0.1']);
    expect(await restore('10.0.0.2')).toEqual([SELF.host, undefined]);
  });

  it("is restored with keys that can't sign for the old kiosks", async () => {
    const { folder, kiosk } = await restoreIn('copy', sheet.file, sheet.code);
    const { signing } = unwrap(readKeys(folder, kiosk));
    const keyring = buildKeyring(unwrap(await loadSite(siteFilePath(tempPath('old/one')))));
    const ticket = { event: 'match', number: 1, sale: '2.1', secret: 1 };
    const verdicts = [1, kiosk].map((signer) => verifyCode(signTicketCode(ticket, { uid: UID, kiosk: signer, key: signing }), keyring));
    expect(verdicts).toMatchObject([{ reason: 'forged' }, { reason: 'unknown_signer' }]);
  });

  it("leaves its spare, kiosk 2, behind, even if a data folder comes without the site's files", async () => {
    await cp(tempPath('old/one/kiosk-1'), tempPath('copy/data'), { recursive: true });
    expect(await restoreIn('a', tempPath('copy/data'), null)).toMatchObject({ keyStates: '1 left_behind, 2 left_behind, 3 known' });
  });

  it("does not show its fingerprint for a stranger's backup, whose log has the site's public keys", async () => {
    const keys = generateKeys();
    const header = { site: 'one', uid: UID, kiosk: 1, version: '1', at: 0, keys: [toKnownKey(enrolRoot(UID, 1, keys))] };
    await writeBackupFile(tempPath('forged'), header, Readable.from(readArchive(tempPath('old/one/kiosk-1'))), keys.signing);
    expect(unwrap(await inspectBackup(tempPath('forged'), null)).summary.fingerprint).toBe(
      formatFingerprint(UID, header.keys[0]!.enrolment),
    );
  });

  it('shows no signer for a data folder, which anybody could have written', async () => {
    expect(unwrap(await inspectBackup(tempPath('old/one/kiosk-1'), null)).summary).toMatchObject({ fingerprint: null, chain: [] });
  });

  it('is not restored with a wrong code, or from a damaged file', async () => {
    expect(await inspectBackup(sheet.file, 'WRONG')).toMatchObject({ said: { code: 'backup_code_wrong' } });
    expect(await inspectBackup(tempPath('old/one/site.json'), null)).toMatchObject({ said: { code: 'backup_unreadable' } });
    const [archive] = await readdir(tempPath('old/one/kiosk-1/archive'));
    const file = tempPath('old/one/kiosk-1/archive', archive!);
    await writeFile(file, (await readFile(file, 'latin1')).replace('adult', 'adolt'), 'latin1');
    expect(await inspectBackup(tempPath('old/one/kiosk-1'), null)).toMatchObject({ said: { code: 'backup_not_verified' } });
  });

  it('is found on sticks and in old folders, but not in what an interrupted restore has left', async () => {
    const inspected = unwrap(await inspectBackup(sheet.file, sheet.code));
    const contents = await readFile(sheet.file);
    const changed = { ...inspected, audit: { ...inspected.audit, totals: { ...inspected.audit.totals, hash: 'another' } } };
    const options = { self: SELF, unseen: NOTHING_SINCE, home: tempPath('old') };
    expect(await restoreAsNewSite(changed, options)).toMatchObject({ said: { code: 'restore_failed' } });
    expect(await inspectBackup(tempPath('old/one/kiosk-3'), null)).toMatchObject({ ok: false });
    await writeFile(tempPath('media/STICK/._first.backup'), 'the attributes that macOS has added');
    expect(await findBackups(tempPath('old'), [tempPath('media')])).toMatchObject([
      { name: 'first.backup', drive: 'STICK', isEncrypted: true },
      { name: path.join('one', 'kiosk-1'), drive: null, isEncrypted: false },
    ]);
    expect(await restoreAsNewSite(inspected, options)).toMatchObject({ value: { kiosk: 3, generation: 2 } });
    expect(await readFile(sheet.file)).toEqual(contents);
  });

  it("is found in a copy of the site's folder, which does not pass for this machine's own data", async () => {
    for (const place of ['old/one', 'old/one/kiosk-1'])
      expect(await findBackupsIn(tempPath(place), 'STICK')).toMatchObject([{ path: tempPath('old/one/kiosk-1'), drive: 'STICK' }]);
  });

  it.each(['journal-000001.db', 'journal.exists', 'ledger.db', 'snapshot/manifest-000000000009.db'])(
    'is restored from data that were set aside for a damaged %s',
    async (file) => {
      await writeFile(tempPath('old/one/kiosk-1', file), 'damage\n'.repeat(2));
      const aside = await setAside(tempPath('old/one/kiosk-1'));
      expect(await findBackups(tempPath('old'), [])).toMatchObject([{ path: aside, name: path.join('one', 'kiosk-1', 'aside', '1') }]);
      expect(await restoreIn('a', aside, null)).toMatchObject({ site: { site: 'one' }, kiosk: 3 });
    },
  );

  it('is restored from the command line only with its fingerprint, and under an unused number', async () => {
    await writeFile(tempPath('code'), sheet.code);
    const paths = ['--site', tempPath('new/site.json'), '--data', tempPath('new/data'), '--code-file', tempPath('code')];
    const restore = (...args: string[]) => cli('restore', sheet.file, ...args, '--nothing-since', ...paths);
    expect(await restore('3')).toMatchObject(failure('--fingerprint'));
    expect(await restore('3', '--fingerprint', 'AAAA')).toMatchObject(failure('its fingerprint is not AAAA'));
    expect(await restore('2', '--fingerprint', sheet.fingerprint)).toMatchObject(failure('restore as kiosk 3'));
    expect(await restore('3', '--fingerprint', sheet.fingerprint)).toMatchObject({ status: 0 });
    expect(await cli('audit', sheet.file, '--site', tempPath('new/site.json'), '--code-file', tempPath('code'))).toMatchObject({
      status: 0,
    });
  });
});
