import type { Page } from '@playwright/test';
import { press } from './clerk';

/** Opens the row of an event, a package or a guest list unless it is open, and then presses buttons. */
export async function pressInRow(page: Page, title: string | RegExp, ...names: readonly (string | RegExp)[]): Promise<void> {
  const row = page.locator('.list-row-main[aria-expanded]', { has: page.getByText(title, { exact: true }) }).last();
  if ((await row.getAttribute('aria-expanded')) === 'false') await row.click();
  await press(page, ...names);
}

/** Unfolds the rarely needed fields of the event form. */
export function openMoreSettings(page: Page): Promise<void> {
  return page.getByRole('dialog').getByText('More settings').click();
}
