import type { Page } from '@playwright/test';
import { expect, NIGHTLY, test } from './harness/cluster';
import { saveSettings } from './helpers/api';
import { goToScreen, HUMAN_PACE, openSoloKiosk, resize, resultPanel } from './helpers/clerk';
import { expectCleanLayout } from './helpers/looks';

/** Tests the layout in its worst case: many events, long names and large amounts on the smallest screen. */

const EVENT_NAMES = [
  'UCSB v UCLA',
  'The Extraordinarily Long Invitational Semi-Final',
  'Donaudampfschifffahrtspokalvorrunde',
  'كأس الجامعات 2026',
];
const CATEGORIES = [
  ['Erwachsene', 12_500],
  ['Kind', 700],
  ['Begleitperson', 0],
  ['Family of four with grandparents and dog', 123_400],
  ['Mitglied des Fördervereins', 1_199],
  ['Loge', 9_950_000],
  ['Studierende', 900],
  ['طفل', 500],
] as const;
const EVENT_COUNT = 12;

function findOverflows(page: Page): Promise<string[]> {
  return page.evaluate(() => {
    const boxes = document.querySelectorAll<HTMLElement>('.choice, .event, .cart-text, .checkout-total, .key, .list-row, .result');
    return [...boxes].flatMap((box) => {
      const outer = box.getBoundingClientRect();
      const parts = [...box.querySelectorAll<HTMLElement>('span, strong, output, .chip')].filter(
        (part) => !part.closest('.visually-hidden'),
      );
      return parts
        .filter((part) => {
          const inner = part.getBoundingClientRect();
          const overflowsX = inner.left < outer.left - 1 || inner.right > outer.right + 1 || part.scrollWidth > part.clientWidth + 1;
          const overflowsY = !box.matches('.result') && (inner.top < outer.top - 1 || inner.bottom > outer.bottom + 1);
          // Text with an ellipsis is truncated on purpose.
          return (
            getComputedStyle(part).textOverflow !== 'ellipsis' && getComputedStyle(part).display !== 'inline' && (overflowsX || overflowsY)
          );
        })
        .map((part) => `${box.className}: ${part.textContent}`);
    });
  });
}

test(
  'many events, long names and large amounts at 1024 x 600: selection, total and errors stay visible',
  NIGHTLY,
  async ({ soloSite }, info) => {
    const categories = CATEGORIES.map(([name, price], index) => ({ id: `c${index}`, name, price }));
    const events = Array.from({ length: EVENT_COUNT }, (_, index) => ({
      id: `e${index}`,
      name: EVENT_NAMES[index] ?? `Spieltag ${index}`,
      capacity: 1_000_000,
      categories: index === 0 ? categories : categories.slice(0, 2),
    }));
    await soloSite.editSite((site) => ({ ...site, currency: 'BHD', region: 'DE', events }));
    const { app, page } = await openSoloKiosk(soloSite);
    await saveSettings(page, { language: 'de', theme: 'light', lockMinutes: 0 });
    await page.reload();
    await resize(app, page, 1024, 600);
    const checkLayout = async (name: string) => {
      await page.screenshot({ path: info.outputPath(`${name}.png`) });
      expect.soft(await findOverflows(page), name).toEqual([]);
      await expectCleanLayout(page, name);
    };

    // Wait until an event is selected, which shows that the page is ready to receive keys.
    await expect(page.locator('.event[aria-pressed="true"]')).toBeVisible();
    for (let event = 1; event < EVENT_COUNT; event += 1) await page.keyboard.press('ArrowDown');
    await expect(page.locator('.event[aria-pressed="true"]')).toContainText(`Spieltag ${EVENT_COUNT - 1}`);
    await expect(page.locator('.event[aria-pressed="true"]')).toBeInViewport({ ratio: 0.9 });
    await checkLayout('last event');
    await page.locator('.event').first().click();
    for (const [index] of CATEGORIES.entries()) {
      if (index === 0) await page.locator('.categories .choice').first().click();
      else await page.keyboard.press('ArrowRight');
      await page.keyboard.press('3');
      await expect(page.locator('.categories [aria-pressed="true"]')).toBeInViewport({ ratio: 0.9 });
      await expect(page.locator('.cart-line[data-chosen="true"]')).toBeInViewport({ ratio: 0.9 });
    }
    await expect(page.locator('.checkout-amount')).toHaveText('30.267,597 BHD');
    await checkLayout('cart');
    await page.getByRole('button', { name: 'Anderer Betrag' }).click();
    await page.keyboard.type('99999,999', HUMAN_PACE);
    await expect(page.getByRole('spinbutton')).toHaveText('99.999,999 BHD');
    await page.keyboard.press('Enter');
    await page.locator('.sell-button').click();
    await page.getByRole('button', { name: 'Später' }).click();
    await expect(page.getByTestId('change-due')).toBeInViewport({ ratio: 0.9 });
    await expect(page.getByTestId('change-due')).toContainText('69.732,402 BHD');
    await expect(resultPanel(page).getByRole('listitem')).toHaveCount(CATEGORIES.length);
    await checkLayout('sold');

    await goToScreen(page, 'Events');
    await checkLayout('events');
    await page.getByRole('button', { name: 'UCSB v UCLA ändern' }).click();
    await expect(page.getByRole('textbox', { name: 'Betrag von Preis 1' })).toHaveValue('12,500');
    await page.getByLabel('Tickets insgesamt').fill('1');
    await page.getByRole('button', { name: 'Speichern' }).click();
    await expect(page.getByRole('dialog').getByRole('alert')).toBeInViewport({ ratio: 0.9 });
  },
);
