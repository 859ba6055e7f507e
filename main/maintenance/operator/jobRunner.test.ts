// @slow: it runs for seconds.

import { expect, it, vi } from 'vitest';
import { MINUTE_MS } from '../../../shared/constants';
import { createJobRunner, IDLE_MS } from './jobRunner';

/** Answers each job with its process id. A job's `target` says what else it does. */
const SCRIPT = `
const run = (job) => {
  const target = JSON.parse(job)[1]?.target;
  console.log(JSON.stringify({ progress: { task: 'verify', fraction: 0.5 } }));
  if (target !== 'hang') console.log('noise\\n' + JSON.stringify({ ok: true, value: process.pid, takesMore: target !== 'last' }));
};
run(process.argv.at(-1));
require('readline').createInterface({ input: process.stdin }).on('line', run);`;

function start() {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
  const runJob = createJobRunner([process.execPath, '-e', SCRIPT, '--']);
  return async (target = '', name: 'probe' | 'backUp' = 'probe') => Number(await runJob(name, { target }, MINUTE_MS));
}

function waitForExit(pid: number): Promise<void> {
  return vi.waitFor(() => expect(() => process.kill(pid, 0)).toThrow(), MINUTE_MS);
}

it('runs the looks of an hour in one process, which ends once it is not needed', async () => {
  const run = start();
  const pid = await run();
  for (let minute = 0; minute < 60; minute += 1) {
    vi.advanceTimersByTime(MINUTE_MS);
    expect(await run()).toBe(pid);
  }
  vi.advanceTimersByTime(IDLE_MS);
  await waitForExit(pid);
});

it('kills a process that hangs, and meanwhile runs other jobs in another', async () => {
  const run = start();
  const pid = await run();
  const hung = run('hang');
  const other = await run();
  expect(other).not.toBe(pid);
  vi.advanceTimersByTime(MINUTE_MS);
  await expect(hung).rejects.toMatchObject({ said: { code: 'backup_target_silent' } });
  await waitForExit(pid);
  expect(await run('last')).toBe(other);
});

it('starts a new process for a backup, and after one that takes no more jobs or has died', async () => {
  const run = start();
  const first = await run();
  expect(await run('', 'backUp')).not.toBe(first);
  expect(await run('last')).toBe(first);
  const second = await run();
  process.kill(second, 'SIGKILL');
  await waitForExit(second);
  expect(new Set([first, second, await run('last')]).size).toBe(3);
});

it('says why a process could not be started', async () => {
  const failure = { said: { code: 'backup_crashed' }, message: expect.stringContaining('ENOENT') };
  await expect(createJobRunner(['no-such-program'])('drives', null, MINUTE_MS)).rejects.toMatchObject(failure);
});

it('passes on the progress of a job', async () => {
  const onProgress = vi.fn();
  await createJobRunner([process.execPath, '-e', SCRIPT, '--'])('probe', { target: 'last' }, MINUTE_MS, undefined, onProgress);
  expect(onProgress.mock.calls).toEqual([[{ task: 'verify', fraction: 0.5 }]]);
});
