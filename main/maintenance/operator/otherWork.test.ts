// @slow: it runs for seconds.

import { mkdir } from 'node:fs/promises';
import { Readable } from 'node:stream';
import { beforeEach, expect, it } from 'vitest';
import type { ReserveSale } from '../../../shared/domain/reserves/reserves';
import type { Enrolment } from '../../../shared/domain/site/enrolment';
import { advanceKey, toKnownKey } from '../../../shared/domain/site/keys';
import { listPinnedEnrolments } from '../../../shared/domain/site/site';
import { tempPath } from '../../../shared/testing/folder';
import { unwrap } from '../../app/cli/command';
import { cli } from '../../app/cli/testing/run';
import { buy, offlineSale } from '../../core/tickets/fixtures';
import { TestBoxOffice } from '../../core/tickets/testing/office';
import { readKeys } from '../../io/site/keyFiles';
import { formatFingerprint, generateKeys } from '../../io/site/keys';
import { loadSite } from '../../io/site/load';
import { writeBackupFile } from './backupFile';
import { inspectBackup } from './newSite';
import { createTestSite, UID } from './testing/sold';

/** Kiosk 1 is cut off, and sells three tickets from its reserve. Kiosk 2 goes on, and the site is restored from its backup. */

let office: TestBoxOffice;
let pins: Enrolment[];
let sales: ReserveSale[];
let cutOff: TestBoxOffice['entries'];

beforeEach(async () => {
  pins = [...listPinnedEnrolments(unwrap(await loadSite(await createTestSite(tempPath('site'), 3))))];
  await mkdir(tempPath('stick'));
  office = new TestBoxOffice(pins);
  office.setMembers(1, 2);
  cutOff = [...office.entries];
  sales = ['a', 'b', 'c'].map((id) => office.sellOffline(id, '1 match'));
  office.execute(buy('online', '1 match'));
});

const keyOf = (kiosk: number) => unwrap(readKeys(tempPath('site'), kiosk)).signing;

function backUp(name: string, kiosk: number, offline: readonly ReserveSale[], { key = keyOf(kiosk), stolen = 0 } = {}) {
  const keys = pins.map(toKnownKey).map((record) => (record.enrolment.kiosk === stolen ? advanceKey(record, 'stolen') : record));
  const header = { site: 'one', uid: UID, kiosk, version: '1', at: 0, keys };
  return writeBackupFile(
    tempPath(`stick/${name}.backup`),
    header,
    Readable.from(kiosk === 1 ? cutOff : office.entries),
    key,
    null,
    offline,
  );
}

/** Returns how many tickets the restored site has sold, and what the program has said about kiosk 1. */
async function restore(): Promise<[number, string[]]> {
  await backUp('chosen', 2, []);
  const options = ['--fingerprint', formatFingerprint(UID, pins[0]!), '--site', tempPath('new/site.json'), '--data', tempPath('new/data')];
  const { stdout, stderr } = await cli('restore', tempPath('stick/chosen.backup'), '7', '--nothing-since', ...options);
  const { shop } = unwrap(await inspectBackup(tempPath('new/data'), null));
  return [shop.events()[0]!.sold, (stdout + stderr).split('\n').filter((line) => line.includes('of kiosk 1'))];
}

const taken = (n: number) => expect.stringMatching(new RegExp(`is entered too, with ${n} sales?$`));
const leftOut = expect.stringContaining('is left out');

it('takes the offline sales from the newest backup of another kiosk, whatever its name', async () => {
  await backUp('a', 1, sales);
  await backUp('b', 1, sales.slice(0, 1));
  expect(await restore()).toEqual([4, [taken(3)]]);
});

it('takes no sale twice, and says nothing of a backup that has nothing new', async () => {
  await backUp('a', 1, sales);
  office.settle(sales);
  expect(await restore()).toEqual([4, []]);
});

it('names a backup that fails the audit, and takes the one before it', async () => {
  await backUp('forged', 1, sales, { key: generateKeys().signing });
  await backUp('true', 1, sales.slice(0, 2));
  expect(await restore()).toEqual([3, [taken(2), leftOut]]);
});

it.each([
  ['the log', () => office.execute({ op: 'stolen', kiosk: 2, kiosks: [1] })],
  ['only a third backup', () => backUp('third', 3, [], { stolen: 1 })],
])('takes nothing from a kiosk that %s knows as stolen', async (_, steal) => {
  await backUp('a', 1, sales);
  await steal();
  expect(await restore()).toEqual([1, [leftOut]]);
});

it('takes from a retired kiosk only the sales from its reserve', async () => {
  await backUp('a', 1, [...sales, offlineSale('3.1004', [50])]);
  office.retire(1);
  expect(await restore()).toEqual([4, [taken(3)]]);
});
