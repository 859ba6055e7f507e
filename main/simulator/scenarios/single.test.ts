import { describe, expect, it } from 'vitest';
import type { Ballot } from '../../../shared/ballot';
import type { JournalRecord } from '../../log/journal';
import type { Shop, Value } from '../../log/values';
import type { Message } from '../../paxos';
import { ALPHA, NO_OP } from '../../paxos';
import { Bench, BOOTSTRAPPED, ballot, buy, countsStrangers, FIRST_LOG, member, peer, sale } from './bench';

/** Scenarios with one replica. The test sends it every message itself. */
describe('what a disk holds', () => {
  const own: JournalRecord = { t: 'accept', slot: 2, ballot: ballot(3, 2), value: sale('own'), chosen: 1 };

  it.each<[string, number, number, boolean]>([
    ['a higher ballot', 4, 2, true],
    ['a higher slot', 3, 3, true],
    ['nothing more', 3, 2, false],
  ])('S13: counts as lost data only if a peer has heard more: %s', (_, round, slot, forgot) => {
    const bench = new Bench(1, [BOOTSTRAPPED, own]);
    const { kiosk, incarnation } = member(1);
    bench.step({ type: 'connected', peer: { ...peer(9), remembers: { kiosk, incarnation, ballot: ballot(round, 2), slot } } });
    expect(bench.forgot).toBe(forgot);
  });

  it('S16: does not change while a snapshot is being installed, whatever arrives', () => {
    const accepted: JournalRecord = { t: 'accept', slot: 2, ballot: ballot(1, 2), value: sale('held'), chosen: 1 };
    const bench = new Bench(1, [BOOTSTRAPPED, accepted]);
    bench.from(3, { t: 'log-page', ...FIRST_LOG, chosen: 40, entries: [], base: 30 });
    bench.from(3, { t: 'snapshot-page', slot: 30, hash: 'x', part: 0, parts: 1, kind: 'head', size: 1, at: 0, bytes: new Uint8Array(1) });
    bench.from(2, { t: 'log-page', ...FIRST_LOG, chosen: 2, entries: [{ slot: 2, ballot: ballot(1, 2), value: sale('held') }] });
    bench.from(2, { t: 'commit', ballot: ballot(1, 2), chosen: 2 });
    expect(bench.applied.map(({ slot }) => slot)).toEqual([1]);
  });

  it('S5: has no entry above a gap', () => {
    const bench = new Bench(1, [BOOTSTRAPPED]);
    bench.from(2, { t: 'log-page', ...FIRST_LOG, chosen: 3, entries: [{ slot: 3, ballot: ballot(1, 2), value: sale('third') }] });
    expect(bench.records).toEqual([]);
  });

  it('S16: repeats open requests and votes heard from peers after a snapshot', () => {
    const bench = new Bench(1, [BOOTSTRAPPED]);
    const mine = bench.campaign();
    bench.from(2, { t: 'promise', ballot: mine, from: 2, chosen: 1, entries: [] });
    bench.step({ type: 'propose', command: { ...buy('x1'), op: 'cancel', target: 'r1' } });
    bench.records.splice(0);
    bench.step({ type: 'snapshot', snapshot: { slot: 1, hash: 'x', parts: [] } });
    const { kiosk, incarnation } = member(2);
    expect(bench.records).toMatchObject([
      { t: 'pending', command: { op: 'cancel', requestId: 'x1' } },
      { t: 'peer', kiosk, incarnation, ballot: mine, slot: 0 },
    ]);
  });
});

describe('choosing values, message by message', () => {
  it('S2: the value of the highest ballot is proposed again, even if only one member accepted it', () => {
    const bench = new Bench(1, [BOOTSTRAPPED, { t: 'accept', slot: 2, ballot: ballot(1, 2), value: sale('older'), chosen: 1 }]);
    const mine = bench.campaign(ballot(5, 3));
    const promise = (entries: { slot: number; ballot: Ballot; value: Value }[]): Message<Shop> => ({
      t: 'promise',
      ballot: mine,
      from: 2,
      chosen: 1,
      entries,
    });
    bench.from(
      3,
      promise([
        { slot: 2, ballot: ballot(5, 3), value: sale('newer') },
        { slot: 3, ballot: ballot(1, 2), value: sale('alone') },
      ]),
    );
    const proposed = bench.of('accept').flatMap(({ entries }) => entries);
    expect(proposed.find(({ slot }) => slot === 2)?.value).toEqual(sale('newer'));
    expect(proposed.find(({ slot }) => slot === 3)?.value).toEqual(sale('alone'));
  });

  it('S2: nothing is proposed before a majority has promised', () => {
    const bench = new Bench(1, [BOOTSTRAPPED, { t: 'accept', slot: 2, ballot: ballot(1, 2), value: sale('older'), chosen: 1 }]);
    bench.campaign();
    expect(bench.of('accept')).toEqual([]);
  });

  it('S1: a promise that leaves out chosen slots counts only once this kiosk has them', () => {
    const bench = new Bench(1, [BOOTSTRAPPED]);
    const mine = bench.campaign();
    bench.from(2, { t: 'promise', ballot: mine, from: 2, chosen: 4, entries: [] });
    expect(bench.of('accept')).toEqual([]);
    expect(bench.of('log-request').at(-1)).toMatchObject({ t: 'log-request', from: 2 });
    bench.from(2, {
      t: 'log-page',
      ...FIRST_LOG,
      chosen: 4,
      entries: [2, 3, 4].map((slot) => ({ slot, ballot: ballot(1, 2), value: sale(`s${slot}`) })),
    });
    bench.step({ type: 'propose', command: buy('mine') });
    expect(bench.of('accept').at(-1)?.entries[0]?.slot).toBe(5);
  });

  it('S6: a value of an old ballot is not applied when the commit index passes it', () => {
    const bench = new Bench(3, [BOOTSTRAPPED]);
    bench.from(1, { t: 'accept', ballot: ballot(1, 1), chosen: 1, entries: [{ slot: 2, value: sale('ann') }] });
    bench.from(2, { t: 'commit', ballot: ballot(2, 2), chosen: 4 });
    expect(bench.applied.map(({ slot }) => slot)).toEqual([1]);
    expect(bench.of('log-request')).toMatchObject([{ t: 'log-request', from: 2 }]);
    bench.from(2, {
      t: 'log-page',
      ...FIRST_LOG,
      chosen: 4,
      entries: [2, 3, 4].map((slot) => ({ slot, ballot: ballot(2, 2), value: sale(`bob${slot}`) })),
    });
    expect(bench.applied.map(({ value }) => value).slice(1)).toEqual([sale('bob2'), sale('bob3'), sale('bob4')]);
  });

  it('S6: a leader that learns of a slot chosen in a higher ballot steps down, and calls nothing chosen in its own', () => {
    const bench = new Bench(1, [BOOTSTRAPPED]);
    const mine = bench.campaign();
    bench.from(2, { t: 'promise', ballot: mine, from: 2, chosen: 1, entries: [] });
    // Kiosk 2 has accepted this sale. Kiosks 3 and 4 have another leader. A learner, which has promised nothing, sends what that leader
    // chose.
    bench.step({ type: 'propose', command: buy('overruled') });
    bench.step({ type: 'connected', peer: peer(9) });
    bench.sent.splice(0);
    const page = [{ slot: 2, ballot: ballot(50, 3), value: sale('chosen') }];
    bench.step({ type: 'message', from: member(9), message: { t: 'log-page', ...FIRST_LOG, chosen: 2, entries: page } });
    bench.now += 25;
    bench.step({ type: 'tick' });
    expect(bench.applied.at(-1)?.value).toEqual(sale('chosen'));
    expect(bench.replica.view(bench.now).role).not.toBe('leader');
    const marks = [...bench.of('commit'), ...bench.of('accept')].map(({ chosen }) => chosen);
    const claims = bench.of('ping').filter(({ status }) => status.claims && status.promised.round === mine.round);
    expect([...marks, ...claims.map(({ status }) => status.chosen)]).not.toContain(2);
  });

  it('S6: a leader that installs a snapshot steps down: a snapshot does not say in which ballots its slots were chosen', () => {
    const bench = new Bench(1, [BOOTSTRAPPED]);
    const mine = bench.campaign();
    bench.from(2, { t: 'promise', ballot: mine, from: 2, chosen: 1, entries: [] });
    bench.step({ type: 'propose', command: buy('overruled') });
    expect(bench.replica.view(bench.now).role).toBe('leader');
    bench.from(3, { t: 'log-page', ...FIRST_LOG, chosen: 40, entries: [], base: 30 });
    bench.from(3, { t: 'snapshot-page', slot: 30, hash: 'x', part: 0, parts: 1, kind: 'head', size: 1, at: 0, bytes: new Uint8Array(1) });
    expect(bench.replica.view(bench.now).role).not.toBe('leader');
  });

  it('S7: accepts of other ballots, from non-members, or repeated ones do not count', () => {
    const bench = new Bench(1, [BOOTSTRAPPED]);
    const mine = countsStrangers(bench);
    expect(bench.applied).toHaveLength(1);
    bench.from(2, { t: 'accepted', ballot: mine, slots: [2] });
    expect(bench.applied).toHaveLength(2);
  });

  it('S9: the accepted ballot never goes back', () => {
    const bench = new Bench(3, [BOOTSTRAPPED, { t: 'accept', slot: 2, ballot: ballot(4, 2), value: sale('bob'), chosen: 1 }]);
    bench.from(1, { t: 'accept', ballot: ballot(3, 1), chosen: 1, entries: [{ slot: 2, value: sale('ann') }] });
    expect(bench.records).toEqual([]);
    expect(bench.of('reject')).toEqual([{ t: 'reject', ballot: ballot(3, 1), promised: ballot(4, 2) }]);
    // The promise that an accept implies also holds after a restart.
    bench.from(1, { t: 'prepare', ballot: ballot(3, 1), from: 2 });
    expect(bench.of('promise')).toEqual([]);
  });

  it('S10: a late Prepare of an earlier leader is refused, and a repeated one gets the same answer', () => {
    const bench = new Bench(3, [BOOTSTRAPPED]);
    for (let time = 0; time < 2; time += 1) bench.from(2, { t: 'prepare', ballot: ballot(7, 2), from: 2 });
    expect(bench.of('promise')).toHaveLength(2);
    expect(bench.records.filter(({ t }) => t === 'promise')).toHaveLength(1);
    bench.from(1, { t: 'prepare', ballot: ballot(6, 1), from: 2 });
    bench.from(1, { t: 'accept', ballot: ballot(6, 1), chosen: 1, entries: [{ slot: 2, value: sale('late') }] });
    expect(bench.of('reject')).toHaveLength(2);
    expect(bench.of('accepted')).toEqual([]);
  });

  it('S3: if a third leader finds changes by two earlier ones, the first counts', () => {
    const change = (requestId: string, kiosk: number): Value => ({
      kind: 'configuration',
      command: { ...buy(requestId), op: 'change', change: { kind: 'add', kiosk } },
      members: [member(1), member(2), member(3), member(kiosk)],
    });
    // Kiosk 1 proposed its change in slot 2. Kiosk 2 led next and did not know it. Of its proposals for slots 2 and 3, only the change
    // reached kiosk 3.
    const bench = new Bench(1, [BOOTSTRAPPED, { t: 'accept', slot: 2, ballot: ballot(1, 1), value: change('c1', 4), chosen: 1 }]);
    const mine = bench.campaign(ballot(2, 2));
    const entries = [{ slot: 3, ballot: ballot(2, 2), value: change('c2', 5) }];
    bench.from(3, { t: 'promise', ballot: mine, from: 2, chosen: 1, entries });
    bench.from(3, { t: 'accepted', ballot: mine, slots: [2, 3] });
    expect(bench.applied.map(({ value }) => value).slice(1)).toEqual([change('c1', 4), change('c2', 5)]);
    expect(bench.replica.view(bench.now)).toMatchObject({ members: [{}, {}, {}, { kiosk: 4 }], inForceFrom: 2 + ALPHA });
  });

  it('S3: once new members may have sold, a read needs a majority of them, with promises', () => {
    const command = { ...buy('c1'), op: 'change', change: { kind: 'add', kiosk: 4 } } as const;
    const change: Value = { kind: 'configuration', command, members: [member(1), member(4), member(5)] };
    const held = Array.from({ length: ALPHA }, (_, index) => ({ slot: index + 2, value: index === 0 ? change : NO_OP }));
    // Kiosk 3 has led them through the change and sold in slot 18 with kiosks 4 and 5. Kiosk 1 does not know that anything was chosen.
    const theirs = ballot(1, 3);
    const records = held.map((entry): JournalRecord => ({ t: 'accept', ...entry, ballot: theirs, chosen: 1 }));
    const bench = new Bench(1, [BOOTSTRAPPED, ...records]);
    bench.step({ type: 'disconnected', kiosk: 3 });
    const mine = bench.campaign();
    bench.from(2, { t: 'promise', ballot: mine, from: 2, chosen: 1, entries: [] });
    for (const kiosk of [4, 5]) bench.step({ type: 'connected', peer: peer(kiosk) });
    bench.step({ type: 'read', id: 'stale' });
    bench.answerRounds(theirs);
    bench.from(2, { t: 'accepted', ballot: mine, slots: held.map(({ slot }) => slot) });
    expect(bench.applied.at(-1)?.slot).toBe(ALPHA + 1);
    bench.answerRounds(theirs);
    expect(bench.reads).toEqual([]);
    const entries = [{ slot: ALPHA + 2, ballot: theirs, value: sale('elsewhere') }];
    bench.from(4, { t: 'promise', ballot: mine, from: 2, chosen: 1, entries });
    bench.from(4, { t: 'held', ballot: mine, slot: ALPHA + 1 });
    bench.answerRounds(mine);
    expect(bench.reads).toEqual([]);
    bench.from(4, { t: 'accepted', ballot: mine, slots: [ALPHA + 2] });
    expect(bench.applied.at(-1)?.value).toEqual(sale('elsewhere'));
    bench.answerRounds(mine);
    expect(bench.reads).toEqual(['stale']);
  });

  it('S3: a read whose index is before the last slot of the old members is confirmed by them', () => {
    const bench = new Bench(1, [BOOTSTRAPPED]);
    for (const kiosk of [4, 5]) bench.step({ type: 'connected', peer: peer(kiosk) });
    const mine = bench.campaign();
    bench.from(2, { t: 'promise', ballot: mine, from: 2, chosen: 1, entries: [] });
    const command = { ...buy('c1'), op: 'change', change: { kind: 'remove', kiosk: 9 } } as const;
    const change: Value = { kind: 'configuration', command, members: [member(1), member(4), member(5)] };
    bench.from(2, { t: 'log-page', ...FIRST_LOG, chosen: 2, entries: [{ slot: 2, ballot: mine, value: change }] });
    const slots = Array.from({ length: ALPHA - 1 }, (_, index) => index + 3);
    bench.from(2, { t: 'accepted', ballot: mine, slots: slots.slice(0, -1) });
    expect(bench.applied.at(-1)?.slot).toBe(ALPHA);
    bench.step({ type: 'read', id: 'before' });
    bench.from(2, { t: 'accepted', ballot: mine, slots });
    expect(bench.applied.at(-1)?.slot).toBe(ALPHA + 1);
    bench.answerRounds(mine, [4, 5]);
    expect(bench.reads).toEqual([]);
    bench.answerRounds(mine);
    expect(bench.reads).toEqual(['before']);
  });

  it('S29: an answer to a round that this run did not begin confirms nothing', () => {
    const bench = new Bench(1, [BOOTSTRAPPED]);
    const mine = bench.campaign();
    bench.from(2, { t: 'promise', ballot: mine, from: 2, chosen: 1, entries: [] });
    bench.step({ type: 'read', id: 'stale' });
    const { status, round } = bench.of('ping').at(-1)!;
    bench.from(2, { t: 'pong', round: round + 1_000, status: { ...status, claims: false, serves: false } });
    expect(bench.reads).toEqual([]);
    bench.answerRounds(mine);
    expect(bench.reads).toEqual(['stale']);
  });

  it('S29: an answer to a round from before a sleep confirms nothing', () => {
    const bench = new Bench(1, [BOOTSTRAPPED]);
    const mine = bench.campaign();
    bench.from(2, { t: 'promise', ballot: mine, from: 2, chosen: 1, entries: [] });
    expect(bench.replica.view(bench.now).role).toBe('leader');
    const ping = bench.of('ping').at(-1)!;
    bench.now += 10_000;
    bench.from(2, {
      t: 'pong',
      round: ping.round,
      status: {
        promised: mine,
        claims: false,
        serves: false,
        connected: true,
        clock: 0,
        wrongClock: false,
        content: true,
        chosen: 1,
        applied: 1,
        version: 1,
        firstSlot: 1,
        slow: false,
        quietMs: 0,
      },
    });
    expect(bench.replica.view(bench.now).role).not.toBe('leader');
  });
});
