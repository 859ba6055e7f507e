import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import type { Command } from '../../../../shared/commands';
import { COMMANDS_VERSION, OLDEST_RELEASE } from '../../../../shared/constants';
import { TURN_MS } from '../../../../shared/domain/site/updates';
import { type LocalizedMessage, localized } from '../../../../shared/i18n/messages';
import { AWAY, createSite, type Differences } from '../../../../shared/readiness/fixtures';
import { fakeLookUps } from '../../../core/engine/testing/lookUps';
import { readUpdates, ShopState } from '../../../core/tickets';
import { applyOne, batch, bootstrap } from '../../../core/tickets/fixtures';
import { APP_VERSION } from '../../../lib/version';
import type { HandlerDeps } from '../handler';
import { Submitter } from '../submitter';
import { AutomaticFinish, FIRST_PAUSE_MS } from './automaticFinish';

const UPDATED = { report: { version: APP_VERSION } };
const ASKED = ['backup', { kind: 'finish', version: 4 }];

beforeEach(() => void vi.useFakeTimers({ toFake: ['performance'] }));
afterEach(() => void vi.useRealTimers());

function createLog(version = 3): ShopState {
  const shop = new ShopState();
  shop.apply(1, { ...bootstrap(), version });
  return shop;
}

/** Does what the leader does once the log has a request. */
function raiseVersion(shop: ShopState, version: number): void {
  shop.apply(shop.applied + 1, { kind: 'version', version });
}

/** A kiosk of three, which makes backups. `steps` has its backups and the actions of its commands, in order. */
function createKiosk(shop = createLog(), id = 1) {
  const steps: unknown[] = [];
  const world = {
    third: UPDATED as Differences,
    hasMajority: true,
    driveError: null as LocalizedMessage | null,
    onConfirm() {},
    onBackup() {},
  };
  const state = { target: '/stick' as string | null, lastGoodAt: 0, error: null as LocalizedMessage | null, isRunning: false };
  const backUp = async () => {
    steps.push('backup');
    world.onBackup();
    state.error = world.driveError;
    if (state.error === null) state.lastGoodAt += 1;
  };
  const engine = { shop, siteTime: shop.now, isOnline: true, problem: null, ...fakeLookUps(shop) };
  const driver = {
    async confirm() {
      world.onConfirm();
      return world.hasMajority;
    },
    async request(command: Command) {
      steps.push('action' in command && command.action);
      return world.hasMajority ? { kind: 'applied', result: shop.apply(shop.applied + 1, batch(command))[0] } : { kind: 'timeout' };
    },
  };
  const feed = {
    get view() {
      return { ...createSite([UPDATED, UPDATED, world.third]), appVersion: APP_VERSION };
    },
  };
  const parts = { self: { id }, engine, driver, feed, backups: { state, backUp }, log() {} } as unknown as HandlerDeps;
  const finish = new AutomaticFinish({ ...parts, submitter: new Submitter(parts) });
  /** Lets some time pass, and returns the steps of the tick after it. */
  const tick = async (ms = 0) => {
    vi.advanceTimersByTime(ms);
    engine.siteTime += ms;
    await Promise.all([finish.tick(), finish.tick()]);
    return steps.splice(0);
  };
  return { shop, world, state, engine, tick };
}

it.each([1, 2, 3])('a kiosk whose log has version %i backs up, and then asks for version 4, but never for 5', async (version) => {
  const { shop, tick } = createKiosk(createLog(version));
  expect(await tick()).toEqual(ASKED);
  expect(readUpdates(shop).finished).toMatchObject({ version: 4 });
  raiseVersion(shop, 4);
  expect(await tick(10 * TURN_MS)).toEqual([]);
});

it.each([
  ['has version 4', () => createLog(4)],
  ['has the newest version', () => createLog(COMMANDS_VERSION)],
  ['is empty', () => new ShopState()],
])('a kiosk whose log %s does nothing', async (_, createShop) => {
  expect(await createKiosk(createShop()).tick()).toEqual([]);
});

it('a kiosk whose log is old only because it is behind does nothing', async () => {
  const { shop, world, tick } = createKiosk();
  world.onConfirm = () => raiseVersion(shop, 4);
  expect(await tick()).toEqual([]);
});

it.each<[string, Differences, unknown[]]>([
  ['a voter runs the previous release', { report: { version: OLDEST_RELEASE } }, ASKED],
  ['a kiosk without a vote is off', { ...AWAY, membership: 'learner' }, ASKED],
  ['a voter is away', { ...UPDATED, ...AWAY }, []],
  ['a voter has not reported its version', { report: null }, []],
  ['a voter runs an older release', { report: { version: '0.9.0' } }, []],
  ['a voter has yet to restart with another package', { report: { version: OLDEST_RELEASE, awaitsRestart: true } }, []],
])('if %s, it asks only if every voter is known to support the version', async (_, third, steps) => {
  const { world, tick } = createKiosk();
  world.third = third;
  expect(await tick()).toEqual(steps);
});

it('does not ask if a voter has gone during the backup', async () => {
  const { world, tick } = createKiosk();
  world.onBackup = () => (world.third = AWAY);
  expect(await tick()).toEqual(['backup']);
});

it('does not ask after a failed backup, and begins again once a backup has worked', async () => {
  const { world, state, tick } = createKiosk();
  world.driveError = localized('stopped');
  expect([await tick(), await tick(FIRST_PAUSE_MS)]).toEqual([['backup'], []]);
  [world.driveError, state.error] = [null, null];
  expect(await tick()).toEqual(ASKED);
});

it('waits for a majority, and pauses ever longer if it loses that during the backup', async () => {
  const { world, tick } = createKiosk();
  world.hasMajority = false;
  expect(await tick()).toEqual([]);
  world.onConfirm = () => (world.hasMajority = true);
  world.onBackup = () => (world.hasMajority = false);
  const ticks = [await tick(), await tick(FIRST_PAUSE_MS - 1), await tick(1), await tick(FIRST_PAUSE_MS), await tick(FIRST_PAUSE_MS)];
  expect(ticks).toEqual([ASKED, [], ASKED, [], ASKED]);
});

it('asks again if its request has lapsed without a new version', async () => {
  const { tick } = createKiosk();
  expect([await tick(), await tick(TURN_MS - 1_000), await tick(2_000)]).toEqual([ASKED, [], ASKED]);
});

it('a site that is restored from an old backup waits for a place for backups, and ignores the last update of its log', async () => {
  const old = createLog(2);
  applyOne(old, { op: 'update', action: { kind: 'finish', version: 3 } });
  raiseVersion(old, 3);
  const { state, tick } = createKiosk(new ShopState(old.snapshot()));
  state.target = null;
  expect(await tick()).toEqual([]);
  state.target = '/stick';
  expect(await tick()).toEqual(ASKED);
});

it('several kiosks may ask at once, and one that comes later does nothing', async () => {
  const shop = createLog();
  expect(await Promise.all([1, 2].map((id) => createKiosk(shop, id).tick()))).toEqual([ASKED, ASKED]);
  expect(readUpdates(shop).finished).toMatchObject({ version: 4 });
  expect(await createKiosk(shop, 3).tick()).toEqual([]);
});

it('does not replace the request of a manager who finishes the update meanwhile', async () => {
  const { shop, world, state, tick } = createKiosk();
  state.isRunning = true;
  expect(await tick()).toEqual([]);
  state.isRunning = false;
  world.onBackup = () => applyOne(shop, { op: 'update', action: { kind: 'finish', version: COMMANDS_VERSION } });
  expect(await tick()).toEqual(['backup']);
  expect(readUpdates(shop).finished).toMatchObject({ version: COMMANDS_VERSION });
});
