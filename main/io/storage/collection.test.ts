// @slow: it runs for seconds.

import { readFile, stat, writeFile } from 'node:fs/promises';
import { beforeEach, expect, it, vi } from 'vitest';
import { z } from 'zod';
import { tempPath } from '../../../shared/testing/folder';
import { skipOnWindows } from '../../../shared/testing/platform';
import { Random } from '../../simulator/random';
import { findStalledWrite } from './files';
import { Disk, MOUNT_POINT, mount } from './testing/disk';
import { spyOnSync } from './testing/sync';

// Import NeDB only after the simulated disk is installed, so that it uses the simulated file system.
const { Collection } = await import('./collection');
const { default: Datastore } = await import('nedb-promises');

let file: string;
let logLines: string[];
const open = (filePath = file) => new Collection({ file: filePath, schema: z.string(), log: (line) => logLines.push(line) });
beforeEach(() => {
  file = tempPath('values.db');
  logLines = [];
});

it('keeps what it acknowledged and nothing that it refused, through power cuts and disk errors at any call', async (context) => {
  skipOnWindows(context, 'the simulated disk needs folders to be synced');
  for (let seed = 1; seed <= 40; seed += 1) {
    const random = new Random(seed);
    const disk = new Disk(random);
    mount(disk);
    // Each value begins with its id.
    let savedValues: string[] = [];
    let pendingValues = savedValues;
    const runOnce = async (run: number, shouldVerify: boolean) => {
      const collection = open(`${MOUNT_POINT}/values.db`);
      if (shouldVerify) {
        const loadedValues = await collection.load();
        expect([savedValues, pendingValues], `seed ${seed}, run ${run}`).toContainEqual(loadedValues);
        savedValues = loadedValues;
        pendingValues = loadedValues;
      }
      const fault = random.pick(['kill', 'EIO', 'ENOSPC'] as const);
      const faultInjected = disk.scheduleFault(fault, random.int(0, shouldVerify ? 12 : 20), '');
      const work = async () => {
        for (let step = 0; step < 6; step += 1) {
          const id = random.pick(['a', 'b', 'c']);
          const newValues = random.chance(0.3) ? [] : [`${id} ${run} ${step} ${'ë'.repeat(random.int(0, 150))}`];
          pendingValues = [...savedValues.filter((stored) => stored[0] !== id), ...newValues].sort();
          const change = newValues[0] === undefined ? collection.remove(id) : collection.set(id, newValues[0]);
          savedValues = await change.then(() => pendingValues).catch(() => savedValues);
          pendingValues = savedValues;
        }
      };
      await (fault === 'kill' ? Promise.race([faultInjected, work()]) : work());
      await disk.restart(random.pick(['cut', 'kept']));
    };
    // The first run skips the initial load, so that its fault can hit the creation of the file.
    for (let run = 0; run < 5; run += 1) await runOnce(run, run > 0);
    expect(logLines, `seed ${seed}`).toEqual([]);
  }
});

it('loses only a damaged line, and keeps a copy of the file', async () => {
  await open().insert(['one', 'two', 'three'].map((value) => [value, value]));
  const damagedText = (await readFile(file, 'utf8')).replace('"two"}', '"too"}');
  await writeFile(file, damagedText);
  for (const collection of [open(), open()]) expect(await collection.load()).toEqual(['one', 'three']);
  expect(logLines).toEqual([expect.stringContaining('is damaged')]);
  expect(await readFile(`${file}.damaged`, 'utf8')).toBe(damagedText);
});

it('does not grow with the number of changes', async () => {
  const collection = open();
  for (let step = 0; step < 30; step += 1) await collection.set('a', String(step).padEnd(10_000));
  expect((await stat(file)).size).toBeLessThan(100_000);
  expect((await open().load()).map(Number)).toEqual([29]);
});

it('reports a write that waits for the disk', async () => {
  const nowSpy = vi.spyOn(performance, 'now').mockReturnValue(-1e9);
  (await spyOnSync()).mockImplementationOnce(async () => {
    nowSpy.mockReturnValue(0);
    expect(findStalledWrite(1e9)).toBe(file);
  });
  await open().set('a', 'one');
  expect([performance.now(), findStalledWrite(1e9)]).toEqual([0, null]);
});

it('waits on Windows for a program that keeps NeDB from replacing the file', async () => {
  await open().set('a', 'one');
  vi.spyOn(process, 'platform', 'get').mockReturnValue('win32');
  vi.spyOn(Datastore.prototype, 'load').mockRejectedValueOnce(Object.assign(new Error('busy'), { code: 'EPERM' }));
  expect(await open().load()).toEqual(['one']);
});

it('waits on Windows for a program that keeps it from opening the file', async (context) => {
  skipOnWindows(context, 'the simulated disk needs folders to be synced');
  mount(new Disk(new Random(1)));
  file = `${MOUNT_POINT}/values.db`;
  const collection = open();
  await collection.set('a', 'one');
  vi.spyOn(process, 'platform', 'get').mockReturnValue('win32');
  const openFile = vi.spyOn(Disk.prototype, 'openFile').mockImplementationOnce(() => {
    throw Object.assign(new Error('busy'), { code: 'EBUSY' });
  });
  await collection.insert([['b', 'two']]);
  expect(openFile).toHaveBeenCalledTimes(2);
  expect(await open().load()).toEqual(['one', 'two']);
});

it('keeps its values if the disk is too full for a rewrite', async () => {
  await open().insert(['one', 'two'].map((value) => [value, value]));
  await open().remove('one');
  vi.spyOn(Datastore.prototype, 'load').mockRejectedValueOnce(new Error('ENOSPC'));
  for (const collection of [open(), open()]) expect(await collection.load()).toEqual(['two']);
});

it('does not go back to an unsafe value if the end of the file is zeroed', async () => {
  const options = {
    file,
    schema: z.string(),
    isUnsafeIfStale: (value: string) => value === 'claimed',
    log: () => {},
  };
  const collection = new Collection(options);
  for (const value of ['queued', 'claimed', 'printed']) await collection.set('a', value);
  const bytes = await readFile(file);
  await writeFile(file, bytes.fill(0, bytes.lastIndexOf('\n', -2) + 1));
  expect(await new Collection(options).load()).toEqual(['queued']);
});
