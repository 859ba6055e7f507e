import type { Page } from '@playwright/test';
import { expect } from '../harness/cluster';
import { goToScreen, HUMAN_PACE, type ScreenName } from './clerk';

/** The maximum number of Tab presses. An element that has not had the focus by then counts as unreachable. */
const STOPS_MAX = 120;

interface TabStop {
  /** The accessible name. */
  readonly name: string;
  /** Whether the focus is visible: on the screen and with an outline. */
  readonly isVisible: boolean;
  readonly isCovered: boolean;
}

/** Simulates a clerk who uses only the keyboard. After each press of Tab, it checks that the focus is visible. */
export class KeyboardUser {
  constructor(private readonly page: Page) {}

  press(...keys: readonly string[]): Promise<void> {
    return keys.reduce((previous, key) => previous.then(() => this.page.keyboard.press(key)), Promise.resolve());
  }

  type(text: string): Promise<void> {
    return this.page.keyboard.type(text, HUMAN_PACE);
  }

  async tabTo(name: string | RegExp): Promise<void> {
    const visitedNames: string[] = [];
    for (let stop = 0; stop < STOPS_MAX; stop += 1) {
      await this.page.keyboard.press('Tab');
      const focus = await this.page.evaluate(readFocus);
      // Nothing has the focus while Tab wraps around from the end of the page to its start.
      if (focus === null) continue;
      // The page may still be scrolling.
      if (!focus.isVisible || focus.isCovered)
        await expect
          .poll(() => this.page.evaluate(readFocus), `the focus is on "${focus.name}", and it can be seen there`)
          .toMatchObject({ isVisible: true, isCovered: false });
      if (typeof name === 'string' ? focus.name === name : name.test(focus.name)) return;
      visitedNames.push(focus.name);
    }
    throw new Error(`Tab does not lead to ${name}, only to: ${[...new Set(visitedNames)].join(' | ')}`);
  }

  /** Tabs to a field and types into it. */
  async fill(name: string | RegExp, text: string): Promise<void> {
    await this.tabTo(name);
    await this.type(text);
  }

  /** Tabs to an element and presses Enter. */
  async activate(name: string | RegExp): Promise<void> {
    await this.tabTo(name);
    await this.page.keyboard.press('Enter');
  }

  goToScreen(screen: ScreenName): Promise<void> {
    return goToScreen(this.page, screen, async (target) =>
      this.activate((await target.getAttribute('aria-label')) ?? (await target.textContent())!),
    );
  }

  /** Checks that an element has the focus, without pressing a key. */
  async expectFocus(name: string | RegExp): Promise<void> {
    await expect
      .poll(async () => (await this.page.evaluate(readFocus))?.name ?? '')
      .toMatch(typeof name === 'string' ? new RegExp(`^${name.replaceAll(/[.*+?^${}()|[\]\\]/g, '\\$&')}$`) : name);
  }

  /** Checks that Tab stays within the dialog, forwards and backwards. */
  async expectFocusTrap(dialog: string | RegExp): Promise<void> {
    const container = this.page.getByRole('dialog', { name: dialog });
    await expect(container).toBeVisible();
    const names = new Set<string>();
    const stopCount = await container.locator('button, input, select, [tabindex="0"]').count();
    for (const key of ['Tab', 'Shift+Tab'])
      for (let stop = 0; stop < 2 * stopCount; stop += 1) {
        await this.page.keyboard.press(key);
        const focus = await this.page.evaluate(readFocus);
        if (focus === null) continue;
        expect(focus, String(dialog)).toMatchObject({ isCovered: false });
        names.add(focus.name);
      }
    expect(names.size, String(dialog)).toBeGreaterThan(1);
  }
}

function readFocus(): TabStop | null {
  const element = document.activeElement;
  if (!(element instanceof HTMLElement) || element === document.body || element instanceof HTMLDialogElement) return null;
  const labels = element instanceof HTMLInputElement || element instanceof HTMLSelectElement ? element.labels : null;
  const label = labels?.[0]?.querySelector('span') ?? labels?.[0];
  const indicator = element instanceof HTMLInputElement && element.type === 'radio' ? (element.nextElementSibling ?? element) : element;
  const { outlineStyle, outlineWidth } = getComputedStyle(indicator);
  const box = indicator.getBoundingClientRect();
  const onScreen = box.bottom > 0 && box.top < window.innerHeight && box.right > 0 && box.left < window.innerWidth;
  const topDialog = [...document.querySelectorAll('dialog[open]')].at(-1);
  return {
    name: (element.getAttribute('aria-label') ?? label?.textContent ?? element.textContent ?? '').trim(),
    isVisible: outlineStyle !== 'none' && Number.parseFloat(outlineWidth) >= 2 && onScreen,
    isCovered: topDialog !== undefined && !topDialog.contains(element),
  };
}
