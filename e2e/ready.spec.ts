import { mkdir } from 'node:fs/promises';
import path from 'node:path';
import { toDateTimeInput } from '../shared/domain/day';
import { compileZones, ZIC_OBSTACLE } from '../shared/testing/zoneFiles';
import { FakeClock, findClockLibrary } from './harness/clock';
import { expect, NIGHTLY, test } from './harness/cluster';
import { Namespace } from './harness/namespace';
import { call, executeOk, saveSettings } from './helpers/api';
import { button, goToScreen, lockScreen, openMessages, openSoloKiosk, press, resize, setUpManager, signIn } from './helpers/clerk';
import { auditScreen, expectCleanLayout } from './helpers/looks';

test(
  '"Ready for tonight?" shows the faults of every kiosk with their remedies, and which kiosk can be switched off',
  NIGHTLY,
  async ({ cluster, cups }) => {
    const clockLibrary = findClockLibrary();
    test.skip(clockLibrary === null, 'needs libfaketime');
    test.skip(ZIC_OBSTACLE !== null, ZIC_OBSTACLE ?? '');
    const mounts = await Namespace.open();
    if (typeof mounts === 'string') return test.skip(true, mounts);
    try {
      // Kiosk 1 has lost its printer, the clock of kiosk 2 is an hour ahead, and the disk of kiosk 3 is nearly full.
      // The system of kiosk 2 also has other rules for British Columbia than its runtime, and that of kiosk 3 has the same.
      const timeZone = 'America/Vancouver';
      const starts = `${new Date().getFullYear() + 2}-01-09T19:00:00-07:00`;
      const futures = toDateTimeInput(starts, timeZone).endsWith('18:00')
        ? (['changing', 'fixed'] as const)
        : (['fixed', 'changing'] as const);
      const [sameRules, otherRules] = futures.map((future) => ({ TZDIR: compileZones(path.join(cluster.folder, future), future) }));
      await cluster.editSite((site) => ({ ...site, timeZone, events: site.events.map((event) => ({ ...event, starts, keep: 5 })) }));
      const clock = await FakeClock.create(clockLibrary!, path.join(cluster.folder, 'clock'));
      await clock.setOffset(3_600);
      await mounts.run('mkdir $1; mount -t tmpfs -o size=100m,mode=0700 none $1', cluster.dataFolder(3));
      cluster.launch(2, { env: { ...clock.environment, ...otherRules } });
      cluster.launch(3, { wrapper: mounts.commandPrefix, env: { ...sameRules } });
      const { app, page } = await cluster.open(1);
      await cluster.waitUntilSelling(1);
      await setUpManager(page, 'Maria', '4711');
      await press(page, /Maria/, /Ready for tonight/);
      const site = page.getByTestId('ready-site');
      const check = (id: number, name: string) => page.locator(`[data-kiosks~="${id}"][data-check=${name}]`);
      await expect(check(1, 'printer')).toContainText('The front printer: Ready');
      await cups.kill();
      await expect(check(2, 'clock')).toContainText(/60 min ahead of the others.*automatic date and time/);
      await expect(check(2, 'timeZone')).toContainText(/:00.* in Quorum Kiosk, but .*:00.* by the computer’s rules.*Update Quorum Kiosk/);
      await expect
        .poll(async () => (await call(page, 'view')).kiosks.find(({ id }) => id === 2)?.report)
        .toMatchObject({ slowLinks: [], warnings: ['clock_ahead'] });
      await expect(check(3, 'disk')).toContainText(/MB free.*Delete other files/);
      // Its reserve also has a ticket of the other event, which is not the next one.
      await expect(check(2, 'reserve')).toContainText('5 tickets');
      await expect(site).toContainText(/Not ready yet.*No kiosk has reported a backup/);
      await expect(page.locator('[data-switch-off=yes]')).toHaveCount(3);

      // A backup at any one kiosk counts as a backup of the whole site.
      const target = path.join(cluster.folder, 'stick');
      await mkdir(target);
      await cluster.askUntilOk(2, { op: 'backups', target });
      await expect(check(2, 'backup')).toContainText(/Last one \d+ s ago.*own disk/);
      await expect(site).not.toContainText('No kiosk has reported a backup');
      await expect(check(1, 'printer')).toContainText(/Can’t be reached.*Check that it is on and connected/);
      await expect(check(3, 'timeZone')).toHaveCount(0);
      await resize(app, page, 1440, 810);
      await auditScreen(page, 'faults');

      await cluster.kill(3);
      await press(check(3, 'links'), /Can’t be reached/);
      await expect(check(3, 'links')).toContainText(/Can’t be reached.*Switch it on.*Last known.*MB free/);
      await expect(page.locator('[data-kiosks="3"][data-switch-off]')).toContainText('Off or not linked');
      await expect(page.locator('[data-kiosks="1"][data-switch-off]')).toContainText(/Keep it on.*back to work: kiosk 3/);
      await expect(site).toContainText('2 of 3 kiosks running');
      const { stdout } = await cluster.runProgram('doctor', cluster.kioskArgs(1));
      // With kiosk 3 gone, kiosk 1 soon can't tell which of the two clocks is wrong.
      expect(stdout).toMatch(/\[WARN\] kiosk 2: Clock: (60 min ahead|The clocks disagree)/);
      expect(stdout).toMatch(
        /\[WARN\] backups: .*at kiosk 2\n.*own disk.*\n.*managers: Only Maria.*\n.*second person.*\n.*switching off: Keep it on.*kiosk 3/,
      );

      await saveSettings(page, { language: 'de', theme: 'dark' });
      await page.reload();
      await goToScreen(page, 'Kiosks');
      await press(page, 'Bereit für heute Abend?');
      await expect(site).toContainText('Noch nicht bereit');
      await resize(app, page, 1024, 720);
      await page.screenshot({ path: test.info().outputPath('unreachable.png') });
      await resize(app, page, 560, 860);
      await expectCleanLayout(page, 'narrow');
    } finally {
      await mounts.close();
    }
  },
);

test('a shift that was left open two weeks ago is named at sign-in, to a seller too', NIGHTLY, async ({ soloSite }) => {
  const clockLibrary = findClockLibrary();
  test.skip(clockLibrary === null, 'needs libfaketime');
  const clock = await FakeClock.create(clockLibrary!, path.join(soloSite.folder, 'clock'));
  await clock.setOffset(-14 * 86_400);
  await soloSite.startAll([1], { env: clock.environment });
  await soloSite.askUntilOk(1, { op: 'shift', action: { kind: 'open', float: 10_000 } });
  await soloSite.askUntilOk(1, { op: 'buy', items: [{ event: 'match', n: 3 }] });
  await soloSite.askUntilOk(1, { op: 'event', action: { kind: 'cancel', event: 'match' } });
  await soloSite.kill(1);
  const { page } = await openSoloKiosk(soloSite);
  await setUpManager(page, 'Maria', '4711');
  await executeOk(page, { op: 'clerk', action: { kind: 'add', target: 'sam', name: 'Sam', pin: '2222', permissions: ['sell'] } });
  await press(page, /Maria/, /Ready for tonight/);
  await expect(page.getByTestId('ready-site')).toContainText(/has been open for 1[345] days.*3 tickets left to refund/);
  await lockScreen(page, 'Maria');
  await signIn(page, 'Sam', '2222');
  await expect(page.locator('.notices li:not(.visually-hidden)')).toContainText('The shift at this kiosk has been open for');
  await expect(page.getByTestId('leftover-refunds')).toHaveCount(0);
  await expectCleanLayout(page, 'old shift');
  await press(await openMessages(page), 'Shift');
  await expect(button(page, 'Count and close')).toBeVisible();
});
