import { setTimeout as sleep } from 'node:timers/promises';
import type { CDPSession, Locator, Page } from '@playwright/test';
import { CATALOGUES } from '../../shared/i18n';
import { expect } from '../harness/cluster';

const sessions = new WeakMap<Page, Promise<CDPSession>>();

/** Chromium counts two taps as a double tap if they are within 400 ms and 20 px of each other. These values leave a margin. */
const DOUBLE_TAP = { ms: 500, px: 30 };

interface Tap {
  readonly target: string;
  readonly x: number;
  readonly y: number;
  readonly at: number;
}

const lastTaps = new WeakMap<Page, Tap>();

/** Touches an element with a finger, once it is enabled and nothing covers it. */
export async function tap(target: Locator): Promise<void> {
  await target.click({ trial: true });
  await touch(target);
}

/**
 * Waits if tapping `target` now would form a double tap with the previous tap on another element. The page ignores the second tap of a
 * double tap if the first one opened a new step or dialog. A person never taps that fast, but a test can.
 */
async function avoidDoubleTap(last: Tap | undefined, { target, x, y }: Omit<Tap, 'at'>): Promise<void> {
  if (last === undefined || last.target === target || Math.hypot(x - last.x, y - last.y) > DOUBLE_TAP.px) return;
  await sleep(Math.max(0, last.at + DOUBLE_TAP.ms - performance.now()));
}

function getSession(page: Page): Promise<CDPSession> {
  if (!sessions.has(page)) sessions.set(page, page.context().newCDPSession(page));
  return sessions.get(page)!;
}

/** Puts a finger on the middle of an element, moves it by `dx` and `dy` pixels, awaits `beforeLifting` if given, and lifts it. */
export async function drag(target: Locator, dx: number, dy: number, beforeLifting?: () => Promise<unknown>): Promise<void> {
  const box = (await target.boundingBox())!;
  const devtools = await getSession(target.page());
  const pointAt = (part: number) => [{ x: box.x + box.width / 2 + part * dx, y: box.y + box.height / 2 + part * dy }];
  await devtools.send('Input.dispatchTouchEvent', { type: 'touchStart', touchPoints: pointAt(0) });
  for (const part of [0.5, 1]) await devtools.send('Input.dispatchTouchEvent', { type: 'touchMove', touchPoints: pointAt(part) });
  await beforeLifting?.();
  await devtools.send('Input.dispatchTouchEvent', { type: 'touchEnd', touchPoints: [] });
}

async function touch(target: Locator): Promise<void> {
  const page = target.page();
  // The element may be replaced between being found and being measured, when a dialog goes on to its next step.
  let box = await target.boundingBox();
  while (box === null) box = await target.waitFor().then(() => target.boundingBox());
  const { x, y, width, height } = box;
  const point = { x: x + width / 2, y: y + height / 2 };
  await avoidDoubleTap(lastTaps.get(page), { target: String(target), ...point });
  const devtools = await getSession(page);
  await devtools.send('Input.dispatchTouchEvent', { type: 'touchStart', touchPoints: [point] });
  await devtools.send('Input.dispatchTouchEvent', { type: 'touchEnd', touchPoints: [] }).catch((error: unknown) => {
    // The tap may have closed the window.
    if (!/closed/.test(String(error))) throw error;
  });
  lastTaps.set(page, { target: String(target), ...point, at: performance.now() });
}

/** How long a quick finger stays on the screen, and then off it. */
const QUICK_TAP_MS = 60;

/** Touches the place of an element `count` times in a row, whatever comes to lie there, and waits until the page has had the clicks. */
export async function tapQuickly(target: Locator, count: number): Promise<void> {
  await target.click({ trial: true });
  const page = target.page();
  const { x, y, width, height } = (await target.boundingBox())!;
  const point = { x: x + width / 2, y: y + height / 2 };
  const devtools = await getSession(page);
  // The touches carry their own times, so that they are quick on a busy machine too.
  let at = Date.now();
  for (let index = 0; index < count; index += 1)
    for (const type of ['touchStart', 'touchEnd'] as const) {
      await sleep(Math.max(0, at - Date.now()));
      await devtools.send('Input.dispatchTouchEvent', { type, touchPoints: type === 'touchStart' ? [point] : [], timestamp: at / 1_000 });
      at += QUICK_TAP_MS;
    }
  await page.evaluate(async () => {
    for (let frame = 0; frame < 5; frame += 1) await new Promise(requestAnimationFrame);
  });
}

export async function tapButtons(within: Page | Locator, ...names: readonly (string | RegExp)[]): Promise<void> {
  for (const name of names) await tap(within.getByRole('button', { name, exact: true }).last());
}

export function keyboard(page: Page, language: keyof typeof CATALOGUES = 'en'): Locator {
  return page.getByRole('region', { name: CATALOGUES[language].keyboard.title });
}

/** Taps a field, appends `text` with the on-screen keyboard, and hides the keyboard. In a number field, `text` replaces the old value. */
export async function typeByTouch(field: Locator, text: string): Promise<void> {
  const keys = keyboard(field.page());
  const key = (name: string) => keys.getByRole('button', { name, exact: true });
  await tap(field);
  await expect(keys).toBeVisible();
  // A code field inserts the dashes itself. Its keyboard has all letters and digits in one layout, so there is no need to switch layouts.
  const isCode = (await field.getAttribute('autocapitalize')) === 'characters';
  if (isCode) for (const character of text.replaceAll('-', '')) await touch(key(character));
  for (const character of isCode ? '' : text) {
    const name = character === ' ' ? 'Space' : character;
    const isLetter = /[a-z]/i.test(character);
    if (!(await key(name).isVisible())) await tap(key(isLetter ? 'abc' : '123'));
    if (isLetter && !(await key(name).isVisible())) await tap(key('Shift key'));
    await touch(key(name));
  }
  await expect.poll(async () => (await field.inputValue()).slice(-text.length)).toBe(text);
  await tap(keys.getByRole('button', { name: /^Hide/ }));
}
