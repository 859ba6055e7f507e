import { readdir, readFile, rename, rm, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { beforeEach, describe, expect, it } from 'vitest';
import type { JournalRecord } from '../../main/core/formats/journal';
import { highWaterMarkFolder } from '../../main/io/site/folders';
import { scan } from '../../main/io/storage/line';
import type { ShowResponse } from '../../shared/api/responses';
import type { BuyResponse } from '../../shared/commands/sales/buy.format';
import { moreAtNight } from '../../shared/testing/depth';
import { nightlyIt } from '../../shared/testing/slow';
import { LiveSite, THREE_KIOSKS } from '../harness/liveSite';

/** Runs scenarios from the simulator against real kiosks, with real processes, sockets and files. */

/** How many other sales are made between a sale and its cancel. Each takes a slot, and that is more than one page of the log. */
const SALES_BEFORE_CANCEL = 600;

let site: LiveSite;
beforeEach(async () => {
  site = await LiveSite.open();
});

async function readJournal(kiosk: number): Promise<readonly JournalRecord[]> {
  const { payloads } = scan(await readFile(path.join(site.dataFolder(kiosk), 'journal-000001.db')));
  return payloads.flatMap((payload) => (JSON.parse(payload) as { r?: JournalRecord }).r ?? []);
}

describe('a sale', () => {
  it('cancel and void return its tickets to the pool once', async () => {
    const sale = (await site.buy(2, 'three', { n: 3 })) as BuyResponse;
    // Another kiosk refuses the cancel, because only the kiosk that made the sale knows whether its tickets were printed.
    expect(await site.runJsonCommand(3, 'cancel three')).toMatchObject({ ok: false, reason: 'printed', said: { code: 'may_be_printed' } });
    expect(await site.runJsonCommand(2, 'cancel three --id x1')).toEqual({
      exit: 0,
      ok: true,
      line: 1,
      op: 'cancel',
      requestId: 'x1',
      target: 'three',
      sale: sale.sale,
      tickets: sale.tickets,
      items: sale.items.map(({ categoryName, ...item }) => item),
      slot: expect.any(Number),
    });
    expect(await site.buy(1, 'three', { n: 3 })).toMatchObject({ ok: false, reason: 'cancelled' });
    expect(await site.runJsonCommand(1, 'cancel never')).toMatchObject({ ok: true, sale: null, tickets: [] });
    expect(await site.buy(2, 'never')).toMatchObject({ ok: false, reason: 'cancelled' });
    const secondSale = (await site.buy(3, 'two', { n: 2 })) as typeof sale;
    expect(secondSale.tickets).toEqual(sale.tickets.slice(0, 2));
    expect(await site.runTextCommand(2, `void ${secondSale.sale} --reason wrong day`)).toMatch(
      /^sale \d+-1: refunded \$24\.00 for tickets \d+-\d+/,
    );
    expect(await site.buy(1, 'two', { n: 2 })).toMatchObject({ ok: true, sale: secondSale.sale, voided: true });
    expect(await site.runJsonCommand(1, `void ${secondSale.sale}`)).toMatchObject({ ok: false, reason: 'already_void' });
    expect(await site.runJsonCommand(1, 'void 999.9')).toMatchObject({ ok: false, reason: 'unknown_sale' });
    expect(await site.firstEvent(1)).toMatchObject({ sold: 3 });
    const text = await site.runTextCommand(3, 'show');
    expect(text).toMatch(/Cancel three -> sale \d+-1 undone, tickets \d+-\d+ back/);
    expect(text).toMatch(/Refund sale \d+-1 \(wrong day\)\s+-> .* refunded: tickets/);
  });

  it('can only be voided once a ticket was claimed for printing, and a second claim is a copy', async () => {
    const sale = (await site.buy(1, 'sold', { n: 2 })) as BuyResponse;
    const tickets = sale.tickets.map((number) => ({ event: 'match', number }));
    expect(await site.ask(1, { op: 'print', sale: sale.sale, tickets })).toMatchObject({ ok: true, copies: [0, 0] });
    await site.kill(1);
    expect(await site.ask(2, { op: 'print', sale: sale.sale, tickets: tickets.slice(0, 1) })).toMatchObject({ ok: true, copies: [1] });
    expect(await site.ask(2, { op: 'cancel', target: 'sold' })).toMatchObject({ ok: false, reason: 'printed' });
    expect(await site.ask(3, { op: 'void', sale: sale.sale })).toMatchObject({ ok: true });
  });

  it('that is kept for pick-up gives its originals to one of the kiosks that hand it over at once, also after a restart', async () => {
    const { sale, tickets } = await site.askUntilOk<BuyResponse>(1, { op: 'buy', items: [{ n: 3 }], pickUp: 'Elm School', id: 'elm' });
    const { id: event } = await site.firstEvent(1);
    const handOver = (kiosk: number) =>
      site.ask(kiosk, { op: 'print', sale, tickets: [{ event, number: tickets[kiosk - 1]! }], handOver: true });
    const responses = await Promise.all(THREE_KIOSKS.map(handOver));
    const outcomes = responses.map((response) => (response.ok ? response.op === 'print' && `copy ${response.copies}` : response.reason));
    expect(outcomes.toSorted()).toEqual(['copy 0', 'printed', 'printed']);
    const [winner, loser] = [outcomes.indexOf('copy 0') + 1, outcomes.indexOf('printed') + 1];
    await site.kill(loser);
    await site.start(loser);
    await site.waitForConvergence(THREE_KIOSKS);
    expect(await site.runTextCommand(loser, 'will-call school ELM')).toContain(`; picked up at kiosk ${winner}, `);
    expect(await site.runJsonCommand(loser, `pick-up ${sale}`)).toMatchObject({ reason: 'printed', exit: 1 });
  });

  it('that had left a kiosk before it crashed is reported as unknown until the log has the answer', async () => {
    const [leader, follower, otherFollower] = await site.orderByRole('leader');
    for (const kiosk of [leader, otherFollower]) site.signal(kiosk, 'SIGSTOP');
    const pendingSale = site.buy(follower, 'in-flight', { timeoutMs: 3_000 }).catch(() => null);
    await expect
      .poll(async () => (await readJournal(follower)).some((record) => record.t === 'pending' && record.command.requestId === 'in-flight'))
      .toBe(true);
    await site.kill(follower);
    await pendingSale;
    await site.start(follower);
    // Without a majority, the kiosk can't know whether the tickets were sold.
    expect(await site.buy(follower, 'in-flight', { timeoutMs: 500 })).toMatchObject({ ok: false, reason: 'timeout' });
    expect(await site.buy(follower, 'another', { timeoutMs: 500 })).toMatchObject({ ok: false, reason: 'no_majority' });
    for (const kiosk of [leader, otherFollower]) site.signal(kiosk, 'SIGCONT');
    await site.sellWithRetry(follower, 'in-flight');
    expect(await site.firstEvent(follower)).toMatchObject({ sold: 4 });
  });
});

describe('a repeated request', () => {
  it('is sold once, at whichever kiosk it is repeated, when each kiosk is killed in turn', async () => {
    for (const victim of THREE_KIOSKS) {
      const ids = Array.from({ length: 6 }, () => site.newId());
      const purchases = ids.map((id, index) => site.buy(THREE_KIOSKS[index % 3]!, id));
      await Promise.race(purchases);
      await site.kill(victim);
      await Promise.all(purchases);
      for (const id of ids) await site.sellWithRetry((victim % 3) + 1, id);
      await site.start(victim);
    }
    for (const [id, tickets] of [...site.sold])
      for (const kiosk of THREE_KIOSKS) expect(await site.sellWithRetry(kiosk, id)).toEqual(tickets);
    await site.checkLogs();
    expect(await site.firstEvent(1)).toMatchObject({ sold: 21 });
  });

  it('keeps the payment of the first attempt, which had no answer', async () => {
    const [seller, ...others] = await site.orderByRole('follower');
    for (const kiosk of others) site.signal(kiosk, 'SIGSTOP');
    const firstAttempt = await site.ask(seller, {
      op: 'buy',
      id: 'by-card',
      items: [{ n: 2 }],
      payment: { kind: 'card' },
      timeoutMs: 1_000,
    });
    expect(firstAttempt).toMatchObject({ ok: false, reason: 'timeout' });
    // Kill the suspended kiosks, so that the request that was forwarded to the leader is lost.
    await site.killKiosks(others);
    await site.startAll(others);
    await expect.poll(() => site.runJsonCommand(seller, 'buy 2 --id by-card')).toMatchObject({ ok: true, payment: { kind: 'card' } });
  });

  it('is never answered "sold" after the sale was cancelled, even if its kiosk has not heard of the cancel', async () => {
    const [leader, follower, laggard] = await site.orderByRole('leader');
    for (let round = 0; round < 5; round += 1) {
      const id = `repeated-${round}`;
      const sale = await site.buy(follower, id, { n: 2 });
      expect(sale).toMatchObject({ ok: true });
      await expect.poll(() => site.buy(laggard, id, { n: 2 })).toEqual(sale);
      // Suspend the laggard so that it learns of the cancel late: the leader's messages queue up in its socket.
      const connection = await site.connect(laggard);
      site.signal(laggard, 'SIGSTOP');
      await expect.poll(() => site.ask(follower, { op: 'cancel', target: id, id: `given-up-${round}` })).toMatchObject({ ok: true });
      const retry = connection.execute({ op: 'buy', items: [{ n: 2 }], id });
      site.signal(laggard, 'SIGCONT');
      const response = await retry;
      connection.close();
      expect(response).toMatchObject({ ok: false });
      if (!response.ok) expect(['cancelled', 'timeout', 'no_majority']).toContain(response.reason);
    }
    await site.sellWithRetry(laggard, 'kept');
    await site.killKiosks([leader, follower]);
    expect(await site.buy(laggard, 'kept', { timeoutMs: 1_000 })).toMatchObject({
      ok: false,
      reason: 'timeout',
      message: expect.stringMatching(/it was sold, but without a majority it is unknown/),
    });
  });

  nightlyIt('is answered "cancelled" by a kiosk that learns the sale and its cancel from different pages of the log', async () => {
    const [, follower, laggard] = await site.orderByRole('leader');
    for (const round of moreAtNight([0], [1, 2])) {
      const id = `unheard-${round}`;
      await site.kill(laggard);
      expect(await site.buy(follower, id, { n: 2 })).toMatchObject({ ok: true });
      await site.sell(follower, SALES_BEFORE_CANCEL);
      expect(await site.ask(follower, { op: 'cancel', target: id })).toMatchObject({ ok: true });
      await site.start(laggard);
      let response = await site.buy(laggard, id, { n: 2 });
      // Retry, because on a busy machine the request may give up before the restarted kiosk has reconnected.
      while (!response.ok && response.reason === 'no_majority') response = await site.buy(laggard, id, { n: 2 });
      expect(response).toMatchObject({ ok: false, reason: 'cancelled' });
    }
  });
});

describe('lost data', () => {
  it('a kiosk whose data were deleted does not vote until a majority has given its vote to the new incarnation', async () => {
    const [leader, follower, victim] = await site.orderByRole('leader');
    const oldIncarnation = (await site.status(victim)).incarnation;
    await site.killKiosks([victim, follower]);
    await rm(site.dataFolder(victim), { recursive: true });
    await site.start(victim);
    await site.expectStatus(victim, { role: 'learner', applied: (await site.status(leader)).applied });
    expect((await site.status(victim)).incarnation).not.toBe(oldIncarnation);
    // Two kiosks run, and only one of them votes: nothing can be sold.
    expect(await site.buy(leader, 'stranded', { timeoutMs: 1_500 })).toMatchObject({ ok: false });
    expect(await site.changeMembership(leader, 'add', victim)).toMatchObject({
      ok: false,
      reason: 'no_majority',
      message: expect.stringContaining('a majority needs'),
    });
    await site.start(follower);
    await site.regainVote(leader, victim);
    await site.kill(follower);
    await site.sellWithRetry(victim, 'after');
  });

  it('a journal with a flipped bit is set aside, and its kiosk comes back as a new incarnation', async () => {
    const [, , victim] = await site.orderByRole('leader');
    await site.kill(victim);
    const file = path.join(site.dataFolder(victim), 'journal-000001.db');
    const bytes = await readFile(file);
    bytes[bytes.length - 40]! ^= 4;
    await writeFile(file, bytes);
    await site.start(victim);
    expect(site.stderr(victim)).toMatch(/is damaged at byte \d+.*set aside in .*as a new incarnation/);
    expect(await readdir(path.join(site.dataFolder(victim), 'aside', '1'))).toContain('journal-000001.db');
    await site.regainVote(1, victim);
  });

  it('the peers notice that a journal was replaced by an older copy', async () => {
    const [leader, , victim] = await site.orderByRole('leader');
    const file = path.join(site.dataFolder(victim), 'journal-000001.db');
    await site.kill(victim);
    const oldJournal = await readFile(file);
    await site.start(victim);
    // Wait until the victim has caught up, because until then it only learns entries and does not vote.
    await site.expectStatus(victim, { role: 'follower' });
    const { incarnation } = await site.status(victim);
    const appliedBefore = (await site.status(leader)).applied;
    await site.sell(leader, 10);
    // Each kiosk periodically saves the latest vote it has seen from each peer, and reports it to that peer at their next handshake.
    const isAhead = (record: JournalRecord) => record.t === 'observed-vote' && record.node === victim && record.slot > appliedBefore;
    await expect.poll(async () => (await readJournal(leader)).some(isAhead)).toBe(true);
    await site.kill(victim);
    await writeFile(file, oldJournal);
    // Delete the high-water mark and the archive, either of which would let the kiosk detect or repair the loss itself.
    await rm(path.join(highWaterMarkFolder(), incarnation));
    await rm(path.join(site.dataFolder(victim), 'archive'), { recursive: true });
    await site.start(victim);
    await site.expectStatus(victim, { incarnation: expect.not.stringMatching(incarnation) });
    expect(site.stderr(victim)).toMatch(/the disk has lost data, so this kiosk must not vote. The data were set aside/);
    await site.regainVote(leader, victim);
  });

  it('a kiosk whose folder is deleted while it runs heals, and managers are told, but not for ever', async () => {
    const [leader, , victim] = await site.orderByRole('leader');
    const deleteFolder = async () => {
      await rename(site.dataFolder(victim), path.join(site.folder, site.newId()));
      await site.sellWithRetry(leader);
    };
    for (let count = 1; count <= 3; count += 1) {
      const { incarnation } = await site.status(victim);
      await deleteFolder();
      await site.expectStatus(victim, { incarnation: expect.not.stringMatching(incarnation) });
      await site.regainVote(leader, victim);
      await site.expectStatus(leader, { incidents: [{ kind: 'lost-data', kiosk: victim, needsAttention: true }] });
    }
    await site.sellWithRetry(victim);
    // The connection stays open, although the socket's file goes with the folder.
    await deleteFolder();
    await expect
      .poll(() => site.ask(victim, { op: 'status' }))
      .toMatchObject({ role: 'faulty', problem: expect.stringContaining('again and again'), remedy: 'start_over' });
    expect(await site.kill(victim, 'SIGTERM')).toBe(0);
  });
});

describe('members and leaders', () => {
  it('a leader that was suspended for ten seconds sells and confirms nothing before a new heartbeat round', async () => {
    const [leader, follower] = await site.orderByRole('leader');
    const connection = await site.connect(leader);
    site.signal(leader, 'SIGSTOP');
    await site.sellWithRetry(follower, 'meanwhile', 5);
    await new Promise((resolve) => setTimeout(resolve, 10_000));
    // When the old leader resumes, both requests are waiting in its sockets, ahead of any message from the other kiosks.
    const pendingShow = connection.execute({ op: 'show', last: 1 }) as Promise<ShowResponse>;
    const pendingSale = connection.execute({ op: 'buy', items: [{ n: 1 }], id: 'on-waking', timeoutMs: 5_000 });
    site.signal(leader, 'SIGCONT');
    const showResponse = await pendingShow;
    expect(showResponse.confirmed ? showResponse.state.events[0]!.sold : 8).toBeGreaterThanOrEqual(8);
    const response = await pendingSale;
    if (response.ok) expect(response).toMatchObject({ tickets: [9] });
    connection.close();
    await expect.poll(() => site.buy(leader, 'on-waking')).toMatchObject({ ok: true, tickets: [9] });
  });

  it('an addition can be withdrawn, leadership handed over, and the leader removed; a kiosk that was away is told of its retirement', async () => {
    const addRequest = site.ask(1, { op: 'add_kiosk', kiosk: 4, timeoutMs: 20_000 });
    // Kiosk 1 handles its requests in order.
    expect(await site.changeMembership(1, 'remove', 4)).toMatchObject({ ok: true });
    expect(await addRequest).toMatchObject({ ok: false, reason: 'withdrawn' });

    await site.start(4);
    expect(await site.ask(1, { op: 'add_kiosk', kiosk: 4 })).toMatchObject({ ok: true, members: [1, 2, 3, 4] });
    const [leader, follower] = await site.orderByRole('leader');
    expect(await site.changeMembership(follower, 'leader', follower)).toMatchObject({ ok: true });
    expect((await site.status(follower)).leader).toBe(follower);
    for (const kind of ['leader', 'remove'] as const)
      expect(await site.changeMembership(leader, kind, 9)).toMatchObject({ ok: false, reason: 'unknown_kiosk' });
    await site.kill(leader);
    expect(await site.retire(follower, leader)).toMatchObject({ ok: true });
    await site.start(leader);
    await site.expectStatus(leader, { role: 'removed' });
    const members = [1, 2, 3, 4].filter((kiosk) => kiosk !== leader);
    await site.expectStatus(follower, { leader: expect.toBeOneOf(members) });
    // Poll, because a member that has not applied the retirement yet may briefly link with the retired kiosk.
    const removedRefusal = { ok: false, reason: 'no_majority', message: expect.stringMatching(/was retired(, says kiosk \d)?; /) };
    await expect.poll(() => site.buy(leader)).toMatchObject(removedRefusal);
    const [survivor = 0, lastRemoved = 0] = [1, 2, 3, 4].filter((kiosk) => kiosk !== leader && kiosk !== follower);
    expect(await site.changeMembership(survivor, 'remove', follower)).toMatchObject({ ok: true });
    expect(await site.buy(survivor)).toMatchObject({ ok: true });
    expect(await site.changeMembership(survivor, 'remove', lastRemoved)).toMatchObject({ ok: true, members: [survivor] });
    await site.killKiosks([leader, follower, lastRemoved, survivor]);
    await site.start(survivor);
    await site.sellWithRetry(survivor, 'alone');
    // A removed kiosk can be added again.
    await site.start(follower);
    await expect.poll(() => site.ask(survivor, { op: 'add_kiosk', kiosk: follower })).toMatchObject({ ok: true });
    expect(await site.buy(follower)).toMatchObject({ ok: true });
  });
});
