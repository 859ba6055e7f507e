import { describe, expect, it } from 'vitest';
import type { Command } from '../../../../shared/commands';
import type { CommandResult } from '../../../../shared/commands/results.format';
import type { BuyCommand } from '../../../../shared/commands/sales/buy.format';
import type { ChangeCommand } from '../../../../shared/commands/site/change.format';
import { messageFields } from '../../../../shared/i18n/messages';
import { makeRequests } from '../testing/clients';

const SALE_RESULT: CommandResult = {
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

function addKiosk(requestId: string, kiosk: number): ChangeCommand {
  return { op: 'change', requestId, kiosk: 1, clerk: 'ann', issued: 7, at: 0, change: { kind: 'add', kiosk } };
}

/** Reports whether a client is still waiting for this outcome. */
async function isPending(outcome: Promise<unknown>): Promise<boolean> {
  return (await Promise.race([outcome, 'pending'])) === 'pending';
}

describe('a request', () => {
  it('is answered with the result in the log', async () => {
    const { fakeEngine, requests, start, apply } = makeRequests();
    const outcome = start(buy('r1'), 5_000);
    requests.onInFlight('r1');
    apply(buy('r1'), SALE_RESULT, 2);
    expect(await outcome).toEqual({ kind: 'applied', result: SALE_RESULT, slot: 2, own: true });
    // A repeated request is answered from the applied state, and is not proposed again.
    expect(await start(buy('r1'), 5_000)).toMatchObject({ kind: 'applied', result: SALE_RESULT, own: false });
    expect(fakeEngine.proposed).toEqual(['r1']);
  });

  it('still waits after another one with the same id has timed out', async () => {
    const { fakeEngine, requests, start, tickAt, apply } = makeRequests();
    const [shortWait, longWait] = [start(buy('r1'), 1_000), start(buy('r1'), 5_000)];
    requests.onInFlight('r1');
    tickAt(1_000);
    expect(await shortWait).toEqual({ kind: 'timeout' });
    expect(fakeEngine.withdrawn).toEqual([]);
    apply(buy('r1'), SALE_RESULT, 2);
    tickAt(5_000);
    expect(await Promise.race([longWait, Promise.resolve('left waiting')])).toMatchObject({ kind: 'applied', result: SALE_RESULT });
  });

  it('gets its own result if the batch has only sales, and otherwise what the state says now', async () => {
    const { fakeEngine, requests, start } = makeRequests();
    const ownResult = { ...SALE_RESULT, sale: '2.2' };
    const outcomeAfterBatch = async (commands: readonly Command[], results: readonly CommandResult[]) => {
      const outcome = start(buy('r1'), 5_000);
      fakeEngine.known.set('r1', { ...SALE_RESULT, sale: 'as the log has it' });
      requests.onBatch(commands, results, 2);
      fakeEngine.known.clear();
      return (await outcome) as { result: unknown };
    };
    expect(await outcomeAfterBatch([buy('r0'), buy('r1')], [SALE_RESULT, ownResult])).toMatchObject({ result: ownResult });
    const outcomeFromState = { result: { sale: 'as the log has it' } };
    expect(await outcomeAfterBatch([{ ...buy('r1'), at: 1 }], [ownResult])).toMatchObject(outcomeFromState);
    expect(await outcomeAfterBatch([buy('r1')], [{ ...ownResult, duplicate: true }])).toMatchObject(outcomeFromState);
    const cancel: Command = { op: 'cancel', requestId: 'x1', kiosk: 2, clerk: 'bob', issued: 7, at: 0, target: 'r1' };
    const cancelResult: CommandResult = { ok: true, op: 'cancel', target: 'r1', sale: '2.2', items: [], slot: 2 };
    expect(await outcomeAfterBatch([buy('r1'), cancel], [ownResult, cancelResult])).toMatchObject(outcomeFromState);
    const first = start(buy('r2'), 5_000);
    const second = start(buy('r2', 3), 5_000);
    fakeEngine.known.set('r2', { ...SALE_RESULT, sale: 'as the log has it' });
    requests.onBatch([buy('r2')], [ownResult], 2);
    expect(await first).toMatchObject({ result: ownResult, own: true });
    expect(await second).toMatchObject({ ...outcomeFromState, own: false });
  });

  it('is answered no_majority within a second if it has not left the kiosk', async () => {
    const { fakeEngine, start, tickAt } = makeRequests();
    const outcome = start(buy('r1'), 5_000);
    tickAt(899, { expectsLeader: false });
    tickAt(900, { expectsLeader: false });
    expect(await outcome).toEqual({ kind: 'no_majority' });
    expect(fakeEngine.withdrawn).toEqual(['r1']);
  });

  it('is answered timeout, never no_majority, once it has left the kiosk; so is every retry', async () => {
    const { requests, start, tickAt } = makeRequests();
    const outcome = start(buy('r1'), 5_000);
    requests.onInFlight('r1');
    tickAt(4_999, { expectsLeader: false });
    tickAt(5_000, { expectsLeader: false });
    expect(await outcome).toEqual({ kind: 'timeout' });
    expect(requests.get('r1')).toMatchObject({ isInFlight: true, command: { issued: 7 } });
    const retry = start(buy('r1'), 1_000);
    tickAt(6_000, { expectsLeader: false });
    expect(await retry).toEqual({ kind: 'timeout' });
  });
});

describe('an answer', () => {
  it.each<[string, Partial<BuyCommand>]>([
    ['another kiosk', { kiosk: 2 }],
    ['an earlier run of this kiosk', { at: -1 }],
    ['an earlier slot', { issued: 6 }],
  ])('is a read of an older result if the command in the log comes from %s', async (_, overrides) => {
    const { start, apply } = makeRequests();
    const outcome = start(buy('r1'), 5_000);
    apply({ ...buy('r1'), ...overrides }, SALE_RESULT, 2);
    expect(await outcome).toMatchObject({ kind: 'applied', own: false });
  });

  it('is a read of an older result if the same request was already under way', async () => {
    const { requests, start, apply } = makeRequests();
    const outcomes = [start(buy('r1'), 5_000), start(buy('r1'), 5_000)];
    apply(buy('r1'), SALE_RESULT, 2);
    expect(await Promise.all(outcomes)).toMatchObject([{ own: true }, { own: false }]);
    requests.restore(buy('r2'));
    const retry = start(buy('r2'), 5_000);
    apply(buy('r2'), SALE_RESULT, 3);
    expect(await retry).toMatchObject({ kind: 'applied', own: false });
  });
});

describe('a membership change', () => {
  it('is answered once it is in force', async () => {
    const { requests, start, apply } = makeRequests();
    const outcome = start(addKiosk('c1', 4), 30_000);
    apply(addKiosk('c1', 4), { ok: true, op: 'change', slot: 9 }, 9, { isConfiguration: true });
    expect(await isPending(outcome)).toBe(true);
    expect(requests.get('c1')?.chosenSlot).toBe(9);
    requests.onMembershipStatus(false, 1);
    expect(await isPending(outcome)).toBe(true);
    requests.onMembershipStatus(true, 1);
    expect(await outcome).toMatchObject({ kind: 'applied', slot: 9 });
  });

  it('that adds a kiosk continues after its client stopped waiting, until it is withdrawn', async () => {
    const { fakeEngine, requests, start, tickAt, apply } = makeRequests();
    const first = start(addKiosk('c1', 4), 1_000);
    requests.onInFlight('c1');
    tickAt(1_000);
    expect(await first).toEqual({ kind: 'timeout' });
    expect(fakeEngine.withdrawn).toEqual([]);
    const second = start(addKiosk('c2', 4), 60_000);
    const withdrawnResult: CommandResult = { ok: false, op: 'change', reason: 'withdrawn', ...messageFields('withdrawn') };
    apply(addKiosk('c2', 4), withdrawnResult, 12);
    expect(await second).toEqual({ kind: 'applied', result: withdrawnResult, slot: 12, own: true });
    expect(fakeEngine.withdrawn).toEqual([]);
  });

  it('of the leader is answered once the new one leads', async () => {
    const { requests, start, apply } = makeRequests();
    const command: Command = { ...addKiosk('c1', 4), op: 'change', change: { kind: 'leader', kiosk: 4 } };
    const outcome = start(command, 30_000);
    apply(command, { ok: true, op: 'change', slot: 9 }, 9);
    requests.onMembershipStatus(true, 3);
    expect(await isPending(outcome)).toBe(true);
    requests.onMembershipStatus(false, 4);
    expect(await outcome).toMatchObject({ kind: 'applied', slot: 9 });
  });
});

describe('a change that is chosen and not yet in force', () => {
  it('is not answered earlier if it is requested again', async () => {
    const { requests, start, apply } = makeRequests();
    const outcomes = [start(addKiosk('c1', 4), 30_000)];
    apply(addKiosk('c1', 4), { ok: true, op: 'change', slot: 9 }, 9, { isConfiguration: true });
    outcomes.push(start(addKiosk('c1', 4), 30_000));
    // The leader sees that the change has already been made, and logs the repeated request with the outcome `already`.
    requests.onApplied({ ...addKiosk('c1', 4), outcome: 'already' }, 11, false);
    requests.onMembershipStatus(false, 1);
    expect(await Promise.all(outcomes.map(isPending))).toEqual([true, true]);
    requests.onMembershipStatus(true, 1);
    expect(await Promise.all(outcomes)).toMatchObject([{ slot: 9 }, { slot: 9 }]);
  });

  it.each(['first try', 'retry'])('is answered timeout, never no_majority: %s', async (when) => {
    const { fakeEngine, requests, start, tickAt, apply } = makeRequests();
    const command: Command = { ...addKiosk('c1', 4), op: 'change', change: { kind: 'leader', kiosk: 4 } };
    const knownResult: CommandResult = { ok: true, op: 'change', slot: 9 };
    if (when === 'retry') fakeEngine.known.set('c1', knownResult);
    const outcome = start(command, 3_000);
    if (when === 'first try') {
      requests.onInFlight('c1');
      apply(command, knownResult, 9);
    }
    tickAt(2_999, { expectsLeader: false });
    tickAt(3_000, { expectsLeader: false });
    expect(await outcome).toEqual({ kind: 'timeout' });
  });

  it('is answered timeout, never faulty, if the disk fails', async () => {
    const { requests, start, apply } = makeRequests();
    const command = addKiosk('c1', 5);
    const outcome = start(command, 3_000);
    requests.onInFlight('c1');
    apply(command, { ok: true, op: 'change', slot: 9 }, 9, { isConfiguration: true });
    requests.fail();
    expect(await outcome).toEqual({ kind: 'timeout' });
  });
});

describe('a cancel', () => {
  const cancel: Command = { op: 'cancel', requestId: 'x1', kiosk: 1, clerk: 'ann', issued: 0, at: 0, target: 'r1' };

  it('continues without a leader, and is answered timeout', async () => {
    const { fakeEngine, start, tickAt } = makeRequests();
    const outcome = start(cancel, 5_000);
    tickAt(4_000, { expectsLeader: false });
    tickAt(5_000, { expectsLeader: false });
    expect(await outcome).toEqual({ kind: 'timeout' });
    expect(fakeEngine.withdrawn).toEqual([]);
  });

  it('also answers the buy, whose tickets cannot be printed meanwhile', async () => {
    const { fakeEngine, requests, start, apply } = makeRequests();
    const buyOutcome = start(buy('r1'), 60_000);
    const cancelOutcome = start(cancel, 60_000);
    expect(requests.isBeingCancelled('r1')).toBe(true);
    const refusal: CommandResult = { ok: false, op: 'buy', reason: 'cancelled', ...messageFields('cancelled', 'r1') };
    fakeEngine.known.set('r1', refusal);
    apply(cancel, { ok: true, op: 'cancel', target: 'r1', sale: null, items: [], slot: 3 }, 3);
    expect(await buyOutcome).toMatchObject({ kind: 'applied', result: refusal });
    expect(await cancelOutcome).toMatchObject({ kind: 'applied', slot: 3 });
    expect(requests.isBeingCancelled('r1')).toBe(false);
  });

  it('prevents printing until the log has it, also after a timeout and a restart', async () => {
    const { requests, start, tickAt, apply } = makeRequests();
    const outcome = start(cancel, 1_000);
    tickAt(1_000);
    expect(await outcome).toEqual({ kind: 'timeout' });
    expect(requests.isBeingCancelled('r1')).toBe(true);
    const restarted = makeRequests().requests;
    restarted.restore(cancel);
    expect(restarted.isBeingCancelled('r1')).toBe(true);
    apply(cancel, { ok: true, op: 'cancel', target: 'r1', sale: null, items: [], slot: 3 }, 3);
    expect(requests.isBeingCancelled('r1')).toBe(false);
  });

  it('is answered, like all open requests, if a snapshot from another kiosk has the answer', async () => {
    const { fakeEngine, requests, start } = makeRequests();
    const outcomes = [start(buy('r2'), 5_000), start(cancel, 5_000)];
    requests.onInFlight('r2');
    requests.restore(buy('r3'));
    fakeEngine.known.set('r2', SALE_RESULT);
    fakeEngine.known.set('x1', { ok: true, op: 'cancel', target: 'r1', sale: null, items: [], slot: 3 });
    requests.onSnapshotInstalled();
    expect(await Promise.all(outcomes)).toMatchObject([{ kind: 'applied', own: false }, { kind: 'applied' }]);
    expect(requests.isBeingCancelled('r1')).toBe(false);
    expect([requests.get('r2'), requests.get('r3')]).toMatchObject([undefined, { isInFlight: true, command: { issued: 7 } }]);
  });

  it.each(['id_reused', 'expired'] as const)('that is refused as %s says nothing about its buy', async (reason) => {
    const { requests, start, tickAt, apply } = makeRequests();
    const buyOutcome = start(buy('r1'), 5_000);
    requests.onInFlight('r1');
    apply(
      { op: 'cancel', requestId: 'x1', kiosk: 2, clerk: 'ann', issued: 0, at: 0, target: 'r1' },
      { ok: false, op: 'cancel', reason, ...messageFields('expired', 'cancelled') },
      3,
    );
    tickAt(5_000);
    expect(await buyOutcome).toEqual({ kind: 'timeout' });
  });
});

it('answers all requests when the disk fails', async () => {
  const { requests, start } = makeRequests();
  const unsentOutcome = start(buy('r1'), 5_000);
  const sentOutcome = start(buy('r2'), 5_000);
  requests.onInFlight('r2');
  requests.fail();
  expect([await unsentOutcome, await sentOutcome]).toEqual([{ kind: 'faulty' }, { kind: 'timeout' }]);
});
