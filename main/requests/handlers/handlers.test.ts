import { expect, it } from 'vitest';
import type { LogEntryView } from '../../../shared/api/log';
import { appError } from '../../../shared/i18n/messages';
import { Tickets } from '../../tickets';
import { Inventory } from '../../tickets/pool';
import type { HandlerDeps } from './handler';
import { handleRecover } from './recover';
import { handleShow } from './show';

function createIsolatedKiosk(catchUpProgress: { readonly done: number; readonly total: number } | null) {
  const recoveries: unknown[] = [];
  const events = [
    { id: 'match', remaining: 9 },
    // All remaining tickets are on hold.
    { id: 'cup', remaining: 0, holds: [{ n: 9 }] },
    { id: 'over', remaining: 0 },
  ];
  const replica = { members: [{ node: 1 }, { node: 2 }], reachesMajority: false, canPropose: false, catchUpProgress, generation: 2 };
  const deps = {
    self: { id: 1 },
    files: { site: { site: 'test' } },
    engine: { tickets: { events: () => events }, problem: null, otherLog: null, rehearseRecovery() {} },
    driver: {
      view: () => replica,
      dispatch: ({ unseen }: { unseen: unknown }) => recoveries.push(unseen),
      saveCommitIndex: async () => true,
    },
    feed: { view: { role: 'follower' } },
    links: { relink: () => {} },
    log: () => {},
  };
  return { deps: deps as unknown as HandlerDeps, recoveries };
}

it('a kiosk is not recovered while it installs a snapshot', async () => {
  for (const fetching of [
    { done: 3, total: 7 },
    { done: 1, total: 1 },
  ]) {
    const { deps, recoveries } = createIsolatedKiosk(fetching);
    expect(await handleRecover({ op: 'recover', site: 'test' }, deps)).toMatchObject({
      ok: false,
      reason: 'not_allowed',
      said: { code: 'recover_while_fetching' },
    });
    expect(recoveries).toEqual([]);
  }
  const { deps, recoveries } = createIsolatedKiosk(null);
  const runRecover = (overrides: object) => handleRecover({ op: 'recover', site: 'test', ...overrides }, deps);
  expect(await runRecover({ nothingSince: true })).toEqual({ ok: true, op: 'recover', generation: 2, away: [2] });
  expect(recoveries).toEqual([undefined]);
});

it('recover is refused if it would commit an entry that cannot be applied', async () => {
  const { deps, recoveries } = createIsolatedKiosk(null);
  deps.engine.rehearseRecovery = () => {
    throw appError('entry_failed', 7, 'a bug');
  };
  const response = await handleRecover({ op: 'recover', site: 'test', nothingSince: true }, deps);
  expect([response, recoveries]).toMatchObject([{ reason: 'not_allowed', message: expect.stringMatching(/slot 7.*update.*restore/) }, []]);
});

it('recover does not succeed unless its entry is on disk', async () => {
  const { deps, recoveries } = createIsolatedKiosk(null);
  deps.driver.saveCommitIndex = async () => recoveries.length === 0;
  expect(await handleRecover({ op: 'recover', site: 'test', nothingSince: true }, deps)).toMatchObject({ ok: false, reason: 'timeout' });
});

it('recover asks how many tickets may be sold of each event that has some left, and suggests a quarter', async () => {
  const { deps, recoveries } = createIsolatedKiosk(null);
  const runRecover = (...unseen: { event: string; n: number }[]) => handleRecover({ op: 'recover', site: 'test', unseen }, deps);
  expect(await runRecover()).toMatchObject({
    reason: 'bad_request',
    message: expect.stringMatching(/say how many .*recover test match=3 cup=3\. Not reached from here: kiosk 2/),
  });
  expect(await runRecover({ event: 'match', n: 57 })).toMatchObject({
    reason: 'bad_request',
    message: expect.not.stringContaining('match'),
  });
  expect(await runRecover({ event: 'final', n: 5 })).toMatchObject({ ok: false, reason: 'unknown_event' });
  expect(recoveries).toEqual([]);
  expect(await runRecover({ event: 'match', n: 57 }, { event: 'cup', n: 0 })).toMatchObject({ ok: true });
  expect(recoveries).toEqual([
    [
      { event: 'match', n: 57 },
      { event: 'cup', n: 0 },
    ],
  ]);
});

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
    tickets: {
      events: () => [],
      applied: LAST_SLOT,
      hash: '',
      inventory: new Inventory(),
      packages: new Map(),
      reserves: new Tickets().reserves,
    },
    reads: { ageSeconds: () => 0 },
  };
  const deps = {
    engine,
    driver: { engine, now: () => 0, view: () => ({ members: [], leader: null, peers: [] }) },
    history: { lastSlot: LAST_SLOT, firstSlot: 1, range, rangeForEvent: (_event: string, from: number, to: number) => range(from, to) },
  } as unknown as HandlerDeps;
  const slots: number[] = [];
  let responseCount = 0;
  for (let from: number | undefined = 1; from !== undefined; responseCount += 1) {
    const response = await handleShow(
      { op: 'show', from, last: LAST_SLOT, confirm: false, ...(event === undefined ? {} : { event }) },
      deps,
    );
    expect(response.log.reduce((sum, { commands }) => sum + commands.length, 0)).toBeLessThan(7_000);
    slots.push(...response.log.map(({ slot }) => slot));
    from = response.nextSlot;
  }
  expect(slots).toEqual(Array.from({ length: LAST_SLOT }, (_unused, index) => index + 1));
  expect(responseCount).toBe(salesPerSlot === 0 ? 1 : 11);
  expect(largestRange).toBe(64);
  // A request for fewer slots stops early and returns `nextSlot`, unless it has reached the end of the log.
  for (const [from, last, nextSlot] of [
    [1, 3, 4],
    [LAST_SLOT - 2, 3, undefined],
    [LAST_SLOT - 2, 2, LAST_SLOT],
    [LAST_SLOT + 5, 9, undefined],
  ] as const) {
    expect(await handleShow({ op: 'show', from, last, confirm: false }, deps)).toMatchObject({
      ok: true,
      ...(nextSlot === undefined ? {} : { nextSlot }),
    });
    expect('nextSlot' in (await handleShow({ op: 'show', from, last, confirm: false }, deps))).toBe(nextSlot !== undefined);
  }
});
