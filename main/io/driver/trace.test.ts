import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { type Ballot, ZERO_BALLOT } from '../../../shared/ballot';
import { type Command, commandSchema } from '../../../shared/commands';
import { ELECTION_EVENTS_MAX, nameTraceEvent, RECENT_EVENTS_MAX } from '../../../shared/commands/site/traceEvents';
import { formatTraceEvents } from '../../../shared/terminal/site/trace';
import type { Engine } from '../../core/engine';
import type { Message } from '../../core/formats/messages';
import type { Value } from '../../core/formats/values';
import { Trace } from './trace';

const ballotOf = (round: number, node: number): Ballot => ({ round, priority: 0, node, incarnation: 'a' });
const [FIRST, SECOND] = [ballotOf(1, 1), ballotOf(2, 2)];
const BASE = { requestId: 'r1', kiosk: 1, clerk: 'ann', issued: 0, at: 0 };

function buy(n: number): Command {
  return commandSchema.parse({ ...BASE, op: 'buy', items: [{ event: 'match', category: 'adult', n }], secret: 987_654_321 });
}

function batch(commands: readonly Command[], at = 1): Value {
  return { kind: 'batch', at, commands };
}

/** Returns the trace of kiosk 2, linked with kiosks 1 and 3, and the stand-in for its replica. */
function createTrace() {
  const log: { slot: number; ballot: Ballot; value: Value }[] = [];
  const suspected = new Set<number>();
  const paxos = {
    roleKind: 'follower',
    promised: ZERO_BALLOT,
    commitIndex: 1,
    listEntries: (from: number, to = Number.POSITIVE_INFINITY) => log.filter(({ slot }) => from <= slot && slot <= to),
    configurations: { findForSlot: () => ({ members: [1, 2, 3] }) },
    peers: { neighbour: (node: number) => node, isSuspected: (node: number) => suspected.has(node) },
  };
  const trace = new Trace(2, paxos as unknown as Engine['paxos']);
  for (const peer of [1, 3]) trace.onConnected(peer);
  /** Returns the lines of `trace` without their times, and without the two links. */
  const listLines = () =>
    formatTraceEvents({ kiosk: 2, timeZone: 'UTC', events: trace.listEvents(2) }, 2).map((line) => line.replace(/^[\d:.]+ {2}/, ''));
  return { trace, paxos, log, suspected, listLines };
}

/** Lets kiosk 2 win an election in which kiosk 3 reports `found` in slot 2, and then choose `proposed` there. */
function playElection(found: Value, proposed = found) {
  const rig = createTrace();
  const { trace, paxos, log } = rig;
  Object.assign(paxos, { roleKind: 'candidate', promised: SECOND });
  trace.onSent(3, { t: 'prepare', ballot: SECOND, fromSlot: 2 });
  trace.onReceived(3, { t: 'promise', ballot: SECOND, fromSlot: 2, commitIndex: 1, entries: [{ slot: 2, ballot: FIRST, value: found }] });
  paxos.roleKind = 'leader';
  log.push({ slot: 2, ballot: SECOND, value: proposed });
  trace.onSent(3, { t: 'accept', ballot: SECOND, commitIndex: 1, entries: [{ slot: 2, value: proposed }] });
  trace.onDurable([{ t: 'accept', slot: 2, ballot: SECOND, value: proposed, commitIndex: 1 }]);
  trace.onReceived(3, { t: 'accepted', ballot: SECOND, slots: [2] });
  paxos.commitIndex = 2;
  trace.onSent(3, { t: 'commit', ballot: SECOND, commitIndex: 2 });
  return rig;
}

describe('the trace', () => {
  it('has the messages in the words of the transcripts, and what they changed in between', () => {
    const lines = playElection(batch([buy(10)])).listLines();
    expect(lines).toEqual([
      '2       candidate    ballot 2.0.2',
      '2 -> 3  prepare      ballot 2.0.2, from slot 2',
      '3 -> 2  promise      ballot 2.0.2, commit index 1, slot 2: buy 10, accepted in 1.0.1',
      '2       leader       ballot 2.0.2',
      '2 -> 3  accept       ballot 2.0.2, commit index 1, slot 2: buy 10',
      '3 -> 2  accepted     ballot 2.0.2, slot 2',
      '2       chosen       slot 2: buy 10',
      '2 -> 3  commit       ballot 2.0.2, commit index 2',
    ]);
    const transcript = readFileSync(new URL('../../paxos/transcripts/03-value-found-in-a-promise.txt', import.meta.url), 'utf8');
    expect(transcript).toContain(lines.slice(1, 3).join('\n').replace('buy', 'add'));
  });

  it('shows a follower that learns from the votes, before the Commit', () => {
    const { trace, paxos, log, listLines } = createTrace();
    const entry = { slot: 2, ballot: FIRST, value: batch([buy(2)]) };
    log.push(entry);
    trace.onReceived(1, { t: 'accept', ballot: FIRST, commitIndex: 1, entries: [entry], learners: [2] });
    trace.onReceived(1, { t: 'accepted', ballot: FIRST, slots: [2] });
    trace.onDurable([{ t: 'accept', ...entry, commitIndex: 1 }]);
    paxos.commitIndex = 2;
    trace.onStep();
    expect(listLines()).toEqual([
      '1 -> 2  accept       ballot 1.0.1, commit index 1, slot 2: buy 2; votes also to 2',
      '1 -> 2  accepted     ballot 1.0.1, slot 2',
      '2       chosen       slot 2: buy 2, by the votes of 1 and 2',
    ]);
    expect(trace.listEvents().at(-1)).toMatchObject({ leader: 1, voters: [1, 2], isCounted: true });
  });

  it('is printed in the site’s time, with a line for each day', () => {
    const events = createTrace()
      .trace.listEvents()
      .map((event, index) => ({ ...event, at: Date.parse('2030-01-02T07:59:59.999Z') + 6 * index }));
    expect(formatTraceEvents({ kiosk: 2, timeZone: 'America/Los_Angeles', events }, 0)).toEqual([
      '(2030-01-01, America/Los_Angeles)',
      '23:59:59.999  2       connected    kiosk 1',
      '(2030-01-02, America/Los_Angeles)',
      '00:00:00.005  2       connected    kiosk 3',
    ]);
  });

  it('calls a slot finished only if the value that was found in it is the one that is chosen', () => {
    const findChosen = (proposed: Value) =>
      playElection(batch([buy(1)]), proposed)
        .trace.listEvents()
        .find(({ kind }) => kind === 'chosen');
    expect(findChosen(batch([buy(1)]))).toMatchObject({ leader: 2, voters: [2, 3], memberCount: 3, finished: { slot: 2, isSale: true } });
    expect(findChosen(batch([buy(1)], 2))).not.toHaveProperty('finished');
  });

  it('counts the own vote once it is on disk, and no vote of another ballot', () => {
    const { trace, log } = createTrace();
    const value = batch([buy(1), buy(2)]);
    log.push({ slot: 2, ballot: SECOND, value });
    trace.onReceived(1, { t: 'accepted', ballot: FIRST, slots: [2] });
    expect(trace.listLastSlots()).toEqual([
      { slot: 2, text: 'buy 1 and 1 more', isSale: true, isHousekeeping: false, isChosen: false, voters: [] },
    ]);
    trace.onDurable([{ t: 'accept', slot: 2, ballot: SECOND, value, commitIndex: 1 }]);
    trace.onReceived(1, { t: 'accepted', ballot: FIRST, slots: [2] });
    expect(trace.listLastSlots()[0]!.voters).toEqual([2]);
  });

  it('marks the values that nobody has asked for, and keeps a sale among the last slots when they follow it', () => {
    const command = (op: string, fields = {}) => ({ ...BASE, op, ...fields }) as Command;
    const [lend, shift] = [command('lend'), command('shift')];
    const automatic = [lend, command('settle', { sales: [] }), ...['clerk', 'shift'].map((op) => command(op, { requestId: `demo-${op}` }))];
    automatic.push(command('print'), command('confirm'), command('list', { action: { kind: 'stage' } }));
    const housekeeping: Value[] = [{ kind: 'no-op' }, { kind: 'version', version: 2 }, batch([]), ...automatic.map((one) => batch([one]))];
    const listMarked = (value: Value) =>
      playElection(value)
        .trace.listEvents()
        .filter((event) => event.isHousekeeping)
        .map(nameTraceEvent);
    for (const value of housekeeping) expect(listMarked(value)).toEqual(['accept', 'chosen']);
    for (const asked of [[lend, buy(1)], [lend, shift], [command('settle', { sales: [{}] })]]) expect(listMarked(batch(asked))).toEqual([]);
    for (const news of [command('confirm', { missing: [0] }), command('list', { action: { kind: 'change' } })])
      expect(listMarked(batch([news]))).toEqual([]);

    const { trace, log, paxos } = playElection(batch([buy(1)]));
    for (const value of [...housekeeping, ...housekeeping, ...housekeeping]) log.push({ slot: ++paxos.commitIndex, ballot: SECOND, value });
    expect(trace.listLastSlots().filter((slot) => !slot.isHousekeeping)).toMatchObject([{ text: 'buy 1', voters: [2, 3] }]);
  });

  it('names the heartbeat that brought the news of a slot before the Commit', () => {
    const { trace, paxos, log, listLines } = createTrace();
    const learn = (slot: number, message: Message) => {
      log.push({ slot, ballot: FIRST, value: batch([buy(1)]) });
      trace.onReceived(1, message);
      paxos.commitIndex = slot;
      trace.onStep();
    };
    learn(2, { t: 'pong', heartbeatRound: 1, status: { claims: true, commitIndex: 2 } } as Message);
    learn(3, { t: 'commit', ballot: FIRST, commitIndex: 3 });
    expect(listLines()).toEqual([
      '2       chosen       slot 2: buy 1, says kiosk 1 in a heartbeat',
      '1 -> 2  commit       ballot 1.0.1, commit index 3',
      '2       chosen       slot 3: buy 1',
    ]);
  });

  it('hides heartbeats until one is missed', () => {
    const { trace, suspected, listLines } = createTrace();
    const beat = (heartbeatRound: number, isAnswered: boolean) => {
      trace.onSent(1, { t: 'ping', heartbeatRound });
      trace.onStep();
      if (isAnswered) trace.onReceived(1, { t: 'pong', heartbeatRound } as Message);
    };
    beat(1, true);
    beat(2, false);
    expect(listLines()).toEqual([]);
    suspected.add(1);
    trace.onStep();
    beat(3, false);
    beat(4, true);
    suspected.clear();
    beat(5, true);
    expect(listLines()).toEqual(['2 -x 1  ping         heartbeat, no answer', '1 -> 2  pong         heartbeat']);
  });

  it('has one line for all the repeats of a message', () => {
    const { trace, listLines } = createTrace();
    const forward = (requestId: string) => trace.onSent(1, { t: 'forward', commands: [{ ...buy(1), requestId }], applied: 1 });
    for (let copy = 0; copy < 1_000; copy += 1) {
      trace.onReceived(1, { t: 'prepare', ballot: FIRST, fromSlot: 2 });
      forward('r1');
    }
    forward('r2');
    expect(listLines()).toEqual([
      '1 -> 2  prepare      ballot 1.0.1, from slot 2',
      '2 -> 1  forward      buy 1',
      '1 -> 2  prepare      ballot 1.0.1, from slot 2, repeated',
      '2 -> 1  forward      buy 1, repeated',
      '2 -> 1  forward      buy 1',
    ]);
  });

  it('keeps an election through any number of sales, and says what it has dropped', () => {
    const { trace, listLines } = playElection(batch([buy(10)]));
    const election = listLines();
    for (let slot = 3; slot < 10_000; slot += 1) trace.onReceived(3, { t: 'accepted', ballot: SECOND, slots: [slot] });
    expect(listLines().slice(0, election.length)).toEqual(election);
    expect(listLines().filter((line) => line.includes('skipped'))).toHaveLength(1);
    expect(trace.listKeptSlots()).toContainEqual([2, 2]);
    expect(trace.listKeptBallots()).toEqual(['2.0.2']);
    expect(trace.listEvents(100, 5).map(({ text }) => text.slice(-4))).toEqual(['9995', '9996', '9997', '9998', '9999']);

    for (let round = 3; round < 1_000; round += 1) trace.onReceived(1, { t: 'prepare', ballot: ballotOf(round, 1), fromSlot: 2 });
    expect(trace.listEvents()).toHaveLength(RECENT_EVENTS_MAX + ELECTION_EVENTS_MAX);
    expect(trace.listKeptSlots()).toEqual([]);
  });

  it('keeps no secret, no name, and little of a large message', () => {
    const { trace, listLines } = createTrace();
    const hold = { ...BASE, op: 'hold', action: { kind: 'make', event: 'match', n: 1, for: 'Smith', until: '2030-01-01T10:00:00Z' } };
    const commands = [commandSchema.parse(hold), ...Array.from({ length: 255 }, () => buy(3))];
    const entries = Array.from({ length: 512 }, (_, index) => ({ slot: index + 2, ballot: FIRST, value: batch(commands) }));
    trace.onSent(1, { t: 'forward', commands: commands.slice(0, 1), applied: 1 });
    trace.onReceived(1, { t: 'log-page', entries, commitIndex: 600 });
    const part = { digest: '', slot: 9, hash: '', part: 0, parts: 2, kind: 'sales', size: 1e5, at: 0 } as const;
    trace.onReceived(1, { t: 'snapshot-page', ...part, bytes: new Uint8Array(1e5) });
    expect(listLines()).toEqual([
      '2 -> 1  forward      hold',
      '1 -> 2  log-page     slots 2-17: buy 3 and 255 more; 496 more slots',
      '1 -> 2  snapshot-page slot 9, part 0 of 2, from byte 0',
    ]);
    expect(trace.listKeptSlots(), 'fetched slots').toEqual([]);
    const kept = JSON.stringify(trace);
    expect(kept).not.toMatch(/Smith|987654321|"ann"/);
    expect(kept.length).toBeLessThan(5_000);
  });
});
