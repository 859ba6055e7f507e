import type { ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { readdir, readFile, writeFile } from 'node:fs/promises';
import path from 'node:path';
import type { Page } from '@playwright/test';
import { install } from '../main/io/site/installation';
import { joinSite } from '../main/maintenance/pairing/joiner';
import { readOldKiosk } from '../main/maintenance/pairing/oldKiosk';
import { findFreePorts } from '../scripts/ports.mjs';
import type { BuyResponse } from '../shared/commands/sales/buy.format';
import type { OpenInvitation } from '../shared/commands/site/invite';
import { resolveTestPage } from './harness/chromium';
import { type Cluster, expect, killApp, NIGHTLY, test } from './harness/cluster';
import { launchApp } from './harness/launch';
import { call, executeOk } from './helpers/api';
import { signInByTouch } from './helpers/boxOffice';
import {
  button,
  enterPin,
  goToScreen,
  openKioskWithShift,
  openMessages,
  openShift,
  print,
  sellAndDismiss,
  setUpManager,
} from './helpers/clerk';
import {
  addKiosk,
  changeAddress,
  confirmRecovery,
  confirmRetirement,
  enterAsStolen,
  enterManagerPin,
  finishFlow,
  flowDialog,
  type Invitation,
  invite,
  openFlow,
  openFlowFromNotice,
  readInvitation,
  retireKiosk,
  tapInFlow,
  tick,
} from './helpers/flows';
import { auditScreen } from './helpers/looks';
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
    const page = await resolveTestPage(await app.firstWindow());
    // Replace the relaunch with exit status 42, which the test can observe. Playwright could not control a relaunched process.
    await app.evaluate(({ app }) => {
      app.relaunch = () => {
        app.exit = app.exit.bind(app, 42);
      };
    });
    if (signsIn) await signInByTouch(page, { id: 'maria', name: 'Maria', pin: PIN });
    return { app, page, restarted: once(child, 'exit').then(([status]) => status === 42) };
  }

  async close(): Promise<void> {
    await Promise.all(this.windows.map(killApp));
  }
}

test.use({ site: ['--event', 'match=100:1200'] });

test('a manager grows, recovers, repairs and shrinks a site by touch', NIGHTLY, async ({ soloSite: site }) => {
  const { page } = await openKioskWithShift(site);
  const newcomers = new Newcomers(site);
  const dialog = flowDialog(page);
  const card = (id: number) => page.getByTestId(`kiosk-${id}`);
  try {
    await test.step('a code needs the PIN, and ends with its dialog', async () => {
      await goToScreen(page, 'Kiosks');
      await expect(page.getByText('With one voting kiosk, a failure stops all sales')).toBeVisible();
      await tapButtons(page, 'Add kiosk');
      await enterManagerPin(page, '1111');
      await expect(page.getByRole('alert')).toContainText('Wrong PIN');
      await enterManagerPin(page, PIN);
      await expect(dialog).toContainText(/Should the second machine have a vote.*Without a vote.*Proposed.*With a vote/);
      await auditScreen(page, 'always-on');
      await tapInFlow(page, /^With a vote/);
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
      const lockAndUnlock = async () => {
        await call(page, 'lock');
        await enterPin(page, 'Maria', PIN);
        await expect(page.getByRole('dialog')).toContainText('This needs the PIN of a manager');
        await tapButtons(page, 'Cancel');
      };
      for (const leaveDialog of [lockAndUnlock, () => page.reload()]) {
        const unattended = await invite(page, PIN);
        await leaveDialog();
        await goToScreen(page, 'Kiosks');
        await expect.poll(() => call(page, 'invitation')).toEqual({ state: 'none' });
        await expect(newcomers.enrol(unattended, 'Late')).rejects.toThrow('has no valid code');
      }
    });

    await test.step('name, time zone and region are corrected, and an event keeps its time of day', async () => {
      await site.runClient(1, ['site', '--time-zone', 'Europe/Berlin']);
      await site.runClient(1, ['event', 'change', 'match', '--starts', '2090-01-20T19:00:00+01:00']);
      await expect.poll(async () => (await call(page, 'view')).events[0]?.starts).toContain('2090');
      await tapButtons(page, 'Edit: Name, time zone, region');
      await enterManagerPin(page, PIN);
      await dialog.getByLabel('Name of the venue').fill('Arena');
      await tapButtons(dialog, /^Time zone/);
      await typeByTouch(page.getByLabel('Search'), 'tok');
      await tapButtons(page, 'Tokyo, Asia', /^Region/);
      await typeByTouch(page.getByLabel('Search'), 'jap');
      await tapButtons(page, 'Japan');
      await tapInFlow(page, 'Save');
      await finishFlow(page, 'Saved for all kiosks');
      const events = [{ starts: '2090-01-20T19:00:00+09:00' }];
      expect(await call(page, 'view')).toMatchObject({
        site: { place: 'Arena', timeZone: 'Asia/Tokyo', region: 'JP' },
        events,
        warnings: [],
      });
      expect(await call(page, 'emergencySheet', { approval: { clerk: 'maria', pin: PIN } })).toMatchObject({ site: 'Arena' });
      await expect(page.locator('time.clock')).toHaveText(/^\d+:\d\d$/);
      await site.runClient(1, ['site', '--region', 'US']);
      await expect(page.locator('time.clock')).toHaveText(/[AP]M$/);
    });

    await test.step('the second kiosk joins and dies, and the first recovers and sells', async () => {
      await newcomers.enrol(await invite(page, PIN), 'North');
      await expect(dialog).toContainText('Kiosk 2 (North) has used the code');
      await newcomers.start(2, newcomers.dataFolder(2));
      await expect(dialog).toContainText('has a vote');
      await expect(button(dialog, 'Close')).toBeFocused();
      await finishFlow(page, 'Kiosk 2 (North) sells, and has a vote');
      await expect(page.getByText('With two voting kiosks, both are needed')).toBeVisible();
      await site.kill(2);
      await expect(page.getByTestId('why')).toContainText('switch the other kiosks on');
      await openFlowFromNotice(page, /Recover$/, PIN);
      await confirmRecovery(page, [2], { Match: 7 });
      await goToScreen(page, 'Kiosks');
      await expect(page.getByText('A recovery freezes 7 tickets')).toBeVisible();
      await tapButtons(page, 'Put back on sale');
      await enterManagerPin(page, PIN);
      await tick(page, 'None were sold');
      await tick(page, 'can never sell again');
      await tapInFlow(page, 'Put back on sale');
      await finishFlow(page, 'Back on sale: 7. Kept off sale: 0.');
      await goToScreen(page, 'Sell');
      // After a recovery, tickets are sold from the highest number down.
      expect(await sellAndDismiss(page, 1)).toBe('Ticket 100');
      // The gate's keypad has no letters, so a sale is also found without the tag of its log.
      const findAtGate = (ticket: object) => call(page, 'gateTickets', { ticket, action: 'in' });
      const { sale } = (await findAtGate({ event: 'match', number: 100 }))[0]!;
      expect(await findAtGate({ sale: sale.slice(0, sale.lastIndexOf('.')) })).toMatchObject([{ sale }]);
    });

    await test.step('the second kiosk returns and is told to start over, and a new machine takes its place', async () => {
      const north = await newcomers.open(2);
      await expect(north.page.locator('.notices')).toContainText(
        /Kiosk 1 has another log.*\(no. 2\) and no majority.*let this machine start over/,
      );
      await killApp(north.app.process());
      await addKiosk(page, PIN, async (invitation) => {
        const id = await newcomers.enrol(invitation, 'North');
        await newcomers.start(id, newcomers.dataFolder(id));
      });
    });

    await test.step('a third kiosk dies with its reserve, and is replaced in two sittings', async () => {
      await addKiosk(page, PIN, async (invitation) => newcomers.start(await newcomers.enrol(invitation, 'South')));
      await site.runClient(1, ['event', 'change', 'match', '--keep', '5']);
      await expect(page.getByText('Kiosk 4 holds 5 tickets')).toBeVisible();
      await site.kill(4);
      await openFlow(page, 4, 'Replace', PIN);
      await expect(card(4).locator('.chip')).toHaveClass('chip');
      await expect(dialog).toContainText('takes the name “South”');
      await newcomers.enrol(await readInvitation(page), 'Some other name');
      await expect(dialog).toContainText('Kiosk 5 (South) has used the code');
      await tapInFlow(page, 'Close');
      await newcomers.start(5);
      await site.askUntilOk(5, { op: 'buy', items: [{ n: 1 }], id: 'before-the-vote' });
      await expect(card(5)).toContainText(/No vote.*Its vote waits until kiosk 4 is switched on or retired/);
      await expect(card(4)).toContainText('Kiosk 5 replaces it');
      await openFlow(page, 4, 'Replace', PIN);
      await expect(dialog).toContainText(/has joined as kiosk 5.*may still be selling from its reserve/);
      await confirmRetirement(page, { isOff: true, isUnsold: true });
      await expect(page.getByText('Kiosk 4 holds')).toBeHidden();
      await expect(card(4)).toContainText('Retired');
      await expect(card(4)).toBeHidden();
      await expect(card(5)).toHaveAttribute('data-membership', 'member');
    });

    await test.step('a stolen kiosk is locked out, and so is the one that its thief has enrolled', async () => {
      const { code, addresses } = (await site.askUntilOk(5, { op: 'invite' })) as unknown as OpenInvitation;
      await newcomers.enrol({ code, address: addresses[0]! }, 'Thief');
      await enterAsStolen(page, 5, PIN, [6]);
      await expect(dialog).toContainText(/The thief has the backup code.*kiosk 5 stolen/);
      await finishFlow(page, 'Kiosk 5 (South) is locked out.');
      await expect(page.getByTestId('majority-bar')).toContainText('2 of 2 kiosks');
      await expect(card(5)).toHaveAttribute('data-membership', 'none');
    });

    await test.step('an address is changed without a majority; the kiosk is retired, and starts over without a vote', async () => {
      await site.kill(3);
      const [port] = await findFreePorts(1);
      const siteFile = JSON.parse(await readFile(newcomers.siteFile(3), 'utf8'));
      siteFile.kiosks.at(-1).port = port;
      await writeFile(newcomers.siteFile(3), JSON.stringify(siteFile));
      await changeAddress(page, 3, PIN, `127.0.0.1:${port}`);
      await expect(dialog).toContainText('trying the new address');
      await expect(card(3)).toContainText(`127.0.0.1:${port}`);
      const north = await newcomers.open(3);
      await finishFlow(page, 'Kiosk 3 is connected');

      await expect(await openFlow(north.page, 3, 'Start over', PIN)).toContainText('retire this kiosk first');
      await tapInFlow(north.page, 'Cancel');
      await retireKiosk(page, 3, PIN);
      await expect(page.getByText('Kiosk 3 holds')).toBeHidden();
      await openFlowFromNotice(north.page, 'Start over', PIN);
      await expect(button(north.page, 'Stop this kiosk')).toBeVisible();
      await auditScreen(north.page, 'start-over-dialog');
      await tapInFlow(north.page, 'Stop this kiosk');
      expect(await north.restarted).toBe(true);

      const { app, page: assistant } = await newcomers.open(3, false);
      await expect(button(assistant, 'Back to the kiosk')).toBeVisible();
      await auditScreen(assistant, 'start-over-choices');
      await tapButtons(assistant, /^Start over with a code/);
      await startOverWith(assistant, await invite(page, PIN, false), () => auditScreen(assistant, 'start-over-code'));
      await expect(dialog).toContainText('It was kiosk 3. It had nothing to hand in.');
      await finishFlow(page, 'Kiosk 7 (North) sells, and may be switched off at any time');
      await expect(card(7)).toHaveAttribute('data-membership', 'learner');
      expect(app.windows().map((window) => path.basename(window.url()))).toContain('index.html');
      expect(await readdir(path.join(newcomers.home(3), '_former', 'e2e-1'))).toContain('kiosk-3');
      await retireKiosk(page, 7, PIN);
      const history = page.getByRole('region', { name: 'History' }).getByRole('listitem');
      await expect(history.first()).toContainText(/^Retire kiosk 7Voters: Kiosk 1.*Maria/);
    });
  } finally {
    await newcomers.close();
  }
});

test('a manager accepts what a kiosk hands in, and writes off the rest of its reserve', async ({ cluster }) => {
  await cluster.startAll([1, 2, 3]);
  await cluster.waitForConvergence([1, 2, 3]);
  await cluster.runClient(1, ['event', 'change', 'match', '--keep', '5']);
  await expect.poll(async () => (await cluster.status(3)).reserve?.left).toEqual([{ event: 'match', n: 5 }]);
  await cluster.killKiosks([1, 2]);
  await cluster.askUntilOk(3, { op: 'buy', items: [{ n: 2 }], id: 'offline' });
  await cluster.kill(3);
  await cluster.start(2);
  const { page } = await cluster.open(1);
  await cluster.waitUntilSelling(1);
  await setUpManager(page, 'Maria', PIN);
  const old = await readOldKiosk(3, cluster.siteFile, cluster.dataFolder(3), cluster.folder);
  const joined = joinSite({ ...(await invite(page, PIN)), name: 'Gate', expectedSite: null, old });
  const dialog = flowDialog(page);
  await expect(dialog).toContainText(/Kiosk 3 \(Gate\) is starting over.*1 sale for \$24.00/);
  await auditScreen(page, 'hand-in');
  await tapInFlow(page, 'Accept');
  expect(await joined).toMatchObject({ ok: true });
  await expect(dialog).toContainText('What it has handed in is entered');
  await auditScreen(page, 'handed-in');
  await tapInFlow(page, 'Put back on sale');
  await expect(dialog).toContainText(/: 3 in doubt.*The sales were handed in.*an old copy/);
  expect((await call(page, 'view')).events).toMatchObject([{ sold: 2 }]);
});

test(
  'a dead kiosk with a default name and an open shift is replaced, and the site sells on when the new one dies too',
  NIGHTLY,
  async ({ cluster }) => {
    const { page } = await cluster.openSite(1);
    await setUpManager(page, 'Maria', PIN);
    await cluster.askUntilOk(3, { op: 'shift', clerk: 'maria', action: { kind: 'open', float: 500 } });
    await cluster.kill(3);
    await expect.poll(async () => (await call(page, 'view')).dependentKiosks).toEqual([3]);
    const newcomers = new Newcomers(cluster);
    const dialog = await openFlow(page, 3, 'Replace', PIN);
    const id = await newcomers.enrol(await readInvitation(page), null);
    await expect(dialog).toContainText(`Kiosk ${id} has used the code`);
    try {
      // The new machine finds nobody at first.
      for (const kiosk of [1, 2]) cluster.signal(kiosk, 'SIGSTOP');
      const newcomer = await newcomers.open(id, false);
      await expect(newcomer.page.getByTestId('majority-bar')).toContainText('Joining');
      await expect(newcomer.page.locator('.notices')).toContainText('is joining the site');
      for (const kiosk of [1, 2]) cluster.signal(kiosk, 'SIGCONT');
      await expect(dialog).toContainText(/Its vote waits until kiosk 3 is.*Kiosk 3 does not answer, but its keys still work/);
      await auditScreen(page, 'waiting-vote');
      await expect(newcomer.page.getByTestId('majority-bar')).toContainText('Selling');
      await expect(newcomer.page.locator('.notices li')).toHaveCount(0);
      await tick(page, 'We have the machine');
      await tapInFlow(page, 'Retire');
      await expect(page.getByTestId(`kiosk-${id}`)).toHaveAttribute('data-membership', 'member');
    } finally {
      await newcomers.close();
    }
    await cluster.askUntilOk(1, { op: 'buy', items: [{ n: 1 }], id: 'after' });
    await expect(dialog).toContainText(/is still open at kiosk 3.*wipe or destroy its disk/);
    await finishFlow(page, 'Kiosk 3 is retired');
    await tapButtons(page, 'Ready for tonight?');
    await expect(page.getByTestId('ready-site').getByText('is still open at kiosk 3')).toBeVisible();
  },
);

test('a forgotten PIN and a theft without a majority lead on to a recovery, and are then entered in the log', async ({ cluster }) => {
  const { page } = await cluster.openSite(1);
  await setUpManager(page, 'Maria', '8316');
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

test(
  'another log in sight stops the sales, and its kiosks can start over although they are its majority',
  NIGHTLY,
  async ({ soloSite: site }) => {
    const { page } = await openKioskWithShift(site);
    const newcomers = new Newcomers(site);
    try {
      for (const id of [2, 3])
        await addKiosk(page, PIN, async (invitation) => {
          await newcomers.enrol(invitation, null);
          await newcomers.start(id, newcomers.dataFolder(id));
        });
      await site.askUntilOk(1, { op: 'buy', items: [{ n: 1 }], id: 'first' });
      await site.killKiosks([2, 3]);
      await expect.poll(() => site.runClient(1, ['recover', 'e2e', 'match=1'])).toMatchObject({ status: 0 });
      await goToScreen(page, 'Sell');
      const others = [await newcomers.open(2), await newcomers.open(3)];
      await expect(page.locator('.notices')).toContainText(/Kiosk [23] has another log/);
      await expect(page.locator('.sell-button')).toBeDisabled();
      await auditScreen(page, 'other-log');
      // The first is needed for their majority, and the second has none.
      for (const other of others) {
        await expect(other.page.locator('.notices')).toContainText('Kiosk 1 has another log');
        await openFlowFromNotice(other.page, 'Start over', PIN);
        await expect(button(other.page, 'Stop this kiosk')).toBeVisible();
        await expect(flowDialog(other.page)).not.toContainText('another site');
        await tapInFlow(other.page, 'Stop this kiosk');
        expect(await other.restarted).toBe(true);
      }

      const { page: assistant } = await newcomers.open(2, false);
      await tapButtons(assistant, /^Start over with a code/);
      await startOverWith(assistant, await invite(page, PIN, false));
      await expect(flowDialog(page)).toContainText('It was kiosk 2.');
      await tapInFlow(page, 'Close');
      await expect(page.getByTestId('kiosk-3')).toContainText('Left behind');
      await auditScreen(page, 'left-behind');
      await retireKiosk(page, 3, PIN, { isOff: true });
      await goToScreen(page, 'Sell');
      expect(await sellAndDismiss(page, 1)).toBe('Ticket 100');
    } finally {
      await newcomers.close();
    }
  },
);

test(
  'the manual leads from a mistaken recovery to one site with every unsold seat on sale, and no message',
  NIGHTLY,
  async ({ soloSite: site }) => {
    const first = await openKioskWithShift(site);
    const newcomers = new Newcomers(site);
    try {
      await addKiosk(first.page, PIN, async (invitation) => newcomers.start(await newcomers.enrol(invitation, null)));
      await newcomers.enrol(await invite(first.page, PIN), null);
      const third = await newcomers.open(3);
      await finishFlow(first.page, 'sells, and has a vote');
      const { sale } = await site.askUntilOk<BuyResponse>(1, { op: 'buy', items: [{ n: 1 }] });
      await site.runClient(1, ['event', 'change', 'match', '--keep', '5']);
      await expect.poll(async () => (await call(third.page, 'view')).reserves.length).toBe(3);
      await Promise.all([killApp(first.app.process()), site.kill(2)]);

      await expect(third.page.getByTestId('offline')).toBeAttached();
      await expect.poll(async () => (await call(third.page, 'view')).remedy).toBe('recover');
      await openFlowFromNotice(third.page, /Recover$/, PIN);
      await expect(flowDialog(third.page)).toContainText('Recover at one kiosk only');
      await auditScreen(third.page, 'recover-once');
      await confirmRecovery(third.page, [1, 2], { Match: 10 });
      await openShift(third.page, 0);
      await goToScreen(third.page, 'Sell');
      expect(await sellAndDismiss(third.page, 1)).toBe('Ticket 100');
      await executeOk(third.page, { op: 'void', sale, reason: 'Ill' });

      await newcomers.start(2);
      const { page } = await site.open(1);
      await signInByTouch(page, { id: 'maria', name: 'Maria', pin: PIN });
      await expect(page.getByTestId('problem')).toContainText(
        /2 running kiosks \(no. 1, 2\), and its log began when the site was opened. After a theft/,
      );
      await expect(third.page.getByTestId('problem')).toContainText(
        /1 running kiosk \(no. 3\), .* a restore \(\d.*keep the side with more/,
      );
      await openFlowFromNotice(third.page, 'Start over', PIN);
      await expect(flowDialog(third.page)).toContainText(/1 running kiosk.*a kiosk of the site that you keep/);
      await auditScreen(third.page, 'start-over-side');
      await tapInFlow(third.page, 'Stop this kiosk');
      expect(await third.restarted).toBe(true);
      const { page: assistant } = await newcomers.open(3, false);
      await tapButtons(assistant, /^Start over with a code/);
      await startOverWith(assistant, await invite(page, PIN, false));
      await expect(flowDialog(page)).toContainText(/These refunded seats stay off sale.*1 × match.*raise the total/);
      await auditScreen(page, 'accept-refund');
      await tapInFlow(page, 'Accept');
      await finishFlow(page, 'Kiosk 4 sells');

      await expect(page.getByTestId('reserve_handed_in')).toContainText('Kiosk 3 has handed in its sales');
      await openFlowFromNotice(page, 'Put back on sale', PIN);
      await expect(flowDialog(page).getByLabel('None were sold')).toBeChecked();
      await auditScreen(page, 'write-off-handed-in');
      await tick(page, 'can never sell again');
      await tapInFlow(page, 'Put back on sale');
      await finishFlow(page, 'Back on sale: 5. Kept off sale: 0.');
      const unfinished = await openMessages(page);
      await tapButtons(unfinished.getByTestId('unprinted-sale'), /^Print/);
      await print(page);
      await tapButtons(unfinished, 'Close');
      await goToScreen(page, 'Events');
      await expect(page.getByTestId('event-match')).toContainText('1 sold · 1 out of sale');
      await tapButtons(page, 'Edit match');
      await page.getByLabel('Total tickets').fill('101');
      await tapButtons(page, 'Save');
      await expect(page.getByTestId('event-match')).toContainText('99 of 101 left');
      // This site has never had a place for backups.
      await expect(page.locator('.notices li:not([data-testid=backup])')).toHaveText([]);
      const { events, frozen, reserves } = await call(page, 'view');
      expect({ events, frozen, states: reserves.map(({ state }) => state) }).toMatchObject({
        events: [{ sold: 1 }],
        frozen: [],
        states: ['open', 'open'],
      });
      expect(events[0]!.heldBack).toBe(1);
    } finally {
      await newcomers.close();
    }
  },
);

/** Enters an invitation to start over. A site on loopback has no mDNS, so the machine then asks for the address. */
async function startOverWith(assistant: Page, { code, address }: Invitation, onCode?: () => Promise<void>): Promise<void> {
  await typeByTouch(assistant.getByLabel('Code for joining'), code.replaceAll(' ', '-'));
  await onCode?.();
  await tapButtons(assistant, 'Start over');
  await assistant.getByLabel(/^Address/).fill(address);
  await tapButtons(assistant, 'Start over');
}
