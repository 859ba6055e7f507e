import { describe, expect, it } from 'vitest';
import { BOOTSTRAP_RECORD, peer, TestReplica } from './cluster.fixtures';
import { ballot, bootstrap, command, configuration, member } from './fixtures';
import { ALPHA, type Member, NO_OP, Replica, type ReplicaConfig, type Value, ZERO_BALLOT } from './index';

const WRONG_FIELDS: Record<keyof Member, unknown[]> = {
  node: [0, 256, 1.5, '1'],
  incarnation: ['short', 'UPPERCASE', 'a'.repeat(33)],
  name: [undefined],
  host: [undefined],
  port: ['7401'],
  priority: [-1, 0.5, undefined],
};
const WRONG_MEMBERS = [
  1,
  null,
  ...Object.entries(WRONG_FIELDS).flatMap(([key, values]) => values.map((value) => ({ ...member(1), [key]: value }))),
];

describe('a replica does not start', () => {
  const config: ReplicaConfig = { self: member(1), initialMembers: [1], firstRound: 0, random: () => 0, nextProposal: () => null };
  const wrongValues: Record<keyof ReplicaConfig, unknown[]> = {
    self: WRONG_MEMBERS,
    initialMembers: [[], [1, 2, 2], [0, 1], ['1'], [member(1)]],
    firstRound: [-1, 0.5, Number.NaN, Number.MAX_SAFE_INTEGER],
    nextProposal: [null],
    random: [0.5],
    canRestore: [true],
    pausesLearner: [false],
    uid: [1],
    mayBootstrap: ['false'],
    getBootstrapFields: [{}],
    keptSlots: [-1, 0.5],
    pageBytes: [0, Number.NaN],
    batchesInFlight: [0, ALPHA + 1],
  };

  it.each(Object.entries(wrongValues))('with a wrong %s', (key, values) => {
    for (const value of [...values, undefined]) expect(() => new Replica({ ...config, [key]: value })).toThrow(`wrong parameter ${key}`);
  });

  it('from a snapshot without its memberships', () => {
    const snapshot = { slot: 5, hash: '', parts: [] };
    for (const memberships of [undefined, []])
      expect(() => new Replica(config, { snapshot, promised: ZERO_BALLOT, records: [] }, memberships)).toThrow('needs its memberships');
  });

  it.each([{ kind: 'other' }, { uid: 'other' }, { members: [] }, { at: new Date(0) }])(
    'a cluster with the bootstrap fields %j',
    (fields) => {
      const replica = new Replica({ ...config, getBootstrapFields: () => fields });
      expect(() => replica.step(0, { type: 'tick' })).toThrow('wrong parameter getBootstrapFields');
      expect(replica.takeReady().writes).toEqual([]);
    },
  );
});

it.each([
  ['incarnation2', 1],
  ['?', 0],
])('with an initial member of incarnation %s, a node signs %i bootstrap entries', (incarnation, count) => {
  const node = new TestReplica(1, [], { now: 0, queue: [], initialMembers: [1, 2] }, []);
  node.step({ type: 'connected', peer: { ...peer(2), incarnation } });
  node.step({ type: 'message', from: member(2, incarnation), message: node.sentMessages('ping')[0]! });
  expect(node.records.filter(({ t }) => t === 'sign')).toHaveLength(count);
});

describe('a leader', () => {
  const withMembers = (members: unknown) => ({ kind: 'configuration', members });
  const cycle: unknown[] = [];
  cycle.push(cycle);
  const notJson = [Number.NaN, 1 / 0, 1n, () => 0, Symbol(), new Date(0), new Map(), new Uint8Array(1), [undefined], new Array(1), cycle];

  it.each<[string, unknown[]]>([
    ['needs a kind', [undefined, null, 'add', {}, { kind: 1 }]],
    ['through JSON', notJson.map((field) => ({ kind: 'command', nested: [{ field }] }))],
    ['only the replica itself', [bootstrap(1, 2, 3), { kind: 'recovery', generation: 2, members: [member(1)] }]],
    ['expected array', [withMembers(undefined)]],
    ['at least one', [configuration()]],
    ['listed twice', [configuration(1, 1, 2), withMembers([member(1), member(2), member(2, 'another0')])]],
    ['members.0', WRONG_MEMBERS.map((wrong) => withMembers([wrong, member(2), member(3)]))],
    ['a majority must be linked', [configuration(1, 8, 9), withMembers([member(1), member(2, 'mistyped')])]],
  ])('refuses a proposal before it writes or sends it: %s', (reason, values) => {
    for (const value of values as Value[]) {
      const node = new TestReplica(1);
      node.becomeLeader();
      expect(node.replica.leadership!.findProposalError(value)).toContain(reason);
      expect(() => node.propose(value)).toThrow(reason);
      expect(node.replica.takeReady()).toMatchObject({ writes: [], messages: [] });
    }
  });

  it.each([NO_OP, { ...command('a'), absent: undefined, list: [null, 0.5, true] }, configuration(3, 4, 9)])('proposes a $kind', (value) => {
    const node = new TestReplica(1);
    node.becomeLeader();
    node.step({ type: 'connected', peer: peer(4) });
    node.step({ type: 'disconnected', node: 3 });
    node.propose(value);
    expect(node.records.at(-1)).toMatchObject({ t: 'accept', value });
  });

  it('does not count on a member that has come back without its disk', () => {
    const node = new TestReplica(1);
    node.becomeLeader();
    node.step({ type: 'disconnected', node: 3 });
    node.step({ type: 'connected', peer: { ...peer(3), incarnation: 'another0' } });
    expect(node.replica.leadership!.findProposalError(configuration(1, 2, 3))).toBeNull();
    expect(() => node.propose(configuration(1, 3))).toThrow('a majority must be linked');
  });

  it('still finishes a wrong value that it has accepted, because that may be chosen', () => {
    const value = configuration(1, 2, 2);
    const follower = new TestReplica(1);
    follower.receive(2, { t: 'accept', ballot: ballot(1, 2), commitIndex: 1, entries: [{ slot: 2, value }] });
    const node = new TestReplica(1, [BOOTSTRAP_RECORD, ...follower.records]);
    node.receive(2, { t: 'accepted', ballot: node.becomeLeader(), slots: [2] });
    expect(node.applied[1]).toEqual({ slot: 2, value });
  });
});
