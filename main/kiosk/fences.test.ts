import { mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { localized } from '../../shared/i18n/messages';
import { readFences, writeFences } from '../storage';
import { Fences } from './fences';
import { FENCE_MS } from './timing';

const reason = localized('own_certificate_revoked', 3);
let folder: string;

beforeEach(async () => {
  vi.useFakeTimers({ toFake: ['performance'] });
  folder = await mkdtemp(path.join(tmpdir(), 'qk-fences-'));
});
afterEach(async () => {
  vi.useRealTimers();
  await rm(folder, { recursive: true });
});

async function start(commitIndex = 10) {
  const log = { commitIndex, peers: [{ commitIndex }], isMember: true };
  const calls = { onSaved: vi.fn(), onFault: vi.fn() };
  const fences = new Fences(await readFences(folder), {
    progress: () => log,
    isMember: () => log.isMember,
    write: (all) => writeFences(folder, all),
    ...calls,
  });
  return { fences, log, ...calls };
}

it('a fence applies at once, is shown when it is durable, and survives a restart', async () => {
  const { fences } = await start();
  expect(fences.isFenced).toBe(false);
  fences.raise('removed', { removedFrom: 30 });
  fences.raise('revoked', { reason });
  expect([fences.isFenced, fences.removedFrom, fences.reason]).toEqual([true, null, null]);
  await fences.flush();
  for (const run of [fences, (await start()).fences]) expect([run.isFenced, run.removedFrom, run.reason]).toEqual([true, 30, reason]);
});

it('a fence stays, without further writes, while one kiosk refuses this one and another links with it', async () => {
  const { fences, onSaved } = await start();
  for (let refusal = 0; refusal < 5; refusal += 1) {
    fences.raise('revoked', { reason });
    vi.advanceTimersByTime(FENCE_MS / 2);
    fences.lift();
  }
  await fences.flush();
  expect(onSaved).toHaveBeenCalledOnce();
  vi.advanceTimersByTime(FENCE_MS);
  fences.lift();
  expect(fences.isFenced).toBe(false);
  fences.raise('revoked', { reason });
  expect(fences.isFenced).toBe(true);
  await fences.flush();
});

it('a removal ends when the kiosk is a member again and has caught up, unless a power cut takes those entries', async () => {
  const { fences, log } = await start();
  fences.raise('removed', { removedFrom: 30 });
  for (const step of [{}, { commitIndex: 35, isMember: false }, { commitIndex: 40, isMember: true, peers: [{ commitIndex: 42 }] }]) {
    Object.assign(log, step);
    fences.lift();
    expect(fences.isFenced).toBe(true);
  }
  log.commitIndex = 42;
  // A kiosk that has missed the addition repeats the old news.
  fences.raise('removed', { removedFrom: 30 });
  await fences.flush();
  expect(fences.isFenced).toBe(false);
  expect((await start(42)).fences.isFenced).toBe(false);
  expect((await start(10)).fences.isFenced).toBe(true);
});

it('a damaged file is a fence until the kiosk reaches a leader', async () => {
  await writeFile(path.join(folder, 'fences.json'), '{"remo');
  const { fences } = await start();
  expect([fences.isFenced, fences.reason?.code]).toEqual([true, 'fences_unreadable']);
  fences.lift();
  await fences.flush();
  expect((await start()).fences.isFenced).toBe(false);
});

it('a fence that cannot be written stops the kiosk', async () => {
  const { fences, onFault } = await start();
  await mkdir(path.join(folder, 'fences.json'));
  fences.raise('removed', { removedFrom: 30 });
  await fences.flush();
  expect(onFault).toHaveBeenCalledOnce();
  expect([fences.isFenced, fences.removedFrom]).toEqual([true, null]);
});
