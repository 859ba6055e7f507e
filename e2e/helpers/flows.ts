import type { Locator, Page } from '@playwright/test';
import { expect } from '../harness/cluster';
import { goToScreen } from './clerk';
import { expectCleanLayout } from './looks';
import { tap, tapButtons, typeByTouch } from './touch';

/**
 * Drives the guided flows of the Kiosks screen by touch alone, and checks the layout of every step. In all helpers, `pin` is the manager's
 * PIN, or null if the kiosk knows no clerks.
 */

type Pin = string | null;

/** For each event's name, how many tickets may have been sold unseen. */
type TicketNumbers = Readonly<Record<string, number>>;

export function flowDialog(page: Page): Locator {
  return page.locator('dialog.flow');
}

/** Checks the layout of the current step, and taps one of its buttons. */
export async function tapInFlow(page: Page, name: string | RegExp): Promise<void> {
  const button = flowDialog(page).getByRole('button', { name, exact: true });
  await expect(button).toBeEnabled();
  await expectCleanLayout(page, `the step with ${name}`);
  await tap(button);
}

/** Waits for a flow's message of success, and closes its dialog. */
export async function finishFlow(page: Page, text: string | RegExp): Promise<void> {
  await expect(page.getByTestId('flow-done')).toContainText(text);
  await tapInFlow(page, 'Close');
  await expect(flowDialog(page)).toBeHidden();
}

export async function enterManagerPin(page: Page, pin: Pin): Promise<void> {
  if (pin !== null) await tapButtons(page.getByRole('dialog'), ...pin, 'Continue');
}

/** Confirms that the emergency sheet is kept, as a manager must before choosing a kiosk's first place for backups. */
export async function confirmSheetKept(page: Page): Promise<void> {
  const dialog = page.getByRole('dialog', { name: 'Emergency sheet' });
  await expect(dialog.getByTestId('sheet-backupCode')).toBeVisible();
  await expect(dialog.getByRole('button', { name: 'Continue', disabled: false })).toHaveCount(0);
  await expectCleanLayout(page, 'the emergency sheet');
  await tap(dialog.getByRole('checkbox'));
  await tapButtons(dialog, 'Continue');
}

export async function tick(page: Page, label: string | RegExp): Promise<void> {
  await tap(flowDialog(page).locator('label', { hasText: label }));
}

async function enterNumbers(page: Page, numbers: TicketNumbers): Promise<void> {
  for (const [event, number] of Object.entries(numbers)) {
    const field = flowDialog(page).getByLabel(`${event}:`);
    await field.clear();
    await typeByTouch(field, String(number));
  }
}

/** Opens a flow from a kiosk's row, and returns its dialog. */
export async function openFlow(
  page: Page,
  kiosk: number,
  name: 'Make leader' | 'Replace' | 'Retire' | 'Stolen' | 'Change address' | 'Restore' | 'Start over',
  pin: Pin,
): Promise<Locator> {
  await goToScreen(page, 'Kiosks', tap);
  const former = page.locator('.fold:not([open])', { has: page.getByTestId(`kiosk-${kiosk}`) });
  await expect(page.getByTestId(`kiosk-${kiosk}`)).toBeAttached();
  if (await former.isVisible()) await tap(former.locator('summary'));
  await tapButtons(page, new RegExp(`^More for kiosk ${kiosk} `));
  await tapInFlow(page, new RegExp(`^${name}`));
  await enterManagerPin(page, pin);
  return flowDialog(page);
}

/** Opens the flow that a notice offers. */
export async function openFlowFromNotice(page: Page, label: string | RegExp, pin: Pin): Promise<void> {
  await tap(page.locator('.notices-open'));
  await tapButtons(page.getByRole('dialog', { name: 'Messages' }), label);
  await enterManagerPin(page, pin);
}

export interface Invitation {
  readonly code: string;
  readonly address: string;
}

/** Reads the invitation from the open "Add kiosk" or "Replace" dialog. */
export async function readInvitation(page: Page): Promise<Invitation> {
  const code = (await page.getByTestId('invitation-code').textContent())!.trim();
  return { code, address: (await page.getByTestId('invitation-address').first().textContent())! };
}

/** Adds a kiosk, and waits until it votes. The `join` callback must enter the invitation on the new machine. */
export async function addKiosk(page: Page, pin: Pin, join: (invitation: Invitation) => Promise<unknown>): Promise<void> {
  await join(await invite(page, pin));
  await finishFlow(page, 'sells, and has a vote');
}

/** Opens the "Add kiosk" dialog and returns its invitation. The dialog stays open. */
export async function invite(page: Page, pin: Pin, votes = true): Promise<Invitation> {
  await goToScreen(page, 'Kiosks', tap);
  await tapButtons(page, 'Add kiosk');
  await enterManagerPin(page, pin);
  await tapInFlow(page, votes ? /^(Always on|With a vote)/ : /^(Sometimes off|Without a vote)/);
  return readInvitation(page);
}

interface RetireOptions {
  /** True if the kiosk to retire is not running. */
  readonly isOff?: boolean;
  /** If true, the retired kiosk's reserve, which has one event, is put back on sale. */
  readonly isUnsold?: boolean;
}

export async function retireKiosk(page: Page, kiosk: number, pin: Pin, options: RetireOptions = {}): Promise<void> {
  await openFlow(page, kiosk, 'Retire', pin);
  await confirmRetirement(page, options);
}

/** Completes the open "Retire" dialog, which is also the second half of the "Replace" flow. */
export async function confirmRetirement(page: Page, { isOff = false, isUnsold = false }: RetireOptions): Promise<void> {
  if (isOff) await tick(page, 'We have the machine');
  await tapInFlow(page, 'Retire');
  await (isUnsold ? confirmWriteOff(page) : finishFlow(page, 'is retired'));
}

/** Writes off the reserve of a kiosk that the open dialog has retired. */
async function confirmWriteOff(page: Page): Promise<void> {
  await tapInFlow(page, 'Put back on sale');
  await tick(page, 'None were sold');
  await tick(page, 'can never sell again');
  await tapInFlow(page, 'Put back on sale');
  await finishFlow(page, 'Back on sale');
}

/** Marks `kiosk` as stolen. Then it also marks the kiosks in `enrolled`, which joined through the stolen one. The dialog stays open. */
export async function enterAsStolen(page: Page, kiosk: number, pin: Pin, enrolled: readonly number[] = []): Promise<void> {
  const dialog = await openFlow(page, kiosk, 'Stolen', pin);
  for (const id of enrolled) await expect(dialog).toContainText(`Kiosk ${id}`);
  await tapInFlow(page, 'Mark as stolen');
  await expect(page.getByTestId('flow-done')).toContainText('is locked out');
  if (enrolled.length === 0) return;
  // The dialog does not ask about the enrolled kiosks a second time until it is reopened.
  await expect(dialog.getByRole('checkbox')).toHaveCount(0);
  await tapInFlow(page, 'Close');
  await openFlow(page, kiosk, 'Stolen', pin);
  for (const id of enrolled) await tick(page, new RegExp(`^Kiosk ${id}\\b`));
  await tapInFlow(page, 'Mark these as stolen too');
  for (const id of enrolled) await expect(page.getByTestId(`kiosk-${id}`)).toContainText('Stolen');
}

export async function changeAddress(page: Page, kiosk: number, pin: Pin, address: string): Promise<void> {
  const dialog = await openFlow(page, kiosk, 'Change address', pin);
  await typeByTouch(dialog.getByLabel('New address'), address);
  await tapInFlow(page, 'Save');
}

/** Completes the open "Recover" dialog. `off` lists the missing kiosks, except those that are marked as stolen. */
export async function confirmRecovery(page: Page, off: readonly number[], unseen: TicketNumbers): Promise<void> {
  for (const id of off) await tick(page, new RegExp(`^Kiosk ${id}\\b`));
  await tapInFlow(page, 'Continue');
  await enterNumbers(page, unseen);
  await tapInFlow(page, 'Recover');
  await finishFlow(page, 'The site is recovered');
}
