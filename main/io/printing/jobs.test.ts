import { readFile, writeFile } from 'node:fs/promises';
import { expect, it } from 'vitest';
import { tempPath } from '../../../shared/testing/folder';
import { spyOnSync } from '../storage/testing/sync';
import { Jobs } from './jobs';
import { PrintQueueStore } from './store';
import { makeJob } from './testing/job';

it('if saving an order of several pages fails half-way, none of them is queued, also after a restart', async () => {
  const store = new PrintQueueStore(tempPath(), () => {});
  const jobs = new Jobs(store, [], () => {});
  await jobs.add([makeJob(1)]);
  (await spyOnSync()).mockRejectedValueOnce(Object.assign(new Error('full'), { code: 'ENOSPC' }));
  await expect(jobs.add([makeJob(2), makeJob(3), makeJob(4)])).rejects.toMatchObject({ said: { code: 'queue_unwritable' } });
  for (const queuedJobs of [jobs.all.list(), (await new PrintQueueStore(tempPath(), () => {}).load()).jobs])
    expect(queuedJobs.map(({ id }) => id)).toEqual(['qk-1-a-1']);
  expect(jobs.unfinishedForSale('2.1').map(({ id }) => id)).toEqual(['qk-1-a-1']);
});

it('damage does not bring back the claim of a page that was sent since, which the queue would take back', async () => {
  const store = new PrintQueueStore(tempPath(), () => {});
  const tickets = [{ event: 'match', number: 1, copy: 0 }];
  await store.add([makeJob(1), makeJob(2)]);
  for (const state of ['rendering', 'submitted'] as const) await store.save({ ...makeJob(1), tickets, state });
  const file = tempPath('jobs.db');
  await writeFile(file, (await readFile(file, 'utf8')).replace('submitted', 'submitteD'));
  expect((await new PrintQueueStore(tempPath(), () => {}).load()).jobs).toEqual([makeJob(1), makeJob(2)]);
});
