import { expect, it } from 'vitest';
import { skipBecause } from '../../shared/testing/skip';
import { nightlyIt } from '../../shared/testing/slow';
import { FakeClock, findClockLibrary } from '../harness/clock';
import { LiveSite } from '../harness/liveSite';

const HOUR_S = 3_600;
const YEAR_S = 365 * 24 * HOUR_S;

it('a kiosk whose clock is 13 hours ahead says so, and its sales count at the right time', async (context) => {
  const library = findClockLibrary() ?? skipBecause(context, 'libfaketime is not installed');
  const site = await LiveSite.create({ events: ['match=100:3000'] });
  const clock = await FakeClock.create(library, `${site.folder}/clock`);
  await clock.setOffset(13 * HOUR_S);
  const startedAt = Date.now();
  await Promise.all([site.startAll([1, 3]), site.start(2, { env: clock.environment })]);
  await expect.poll(async () => (await site.status(2)).warnings.join()).toContain("this machine's clock is 13 h ahead");
  await expect.poll(async () => (await site.status(2)).leader).not.toBe(2);
  expect(await site.ask(2, { op: 'buy', items: [{ n: 2 }] })).toMatchObject({ ok: true, total: 6_000 });
  const { log } = await site.show(1, { from: 1 });
  const soldAt = log.flatMap(({ commands }) => commands).find(({ op }) => op === 'buy')!.at!;
  expect(soldAt).toBeGreaterThanOrEqual(startedAt);
  expect(soldAt).toBeLessThanOrEqual(Date.now());
});

it('kiosks link with their clocks in 1969 and 2100, and the one in 1969 sells only once another has told it the time', async (context) => {
  const library = findClockLibrary() ?? skipBecause(context, 'libfaketime is not installed');
  const site = await LiveSite.create();
  const startIn = async (kiosk: number, year: number) => {
    const clock = await FakeClock.create(library, `${site.folder}/clock-${kiosk}`);
    await clock.setOffset(Math.round((Date.UTC(year, 6) - Date.now()) / 1_000));
    await site.start(kiosk, { env: clock.environment });
  };
  await startIn(1, 1969);
  expect(await site.buy(1, 'early')).toMatchObject({ ok: false, message: expect.stringMatching(/says 06\/30\/1969.*correct the clock/) });
  await Promise.all([site.start(2), startIn(3, 2100)]);
  await site.expectStatus(1, { connected: [2, 3], problem: null });
  for (const kiosk of [1, 3]) await site.sellWithRetry(kiosk);

  // Kiosk 2 has the only correct clock. It warns that the site needs it, although the others carry its time on until they restart.
  await expect
    .poll(async () => JSON.stringify(await site.ask(2, { op: 'status', checks: true })))
    .toContain('Keep it on. Without it, the site would go by a wrong clock');
  await site.killKiosks([2]);
  await site.sellWithRetry(3);
  expect((await site.status(3)).warnings.join()).toMatch(/says 06\/30\/2100.*can't be right/);
});

nightlyIt('recovers by itself from a start a year ahead, and sells beside a dead battery with the third kiosk off', async (context) => {
  const library = findClockLibrary() ?? skipBecause(context, 'libfaketime is not installed');
  const site = await LiveSite.create();
  const inHours = (hours: number) => new Date(Date.now() + hours * HOUR_S * 1_000).toISOString();
  await site.editSite((file) => ({ ...file, events: file.events.map((event) => ({ ...event, starts: inHours(2) })) }));
  await site.startSelling();
  const readEvent = () => site.firstEvent(1);
  const hold = { kind: 'make', event: (await readEvent()).id, n: 2, for: 'Smith', until: inHours(1) } as const;
  expect(await site.ask(1, { op: 'hold', action: hold })).toMatchObject({ ok: true });

  const clock = await FakeClock.create(library, `${site.folder}/clock`);
  await clock.setOffset(YEAR_S);
  await site.killKiosks([2, 3]);
  await Promise.all([2, 3].map((kiosk) => site.start(kiosk, { env: clock.environment })));
  await expect.poll(readEvent).toMatchObject({ ended: true });
  // Two kiosks are enough to end the event, so kiosk 1 may not have heard from the third yet.
  await expect.poll(async () => (await site.status(1)).warnings.join()).toMatch(/^the clocks disagree \(kiosk 1: .*; 2: .*; 3: /);
  await clock.setOffset(0);
  await expect.poll(readEvent).toMatchObject({ open: true, holds: [{ for: 'Smith' }] });
  await site.expectStatus(1, { warnings: [] });

  await site.killKiosks([1, 2, 3]);
  await clock.setOffset(-10 * YEAR_S);
  await Promise.all([site.start(1), site.start(2, { env: clock.environment })]);
  for (const kiosk of [1, 2]) await site.sellWithRetry(kiosk);
  expect((await site.status(1)).warnings.join()).toContain("another kiosk's clock is ignored (kiosk 2: ");
  await site.waitUntilArchived(1);
  expect(await site.runProgram('audit', [site.dataFolder(1), '--site', site.siteFile])).toMatchObject({ status: 0 });
});
