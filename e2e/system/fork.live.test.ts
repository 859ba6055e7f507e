import { readFile } from 'node:fs/promises';
import { expect, it } from 'vitest';
import { listSegments, segmentFile } from '../../main/io/storage/journal';
import { moreAtNight } from '../../shared/testing/depth';
import { LiveSite } from '../harness/liveSite';
import { startLying } from '../harness/lyingDisk';

/** The disk of this kiosk loses sales that it has voted for. `fork.test.ts` of the simulator and the walks have more cases. */
const LIAR = 2;
/** By the number of voters, who sells with the liar before its disk loses that, and who afterwards. */
const SIDES = { 3: { first: [1], second: [3] }, 5: { first: [1, 4], second: [3, 5] } };
/** How many sales each side makes, by what becomes of kiosk 1. */
const SALES = { behind: { first: 3, second: 8 }, ahead: { first: 20, second: 3 }, removed: { first: 3, second: 8 } };

interface Fork {
  readonly voters: keyof typeof SIDES;
  readonly outvoted: keyof typeof SALES;
}

/** Both sides sell the same numbers with the liar. The first side is then off, and kiosk 1 remembers the votes that the liar has lost. */
async function fork({ voters, outvoted }: Fork): Promise<LiveSite> {
  const { first, second } = SIDES[voters];
  const site = await LiveSite.open({ kiosks: voters, members: voters });
  await site.killKiosks([LIAR, ...second], 'SIGTERM');
  const forget = await startLying(site.dataFolder(LIAR));
  await site.start(LIAR);
  // A leader offers its place once for each request, and kiosk 1 can take it only when its link to the liar is back.
  await expect.poll(() => site.ask(1, { op: 'change', change: 'leader', kiosk: 1, timeoutMs: 2_000 })).toMatchObject({ ok: true });
  for (let sale = 0; sale < SALES[outvoted].first; sale += 1) await site.sellWithRetry(1);
  for (const kiosk of first) await site.waitUntilArchived(kiosk);
  await waitForEvidence(site);
  await site.killKiosks([...first, LIAR]);
  await forget();
  await site.startAll([LIAR, ...second]);
  for (let sale = 0; sale < SALES[outvoted].second; sale += 1) await site.sellWithRetry(3);
  await site.waitUntilArchived(3);
  if (outvoted === 'removed') expect(await site.changeMembership(3, 'remove', 1)).toMatchObject({ ok: true });
  return site;
}

/** Waits until kiosk 1 has saved that it has seen the liar vote for the last sale. */
async function waitForEvidence(site: LiveSite): Promise<void> {
  const { committed } = await site.status(1);
  const folder = site.dataFolder(1);
  const readJournal = async () => readFile(segmentFile(folder, (await listSegments(folder)).at(-1)!), 'utf8');
  await expect.poll(readJournal).toMatch(new RegExp(`"t":"observed-vote","node":${LIAR},.*"slot":${committed}\\b`));
}

/** Waits until a kiosk has been outvoted, and returns the command that its incident names. */
async function findImport(site: LiveSite, kiosk: number): Promise<string> {
  const findIncident = async () => (await site.status(3)).incidents?.find((row) => row.kiosk === kiosk && row.folder !== undefined);
  await expect.poll(findIncident).toMatchObject({ needsAttention: true, text: expect.stringContaining('sold twice') });
  return /import \/.*$/.exec((await findIncident())!.text)![0];
}

async function expectEverySale(site: LiveSite, kiosk: number): Promise<void> {
  await site.sellWithRetry(kiosk);
  const log = JSON.stringify(await site.log(kiosk));
  expect([...site.sold.keys()].filter((id) => !log.includes(`"${id}"`))).toEqual([]);
  const doubled = [...site.sold.values()].flat().filter((number, index, all) => all.indexOf(number) < index);
  expect(doubled.length).toBeGreaterThanOrEqual(3);
  const { warnings } = await site.status(kiosk);
  expect(warnings.flatMap((warning) => /^ticket (\d+) of match was sold twice/.exec(warning)?.[1] ?? [])).toEqual(doubled.map(String));
}

it('two logs without a majority both stop and say why; after a recovery and a start over, the books have every sale', async () => {
  const site = await fork({ voters: 3, outvoted: 'behind' });
  await site.kill(LIAR);
  await site.start(1);
  for (const kiosk of [1, 3]) {
    await site.expectStatus(kiosk, {
      problem: expect.stringContaining(`differs from that of kiosk ${4 - kiosk}, so tickets may have been sold twice`),
    });
    expect(await site.buy(kiosk)).toMatchObject({ ok: false });
    const text = await site.runTextCommand(kiosk, 'status');
    expect(text).not.toMatch(/network|nobody/);
  }
  await site.kill(1, 'SIGTERM');
  await site.expectStatus(3, { remedy: 'recover', notSelling: expect.stringContaining('recover at one kiosk of this side') });
  await site.askUntilOk(3, { op: 'recover', site: 'test', nothingSince: true });
  await site.startOver(1, 3);
  await expectEverySale(site, 3);
});

it.each(
  moreAtNight<Fork>(
    [{ voters: 3, outvoted: 'ahead' }],
    [
      { voters: 3, outvoted: 'behind' },
      { voters: 3, outvoted: 'removed' },
      { voters: 5, outvoted: 'ahead' },
      { voters: 5, outvoted: 'behind' },
      { voters: 5, outvoted: 'removed' },
    ],
  ),
)('a majority of $voters sells on with the liar, and the kiosk that is $outvoted sets its log aside for an import', async (options) => {
  const { voters, outvoted } = options;
  const site = await fork(options);
  await site.start(1);
  const command = await findImport(site, 1);
  if (outvoted === 'ahead') {
    const sold = [...site.sold.values()].flat();
    expect(sold, 'the numbers that only the outvoted log has sold').not.toContain((await site.sellWithRetry(1))[0]);
    expect(await site.runTextCommand(1, 'status')).toMatch(/withheld \d+-1: .* kiosk 1 has set aside list them as sold/);
  }
  const diskIncident = { kiosk: LIAR, text: expect.stringContaining('why the logs differed. Have that disk replaced') };
  await site.expectStatus(3, { incidents: expect.arrayContaining([expect.objectContaining(diskIncident)]) });
  for (const kiosk of [LIAR, ...SIDES[voters].second]) await site.sellWithRetry(kiosk);
  if (outvoted !== 'removed') await site.regainVote(3, 1);
  await site.expectStatus(1, {
    warnings: expect.arrayContaining([expect.stringContaining('has set aside sales that the books may lack')]),
  });
  await expect.poll(() => site.runJsonCommand(1, command)).toMatchObject({ ok: true });
  await site.expectStatus(1, { warnings: expect.not.arrayContaining([expect.stringContaining('set aside')]) });
  expect((await site.status(1)).withheld).toBeUndefined();
  if (voters === 5) {
    await site.start(4);
    // A log that has passed the slot in which kiosk 1 got its new vote has diverged, and its kiosk has to start over.
    if (outvoted === 'ahead') await site.expectStatus(4, { remedy: 'start_over' });
    else await findImport(site, 4);
  }
  await expectEverySale(site, 3);
});
