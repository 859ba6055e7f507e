import { cp, readFile, rm, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { Readable } from 'node:stream';
import { gunzipSync, gzipSync } from 'node:zlib';
import { beforeEach, describe, expect, it } from 'vitest';
import type { Enrolment } from '../../shared/domain/enrolment';
import type { ReserveSale } from '../../shared/domain/reserves';
import { tempPath } from '../../shared/testing/folder';
import { unwrap } from '../cli/command';
import { OPERATOR_COMMANDS, runCli } from '../cli/program';
import { capture, cli } from '../cli/testing/run';
import type { ConfigurationEntry } from '../log/values';
import { keysFolder, readKeyring, readKeys, writeKeyring } from '../site/keyFiles';
import { EMPTY_KEYRING, Keyring, type SavedKeyring } from '../site/keyring';
import { derivePublicKeys, enrolRoot, formatFingerprint, generateKeys, signEnrolment } from '../site/keys';
import { loadSite } from '../site/load';
import { noteDataFolder } from '../site/localKiosks';
import { signTicketCode } from '../site/ticketCode';
import { readArchive } from '../storage';
import { batch, buy } from '../tickets/fixtures';
import { formatSaleId } from '../tickets/sales';
import { TestBoxOffice } from '../tickets/testing/office';
import { writeBackupFile } from './backupFile';
import { type BackupContents, forgeBackup } from './testing/forge';
import { createTestSite, UID, writeDataFolder } from './testing/sold';
import { loadTrustAnchor } from './trustAnchor';

const EPOCH = { slot: 50, hash: 'a' };
const OTHER_EPOCH = { slot: 50, hash: 'b' };

/** Kiosk 1 sells number 1 offline and makes a backup. Then it is retired, and kiosk 2 audits. */

let office: TestBoxOffice;
let siteFile: string;
let offlineSale: ReserveSale;

const siteFolder = () => path.dirname(siteFile);
const retiredKey = () => unwrap(readKeys(siteFolder(), 1)).signing;
const audit = (name: string) => cli('audit', tempPath(name), '--site', siteFile);
const saveKeyring = (fields: Partial<SavedKeyring>, kiosk = 2) => writeKeyring(siteFolder(), kiosk, { ...EMPTY_KEYRING, ...fields });

/** Restores a backup as kiosk 7 with new keys. `installedSite` is the site that the machine was set up for. */
async function restoreWithNewKeys(name: string, installedSite?: string) {
  const [root] = loadTrustAnchor(siteFolder(), unwrap(await loadSite(siteFile))).keyring.enrolments;
  const options = ['--fingerprint', formatFingerprint(UID, root!), '--site', tempPath('new/site.json'), '--data', tempPath('new/data')];
  return capture(() => runCli(OPERATOR_COMMANDS, ['restore', tempPath(name), '7', '--nothing-since', ...options], installedSite));
}

async function findRecovery(folder: string) {
  for await (const { value } of readArchive(tempPath(folder))) if (value.kind === 'recovery') return value;
  return null;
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
  await saveKeyring({ retired: [1] });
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
  "another kiosk's keys left out": ({ header }) => header.keyring.enrolments.pop(),
  'an invented theft': ({ header }) => header.keyring.stolen.push(2),
};

describe.each(['retired', 'dropped', 'lost'] as const)('a backup of a kiosk that the keyring lists as %s', (list) => {
  beforeEach(() => saveKeyring({ [list]: [1] }));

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

  it('is no better than its tickets, which `verify` does not accept', async () => {
    expect(await verify()).toMatchObject({ status: 1, stdout: expect.stringMatching(/^NOT CHECKED: kiosk 1.* is retired/) });
  });

  it('is not verified if a key that the kiosk has enrolled signs it', async () => {
    await forgeBackup(tempPath('earlier'), tempPath('forged'), strangerKeys.signing, (backup) => {
      enrolStranger(backup);
      backup.header.kiosk = 99;
    });
    expect(await audit('forged')).toMatchObject({ status: 1, stdout: expect.stringContaining('kiosk 99 is RETIRED or not known here') });
  });

  it('is not verified by a kiosk that has lost its log, and a new machine takes even a forged one', async () => {
    await rm(tempPath('data'), { recursive: true });
    expect(await audit('earlier')).toMatchObject({ status: 1, stdout: expect.stringContaining('no whole log to compare it with') });
    await forgeBackup(tempPath('earlier'), tempPath('forged'), retiredKey(), FORGERIES['an added entry']!);
    const [root] = loadTrustAnchor(siteFolder(), unwrap(await loadSite(siteFile))).keyring.enrolments;
    expect(await cli('audit', tempPath('forged'), '--fingerprint', formatFingerprint(UID, root!))).toMatchObject({ status: 0 });
  });
});

it('does not verify a backup whose signer a member has only vouched for, even with the fingerprint', async () => {
  await saveKeyring({});
  await forgeBackup(tempPath('earlier'), tempPath('forged'), strangerKeys.signing, (backup) => {
    enrolStranger(backup);
    backup.header.kiosk = 99;
  });
  const [root] = loadTrustAnchor(siteFolder(), unwrap(await loadSite(siteFile))).keyring.enrolments;
  for (const options of [[], ['--fingerprint', formatFingerprint(UID, root!)]])
    expect(await cli('audit', tempPath('forged'), '--site', siteFile, ...options)).toMatchObject({
      status: 1,
      stdout: expect.stringContaining('the keys of kiosk 99 is not known here'),
    });
});

const withOtherTickets = () => ({ ...offlineSale, items: invent({}, 50).items });
const withOtherEvent = () => ({ ...offlineSale, items: [{ ...offlineSale.items[0]!, event: 'final' }] });
const withOnlineId = () => invent({ sale: formatSaleId(office.tickets.sales.findByRequest('sale')!), secret: 7 }, 50);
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
  expect(await cli('site', 'add', siteFolder(), '--kiosk', '3')).toMatchObject({ status: 0 });
  await saveKeyring({ retired: [1] }, 3);
  const falseLog = new TestBoxOffice();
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

it('does not need the log of a kiosk of the same machine that has missed the retirement', async () => {
  expect(await cli('site', 'add', siteFolder(), '--kiosk', '3')).toMatchObject({ status: 0 });
  await writeDataFolder(tempPath('short'), office.entries.slice(0, 1));
  await noteDataFolder(siteFolder(), 3, tempPath('short'));
  await saveKeyring({ retired: [1], epochs: [EPOCH] });
  expect(await audit('earlier')).toMatchObject({ status: 0 });
});

it.each<[string, Partial<SavedKeyring>]>([
  ['as many epochs', { epochs: [OTHER_EPOCH] }],
  ['more epochs', { epochs: [OTHER_EPOCH, OTHER_EPOCH] }],
  ['a later recovery', { epochs: [OTHER_EPOCH], recoveredAt: 9 }],
])('lets no tool choose between two kiosks of a machine whose logs contradict each other, if one has %s', async (_what, other) => {
  await noteDataFolder(siteFolder(), 1, tempPath('other'));
  await saveKeyring(other, 1);
  await saveKeyring({ retired: [1], epochs: [EPOCH] });
  const results = [
    await audit('earlier'),
    await verify(),
    await cli('restore', tempPath('data'), '2', '--nothing-since', '--site', siteFile, '--data', tempPath('new')),
    await cli('site', 'add', siteFolder(), '--kiosk', '3'),
  ];
  for (const { status, stdout, stderr } of results)
    expect([status > 0, stdout + stderr]).toEqual([true, expect.stringContaining('the logs of kiosks 1 and 2 contradict each other')]);
  expect(await audit('data')).toMatchObject({ status: 0 });
  await rm(keysFolder(siteFolder(), 1), { recursive: true });
  expect(await audit('earlier')).toMatchObject({ status: 0 });
});

it.each([0, 1, -2])('stops reading a backup whose line %i is endless', async (index) => {
  const lines = gunzipSync(await readFile(tempPath('earlier')))
    .toString()
    .split('\n');
  lines.splice(index, 1, ' '.repeat(17 * 1024 * 1024) + lines.at(index));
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
  const restored = await cli('restore', tempPath('forged'), '2', '--nothing-since', '--site', siteFile, '--data', tempPath('new'));
  expect(restored).toMatchObject({ status: 0 });
  expect(await audit('new')).toMatchObject(bothCount);

  await saveKeyring({});
  expect(await audit('forged')).toMatchObject({ status: 0, stdout: expect.stringContaining('refunded for 1 tickets') });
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
  beforeEach(() => saveKeyring({ retired: [1, 4], stolen: [5] }));

  it('writes what the keyring knows into the log', async () => {
    await cli('restore', tempPath('earlier'), '2', '--nothing-since', '--site', siteFile, '--data', tempPath('new'));
    expect(await findRecovery('new')).toMatchObject({ retired: [1, 4], stolen: [5] });
  });

  it('with new keys does so too on an installed kiosk, and names the signer', async () => {
    expect(await restoreWithNewKeys('earlier', siteFile)).toMatchObject({ status: 0, stdout: expect.stringContaining('signer: kiosk 1;') });
    expect(await findRecovery('new/data')).toMatchObject({ retired: [1, 4], stolen: [5] });
  });

  it('with new keys does so too from the data folder of a kiosk that has missed the news', async () => {
    await cp(siteFile, tempPath('other/site.json'));
    await writeDataFolder(tempPath('other/data'), office.entries);
    expect(await restoreWithNewKeys('other/data', siteFile)).toMatchObject({ status: 0 });
    expect(await findRecovery('new/data')).toMatchObject({ retired: [1, 4], stolen: [5] });
  });

  it("with new keys inherits the installed kiosk's keys too, but prefers the backup's for the same number", async () => {
    const stranger = signEnrolment(UID, { kiosk: 6, ...derivePublicKeys(strangerKeys), by: 1 }, retiredKey());
    const known = signEnrolment(UID, { kiosk: 6, ...derivePublicKeys(generateKeys()), by: 1 }, retiredKey());
    await saveKeyring({ enrolments: [known] });
    await forgeBackup(tempPath('earlier'), tempPath('forged'), retiredKey(), ({ header }) => header.keyring.enrolments.push(stranger));
    await cp(siteFolder(), tempPath('other'), { recursive: true });
    await writeKeyring(tempPath('other'), 2, { ...EMPTY_KEYRING, epochs: [EPOCH] });
    await writeDataFolder(tempPath('other/data'), office.entries);
    for (const [source, key] of Object.entries({ forged: stranger, 'other/data': known })) {
      await rm(tempPath('new'), { recursive: true, force: true });
      expect(await restoreWithNewKeys(source, siteFile)).toMatchObject({ status: 0 });
      expect(unwrap(readKeyring(tempPath('new'), 7))).toMatchObject({ lost: [1, 2, 6], inherited: expect.arrayContaining([key]) });
    }
  });

  it('retires a kiosk that joined after the backup, whose key would otherwise count as vouched for', async () => {
    const fields = { kiosk: 6, ...derivePublicKeys(generateKeys()), by: 2 };
    await saveKeyring({ enrolments: [signEnrolment(UID, fields, unwrap(readKeys(siteFolder(), 2)).signing)] });
    await cli('restore', tempPath('earlier'), '2', '--nothing-since', '--site', siteFile, '--data', tempPath('new'));
    expect(await findRecovery('new')).toMatchObject({ missed: [{ kiosk: 6 }] });
  });

  it("with new keys does not take the backup's word for a retirement, which would switch off the split-brain guard", async () => {
    await forgeBackup(tempPath('earlier'), tempPath('forged'), retiredKey(), ({ header }) => {
      Object.assign(header.keyring, { retired: [2, 7], recoveredAt: 9 });
    });
    expect(await restoreWithNewKeys('forged')).toMatchObject({ status: 0 });
    expect(await findRecovery('new/data')).not.toHaveProperty('retired');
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

  it('with new keys prefers the key that a member was added with to that of the installed kiosk', async () => {
    const [keys, other] = [0, 1].map(() => signEnrolment(UID, { kiosk: 6, ...derivePublicKeys(generateKeys()), by: 2 }, retiredKey()));
    await saveKeyring({ enrolments: [other!] });
    office.apply({ kind: 'recovery', generation: 2, tag: 'k3f', members: [{ ...office.tickets.members[0]!, node: 6, keys }], at: 1 });
    await writeDataFolder(tempPath('alone/data'), office.entries);
    expect(await restoreWithNewKeys('alone/data', siteFile)).toMatchObject({ status: 0 });
    expect(unwrap(readKeyring(tempPath('new'), 7)).inherited).toContainEqual(keys);
  });

  it.each(['planted', 'alone/data'])('with new keys from %s gives no power to the keys that a thief has logged', async (source) => {
    const [root] = loadTrustAnchor(siteFolder(), unwrap(await loadSite(siteFile))).keyring.enrolments;
    const addMember = (keys: Enrolment, generation: number) =>
      office.apply({
        kind: 'recovery',
        generation,
        tag: 'k3f',
        members: [{ ...office.tickets.members[0]!, node: keys.kiosk, keys }],
        at: 1,
      });
    addMember(root!, 2);
    const unsigned = signEnrolment(UID, { kiosk: 61, ...derivePublicKeys(strangerKeys), by: 1 }, strangerKeys.signing);
    expect(office.execute({ op: 'enrol', enrolment: unsigned, name: 'Thief', host: '127.0.0.1', port: 9 })).toMatchObject({ ok: true });
    addMember({ ...root!, kiosk: 60, by: 2 }, 3);
    addMember(enrolRoot(UID, 61, strangerKeys), 4);
    const { value } = office.entries.find((entry) => entry.value.kind === 'configuration')!;
    const member = { ...office.tickets.members[0]!, node: 62, keys: enrolRoot(UID, 62, generateKeys()) };
    office.apply({ ...(value as ConfigurationEntry), members: [member] });
    await writeDataFolder(tempPath('alone/data'), office.entries);
    await forgeBackup(tempPath('earlier'), tempPath('planted'), retiredKey(), (backup) => {
      backup.values = office.entries.map(({ value }) => value);
    });
    expect(await restoreWithNewKeys(source)).toMatchObject({ status: 0 });
    const keyring = new Keyring(UID, [], unwrap(readKeyring(tempPath('new'), 7)));
    expect([keyring.identify(root!.link, []), keyring.identify(unsigned.link, [unsigned])]).toMatchObject([{ kiosk: 1 }, null]);
    expect(keyring.trustLevel(61)).toBe('lost');
    // The root of an earlier restore can have been added like any member.
    expect(keyring.identify(member.keys.link, [])).toMatchObject({ kiosk: 62, isFormer: true });
  });

  it("with new keys refuses a thief's backup if the installed kiosk knows of the theft", async () => {
    await saveKeyring({ stolen: [1] });
    expect(await restoreWithNewKeys('earlier', siteFile)).toMatchObject({ status: 1, stderr: expect.stringContaining('was STOLEN') });
  });
});

it('does not forget a retirement because the keyring is damaged', async () => {
  await forgeBackup(tempPath('earlier'), tempPath('forged'), retiredKey(), FORGERIES['an added entry']!);
  await writeFile(path.join(keysFolder(siteFolder(), 2), 'keyring.json'), 'damaged');
  expect([(await audit('forged')).status, (await verify()).status]).toEqual([1, 2]);
});

it('goes by the newest keyring in the folder, because a kiosk can be added again', async () => {
  await noteDataFolder(siteFolder(), 1, tempPath('other'));
  await saveKeyring({ retired: [1], epochs: [EPOCH] });
  await saveKeyring({ epochs: [EPOCH, { ...EPOCH, slot: 90 }] }, 1);
  expect(await verify()).toMatchObject({ status: 0 });
  await saveKeyring({ dropped: [1], epochs: [EPOCH, { ...EPOCH, slot: 90 }, { ...EPOCH, slot: 99 }] });
  expect(await verify()).toMatchObject({ status: 1 });
});

it.each(['stolen', 'lost'])('takes it even from a keyring that is behind that a kiosk is %s', async (list) => {
  await noteDataFolder(siteFolder(), 1, tempPath('other'));
  await saveKeyring({ epochs: [EPOCH] }, 1);
  await saveKeyring({ [list]: [1] });
  expect(await verify()).toMatchObject({ status: 1 });
});

it('ignores the keyring that `site add` has copied for another machine, even if it has a recovery that was undone since', async () => {
  await saveKeyring({ epochs: [EPOCH] });
  expect(await cli('site', 'add', siteFolder(), '--kiosk', '3')).toMatchObject({ status: 0 });
  await saveKeyring({ retired: [1] });
  expect([(await audit('earlier')).status, (await verify()).status]).toEqual([0, 1]);
});

it("does not take the retired kiosk's own log for a witness", async () => {
  await noteDataFolder(siteFolder(), 1, tempPath('data'));
  await noteDataFolder(siteFolder(), 2, tempPath('gone'));
  expect(await audit('earlier')).toMatchObject({ status: 1, stdout: expect.stringContaining('no whole log') });
});
