import { expect, test } from './harness/cluster';
import { executeOk } from './helpers/api';
import { eventTile, goToScreen, openKioskWithShift, press, resize, saveExportsHere, selectSale, signIn, signOut } from './helpers/clerk';
import { auditScreen } from './helpers/looks';

const GAME = "Men's Soccer vs. California State University, Fullerton";
const CATEGORIES = [
  { id: 'adult', name: 'Adult', price: 1_500 },
  { id: 'student', name: 'UCSB Student', price: 0 },
  { id: 'youth', name: 'Youth (12 and under)', price: 700 },
  { id: 'senior', name: 'Senior / Military', price: 1_000 },
  { id: 'guest', name: 'Player guest', price: 0 },
];

test('Reports says how much came in cash, who got in for free and how many came, for any dates', async ({ soloSite }) => {
  const { app, page } = await openKioskWithShift(soloSite);
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await resize(app, page, 1_024, 600);
  const dialog = page.getByRole('dialog').last();
  const line = (category: string, n: number) => ({ event: 'game', category, n });
  await executeOk(page, {
    op: 'event',
    action: { kind: 'create', event: { id: 'game', name: GAME, capacity: 500, categories: CATEGORIES } },
  });
  await executeOk(page, { op: 'clerk', action: { kind: 'add', target: 'ann', name: 'Ann', pin: '2222', permissions: ['sell'] } });
  await executeOk(page, { op: 'buy', items: [line('adult', 2), line('student', 3)], payment: { kind: 'split', cash: 1_000 } });
  await executeOk(page, { op: 'buy', items: [line('youth', 1)] });

  await test.step('a comp needs a name and a manager', async () => {
    await goToScreen(page, 'Events');
    await press(page, `Edit ${GAME}`);
    await dialog.getByLabel('Comp: price 5').check();
    await auditScreen(page, 'comp-price');
    await press(dialog, 'Save');
    await expect(dialog).toBeHidden();
    expect(await soloSite.ask(1, { op: 'buy', items: [line('guest', 1)] })).toMatchObject({ said: { code: 'comp_needs_guest' } });
    await signOut(page, 'Maria');
    await signIn(page, 'Ann', '2222');
    await goToScreen(page, 'Sell');
    const sellComps = async () => {
      await page.locator('.sell-button').click();
      await dialog.getByLabel('Name of the guest').fill('Rosa Villanueva-Ortega');
      await press(dialog, 'Continue');
      await expect(page.getByTestId('approval-subject')).toHaveText('Comps for Rosa Villanueva-Ortega2 × Player guest');
    };
    await eventTile(page, 'Fullerton').click();
    await press(page, /^Player guest/, '2');
    await sellComps();
    await press(dialog, 'Cancel');
    await expect(page.getByTestId('cart')).toContainText('Comps need the approval of a manager');
    await auditScreen(page, 'comp-unapproved');
    await sellComps();
    await dialog.getByLabel('PIN').fill('4711');
    await press(dialog, 'Approve');
    await press(page, 'Later');
    await expect(await selectSale(page)).toContainText('Comps for Rosa Villanueva-Ortegaapproved by Maria');
  });

  await signOut(page, 'Ann');
  await signIn(page, 'Maria', '4711');
  await goToScreen(page, 'Reports');
  await page.getByLabel('Period').selectOption('Dates');
  const table = (name: string) => page.getByRole('table', { name }).locator('tbody');
  /** The values of a table that has only one row. */
  const single = (name: string) => page.locator(`[data-table="${name}"] tbody :is(th, td)`);
  await expect(page.locator('.tiles')).toHaveText(
    'Net revenue$37.00Cash$17.00Card$20.00Tickets sold8in 3 salesTickets refunded0Free tickets5comps: 2',
  );
  await expect(page.locator('.tiles')).toBeInViewport({ ratio: 1 });
  await expect(single('Comps')).toHaveText([/^Rosa Villanueva-Ortega.*approved by Maria$/, '2', '0']);
  await expect(single('Attendance').first()).toBeHidden();
  await auditScreen(page, 'reports-small');
  await press(page, 'Attendance');
  await expect(single('Attendance')).toHaveText([`${GAME}No date`, '8', '0', '–']);
  await expect(single('Attendance').first()).toBeInViewport({ ratio: 1 });
  await press(page, 'Revenue');
  await resize(app, page, 1_366, 768);
  await auditScreen(page, 'reports-large');
  await saveExportsHere(page);

  await test.step('the gate and Reports say how many students came, and the scans are exported without codes', async () => {
    const codes = ['912345671', '912345672', '912345673'];
    await executeOk(page, { op: 'list', action: { kind: 'import', name: 'Student cards', events: ['game'], codes } });
    await goToScreen(page, 'Gate');
    for (const code of codes.slice(1)) await executeOk(page, { op: 'admit', code });
    await executeOk(page, { op: 'admit', ticket: { event: 'game', number: 1 } });
    const game = page.getByTestId('gate-events').locator('li', { hasText: GAME });
    await expect(game).toContainText(/3 inside · \d+ sold \+ 3 on lists/);
    const kinds = 'Adult12UCSB Student03Youth (12 and under)01Player guest02Student cardsGuest list23';
    await resize(app, page, 560, 860);
    await auditScreen(page, 'gate-kinds');
    await press(game, 'Who came?');
    await expect(dialog).toContainText('3 admitted · 3 inside');
    await expect(table('By price or list')).toHaveText(kinds);
    await auditScreen(page, 'gate-attendance');
    await press(dialog, 'Close');
    await resize(app, page, 1_366, 768);
    await goToScreen(page, 'Reports');
    await press(page, 'Attendance');
    await expect(single('Attendance')).toHaveText([`${GAME}No date · 7 not in yet`, '8', '3', '3', '–']);
    await expect(table('By price or list')).toHaveText(kinds);
    await expect(single('By gate').last()).toHaveText('3');
    await expect(page.locator('[data-table="By quarter hour"]')).toBeVisible();
    await auditScreen(page, 'reports-attendance');
    await press(page, 'Scans (CSV)');
    await expect(page.getByTestId('toast')).toContainText(/3 rows.*-scans-/);
  });

  await page.getByLabel('From', { exact: true }).fill('2020-12-01');
  await page.getByLabel('To', { exact: true }).fill('2020-12-31');
  await goToScreen(page, 'Sell');
  await goToScreen(page, 'Reports');
  await expect(page.getByTestId('report')).toContainText('No sales in this period');
  await press(page, 'CSV');
  await expect(page.getByTestId('toast')).toContainText('report-2020-12-01-2020-12-31.csv');
});

test('turning the page of a long table shows the start of the new page, also if that is a short one', async ({ soloSite }) => {
  const { app, page } = await openKioskWithShift(soloSite);
  await resize(app, page, 1_024, 600);
  for (let index = 0; index < 110; index += 1) {
    const event = { id: `game-${index}`, name: `Game ${index}`, capacity: 5, categories: CATEGORIES };
    await soloSite.askUntilOk(1, { op: 'event', action: { kind: 'create', event } });
    await soloSite.askUntilOk(1, { op: 'buy', items: [{ event: event.id, n: 1 }] });
  }
  await goToScreen(page, 'Reports');
  const table = page.locator('[data-table]:has(.pager)').first();
  for (const button of ['Next page', 'Previous page']) {
    await press(table, button);
    await expect(table.locator('thead')).toBeInViewport({ ratio: 0.9 });
    await expect(table.locator('tbody tr').first()).toBeInViewport({ ratio: 0.9 });
  }
});
