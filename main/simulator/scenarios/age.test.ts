import { expect, it } from 'vitest';
import { HOUR_MS } from '../../../shared/constants';
import { openSite, sell, waitUntil } from './harness';

const AWAY_HOURS = 28;

it.each(['off', 'asleep'])('a kiosk that was %s for a day, and is alone, knows how old its data are', (state) => {
  const site = openSite(1);
  const kiosk = site.kiosk(1);
  sell(site, 1);
  site.run(1_000);
  expect(kiosk.engine!.dataAge).toEqual({ ageSeconds: 0 });
  for (const other of state === 'off' ? [1, 2, 3] : [2, 3]) site.crash(other);
  kiosk.jumpClocks(AWAY_HOURS * HOUR_MS);
  if (state === 'off') site.start(1);
  else kiosk.input({ type: 'slept' });
  site.run(13_000);
  const { ageSeconds, predatesStart } = kiosk.engine!.dataAge;
  expect([Math.floor(ageSeconds / 3_600), predatesStart]).toEqual([AWAY_HOURS, state === 'off' || undefined]);

  site.kiosk(2).jumpClocks(AWAY_HOURS * HOUR_MS);
  site.start(2);
  waitUntil(site, () => kiosk.engine!.dataAge.ageSeconds === 0);
  expect(kiosk.engine!.dataAge).toEqual({ ageSeconds: 0 });
});
