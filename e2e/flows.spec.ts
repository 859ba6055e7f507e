import type { ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { readdir, readFile, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { joinSite } from '../main/pairing/joiner';
import { install } from '../main/site/installation';
import { writeKeyring } from '../main/site/keyFiles';
import { EMPTY_KEYRING } from '../main/site/keyring';
import { findFreePorts } from '../scripts/ports.mjs';
import type { OpenInvitation } from '../shared/commands/invite';
import { resolveTestPage } from './harness/chromium';
import { type Cluster, expect, killApp, test } from './harness/cluster';
import { launchApp } from './harness/launch';
import { call } from './helpers/api';
import { signInByTouch } from './helpers/boxOffice';
import { button, createManager, enterPin, goToScreen, openKioskWithShift, sellAndDismiss } from './helpers/clerk';
import {
  addKiosk,
  changeAddress,
  confirmRecovery,
  confirmRejoin,
  confirmRetirement,
  confirmWriteOff,
  enterAsStolen,
  enterManagerPin,
  finishFlow,
  flowDialog,
  type Invitation,
  invite,
  leaveSite,
  openFlow,
  openFlowFromNotice,
  readInvitation,
  retireKiosk,
  tapInFlow,
  tick,
} from './helpers/flows';
import { tapButtons, typeByTouch } from './helpers/touch';

const PIN = '4711';

/** The machines that join the site. Each is installed in a home folder of its own. */
class Newcomers {
  private readonly windows: ChildProcess[] = [];

  constructor(private readonly cluster: Cluster) {}

  home(id: number): string {
    return path.join(this.cluster.folder, `home-${id}`);
  }

  siteFile(id: number): string {
    return path.join(this.home(id), 'e2e', 'site.json');
  }

  dataFolder(id: number): string {
    return path.join(this.home(id), 'e2e', `kiosk-${id}`);
  }

  /** Joins the site with a new kiosk, but does not start it. Returns the kiosk's id. */
  async enrol(invitation: Invitation, name: string | null): Promise<number> {
    const files = await joinSite({ ...invitation, name, expectedSite: null, ports: await findFreePorts(1) });
    if (!files.ok) throw new Error(files.message);
    const { kiosk } = files.value;
    await install(files.value, { kioskMode: false, startAtLogin: false, language: null, printsAtOnce: false }, { home: this.home(kiosk) });
    return kiosk;
  }

  /** Starts a kiosk without a window. The cluster can send it requests only if `data` is left at its default. */
  start(id: number, data = this.cluster.dataFolder(id)) {
    return this.cluster.start(id, { args: ['--site', this.siteFile(id), '--data', data] });
  }

  /** Opens a kiosk's window, and signs in. `restarted` resolves when the program exits in order to restart. */
  async open(id: number, signsIn = true) {
    const home = this.home(id);
    const app = await launchApp(['--installed'], { env: { TMPDIR: home, QUORUM_HOME: home, XDG_CONFIG_HOME: home } });
    const child = app.process();
    this.windows.push(child);
    const page = await resolveTestPage(app, await app.firstWindow());
    // Replace the relaunch with exit status 42, which the test can observe. Playwright could not control a relaunched process.
    await app.evaluate(({ app }) => {
      app.relaunch = () => {
        app.exit = app.exit.bind(app, 42);
      };
    });
    if (signsIn) await signInByTouch(page, { id: 'maria', name: 'Maria', pin: PIN });
    return { page, restarted: once(child, 'exit').then(([status]) => status === 42) };
  }

  async close(): Promise<void> {
    await Promise.all(this.windows.map(killApp));
  }
}

test.use({ site: ['--event', 'match=100:1200'] });

test('a manager grows, recovers, repairs and shrinks a site by touch', async ({ soloSite: site }) => {
  const { page } = await openKioskWithShift(site);
  const newcomers = new Newcomers(site);
  const dialog = flowDialog(page);
  const card = (id: number) => page.getByTestId(`kiosk-${id}`);
  try {
    await test.step('a code needs the PIN, and ends with its dialog', async () => {
      await goToScreen(page, 'Kiosks');
      await expect(page.getByText('With one kiosk, a failure stops all sales')).toBeVisible();
      await tapButtons(page, 'Add kiosk');
      await enterManagerPin(page, '1111');
      await expect(page.getByRole('alert')).toContainText('Wrong PIN');
      await enterManagerPin(page, PIN);
      const invitation = await readInvitation(page);
      await tapInFlow(page, 'Cancel');
      await expect(dialog).toBeHidden();
      await expect.poll(() => call(page, 'invitation')).toEqual({ state: 'none' });
      await expect(newcomers.enrol(invitation, 'Late')).rejects.toThrow('has no valid code');
      // The dialog never shows a code that it would not cancel.
      await invite(page, PIN);
      await site.askUntilOk(1, { op: 'invite' });
      await expect(page.getByTestId('invitation-code')).toBeHidden();
      await page.keyboard.press('Escape');
      const lockAndUnlock = () => call(page, 'lock').then(() => enterPin(page, 'Maria', PIN));
      for (const leaveDialog of [lockAndUnlock, () => page.reload()]) {
        const unattended = await invite(page, PIN);
        await leaveDialog();
        await goToScreen(page, 'Kiosks');
        await expect.poll(() => call(page, 'invitation')).toEqual({ state: 'none' });
        await expect(newcomers.enrol(unattended, 'Late')).rejects.toThrow('has no valid code');
      }
    });

    await test.step('the name and the time zone are corrected, and an event keeps its time of day', async () => {
      await site.runClient(1, ['site', '--time-zone', 'Europe/Berlin']);
      await site.runClient(1, ['event', 'change', 'match', '--starts', '2090-01-20T19:00:00+01:00']);
      await expect.poll(async () => (await call(page, 'view')).events[0]?.starts).toContain('2090');
      await tapButtons(page, 'Name and time zone');
      await enterManagerPin(page, PIN);
      await dialog.getByLabel('Name of the venue').fill('Arena');
      await tapButtons(dialog, /^Time zone/);
      await typeByTouch(page.getByLabel('Search'), 'tok');
      await tapButtons(page, 'Tokyo, Asia');
      await tapInFlow(page, 'Save');
      await finishFlow(page, 'Saved for all kiosks');
      const events = [{ starts: '2090-01-20T19:00:00+09:00' }];
      expect(await call(page, 'view')).toMatchObject({ site: { place: 'Arena', timeZone: 'Asia/Tokyo' }, events, warnings: [] });
      expect(await call(page, 'recoverySheet', { approval: { clerk: 'maria', pin: PIN } })).toMatchObject({ site: 'Arena' });
    });

    await test.step('the second kiosk joins and dies, and the first recovers and sells', async () => {
      await newcomers.enrol(await invite(page, PIN), 'North');
      await expect(dialog).toContainText('Kiosk 2 (North) has used the code');
      await newcomers.start(2, newcomers.dataFolder(2));
      await expect(dialog).toContainText('is a member');
      await expect(button(dialog, 'Close')).toBeFocused();
      await finishFlow(page, 'Kiosk 2 (North) is a member');
      await expect(page.getByText('With two kiosks, both are needed')).toBeVisible();
      await site.kill(2);
      await expect(page.getByTestId('why')).toContainText('switch the other kiosks on');
      await openFlowFromNotice(page, /Recover$/, PIN);
      await expect(button(dialog, 'Continue')).toBeDisabled();
      await confirmRecovery(page, [2], { Match: 7 });
      await goToScreen(page, 'Kiosks');
      await expect(page.getByText('A recovery holds back 7 tickets')).toBeVisible();
      await tapButtons(page, 'Write off');
      await enterManagerPin(page, PIN);
      await dialog.getByLabel('Match: highest number sold').fill('0');
      await tick(page, 'None of those kiosks can sell again');
      await tapInFlow(page, 'Write off');
      await finishFlow(page, 'Back on sale: 7. Counted as sold: 0.');
      await goToScreen(page, 'Sell');
      // After a recovery, tickets are sold from the highest number down.
      expect(await sellAndDismiss(page, 1)).toBe('Ticket 100');
    });

    await test.step('the second kiosk returns, rejoins and is added again', async () => {
      const north = await newcomers.open(2);
      await expect(north.page.locator('.notices')).toContainText('choose Rejoin');
      await openFlowFromNotice(north.page, 'Rejoin', PIN);
      await confirmRejoin(north.page);
      expect(await north.restarted).toBe(true);
      await newcomers.start(2, newcomers.dataFolder(2));
      expect(await readdir(path.join(newcomers.dataFolder(2), 'aside'))).toEqual(['1']);
      await goToScreen(page, 'Kiosks');
      await tapButtons(page, 'Add kiosk 2');
      await enterManagerPin(page, PIN);
      await expect(page.getByTestId('change-result')).toContainText('Members now: 1 2');
    });

    await test.step('a third kiosk dies with its reserve, and is replaced in two sittings', async () => {
      await addKiosk(page, PIN, async (invitation) => newcomers.start(await newcomers.enrol(invitation, 'South')));
      await site.runClient(1, ['event', 'change', 'match', '--keep', '5']);
      await expect(page.getByText('Kiosk 3 holds 5 tickets')).toBeVisible();
      await site.kill(3);
      await openFlow(page, 3, 'Replace', PIN);
      await expect(dialog).toContainText(/Retire the old kiosk first.*may still be selling from its reserve/);
      await expect(button(dialog, 'Retire')).toBeDisabled();
      await expect(card(3).locator('.chip')).toHaveClass('chip');
      await confirmRetirement(page, { isOff: true });
      await openFlow(page, 3, 'Replace', PIN);
      await expect(dialog).toContainText('takes the name “South”');
      await newcomers.enrol(await readInvitation(page), 'Some other name');
      await expect(dialog).toContainText('Kiosk 4 (South) has used the code');
      await newcomers.start(4);
      await confirmWriteOff(page, { Match: 0 });
      await expect(page.getByText('Kiosk 3 holds')).toBeHidden();
      await expect(card(3)).toContainText(/Retired.*Add again/);
    });

    await test.step('a stolen kiosk is locked out, and so is the one that its thief has enrolled', async () => {
      const { code, addresses } = (await site.askUntilOk(4, { op: 'invite' })) as unknown as OpenInvitation;
      await newcomers.enrol({ code, address: addresses[0]! }, 'Thief');
      await enterAsStolen(page, 4, PIN, [5]);
      await expect(dialog).toContainText(/The thief has the backup code.*kiosk 4 stolen/);
      await finishFlow(page, 'Kiosk 4 (South) is locked out.');
      await expect(page.getByTestId('majority-bar')).toContainText('2 of 2 kiosks');
      await expect(card(4)).toHaveAttribute('data-membership', 'none');
    });

    await test.step('an address is changed without a majority; the kiosk is retired and leaves', async () => {
      await site.kill(2);
      const [port] = await findFreePorts(1);
      const siteFile = JSON.parse(await readFile(newcomers.siteFile(2), 'utf8'));
      siteFile.kiosks.at(-1).port = port;
      await writeFile(newcomers.siteFile(2), JSON.stringify(siteFile));
      await changeAddress(page, 2, PIN, `127.0.0.1:${port}`);
      await expect(dialog).toContainText('trying the new address');
      await expect(card(2)).toContainText(`127.0.0.1:${port}`);
      const north = await newcomers.open(2);
      await finishFlow(page, 'Kiosk 2 is connected');

      const leaveDialog = await openFlow(north.page, 2, 'Leave the site', PIN);
      await expect(leaveDialog).toContainText('This kiosk is still a member');
      await expect(button(leaveDialog, 'Leave')).toBeDisabled();
      await tapButtons(leaveDialog, 'Cancel');
      await retireKiosk(page, 2, PIN);
      await expect(page.getByText('Kiosk 2 holds')).toBeHidden();
      await leaveSite(north.page, 2, PIN, { erase: true });
      expect(await north.restarted).toBe(true);
      expect(await readdir(path.join(newcomers.home(2), 'e2e', 'keys', 'kiosk-2'))).not.toContain('keys.json');
      expect(JSON.parse(await readFile(path.join(newcomers.home(2), 'installed.json'), 'utf8'))).toMatchObject({ left: 'erase' });
    });
  } finally {
    await newcomers.close();
  }
});

test('a dead kiosk with a default name and an open shift is replaced, and the site sells on when the new one dies too', async ({
  cluster,
}) => {
  const { page } = await cluster.openSite(1);
  await createManager(page, 'Maria', PIN);
  await cluster.askUntilOk(3, { op: 'shift', clerk: 'maria', action: { kind: 'open', float: 500 } });
  await cluster.kill(3);
  const newcomers = new Newcomers(cluster);
  const dialog = await openFlow(page, 3, 'Replace', PIN);
  await expect(dialog).toContainText('Kiosk 3 does not answer, but its keys still work.');
  await tick(page, 'We have the machine');
  await tapInFlow(page, 'Retire');
  await tapInFlow(page, 'Add the new machine');
  const id = await newcomers.enrol(await readInvitation(page), null);
  await expect(dialog).toContainText(`Kiosk ${id} has used the code`);
  try {
    // The new machine finds nobody at first.
    for (const kiosk of [1, 2]) cluster.signal(kiosk, 'SIGSTOP');
    const newcomer = await newcomers.open(id, false);
    await expect(newcomer.page.getByTestId('majority-bar')).toContainText('Joining');
    await expect(newcomer.page.locator('.notices')).toContainText('is joining the site');
    for (const kiosk of [1, 2]) cluster.signal(kiosk, 'SIGCONT');
    await expect(page.getByTestId(`kiosk-${id}`)).toHaveAttribute('data-membership', 'member');
  } finally {
    await newcomers.close();
  }
  await cluster.askUntilOk(1, { op: 'buy', items: [{ n: 1 }], id: 'after' });
  await expect(dialog).toContainText(/is still open at kiosk 3.*wipe or destroy its disk/);
  await finishFlow(page, 'Kiosk 3 is retired');
  await tapButtons(page, 'Ready for tonight?');
  await expect(page.getByText('is still open at kiosk 3')).toBeVisible();
});

test('a forgotten PIN and a theft without a majority lead on to a recovery, and are then entered in the log', async ({ cluster }) => {
  const { page } = await cluster.openSite(1);
  await createManager(page, 'Maria', '8316');
  const code = await call(page, 'drawResetCode');
  await cluster.askUntilOk(1, { op: 'reset-code', code });
  await cluster.killKiosks([2, 3]);
  expect(await call(page, 'resetPin', { code, clerk: 'maria', pin: PIN })).toBe('here');
  await signInByTouch(page, { id: 'maria', name: 'Maria', pin: PIN });
  await enterAsStolen(page, 3, PIN);
  await expect(page.getByTestId('flow-done')).toContainText('locked out at this kiosk');
  await tapInFlow(page, /Recover$/);
  await confirmRecovery(page, [2], { match: 3 });
  await expect.poll(async () => (await call(page, 'view')).kiosks[2]).toMatchObject({ id: 3, stolen: 'logged' });
  await expect.poll(async () => (await call(page, 'view')).session).toMatchObject({ state: 'signed_in', hasResetCode: false });
  await expect(page.getByRole('dialog')).toBeHidden();
});

test('a needless recovery is undone by a rejoin that says whom it will trust', async ({ cluster }) => {
  await cluster.startAll([1, 2, 3]);
  await cluster.askUntilOk(1, { op: 'buy', items: [{ n: 1 }], id: 'first' });
  await cluster.waitForConvergence([1, 2, 3]);
  await cluster.killKiosks([2, 3]);
  await expect.poll(() => cluster.runClient(1, ['recover', 'e2e', 'match=1'])).toMatchObject({ status: 0 });
  await cluster.kill(1);
  await cluster.startAll([2, 3]);
  await cluster.askUntilOk(2, { op: 'buy', items: [{ n: 1 }], id: 'old-log' });
  // Kiosks that have only just come back would give way, unless they find a later sale in their logs when they start.
  await cluster.waitForConvergence([2, 3]);
  await cluster.killKiosks([2, 3], 'SIGTERM');
  await cluster.startAll([2, 3]);
  const { app, page } = await cluster.open(1);
  await expect(page.locator('.notices')).toContainText('are still selling');
  await openFlowFromNotice(page, 'Rejoin', null);
  await expect(flowDialog(page)).toContainText('It undoes the recovery');
  await tick(page, 'Kiosk 2 is running');
  // A relaunched window would race with the start below for the data folder, and outlive the test.
  await app.evaluate((electron) => {
    electron.app.relaunch = () => undefined;
  });
  const exited = once(app.process(), 'exit');
  await tapInFlow(page, 'Set aside and restart');
  await exited;
  await cluster.start(1);
  await cluster.askUntilOk(2, { op: 'change', change: 'readmit', kiosk: 1, id: 'readmit' });
  await cluster.askUntilOk(1, { op: 'buy', items: [{ n: 1 }], id: 'undone' });
});

test('a kiosk from before a restore stops the sales until it is marked as stolen', async ({ cluster }) => {
  await cluster.editSite((site) => ({ ...site, members: [1] }));
  await writeKeyring(cluster.siteFolder, 1, { ...EMPTY_KEYRING, lost: [2] });
  const { page } = await cluster.open(1);
  await cluster.waitUntilSelling(1);
  await createManager(page, 'Maria', PIN);
  await cluster.start(2);
  await expect(page.locator('.notices')).toContainText(/kiosk 2 from before the restore/i);
  await openFlowFromNotice(page, 'Stolen', PIN);
  const dialog = flowDialog(page);
  await expect(dialog).toContainText('switch it off instead');
  await expect(button(dialog, 'Mark as stolen')).toBeDisabled();
  await tick(page, 'It is not in our hands');
  await tapInFlow(page, 'Mark as stolen');
  await expect(dialog).toContainText(/no longer holds up sales here.*has the old backup code/);
  await tapInFlow(page, 'Change the PINs');
  await expect(page.getByTestId('clerk-maria')).toBeVisible();
  await expect(page.getByTestId('majority-bar')).toHaveAttribute('data-connection', 'selling');

  // The console asks for the PIN too, and the kiosk stays locked out.
  await goToScreen(page, 'Console');
  await page.getByRole('textbox', { name: 'Command' }).fill('add_kiosk 2');
  await page.keyboard.press('Enter');
  await enterManagerPin(page, PIN);
  await expect(page.getByRole('log')).toContainText('kiosk 2 is marked as stolen and stays locked out');
});
