import type { ElectronApplication, Page } from '@playwright/test';
import { type Cluster, expect } from '../harness/cluster';

/** A clerk's actions that several tests use. */

export type ScreenName =
  'Sell' | 'Holds' | 'Sales' | 'Printing' | 'Gate' | 'Shift' | 'Reports' | 'Events' | 'Clerks' | 'Kiosks' | 'Log' | 'Console';

export async function go(page: Page, screen: ScreenName): Promise<void> {
  await page.getByRole('navigation').getByRole('button', { name: screen, exact: true }).click();
}

/** Creates the first manager of a site, who is then signed in. */
export async function createManager(page: Page, name: string, pin: string): Promise<void> {
  await page.getByRole('button', { name: 'Create a manager' }).click();
  const dialog = page.getByRole('dialog', { name: 'Create the first manager' });
  await dialog.getByLabel('Name').fill(name);
  await dialog.getByLabel('PIN, 4 to 12 digits').fill(pin);
  await dialog.getByLabel('Repeat the PIN').fill(pin);
  await dialog.getByRole('button', { name: 'Create', exact: true }).click();
  await expect(chip(page, name)).toBeVisible();
}

/** The button with the clerk's name. */
export function chip(page: Page, name: string) {
  return page.getByRole('button', { name: `${name}: shift, lock and sign out` });
}

/** Opens a shift with a float, in cents. */
export async function openShift(page: Page, cents: number): Promise<void> {
  await go(page, 'Shift');
  await page.getByRole('button', { name: 'Open a shift' }).click();
  await typeAmount(page, 'Float', cents);
  await page.getByRole('dialog').getByRole('button', { name: 'Open', exact: true }).click();
  await expect(page.getByTestId('shift-report')).toContainText('X report');
}

/** The pace of a person. Faster typing is a scanner's. */
export const BY_HAND = { delay: 50 };

/** Types an amount on the keyboard, as on a till. */
export async function typeAmount(page: Page, label: string, cents: number): Promise<void> {
  await page.getByRole('spinbutton', { name: label }).focus();
  await page.keyboard.type(String(cents), BY_HAND);
}

/** Counts the drawer as one amount, and closes the shift, also with a difference. */
export async function countAndClose(page: Page, cents: number): Promise<void> {
  const dialog = page.getByRole('dialog');
  await typeAmount(page, 'Other amount', cents);
  await dialog.getByRole('button', { name: 'Close the shift' }).click();
  const anyway = dialog.getByRole('button', { name: /^Close with/ });
  await expect(anyway.or(page.getByTestId('shift-report'))).toBeVisible();
  if (await anyway.isVisible()) await anyway.click();
}

export async function signOut(page: Page, name: string): Promise<void> {
  await chip(page, name).click();
  await page
    .getByRole('dialog')
    .getByRole('button', { name: /^Sign out/ })
    .click();
  await expect(page.getByRole('heading', { name: 'Who is selling?' })).toBeVisible();
}

/** Signs in or unlocks the screen, by keyboard. */
export async function signIn(page: Page, name: string, pin: string): Promise<void> {
  await page.getByRole('button', { name, exact: true }).click();
  await page.getByLabel(`PIN for ${name}`).fill(pin);
  await page.keyboard.press('Enter');
}

export async function addClerk(page: Page, name: string, pin: string, may: readonly string[]): Promise<void> {
  await go(page, 'Clerks');
  await page.getByRole('button', { name: 'New clerk' }).click();
  const dialog = page.getByRole('dialog', { name: 'New clerk' });
  await dialog.getByLabel('Name').fill(name);
  for (const box of await dialog.getByRole('checkbox').all()) await box.setChecked(false);
  for (const permission of may) await dialog.getByRole('checkbox', { name: permission, exact: true }).check();
  await dialog.getByLabel('PIN, 4 to 12 digits').fill(pin);
  await dialog.getByRole('button', { name: 'Save' }).click();
  await expect(page.getByTestId('toast')).toContainText(`${name} was saved`);
}

/** Resizes the window and waits until the page has noticed. */
export async function resize(app: ElectronApplication, page: Page, width: number, height: number): Promise<void> {
  // Null in Electron, where the window has the size.
  if (page.viewportSize() !== null) return page.setViewportSize({ width, height });
  await app.evaluate(
    ({ BrowserWindow }, size) =>
      BrowserWindow.getAllWindows()
        .find((window) => window.isVisible())
        ?.setContentSize(size.width, size.height),
    { width, height },
  );
  await expect.poll(() => page.evaluate(() => [window.innerWidth, window.innerHeight])).toEqual([width, height]);
}

/** A site with a single kiosk, for tests of screens. */
export async function openAlone(cluster: Cluster) {
  const kiosk = await cluster.open(1);
  await cluster.selling(1);
  return kiosk;
}

/** A scanner at a machine with a German keyboard: it presses the keys of a US one, as fast as it can. */
export async function scanInGerman(page: Page, code: string): Promise<void> {
  const keyboard = await page.context().newCDPSession(page);
  const swapped: Readonly<Record<string, string>> = { Y: 'Z', Z: 'Y' };
  const pressed = [...code].map((letter) => ({ code: `${/\d/.test(letter) ? 'Digit' : 'Key'}${letter}`, key: swapped[letter] ?? letter }));
  const keys = [
    ...pressed.map((key) => ({ ...key, text: key.key })),
    { code: 'Enter', key: 'Enter', text: '\r', windowsVirtualKeyCode: 13 },
  ];
  await Promise.all(
    keys.flatMap((key) => [
      keyboard.send('Input.dispatchKeyEvent', { type: 'keyDown', ...key }),
      keyboard.send('Input.dispatchKeyEvent', { type: 'keyUp', code: key.code, key: key.key }),
    ]),
  );
  await keyboard.detach();
}
