import { cp, mkdir, mkdtemp, readFile, rename, rm, writeFile } from 'node:fs/promises';
import os from 'node:os';
import path from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { skipOnWindows } from '../../shared/testing/platform';
import type { LedgerRecord } from '../log/ledger';
import { Store } from './store';

const RECORDS: readonly LedgerRecord[] = [
  { t: 'begun', uid: 'uid00000' },
  { t: 'closed', reserve: '3.1' },
];

let root: string;
let incarnation: string;
let oneRecordBytes: Buffer;
let twoRecordBytes: Buffer;
const folder = () => path.join(root, 'data');
const ledger = () => path.join(folder(), 'ledger.db');
const counter = () => path.join(root, 'state', `ledger-${incarnation}`);
const open = () => Store.open({ folder: folder(), marksFolder: path.join(root, 'state'), kiosk: 1, uid: 'uid00000' });

const copy = () => rename(folder(), `${folder()}.old`).then(() => cp(`${folder()}.old`, folder(), { recursive: true }));

async function restart() {
  const store = await open();
  await store.close();
  return { isSame: store.incarnation === incarnation, ledger: store.takeState().ledger };
}

beforeEach(async () => {
  root = await mkdtemp(path.join(os.tmpdir(), 'qk-ledger-'));
  const store = await open();
  ({ incarnation } = store);
  await store.record(RECORDS.slice(0, 1));
  oneRecordBytes = await readFile(ledger());
  await store.record(RECORDS.slice(1));
  twoRecordBytes = await readFile(ledger());
  await store.close();
});
afterEach(() => rm(root, { recursive: true }));

describe('the ledger', () => {
  it('keeps a record that a crash left uncounted, and counts it', async () => {
    await writeFile(counter(), '1\n');
    expect(await restart()).toEqual({ isSame: true, ledger: RECORDS });
    expect(await readFile(counter(), 'utf8')).toBe('2\n');
  });

  it('drops a torn record that was never counted', async () => {
    await writeFile(counter(), '1\n');
    await writeFile(ledger(), twoRecordBytes.subarray(0, -9));
    expect(await restart()).toEqual({ isSame: true, ledger: RECORDS.slice(0, 1) });
  });

  it.each([
    ['put back in place', () => writeFile(ledger(), oneRecordBytes)],
    ['cut short', () => writeFile(ledger(), twoRecordBytes.subarray(0, -9))],
    ['changed', () => writeFile(ledger(), String(twoRecordBytes).replace('3.1', '4.1'))],
    ['out of order', () => writeFile(ledger(), Buffer.concat([twoRecordBytes.subarray(oneRecordBytes.length), oneRecordBytes]))],
    ['deleted', () => rm(ledger())],
  ])('begins a new incarnation if it is %s', async (_, corrupt) => {
    await corrupt();
    expect(await restart()).toEqual({ isSame: false, ledger: [] });
  });

  type Change = () => Promise<unknown>;
  const highWaterMark = () => path.join(root, 'state', incarnation);
  const noChange = async () => {};
  const markChanges: Record<string, Change> = {
    current: noChange,
    missing: () => rm(highWaterMark()),
    damaged: () => writeFile(highWaterMark(), '\0\0'),
    copied: () => rm(`${highWaterMark()}.anchor`),
    ahead: async () => writeFile(highWaterMark(), (await readFile(highWaterMark(), 'utf8')).replace(/^\d+/, '9')),
  };
  const counters: Record<string, Change> = {
    current: noChange,
    old: () => writeFile(counter(), '1\n'),
    missing: () => rm(counter()),
    damaged: () => writeFile(counter(), '\0\0'),
    ahead: () => writeFile(counter(), '3\n'),
  };
  const folders: Record<string, Change> = {
    intact: noChange,
    copied: copy,
  };
  const KEEPS_ALL = /^intact folder, (current|old) counter, (?!ahead)/;
  const KEEPS_VOTE = /^(intact|copied) folder, (?!ahead)\w+ counter, current witness/;

  for (const [folderState, changeFolder] of Object.entries(folders))
    for (const [counterState, changeCounter] of Object.entries(counters))
      for (const [markState, changeMark] of Object.entries(markChanges)) {
        const name = `${folderState} folder, ${counterState} counter, ${markState} witness`;
        const expectedLoss = KEEPS_ALL.test(name) ? 'nothing' : KEEPS_VOTE.test(name) ? 'reserve' : 'vote';
        it(`${name}: loses ${expectedLoss}`, async () => {
          await Promise.all([changeFolder(), changeCounter(), changeMark()]);
          const expected = {
            isSame: expectedLoss !== 'vote',
            ledger: { nothing: RECORDS, reserve: [...RECORDS, { t: 'lost' }], vote: [] }[expectedLoss],
          };
          expect([await restart(), await restart()]).toEqual([expected, expected]);
        });
      }

  it('sets the original aside once its copy has run', async () => {
    await copy();
    await restart();
    await rm(folder(), { recursive: true });
    await rename(`${folder()}.old`, folder());
    expect(await restart()).toEqual({ isSame: false, ledger: [] });
  });

  it('may be moved to another disk once it has ended', async () => {
    const store = await open();
    await store.record([{ t: 'ended' }]);
    await store.close();
    await copy();
    expect(await restart()).toMatchObject({ isSame: true });
  });

  it('is not set aside while its counter cannot be read', async () => {
    await rm(counter());
    await mkdir(counter());
    await expect(open()).rejects.toMatchObject({ fault: 'io' });
  });

  it('stops the store if its counter cannot be written', async (context) => {
    skipOnWindows(context, 'Windows does not delete a folder with an open file');
    const store = await open();
    await rm(path.dirname(counter()), { recursive: true });
    await expect(store.record(RECORDS.slice(1))).rejects.toThrow(/ledger-/);
    await expect(store.append([{ t: 'chosen', slot: 1 }])).rejects.toThrow();
    await store.close();
  });
});
