import type { ElectronApplication, Page } from '@playwright/test';
import { CALL_CHANNEL } from '../shared/api/ipc';
import { PERMISSIONS } from '../shared/constants';
import { buildCalendar, buildGame } from '../shared/testing/calendar';
import { DEPTH } from '../shared/testing/depth';
import { expect, NIGHTLY, test } from './harness/cluster';
import { call, saveSettings } from './helpers/api';
import { button, clerkChip, enterPin, goToScreen, press, type ScreenName, scanBarcode, selectSale, typeAmount } from './helpers/clerk';
import { enterManagerPin } from './helpers/flows';
import { auditScreen } from './helpers/looks';
import { pressInRow } from './helpers/manage';

/** No lock, outage or stray key loses what was typed, and no colleague sees it. Each form has its own clerk, so all are open at once. */

const PIN = '4711';
const TEXT = 'Typed 17';

interface Form {
  readonly name: string;
  readonly screen: ScreenName;
  /** The buttons that open the form, or a function that does. */
  readonly open?: readonly (string | RegExp)[] | ((page: Page) => Promise<unknown>);
  /** Makes an entry. By default, `TEXT` is typed into the first text field. */
  readonly enter?: (page: Page) => Promise<unknown>;
  /** Whether a manager's PIN comes first, also after each lock. */
  readonly isGuarded?: true;
}

const topDialog = (page: Page) => page.locator('dialog[open]').last();
const amount = (label: string, cents: number) => (page: Page) => typeAmount(page, label, cents);
const tick = (page: Page) => topDialog(page).getByRole('checkbox').last().click();
const ofSale =
  (...buttons: string[]) =>
  async (page: Page) => {
    await press(await selectSale(page, 1), buttons[0]!);
    await press(page, ...buttons.slice(1));
  };
const withFile =
  (first: readonly string[], name: string, buffer: Buffer, ...then: string[]) =>
  async (page: Page) => {
    await press(page, ...first);
    await page.locator('[type=file]').setInputFiles({ name, mimeType: 'text/plain', buffer });
    await expect(topDialog(page)).toContainText(name);
    await press(page, ...then);
  };
const CALENDAR = buildCalendar(buildGame('a', 'Cup', ':20900109T190000'));

const ALL_FORMS: readonly Form[] = [
  { name: 'count', screen: 'Shift', open: ['Count and close'], enter: amount('Other amount', 38_000) },
  { name: 'pay in', screen: 'Shift', open: ['Pay in'], enter: amount('Amount', 1_250) },
  { name: 'recount', screen: 'Shift', open: (page) => press(page, /Z report 1/, 'Recount'), enter: amount('Recounted', 17_000) },
  { name: 'pay out', screen: 'Shift', open: ['Pay out'] },
  { name: 'safe drop', screen: 'Shift', open: ['Safe drop'], enter: amount('Amount', 2_000) },
  { name: 'starting cash', screen: 'Shift', open: ['Correct the starting cash'], enter: (page) => press(page, '7') },
  {
    name: 'guest of a comp',
    screen: 'Sell',
    open: (page) => press(page, /^Adult/, /^Guest/).then(() => page.locator('.sell-button').click()),
  },
  // These two use the cart of the form above, because a form closes if a colleague changes its cart.
  { name: 'cash received', screen: 'Sell', open: ['Other amount'], enter: amount('Cash received', 300) },
  { name: 'quantity', screen: 'Sell', open: ['More'], enter: (page) => press(page, '7') },
  { name: 'new hold', screen: 'Will-call', open: ['New hold'] },
  { name: 'search of holds', screen: 'Will-call' },
  { name: 'refund', screen: 'Sales', open: ofSale('Refund'), enter: (page) => press(page, 'Wrong tickets') },
  { name: 'replacement', screen: 'Sales', open: ofSale('Replace'), enter: (page) => press(page, /^No\. 2 · /) },
  { name: 'payment', screen: 'Sales', open: ofSale('Edit payment', 'Part in cash'), enter: amount('Part in cash', 500) },
  {
    name: 'refund that is due',
    screen: 'Sales',
    open: (page) => press(page.getByTestId('refunds'), 'Refund').then(() => press(page, /^Refund sale/)),
  },
  { name: 'receipt printer', screen: 'Printing', open: [/^Add a receipt printer/] },
  { name: 'ticket number', screen: 'Gate', open: ['Number or name'], enter: (page) => press(page, '7') },
  { name: 'new package', screen: 'Events', open: ['Packages', 'New package'] },
  { name: 'new event', screen: 'Events', open: ['New event'] },
  {
    name: 'prices of other events',
    screen: 'Events',
    open: async (page) => {
      await press(page, 'Edit final');
      await page.getByLabel('Amount of price 1').fill('13');
      await press(page, 'Save');
      await button(page, 'Skip').waitFor();
    },
    enter: (page) => press(page, 'Select all'),
  },
  {
    name: 'games to import',
    screen: 'Events',
    open: withFile(['Import calendar'], 'a.ics', CALENDAR),
    enter: (page) => press(page, 'Select all'),
  },
  { name: 'prices to import', screen: 'Events', open: withFile(['Import calendar'], 'a.ics', CALENDAR, 'Select all', 'Continue') },
  {
    name: 'new guest list',
    screen: 'Events',
    open: withFile(['Guest lists', 'New guest list'], 'a.csv', Buffer.from('Code\nA-1000001\n'), 'Continue'),
  },
  { name: 'guest list', screen: 'Events', open: ['Guest lists', 'Edit Staff'], enter: tick },
  {
    name: 'card',
    screen: 'Events',
    open: (page) => press(page, 'Guest lists').then(() => pressInRow(page, 'Staff', 'Teach a card: Staff')),
  },
  { name: 'clerk', screen: 'Clerks', open: ['Edit colleague'] },
  { name: 'new clerk', screen: 'Clerks', open: ['New clerk'] },
  { name: 'venue', screen: 'Kiosks', open: ['Edit: Name, time zone, region'], isGuarded: true },
  { name: 'address', screen: 'Kiosks', open: [/^More for kiosk 2 /, /^Change address/], isGuarded: true },
  {
    name: 'backup folder',
    screen: 'Kiosks',
    open: ['Backups', 'Choose a place'],
    isGuarded: true,
    enter: async (page) => {
      await tick(page);
      await press(page, 'Continue', 'Use a folder');
      await topDialog(page).getByRole('textbox').fill(TEXT);
    },
  },
  { name: 'search of the log', screen: 'Log' },
  { name: 'command', screen: 'Console' },
];
/** The forms keep their entries in the same way. The nightly run takes all, and any other run one of each kind. */
const SAMPLED_FORMS = [
  'count',
  'pay in',
  'guest of a comp',
  'refund',
  'ticket number',
  'games to import',
  'new clerk',
  'backup folder',
  'command',
];
const FORMS = ALL_FORMS.filter(({ name }) => DEPTH === 'nightly' || SAMPLED_FORMS.includes(name));

/** Returns the entries in the topmost dialog, or else on the screen, and the number of open dialogs. */
function readEntries(page: Page) {
  return page.evaluate(() => {
    const dialogs = [...document.querySelectorAll('dialog[open]')];
    const top = document.elementFromPoint(innerWidth / 2, innerHeight / 2)?.closest('dialog') ?? document.querySelector('main')!;
    const fields = top.querySelectorAll<HTMLInputElement>(
      'input:not([type=password]), select, [role=spinbutton], :is(.choice, .list-row-main)[aria-pressed=true]',
    );
    const values = [...fields].map((field) =>
      ['checkbox', 'radio'].includes(field.type) ? field.checked : field.matches('input, select') ? field.value : field.textContent,
    );
    return { dialogs: dialogs.length, values };
  });
}

/** Makes these routes fail from now on, and no others. */
function failRoutes(app: ElectronApplication, routes: readonly string[]): Promise<void> {
  return app.evaluate(
    ({ ipcMain }, { channel, routes }) => {
      type Handler = ((event: unknown, route: string, argument: unknown) => unknown) & { original?: Handler };
      const handlers = (ipcMain as unknown as { _invokeHandlers: Map<string, Handler> })._invokeHandlers;
      const original = handlers.get(channel)!.original ?? handlers.get(channel)!;
      const handle: Handler = (event, route, argument) => original(event, routes.includes(route) ? 'unknown' : route, argument);
      handlers.set(channel, Object.assign(handle, { original }));
    },
    { channel: CALL_CHANNEL, routes },
  );
}

test('every form keeps its entries, for its own clerk only', NIGHTLY, async ({ cluster }) => {
  const { app, page } = await cluster.openSite(1);
  await page.emulateMedia({ reducedMotion: 'reduce' });
  const clerks = [...FORMS.map((_, index) => `c${index}`), 'colleague'];
  for (const id of clerks)
    await cluster.askUntilOk(1, { op: 'clerk', action: { kind: 'add', target: id, name: id, pin: PIN, permissions: [...PERMISSIONS] } });
  const categories = [
    { id: 'adult', name: 'Adult', price: 1_200 },
    { id: 'guest', name: 'Guest', price: 0, comp: true as const },
  ];
  for (const request of [
    { op: 'shift', action: { kind: 'open', float: 10_000 } },
    { op: 'shift', action: { kind: 'close', counted: 10_000 } },
    { op: 'shift', clerk: 'c0', action: { kind: 'open', float: 10_000 } },
    {
      op: 'event',
      action: { kind: 'create', event: { id: 'derby', name: 'Derby', capacity: 50, starts: '2090-01-01T19:00:00Z', categories } },
    },
    { op: 'buy', items: [{ event: 'derby', category: 'adult', n: 2 }] },
    { op: 'buy', items: [{ event: 'match', n: 2 }] },
    { op: 'event', action: { kind: 'cancel', event: 'match' } },
    { op: 'event', action: { kind: 'close', event: 'final' } },
    { op: 'list', action: { kind: 'import', name: 'Staff', events: ['derby'], codes: ['B-1000001'] } },
  ] as const)
    await cluster.askUntilOk(1, request as Parameters<typeof cluster.ask>[1]);
  await cluster.runClient(1, ['event', 'change', 'derby', '--keep', '5']);

  const signIn = async (clerk: string) => {
    await call(page, 'signIn', { clerk, pin: PIN });
    await expect(clerkChip(page, clerk)).toBeAttached();
  };
  const expectLocked = async () => {
    await expect(page.getByRole('heading', { name: 'Locked' })).toBeVisible();
    await expect(page.locator('dialog, .rail, input:not(.sign-in input)')).toHaveCount(0);
  };
  const lock = () => call(page, 'lock').then(expectLocked);
  const entered = new Map<Form, Awaited<ReturnType<typeof readEntries>>>();
  const expectKept = (form: Form) => expect.poll(() => readEntries(page)).toEqual(entered.get(form));

  await signIn('c0');
  await saveSettings(page, { lockMinutes: 1 });
  await page.clock.install();
  await page.reload();
  await lock();

  for (const [index, form] of FORMS.entries())
    await test.step(`${form.name}: stray keys`, async () => {
      const { screen, open = [], enter } = form;
      await signIn(clerks[index]!);
      await expect(page.locator('dialog'), 'the form of the clerk before is not there').toHaveCount(0);
      await goToScreen(page, screen);
      await (typeof open === 'function' ? open(page) : press(page, ...open));
      if (form.isGuarded) await enterManagerPin(page, PIN);
      const place = form.open === undefined || screen === 'Gate' ? page.getByRole('main') : topDialog(page);
      const field = place.locator('input:not([type], [hidden]), [type=text]').first();
      await (enter === undefined ? field : place).waitFor();
      const blank = await readEntries(page);
      await (enter?.(page) ?? field.fill(TEXT));
      entered.set(form, await readEntries(page));
      expect(entered.get(form)).not.toEqual(blank);
      for (const pinField of await page.locator('[type=password]').all()) await pinField.fill('9753');

      // At the gate, a scan or Escape begins the next guest.
      if (screen !== 'Gate') {
        // Chromium lets a page refuse only the first of two requests to close a dialog.
        for (const key of ['Escape', 'Escape', 'Escape']) await page.keyboard.press(key);
        await scanBarcode(page, '4006381333931');
      }
      if (form.name === 'games to import') {
        await expect(button(page, 'Cancel')).toBeFocused();
        await page.keyboard.press('Enter');
      }
      if (blank.dialogs > 0) await page.mouse.click(3, 3);
      await expectKept(form);
      await lock();
    });

  await test.step('the screen locks while the clerk counts coins, and 380.00 is still there', async () => {
    await signIn('c0');
    await expect(topDialog(page)).toContainText('Counted $380.00');
    await page.getByRole('spinbutton', { name: 'Other amount' }).focus();
    await page.clock.fastForward(61_000);
    await expectLocked();
    await enterPin(page, 'c0', PIN);
    await expect(topDialog(page)).toContainText('Counted $380.00');
    await expect(page.getByRole('spinbutton', { name: 'Other amount' })).toBeFocused();
    await lock();
    await signIn('colleague');
    await press(page, 'Count and close');
    await expect(topDialog(page)).toContainText('Counted $0.00');
    await page.keyboard.press('Escape');
    await expect(page.locator('dialog'), 'Escape closes a form without entries').toHaveCount(0);
    await lock();
  });

  await test.step('every form is there during an outage, even if its queries fail', async () => {
    await cluster.makeLeader(2);
    await expect.poll(async () => (await call(page, 'view')).reserve?.left).toHaveLength(1);
    for (const kiosk of [2, 3]) cluster.signal(kiosk, 'SIGSTOP');
    await expect.poll(async () => (await call(page, 'view')).reserve?.alone).toBe(true);
    await failRoutes(app, ['shiftReport', 'sale', 'search', 'refunds', 'printQueue']);
    for (const [index, form] of FORMS.entries())
      await test.step(form.name, async () => {
        await signIn(clerks[index]!);
        if (form.isGuarded) {
          await expect(page.locator('dialog'), 'the form waits behind the PIN').toHaveCount(1);
          await page.keyboard.press('Escape');
          await enterManagerPin(page, PIN);
        }
        await expectKept(form);
        for (const pinField of await page.locator('[type=password]').all()) await expect(pinField).toHaveValue('');
        if (form.name === 'refund') {
          await expect(topDialog(page)).toContainText('this kiosk is cut off');
          await auditScreen(page, 'refund-offline');
        }
        await lock();
      });
  });

  await test.step('a colleague clears the cart, and it does not come back', async () => {
    await failRoutes(app, []);
    for (const kiosk of [2, 3]) cluster.signal(kiosk, 'SIGCONT');
    await cluster.waitUntilSelling(1);
    await signIn('colleague');
    await goToScreen(page, 'Sell');
    await press(page, 'Clear');
    await lock();
    await signIn(clerks[FORMS.findIndex(({ name }) => name === 'guest of a comp')]!);
    await expect(page.locator('dialog, [data-testid=cart]')).toHaveCount(0);
    await lock();
  });

  await test.step('a form that is sent before a lock takes effect once, and closes', async () => {
    await signIn('c1');
    await topDialog(page).getByLabel('Reason').fill('change');
    await cluster.stallAtNextAction(1, [2, 3]);
    await press(page, 'Pay in $12.50');
    await expect(page.getByRole('dialog', { name: 'Checking' })).toBeVisible();
    for (const key of ['Enter', 'Escape']) await page.keyboard.press(key);
    await lock();
    await signIn('c1');
    await expect(page.getByRole('dialog', { name: 'Checking' })).toBeVisible();
    await button(page, 'Continue working').click({ trial: true });
    await lock();
    for (const kiosk of [2, 3]) cluster.signal(kiosk, 'SIGCONT');
    await expect.poll(() => cluster.ask(1, { op: 'shifts' })).toMatchObject({ shifts: [{ expected: 11_250 }, { shift: 1 }] });
    await signIn('c1');
    await expect(page.getByTestId('delayed-action')).toContainText('Done · $12.50 paid in');
    await expect(page.locator('dialog')).toHaveCount(1);
  });
});
