import { writeFile } from 'node:fs/promises';
import { expect, it } from 'vitest';
import type { FencesByKind } from '../../../../shared/domain/site/fences';
import { localized } from '../../../../shared/i18n/messages';
import { tempPath } from '../../../../shared/testing/folder';
import { readFences, writeFences } from '../../../io/storage';
import type { EngineDeps } from '../effects';
import { FENCE_MIN_DURATION_MS, Fences } from './fences';

const reason = localized('own_certificate_revoked', 3);

async function start(commitIndex = 10) {
  const log = { now: 0, commitIndex, peers: [{ commitIndex }] };
  const writes: FencesByKind[] = [];
  const deps = {
    replica: {
      get commitIndex() {
        return log.commitIndex;
      },
      peers: { allNeighbours: () => log.peers.map((status) => ({ status })) },
    },
    now: () => log.now,
    emit: (effect: { fences: FencesByKind }) => writes.push(effect.fences),
  };
  const fences = new Fences(deps as unknown as EngineDeps, await readFences(tempPath()));
  const flush = async () => {
    await writeFences(tempPath(), writes.at(-1)!);
    fences.onSaved(writes.at(-1)!);
  };
  return { fences, log, writes, flush };
}

it('the fence for another log bars sales, but gives no reason, because that log may be gone', async () => {
  const { fences, flush } = await start();
  fences.raise('other_log', localized('other_log_sells', 2));
  await flush();
  expect([fences.isFenced, fences.reason]).toEqual([true, null]);
});

it('a fence applies at once, is shown when it is durable, and survives a restart', async () => {
  const { fences, flush } = await start();
  expect(fences.isFenced).toBe(false);
  fences.raise('revoked', reason);
  expect([fences.isFenced, fences.reason]).toEqual([true, null]);
  await flush();
  for (const run of [fences, (await start()).fences]) expect([run.isFenced, run.reason]).toEqual([true, reason]);
});

it('a fence stays, without further writes, while one kiosk refuses this one and another links with it', async () => {
  const { fences, log, writes } = await start();
  for (let refusal = 0; refusal < 5; refusal += 1) {
    fences.raise('revoked', reason);
    log.now += FENCE_MIN_DURATION_MS / 2;
    fences.lift();
  }
  expect(writes).toHaveLength(1);
  log.now += FENCE_MIN_DURATION_MS;
  fences.lift();
  expect(fences.isFenced).toBe(false);
  fences.raise('revoked', reason);
  expect(fences.isFenced).toBe(true);
});

it('a fence ends when the kiosk has caught up, unless a power cut takes those entries', async () => {
  const { fences, log, flush } = await start();
  fences.raise('revoked', reason);
  Object.assign(log, { now: FENCE_MIN_DURATION_MS, commitIndex: 40, peers: [{ commitIndex: 42 }] });
  fences.lift();
  expect(fences.isFenced).toBe(true);
  log.commitIndex = 42;
  fences.lift();
  await flush();
  expect(fences.isFenced).toBe(false);
  expect((await start(42)).fences.isFenced).toBe(false);
  expect((await start(10)).fences.isFenced).toBe(true);
});

it('a peer that claims a false commit index keeps a fence only for as long as it is heard', async () => {
  const { fences, log } = await start();
  fences.raise('revoked', reason);
  log.now += FENCE_MIN_DURATION_MS;
  const isFencedWith = (commitIndex: number) => {
    log.peers = [{ commitIndex }];
    fences.lift();
    return fences.isFenced;
  };
  expect([isFencedWith(1e9), isFencedWith(10)]).toEqual([true, false]);
});

it('a damaged file is a fence until the kiosk reaches a leader', async () => {
  await writeFile(tempPath('fences.json'), '{"remo');
  const { fences, flush } = await start();
  expect([fences.isFenced, fences.reason?.code]).toEqual([true, 'fences_unreadable']);
  fences.lift();
  await flush();
  expect((await start()).fences.isFenced).toBe(false);
});
