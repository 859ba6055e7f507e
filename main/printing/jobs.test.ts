import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import os from 'node:os';
import path from 'node:path';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { spyOnSync } from '../storage/testing/sync';
import { Jobs } from './jobs';
import { PrintQueueStore } from './records';
import { makeJob } from './testing/job';

let folder: string;
beforeEach(async () => {
  folder = await mkdtemp(path.join(os.tmpdir(), 'qk-jobs-'));
});
afterEach(() => rm(folder, { recursive: true, force: true }));

it('if saving an order of several pages fails half-way, none of them is queued, also after a restart', async () => {
  const records = new PrintQueueStore(folder, () => {});
  const jobs = new Jobs(records, [], () => {});
  await jobs.add([makeJob(1)]);
  (await spyOnSync()).mockRejectedValueOnce(Object.assign(new Error('full'), { code: 'ENOSPC' }));
  await expect(jobs.add([makeJob(2), makeJob(3), makeJob(4)])).rejects.toMatchObject({ said: { code: 'queue_unwritable' } });
  for (const queuedJobs of [jobs.all.list(), (await new PrintQueueStore(folder, () => {}).load()).jobs])
    expect(queuedJobs.map(({ id }) => id)).toEqual(['qk-1-a-1']);
  expect(jobs.unfinishedForSale('2.1').map(({ id }) => id)).toEqual(['qk-1-a-1']);
});

it('damage does not bring back the claim of a page that was sent since, which the queue would take back', async () => {
  const records = new PrintQueueStore(folder, () => {});
  const tickets = [{ event: 'match', number: 1, copy: 0 }];
  await records.add([makeJob(1), makeJob(2)]);
  for (const state of ['rendering', 'submitted'] as const) await records.save({ ...makeJob(1), tickets, state });
  const file = path.join(folder, 'jobs.db');
  await writeFile(file, (await readFile(file, 'utf8')).replace('submitted', 'submitteD'));
  expect((await new PrintQueueStore(folder, () => {}).load()).jobs).toEqual([makeJob(1), makeJob(2)]);
});
