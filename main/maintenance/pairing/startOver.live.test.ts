import { cp, readdir, readFile, rename, rm, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { expect, it } from 'vitest';
import { LiveSite } from '../../../e2e/harness/liveSite';
import type { BuyResponse } from '../../../shared/commands/sales/buy.format';
import type { InvitationView, OpenInvitation } from '../../../shared/commands/site/invite';
import { moreAtNight } from '../../../shared/testing/depth';
import { nightlyIt } from '../../../shared/testing/slow';
import { generateKeys } from '../../io/site/keys';
import { readFences } from '../../io/storage';
import { joinSite } from './joiner';
import { type OldKiosk, readOldKiosk } from './oldKiosk';
import { startCheckoutKioskOver } from './startOver';

/** Returns a site in which kiosk 3 has sold two tickets that only it knows of. It is still running, and the others are not. */
async function sellOffline() {
  const site = await LiveSite.create({ events: ['match=200:1200'], kiosks: 3 });
  // The site has a loopback address of its own, so that the port that a new kiosk picks is no other test's.
  await site.editSite((file) => ({
    ...file,
    kiosks: file.kiosks.map((kiosk) => ({ ...kiosk, host: `127.36.${process.pid % 256}.1`, name: `Gate ${kiosk.id}` })),
    events: file.events.map((event) => ({ ...event, keep: 10 })),
  }));
  await site.startAll([1, 2, 3]);
  await expect.poll(async () => (await site.status(3)).reserves?.length).toBe(3);
  await site.waitForConvergence([1, 2, 3]);
  await site.killKiosks([1, 2]);
  const sale = await site.askUntilOk<BuyResponse>(3, { op: 'buy', items: [{ n: 2 }], id: 'offline' });
  const invite = async () => (await site.askUntilOk(1, { op: 'invite' })) as unknown as OpenInvitation;
  const show = async () => ((await site.ask(1, { op: 'invite', action: 'show' })) as { invitation: InvitationView }).invitation;
  return { site, sale, invite, show };
}

it('a kiosk starts over from the command line after a crash, hands in its sales once, and keeps its name and settings', async () => {
  const { site, sale, invite, show } = await sellOffline();
  const data = site.dataFolder(3);
  const codeFile = path.join(site.folder, 'code');
  const env = { QUORUM_HOME: path.join(site.folder, 'home') };
  const launch = (address: string) => site.launch(3, { env, args: ['--join', address, '--code-file', codeFile, '--start-over'] });
  await writeFile(codeFile, '0000-0000-0000-0000');
  const running = site.process(3);
  expect(await launch('127.0.0.1:1').finish()).toMatchObject({ status: 1, stderr: expect.stringContaining('kiosk 3 is still running') });
  await running.end();
  // Without --data, the kiosk's usual folder would be handed in.
  const startOverFrom = (folder: string | null) =>
    startCheckoutKioskOver(
      { kiosk: 3, sitePath: site.siteFile },
      { code: '', address: null, name: null, expectedSite: null, data: folder },
      env.QUORUM_HOME,
    );
  for (const folder of [null, `${data}-typo`, site.folder])
    expect(await startOverFrom(folder)).toMatchObject({ said: { code: 'start_over_data_elsewhere', values: [expect.any(String), data] } });
  await rename(data, `${data}-moved`);
  for (const folder of [null, data]) expect(await startOverFrom(folder)).toMatchObject({ said: { code: 'start_over_data_missing' } });
  await rename(`${data}-moved`, data);
  await writeFile(path.join(data, 'window.db'), 'settings');
  const copy = path.join(site.folder, 'copy');
  await cp(site.siteFolder, copy, { recursive: true });
  await cp(data, path.join(copy, 'data'), { recursive: true, filter: (file) => !file.endsWith('.sock') });
  await site.startAll([1, 2]);
  const { code, addresses } = await invite();
  await writeFile(codeFile, code);

  // The machine crashes while the manager is asked. The site is unchanged, and the code still works.
  const crashing = launch(addresses[0]!);
  await expect.poll(show).toMatchObject({ state: 'starting_over', kiosk: 3, asking: { sales: 1, cents: 2400 } });
  await crashing.end();
  await expect.poll(show).toMatchObject({ state: 'open' });
  expect(await site.ask(1, { op: 'invite', action: 'accept' })).toMatchObject({ said: { code: 'nothing_handed_in' } });
  expect(await site.status(1)).toMatchObject({ members: [1, 2, 3] });
  expect(await readFences(data)).toMatchObject({ revoked: { reason: { code: 'start_over_unfinished' } } });

  const machine = launch(addresses[0]!);
  await machine.waitForLine(/The site lacks data of this machine/);
  expect(await site.runTextCommand(1, 'invite show')).toContain('sales: 1, for $24.00');
  expect(await site.firstEvent(1)).toMatchObject({ sold: 0 });
  await site.runTextCommand(1, 'invite accept');
  await machine.waitUntilReady();
  expect(machine.stderr).toContain(`start it with: npm run kiosk -- 4 --data ${data}`);
  await site.expectStatus(1, { members: [1, 2, 4] });
  expect(await site.firstEvent(1)).toMatchObject({ sold: 2 });
  expect(await site.runTextCommand(1, 'invite show')).toMatch(new RegExp(`as kiosk 4 \\(Gate 3\\).*match=${sale.tickets[1]}`, 's'));
  expect((await site.status(1)).reserves).toContainEqual(expect.objectContaining({ kiosk: 3, state: 'lost' }));
  await site.expectStatus(2, { warnings: expect.arrayContaining([expect.stringContaining('kiosk 3 has handed in its sales')]) });
  expect(await readFile(path.join(data, 'window.db'), 'utf8')).toBe('settings');
  expect(await readdir(path.join(data, 'former', '1', 'kiosk-3'))).toContain('ledger.db');
  expect(await readdir(path.join(site.siteFolder, 'keys', 'kiosk-3'))).not.toContain('keys.json');

  // A copy of the machine has nothing new, so nobody is asked.
  const old = await readOldKiosk(3, path.join(copy, 'site.json'), path.join(copy, 'data'), copy);
  expect(await joinSite({ code: (await invite()).code, address: addresses[0]!, name: null, expectedSite: null, old })).toMatchObject({
    ok: true,
  });
  expect(await show()).toMatchObject({ kiosk: 5, startedOver: { kiosk: 3, handIn: 'none' } });
  expect(await site.firstEvent(1)).toMatchObject({ sold: 2 });
});

it('the site retires only the key that a machine proves, keeps its majority, and takes no data that it must not', async () => {
  const { site, invite, show } = await sellOffline();
  await site.kill(3);
  await site.startAll([1, 2]);
  const read = (kiosk: number) => readOldKiosk(kiosk, site.siteFile, site.dataFolder(kiosk), site.folder);
  const third = await read(3);
  /** Pairs without saving, and declines if the manager is asked. */
  const pair = async (old: OldKiosk) => {
    const { code, addresses } = await invite();
    const onAsking = () => void site.ask(1, { op: 'invite', action: 'decline' });
    const result = await joinSite({ code, address: addresses[0]!, name: null, expectedSite: null, old, onAsking });
    const view = await show();
    return result.ok ? view.state === 'used' && view.startedOver?.handIn : result.said.code;
  };

  // This machine has the number 3 from a pairing that a recovery has missed.
  expect(await pair({ ...third, keys: generateKeys() })).toBe('declined');
  // The site may write off the reserve of a machine that has handed in, so its old folder sells nothing offline.
  await site.killKiosks([1, 2]);
  await site.start(3);
  await site.expectStatus(3, { remedy: 'start_over' });
  expect(await site.ask(3, { op: 'buy', items: [{ n: 1 }], id: 'fenced', timeoutMs: 500 })).toMatchObject({ ok: false });
  await site.kill(3);
  await site.startAll([1, 2]);

  // These are clones, because kiosks 1 and 2 are running. The inviter's own key is not retired.
  expect(await pair(await read(1))).toBe('none');
  expect(await pair(await read(2))).toBe('start_over_needed');
  expect(await pair({ ...third, uid: 'another site' })).toBeUndefined();
  expect(await site.status(1)).toMatchObject({ members: [1, 2, 3] });

  await site.askUntilOk(1, { op: 'stolen', kiosks: [3], id: 'theft' });
  await site.expectStatus(1, { members: [1, 2] });
  expect([await pair(third), await pair({ ...third, keys: null })]).toEqual(['stolen', 'stolen']);
  const kiosk = await site.startOver(3, 1);
  await site.expectStatus(1, { members: [1, 2, kiosk] });
  await site.sellWithRetry(kiosk);
  expect(await site.firstEvent(1)).toMatchObject({ sold: 1 });
});

it.each(moreAtNight([true], [false]))('frozen tickets count as unsold only if no voter has lost its data (%s)', async (losesData) => {
  const site = await LiveSite.create({ events: ['match=200:1200'], kiosks: 3 });
  await site.editSite((file) => ({
    ...file,
    kiosks: file.kiosks.map((kiosk) => ({ ...kiosk, host: `127.36.${process.pid % 256}.1` })),
    events: file.events.map((event) => ({ ...event, keep: 0 })),
  }));
  await site.startAll([1, 2, 3]);
  await site.sellWithRetry(1);
  await site.askUntilOk(1, { op: 'shift', action: { kind: 'open', float: 5_000 }, id: 'open' });
  await site.waitForConvergence([1, 2, 3]);
  await site.killKiosks([1], 'SIGTERM');
  await site.sellWithRetry(2);
  const payOut = (kiosk: number, cents: number) =>
    site.askUntilOk(kiosk, { op: 'shift', action: { kind: 'out', shift: 1, cents, reason: 'Ice' }, id: `out-${cents}` });
  await payOut(2, 1_500);
  await site.killKiosks([2, 3], 'SIGTERM');
  await site.start(1);
  if (losesData) {
    for (const kiosk of [2, 3]) await rm(site.dataFolder(kiosk), { recursive: true });
    await site.startAll([2, 3]);
    for (const kiosk of [2, 3]) await expect.poll(async () => (await site.firstEvent(kiosk))?.sold).toBe(1);
    await site.killKiosks([2, 3], 'SIGTERM');
  }
  await site.askUntilOk(1, { op: 'recover', site: 'test', unseen: [{ event: 'match', n: 10 }] });
  await payOut(1, 2_000);
  await site.startOver(2, 1);
  await site.startOver(3, 1);
  expect(await site.runTextCommand(1, 'shift close 0 --shift 1')).toContain(losesData ? '$30.00 expected' : '$15.00 expected');
  expect(await site.firstEvent(1)).toMatchObject({ sold: losesData ? 1 : 2 });
  expect((await site.status(1)).heldBack!.map(({ isHandedIn }) => isHandedIn === true)).toEqual([!losesData]);
});

nightlyIt('after a recovery, a repaired machine hands in a called-off game, a new one with its sale, and a pay-out, once', async () => {
  const site = await LiveSite.open({ kiosks: 3 });
  await site.runTextCommand(2, 'shift open 50 --id open');
  await site.waitUntilArchived(1, 'open');
  await site.kill(1);
  const cup = { id: 'cup', name: 'Cup', capacity: 10, categories: [{ id: 'adult', name: 'Adult', price: 500 }] };
  await site.askUntilOk(3, { op: 'event', action: { kind: 'create', event: cup }, id: 'create' });
  await site.askUntilOk(3, { op: 'buy', items: [{ event: 'cup', n: 3 }], id: 'sale' });
  await site.askUntilOk(3, { op: 'event', action: { kind: 'cancel', event: 'match' }, id: 'cancel' });
  await site.askUntilOk(3, { op: 'shift', action: { kind: 'out', shift: 1, cents: 1_500, reason: 'Ice' }, id: 'ice' });
  await site.waitUntilArchived(3, 'ice');
  await site.killKiosks([2, 3]);
  await site.start(1);
  await site.askUntilOk(1, { op: 'recover', site: 'test', nothingSince: true });
  await site.startOver(3, 1);
  expect((await site.show(1)).state.events).toMatchObject([{ cancelled: true }, { id: 'cup', sold: 3, open: true }]);
  expect(await site.runTextCommand(1, `import ${site.dataFolder(2)}`)).not.toContain('--accept');
  expect(await site.runTextCommand(1, 'shift close 35 --shift 1')).toContain('difference $0.00');
});
