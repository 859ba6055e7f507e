import { readFile } from 'node:fs/promises';
import type { Locator, Page } from '@playwright/test';
import { CALL_CHANNEL } from '../shared/api/ipc';
import type { ShowResponse } from '../shared/api/responses';
import type { KioskView } from '../shared/api/service';
import { CHANGE_TIMEOUT_MS } from '../shared/commands/fields.format';
import type { BuyResponse } from '../shared/commands/sales/buy.format';
import { buildCalendar, buildGame } from '../shared/testing/calendar';
import { type Cluster, expect, NIGHTLY, test } from './harness/cluster';
import { runInKioskThread } from './harness/kioskThread';
import { call, execute } from './helpers/api';
import {
  button,
  chooseWholeRefund,
  clerkChip,
  goToScreen,
  putInCart,
  resultPanel,
  selectSale,
  sell,
  setUpManager,
  signIn,
  typeAmount,
} from './helpers/clerk';
import { openFlow } from './helpers/flows';
import { auditScreen, expectCleanLayout } from './helpers/looks';
import { pressInRow } from './helpers/manage';

/**
 * Pauses the majority of kiosks during each action that the screens offer. The action must take effect exactly once, and the screen must
 * show its outcome without another tap. The screens all send their actions in the same way, so only the nightly run takes each of them.
 */

const INVALID_CODE = 'not a ticket';
const dialog = (page: Page) => page.getByRole('dialog').last();
const checkingDialog = (page: Page) => page.getByRole('dialog', { name: 'Checking' });

/**
 * Pauses kiosks 2 and 3 when the page sends its next change, and makes the first attempt time out early. Kiosk 1's offline ledger is
 * stalled too, because the gate would otherwise decide a scan offline at once.
 */
async function stallNextChange(cluster: Cluster): Promise<void> {
  // To kiosk 1, the previous stall looked like slow links. If it has won the election since, it is about to hand over, and a change that
  // met that election would be refused instead of sent.
  const isAboutToHandOver = ({ role, kiosks }: KioskView) => role !== 'follower' && kiosks.some(({ fault }) => fault === 'link');
  await expect.poll(async () => isAboutToHandOver(await call(cluster.page(1), 'view'))).toBe(false);
  await expect.poll(() => call(cluster.page(1), 'freshness')).toMatchObject({ confirmed: true });
  await cluster.stallAtNextAction(1, [2, 3]);
  await runInKioskThread(cluster.kiosk(1).app, () => {
    const fs = process.getBuiltinModule('node:fs/promises');
    const { open } = fs;
    const resumeSignal = new Promise((resolve) => (process as NodeJS.EventEmitter).once('resume-ledger', resolve));
    fs.open = async (file, ...rest) => {
      if (String(file).includes('ledger-')) await resumeSignal;
      return open(file, ...rest);
    };
  });
  await cluster.kiosk(1).app.evaluate(({ ipcMain }, channel) => {
    type Handler = (event: unknown, route: string, argument: object) => unknown;
    const handlers = (ipcMain as unknown as { _invokeHandlers: Map<string, Handler> })._invokeHandlers;
    const handle = handlers.get(channel)!;
    handlers.set(channel, (event, route, argument) => {
      const request = route === 'approve' ? (argument as { request: object }).request : argument;
      if (!['execute', 'approve'].includes(route) || !('id' in request)) return handle(event, route, argument);
      handlers.set(channel, handle);
      const hurried = { ...request, timeoutMs: 500 };
      return handle(event, route, route === 'approve' ? { ...argument, request: hurried } : hurried);
    });
  }, CALL_CHANNEL);
}

async function resume(cluster: Cluster): Promise<void> {
  // With a slow disk, the screen shows a stall before the kiosks are paused. Resumed too early, they would stay paused.
  for (const kiosk of [2, 3]) await expect.poll(() => readFile(`/proc/${cluster.process(kiosk).pid}/stat`, 'utf8')).toMatch(/\) T /);
  await runInKioskThread(cluster.kiosk(1).app, () => (process as NodeJS.EventEmitter).emit('resume-ledger'));
  for (const kiosk of [2, 3]) cluster.signal(kiosk, 'SIGCONT');
}

/** Counts the distinct requests in the log. Requests from the print queue and requests that were later cancelled are left out. */
async function countLoggedRequests(cluster: Cluster): Promise<number> {
  const { log } = (await cluster.ask(1, { op: 'show' })) as ShowResponse;
  const commands = log.flatMap((entry) => entry.commands).filter(({ op }) => op !== 'print' && op !== 'confirm');
  const withdrawnIds = commands.flatMap((command) => (command.op === 'cancel' ? [command.target] : []));
  return new Set(commands.map(({ requestId, offline }) => offline ?? requestId).filter((id) => !withdrawnIds.includes(id))).size;
}

/**
 * Taps `target` twice while the majority is stalled, and expects `pendingIndicator`. Then it ends the stall, and expects `outcome` and
 * exactly one new request in the log.
 */
async function tapDuringStall(
  cluster: Cluster,
  target: Locator,
  outcome: Locator,
  pendingIndicator = checkingDialog(cluster.page(1)),
): Promise<void> {
  const page = cluster.page(1);
  const requestCount = await countLoggedRequests(cluster);
  await stallNextChange(cluster);
  await target.dblclick();
  await expect(pendingIndicator).toBeVisible();
  await expect.poll(async () => (await call(page, 'actions')).actions).toMatchObject([{ response: null }]);
  await expect(page.getByTestId('majority-bar')).not.toHaveAttribute('data-connection', 'selling');
  await expect(page.locator('body')).not.toContainText(/[wk]1-[0-9a-f]{8}/);
  await resume(cluster);
  await expect(outcome).toBeVisible({ timeout: 2 * CHANGE_TIMEOUT_MS });
  // Press a key, because the outcome only counts as seen once the clerk shows some activity.
  await page.keyboard.press('Shift');
  if ((await outcome.getAttribute('data-testid')) === 'delayed-action') await button(outcome, 'OK').click();
  await expect.poll(async () => (await call(page, 'actions')).actions).toEqual([]);
  await expect.poll(() => countLoggedRequests(cluster)).toBe(requestCount + 1);
}

/** Presses a button that needs the manager's PIN, and enters it. Returns the button that sends the request. */
async function fillPinFor(page: Page, name: string | RegExp): Promise<Locator> {
  await button(page, name).click();
  await dialog(page).getByLabel('PIN', { exact: true }).fill('4711');
  return button(dialog(page), 'Continue');
}

async function fillDrawerDialog(page: Page, step: 'Pay in' | 'Pay out', cents: number): Promise<Locator> {
  await button(page, step).click();
  await dialog(page).getByLabel('Reason').fill('Bank');
  await typeAmount(page, 'Amount', cents);
  return button(dialog(page), new RegExp(`^${step} `));
}

async function fillRefundDialog(page: Page): Promise<Locator> {
  await selectSale(page);
  await button(page, 'Refund').click();
  await chooseWholeRefund(page, 'Customer changed their mind');
  return button(page, 'Refund the sale');
}

test('the actions of the counter and the gate', NIGHTLY, async ({ cluster }) => {
  // Each of the many steps waits for a stall to be noticed, and for an election.
  test.slow();
  const { page } = await cluster.openSite(1);
  const text = (content: string) => page.getByText(content).first();
  const refundNotice = (amount: string) => page.getByTestId('delayed-action').filter({ hasText: `Give back in cash ${amount}` });
  const report = (content: string) => page.getByTestId('shift-report').filter({ hasText: content });
  await button(page, 'Create a manager').click();
  await page.getByLabel('Name').fill('Maria');
  for (const label of ['PIN, 4 to 12 digits', 'Repeat the PIN']) await page.getByLabel(label).fill('4711');
  await tapDuringStall(cluster, button(page, 'Create'), clerkChip(page, 'Maria'));

  await goToScreen(page, 'Shift');
  await button(page, 'Open a shift').click();
  await typeAmount(page, 'Starting cash', 1_000);
  await tapDuringStall(cluster, button(page, 'Open'), report('X report'));
  await button(page, 'Correct the starting cash').click();
  await typeAmount(page, 'Starting cash', 10_000);
  await tapDuringStall(cluster, button(page, 'Change to $100.00'), text('The starting cash is now $100.00.'));
  await tapDuringStall(cluster, await fillDrawerDialog(page, 'Pay in', 10_000), text('$100.00 paid in.'));
  await tapDuringStall(cluster, await fillDrawerDialog(page, 'Pay out', 3_000), report('Expected in the drawer$170.00'));
  await button(page, 'Safe drop').click();
  await typeAmount(page, 'Amount', 2_000);
  await tapDuringStall(cluster, button(page, 'Drop $20.00'), report('Expected in the drawer$150.00'));

  await goToScreen(page, 'Will-call');
  await button(page, 'New hold').click();
  await dialog(page).getByLabel('Name').fill('Smith');
  await tapDuringStall(cluster, button(page, 'Hold'), page.locator('.hold'));
  await page.getByRole('button', { name: /^Smith/ }).click();
  await button(page, 'Edit hold for Smith').click();
  await dialog(page).getByLabel('Quantity').fill('3');
  await tapDuringStall(cluster, button(page, 'Save'), page.locator('.hold', { hasText: '3 tickets' }));
  await tapDuringStall(cluster, button(page, 'Release hold for Smith'), button(page, 'Undo the release for Smith'));
  await tapDuringStall(cluster, button(page, 'Undo the release for Smith'), button(page, 'Sell to Smith'));

  await goToScreen(page, 'Sell');
  await putInCart(page, 2);
  await tapDuringStall(
    cluster,
    page.locator('.sell-button'),
    button(page, 'Later'),
    resultPanel(page).getByText('Checking', { exact: true }),
  );
  await button(page, 'Later').click();
  await button(page, 'Undo sale …').click();
  await tapDuringStall(cluster, button(page, 'Undo the sale'), refundNotice('$24.00'));

  const { sale } = (await execute(page, { op: 'buy', items: [{ n: 3 }], payment: { kind: 'card' } })) as BuyResponse;
  await execute(page, { op: 'event', action: { kind: 'change', event: 'match', reentry: true } });
  const tickets = await call(page, 'tickets', sale);
  const verdict = (title: string) => page.getByTestId('verdict').getByRole('heading', { name: title });
  const scan = async (code: string, outcome: string) => {
    await page.getByLabel('Scan a ticket').fill(code);
    await tapDuringStall(cluster, button(page, 'Submit'), verdict(outcome), verdict('Checking'));
  };
  const scanDuringStall = async (...codes: readonly string[]) => {
    await stallNextChange(cluster);
    for (const code of codes) {
      await page.getByLabel('Scan a ticket').fill(code);
      await page.keyboard.press('Enter');
      await expect(page.getByTestId('verdict')).toHaveAttribute('data-tone', code === INVALID_CODE ? 'bad' : 'wait');
    }
    await resume(cluster);
  };
  await goToScreen(page, 'Gate');
  await scan(tickets[0]!.code, 'Checked in');
  await tapDuringStall(cluster, button(page, 'Undo scan'), verdict('Undone'), verdict('Checking'));
  // A delayed scan does not hold up the next guest's scan, and its outcome is not shown to that next guest.
  await scanDuringStall(tickets[1]!.code, INVALID_CODE);
  await expect(page.getByTestId('delayed-scans')).toContainText('Checked in · No. 2');
  await expect(dialog(page)).toBeHidden();
  await expectCleanLayout(page, 'delayed scan');
  await button(page, 'OK').click();
  // If a ticket whose scan is delayed is scanned again after another guest's, the screen shows the outcome of the original scan.
  await scanDuringStall(tickets[2]!.code, INVALID_CODE, tickets[2]!.code);
  await expect(verdict('Checked in')).toBeVisible();
  await expect(page.getByTestId('delayed-scans')).toBeHidden();
  await page.locator('.gate-form .segment').nth(1).click();
  await scan(tickets[1]!.code, 'Checked out');

  await selectSale(page);
  await button(page, 'Edit payment').click();
  await button(page, 'Part in cash').click();
  await typeAmount(page, 'Part in cash', 1_000);
  await tapDuringStall(cluster, button(page, 'Save'), page.locator('.details-payment', { hasText: '$10.00 in cash' }));
  await button(page, 'Edit payment').click();
  await tapDuringStall(cluster, button(page, 'Cash'), page.locator('.details-payment strong', { hasText: /Cash$/ }));
  await button(page, 'Replace').click();
  await button(page, /^No\. 1 · /).click();
  await tapDuringStall(cluster, button(page, 'Replace and print 1 ticket'), text('Ticket 1 has a new code.'));
  await tapDuringStall(cluster, await fillRefundDialog(page), refundNotice('$36.00'));

  await execute(page, { op: 'event', action: { kind: 'change', event: 'match', starts: new Date().toISOString() } });
  await goToScreen(page, 'Sell');
  await sell(page, 1);
  await button(page, 'Later').click();
  await tapDuringStall(cluster, button(page, 'Check in'), button(page, 'Undo check-in'), resultPanel(page).getByText('Checking'));

  await goToScreen(page, 'Shift');
  await button(page, 'Count and close').click();
  await typeAmount(page, 'Other amount', 16_200);
  await tapDuringStall(cluster, button(page, 'Close the shift'), report('Difference$0.00'));
  await button(page, 'Recount').click();
  await button(page, 'Mistyped').click();
  await typeAmount(page, 'Recounted', 16_000);
  await tapDuringStall(cluster, button(page, 'Record $160.00'), report('after the recount$2.00 short'));
});

test('the actions of a manager', NIGHTLY, async ({ cluster }) => {
  const { page } = await cluster.openSite(1);
  const text = (content: string) => page.getByText(content).first();
  await setUpManager(page, 'Maria', '4711');
  await goToScreen(page, 'Events');
  await button(page, 'New event').click();
  await dialog(page).getByLabel('Name').first().fill('Derby');
  await tapDuringStall(cluster, button(page, 'Save'), text('Derby was saved.'));
  await button(page, 'Import calendar').click();
  const buffer = buildCalendar(buildGame('a', 'Cup', ':20900109T190000'));
  await page.locator('[type=file]').setInputFiles({ name: 'a.ics', mimeType: 'text/calendar', buffer });
  await button(page, 'Select all').click();
  await button(page, 'Continue').click();
  await tapDuringStall(cluster, button(page, 'Import'), text('Import finished: 1 new event.'));
  await button(page, 'Done').click();
  await button(page, 'Edit final').click();
  await page.getByLabel('Total tickets').fill('20');
  await page.getByLabel('Amount of price 1').fill('13');
  await tapDuringStall(cluster, button(page, 'Save'), button(page, 'Skip'));
  await button(dialog(page), /^Derby/).click();
  await tapDuringStall(cluster, button(page, 'Save'), text('Prices changed for 1 more event.'));
  await pressInRow(page, 'final', 'Stop sales for final');
  await tapDuringStall(cluster, button(page, 'Stop sales'), text('final is closed.'));
  await tapDuringStall(cluster, button(page, 'Open final'), text('final is on sale.'));
  await button(page, 'Call off this event').click();
  await tapDuringStall(cluster, button(page, 'Call off this event'), text('final is cancelled.'));
  await button(page, 'Packages').click();
  await button(page, 'New package').click();
  await dialog(page).getByLabel('Name').fill('Pair');
  await dialog(page).getByLabel('Total in').fill('20');
  await dialog(page).getByLabel('Number of tickets').first().fill('2');
  await tapDuringStall(cluster, button(page, 'Save'), text('Pair was saved.'));
  await pressInRow(page, 'Pair', 'Withdraw Pair');
  await tapDuringStall(cluster, button(page, 'Withdraw'), text('Pair is withdrawn.'));
  await button(page.getByRole('main'), 'Events').click();
  // An import is several commands, and is refused without a majority. lists.spec.ts taps its button twice.
  await execute(page, { op: 'list', action: { kind: 'import', name: 'Staff', events: ['match'], codes: ['912345678'] } });
  await button(page, 'Guest lists').click();
  await button(page, 'Edit Staff').click();
  await dialog(page).getByText('Takes places').click();
  await tapDuringStall(cluster, button(page, 'Save'), text('Staff was saved.'));
  await pressInRow(page, 'Staff', 'Erase Staff');
  await tapDuringStall(cluster, button(page, 'Erase'), text('Staff was erased.'));

  await goToScreen(page, 'Clerks');
  await button(page, 'New clerk').click();
  await page.getByLabel('Name').fill('Ann');
  await page.getByLabel('PIN, 4 to 12 digits').fill('1111');
  await tapDuringStall(cluster, button(page, 'Save'), text('Ann was saved'));
  await page.getByTestId('clerk-ann').getByRole('button').click();
  await page.getByLabel('Name').fill('Anna');
  await tapDuringStall(cluster, button(page, 'Save'), text('Anna was saved'));

  await goToScreen(page, 'Console');
  await page.getByRole('textbox', { name: 'Command' }).fill('shift open 100 --timeout 500');
  await tapDuringStall(
    cluster,
    page.locator('main [type=submit]'),
    page.locator('.console-entry', { hasText: 'shift 1' }),
    text('1 action is being checked'),
  );

  await cluster.ask(2, { op: 'shift', clerk: 'ann', action: { kind: 'open', float: 500 } });
  await goToScreen(page, 'Shift');
  await button(page, /Shift 2 ·/).click();
  await button(page, 'Count and close shift 2').click();
  await typeAmount(page, 'Other amount', 500);
  await tapDuringStall(cluster, button(page, 'Close the shift'), page.getByTestId('shift-report').filter({ hasText: 'Closed by Maria' }));

  await goToScreen(page, 'Kiosks');
  cluster.launchHeadless(4);
  await expect(page.getByTestId('kiosk-4')).toHaveAttribute('data-membership', 'learner');
  const progress = page.locator('[data-state=working]');
  await tapDuringStall(cluster, await fillPinFor(page, 'Give vote to kiosk 4'), text('Voters now: 1 2 3 4'), progress);
  // Accept both outcomes. A leadership transfer is carried out only by the leader that proposed it, so it fails if the stall makes that
  // leader step down.
  const handOver = page.getByText(/Kiosk 4 (is now|has not become) the leader/i).first();
  await button(page, /^More for kiosk 4 /).click();
  await tapDuringStall(cluster, button(page, /^Make leader/), handOver, progress);
  await button(page, /^More for kiosk 4 /).click();
  await tapDuringStall(cluster, await fillPinFor(page, /^Take vote/), text('Kiosk 4 sells on without a vote'), progress);
  await openFlow(page, 4, 'Retire', '4711');
  await tapDuringStall(cluster, button(page, 'Retire'), text('Kiosk 4 is retired'), progress);
  await button(page, 'Close').click();

  // Make kiosk 2 the leader. If kiosk 1 led, it would refuse its own pending change as soon as it lost its majority.
  await cluster.makeLeader(2);
  // Kiosk 5 is not running, so this change waits until it is withdrawn.
  await (await fillPinFor(page, 'Give vote to kiosk 5')).click();
  await expect(progress).toContainText('Waiting for kiosk 5');
  await tapDuringStall(cluster, button(page, 'Withdraw'), text('Withdrawn. Nothing changes for kiosk 5'), text('Withdrawing'));
});

test('a double tap in a stall counts once, and an outcome finds its clerk after a closed dialog, a reload, a lock and a crash', async ({
  cluster,
}) => {
  let { page } = await cluster.openSite(1);
  await setUpManager(page, 'Maria', '4711');
  await execute(page, { op: 'clerk', action: { kind: 'add', target: 'ann', name: 'Ann', pin: '1111', permissions: ['sell'] } });
  await call(page, 'signOut');
  await call(page, 'signIn', { clerk: 'ann', pin: '1111' });
  await goToScreen(page, 'Shift');
  await button(page, 'Open a shift').click();
  await typeAmount(page, 'Starting cash', 20_000);
  await tapDuringStall(cluster, button(page, 'Open'), page.getByTestId('shift-report').filter({ hasText: 'X report' }));

  await stallNextChange(cluster);
  await (await fillDrawerDialog(page, 'Pay in', 5_000)).click();
  await expect(checkingDialog(page)).toBeVisible();
  await auditScreen(page, 'checking');
  await button(page, 'Continue working').click();
  await (await fillDrawerDialog(page, 'Pay in', 5_000)).click();
  await expect(dialog(page)).toContainText('an earlier attempt was still being checked');
  await page.reload();
  await expect(page.getByTestId('open-sales').first()).toContainText('1 action is being checked');
  await resume(cluster);
  await expect(page.getByTestId('delayed-action')).toContainText('Done · $50.00 paid in');
  await button(page, 'OK').click();
  await expect(dialog(page)).toBeHidden();

  await stallNextChange(cluster);
  await putInCart(page, 3);
  await page.locator('.sell-button').click();
  await expect(resultPanel(page)).toHaveAttribute('data-state', 'checking');
  await call(page, 'lock');
  await resume(cluster);
  await cluster.waitUntilSelling(1);
  await signIn(page, 'Ann', '1111');
  await button(page, 'Later').click();
  await expect(resultPanel(page)).toContainText('Tickets 1-3');

  // The manager's approval is saved with the refund, so nobody has to enter the PIN again after the crash.
  await (await fillRefundDialog(page)).click();
  await dialog(page).getByLabel('PIN').fill('4711');
  await stallNextChange(cluster);
  await page.keyboard.press('Enter');
  await expect(checkingDialog(page)).toBeVisible();
  await cluster.close(1);
  for (const kiosk of [2, 3]) cluster.signal(kiosk, 'SIGCONT');
  ({ page } = await cluster.open(1));
  await signIn(page, 'Ann', '1111');
  await expect(page.getByTestId('delayed-action')).toContainText('Give back in cash $36.00');
  await auditScreen(page, 'outcome');
  expect(await cluster.ask(1, { op: 'shifts' })).toMatchObject({ shifts: [{ expected: 25_000 }] });
  await button(page, 'OK').click();

  // The clerk has walked away, and the screen locks before anybody has seen the outcome. The outcome is shown again after the next sign-in.
  await goToScreen(page, 'Shift');
  await stallNextChange(cluster);
  await (await fillDrawerDialog(page, 'Pay in', 700)).click();
  await expect(checkingDialog(page)).toBeVisible();
  await resume(cluster);
  await expect(page.getByTestId('toast')).toContainText('$7.00 paid in');
  await call(page, 'lock');
  await signIn(page, 'Ann', '1111');
  await expect(page.getByTestId('delayed-action')).toContainText('Done · $7.00 paid in');
});
