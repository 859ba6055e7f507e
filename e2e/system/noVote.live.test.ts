import { expect, it } from 'vitest';
import { encodeTicket, readSaleSecret } from '../../main/app/kiosk/testing/codes';
import { KEPT_SLOTS, SNAPSHOT_INTERVAL_COMMANDS } from '../../main/app/kiosk/timing';
import type { Response } from '../../shared/api/responses';
import type { BuyResponse } from '../../shared/commands/sales/buy.format';
import { errors } from '../../shared/i18n/en/errors';
import { LiveSite, THREE_KIOSKS } from '../harness/liveSite';

const LAPTOPS = 12;

it('twelve kiosks without a vote sell and admit at games, and the box office needs none of them in between', async () => {
  const site = await LiveSite.create({ kiosks: 3 });
  await site.editSite((file) => ({ ...file, events: file.events.map((event) => ({ ...event, keep: 10 })) }));
  await site.startSelling();
  const laptops: number[] = [];
  while (laptops.length < LAPTOPS) laptops.push(await site.enrol(1, { noVote: true }));
  const [straggler = 0, gate = 0] = laptops;
  const sellTicket = async (kiosk: number) => {
    const id = site.newId();
    const ticket = { event: 'match', number: (await site.sellWithRetry(kiosk, id))[0]! };
    const { sale, slot, unreported } = await site.askUntilOk<BuyResponse>(kiosk, { op: 'buy', items: [{ n: 1 }], id });
    expect(await site.askUntilOk(kiosk, { op: 'print', sale, tickets: [ticket], id: `print-${id}` })).toMatchObject({ copies: [0] });
    // While the log is stalled, a voter sells from its reserve. That sale has no slot yet.
    return encodeTicket(site, { ...ticket, sale, secret: await readSaleSecret(site, kiosk, id, unreported ? undefined : slot) }, kiosk);
  };
  const admit = (kiosk: number, code: string) => site.ask(kiosk, { op: 'admit', code, gate: 'match' });
  const listBorrowers = async (kiosk: number) => new Set((await site.status(kiosk)).reserves?.map((reserve) => reserve.kiosk));

  await site.startAll(laptops);
  for (const kiosk of laptops) {
    await site.askUntilOk(kiosk, { op: 'admit', code: await sellTicket(kiosk), gate: 'match', id: `admit-${kiosk}` });
    await site.expectStatus(kiosk, { role: 'learner', members: THREE_KIOSKS, notSelling: null, remedy: null });
  }
  await expect.poll(() => listBorrowers(1)).toEqual(new Set(THREE_KIOSKS));
  expect((await site.status(1)).incidents).toBeUndefined();

  // The season goes on without them, beyond a snapshot. A new voter waits for none of them.
  await site.killKiosks(laptops);
  await site.sellUpTo(1, KEPT_SLOTS, 1);
  await site.sellUpTo(1, SNAPSHOT_INTERVAL_COMMANDS + KEPT_SLOTS);
  const successor = await site.pair(2);
  await site.expectStatus(2, { members: [1, 2, 3, successor] });
  await expect.poll(() => site.retire(2, 1)).toMatchObject({ ok: true });
  await site.kill(1);
  const voters = [2, 3, successor];
  await site.expectStatus(2, { members: voters, warnings: [] });

  const returning = laptops.filter((kiosk) => kiosk !== straggler);
  await site.startAll(returning);
  for (const kiosk of returning) await site.sellWithRetry(kiosk);
  expect(site.stderr(gate)).toContain('continues from the state of slot');
  const [first, second] = [await sellTicket(successor), await sellTicket(gate)];
  await site.waitForConvergence([...voters, ...returning]);
  await expect.poll(() => listBorrowers(2)).toEqual(new Set(voters));

  // Without the voters, a gate sells nothing, but admits each ticket once, also after a restart.
  await site.killKiosks(voters);
  expect(await admit(gate, first)).toMatchObject({ ok: true, offline: true });
  await site.kill(gate);
  await site.start(gate);
  let verdict: Response | undefined;
  await expect.poll(async () => (verdict = await admit(gate, first))).not.toMatchObject({ reason: 'loading' });
  expect(verdict).toMatchObject({ reason: 'already_used' });
  expect(await admit(gate, second)).toMatchObject({ ok: true, offline: true });
  expect(await site.buy(gate)).toMatchObject({ reason: 'no_majority' });
  await site.startAll(voters);
  await site.expectStatus(gate, { reserve: { scans: 0 }, notSelling: null });
  for (const code of [first, second]) expect(await admit(2, code)).toMatchObject({ reason: 'already_used', first: { kiosk: gate } });
  await site.checkLogs([2, gate]);

  // One has been off for so long that it knows none of the running kiosks. They are strangers to it, and so only cause a warning.
  await site.killKiosks(returning);
  await site.expectStatus(successor, { connected: [2, 3] });
  await expect.poll(() => site.retire(successor, 2)).toMatchObject({ ok: true });
  await expect.poll(() => site.retire(successor, 3)).toMatchObject({ ok: true, stranded: laptops });
  await site.killKiosks([2, 3]);
  await site.start(straggler);
  await site.expectStatus(straggler, { connected: [], warnings: [errors.strangers_sell()], notSelling: errors.may_be_stranded(0, 3) });
  expect(await site.buy(straggler)).not.toHaveProperty('silentKiosks');
  await site.kill(straggler);
  await site.sellWithRetry(await site.startOver(straggler, successor));
});
