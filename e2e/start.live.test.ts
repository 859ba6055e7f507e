import { readdir, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { expect, it, vi } from 'vitest';
import { addSeason, fetchMembers, putLeaderInSight, renewGame } from '../scripts/start/demo.mjs';
import { createSeason } from '../scripts/start/season.mjs';
import { isHousekeeping } from '../shared/api/housekeeping';
import { DEMO_LIST } from '../shared/constants';
import { LiveSite, THREE_KIOSKS } from './harness/liveSite';

const YEAR_MS = 365 * 24 * 60 * 60 * 1_000;

/** A site with the demo's game as it was at `createdAt`. Its data are in the default folders, where `npm start` looks for them. */
async function createDemo(createdAt: number): Promise<LiveSite> {
  const site = await LiveSite.create({ name: 'demo' });
  await site.editSite((file) => ({ ...file, events: createSeason(createdAt).slice(0, 1) }));
  vi.stubEnv('QUORUM_HOME', site.folder);
  site.dataFolder = (kiosk) => path.join(site.folder, 'demo', `kiosk-${kiosk}`);
  return site;
}

async function listResults(site: LiveSite): Promise<readonly boolean[]> {
  await site.waitForConvergence(THREE_KIOSKS);
  return (await site.log(1)).flatMap(({ commands }) => commands).flatMap(({ op, result }) => (op === 'event' ? [result.ok] : []));
}

it('npm start does not take a site that is not founded yet for one whose game is over, takes the lead from kiosk 1, and adds the season', async () => {
  const site = await createDemo(Date.now());
  await site.start(1);
  expect(await fetchMembers(site.siteFile)).toEqual(THREE_KIOSKS);
  const renewal = renewGame(site.siteFile);
  // Two unconfirmed responses in a row leave the script time to get one as well.
  for (const _ of [1, 2]) expect(await site.show(1)).toMatchObject({ confirmed: false, state: { events: [] } });
  await site.startAll([2, 3]);
  expect(await renewal).toBe(false);
  expect(await listResults(site)).toEqual([]);
  await site.changeMembership(1, 'leader', 1);
  await site.expectStatus(1, { leader: 1 });
  await putLeaderInSight(site.siteFile);
  await site.expectStatus(1, { leader: 3 });

  // The demo gets its season once, as housekeeping, and has no fewer tickets for its guest list.
  for (const _ of [1, 2]) await addSeason(site.siteFile);
  const { events } = (await site.show(1)).state;
  expect(events.map(({ name, keep }) => [name, keep || 0])).toEqual(createSeason(Date.now()).map(({ name, keep }) => [name, keep ?? 0]));
  expect(await readdir(site.siteFolder)).toContain('pass-list.csv');
  await site.waitForConvergence(THREE_KIOSKS);
  const steps = (await site.log(1)).flatMap(({ commands }) => commands).filter(({ op }) => op === 'list');
  expect(steps.map(isHousekeeping)).toEqual([true, true, true]);
  const { id, remaining, capacity } = await site.firstEvent(1);
  expect(remaining).toBe(capacity);
  await site.askUntilOk(1, { op: 'admit', code: DEMO_LIST.code, gate: id });

  expect(await site.runTextCommand(1, 'will-call elm')).toMatch(/^Elm School: sale [\d-]+, 2 tickets for [^\n]+; waits\s*$/);
  const sales = (await site.log(1)).flatMap(({ commands }) => commands).filter(({ op }) => op === 'buy');
  expect(sales.map(isHousekeeping)).toEqual([true]);
});

it('list import shows the difference, asks before a large removal, and takes the list’s date from a series', async () => {
  const site = await LiveSite.create({ kiosks: 1, members: 1 });
  await site.editSite((file) => ({
    ...file,
    timeZone: 'UTC',
    events: [{ ...file.events[0]!, id: 'derby', starts: '2090-10-03T19:00:00Z' }],
  }));
  await site.start(1);
  const file = path.join(site.folder, 'the series.csv');
  const write = (...rows: string[]) => writeFile(file, ['Secret,Paid,Start date', ...rows].join('\n'));
  await write('code2,Yes,2090-10-03', 'code3,Yes,2090-10-03', 'code4,No,2090-10-03', 'code5,Yes,2090-10-10');
  await site.askUntilOk(1, { op: 'buy', items: [{ n: 1 }] });
  const command = `list import ${file} --name Early birds`;
  expect(await site.runTextCommand(1, `${command} --events derby`)).toContain(
    'left out: 1 not paid, 1 for other dates\nnew list Early birds: 2 codes\nit admits to derby, and takes places\nimported',
  );
  expect(await site.runTextCommand(1, `list import ${file} --name Friday --events derby`)).toContain('--name Early birds imports it again');
  await write('code2,Yes,2090-10-03');
  expect(await site.runJsonCommand(1, `${command} --dry-run --yes`)).toMatchObject({ ok: true, dryRun: true, preview: { removed: 1 } });
  expect(await site.runTextCommand(1, command)).toMatch(/1 to remove.*confirm it.*--yes/s);
  expect(await site.runJsonCommand(1, `${command} --yes`)).toMatchObject({ ok: true, count: 1, removed: 1, file: { shop: 'pretix' } });
  await site.runTextCommand(1, 'event create cup --capacity 9 --price adult=1 --starts 2090-10-10T19:00:00Z');
  expect(await site.runTextCommand(1, 'list decline Early birds --all-coming')).toContain('not for cup');
  expect(await site.runTextCommand(1, 'lists')).toContain('for derby; not for cup');
  expect(await site.runTextCommand(1, 'list admit Early birds --events cup')).toContain('it admits to derby, cup');
});

it('npm start renews a game that is over once, even if the first kiosk is gone', async () => {
  const site = await createDemo(Date.now() - YEAR_MS);
  await site.startAll(THREE_KIOSKS);
  await site.waitForConvergence(THREE_KIOSKS);
  await site.kill(1);
  expect(await renewGame(site.siteFile)).toBe(true);
  await site.start(1);
  expect(await renewGame(site.siteFile)).toBe(false);
  expect(await listResults(site)).toEqual([true]);
  expect((await site.show(1)).state.events.filter(({ open }) => open)).toMatchObject([{ name: 'UCSB v UCLA', remaining: 100 }]);
});
