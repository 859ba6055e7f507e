// @slow: it runs for seconds.

import { mkdir, readdir, readFile, rename, stat, writeFile } from 'node:fs/promises';
import { expect, it } from 'vitest';
import { z } from 'zod';
import { IS_WINDOWS } from '../../../shared/testing/platform';
import { skipAllBecause } from '../../../shared/testing/skip';
import type { JournalRecord } from '../../core/formats/journal';
import type { LedgerRecord } from '../../core/formats/ledger';
import { batch, buy } from '../../core/tickets/fixtures';
import { ballot } from '../../paxos/fixtures';
import { Random } from '../../simulator/random';
import { Disk, MOUNT_POINT, mount, openStore } from './testing/disk';

// Import NeDB only after the simulated disk is installed, so that it uses the simulated file system.
const { Collection } = await import('./collection');

skipAllBecause(IS_WINDOWS ? 'the simulated disk needs folders to be synced, which Windows does not offer' : null);

const FOLDER = `${MOUNT_POINT}/kiosk-1`;
const HASH = 'a'.repeat(64);

type Log = (line: string) => void;
const open = (log: Log = () => {}) => openStore({ folder: FOLDER, marksFolder: `${MOUNT_POINT}/marks`, kiosk: 1, uid: 'uid00000', log });

/**
 * Runs a test once for each call that it makes after `disk.failCalls`, and for each pair of calls if `faultsMax` is 2. The test returns
 * how many calls it has made.
 */
async function forAllFailingCalls(faultsMax: number, test: (disk: Disk, failing: number[]) => Promise<number>, failing: number[] = []) {
  const disk = new Disk(new Random(1));
  mount(disk);
  const callCount = await test(disk, failing).catch((error: Error) => {
    const faultIndex = disk.calls.findIndex((call) => call.includes('EIO'));
    const calls = disk.calls.slice(Math.max(0, faultIndex - 10), faultIndex + 30).join('\n');
    throw new Error(`with EIO in calls [${failing}]:\n${calls}\n${error.stack}`);
  });
  if (failing.length === 0) expect(callCount).toBeGreaterThan(10);
  if (failing.length === faultsMax) return;
  for (let call = (failing.at(-1) ?? 0) + 1; call <= callCount; call += 1) await forAllFailingCalls(faultsMax, test, [...failing, call]);
}

/** Reads a folder, and returns a function that writes a copy of it. */
async function saveCopy(folder: string): Promise<() => Promise<void>> {
  if (!(await stat(folder)).isDirectory()) return writeFile.bind(null, folder, await readFile(folder), null);
  const writers = await Promise.all((await readdir(folder)).map((name) => saveCopy(`${folder}/${name}`)));
  return async () => {
    await mkdir(folder);
    for (const write of writers) await write();
  };
}

/** Uses a store, and remembers what the store has acknowledged and what it has said. */
class Kiosk {
  incarnation = '';
  readonly votes: JournalRecord[] = [];
  readonly ledger: LedgerRecord[] = [];
  readonly messages: string[] = [];

  start() {
    return open((line) => this.messages.push(line)).catch(this.report);
  }

  /** Starts, votes for a sale, uses the ledger and the archive, takes a snapshot if `slot` is 2, and stops. */
  async run(slot: number): Promise<void> {
    const store = await this.start();
    if (store === undefined) return;
    this.incarnation ||= store.incarnation;
    const work = async () => {
      const vote: JournalRecord = {
        t: 'accept',
        slot: 10 + slot,
        ballot: ballot(1),
        commitIndex: 0,
        value: batch(buy(`r${slot}`, '1 demo')),
      };
      await store.append([vote]);
      this.votes.push(vote);
      // After `ended`, the ledger itself has no objection to a copy.
      await store.appendToLedger([{ t: 'ended' }]);
      this.ledger.push({ t: 'ended' });
      const { archive } = store;
      await archive.append([{ slot: archive.last + 1, ballot: ballot(1), value: { kind: 'no-op' }, results: [], hash: HASH }]);
      expect(await archive.read(1, 1)).toHaveLength(1);
      if (slot !== 2) return;
      await store.saveSnapshot({ slot: 1, hash: HASH, parts: [{ kind: 'head', bytes: Buffer.from('head') }] });
      await store.checkpoint([]);
    };
    await work().catch(this.report);
    await store.close().catch(this.report);
  }

  private readonly report = (error: Error): undefined => {
    expect(error).toMatchObject({ name: 'StorageError', fault: 'io', message: expect.stringMatching(/^could not .*\(EIO\); .*disk/) });
    this.messages.push(error.message);
  };

  async expectNothingLost(): Promise<void> {
    const store = await open();
    const { records, ledger = [] } = store.takeState();
    expect(store.incarnation, store.notes.join()).toBe(this.incarnation || store.incarnation);
    expect(records).toEqual(expect.arrayContaining(this.votes));
    expect(ledger.length).toBeGreaterThanOrEqual(this.ledger.length);
    expect(ledger).not.toContainEqual({ t: 'gap' });
  }
}

it.each([
  ['any failing call of the first run is', 1, false, (kiosk: Kiosk) => kiosk.run(2)],
  ['any failing call of a later run is', 1, true, (kiosk: Kiosk) => kiosk.run(2)],
  ['any one or two failing calls of a start are', 2, true, (kiosk: Kiosk) => kiosk.start()],
])('%s reported, and nothing is lost', { timeout: 120_000 }, async (_, faultsMax, hasData, use) => {
  await forAllFailingCalls(faultsMax, async (disk, failing) => {
    const kiosk = new Kiosk();
    if (hasData) await kiosk.run(1);
    disk.failCalls(failing);
    await use(kiosk);
    const { callCount } = disk;
    expect(kiosk.messages.length > 0, 'is reported').toBe(failing.length > 0);
    await disk.restart(callCount % 2 === 0 ? 'cut' : 'kept');
    await kiosk.expectNothingLost();
    return callCount;
  });
});

it.each([
  ['replaces the folder after a power cut', 'cut', false],
  ['overwrites the files', 'kept', true],
] as const)('whichever call has failed, an old copy that %s does not vote', { timeout: 120_000 }, async (_, power, keepsAnchor) => {
  await forAllFailingCalls(1, async (disk, failing) => {
    const kiosk = new Kiosk();
    await kiosk.run(1);
    const putBack = await saveCopy(FOLDER);
    disk.failCalls(failing);
    const store = await open().catch(() => null);
    const hasVoted = await store?.append([{ t: 'promise', ballot: ballot(2) }]).then(
      () => true,
      () => false,
    );
    const { callCount } = disk;
    await disk.restart(power, 0);
    if (!hasVoted) return callCount;
    await rename(FOLDER, `${FOLDER}.old`);
    await putBack();
    if (keepsAnchor) await rename(`${FOLDER}.old/journal.exists.anchor`, `${FOLDER}/journal.exists.anchor`);
    expect((await open()).incarnation).not.toBe(kiosk.incarnation);
    return callCount;
  });
});

it('a collection keeps its values through any one or two failing calls of its load, and reports them', async () => {
  const openCollection = (log: Log) => new Collection({ file: `${MOUNT_POINT}/values.db`, schema: z.string(), log });
  await forAllFailingCalls(2, async (disk, failing) => {
    await openCollection(expect.unreachable).insert(['one', 'two'].map((value) => [value, value]));
    const messages: string[] = [];
    disk.failCalls(failing);
    const values = await openCollection((line) => messages.push(line)).load();
    const { callCount } = disk;
    expect(messages.length > 0, 'is reported').toBe(failing.length > 0);
    if (failing.length < 2) expect(values).toEqual(['one', 'two']);
    await disk.restart(callCount % 2 === 0 ? 'cut' : 'kept');
    expect(await openCollection(expect.unreachable).load()).toEqual(['one', 'two']);
    return callCount;
  });
});
