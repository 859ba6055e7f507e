import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import type { ElectronApplication, Page } from '@playwright/test';
import type { Refusal } from '../shared/api/responses';
import type { BuyResponse } from '../shared/commands/sales/buy.format';
import { HOUR_MS } from '../shared/constants';
import { CODE_HEAD_LENGTH } from '../shared/domain/gate/codes';
import { buildCalendar, buildGame } from '../shared/testing/calendar';
import { expect, NIGHTLY, test } from './harness/cluster';
import { runInKioskThread } from './harness/kioskThread';
import { call, execute, executeOk } from './helpers/api';
import { runClientCommand } from './helpers/books';
import {
  button,
  enterPin,
  goToScreen,
  lockScreen,
  openKioskWithShift,
  press,
  resize,
  resultPanel,
  SCREEN_NAMES,
  scanBarcode,
  scanWithGermanLayout,
  sellAndDismiss,
  setUpManager,
  signIn,
  signOut,
  typeAsScanner,
} from './helpers/clerk';
import { auditScreen, expectCleanLayout } from './helpers/looks';
import { pressInRow } from './helpers/manage';
import { middayArgs } from './helpers/timeZone';
import { keyboard, tapButtons, typeByTouch } from './helpers/touch';

test.use({ site: ['--event', 'match=5:1200', ...middayArgs()] });

const WOMEN = "Women's Soccer vs. California State University, Fullerton";
const MEN = "Men's Soccer vs. California State University, Fullerton";
const CATEGORIES = ['Adult', 'UCSB Student', 'Youth (12 and under)', 'Senior / Military', 'Faculty and Staff'].map((name, index) => ({
  id: `price-${index}`,
  name,
  price: 1_500 - 200 * index,
}));

const inHours = (hours: number) => new Date((Math.floor(Date.now() / HOUR_MS) + hours) * HOUR_MS).toISOString();

/** Creates a game and sells and prints two tickets. Returns their codes. */
async function sellGame(page: Page, id: string, name: string, times: { starts: string; salesEnd?: string }) {
  await executeOk(page, { op: 'event', action: { kind: 'create', event: { id, name, capacity: 800, categories: CATEGORIES, ...times } } });
  const { sale } = (await execute(page, { op: 'buy', items: [{ event: id, n: 2 }], payment: { kind: 'card' } })) as BuyResponse;
  const codes = (await call(page, 'tickets', sale)).map(({ code }) => code);
  await call(page, 'print', { sale, printer: null, paper: 'roll80' });
  await expect.poll(async () => (await call(page, 'sale', sale))!.items[0]!.confirmed).toEqual([true, true]);
  return codes as [string, string];
}

async function auditSizes(app: ElectronApplication, page: Page, name: string): Promise<void> {
  for (const [width, height] of [
    [1366, 768],
    [1024, 600],
  ] as const) {
    await resize(app, page, width, height);
    await (width === 1024 ? auditScreen : expectCleanLayout)(page, `${name}-${width}`);
  }
}

test('at a doubleheader the gate admits for the game that is on, and no scan goes unanswered', async ({ soloSite }) => {
  const { app, page } = await openKioskWithShift(soloSite);
  const noon = await sellGame(page, 'women', WOMEN, { starts: inHours(0) });
  const evening = await sellGame(page, 'men', MEN, { starts: inHours(7) });
  const verdict = page.getByTestId('verdict');
  await scanBarcode(page, noon[0]);
  await expect(page.getByTestId('toast')).toContainText('This scan was not checked');

  await goToScreen(page, 'Gate');
  await expect(page.getByTestId('gate-events')).toContainText(WOMEN);
  await expect(page.getByTestId('gate-events')).not.toContainText(MEN);
  await scanBarcode(page, evening[0]);
  await expect(verdict).toContainText('Wrong event');
  await auditSizes(app, page, 'too-early');
  await expect(page.getByTestId('gate-events')).toBeInViewport({ ratio: 1 });
  await press(page, 'Check in anyway');
  await expect(verdict).toContainText('Checked in');
  await scanBarcode(page, evening[1]);
  await expect(verdict).toContainText('Wrong event');

  // The page's clock moves only with the keys, as those of a slow scanner, so that a slow machine can't make the second reading late.
  await page.evaluate(() => {
    let now = performance.now();
    window.addEventListener('keydown', () => (now += 100), true);
    performance.now = () => now;
  });
  await scanBarcode(page, noon[0]);
  await expect(verdict).toContainText('Checked in');
  for (let repeat = 0; repeat < 2; repeat++) await scanBarcode(page, noon[0]);
  await expect(verdict).toContainText('Just checked in here');
  await auditScreen(page, 'read-twice');
  await page.evaluate(() => {
    const later = performance.now() + 3_000;
    performance.now = () => later;
  });
  await scanBarcode(page, noon[0]);
  await expect(verdict).toContainText('Already used');
  // The gate decides at the head of a printed code, so the rest does not matter.
  await scanWithGermanLayout(page, noon[1].slice(0, CODE_HEAD_LENGTH).padEnd(noon[1].length, '0'));
  await expect(verdict).toContainText(/Checked in.*No\. 2/);
  // A ticket can't be handed back again and again, however fast.
  for (const title of [...Array(3).fill('Just checked in here'), 'Already used']) {
    await scanBarcode(page, noon[1]);
    await expect(verdict).toContainText(title);
  }
  await page.reload();

  await lockScreen(page, 'Maria');
  await expect(page.getByLabel('PIN for Maria')).toBeVisible();
  await scanBarcode(page, evening[1]);
  await expect(page.getByRole('alert')).toContainText('Ticket not checked');
  await auditSizes(app, page, 'locked');
  await enterPin(page, 'Maria', '4711');
  await goToScreen(page, 'Gate');
  await page.getByLabel('Entry for').selectOption('men');
  await scanBarcode(page, evening[1]);
  await expect(verdict).toContainText('Checked in');

  // Whoever buys at the gate is checked in from the sale's result.
  await goToScreen(page, 'Sell');
  await sellAndDismiss(page, 2, WOMEN);
  await press(resultPanel(page), 'Check in');
  await expect(resultPanel(page)).toContainText('No need to print');
  expect(await call(page, 'attendance', 'women')).toMatchObject({ sold: 4, admitted: 4 });
});

test('Check in on a sale’s result gives the same books as scanning, also when cut off', NIGHTLY, async ({ cluster }) => {
  const { app, page } = await cluster.openSite(1);
  await setUpManager(page, 'Maria', '4711');
  const result = resultPanel(page);
  const countUnprinted = async () => (await call(page, 'openSales')).unprinted.length;
  const categories = [{ id: 'student', name: 'Student', price: 500, checkId: true }];
  const admitters = {
    async scanned(sale: string) {
      for (const { code } of await call(page, 'tickets', sale)) await executeOk(page, { op: 'admit', code });
    },
    async tapped() {
      await expect(result).toContainText('Student: check ID');
      await button(result, 'Check in').dblclick();
      await expect(result).toContainText('No need to print');
      await expect.poll(countUnprinted).toBe(0);
      await auditSizes(app, page, 'checked-in');
      await press(result, 'Undo check-in');
      await expect.poll(countUnprinted).toBe(1);
      await press(result, 'Check in');
    },
  };
  const books: string[] = [];
  for (const [id, admit] of Object.entries(admitters)) {
    await executeOk(page, {
      op: 'event',
      action: { kind: 'create', event: { id, name: id, capacity: 99, categories, starts: inHours(0) } },
    });
    await runClientCommand(cluster, 1, `event change ${id} --keep 5`);
    await executeOk(page, { op: 'shift', action: { kind: 'open', float: 0 } });
    await expect.poll(async () => (await call(page, 'view')).reserve?.left).toContainEqual({ event: id, n: 5 });
    for (const isCutOff of [false, true]) {
      if (isCutOff) for (const kiosk of [2, 3]) cluster.signal(kiosk, 'SIGSTOP');
      await expect.poll(async () => (await call(page, 'view')).reserve?.alone).toBe(isCutOff);
      await sellAndDismiss(page, 3, id);
      await admit((await call(page, 'checkout')).lastSaleId!);
      await expect(result).toContainText('Checked in');
      await expect.poll(countUnprinted).toBe(0);
    }
    for (const kiosk of [2, 3]) cluster.signal(kiosk, 'SIGCONT');
    await expect.poll(async () => (await call(page, 'view')).reserve).toMatchObject({ alone: false, unreported: [], scans: 0 });
    await executeOk(page, { op: 'shift', action: { kind: 'close', counted: 3_000 } });
    const report = await call(page, 'shiftReport', books.length + 1);
    const attendance = await call(page, 'attendance', id);
    expect([report, attendance]).toMatchObject([{ expected: 3_000 }, { sold: 6, admitted: 6, inside: 6 }]);
    const withoutWhen = (key: string, value: unknown) =>
      /^(shift|z|slot|at|openedAt|openedSlot|lastCount|starts|quarters)$/.test(key) ? undefined : value;
    books.push(JSON.stringify([report, attendance], withoutWhen, 1).replaceAll(id, 'game'));
  }
  expect(books[1]).toBe(books[0]);
  expect([(await call(page, 'actions')).actions, await countUnprinted()]).toEqual([[], 0]);
});

test('the gate admits the codes and cards of guest lists, and a bank card leaves no trace', NIGHTLY, async ({ soloSite }) => {
  const { app, page } = await openKioskWithShift(soloSite);
  const event = { id: 'men', name: MEN, capacity: 800, categories: CATEGORIES, starts: inHours(0), reentry: true };
  await executeOk(page, { op: 'event', action: { kind: 'create', event } });
  const importList = (name: string, codes: string[]) =>
    executeOk(page, { op: 'list', action: { kind: 'import', name, events: ['men'], codes, confirmed: true } });
  const [secret, twin] = ['qk3mw9tzr4ybn2e5hd8acv6fgj3kpux7', 'qk3mw9tzr4ybn2e5hd8acv6fgj3kzzzz'];
  const [signed, alfio] = [`QK3a+/${'yZ9'.repeat(64)}==`, '3f2b8c1e-7a4d-4e0b-9c55-0d6e1f2a3b4c'];
  const presale = [secret, twin, signed, alfio, 'A-7KQ2ZXY'];
  await importList('Presale', [...presale, 'A-REFUND1']);
  await importList('Presale', presale);
  const STUDENTS = 'Students of the University, fall quarter';
  await importList(STUDENTS, ['912345678', '900000001', '900000002', '900000003', '91234', '91235', 'KA501']);
  // A reader's pause between keys in ms, and a code for it. A long one must be fast, because no key can claim to be older than the page.
  const READERS = [5, 34, 50, 80, 125, 135, 200, 300].flatMap((pauseMs, index) =>
    [`7${index}001`, `710${index}001`, index % 2 === 0 ? `${index}-1001` : `${index}yZ-`.repeat(pauseMs < 50 ? 64 : 4)].map((code) => ({
      pauseMs,
      code,
    })),
  );
  await importList('Readers', [...READERS.map(({ code }) => code), '04a224b2c35e81', '7654321', '54321']);
  const swipe = (number: string) => `%B6397${number}012^CARDHOLDER/UNIVERSITY^2806120?\r;6397${number}012=28061208303?\r`;

  await test.step('a manager teaches the list a card', async () => {
    await resize(app, page, 1024, 600);
    await goToScreen(page, 'Events');
    await press(page, 'Guest lists');
    await pressInRow(page, STUDENTS, `Teach a card: ${STUDENTS}`);
    const dialog = page.getByRole('dialog');
    const [status, number] = [dialog.getByRole('status'), dialog.getByLabel('Number on the card')];
    const teach = async (card: string, typed: string) => {
      await typeAsScanner(page, card, { machine: 'German' });
      await expect(dialog.getByRole('alert')).toBeHidden();
      await expect(status).toHaveText('The card was read.');
      await expect(number).not.toHaveValue(/6397/);
      await number.fill(typed);
      await press(dialog, 'Learn');
    };
    await teach('912345678\r', '912345678');
    await expect(status).toHaveText(/nothing to learn.*This card is on the list Students/);
    await typeAsScanner(page, swipe('900000001'));
    await expect(status).toContainText('This card was not found');
    await dialog.getByText('Teach a card').click();
    await teach(swipe('912345678'), '900000001');
    await expect(dialog.getByRole('alert')).toContainText('The card does not hold this number');
    await auditScreen(page, 'card-refused');
    await number.clear();
    await typeByTouch(number, '912345678');
    await press(dialog, 'Learn');
    await expect(status).toHaveText(/now read cards like this one.*This card is on the list/);
    await press(dialog, 'Forget cards');
    await expect(status).toContainText('forgotten');
    await teach(swipe('999999999'), '999999999');
    await expect(dialog.getByRole('alert')).toContainText(`This number is not on the list ${STUDENTS}`);
    await expect(dialog.getByRole('button', { name: 'Forget cards' })).toBeHidden();
    await auditScreen(page, 'card-not-listed');
    await teach(swipe('912345678'), '912345678');
    await expect(status).toContainText('now read cards like this one. This card is on the list');
    await typeAsScanner(page, swipe('900000001'));
    await expect(status).toHaveText(`This card is on the list ${STUDENTS}.`);
    await page.screenshot({ path: test.info().outputPath('card-tried.png') });
    await press(dialog, 'Close');
  });

  await goToScreen(page, 'Gate');
  const [verdict, rows, field] = [page.getByTestId('verdict'), page.locator('.gate-row'), page.getByRole('textbox')];
  let [count, inside] = [0, 0];
  /** Expects one more verdict, and returns when it shows. */
  const expectVerdict = async (text: string | RegExp, tone: string) => {
    count += 1;
    await expect(page.getByTestId('gate-events')).toContainText(`${inside} inside`);
    await expect(rows).toHaveCount(Math.min(count, 12));
    await expect(verdict).toContainText(text);
    await expect(verdict).toHaveAttribute('data-tone', tone);
    await expect(field).toHaveValue('');
  };
  const expectEntry = (text: string | RegExp) => {
    inside += 1;
    return expectVerdict(text, 'good');
  };

  await test.step('codes of shops', async () => {
    for (const [text, setup] of [
      [`${secret}\r`, { machine: 'German' }],
      [`\\000026${twin}\t`, { capsLock: true }],
      [`]Q1${signed}\r`, { machine: 'German' }],
      [`${alfio}/${'aB+/'.repeat(10)}xyz=\r\n`, { machine: 'German', isLocal: true }],
      ['A-7KQ2ZXY\r', { machine: 'French' }],
    ] as const) {
      await typeAsScanner(page, text, setup);
      await expectEntry(`Checked inPresale${MEN}`);
    }
    await scanBarcode(page, secret);
    await expectVerdict('Already usedDo not admitChecked in', 'bad');
    await press(page, /^Undo earlier check-in/, 'Undo scan');
    inside -= 1;
    await expectVerdict('UndonePresale', 'wait');
    await scanBarcode(page, 'A-REFUND1');
    await expectVerdict('No longer on the list', 'bad');
  });

  await test.step('readers of every speed', async () => {
    for (const { pauseMs, code } of READERS) {
      await typeAsScanner(page, `${code}\r`, { machine: 'German' }, pauseMs);
      await expectEntry(pauseMs < 130 ? 'Checked inReaders' : 'Checked in (manual)Readers');
    }
    await typeAsScanner(page, '04A224B2C35E81\r', {}, 50);
    await expectEntry('Checked inReaders');
    for (const pauseMs of [50, 300]) {
      // A ticket's number is looked up, and the next guest's digits are not appended to it.
      await typeAsScanner(page, '12\r', {}, 300);
      await expect(page.getByTestId('gate-tickets')).toBeVisible();
      await expect.poll(() => page.evaluate(() => String(getSelection()))).toBe('12');
      await typeAsScanner(page, '7100001\r', {}, pauseMs);
      await expectVerdict('Already used', 'bad');
    }
    // A person pauses within a number, whose rest is another guest's.
    await field.fill('76');
    await typeAsScanner(page, '54321\r', {}, 200);
    await expectEntry('Checked in (manual)');
    await scanBarcode(page, '54321');
    await expectEntry('Checked inReaders');
  });

  await test.step('student cards', async () => {
    await scanBarcode(page, '91234567', []);
    await expectVerdict('Incomplete, scan again', 'warn');
    for (const misread of ['%E?\r;E?\r', ';63979000\r']) {
      await typeAsScanner(page, swipe('900000777'));
      await expectVerdict('Code not recognised', 'bad');
      await typeAsScanner(page, misread);
      await expectVerdict('Incomplete, scan again', 'warn');
    }
    await typeAsScanner(page, swipe('900000001'), { machine: 'German' });
    await expectEntry(`Checked in${STUDENTS}`);
    await scanBarcode(page, '91234');
    await expectEntry(`Checked in${STUDENTS}`);
    await expect(page.locator('.gate')).not.toContainText('No. ');
    // At this pace, it is a person who types.
    await typeAsScanner(page, '900000002\r', {}, 250);
    await expectEntry('Checked in (manual)');
    await press(page, 'Number or name', ...'91235');
    await expectCleanLayout(page, 'student-by-number');
    await press(page, 'Check in');
    await expectEntry('Checked in (manual)');
    await tapButtons(page, 'Number or name');
    await tapButtons(keyboard(page), ...'ka501', /^Enter/);
    await expectEntry('Checked in (manual)');
    await page.getByText('Check out', { exact: true }).click();
    await typeAsScanner(page, swipe('900000003'));
    await expectVerdict(/Checked out.*No entry is known/, 'warn');
    await expect(page.getByRole('button', { name: 'Undo scan' })).toBeDisabled();
    await auditScreen(page, 'unmatched-exit');
    await goToScreen(page, 'Log');
    await expect(page.getByText(`Check-out: a guest on ${STUDENTS}`)).toBeVisible();
  });

  await test.step('a bank card', async () => {
    const NUMBER = '4539148803436467';
    // At most five digits may ever reach a field.
    const ISSUER = NUMBER.slice(0, 6);
    await page.evaluate(() => {
      const record = ({ target }: Event) =>
        sessionStorage.setItem('typed', `${sessionStorage.typed} ${(target as HTMLInputElement).value}`);
      document.addEventListener('input', record, true);
    });
    const readPage = () =>
      page.evaluate(() => {
        const values = [...document.querySelectorAll('input')].map(({ value }) => value);
        return JSON.stringify([document.body.outerHTML, values, sessionStorage, localStorage]);
      });
    const swipeBankCard = async () => {
      await typeAsScanner(page, `;${NUMBER}=28061010000?\r`, { machine: 'German' }, 400);
      await typeAsScanner(page, `%B${NUMBER}^DOE/JO^2806101?\r;${NUMBER}=2806?\r`, { machine: 'German', isLocal: true });
      expect(await readPage()).not.toContain(ISSUER);
    };
    await goToScreen(page, 'Sales');
    await swipeBankCard();
    await expect(page.getByTestId('toast')).toContainText('This scan was not checked');
    await expect(page.getByRole('textbox')).toHaveValue('');
    for (const screen of SCREEN_NAMES) {
      await goToScreen(page, screen);
      if (screen === 'Console') await expect(page.getByRole('textbox')).toBeFocused();
      if (screen === 'Log') await page.getByRole('textbox').first().focus();
      await swipeBankCard();
      if (screen === 'Sell') await expect(page.getByTestId('cart')).toBeHidden();
      if (screen === 'Gate') await expect(verdict).toContainText('Code not recognised');
    }
    await expect(page.locator('.console-entry')).toHaveCount(0);
    await goToScreen(page, 'Shift');
    await press(page, 'Pay in');
    for (const target of [page.getByRole('dialog').getByRole('textbox'), page.getByRole('spinbutton')]) {
      await target.focus();
      await swipeBankCard();
    }
    await expect(page.getByRole('spinbutton')).toHaveAttribute('aria-valuenow', '0');
    await press(page, 'Cancel');
    await lockScreen(page, 'Maria');
    await expect(page.getByLabel('PIN for Maria')).toBeFocused();
    await swipeBankCard();
    await expect(page.getByRole('alert')).toContainText('Ticket not checked');
    await expect(page.getByLabel('PIN for Maria')).toHaveValue('');
    for (const badge of ['12345678', '0004211337', '0004211338', '0004211339', '04A224B2C35E81']) {
      await typeAsScanner(page, `${badge}\r`, {}, 78);
      await expect(page.getByLabel('PIN for Maria')).toHaveValue('');
    }
    await expect(page.getByTestId('sign-in-failure')).toHaveCount(0);
    expect(await soloSite.status(1)).not.toHaveProperty('incidents');
    expect(await readPage()).not.toContain(ISSUER);

    await soloSite.close(1);
    const files = readdirSync(soloSite.folder, { recursive: true, withFileTypes: true }).filter((entry) => entry.isFile());
    const contents = files.map(({ parentPath, name }) => readFileSync(path.join(parentPath, name)));
    expect(contents.some((bytes) => bytes.includes('Presale'))).toBe(true);
    expect(files.filter((_, index) => contents[index]!.includes(NUMBER) || contents[index]!.includes(NUMBER, 0, 'utf16le'))).toEqual([]);
  });
});

test('a steward at a cut-off gate, which has slept for a week', NIGHTLY, async ({ cluster }) => {
  const { app, page } = await cluster.openSite(1);
  await setUpManager(page, 'Maria', '4711', 0);
  const [old] = await sellGame(page, 'women', WOMEN, { starts: inHours(0) });
  const [student] = await sellGame(page, 'men', MEN, { starts: inHours(7 * 24) });
  await executeOk(page, { op: 'event', action: { kind: 'change', event: 'men', idChecks: ['price-0'] } });
  await executeOk(page, { op: 'clerk', action: { kind: 'add', target: 'sam', name: 'Sam', pin: '2222', permissions: ['admit'] } });
  await executeOk(page, { op: 'list', action: { kind: 'import', name: 'Students', events: ['women', 'men'], codes: ['7100001'] } });
  const [verdict, entryFor] = [page.getByTestId('verdict'), page.getByLabel('Entry for')];
  await goToScreen(page, 'Gate');
  await entryFor.selectOption('match');
  await executeOk(page, { op: 'event', action: { kind: 'cancel', event: 'match' } });
  await expect(entryFor.getByRole('option')).toHaveText(['What is on now', /Women's/, /Men's/]);
  await expect(page.getByTestId('gate-events')).toContainText(WOMEN);
  await entryFor.selectOption('women');

  await test.step('who may only scan can’t admit by number', async () => {
    await signOut(page, 'Maria');
    await signIn(page, 'Sam', '2222');
    await expect(verdict).toContainText('call a manager');
    await expect(page.getByRole('button', { name: 'Number or name' })).toBeHidden();
    expect(await execute(page, { op: 'admit', ticket: { number: 1 } })).toMatchObject({ reason: 'not_permitted', needs: 'manual' });
    await scanBarcode(page, student);
    await expect(verdict).toContainText(`Wrong eventDo not admit${MEN}`);
    await typeAsScanner(page, '7100001\r', {}, 200);
    await expect(verdict).toContainText(/Ticket not checked.*You may only scan/);
    await auditScreen(page, 'typed-by-steward');
    await typeAsScanner(page, '7100001\r', {}, 50);
    await expect(verdict).toContainText('Checked inStudents');
  });

  await test.step('the figure says that a gate is missing', async () => {
    await expect(page.getByTestId('gate-events')).not.toContainText('missing');
    await cluster.kill(3);
    await expect(page.getByTestId('gate-events')).toContainText('1 inside · 1 gate missing');
    await auditSizes(app, page, 'gate-missing');
    await press(page, 'Who came?');
    await expect(page.getByRole('dialog')).toContainText(/Missing from these figures: Kiosk 3\./);
    await press(page, 'Close');
    await signOut(page, 'Sam');
    await signIn(page, 'Maria', '4711');
    await goToScreen(page, 'Events');
    await expect(page.getByTestId('event-women')).toContainText('1 inside · 1 gate missing');
    await auditScreen(page, 'gate-missing-events');
    await goToScreen(page, 'Reports');
    await page.getByRole('button', { name: 'Attendance' }).click();
    await expect(page.getByText('Missing from these figures: Kiosk 3.')).toBeVisible();
    await auditScreen(page, 'gate-missing-report');
    const { file } = await call(page, 'exportCsv', { query: { what: 'report', query: {} }, drive: null });
    expect(readFileSync(file, 'utf8').match(/a gate is missing/g)).toHaveLength(1);
    await signOut(page, 'Maria');
    await signIn(page, 'Sam', '2222');
    await expect(verdict).toBeVisible();
  });

  await test.step('it asks for the day, and last week’s choice has ended', async () => {
    await cluster.kill(2);
    const moveClock = (ms: number) => {
      const { now } = Date;
      Date.now = () => now() + ms;
    };
    await runInKioskThread(app, moveClock, 7 * 24 * HOUR_MS);
    await page.evaluate(moveClock, 7 * 24 * HOUR_MS);
    await enterPin(page, 'Sam', '2222');
    await expect(verdict).toBeVisible();
    await expect.poll(async () => (await call(page, 'view')).clockJumpMs).not.toBeNull();
    await scanBarcode(page, old);
    await expect(page.locator('.gate-row strong').first()).toHaveText('Ticket not checked');
    await expect(verdict).toContainText('Which day is it?');
    expect(await cluster.ask(1, { op: 'verify', code: old })).toMatchObject({
      reason: 'clock_jumped',
      message: expect.stringContaining('clock machine'),
    });
    await auditSizes(app, page, 'which-day');
    await verdict.getByRole('button').first().click();
    await expect(entryFor).toHaveValue('');
    await scanBarcode(page, old);
    await expect(verdict).toContainText('Wrong event');
  });

  await test.step('a guest who may have been added since learns how old the lists are', async () => {
    await scanBarcode(page, '7100002');
    // The date shows, because the last contact was a week ago.
    await expect(verdict).toContainText(/Guest lists as of \w{3}\s\d+, (\d{4}, )?\d+:\d\d/);
    await auditSizes(app, page, 'lists-as-of');
  });

  await test.step('a guest without an ID gets the ticket back', async () => {
    await scanBarcode(page, student);
    await expect(verdict).toContainText('Adult: check ID');
    await page.screenshot({ path: test.info().outputPath('check-id.png') });
    await press(verdict, 'No ID: give the ticket back');
    await expect(verdict).toContainText('Undone');
    expect(await cluster.ask(1, { op: 'admit', code: student })).toMatchObject({ ok: true, offline: true });
    const refusal = (await cluster.ask(1, { op: 'verify', code: student })) as Refusal;
    expect(refusal.first!.at).toBeGreaterThan(Date.now() + 6 * 24 * HOUR_MS);
  });
});

test('a game is postponed by hand or by its feed, and its tickets follow it', NIGHTLY, async ({ soloSite }) => {
  const { app, page } = await openKioskWithShift(soloSite);
  const [used, unused] = await sellGame(page, 'men', MEN, { starts: inHours(0), salesEnd: inHours(2) });
  await executeOk(page, { op: 'hold', action: { kind: 'make', event: 'men', n: 1, for: 'Lee', until: inHours(2) } });
  const [verdict, card, dialog] = [page.getByTestId('verdict'), page.getByTestId('event-men'), page.getByRole('dialog')];
  await goToScreen(page, 'Gate');
  await scanBarcode(page, used);
  await expect(verdict).toContainText('Checked in');
  await goToScreen(page, 'Events');
  await press(page, `Edit ${MEN}`);
  await auditSizes(app, page, 'edit');
  await press(page, 'Cancel');
  await pressInRow(page, MEN, 'Call off this event');
  await auditScreen(page, 'call-off');
  await press(page, 'Postpone instead');
  await expect(dialog).toContainText(/Sold tickets stay valid.*Its holds wait/);
  await press(page, 'Postpone');
  await expect(card).toHaveAttribute('data-phase', 'postponed');
  await auditSizes(app, page, 'postponed');
  await goToScreen(page, 'Sell');
  await expect(page.locator('.event').first()).toBeEnabled();
  await expect(page.locator('.event', { hasText: MEN })).toHaveCount(0);
  await goToScreen(page, 'Will-call');
  await expect(page.locator('.holds')).toContainText(/Postponed.*Lee.*waits for the new date/);
  await goToScreen(page, 'Sales');
  await press(page, 'Filters');
  await expect(page.getByRole('option', { name: MEN })).toHaveText(`Postponed · ${MEN}`);
  await page.getByTestId('sales').getByRole('button').first().click();
  await expect(page.getByTestId('sale-details')).toContainText(`${MEN} Postponed`);
  await goToScreen(page, 'Gate');
  await scanBarcode(page, unused);
  await expect(verdict).toContainText(/Postponed.*stay valid/);
  await expect(page.locator('.gate-row strong')).toHaveText(['Postponed', 'Checked in']);
  await auditScreen(page, 'postponed-at-the-gate');

  await goToScreen(page, 'Events');
  await press(page, `New date for ${MEN}`);
  await expect(dialog.getByLabel('Starts')).toBeFocused();
  const time = (await dialog.getByLabel('Starts').inputValue()).slice(10);
  const salesEndTime = (await dialog.getByLabel('Sales end').inputValue()).slice(10);
  await press(page, 'Save');
  await expect(dialog.getByRole('alert')).toContainText('This is still the old date');
  await dialog.getByLabel('Starts').fill(`01/09/2020${time}`);
  await press(page, 'Save');
  await expect(dialog.getByRole('alert')).toContainText('That time has passed');
  await auditScreen(page, 'time-passed');
  await dialog.getByLabel('Starts').fill(`01/09/2090${time}`);
  await expect(dialog.getByLabel('Sales end')).toHaveValue(`01/09/2090${salesEndTime}`);
  await press(page, 'Save');
  await expect(dialog.getByRole('alert')).toContainText(/Monday, January\s9, 2090.* is a year or more away/);
  await press(page, 'Save');
  await expect(page.getByTestId('toast')).toContainText('It starts on Monday, January 9, 2090');
  await expect(dialog).toContainText('1 guest is checked in');
  await auditScreen(page, 'valid-again');
  await press(page, 'Make them valid');
  await expect(page.getByTestId('toast')).toContainText('are valid again');
  await expect(card).toHaveAttribute('data-phase', 'on_sale');
  await goToScreen(page, 'Gate');
  await page.getByLabel('Entry for').selectOption('men');
  await scanBarcode(page, used);
  await expect(verdict).toContainText('Checked in');

  await goToScreen(page, 'Events');
  const chooseCalendar = async (name: string, day: string) => {
    const buffer = buildCalendar(buildGame('a', name, `:209001${day}T190000`), buildGame('b', WOMEN, ':20900120T120000'));
    await press(page, 'Import calendar');
    await dialog.locator('[type=file]').setInputFiles({ name: 'a.ics', mimeType: 'text/calendar', buffer });
  };
  await chooseCalendar(`POSTPONED: ${MEN}`, '09');
  await expect(dialog.getByRole('checkbox', { name: /pauses sales/ })).toBeChecked();
  await expect(dialog.getByLabel(/Home or away/)).not.toBeChecked();
  await auditSizes(app, page, 'postponed-in-the-feed');
  await press(page, 'Continue', 'Import', 'Done');
  await expect(card).toHaveAttribute('data-phase', 'postponed');
  await chooseCalendar(MEN, '16');
  await expect(dialog.getByRole('checkbox', { name: /Moved from/ })).toBeChecked();
  await auditScreen(page, 'moved-in-the-feed');
  await press(page, 'Continue', 'Import', 'Done');
  await expect(card).toContainText(/Jan\s16, 2090.*On sale/);
});
