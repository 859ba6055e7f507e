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
/** The viewport sizes for the compact layout (renderer/frame/compact.css): at least `width` by `height`, and at most `maxHeight` tall. */
const COMPACT_VIEWPORT = { width: 560, height: 400, maxHeight: 580 };
/** The smallest landscape viewport in which the regular layout has room for the demo's buttons. */
const DEMO_VIEWPORT: Size = { width: 861, height: 665 };
export const COLUMN_COUNT = 3;
/** The columns of tiles 4, 5 and 6. The middle one is shared last, because its window shows the protocol and the guide. */
export const LOWER_COLUMNS: readonly number[] = [0, 2, 1];
/**
 * The space to leave for a window's frame, in pixels. On Linux a window's bounds exclude its frame, and Electron doesn't report the frame's
 * size. These values fit GNOME, which has the tallest title bar of the common desktops.
 */
const FRAME = process.platform === 'linux' ? { top: 37, border: 1 } : { top: 0, border: 0 };

/**
 * Returns the zoom factor for a window's content. It is below 1 if the window is too small for any layout, and above 1 on a large screen.
 */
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
 * Returns the bounds of a demo window. The screen is divided into three columns. Tiles 1 to 3 each fill a column, tiles 4 to 6 take the
 * lower halves of the columns, and any further tiles overlap tiles 4 to 6.
 * @param isHalfHeight for tiles 1 to 3, whether to leave the lower half of the column free for another window
 */
export function computeTileBounds(screen: Rectangle, tile: number, isHalfHeight: boolean, frame = FRAME): Rectangle {
  const isLower = tile > COLUMN_COUNT;
  const column = isLower ? LOWER_COLUMNS[(tile - 1) % COLUMN_COUNT]! : tile - 1;
  const width = Math.floor(screen.width / COLUMN_COUNT);
  const height = isLower || isHalfHeight ? Math.floor(screen.height / 2) : screen.height;
  return {
    x: screen.x + column * width + frame.border,
    y: screen.y + (isLower ? height : 0) + frame.top,
    width: width - 2 * frame.border,
    height: height - frame.top - frame.border,
  };
}
