import { describe, expect, it } from 'vitest';
import { CUT_OFF_MS } from '../../engine/progress';
import { claimToBeAhead } from '../attacks';
import { DISTURBANCES, offerPagesDuring } from './cutOff';
import { addKiosks, awaitResult, execute, openSite, sell, waitUntil, withRandomSeed } from './harness';

describe.each(Object.keys(DISTURBANCES) as (keyof typeof DISTURBANCES)[])('a vouched key is not believed while members %s', (name) => {
  it.each([[[0]], [[1]], [[0, 1]], [[1, 2]], [[0, 1, 2]]])('%j, of which 0 is the leader', (ranks) => {
    withRandomSeed((seed) => offerPagesDuring(name, ranks, seed));
  });
});

it.each([
  ['are off', 5_000],
  ['answer its heartbeats, but send no log', 25_000],
])('a kiosk that was off forms a majority with those that joined meanwhile, if its members %s', (state, withinMs) => {
  const site = openSite(1, { kiosks: 5, snapshotEvery: 1_000 });
  sell(site, 1);
  site.crash(3);
  for (const kiosk of [4, 5]) site.kiosk(3).keyring.levels.set(kiosk, 'vouched');
  addKiosks(site, 1, [4, 5]);
  site.crash(1);
  if (state === 'are off') site.crash(2);
  else {
    const send = site.send.bind(site);
    site.send = (from, to, message) => (from.id !== 2 || ['ping', 'pong', 'epochs'].includes(message.t)) && send(from, to, message);
    site.hangDisk(2, 60_000);
  }
  site.start(3);
  waitUntil(site, () => site.kiosk(3).engine!.canPropose, withinMs);
  expect(awaitResult(site, site.buy(3))).toMatchObject({ ok: true });
});

it('an emptied kiosk takes a long log from the members, not from a vouched key, even if all the first members are gone', () => {
  const site = openSite(1, { initialMembers: 1, kiosks: 4, snapshotEvery: 1_000 });
  // Each epoch takes a page of its own.
  for (let port = 1; port <= 15; port += 1) execute(site, 1, { op: 'change', change: { kind: 'address', kiosk: 1, host: 'moved', port } });
  addKiosks(site, 1, [2, 3, 4]);
  execute(site, 2, { op: 'change', change: { kind: 'remove', kiosk: 1 } });
  for (const kiosk of [1, 2]) site.crash(kiosk);
  site.wipe(2, true);
  site.faults = { ...site.faults, delayMin: 150, delayMax: 150 };
  site.start(2);
  const { keyring, engine } = site.kiosk(2);
  keyring.levels.set(10, 'vouched');
  const startedAt = site.now;
  waitUntil(site, () => engine!.canPropose || engine!.peers.believes(10, 'hello', claimToBeAhead(engine!.peers.epochs)));
  expect([engine!.canPropose, site.now - startedAt > CUT_OFF_MS]).toEqual([true, true]);
});
