import type { Page } from '@playwright/test';
import { CALL_CHANNEL } from '../shared/api/ipc';
import type { Request } from '../shared/api/requests';
import type { BuyResponse } from '../shared/commands/buy';
import { expect, SEASON_ARGS, test } from './harness/cluster';
import { writeSeason } from './harness/season';
import { call, execute } from './helpers/api';
import { createManager, goToScreen, openShift, openSoloKiosk, print, SCREEN_NAMES, sell } from './helpers/clerk';
import { auditScreen } from './helpers/looks';

// Checks every screen in all themes with axe's rules. layout.spec.ts has the sizes and languages.

test.use({ site: SEASON_ARGS });

/** Creates the data of a busy evening: large amounts, a hold, a check-in, a partial refund and a pay-out. */
async function fillWithSales(page: Page): Promise<void> {
  await createManager(page, 'Maria Lopez', '4711');
  await openShift(page, 10_000);
  await goToScreen(page, 'Sell');
  for (const [event, n] of [
    ['UCLA', 2],
    ['Cal Poly', 6],
    ['UCLA', 4],
    ['Long Beach', 10],
  ] as const) {
    await sell(page, n, event);
    await print(page);
  }
  for (let sale = 0; sale < 10; sale += 1) await execute(page, { op: 'buy', items: [{ n: 100 }], payment: { kind: 'card' } });
  const { sale, event, tickets } = (await execute(page, { op: 'buy', items: [{ n: 3 }] })) as BuyResponse;
  const until = new Date(Date.now() + 600_000).toISOString();
  const requests: Request[] = [
    { op: 'hold', action: { kind: 'make', event, n: 12, for: 'Santa Barbara Youth Soccer', until } },
    { op: 'admit', code: (await call(page, 'tickets', sale))[0]!.code, gate: event },
    { op: 'void', sale, tickets: [{ number: tickets[1]! }], reason: 'One child is ill' },
    { op: 'shift', action: { kind: 'out', cents: 5_000, reason: 'Safe drop' } },
  ];
  for (const request of requests) expect(await execute(page, request)).toMatchObject({ ok: true });
}

async function* visitScreens(page: Page): AsyncGenerator<string> {
  for (const screen of SCREEN_NAMES) {
    await goToScreen(page, screen);
    if (screen === 'Sell') {
      await page.locator('.key').first().click();
      await page.locator('.choice').nth(1).click();
      await page.locator('.key').nth(1).click();
    }
    if (screen === 'Sales') await page.getByTestId('sales').getByRole('button').first().click();
    if (screen === 'Reports') await expect(page.getByTestId('report')).toBeVisible();
    yield screen.toLowerCase();
    if (screen === 'Sell') await page.keyboard.press('Escape');
  }
  await page.locator('.tab-menu').click();
  yield 'manage';
}

test('axe finds nothing on any screen of an office, in three themes', async ({ soloSite }) => {
  const { page } = await openSoloKiosk(soloSite);
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await fillWithSales(page);
  for await (const name of visitScreens(page)) await auditScreen(page, name);
});

test.describe(() => {
  const ENTRY_COUNT = 100_000;
  test.use({ site: ['--event', `match=${ENTRY_COUNT}:1200`] });

  test('a log of 100,000 entries draws only the visible rows, and does not load those that fly past', async ({ soloSite }) => {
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
    // The list loads its visible rows at the start and whenever scrolling pauses. Each load covers at most two pages of 25 entries.
    expect(loadedCount).toBeLessThanOrEqual((1 + rests) * 50);
    await page.getByLabel('Go to slot').fill('50000');
    await page.getByRole('button', { name: 'Go', exact: true }).click();
    await expect(page.locator('.log-row', { hasText: '50000-1' })).toContainText('49999');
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
