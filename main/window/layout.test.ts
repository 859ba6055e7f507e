import { expect, it } from 'vitest';
import { columnBounds, computeZoomFactor } from './layout';

it.each([
  [1024, 600, 1],
  [640, 800, 1],
  [800, 1280, 1],
  [1366, 768, 1],
  [455, 700, 0.81],
  [1920, 1080, 1.33],
  [1280, 2160, 1.6],
  [3840, 2160, 2.67],
])('a window of %i x %i has the zoom factor %f', (width, height, zoom) => {
  expect(computeZoomFactor({ width, height })).toBeCloseTo(zoom);
});

it('three windows share a small screen without overlap, and a fourth lies on the first', () => {
  const screen = { x: 0, y: 30, width: 1366, height: 738 };
  expect([1, 2, 3].map((column) => columnBounds(screen, column, 3))).toEqual([0, 455, 910].map((x) => ({ ...screen, x, width: 455 })));
  expect(columnBounds(screen, 4, 3)).toEqual({ x: 0, y: 104, width: 455, height: 664 });
});
