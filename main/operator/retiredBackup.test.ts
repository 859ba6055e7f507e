import { rm } from 'node:fs/promises';
import path from 'node:path';
import { Readable } from 'node:stream';
import { beforeEach, describe, expect, it } from 'vitest';
import type { ReserveSale } from '../../shared/domain/reserves';
import { tempPath } from '../../shared/testing/folder';
import { unwrap } from '../cli/command';
import { cli } from '../cli/testing/run';
import { readKeys } from '../site/keyFiles';
import { derivePublicKeys, formatFingerprint, generateKeys, signEnrolment } from '../site/keys';
import { loadSite } from '../site/load';
import { batch, buy } from '../tickets/fixtures';
import { TestBoxOffice } from '../tickets/testing/office';
import { writeBackupFile } from './backupFile';
import { RetiredKiosksNote, readRetiredKiosks } from './retiredKiosks';
import { type BackupContents, forgeBackup } from './testing/forge';
import { createTestSite, UID, writeDataFolder } from './testing/sold';
import { loadTrustAnchor } from './trustAnchor';

/** Kiosk 1 sells number 1 offline and makes a backup. Then it is retired, and kiosk 2 audits. */

let office: TestBoxOffice;
let siteFile: string;
let offlineSale: ReserveSale;

const siteFolder = () => path.dirname(siteFile);
const retiredKey = () => unwrap(readKeys(siteFolder(), 1)).signing;
const audit = (name: string) => cli('audit', tempPath(name), '--site', siteFile);
const openNote = (incarnation = 'incarnation2') =>
  new RetiredKiosksNote(siteFolder(), { kiosk: 2, incarnation }, tempPath('data'), expect.unreachable);

/** Brings the files of kiosk 2 up to date. */
async function save(): Promise<void> {
  await rm(tempPath('data'), { recursive: true, force: true });
  await writeDataFolder(tempPath('data'), office.entries);
  const note = openNote();
  note.update(office.tickets);
  await note.flush();
}

beforeEach(async () => {
  siteFile = await createTestSite(tempPath('site'));
  office = new TestBoxOffice();
  office.setMembers(1, 2);
  office.execute({ ...buy('sale', '1 match'), secret: 7 });
  offlineSale = office.sellOffline('offline', '1 match');
  const { keyring } = loadTrustAnchor(siteFolder(), unwrap(await loadSite(siteFile)));
  const header = { site: 'one', uid: UID, kiosk: 1, version: '0.2.0', at: 1, keyring };
  await writeBackupFile(tempPath('earlier'), header, Readable.from(office.entries), retiredKey(), null, [offlineSale]);
  office.setMembers(2);
  await save();
});

const invent = (fields: Partial<ReserveSale>, number: number): ReserveSale => ({
  ...offlineSale,
  sale: '3.1002',
  requestId: 'invented',
  items: [{ ...offlineSale.items[0]!, tickets: [number] }],
  ...fields,
});
const strangerKeys = generateKeys();
const enrolStranger = ({ header }: BackupContents) =>
  header.keyring.enrolments.push(signEnrolment(UID, { kiosk: 99, ...derivePublicKeys(strangerKeys), by: 1 }, retiredKey()));

const FORGERIES: Readonly<Record<string, (backup: BackupContents) => unknown>> = {
  'a changed entry': ({ values }) => values.splice(-1, 1, batch(buy('sale', '2 match'))),
  'an added entry': ({ values }) => values.push(batch(buy('invented', '1 match'))),
  'entries beyond the log': (backup) => {
    backup.values = [...office.entries.map(({ value }) => value), batch(buy('invented', '1 match'))];
  },
  'an offline sale of a number outside its reserve': ({ offline }) => offline.push(invent({}, 50)),
  'an offline sale from an invented reserve': ({ offline }) => offline.push(invent({ sale: '2.1001' }, 2)),
  'an offline sale by another kiosk': ({ offline }) => offline.push(invent({ kiosk: 2 }, 2)),
  'a number that is sold twice': ({ offline }) => offline.push(invent({}, 1)),
  'an invented enrolment': enrolStranger,
  'an invented theft': ({ header }) => header.keyring.stolen.push(2),
};

describe('a backup of a retired kiosk', () => {
  it('stays valid if the kiosk made it as a member, also after its sales are imported and its reserve is written off', async () => {
    const verified = { status: 0, stdout: expect.stringMatching(/note: kiosk 1 is retired.*1 of these sales were made offline/s) };
    expect(await audit('earlier')).toMatchObject(verified);
    office.execute({ op: 'import', kiosk: 2, sale: office.ledger.toImportedSale(offlineSale) });
    office.writeOff(0);
    await save();
    expect(await audit('earlier')).toMatchObject(verified);

    await forgeBackup(tempPath('earlier'), tempPath('forged'), retiredKey(), ({ offline }) => {
      offline[0]!.items[0]!.price = 1;
    });
    expect(await audit('forged')).toMatchObject({ status: 1, stdout: expect.stringContaining('its offline sale 3.1001') });
  });

  it('is neither verified nor restored if it has anything invented or altered', async () => {
    for (const [name, change] of Object.entries(FORGERIES)) {
      await forgeBackup(tempPath('earlier'), tempPath('forged'), retiredKey(), change);
      expect(await audit('forged'), name).toMatchObject({ status: 1, stdout: expect.stringContaining('kiosk 1 is RETIRED') });
      const restored = await cli('restore', tempPath('forged'), '2', '--nothing-since', '--site', siteFile, '--data', tempPath('new'));
      expect(restored, name).toMatchObject({ status: 1, stderr: expect.stringContaining('nothing was restored') });
    }
  });

  it('is not verified if a key that the retired kiosk has enrolled signs it', async () => {
    await forgeBackup(tempPath('earlier'), tempPath('forged'), strangerKeys.signing, (backup) => {
      enrolStranger(backup);
      backup.header.kiosk = 99;
    });
    expect(await audit('forged')).toMatchObject({ status: 1, stdout: expect.stringContaining('only kiosk 1 vouches for its signer') });
  });

  it('is not verified by a kiosk that has lost its log, and a new machine takes even a forged one', async () => {
    await rm(tempPath('data'), { recursive: true });
    expect(await audit('earlier')).toMatchObject({ status: 1, stdout: expect.stringContaining('no whole log to compare it with') });
    await forgeBackup(tempPath('earlier'), tempPath('forged'), retiredKey(), FORGERIES['an added entry']!);
    const [root] = loadTrustAnchor(siteFolder(), unwrap(await loadSite(siteFile))).keyring.enrolments;
    expect(await cli('audit', tempPath('forged'), '--fingerprint', formatFingerprint(UID, root!))).toMatchObject({ status: 0 });
  });
});

it('forgets a retirement when the kiosk is added again, but not while an old part of the log is replayed', async () => {
  const note = openNote('rejoined');
  note.update(new TestBoxOffice().tickets);
  await note.flush();
  expect(readRetiredKiosks(siteFolder()).kiosks).toEqual([1]);
  office.setMembers(2, 1);
  await save();
  expect(readRetiredKiosks(siteFolder()).kiosks).toEqual([]);
});
