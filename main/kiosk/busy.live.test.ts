import { type ChildProcess, spawn } from 'node:child_process';
import { afterEach, describe, expect, it } from 'vitest';
import { DiskSite } from '../../e2e/harness/diskSite';
import { byRole, checkBooks, sellsAt, THREE } from '../../e2e/harness/sales';

const BUSY = 30;
/** They end by themselves if the test does not end them. */
const BUSY_SECONDS = 100;
/** One campaign for each leader, and some that collide. A faulty election once needed 16. */
const ROUNDS_MAX = 6;

let site: DiskSite;
let busy: readonly ChildProcess[] = [];
afterEach(async () => {
  for (const child of busy) child.kill();
  await site?.remove();
});

describe('on a machine with thirty busy processes', { timeout: 120_000 }, () => {
  it('a site elects a leader in a few campaigns, and another one after a kill', async () => {
    site = await DiskSite.make();
    busy = Array.from({ length: BUSY }, () => spawn('timeout', [String(BUSY_SECONDS), 'sh', '-c', 'while :; do :; done']));
    await site.startAll(THREE);
    for (const kiosk of THREE) await sellsAt(site, kiosk);
    const [leader, ...others] = await byRole(site, THREE, 'leader');
    await site.end(leader);
    for (const kiosk of others) await sellsAt(site, kiosk);
    const { ballot } = await site.status(others[0]!);
    expect(Number(ballot!.split('.')[0]), ballot!).toBeLessThanOrEqual(ROUNDS_MAX);
    await checkBooks(site, others);
  });
});
