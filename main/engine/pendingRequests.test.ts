import { describe, expect, it } from 'vitest';
import type { Command } from '../../shared/commands';
import type { BuyCommand } from '../../shared/commands/buy';
import type { ChangeCommand } from '../../shared/commands/change';
import type { CommandResult } from '../../shared/commands/results';
import { messageFields } from '../../shared/i18n/messages';
import { makeRequests } from './testing/clients';

const SOLD: CommandResult = {
  ok: true,
  op: 'buy',
  sale: '2.1',
  items: [],
  total: 0,
  payment: { kind: 'free', given: 0, change: 0, rounding: 0 },
  shift: null,
  remaining: 9,
  slot: 2,
};

function buy(requestId: string, n = 1): BuyCommand {
  return { op: 'buy', requestId, kiosk: 1, clerk: 'ann', issued: 7, at: 0, items: [{ event: 'demo', category: 'adult', n }] };
}

function add(requestId: string, kiosk: number): ChangeCommand {
  return { op: 'change', requestId, kiosk: 1, clerk: 'ann', issued: 7, at: 0, change: { kind: 'add', kiosk } };
}

describe('a request', () => {
  it('is answered with the result in the log', async () => {
    const { world, requests, start } = makeRequests();
    const end = start(buy('r1'), 5_000);
    requests.onInFlight('r1');
    world.known.set('r1', SOLD);
    requests.onApplied(buy('r1'), 2, false);
    expect(await end).toEqual({ kind: 'applied', result: SOLD, slot: 2, own: true });
    // A repeat is answered from the applied state, without the log.
    expect(await start(buy('r1'), 5_000)).toMatchObject({ kind: 'applied', result: SOLD, own: false });
    expect(world.proposed).toEqual(['r1']);
  });

  it('still waits after another one with the same id has timed out', async () => {
    const { world, requests, start } = makeRequests();
    const [short, long] = [start(buy('r1'), 1_000), start(buy('r1'), 5_000)];
    requests.onInFlight('r1');
    world.now = 1_000;
    requests.tick(true, false);
    expect(await short).toEqual({ kind: 'timeout' });
    expect(world.withdrawn).toEqual([]);
    world.known.set('r1', SOLD);
    requests.onApplied(buy('r1'), 2, false);
    world.now = 5_000;
    requests.tick(true, false);
    expect(await Promise.race([long, Promise.resolve('left waiting')])).toMatchObject({ kind: 'applied', result: SOLD });
  });

  it('gets its own result if the batch has only sales, and otherwise what the state says now', async () => {
    const { world, requests, start } = makeRequests();
    const own = { ...SOLD, sale: '2.2' };
    const result = async (commands: readonly Command[], results: readonly CommandResult[]) => {
      const end = start(buy('r1'), 5_000);
      world.known.set('r1', { ...SOLD, sale: 'as the log has it' });
      requests.onBatch(commands, results, 2);
      world.known.clear();
      return (await end) as { result: unknown };
    };
    expect(await result([buy('r0'), buy('r1')], [SOLD, own])).toMatchObject({ result: own });
    const asked = { result: { sale: 'as the log has it' } };
    expect(await result([{ ...buy('r1'), at: 1 }], [own])).toMatchObject(asked);
    expect(await result([buy('r1')], [{ ...own, duplicate: true }])).toMatchObject(asked);
    const cancel: Command = { op: 'cancel', requestId: 'x1', kiosk: 2, clerk: 'bob', issued: 7, at: 0, target: 'r1' };
    const done: CommandResult = { ok: true, op: 'cancel', target: 'r1', sale: '2.2', items: [], slot: 2 };
    expect(await result([buy('r1'), cancel], [own, done])).toMatchObject(asked);
    const first = start(buy('r2'), 5_000);
    const second = start(buy('r2', 3), 5_000);
    world.known.set('r2', { ...SOLD, sale: 'as the log has it' });
    requests.onBatch([buy('r2')], [own], 2);
    expect(await first).toMatchObject({ result: own, own: true });
    expect(await second).toMatchObject({ ...asked, own: false });
  });

  it('is answered no_majority within a second if it has not left the kiosk', async () => {
    const { world, requests, start } = makeRequests();
    const end = start(buy('r1'), 5_000);
    world.now = 899;
    requests.tick(false, false);
    world.now = 900;
    requests.tick(false, false);
    expect(await end).toEqual({ kind: 'no_majority' });
    expect(world.withdrawn).toEqual(['r1']);
  });

  it('is answered timeout, never no_majority, once it has left the kiosk; so is every retry', async () => {
    const { world, requests, start } = makeRequests();
    const end = start(buy('r1'), 5_000);
    requests.onInFlight('r1');
    world.now = 4_999;
    requests.tick(false, false);
    world.now = 5_000;
    requests.tick(false, false);
    expect(await end).toEqual({ kind: 'timeout' });
    expect(requests.issued('r1')).toBe(7);
    const again = start(buy('r1'), 1_000);
    world.now = 6_000;
    requests.tick(false, false);
    expect(await again).toEqual({ kind: 'timeout' });
  });

  it('that is made twice at once gets the same answer twice', async () => {
    const { world, requests, start } = makeRequests();
    const ends = [start(buy('r1'), 5_000), start(buy('r1'), 5_000)];
    world.known.set('r1', SOLD);
    requests.onApplied(buy('r1'), 2, false);
    expect((await Promise.all(ends)).map(({ kind }) => kind)).toEqual(['applied', 'applied']);
  });
});

describe('an answer', () => {
  it.each<[string, Partial<BuyCommand>]>([
    ['another kiosk', { kiosk: 2 }],
    ['an earlier run of this kiosk', { at: -1 }],
    ['an earlier slot', { issued: 6 }],
  ])('is a read of an older result if the command in the log comes from %s', async (_, other) => {
    const { world, requests, start } = makeRequests();
    const end = start(buy('r1'), 5_000);
    world.known.set('r1', SOLD);
    requests.onApplied({ ...buy('r1'), ...other }, 2, false);
    expect(await end).toMatchObject({ kind: 'applied', own: false });
  });

  it('is a read of an older result if the same request was already under way', async () => {
    const { world, requests, start } = makeRequests();
    const ends = [start(buy('r1'), 5_000), start(buy('r1'), 5_000)];
    world.known.set('r1', SOLD);
    requests.onApplied(buy('r1'), 2, false);
    expect(await Promise.all(ends)).toMatchObject([{ own: true }, { own: false }]);
    requests.restore([buy('r2')]);
    const again = start(buy('r2'), 5_000);
    world.known.set('r2', SOLD);
    requests.onApplied(buy('r2'), 3, false);
    expect(await again).toMatchObject({ kind: 'applied', own: false });
  });
});

describe('a membership change', () => {
  it('is answered once it is in force', async () => {
    const { world, requests, start } = makeRequests();
    const end = start(add('c1', 4), 30_000);
    world.known.set('c1', { ok: true, op: 'change', slot: 9 });
    requests.onApplied(add('c1', 4), 9, true);
    let answered = false;
    void end.then(() => {
      answered = true;
    });
    await Promise.resolve();
    expect(answered).toBe(false);
    expect(requests.chosenAt(add('c1', 4))).toBe(9);
    requests.onChanged(false, 1);
    await Promise.resolve();
    expect(answered).toBe(false);
    requests.onChanged(true, 1);
    expect(await end).toMatchObject({ kind: 'applied', slot: 9 });
  });

  it('that adds a kiosk continues after its client stopped waiting, until it is withdrawn', async () => {
    const { world, requests, start } = makeRequests();
    const first = start(add('c1', 4), 1_000);
    requests.onInFlight('c1');
    world.now = 1_000;
    requests.tick(true, false);
    expect(await first).toEqual({ kind: 'timeout' });
    expect(world.withdrawn).toEqual([]);
    const second = start(add('c2', 4), 60_000);
    const withdrawn: CommandResult = { ok: false, op: 'change', reason: 'withdrawn', ...messageFields('withdrawn') };
    world.known.set('c2', withdrawn);
    requests.onApplied(add('c2', 4), 12, false);
    expect(await second).toEqual({ kind: 'applied', result: withdrawn, slot: 12, own: true });
    expect(world.withdrawn).toEqual([]);
  });

  it('of the leader is answered once the new one leads', async () => {
    const { world, requests, start } = makeRequests();
    const command: Command = { ...add('c1', 4), op: 'change', change: { kind: 'leader', kiosk: 4 } };
    const end = start(command, 30_000);
    world.known.set('c1', { ok: true, op: 'change', slot: 9 });
    requests.onApplied(command, 9, false);
    requests.onChanged(true, 3);
    let answered = false;
    void end.then(() => {
      answered = true;
    });
    await Promise.resolve();
    expect(answered).toBe(false);
    requests.onChanged(false, 4);
    expect(await end).toMatchObject({ kind: 'applied', slot: 9 });
  });
});

describe('a change that is chosen and not yet in force', () => {
  it('is not answered earlier if it is requested again', async () => {
    const { world, requests, start } = makeRequests();
    const ends = [start(add('c1', 4), 30_000)];
    world.known.set('c1', { ok: true, op: 'change', slot: 9 });
    requests.onApplied(add('c1', 4), 9, true);
    ends.push(start(add('c1', 4), 30_000));
    // The leader finds that the log already has the answer, and puts that into a batch.
    requests.onApplied({ ...add('c1', 4), outcome: 'already' }, 11, false);
    const answered: number[] = [];
    for (const [index, end] of ends.entries()) void end.then(() => answered.push(index));
    await Promise.resolve();
    requests.onChanged(false, 1);
    await Promise.resolve();
    expect(answered).toEqual([]);
    requests.onChanged(true, 1);
    expect(await Promise.all(ends)).toMatchObject([{ slot: 9 }, { slot: 9 }]);
  });

  it.each(['first try', 'retry'])('is answered timeout, never no_majority: %s', async (when) => {
    const { world, requests, start } = makeRequests();
    const command: Command = { ...add('c1', 4), op: 'change', change: { kind: 'leader', kiosk: 4 } };
    const known: CommandResult = { ok: true, op: 'change', slot: 9 };
    if (when === 'retry') world.known.set('c1', known);
    const end = start(command, 3_000);
    if (when === 'first try') {
      requests.onInFlight('c1');
      world.known.set('c1', known);
      requests.onApplied(command, 9, false);
    }
    world.now = 2_999;
    requests.tick(false, false);
    world.now = 3_000;
    requests.tick(false, false);
    expect(await end).toEqual({ kind: 'timeout' });
  });

  it('is answered timeout, never faulty, if the disk fails', async () => {
    const { world, requests, start } = makeRequests();
    const command = add('c1', 5);
    const end = start(command, 3_000);
    requests.onInFlight('c1');
    world.known.set('c1', { ok: true, op: 'change', slot: 9 });
    requests.onApplied(command, 9, true);
    requests.fail();
    expect(await end).toEqual({ kind: 'timeout' });
  });
});

describe('a cancel', () => {
  const cancel: Command = { op: 'cancel', requestId: 'x1', kiosk: 1, clerk: 'ann', issued: 0, at: 0, target: 'r1' };

  it('continues without a leader, and is answered timeout', async () => {
    const { world, requests, start } = makeRequests();
    const end = start(cancel, 5_000);
    world.now = 4_000;
    requests.tick(false, false);
    world.now = 5_000;
    requests.tick(false, false);
    expect(await end).toEqual({ kind: 'timeout' });
    expect(world.withdrawn).toEqual([]);
  });

  it('also answers the buy, whose tickets can not be printed meanwhile', async () => {
    const { world, requests, start } = makeRequests();
    const buying = start(buy('r1'), 60_000);
    const giving = start(cancel, 60_000);
    expect(requests.isBeingCancelled('r1')).toBe(true);
    const refused: CommandResult = { ok: false, op: 'buy', reason: 'cancelled', ...messageFields('cancelled', 'r1') };
    world.known.set('r1', refused);
    world.known.set('x1', { ok: true, op: 'cancel', target: 'r1', sale: null, items: [], slot: 3 });
    requests.onApplied(cancel, 3, false);
    expect(await buying).toMatchObject({ kind: 'applied', result: refused });
    expect(await giving).toMatchObject({ kind: 'applied', slot: 3 });
    expect(requests.isBeingCancelled('r1')).toBe(false);
  });

  it('prevents printing until the log has it, also after a timeout and a restart', async () => {
    const { world, requests, start } = makeRequests();
    const end = start(cancel, 1_000);
    world.now = 1_000;
    requests.tick(true, false);
    expect(await end).toEqual({ kind: 'timeout' });
    expect(requests.isBeingCancelled('r1')).toBe(true);
    const restarted = makeRequests().requests;
    restarted.restore([cancel]);
    expect(restarted.isBeingCancelled('r1')).toBe(true);
    world.known.set('x1', { ok: true, op: 'cancel', target: 'r1', sale: null, items: [], slot: 3 });
    requests.onApplied(cancel, 3, false);
    expect(requests.isBeingCancelled('r1')).toBe(false);
  });

  it('is answered, like all open requests, if a snapshot from another kiosk has the answer', async () => {
    const { world, requests, start } = makeRequests();
    const ends = [start(buy('r2'), 5_000), start(cancel, 5_000)];
    requests.onInFlight('r2');
    requests.restore([buy('r3')]);
    world.known.set('r2', SOLD);
    world.known.set('x1', { ok: true, op: 'cancel', target: 'r1', sale: null, items: [], slot: 3 });
    requests.onInstalled();
    expect(await Promise.all(ends)).toMatchObject([{ kind: 'applied', own: false }, { kind: 'applied' }]);
    expect(requests.isBeingCancelled('r1')).toBe(false);
    expect([requests.issued('r2'), requests.issued('r3')]).toEqual([null, 7]);
  });

  it.each(['id_reused', 'expired'] as const)('that is refused as %s says nothing about its buy', async (reason) => {
    const { world, requests, start } = makeRequests();
    const buying = start(buy('r1'), 5_000);
    requests.onInFlight('r1');
    world.known.set('x1', { ok: false, op: 'cancel', reason, ...messageFields('expired', 'cancelled') });
    requests.onApplied({ op: 'cancel', requestId: 'x1', kiosk: 2, clerk: 'ann', issued: 0, at: 0, target: 'r1' }, 3, false);
    world.now = 5_000;
    requests.tick(true, false);
    expect(await buying).toEqual({ kind: 'timeout' });
  });
});

it('answers all requests when the disk fails', async () => {
  const { requests, start } = makeRequests();
  const kept = start(buy('r1'), 5_000);
  const sent = start(buy('r2'), 5_000);
  requests.onInFlight('r2');
  requests.fail();
  expect([await kept, await sent]).toEqual([{ kind: 'faulty' }, { kind: 'timeout' }]);
});
