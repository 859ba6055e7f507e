import { setTimeout as sleep } from 'node:timers/promises';
import type { Page } from '@playwright/test';
import type { BuyResponse } from '../shared/commands/sales/buy.format';
import type { TraceResponse } from '../shared/commands/site/trace';
import { type Cluster, expect, NIGHTLY, test } from './harness/cluster';
import { call, saveSettings } from './helpers/api';
import { button, goToScreen, press, resize, runInConsole } from './helpers/clerk';
import { listMessages, readArrows } from './helpers/diagram';
import { auditScreen, expectCleanLayout, VIEWPORT_SIZES } from './helpers/looks';

test.use({ site: ['--event', 'match=100000:1200'] });

const sentence = (page: Page) => page.getByTestId('protocol-sentence');
const buy = (cluster: Cluster, kiosk: number, n = 1) => cluster.askUntilOk<BuyResponse>(kiosk, { op: 'buy', items: [{ n }] });

test(
  'the diagram shows a sale and an election, can be paused and scrolled back, and says what trace says',
  NIGHTLY,
  async ({ cluster }) => {
    const { app, page } = await cluster.openSite(1);
    await cluster.makeLeader(1);
    await goToScreen(page, 'Protocol');
    await expect(page.getByTestId('protocol-state')).toContainText('Leader, promised ballot');
    expect(await call(page, 'guide')).toBeNull();
    await buy(cluster, 2);
    const { slot: firstSlot } = await buy(cluster, 2, 2);
    await expect(sentence(page)).toHaveText(new RegExp(`Slot ${firstSlot} is chosen: [23] of 3 accepted it. With a stable leader`));
    await expect(page.locator('.protocol-slot').last()).toContainText(`${firstSlot} buy 2chosen123`);

    await press(page, 'Pause');
    await expect(page.locator('.diagram-scope')).toContainText('Paused');
    const pausedArrows = await readArrows(page);
    await cluster.makeLeader(2);
    await buy(cluster, 3);
    expect(await readArrows(page)).toEqual(pausedArrows);
    await press(page, 'Resume');
    await expect(page.getByTestId('protocol-state')).toContainText('Follower');
    // On a busy machine, the leader's Commit is sometimes faster than this kiosk's disk.
    await expect(async () => {
      const { slot: ownSlot } = await buy(cluster, 1);
      await expect(sentence(page)).toContainText(`Slot ${ownSlot} is chosen: kiosk 1 has counted 2 of 3 votes itself`, { timeout: 2_000 });
    }).toPass();
    await expect(page.locator('.diagram-row[data-type=chosen]').last()).toContainText('buy 1, by the votes of 1 and 2');
    await auditScreen(page, 'a follower that counts the votes');

    // A kiosk that hangs keeps its link, so only the heartbeat shows it.
    cluster.signal(2, 'SIGSTOP');
    await expect(page.locator('.diagram-row[data-type=ping]').last()).toContainText('From kiosk 1 to 2: ping heartbeat, no answer');
    await buy(cluster, 1);
    await cluster.kill(2);
    await cluster.start(2);
    for (const kiosk of [4, 5]) {
      await cluster.start(kiosk);
      await cluster.askUntilOk(1, { op: 'change', change: 'add', kiosk, timeoutMs: 60_000 });
    }
    await cluster.makeLeader(1);
    const { slot } = await buy(cluster, 5, 7);
    for (const kiosk of [2, 3, 4]) await buy(cluster, kiosk);
    await expect(sentence(page)).toContainText('of 5 accepted it');
    await expect(page.locator('.diagram-lane')).toHaveCount(5);
    await auditScreen(page, 'protocol');
    const noOps = page.locator('.diagram-row[data-type=chosen]', { hasText: /^chosen slots? [\d-]+: no-op$/ });
    await press(page, 'Pause');
    await expect(noOps).toHaveCount(0);
    await press(page, 'Housekeeping');
    await expect(noOps.first()).toBeAttached();
    await press(page, 'Resume');

    await page.locator('.diagram-scroll').hover();
    await page.mouse.wheel(0, -300);
    await expect(button(page, 'Resume')).toBeVisible();
    await expect.poll(() => page.locator('.diagram-row').count()).toBeGreaterThan(40);
    expect(await page.locator('.diagram-scroll').evaluate(({ scrollTop }) => scrollTop)).toBeGreaterThan(-400);
    const arrows = await readArrows(page);
    const trace = (await cluster.runClient(1, ['trace'])).responses[0] as unknown as TraceResponse;
    expect(arrows.length).toBeGreaterThan(100);
    expect(listMessages(trace).join('\n')).toContain(arrows.slice(-100).join('\n'));

    await goToScreen(page, 'Console');
    const line = new RegExp(`1 -> 3  accept       ballot [\\d.]+, commit index \\d+, slot ${slot}: buy 7; votes also to 5$`, 'm');
    expect(await runInConsole(page, 'trace')).toMatch(line);
    await expect(page.locator('.console pre').last()).toHaveCSS('white-space', 'pre');
    expect((await cluster.runClient(1, ['trace'], { json: false })).stdout).toMatch(line);

    await goToScreen(page, 'Log');
    await page.getByRole('textbox', { name: 'Go to slot' }).fill(String(slot));
    await press(page, 'Go', `Show the messages of slot ${slot}`);
    await expect(page.locator('[data-marked][data-type=accept]').first()).toContainText(`slot ${slot}: buy 7`);
    await expect(page.locator('[data-marked][data-type=chosen]')).toBeInViewport();
    await expect(sentence(page)).toContainText(`Slot ${slot} is chosen`);
    await auditScreen(page, 'messages of a slot');

    // The newest slots are in sight without scrolling, but the sentence is still about the one that was asked for.
    await goToScreen(page, 'Log');
    await press(page, `Show the messages of slot ${slot + 2}`);
    await expect(sentence(page)).toContainText(`Slot ${slot + 2} is chosen`);
    await page.locator('.diagram-scroll').hover();
    await page.mouse.wheel(0, -1_000);
    await expect(sentence(page)).not.toContainText(`Slot ${slot + 2} is chosen`);

    await saveSettings(page, { language: 'de' });
    await page.reload();
    await goToScreen(page, 'Protocol');
    await expect(page.locator('.diagram-lane')).toHaveCount(5);
    for (const [width, height] of VIEWPORT_SIZES) {
      await resize(app, page, width, height);
      await expectCleanLayout(page, `${width}x${height}`);
    }
  },
);

test('at 200 sales a second the diagram skips and says so, and the election before them is kept', NIGHTLY, async ({ cluster }) => {
  const { page } = await cluster.openSite(1);
  await cluster.makeLeader(1);
  const { slot } = await buy(cluster, 2);
  const { ballot } = await cluster.status(1);
  await goToScreen(page, 'Protocol');
  const connection = await cluster.connect(2);
  const sales: Promise<unknown>[] = [];
  let isOver = false;
  const selling = (async () => {
    for (const startedAt = performance.now(); !isOver; await sleep(5))
      while (sales.length < (performance.now() - startedAt) / 5) sales.push(connection.execute({ op: 'buy', items: [{ n: 1 }] }));
  })();
  try {
    await expect(sentence(page)).toContainText('Too many messages to draw');
    await expect.poll(async () => (await cluster.status(1)).applied).toBeGreaterThan(slot + 300);
    expect(await page.locator('.diagram-row').count()).toBeLessThanOrEqual(40);
  } finally {
    isOver = true;
    await selling;
    await Promise.all(sales);
    connection.close();
  }
  // The rush may end with a request that was sent again, so one more sale follows it.
  await buy(cluster, 2);
  await expect(sentence(page)).toContainText('is chosen');
  await press(page, 'Pause');
  await expect(page.locator('.diagram-break', { hasText: /\d+ skipped/ }).last()).toBeAttached();
  await expect(page.locator('.diagram-row[data-type=leader]').last()).toBeAttached();

  await goToScreen(page, 'Log');
  await expect(page.locator('.log-trace').first()).toBeVisible();
  await page.getByRole('textbox', { name: 'Go to slot' }).fill(String(slot + 100));
  await press(page, 'Go');
  await expect(page.locator('.log-slot', { hasText: new RegExp(`^${slot + 100}$`) })).toBeVisible();
  await expect(button(page, `Show the messages of slot ${slot + 100}`)).toHaveCount(0);
  await page.getByRole('textbox', { name: 'Go to slot' }).fill(String(slot));
  await press(page, 'Go', `Show the election of ballot ${ballot}`);
  await expect(page.locator('[data-marked][data-type=promise]').first()).toContainText(`ballot ${ballot}`);
  await expect(page.locator('[data-marked][data-type=candidate]')).toBeInViewport();
});
