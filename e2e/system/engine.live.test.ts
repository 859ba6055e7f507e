import { rename } from 'node:fs/promises';
import path from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { beforeEach, describe, expect, it } from 'vitest';
import type { ShowResponse } from '../../shared/api/responses';
import { byDepth, moreAtNight } from '../../shared/testing/depth';
import { nightlyIt } from '../../shared/testing/slow';
import { LiveSite } from '../harness/liveSite';

/** Runs scenarios from the simulator against real kiosks, with real processes, sockets and files. */

/** How many other sales are made between a sale and its cancel. Each takes a slot, and that is more than one page of the log. */
const SALES_BEFORE_CANCEL = 600;
/** How long a leader stays suspended after the others have replaced it. At night, that outlasts its links. */
const SUSPENSION_MS = byDepth({ quick: 0, all: 0, nightly: 10_000 });

let site: LiveSite;
beforeEach(async () => {
  site = await LiveSite.open({ kiosks: 3 });
});

describe('a repeated request', () => {
  it('is never answered "sold" after the sale was cancelled, even if its kiosk has not heard of the cancel', async () => {
    const [leader, follower, laggard] = await site.orderByRole('leader');
    for (let round = 0; round < 5; round += 1) {
      const id = `repeated-${round}`;
      const sale = await site.askDespiteElections(follower, { op: 'buy', items: [{ n: 2 }], id });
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
  it('a leader that was suspended sells and confirms nothing before a new heartbeat round', async () => {
    const [leader, follower] = await site.orderByRole('leader');
    const connection = await site.connect(leader);
    site.signal(leader, 'SIGSTOP');
    await site.sellWithRetry(follower, 'meanwhile', 5);
    await sleep(SUSPENSION_MS);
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
});
