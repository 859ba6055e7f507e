import { mkdirSync, writeFileSync } from 'node:fs';
import type { Rectangle } from 'electron';
import { beforeEach, expect, it, onTestFinished } from 'vitest';
import { tempPath } from '../../../shared/testing/folder';
import { computeTileBounds } from './layout';
import { keepTiled } from './tiles';

const SCREEN = { x: 0, y: 0, width: 1920, height: 1040 };
const whole = (tile: number) => computeTileBounds(SCREEN, tile, false);
const half = (tile: number) => computeTileBounds(SCREEN, tile, true);

beforeEach(() => void mkdirSync(tempPath('site')));

function open(tile: number) {
  const window = {
    bounds: SCREEN,
    getBounds: () => window.bounds,
    setBounds: (bounds: Rectangle) => void Object.assign(window, { bounds }),
    isDestroyed: () => false,
  };
  onTestFinished(() => void Object.assign(window, { isDestroyed: () => true }));
  keepTiled(window, tile, SCREEN, tempPath('site'));
  return window;
}

it('a window makes room for the one below it, also after a restart, unless the user has moved it', async () => {
  const [moved, second, third] = [open(1), open(2), open(3)];
  moved.bounds = { ...whole(1), x: 200 };
  open(4);
  open(5);
  await expect.poll(() => [open(1).bounds, third.bounds]).toEqual([half(1), half(3)]);
  expect([moved.bounds, second.bounds]).toEqual([{ ...whole(1), x: 200 }, whole(2)]);
});

it('a window fills its column again when the one below it has gone, unless the user has moved it', async () => {
  open(4);
  open(5);
  await expect.poll(() => [open(1).bounds, open(3).bounds]).toEqual([half(1), half(3)]);
  const [moved, third] = [open(1), open(3)];
  moved.bounds = { ...half(1), x: 200 };
  for (const tile of [4, 5]) writeFileSync(tempPath('site', `window-${tile}.pid`), String(2 ** 30));
  await expect.poll(() => third.bounds).toEqual(whole(3));
  expect(moved.bounds).toEqual({ ...half(1), x: 200 });
  open(5);
  await expect.poll(() => third.bounds).toEqual(half(3));
});

it('a window that was open in an earlier run takes no room', () => {
  writeFileSync(tempPath('site', 'window-4.pid'), String(2 ** 30));
  expect(open(1).bounds).toEqual(whole(1));
});
