import { mkdir, readdir, readFile, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { beforeEach, describe, expect, it } from 'vitest';
import { listPinnedEnrolments } from '../../shared/domain/site';
import { tempPath } from '../../shared/testing/folder';
import { unwrap } from '../cli/command';
import { cli, failure } from '../cli/testing/run';
import { writeKioskFiles } from '../site/create';
import { loadKeys, readKeys } from '../site/keyFiles';
import { buildKeyring, EMPTY_KEYRING } from '../site/keyring';
import { derivePublicKeys, formatFingerprint, generateKeys } from '../site/keys';
import { loadSite, locateKiosk, siteFilePath } from '../site/load';
import { signTicketCode, verifyCode } from '../site/ticketCode';
import { quarantine } from '../storage/quarantine';
import { TestBoxOffice } from '../tickets/testing/office';
import { writeBackup } from './backup';
import { findBackups, findBackupsIn } from './findBackups';
import { inspectBackup, restoreAsNewSite } from './newSite';
import { createSoldSite, UID, useCheapKeyDerivation, writeDataFolder } from './testing/sold';
import { NO_TRUST_ANCHOR } from './trustAnchor';

const SELF = { host: 'new-machine', port: 7401 };
const NOTHING_SINCE = new Map<string, number>();

beforeEach(async () => {
  await mkdir(tempPath('media/STICK'), { recursive: true });
});

/** Backs up a kiosk of the site in `folder` to the stick, and returns what its recovery sheet says. */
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
  return { ...files, folder, summary: inspected.summary };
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
      keyring: { lost: [1, 2] },
      heldBack: [{ event: 'match', n: 200 }],
    });
    const newSheet = await backUp(first.folder, 3, 'second.backup');
    expect(newSheet.fingerprint).not.toBe(sheet.fingerprint);
    expect(await restoreIn('b', newSheet.file, newSheet.code)).toMatchObject({
      summary: { fingerprint: newSheet.fingerprint, sales: first.summary.sales },
      kiosk: 4,
      generation: 3,
      keyring: { lost: [1, 2, 3] },
    });
  });

  it('is restored with keys that can neither link with the old kiosks nor sign for them', async () => {
    const { folder, kiosk } = await restoreIn('copy', sheet.file, sheet.code);
    const { chain, signing } = unwrap(readKeys(folder, kiosk));
    const keyring = buildKeyring(unwrap(await loadSite(siteFilePath(tempPath('old/one')))));
    expect(keyring.identify(chain[0]!.link, [...chain, ...keyring.listPinned()])).toBeNull();
    const ticket = { event: 'match', number: 1, sale: '2.1', secret: 1 };
    const verdicts = [1, kiosk].map((signer) => verifyCode(signTicketCode(ticket, { uid: UID, kiosk: signer, key: signing }), keyring));
    expect(verdicts).toMatchObject([{ reason: 'forged' }, { reason: 'unknown_signer' }]);
  });

  it('passes on the old keys, as lost, to a kiosk from `site add`, before that has any log', async () => {
    const { folder, keyring: restored } = await restoreIn('a', sheet.file, sheet.code);
    expect(await cli('site', 'add', folder, '--kiosk', '9')).toMatchObject({ status: 0 });
    const { keyring } = unwrap(loadKeys(folder, unwrap(await loadSite(siteFilePath(folder))), 9));
    expect(restored.inherited!.map(({ link }) => keyring.identify(link, []))).toMatchObject([
      { kiosk: 1, isFormer: true },
      { kiosk: 2, isFormer: true },
    ]);
  });

  it('bars its spare, kiosk 2, in the log', async () => {
    const { folder, kiosk } = await restoreIn('a', sheet.file, sheet.code);
    const { file, code } = await backUp(folder, kiosk, 'second.backup');
    expect(unwrap(await inspectBackup(file, code)).metadata.retired).toEqual([2]);
  });

  it('passes on the keys that were reported as stolen', async () => {
    const stolenKeys = [derivePublicKeys(generateKeys()).link];
    const anchor = { ...NO_TRUST_ANCHOR, uid: UID, keyring: { ...EMPTY_KEYRING, stolenKeys } };
    const inspected = unwrap(await inspectBackup(sheet.file, sheet.code, anchor));
    const restored = unwrap(await restoreAsNewSite(inspected, { self: SELF, unseen: NOTHING_SINCE, home: tempPath('a') }));
    expect(restored.keyring).toMatchObject({ stolenKeys });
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

  it('is restored from the data that a rejoin has set aside', async () => {
    const aside = await quarantine(tempPath('old/one/kiosk-1'));
    expect(await findBackups(tempPath('old'), [])).toMatchObject([{ path: aside, name: path.join('one', 'kiosk-1', 'aside', '1') }]);
    expect(await restoreIn('a', aside, null)).toMatchObject({ site: { site: 'one' }, keyring: { lost: [1, 2] } });
  });

  it('counts every kiosk in the log as lost, even if a data folder comes without their keys', async () => {
    const office = new TestBoxOffice();
    office.setMembers(1, 2);
    office.apply({ kind: 'recovery', generation: 2, tag: 'k3f', members: office.tickets.members.slice(0, 1), retired: [3], at: 1 });
    await writeDataFolder(tempPath('copy/data'), office.entries);
    expect(await restoreIn('a', tempPath('copy/data'), null)).toMatchObject({ kiosk: 4, keyring: { inherited: [], lost: [1, 2, 3] } });
    const inspected = unwrap(await inspectBackup(tempPath('copy/data'), null));
    const options = { self: { ...SELF, id: 3 }, unseen: NOTHING_SINCE, home: tempPath('b') };
    expect(await restoreAsNewSite(inspected, options)).toMatchObject({ message: expect.stringContaining('restore as kiosk 4') });
  });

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
