import type { Locator, Page } from '@playwright/test';
import { expect } from '../harness/cluster';
import { expectCleanLayout } from './looks';
import { tap, tapButtons, typeByTouch } from './touch';

/**
 * The guided flows of the Kiosks screen, by touches alone. `pin` is the manager's PIN, or null at a kiosk that knows no clerks. The layout
 * of every step is checked on the way.
 */

type Pin = string | null;

/** The last ticket numbers, by the events' names. */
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

async function showKiosks(page: Page): Promise<void> {
  await tapButtons(page.getByRole('navigation'), 'Kiosks');
}

export async function tick(page: Page, label: string | RegExp): Promise<void> {
  await tap(flowDialog(page).locator('label', { hasText: label }));
}

async function enterNumbers(page: Page, numbers: TicketNumbers): Promise<void> {
  for (const [event, number] of Object.entries(numbers)) await typeByTouch(flowDialog(page).getByLabel(`${event}:`), String(number));
}

/** Opens a flow from a kiosk's card, and returns its dialog. */
export async function openFlow(
  page: Page,
  kiosk: number,
  name: 'Replace' | 'Retire' | 'Stolen' | 'Change address' | 'Rejoin' | 'Leave the site',
  pin: Pin,
): Promise<Locator> {
  await showKiosks(page);
  await tapButtons(page, `More for kiosk ${kiosk}`);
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

/** Reads the invitation that Add kiosk or Replace shows. */
export async function readInvitation(page: Page): Promise<Invitation> {
  const code = (await page.getByTestId('invitation-code').textContent())!.trim();
  return { code, address: (await page.getByTestId('invitation-address').first().textContent())! };
}

/** Adds a kiosk, and waits until it votes. `join` enters the invitation at the new machine. */
export async function addKiosk(page: Page, pin: Pin, join: (invitation: Invitation) => Promise<unknown>): Promise<void> {
  await join(await invite(page, pin));
  await finishFlow(page, 'is a member');
}

/** Opens Add kiosk, and leaves its dialog open. */
export async function invite(page: Page, pin: Pin): Promise<Invitation> {
  await showKiosks(page);
  await tapButtons(page, 'Add kiosk');
  await enterManagerPin(page, pin);
  return readInvitation(page);
}

interface RetireOptions {
  /** Set if the kiosk does not answer. */
  readonly isOff?: boolean;
  /** Set if it leaves a reserve behind, which is then written off. */
  readonly soldUpTo?: TicketNumbers;
}

export async function retireKiosk(page: Page, kiosk: number, pin: Pin, options: RetireOptions = {}): Promise<void> {
  await openFlow(page, kiosk, 'Retire', pin);
  await confirmRetirement(page, options);
}

/** Completes Retire, or the second half of Replace. */
export async function confirmRetirement(page: Page, { isOff = false, soldUpTo }: RetireOptions): Promise<void> {
  if (isOff) await tick(page, 'We have the machine');
  await tapInFlow(page, 'Retire');
  if (soldUpTo === undefined) return finishFlow(page, 'is retired');
  await tapInFlow(page, 'Write off');
  await enterNumbers(page, soldUpTo);
  await tick(page, 'can never sell again');
  await tapInFlow(page, 'Write off');
  await finishFlow(page, 'The reserve is written off');
}

/** Enters a kiosk as stolen, and afterwards those of the kiosks that it has enrolled that are in `enrolled`. The dialog stays open. */
export async function enterAsStolen(page: Page, kiosk: number, pin: Pin, enrolled: readonly number[] = []): Promise<void> {
  const dialog = await openFlow(page, kiosk, 'Stolen', pin);
  for (const id of enrolled) await expect(dialog).toContainText(`Kiosk ${id}`);
  await tapInFlow(page, 'Enter as stolen');
  await expect(page.getByTestId('flow-done')).toContainText('is locked out');
  if (enrolled.length === 0) return;
  // The question is not repeated until the flow is opened again.
  await expect(dialog.getByRole('checkbox')).toHaveCount(0);
  await tapInFlow(page, 'Close');
  await openFlow(page, kiosk, 'Stolen', pin);
  for (const id of enrolled) await tick(page, new RegExp(`^Kiosk ${id}\\b`));
  await tapInFlow(page, 'Enter these as stolen too');
  for (const id of enrolled) await expect(page.getByTestId(`kiosk-${id}`)).toContainText('Stolen');
}

export async function changeAddress(page: Page, kiosk: number, pin: Pin, address: string): Promise<void> {
  const dialog = await openFlow(page, kiosk, 'Change address', pin);
  await typeByTouch(dialog.getByLabel('New address'), address);
  await tapInFlow(page, 'Save');
}

/** Completes Recover, whose dialog is open. `off` lists the missing kiosks that are not stolen. */
export async function confirmRecovery(page: Page, off: readonly number[], lastSeen: TicketNumbers): Promise<void> {
  for (const id of off) await tick(page, new RegExp(`^Kiosk ${id}\\b`));
  await tapInFlow(page, 'Continue');
  await enterNumbers(page, lastSeen);
  await tapInFlow(page, 'Recover');
  await finishFlow(page, 'The site is recovered');
}

/** Completes Rejoin, whose dialog is open. The kiosk then restarts. */
export async function confirmRejoin(page: Page): Promise<void> {
  await tick(page, 'Another kiosk of this site is running');
  await tapInFlow(page, 'Set aside and restart');
}

/** Lets a kiosk leave its site. It then restarts with the first screen. */
export async function leaveSite(page: Page, kiosk: number, pin: Pin, { erase = false, isMember = false } = {}): Promise<void> {
  await openFlow(page, kiosk, 'Leave the site', pin);
  if (erase) await tick(page, 'Erase for good');
  if (isMember) await tick(page, 'Leave all the same');
  await tapInFlow(page, erase ? 'Erase and leave' : 'Leave');
}
