import { spawn } from 'node:child_process';
import { createHash } from 'node:crypto';
import { once } from 'node:events';
import { cp, mkdir, readdir, readFile, realpath, rename, rm, stat, truncate, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { beforeEach, describe, expect, it, vi } from 'vitest';
import { DEPTH } from '../../../shared/testing/depth';
import { tempPath } from '../../../shared/testing/folder';
import { expectMode, skipOnWindows } from '../../../shared/testing/platform';
import { slowIt } from '../../../shared/testing/slow';
import type { JournalRecord } from '../../core/formats/journal';
import { batch, buy } from '../../core/tickets/fixtures';
import { ballot } from '../../paxos/fixtures';
import { HighWaterMark } from './highWaterMark';
import { StorageError, Store, type StoreOptions } from './index';
import { encodeLine, lineBytes, scan } from './line';
import { lockAddress } from './lock';
import { SETTINGS_FILES } from './setAside';
import { spyOnSync } from './testing/sync';

let options: StoreOptions;

beforeEach(() => {
  options = { folder: tempPath('kiosk-1'), marksFolder: tempPath('marks'), kiosk: 1, uid: 'uid00000' };
});

function accept(slot: number, clerk = 'ann'): JournalRecord {
  return { t: 'accept', slot, ballot: ballot(slot), commitIndex: slot - 1, value: batch(buy(`r${slot}`, '1 demo', { clerk })) };
}

async function writeJournal(groups: readonly (readonly JournalRecord[])[]): Promise<JournalRecord[]> {
  const store = await Store.open(options);
  for (const group of groups) await store.append(group);
  await store.close();
  return groups.flat();
}

/** Deletes the high-water mark. This simulates a power cut before the last append was synced and the mark was raised. */
async function cutPower(): Promise<void> {
  await rm(options.marksFolder, { recursive: true });
}

async function reopen(overrides: Partial<StoreOptions> = {}) {
  const store = await Store.open({ ...options, ...overrides });
  const { notes, incarnation, mayBootstrap } = store;
  const { records, snapshot } = store.takeState();
  await store.close();
  return { records, snapshot, notes, incarnation, mayBootstrap };
}

/** Expects that the damaged data are set aside, and that the kiosk joins as a new incarnation that may not bootstrap a site. */
async function expectSetAside(oldIncarnation: string, reason: RegExp): Promise<void> {
  const store = await reopen();
  expect(store.notes.join()).toMatch(reason);
  expect(store).toMatchObject({ mayBootstrap: false, snapshot: null, records: [] });
  expect(store.incarnation).not.toBe(oldIncarnation);
  const setAsideFolders = await readdir(path.join(options.folder, 'aside'));
  expect(setAsideFolders.length).toBeGreaterThan(0);
  const reopened = await reopen();
  expect(reopened).toMatchObject({ incarnation: store.incarnation, records: [], notes: [] });
}

async function readIncarnation(): Promise<string> {
  return (JSON.parse(await readFile(path.join(options.folder, 'journal.exists'), 'utf8')) as { incarnation: string }).incarnation;
}

function journalFile(number = 1): string {
  return path.join(options.folder, `journal-${String(number).padStart(6, '0')}.db`);
}

/** Encodes an append group whose payloads have these lengths. */
function encodeGroup(lengths: readonly number[]): Buffer {
  const payloads = lengths.map((length) => 'x'.repeat(length));
  const bytesFrom = (index: number) => payloads.slice(index).reduce((sum, payload) => sum + lineBytes(payload), 0);
  return Buffer.from(payloads.map((payload, index) => `${encodeLine(payload, bytesFrom(index))}\n`).join(''));
}

/** Fills a sector with zeros, except for the bytes before offset `from`. */
function zeroSector(bytes: Buffer, sector: number, from = 0): Buffer {
  return bytes.fill(0, Math.max(from, sector * 512), Math.min(bytes.length, (sector + 1) * 512));
}

describe('the journal', () => {
  it('returns every record in order, with the same incarnation', async () => {
    const firstGroup: JournalRecord[] = [{ t: 'promise', ballot: ballot(3) }, accept(1), accept(2, 'line\u2028end \u0085 Käthe')];
    const records = await writeJournal([firstGroup, [{ t: 'commit', commitIndex: 2 }]]);
    const incarnation = await readIncarnation();
    expect(await reopen()).toEqual({ records, incarnation, notes: [], snapshot: null, mayBootstrap: true });
  });

  slowIt('continues over several segments, and checks that none is missing', async () => {
    const groups = Array.from({ length: 12 }, (_, group) => Array.from({ length: 1_000 }, (_, index) => accept(group * 1_000 + index + 1)));
    const records = await writeJournal(groups);
    expect((await readdir(options.folder)).filter((name) => name.endsWith('.db'))).toHaveLength(3);
    expect((await reopen()).records).toEqual(records);
    await rm(journalFile(2));
    await expectSetAside(await readIncarnation(), /lacks its segment 2/);
  });

  it('does not resolve an append before it is durable', async () => {
    const order: string[] = [];
    let release = () => {};
    const gate = new Promise<void>((resolve) => {
      release = resolve;
    });
    const store = await Store.open(options);
    const syncSpy = (await spyOnSync()).mockImplementationOnce(async () => {
      expect(await readFile(journalFile(), 'utf8')).toContain('"r1"');
      await gate;
      order.push('durable');
    });
    const pendingAppend = store.append([accept(1)]).then(() => order.push('resolved'));
    await expect.poll(() => syncSpy).toHaveBeenCalledOnce();
    expect(order).toEqual([]);
    release();
    await pendingAppend;
    expect(order).toEqual(['durable', 'resolved']);
    await store.close();
  });

  it('is readable by its owner alone', async () => {
    await writeJournal([[accept(1)]]);
    expectMode(await stat(options.folder), 0o700);
    expectMode(await stat(journalFile()), 0o600);
  });

  it('stops for good at the first failed write, and says why', async () => {
    const store = await Store.open(options);
    await store.append([accept(1)]);
    (await spyOnSync()).mockRejectedValueOnce(Object.assign(new Error('EIO: i/o error, fdatasync'), { code: 'EIO' }));
    await expect(store.append([accept(2)])).rejects.toThrow(/EIO.*check or replace/);
    const refusal = store.append([accept(3)]);
    await expect(refusal).rejects.toBeInstanceOf(StorageError);
    await expect(refusal).rejects.toMatchObject({ fault: 'io' });
    await store.close();
  });

  it('stops if its file was replaced while it was open', async (context) => {
    skipOnWindows(context, 'Windows does not replace an open file');
    const store = await Store.open(options);
    await store.append([accept(1)]);
    await cp(journalFile(), `${journalFile()}.copy`);
    await rename(`${journalFile()}.copy`, journalFile());
    const failure = await store.append([accept(2)]).catch((error: unknown) => error);
    expect(failure).toBeInstanceOf(StorageError);
    expect(String(failure)).toMatch(/was replaced while it was open/);
    await expect(store.append([accept(3)])).rejects.toBe(failure);
    await store.close();
  });
});

describe('a damaged journal', () => {
  const groups = [[accept(1)], [accept(2), accept(3)], [{ t: 'promise' as const, ballot: ballot(9) }, accept(10), accept(11, 'Zoë')]];

  /** Sixty records have every kind of record and every size of group. */
  const RECORD_COUNT = DEPTH === 'nightly' ? 300 : 60;

  function longGroups(): JournalRecord[][] {
    const records: JournalRecord[] = Array.from({ length: RECORD_COUNT }, (_, index) => {
      const slot = index + 1;
      if (slot % 20 === 0) return accept(slot, slot % 40 === 0 ? 'Zoë' : 'ann');
      return slot % 7 === 0 ? { t: 'promise', ballot: ballot(slot) } : { t: 'commit', commitIndex: slot };
    });
    const result: JournalRecord[][] = [];
    while (records.length > 0) result.push(records.splice(0, 1 + (result.length % 6)));
    return result;
  }

  it('truncated anywhere in the last group opens with the complete lines', async () => {
    const records = await writeJournal(groups);
    const bytes = await readFile(journalFile());
    const lineStarts = [0, ...[...bytes.entries()].filter(([, byte]) => byte === 0x0a).map(([at]) => at + 1)];
    const lastGroupStart = lineStarts[lineStarts.length - 4]!;
    for (const length of [
      lastGroupStart,
      lastGroupStart + 1,
      lastGroupStart + 40,
      bytes.length - 300,
      bytes.length - 2,
      bytes.length - 1,
    ]) {
      await writeFile(journalFile(), bytes.subarray(0, length));
      await cutPower();
      const reopened = await reopen();
      expect(records.slice(0, reopened.records.length)).toEqual(reopened.records);
      // A write is kept whole or not at all.
      expect(reopened.records.length).toBe(length < bytes.length - 1 ? records.length - groups.at(-1)!.length : records.length);
      if (length > lastGroupStart && length < bytes.length - 1) expect(reopened.notes.join()).toMatch(/cut short by a crash/);
    }
  });

  it('cut in an earlier group is damaged only if a later group exists', async () => {
    await writeJournal(groups);
    const bytes = await readFile(journalFile());
    const cutBytes = Buffer.concat([bytes.subarray(0, 700), bytes.subarray(705)]);
    await writeFile(journalFile(), cutBytes);
    await expectSetAside(await readIncarnation(), /is damaged at byte/);
  });

  slowIt(`of ${RECORD_COUNT} records is refused after any single bit flip`, async () => {
    await writeJournal(longGroups());
    const bytes = await readFile(journalFile());
    expect(scan(bytes).payloads.length).toBeGreaterThan(RECORD_COUNT);
    const lineEnds = [...bytes.entries()].filter(([, byte]) => byte === 0x0a).map(([at]) => at + 1);
    // The scanner keeps no state between append groups, so each bit flip is scanned from the start of its group only. A sample of the flips
    // is also scanned from the start of the file.
    const groupSizes = [1, ...longGroups().map(({ length }) => length)];
    const groupStarts = groupSizes.map((_, index) => lineEnds[groupSizes.slice(0, index).reduce((sum, size) => sum + size, 0) - 1] ?? 0);
    const undetectedBits: number[] = [];
    const checkFlip = (bit: number, from: number) => {
      bytes[bit >> 3]! ^= 1 << (bit & 7);
      if (scan(bytes.subarray(from)).tail !== 'damaged') undetectedBits.push(bit);
      bytes[bit >> 3]! ^= 1 << (bit & 7);
    };
    for (const [index, start] of groupStarts.entries())
      for (let bit = start * 8; bit < (groupStarts[index + 1] ?? bytes.length) * 8; bit += 1) checkFlip(bit, start);
    for (let bit = 0; bit < bytes.length * 8; bit += 101) checkFlip(bit, 0);
    expect(undetectedBits).toEqual([]);
  });

  slowIt(`of ${RECORD_COUNT} records, cut at any byte, has only complete records and is recognized as torn`, async () => {
    await writeJournal(longGroups());
    const bytes = await readFile(journalFile());
    const allPayloads = scan(bytes).payloads;
    const lineEnds = [...bytes.entries()].filter(([, byte]) => byte === 0x0a).map(([at]) => at + 1);
    const lastGroupStart = lineEnds[lineEnds.length - 1 - longGroups().at(-1)!.length]!;
    for (let length = bytes.length; length >= lastGroupStart; length -= 1) {
      const result = scan(bytes.subarray(0, length));
      // A line that lacks only its newline counts as complete.
      const completeLineCount = lineEnds.filter((end) => end <= length + 1).length;
      expect({ length, tail: result.tail === 'damaged', payloads: result.payloads.length }).toEqual({
        length,
        tail: false,
        payloads: completeLineCount,
      });
    }
    // However short the file is, the records read from it are a prefix of those that were written.
    for (let length = lastGroupStart - 1; length > 0; length -= 7) {
      const { payloads } = scan(bytes.subarray(0, length));
      expect(
        payloads.findIndex((payload, index) => payload !== allPayloads[index]),
        `${length} bytes`,
      ).toBe(-1);
    }
  });

  slowIt('makes the kiosk join again after a bit flip in its head, its last byte, or anywhere between', async () => {
    await writeJournal(longGroups());
    const bytes = await readFile(journalFile());
    const marker = await readFile(path.join(options.folder, 'journal.exists'));
    const incarnation = await readIncarnation();
    const lastBit = bytes.length * 8 - 1;
    for (const bit of Array.from({ length: 21 }, (_, index) => Math.floor((lastBit * index) / 20))) {
      await rm(options.folder, { recursive: true });
      await mkdir(options.folder);
      await writeFile(path.join(options.folder, 'journal.exists'), marker);
      const flippedBytes = Buffer.from(bytes);
      flippedBytes[bit >> 3]! ^= 1 << (bit & 7);
      await writeFile(journalFile(), flippedBytes);
      const store = await reopen();
      expect({ bit, mayBootstrap: store.mayBootstrap, same: store.incarnation === incarnation }).toEqual({
        bit,
        mayBootstrap: false,
        same: false,
      });
      expect(store.records).toEqual([]);
    }
  });

  it('has a torn tail whichever sectors of the last group are zeros, wherever that group begins', () => {
    for (let padding = 0; padding < 512; padding += 1) {
      const earlier = encodeGroup([padding]);
      const bytes = Buffer.concat([earlier, encodeGroup(padding % 2 === 0 ? [300, 700, 100] : [1_300])]);
      const firstSector = Math.floor(earlier.length / 512);
      const sectorCount = Math.ceil(bytes.length / 512) - firstSector;
      for (let subset = 1; subset < 2 ** sectorCount; subset += 1) {
        const torn = Buffer.from(bytes);
        for (let index = 0; index < sectorCount; index += 1)
          if (subset & (1 << index)) zeroSector(torn, firstSector + index, earlier.length);
        const { tail, intactBytes } = scan(torn);
        if (tail !== 'torn' || intactBytes < earlier.length) expect.fail(`padding ${padding}, subset ${subset}: ${tail} at ${intactBytes}`);
      }
    }
  });

  it('is damaged if a sector of an earlier group is zeros, wherever that group begins', () => {
    for (let padding = 0; padding < 512; padding += 1) {
      const groups = [[padding], [300, 700, 100], [100]].map(encodeGroup);
      for (let sector = 0; sector * 512 < groups[0]!.length + groups[1]!.length - 140; sector += 1) {
        const { tail } = scan(zeroSector(Buffer.concat([...groups, encodeGroup([600]), encodeGroup([600])]), sector));
        if (tail !== 'damaged') expect.fail(`padding ${padding}, sector ${sector}: ${tail}`);
      }
    }
  });

  it.each([
    ['journal', (store: Store, n: number) => store.append(Array.from({ length: n }, () => accept(n)))],
    ['ledger', (store: Store, n: number) => store.appendToLedger(Array.from({ length: 5 * n }, () => ({ t: 'begun', uid: options.uid })))],
  ])('(%s) drops a last group whose first sector is zeros, unless that group was acknowledged', async (name, append) => {
    for (const isAcknowledged of [false, true]) {
      options = { ...options, folder: tempPath(`kiosk-${isAcknowledged}`) };
      const file = name === 'journal' ? journalFile() : path.join(options.folder, 'ledger.db');
      const store = await Store.open(options);
      await append(store, 1);
      const { size } = await stat(file);
      const mark = path.join(options.marksFolder, name === 'journal' ? store.incarnation : `ledger-${store.incarnation}`);
      const earlierMark = await readFile(mark);
      await append(store, 5);
      await store.close();
      await writeFile(file, zeroSector(await readFile(file), Math.floor(size / 512), size));
      if (isAcknowledged) return expectSetAside(store.incarnation, /is older than|lacks records/);
      await writeFile(mark, earlierMark);
      expect(await reopen()).toMatchObject({ incarnation: store.incarnation, notes: [expect.stringContaining('cut short by a crash')] });
      expect((await stat(file)).size).toBe(size);
    }
  });

  it.each([
    ['repeated', [0, 1, 2, 2]],
    ['swapped', [0, 2, 1]],
  ])('with %s lines is set aside before NeDB can tidy them up', async (_, order) => {
    await writeJournal([[accept(1)], [accept(2)]]);
    const lines = (await readFile(journalFile(), 'utf8')).split(/^/m);
    const damagedText = order.map((index) => lines[index]).join('');
    await writeFile(journalFile(), damagedText);
    await expectSetAside(await readIncarnation(), /holds record 3 after/);
    expect(await readFile(path.join(options.folder, 'aside/1/journal-000001.db'), 'utf8')).toBe(damagedText);
  });

  it('loses zeros after the last group', async () => {
    const records = await writeJournal(groups);
    const bytes = await readFile(journalFile());
    await writeFile(journalFile(), Buffer.concat([bytes, Buffer.alloc(4096)]));
    expect((await reopen()).records).toEqual(records);
  });

  it('that was emptied or deleted is not taken for a new folder', async () => {
    await writeJournal(groups);
    await truncate(journalFile(), 0);
    await expectSetAside(await readIncarnation(), /is empty/);
    await rm(journalFile());
    await expectSetAside(await readIncarnation(), /journal is gone/);
  });

  it('that was emptied after a checkpoint is not taken for a new folder either', async () => {
    const store = await Store.open(options);
    await store.append([accept(1)]);
    await store.saveSnapshot({ slot: 1, hash: 'a'.repeat(64), parts: [{ kind: 'head', bytes: Buffer.from('one') }] });
    await store.checkpoint([]);
    await store.close();
    await truncate(journalFile(2), 0);
    await expectSetAside(store.incarnation, /is empty/);
  });

  it('is created again after a kill during its creation', async () => {
    await writeJournal([]);
    await rm(path.join(options.folder, 'journal.exists'));
    const bytes = await readFile(journalFile());
    await writeFile(journalFile(), bytes.subarray(0, 20));
    expect((await reopen()).records).toEqual([]);
  });

  it('with records of a newer program is refused and stays: they may be votes', async () => {
    const { value, ...vote } = accept(2) as Extract<JournalRecord, { t: 'accept' }>;
    const records = await writeJournal([[accept(1)], [{ ...vote, value: { ...value, added: true } } as unknown as JournalRecord]]);
    expect(records).toHaveLength(2);
    const bytesBefore = await readFile(journalFile());
    await expect(Store.open(options)).rejects.toThrow(/newer version.*update this kiosk/);
    expect(await readFile(journalFile())).toEqual(bytesBefore);
    expect(await readdir(options.folder)).not.toContain('aside');
  });

  it('with a record that breaks a limit counts as damaged and not as newer', async () => {
    await writeJournal([[accept(1)], [accept(2, 'a'.repeat(65))]]);
    expect((await reopen()).records).toEqual([]);
    expect(await readdir(options.folder)).toContain('aside');
  });

  it('of a newer version is refused with the remedy', async () => {
    await writeJournal([]);
    const payload = JSON.stringify({ _id: 1, h: { version: 99 } });
    await writeFile(journalFile(), `${encodeLine(payload, lineBytes(payload))}\n`);
    await expect(Store.open(options)).rejects.toThrow(/newer version.*update this kiosk/);
  });
});

describe('a data folder', () => {
  it.skipIf(process.platform !== 'linux')(
    'that cannot be made is an error, also where the system only says that there is nothing',
    async () => {
      for (const folder of ['/proc/none/kiosk-1', '/dev/null'])
        await expect(Store.open({ ...options, folder }), folder).rejects.toThrow(StorageError);
    },
  );

  it('of another kiosk or site is refused, and both are named', async () => {
    await writeJournal([[accept(1)]]);
    await expect(Store.open({ ...options, kiosk: 2 })).rejects.toThrow(/belongs to kiosk 1, not to kiosk 2/);
    await expect(Store.open({ ...options, uid: 'other000' })).rejects.toThrow(/uid uid00000, this site's is other000/);
  });

  it('that was copied to another machine does not vote under its old identity', async () => {
    await writeJournal([[accept(1)]]);
    const oldIncarnation = await readIncarnation();
    const machineFolder = tempPath('other machine');
    const copy = path.join(machineFolder, 'kiosk-1');
    await cp(options.folder, copy, { recursive: true });
    options = { ...options, folder: copy, marksFolder: path.join(machineFolder, 'state') };
    await expectSetAside(oldIncarnation, /is a copy, for example from a backup/);
  });

  it.each([
    ['file by file', 'marks', () => true],
    ['file by file, by a user without a home folder', '/proc/none', () => true],
    ['without its marker', 'marks', (name: string) => name.endsWith('.db')],
  ])('that was restored from an old copy, %s, is recognized', async (_, marksFolder, isRestored) => {
    options = { ...options, marksFolder: path.resolve(tempPath(), marksFolder) };
    await writeJournal([[accept(1)]]);
    const oldIncarnation = await readIncarnation();
    const copy = tempPath('copy');
    await cp(options.folder, copy, { recursive: true });
    await writeJournal([[accept(2)]]);
    // Overwrite the files in place, so that they and the folder keep their inodes.
    for (const name of await readdir(copy)) {
      const file = path.join(copy, name);
      if (!isRestored(name)) await rm(path.join(options.folder, name), { recursive: true });
      else if ((await stat(file)).isFile()) await writeFile(path.join(options.folder, name), await readFile(file));
    }
    await expectSetAside(oldIncarnation, /is older than what this kiosk has written there/);
  });

  slowIt('is not trusted if any bit of the number in its high-water mark has flipped', async () => {
    await writeJournal([[accept(1)]]);
    const oldIncarnation = await readIncarnation();
    const file = path.join(options.marksFolder, oldIncarnation);
    const mark = await readFile(file);
    const flip = (bit: number) =>
      writeFile(
        file,
        mark.map((byte, index) => (index === bit >> 3 ? byte ^ (1 << (bit % 8)) : byte)),
      );
    for (let bit = 0; bit < 8 * (mark.indexOf('\n') + 1); bit++) {
      await flip(bit);
      await expect(HighWaterMark.read(options, oldIncarnation), `bit ${bit}`).rejects.toThrow(/is damaged/);
    }
    await expectSetAside(oldIncarnation, /nothing shows that the data folder is complete/);
  });

  it('that was restored with the whole home folder is recognized as a copy', async () => {
    options = { ...options, folder: tempPath('home/kiosk-1'), marksFolder: tempPath('home/marks') };
    await writeJournal([[accept(1)]]);
    const oldIncarnation = await readIncarnation();
    await cp(tempPath('home'), tempPath('copy'), { recursive: true, preserveTimestamps: true });
    await writeJournal([[accept(2)]]);
    await rm(tempPath('home'), { recursive: true });
    await cp(tempPath('copy'), tempPath('home'), { recursive: true, preserveTimestamps: true });
    await expectSetAside(oldIncarnation, /is a copy/);
  });

  it('that was restored is recognized as a copy even without a high-water mark', async () => {
    await writeJournal([[accept(1)]]);
    const oldIncarnation = await readIncarnation();
    const copy = tempPath('copy');
    await cp(options.folder, copy, { recursive: true });
    await rm(options.marksFolder, { recursive: true });
    for (const name of await readdir(options.folder)) await rm(path.join(options.folder, name), { recursive: true });
    await cp(copy, options.folder, { recursive: true, preserveTimestamps: true });
    await expectSetAside(oldIncarnation, /is a copy/);
  });

  it('keeps its identity after a move, or when all inodes change', async () => {
    const records = await writeJournal([[accept(1)]]);
    const copy = tempPath('copy');
    await rename(options.folder, copy);
    await cp(copy, options.folder, { recursive: true });
    expect((await reopen()).records).toEqual(records);
    const movedFolder = tempPath('moved');
    await rm(options.folder, { recursive: true });
    await rename(copy, movedFolder);
    options = { ...options, folder: movedFolder };
    expect((await reopen()).records).toEqual(records);
    // Moving the folder to another disk copies it and deletes the original.
    const otherDiskFolder = tempPath('disk');
    await cp(movedFolder, otherDiskFolder, { recursive: true });
    await rm(movedFolder, { recursive: true });
    options = { ...options, folder: otherDiskFolder };
    expect((await reopen()).records).toEqual(records);
  });

  it('is not used beside a copy of it, which would vote a second time', async () => {
    await writeJournal([[accept(1)]]);
    const originalFolder = options.folder;
    const copy = tempPath('copy');
    await cp(originalFolder, copy, { recursive: true });
    const store = await Store.open(options);
    options = { ...options, folder: copy };
    await expect(Store.open(options)).rejects.toThrow(/already uses a copy of the data folder/);
    await store.append([accept(2)]);
    await store.close();
    await expectSetAside(store.incarnation, /is older than what this kiosk has written there/);
  });

  it('that is new opens no site whose tickets were sold on this machine, by whichever kiosk', async () => {
    await writeJournal([]);
    await rm(options.folder, { recursive: true });
    const storeWithoutSales = await Store.open(options);
    expect(storeWithoutSales.mayBootstrap).toBe(true);
    await storeWithoutSales.append([accept(1)]);
    await storeWithoutSales.close();
    await rm(options.folder, { recursive: true });
    for (const kiosk of [1, 2]) {
      const store = await reopen({ folder: tempPath(`new-${kiosk}`), kiosk });
      expect(store.notes.join()).toMatch(/were sold on this machine before/);
      expect(store.mayBootstrap).toBe(false);
    }
    const newcomer = await reopen({ folder: tempPath('new-4'), kiosk: 4, joinsLater: true });
    expect(newcomer).toMatchObject({ notes: [], mayBootstrap: false });
    expect((await reopen({ uid: 'uid00001' })).mayBootstrap).toBe(true);
  });

  it("that is set aside leaves the machine's settings and the window's profile in place", async () => {
    await writeJournal([]);
    const kept = [...SETTINGS_FILES, 'window/Preferences'];
    for (const name of ['printing', 'window']) await mkdir(path.join(options.folder, name));
    for (const name of [...kept, 'printing/jobs.db', 'journal.exists']) await writeFile(path.join(options.folder, name), '{');
    await reopen();
    const names = await readdir(options.folder, { recursive: true });
    expect(names).toEqual(expect.arrayContaining([...kept, 'aside/1/printing/jobs.db'].map(path.normalize)));
    expect(names).not.toContain(path.join('printing', 'jobs.db'));
  });

  it('that must not vote again is set aside at the next start', async () => {
    const store = await Store.open(options);
    await store.append([accept(1)]);
    await store.condemn('its disk has lost data');
    await store.close();
    await expectSetAside(store.incarnation, /its disk has lost data/);
  });

  it('serves one process at a time, and is free again after kill -9', async () => {
    const store = await Store.open(options);
    await expect(Store.open(options)).rejects.toMatchObject({ fault: 'locked' });
    await store.close();
    const name = `quorum-kiosk-${createHash('sha256')
      .update(await realpath(options.folder))
      .digest('hex')
      .slice(0, 32)}`;
    const holder = spawn(process.execPath, [
      '-e',
      `require('net').createServer().listen(${JSON.stringify(lockAddress(name))}, () => console.log('held')); setInterval(() => {}, 1e6)`,
    ]);
    await once(holder.stdout, 'data');
    await expect(Store.open(options)).rejects.toThrow(/another process already uses/);
    holder.kill('SIGKILL');
    await once(holder, 'exit');
    await (await Store.open(options)).close();
  });
});

it('refuses a folder that another user owns, and changes nothing in it', async (context) => {
  skipOnWindows(context, 'Windows has no user ids');
  await writeJournal([[accept(1)]]);
  const listFiles = async () => {
    const names = ['.', ...(await readdir(options.folder, { recursive: true }))];
    return Promise.all(names.map(async (name) => [name, (await stat(path.join(options.folder, name))).ctimeMs]));
  };
  const files = await listFiles();
  const user = process.getuid!();
  vi.spyOn(process as Required<typeof process>, 'getuid').mockReturnValue(user + 1);
  await expect(Store.open({ ...options, marksFolder: tempPath('other marks') })).rejects.toThrow('belongs to another user');
  expect(await listFiles()).toEqual(files);
});
