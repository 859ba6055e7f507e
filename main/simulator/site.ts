import type { KioskId } from '../../shared/ballot';
import type { Command } from '../../shared/commands';
import type { CommandResult } from '../../shared/commands/results.format';
import type { VoidCommand } from '../../shared/commands/sales/void.format';
import type { MembershipChangeSpec } from '../../shared/commands/site/change.format';
import { COMMANDS_VERSION, KIOSK_ID_MAX, PAGE_BYTES } from '../../shared/constants';
import { VENUE_SETTINGS } from '../../shared/testing/venue';
import { type CommandBody, type Outcome, TICK_MS } from '../core/engine';
import type { AppliedEntry } from '../core/formats/appliedEntry';
import { areOtherLogs, type Message, messageSchema } from '../core/formats/messages';
import { fakeEnrolment } from '../core/tickets/fixtures';
import { ALPHA, type Identity, type Peer } from '../paxos';
import { member } from '../paxos/fixtures';
import { Checker } from './checker';
import { type Faults, NO_FAULTS } from './faults';
import { CRASH_POINTS, type CrashPoint, LEDGER_CRASH_POINTS, type SimulatedConfig, SimulatedKiosk, type World } from './kiosk';
import { Lines } from './lines';
import { Random } from './random';
import { Scheduler } from './schedule';
import { isMessage } from './schemas';
import { formatForTrace } from './trace';
import { Transit } from './transit';
import { assertRule } from './violation';

/** How long a kiosk takes to notice a new link or a closed socket. */
const LINK_DETECTION_MS = { min: 1, max: 20 };
/** How long a kiosk takes to notice, from missing heartbeats, that a link has failed silently. */
const SILENCE_TIMEOUT_MS = { min: 2_000, max: 3_000 };
const REDIAL_MS = 2_000;
const LINK_CHECK_TICKS = 60;
/** How long it takes to replace a connection that is stuck behind a packet that never arrives. */
const UNBLOCK_MS = 1_000;
const SNAPSHOT_EVERY = 100;
const KEPT_SLOTS = 20;
/** The crash points that are rarely reached. The others are reached so often that their crash probability is scaled by COMMON_WEIGHT. */
const RARE_POINTS: ReadonlySet<CrashPoint> = new Set(['save-snapshot', 'installed', 'saved', 'dropped', ...LEDGER_CRASH_POINTS]);
const COMMON_WEIGHT = 0.02;
/** Scales the probability of a crash before a response. Responses are less common than messages and writes, but not rare. */
const RESPONSE_WEIGHT = 0.2;
const DOWN_MS = { min: 50, max: 2_000 };
const MAX_RECORDED_MESSAGES = 20_000;

export interface SiteOptions {
  readonly seed: number;
  readonly initialMembers: number;
  /** The number of kiosks in the site file, including those without a vote. The default is `initialMembers`. */
  readonly kiosks?: number;
  readonly capacity?: number;
  /** The size of each kiosk's reserve. */
  readonly keep?: number;
  readonly faults?: Faults;
  /** The number of slots between two snapshots, and the number of slots kept in memory below a snapshot. */
  readonly snapshotEvery?: number;
  readonly keptSlots?: number;
  /** The maximum size of the entries in one message. */
  readonly pageBytes?: number;
  /** How many batches may be in flight. The default is the whole window (ALPHA), so that runs exercise it. */
  readonly batchesInFlight?: number;
  /** The newest command version that each kiosk supports. The default is COMMANDS_VERSION. */
  readonly supports?: ReadonlyMap<KioskId, number>;
  /** The command version at which the log starts. The default is COMMANDS_VERSION. */
  readonly version?: number;
  readonly priorities?: ReadonlyMap<KioskId, number>;
  readonly trace?: (line: string) => void;
  /** An initial member whose site file gives the event a different capacity from the other members' files. */
  readonly mismatched?: { readonly kiosk: KioskId; readonly capacity: number };
}

export interface ClientRequest {
  readonly command: Command;
  result: CommandResult | null;
  /** Why the client's last attempt ended without a result. */
  failure?: Exclude<Outcome['kind'], 'applied'>;
  /** When the client last got a response. */
  respondedAt?: number;
  /** Whether the client tries again after an attempt without a result, as the clerk's user interface does. */
  retries: boolean;
}

export interface ClientRead {
  readonly kiosk: KioskId;
  /** The lowest slot that the read must reflect. */
  readonly floor: number;
  confirmed: boolean;
}

/** A simulated site: kiosks, network and clients, all driven by one seed. */
export class Site implements World {
  readonly random: Random;
  readonly lines: Lines;
  readonly kiosks = new Map<KioskId, SimulatedKiosk>();
  readonly checker = new Checker(this.kiosks);
  readonly messageCounts = new Map<string, number>();
  onApplied: (kiosk: KioskId, entry: AppliedEntry) => void = () => {};
  /** Called when a kiosk tells the managers that it has ignored a message of another. */
  onAlarm: (kiosk: KioskId, blamed: KioskId) => void = () => {};
  /** Sees every message that a kiosk sends, whether or not it has a link. */
  onSent: (from: KioskId, to: KioskId, message: Message) => void = () => {};
  /** Returns the timeout of a new client. With a timeout, the client makes one attempt. With null, it retries until it has a result. */
  drawTimeout: () => number | null = () => null;
  /** The kiosk whose state hash is altered in all messages to and from it, as if its state differed. */
  diverged: KioskId | null = null;
  faults: Faults;
  steps = 0;
  /** How often each crash point was reached, and how often it crashed the kiosk. */
  readonly crashPoints = new Map<CrashPoint, { passed: number; crashed: number }>(
    [...CRASH_POINTS, ...LEDGER_CRASH_POINTS].map((name) => [name, { passed: 0, crashed: 0 }]),
  );
  readonly schedule = new Scheduler();
  readonly transit: Transit;
  /** Directed pairs of kiosks whose messages are dropped. */
  private readonly cuts = new Set<LinkKey>();
  /** Directed pairs of kiosks of which the first believes that it has a link with the second. */
  private readonly links = new Set<LinkKey>();
  /** The requests that wait for a response, by handle. */
  private readonly requests = new Map<number, ClientRequest>();
  private readonly reads = new Map<string, ClientRead>();
  private readonly diskDelays = new Map<KioskId, number>();
  private readonly diskHangsUntil = new Map<KioskId, number>();
  /** For each link, the time at which it will have finished transmitting the messages that were sent so far. */
  private readonly linkFreeAt = new Map<LinkKey, number>();
  /** The kiosks whose machines have started over. They never run again. */
  private readonly formerKiosks = new Set<KioskId>();
  /** The new machines that have not got their welcome yet, and whether each is switched on. */
  private readonly unpaired = new Map<KioskId, boolean>();
  /** The numbers under which somebody has tried to enrol a machine. */
  private readonly enrolled = new Set<KioskId>();
  private redeliveries: (() => void)[] | null = null;
  private counter = 0;
  private epoch = 0;
  private incarnationCount = 0;

  constructor(private readonly options: SiteOptions) {
    this.random = new Random(options.seed);
    this.lines = new Lines(this.random);
    this.transit = new Transit(this.random, this.schedule);
    this.faults = options.faults ?? NO_FAULTS;
    const kioskCount = options.kiosks ?? options.initialMembers;
    for (let id = 1; id <= kioskCount; id += 1) this.kiosks.set(id, this.createKiosk(id));
    for (let id = 1; id <= kioskCount; id += 1) this.start(id);
  }

  get now(): number {
    return this.schedule.now;
  }

  kiosk(id: KioskId): SimulatedKiosk {
    return this.kiosks.get(id)!;
  }

  run(ms: number): void {
    const end = this.now + ms;
    while (this.schedule.step(end)) this.steps += 1;
  }

  /** Runs until the condition holds. Returns false if it does not hold within `withinMs`. */
  runUntil(condition: () => boolean, withinMs: number): boolean {
    const end = this.now + withinMs;
    while (!condition()) {
      if (this.now >= end) return false;
      this.run(TICK_MS);
    }
    return true;
  }

  start(id: KioskId): void {
    const kiosk = this.kiosk(id);
    if (kiosk.isAlive || this.formerKiosks.has(id)) return;
    if (this.unpaired.has(id) && !this.welcome(kiosk)) return;
    if (kiosk.hasLostData) this.wipe(id, true);
    this.log(id, 'starts');
    kiosk.start();
    if (!kiosk.isAlive) return;
    this.tick(kiosk);
    for (const other of this.kiosks.keys()) if (other !== id) this.relink(id, other);
  }

  /** Simulates kill -9 or a power cut. The other kiosks soon notice that its sockets are closed. */
  crash(id: KioskId, why = 'crashes'): void {
    if (this.unpaired.has(id)) this.unpaired.set(id, false);
    if (!this.kiosk(id).isAlive) return;
    this.log(id, why);
    this.kiosk(id).crash();
    for (const other of this.kiosks.keys()) {
      this.links.delete(linkKey(id, other));
      if (other !== id) this.unlink(other, id, this.random.int(LINK_DETECTION_MS.min, LINK_DETECTION_MS.max));
    }
  }

  /** Makes a kiosk's next write fail, which stops the kiosk. */
  failDisk(id: KioskId): void {
    this.log(id, 'disk begins to fail');
    this.kiosk(id).failDisk();
  }

  repairDisk(id: KioskId): void {
    this.kiosk(id).repairDisk();
    this.start(id);
  }

  /** Begins a new generation at this kiosk, which must have everything that was chosen. Then reopens all of the kiosk's links. */
  recover(id: KioskId): void {
    this.log(id, 'is recovered');
    const at = Math.round(this.now);
    const tag = `r${((at + id) % 36 ** 2).toString(36).padStart(2, '0')}`;
    this.checker.runRecovery(this.kiosk(id), () => this.kiosk(id).input({ type: 'recover', at, tag }));
    for (const other of this.kiosks.keys()) if (other !== id) this.reopen(id, other);
  }

  /** Deletes a kiosk's data folder, so that it returns as a new incarnation. */
  wipe(id: KioskId, remembersFolder = false): void {
    this.incarnationCount += 1;
    this.log(id, 'lost its data');
    this.kiosk(id).wipe(`incarnation${id}x${this.incarnationCount}`, remembersFolder);
  }

  /** Copies a kiosk's disk. Returns a function that restores the copy, as from a backup, provided that the kiosk is not running then. */
  backUpDisk(id: KioskId): () => void {
    const restoreCopy = this.kiosk(id).backUpDisk();
    return () => {
      this.log(id, 'gets an older copy of its disk');
      restoreCopy();
    };
  }

  /** Makes the disk of a stopped kiosk lose its newest journal records, even though they were synced. */
  loseRecords(id: KioskId, recordCount: number): void {
    this.log(id, `loses the last ${recordCount} records of its journal`);
    this.kiosk(id).loseRecords(recordCount);
    this.checker.onDataLoss(this.kiosk(id));
  }

  pause(id: KioskId, ms: number): void {
    this.log(id, `is paused for ${ms} ms`);
    this.kiosk(id).pause(ms);
  }

  /** Makes every later sync of the kiosk's disk take `ms` longer. */
  slowDisk(id: KioskId, ms: number): void {
    this.log(id, `disk becomes ${ms} ms slower`);
    this.diskDelays.set(id, ms);
  }

  /** Makes the kiosk's disk complete no new sync for `ms`. */
  hangDisk(id: KioskId, ms: number): void {
    this.log(id, `disk hangs for ${ms} ms`);
    this.diskHangsUntil.set(id, this.now + ms);
  }

  /**
   * Cuts the link in one direction. If `loud` is true, both ends notice almost at once. Otherwise they notice when heartbeats go missing.
   */
  cutOneWay(from: KioskId, to: KioskId, loud = false): void {
    this.cuts.add(linkKey(from, to));
    this.log(from, `is cut off from kiosk ${to}`);
    for (const [a, b] of bothDirections(from, to)) {
      this.unlink(
        a,
        b,
        loud
          ? this.random.int(LINK_DETECTION_MS.min, LINK_DETECTION_MS.max)
          : this.random.int(SILENCE_TIMEOUT_MS.min, SILENCE_TIMEOUT_MS.max),
      );
    }
  }

  cut(a: KioskId, b: KioskId, loud = false): void {
    this.cutOneWay(a, b, loud);
    this.cutOneWay(b, a, loud);
  }

  /** Reports whether the link between two kiosks is cut in either direction. */
  isCut(a: KioskId, b: KioskId): boolean {
    return this.cuts.has(linkKey(a, b)) || this.cuts.has(linkKey(b, a));
  }

  /** Holds back all messages from and to a kiosk, then delivers them together, like TCP after a short interruption. */
  stall(id: KioskId, ms: number): void {
    this.log(id, `is unreachable for ${ms} ms`);
    for (const other of this.kiosks.keys())
      if (other !== id) for (const link of [linkKey(id, other), linkKey(other, id)]) this.linkFreeAt.set(link, this.now + ms);
  }

  partition(left: readonly KioskId[], right: readonly KioskId[], loud = false): void {
    for (const a of left) for (const b of right) this.cut(a, b, loud);
  }

  isolate(id: KioskId, loud = false): void {
    this.partition(
      [id],
      [...this.kiosks.keys()].filter((other) => other !== id),
      loud,
    );
  }

  heal(): void {
    this.log(0, 'all links are restored');
    this.cuts.clear();
    for (const a of this.kiosks.keys()) for (const b of this.kiosks.keys()) if (a < b) this.relink(a, b);
  }

  /** Marks a kiosk as stolen in the keyring of kiosk `id`. */
  lockOut(id: KioskId, stolen: KioskId): void {
    if (id !== stolen) this.kiosk(id).markStolen(stolen);
  }

  /** Switches on a new machine, and returns its number. It starts as a kiosk once it is enrolled. */
  addMachine(): KioskId {
    const id = this.kiosks.size + 1;
    this.kiosks.set(id, this.createKiosk(id, Math.max(COMMANDS_VERSION, ...(this.options.supports?.values() ?? []))));
    this.unpaired.set(id, true);
    return id;
  }

  /** Enrols a machine. If somebody has tried that with this number before, it is a rival machine, which never starts. */
  enrol(inviter: KioskId, newcomer: KioskId, votes = true): ClientRequest {
    const machine = this.enrolled.has(newcomer) ? this.newId('rival') : nameMachine(newcomer);
    this.enrolled.add(newcomer);
    return this.submit(inviter, { op: 'enrol', ...fakeEnrolment(newcomer, machine, inviter), votes });
  }

  onKeyringSaved(): void {
    for (const id of this.unpaired.keys()) this.schedule.after(1, () => this.unpaired.get(id) && this.start(id));
  }

  /** Gives a new machine the keyring of a running kiosk that has saved its key. Returns false if it has to wait for one. */
  private welcome(machine: SimulatedKiosk): boolean {
    this.unpaired.set(machine.id, true);
    const inviter = [...this.kiosks.values()].find(
      (kiosk) => kiosk.isAlive && kiosk.loadKeyring().findByLink(machine.link)?.state === 'known',
    );
    if (inviter === undefined) return false;
    machine.savedKeyring = inviter.savedKeyring;
    return this.unpaired.delete(machine.id);
  }

  /** Ends a kiosk for good, and pairs its machine under a new number, which it returns. Its data are not handed in. */
  startOver(id: KioskId, inviter: KioskId): KioskId {
    this.crash(id, 'starts over');
    this.formerKiosks.add(id);
    const newcomer = this.addMachine();
    this.enrol(inviter, newcomer);
    return newcomer;
  }

  /** Returns the leader, or null unless exactly one kiosk claims to be the leader. */
  leader(): KioskId | null {
    const leaders = [...this.kiosks.values()].filter((kiosk) => kiosk.engine?.view(kiosk.clock()).role === 'leader');
    return leaders.length === 1 ? leaders[0]!.id : null;
  }

  view(id: KioskId) {
    const kiosk = this.kiosk(id);
    return kiosk.engine!.view(kiosk.clock());
  }

  awaitLeader(withinMs = 5_000): KioskId {
    if (!this.runUntil(() => this.leader() !== null, withinMs)) throw new Error(`no leader within ${withinMs} ms`);
    return this.leader()!;
  }

  buy(kiosk: KioskId, n = 1, requestId = this.newId('r')): ClientRequest {
    return this.submit(kiosk, { op: 'buy', items: [{ event: 'demo', category: 'adult', n }] }, requestId);
  }

  changeMembership(
    kiosk: KioskId,
    kind: Exclude<MembershipChangeSpec['kind'], 'address'>,
    target: KioskId,
    requestId = this.newId('c'),
  ): ClientRequest {
    return this.submit(kiosk, { op: 'change', change: { kind, kiosk: target } }, requestId);
  }

  move(kiosk: KioskId, target: KioskId, port: number): ClientRequest {
    return this.submit(kiosk, { op: 'change', change: { kind: 'address', kiosk: target, host: '127.0.0.1', port } }, this.newId('c'));
  }

  cancel(kiosk: KioskId, target: string, requestId = this.newId('x')): ClientRequest {
    return this.submit(kiosk, { op: 'cancel', target }, requestId);
  }

  void(kiosk: KioskId, sale: string, rest: Pick<VoidCommand, 'tickets' | 'manager' | 'shift'> = {}): ClientRequest {
    return this.submit(kiosk, { op: 'void', sale, ...rest }, this.newId('v'));
  }

  print(kiosk: KioskId, sale: string, numbers: readonly number[], requestId = this.newId('p')): ClientRequest {
    return this.submit(kiosk, { op: 'print', sale, tickets: numbers.map((number) => ({ event: 'demo', number })) }, requestId);
  }

  submit(kiosk: KioskId, body: CommandBody, requestId = this.newId('o')): ClientRequest {
    const issued = this.kiosk(kiosk).shop.applied;
    return this.sendRequest(kiosk, { ...body, requestId, kiosk, clerk: 'ann', issued, at: Math.round(this.now) });
  }

  /** Stops forwarding a buy, as when a clerk's request times out. */
  withdraw(kiosk: KioskId, request: ClientRequest): void {
    request.retries = false;
    this.kiosk(kiosk).input({ type: 'withdraw', requestId: request.command.requestId });
  }

  retry(kiosk: KioskId, { command }: ClientRequest): ClientRequest {
    return this.sendRequest(kiosk, { ...command, kiosk });
  }

  read(kiosk: KioskId): ClientRead {
    const read: ClientRead = { kiosk, floor: this.checker.minReadSlot(), confirmed: false };
    this.startRead(read);
    return read;
  }

  /** True if all running kiosks have applied the same slots, except those that may no longer read the log. */
  hasConverged(): boolean {
    const runningKiosks = [...this.kiosks.values()].filter((kiosk) => kiosk.isAlive && !this.checker.isRevoked(kiosk.id));
    return runningKiosks.every((kiosk) => kiosk.shop.applied === this.checker.length);
  }

  /** Returns the number of sold tickets of the first event, in this kiosk's state. */
  soldCount(id: KioskId): number {
    return this.kiosk(id).shop.events()[0]?.sold ?? 0;
  }

  /** Calls `run` after `ms`, unless `cancelScheduled` is called first. */
  runLater(ms: number, run: () => void): void {
    const { epoch } = this;
    this.schedule.after(ms, () => {
      if (epoch === this.epoch) run();
    });
  }

  cancelScheduled(): void {
    this.epoch += 1;
  }

  /** Adds a line to the trace. Kiosk 0 stands for the whole site. If `text` is a function, it is called only if the run is traced. */
  log(kiosk: KioskId, text: string | (() => string)): void {
    this.options.trace?.(`${String(Math.round(this.now)).padStart(7)} ${kiosk || ' '}  ${typeof text === 'string' ? text : text()}`);
  }

  private sendRequest(kiosk: KioskId, baseCommand: Command): ClientRequest {
    const command =
      this.options.keep !== undefined && (baseCommand.op === 'buy' || baseCommand.op === 'admit')
        ? { secret: 1, ...baseCommand }
        : baseCommand;
    const timeoutMs = this.drawTimeout();
    const request: ClientRequest = { command, result: null, retries: timeoutMs === null };
    this.log(kiosk, `request ${command.requestId}: ${command.op === 'change' ? formatForTrace(command.change) : command.op}`);
    this.attempt(this.kiosk(kiosk), request, timeoutMs ?? Number.POSITIVE_INFINITY);
    return request;
  }

  private attempt(kiosk: SimulatedKiosk, request: ClientRequest, timeoutMs: number): void {
    if (!kiosk.isAlive) return;
    const { command } = request;
    this.counter += 1;
    this.requests.set(this.counter, request);
    this.checker.onRequest(command);
    kiosk.input({ type: 'request', handle: this.counter, command, timeoutMs });
  }

  onResponse(kiosk: SimulatedKiosk, handle: number, outcome: Outcome): void {
    const request = this.requests.get(handle);
    assertRule(request !== undefined, 'one response', `kiosk ${kiosk.id} responds twice to one request`);
    this.requests.delete(handle);
    this.log(kiosk.id, `response to ${request.command.requestId}: ${outcome.kind}`);
    this.checker.onResponse(kiosk, request.command, outcome);
    request.respondedAt = this.now;
    if (outcome.kind === 'applied') request.result = outcome.result;
    else {
      request.failure = outcome.kind;
      if (outcome.kind === 'refused' && outcome.reason === 'bad_request') return;
      // These refusals come at once, so time would stand still without a delay.
      const delayMs = outcome.kind === 'faulty' || outcome.kind === 'refused' ? TICK_MS : 0;
      this.afterStep(kiosk, () => request.retries && this.attempt(kiosk, request, Number.POSITIVE_INFINITY), delayMs);
    }
  }

  private startRead(read: ClientRead): void {
    const id = this.newId('read');
    this.reads.set(id, read);
    this.kiosk(read.kiosk).input({ type: 'read', id, timeoutMs: Number.POSITIVE_INFINITY });
  }

  /** Handles the response to a read. The client repeats an unconfirmed read until it is confirmed. */
  onRead(kiosk: SimulatedKiosk, id: string, confirmed: boolean): void {
    const read = this.reads.get(id);
    assertRule(read !== undefined, 'one response', `kiosk ${kiosk.id} responds twice to one read`);
    this.reads.delete(id);
    read.confirmed = confirmed;
    if (confirmed) this.checker.onRead(kiosk, read.floor);
    else this.afterStep(kiosk, () => this.startRead(read));
  }

  /** Calls `run` once the kiosk has executed the effects of its current step, unless the kiosk crashes first. */
  private afterStep(kiosk: SimulatedKiosk, run: () => void, delayMs = 0): void {
    const { engine } = kiosk;
    this.schedule.after(delayMs, () => kiosk.engine === engine && run());
  }

  private newId(prefix: string): string {
    this.counter += 1;
    return `${prefix}${this.counter}`;
  }

  private createKiosk(id: KioskId, supports = this.options.supports?.get(id) ?? COMMANDS_VERSION): SimulatedKiosk {
    const { options } = this;
    const { keep } = options;
    const capacity = options.mismatched?.kiosk === id ? options.mismatched.capacity : (options.capacity ?? 1_000);
    const config: SimulatedConfig = {
      uid: 'uid00000',
      // Swiss francs exercise cash rounding.
      venueSettings: { ...VENUE_SETTINGS, currency: 'CHF' },
      supports,
      bootstrapVersion: this.options.version ?? COMMANDS_VERSION,
      dataFolder: `data${id}`,
      keptSlots: options.keptSlots ?? KEPT_SLOTS,
      pageBytes: options.pageBytes ?? PAGE_BYTES,
      batchesInFlight: options.batchesInFlight ?? ALPHA,
      snapshotIntervalSlots: options.snapshotEvery ?? SNAPSHOT_EVERY,
      snapshotIntervalCommands: Number.POSITIVE_INFINITY,
      enrolments: Array.from({ length: options.kiosks ?? options.initialMembers }, (_, index) => index + 1).map(
        (kiosk) => fakeEnrolment(kiosk, nameMachine(kiosk), kiosk === 1 ? null : 1).enrolment,
      ),
      initialMembers: Array.from({ length: options.initialMembers }, (_, index) => index + 1),
      events: [{ id: 'demo', name: 'Demo', capacity, keep, categories: [{ id: 'adult', name: 'Adult', price: 1203 }] }],
    };
    const self = { ...member(id), priority: options.priorities?.get(id) ?? 0 };
    return new SimulatedKiosk(id, self, fakeEnrolment(id, nameMachine(id), null).enrolment.link, config, this);
  }

  syncMs({ id }: SimulatedKiosk): number {
    const hangMs = Math.max(0, (this.diskHangsUntil.get(id) ?? 0) - this.now);
    return this.random.int(this.faults.syncMin, this.faults.syncMax) + (this.diskDelays.get(id) ?? 0) + hangMs;
  }

  /** Reports whether a kiosk has a link to one that has the whole history. */
  canFetchHistory({ id }: SimulatedKiosk): boolean {
    const linkedKiosks = [...this.kiosks.values()].filter((other) => other.isAlive && this.links.has(linkKey(id, other.id)));
    return linkedKiosks.some(({ disk, shop }) => disk.firstSlot === 1 && shop.applied > 0);
  }

  /** Crashes a kiosk with some probability, and restarts it a little later. Returns whether it crashed. */
  crashPoint(kiosk: SimulatedKiosk, name: CrashPoint): boolean {
    const counts = this.crashPoints.get(name)!;
    counts.passed += 1;
    const weight = RARE_POINTS.has(name) ? 1 : name === 'response' ? RESPONSE_WEIGHT : COMMON_WEIGHT;
    if (!this.random.chance(this.faults.crashPointChance * weight)) return false;
    counts.crashed += 1;
    this.crash(kiosk.id, `crashes at "${name}"`);
    this.schedule.after(this.random.int(DOWN_MS.min, DOWN_MS.max), () => this.start(kiosk.id));
    return true;
  }

  private tick(kiosk: SimulatedKiosk, count = 1): void {
    const { engine } = kiosk;
    this.schedule.after(TICK_MS, () => {
      if (kiosk.engine !== engine) return;
      kiosk.input({ type: 'tick' });
      if (count % LINK_CHECK_TICKS === 0) this.closeDisallowedLinks(kiosk);
      this.tick(kiosk, count + 1);
    });
  }

  private closeDisallowedLinks({ id }: SimulatedKiosk): void {
    for (const [other, { isAlive }] of this.kiosks) {
      if (!isAlive || !this.kiosk(id).isAlive || !this.links.has(linkKey(id, other)) || this.accepts(id, other)) continue;
      this.reopen(id, other);
    }
  }

  private reopen(a: KioskId, b: KioskId): void {
    for (const [self, peer] of bothDirections(a, b))
      if (this.links.delete(linkKey(self, peer))) this.kiosk(self).input({ type: 'disconnected', node: peer });
    this.relink(a, b);
  }

  recordMessages(): void {
    this.redeliveries = [];
  }

  /** Delivers all recorded messages again, and returns their number. */
  replayMessages(): number {
    const redeliveries = this.redeliveries ?? [];
    this.redeliveries = null;
    this.transit.allowsFloods = true;
    for (const redeliver of redeliveries) redeliver();
    return redeliveries.length;
  }

  send(from: SimulatedKiosk, to: KioskId, message: Message): void {
    this.checker.onSend(from, to, message);
    this.onSent(from.id, to, message);
    this.messageCounts.set(message.t, (this.messageCounts.get(message.t) ?? 0) + 1);
    // Without a link the message is dropped, not queued for later.
    if (!this.links.has(linkKey(from.id, to))) return;
    const { faults } = this;
    const { identity } = from;
    const hasBadLine = this.lines.affects(from.id, to);
    const { deserialize, bytes } = serialize(message, hasBadLine || faults.bandwidth > 0);
    const deliver = () => this.deliver(from.id, to, identity, deserialize());
    const delays = this.transit.send(from.id, to, faults, deliver);
    for (const delayMs of delays) {
      if (this.cuts.has(linkKey(from.id, to))) return;
      const at = this.now + delayMs + this.transferMs(linkKey(from.id, to), bytes);
      const arrivesAt = hasBadLine ? this.lines.transmit(from.id, to, bytes, at) : at;
      if (arrivesAt === null) this.block(from.id, to);
      else this.schedule.after(arrivesAt - this.now, deliver);
    }
  }

  /** Drops all messages in one direction, until the kiosks have replaced the connection. */
  private block(from: KioskId, to: KioskId): void {
    this.cuts.add(linkKey(from, to));
    this.schedule.after(UNBLOCK_MS, () => this.cuts.delete(linkKey(from, to)));
  }

  /** Returns how long a message takes to cross a link of limited bandwidth, including the wait behind earlier messages. */
  private transferMs(link: LinkKey, bytes: number): number {
    const { bandwidth } = this.faults;
    const doneAt = Math.max(this.now, this.linkFreeAt.get(link) ?? 0) + (bandwidth === 0 ? 0 : bytes / bandwidth);
    this.linkFreeAt.set(link, doneAt);
    return doneAt - this.now;
  }

  private deliver(from: KioskId, to: KioskId, identity: Identity, json: Message): void {
    if (this.cuts.has(linkKey(from, to)) || !this.kiosk(to).isAlive) return;
    if (this.redeliveries !== null && this.redeliveries.length < MAX_RECORDED_MESSAGES)
      this.redeliveries.push(() => this.deliver(from, to, identity, json));
    if (!isMessage(json)) throw new Error(`invalid message: ${messageSchema.safeParse(json).error}`);
    const message = this.diverged === from || this.diverged === to ? withOtherHash(json) : json;
    if (message.t !== 'ping' && message.t !== 'pong') this.log(to, () => `<- ${from}  ${formatForTrace(message)}`);
    this.kiosk(to).input({ type: 'message', from: identity, message });
  }

  /** Connects two kiosks after a short delay, provided that both are running and neither direction is cut. */
  private relink(a: KioskId, b: KioskId): void {
    for (const [self, other] of bothDirections(a, b))
      this.schedule.after(this.random.int(LINK_DETECTION_MS.min, LINK_DETECTION_MS.max), () => this.connect(self, other));
  }

  /** Opens one end of a link, or tries again later if either kiosk refuses it. */
  private connect(self: KioskId, other: KioskId): void {
    if (this.isCut(self, other) || !this.kiosk(self).isAlive || !this.kiosk(other).isAlive || this.links.has(linkKey(self, other))) return;
    const [own, peer] = [this.kiosk(self), this.kiosk(other)];
    const status = this.logStatus(other);
    const linked = !areOtherLogs(this.logStatus(self), status) && this.accepts(self, other) && this.accepts(other, self);
    const { trust: peers } = peer.engine!;
    const hello = { peer: this.describePeer(other, self), epochs: peers.epochs };
    const isReplaced = !linked && own.engine!.trust.believes(other, 'refusal') && peers.isReplaced(own.identity);
    own.input({
      type: 'greeting',
      link: peer.link,
      address: `machine${other}`,
      greeting: { ...status, yourKey: peer.keyring.findByLink(own.link)?.state ?? 'unknown' },
    });
    if (isReplaced) own.input({ type: 'replaced', by: other });
    if (!linked) this.schedule.after(REDIAL_MS, () => this.connect(self, other));
    if (!linked || !this.kiosk(self).isAlive) return;
    this.links.add(linkKey(self, other));
    this.kiosk(self).input({ type: 'connected', ...hello });
    this.transit.onConnected(other, self, this.faults);
  }

  /** Stands in for the checks of the mesh and of `Links`. */
  private accepts(self: KioskId, other: KioskId): boolean {
    const { keyring, engine } = this.kiosk(self);
    const peer = this.kiosk(other);
    const isKnown = keyring.findByLink(peer.link)?.state === 'known';
    return isKnown && engine!.trust.believes(other, 'hello', peer.engine!.trust.epochs) && !engine!.trust.isReplaced(peer.identity);
  }

  private logStatus(id: KioskId) {
    return this.kiosk(id).engine!.logStatus;
  }

  /** Returns what kiosk `to` learns about kiosk `other` in the handshake. */
  private describePeer(other: KioskId, to: KioskId): Peer {
    const { member: self, engine } = this.kiosk(other);
    const { incarnation } = this.kiosk(to).member;
    const observedVote = engine?.observedVotes(to).find((vote) => vote.incarnation === incarnation) ?? null;
    return { ...self, observedVote };
  }

  private unlink(self: KioskId, other: KioskId, delayMs: number): void {
    if (!this.links.has(linkKey(self, other))) return;
    const oldEngine = this.kiosk(other).engine;
    this.schedule.after(delayMs, () => {
      const isRestored =
        oldEngine === null
          ? false
          : this.kiosk(other).engine === oldEngine && !this.cuts.has(linkKey(self, other)) && !this.cuts.has(linkKey(other, self));
      if (isRestored || !this.links.delete(linkKey(self, other))) return;
      this.kiosk(self).input({ type: 'disconnected', node: other });
      // Try to reconnect, as the real transport does automatically.
      this.relink(self, other);
    });
  }
}

/**
 * Copies a message by way of JSON, so that sender and receiver share nothing. Most messages are heartbeats, so to save time those are
 * copied only where their size matters.
 */
function serialize(message: Message, needsSize: boolean): { readonly deserialize: () => Message; readonly bytes: number } {
  if (!needsSize && (message.t === 'ping' || message.t === 'pong')) return { deserialize: () => message, bytes: 0 };
  if (message.t === 'snapshot-page') {
    const { bytes, ...rest } = message;
    const copy = bytes.slice();
    return { deserialize: () => ({ ...rest, bytes: copy }), bytes: copy.length };
  }
  const text = JSON.stringify(message);
  return { deserialize: () => JSON.parse(text) as Message, bytes: text.length };
}

function withOtherHash(message: Message): Message {
  if ((message.t !== 'ping' && message.t !== 'pong') || message.shop?.appliedHash === undefined) return message;
  return { ...message, shop: { ...message.shop, appliedHash: { ...message.shop.appliedHash, hash: 'other' } } };
}

function nameMachine(id: KioskId): string {
  return `machine${id}`;
}

function bothDirections(a: KioskId, b: KioskId): [KioskId, KioskId][] {
  return [
    [a, b],
    [b, a],
  ];
}

/** Identifies one direction of a link. It is a number because it is looked up several times for every message. */
type LinkKey = number;

function linkKey(from: KioskId, to: KioskId): LinkKey {
  return from * (KIOSK_ID_MAX + 1) + to;
}
