import type { Rectangle, Size } from 'electron';

/** The smallest pages that the styles are made for, in CSS pixels: from upright to wide. */
const SMALLEST_PAGES: readonly Size[] = [
  { width: 560, height: 860 },
  { width: 640, height: 768 },
  { width: 800, height: 600 },
];
/** Beyond these, more room would only add empty space. */
const LARGEST_PAGES: readonly Size[] = [
  { width: 800, height: 1000 },
  { width: 1440, height: 810 },
];
/** How much of a window's height stays in sight above a window that lies on top of it. */
const UNCOVERED = 0.1;

/** Returns the zoom factor for a window's content: below 1 if no layout fits into it, above 1 on a large screen. */
export function zoomFor({ width, height }: Size): number {
  const toFit = (pages: readonly Size[]) => Math.max(...pages.map((page) => Math.min(width / page.width, height / page.height)));
  return Math.min(toFit(SMALLEST_PAGES), Math.max(1, toFit(LARGEST_PAGES)));
}

/**
 * Returns the bounds of one of several windows that share a screen side by side.
 * @param column from 1; beyond `columns` it starts over at the left, a little lower
 */
export function columnBounds(screen: Rectangle, column: number, columns: number): Rectangle {
  const width = Math.floor(screen.width / columns);
  const lower = column > columns ? Math.round(screen.height * UNCOVERED) : 0;
  return { x: screen.x + ((column - 1) % columns) * width, y: screen.y + lower, width, height: screen.height - lower };
}
