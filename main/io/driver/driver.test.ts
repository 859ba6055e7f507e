import { randomUUID } from 'node:crypto';
import { EventEmitter, once } from 'node:events';
import { afterEach, describe, expect, it, onTestFinished, vi } from 'vitest';
import { ZERO_BALLOT } from '../../../shared/ballot';
import type { BuyCommand } from '../../../shared/commands/sales/buy.format';
import { COMMANDS_VERSION, PAGE_BYTES } from '../../../shared/constants';
import { VENUE_SETTINGS } from '../../../shared/testing/venue';
import { type Effect, Engine, type Event, TICK_MS } from '../../core/engine';
import { exposeParts } from '../../core/engine/testing/parts';
import type { AppliedEntry } from '../../core/formats/appliedEntry';
import { commandsIn } from '../../core/formats/values';
import { fakeKey } from '../../core/tickets/fixtures';
import { ALPHA } from '../../paxos';
import { Keyring } from '../site/keyring';
import type { Store } from '../storage';
import { Driver, type DriverListener } from './driver';

const MEMBER = { node: 1, incarnation: '00000000000000a1', name: 'North', host: '127.0.0.1', port: 7401, priority: 0 };
const ENROLMENTS = [1, 2].map((kiosk) => fakeKey(kiosk).enrolment);

const noop = async () => {};
const STORE = { append: noop, checkpoint: noop, appendToLedger: noop, saveSnapshot: noop };
const LINKS = { send: () => {}, trace: { onDurable: () => {} } };
const HISTORY = { readHash: async () => null, flush: noop };
const TIMEOUT_MS = 5_000;

let driver: Driver | null = null;
afterEach(() => {
  driver?.halt();
});

function buy(requestId: string): BuyCommand {
  return { op: 'buy', requestId, kiosk: 1, clerk: 'ann', issued: 1, at: 0, items: [{ event: 'demo', category: 'adult', n: 1 }] };
}

const nextTurn = () => new Promise(setImmediate);

/** Lets all work finish that does not depend on a timer. `expect.poll` can't be used, because it advances the fake clock. */
async function settle(): Promise<void> {
  for (let n = 0; n < 10; n += 1) await nextTurn();
}

/**
 * Returns the driver of a bootstrapped one-kiosk site whose disk writes finish instantly. Its clock is stopped, because a tick would flush
 * the batch of requests that is being collected.
 */
async function bootstrapDriver() {
  vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval'] });
  const appliedEntries: AppliedEntry[] = [];
  const faults: Error[] = [];
  const engine = new Engine(
    {
      self: MEMBER,
      uid: 'site',
      initialMembers: [1],
      enrolments: ENROLMENTS,
      venueSettings: VENUE_SETTINGS,
      events: [{ id: 'demo', name: 'Demo', capacity: 100, categories: [{ id: 'adult', name: 'Adult', price: 0 }] }],
      firstRound: 1,
      createId: randomUUID,
      random: () => 0.5,
      clock: () => 0,
      mayBootstrap: true,
      supports: COMMANDS_VERSION,
      keptSlots: ALPHA,
      pageBytes: PAGE_BYTES,
      batchesInFlight: 2,
      snapshotIntervalSlots: 1_000,
      snapshotIntervalCommands: 1_000,
      keyring: new Keyring('site', ENROLMENTS),
      // This path is a file rather than a folder, so every write to the data folder fails.
      dataFolder: import.meta.filename,
    },
    { snapshot: null, promised: ZERO_BALLOT, records: [] },
  );
  const newDriver = new Driver(engine, STORE, HISTORY, {
    links: LINKS,
    onEffect: (effect) => {
      if (effect.type === 'applied') appliedEntries.push(effect.entry);
    },
    onStep: () => {},
    onFault: (error) => faults.push(error),
    onFatal: (error) => {
      throw error;
    },
  });
  driver = newDriver;
  await expect
    .poll(() => {
      vi.advanceTimersToNextTimer();
      return engine.view(performance.now()).role;
    })
    .toBe('leader');
  const bootstrapEntryCount = appliedEntries.length;
  /** Returns the request ids in each slot applied after the bootstrap. */
  const requestIdsBySlot = () =>
    appliedEntries.slice(bootstrapEntryCount).map(({ value }) => commandsIn(value).map(({ requestId }) => requestId));
  return { driver: newDriver, slots: requestIdsBySlot, faults };
}

describe('commands', () => {
  it('enter the log at once if alone; several at a time wait a turn for more', async () => {
    const { driver, slots } = await bootstrapDriver();
    void driver.request(buy('a'), TIMEOUT_MS);
    await settle();
    expect(slots()).toEqual([['a']]);
    void driver.request(buy('b'), TIMEOUT_MS);
    void driver.request(buy('c'), TIMEOUT_MS);
    await nextTurn();
    void driver.request(buy('d'), TIMEOUT_MS);
    await settle();
    expect(slots()).toEqual([['a'], ['b', 'c', 'd']]);
  });

  it('are not proposed if they are withdrawn while they wait', async () => {
    const { driver, slots } = await bootstrapDriver();
    void driver.request(buy('a'), TIMEOUT_MS);
    void driver.request(buy('b'), TIMEOUT_MS);
    await nextTurn();
    void driver.request(buy('c'), TIMEOUT_MS);
    driver.dispatch({ type: 'withdraw', requestId: 'c' });
    void driver.request(buy('d'), TIMEOUT_MS);
    await settle();
    expect(slots()).toEqual([['a', 'b'], ['d']]);
  });
});

it.each([
  ['saves it', 'applied', noop],
  ['fails', 'timeout', () => Promise.reject(new Error('disk full'))],
  ['hangs', 'timeout', () => new Promise<void>(() => {})],
])('a theft is confirmed only once its commit index is durable: the disk %s', async (_, kind, finishWrite) => {
  const { driver } = await bootstrapDriver();
  const disk = new EventEmitter();
  const append = vi.spyOn(STORE as Pick<Store, 'append'>, 'append');
  onTestFinished(() => append.mockRestore());
  append.mockImplementation((records) => (records.some(({ t }) => t === 'commit') ? once(disk, 'ready').then(finishWrite) : noop()));
  const outcome = driver.request({ op: 'stolen', kiosks: [2], requestId: 'theft', kiosk: 1, clerk: 'ann', issued: 1, at: 0 }, 1_000);
  expect([await Promise.race([outcome, settle()]), driver.engine.shop.roster.isStolen(2)]).toEqual([undefined, true]);
  disk.emit('ready');
  expect(await outcome).toMatchObject({ kind });
});

it('a burst of reads does not cost a step each', async () => {
  const { driver } = await bootstrapDriver();
  const step = vi.spyOn(driver.engine as Engine, 'step');
  expect(await Promise.all(Array.from({ length: 100 }, () => driver.confirm()))).toEqual(Array(100).fill(true));
  expect(step).toHaveBeenCalledTimes(1);
});

it('clients get a response when the kiosk fails, and afterwards', async () => {
  const { driver, slots } = await bootstrapDriver();
  const pendingRequest = driver.request(buy('a'), TIMEOUT_MS);
  driver.fail(new Error('disk full'));
  expect(await Promise.all([pendingRequest, driver.request(buy('b'), TIMEOUT_MS), driver.confirm()])).toEqual([
    { kind: 'faulty' },
    { kind: 'faulty' },
    false,
  ]);
  expect(slots()).toEqual([]);
});

it('a fence that cannot be written fails the kiosk', async () => {
  const { driver, faults } = await bootstrapDriver();
  driver.dispatch({ type: 'replaced', by: 2 });
  await driver.flushFences();
  expect(faults).toHaveLength(1);
  expect([exposeParts(driver.engine).fences.isFenced, driver.engine.findFenceReason()]).toEqual([true, null]);
});

/** Creates a driver with a fake engine that returns `effects` at the first tick and nothing afterwards. */
function createScriptedDriver(effects: readonly Effect[], store: Partial<typeof STORE> = {}, listener: Partial<DriverListener> = {}) {
  vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval'] });
  const events: Event['type'][] = [];
  const engine = {
    tickMs: TICK_MS,
    step: (_now: number, ...inputs: Event[]) => {
      events.push(...inputs.map(({ type }) => type));
      return events.length === 1 ? effects : [];
    },
  };
  const faults: string[] = [];
  const newDriver = new Driver(engine as unknown as Engine, { ...STORE, ...store }, HISTORY, {
    links: LINKS,
    onEffect: () => {},
    onStep: () => {},
    onFault: ({ message }) => faults.push(message),
    onFatal: ({ message }) => faults.push(message),
    ...listener,
  });
  driver = newDriver;
  vi.advanceTimersByTime(TICK_MS);
  return { engine, events, faults };
}

it('reports no slow links or processors in slow motion, but every other fault', () => {
  const faults = ['link', 'processor', 'disk', 'silent'].map((kind) => ({ kiosk: 2, kind }));
  const engine = { tickMs: TICK_MS, view: () => ({ faults }) } as unknown as Engine;
  const slowMotion = { isOn: false, now: () => 0 };
  vi.useFakeTimers({ toFake: ['setInterval'] });
  const slowDriver = new Driver(engine, STORE, HISTORY, {} as DriverListener, slowMotion);
  expect(slowDriver.view().faults).toEqual(faults);
  slowMotion.isOn = true;
  expect(slowDriver.view().faults).toEqual(faults.slice(2));
});

describe('a driver', () => {
  const failDiskFull = () => Promise.reject(new Error('disk full'));
  const snapshot = { slot: 1, hash: '', parts: [] };

  it.each<[string, Effect, Partial<typeof STORE>]>([
    ['an append', { type: 'append', records: [], checkpoint: false }, { append: failDiskFull }],
    ['a checkpoint', { type: 'append', records: [], checkpoint: true }, { checkpoint: failDiskFull }],
    ['a snapshot', { type: 'save-snapshot', snapshot }, { saveSnapshot: failDiskFull }],
  ])('reports a disk fault and ends if %s fails, and never reports it as durable', async (_, effect, store) => {
    const { events, faults } = createScriptedDriver([effect], store);
    await nextTurn();
    vi.advanceTimersByTime(10 * TICK_MS);
    expect(faults).toEqual(['disk full']);
    expect(events).toEqual(['tick', 'halt']);
  });

  it('gives no events to a stopped engine', () => {
    const { events } = createScriptedDriver([{ type: 'stop', why: { kind: 'too_old', version: 2 } }]);
    vi.advanceTimersByTime(10 * TICK_MS);
    expect(events).toEqual(['tick']);
  });

  it('ticks slowly on a quiet site', () => {
    const { engine, events } = createScriptedDriver([]);
    engine.tickMs = 10 * TICK_MS;
    vi.advanceTimersByTime(TICK_MS);
    events.splice(0);
    vi.advanceTimersByTime(20 * TICK_MS);
    expect(events).toEqual(['tick', 'tick']);
  });
});
