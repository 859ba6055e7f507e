import { expect, it } from 'vitest';
import type { InvitationView } from '../../shared/commands/site/invite';
import { moreAtNight } from '../../shared/testing/depth';
import { nightlyIt } from '../../shared/testing/slow';
import { LiveSite } from '../harness/liveSite';

/**
 * A theft without a majority: kiosk 2 is off, and kiosk 3 is stolen. The thief brings 3 to 2, and the two are a majority. The operator at
 * kiosk 1 does just what its messages say.
 */

const MARK_FIRST = /before you connect anything, mark every kiosk that the thief may have reached.*Then connect the rest or.*recover/;
const THIEF_SALES = 3;
/** What the thief leaves in a log: sales, a manager, and the real manager disabled. */
const THIEF_MARKS = [/thief-1/, /thief(?!-)/, /can no longer sign in/];

async function openAndLoseKiosk(): Promise<LiveSite> {
  const site = await LiveSite.open({ kiosks: 3 });
  await expect.poll(() => site.runJsonCommand(1, 'clerk add ann --pin 730194 --may all')).toMatchObject({ ok: true });
  await site.waitForConvergence([1, 2, 3]);
  await site.killKiosks([2, 3]);
  await site.expectStatus(1, { connected: [] });
  expect(await site.runTextCommand(1, 'stolen 3')).toMatch(MARK_FIRST);
  return site;
}

/** Lets the thief work while kiosk 1 is out of sight. Afterwards kiosk 1 is running again, and the other two are off. */
async function letThiefWork(site: LiveSite, lines: readonly string[]): Promise<void> {
  await site.kill(1, 'SIGTERM');
  await site.startAll([2, 3]);
  for (let sale = 1; sale <= THIEF_SALES; sale += 1) await site.sellWithRetry(3, `thief-${sale}`);
  for (const line of ['clerk add thief --pin 860257 --may all', 'clerk disable ann', ...lines])
    expect(await site.runJsonCommand(3, line), line).toMatchObject({ ok: true });
  await site.waitForConvergence([2, 3]);
  await site.waitUntilArchived(2);
  const log = await site.runTextCommand(2, 'show --all');
  for (const mark of THIEF_MARKS) expect(log).toMatch(mark);
  await site.killKiosks([2, 3]);
  await site.start(1);
}

async function recover(site: LiveSite): Promise<void> {
  await site.expectStatus(1, { remedy: 'recover' });
  await expect.poll(() => site.runJsonCommand(1, 'recover test match=10')).toMatchObject({ ok: true });
}

/** Lets kiosk 2 start over, and checks that kiosk 1 sells from a log that has nothing of the thief's. */
async function expectCleanLog(site: LiveSite, startedOver: object): Promise<void> {
  await site.sellWithRetry(await site.startOver(2, 1));
  expect(await site.askUntilOk(1, { op: 'invite', action: 'show' })).toMatchObject({ invitation: { startedOver } });
  const log = await site.runTextCommand(1, 'show --all');
  expect(log).toContain('ann');
  for (const mark of THIEF_MARKS) expect(log).not.toMatch(mark);
}

it("the thief adds a manager: kiosk 1 says to mark first, and never takes the thief's entries", async () => {
  const site = await openAndLoseKiosk();
  await letThiefWork(site, []);
  await site.expectStatus(1, { notSelling: expect.stringMatching(MARK_FIRST), warnings: [] });
  for (const line of ['status', 'buy 1']) expect(await site.runTextCommand(1, line)).not.toMatch(/start (it|the others)/);
  expect(await site.runTextCommand(1, 'stolen 2')).toMatch(MARK_FIRST);
  await site.startAll([2, 3]);
  await site.expectStatus(1, { warnings: [expect.stringContaining('anybody can say so')], connected: [] });
  await recover(site);
  await site.killKiosks([2, 3]);
  await expectCleanLog(site, { handIn: 'stolen' });
});

it.for(moreAtNight([], ['stolen 1', 'retire 1']))('the thief types `%s`: kiosk 1 says to mark the kiosk that says so', async (line) => {
  const site = await openAndLoseKiosk();
  await letThiefWork(site, [line]);
  await site.start(2);
  const advice = /says kiosk 2; if none of your managers did that, mark the kiosks that say so as stolen, and recover/;
  await site.expectStatus(1, { notSelling: expect.stringMatching(advice) });
  expect(await site.runTextCommand(1, 'recover test match=10')).toContain('first mark the kiosks that say so as stolen');
  await site.runTextCommand(1, 'stolen 2');
  await recover(site);
  await site.kill(2);
  await expectCleanLog(site, { handIn: 'stolen' });
});

nightlyIt("the thief sells while kiosk 1 has recovered: both sides say to keep kiosk 1's, and the hand-in enters none of it", async () => {
  const site = await openAndLoseKiosk();
  await recover(site);
  await letThiefWork(site, []);
  await site.startAll([2, 3]);
  const problem = expect.stringMatching(/another log[^.]*\(no\. [^.]*\. After a theft, keep the side that never left your hands/);
  for (const kiosk of [1, 2]) await site.expectStatus(kiosk, { problem });
  await site.expectStatus(3, { problem: expect.stringContaining('marked as stolen hands in nothing') });
  await site.expectStatus(1, { problem: expect.stringMatching(/with a recovery or a restore \([^.]*\d:\d\d[^.]*\)/) });
  await site.expectStatus(1, { incidents: expect.arrayContaining([expect.objectContaining({ kiosk: 2 })]) });
  // The smaller side gives no second piece of advice about the kiosks of the other.
  expect(JSON.stringify(await site.status(1))).not.toMatch(/let it start over/i);
  await site.killKiosks([2, 3]);
  await expectCleanLog(site, { handIn: 'none', distrusted: { sales: THIEF_SALES } });
});

nightlyIt('a theft that both logs know of does not keep a machine from handing in its sales across a recovery', async () => {
  const site = await LiveSite.open({ kiosks: 3 });
  await site.kill(3);
  await site.askUntilOk(1, { op: 'stolen', kiosks: [3], id: 'stolen' });
  for (const kiosk of [1, 2]) await site.expectStatus(kiosk, { members: [1, 2] });
  const successor = await site.pair(1);
  for (const kiosk of [1, 2, successor]) await site.expectStatus(kiosk, { members: [1, 2, successor] });
  await site.sellWithRetry(2);
  await site.killKiosks([1, successor]);
  await expect.poll(() => site.runJsonCommand(2, 'recover test match=10')).toMatchObject({ ok: true });
  await site.sellWithRetry(2, 'mistaken');
  await site.kill(2, 'SIGTERM');
  await site.startAll([1, successor]);
  await site.sellWithRetry(1);
  await site.startOver(2, 1);
  const { invitation } = (await site.askUntilOk(1, { op: 'invite', action: 'show' })) as unknown as { invitation: InvitationView };
  expect(invitation).toMatchObject({ startedOver: { handIn: 'accepted' } });
  expect(JSON.stringify(await site.log(1))).toContain('mistaken');
});
