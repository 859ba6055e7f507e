import { describe, expect, it } from 'vitest';
import type { TraceEvent, TraceResponse } from '../../shared/commands/site/trace';
import { findHousekeeping, findLeader, listEventsWith, listLanes, listUnlinkedKiosks, toRows } from './rows';
import { describeNewest } from './sentence';
import { addToTrace } from './useTrace';

const message = (from: number, to: number, type: string, fields = {}) => ({ kind: 'message', from, to, type, ballot: '2.0.2', ...fields });
const chosen = (leader: number, fields = {}) => ({ kind: 'chosen', slots: [7, 7], leader, voters: [2, 3], memberCount: 3, ...fields });
const SLOT = { slots: [7, 7] };

function toEvents(...events: object[]): TraceEvent[] {
  return events.map((event, index) => ({ seq: index + 1, at: index, text: '', ...event }) as TraceEvent);
}

describe('the sentence', () => {
  const sayAll = (...events: object[]) => describeNewest(toEvents(...events), 2);
  const say = (...events: object[]) => sayAll(...events).at(-1);

  it('passes over late votes and Commits', () => {
    expect(say(message(3, 2, 'accepted', SLOT), chosen(2), message(2, 3, 'commit'), message(1, 2, 'accepted', SLOT))).toBe(
      'Slot 7 is chosen: 2 of 3 accepted it. With a stable leader, one round of Accept is enough.',
    );
  });

  it('returns to the story when a missed heartbeat is answered', () => {
    const story = [chosen(1), message(2, 3, 'ping', { isMissed: true })];
    expect(say(...story, message(1, 2, 'pong'))).toMatch(/^Kiosk 3 has not answered/);
    expect(say(...story, message(3, 2, 'pong'))).toMatch(/^Slot 7 is chosen/);
  });

  it('says when a follower has counted the votes itself', () => {
    const vote = message(1, 2, 'accepted', { ...SLOT, ballot: '1.0.1' });
    expect(say(vote)).toBe('Kiosk 1 has accepted slot 7, and tells kiosk 2 too, which waits for the sale.');
    expect(say(message(1, 2, 'accepted', SLOT))).toMatch(/it takes a majority/);
    expect(say(message(1, 2, 'accept', SLOT), vote, chosen(1, { isCounted: true }), message(1, 2, 'commit', SLOT))).toBe(
      'Slot 7 is chosen: kiosk 2 has counted 2 of 3 votes itself. It need not wait for the leader’s Commit.',
    );
  });

  it('counts no votes at any other follower', () => {
    expect(say(chosen(1))).toMatch(/^Slot 7 is chosen: the leader reports a majority/);
  });

  it('says that a request goes to the leader only if it does', () => {
    expect(say(chosen(1), message(2, 1, 'forward'))).toMatch(/^Kiosk 2 passes a request to kiosk 1/);
    expect(say(chosen(1), { kind: 'disconnected', peer: 1 }, message(2, 3, 'forward'))).toBe('The link to kiosk 1 has closed.');
    expect(say(chosen(1), message(3, 2, 'prepare'), message(2, 1, 'forward'))).toMatch(/^Kiosk 3 sends Prepare/);
  });

  it('keeps the election and the rescued sale while they are being read', () => {
    const [election, rescue] = [/^Kiosk 3 sends Prepare/, /^The sale in slot 7 is saved/].map((text) => expect.stringMatching(text));
    const story = [message(3, 2, 'prepare'), message(3, 2, 'prepare'), message(3, 2, 'accept', SLOT)];
    expect(sayAll(...story)).toEqual([election, expect.stringContaining('accept slot 7')]);
    story.push(chosen(3, { finished: { slot: 7, isSale: true } }) as never);
    const next = (fields: object) => chosen(3, { slots: [8, 8], ...fields });
    expect(sayAll(...story, next({}))).toEqual([election, rescue]);
    expect(sayAll(...story, next({ hasSale: true }))).toEqual([rescue, expect.stringMatching(/^Slot 8/)]);
    expect(sayAll(...story, next({ at: 60_000 }))).toEqual([expect.stringMatching(/^Slot 8/)]);
  });

  it('ends an election with its winner, and forgets it with the next sale', () => {
    const loser = { ballot: '2.0.1' };
    const duel = [message(3, 2, 'prepare'), message(1, 2, 'prepare', loser), message(2, 1, 'reject', loser), message(3, 2, 'commit')];
    expect(sayAll(...duel)).toEqual([expect.stringMatching(/^Kiosk 3 sends Prepare/), expect.stringMatching(/^Kiosk 3 leads/)]);
    expect(say({ kind: 'leader', ballot: '2.0.2' }, ...duel.slice(1, 3))).toMatch(/^Kiosk 2 leads/);
    expect(sayAll(...duel, chosen(3, { hasSale: true }))).toEqual([expect.stringMatching(/^Slot 7 is chosen/)]);
  });

  it('names the new members, and not the steps that follow', () => {
    const change = (slot: number, ...members: number[]) => chosen(2, { change: { slot, members } });
    const steps = [message(2, 3, 'barrier'), chosen(2, { slots: [8, 23] })];
    expect(sayAll(change(7, 1, 2, 3, 4), ...steps, change(24, 1, 2, 3, 4, 5), ...steps)).toEqual([
      'An entry in the log, chosen like any sale, makes kiosks 1, 2, 3, 4, 5 the members. A majority of them is 3.',
    ]);
  });

  it('blames an election on a lost kiosk only if that one led', () => {
    const campaign = (peer: number) =>
      say(message(1, 2, 'commit'), { kind: 'disconnected', peer }, { kind: 'candidate', ballot: '2.0.2' }, message(2, 3, 'prepare'));
    expect(campaign(1)).toMatch(/^Kiosk 2 stopped hearing kiosk 1\. It sends Prepare for ballot 2\.0\.2/);
    expect(campaign(3)).toMatch(/^Kiosk 2 sends Prepare/);
  });

  it('says why a new leader proposes an old value', () => {
    const election = [message(2, 3, 'prepare'), message(3, 2, 'promise', SLOT), { kind: 'leader', ballot: '2.0.2' }];
    const late = [message(1, 2, 'promise'), message(3, 2, 'forward')];
    expect(say(...election, message(2, 3, 'accept', SLOT), ...late)).toMatch(/^Kiosk 2 leads now\. A promise reported slot 7/);
    expect(say(...election, message(2, 3, 'accept', { slots: [8, 8] }))).toBe('Kiosk 2, the leader, asks the others to accept slot 8.');
  });

  it('tells a fetched slot from an ordinary one', () => {
    const page = (last: number) => message(1, 2, 'log-page', { slots: [3, last] });
    expect(say(page(7), chosen(1, { slots: [3, 7] }))).toBe('Kiosk 2 has fetched slots 3 to 7, already chosen.');
    expect(say(page(6), chosen(1))).toMatch(/^Slot 7 is chosen/);
  });

  it('does not call a kiosk behind that has been sent its slots', () => {
    expect(say(message(1, 2, 'log-request'), message(2, 1, 'log-page', SLOT))).toBe(
      'Kiosk 1 had missed slot 7. Kiosk 2 has sent it a copy.',
    );
  });

  it('keeps a catch-up in sight during an election, but not after the next crash', () => {
    const [page, election] = [
      message(2, 1, 'log-page', { ...SLOT, ballot: undefined }),
      [message(3, 2, 'prepare'), message(3, 2, 'commit')],
    ];
    expect(sayAll(page, ...election).join(' ')).toMatch(/^Kiosk 1 had missed slot 7.* Kiosk 3 leads/);
    expect(sayAll(page, { kind: 'disconnected', peer: 1 }, ...election)[0]).toMatch(/^Kiosk 3 sends Prepare/);
  });
});

describe('the rows', () => {
  it('join the copies of a message, but not a message that is sent again or after a gap', () => {
    const accept = (to: number, seq: number) => message(2, to, 'accept', { seq });
    const rows = toRows(toEvents(accept(1, 1), accept(3, 2), accept(3, 3), accept(4, 9)));
    expect(rows.map(({ receivers, skippedCount }) => [receivers, skippedCount])).toEqual([
      [[1, 3], 0],
      [[3], 0],
      [[4], 5],
    ]);
    expect(listLanes([5, 2], rows)).toEqual([1, 2, 3, 4, 5]);
  });

  it('can leave out some kiosks', () => {
    const events = toEvents(message(2, 1, 'accept'), message(2, 7, 'commit'), message(8, 2, 'forward'), { kind: 'disconnected', peer: 9 });
    expect(listLanes([], toRows(events, new Set(listEventsWith(events, [7, 8, 9]))))).toEqual([1, 2]);
  });

  it('show who led at the time', () => {
    const [old, next] = [{ ballot: '1.0.1' }, { ballot: '2.0.3' }];
    const events = toEvents(
      message(1, 2, 'accept', old),
      message(2, 3, 'promise', next),
      message(3, 2, 'commit', next),
      { kind: 'disconnected', peer: 3 },
      { kind: 'leader', ballot: '3.0.2' },
      { kind: 'follower', ballot: '3.0.2' },
    );
    expect(events.map(({ seq }) => findLeader(events.slice(0, seq), 2))).toEqual([1, null, 3, null, 2, null]);
  });

  it('show whose link was closed at the time, unless the event that opened it again may be left out', () => {
    const link = (kind: string, peer: number) => ({ kind, peer });
    const events = toEvents(link('disconnected', 1), link('disconnected', 3), link('connected', 1), chosen(2, { seq: 9 }));
    expect(events.map((_, index) => listUnlinkedKiosks(events.slice(0, index + 1)))).toEqual([[1], [1, 3], [3], []]);
  });

  it('come from responses that may overlap or skip', () => {
    const response = (...seqs: number[]) => ({ events: toEvents(...seqs.map((seq) => ({ seq }))) }) as unknown as TraceResponse;
    const trace = addToTrace(addToTrace(null, response(5, 6)), response(6, 7));
    expect(trace).toMatchObject({ events: [{ seq: 5 }, { seq: 6 }, { seq: 7 }], isSkipping: false });
    expect(addToTrace(trace, response(9)).isSkipping).toBe(true);
  });
});

describe('housekeeping', () => {
  const round = (slot: number, fields = {}) => {
    const slots = { slots: [slot, slot] };
    const answers = [message(2, 3, 'accepted', slots), message(3, 2, 'commit', slots)];
    return [message(3, 2, 'accept', { ...slots, ...fields }), ...answers, chosen(3, { ...slots, ...fields })];
  };
  const HOUSEKEEPING = { isHousekeeping: true };
  const listShown = (events: readonly TraceEvent[]) => toRows(events, findHousekeeping(events));

  it('takes its votes and Commits with it, is not called skipped, and is not described', () => {
    const events = toEvents(...round(6, HOUSEKEEPING), ...round(7), ...round(8, HOUSEKEEPING));
    expect(listShown(events)).toMatchObject([5, 6, 7, 8].map((lastSeq) => ({ lastSeq, skippedCount: 0 })));
    expect(describeNewest(events, 2, findHousekeeping(events))).toEqual([expect.stringMatching(/^Slot 7 is chosen/)]);
  });

  it('hides no Commit that also announces a sale or a new leader, and no sale that takes its slot', () => {
    const [accept] = round(7, HOUSEKEEPING);
    expect(listShown(toEvents(accept!, message(3, 2, 'commit', { slots: [7, 8] })))).toHaveLength(1);
    expect(listShown(toEvents(accept!, message(1, 2, 'commit', { ...SLOT, ballot: '3.0.1' })))).toHaveLength(1);
    expect(listShown(toEvents(accept!, ...round(7)))).toHaveLength(4);
  });
});
