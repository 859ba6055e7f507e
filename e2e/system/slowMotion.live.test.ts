import { once } from 'node:events';
import { readdir, readFile, rm, writeFile } from 'node:fs/promises';
import net from 'node:net';
import path from 'node:path';
import { createInterface } from 'node:readline';
import { expect, it } from 'vitest';
import { findEndpoint } from '../../main/io/client/address';
import { SLOW_MOTION_DELAY_MS, SLOW_MOTION_FACTOR } from '../../main/io/driver/slowMotion';
import { DEPTH } from '../../shared/testing/depth';
import { nightlyIt } from '../../shared/testing/slow';
import { LiveSite, THREE_KIOSKS } from '../harness/liveSite';

/** A sale at a follower takes two messages in a row: Forward, and Accept with the leader's vote. Timers may fire a little early. */
const SLOW_SALE_MS = 1.9 * SLOW_MOTION_DELAY_MS;
const PATIENT = { timeoutMs: 60_000 };

async function openDemo() {
  const site = await LiveSite.create();
  await site.editSite((file) => ({ ...file, demo: true }));
  await site.startSelling();
  const file = path.join(site.siteFolder, 'slow-motion');
  const setSlowMotion = (isOn: boolean) => (isOn ? writeFile(file, '') : rm(file));
  /** Sells a ticket at the first attempt, and returns how long that took. */
  const timeSale = async (kiosk: number) => {
    const startedAt = performance.now();
    expect(await site.buy(kiosk, site.newId(), PATIENT)).toMatchObject({ ok: true });
    return performance.now() - startedAt;
  };
  const [leader, ...followers] = await site.orderByRole('leader');
  /** Returns the warnings that were logged after a moment. */
  const listWarnings = (since: Date) =>
    [1, 2, 3, 4]
      .flatMap((kiosk) => site.stderr(kiosk).split('\n'))
      .filter((line) => line > since.toISOString() && /warning|offline/.test(line));
  return { site, listWarnings, setSlowMotion, timeSale, leader, followers };
}

async function readJournal(site: LiveSite, kiosk: number): Promise<string> {
  const folder = site.dataFolder(kiosk);
  const segments = (await readdir(folder)).filter((name) => name.startsWith('journal-'));
  return (await Promise.all(segments.map((name) => readFile(path.join(folder, name), 'utf8')))).join('');
}

it('slows every kiosk of a demo site, at night also one that joins, without an election or a warning', async () => {
  const { site, listWarnings, setSlowMotion, timeSale, leader, followers } = await openDemo();
  await setSlowMotion(true);
  const slowSince = new Date();
  // At full speed, a busy machine can cause an election at any time.
  const { ballot } = await site.status(leader);
  for (const ms of await Promise.all(followers.map(timeSale))) expect(ms).toBeGreaterThan(SLOW_SALE_MS - SLOW_MOTION_DELAY_MS);
  const isJoining = DEPTH === 'nightly';
  if (isJoining) {
    await site.start(4);
    expect(await site.changeMembership(leader, 'add', 4)).toMatchObject({ ok: true });
    await site.expectStatus(4, { role: 'follower', leader });
    // Among four members, it also needs the vote of another follower.
    expect(await timeSale(4)).toBeGreaterThan(SLOW_SALE_MS + SLOW_MOTION_DELAY_MS);
  }
  expect(listWarnings(slowSince)).toEqual([]);

  const interruptedSale = timeSale(followers[0]);
  await setSlowMotion(false);
  await interruptedSale;
  await site.checkLogs(isJoining ? [1, 2, 3, 4] : THREE_KIOSKS);
  for (const kiosk of THREE_KIOSKS) expect(await site.status(kiosk)).toMatchObject({ ballot });
});

nightlyIt('lets the next leader finish a sale whose Accept was on the wire when the leader crashed', async () => {
  const { site, listWarnings, setSlowMotion, timeSale, leader, followers } = await openDemo();
  await setSlowMotion(true);
  const slowSince = new Date();
  await timeSale(leader);
  const { sold } = await site.firstEvent(leader);
  const { ballot } = await site.status(leader);
  void site.buy(leader, 'rescued', PATIENT);
  // The leader sends its Accept before its own write is done.
  await expect.poll(() => readJournal(site, leader)).toContain('rescued');
  await site.kill(leader);
  for (const kiosk of followers) expect(await readJournal(site, kiosk)).not.toContain('rescued');

  // Nobody repeats the first request, so only a promise can bring it to the new leader. The second one waits through the election.
  await timeSale(followers[1]);
  expect(await site.firstEvent(followers[1])).toMatchObject({ sold: sold + 2 });
  expect(Number.parseInt((await site.status(followers[1])).ballot, 10)).toBe(Number.parseInt(ballot, 10) + 1);

  await site.start(leader);
  await site.expectStatus(leader, { leader: expect.toBeOneOf(followers) });
  expect(await timeSale(leader)).toBeGreaterThan(SLOW_SALE_MS);
  expect(listWarnings(slowSince)).toEqual([]);

  // Without a majority there is nothing to watch, so the kiosk's clock runs at full speed. In slow motion this would take three minutes.
  await site.killKiosks(followers);
  await expect.poll(async () => (await site.show(leader)).ageSeconds).toBeGreaterThanOrEqual(3);
  expect(await site.buy(leader, site.newId(), PATIENT)).toMatchObject({ ok: false });
});

it.each([true, false])('tells a client that its time limit is stretched only in the demo: %s', async (isDemo) => {
  const site = await LiveSite.create({ kiosks: 1 });
  if (isDemo) await site.editSite((file) => ({ ...file, demo: true }));
  await writeFile(path.join(site.siteFolder, 'slow-motion'), '');
  await site.start(1);
  const socket = net.connect(await findEndpoint(site.dataFolder(1)));
  socket.write(`${JSON.stringify({ seq: 1, request: { op: 'status' } })}\n`);
  const [firstReply] = await once(createInterface(socket), 'line');
  socket.destroy();
  expect(JSON.parse(firstReply).slowdown).toBe(isDemo ? SLOW_MOTION_FACTOR : undefined);
});
