import { mkdirSync, readdirSync, writeFileSync } from 'node:fs';
import { beforeEach, expect, it, vi } from 'vitest';
import { computeTileBounds } from '../../main/app/window/layout';
import { tempPath } from '../../shared/testing/folder';
import { placeGuide, resetGuide } from './guide.mjs';

beforeEach(() => {
  vi.stubEnv('QUORUM_HOME', tempPath());
  mkdirSync(tempPath('demo'), { recursive: true });
});

const listFiles = () => readdirSync(tempPath('demo')).sort();

it('keeps the guide in its window until that closes or is halved', () => {
  const story = [[1, 2, 3], [1, 2], [1, 2, 3], [1, 3], [1, 2, 3], [1, 2, 3, 4], [1, 2, 3, 4, 5], [1, 3, 4, 5], [1, 3, 4], [4], []];
  expect(story.map(placeGuide)).toEqual([2, 2, 2, 3, 3, 3, 2, 3, 3, 4, undefined]);
  expect(listFiles()).toEqual(['guide-at-4']);
});

it('knows which window halves which', () => {
  const findColumn = (tile: number) => computeTileBounds({ x: 0, y: 0, width: 900, height: 600 }, tile, false).x;
  for (const lower of [4, 5])
    for (const upper of [1, 2, 3]) {
      const other = upper === 2 ? 1 : 2;
      placeGuide([upper]);
      expect(placeGuide([upper, other, lower])).toBe(findColumn(upper) === findColumn(lower) ? other : upper);
    }
});

it('begins the story again at the next start, unless the site has grown', () => {
  const tick = (...steps: string[]) => steps.map((step) => writeFileSync(tempPath('demo', `guide-run-${step}`), ''));
  tick('buy');
  placeGuide([3]);
  writeFileSync(tempPath('demo', 'guide-hidden'), '');
  resetGuide();
  expect(listFiles()).toEqual([]);
  tick('buy', 'grow');
  resetGuide();
  expect(listFiles()).toEqual(['guide-run-buy', 'guide-run-grow']);
});
