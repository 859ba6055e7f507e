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
/** The compact layout (renderer/frame/compact.css) needs at least `width` by `height`, and is used up to `maxHeight`. */
const COMPACT_VIEWPORT = { width: 560, height: 400, maxHeight: 580 };
/** A landscape viewport needs this size to show the demo's buttons in the regular layout. */
const DEMO_VIEWPORT: Size = { width: 861, height: 665 };
export const COLUMN_COUNT = 3;
/**
 * The room for a window's frame, in pixels. On Linux a window's bounds exclude its frame, and Electron doesn't report the frame's size. The
 * title bar of GNOME is the tallest of the common ones.
 */
const FRAME = process.platform === 'linux' ? { top: 37, border: 1 } : { top: 0, border: 0 };

/** Returns the zoom factor for a window's content: below 1 if no layout fits into it, above 1 on a large screen. */
export function computeZoomFactor({ width, height }: Size): number {
  const zoomToFit = (viewports: readonly Size[]) =>
    Math.max(...viewports.map((viewport) => Math.min(width / viewport.width, height / viewport.height)));
  return Math.min(zoomToFit(MIN_VIEWPORTS), Math.max(1, zoomToFit(MAX_VIEWPORTS)));
}

/** Like `computeZoomFactor`, for a demo window. A small landscape window gets the compact layout instead of tiny text. */
export function computeTileZoomFactor(size: Size): number {
  const { width, height } = size;
  if (width <= height || (width >= DEMO_VIEWPORT.width && height >= DEMO_VIEWPORT.height)) return computeZoomFactor(size);
  const zoomToFitHeight = Math.max(Math.min(1, height / COMPACT_VIEWPORT.height), height / COMPACT_VIEWPORT.maxHeight);
  return Math.min(width / COMPACT_VIEWPORT.width, zoomToFitHeight);
}

/**
 * Returns the bounds of a demo window. Tiles 1 to 3 are the screen's columns, and tiles 4 to 6 are their lower halves. Further tiles
 * overlap those halves.
 * @param isShared whether one of the first three tiles shares its column with a window below it
 */
export function computeTileBounds(screen: Rectangle, tile: number, isShared: boolean, frame = FRAME): Rectangle {
  const isLower = tile > COLUMN_COUNT;
  const width = Math.floor(screen.width / COLUMN_COUNT);
  const height = isLower || isShared ? Math.floor(screen.height / 2) : screen.height;
  return {
    x: screen.x + ((tile - 1) % COLUMN_COUNT) * width + frame.border,
    y: screen.y + (isLower ? height : 0) + frame.top,
    width: width - 2 * frame.border,
    height: height - frame.top - frame.border,
  };
}
