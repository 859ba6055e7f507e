import { expect, it } from 'vitest';
import type { LogEntryView } from '../../../shared/api/responses';
import { Programme } from '../../tickets/programme';
import type { HandlerDeps } from './deps';
import { Commands } from './index';

/** A kiosk that reaches no majority. */
function stranded(fetching: { readonly have: number; readonly of: number } | null) {
  const recovered: unknown[] = [];
  const events = [
    { id: 'match', remaining: 9 },
    // All that is left is held for somebody.
    { id: 'cup', remaining: 0, holds: [{ n: 9 }], downward: true },
    { id: 'over', remaining: 0 },
  ];
  const replica = { members: [{ kiosk: 1 }, { kiosk: 2 }], majority: false, canPropose: false, fetching, generation: 2 };
  const deps = {
    site: 'test',
    kiosk: 1,
    tickets: () => ({ events: () => events, programme: new Programme() }),
    problem: () => null,
    replica: () => replica,
    view: () => ({ role: 'follower' }),
    recover: (heldBack: unknown) => void recovered.push(heldBack),
  };
  return { commands: new Commands(deps as unknown as HandlerDeps), recovered };
}

it('a kiosk is not recovered while it installs a snapshot', async () => {
  for (const fetching of [
    { have: 3, of: 7 },
    { have: 1, of: 1 },
  ]) {
    const { commands, recovered } = stranded(fetching);
    expect(await commands.execute({ op: 'recover', site: 'test' })).toMatchObject({
      ok: false,
      reason: 'not_allowed',
      said: { code: 'recover_while_fetching' },
    });
    expect(recovered).toEqual([]);
  }
  const { commands, recovered } = stranded(null);
  const ask = (more: object) => commands.execute({ op: 'recover', site: 'test', ...more });
  expect(await ask({ nothingSince: true })).toEqual({ ok: true, op: 'recover', generation: 2, away: [2] });
  expect(recovered).toEqual([undefined]);
});

it('recover needs the highest sold number of each event that has tickets left', async () => {
  const { commands, recovered } = stranded(null);
  const ask = (...heldBack: { event: string; upTo: number }[]) => commands.execute({ op: 'recover', site: 'test', heldBack });
  expect(await ask()).toMatchObject({
    reason: 'bad_request',
    message: expect.stringMatching(
      /for match the highest number .*for cup the lowest number .*recover test match=N cup=N\. Not reached from here: kiosk 2/,
    ),
  });
  expect(await ask({ event: 'match', upTo: 57 })).toMatchObject({ reason: 'bad_request', message: expect.not.stringContaining('match') });
  expect(await ask({ event: 'final', upTo: 5 })).toMatchObject({ ok: false, reason: 'unknown_event' });
  expect(recovered).toEqual([]);
  expect(await ask({ event: 'match', upTo: 57 }, { event: 'cup', upTo: 0 })).toMatchObject({ ok: true });
  expect(recovered).toEqual([[{ event: 'match', upTo: 57 }]]);
});

it.each([
  ['a long log of large batches', 28, undefined],
  ['the same, of one event', 28, 'match'],
  ['no-ops', 0, undefined],
])('`show` answers a long log in pages: %s', async (_, sales, event) => {
  const LAST = 2_000;
  const entry = (slot: number): LogEntryView => ({ slot, commands: Array(sales).fill({}) }) as unknown as LogEntryView;
  let longest = 0;
  const range = async (from: number, to: number) => {
    longest = Math.max(longest, to - from + 1);
    return Array.from({ length: to - from + 1 }, (_unused, index) => entry(from + index));
  };
  const deps = {
    problem: () => null,
    siteTime: () => 0,
    replica: () => ({ members: [], leader: null }),
    tickets: () => ({ events: () => [], applied: LAST, hash: '', reserves: { alarms: [] } }),
    reserves: () => [],
    reads: { ageSeconds: () => 0 },
    history: { last: LAST, firstSlot: 1, range, ofEvent: (_event: string, from: number, to: number) => range(from, to) },
  };
  const commands = new Commands(deps as unknown as HandlerDeps);
  const slots: number[] = [];
  let responses = 0;
  for (let from: number | undefined = 1; from !== undefined; responses += 1) {
    const response = await commands.execute({ op: 'show', from, last: LAST, confirm: false, ...(event === undefined ? {} : { event }) });
    if (!response.ok || response.op !== 'show') throw new Error(JSON.stringify(response));
    expect(response.log.reduce((sum, { commands }) => sum + commands.length, 0)).toBeLessThan(7_000);
    slots.push(...response.log.map(({ slot }) => slot));
    from = response.nextSlot;
  }
  expect(slots).toEqual(Array.from({ length: LAST }, (_unused, index) => index + 1));
  expect(responses).toBe(sales === 0 ? 1 : 11);
  expect(longest).toBe(64);
  // A shorter request ends earlier and names the next slot, unless the log ends there.
  for (const [from, last, nextSlot] of [
    [1, 3, 4],
    [LAST - 2, 3, undefined],
    [LAST - 2, 2, LAST],
    [LAST + 5, 9, undefined],
  ] as const) {
    expect(await commands.execute({ op: 'show', from, last, confirm: false })).toMatchObject({
      ok: true,
      ...(nextSlot === undefined ? {} : { nextSlot }),
    });
    expect('nextSlot' in (await commands.execute({ op: 'show', from, last, confirm: false }))).toBe(nextSlot !== undefined);
  }
});
