import { expect, it } from 'vitest';
import { computeTileBounds, computeTileZoomFactor, computeZoomFactor } from './layout';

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

it('a fourth and a fifth window take the lower halves of the outer columns', () => {
  const screen = { x: 70, y: 32, width: 1296, height: 736 };
  expect([1, 2, 3, 4, 5].map((tile) => computeTileBounds(screen, tile, tile !== 2, { top: 37, border: 1 }))).toEqual([
    { x: 71, y: 69, width: 430, height: 330 },
    { x: 503, y: 69, width: 430, height: 698 },
    { x: 935, y: 69, width: 430, height: 330 },
    { x: 71, y: 437, width: 430, height: 330 },
    { x: 935, y: 437, width: 430, height: 330 },
  ]);
});

it.each([
  [453, 690, 0.8],
  [453, 326, 0.81],
  [638, 482, 1],
  [851, 662, 1.14],
  [1366, 700, 1],
])('a demo window of %i x %i has the zoom factor %f', (width, height, zoom) => {
  expect(computeTileZoomFactor({ width, height })).toBeCloseTo(zoom);
});
