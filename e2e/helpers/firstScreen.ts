import type { Page } from '@playwright/test';
import { expect } from '../harness/cluster';
import { tap, tapButtons, typeByTouch } from './touch';

/**
 * Drives the setup assistant by touch alone, to create, join or restore a site. Each helper begins on the assistant's first page, and ends
 * when the kiosk starts.
 */

export interface FlowOptions {
  /** Whether to run in kiosk mode, that is, full screen and impossible to leave. The default is false. */
  readonly kioskMode?: boolean;
  /** Called with the heading of each step, after it is filled in and before it is confirmed. */
  readonly onStep?: (heading: string) => Promise<void>;
}

export interface SheetCodes {
  readonly fingerprint: string;
  readonly backupCode: string;
  /** Only the sheet of a new site has one. */
  readonly resetCode: string | undefined;
}

export interface CreateOptions extends FlowOptions {
  /** The site's name. Omit both `name` and `event` if the installer has already filled them in. */
  readonly name?: string;
  readonly event?: { readonly name: string; readonly capacity: number; readonly price: string };
  readonly manager: { readonly name: string; readonly pin: string };
}

export async function createSite(page: Page, { name, manager, event, ...options }: CreateOptions): Promise<SheetCodes> {
  await tapButtons(page, /^Create a site/);
  await expect(page.getByLabel('Name of the venue')).toBeVisible();
  if (name !== undefined) await typeByTouch(page.getByLabel('Name of the venue'), name);
  await confirmStep(page, options);
  await typeByTouch(page.getByLabel('Name'), manager.name);
  for (const label of ['PIN, 4 to 12 digits', 'Repeat the PIN']) {
    await tap(page.getByLabel(label));
    await tapButtons(page, ...manager.pin);
  }
  await confirmStep(page, options);
  if (event !== undefined) {
    await typeByTouch(page.getByLabel('Name'), event.name);
    await typeByTouch(page.getByLabel('Total tickets'), String(event.capacity));
    await typeByTouch(page.getByLabel(/^Price in/), event.price);
  }
  await confirmStep(page, options);
  await confirmCounter(page, options);
  return confirmSheet(page, options);
}

export interface JoinOptions extends FlowOptions {
  readonly code: string;
  readonly name: string;
  /** The address of a kiosk of the site. It is typed only if the site is not discovered automatically. */
  readonly address?: string;
}

export async function joinSite(page: Page, { code, name, address, ...options }: JoinOptions): Promise<void> {
  await tapButtons(page, /^Join a site/);
  await confirmCounter(page, options);
  // The "Add kiosk" dialog separates the groups of the code with spaces, but this field separates them with dashes.
  await typeByTouch(page.getByLabel('Code for joining'), code.replaceAll(' ', '-'));
  await typeByTouch(page.getByLabel(/^A name for this kiosk/), name);
  const join = async () => {
    await options.onStep?.('The code of your site');
    return finish(page, 'Join');
  };
  let error = await join();
  if (error !== null && address !== undefined) {
    await typeByTouch(page.getByLabel(/^Address/), address);
    error = await join();
  }
  expect(error).toBeNull();
}

export interface RestoreOptions extends FlowOptions {
  /** Called when the backup's summary is shown, before it is confirmed. */
  readonly onOpened?: () => Promise<void>;
  /** Matches the backup's entry in the list. The first match is the newest. */
  readonly backup: RegExp;
  /** Whether the backup is in a folder that has to be chosen. The caller must answer the system's dialog. */
  readonly browse?: boolean;
  /** The values from the old site's emergency sheet. Omit them when restoring a data folder. */
  readonly sheet: Partial<SheetCodes>;
  /** For each event's name, how many tickets may have been sold since the backup. The default is the screen's suggestion. */
  readonly unseen?: Readonly<Record<string, number>>;
}

export async function restoreSite(page: Page, { backup, browse, sheet, unseen = {}, ...options }: RestoreOptions): Promise<SheetCodes> {
  await tapButtons(page, /^Restore/);
  if (browse) await tapButtons(page, /^Choose another folder/);
  const entry = page.getByRole('button', { name: backup }).first();
  await expect(entry).toBeVisible();
  await options.onStep?.('Choose a backup');
  await tap(entry);
  if (sheet.backupCode !== undefined) {
    await typeByTouch(page.getByLabel('Backup code'), sheet.backupCode);
    await confirmStep(page, options);
  }
  await expect(page.getByText(sheet.fingerprint ?? 'Is this your backup?')).toBeVisible();
  await options.onOpened?.();
  await tap(page.getByRole('checkbox'));
  await confirmStep(page, options);
  for (const [event, count] of Object.entries(unseen)) {
    const field = page.getByLabel(`${event}: `);
    await field.clear();
    await typeByTouch(field, String(count));
  }
  await confirmStep(page, options);
  await confirmCounter(page, options);
  return confirmSheet(page, options);
}

/** Taps the step's main button until the next step appears. The page ignores a tap that comes too soon, taking it for a double tap. */
async function confirmStep(page: Page, { onStep }: FlowOptions): Promise<void> {
  const heading = page.getByRole('heading', { level: 1 });
  const title = (await heading.textContent())!;
  await onStep?.(title);
  await expect(async () => {
    const submit = page.locator('main', { has: heading.getByText(title, { exact: true }) }).locator('[type="submit"]:enabled');
    if (await submit.isVisible()) await tap(submit);
    await expect(heading).not.toHaveText(title, { timeout: 1_000 });
  }).toPass({ timeout: 60_000 });
}

async function confirmCounter(page: Page, options: FlowOptions): Promise<void> {
  const box = page.getByRole('checkbox', { name: /^Full screen/ });
  if ((await box.isChecked()) !== (options.kioskMode ?? false)) await tap(box);
  await confirmStep(page, options);
}

async function confirmSheet(page: Page, { onStep }: FlowOptions): Promise<SheetCodes> {
  const [fingerprint, backupCode] = [
    (await page.getByTestId('sheet-fingerprint').textContent())!,
    (await page.getByTestId('sheet-backupCode').textContent())!,
  ];
  const [resetCode] = await page.getByTestId('sheet-resetCode').allTextContents();
  await onStep?.('Emergency sheet');
  expect(await finish(page, /^(Later|Start selling)$/)).toBeNull();
  return { fingerprint, backupCode, resetCode };
}

/** Taps a button that starts the kiosk. Returns null once the setup assistant has closed, or else the new error that it shows. */
async function finish(page: Page, name: string | RegExp): Promise<string | null> {
  const alert = page.getByRole('alert');
  const [oldAlert] = await alert.elementHandles();
  await tapButtons(page, name);
  const readError = async () => {
    await oldAlert?.waitForElementState('hidden');
    return alert.textContent({ timeout: 60_000 });
  };
  const error = await readError().catch(String);
  // A page in a separate Chromium may briefly show that Electron's page has closed.
  return page.isClosed() || /has been closed|Target closed/.test(error ?? '') ? null : error;
}
