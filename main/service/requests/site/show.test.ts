import { expect, it, vi } from 'vitest';
import type { LogEntryView } from '../../../../shared/api/log';
import type { ShowResponse } from '../../../../shared/api/responses';
import { ShopState } from '../../../core/tickets';
import { Inventory } from '../../../core/tickets/events/pool';
import type { HandlerDeps } from '../handler';
import { handleShow } from './show';

const show = (...args: Parameters<typeof handleShow>) => handleShow(...args) as Promise<ShowResponse>;

it.each([
  ['a long log of large batches', 28, undefined],
  ['the same, of one event', 28, 'match'],
  ['no-ops', 0, undefined],
])('`show` answers a long log in pages: %s', async (_, salesPerSlot, event) => {
  const LAST_SLOT = 2_000;
  const entry = (slot: number): LogEntryView => ({ slot, commands: Array(salesPerSlot).fill({}) }) as unknown as LogEntryView;
  let largestRange = 0;
  const range = async (from: number, to: number) => {
    largestRange = Math.max(largestRange, to - from + 1);
    return Array.from({ length: to - from + 1 }, (_unused, index) => entry(from + index));
  };
  const engine = {
    config: { self: {} },
    problem: null,
    siteTime: 0,
    shop: {
      events: () => [],
      applied: LAST_SLOT,
      hash: '',
      inventory: new Inventory(),
      packages: new Map(),
      reserves: new ShopState().reserves,
    },
    dataAge: { ageSeconds: 0 },
  };
  const deps = {
    engine,
    driver: { engine, now: () => 0, view: () => ({ members: [], leader: null, peers: [] }) },
    history: { lastSlot: LAST_SLOT, firstSlot: 1, range, rangeForEvent: (_event: string, from: number, to: number) => range(from, to) },
  } as unknown as HandlerDeps;
  const slots: number[] = [];
  let responseCount = 0;
  for (let from: number | undefined = 1; from !== undefined; responseCount += 1) {
    const response = await show({ op: 'show', from, last: LAST_SLOT, confirm: false, ...(event === undefined ? {} : { event }) }, deps);
    expect(response.log.reduce((sum, { commands }) => sum + commands.length, 0)).toBeLessThan(7_000);
    slots.push(...response.log.map(({ slot }) => slot));
    from = response.nextSlot;
  }
  expect(slots).toEqual(Array.from({ length: LAST_SLOT }, (_unused, index) => index + 1));
  expect(responseCount).toBe(salesPerSlot === 0 ? 1 : 11);
  expect(largestRange).toBe(64);
  // Nothing is read before the client's turn, or after it has left.
  largestRange = 0;
  const caller = { hasLeft: () => largestRange > 0, waitForTurn: vi.fn(async () => expect(largestRange).toBe(0)) };
  expect((await show({ op: 'show', confirm: false }, deps, caller)).log).toHaveLength(64);
  expect(caller.waitForTurn).toHaveBeenCalledOnce();
  // A request for fewer slots stops early and returns `nextSlot`, unless it has reached the end of the log.
  for (const [from, last, nextSlot] of [
    [1, 3, 4],
    [LAST_SLOT - 2, 3, undefined],
    [LAST_SLOT - 2, 2, LAST_SLOT],
    [LAST_SLOT + 5, 9, undefined],
  ] as const) {
    expect(await show({ op: 'show', from, last, confirm: false }, deps)).toMatchObject({
      ok: true,
      ...(nextSlot === undefined ? {} : { nextSlot }),
    });
    expect('nextSlot' in (await show({ op: 'show', from, last, confirm: false }, deps))).toBe(nextSlot !== undefined);
  }
});
