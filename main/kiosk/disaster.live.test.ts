import { readFile } from 'node:fs/promises';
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

    const restored = await site.restore(backup, 1, 3, (await readFile(codeFile, 'utf8')).trim());
    // After a restore the highest ticket numbers are sold first, because a kiosk that was presumed lost may still be selling the lowest.
    expect(await site.sellWithRetry(restored, 'new')).toEqual([100]);
    expect(await site.firstEvent(restored)).toMatchObject({ sold: 6, remaining: 91, heldBack: 3 });
    // Requests from before the backup get the same answers.
    expect(await site.sellWithRetry(restored, 'a', 2)).toEqual([1, 2]);

    // One old machine has no majority, and stops nobody.
    await site.start(2);
    await expect.poll(() => site.stderr(restored)).toContain('it is kiosk 2, or was let in by it');
    expect(await site.buy(restored, 'on')).toMatchObject({ tickets: [99] });
    // Two are a majority. They don't know the new keys, so only the restored kiosk stops.
    await site.start(3);
    await site.expectStatus(restored, { remedy: 'start_over', problem: expect.stringMatching(/kiosk [23] has another log/) });
    expect(await site.sellWithRetry(2, 'old')).toEqual([9]);
    await site.waitUntilArchived(2);

    await site.killKiosks([2, 3]);
    for (const kiosk of [2, 3]) await site.startOver(kiosk, restored);
    expect(await site.sellWithRetry(restored, 'after')).toEqual([98]);
    expect(await site.firstEvent(restored)).toMatchObject({ sold: 12, remaining: 88 });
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
    expect(await site.runTextCommand(1, 'show')).toMatch(/recovery: generation 2 begins, members 1, 2 of match may have been sold unseen/);
    expect(await runTool('audit', site.dataFolder(1))).toMatchObject({ status: 0 });
    // The recovery survives a restart.
    await site.kill(1);
    await site.start(1);
    expect(await site.sellWithRetry(1, 'again')).toEqual([99]);
    expect(await site.changeMembership(1, 'add', 2)).toMatchObject({ said: { code: 'kiosk_left_behind' } });
  });
});
