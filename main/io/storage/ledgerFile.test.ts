// @slow: it runs for seconds.

import { cp, mkdir, readFile, rename, rm, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { beforeEach, describe, expect, it } from 'vitest';
import { tempPath } from '../../../shared/testing/folder';
import { skipOnWindows } from '../../../shared/testing/platform';
import type { LedgerRecord } from '../../core/formats/ledger';
import { HighWaterMark } from './highWaterMark';
import { writeCounter } from './ledgerFile';
import { Store } from './store';

const RECORDS: readonly LedgerRecord[] = [
  { t: 'begun', uid: 'uid00000' },
  { t: 'closed', reserve: '3.1' },
];

let incarnation: string;
let oneRecordBytes: Buffer;
let twoRecordBytes: Buffer;
const folder = () => tempPath('data');
const ledgerFile = () => path.join(folder(), 'ledger.db');
const counterFile = () => tempPath('state', `ledger-${incarnation}`);
const open = () => Store.open({ folder: folder(), marksFolder: tempPath('state'), kiosk: 1, uid: 'uid00000' });

const replaceWithCopy = () => rename(folder(), `${folder()}.old`).then(() => cp(`${folder()}.old`, folder(), { recursive: true }));

async function restart() {
  const store = await open();
  await store.close();
  return { isSame: store.incarnation === incarnation, ledger: store.takeState().ledger };
}

beforeEach(async () => {
  const store = await open();
  ({ incarnation } = store);
  await store.appendToLedger(RECORDS.slice(0, 1));
  oneRecordBytes = await readFile(ledgerFile());
  await store.appendToLedger(RECORDS.slice(1));
  twoRecordBytes = await readFile(ledgerFile());
  await store.close();
});

describe('the ledger', () => {
  it('keeps a record that a crash left uncounted, and counts it', async () => {
    await writeCounter(counterFile(), 1);
    expect(await restart()).toEqual({ isSame: true, ledger: RECORDS });
    expect(await readFile(counterFile(), 'utf8')).toMatch(/ 2\n$/);
  });

  it('drops a torn record that was never counted', async () => {
    await writeCounter(counterFile(), 1);
    await writeFile(ledgerFile(), twoRecordBytes.subarray(0, -9));
    expect(await restart()).toEqual({ isSame: true, ledger: RECORDS.slice(0, 1) });
  });

  it.each([
    ['put back in place', () => writeFile(ledgerFile(), oneRecordBytes)],
    ['cut short', () => writeFile(ledgerFile(), twoRecordBytes.subarray(0, -9))],
    ['changed', () => writeFile(ledgerFile(), String(twoRecordBytes).replace('3.1', '4.1'))],
    ['out of order', () => writeFile(ledgerFile(), Buffer.concat([twoRecordBytes.subarray(oneRecordBytes.length), oneRecordBytes]))],
    ['deleted', () => rm(ledgerFile())],
  ])('begins a new incarnation if it is %s', async (_, corrupt) => {
    await corrupt();
    expect(await restart()).toEqual({ isSame: false, ledger: [] });
  });

  type Change = () => Promise<unknown>;
  const markFile = () => tempPath('state', incarnation);
  const noChange = async () => {};
  const markChanges: Record<string, Change> = {
    current: noChange,
    missing: () => rm(markFile()),
    torn: () => writeFile(markFile(), '\0\0'),
    copied: () => rm(`${markFile()}.anchor`),
    ahead: async () => (await HighWaterMark.open({ folder: folder(), marksFolder: tempPath('state') }, incarnation, 9)).close(),
  };
  const counterChanges: Record<string, Change> = {
    current: noChange,
    old: () => writeCounter(counterFile(), 1),
    missing: () => rm(counterFile()),
    damaged: () => readFile(counterFile(), 'utf8').then((text) => writeFile(counterFile(), text.replace(/2\n$/, '0\n'))),
    ahead: () => writeCounter(counterFile(), 3),
  };
  const folderChanges: Record<string, Change> = {
    intact: noChange,
    copied: replaceWithCopy,
  };
  const KEEPS_ALL = /^intact folder, (current|old) counter, (?!ahead)/;
  const KEEPS_VOTE = /^(intact|copied) folder, (?!ahead)\w+ counter, current high-water mark/;

  for (const [folderState, changeFolder] of Object.entries(folderChanges))
    for (const [counterState, changeCounter] of Object.entries(counterChanges))
      for (const [markState, changeMark] of Object.entries(markChanges)) {
        const name = `${folderState} folder, ${counterState} counter, ${markState} high-water mark`;
        const expectedLoss = KEEPS_ALL.test(name) ? 'nothing' : KEEPS_VOTE.test(name) ? 'reserve' : 'vote';
        it(`${name}: loses ${expectedLoss}`, async () => {
          await Promise.all([changeFolder(), changeCounter(), changeMark()]);
          const expected = {
            isSame: expectedLoss !== 'vote',
            ledger: { nothing: RECORDS, reserve: [...RECORDS, { t: 'gap' }], vote: [] }[expectedLoss],
          };
          expect([await restart(), await restart()]).toEqual([expected, expected]);
        });
      }

  it('sets the original aside once its copy has run', async () => {
    await replaceWithCopy();
    await restart();
    await rm(folder(), { recursive: true });
    await rename(`${folder()}.old`, folder());
    expect(await restart()).toEqual({ isSame: false, ledger: [] });
  });

  it('may be moved to another disk once it has ended', async () => {
    const store = await open();
    await store.appendToLedger([{ t: 'ended' }]);
    await store.close();
    await replaceWithCopy();
    expect(await restart()).toMatchObject({ isSame: true });
  });

  it('is not set aside while its counter cannot be read', async () => {
    await rm(counterFile());
    await mkdir(counterFile());
    await expect(open()).rejects.toMatchObject({ fault: 'io' });
  });

  it('stops the store if its counter cannot be written', async (context) => {
    skipOnWindows(context, 'Windows does not delete a folder with an open file');
    const store = await open();
    await rm(path.dirname(counterFile()), { recursive: true });
    await expect(store.appendToLedger(RECORDS.slice(1))).rejects.toThrow(/ledger-/);
    await expect(store.append([{ t: 'commit', commitIndex: 1 }])).rejects.toThrow();
    await store.close();
  });
});
