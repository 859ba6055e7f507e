import { readdir, readFile, rm, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { Site } from '../../e2e/harness/site';
import type { Request } from '../../shared/api/requests';
import type { Response, ShowResponse } from '../../shared/api/responses';
import type { JournalRecord } from '../log/journal';
import { highWaterMarkFolder } from '../site/folders';
import { scan } from '../storage/line';
import { SNAPSHOT_COMMANDS } from './timing';

/** Scenarios of the simulator, with real kiosks: processes, sockets, files. */

/** Sales in flight at a time. */
const LANES = 16;
/** Sales between a sale and its cancel: more than fit into one page of the log. */
const BETWEEN = 600;
const POLL = { timeout: 20_000, interval: 50 };

let site: Site;
beforeEach(async () => {
  site = await Site.create({ events: ['match=20000:1200'] });
});
afterEach(() => site.remove());

async function open(kiosks: readonly number[] = [1, 2, 3]): Promise<void> {
  await site.startAll(kiosks);
  await expect.poll(() => buy(1, 1, 'first'), POLL).toMatchObject({ ok: true });
  for (const kiosk of kiosks)
    await expect.poll(() => site.status(kiosk), POLL).toMatchObject({ majority: true, applied: (await site.status(1)).applied });
}

function buy(kiosk: number, n = 1, id?: string, timeoutMs = 5_000): Promise<Response> {
  return site.ask(kiosk, { op: 'buy', items: [{ n }], timeoutMs, ...(id === undefined ? {} : { id }) });
}

async function show(kiosk: number, request: Partial<Extract<Request, { op: 'show' }>> = {}): Promise<ShowResponse> {
  return (await site.ask(kiosk, { op: 'show', ...request })) as ShowResponse;
}

function change(at: number, kind: 'add' | 'remove' | 'readmit' | 'leader', kiosk: number): Promise<Response> {
  return site.ask(at, { op: 'change', change: kind, kiosk });
}

/** The journal records of a running kiosk. */
async function journal(kiosk: number): Promise<readonly JournalRecord[]> {
  const { payloads } = scan(await readFile(path.join(site.data(kiosk), 'journal-000001.db')));
  return payloads.flatMap((payload) => (JSON.parse(payload) as { r?: JournalRecord }).r ?? []);
}

async function leaderAndOthers(): Promise<[number, number, number]> {
  await expect.poll(async () => (await site.status(1)).leader, POLL).not.toBeNull();
  const leader = (await site.status(1)).leader!;
  const [one = 0, two = 0] = [1, 2, 3].filter((kiosk) => kiosk !== leader);
  return [leader, one, two];
}

describe('a sale', () => {
  it('S22: cancel and void return its tickets to the pool once', { timeout: 60_000 }, async () => {
    await open();
    const sale = (await buy(2, 3, 'three')) as Extract<Response, { op: 'buy'; ok: true }>;
    const cancel = await site.client(3, ['cancel', 'three', '--id', 'x1']);
    expect(cancel.status).toBe(0);
    expect(cancel.responses[0]).toEqual({
      ok: true,
      line: 1,
      op: 'cancel',
      requestId: 'x1',
      target: 'three',
      sale: sale.sale,
      tickets: sale.tickets,
      items: sale.items,
      slot: expect.any(Number),
    });
    expect(await buy(1, 3, 'three')).toMatchObject({ ok: false, reason: 'cancelled' });
    expect((await site.client(1, ['cancel', 'never'])).responses[0]).toMatchObject({ ok: true, sale: null, tickets: [] });
    expect(await buy(2, 1, 'never')).toMatchObject({ ok: false, reason: 'cancelled' });
    const again = (await buy(3, 2, 'two')) as typeof sale;
    expect(again.tickets).toEqual(sale.tickets.slice(0, 2));
    const voided = await site.client(2, ['void', again.sale, '--reason', 'wrong', 'day'], { json: false });
    expect(voided.stdout).toMatch(/^sale \d+\.1: refunded 24\.00 for tickets \d+-\d+/);
    expect(await buy(1, 2, 'two')).toMatchObject({ ok: true, sale: again.sale, voided: true });
    expect((await site.client(1, ['void', again.sale])).responses[0]).toMatchObject({ ok: false, reason: 'already_void' });
    expect((await site.client(1, ['void', '999.9'])).responses[0]).toMatchObject({ ok: false, reason: 'unknown_sale' });
    expect((await show(1)).state.events[0]!.sold).toBe(1);
    const text = (await site.client(3, ['show'], { json: false })).stdout;
    expect(text).toMatch(/cancel three -> sale \d+\.1 undone, tickets \d+-\d+ back/);
    expect(text).toMatch(/void \d+\.1 \(wrong day\) -> ok, tickets/);
  });

  it('S23: can only be voided once a ticket was claimed for printing, and a second claim is a copy', { timeout: 60_000 }, async () => {
    await open();
    const sale = (await buy(1, 2, 'sold')) as Extract<Response, { op: 'buy'; ok: true }>;
    const tickets = sale.tickets.map((number) => ({ event: 'match', number }));
    expect(await site.ask(1, { op: 'print', sale: sale.sale, tickets })).toMatchObject({ ok: true, copies: [0, 0] });
    await site.end(1);
    expect(await site.ask(2, { op: 'print', sale: sale.sale, tickets: tickets.slice(0, 1) })).toMatchObject({ ok: true, copies: [1] });
    expect(await site.ask(2, { op: 'cancel', target: 'sold' })).toMatchObject({ ok: false, reason: 'printed' });
    expect(await site.ask(3, { op: 'void', sale: sale.sale })).toMatchObject({ ok: true });
  });

  it('S19: that had left a kiosk before it crashed is reported as unknown until the log has the answer', { timeout: 60_000 }, async () => {
    await open();
    const [leader, one, two] = await leaderAndOthers();
    for (const kiosk of [leader, two]) site.signal(kiosk, 'SIGSTOP');
    const lost = buy(one, 1, 'in-flight', 3_000).catch(() => null);
    await expect
      .poll(async () => (await journal(one)).some((record) => record.t === 'pending' && record.command.requestId === 'in-flight'), POLL)
      .toBe(true);
    await site.end(one);
    await lost;
    await site.start(one);
    // Alone it can't know whether the tickets were sold.
    expect(await buy(one, 1, 'in-flight', 500)).toMatchObject({ ok: false, reason: 'timeout' });
    expect(await buy(one, 1, 'another', 500)).toMatchObject({ ok: false, reason: 'no_majority' });
    for (const kiosk of [leader, two]) site.signal(kiosk, 'SIGCONT');
    await expect.poll(() => buy(one, 1, 'in-flight'), POLL).toMatchObject({ ok: true });
    expect((await show(one)).state.events[0]!.sold).toBe(2);
  });
});

describe('a repeated request', () => {
  it('S18: is never answered "sold" after the sale was cancelled, even if its kiosk has not heard of the cancel', {
    timeout: 180_000,
  }, async () => {
    await open();
    const [leader, one, behind] = await leaderAndOthers();
    for (let round = 0; round < 5; round += 1) {
      const id = `repeated-${round}`;
      const sold = await buy(behind, 2, id);
      expect(sold).toMatchObject({ ok: true });
      await expect.poll(() => buy(behind, 2, id), POLL).toEqual(sold);
      // It hears of the cancel late: the leader's messages wait in its socket.
      const connection = await site.connect(behind);
      site.signal(behind, 'SIGSTOP');
      await expect.poll(() => site.ask(one, { op: 'cancel', target: id, id: `given-up-${round}` }), POLL).toMatchObject({ ok: true });
      const again = connection.execute({ op: 'buy', items: [{ n: 2 }], id });
      site.signal(behind, 'SIGCONT');
      const response = await again;
      connection.close();
      expect(response).toMatchObject({ ok: false });
      if (!response.ok) expect(['cancelled', 'timeout', 'no_majority']).toContain(response.reason);
    }
    await site.endAll([leader, one]);
    const kept = await buy(behind, 1, 'first');
    expect(kept).toMatchObject({
      ok: false,
      reason: 'timeout',
      message: expect.stringMatching(/it was sold, but without a majority it is unknown/),
    });
  });

  it('S18: is answered "cancelled" by a kiosk that learns the sale and its cancel from different pages of the log', {
    timeout: 120_000,
  }, async () => {
    await open();
    const [, one, behind] = await leaderAndOthers();
    for (const round of [0, 1, 2]) {
      const id = `unheard-${round}`;
      await site.end(behind);
      expect(await buy(one, 2, id)).toMatchObject({ ok: true });
      for (let other = 0; other < BETWEEN; other += 1) expect(await buy(one, 1)).toMatchObject({ ok: true });
      expect(await site.ask(one, { op: 'cancel', target: id })).toMatchObject({ ok: true });
      await site.start(behind);
      let response = await buy(behind, 2, id);
      // On a busy machine the links may take longer than the request waits.
      while (!response.ok && response.reason === 'no_majority') response = await buy(behind, 2, id);
      expect(response).toMatchObject({ ok: false, reason: 'cancelled' });
    }
  });
});

describe('a kiosk that is far behind', () => {
  it('S1: installs a snapshot, votes, and fetches the older history', { timeout: 120_000 }, async () => {
    await open();
    const [, one, away] = await leaderAndOthers();
    await site.end(away);
    const connection = await site.connect(one);
    const sales = Array.from({ length: LANES }, async (_, lane) => {
      for (let index = 0; index < SNAPSHOT_COMMANDS / LANES; index += 1) {
        const response = await connection.execute({ op: 'buy', items: [{ n: 1 }], id: `b-${lane}-${index}` });
        if (!response.ok) throw new Error(response.message);
      }
    });
    await Promise.all(sales);
    connection.close();
    // There is a snapshot, and older entries are no longer in memory or in the journal.
    await expect
      .poll(async () => (await readdir(path.join(site.data(one), 'snapshot'))).some((name) => name.startsWith('manifest')), POLL)
      .toBe(true);
    await site.start(away);
    await expect
      .poll(async () => (await site.status(away)).applied, { timeout: 30_000, interval: 50 })
      .toBe((await site.status(one)).applied);
    expect(site.stderr(away)).toMatch(/was far behind and continues from the state of slot \d+/);
    await expect.poll(async () => (await show(away, { last: 1 })).firstSlot, { timeout: 30_000, interval: 50 }).toBe(1);
    const [here, there] = [await show(one, { from: 1, last: 300 }), await show(away, { from: 1, last: 300 })];
    expect(there.log.map(({ slot, commands }) => [slot, commands])).toEqual(here.log.map(({ slot, commands }) => [slot, commands]));
    expect(there.log[0]).toMatchObject({ slot: 1, kind: 'founding' });
    expect((await show(away)).state.hash).toBe((await show(one)).state.hash);
    expect(await buy(away, 1, 'b-0-0')).toMatchObject({ ok: true, sale: expect.any(String) });
    // After a restart, all of them continue from their snapshots.
    await site.endAll([1, 2, 3]);
    await site.startAll([1, 2, 3]);
    await expect.poll(() => buy(away, 1, 'again'), POLL).toMatchObject({ ok: true });
    expect((await show(away)).state.events[0]!.sold).toBe(SNAPSHOT_COMMANDS + 2);
  });
});

describe('lost data', () => {
  it('S14: a kiosk whose data were deleted does not vote until it is readmitted as a new incarnation', { timeout: 60_000 }, async () => {
    await open();
    const [leader, one, lost] = await leaderAndOthers();
    const before = (await site.status(lost)).incarnation;
    await site.end(lost);
    await rm(site.data(lost), { recursive: true });
    await site.start(lost);
    await expect.poll(() => site.status(lost), POLL).toMatchObject({ role: 'learner', applied: (await site.status(leader)).applied });
    expect((await site.status(lost)).incarnation).not.toBe(before);
    // Two kiosks run, and only one of them votes: nothing can be sold.
    await site.end(one);
    expect(await buy(leader, 1, 'stranded', 1_500)).toMatchObject({ ok: false });
    expect(await change(leader, 'readmit', lost)).toMatchObject({
      ok: false,
      reason: 'no_majority',
      message: expect.stringContaining(`some of the kiosks`),
    });
    await site.start(one);
    await expect.poll(() => change(leader, 'readmit', lost), POLL).toMatchObject({ ok: true });
    await expect.poll(async () => (await site.status(lost)).role, POLL).toBe('follower');
    await site.end(one);
    await expect.poll(() => buy(lost, 1, 'after'), POLL).toMatchObject({ ok: true });
  });

  it('S13: a journal with a flipped bit is set aside, and its kiosk does not vote', { timeout: 60_000 }, async () => {
    await open();
    const [, , lost] = await leaderAndOthers();
    await site.end(lost);
    const file = path.join(site.data(lost), 'journal-000001.db');
    const bytes = await readFile(file);
    bytes[bytes.length - 40]! ^= 4;
    await writeFile(file, bytes);
    await site.start(lost);
    expect(site.stderr(lost)).toMatch(/is damaged at byte \d+.*put aside in .*does not vote until it is readmitted: change readmit/);
    await expect.poll(async () => (await site.status(lost)).role, POLL).toBe('learner');
    expect(await readdir(path.join(site.data(lost), 'aside', '1'))).toContain('journal-000001.db');
    expect(await change(1, 'readmit', lost)).toMatchObject({ ok: true });
    await expect.poll(async () => (await site.status(lost)).role, POLL).toBe('follower');
  });

  it('S13: the peers notice that a journal was replaced by an older copy', { timeout: 60_000 }, async () => {
    await open();
    const [leader, , lost] = await leaderAndOthers();
    const file = path.join(site.data(lost), 'journal-000001.db');
    await site.end(lost);
    const early = await readFile(file);
    await site.start(lost);
    // Until it has caught up it only learns entries, and votes for none.
    await expect.poll(async () => (await site.status(lost)).role, POLL).toBe('follower');
    const { incarnation } = await site.status(lost);
    const before = (await site.status(leader)).applied;
    for (let sale = 0; sale < 10; sale += 1) expect(await buy(leader)).toMatchObject({ ok: true });
    // Now and then a kiosk saves the votes that it heard. It tells them to their sender at the next handshake.
    const isAhead = (record: JournalRecord) => record.t === 'peer' && record.kiosk === lost && record.slot > before;
    await expect.poll(async () => (await journal(leader)).some(isAhead), POLL).toBe(true);
    await site.end(lost);
    await writeFile(file, early);
    // With one of these it would notice the loss itself, or still know its votes.
    await rm(path.join(highWaterMarkFolder(), incarnation));
    await rm(path.join(site.data(lost), 'archive'), { recursive: true });
    await site.start(lost);
    await expect
      .poll(() => site.status(lost), POLL)
      .toMatchObject({
        role: 'faulty',
        problem: expect.stringMatching(/the disk has lost data, so this kiosk must not vote; restart it/),
      });
    await site.end(lost);
    await site.start(lost);
    await expect.poll(async () => (await site.status(lost)).role, POLL).toBe('learner');
    expect(await change(leader, 'readmit', lost)).toMatchObject({ ok: true });
  });

  it('if a majority is lost for good, one kiosk begins a new generation, which never links with the old one', {
    timeout: 90_000,
  }, async () => {
    await open();
    await buy(1, 4, 'before');
    await expect.poll(async () => (await site.status(3)).applied, POLL).toBe((await site.status(1)).applied);
    await Promise.all([site.end(1), site.end(2)]);
    await expect.poll(() => site.status(3), POLL).toMatchObject({ majority: false });
    expect(await change(3, 'remove', 1)).toMatchObject({
      ok: false,
      reason: 'no_majority',
      message: expect.stringMatching(
        /a majority needs some of the kiosks 1, 2; start them or, if they are lost for good, use: recover test/,
      ),
    });
    expect(await site.ask(3, { op: 'recover', site: 'other' })).toMatchObject({ ok: false, reason: 'bad_request' });
    expect((await site.client(3, ['recover', 'test'])).responses[0]).toMatchObject({
      ok: false,
      reason: 'bad_request',
      message: expect.stringMatching(/the highest number that anybody has seen.*recover test match=N\. Not reached from here: kiosk 1, 2/),
    });
    expect((await site.client(3, ['recover', 'test', 'match=0'])).responses[0]).toMatchObject({ ok: true, generation: 2, away: [1, 2] });
    await expect.poll(() => buy(3, 1, 'after'), POLL).toMatchObject({ ok: true, tickets: [20_000] });
    expect(await site.ask(3, { op: 'recover', site: 'test' })).toMatchObject({ ok: false, reason: 'not_allowed' });
    // The others come back with the old generation, and are refused a link.
    await Promise.all([site.start(1), site.start(2)]);
    await expect
      .poll(() => site.stderr(3), POLL)
      .toMatch(/refused a link: since a recovery kiosk [12] \(generation 1\) and kiosk 3 \(generation 2\) have two logs/);
    expect((await site.status(3)).connected).toEqual([]);
    expect((await site.status(3)).members).toEqual([3]);
    await site.end(2);
    await site.end(1);
    await site.start(2, { args: ['--rejoin'] });
    await expect.poll(() => change(3, 'add', 2), POLL).toMatchObject({ ok: true, members: [2, 3] });
    expect(await buy(2, 1, 'both')).toMatchObject({ ok: true, tickets: [19_999] });
    expect((await show(2)).state.events[0]!.sold).toBe(7);
  });
});

describe('members and leaders', () => {
  it('S29: a leader that was suspended for ten seconds sells and confirms nothing before a new heartbeat round', {
    timeout: 60_000,
  }, async () => {
    await open();
    const [leader, one] = await leaderAndOthers();
    const connection = await site.connect(leader);
    site.signal(leader, 'SIGSTOP');
    await expect.poll(() => buy(one, 5, 'meanwhile'), POLL).toMatchObject({ ok: true });
    await new Promise((resolve) => setTimeout(resolve, 10_000));
    // When it wakes up, both requests are in its sockets before any message of the others.
    const read = connection.execute({ op: 'show', last: 1 }) as Promise<ShowResponse>;
    const sale = connection.execute({ op: 'buy', items: [{ n: 1 }], id: 'on-waking', timeoutMs: 5_000 });
    site.signal(leader, 'SIGCONT');
    const state = await read;
    expect(state.confirmed ? state.state.events[0]!.sold : 6).toBeGreaterThanOrEqual(6);
    const response = await sale;
    if (response.ok) expect(response).toMatchObject({ tickets: [7] });
    connection.close();
    await expect.poll(() => buy(leader, 1, 'on-waking'), POLL).toMatchObject({ ok: true, tickets: [7] });
  });

  it('S31 and S32: leadership can be handed over, and the leader removed; a kiosk that was away is told of its removal', {
    timeout: 90_000,
  }, async () => {
    await open([1, 2, 3, 4]);
    expect(await site.ask(1, { op: 'add_kiosk', kiosk: 4 })).toMatchObject({ ok: true, members: [1, 2, 3, 4] });
    const [leader, one] = await leaderAndOthers();
    expect(await change(one, 'leader', one)).toMatchObject({ ok: true });
    expect((await site.status(one)).leader).toBe(one);
    expect(await change(leader, 'leader', 9)).toMatchObject({ ok: false, reason: 'unknown_kiosk' });
    await site.end(leader);
    expect(await change(one, 'remove', leader)).toMatchObject({ ok: true });
    await site.start(leader);
    await expect.poll(() => site.status(leader), POLL).toMatchObject({ role: 'removed' });
    const members = [1, 2, 3, 4].filter((kiosk) => kiosk !== leader);
    await expect.poll(async () => members.includes((await site.status(one)).leader ?? 0), POLL).toBe(true);
    // A member that has not applied the removal yet may link with it for a moment.
    await expect
      .poll(() => buy(leader), POLL)
      .toMatchObject({
        ok: false,
        reason: 'no_majority',
        message: expect.stringMatching(/was removed from the site at slot \d+/),
      });
    const [other = 0, rest = 0] = [1, 2, 3, 4].filter((kiosk) => kiosk !== leader && kiosk !== one);
    expect(await change(other, 'remove', one)).toMatchObject({ ok: true });
    expect(await buy(other)).toMatchObject({ ok: true });
    expect(await change(other, 'remove', rest)).toMatchObject({ ok: true, members: [other] });
    for (const kiosk of [leader, one, rest]) await site.end(kiosk);
    await site.end(other);
    await site.start(other);
    await expect.poll(() => buy(other, 1, 'alone'), POLL).toMatchObject({ ok: true });
    // A removed kiosk can be added again.
    await site.start(leader);
    await expect.poll(() => site.ask(other, { op: 'add_kiosk', kiosk: leader }), POLL).toMatchObject({ ok: true });
    expect(await buy(leader)).toMatchObject({ ok: true });
  });

  it('S33: a waiting addition can be withdrawn at another kiosk', { timeout: 60_000 }, async () => {
    await open();
    const waiting = site.ask(1, { op: 'add_kiosk', kiosk: 4, timeoutMs: 20_000 });
    // Refused as an unknown kiosk until the addition has arrived.
    await expect.poll(() => change(2, 'remove', 4), POLL).toMatchObject({ ok: true });
    expect(await waiting).toMatchObject({ ok: false, reason: 'withdrawn' });
    expect(await change(2, 'remove', 4)).toMatchObject({ ok: false, reason: 'unknown_kiosk' });
  });
});
