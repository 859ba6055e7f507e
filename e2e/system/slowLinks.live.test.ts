import { expect, it, type TestContext } from 'vitest';
import { encodeTicket, readSaleSecret } from '../../main/app/kiosk/testing/codes';
import { SNAPSHOT_INTERVAL_COMMANDS } from '../../main/app/kiosk/timing';
import type { Response } from '../../shared/api/responses';
import { DEFAULT_REQUEST_TIMEOUT_MS } from '../../shared/commands/fields.format';
import type { BuyResponse } from '../../shared/commands/sales/buy.format';
import { nightlyIt } from '../../shared/testing/slow';
import { LiveSite, THREE_KIOSKS, valueOrSkip } from '../harness/liveSite';
import { type LinkQuality, SlowNetwork } from '../harness/slowNetwork';

/** Tests real kiosks on slow and lossy links, which the simulator can't cover because it does not model TCP. */

/** The networks to test. `line` is the quality of each kiosk's connection to the network. A round trip crosses such a line four times. */
const NETWORKS: readonly { readonly name: string; readonly line: LinkQuality; readonly from1?: LinkQuality }[] = [
  { name: 'a round trip of 400 ms', line: { delayMs: 100 } },
  { name: 'one of 800 to 1,000 ms', line: { delayMs: 200, jitterMs: 50 } },
  { name: 'one of 2 s', line: { delayMs: 500 } },
  { name: 'one packet of ten lost', line: { delayMs: 5, lost: 0.05 } },
  { name: 'kiosk 1 heard late', line: {}, from1: { delayMs: 600 } },
];
/** The timeout of a sale. With a round trip of 2 s, a sale at a follower takes 4 s, or 7 s if it has to wait for a new leader. */
const SALE_TIMEOUT_MS = 15_000;
/** The highest acceptable ballot round: one election per leader, plus a few that collide. */
const ROUNDS_MAX = 6;

async function openSite(context: TestContext) {
  const network = valueOrSkip(context, await SlowNetwork.open(THREE_KIOSKS));
  context.onTestFinished(() => network.close());
  const site = await LiveSite.create({ kiosks: 3 });
  await site.placeOn(network);
  return { network, site };
}

nightlyIt('three kiosks on a slow network elect a leader, sell, and continue after it was killed', async (context) => {
  const runOnNetwork = async ({ name, line, from1 = line }: (typeof NETWORKS)[number]) => {
    const { network, site } = await openSite(context);
    for (const kiosk of THREE_KIOSKS) network.setQuality(kiosk, line);
    network.setQuality(1, from1, ['from']);
    const sellAt = async (kiosk: number) => {
      const id = site.newId();
      await expect
        .poll(() => site.buy(kiosk, id, { timeoutMs: SALE_TIMEOUT_MS }), { message: `${name}, kiosk ${kiosk}` })
        .toMatchObject({ ok: true });
    };
    await site.startAll(THREE_KIOSKS);
    await Promise.all(THREE_KIOSKS.map(sellAt));
    const [leader, ...others] = await site.orderByRole('leader');
    await site.kill(leader);
    await Promise.all(others.map(sellAt));
    const { ballot } = await site.status(others[0]!);
    expect(Number(ballot.split('.')[0]), name).toBeLessThanOrEqual(ROUNDS_MAX);
    // Free the processor, because the slowest network takes much longer.
    await site.killAll();
  };
  await Promise.all(NETWORKS.map(runOnNetwork));
});

it('a kiosk that was off catches up over a slow link and says so, admits no used ticket, installs a snapshot, and fetches the older history', async (context) => {
  const { network, site } = await openSite(context);
  await site.startAll(THREE_KIOSKS);
  await site.sellWithRetry(3, 'first');
  await site.kill(3);
  await site.sellUpTo(1, 2_500, 2);
  // The gate knows the first ticket, but not that it was used. It does not know the second at all.
  const admitAtFirst = async (id: string) => {
    const { sale, tickets } = await site.askUntilOk<BuyResponse>(1, { op: 'buy', items: [{ n: 1 }], id });
    const code = await encodeTicket(site, { event: 'match', number: tickets[0]!, sale, secret: await readSaleSecret(site, 1, id) });
    await site.askUntilOk(1, { op: 'admit', code, id: `scan-${id}` });
    return code;
  };
  await site.sellWithRetry(1, 'last');
  const [first, last] = [await admitAtFirst('first'), await admitAtFirst('last')];
  const scans: Promise<Response>[] = [];
  const { applied } = await site.status(1);
  // The delay begins once the links are open. A gate whose handshakes take longer than `CUT_OFF_MS` rightly works offline.
  network.setQuality(3, { kbitPerSecond: 1_000 });
  const bytesBeforeLog = network.receivedBytes(3);
  await site.start(3);
  const responses: Response[] = [];
  const sellAndGetApplied = async () => {
    for (const code of [first, last]) scans.push(site.ask(3, { op: 'admit', code }), site.ask(3, { op: 'verify', code }));
    responses.push(await site.buy(3, site.newId(), { timeoutMs: DEFAULT_REQUEST_TIMEOUT_MS }));
    const status = await site.status(3);
    if (status.leader !== null) network.setQuality(3, { delayMs: 150, kbitPerSecond: 1_000 });
    return status.applied;
  };
  await expect.poll(sellAndGetApplied).toBeGreaterThanOrEqual(applied);
  const verdicts = new Set((await Promise.all(scans)).map((scan) => (scan.ok ? 'valid' : scan.reason)));
  expect(verdicts).toContain('loading');
  expect(['loading', 'already_used']).toEqual(expect.arrayContaining([...verdicts]));
  expect((await site.status(3)).reserve?.scans ?? 0).toBe(0);
  const behindRefusal = { reason: 'no_majority', message: expect.stringContaining('this kiosk is far behind') };
  expect(responses).toContainEqual(expect.objectContaining(behindRefusal));
  expect(network.receivedBytes(3) - bytesBeforeLog).toBeLessThan(2_000_000);

  // Let kiosk 3 fall so far behind that it needs a snapshot. Kiosk 2 then dies, so the site needs kiosk 3's vote during the transfer.
  await site.kill(3);
  // With only eight sales in a slot, the snapshot is more than `KEPT_SLOTS` ahead of kiosk 3.
  await site.sellUpTo(1, SNAPSHOT_INTERVAL_COMMANDS + 100, 8);
  network.setQuality(3, { delayMs: 20, kbitPerSecond: 1_000 });
  const bytesBeforeSnapshot = network.receivedBytes(3);
  const restartedKiosk = await site.start(3);
  await expect.poll(() => network.receivedBytes(3) - bytesBeforeSnapshot).toBeGreaterThan(100_000);
  await site.kill(2);
  await site.sellWithRetry(1);
  expect(await restartedKiosk.waitForLine(/far behind and continues from the state of slot/)).not.toBeNull();
  expect(network.receivedBytes(3) - bytesBeforeSnapshot).toBeLessThan(2_000_000);
  // The history below the snapshot is fetched last.
  network.setQuality(3, {});
  await expect.poll(async () => (await site.show(3)).firstSlot).toBe(1);
  expect(await site.checkLogs([1, 3])).toContainEqual(expect.objectContaining({ slot: 1, kind: 'founding' }));
  // After a restart both continue from their snapshots, which still know the oldest requests.
  await site.killKiosks([1, 3]);
  await site.startAll([1, 3]);
  expect(await site.sellWithRetry(3, 'first')).toEqual([1]);
  await site.sellWithRetry(3);
  expect(await site.firstEvent(3)).toMatchObject({ sold: site.sold.size });
});
