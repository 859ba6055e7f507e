// @slow: it runs for seconds.

import { readdir, readFile, rm, truncate, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { tempPath } from '../../../shared/testing/folder';
import type { AppliedEntry } from '../../core/formats/appliedEntry';
import type { JournalRecord } from '../../core/formats/journal';
import type { Snapshot, SnapshotPart } from '../../core/formats/snapshot';
import { Store, type StoreOptions } from './index';

let options: StoreOptions;

beforeEach(() => {
  options = { folder: tempPath('kiosk-1'), marksFolder: tempPath('marks'), kiosk: 1, uid: 'uid00000' };
});
afterEach(() => close());

const BALLOT = { round: 7, priority: 0, node: 1, incarnation: 'incarnation1' };
const HASH = 'a'.repeat(64);

function accept(slot: number): JournalRecord {
  return { t: 'accept', slot, ballot: BALLOT, commitIndex: slot - 1, value: { kind: 'no-op' } };
}

function part(text: string): SnapshotPart {
  return { kind: 'sales', bytes: Buffer.from(text) };
}

function snapshot(slot: number, ...parts: SnapshotPart[]): Snapshot {
  return { slot, hash: HASH, parts };
}

function partTexts(source: Snapshot | null): string[] | undefined {
  return source?.parts.map(({ bytes }) => Buffer.from(bytes).toString());
}

function entry(slot: number, padding = ''): AppliedEntry {
  return { slot, ballot: BALLOT, value: { kind: 'no-op' }, results: [], hash: `${padding}hash of ${slot}` };
}

function entries(from: number, to: number, padding = ''): AppliedEntry[] {
  return Array.from({ length: to - from + 1 }, (_, index) => entry(from + index, padding));
}

async function listFiles(folder: string): Promise<string[]> {
  return (await readdir(path.join(options.folder, folder))).sort();
}

async function listSegments(): Promise<string[]> {
  return (await readdir(options.folder)).filter((name) => name.endsWith('.db')).sort();
}

let currentStore: Store | null = null;

/** Opens the store, after closing the one that this test opened before. */
async function reopen(): Promise<Store> {
  await close();
  currentStore = await Store.open(options);
  return currentStore;
}

async function close(): Promise<void> {
  await currentStore?.close();
  currentStore = null;
}

describe('an archive that is ahead of the journal after a crash', () => {
  it('completes the journal: entries that it lacks, did not know to be chosen, or holds in an older ballot', async () => {
    const store = await reopen();
    await store.append([accept(1), accept(2), accept(3)]);
    await store.archive.append(entries(1, 3));
    await close();
    const learnRecord = (slot: number) => ({ t: 'learn', slot, ballot: BALLOT, value: { kind: 'no-op' } });
    const reopenedStore = await reopen();
    // The journal already records slots 1 and 2 as chosen.
    const firstRecords = [accept(1), accept(2), accept(3), learnRecord(3)];
    expect(reopenedStore.takeState().records).toEqual(firstRecords);
    const staleAccept = {
      ...accept(4),
      ballot: { ...BALLOT, round: 6 },
      value: { kind: 'version', version: 2 },
      commitIndex: 3,
    } as JournalRecord;
    await reopenedStore.append([staleAccept]);
    // The other kiosks chose slots 5 and 6 before this kiosk's slow journal had them.
    await reopenedStore.archive.append(entries(4, 6));
    await close();
    const expectedRecords = [...firstRecords, staleAccept, learnRecord(4), learnRecord(5), learnRecord(6)];
    for (let restart = 0; restart < 2; restart += 1) {
      const restartedStore = await reopen();
      expect(restartedStore.takeState().records).toEqual(expectedRecords);
    }
  });

  it('makes the kiosk join again if the two contradict each other', async () => {
    const store = await reopen();
    await store.append([accept(1), { ...accept(2), value: { kind: 'version', version: 2 } } as JournalRecord]);
    await store.archive.append(entries(1, 2));
    const reopenedStore = await reopen();
    expect(reopenedStore).toMatchObject({ mayBootstrap: false, notes: [expect.stringContaining('hold different entries in slot 2')] });
  });

  it('stops the kiosk if an entry now has another result', async () => {
    const store = await reopen();
    await store.archive.append(entries(1, 3));
    const reopenedStore = await reopen();
    const changedEntries = entries(1, 3).map((entry) => ({ ...entry, hash: 'b'.repeat(64) }));
    await expect(reopenedStore.archive.append(changedEntries)).rejects.toMatchObject({
      fault: 'damaged',
      message: expect.stringContaining('differ up to slot 3'),
    });
  });
});

describe('snapshots on disk', () => {
  it('are restored whole; unchanged parts are not written again', async () => {
    const store = await reopen();
    const unchangedPart = part('never changed');
    await store.saveSnapshot(snapshot(5, part('head 5'), unchangedPart));
    const filesBefore = await listFiles('snapshot');
    await store.saveSnapshot(snapshot(9, part('head 9'), unchangedPart));
    const filesAfter = await listFiles('snapshot');
    expect(filesAfter.filter((name) => filesBefore.includes(name))).toHaveLength(1);
    expect(filesAfter).toHaveLength(3);
    const reopenedStore = await reopen();
    const { snapshot: loadedSnapshot } = reopenedStore.takeState();
    expect(loadedSnapshot?.slot).toBe(9);
    expect(partTexts(loadedSnapshot)).toEqual(['head 9', 'never changed']);
    await reopenedStore.saveSnapshot(snapshot(12, part('head 12'), loadedSnapshot!.parts[1]!));
    expect((await listFiles('snapshot')).filter((name) => filesBefore.includes(name))).toHaveLength(1);
  });

  it('leave the old snapshot if writing a new one is cut short', async () => {
    const store = await reopen();
    await store.saveSnapshot(snapshot(5, part('five')));
    await close();
    const folder = path.join(options.folder, 'snapshot');
    await writeFile(path.join(folder, 'part-000000000008-00000.bin'), 'half of a part');
    await writeFile(path.join(folder, 'manifest-000000000008.db.new'), 'half of a manifest');
    const reopenedStore = await reopen();
    expect(partTexts(reopenedStore.takeState().snapshot)).toEqual(['five']);
    await close();
    expect(await listFiles('snapshot')).toHaveLength(2);
  });

  it('make the kiosk join again if they are damaged', async () => {
    const store = await reopen();
    await store.append([accept(1)]);
    await store.saveSnapshot(snapshot(5, part('five')));
    await close();
    const [name = ''] = (await listFiles('snapshot')).filter((file) => file.startsWith('part'));
    await writeFile(path.join(options.folder, 'snapshot', name), 'fivf');
    const reopenedStore = await reopen();
    expect(reopenedStore.mayBootstrap).toBe(false);
    expect(reopenedStore.notes.join()).toMatch(/part-.* is damaged or missing.*were set aside/);
  });
});

describe('the journal below a snapshot', () => {
  it('is deleted by whole files; the repeated records remain', async () => {
    const store = await reopen();
    await store.append([{ t: 'promise', ballot: { ...BALLOT, round: 99 } }, accept(1), accept(2)]);
    await store.saveSnapshot(snapshot(2, part('two')));
    await store.checkpoint([{ t: 'commit', commitIndex: 2 }]);
    expect(await listSegments()).toEqual(['journal-000002.db']);
    await store.append([accept(3)]);
    // Slot 3 is newer than the snapshot, so the segment that holds it is kept.
    await store.checkpoint([{ t: 'commit', commitIndex: 2 }]);
    expect(await listSegments()).toEqual(['journal-000002.db', 'journal-000003.db']);
    const reopenedStore = await reopen();
    const restoredState = reopenedStore.takeState();
    expect(restoredState.promised.round).toBe(99);
    expect(restoredState.records).toEqual([{ t: 'commit', commitIndex: 2 }, accept(3), { t: 'commit', commitIndex: 2 }]);
    expect(restoredState.snapshot?.slot).toBe(2);
    await reopenedStore.append([accept(4)]);
  });

  it('is summarized with the promises that its acceptances imply, also after a restart', async () => {
    const store = await reopen();
    await store.append([accept(1)]);
    const secondStore = await reopen();
    await secondStore.append([{ ...accept(2), ballot: { ...BALLOT, round: 8 } } as JournalRecord]);
    await secondStore.saveSnapshot(snapshot(2, part('two')));
    await secondStore.checkpoint([]);
    expect(await listSegments()).toEqual(['journal-000002.db']);
    const thirdStore = await reopen();
    expect(thirdStore.takeState().promised).toEqual({ ...BALLOT, round: 8 });
    await thirdStore.append([{ ...accept(3), ballot: { ...BALLOT, round: 9 } } as JournalRecord]);
    await thirdStore.saveSnapshot(snapshot(3, part('three')));
    const fourthStore = await reopen();
    await fourthStore.checkpoint([]);
    expect(await listSegments()).toEqual(['journal-000003.db']);
    const lastStore = await reopen();
    expect(lastStore.takeState().promised).toEqual({ ...BALLOT, round: 9 });
  });

  it('is reported missing if it is still needed, and so is its snapshot', async () => {
    const writeThreeSegments = async () => {
      const store = await reopen();
      await store.append([accept(1), accept(2)]);
      await store.saveSnapshot(snapshot(1, part('one')));
      await store.checkpoint([]);
      await store.append([accept(3)]);
      await store.checkpoint([]);
      expect(await listSegments()).toEqual(['journal-000001.db', 'journal-000002.db', 'journal-000003.db']);
      await close();
    };
    await writeThreeSegments();
    await rm(path.join(options.folder, 'journal-000001.db'));
    const withoutSegment = await reopen();
    expect(withoutSegment.notes.join()).toMatch(/lacks its segment 1/);
    await close();
    await rm(options.folder, { recursive: true });
    await writeThreeSegments();
    await rm(path.join(options.folder, 'snapshot'), { recursive: true });
    const withoutSnapshot = await reopen();
    expect(withoutSnapshot.notes.join()).toMatch(/snapshot of slot 1.*is gone/);
  });

  it('opens after a kill between writing the new file and deleting the old ones', async () => {
    const store = await reopen();
    await store.append([accept(1)]);
    const oldSegment = await readFile(path.join(options.folder, 'journal-000001.db'));
    await store.saveSnapshot(snapshot(1, part('one')));
    await store.checkpoint([]);
    await store.append([accept(2)]);
    await close();
    await writeFile(path.join(options.folder, 'journal-000001.db'), oldSegment);
    const reopenedStore = await reopen();
    expect(reopenedStore.mayBootstrap).toBe(true);
    expect(reopenedStore.takeState().records).toEqual([accept(1), accept(2)]);
    await reopenedStore.checkpoint([]);
    expect(await listSegments()).toEqual(['journal-000002.db', 'journal-000003.db']);
  });
});

describe('the archive', () => {
  it('is read by page from any slot, across files and restarts', async () => {
    let store = await reopen();
    const padding = 'x'.repeat(400);
    await store.archive.append(entries(1, 6_000, padding));
    await store.archive.sync();
    expect((await listFiles('archive')).length).toBeGreaterThan(2);
    store = await reopen();
    expect([store.archive.firstSlot, store.archive.last]).toEqual([1, 6_000]);
    // The journal replays entries that are already here.
    await store.archive.append(entries(5_990, 6_010, padding));
    expect(store.archive.last).toBe(6_010);
    for (const from of [1, 2, 2_000, 5_999, 6_001, 6_010]) {
      const page = await store.archive.read(from, 10_000);
      expect(page[0]?.slot).toBe(from);
      expect(page.map(({ slot }) => slot)).toEqual(page.map((_, index) => from + index));
      expect(page.length).toBeLessThan(30);
    }
    expect((await store.archive.readBackward(4_000, 10_000)).at(-1)?.slot).toBe(4_000);
    expect(await store.archive.read(6_011, 10)).toEqual([]);
  });

  it('gives pages of the requested size, but at least one entry, also from the open file', async () => {
    const store = await reopen();
    await store.archive.append(entries(1, 400, 'x'.repeat(400)));
    for (const [from, first, last] of [
      [1, 1, 400],
      [200, 1, 400],
      [400, 400, 400],
    ] as const) {
      const forwardPage = await store.archive.read(from, 10_000);
      const backwardPage = await store.archive.readBackward(from, 10_000);
      expect([forwardPage[0]?.slot, backwardPage.at(-1)?.slot]).toEqual([from, from]);
      for (const page of [forwardPage, backwardPage]) {
        expect(page.map(({ slot }) => slot)).toEqual(page.map((_, index) => page[0]!.slot + index));
        expect(JSON.stringify(page).length).toBeLessThan(11_000);
      }
      expect(forwardPage.length > 10 || forwardPage.at(-1)?.slot === last).toBe(true);
      expect(backwardPage.length > 10 || backwardPage[0]?.slot === first).toBe(true);
    }
    expect([await store.archive.read(7, 1), await store.archive.readBackward(7, 1)].map((page) => page.map(({ slot }) => slot))).toEqual([
      [7],
      [7],
    ]);
    expect((await store.archive.readBackward(500, 1))[0]?.slot).toBe(400);
    expect(await store.archive.read(401, 10)).toEqual([]);
  });

  it('reuses the buffer of the previous file', async () => {
    const store = await reopen();
    const concatSpy = vi.spyOn(Buffer, 'concat');
    const countReallocations = async (from: number, to: number): Promise<number> => {
      concatSpy.mockClear();
      await store.archive.append(entries(from, to, 'x'.repeat(400)));
      return concatSpy.mock.calls.filter(([, length = 0]) => length > 64 * 1024).length;
    };
    const initialReallocations = await countReallocations(1, 3_000);
    const sealedCount = (await listFiles('archive')).filter((name) => !name.includes('open')).length;
    const laterReallocations = await countReallocations(3_001, 9_000);
    concatSpy.mockRestore();
    expect(sealedCount).toBeGreaterThan(0);
    expect([initialReallocations > 0, laterReallocations]).toEqual([true, 0]);
    for (const slot of [1, 2_999, 3_001, 9_000])
      expect((await store.archive.read(slot, 1)).map((readEntry) => readEntry.slot)).toEqual([slot]);
  });

  it('names folder, reason and remedy if it cannot be written', async () => {
    const store = await reopen();
    const folder = path.join(options.folder, 'archive');
    await rm(folder, { recursive: true });
    const message = `could not write the history in ${folder} (ENOENT); check the disk, then restart this kiosk`;
    await expect(store.archive.append(entries(3, 4))).rejects.toThrow(message);
    await expect(store.archive.insert(entries(1, 2))).rejects.toThrow(message);
  });

  it('deletes unfinished files', async () => {
    await reopen();
    await close();
    const unfinishedFile = path.join(options.folder, 'archive', '000000000001-000000000009.db.new');
    await writeFile(unfinishedFile, 'half');
    const store = await reopen();
    expect(await listFiles('archive')).toEqual([]);
    await store.archive.insert(entries(1, 9));
    expect(store.archive.firstSlot).toBe(1);
  });

  it('has a gap after a snapshot, until the missing pages are inserted', async () => {
    let store = await reopen();
    await store.archive.append(entries(1, 10));
    await store.archive.append(entries(101, 105));
    expect(store.archive.firstSlot).toBe(101);
    await store.archive.insert(entries(61, 100));
    expect(store.archive.firstSlot).toBe(61);
    // This page overlaps the entries before the gap.
    await store.archive.insert(entries(4, 60));
    expect(store.archive.firstSlot).toBe(1);
    store = await reopen();
    expect([store.archive.firstSlot, store.archive.last]).toEqual([1, 105]);
    for (const from of [1, 4, 10, 11, 61, 101]) expect((await store.archive.read(from, 100_000))[0]?.slot).toBe(from);
  });

  it('can fill the gaps around a few entries between two snapshots', async () => {
    const store = await reopen();
    await store.archive.append(entries(1, 3));
    await store.archive.append(entries(21, 22));
    await store.archive.append(entries(41, 42));
    for (let first = store.archive.firstSlot; first > 1; first = store.archive.firstSlot)
      await store.archive.insert(entries(Math.max(1, first - 25), first - 1));
    for (let slot = 1; slot <= 42; slot += 1) expect(await store.archive.read(slot, 1)).toEqual([entry(slot)]);
  });

  it('accepts a page that overlaps its entries', async () => {
    const store = await reopen();
    await store.archive.append(entries(1, 10));
    // This is the page that would be fetched after a snapshot of slot 12 was installed.
    await store.archive.insert(entries(6, 12));
    expect([store.archive.firstSlot, store.archive.last]).toEqual([1, 12]);
  });

  it('keeps the complete lines of a torn file, and sets a damaged file aside', async () => {
    let store = await reopen();
    await store.archive.append(entries(1, 10));
    await close();
    const [openName = ''] = await listFiles('archive');
    const file = path.join(options.folder, 'archive', openName);
    await truncate(file, (await readFile(file)).length - 30);
    store = await reopen();
    expect(store.archive.last).toBe(9);
    await store.archive.append(entries(10, 20));
    await close();
    const [sealedName = ''] = (await listFiles('archive')).filter((name) => name.includes('-00000'));
    const sealedFile = path.join(options.folder, 'archive', sealedName);
    const bytes = await readFile(sealedFile);
    bytes[200]! ^= 1;
    await writeFile(sealedFile, bytes);
    store = await reopen();
    expect(await store.archive.read(3, 1_000)).toEqual([]);
    expect(store.archive.firstSlot).toBe(10);
    expect((await listFiles('archive')).some((name) => name.endsWith('.damaged'))).toBe(true);
    expect(store.mayBootstrap).toBe(true);
    await store.archive.insert(entries(1, 9));
    expect(store.archive.firstSlot).toBe(1);
  });
});
