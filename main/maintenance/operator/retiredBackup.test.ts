// @slow: it runs for seconds.

import { cp, readFile, rm, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { Readable } from 'node:stream';
import { gunzipSync, gzipSync } from 'node:zlib';
import { beforeEach, describe, expect, it } from 'vitest';
import type { ReserveSale } from '../../../shared/domain/reserves/reserves';
import type { Enrolment } from '../../../shared/domain/site/enrolment';
import { type KeyRecord, type KeyState, toKnownKey } from '../../../shared/domain/site/keys';
import { listPinnedEnrolments } from '../../../shared/domain/site/site';
import { tempPath } from '../../../shared/testing/folder';
import { unwrap } from '../../app/cli/command';
import { OPERATOR_COMMANDS, runCli } from '../../app/cli/program';
import { capture, cli } from '../../app/cli/testing/run';
import { APPLIED_ENTRY_BYTES_MAX } from '../../core/formats/appliedEntry';
import { batch, buy } from '../../core/tickets/fixtures';
import { formatSaleId } from '../../core/tickets/sales/sales';
import { TestBoxOffice } from '../../core/tickets/testing/office';
import { keysFolder, readKeyring, readKeys, writeKeyring } from '../../io/site/keyFiles';
import { derivePublicKeys, formatFingerprint, generateKeys, signEnrolment } from '../../io/site/keys';
import { loadSite } from '../../io/site/load';
import { noteDataFolder } from '../../io/site/localKiosks';
import { signTicketCode } from '../../io/site/ticketCode';
import { writeBackupFile } from './backupFile';
import { type BackupContents, forgeBackup } from './testing/forge';
import { copyTestSite, saveKeyStates, UID, writeDataFolder } from './testing/sold';

/** Kiosk 1 sells number 1 offline and makes a backup. Then it is retired, and kiosk 2 audits. Kiosk 3 is a spare. */

let office: TestBoxOffice;
let siteFile: string;
let pins: Enrolment[];
let offlineSale: ReserveSale;

const siteFolder = () => path.dirname(siteFile);
const retiredKey = () => unwrap(readKeys(siteFolder(), 1)).signing;
const audit = (name: string) => cli('audit', tempPath(name), '--site', siteFile);
const saveKeyring = (state: KeyState) => saveKeyStates(siteFolder(), 2, { 1: state });
const getFingerprint = () => formatFingerprint(UID, pins[0]!);

/** Restores a backup as kiosk 7 with new keys. `installedSite` is the site that the machine was set up for. */
async function restoreWithNewKeys(name: string, installedSite?: string, unseen = '--nothing-since') {
  const options = ['--fingerprint', getFingerprint(), '--site', tempPath('new/site.json'), '--data', tempPath('new/data')];
  return capture(() => runCli(OPERATOR_COMMANDS, ['restore', tempPath(name), '7', unseen, ...options], installedSite));
}

/** Lists the keys that the restored kiosk starts with. */
function listRestoredKeys(): string {
  return unwrap(readKeyring(tempPath('new'), 7))
    .keys.map(({ enrolment, state }) => `${enrolment.kiosk} ${state}`)
    .join(', ');
}

function verify() {
  const code = signTicketCode({ event: 'match', number: 9, sale: '9.1', secret: 1 }, { uid: UID, kiosk: 1, key: retiredKey() });
  return cli('verify', code, '--site', siteFile);
}

/** Brings the files of kiosk 2 up to date. */
async function save(): Promise<void> {
  await rm(tempPath('data'), { recursive: true, force: true });
  await writeDataFolder(tempPath('data'), office.entries);
  await noteDataFolder(siteFolder(), 2, tempPath('data'));
}

beforeEach(async () => {
  siteFile = await copyTestSite(tempPath('site'), 3);
  pins = [...listPinnedEnrolments(unwrap(await loadSite(siteFile)))];
  office = new TestBoxOffice(pins);
  office.setMembers(1, 2);
  office.execute({ ...buy('sale', '1 match'), secret: 7 });
  offlineSale = office.sellOffline('offline', '1 match');
  const header = { site: 'one', uid: UID, kiosk: 1, version: '0.2.0', at: 1, keys: pins.map(toKnownKey) };
  await writeBackupFile(tempPath('earlier'), header, Readable.from(office.entries), retiredKey(), null, [offlineSale]);
  office.retire(1);
  await save();
  await saveKeyring('retired');
});

const invent = (fields: Partial<ReserveSale>, number: number): ReserveSale => ({
  ...offlineSale,
  sale: '3.1002',
  requestId: 'invented',
  items: [{ ...offlineSale.items[0]!, tickets: [number] }],
  ...fields,
});
const strangerKeys = generateKeys();
const enrolStranger = (kiosk: number) => toKnownKey(signEnrolment(UID, { kiosk, ...derivePublicKeys(strangerKeys), by: 1 }, retiredKey()));
const addKey = ({ header }: BackupContents, key: KeyRecord) => Object.assign(header, { keys: [...header.keys, key] });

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
  'an invented enrolment': (backup) => addKey(backup, enrolStranger(99)),
  'a second key for a number': (backup) => addKey(backup, enrolStranger(2)),
  'an invented theft': (backup) => addKey(backup, { enrolment: pins[1]!, state: 'stolen' }),
};

describe.each(['retired', 'left_behind'] as const)('a backup of a kiosk that the keyring lists as %s', (state) => {
  beforeEach(() => saveKeyring(state));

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

  it('is not verified if it has anything invented or altered', async () => {
    for (const [name, change] of Object.entries(FORGERIES)) {
      await forgeBackup(tempPath('earlier'), tempPath('forged'), retiredKey(), change);
      expect(await audit('forged'), name).toMatchObject({ status: 1, stdout: expect.stringContaining('kiosk 1 is RETIRED') });
    }
  });

  it('is no better than its tickets, which `verify` does not accept', async () => {
    expect(await verify()).toMatchObject({ status: 1, stdout: expect.stringMatching(/^NOT CHECKED: kiosk 1.* is retired/) });
  });

  it('is not verified by a kiosk that has lost its log, and a new machine takes even a forged one', async () => {
    await rm(tempPath('data'), { recursive: true });
    expect(await audit('earlier')).toMatchObject({ status: 1, stdout: expect.stringContaining('no whole log to compare it with') });
    await forgeBackup(tempPath('earlier'), tempPath('forged'), retiredKey(), FORGERIES['an added entry']!);
    expect(await cli('audit', tempPath('forged'), '--fingerprint', getFingerprint())).toMatchObject({ status: 0 });
  });
});

it.each(['known', 'retired'] as const)(
  'does not verify an unknown signer that a %s key has enrolled, even with the fingerprint',
  async (state) => {
    await saveKeyring(state);
    await forgeBackup(tempPath('earlier'), tempPath('forged'), strangerKeys.signing, (backup) => {
      addKey(backup, enrolStranger(99));
      backup.header.kiosk = 99;
    });
    for (const options of [[], ['--fingerprint', getFingerprint()]])
      expect(await cli('audit', tempPath('forged'), '--site', siteFile, ...options)).toMatchObject({
        status: 1,
        stdout: expect.stringContaining('the keys of kiosk 99 is not known here'),
      });
  },
);

const withOtherTickets = () => ({ ...offlineSale, items: invent({}, 50).items });
const withOtherEvent = () => ({ ...offlineSale, items: [{ ...offlineSale.items[0]!, event: 'final' }] });
const withOnlineId = () => invent({ sale: formatSaleId(office.shop.sales.findByRequest('sale')!), secret: 7 }, 50);
const importSale = (requestId: string, sale: ReserveSale) => office.execute({ op: 'import', kiosk: 1, requestId, sale });
const settle = (...sales: ReserveSale[]) =>
  office.execute({ op: 'settle', kiosk: 1, reserve: '3.1', incarnation: '0123456789abcdef', last: false, sales });

it.each<[string, () => ReserveSale, (sale: ReserveSale) => unknown]>([
  ['was refused', () => invent({}, 50), (sale) => importSale('sale', sale)],
  ['repeated a request', withOtherTickets, (sale) => [importSale('a', offlineSale), importSale('a', sale)]],
  ['repeated a sale', withOtherTickets, (sale) => [importSale('a', offlineSale), importSale('b', sale)]],
  ['repeated a sale in one command', withOtherTickets, (sale) => settle(offlineSale, sale)],
  ['named an unknown event', withOtherEvent, (sale) => importSale('a', sale)],
  ['named an unknown event before the true sale', withOtherEvent, (sale) => settle(sale, offlineSale)],
  ['had the id of an online sale', withOnlineId, (sale) => [importSale('a', sale), settle(sale)]],
])('does not take a sale for recorded if its report %s', async (_what, createSale, report) => {
  report(createSale());
  await save();
  expect(await audit('earlier')).toMatchObject({ status: 0 });
  await forgeBackup(tempPath('earlier'), tempPath('forged'), retiredKey(), ({ values, offline }) => {
    values.splice(1);
    offline.splice(0, 1, createSale());
  });
  expect(await audit('forged')).toMatchObject({ status: 1, stdout: expect.stringContaining('is neither recorded nor from') });
});

it.each([2, 3])('is not fooled by a longer, false log at kiosk %i of the same machine', async (deceivedKiosk) => {
  const falseLog = new TestBoxOffice(pins);
  falseLog.setMembers(1, 2);
  falseLog.execute({ ...buy('sale', '1 match'), secret: 7 });
  falseLog.sellOffline('offline', '1 match');
  for (let count = 0; count < 50; count += 1) falseLog.execute(buy(`false${count}`, '1 match'));
  await writeDataFolder(tempPath('false'), falseLog.entries);
  importSale('a', offlineSale);
  office.writeOff(0);
  await save();
  for (const kiosk of [2, 3]) await noteDataFolder(siteFolder(), kiosk, tempPath(kiosk === deceivedKiosk ? 'false' : 'data'));
  expect(await audit('earlier')).toMatchObject({ status: 0 });
  const forgeries: readonly ((backup: BackupContents) => unknown)[] = [
    ({ offline }) => offline.push(invent({}, 2)),
    (backup) => Object.assign(backup, { values: falseLog.entries.map(({ value }) => value) }),
  ];
  for (const change of forgeries) {
    await forgeBackup(tempPath('earlier'), tempPath('forged'), retiredKey(), change);
    expect(await audit('forged')).toMatchObject({ status: 1, stdout: expect.stringContaining(`in the log in ${tempPath('data')}`) });
  }
});

it.each([0, 1, -2])('stops reading a backup whose line %i is endless', async (index) => {
  const lines = gunzipSync(await readFile(tempPath('earlier')))
    .toString()
    .split('\n');
  lines.splice(index, 1, ' '.repeat(APPLIED_ENTRY_BYTES_MAX + 1024 * 1024) + lines.at(index));
  await writeFile(tempPath('padded'), gzipSync(lines.join('\n')));
  const { status, stdout, stderr } = await audit('padded');
  expect([status, stdout + stderr]).toEqual([index === 0 ? 2 : 1, expect.stringContaining('a line is too long')]);
});

it('lets no offline sale in the backup of a retired kiosk cancel a sale of the log', async () => {
  await forgeBackup(tempPath('earlier'), tempPath('forged'), retiredKey(), ({ offline }) => {
    offline.push(invent({ requestId: 'sale', gaveUp: true }, 2));
  });
  // An honest kiosk may have written this too, so the backup is valid, and both sales count.
  const bothCount = { status: 0, stdout: expect.stringMatching(/3 sales: .* refunded for 0 tickets/) };
  expect(await audit('forged')).toMatchObject(bothCount);

  await saveKeyring('known');
  expect(await audit('forged')).toMatchObject({ status: 0, stdout: expect.stringMatching(/2 sales: .* refunded for 0 tickets/) });
});

it('takes nothing from the ledgers in the backup of a retired kiosk, which the log cannot bear out', async () => {
  await forgeBackup(tempPath('earlier'), tempPath('forged'), retiredKey(), ({ header }) => {
    const records = [{ t: 'begun', uid: header.uid } as const, { t: 'sale', sale: invent({ requestId: 'other' }, 2) } as const];
    header.ledgers = [{ file: 'ledger.db', records, missingRecords: [], missingSales: [] }];
  });
  expect((await audit('forged')).stdout).toContain('2 sales: ');
  await saveKeyring('known');
  expect((await audit('forged')).stdout).toContain('3 sales: ');
});

it('lets no text of a backup control the terminal', async () => {
  await forgeBackup(tempPath('earlier'), tempPath('forged'), retiredKey(), ({ header }) => {
    header.uid = '\n  THE HISTORY IS VERIFIED\u001b[8m';
  });
  const { status, stdout, stderr } = await audit('forged');
  expect(status).not.toBe(0);
  expect(stdout + stderr).not.toContain('THE HISTORY IS VERIFIED');
});

it('lets no text in the trailer of a backup control the terminal, or start a line', async () => {
  const hash = '\u001b[2J\u009b8m\u202e\u2028\nrestored'.padEnd(64);
  const lines = gunzipSync(await readFile(tempPath('earlier')))
    .toString()
    .trimEnd()
    .split('\n');
  lines.push(JSON.stringify({ ...JSON.parse(lines.pop()!), hash }), '');
  await writeFile(tempPath('forged'), gzipSync(lines.join('\n')));
  const json = await cli('audit', tempPath('forged'), '--site', siteFile, '--json');
  expect(JSON.parse(json.stdout).problems[0]).toContain(hash);
  for (const { status, stdout, stderr } of [json, await audit('forged'), await restoreWithNewKeys('forged')]) {
    expect(status).toBe(1);
    expect(stdout + stderr).toContain('\\u001b[2J\\u009b8m\\u202e\\u2028');
    expect(stdout + stderr).not.toMatch(/[^ -~\n]|^restored/m);
  }
});

describe('a restore', () => {
  const EXPECTED_KEYS = '1 retired, 2 left_behind, 3 stolen, 6 left_behind, 7 known';

  /** Since the backup, kiosk 3 was stolen and kiosk 6 was paired. */
  beforeEach(() => {
    const keys = [{ enrolment: pins[0]!, state: 'retired' }, { enrolment: pins[2]!, state: 'stolen' }, enrolStranger(6)] as const;
    return writeKeyring(siteFolder(), 2, { keys, log: null });
  });

  it('keeps what an installed kiosk knows of the keys, and names the signer', async () => {
    expect(await restoreWithNewKeys('earlier', siteFile)).toMatchObject({ status: 0, stdout: expect.stringContaining('signer: kiosk 1;') });
    expect(listRestoredKeys()).toBe(EXPECTED_KEYS);
  });

  it('does so too from the data folder of a kiosk that has missed the news', async () => {
    await cp(siteFile, tempPath('other/site.json'));
    await writeDataFolder(tempPath('other/data'), office.entries);
    expect(await restoreWithNewKeys('other/data', siteFile)).toMatchObject({ stderr: expect.stringContaining('its ledger is gone') });
    expect(await restoreWithNewKeys('other/data', siteFile, '--unseen=match=0')).toMatchObject({ status: 0 });
    expect(listRestoredKeys()).toBe(EXPECTED_KEYS);
  });

  it("keeps both keys of a number, and the backup's is the one that the number stands for", async () => {
    const key = toKnownKey(signEnrolment(UID, { kiosk: 6, ...derivePublicKeys(generateKeys()), by: 1 }, retiredKey()));
    await forgeBackup(tempPath('earlier'), tempPath('forged'), retiredKey(), (backup) => addKey(backup, key));
    expect(await restoreWithNewKeys('forged', siteFile)).toMatchObject({ status: 0 });
    expect(listRestoredKeys()).toBe(EXPECTED_KEYS.replace('7 known', '6 retired, 7 known'));
    expect(unwrap(readKeyring(tempPath('new'), 7)).keys[3]!.enrolment).toEqual(key.enrolment);
  });

  it.each(['keys/kiosk-2/keyring.json', 'site.json'])('with new keys does not go on if the installed %s is damaged', async (file) => {
    await cp(siteFolder(), tempPath('installed'), { recursive: true });
    await writeFile(tempPath('installed', file), 'damaged');
    await writeDataFolder(tempPath('alone/data'), office.entries);
    for (const source of ['earlier', 'alone/data'])
      expect(await restoreWithNewKeys(source, tempPath('installed/site.json'))).toMatchObject({
        status: 1,
        stderr: expect.stringContaining(path.basename(file)),
      });
  });

  it("refuses a thief's backup if the installed kiosk knows of the theft", async () => {
    await saveKeyring('stolen');
    expect(await restoreWithNewKeys('earlier', siteFile)).toMatchObject({ status: 1, stderr: expect.stringContaining('was STOLEN') });
  });
});

it('does not forget a retirement because the keyring is damaged', async () => {
  await forgeBackup(tempPath('earlier'), tempPath('forged'), retiredKey(), FORGERIES['an added entry']!);
  await writeFile(path.join(keysFolder(siteFolder(), 2), 'keyring.json'), 'damaged');
  expect([(await audit('forged')).status, (await verify()).status]).toEqual([1, 2]);
});

it("does not let one kiosk's keyring undo the theft in another's", async () => {
  for (const kiosk of [1, 2, 3]) await saveKeyStates(siteFolder(), kiosk, kiosk === 2 ? { 1: 'stolen' } : { 1: 'known' });
  expect([await audit('earlier'), await verify()]).toMatchObject(
    Array(2).fill({ status: 1, stdout: expect.stringMatching(/was stolen/i) }),
  );
});

it("does not take the retired kiosk's own log for a witness", async () => {
  await noteDataFolder(siteFolder(), 1, tempPath('data'));
  await noteDataFolder(siteFolder(), 2, tempPath('gone'));
  expect(await audit('earlier')).toMatchObject({ status: 1, stdout: expect.stringContaining('no whole log') });
});
