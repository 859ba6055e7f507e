import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import AxeBuilder from '@axe-core/playwright';
import { expect, type Page, test } from '@playwright/test';
import { DEPTH, moreAtNight } from '../../shared/testing/depth';
import { expectUncovered, findCoveredTexts } from './covered';

/** Checks that apply to every screen and dialog: axe's accessibility rules, contrast in each theme, and the size and spacing of buttons. */

export const THEMES = ['light', 'dark', 'contrast'] as const;
/** Viewport sizes in CSS pixels, from the narrowest to the widest. Other windows are zoomed. The largest text gives 533 x 853 and 960 x 540. */
export const VIEWPORT_SIZES = [
  [533, 853],
  ...moreAtNight(
    [],
    [
      [640, 800],
      [800, 1280],
      [800, 600],
    ],
  ),
  [960, 540],
  [1024, 600],
  [1366, 768],
  ...moreAtNight([], [[1440, 810]]),
] as const;
/** The viewports of the demo's whole and half windows, on screens of 1366 x 768 and 1920 x 1080. */
const DEMO_SIZES = [
  { width: 560, height: 428 },
  { width: 560, height: 902 },
  ...moreAtNight(
    [],
    [
      { width: 638, height: 502 },
      { width: 638, height: 1042 },
    ],
  ),
];
/** The minimum size of a touch target, and the minimum gap between two, in pixels. */
export const TARGET_SIZE_PX = 56;
export const TARGET_GAP_PX = 8;
/** Selects the amounts that a clerk reads out to a customer. They must meet a stricter contrast rule. */
const AMOUNT_SELECTOR = '.checkout-amount, .amount-value, .given-total strong, .given-change, .result-total, .result-change, .row-amount';
const AMOUNT_RULE = 'color-contrast-enhanced';
/** The minified build of the axe that AxeBuilder comes with. Every page has to parse it anew. */
const AXE_FILE = createRequire(import.meta.resolve('@axe-core/playwright')).resolve('axe-core/axe.min.js');

/**
 * Applies `expectCleanLayout` and `checkThemes`. After a finding, at night and with QK_PICTURES, it also saves a picture of the page as
 * `name`.png among the test's results.
 */
export async function auditScreen(page: Page, name: string, themes = pickThemes(name)): Promise<void> {
  const info = test.info();
  const errorCount = info.errors.length;
  const takePicture = () => page.screenshot({ path: info.outputPath(`${name}.png`) });
  const wantsPicture = DEPTH === 'nightly' || process.env.QK_PICTURES !== undefined;
  if (wantsPicture) await takePicture();
  await expectCleanLayout(page, name);
  await checkThemes(page, name, themes);
  if (!wantsPicture && info.errors.length > errorCount) await takePicture();
}

/** Returns all themes at night, and otherwise one, which depends on the name. Screens share their parts, so those are seen in every theme. */
function pickThemes(name: string): readonly string[] {
  return DEPTH === 'nightly' ? THEMES : [THEMES[Buffer.from(name).reduce((sum, byte) => sum + byte, 0) % THEMES.length]!];
}

/** Checks the current page with all of axe's rules in the first of these themes, and its contrasts in each. */
export async function checkThemes(page: Page, name: string, themes = pickThemes(name)): Promise<void> {
  const originalTheme = await page.evaluate(() => document.documentElement.dataset.theme ?? 'system');
  for (const theme of themes) {
    await applyTheme(page, theme);
    await expectAccessible(page, `${name}, ${theme}`, theme === themes[0] ? undefined : 'color-contrast');
    if (theme === 'contrast') expect.soft(await page.evaluate(findMisstyledButtons), `disabled buttons of ${name}`).toEqual([]);
  }
  await applyTheme(page, originalTheme);
}

/** Finds disabled buttons that look like enabled ones. Runs in the page. */
function findMisstyledButtons(): string[] {
  const textColour = getComputedStyle(document.body).color;
  return [...document.querySelectorAll('button:disabled')]
    .filter((button) => getComputedStyle(button).color === textColour || getComputedStyle(button).borderStyle !== 'dashed')
    .map((button) => button.outerHTML);
}

/** Switches this page's theme without a transition: fading colours would give wrong contrasts. */
async function applyTheme(page: Page, theme: string): Promise<void> {
  await page.evaluate((name) => {
    document.documentElement.dataset.theme = name;
    for (const animation of document.getAnimations()) animation.finish();
  }, theme);
}

/** Checks that nothing is cut off or covered, that no texts touch, and that touch targets are large enough and far enough apart. */
export async function expectCleanLayout(page: Page, name: string): Promise<void> {
  // These are sent together, so that the page runs them in one go.
  const [fits, ...problems] = await Promise.all([
    page.evaluate(() => document.documentElement.scrollWidth <= window.innerWidth),
    page.evaluate(findCrowding, { target: TARGET_SIZE_PX, minGap: TARGET_GAP_PX }),
    page.evaluate(findTouchingTexts),
    page.evaluate(findCoveredTexts),
  ]);
  expect.soft([...(fits ? [] : ['the page is wider than its window']), ...problems.flat()], name).toEqual([]);
}

/** Checks that no text is covered in the demo's windows. They are meant for a mouse. The page is left at another size. */
export async function expectUncoveredInDemo(page: Page, name: string): Promise<void> {
  for (const size of DEMO_SIZES) {
    // An ordinary window of this size would be zoomed, so only its viewport is set.
    await page.setViewportSize(size);
    await page.evaluate(() => new Promise((resolve) => requestAnimationFrame(() => requestAnimationFrame(resolve))));
    await expectUncovered(page, `${name}, ${size.width}x${size.height}`);
  }
}

/**
 * Checks that axe finds nothing. The test continues after a finding, so that all screens are checked.
 * @param rule see `findViolations`
 */
export async function expectAccessible(page: Page, name: string, rule?: string): Promise<void> {
  expect.soft(await findViolations(page, rule), name).toEqual([]);
}

/**
 * Runs axe, always with the stricter contrast rule for amounts. That is done in the same run, because each run measures the whole page.
 * @param rule the only other rule to apply; by default, all of axe's standard rules
 */
export async function findViolations(page: Page, rule?: string): Promise<string[]> {
  // Use AxeBuilder only to load axe. AxeBuilder's own analysis is slow, because it copies every passing element out of the page. Legacy
  // mode keeps AxeBuilder from opening a second page, which Electron does not allow.
  if (!(await page.evaluate(() => 'axe' in window)))
    await new AxeBuilder({ page, axeSource: readFileSync(AXE_FILE, 'utf8') }).setLegacyMode().withRules('html-has-lang').analyze();
  return page.evaluate(
    async ({ rule, amountRule, amounts }) => {
      const { axe } = window as unknown as {
        axe: { configure(spec: object): void; run(context: unknown, options: object): ReturnType<AxeBuilder['analyze']> };
      };
      const selector = amounts.split(', ').flatMap((amount) => [amount, `${amount} *`]);
      axe.configure({ rules: [{ id: amountRule, enabled: true, selector: selector.join() }] });
      const { violations } = await axe.run(document, { resultTypes: ['violations'], runOnly: rule && [rule, amountRule] });
      return violations.map(({ id, nodes }) => `${id}: ${nodes.map(({ html }) => html).join(' ')}`);
    },
    { rule, amountRule: AMOUNT_RULE, amounts: AMOUNT_SELECTOR },
  );
}

/** Finds touch targets that are too small or too close, and cut-off text. Ignores anything behind a dialog. Runs in the page. */
function findCrowding({ target, minGap }: { target: number; minGap: number }): string[] {
  const selector = 'button, select, input:not([type="radio"]):not([type="checkbox"]), label.segment, label.check, [role="spinbutton"]';
  const root = [...document.querySelectorAll('dialog[open]')].at(-1) ?? document;
  const controls = [...root.querySelectorAll<HTMLElement>(selector)].filter(
    (element) => element.checkVisibility() && element.offsetWidth > 0,
  );
  const nameOf = (element: HTMLElement) => element.getAttribute('aria-label') ?? element.textContent?.trim() ?? element.tagName;
  const boxes = controls.map((element) => ({ element, box: element.getBoundingClientRect() }));
  const problems: string[] = [];
  for (const [index, { element, box }] of boxes.entries()) {
    const isField = element instanceof HTMLInputElement || element instanceof HTMLSelectElement;
    if (Math.round(box.height) < target || (!isField && Math.round(box.width) < target))
      problems.push(`${nameOf(element)} is ${Math.round(box.width)} x ${Math.round(box.height)}`);
    for (const inner of element.querySelectorAll(':not(.visually-hidden)')) {
      const { left, right, width } = inner.getBoundingClientRect();
      if (width > 0 && (left < box.left - 0.5 || right > box.right + 0.5)) problems.push(`"${inner.textContent}" is wider than its button`);
    }
    for (const other of boxes.slice(index + 1)) {
      const gapX = Math.max(box.left, other.box.left) - Math.min(box.right, other.box.right);
      const gapY = Math.max(box.top, other.box.top) - Math.min(box.bottom, other.box.bottom);
      // A list's items can scroll underneath neighbouring controls, so only compare elements in the same container.
      if (
        element.parentElement?.closest('section, nav, header, form, ul, ol, dialog') !==
        other.element.parentElement?.closest('section, nav, header, form, ul, ol, dialog')
      )
        continue;
      if (Math.round(Math.max(gapX, gapY)) < minGap)
        problems.push(`${nameOf(element)} and ${nameOf(other.element)} are ${Math.round(Math.max(gapX, gapY))} apart`);
    }
  }
  for (const tile of root.querySelectorAll<HTMLElement>('.tile'))
    if (tile.scrollWidth > tile.clientWidth) problems.push(`"${tile.textContent}" stands out of its tile`);
  for (const notice of root.querySelectorAll('.notices li:not(.visually-hidden) .notice-words'))
    if (notice.scrollHeight > notice.clientHeight + 2) problems.push(`the message "${notice.textContent}" is cut off`);
  for (const part of root.querySelectorAll('*')) {
    const { overflowX, textOverflow } = getComputedStyle(part);
    // Allow overflow where it is intended: events, a file's table and fields scroll sideways, and some texts are only for screen readers.
    if (
      part.scrollWidth <= part.clientWidth + 1 ||
      part.matches('.events, .list-table, .notice-text, .visually-hidden, .visually-hidden *, input, select, select *')
    )
      continue;
    if (textOverflow !== 'ellipsis' && (overflowX !== 'visible' || part.matches('button')))
      problems.push(`"${part.textContent}" is cut off`);
  }
  return problems;
}

/** Finds texts of neighbouring boxes that share a line with less than a space between them. Runs in the page. */
function findTouchingTexts(): string[] {
  const SPACE_PX = 3;
  const lineRects = (element: Element): DOMRect[] => {
    const isWhole = element.scrollWidth <= element.clientWidth;
    const { overflowX } = getComputedStyle(element);
    if (!element.checkVisibility() || element.matches('.visually-hidden, svg')) return [];
    if (overflowX !== 'visible' && !(overflowX === 'clip' && isWhole)) return [];
    return [...element.childNodes].flatMap((node) => {
      if (node instanceof Element) return lineRects(node);
      const range = document.createRange();
      range.selectNode(node);
      return node.textContent?.trim() ? [...range.getClientRects()] : [];
    });
  };
  const areTouching = (a: DOMRect, b: DOMRect) =>
    Math.max(a.left, b.left) - Math.min(a.right, b.right) < SPACE_PX &&
    Math.min(a.bottom, b.bottom) - Math.max(a.top, b.top) > Math.min(a.height, b.height) * 0.6;
  const isBox = (element: Element) => {
    const { display, position } = getComputedStyle(element);
    return display !== 'inline' && (position === 'static' || position === 'relative');
  };
  const root = [...document.querySelectorAll('dialog[open]')].at(-1) ?? document.body;
  return [...root.querySelectorAll('* + *')].flatMap((right) => {
    const left = right.previousElementSibling!;
    if (!isBox(left) || !isBox(right)) return [];
    const rightRects = lineRects(right);
    return lineRects(left).some((a) => rightRects.some((b) => areTouching(a, b)))
      ? [`"${left.textContent}" touches "${right.textContent}"`]
      : [];
  });
}
