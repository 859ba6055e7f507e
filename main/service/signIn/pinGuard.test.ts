// @slow: it runs for seconds.

import { mkdir, readFile, writeFile } from 'node:fs/promises';
import { afterEach, expect, it, vi } from 'vitest';
import { tempPath } from '../../../shared/testing/folder';
import { type BackOffFile, openBackOffFile, PinGuard } from './pinGuard';
import { hashPin } from './pins';
import { hashTestPin } from './testing/session';

const MINUTE_MS = 60_000;
const DAY_MS = 24 * 60 * MINUTE_MS;
const [RIGHT, WRONG] = ['4711', '9999'];
const MIA = { id: 'mia', pin: hashTestPin(RIGHT) };

afterEach(() => vi.useRealTimers());

/** A kiosk with a disk in memory. After a power cut, its monotonic clock starts again at 0. */
function createKiosk() {
  let saved: BackOffFile['saved'] = null;
  let now = 0;
  const disk = { writes: 0, onWrite: async () => {} };
  const wrongPins: string[] = [];
  const save: BackOffFile['save'] = async (value) => {
    await disk.onWrite();
    disk.writes += 1;
    saved = value;
  };
  const start = () => new PinGuard({ file: { saved, save }, now: () => now, onWrongPin: async (clerk) => void wrongPins.push(clerk) });
  let guard = start();
  const kiosk = {
    disk,
    wrongPins,
    check: (pin: string, clerk = MIA) => guard.check(clerk, pin),
    async pass(ms: number) {
      now += ms;
      guard.tick();
      await new Promise(setImmediate);
    },
    cutPower() {
      now = 0;
      guard = start();
    },
    /** Guesses as fast as possible, and returns the wait after each guess. The last wait has just begun. */
    async guess(count: number) {
      const waits: number[] = [];
      while (waits.length < count) {
        await kiosk.pass(waits.at(-1) ?? 0);
        waits.push((await kiosk.check(WRONG)).waitMs);
      }
      return waits;
    },
  };
  return kiosk;
}

it('three typos are free, and then the wait doubles, up to half an hour', async () => {
  const waits = await createKiosk().guess(20);
  expect(waits.slice(0, 9).map((ms) => ms / 1_000)).toEqual([0, 0, 0, 5, 10, 20, 40, 80, 160]);
  expect(Math.max(...waits)).toBe(30 * MINUTE_MS);
});

it.each([
  ['waits', false, false],
  ['cuts the power after each guess', true, false],
  ['is helped by the owner, who signs in whenever she can', false, true],
  ['does both', true, true],
])('a guesser who %s gets at most 80 guesses on the first day, and 50 on the next', async (_, cutsPower, ownerSignsIn) => {
  const kiosk = createKiosk();
  const guessesByDay = [0, 0];
  for (let elapsedMs = 0; elapsedMs < 2 * DAY_MS && kiosk.wrongPins.length < 300;) {
    if (ownerSignsIn) await kiosk.check(RIGHT);
    const before = kiosk.wrongPins.length;
    const { waitMs } = await kiosk.check(WRONG);
    guessesByDay[Math.floor(elapsedMs / DAY_MS)]! += kiosk.wrongPins.length - before;
    if (cutsPower) {
      kiosk.cutPower();
      if (waitMs > 0) expect(await kiosk.check(RIGHT)).toEqual({ isRight: false, waitMs });
    }
    await kiosk.pass(waitMs);
    elapsedMs += waitMs;
  }
  expect(guessesByDay[0]).toBeLessThanOrEqual(80);
  expect(guessesByDay[1]).toBeLessThanOrEqual(50);
});

it.each([RIGHT, WRONG])('gives no answer to %s before the attempt is on disk, where it counts as wrong', async (pin) => {
  const kiosk = createKiosk();
  await kiosk.guess(3);
  const order: string[] = [];
  kiosk.disk.onWrite = async () => {
    // The power fails right after the first write, which is slower than any check of a PIN.
    kiosk.disk.onWrite = () => new Promise(() => {});
    await hashPin(pin);
    order.push('saved');
  };
  await kiosk.check(pin).then(() => order.push('answered'));
  expect(order).toEqual(['saved', 'answered']);
  kiosk.cutPower();
  expect(await kiosk.check(RIGHT)).toEqual({ isRight: false, waitMs: 5_000 });
});

it.each([-400, 400])('a clock that is changed by %i days changes no wait', async (days) => {
  const kiosk = createKiosk();
  await kiosk.guess(5);
  vi.setSystemTime(Date.now() + days * DAY_MS);
  kiosk.cutPower();
  expect(await kiosk.check(RIGHT)).toEqual({ isRight: false, waitMs: 10_000 });
  await kiosk.pass(10_000);
  expect(await kiosk.check(RIGHT)).toMatchObject({ isRight: true });
});

it('a wait that is over does not come back after a power cut, and an idle kiosk stops writing', async () => {
  const kiosk = createKiosk();
  await kiosk.pass((await kiosk.guess(15)).at(-1)!);
  kiosk.cutPower();
  expect(await kiosk.check(RIGHT)).toMatchObject({ isRight: true });
  await kiosk.pass(DAY_MS);
  const { writes } = kiosk.disk;
  await kiosk.pass(DAY_MS);
  expect(kiosk.disk.writes).toBe(writes);
});

it('a clerk who mistypes three times an hour for a whole shift never waits', async () => {
  const kiosk = createKiosk();
  for (let typo = 0; typo < 3 * 12; typo += 1) {
    expect(await kiosk.check(WRONG)).toEqual({ isRight: false, waitMs: 0 });
    expect(await kiosk.check(RIGHT)).toMatchObject({ isRight: true });
    await kiosk.pass(20 * MINUTE_MS);
  }
});

it('a prankster holds up only one clerk, who gets in after the wait, or at once with a new PIN', async () => {
  const kiosk = createKiosk();
  const waitMs = (await kiosk.guess(15)).at(-1)!;
  for (let attempt = 0; attempt < 20; attempt += 1) expect(await kiosk.check(WRONG)).toEqual({ isRight: false, waitMs });
  expect(await kiosk.check(RIGHT, { ...MIA, id: 'ann' })).toMatchObject({ isRight: true });
  await kiosk.pass(waitMs);
  expect(await kiosk.check(RIGHT)).toMatchObject({ isRight: true });
  expect((await kiosk.guess(4)).map((ms) => ms > 0)).toEqual([false, false, false, true]);
  expect(await kiosk.check('7294', { id: 'mia', pin: await hashPin('7294') })).toMatchObject({ isRight: true });
});

it('keeps the back-off in the data folder, and still checks PINs if that file is damaged or can’t be written', async () => {
  const log = vi.fn();
  const start = async () => new PinGuard({ file: await openBackOffFile(tempPath(), log), now: () => 0, onWrongPin: async () => {} });
  for (let attempt = 0; attempt < 4; attempt += 1) await (await start()).check(MIA, WRONG);
  expect(await (await start()).check(MIA, RIGHT)).toEqual({ isRight: false, waitMs: 5_000 });
  expect(await readFile(tempPath('pins.json'), 'utf8')).not.toContain(WRONG);
  expect(log).not.toHaveBeenCalled();

  await writeFile(tempPath('pins.json'), '[{"cle');
  await mkdir(tempPath('pins.json.new'));
  const guard = await start();
  expect(await guard.check(MIA, RIGHT)).toMatchObject({ isRight: true });
  for (let attempt = 0; attempt < 4; attempt += 1) await guard.check(MIA, WRONG);
  expect(await guard.check(MIA, RIGHT)).toEqual({ isRight: false, waitMs: 5_000 });
  expect(log.mock.calls.join()).toMatch(/is unreadable.*could not save/);
});
