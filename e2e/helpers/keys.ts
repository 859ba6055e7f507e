import type { Page } from '@playwright/test';
import { expect } from '../harness/cluster';
import { BY_HAND } from './clerk';

/** More Tab stops than any screen has. What was not reached by then can't be reached. */
const STOPS_MAX = 120;

interface Stop {
  /** The name that a screen reader says. */
  readonly name: string;
  /** Whether the focus is visible: on the screen and with an outline. */
  readonly seen: boolean;
  /** Whether a dialog covers it. */
  readonly under: boolean;
}

/** A clerk who only uses the keyboard. At every stop the test checks that the focus is visible. */
export class Keys {
  constructor(private readonly page: Page) {}

  press(...keys: readonly string[]): Promise<void> {
    return keys.reduce((before, key) => before.then(() => this.page.keyboard.press(key)), Promise.resolve());
  }

  type(text: string): Promise<void> {
    return this.page.keyboard.type(text, BY_HAND);
  }

  /** Presses Tab until the element with this name has the focus. */
  async to(name: string | RegExp): Promise<void> {
    const passed: string[] = [];
    for (let stop = 0; stop < STOPS_MAX; stop += 1) {
      await this.page.keyboard.press('Tab');
      const here = await this.page.evaluate(stopOf);
      // At the end of the page, Tab starts again.
      if (here === null) continue;
      // The page may still be scrolling.
      if (!here.seen || here.under)
        await expect
          .poll(() => this.page.evaluate(stopOf), `the focus is on "${here.name}", and it can be seen there`)
          .toMatchObject({ seen: true, under: false });
      if (typeof name === 'string' ? here.name === name : name.test(here.name)) return;
      passed.push(here.name);
    }
    throw new Error(`Tab does not lead to ${name}, only to: ${[...new Set(passed)].join(' | ')}`);
  }

  /** Moves there and types. */
  async fill(name: string | RegExp, text: string): Promise<void> {
    await this.to(name);
    await this.type(text);
  }

  /** Moves there and presses Enter. */
  async use(name: string | RegExp): Promise<void> {
    await this.to(name);
    await this.page.keyboard.press('Enter');
  }

  /** Checks that the focus is there without pressing a key: a dialog took it or returned it. */
  async at(name: string | RegExp): Promise<void> {
    await expect
      .poll(async () => (await this.page.evaluate(stopOf))?.name ?? '')
      .toMatch(typeof name === 'string' ? new RegExp(`^${name.replaceAll(/[.*+?^${}()|[\]\\]/g, '\\$&')}$`) : name);
  }

  /** Checks that Tab stays within the dialog, forwards and backwards. */
  async round(dialog: string | RegExp): Promise<void> {
    const inside = this.page.getByRole('dialog', { name: dialog });
    await expect(inside).toBeVisible();
    const names = new Set<string>();
    const stops = await inside.locator('button, input, select, [tabindex="0"]').count();
    for (const key of ['Tab', 'Shift+Tab'])
      for (let stop = 0; stop < 2 * stops; stop += 1) {
        await this.page.keyboard.press(key);
        const here = await this.page.evaluate(stopOf);
        if (here === null) continue;
        expect(here, String(dialog)).toMatchObject({ under: false });
        names.add(here.name);
      }
    expect(names.size, String(dialog)).toBeGreaterThan(1);
  }
}

/** The element with the focus; null for none. Runs in the page. */
function stopOf(): Stop | null {
  const element = document.activeElement;
  if (!(element instanceof HTMLElement) || element === document.body || element instanceof HTMLDialogElement) return null;
  const labels = element instanceof HTMLInputElement || element instanceof HTMLSelectElement ? element.labels : null;
  const label = labels?.[0]?.querySelector('span') ?? null;
  const shown = element instanceof HTMLInputElement && element.type === 'radio' ? (element.nextElementSibling ?? element) : element;
  const { outlineStyle, outlineWidth } = getComputedStyle(shown);
  const box = shown.getBoundingClientRect();
  const onScreen = box.bottom > 0 && box.top < window.innerHeight && box.right > 0 && box.left < window.innerWidth;
  const top = [...document.querySelectorAll('dialog[open]')].at(-1);
  return {
    name: (element.getAttribute('aria-label') ?? label?.textContent ?? element.textContent ?? '').trim(),
    seen: outlineStyle !== 'none' && Number.parseFloat(outlineWidth) >= 2 && onScreen,
    under: top !== undefined && !top.contains(element),
  };
}
