import type { CDPSession, Locator, Page } from '@playwright/test';
import { expect } from '../harness/cluster';

const sessions = new WeakMap<Page, Promise<CDPSession>>();

/** Touches an element with a finger, once it is enabled and nothing covers it. */
export async function tap(target: Locator): Promise<void> {
  await target.click({ trial: true });
  await touch(target);
}

async function touch(target: Locator): Promise<void> {
  const page = target.page();
  const { x, y, width, height } = (await target.boundingBox())!;
  if (!sessions.has(page)) sessions.set(page, page.context().newCDPSession(page));
  const devtools = await sessions.get(page)!;
  await devtools.send('Input.dispatchTouchEvent', { type: 'touchStart', touchPoints: [{ x: x + width / 2, y: y + height / 2 }] });
  await devtools.send('Input.dispatchTouchEvent', { type: 'touchEnd', touchPoints: [] }).catch((error: unknown) => {
    // The tap may have closed the window.
    if (!/closed/.test(String(error))) throw error;
  });
}

export async function tapButtons(within: Page | Locator, ...names: readonly (string | RegExp)[]): Promise<void> {
  for (const name of names) await tap(within.getByRole('button', { name, exact: true }).last());
}

export function keyboard(page: Page): Locator {
  return page.getByRole('region', { name: 'On-screen keyboard' });
}

/** Taps a field, and types at its end on the on-screen keyboard, which it then hides. A number replaces the old one. */
export async function typeByTouch(field: Locator, text: string): Promise<void> {
  const keys = keyboard(field.page());
  const key = (name: string) => keys.getByRole('button', { name, exact: true });
  await tap(field);
  await expect(keys).toBeVisible();
  // A code is typed without its dashes, which the field adds, and without a change of layout.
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
