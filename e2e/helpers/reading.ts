import { expect, type Page } from '@playwright/test';

/** Checks that no text is sliced, that every control can be reached, and that no two choices read the same. Ignores what a dialog covers. */
export async function expectReadable(page: Page, name: string): Promise<void> {
  expect.soft(await page.evaluate(findReadingProblems), name).toEqual([]);
}

/** Runs in the page. */
export function findReadingProblems(): string[] {
  const TOLERANCE_PX = 1.5;
  /** The box of a line of text is higher than its letters, so this share of it may be hidden. */
  const LEADING_SHARE = 0.2;
  const root = [...document.querySelectorAll('dialog[open]')].at(-1) ?? document.body;
  const problems = new Set<string>();
  const listAncestors = (element: Element | null): Element[] =>
    element === null ? [] : [element, ...listAncestors(element.parentElement)];
  const isShown = (element: Element) =>
    element.checkVisibility({ visibilityProperty: true }) &&
    listAncestors(element).every((box) => !box.matches('.visually-hidden, svg, select') && getComputedStyle(box).clipPath === 'none');
  const scrolls = (overflow: string) => overflow === 'auto' || overflow === 'scroll';

  /** Returns the boxes that confine an element's text, up to the first that scrolls. A button confines it even if it hides nothing. */
  const listFrames = (element: Element, axis: 'overflowX' | 'overflowY') => {
    const ancestors = listAncestors(element);
    const end = ancestors.findIndex((box) => box === root || scrolls(getComputedStyle(box)[axis]));
    const boxes = ancestors.slice(0, scrolls(getComputedStyle(ancestors[end]!)[axis]) ? end : end + 1);
    return boxes.filter((box) => box === root || box.matches('button') || getComputedStyle(box)[axis] !== 'visible');
  };

  /** Returns the words of a text that can be read, and notes those that are hidden without an ellipsis or cut through. */
  const read = (node: Text): string => {
    const [across, down] = [listFrames(node.parentElement!, 'overflowX'), listFrames(node.parentElement!, 'overflowY')];
    const range = document.createRange();
    const words = [...node.data.matchAll(/\S+/g)].filter(({ index, 0: word }) => {
      range.setStart(node, index);
      range.setEnd(node, index + word.length);
      return [...range.getClientRects()].every((line) => {
        const hidesRight = (box: Element) => {
          const { left, right } = box.getBoundingClientRect();
          return line.left < left - TOLERANCE_PX || line.right > right + TOLERANCE_PX;
        };
        const hiddenShare = (box: Element) => {
          const { top, bottom } = box.getBoundingClientRect();
          return Math.max(top - line.top, line.bottom - bottom) / line.height;
        };
        const [side, end] = [across.find(hidesRight), down.find((box) => hiddenShare(box) > LEADING_SHARE)];
        const isShortened =
          (side !== undefined && getComputedStyle(side).textOverflow === 'ellipsis') ||
          (end !== undefined && getComputedStyle(end).webkitLineClamp !== 'none' && hiddenShare(end) > 1 - LEADING_SHARE);
        if ((side ?? end) !== undefined && !isShortened) problems.add(`"${node.data}" is sliced by .${(side ?? end)!.className}`);
        return (side ?? end) === undefined;
      });
    });
    return words.map(([word]) => word).join(' ');
  };

  const choices = new Map<Element, { whole: string; readable: string }>();
  const walker = document.createTreeWalker(root, NodeFilter.SHOW_TEXT);
  while (walker.nextNode() !== null) {
    const node = walker.currentNode as Text;
    if (!isShown(node.parentElement!)) continue;
    const [text, choice] = [read(node), node.parentElement!.closest('button, label')];
    if (choice === null) continue;
    const { whole, readable } = choices.get(choice) ?? { whole: '', readable: '' };
    choices.set(choice, { whole: `${whole} ${node.data}`, readable: `${readable} ${text}` });
  }
  const wholeByReadable = new Map<string, string>();
  for (const { whole, readable } of choices.values()) {
    if ((wholeByReadable.get(readable) ?? whole) !== whole) problems.add(`two choices read "${readable.trim()}"`);
    wholeByReadable.set(readable, whole);
  }

  for (const control of [...root.querySelectorAll('button, input, select')].filter((other) => isShown(other.parentElement!))) {
    if (!control.checkVisibility()) continue;
    const positions = listAncestors(control).map((box) => ({ box, left: box.scrollLeft, top: box.scrollTop }));
    control.scrollIntoView({ block: 'center', inline: 'center', behavior: 'instant' });
    const { x, y, width, height } = control.getBoundingClientRect();
    const target = control.closest('label') ?? control;
    const touched = document.elementFromPoint(x + width / 2, y + height / 2);
    // A script can scroll a box that hides its overflow, but a finger can't.
    const needsScript = positions.some(({ box, left, top }) => {
      const { overflowX, overflowY } = getComputedStyle(box);
      return (
        (Math.abs(box.scrollLeft - left) > width / 2 && !scrolls(overflowX)) ||
        (Math.abs(box.scrollTop - top) > height / 2 && !scrolls(overflowY))
      );
    });
    if (needsScript || !(target.contains(touched) || touched?.closest('.toast')))
      problems.add(`"${control.getAttribute('aria-label') ?? target.textContent}" is out of reach`);
    for (const { box, left, top } of positions) box.scrollTo({ left, top, behavior: 'instant' });
  }
  return [...problems];
}
