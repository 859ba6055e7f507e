import { describe, expect, it } from 'vitest';
import type { JournalRecord } from '../../log/journal';
import type { Value } from '../../log/values';
import { ALPHA, NO_OP } from '../../paxos';
import { Bench, BOOTSTRAPPED, ballot, buy, FIRST_LOG, member, peer, sale, snapshotPage } from './bench';

/** Messages that a replica must ignore: of another ballot, out of order, or from a kiosk without a vote. */

function change(requestId: string, ...kiosks: number[]): Value {
  return {
    kind: 'configuration',
    command: { ...buy(requestId), op: 'change', change: { kind: 'add', kiosk: kiosks.at(-1)! } },
    members: kiosks.map(member),
  };
}

/** The Accepts that a kiosk sent to kiosk 2. */
function proposed(bench: Bench): readonly { readonly slot: number; readonly value: Value }[] {
  return bench.sent.flatMap(({ to, message }) => (to === 2 && message.t === 'accept' ? message.entries : []));
}

describe('a candidate', () => {
  it('S7: ignores a promise of another ballot, which lacks what the sender has accepted since', () => {
    const bench = new Bench(1, [BOOTSTRAPPED]);
    const mine = bench.campaign();
    bench.step({ type: 'propose', command: buy('mine') });
    for (const other of [ballot(mine.round - 1, 1), ballot(mine.round + 1, 1), ballot(mine.round, 2)])
      bench.from(2, { t: 'promise', ballot: other, from: 2, chosen: 1, entries: [] });
    expect(proposed(bench)).toEqual([]);
    expect(bench.replica.view(bench.now).role).toBe('candidate');
    bench.from(2, { t: 'promise', ballot: mine, from: 2, chosen: 1, entries: [] });
    expect(proposed(bench)).toEqual([{ slot: 2, value: sale('mine') }]);
  });

  it('S5: ignores a promise with a missing page, which may contain a chosen value', () => {
    const bench = new Bench(1, [BOOTSTRAPPED]);
    const mine = bench.campaign();
    const entries = [2, 3].map((slot) => ({ slot, ballot: ballot(1, 3), value: sale(`s${slot}`) }));
    bench.from(2, { t: 'promise', ballot: mine, from: 3, chosen: 1, entries: entries.slice(1) });
    expect(proposed(bench)).toEqual([]);
    bench.from(2, { t: 'promise', ballot: mine, from: 2, chosen: 1, entries: entries.slice(0, 1), more: 3 });
    expect(proposed(bench)).toEqual([]);
    expect(bench.of('prepare').at(-1)).toMatchObject({ from: 3 });
    bench.from(2, { t: 'promise', ballot: mine, from: 3, chosen: 1, entries: entries.slice(1) });
    expect(proposed(bench)).toEqual([2, 3].map((slot) => ({ slot, value: sale(`s${slot}`) })));
  });

  it('is never a learner, even if the leader is gone or hands over to it', () => {
    const offline = new Bench(9, [BOOTSTRAPPED]);
    expect(() => offline.campaign()).toThrow('no campaign');
    const heir = new Bench(9, [BOOTSTRAPPED]);
    const leading = ballot(3, 2);
    heir.from(2, { t: 'prepare', ballot: leading, from: 2 });
    heir.answerRounds(leading);
    expect(heir.replica.view(heir.now)).toMatchObject({ ballot: leading, majority: true });
    heir.from(2, { t: 'hand-over', ballot: leading, chosen: 1 });
    expect(heir.of('prepare')).toEqual([]);
  });
});

describe('a leader', () => {
  it('S31: gives up when a member has promised a higher ballot, but not when a non-member says so', () => {
    const bench = new Bench(1, [BOOTSTRAPPED]);
    const mine = bench.campaign();
    bench.from(2, { t: 'promise', ballot: mine, from: 2, chosen: 1, entries: [] });
    bench.step({ type: 'connected', peer: peer(9) });
    const { round, status } = bench.of('ping').at(-1)!;
    const above = { ...status, promised: ballot(50, 9), claims: false, serves: false };
    bench.from(9, { t: 'reject', ballot: mine, promised: ballot(50, 9) });
    bench.from(9, { t: 'ping', round: 1, status: above });
    bench.from(9, { t: 'pong', round, status: above });
    expect(bench.replica.view(bench.now).role).toBe('leader');
    bench.from(2, { t: 'reject', ballot: mine, promised: ballot(50, 9) });
    expect(bench.replica.view(bench.now).role).not.toBe('leader');
  });

  it('starts a new configuration only by answers that hold all earlier slots and belong to this ballot', () => {
    const bench = new Bench(1, [BOOTSTRAPPED]);
    for (const kiosk of [4, 5]) bench.step({ type: 'connected', peer: peer(kiosk) });
    const mine = bench.campaign();
    bench.from(2, { t: 'promise', ballot: mine, from: 2, chosen: 1, entries: [] });
    bench.from(2, { t: 'log-page', ...FIRST_LOG, chosen: 2, entries: [{ slot: 2, ballot: mine, value: change('c1', 1, 4, 5) }] });
    bench.from(2, { t: 'accepted', ballot: mine, slots: Array.from({ length: ALPHA - 1 }, (_, index) => index + 3) });
    bench.from(4, { t: 'promise', ballot: mine, from: 2, chosen: 1, entries: [] });
    expect(bench.of('hold').at(-1)).toEqual({ t: 'hold', ballot: mine, slot: ALPHA + 1 });
    const opened = () => bench.of('accept').some(({ entries }) => entries.some(({ slot }) => slot === ALPHA + 2));
    bench.from(4, { t: 'held', ballot: mine, slot: ALPHA });
    bench.from(5, { t: 'held', ballot: ballot(mine.round - 1, 1), slot: ALPHA + 1 });
    expect(opened()).toBe(false);
    bench.from(4, { t: 'held', ballot: mine, slot: ALPHA + 1 });
    expect(opened()).toBe(true);
  });
});

describe('an acceptor', () => {
  it('S7: accepts a ballot only from the kiosk and incarnation that it names', () => {
    const bench = new Bench(1, [BOOTSTRAPPED]);
    for (const foreign of [ballot(5, 3), { ...ballot(5, 2), incarnation: 'another0' }]) {
      bench.from(2, { t: 'prepare', ballot: foreign, from: 2 });
      bench.from(2, { t: 'accept', ballot: foreign, chosen: 1, entries: [{ slot: 2, value: sale('foreign') }] });
    }
    expect(bench.records).toEqual([]);
    expect([...bench.of('promise'), ...bench.of('accepted')]).toEqual([]);
    bench.from(2, { t: 'accept', ballot: ballot(5, 2), chosen: 1, entries: [{ slot: 2, value: sale('own') }] });
    expect(bench.records).toMatchObject([{ t: 'accept', slot: 2 }]);
  });
});

describe('a kiosk that learns', () => {
  it('refuses the log of another site', () => {
    const bench = new Bench(9, []);
    const { slot, ballot: opening, value } = BOOTSTRAPPED as Extract<JournalRecord, { t: 'learn' }>;
    const foreign = { ...value, uid: 'uid00001' } as Value;
    bench.from(2, { t: 'log-page', ...FIRST_LOG, chosen: 1, entries: [{ slot, ballot: opening, value: foreign }] });
    expect(bench.applied).toEqual([]);
    bench.from(2, { t: 'log-page', ...FIRST_LOG, chosen: 1, entries: [{ slot, ballot: opening, value }] });
    expect(bench.applied).toEqual([{ slot, value }]);
  });

  it('learns from one generation when linked with two, and says which one before it has the log', () => {
    const { slot, ballot: opening, value } = BOOTSTRAPPED as Extract<JournalRecord, { t: 'learn' }>;
    const opened = { slot, ballot: opening, value };
    const recovered = { generation: 2, recovery: '2.3:incarnation3' } as const;
    const first = new Bench(9, []);
    first.from(2, { t: 'log-page', chosen: 2, entries: [opened], ...FIRST_LOG });
    first.from(3, { t: 'log-page', chosen: 3, entries: [{ slot: 2, ballot: ballot(1, 3), value: sale('new') }], ...recovered });
    first.from(3, { t: 'log-page', chosen: 40, entries: [], base: 30, ...recovered });
    expect([first.applied.length, first.of('snapshot-request').length]).toEqual([1, 0]);
    first.from(2, { t: 'log-page', chosen: 2, entries: [{ slot: 2, ballot: ballot(1, 2), value: sale('old') }], ...FIRST_LOG });
    expect(first.applied.at(-1)?.value).toEqual(sale('old'));
    expect(first.replica.view(0)).toMatchObject(FIRST_LOG);

    // A page that only names a snapshot binds it until the snapshot is fetched.
    const second = new Bench(9, []);
    second.from(2, { t: 'log-page', chosen: 40, entries: [], base: 30, ...FIRST_LOG });
    second.from(3, { t: 'log-page', chosen: 2, entries: [opened], ...recovered });
    expect(second.applied).toEqual([]);
    second.step({ type: 'disconnected', kiosk: 2 });
    expect(second.replica.view(0)).toMatchObject({ generation: 0, recovery: '' });
    second.from(3, { t: 'log-page', chosen: 2, entries: [opened], ...recovered });
    expect(second.replica.view(0)).toMatchObject({ ...recovered, members: [{}, {}, {}] });
    second.step({ type: 'connected', peer: peer(2) });
    second.from(2, { t: 'log-request', from: 1, bytes: 1_000 });
    expect(second.of('log-page').at(-1)).toMatchObject({ entries: [opened], ...recovered });
    second.from(2, { t: 'log-page', chosen: 2, entries: [{ slot: 2, ballot: ballot(1, 2), value: sale('old') }], ...FIRST_LOG });
    const recovery: Value = { kind: 'recovery', generation: 2, members: [member(3)], at: 7 };
    second.from(3, { t: 'log-page', chosen: 2, entries: [{ slot: 2, ballot: ballot(1, 3), value: recovery }], ...recovered });
    expect(second.applied.map((entry) => entry.value)).toEqual([value, recovery]);
    second.step({ type: 'recover', at: 8 });
    expect(second.replica.view(0)).toMatchObject({ generation: 3, members: [{ kiosk: 9 }] });
  });

  it('S16: never mixes two snapshots: all parts must belong to the state that the first part names', () => {
    const bench = new Bench(1, [BOOTSTRAPPED]);
    bench.from(3, { t: 'log-page', ...FIRST_LOG, chosen: 40, entries: [], base: 30 });
    for (const part of [snapshotPage('one', 0), snapshotPage('other', 1)]) bench.from(3, part);
    expect(bench.installs).toEqual([]);
    bench.from(3, snapshotPage('one', 1));
    expect(bench.installs).toMatchObject([{ slot: 30, hash: 'one', parts: [{}, {}] }]);
  });
});

describe('a recovery', () => {
  it('drops undecided membership changes and keeps everything else it holds', () => {
    const held = [sale('held'), change('undecided', 1, 2, 3, 4)];
    const records = held.map((value, index): JournalRecord => ({ t: 'accept', slot: index + 2, ballot: ballot(2, 2), value, chosen: 1 }));
    const bench = new Bench(3, [BOOTSTRAPPED, ...records]);
    bench.step({ type: 'recover', at: 7 });
    expect(bench.applied.slice(1, 4).map(({ value }) => value)).toEqual([
      sale('held'),
      NO_OP,
      { kind: 'recovery', generation: 2, members: [member(3)], at: 7 },
    ]);
  });
});
