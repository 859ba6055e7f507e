import { expect, it } from 'vitest';
import { Clock, findClockLibrary } from '../../e2e/harness/clock';
import type { ShowResponse } from '../../shared/commands/show';
import type { StatusResponse } from '../../shared/commands/status';
import { skipBecause } from '../../shared/testing/skip';
import { Processes } from '../../e2e/harness/site';

const HOUR_S = 3_600;
const POLL = { timeout: 60_000, interval: 100 };

it('a kiosk whose clock is 13 hours ahead says so, and its sales count at the right time', async (context) => {
  const library = findClockLibrary() ?? skipBecause(context, 'libfaketime is not installed');
  const site = await Processes.make(['match=100:3000'], 3);
  try {
    const clock = await Clock.make(library, `${site.folder}/clock`);
    await clock.jump(13 * HOUR_S);
    const environment = Object.entries(clock.environment).map(([name, value]) => `${name}=${value}`);
    site.within = (kiosk) => (kiosk === 2 ? ['env', ...environment] : []);
    const begun = Date.now();
    await Promise.all([1, 2, 3].map((kiosk) => site.start(kiosk)));
    const status = async () => (await site.ask(2, { op: 'status' })) as StatusResponse;
    await expect.poll(async () => (await status()).warnings.join(), POLL).toContain("this machine's clock is 13 h 0 min ahead");
    await expect.poll(async () => (await status()).leader, POLL).not.toBe(2);
    expect(await site.ask(2, { op: 'buy', items: [{ n: 2 }] })).toMatchObject({ ok: true, total: 6_000 });
    const { log } = (await site.ask(1, { op: 'show' })) as ShowResponse;
    const sold = log.flatMap(({ commands }) => commands).find(({ op }) => op === 'buy')!.at!;
    expect(sold).toBeGreaterThanOrEqual(begun);
    expect(sold).toBeLessThanOrEqual(Date.now());
  } finally {
    await site.remove();
  }
});
