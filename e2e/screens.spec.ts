import type { Page } from '@playwright/test';
import { CALL_CHANNEL } from '../shared/api/ipc';
import type { BuyResponse } from '../shared/commands/sales/buy.format';
import { DEPTH } from '../shared/testing/depth';
import { type Cluster, expect, SEASON_ARGS, test } from './harness/cluster';
import { writeSeason } from './harness/season';
import { call, execute, executeOk } from './helpers/api';
import { closeShift, scan } from './helpers/boxOffice';
import {
  button,
  goToScreen,
  openSoloKiosk,
  press,
  print,
  printDialog,
  runInConsole,
  SCREEN_NAMES,
  sell,
  setUpManager,
} from './helpers/clerk';
import { auditScreen } from './helpers/looks';
import { expectReadable } from './helpers/reading';
import { keyboard, tap } from './helpers/touch';
import { createCampus, type Venue } from './helpers/venues';

// Checks every screen with a real season, and with axe's rules. layout.spec.ts has the sizes and languages.

test.use({ site: SEASON_ARGS });

const IS_TAKING_PICTURES = process.env.QK_PICTURES !== undefined;
/** The pictures show a site of three. The checks need only one kiosk, which is faster. */
const officeTest = IS_TAKING_PICTURES
  ? test.extend<{ office: Cluster }>({ office: ({ cluster }, use) => use(cluster) })
  : test.extend<{ office: Cluster }>({ office: ({ soloSite }, use) => use(soloSite) });

/** Notes all tickets as printed, and makes a backup, so that the pictures have no message about either. */
async function tidyUp(office: Cluster, page: Page): Promise<void> {
  const { log } = await office.waitForConvergence([1, 2, 3]);
  const commands = log.flatMap((entry) => entry.commands);
  // The first sale was printed in the window.
  for (const command of commands.filter((each) => each.op === 'buy').slice(1)) {
    if (command.op !== 'buy' || !command.result.ok) continue;
    const { sale, items } = command.result;
    const tickets = items.flatMap(({ event, tickets: numbers }) => numbers.map((number) => ({ event, number })));
    for (const op of ['print', 'confirm'] as const) expect(await office.ask(1, { op, sale, tickets })).toMatchObject({ ok: true });
  }
  expect(await office.ask(1, { op: 'backups', target: office.folder })).toMatchObject({ ok: true });
  await expect(page.getByText(/not printed|have no backup/)).toHaveCount(0);
}

/** Creates the data of a busy evening: large amounts, every price, holds and a partial refund. Returns the codes of some valid tickets. */
async function fillWithSales(office: Cluster, page: Page, { events, customers }: Venue): Promise<string[]> {
  await setUpManager(page, 'Maria Lopez', '4711', 10_000);
  await goToScreen(page, 'Sell');
  await sell(page, 2);
  await print(page);
  const { id: event, categories } = events[0]!;
  for (let sale = 0; sale < 10; sale += 1)
    await executeOk(page, { op: 'buy', items: [{ event: events[sale % 2]!.id, n: 100 }], payment: { kind: 'card' } });
  for (const [index, { id: category }] of categories.entries())
    await executeOk(page, { op: 'buy', items: [{ event: events[index % 3]!.id, category, n: 2 * index || 1 }] });
  const items = [0, 2].map((index) => ({ event, category: categories[index]!.id, n: 2 }));
  const { sale, tickets } = (await execute(page, { op: 'buy', items })) as BuyResponse;
  const codes = (await call(page, 'tickets', sale)).map(({ code }) => code);
  if (IS_TAKING_PICTURES) await tidyUp(office, page);
  const until = new Date(Date.now() + 600_000).toISOString();
  for (const customer of customers) await executeOk(page, { op: 'hold', action: { kind: 'make', event, n: 12, for: customer, until } });
  await executeOk(page, { op: 'void', sale, tickets: [{ number: tickets[3]! }], reason: 'One child is ill' });
  await executeOk(page, { op: 'shift', action: { kind: 'out', cents: 4_000, reason: 'Supplies' } });
  await executeOk(page, { op: 'shift', action: { kind: 'drop', cents: 1_000 } });
  await executeOk(page, { op: 'admit', code: codes[0]!, gate: event });
  return codes.slice(1, 3);
}

async function* visitScreens(page: Page): AsyncGenerator<string> {
  for (const screen of SCREEN_NAMES) {
    await goToScreen(page, screen);
    if (screen === 'Sell') {
      await page.locator('.choice').first().click();
      await page.locator('.choice').nth(1).click();
      await page.locator('.key').nth(1).click();
    }
    if (screen === 'Sales') await page.getByTestId('sales').getByRole('button').first().click();
    if (screen === 'Reports') await expect(page.getByTestId('report')).toBeVisible();
    if (screen === 'Protocol') await expect(page.getByTestId('protocol-sentence')).toBeVisible();
    yield screen.toLowerCase();
    if (screen === 'Sell') await page.keyboard.press('Escape');
  }
  await page.locator('.tab-menu').click();
  yield 'manage';
  await page.keyboard.press('Escape');
}

/** Plays the other scenes that the manual shows. They have their own tests, so only `npm run pictures` needs this. */
async function* visitScenes(page: Page, { events }: Venue, codes: readonly string[]): AsyncGenerator<string> {
  await goToScreen(page, 'Sell');
  await sell(page, 2);
  await expect(button(printDialog(page), 'Print')).toBeFocused();
  yield 'print';
  await print(page);
  await goToScreen(page, 'Gate');
  for (const code of codes) await expect(await scan(page, code)).toContainText('Checked in');
  yield 'gate';
  await goToScreen(page, 'Console');
  await runInConsole(page, `event cancel ${events[2]!.id}`);
  await goToScreen(page, 'Sales');
  await page.getByTestId('refunds').getByRole('button').click();
  await page.getByTestId('due-refund').first().waitFor();
  yield 'refunds';
  await page.keyboard.press('Escape');
  await goToScreen(page, 'Will-call');
  await tap(button(page, 'New hold'));
  await page.getByRole('dialog').getByLabel('Name').fill('Zoë Müller-Peña');
  await expect(keyboard(page)).toBeVisible();
  yield 'keyboard';
  await press(page, 'Cancel');
  await closeShift(page, 64_400);
  yield 'shift';
}

officeTest('axe finds nothing on any screen of an office', async ({ office }, info) => {
  const campus = createCampus();
  // In the pictures it is afternoon, whenever they are taken, and games begin on the hour or half hour.
  const hoursBehind = ((new Date().getUTCHours() + 21) % 24) - 12;
  const timeZone = `Etc/GMT${hoursBehind < 0 ? '' : '+'}${hoursBehind}`;
  const events = campus.events.map((event, index) => {
    const starts = new Date(event.starts!);
    starts.setUTCMinutes(starts.getUTCMinutes() < 30 ? 30 : 60, 0, 0);
    return { ...event, starts: starts.toISOString(), ...(index === 1 && { keep: 10 }) };
  });
  await office.editSite((file) => ({ ...file, timeZone, events }));
  const { page } = await (IS_TAKING_PICTURES ? office.openSite(1) : openSoloKiosk(office));
  await page.emulateMedia({ reducedMotion: 'reduce' });
  const codes = await fillWithSales(office, page, campus);
  for await (const name of visitScreens(page)) {
    await auditScreen(page, name);
    await expectReadable(page, name);
  }
  if (!IS_TAKING_PICTURES) return;
  for await (const name of visitScenes(page, campus, codes)) {
    // A new button looks disabled for a moment.
    await expect(page.locator('[aria-disabled=true]')).toHaveCount(0);
    await page.screenshot({ path: info.outputPath(`${name}.png`) });
  }
});

test.describe(() => {
  const ENTRY_COUNT = DEPTH === 'nightly' ? 100_000 : 20_000;
  test.use({ site: ['--event', `match=${ENTRY_COUNT}:1200`] });

  test('a long log draws only the visible rows, and does not load those that fly past', async ({ soloSite }) => {
    const FRAME_COUNT = 100;
    /** How far each frame scrolls: far enough to land on another page of the log. */
    const ROWS_PER_FRAME = 150;
    /** Rows that are drawn above and below the visible ones. */
    const SPARE_ROWS = 10;
    await writeSeason(soloSite, 1, ENTRY_COUNT);
    const { app, page } = await openSoloKiosk(soloSite);
    await goToScreen(page, 'Log');
    await expect(page.locator('.log-row').first()).toContainText(String(ENTRY_COUNT));
    const loadCounter = await app.evaluateHandle(({ ipcMain }, channel) => {
      type Handler = (event: unknown, route: string, argument: { limit: number }) => unknown;
      const handlers = (ipcMain as unknown as { _invokeHandlers: Map<string, Handler> })._invokeHandlers;
      const handle = handlers.get(channel)!;
      const counter = { entries: 0 };
      handlers.set(channel, (event, route, argument) => {
        if (route === 'log') counter.entries += argument.limit;
        return handle(event, route, argument);
      });
      return counter;
    }, CALL_CHANNEL);
    const { mostRows, visibleRows, rests } = await page.evaluate(
      async ({ frames, rowsPerFrame }) => {
        const list = document.querySelector('.log-list')!;
        const rowPx = list.querySelector<HTMLElement>('.log-row')!.offsetHeight;
        const stats = { mostRows: 0, visibleRows: Math.ceil(list.clientHeight / rowPx), rests: 1 };
        for (let frame = 0; frame < frames; frame += 1) {
          const startedAt = performance.now();
          list.scrollTop += rowsPerFrame * rowPx;
          await new Promise(requestAnimationFrame);
          // Count each slow frame as a possible pause in scrolling. The list loads its rows whenever it has not scrolled for 150 ms.
          if (performance.now() - startedAt > 100) stats.rests += 1;
          stats.mostRows = Math.max(stats.mostRows, list.querySelectorAll('.log-row').length);
        }
        return stats;
      },
      { frames: FRAME_COUNT, rowsPerFrame: ROWS_PER_FRAME },
    );
    expect(mostRows).toBeLessThanOrEqual(visibleRows + SPARE_ROWS);
    await expect(page.locator('.log-row', { hasText: `${ENTRY_COUNT - FRAME_COUNT * ROWS_PER_FRAME}-1` })).toBeVisible();
    const loadedCount = await loadCounter.evaluate((counter) => counter.entries);
    expect(loadedCount).toBeGreaterThan(0);
    // The list loads its visible rows at the start and whenever scrolling pauses. Each load covers at most 50 entries.
    expect(loadedCount).toBeLessThanOrEqual((1 + rests) * 50);
    await page.getByLabel('Go to slot').fill('2000');
    await page.getByRole('button', { name: 'Go', exact: true }).click();
    await expect(page.locator('.log-row', { hasText: /\b2000-1/ })).toContainText('1999');
    await page.getByRole('button', { name: 'Oldest' }).click();
    await expect(page.locator('.log-row').last()).toContainText('Site opened by kiosks 1 with 1 event');
    await page.getByLabel('Go to slot').fill(String(ENTRY_COUNT + 1));
    await page.getByRole('button', { name: 'Go', exact: true }).click();
    await expect(page.getByTestId('slot-missed')).toHaveText(`There is no slot ${ENTRY_COUNT + 1}: this log has 1 to ${ENTRY_COUNT}.`);
    await expect(page.locator('.log-row').first()).toContainText(String(ENTRY_COUNT));
    await page.getByLabel('Go to slot').fill('7');
    await page.getByRole('button', { name: 'Go', exact: true }).click();
    await expect(page.getByTestId('slot-missed')).toHaveCount(0);
  });
});
