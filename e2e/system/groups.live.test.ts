import { setTimeout as sleep } from 'node:timers/promises';
import { expect, it } from 'vitest';
import type { AdmitRequest } from '../../shared/commands/gate/admit.format';
import type { BuyResponse } from '../../shared/commands/sales/buy.format';
import { moreAtNight } from '../../shared/testing/depth';
import { LiveSite } from '../harness/liveSite';

/** How long after a request its gate is killed. The request is then unread, in the journal, in the log or answered. */
const KILL_DELAYS_MS = moreAtNight([5], [0, 2, 10, 20, 40]);

it.each(KILL_DELAYS_MS)('a class is counted once by gates that race, are cut off, and are killed after %i ms', async (delayMs) => {
  const site = await LiveSite.create({ events: ['match=200:1200'] });
  await site.startSelling();
  const { sale } = await site.askUntilOk<BuyResponse>(1, { op: 'buy', items: [{ n: 60 }], pickUp: 'Elm School' });
  await site.waitForConvergence([1, 2, 3]);
  const part = (count: number, id: string): AdmitRequest => ({ op: 'admit', name: 'elm school', count, id });
  const admits = (count: number) => ({ ok: true, sale, group: { numbers: { length: count } } });

  const racing = await Promise.all([1, 2, 3, 3].map((kiosk, index) => site.askUntilOk(kiosk, part(5, `race-${index}`))));
  expect(new Set(racing.flatMap((response) => ('group' in response ? response.group!.numbers : []))).size).toBe(20);

  await site.waitForConvergence([1, 2, 3]);
  const interrupted = site.ask(3, { ...part(10, 'killed'), timeoutMs: 1_000 }).catch(() => null);
  await sleep(delayMs);
  await site.kill(3);
  await interrupted;
  // The others go on with the same free tickets, and are gone before kiosk 3 returns.
  expect(await site.askUntilOk(1, part(15, 'meanwhile'))).toMatchObject(admits(15));
  await site.killKiosks([1, 2]);
  await site.start(3);
  expect(await site.askUntilOk(3, part(10, 'killed'))).toMatchObject(admits(10));
  for (const request of [part(12, 'alone'), part(3, 'mistake')]) expect(await site.askUntilOk(3, request)).toMatchObject({ offline: true });
  expect(await site.runJsonCommand(3, 'admit --name Elm School --undo')).toMatchObject(admits(3));

  await site.kill(3);
  await site.startAll([1, 2, 3]);
  await site.askUntilOk(1, { op: 'buy', items: [{ n: 1 }] });
  await expect.poll(async () => (await site.firstEvent(1)).inside).toBe(57);
  await site.waitForConvergence([1, 2, 3]);
  expect(await site.runTextCommand(2, `admit --sale ${sale}`)).toMatch(/^let in 3 \(manual\): .* 60\s+inside/s);
  expect((await site.status(1)).warnings.filter((warning) => /admitted|twice/.test(warning))).toEqual([]);
});
