import { describe, expect, it } from 'vitest';
import { ZERO_BALLOT } from '../../shared/ballot';
import { Acceptor } from './acceptor';
import { BOOTSTRAP_RECORD } from './cluster.fixtures';
import { withDefaults } from './config';
import { Core } from './core';
import { ballot, command, member } from './fixtures';
import type { JournalRecord } from './journal';
import { replayJournal } from './replay';

/** The ballot in which node 2 sends all of its messages in these tests. */
const BALLOT = ballot(5, 2);
const LEARN_RECORD: JournalRecord = { t: 'learn', slot: 2, ballot: ballot(1, 3), value: command('a') };

/** Restores an acceptor from `records` and calls `act`. Returns what it sent and wrote, and its promise before and after a restart. */
function run(records: readonly JournalRecord[], act: (acceptor: Acceptor, core: Core) => unknown) {
  const replay = (extraRecords: readonly JournalRecord[]) =>
    replayJournal([BOOTSTRAP_RECORD, ...records, ...extraRecords], null, ZERO_BALLOT);
  const config = withDefaults({ self: member(1), initialMembers: [], firstRound: 0, random: () => 0, nextProposal: () => null });
  const core = new Core(config, replay([]), () => ({ claims: false, serves: false, overdueMs: 0 }));
  act(new Acceptor(core), core);
  const { messages, writes } = core.out.take([]);
  const written = writes.map(({ record }) => record);
  return { messages, written, promised: core.promised, restored: replay(written).promised };
}

const prepare = (acceptor: Acceptor, from = member(2)) => acceptor.onPrepare(from, { t: 'prepare', ballot: BALLOT, fromSlot: 2 });
const accept = (acceptor: Acceptor, from = member(2)) =>
  acceptor.onAccept(from, { t: 'accept', ballot: BALLOT, commitIndex: 1, entries: [{ slot: 2, value: command('a') }] });

describe.each([
  ['a Prepare', [], prepare, 'promise'],
  ['an Accept', [], accept, 'accepted'],
  ['an Accept for a slot that is already chosen', [LEARN_RECORD], accept, 'accepted'],
] as const)('%s', (_, records, act, responseType) => {
  it('is answered after a write that keeps the promise over a restart', () => {
    expect(run(records, (acceptor) => act(acceptor))).toMatchObject({
      messages: [{ message: { t: responseType }, afterLsn: 1 }],
      promised: BALLOT,
      restored: BALLOT,
    });
  });

  it('is rejected below the promise', () => {
    expect(run([...records, { t: 'promise', ballot: ballot(6, 3) }], (acceptor) => act(acceptor))).toMatchObject({
      messages: [{ message: { t: 'reject' } }],
      written: [],
    });
  });

  it('is ignored if its ballot belongs to another incarnation', () => {
    expect(run(records, (acceptor) => act(acceptor, { ...member(2), incarnation: 'other' }))).toMatchObject({ messages: [], written: [] });
  });
});

it('a promise lists what was accepted before', () => {
  const { messages } = run([{ t: 'accept', slot: 2, ballot: ballot(1, 3), value: command('b'), commitIndex: 1 }], (acceptor) =>
    prepare(acceptor),
  );
  expect(messages).toMatchObject([{ message: { entries: [{ slot: 2, value: command('b') }] } }]);
});

it('a late Accept gets no vote for a slot that was chosen in a higher ballot', () => {
  expect(run([{ t: 'learn', slot: 2, ballot: ballot(6, 3), value: command('b') }], (acceptor) => accept(acceptor)).messages).toEqual([]);
});

it('a barrier is confirmed only for a chosen slot, and after that fact is written', () => {
  const acceptRecord: JournalRecord = { t: 'accept', slot: 2, ballot: BALLOT, value: command('a'), commitIndex: 1 };
  const sendBarrier = (acceptor: Acceptor) => acceptor.onBarrier(member(2), { t: 'barrier', ballot: BALLOT, slot: 2 });
  expect(run([acceptRecord], sendBarrier).messages).toEqual([]);
  const chosenInMemory = run([LEARN_RECORD], (acceptor, core) => {
    core.savedCommitIndex = 1;
    sendBarrier(acceptor);
  });
  expect(chosenInMemory).toMatchObject({
    written: [{ t: 'commit', commitIndex: 2 }],
    messages: [{ message: { t: 'barrier-ack' }, afterLsn: 1 }],
  });
});
