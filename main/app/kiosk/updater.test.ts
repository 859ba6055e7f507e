import { setImmediate } from 'node:timers/promises';
import { expect, it } from 'vitest';
import type { Response } from '../../../shared/api/responses';
import type { KioskView } from '../../../shared/api/service';
import type { UpdateCommand, UpdateRequest } from '../../../shared/commands/site/update.format';
import { TURN_MS } from '../../../shared/domain/site/updates';
import { localized } from '../../../shared/i18n/messages';
import { AWAY, createSite } from '../../../shared/readiness/fixtures';
import { slowIt } from '../../../shared/testing/slow';
import type { Value } from '../../core/formats/values';
import { readUpdates, ShopState } from '../../core/tickets';
import { applyOne, batch, bootstrap, change } from '../../core/tickets/fixtures';
import { Model } from '../../core/tickets/testing/model';
import { Random } from '../../simulator/random';
import { SILENT_TICKS_MAX, Updater } from './updater';

function listMembers(count: number) {
  return Array.from({ length: count }, (_, index) => ({
    ...bootstrap().members[0]!,
    node: index + 1,
    incarnation: `incarnation${index + 1}`,
  }));
}

/** Plays an update with customers, power cuts, late returns, and commands that time out and reach the log later in any order. */
async function playRound(seed: number): Promise<string> {
  const random = new Random(seed);
  const members = listMembers(random.pick([1, 2, 3, 3, 4, 5, 7]));
  const engine = { shop: new ShopState(), siteTime: 0 };
  const model = new Model();
  const inFlight: (() => void)[] = [];
  const errors: unknown[] = [];
  let hasEnded = false;

  function apply(value: Value) {
    const slot = engine.shop.applied + 1;
    const results = engine.shop.apply(slot, value);
    model.check(slot, value, results);
    if (random.chance(0.1)) engine.shop = new ShopState(engine.shop.snapshot());
    return results[0];
  }
  function start(self: number): Updater {
    const handle = (request: unknown) =>
      new Promise<Response>((resolve) => {
        const { id, action } = request as UpdateRequest;
        const command = { op: 'update', action, requestId: id, kiosk: self, clerk: 'ann', issued: 0 } as UpdateCommand;
        inFlight.push(() => resolve(apply(batch({ ...command, at: engine.siteTime })) as Response));
        if (random.chance(0.2)) resolve({ ok: false } as Response);
      });
    // A kiosk that restarts still looks healthy here, so that only the log keeps two from restarting at once.
    const view = () => ({
      ...createSite(kiosks.map(({ id, isOff }) => ({ isSelf: id === self, ...(isOff && AWAY) }))),
      connection: 'selling' as const,
      notSellingCause: null,
      update: updater.view(),
    });
    const updater: Updater = new Updater({ self, engine, requests: { handle, view }, onChange() {} });
    return updater;
  }

  apply({ ...bootstrap(), members });
  const kiosks = members.map(({ node: id }) => ({ id, updater: start(id), state: 'old', isOff: false, work: 'none' }));
  for (const kiosk of kiosks)
    kiosk.updater.setInstalled('2.0.0', {
      isBusy: () => kiosk.work === 'printing',
      restart() {
        const restarting = kiosks.filter(({ state }) => state === 'restarting');
        expect({ work: kiosk.work, hasEnded, restarting }, `seed ${seed}`).toEqual({ work: 'none', hasEnded: false, restarting: [] });
        expect(kiosks.filter((other) => other !== kiosk && !other.isOff).length, `seed ${seed}`).toBeGreaterThan(kiosks.length / 2);
        kiosk.state = 'restarting';
      },
    });
  for (let step = 0; step < 900; step += 1) {
    const hasFaults = step < 200;
    const kiosk = random.pick(kiosks);
    kiosk.isOff = hasFaults && random.chance(0.15);
    kiosk.work = hasFaults ? random.pick(['none', 'none', 'none', 'touch', 'cart', 'printing']) : 'none';
    kiosk.updater.hasCart = kiosk.work === 'cart';
    if (kiosk.state === 'restarting' && hasFaults && random.chance(0.1)) {
      engine.siteTime += TURN_MS + 1;
      hasEnded = true;
      for (const { updater } of kiosks) expect(updater.view().turn).toEqual({ kiosk: kiosk.id, isOverdue: true });
    } else if (kiosk.state === 'restarting' && random.chance(0.4)) Object.assign(kiosk, { state: 'new', updater: start(kiosk.id) });
    else if (!kiosk.isOff) void kiosk.updater.step({ isIdle: kiosk.work !== 'touch', choices: {} }).catch((error) => errors.push(error));
    if (inFlight.length > 0 && random.chance(0.5)) inFlight.splice(random.int(0, inFlight.length - 1), 1)[0]!();
    await setImmediate();
  }
  expect(errors).toEqual([]);
  if (hasEnded) return 'ended';
  const state = kiosks.length < 3 ? 'old' : 'new';
  expect(kiosks, `seed ${seed}`).toMatchObject(kiosks.map(() => ({ state })));
  return state;
}

slowIt('idle kiosks restart one at a time, while the rest are a majority, until all have or one is late', async () => {
  const outcomes = new Set<string>();
  for (let seed = 0; seed < 60; seed += 1) outcomes.add(await playRound(seed));
  expect(outcomes).toEqual(new Set(['old', 'new', 'ended']));
});

it('retiring the kiosk that has not returned frees the turn, but only for another package and for a member', () => {
  const shop = new ShopState();
  const take = (kiosk: number, name: string) => applyOne(shop, { op: 'update', kiosk, action: { kind: 'take-turn', package: name } }).ok;
  shop.apply(1, { ...bootstrap(), members: listMembers(4) });
  expect([take(4, '2.0.0'), take(1, '1.0.0')]).toEqual([true, false]);
  shop.apply(4, { kind: 'configuration', members: listMembers(3), command: change('c', 'remove', 4) });
  expect([take(1, '2.0.0'), take(4, '1.0.0'), take(1, '1.0.0')]).toEqual([false, false, true]);
  expect(readUpdates(shop)).toMatchObject({ turn: { kiosk: 1 }, failedPackage: '2.0.0' });
});

/** Three healthy kiosks, whose commands reach the log at once. */
function openSite() {
  const engine = { shop: new ShopState(), siteTime: 0 };
  engine.shop.apply(1, { ...bootstrap(), members: listMembers(3) });
  const link: { -readonly [K in 'connection' | 'notSellingCause']: KioskView[K] } = { connection: 'selling', notSellingCause: null };
  const send = (kiosk: number, action: UpdateCommand['action']) => applyOne(engine.shop, { op: 'update', kiosk, action });
  const updaters = [1, 2, 3].map((self) => {
    const view = () => ({ ...createSite([1, 2, 3].map((id) => ({ isSelf: id === self }))), ...link, update: updater.view() });
    const handle = async (request: unknown) => send(self, (request as UpdateCommand).action) as Response;
    const updater: Updater = new Updater({ self, engine, requests: { handle, view }, onChange() {} });
    return updater;
  });
  /** Installs the old package, and returns the kiosks that restart. Only those in `busyKiosks` have a working page. */
  async function putBack(busyKiosks: readonly number[] = []): Promise<number[]> {
    const restarted: number[] = [];
    for (let tick = 0; tick < 2 * SILENT_TICKS_MAX; tick += 1)
      for (const [index, updater] of updaters.entries()) {
        updater.setInstalled('1.0.0', { isBusy: () => false, restart: () => restarted.push(index + 1) });
        if (busyKiosks.includes(index + 1)) await updater.step({ isIdle: false, choices: {} });
        await updater.tick();
      }
    return restarted;
  }
  return { engine, link, send, updaters, putBack };
}

it.each(['at once', 'at the sign-in'])('a kiosk whose new page breaks %s goes back to the old package, and no other does', async (when) => {
  const { engine, link, send, updaters, putBack } = openSite();
  send(2, { kind: 'take-turn', package: '2.0.0' });
  link.connection = 'starting';
  if (when === 'at the sign-in') await updaters[1]!.step({ isIdle: false, choices: {} });
  link.connection = 'selling';
  engine.siteTime = engine.shop.now + 2 * TURN_MS;
  expect(await putBack()).toEqual([2]);
});

it('kiosks whose pages break after the round go back in turn', async () => {
  expect(await openSite().putBack([1])).toEqual([2]);
});

it('a kiosk that has stopped because it is too old restarts at once, without a turn', async () => {
  const { link, putBack } = openSite();
  link.connection = 'waiting';
  link.notSellingCause = { kind: 'problem', said: localized('too_old', 2) };
  expect(await putBack([1, 2, 3])).toEqual([1, 2, 3]);
});

it('a kiosk without a vote restarts without a turn, once a voter has come back with the new version', async () => {
  const { engine, link, send } = openSite();
  const report = { version: '1.9.0' };
  const view = () => ({ ...createSite([{ membership: 'learner' }, { report }, {}]), ...link, update: updater.view() });
  const updater: Updater = new Updater({ self: 1, engine, requests: { handle: () => expect.unreachable(), view }, onChange() {} });
  updater.setInstalled('2.0.0-1', { isBusy: () => false, restart() {} });
  const restarts = () => updater.step({ isIdle: true, choices: {} }).then(() => updater.view().isRestarting);
  expect(await restarts()).toBe(false);
  send(2, { kind: 'take-turn', package: '2.0.0-1' });
  report.version = '2.0.0';
  expect(await restarts()).toBe(false);
  send(2, { kind: 'end-turn', turn: engine.shop.applied });
  expect(await restarts()).toBe(true);
});

it('a turn is overdue once the time has been set back to long before it', () => {
  const { engine, send, updaters } = openSite();
  send(2, { kind: 'take-turn', package: '2.0.0' });
  engine.siteTime = engine.shop.now - 2 * TURN_MS;
  expect(updaters[0]!.view().turn).toEqual({ kiosk: 2, isOverdue: true });
});

it.each([
  ['restarts with the previous release until the update is finished', '0.10.0', 4, { restarts: [1], oldPackage: undefined }],
  ['does not restart with it afterwards, and reports it', '0.10.0', 5, { restarts: [], oldPackage: '0.10.0' }],
  ['does not restart with an older one, although that knows the commands', '0.8.0', 3, { restarts: [], oldPackage: '0.8.0' }],
  ['does not even if the log has the first command version', '0.4.0', 1, { restarts: [], oldPackage: '0.4.0' }],
])('a kiosk %s', async (_, release, version, expected) => {
  const { engine, updaters } = openSite();
  const [updater, restarts] = [updaters[0]!, [] as number[]];
  engine.shop = new ShopState();
  engine.shop.apply(1, { ...bootstrap(), members: listMembers(3), version });
  updater.setInstalled(`${release}-1`, { isBusy: () => false, restart: () => restarts.push(1) });
  for (let step = 0; step < 3; step += 1) await updater.step({ isIdle: true, choices: {} });
  expect({ restarts: [...new Set(restarts)], oldPackage: updater.oldPackage }).toEqual(expected);
});
