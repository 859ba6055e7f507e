import { spawn } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { describe, expect, it, onTestFinished } from 'vitest';
import { skipBecause } from '../../shared/testing/skip';
import { LiveSite } from '../harness/liveSite';

/** The busy processes and the kiosks all share one core, and no other test runs meanwhile (vitest.config.ts). */
const BUSY_PROCESS_COUNT = 15;
/** The busy processes exit after this time, in case the test fails to kill them. */
const BUSY_SECONDS = 100;
/** The highest acceptable ballot round: one election per leader, plus a few that collide. An election bug once took 16 rounds. */
const ROUNDS_MAX = 6;

describe('on a core with fifteen busy processes', () => {
  it('a site elects a leader in a few campaigns, and another one after a kill', async (context) => {
    if (process.platform !== 'linux') skipBecause(context, 'needs Linux, to keep processes on one core');
    const site = await LiveSite.create();
    const [, core = ''] = /^Cpus_allowed_list:\s*(\d+)/m.exec(readFileSync('/proc/self/status', 'utf8'))!;
    site.wrapper = () => ['taskset', '-c', core];
    for (let count = 0; count < BUSY_PROCESS_COUNT; count += 1) {
      const busyProcess = spawn('taskset', ['-c', core, 'timeout', String(BUSY_SECONDS), 'sh', '-c', 'while :; do :; done']);
      onTestFinished(() => void busyProcess.kill());
    }
    await site.startSelling();
    const [leader, ...others] = await site.orderByRole('leader');
    await site.kill(leader);
    for (const kiosk of others) await site.sellWithRetry(kiosk);
    const { ballot } = await site.status(others[0]!);
    expect(Number(ballot.split('.')[0]), ballot).toBeLessThanOrEqual(ROUNDS_MAX);
    await site.checkLogs(others);
  });
});
