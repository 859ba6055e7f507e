import { readdir } from 'node:fs/promises';
import path from 'node:path';
import { type Page, test } from '@playwright/test';
import type { TestCupsServer } from '../../main/io/printing/testing/cups';
import { PROFILES, ReceiptPrinter, readCodes } from '../../main/io/printing/testing/receiptPrinter';
import { BACKUP_EXTENSION, BACKUPS_FOLDER } from '../../main/maintenance/operator/backupFile';
import type { ClerkRequest } from '../../shared/commands/clerks/clerk.format';
import { expect } from '../harness/cluster';
import { call } from '../helpers/api';
import { scan } from '../helpers/boxOffice';
import { button, goToScreen, putInCart, resultPanel } from '../helpers/clerk';
import { createSite, type FlowOptions, joinSite, restoreSite } from '../helpers/firstScreen';
import { addKiosk, confirmSheetKept, enterManagerPin, finishFlow, openFlow, tapInFlow } from '../helpers/flows';
import { scanFirstCode } from '../helpers/paper';
import { addReceiptPrinter } from '../helpers/receiptPrinter';
import { tap, tapButtons } from '../helpers/touch';
import type { Venue } from './venue';

export const MANAGER = { name: 'Maria', pin: '4711' };

/** Saves a picture for the manual among the test's results. `npm run pictures` copies it from there. */
async function takePicture(page: Page, name: string): Promise<void> {
  await page.screenshot({ path: test.info().outputPath(`install-${name}.png`), animations: 'disabled' });
}

/** Returns the options that take pictures of a flow on the first screen. `names` has the pictures' names by the headings of the steps. */
function withPictures(page: Page, names: Readonly<Record<string, string>>): FlowOptions {
  return { onStep: async (heading) => (heading in names ? takePicture(page, names[heading]!) : undefined) };
}

/** Signs the manager in at a kiosk that has just started, and opens a shift. */
export async function openCounter(page: Page): Promise<void> {
  await expect(page.getByTestId('majority-bar')).toHaveAttribute('data-connection', 'selling');
  await tapButtons(page, MANAGER.name, ...MANAGER.pin, 'Sign in');
  await goToScreen(page, 'Shift', tap);
  await tapButtons(page, 'Open a shift', 'Open');
  await expect(page.getByTestId('shift-report')).toContainText('X report');
}

/** Returns the leader that a kiosk shows, or null if it shows none. */
async function readLeader(page: Page): Promise<number | null> {
  const leader = await page.getByTestId('majority-bar').getAttribute('data-leader');
  return leader === null ? null : Number(leader);
}

async function expectAdmitted(page: Page, code: string): Promise<void> {
  await goToScreen(page, 'Gate', tap);
  await expect(await scan(page, code)).toHaveAttribute('data-tone', 'good');
}

/** Creates a site on one machine under Wayland, sells a ticket on a receipt printer with 512 dots, and admits it. */
export async function sellUnderWayland(venue: Venue): Promise<void> {
  const printer = await ReceiptPrinter.start(PROFILES['Epson TM-T88V']);
  const disconnect = await venue.connectPrinter(1, printer);
  // The DevTools can work a hidden window too, so ask the compositor what it shows.
  const expectShown = (title: RegExp) => expect.poll(() => venue.user.listWaylandWindows()).toEqual([expect.stringMatching(title)]);
  try {
    const machine = await venue.switchOn(1);
    await expectShown(/^Quorum Kiosk$/);
    await createSite(await machine.firstScreen(), { name: 'Arena', manager: MANAGER, event: { name: 'Gala', capacity: 500, price: '12' } });
    const page = await machine.kiosk();
    await expectShown(/Kiosk 1/i);
    await openCounter(page);
    await addReceiptPrinter(page, printer);
    await goToScreen(page, 'Sell', tap);
    await putInCart(page, 1, tap);
    await tap(page.locator('.sell-button'));
    await expect(resultPanel(page)).toContainText('Printed');
    await expectAdmitted(page, readCodes(printer.pieces[1]!)[0]!);
  } finally {
    disconnect();
    await printer.close();
  }
}

/** What a manager does from the first start to a restore, by touches alone. It needs seven machines. No address is ever typed. */
export async function playStory(venue: Venue, printer: TestCupsServer, whileFiveRun: () => Promise<void>): Promise<void> {
  const kiosk = (id: number) => venue.machines.get(id)!.kiosk();
  const switchOn = async (id: number) => (await venue.switchOn(id)).firstScreen();

  /** Sells one ticket, which must get this number. Returns the code on the printed ticket. */
  async function sellTicket(id: number, number: number): Promise<string> {
    const page = await kiosk(id);
    const printedCount = (await printer.printedPages()).length;
    await goToScreen(page, 'Sell', tap);
    await putInCart(page, 1, tap);
    await tap(page.locator('.sell-button'));
    await expect(resultPanel(page).locator('.result-tickets')).toHaveText(`Ticket ${number}`);
    await expect.poll(() => printer.printedPages(), { intervals: [100] }).toHaveLength(printedCount + 1);
    return scanFirstCode((await printer.printedPages()).at(-1)!, test.info().outputPath('scan'));
  }

  /** Lets a new machine join with a code from the kiosk `inviter`. */
  async function join(id: number, name: string, inviter: number): Promise<void> {
    const [firstScreen, inviterPage] = await Promise.all([switchOn(id), kiosk(inviter)]);
    await addKiosk(inviterPage, MANAGER.pin, async ({ code }) => {
      if (id === 2) await takePicture(inviterPage, 'add-kiosk');
      await joinSite(firstScreen, { code, name, ...withPictures(firstScreen, id === 2 ? { 'The code of your site': 'join' } : {}) });
    });
    await openCounter(await kiosk(id));
  }

  const sheet = await test.step('a site is created', async () => {
    const page = await switchOn(1);
    await expect(page.getByRole('button', { name: /^Create a site/ })).toBeVisible();
    await takePicture(page, 'first-screen');
    const codes = await createSite(page, {
      name: 'Arena',
      manager: MANAGER,
      event: { name: 'Gala', capacity: 500, price: '12' },
      ...withPictures(page, { 'Your site': 'create', 'Emergency sheet': 'emergency-sheet' }),
    });
    await openCounter(await kiosk(1));
    return codes;
  });
  const office = await kiosk(1);

  const oldTicket = await test.step('two machines join, and all three sell', async () => {
    await join(2, 'North', 1);
    await join(3, 'South', 1);
    await sellTicket(1, 1);
    await sellTicket(2, 2);
    return sellTicket(3, 3);
  });

  await test.step('two more join, one of them through a kiosk that has joined itself', async () => {
    await join(4, 'East', 1);
    await join(5, 'West', 2);
    await sellTicket(5, 4);
    await whileFiveRun();
  });

  const listBackups = async () => (await readdir(path.join(venue.stick, BACKUPS_FOLDER))).filter((name) => name.endsWith(BACKUP_EXTENSION));
  const expectReady = async (count: number, verdict = 'everything is ready') => {
    await goToScreen(office, 'Kiosks', tap);
    await tapButtons(office, 'Ready for tonight?');
    await expect(office.getByTestId('ready-site')).toContainText(new RegExp(`${verdict}.*with ${count} of ${count} kiosk`));
    await expect(office.locator('[data-switch-off]')).toHaveCount(count);
  };

  await test.step('a stick is chosen for the backups, and five kiosks are ready', async () => {
    // A site with a single manager is not quite ready.
    const action: ClerkRequest['action'] = { kind: 'add', target: 'tom', name: 'Tom', permissions: ['clerks'], pin: '8316' };
    await call(office, 'approve', { request: { op: 'clerk', action, id: 'tom' }, approval: { clerk: 'maria', pin: MANAGER.pin } });
    await call(office, 'acknowledge', 'tom');
    await venue.plugStickInto(1);
    await goToScreen(office, 'Kiosks', tap);
    await tapButtons(office, 'Backups', 'Choose a place');
    await enterManagerPin(office, MANAGER.pin);
    await confirmSheetKept(office);
    await tapButtons(office, 'BACKUP');
    await expect(office.getByRole('dialog')).toContainText('Last good backup');
    await expect(office.getByTestId('backup')).toBeHidden();
    await takePicture(office, 'backups');
    await tapButtons(office, 'Close');
    await expectReady(5);
    await takePicture(office, 'ready');
    await tapButtons(office, 'Back to the kiosks');
  });

  await test.step('a stolen kiosk sells no more, and the ticket that it has printed is admitted', async () => {
    const ticket = await sellTicket(4, 5);
    await openFlow(office, 4, 'Stolen', MANAGER.pin);
    await expect(button(office, 'Mark as stolen')).toBeEnabled();
    await takePicture(office, 'stolen');
    await tapInFlow(office, 'Mark as stolen');
    await finishFlow(office, 'Kiosk 4 (East) is locked out');
    const thief = await kiosk(4);
    await expect(thief.locator('body')).toContainText('was marked as stolen');
    await putInCart(thief, 1, tap);
    await expect(thief.locator('.sell-button')).toBeDisabled();
    await expectAdmitted(await kiosk(3), ticket);
    await sellTicket(2, 6);
  });

  await test.step('a closed shift is backed up, the reset code is renewed, and only the theft and its shift are left over', async () => {
    const backupCount = (await listBackups()).length;
    const page = await kiosk(2);
    await goToScreen(page, 'Shift', tap);
    await tapButtons(page, 'Count and close');
    await tap(page.getByRole('spinbutton', { name: 'Other amount' }));
    await tapButtons(page, ...'24', 'Close the shift');
    await expect(page.getByTestId('shift-report')).toContainText('Z report');
    await expect.poll(listBackups).toHaveLength(backupCount + 1);
    await tapButtons(office, 'Backups', 'Emergency sheet');
    await enterManagerPin(office, MANAGER.pin);
    // The dialog grows when the sheet arrives, which moves its buttons.
    await expect(office.getByTestId('sheet-backupCode')).toHaveText(sheet.backupCode);
    await tapButtons(office, 'New reset code', 'Continue');
    await expect(office.getByTestId('sheet-resetCode')).toBeVisible();
    await tapButtons(office.getByRole('dialog', { name: 'Emergency sheet' }), 'Close');
    await tapButtons(office.getByRole('dialog', { name: 'Backups' }), 'Close');
    await expectReady(4, '2 things need attention');
    await expect(office.getByTestId('ready-site')).toContainText(/is still open at kiosk 4, which is out of service.*New incident/);
  });

  await test.step('the leader dies, and the others sell on', async () => {
    await expect.poll(() => readLeader(office)).not.toBeNull();
    const leader = (await readLeader(office))!;
    // Kiosk 2 has closed its shift, and kiosk 4 is stolen.
    const seller = leader === 3 ? 5 : 3;
    await venue.machines.get(leader)!.process.end();
    const page = await kiosk(seller);
    await expect.poll(async () => (await readLeader(page)) ?? leader, { intervals: [100] }).not.toBe(leader);
    await sellTicket(seller, 7);
  });

  await test.step('all machines die; a new one restores the site from the stick, sells, and admits an old ticket', async () => {
    await venue.cutPower();
    await venue.plugStickInto(6);
    const page = await switchOn(6);
    const pictures = withPictures(page, { 'Is this your backup?': 'restore' });
    await restoreSite(page, { backup: /BACKUP/, sheet, unseen: { Gala: 7 }, ...pictures });
    await openCounter(await kiosk(6));
    // After a restore, tickets are sold from the other end.
    await sellTicket(6, 500);
    await expectAdmitted(await kiosk(6), oldTicket);
  });

  await test.step('another machine joins the restored site, and sells', async () => {
    await join(7, 'North', 6);
    await sellTicket(7, 499);
  });
}
