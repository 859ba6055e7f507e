import { expect, it } from 'vitest';
import { computeTileBounds, computeTileZoomFactor, computeZoomFactor, listTextSizes } from './layout';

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

/** Returns how many real pixels a CSS pixel has, on a full screen of that many real pixels. */
function computeScale(width: number, height: number, scaleFactor: number, textSize: number): number {
  const size = { width: Math.floor(width / scaleFactor), height: Math.floor(height / scaleFactor) };
  return scaleFactor * computeZoomFactor(size, textSize, { size, scaleFactor });
}

it.each([
  [1024, 600, 1, [100]],
  [1024, 620, 1, [100]],
  [1366, 768, 1, [100, 110, 128]],
  [800, 1280, 1, [100, 110, 125, 143]],
  [1600, 900, 1, [100, 110, 125, 135]],
  [1920, 1080, 1, [100, 110, 125, 150]],
  [1080, 1920, 1, [100, 110, 125, 150]],
  [1920, 1200, 1, [100, 110, 125, 150]],
  [1200, 1920, 1, [100, 110, 125, 150]],
  [3840, 2160, 2, [100, 110, 125, 150]],
  [1920, 1080, 1.25, [100, 110, 120]],
])('a screen of %i x %i, scaled by %f, offers the text sizes %j', (width, height, scaleFactor, sizes) => {
  const scaleAt = (textSize: number) => computeScale(width, height, scaleFactor, textSize);
  expect(listTextSizes(scaleAt)).toEqual(sizes);
  for (const size of sizes) expect(scaleAt(size) / scaleAt(100)).toBeCloseTo(size / 100);
});

it.each([
  [1920, 1080, 1.25, 1.25],
  [1920, 1080, 1.5, 1.5],
  [1920, 1080, 1.75, 1.5],
  [1080, 1920, 1.25, 1.25],
  [1366, 768, 1.25, 1.25],
  [1366, 768, 1.5, 1.28],
  [3840, 2160, 2, 1],
  [3840, 2160, 3, 1.5],
])("on a screen of %i x %i, the system's scaling by %f enlarges the page by %f", (width, height, scaleFactor, growth) => {
  expect(computeScale(width, height, scaleFactor, 100) / computeScale(width, height, 1, 100)).toBeCloseTo(growth);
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
  [1200, 450, 0.75],
])('a demo window of %i x %i has the zoom factor %f', (width, height, zoom) => {
  expect(computeTileZoomFactor({ width, height })).toBeCloseTo(zoom);
});
