import { vi } from 'vitest';
import { type KioskId, ZERO_BALLOT } from '../../../../shared/ballot';
import { type Command, commandSchema } from '../../../../shared/commands';
import type { CommandResult } from '../../../../shared/commands/results.format';
import { COMMANDS_VERSION, PAGE_BYTES } from '../../../../shared/constants';
import type { Enrolment } from '../../../../shared/domain/site/enrolment';
import { VENUE_SETTINGS } from '../../../../shared/testing/venue';
import { Engine } from '../../../core/engine';
import type { AppliedEntry } from '../../../core/formats/appliedEntry';
import { event } from '../../../core/tickets/fixtures';
import { Driver } from '../../../io/driver/driver';
import { History } from '../../../io/history/history';
import { Keyring } from '../../../io/site/keyring';
import type { Store } from '../../../io/storage';
import type { Random } from '../../../simulator/random';

/** The kiosk whose disk is real. It has the highest priority if it is to lead. */
export const OWNER = 1;

export const SETTINGS = {
  'the only kiosk': { kiosks: [1], voters: [1], priority: 0, isCutOff: false },
  'the leader': { kiosks: [1, 2, 3], voters: [1, 2, 3], priority: 2, isCutOff: false },
  'a follower': { kiosks: [1, 2, 3], voters: [1, 2, 3], priority: 0, isCutOff: false },
  'a kiosk without a vote': { kiosks: [1, 2], voters: [2], priority: 0, isCutOff: false },
  'a kiosk that is cut off': { kiosks: [1, 2, 3], voters: [1, 2, 3], priority: 0, isCutOff: true },
} as const;
type Setting = (typeof SETTINGS)[keyof typeof SETTINGS];

/** A command and what its client was told. Each has a clerk of its own, by whose name it can be found in any list. */
export interface Confirmed {
  readonly command: Command;
  readonly result: Extract<CommandResult, { ok: true }>;
}

const STEP_MS = 10;
const succeed = async () => {};

/** Real engines and drivers on fake timers, at which clerks sell, refund and scan. Only `OWNER` writes to a store. */
export class Evening {
  readonly confirmed: Confirmed[] = [];
  /** Every command that a clerk has given. */
  readonly commands: Command[] = [];
  /** The entries that any kiosk has applied, by slot. */
  readonly chosen = new Map<number, AppliedEntry>();
  private readonly drivers = new Map<KioskId, Driver>();
  private readonly offline = new Set<KioskId>();
  /** The commands that the tickets of earlier responses allow. */
  private readonly followUps: object[] = [];

  constructor(
    private readonly setting: Setting,
    private readonly site: { readonly uid: string; readonly enrolments: readonly Enrolment[] },
    private readonly random: Random,
    store: Store,
  ) {
    for (const kiosk of setting.kiosks) this.drivers.set(kiosk, this.start(kiosk, kiosk === OWNER ? store : null));
    for (const [kiosk, driver] of this.drivers)
      for (const [other, { engine }] of this.drivers)
        if (other !== kiosk)
          driver.dispatch({ type: 'connected', peer: { ...engine.config.self, observedVote: null }, epochs: engine.trust.epochs });
  }

  /** Lets time pass without clerks. */
  async wait(ms: number): Promise<void> {
    for (let passed = 0; passed < ms; passed += STEP_MS) {
      vi.advanceTimersByTime(STEP_MS);
      for (let turn = 0; turn < 3; turn += 1) await new Promise(setImmediate);
    }
  }

  /** Lets the clerks work for one step. */
  work(): Promise<void> {
    for (const kiosk of this.drivers.keys()) if (this.random.chance(0.3)) void this.ask(kiosk);
    return this.wait(STEP_MS);
  }

  cutOff(): void {
    this.offline.add(OWNER);
    for (const [kiosk, driver] of this.drivers)
      for (const node of this.drivers.keys()) if ((kiosk === OWNER) !== (node === OWNER)) driver.dispatch({ type: 'disconnected', node });
  }

  end(): void {
    for (const kiosk of this.drivers.keys()) this.offline.add(kiosk);
    vi.clearAllTimers();
  }

  private async ask(kiosk: KioskId): Promise<void> {
    const { random, followUps } = this;
    const driver = this.drivers.get(kiosk)!;
    const number = this.commands.length + 1;
    const [followUp] = random.chance(0.5) ? followUps.splice(random.int(0, followUps.length), 1) : [];
    const body = followUp ?? { op: 'buy', items: [{ event: 'match', category: 'adult', n: random.int(1, 3) }], secret: number };
    const base = {
      requestId: `request-${number}-`,
      kiosk,
      clerk: `clerk-${number}-x`,
      issued: driver.engine.shop.applied,
      at: Date.now(),
    };
    const command = commandSchema.parse({ ...base, ...body });
    this.commands.push(command);
    const outcome = await driver.request(command, 5_000);
    if (outcome.kind !== 'applied' || !outcome.result.ok) return;
    const { result } = outcome;
    this.confirmed.push({ command, result });
    if (command.op === 'admit' && command.action === 'in') followUps.push({ ...body, action: 'out' });
    if (result.op !== 'buy') return;
    const { sale } = result;
    for (const ticket of result.items[0]!.tickets.map((ticketNumber) => ({ event: 'match', number: ticketNumber })))
      followUps.push(
        random.chance(0.3)
          ? { op: 'void', sale, tickets: [ticket], manager: true }
          : { op: 'admit', action: 'in', sale, ...ticket, secret: number, signer: kiosk, gate: 'match' },
      );
  }

  private start(kiosk: KioskId, store: Store | null): Driver {
    const { random, setting } = this;
    const { uid, enrolments } = this.site;
    const incarnation = store?.incarnation ?? String(kiosk).padStart(16, '0');
    const priority = kiosk === OWNER ? setting.priority : 1;
    const self = { node: kiosk, incarnation, name: `Kiosk ${kiosk}`, host: '127.0.0.1', port: 7400 + kiosk, priority };
    const keyring = new Keyring(uid, enrolments);
    let idCount = 0;
    const engine = new Engine(
      {
        self,
        uid,
        initialMembers: [...setting.voters],
        enrolments: [...enrolments],
        venueSettings: VENUE_SETTINGS,
        events: [{ ...event('match', 1_000), reentry: true, keep: setting.isCutOff ? 60 : 0 }],
        firstRound: 1,
        createId: () => String(++idCount),
        random: () => random.next(),
        clock: () => Date.now(),
        mayBootstrap: true,
        supports: COMMANDS_VERSION,
        bootstrapVersion: COMMANDS_VERSION,
        keptSlots: 10_000,
        pageBytes: PAGE_BYTES,
        batchesInFlight: 2,
        snapshotIntervalSlots: random.pick([5, 20, 1_000]),
        snapshotIntervalCommands: 1_000,
        keyring,
        dataFolder: '',
      },
      store?.takeState() ?? { snapshot: null, promised: ZERO_BALLOT, records: [] },
    );
    const fail = (error: Error) => {
      throw error;
    };
    const history = store && new History(store.archive, { slot: 0, hash: '' }, fail);
    // On a slow disk, the others choose an entry and the archive gets it before the journal has it.
    const slowMs = random.pick([0, 30, 200]);
    const disk = {
      append: async (records: Parameters<Store['append']>[0]) => {
        if (store !== null && slowMs > 0) await new Promise((resolve) => setTimeout(resolve, random.int(0, slowMs)));
        await store?.append(records);
      },
      checkpoint: store?.checkpoint.bind(store) ?? succeed,
      appendToLedger: store?.appendToLedger.bind(store) ?? succeed,
      saveSnapshot: store?.saveSnapshot.bind(store) ?? succeed,
    };
    return new Driver(engine, disk, history ?? { flush: succeed, readHash: async () => null }, {
      links: {
        send: (to, message) => {
          if (this.offline.has(kiosk) || this.offline.has(to)) return;
          const copy = structuredClone(message);
          setTimeout(() => this.drivers.get(to)?.dispatch({ type: 'message', from: self, message: copy }), 1);
        },
        trace: { onDurable: () => {} },
      },
      onEffect: (effect) => {
        if (effect.type === 'save-keyring') keyring.savedCount = keyring.keys.length;
        if (effect.type !== 'applied') return;
        history?.add(effect.entry);
        this.chosen.set(effect.entry.slot, effect.entry);
      },
      onStep: () => {},
      onFault: fail,
      onFatal: fail,
    });
  }
}
