import { mkdir, readdir, readFile, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { describe, expect, it } from 'vitest';
import { keysFile } from '../../main/io/site/keyFiles';
import type { BuyResponse } from '../../shared/commands/sales/buy.format';
import { LiveSite } from '../harness/liveSite';

describe('three headless kiosks', () => {
  it('answer buy, cancel, void, show and status in JSON and as text', async () => {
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
    expect(await site.runJsonCommand(3, 'buy 2 match/adult --id mine')).toEqual({ ...buyRun.responses[0], exit: 0 });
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

    const sale = (await site.buy(2, 'three', { n: 3 })) as BuyResponse;
    // Another kiosk refuses the cancel, because only the kiosk that made the sale knows whether its tickets were printed.
    expect(await site.runJsonCommand(3, 'cancel three')).toMatchObject({ ok: false, reason: 'printed', said: { code: 'may_be_printed' } });
    expect(await site.runJsonCommand(2, 'cancel three --id x1')).toEqual({
      exit: 0,
      ok: true,
      line: 1,
      op: 'cancel',
      requestId: 'x1',
      target: 'three',
      sale: sale.sale,
      tickets: sale.tickets,
      items: sale.items.map(({ categoryName, ...item }) => item),
      slot: expect.any(Number),
    });
    expect(await site.buy(1, 'three', { n: 3 })).toMatchObject({ ok: false, reason: 'cancelled' });
    expect(await site.runJsonCommand(1, 'cancel never')).toMatchObject({ ok: true, sale: null, tickets: [] });
    expect(await site.buy(2, 'never')).toMatchObject({ ok: false, reason: 'cancelled' });
    const secondSale = (await site.buy(3, 'two', { n: 2 })) as typeof sale;
    expect(secondSale.tickets).toEqual(sale.tickets.slice(0, 2));
    expect(await site.runTextCommand(2, `void ${secondSale.sale} --reason wrong day`)).toMatch(
      /^sale \d+-1: refunded \$24\.00 for tickets \d+-\d+/,
    );
    expect(await site.buy(1, 'two', { n: 2 })).toMatchObject({ ok: true, sale: secondSale.sale, voided: true });
    expect(await site.runJsonCommand(1, `void ${secondSale.sale}`)).toMatchObject({ ok: false, reason: 'already_void' });
    expect(await site.runJsonCommand(1, 'void 999.9')).toMatchObject({ ok: false, reason: 'unknown_sale' });
    expect(await site.firstEvent(1)).toMatchObject({ sold: 5 });
    const text = await site.runTextCommand(3, 'show');
    expect(text).toMatch(/Cancel three -> sale \d+-1 undone, tickets \d+-\d+ back/);
    expect(text).toMatch(/Refund sale \d+-1 \(wrong day\)\s+-> .* refunded: tickets/);
  });

  it('hand over leadership on SIGTERM and stop, and end at once on exit; the last one refuses sales at once', async () => {
    const site = await LiveSite.open();
    const [leader, follower, otherFollower] = await site.orderByRole('leader');
    expect(await site.kill(leader, 'SIGTERM')).toBe(0);
    expect(await site.buy(follower)).toMatchObject({ ok: true });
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
    const site = await LiveSite.open({ kiosks: 1 });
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
    expect((await site.runClient(1, ['buy', '1'])).responses).toMatchObject([
      { reason: 'unreachable', message: expect.stringContaining('npm run kiosk -- 1') },
    ]);
    await site.startSelling();
    expect(await site.runJsonCommand(1, 'buy 1 nowhere')).toMatchObject({
      reason: 'bad_request',
      message: 'there is no event "nowhere"; events: match',
    });
    expect(await site.runJsonCommand(1, 'buy 1 match/senior')).toMatchObject({
      reason: 'bad_request',
      message: expect.stringContaining('categories: adult'),
    });
    // This one waits five seconds for the first to end.
    const secondRun = site.launch(1);
    await secondRun.waitForLine(/waiting for another process/);
    expect(await runKiosk(77)).toMatchObject({ status: 1, stderr: expect.stringMatching(/kiosk 77 is not in the site file/) });

    const originalSite = await site.readSite();
    await writeFile(keysFile(site.siteFolder, 4), await readFile(keysFile(site.siteFolder, 5)));
    expect(await runKiosk(4)).toMatchObject({ status: 1, stderr: expect.stringMatching(/not those that the site file pins for kiosk 4/) });

    await site.editSite(() => ({ ...originalSite, events: [{ ...originalSite.events[0]!, capacity: 0 }] }));
    expect(await runKiosk(5)).toMatchObject({ status: 1, stderr: expect.stringMatching(/site\.json.*events\[0\]\.capacity/) });
    await writeFile(site.siteFile, '{ "site": ');
    expect(await runKiosk(5)).toMatchObject({ status: 1, stderr: expect.stringMatching(/not valid JSON/) });
    expect(await secondRun.finish()).toMatchObject({
      status: 1,
      stderr: expect.stringMatching(/another process already uses the data folder/),
    });
    // The running kiosk was not affected.
    await writeFile(site.siteFile, JSON.stringify(originalSite));
    await site.sell(1, 1);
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
