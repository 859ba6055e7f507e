import { expect, type Page } from '@playwright/test';
import { call } from './api';

/**
 * Checks that no text is sliced, that no word breaks without a hyphen, that no amount or count is cut, that every control can be reached,
 * and that no two choices read the same. Ignores what a dialog covers.
 */
export async function expectReadable(page: Page, name: string): Promise<void> {
  expect.soft(await page.evaluate(findReadingProblems, await listNames(page)), name).toEqual([]);
}

/** Returns the texts that people have typed at this site, such as the names of events, prices and clerks. */
async function listNames(page: Page): Promise<string[]> {
  const collect = (value: unknown): string[] =>
    typeof value === 'string' ? [value] : Object.values(typeof value === 'object' ? (value ?? {}) : {}).flatMap(collect);
  return [...new Set(collect(await call(page, 'view')))].filter((text) => text.includes(' '));
}

/**
 * Runs in the page.
 * @param names texts in which a number is neither an amount nor a count, such as "Youth (12 and under)"
 */
export function findReadingProblems(names: readonly string[]): string[] {
  const TOLERANCE_PX = 1.5;
  /** Every box that wraps its text must have room for a word of this length. A longer one may end in an ellipsis. */
  const WORD_LETTERS_MAX = 16;
  /** Matches a number with its currency, or with the word that it counts: "CHF 20.00", "20,00 €", "6 Tickets". */
  const FIGURE = /(?<![\p{L}\d])-?(?:(?:\p{Sc}|[A-Z]{3})\s?)?\d(?:[.,'’\u00a0]?\d)*(?:\s?(?:\p{Sc}|[A-Z]{3}\b)|(?<noun>\s\p{L}+))?/gu;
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
  const nameBox = (box: Element) => `.${box.closest('[class]')?.className}`;
  /** A flex box or a grid draws no ellipsis. */
  const hasEllipsis = (box: Element) => {
    const { textOverflow, display } = getComputedStyle(box);
    return textOverflow === 'ellipsis' && !/flex|grid/.test(display);
  };

  /** Returns the boxes that confine an element's text, up to the first that scrolls. A button confines it even if it hides nothing. */
  const listFrames = (element: Element, axis: 'overflowX' | 'overflowY') => {
    const ancestors = listAncestors(element);
    const end = ancestors.findIndex((box) => box === root || scrolls(getComputedStyle(box)[axis]));
    const boxes = ancestors
      .slice(0, scrolls(getComputedStyle(ancestors[end]!)[axis]) ? end : end + 1)
      .filter((box) => getComputedStyle(box).display !== 'contents');
    return boxes.filter((box) => box === root || box.matches('button') || getComputedStyle(box)[axis] !== 'visible');
  };

  const isInName = (text: string, index: number) => {
    const [before = ''] = /\S+\s\S*\d+$/.exec(text.slice(0, index) + /\d+/.exec(text.slice(index))![0]) ?? [];
    const [after = ''] = /^\S+\s[\p{L}\d(]+/u.exec(text.slice(index)) ?? [];
    return [before, after].some((part) => part !== '' && names.some((name) => name.includes(part)));
  };

  /** Returns the words of a text that can be read, and notes what is sliced, broken or cut. */
  const read = (node: Text): string => {
    const [across, down] = [listFrames(node.parentElement!, 'overflowX'), listFrames(node.parentElement!, 'overflowY')];
    const range = document.createRange();

    /** Measures a part of the text. `side` and `end` are the boxes that hide some of it, sideways and below. */
    const measure = (index: number, { length }: string) => {
      range.setStart(node, index);
      range.setEnd(node, index + length);
      const lines = [...range.getClientRects()].filter(({ width }) => width > 0);
      const hidesSide = (box: Element) => {
        const { left, right } = box.getBoundingClientRect();
        return lines.some((line) => line.left < left - TOLERANCE_PX || line.right > right + TOLERANCE_PX);
      };
      const hiddenShare = (box: Element) => {
        const { top, bottom } = box.getBoundingClientRect();
        return Math.max(0, ...lines.map((line) => Math.max(top - line.top, line.bottom - bottom) / line.height));
      };
      const [side, end] = [across.find(hidesSide), down.find((box) => hiddenShare(box) > LEADING_SHARE)];
      const isShortened =
        (side !== undefined && hasEllipsis(side)) ||
        (end !== undefined && getComputedStyle(end).webkitLineClamp !== 'none' && hiddenShare(end) > 1 - LEADING_SHARE);
      // The hyphen that a soft hyphen draws is measured as part of the text after it.
      const ownLines = node.data[index - 1] === '\u00ad' && lines.length > 1 ? lines.slice(1) : lines;
      const isBroken = ownLines.some(({ top, height }) => top > ownLines[0]!.top + height / 2);
      return { side, frame: side ?? end, isShortened, isBroken };
    };

    // A path, an address or a code may break anywhere. A word may break at its hyphens, including soft ones.
    for (const { index: start, 0: token } of node.data.matchAll(/(?<!\S)\p{P}*[\p{L}\p{M}\p{Pd}'’\u00ad]+\p{P}*(?!\S)/gu))
      for (const { index, 0: word } of token.matchAll(/[\p{L}\p{M}]+/gu)) {
        const { side, isBroken } = measure(start + index, word);
        if (isBroken) problems.add(`"${word}" breaks without a hyphen in ${nameBox(node.parentElement!)}`);
        if (side !== undefined && hasEllipsis(side) && getComputedStyle(side).whiteSpace !== 'nowrap' && word.length <= WORD_LETTERS_MAX)
          problems.add(`"${word}" has no room in ${nameBox(side)}`);
      }

    for (const { index, 0: figure, groups } of node.data.matchAll(FIGURE)) {
      // A row of the log is a summary that opens in full.
      if (isInName(node.data, index) || node.parentElement!.closest('.log-row') !== null) continue;
      const { frame } = measure(index, figure);
      if (frame !== undefined) problems.add(`"${figure}" is cut by ${nameBox(frame)}`);
      else if (measure(index, figure.slice(0, figure.length - (groups!.noun?.length ?? 0))).isBroken)
        problems.add(`"${figure}" is split over two lines in ${nameBox(node.parentElement!)}`);
    }

    const words = [...node.data.matchAll(/\S+/g)].filter(({ index, 0: word }) => {
      const { frame, isShortened } = measure(index, word);
      if (frame !== undefined && !isShortened) problems.add(`"${node.data}" is sliced by ${nameBox(frame)}`);
      return frame === undefined;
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
    if (needsScript || !target.contains(touched))
      problems.add(`"${control.getAttribute('aria-label') ?? target.textContent}" is out of reach`);
    for (const { box, left, top } of positions) box.scrollTo({ left, top, behavior: 'instant' });
  }
  return [...problems];
}
