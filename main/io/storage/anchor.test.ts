// @slow: it runs for seconds.

import type { BigIntStats } from 'node:fs';
import { cp, rename, rm } from 'node:fs/promises';
import { beforeEach, describe, expect, it, vi } from 'vitest';
import { tempPath } from '../../../shared/testing/folder';
import { Store } from './store';

type StatOverride = (real: BigIntStats) => Partial<BigIntStats>;
const fileSystem = vi.hoisted(() => ({ reports: (() => ({})) as StatOverride }));

vi.mock('node:fs/promises', async (importOriginal) => {
  const real = await importOriginal<typeof import('node:fs/promises')>();
  const applyOverride = (stats: BigIntStats) => (typeof stats.ino === 'bigint' ? Object.assign(stats, fileSystem.reports(stats)) : stats);
  return {
    ...real,
    stat: (file: string, options: { bigint: true }) => real.stat(file, options).then(applyOverride),
    async open(...args: Parameters<typeof real.open>) {
      const handle = await real.open(...args);
      const stat = handle.stat.bind(handle);
      return Object.assign(handle, { stat: (options: { bigint: true }) => stat(options).then(applyOverride) });
    },
  };
});

async function startAndStop(machine: string): Promise<string> {
  const store = await Store.open({ folder: tempPath(machine, 'data'), marksFolder: tempPath(machine, 'state'), kiosk: 1, uid: 'uid00000' });
  await store.append([{ t: 'commit', commitIndex: 1 }]);
  await store.close();
  return store.incarnation;
}

const copy = (part: string) => cp(tempPath('a', part), tempPath('b', part), { recursive: true, preserveTimestamps: true });

describe.each<[string, StatOverride]>([
  ['copies keep the birth time, as on macOS and Windows', () => ({ birthtimeNs: 1n })],
  ['the birth time is that of the last write, as under Wine', ({ mtimeNs }) => ({ birthtimeNs: mtimeNs })],
  ['the birth time is that of the last change', ({ ctimeNs }) => ({ birthtimeNs: ctimeNs })],
  ['there is no birth time', () => ({ birthtimeNs: 0n })],
  ['there is no birth time, and a copy gets the same inode', () => ({ birthtimeNs: 0n, ino: 7n })],
])('where %s', (_, override) => {
  beforeEach(() => {
    fileSystem.reports = override;
  });

  it('a restart and a renamed folder keep the incarnation, even without the high-water mark', async () => {
    const incarnation = await startAndStop('a');
    expect(await startAndStop('a')).toBe(incarnation);
    await rename(tempPath('a'), tempPath('b'));
    await rm(tempPath('b', 'state'), { recursive: true });
    expect(await startAndStop('b')).toBe(incarnation);
  });

  it.each([
    ['data folder', 'data'],
    ['home folder', '.'],
  ])('a copy of the %s is noticed on another machine', async (_, part) => {
    const incarnation = await startAndStop('a');
    await startAndStop('a');
    await copy(part);
    expect(await startAndStop('b')).not.toBe(incarnation);
  });
});
