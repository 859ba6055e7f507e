import { readdir } from 'node:fs/promises';
import path from 'node:path';
import { expect, it } from 'vitest';
import { KEPT_SLOTS, SNAPSHOT_INTERVAL_COMMANDS } from '../../main/app/kiosk/timing';
import { MESSAGE_BYTES_MAX } from '../../main/io/mesh/settings';
import { readArchive } from '../../main/io/storage/archive';
import { findFreePorts } from '../../scripts/ports.mjs';
import { groupBy } from '../../shared/domain/groupBy';
import { nightlyIt } from '../../shared/testing/slow';
import { LiveSite } from '../harness/liveSite';

const PAUSE_MS = 10;

it('a site takes a kiosk with progress while it sells, and retires its founder; a dead new kiosk stops nobody', async () => {
  const site = await LiveSite.open({ kiosks: 2, members: 1 });
  const timedOutRun = await site.runClient(1, ['add_kiosk', '2', '--timeout', '500']);
  expect(timedOutRun.status).toBe(4);
  expect(timedOutRun.responses.at(-1)).toMatchObject({ ok: false, reason: 'timeout', op: 'add_kiosk' });
  await site.sell(1, 1);
  await site.start(2);
  expect(site.stderr(2)).not.toContain('sold on this machine before');
  const addRun = await site.whileSelling([1, 2], () => site.runClient(1, ['add_kiosk', '2']), PAUSE_MS);
  expect(addRun.status).toBe(0);
  expect(addRun.responses.at(-1)).toMatchObject({ ok: true, op: 'add_kiosk', kiosk: 2, members: [1, 2] });
  const step = expect.stringMatching(/^(contacting|catching_up|voting)$/);
  for (const { responses } of [timedOutRun, addRun]) {
    const progress = responses.slice(0, -1);
    for (const line of progress)
      expect(line).toMatchObject({ ok: true, line: 1, op: 'add_kiosk', progress: step, percent: expect.any(Number) });
    // Each step is reported once, or again if the new kiosk was unreachable for a moment.
    const texts = progress.map((response) => JSON.stringify(response));
    expect(texts.filter((text, index) => text === texts[index - 1])).toEqual([]);
  }

  const remove = () => expect.poll(() => site.runJsonCommand(2, 'change remove 1')).toMatchObject({ ok: true, op: 'change', members: [2] });
  await site.whileSelling([1, 2], remove, PAUSE_MS);
  await site.expectStatus(1, { role: 'learner' });
  await site.checkLogs([2, 1]);
  expect(await site.runJsonCommand(2, 'retire 1')).toMatchObject({ ok: true, op: 'retire', members: [2] });
  await site.expectStatus(1, { role: 'removed' });
  expect(await site.runJsonCommand(2, 'add_kiosk 99')).toMatchObject({ ok: false, reason: 'unknown_kiosk' });
});

nightlyIt('a site grows from 1 to 3 to 5 kiosks and shrinks to 3 under load, and loses or repeats no sale', async () => {
  const site = await LiveSite.create({ members: 1 });
  await site.startAll([1, 2, 3, 4, 5]);
  await site.sellWithRetry(1, 'first');
  let isDone = false;
  // Learners sell too, by forwarding to the leader. Each request is retried until it succeeds.
  const sellers = [3, 4, 5].map(async (kiosk) => {
    while (!isDone) await site.sellWithRetry(kiosk);
  });
  const expectMoreSales = () => expect.poll(() => site.sold.size).toBeGreaterThan(site.sold.size + 5);
  for (const kiosk of [2, 3, 4, 5]) {
    expect(await site.ask(1, { op: 'add_kiosk', kiosk })).toMatchObject({ ok: true });
    await expectMoreSales();
  }
  await site.expectStatus(5, { members: [1, 2, 3, 4, 5] });
  for (const kiosk of [1, 2]) {
    expect(await site.changeMembership(3, 'remove', kiosk)).toMatchObject({ ok: true });
    await expectMoreSales();
  }
  // Stop the removed kiosks, and then kill one of the three members. The other two must keep selling.
  await site.killKiosks([1, 2]);
  isDone = true;
  await Promise.all(sellers);
  await site.kill(5);
  await site.sellWithRetry(4, 'last');
  await site.start(5);
  await site.checkLogs([3, 4, 5]);
  for (const kiosk of [3, 4, 5]) expect(await site.show(kiosk)).toMatchObject({ firstSlot: 1, state: { members: [3, 4, 5] } });
});

nightlyIt('after a site has grown from three to five kiosks, three of them can decide and two cannot', async () => {
  const site = await LiveSite.create();
  await site.startAll([1, 2, 3, 4, 5]);
  await site.sellWithRetry(1, 'first');
  for (const kiosk of [4, 5]) expect(await site.ask(1, { op: 'add_kiosk', kiosk })).toMatchObject({ ok: true });
  // Kiosks 3, 4 and 5 sell while the first two are suspended.
  await expect.poll(() => site.ask(4, { op: 'change', change: 'leader', kiosk: 3 })).toMatchObject({ ok: true });
  for (const kiosk of [1, 2]) site.signal(kiosk, 'SIGSTOP');
  expect(await site.sellWithRetry(5, 'by-the-new')).toEqual([2]);
  await site.killKiosks([3, 5]);
  for (const kiosk of [1, 2]) site.signal(kiosk, 'SIGCONT');
  // Kiosk 4 is the only survivor of the majority that made that sale, which is enough to preserve it.
  expect(await site.sellWithRetry(1, 'by-the-old')).toEqual([3]);
  expect(await site.buy(2, 'by-the-new')).toMatchObject({ ok: true, tickets: [2] });
  await site.kill(4);
  // Kiosks 1 and 2 were a majority of the original three, but are not a majority of five.
  await site.expectStatus(1, { majority: false });
  expect(await site.ask(1, { op: 'buy', items: [{ n: 1 }], id: 'alone', timeoutMs: 2_000 })).toMatchObject({ ok: false });
  await site.start(3);
  expect(await site.sellWithRetry(3, 'alone')).toEqual([4]);
});

nightlyIt('a kiosk that has moved is found again, also after restarts that only have its address in a snapshot', async () => {
  const site = await LiveSite.create({ kiosks: 2, members: 1 });
  const originalSite = await site.readSite();
  const [wrongPort = 0, newPort = 0] = await findFreePorts(2);
  const setPort = (port: number) =>
    site.editSite(() => ({ ...originalSite, kiosks: originalSite.kiosks.map((k) => (k.id === 2 ? { ...k, port } : k)) }));
  await site.startAll([1, 2]);
  await site.sellWithRetry(1, 'first');
  expect(await site.ask(1, { op: 'add_kiosk', kiosk: 2 })).toMatchObject({ ok: true, members: [1, 2] });
  // Sell until a snapshot has replaced the entry with the address of kiosk 2.
  await site.sellUpTo(1, SNAPSHOT_INTERVAL_COMMANDS + 1);
  await expect.poll(() => readdir(path.join(site.dataFolder(1), 'snapshot'))).toContainEqual(expect.stringMatching(/^manifest.*\.db$/));
  await site.kill(1);
  await setPort(wrongPort);
  await site.start(1);
  await site.sellWithRetry(1, 'after-snapshot');

  // Kiosk 2 changes its port while it is down. Kiosk 1 learns the new one only when kiosk 2 dials it.
  await site.kill(2);
  await setPort(newPort);
  await site.start(2);
  await setPort(wrongPort);
  await site.kill(1);
  await site.start(1);
  await site.sellWithRetry(1, 'moved');
  await expect
    .poll(() => site.ask(1, { op: 'change', change: 'address', kiosk: 2, host: '127.0.0.1', port: newPort }))
    .toMatchObject({ ok: true, members: [1, 2] });
  await site.kill(1);
  await site.start(1);
  await site.sellWithRetry(1, 'found-again');
});

nightlyIt('a new kiosk gets the whole history, and can be backed up, although one entry is larger than a message', async () => {
  const games = Array.from({ length: 50 }, (_, index) => `game-${index}-${'x'.repeat(50)}`);
  const site = await LiveSite.open({ members: 1, events: ['match=20000:1200', ...games.map((game) => `${game}=20000:1200`)] });
  const create = `package create season --price 100 --tickets adult=1 --events ${games.join()}`;
  expect(await site.runJsonCommand(1, create)).toMatchObject({ ok: true });
  const buy = () => site.askUntilOk(1, { op: 'buy', items: [], packages: [{ package: 'season', n: 2 }], id: site.newId() });
  // How many of these share an entry depends on the timing.
  const sellBurst = async () => {
    const sales = (await Promise.all(Array.from({ length: 400 }, buy))).flatMap((sale) => (sale.ok && sale.op === 'buy' ? sale : []));
    return Math.max(...groupBy(sales, ({ slot }) => String(slot)).map((batch) => JSON.stringify(batch.map(({ items }) => items)).length));
  };
  await expect.poll(sellBurst).toBeGreaterThan(MESSAGE_BYTES_MAX);
  await site.sellUpTo(1, KEPT_SLOTS, 1);
  await site.sellUpTo(1, SNAPSHOT_INTERVAL_COMMANDS + KEPT_SLOTS);
  let largest = 0;
  for await (const entry of readArchive(site.dataFolder(1))) largest = Math.max(largest, JSON.stringify(entry).length);
  expect(largest).toBeGreaterThan(MESSAGE_BYTES_MAX);
  await site.start(2);
  await expect.poll(() => site.stderr(2)).toContain('continues from the state');
  const args = ['2', path.join(site.folder, 'backup'), '--site', site.siteFile, '--data', site.dataFolder(2)];
  await expect.poll(() => site.runProgram('backup', args)).toMatchObject({ status: 0 });
  expect(site.stderr(2)).not.toContain('closed the link');
});
