import { rename, rm } from 'node:fs/promises';
import path from 'node:path';
import { beforeEach, describe, expect, it } from 'vitest';
import { LiveSite, THREE_KIOSKS } from '../../e2e/harness/liveSite';

/** Tests with real processes for backing up and restoring a site, and for recovering a site that has lost its majority. */

let site: LiveSite;
beforeEach(async () => {
  site = await LiveSite.create({ events: ['match=100:1200'] });
  await site.startAll(THREE_KIOSKS);
});

function runTool(program: string, ...args: string[]) {
  return site.runProgram(program, [...args, '--site', site.siteFile]);
}

describe('a site that is lost', () => {
  it('can be restored from a backup of a running kiosk, and does not sell again what was sold after it', async () => {
    const backedUpTickets = [await site.sellWithRetry(1, 'a', 2), await site.sellWithRetry(2, 'b', 3)].flat();
    expect(backedUpTickets).toEqual([1, 2, 3, 4, 5]);
    await expect.poll(() => site.firstEvent(3)).toMatchObject({ sold: 5 });
    for (const kiosk of THREE_KIOSKS) await site.waitUntilArchived(kiosk);
    const backup = path.join(site.folder, 'season.backup');
    const codeFile = path.join(site.folder, 'backup.code');
    expect(await site.runProgram('backup', ['--new-code', codeFile])).toMatchObject({ status: 0, stderr: '' });
    const backupRun = await runTool('backup', '3', backup, '--data', site.dataFolder(3), '--code-file', codeFile);
    expect(backupRun).toMatchObject({ status: 0, stderr: '' });
    expect(await runTool('audit', backup, site.dataFolder(1), site.dataFolder(2), '--code-file', codeFile)).toMatchObject({ status: 0 });
    // These sales come after the backup, so no record of them survives the loss of all kiosks.
    expect(await site.sellWithRetry(1, 'lost', 3)).toEqual([6, 7, 8]);
    await site.killKiosks([1, 2, 3]);
    const oldFolder = path.join(site.folder, 'old');
    await rename(site.dataFolder(2), oldFolder);
    await Promise.all([1, 3].map((kiosk) => rm(site.dataFolder(kiosk), { recursive: true })));

    const withoutCode = await runTool('restore', backup, '1', '--data', site.dataFolder(1), '--nothing-since');
    expect(withoutCode).toMatchObject({ status: 1, stderr: expect.stringContaining('is encrypted: add --code-file FILE') });
    const withoutUnseen = await runTool('restore', backup, '1', '--data', site.dataFolder(1), '--code-file', codeFile);
    expect(withoutUnseen).toMatchObject({ status: 1, stderr: expect.stringMatching(/would be sold AGAIN.*95 of match \(5 sold\)/s) });
    const restoreRun = await runTool('restore', backup, '1', '--data', site.dataFolder(1), '--unseen', 'match=3', '--code-file', codeFile);
    expect(restoreRun).toMatchObject({ status: 0, stderr: '' });
    expect(restoreRun.stdout).toMatch(/Generation 2 of the site.*3 of match are held back from sale.*start kiosk 1/s);
    expect(await runTool('restore', backup, '1', '--data', site.dataFolder(1), '--nothing-since')).toMatchObject({
      status: 1,
      stderr: expect.stringContaining('already has data'),
    });

    await site.start(1);
    // After a restore the highest ticket numbers are sold first, because a kiosk that was presumed lost may still be selling the lowest.
    expect(await site.sellWithRetry(1, 'new')).toEqual([100]);
    expect(await site.firstEvent(1)).toMatchObject({ sold: 6, remaining: 91, heldBack: 3 });
    // Requests from before the backup get the same answers.
    expect(await site.sellWithRetry(1, 'a', 2)).toEqual([1, 2]);

    await site.startAll([2, 3]);
    for (const kiosk of [2, 3]) expect(await site.changeMembership(1, 'add', kiosk)).toMatchObject({ ok: true });
    expect(await site.sellWithRetry(3, 'three')).toEqual([99]);
    expect((await site.show(3)).state).toMatchObject({ members: [1, 2, 3], events: [{ sold: 7, heldBack: 3 }] });
    await expect
      .poll(() => runTool('audit', ...THREE_KIOSKS.map((kiosk) => site.dataFolder(kiosk))), { interval: 1_000 })
      .toMatchObject({ status: 0 });

    // The old kiosk 2 comes back with the old log, and can't sell.
    await site.kill(2);
    await rm(site.dataFolder(2), { recursive: true });
    await rename(oldFolder, site.dataFolder(2));
    await site.start(2);
    await expect.poll(() => site.stderr(2)).toMatch(/sells nothing: kiosk [13] continued the site as generation 2/);
    expect(await site.sellWithRetry(1, 'on')).toEqual([98]);
  });

  it('can continue at one kiosk with recover, which does not sell what the others may have sold', async () => {
    await site.sellWithRetry(3, 'a', 4);
    await expect.poll(() => site.firstEvent(1)).toMatchObject({ sold: 4 });
    // A kiosk may apply a sale before its own disk has it.
    await site.waitUntilArchived(1);
    // While kiosk 1 is down, the other two sell the next tickets. Then both of them are lost.
    await site.kill(1);
    expect(await site.sellWithRetry(2, 'unseen', 2)).toEqual([5, 6]);
    await site.killKiosks([2, 3]);
    await site.start(1);
    expect(await site.runJsonCommand(1, 'buy 1 --id refused --timeout 3000')).toMatchObject({ ok: false, reason: 'no_majority' });
    const advice = /a majority needs some of the kiosks 2, 3; only if too many are lost for good, use: recover test/;
    expect(await site.changeMembership(1, 'remove', 2)).toMatchObject({
      ok: false,
      reason: 'no_majority',
      message: expect.stringMatching(advice),
    });
    for (const line of ['recover other', 'recover test match=x'])
      expect(await site.runJsonCommand(1, line)).toMatchObject({ ok: false, reason: 'bad_request' });
    expect(await site.runJsonCommand(1, 'recover test')).toMatchObject({
      ok: false,
      reason: 'bad_request',
      message: expect.stringMatching(/say how many .*recover test match=24\. Not reached from here: kiosk 2, 3/),
    });
    expect(await site.runJsonCommand(1, 'recover test match=2')).toMatchObject({ ok: true, generation: 2, away: [2, 3] });
    expect(site.stderr(1)).toMatch(/RECOVERY: generation 2/);
    expect(await site.sellWithRetry(1, 'new')).toEqual([100]);
    expect(await site.firstEvent(1)).toMatchObject({ sold: 5, remaining: 93, heldBack: 2 });
    expect(await site.ask(1, { op: 'recover', site: 'test' })).toMatchObject({ ok: false, reason: 'not_allowed' });
    expect(await site.runTextCommand(1, 'show')).toMatch(/recovery: generation 2 begins, members 1, 2 of match may be sold unseen/);
    expect(await runTool('audit', site.dataFolder(1))).toMatchObject({ status: 0 });
    // The recovery survives a restart.
    await site.kill(1);
    await site.start(1);
    expect(await site.sellWithRetry(1, 'again')).toEqual([99]);

    // Both lost kiosks come back. They are a majority of the old generation, but refuse to sell and tell the operator what to do.
    await site.startAll([2, 3]);
    for (const kiosk of [2, 3])
      await site.expectStatus(kiosk, {
        role: 'faulty',
        problem: expect.stringMatching(
          /^kiosk 1 continued the site as generation 2 .*restart it with --rejoin, then add it again at kiosk 1\. If the recovery was a mistake, stop kiosk 1/,
        ),
      });
    await expect
      .poll(() => site.stderr(1))
      .toMatch(/refused a link: since a recovery kiosk [23] \(generation 1\) and kiosk 1 \(generation 2\) have two logs/);
    expect(await site.status(1)).toMatchObject({ connected: [], members: [1] });
    expect(await site.buy(2, 'uncounted')).toMatchObject({ ok: false, reason: 'faulty', message: expect.stringContaining('--rejoin') });
    for (const kiosk of [2, 3]) {
      await site.kill(kiosk);
      await site.start(kiosk, { args: ['--rejoin'] });
      expect(await site.ask(1, { op: 'add_kiosk', kiosk, timeoutMs: 60_000 })).toMatchObject({ ok: true });
    }
    expect(await site.sellWithRetry(3, 'joined')).toEqual([98]);
    expect(await site.firstEvent(3)).toMatchObject({ sold: 7 });
  });

  it('accepts a new kiosk after a recovery, while another one still has the old log', async () => {
    for (const kiosk of [1, 2, 3]) await site.sellWithRetry(kiosk, `first-${kiosk}`);
    await site.kill(2);
    await rm(site.dataFolder(2), { recursive: true });
    // Kiosk 3 is unreachable during the recovery, so it keeps the old log.
    site.signal(3, 'SIGSTOP');
    // The recovery is refused until the heartbeats have timed out.
    await expect.poll(() => site.ask(1, { op: 'recover', site: 'test', nothingSince: true })).toMatchObject({ ok: true });
    site.signal(3, 'SIGCONT');
    await site.start(2);
    await site.expectStatus(2, { connected: [3] });
    expect(await site.ask(1, { op: 'add_kiosk', kiosk: 2, timeoutMs: 20_000 })).toMatchObject({ ok: true });
    expect(await site.sellWithRetry(2, 'new')).toEqual([100]);
  });
});
