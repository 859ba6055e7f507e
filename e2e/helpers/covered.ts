import { expect, type Page } from '@playwright/test';

/** Checks that no box, picture or other text lies over a text, and no toast over a control. Ignores what is behind a dialog. */
export async function expectUncovered(page: Page, name: string): Promise<void> {
  expect.soft(await page.evaluate(findCoveredTexts), name).toEqual([]);
}

/** Runs in the page. */
export function findCoveredTexts(): string[] {
  const TOLERANCE_PX = 1.5;
  /** The box of a line of text is higher than its letters, by this share at the top and at the bottom. */
  const LEADING_SHARE = 0.2;
  type Box = Pick<DOMRect, 'left' | 'right' | 'top' | 'bottom'>;
  const intersect = (a: Box, b: Box): Box => ({
    left: Math.max(a.left, b.left),
    right: Math.min(a.right, b.right),
    top: Math.max(a.top, b.top),
    bottom: Math.min(a.bottom, b.bottom),
  });
  const root = [...document.querySelectorAll('dialog[open]')].at(-1) ?? document.body;
  const elements = [root, ...root.querySelectorAll('*')].filter(
    (element) =>
      element.checkVisibility({ visibilityProperty: true, opacityProperty: true }) && !element.closest('.visually-hidden, svg *'),
  );
  const texts = elements.flatMap((element) =>
    [...element.childNodes].flatMap((node) => {
      if (!(node instanceof Text) || node.data.trim() === '') return [];
      const range = document.createRange();
      range.selectNode(node);
      return [...range.getClientRects()].map(({ left, right, top, bottom, height }) => ({
        element,
        box: { left, right, top: top + height * LEADING_SHARE, bottom: bottom - height * LEADING_SHARE },
      }));
    }),
  );
  const surfaces = elements
    .filter((element) => {
      const { backgroundColor, backgroundImage } = getComputedStyle(element);
      return element.matches('img, svg, canvas') || backgroundImage !== 'none' || backgroundColor !== 'rgba(0, 0, 0, 0)';
    })
    .map((element) => ({ element, box: element.getBoundingClientRect().toJSON() as Box }));
  /** Whether the cover is a sticky bar, from under which the text can be scrolled. */
  const isSticky = (cover: Element, text: Element): boolean =>
    !cover.contains(text) && (getComputedStyle(cover).position === 'sticky' || isSticky(cover.parentElement!, text));

  // The browser says what is in sight at a point, and in which order, but leaves out what lets taps through.
  const sheet = new CSSStyleSheet();
  sheet.replaceSync('* { pointer-events: auto !important }');
  document.adoptedStyleSheets.push(sheet);
  const problems = new Set<string>();
  for (const cover of [...surfaces, ...texts])
    for (const { element, box } of texts) {
      const { left, right, top, bottom } = intersect(box, cover.box);
      if (Math.min(right - left, bottom - top) <= TOLERANCE_PX || cover.element.contains(element)) continue;
      if (isSticky(cover.element, element)) continue;
      const stack = document.elementsFromPoint((left + right) / 2, (top + bottom) / 2);
      if (stack.includes(cover.element) && stack.indexOf(cover.element) < stack.indexOf(element))
        problems.add(`"${cover.element.textContent || cover.element.getAttribute('class')}" covers "${element.textContent}"`);
    }
  // A toast is outside of any dialog, and may lie over the part of a control that has no text.
  for (const toast of document.querySelectorAll('.toast:popover-open'))
    for (const control of elements.filter(
      (element) => element.matches('button, input, select, label, summary') && !toast.contains(element),
    )) {
      const { left, right, top, bottom } = intersect(control.getBoundingClientRect(), toast.getBoundingClientRect());
      const isInSight = [top + TOLERANCE_PX, bottom - TOLERANCE_PX].some((y) =>
        document.elementsFromPoint((left + right) / 2, y).includes(control),
      );
      if (Math.min(right - left, bottom - top) > TOLERANCE_PX && isInSight)
        problems.add(`the toast covers "${control.getAttribute('aria-label') ?? control.textContent}"`);
    }
  document.adoptedStyleSheets.pop();
  return [...problems];
}
