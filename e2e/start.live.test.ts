import path from 'node:path';
import { expect, it, vi } from 'vitest';
import { fetchMembers, putLeaderInSight, renewSeason } from '../scripts/start/demo.mjs';
import { createSeason } from '../scripts/start/season.mjs';
import { LiveSite, THREE_KIOSKS } from './harness/liveSite';

const YEAR_MS = 365 * 24 * 60 * 60 * 1_000;

/** A site with the demo's season as it was at `createdAt`. Its data are in the default folders, where `npm start` looks for them. */
async function createDemo(createdAt: number): Promise<LiveSite> {
  const site = await LiveSite.create({ name: 'demo' });
  await site.editSite((file) => ({ ...file, events: createSeason(createdAt) }));
  vi.stubEnv('QUORUM_HOME', site.folder);
  site.dataFolder = (kiosk) => path.join(site.folder, 'demo', `kiosk-${kiosk}`);
  return site;
}

async function listResults(site: LiveSite): Promise<readonly boolean[]> {
  await site.waitForConvergence(THREE_KIOSKS);
  return (await site.log(1)).flatMap(({ commands }) => commands).flatMap(({ op, result }) => (op === 'event' ? [result.ok] : []));
}

it('npm start does not take a site that is not founded yet for one whose season is over, and takes the lead from kiosk 1', async () => {
  const site = await createDemo(Date.now());
  await site.start(1);
  expect(await fetchMembers(site.siteFile)).toEqual(THREE_KIOSKS);
  const renewal = renewSeason(site.siteFile);
  // Two unconfirmed responses in a row leave the script time to get one as well.
  for (const _ of [1, 2]) expect(await site.show(1)).toMatchObject({ confirmed: false, state: { events: [] } });
  await site.startAll([2, 3]);
  expect(await renewal).toBe(false);
  expect(await listResults(site)).toEqual([]);
  await site.changeMembership(1, 'leader', 1);
  await site.expectStatus(1, { leader: 1 });
  await putLeaderInSight(site.siteFile);
  await site.expectStatus(1, { leader: 3 });
});

it('npm start renews a season that is over once, even if the first kiosk is gone', async () => {
  const site = await createDemo(Date.now() - YEAR_MS);
  await site.startAll(THREE_KIOSKS);
  await site.waitForConvergence(THREE_KIOSKS);
  await site.kill(1);
  expect(await renewSeason(site.siteFile)).toBe(true);
  await site.start(1);
  expect(await renewSeason(site.siteFile)).toBe(false);
  expect(await listResults(site)).toEqual(createSeason(Date.now()).map(() => true));
});
