import { expect, it } from 'vitest';
import { encodeTicket, readSaleSecret } from '../../main/app/kiosk/testing/codes';
import type { BuyResponse } from '../../shared/commands/sales/buy.format';
import { moreAtNight } from '../../shared/testing/depth';
import { nightlyIt } from '../../shared/testing/slow';
import { GrayHosts } from '../harness/grayHosts';
import { LiveSite, THREE_KIOSKS, valueOrSkip } from '../harness/liveSite';
import { HANGS } from '../harness/slowDisk';

const RESERVE_SIZE = 10;
const REPEAT_COUNT = 1_000;
/** On a busy machine, the last repeat waits for its turn longer than a client does by default. */
const REPEAT_TIMEOUT_MS = 60_000;

it.for(moreAtNight(['leader'], ['follower']))(
  "a healthy %s sells, prints and admits while one kiosk is dead and the other's disk hangs, and reports it all later",
  async (role, context) => {
    const site = await LiveSite.create({ kiosks: 3 });
    await site.editSite((file) => ({ ...file, events: file.events.map((event) => ({ ...event, keep: RESERVE_SIZE })) }));
    const hosts = valueOrSkip(context, await GrayHosts.open(site.folder, THREE_KIOSKS));
    context.onTestFinished(() => hosts.close());
    await site.placeOn(hosts);
    await site.startAll(THREE_KIOSKS);
    for (const kiosk of THREE_KIOSKS) await site.expectStatus(kiosk, { reserve: { left: [{ n: RESERVE_SIZE }] } });
    await site.waitForConvergence(THREE_KIOSKS);
    const [healthy, sick, dead] = await site.orderByRole(role);
    await hosts.setFaults(sick, { syncMs: HANGS });
    await site.kill(dead);

    const sale = await site.askUntilOk<BuyResponse>(healthy, { op: 'buy', items: [{ n: 1 }], id: 'gray' });
    expect(sale).toMatchObject({ unreported: true });
    const ticket = { event: 'match', number: sale.tickets[0]! };
    expect(await site.ask(healthy, { op: 'print', sale: sale.sale, tickets: [ticket] })).toMatchObject({ ok: true, copies: [0] });
    const code = await encodeTicket(site, { ...ticket, sale: sale.sale, secret: await readSaleSecret(site, healthy, 'gray') }, healthy);
    expect(await site.ask(healthy, { op: 'admit', code, gate: 'match' })).toMatchObject({ ok: true });
    await site.expectStatus(healthy, {
      majority: false,
      reserve: { alone: true, unreported: [sale.sale], scans: 1 },
      warnings: expect.arrayContaining([expect.stringMatching(new RegExp(`^(?=.*\\bdisk\\b)(?=.*kiosk ${sick}\\b)`, 'i'))]),
    });

    await hosts.setFaults(sick, {});
    await site.expectStatus(healthy, { majority: true, reserve: { alone: false, unreported: [], scans: 0 } });
    const { state } = await site.waitForConvergence([healthy, sick]);
    expect(state.events[0]).toMatchObject({ sold: 1, inside: 1 });
    await expect.poll(() => site.ask(sick, { op: 'admit', code, gate: 'match' })).toMatchObject({ reason: 'already_used' });
  },
);

nightlyIt('a thousand repeats of finished requests at once all get their first answer, and the leader stays', async () => {
  const site = await LiveSite.open({ kiosks: 3 });
  await site.sellUpTo(1, REPEAT_COUNT);
  const sales = [...site.sold];
  await site.waitForConvergence(THREE_KIOSKS);
  const [leader, follower] = await site.orderByRole('leader');
  const { ballot } = await site.status(leader);
  for (const kiosk of [follower, leader]) {
    const responses = await Promise.all(sales.map(([id]) => site.buy(kiosk, id, { timeoutMs: REPEAT_TIMEOUT_MS })));
    expect(responses.find((response) => !response.ok)?.message).toBeUndefined();
    expect(responses.map((response) => (response as BuyResponse).tickets)).toEqual(sales.map(([, tickets]) => tickets));
  }
  expect(await site.status(leader)).toMatchObject({ role: 'leader', ballot });
});
