import { readFile } from 'node:fs/promises';
import path from 'node:path';
import { beforeEach, describe, expect, it } from 'vitest';
import { LiveSite, THREE_KIOSKS } from '../harness/liveSite';

/** Tests with real processes for backing up and restoring a site. */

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
    expect(await site.runJsonCommand(2, 'show')).toMatchObject({ confirmed: false, predatesStart: true });
    await expect.poll(() => site.stderr(restored)).toContain('kiosk 2 was left behind');
    expect(await site.buy(restored, 'on')).toMatchObject({ tickets: [99] });
    // Two are a majority. They don't know the new keys, so only the restored kiosk stops, and they warn.
    await site.start(3);
    await site.expectStatus(restored, { remedy: 'start_over', problem: expect.stringMatching(/kiosk [23] has another log/) });
    for (const kiosk of [2, 3])
      await site.expectStatus(kiosk, {
        warnings: expect.arrayContaining([expect.stringContaining('may have been restored at 127.0.0.1')]),
      });
    expect(await site.sellWithRetry(2, 'old')).toEqual([9]);
    await site.waitUntilArchived(2);

    await site.killKiosks([2, 3]);
    for (const kiosk of [2, 3]) await site.startOver(kiosk, restored);
    expect(await site.sellWithRetry(restored, 'after')).toEqual([98]);
    expect(await site.firstEvent(restored)).toMatchObject({ sold: 12, remaining: 88 });
  });
});
