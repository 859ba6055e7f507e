import { expect, it } from 'vitest';
import { LiveSite } from '../../../e2e/harness/liveSite';
import { startLying } from '../../../e2e/harness/lyingDisk';
import type { StatusResponse } from '../../../shared/commands/status';

/** The disk of this kiosk loses sales that it has voted for. `fork.test.ts` of the simulator and the walks have more cases. */
const LIAR = 2;

/** Kiosk 1 sells tickets 4 to 6 with the liar. The liar forgets that, and sells 4 to 7 with kiosk 3. Kiosk 1 is then off. */
async function fork(): Promise<LiveSite> {
  const site = await LiveSite.open({ kiosks: 3 });
  await site.killKiosks([LIAR, 3], 'SIGTERM');
  const forget = await startLying(site.dataFolder(LIAR));
  await site.start(LIAR);
  for (let sale = 0; sale < 3; sale += 1) await site.sellWithRetry(1);
  await site.waitUntilArchived(1);
  const seen = await site.status(1);
  await site.killKiosks([1, LIAR]);
  await forget();
  await site.startAll([LIAR, 3]);
  for (let sale = 0; sale < 4; sale += 1) await site.sellWithRetry(3);
  await site.waitUntilArchived(3);
  await hideLoss(site, seen);
  return site;
}

/** Restarts the liar with a higher ballot and slot than kiosk 1 has `seen`. Otherwise kiosk 1 may find it out, and it would lose its vote. */
async function hideLoss(site: LiveSite, seen: StatusResponse): Promise<void> {
  const round = ({ ballot }: StatusResponse) => Number.parseInt(ballot, 10);
  const handOver = async () => {
    await site.changeMembership(3, 'leader', (await site.status(3)).leader === 3 ? LIAR : 3);
    const status = await site.status(LIAR);
    return round(status) > round(seen) && status.committed > seen.committed;
  };
  await expect.poll(handOver).toBe(true);
  await site.kill(LIAR, 'SIGTERM');
  await site.start(LIAR);
}

async function expectEverySale(site: LiveSite, kiosk: number): Promise<void> {
  await site.sellWithRetry(kiosk);
  const log = JSON.stringify(await site.log(kiosk));
  expect([...site.sold.keys()].filter((id) => !log.includes(`"${id}"`))).toEqual([]);
  const { warnings } = await site.status(kiosk);
  expect(warnings.flatMap((warning) => /^ticket (\d+) of match was sold twice/.exec(warning)?.[1] ?? [])).toEqual(['4', '5', '6']);
}

it('two logs without a majority both stop and say why; after a recovery and a start over, the books have every sale', async () => {
  const site = await fork();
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

it('a log that the majority contradicts is set aside, and the incident names the import that puts its sales into the books', async () => {
  const site = await fork();
  await site.start(1);
  const findIncident = async () => (await site.status(3)).incidents?.find(({ folder }) => folder !== undefined);
  await expect.poll(findIncident).toMatchObject({ kiosk: 1, needsAttention: true, text: expect.stringContaining('sold twice') });
  await site.regainVote(3, 1);
  const [command] = /import \/.*$/.exec((await findIncident())!.text)!;
  await site.expectStatus(1, { warnings: [expect.stringContaining('has set aside sales that the books may lack')] });
  expect(await site.runJsonCommand(1, command)).toMatchObject({ ok: true });
  await site.expectStatus(1, { warnings: expect.not.arrayContaining([expect.stringContaining('set aside')]) });
  await expectEverySale(site, 1);
});
