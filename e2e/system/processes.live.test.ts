import { mkdir, readdir, readFile, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { describe, expect, it } from 'vitest';
import { keysFile } from '../../main/io/site/keyFiles';
import { LiveSite } from '../harness/liveSite';

describe('three headless kiosks', () => {
  it('answer buy, show and status in JSON and as text', async () => {
    const site = await LiveSite.open({ events: ['match=100:1200'] });
    const buyRun = await site.runClient(2, ['buy', '2', 'match/adult', '--id', 'mine']);
    expect(buyRun).toMatchObject({ status: 0, responses: { length: 1 } });
    expect(buyRun.responses[0]).toEqual({
      ok: true,
      line: 1,
      op: 'buy',
      requestId: 'mine',
      sale: expect.stringMatching(/^\d+\.1$/),
      event: 'match',
      tickets: [4, 5],
      items: [{ event: 'match', category: 'adult', categoryName: 'Adult', n: 2, tickets: [4, 5] }],
      total: 2400,
      payment: { kind: 'cash', given: 2400, change: 0, rounding: 0 },
      shift: null,
      remaining: 95,
      slot: expect.any(Number),
    });
    const retryRun = await site.runClient(3, ['buy', '2', 'match/adult', '--id', 'mine']);
    expect(retryRun.responses[0]).toEqual(buyRun.responses[0]);
    expect(await site.runJsonCommand(1, 'buy 3 --id mine')).toMatchObject({ ok: false, reason: 'id_reused', requestId: 'mine' });
    expect(await site.runTextCommand(1, 'show --all')).toMatch(/ 2 +buy 2 match -> tickets \d+-\d+ \(sale \d+-1\) \[mine\]/);
    expect(await site.runJsonCommand(3, 'status')).toMatchObject({
      ok: true,
      line: 1,
      op: 'status',
      kiosk: 3,
      members: [1, 2, 3],
      connected: [1, 2],
      majority: true,
      problem: null,
      notSelling: null,
      runtime: `node ${process.versions.node}`,
    });
    const show = await site.runJsonCommand(3, 'show --last 1');
    expect(show).toMatchObject({ confirmed: true, firstSlot: 1, state: { members: [1, 2, 3] }, log: { length: 1 } });
  });

  it('can add kiosk 4 with progress, and retire one; a dead new kiosk stops nobody', async () => {
    const site = await LiveSite.open();
    const timedOutRun = await site.runClient(1, ['add_kiosk', '4', '--timeout', '500']);
    expect(timedOutRun.status).toBe(4);
    expect(timedOutRun.responses.at(-1)).toMatchObject({ ok: false, reason: 'timeout', op: 'add_kiosk' });
    expect((await site.runClient(2, ['buy', '1'])).status).toBe(0);
    await site.start(4);
    expect(site.stderr(4)).not.toContain('sold on this machine before');
    const addRun = await site.runClient(1, ['add_kiosk', '4']);
    expect(addRun.status).toBe(0);
    expect(addRun.responses.at(-1)).toMatchObject({ ok: true, op: 'add_kiosk', kiosk: 4, members: [1, 2, 3, 4] });
    for (const progress of addRun.responses.slice(0, -1))
      expect(progress).toMatchObject({
        ok: true,
        line: 1,
        op: 'add_kiosk',
        progress: expect.stringMatching(/^(contacting|catching_up|voting)$/),
        percent: expect.any(Number),
      });
    // Each step is reported once, or again if the new kiosk was unreachable for a moment.
    for (const { responses } of [timedOutRun, addRun]) {
      const steps = responses.slice(0, -1).map((response) => JSON.stringify(response));
      expect(steps.filter((step, index) => step === steps[index - 1])).toEqual([]);
    }
    expect((await site.runClient(4, ['buy', '2'])).status).toBe(0);
    expect(await site.runJsonCommand(4, 'change remove 1')).toMatchObject({ ok: true, op: 'change', members: [2, 3, 4] });
    await site.expectStatus(1, { role: 'learner' });
    expect(await site.runJsonCommand(4, 'retire 1')).toMatchObject({ ok: true, op: 'retire', members: [2, 3, 4] });
    await site.expectStatus(1, { role: 'removed' });
    expect(await site.runJsonCommand(3, 'add_kiosk 99')).toMatchObject({ ok: false, reason: 'unknown_kiosk' });
  });

  it('hand over leadership on SIGTERM and stop, and end at once on exit; the last one refuses sales at once', async () => {
    const site = await LiveSite.open();
    const [leader, follower, otherFollower] = await site.orderByRole('leader');
    expect(await site.kill(leader, 'SIGTERM')).toBe(0);
    expect((await site.runClient(follower, ['buy', '1'])).status).toBe(0);
    await site.start(leader);
    const exitRun = await site.runClient(otherFollower, ['exit']);
    expect(exitRun).toMatchObject({ status: 0, responses: [{ ok: true, op: 'exit', line: 1 }] });
    expect(await site.process(otherFollower).ended).toBe('SIGKILL');
    await site.sellWithRetry(leader);
    const stopRun = await site.runClient(follower, ['stop']);
    expect(stopRun).toMatchObject({ status: 0, responses: [{ ok: true, op: 'stop' }] });
    expect(await site.process(follower).ended).toBe(0);

    await site.expectStatus(leader, { majority: false });
    // The request's timeout exceeds the test's own, so the refusal must come early. pendingRequests.test.ts checks the exact limit of one
    // second with a simulated clock.
    const refusal = await site.runJsonCommand(leader, 'buy 1 --timeout 3600000');
    expect(refusal).toMatchObject({
      exit: 1,
      ok: false,
      reason: 'no_majority',
      message: expect.stringContaining('reaches 1 of 3 members'),
    });
    expect(await site.runJsonCommand(leader, 'show')).toMatchObject({ ok: true, confirmed: false, ageSeconds: expect.any(Number) });
    await site.start(follower);
    await site.sellWithRetry(leader);
  });
});

describe('the prompt', () => {
  it('answers several lines at a time, and exits with the highest status', async () => {
    const site = await LiveSite.open({ kiosks: 1 });
    const run = await site.runClient(1, [], { input: 'buy 1\nbuy two\n\nshow --last 1\nhelp\nbuy 101\nbuy 1 nowhere\n' });
    const byLine = [...run.responses].sort((a, b) => a.line - b.line);
    expect(byLine.map(({ line, op, ok }) => [line, op, ok])).toEqual([
      [1, 'buy', true],
      [2, 'buy', false],
      [4, 'show', true],
      [5, 'help', true],
      [6, 'buy', false],
      [7, 'buy', false],
    ]);
    for (const response of byLine) if (response.op === 'buy') expect(response).toHaveProperty('requestId');
    expect(run.status).toBe(2);
    expect(run.stdout.split('\n').filter((line) => line !== '' && !line.startsWith('{'))).toEqual([]);
  });
});

describe('the log file', () => {
  it("has the kiosk's messages, but no PIN, key or code", async () => {
    const site = await LiveSite.open();
    const pin = '718293645';
    expect(await site.runJsonCommand(1, `clerk add mia --pin ${pin} --may all`)).toMatchObject({ ok: true });
    expect(await site.runJsonCommand(1, `clerk change mia --pin ${pin}0`)).toMatchObject({ ok: true });
    expect(await site.runJsonCommand(1, `clerk add max --pin ${pin}x`)).toMatchObject({ ok: false });
    const readLog = () => readFile(path.join(site.dataFolder(1), 'logs', 'kiosk.log'), 'utf8');
    // The log file may lag slightly behind stderr, so poll until it has every line.
    const stderrLines = site.stderr(1).trim().split('\n');
    const missingLines = async () => {
      const text = await readLog();
      return stderrLines.filter((line) => !text.includes(line));
    };
    await expect.poll(missingLines).toEqual([]);
    const text = await readLog();
    expect(text).toContain('kiosk 1 of site test runs');
    const secrets = [pin, 'PRIVATE KEY', 'QK3'];
    const { link, signing, backupCode } = JSON.parse(await readFile(keysFile(site.siteFolder, 1), 'utf8'));
    secrets.push(backupCode, ...[link, signing].map((pem) => pem.split('\n')[1]));
    for (const secret of secrets) expect(text).not.toContain(secret);
    // The PIN must not be in any other file either. Stop the kiosk first, because it may delete files while they are read.
    await site.kill(1, 'SIGTERM');
    for (const entry of await readdir(site.dataFolder(1), { recursive: true, withFileTypes: true }))
      if (entry.isFile()) expect((await readFile(path.join(entry.parentPath, entry.name))).includes(pin), entry.name).toBe(false);
  });
});

describe('wrong input', () => {
  it('is explained: an event, a site file, keys, a second process', async () => {
    const site = await LiveSite.create({ members: 1 });
    /** Runs a kiosk that is expected to refuse to start. */
    const runKiosk = (kiosk: number) => site.runProgram('kiosk', [...site.kioskArgs(kiosk), '--headless']);
    expect(await site.runJsonCommand(1, 'buy 1')).toMatchObject({
      reason: 'unreachable',
      message: expect.stringContaining('npm run kiosk -- 1'),
    });
    await site.startSelling();
    expect(await site.runJsonCommand(1, 'buy 1 nowhere')).toMatchObject({
      reason: 'bad_request',
      message: 'there is no event "nowhere"; events: match',
    });
    expect(await site.runJsonCommand(1, 'buy 1 match/senior')).toMatchObject({
      reason: 'bad_request',
      message: expect.stringContaining('categories: adult'),
    });
    const secondRun = await runKiosk(1);
    expect(secondRun).toMatchObject({ status: 1, stderr: expect.stringMatching(/another process already uses the data folder/) });
    expect(await runKiosk(77)).toMatchObject({ status: 1, stderr: expect.stringMatching(/kiosk 77 is not in the site file/) });

    const originalSite = await site.readSite();
    await writeFile(keysFile(site.siteFolder, 4), await readFile(keysFile(site.siteFolder, 5)));
    expect(await runKiosk(4)).toMatchObject({ status: 1, stderr: expect.stringMatching(/not those that the site file pins for kiosk 4/) });

    await site.editSite(() => ({ ...originalSite, events: [{ ...originalSite.events[0]!, capacity: 0 }] }));
    expect(await runKiosk(5)).toMatchObject({ status: 1, stderr: expect.stringMatching(/site\.json.*events\[0\]\.capacity/) });
    await writeFile(site.siteFile, '{ "site": ');
    expect(await runKiosk(5)).toMatchObject({ status: 1, stderr: expect.stringMatching(/not valid JSON/) });
    // The running kiosk was not affected.
    await writeFile(site.siteFile, JSON.stringify(originalSite));
    expect((await site.runClient(1, ['buy', '1'])).status).toBe(0);
  });

  it('a client reaches a kiosk whose data folder has a long path', async () => {
    const site = await LiveSite.create({ kiosks: 1 });
    const deepFolder = path.join(site.folder, 'a'.repeat(60), 'b'.repeat(60));
    await mkdir(deepFolder, { recursive: true });
    await site.start(1, { args: ['--data', deepFolder] });
    const run = await site.runProgram('client', [...site.kioskArgs(1, deepFolder), '--json', 'buy', '1', '--timeout', '20000']);
    expect(run.responses[0]).toMatchObject({ ok: true, tickets: [1] });
  });
});
