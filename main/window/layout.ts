import type { Rectangle, Size } from 'electron';

/** The smallest viewport sizes that the styles support, in CSS pixels, from portrait to landscape. */
const MIN_VIEWPORTS: readonly Size[] = [
  { width: 560, height: 860 },
  { width: 640, height: 768 },
  { width: 800, height: 600 },
];
/** Above these sizes the page is zoomed in, because more room would only add empty space. */
const MAX_VIEWPORTS: readonly Size[] = [
  { width: 800, height: 1000 },
  { width: 1440, height: 810 },
];
/** The vertical offset of a window that overlaps another, as a fraction of the screen's height. */
const CASCADE_FRACTION = 0.1;

/** Returns the zoom factor for a window's content: below 1 if no layout fits into it, above 1 on a large screen. */
export function computeZoomFactor({ width, height }: Size): number {
  const zoomToFit = (viewports: readonly Size[]) =>
    Math.max(...viewports.map((viewport) => Math.min(width / viewport.width, height / viewport.height)));
  return Math.min(zoomToFit(MIN_VIEWPORTS), Math.max(1, zoomToFit(MAX_VIEWPORTS)));
}

/**
 * Returns the bounds of one of several windows that share a screen side by side.
 * @param column the window's position, starting at 1. Positions beyond `columnCount` wrap around to the left and sit a little lower.
 */
export function columnBounds(screen: Rectangle, column: number, columnCount: number): Rectangle {
  const width = Math.floor(screen.width / columnCount);
  const offsetY = column > columnCount ? Math.round(screen.height * CASCADE_FRACTION) : 0;
  return { x: screen.x + ((column - 1) % columnCount) * width, y: screen.y + offsetY, width, height: screen.height - offsetY };
}
