import type { Display, Rectangle, Size } from 'electron';
import { MAX_TEXT_SIZE } from '../../../shared/constants';

/** A screen. Its size, like that of a window, is in the system's scaled pixels. */
type Screen = Pick<Display, 'size' | 'scaleFactor'>;

/** The smallest viewport sizes that the styles support, in CSS pixels, from portrait to landscape. */
const MIN_VIEWPORTS: readonly Size[] = [
  { width: 560, height: 860 },
  { width: 640, height: 768 },
  { width: 800, height: 600 },
];
/** What the largest text size leaves of a large screen, in CSS pixels. These layouts are tight, so smaller screens don't get them. */
const LARGE_TEXT_VIEWPORTS: readonly Size[] = [
  { width: 533, height: 853 },
  { width: 960, height: 540 },
];
/** A screen is large from 1920 x 1080 real pixels, upright or not. */
const LARGE_SCREEN_SHORT_SIDE = 1080;
const SMALL_SCREEN: Screen = { size: { width: 1366, height: 768 }, scaleFactor: 1 };
const TEXT_SIZE_STEPS = [100, 110, 125];
/** Text sizes that are closer than this, in per cent, look the same. */
const MIN_TEXT_SIZE_GAP = 5;
/** Above these sizes the page is zoomed in, because more room would only add empty space. */
const MAX_VIEWPORTS: readonly Size[] = [
  { width: 800, height: 1000 },
  { width: 1440, height: 810 },
];
/** The smallest and the largest viewport for the compact layout (renderer/frame/compact.css). */
const COMPACT_VIEWPORT = { width: 560, height: 400, maxWidth: 940, maxHeight: 580 };
/** The smallest landscape viewport in which the regular layout has room for the demo's buttons. */
const DEMO_VIEWPORT: Size = { width: 861, height: 665 };
export const COLUMN_COUNT = 3;
/** The columns of tiles 4, 5 and 6. The middle one is shared last, because its window shows the guide (scripts/start/guide.mjs). */
export const LOWER_COLUMNS: readonly number[] = [0, 2, 1];
/**
 * The space to leave for a window's frame, in pixels. On Linux a window's bounds exclude its frame, and Electron doesn't report the frame's
 * size. These values fit GNOME, which has the tallest title bar of the common desktops.
 */
const FRAME = process.platform === 'linux' ? { top: 37, border: 1 } : { top: 0, border: 0 };

/**
 * Returns the zoom factor for a window's content. It is below 1 if the window is too small for any layout, and above 1 on a large screen.
 * The text size, in per cent, and the system's scaling enlarge it further, as far as a layout has room.
 */
export function computeZoomFactor({ width, height }: Size, textSize = 100, screen: Screen = SMALL_SCREEN): number {
  const zoomToFit = (viewports: readonly Size[]) =>
    Math.max(...viewports.map((viewport) => Math.min(width / viewport.width, height / viewport.height)));
  const { size, scaleFactor } = screen;
  const shortSide = Math.min(size.width, size.height);
  // The system rounds the size that it has scaled.
  const isLarge = (shortSide + 1) * scaleFactor >= LARGE_SCREEN_SHORT_SIDE;
  // A finer screen needs scaling just to look like one of 1920 x 1080. Only what goes beyond that asks for larger text.
  const systemZoom = Math.max(1, Math.min(scaleFactor, LARGE_SCREEN_SHORT_SIDE / shortSide));
  const wanted = (Math.max(1, zoomToFit(MAX_VIEWPORTS) * systemZoom) * textSize) / 100;
  return Math.min(wanted, zoomToFit(isLarge ? [...MIN_VIEWPORTS, ...LARGE_TEXT_VIEWPORTS] : MIN_VIEWPORTS));
}

/** Like `computeZoomFactor`, for a demo window. A small landscape window gets the compact layout instead of tiny text. */
export function computeTileZoomFactor(size: Size, textSize = 100): number {
  const { width, height } = size;
  const zoomToFitHeight = Math.max(Math.min(1, height / COMPACT_VIEWPORT.height), height / COMPACT_VIEWPORT.maxHeight);
  const zoom = Math.min(width / COMPACT_VIEWPORT.width, zoomToFitHeight);
  const hasRoom = width >= DEMO_VIEWPORT.width && height >= DEMO_VIEWPORT.height;
  return width <= height || hasRoom || width / zoom > COMPACT_VIEWPORT.maxWidth ? computeZoomFactor(size, textSize) : zoom;
}

/** Returns the text sizes to offer, in per cent: 100, the largest that fits, and the steps between them. */
export function listTextSizes(computeZoomAt: (textSize: number) => number): readonly number[] {
  const largest = Math.round((100 * computeZoomAt(MAX_TEXT_SIZE)) / computeZoomAt(100));
  const smaller = TEXT_SIZE_STEPS.filter((step) => step + MIN_TEXT_SIZE_GAP <= largest);
  return smaller.length === 0 ? [100] : [...smaller, largest];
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
