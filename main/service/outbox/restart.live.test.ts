import { expect, it, onTestFinished } from 'vitest';
import { Counter } from '../../../e2e/cards/counter';
import { LiveSite } from '../../../e2e/harness/liveSite';
import type { PageRequest } from '../../../shared/api/requests';
import type { BuyResponse } from '../../../shared/commands/sales/buy.format';

it('after a restart without a majority, the log on the disk answers every action that it has', async () => {
  const site = await LiveSite.create({ kiosks: 2, events: ['match=20:1200', 'fair=20:0'] });
  const counter = new Counter(site, 1);
  onTestFinished(() => counter.kill());
  await Promise.all([counter.start(), site.start(2)]);
  await site.askUntilOk(1, { op: 'event', id: 'keep', action: { kind: 'change', event: 'fair', keep: 2 } });
  const items = [{ event: 'match', n: 1 }];
  const { sale } = await site.askUntilOk<BuyResponse>(1, { op: 'buy', id: 'earlier', items });
  const actions: [state: string, request: PageRequest][] = [
    ['done', { op: 'shift', id: 'open', action: { kind: 'open', float: 1_000 } }],
    ['done', { op: 'buy', id: 'cash', items, payment: { kind: 'cash', given: 2_000 } }],
    ['done', { op: 'buy', id: 'free', items: [{ event: 'fair', n: 1 }] }],
    ['refused', { op: 'buy', id: 'too-many', items: [{ event: 'match', n: 20 }] }],
    ['done', { op: 'payment', id: 'payment', sale, payment: { kind: 'card' } }],
    ['done', { op: 'replace', id: 'replace', sale }],
    ['done', { op: 'void', id: 'refund', sale }],
    ['done', { op: 'shift', id: 'pay-out', action: { kind: 'out', cents: 500, reason: 'Safe' } }],
    // This one comes last, because its response waits until the disk knows that it is chosen.
    ['asking', { op: 'buy', id: 'card', items, payment: { kind: 'card' } }],
  ];
  const expected = [];
  for (const [state, request] of actions) expected.push({ state, response: { ok: (await counter.call('execute', request)).ok } });
  await counter.kill();
  await site.killKiosks([2]);
  await counter.start();
  await expect.poll(async () => (await counter.call('actions')).actions, { timeout: 15_000 }).toMatchObject(expected);
});
