import type { Page } from '@playwright/test';
import type { BuyResponse } from '../shared/commands/sales/buy.format';
import { LIST_NAME_LENGTH_MAX, MINUTE_MS } from '../shared/constants';
import type { MoneyFormat } from '../shared/i18n/formatters';
import { LANGUAGES } from '../shared/i18n/languages';
import { sample } from '../shared/testing/depth';
import { type Cluster, expect, NIGHTLY, test } from './harness/cluster';
import { call, execute, executeOk, saveSettings } from './helpers/api';
import { goToScreen, openSoloKiosk, resize, SCREEN_NAMES, selectedPrice, setUpManager } from './helpers/clerk';
import { findCoveredTexts } from './helpers/covered';
import { expectCleanLayout, expectUncoveredInDemo, findViolations, VIEWPORT_SIZES } from './helpers/looks';
import { expectReadable, findReadingProblems } from './helpers/reading';
import { createCampus, generateVenue, type Venue } from './helpers/venues';

/** Checks the layout of every screen at every size and in each language, with a real season and with data at the schemas' limits. */

const SEED = Number(process.env.QK_FIRST_SEED ?? 1);
/** A currency whose symbol is a word makes the widest amounts. */
const SWISS = { currency: 'CHF', region: 'CH' };
const VENUES = { 'a real season': createCampus, [`the longest names, seed ${SEED}`]: () => generateVenue(SEED) };

/** Opens a kiosk that has had a busy evening: large sales, holds, a check-in, a partial refund and a pay-out. */
async function openVenue(site: Cluster, { kiosk: name, events, clerks, customers }: Venue, format: Partial<MoneyFormat>) {
  await site.editSite((file) => ({ ...file, ...format, events: [...events], kiosks: file.kiosks.map((kiosk) => ({ ...kiosk, name })) }));
  const kiosk = await openSoloKiosk(site);
  const { page } = kiosk;
  await setUpManager(page, clerks[0]!, '4711', 10_000);
  const [{ id: event }] = events as [Venue['events'][number]];
  const until = new Date(Date.now() + 20 * MINUTE_MS).toISOString();
  for (const customer of customers) await executeOk(page, { op: 'hold', action: { kind: 'make', event, n: 12, for: customer, until } });
  for (const [index, clerk] of clerks.slice(1).entries())
    await executeOk(page, {
      op: 'clerk',
      action: { kind: 'add', target: `clerk${index}`, name: clerk, permissions: ['sell'], pin: '0815' },
    });
  for (const { id, categories } of events.slice(0, 4))
    for (const { id: category } of categories.slice(0, 2))
      await executeOk(page, { op: 'buy', items: [{ event: id, category, n: 100 }], payment: { kind: 'card' } });
  const list = { name: events[0]!.name.slice(0, LIST_NAME_LENGTH_MAX), events: events.map(({ id }) => id), codes: ['912345678'] };
  await executeOk(page, { op: 'list', action: { kind: 'import', ...list } });
  const items = events
    .slice(0, 2)
    .flatMap(({ id, categories }) => categories.slice(0, 2).map((category) => ({ event: id, category: category.id, n: 2 })));
  const { sale, tickets } = (await execute(page, { op: 'buy', items })) as BuyResponse;
  await executeOk(page, { op: 'admit', code: (await call(page, 'tickets', sale))[0]!.code, gate: event });
  await executeOk(page, { op: 'void', sale, tickets: [{ event, number: tickets[1]! }], reason: 'One child is ill' });
  await executeOk(page, { op: 'shift', action: { kind: 'out', cents: 4_000, reason: 'Supplies' } });
  await executeOk(page, { op: 'shift', action: { kind: 'drop', cents: 1_000 } });
  return kiosk;
}

async function cancelDialog(page: Page): Promise<void> {
  await page.keyboard.press('Escape');
  await expect(page.locator('dialog')).toHaveCount(0);
}

async function* visitScreens(page: Page): AsyncGenerator<string> {
  for (const screen of SCREEN_NAMES) {
    await goToScreen(page, screen);
    if (screen === 'Sell') {
      for (const line of [0, 1, 2, 3]) {
        await page
          .locator('.event')
          .nth(line >> 1)
          .click();
        await page
          .locator('.categories .choice')
          .nth(line % 2)
          .click();
        await page.locator('.key').nth(1).click();
      }
      await page.locator('.key-quiet').click();
      await page.getByRole('dialog').waitFor();
      yield 'quantity dialog';
      await cancelDialog(page);
      yield 'cart';
      await page.locator('.sell-button').click();
      await page.getByRole('dialog').getByRole('img').first().waitFor();
      yield 'print';
      await page.keyboard.press('Escape');
    }
    if (screen === 'Sales') await page.getByTestId('sales').getByRole('button').nth(1).click();
    if (screen === 'Reports') await expect(page.getByTestId('report')).toBeVisible();
    if (screen === 'Protocol') await expect(page.getByTestId('protocol-sentence')).toBeVisible();
    yield screen.toLowerCase();
    if (screen === 'Reports') {
      await page.locator('.report-tabs > button').nth(1).click();
      await page.getByTestId('drawers').locator('summary').click();
      await page.getByTestId('drawers').getByText('Supplies').waitFor();
      yield 'drawers';
    }
    if (screen === 'Will-call') {
      await page.locator('.hold > .button').first().click();
      await selectedPrice(page).click();
      await page.locator('.sell-button').click();
      await expect(page.getByRole('dialog').getByRole('button', { name: /13 tickets/i })).toBeVisible();
      yield 'more than is held';
      await cancelDialog(page);
      await page.keyboard.press('Escape');
    }
    if (screen === 'Log' || screen === 'Events') {
      await page.locator('.log-open, [data-phase] > .button').first().click();
      yield `${screen.toLowerCase()} dialog`;
      await page.keyboard.press('Escape');
    }
    if (screen === 'Events') {
      await page.locator('[data-phase] > .list-row-main').first().click();
      yield 'open event';
      await page.locator('.page-actions .button:has(.lucide-list-checks)').click();
      yield 'guest lists';
      await page.locator('[data-testid=guest-list] > .button').click();
      yield 'guest list dialog';
      await page.keyboard.press('Escape');
    }
  }
  await page.locator('.tab-menu').click();
  yield 'manage';
  await page.keyboard.press('Escape');
  await page.locator('.clerk-chip').click();
  yield 'clerk menu';
  await page.locator('.list-row-main:has(.lucide-settings-2)').click();
  yield 'settings';
  await page.keyboard.press('Escape');
  await call(page, 'signOut');
  await page.locator('.sign-in').waitFor();
  yield 'sign-in';
}

for (const [venueName, createVenue] of Object.entries(VENUES))
  for (const language of LANGUAGES)
    test(
      `every screen can be read and used at every size, with ${venueName}, in ${language}`,
      // The longest names in the longest language are the hardest case. screens.spec.ts reads every screen with the real season.
      createVenue !== createCampus && language === 'de' ? {} : NIGHTLY,
      async ({ soloSite }, info) => {
        const { app, page } = await openVenue(soloSite, createVenue(), createVenue === createCampus && language === 'de' ? SWISS : {});
        await page.emulateMedia({ reducedMotion: 'reduce' });
        await saveSettings(page, { language });
        await page.reload();
        await expect(page.locator('html')).toHaveAttribute('lang', language);
        for await (const screen of visitScreens(page)) {
          await expectUncoveredInDemo(page, screen);
          for (const [width, height] of sample(VIEWPORT_SIZES, { all: 2 })) {
            const name = `${screen}, ${width}x${height}`;
            const errorCount = info.errors.length;
            await resize(app, page, width, height);
            await expectCleanLayout(page, name);
            await expectReadable(page, name);
            if (createVenue === createCampus && screen === 'cart')
              for (const price of await page.locator('.categories .choice').all())
                await expect.soft(price, name).toBeInViewport({ ratio: 0.99 });
            if (createVenue === createCampus && screen === 'events' && width === 1_366)
              await expect.soft(page.locator('[data-phase].list-row').nth(7), name).toBeInViewport({ ratio: 0.99 });
            if (screen === 'events dialog')
              await expect.soft(page.locator('.price-row input').nth(1), name).toBeInViewport({ ratio: 0.99 });
            if (createVenue === createCampus && screen === 'events dialog' && width >= 1_024) {
              await expect.soft(page.locator('.event-form .button').first(), name).toBeInViewport({ ratio: 0.99 });
              const findCut = (fields: HTMLInputElement[]) =>
                fields.flatMap((field) => (field.scrollWidth > field.clientWidth ? field.value : []));
              expect.soft(await page.locator('.event-form input').evaluateAll(findCut), name).toEqual([]);
            }
            if (info.errors.length > errorCount) await page.screenshot({ path: info.outputPath(`${name}.png`) });
          }
        }
      },
    );

test('the check finds covered and sliced text, broken words, cut figures, a control out of reach, and choices that read the same', async ({
  soloSite,
}) => {
  const { page } = await openSoloKiosk(soloSite);
  await page.evaluate(() => {
    const add = (parent: Element, tag: string, text: string, style: Partial<CSSStyleDeclaration>) => {
      const element = Object.assign(parent.appendChild(document.createElement(tag)), { textContent: text, className: tag });
      Object.assign(element.style, style);
      return element;
    };
    const dialog = add(document.body, 'dialog', '', {}) as HTMLDialogElement;
    add(dialog, 'p', 'Senior / Military', { width: '70px', height: '32px', overflow: 'hidden' });
    add(add(dialog, 'div', '', { height: '20px', overflow: 'hidden' }), 'input', '', { marginTop: '200px' }).ariaLabel = 'Name';
    for (const town of ['Fullerton', 'Northridge'])
      add(add(dialog, 'button', '', {}), 'span', `State University, ${town}`, { display: 'block', width: '70px' }).className = 'truncate';
    const NARROW = { width: '70px' };
    add(dialog, 'p', 'Familienkarte', { ...NARROW, overflowWrap: 'anywhere' });
    add(dialog, 'p', 'Dauerkarten', NARROW);
    add(dialog, 'p', 'CHF 1’000.00', NARROW);
    for (const text of ['6 Tickets', 'Paid $20.00', 'Youth (12 and under)'])
      add(dialog, 'p', text, { width: '60px' }).className = 'truncate';
    // These are as they should be: a hyphen, an ellipsis after a word that no box has room for, and a path.
    for (const text of ['Saison\u00adkarte', 'Ticket-Paket', 'Schwerbehindertenausweisinhaberinnen']) add(dialog, 'p', text, NARROW);
    add(dialog, 'p', '/media/backups', { ...NARROW, overflowWrap: 'anywhere' });
    const OVER = { position: 'absolute', inset: '0 auto auto 0', height: '20px' };
    for (const [text, cover, style] of [
      ['Subtitle', 'Badge', { background: 'red', pointerEvents: 'none' }],
      ['Title', 'Bare words', {}],
      ['On a stripe', '', { background: 'red', width: '50px', zIndex: '-1' }],
    ] as const)
      add(add(dialog, 'p', '', { position: 'relative', flex: 'none' }), 'span', text, {}).after(
        add(dialog, 'span', cover, { ...OVER, ...style }),
      );
    dialog.showModal();
    dialog.querySelector('div')!.scrollTop = 0;
  });
  expect(await page.evaluate(findCoveredTexts)).toEqual(['"Badge" covers "Subtitle"', '"Bare words" covers "Title"']);
  expect(await page.evaluate(findReadingProblems, ['Youth (12 and under)'])).toEqual([
    '"Senior / Military" is sliced by .p',
    '"Familienkarte" breaks without a hyphen in .p',
    '"Dauerkarten" has no room in .p',
    '"CHF 1’000.00" is split over two lines in .p',
    '"6 Tickets" is cut by .truncate',
    '"$20.00" is cut by .truncate',
    'two choices read "State"',
    '"Name" is out of reach',
  ]);

  // This grey is dark enough for any text but an amount.
  await page.locator('dialog').evaluate((dialog) => {
    dialog.innerHTML = '<p>Total</p><p class="row-amount"><span>$20.00</span></p>';
    for (const line of dialog.querySelectorAll('p'))
      Object.assign(line.style, { color: '#666', background: '#fff', font: '14px sans-serif' });
  });
  for (const rule of [undefined, 'color-contrast'])
    expect((await findViolations(page, rule)).filter((found) => found.includes('contrast'))).toEqual([
      'color-contrast-enhanced: <span>$20.00</span>',
    ]);
});
