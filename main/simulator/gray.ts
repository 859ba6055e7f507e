/**
 * The liveness rule for gray failures, checked while the faults stay on, as in TigerBeetle's liveness mode. From GRACE_MS after the faults
 * began, at every healthy kiosk:
 * 1. If a healthy majority can talk, a sale, a print claim and a scan each take at most RESPONSE_MS, and go through the log.
 * 2. Otherwise they take no longer from the reserve. Without a reserve, the kiosk refuses or says "unknown" by then.
 * 3. The status says which of these is true, and names the sick kiosks.
 */
import type { KioskId } from '../../shared/ballot';
import type { CommandBody } from '../core/engine';
import { IDLE_AFTER_MS, isMember } from '../paxos';
import { endGrayFaults, fillLog, GRAY_FAULTS, type GrayFault, type GrayFaultName } from './grayFaults';
import { checkIdle } from './idle';
import { EPOCH_MS } from './kiosk';
import { Random } from './random';
import { type ClientRequest, Site, type SiteOptions } from './site';
import { assertRule } from './violation';

const GRACE_MS = 3_000;
const RESPONSE_MS = 1_500;
/** It takes up to this many round trips to measure a link that has become slow, and to elect a leader over it. */
const ELECTION_ROUND_TRIPS = 6;
/**
 * Among three members, these faults can leave a narrow link as the only way between the other two. Each request then crosses it several
 * times, so a burst queues up whatever the kiosks do. docs/above-paxos.md states that limit, and such a cell gets twice RESPONSE_MS.
 */
const NARROW_RELAY: readonly GrayFaultName[] = ['56 kbit/s', 'linked to half of the others'];
const FAULT_MS = 14_000;
const LAST_CHECK_MS = 100;
/** How long a site may take to recover once most of its clocks have been corrected. */
const CLOCK_REPAIR_MS = 60_000;
/** The default timeout of the command-line client. */
const CLIENT_TIMEOUT_MS = 5_000;
const CUSTOMER_INTERVAL_MS = { min: 200, max: 2_500 };
const RESERVE_SIZE = 60;
/** Sales end on the day after the run, so that a wrong clock can end them. */
const SALES_END = new Date(EPOCH_MS + 24 * 60 * 60 * 1_000).toISOString();

/** One combination of faults. The first fault hits the leader or a follower, and the second one hits another follower. */
export interface Cell {
  readonly members: number;
  readonly reserves: boolean;
  readonly atLeader: boolean;
  readonly faults: readonly GrayFaultName[];
}

/** Every fault and every pair of faults, with three and five members, with and without reserves. */
export const CELLS: readonly Cell[] = listCells();

function listCells(): Cell[] {
  const names = Object.keys(GRAY_FAULTS) as GrayFaultName[];
  const placements = names.flatMap((first, index) => [
    ...[[], ...names.map((second) => [second])].map((rest) => ({ atLeader: true, faults: [first, ...rest] })),
    ...[[], ...names.slice(index).map((second) => [second])].map((rest) => ({ atLeader: false, faults: [first, ...rest] })),
  ]);
  return [3, 5].flatMap((members) => [true, false].flatMap((reserves) => placements.map((rest) => ({ members, reserves, ...rest }))));
}

/** Returns the cell that a seed runs. Consecutive seeds run all cells in turn. */
export function pickCell(seed: number): Cell {
  return CELLS[seed % CELLS.length]!;
}

export function describeCell({ members, reserves, atLeader, faults }: Cell): string {
  const places = faults.map((name, index) => `${index === 0 && atLeader ? 'leader' : 'follower'}: ${name}`);
  return `${members} members, ${reserves ? 'with' : 'no'} reserves; ${places.join('; ')}`;
}

/**
 * Runs one cell. The seed decides which kiosk leads, which followers are sick, and when customers come.
 * @throws Violation at the first broken rule
 */
export function runGray(seed: number, cell = pickCell(seed), trace?: SiteOptions['trace']): void {
  const random = new Random(seed ^ 0x96a7);
  const keep = cell.reserves ? { keep: RESERVE_SIZE } : {};
  const site = new Site({
    ...(trace && { trace }),
    ...keep,
    seed,
    initialMembers: cell.members,
    capacity: 10_000,
    batchesInFlight: 2,
    snapshotEvery: random.pick([100, 4_096]),
    keptSlots: 512,
  });
  const ids = [...site.kiosks.keys()];
  site.changeMembership(site.awaitLeader(), 'leader', random.pick(ids));
  site.submit(ids[0]!, { op: 'event', action: { kind: 'change', event: 'demo', salesEnd: SALES_END } });
  checkIdle(site, 1_500);
  const sick = placeFaults(site, random, cell);
  const healthy = ids.filter((id) => !sick.has(id));
  const preparing = [...sick].filter(([, fault]) => fault.prepare !== undefined);
  for (const [id, fault] of preparing) fault.prepare!(site, id);
  if (preparing.length > 0 && preparing.length < cell.members / 2) fillLog(site, healthy[0]!);
  // An idle site sends fewer heartbeats, and so is slower to notice a fault.
  site.run(random.int(0, 2_000) + (random.chance(0.1) ? IDLE_AFTER_MS : 0));

  const run = new GrayRun(site, cell, sick);
  for (const [id, fault] of sick) {
    site.log(id, 'becomes sick');
    fault.start(site, id, FAULT_MS);
  }
  // In some runs nobody comes until the rule applies, so that the first customer is the one to find the fault.
  const quietMs = random.pick([0, 0, GRACE_MS]);
  for (const id of random.chance(0.5) ? ids : healthy) run.sendCustomers(id, random, quietMs);
  site.runUntil(() => run.check(), FAULT_MS);

  endGrayFaults(site);
  checkRecovery(site, healthy, sick);
}

function placeFaults(site: Site, random: Random, { atLeader, faults }: Cell): ReadonlyMap<KioskId, GrayFault> {
  const leader = site.awaitLeader();
  const sick = new Map<KioskId, GrayFault>();
  for (const name of faults) {
    const followers = [...site.kiosks.keys()].filter((id) => id !== leader && !sick.has(id));
    sick.set(atLeader && sick.size === 0 ? leader : random.pick(followers), GRAY_FAULTS[name]);
  }
  return sick;
}

/** Checks that the site sells through its log again, reports all offline work, and then stops writing. */
function checkRecovery(site: Site, healthy: readonly KioskId[], sick: ReadonlyMap<KioskId, GrayFault>): void {
  // Without a majority of its members' data, a site waits for the operator's `recover`.
  if ([...sick.values()].filter(({ shownAs }) => shownAs.includes('lost')).length > site.kiosks.size / 2) return;
  site.run(sick.size > 1 && [...sick.values()].every(({ shownAs }) => shownAs.includes('clock')) ? CLOCK_REPAIR_MS : GRACE_MS);
  checkIdle(site);
  for (const id of healthy) {
    const sale = site.buy(id);
    site.runUntil(() => sale.result !== null, RESPONSE_MS);
    assertRule(sale.result?.ok === true && !isFromLedger(sale), 'online again', `kiosk ${id} responds ${JSON.stringify(sale.result)}`);
    const { ledger } = site.kiosk(id).engine!;
    assertRule(ledger.unreportedSales().length + ledger.unreportedCommands().length === 0, 'reported once', `kiosk ${id} has not reported`);
  }
}

function isFromLedger({ result }: ClientRequest): boolean {
  return result !== null && ('unreported' in result || 'offline' in result);
}

/** The customers of one run, and the checks of what they get. */
class GrayRun {
  private readonly waiting = new Set<{ readonly request: ClientRequest; readonly at: number }>();
  private readonly checkedFrom: number;
  private readonly responseMs: number;
  private readonly end: number;
  private readonly namedLinks = new Set<string>();
  private firstSaleAt = Number.POSITIVE_INFINITY;
  /** Whether a healthy majority exists. If not, a kiosk may work either way, unless no majority can vote in time. */
  private readonly mustBeOnline: boolean;
  /** The one cell in which the rule is impossible: nobody can tell a majority of clocks that jump ahead from clocks that are corrected. */
  private readonly isMajorityAhead: boolean;

  constructor(
    private readonly site: Site,
    private readonly cell: Cell,
    private readonly sick: ReadonlyMap<KioskId, GrayFault>,
  ) {
    const faults = [...sick.values()];
    this.mustBeOnline = faults.length < cell.members / 2 || faults.every(({ votes }) => votes === 'yes');
    this.isMajorityAhead = cell.faults.filter((name) => name === 'clock a year ahead').length > cell.members / 2;
    // If the majority depends on a link that is steadily slow, the kiosk stays online and its round trips are added.
    const roundTripMs = this.mustBeOnline ? 0 : Math.max(...faults.map((fault) => fault.roundTripMs ?? 0));
    this.checkedFrom = site.now + GRACE_MS + ELECTION_ROUND_TRIPS * roundTripMs;
    const mayQueue = cell.members === 3 && NARROW_RELAY.every((name) => cell.faults.includes(name));
    this.responseMs = (mayQueue ? 2 : 1) * RESPONSE_MS + 2 * roundTripMs;
    this.end = site.now + FAULT_MS - this.responseMs;
    site.drawTimeout = () => CLIENT_TIMEOUT_MS;
  }

  sendCustomers(kiosk: KioskId, random: Random, afterMs: number): void {
    this.site.runLater(afterMs + random.int(CUSTOMER_INTERVAL_MS.min, CUSTOMER_INTERVAL_MS.max), () => {
      this.submit(kiosk, { op: 'buy', items: [{ event: 'demo', category: 'adult', n: 1 }] });
      this.sendCustomers(kiosk, random, 0);
    });
  }

  /** Checks the responses and the status. It always returns false, so that the site runs on. */
  check(): false {
    const { site } = this;
    for (const waiter of this.waiting) {
      const { request, at } = waiter;
      const { kiosk, op, requestId } = request.command;
      const isChecked = at >= this.checkedFrom && !this.sick.has(kiosk);
      const tookMs = (request.respondedAt ?? site.now) - at;
      const what = `${op} ${requestId} at kiosk ${kiosk}`;
      if (isChecked) assertRule(tookMs <= this.responseMs, 'served in time', `${what} takes more than ${this.responseMs} ms`);
      if (request.respondedAt === undefined) continue;
      this.waiting.delete(waiter);
      const mustBeOnline = this.mustBeOnlineAt(at);
      if (isChecked && (mustBeOnline || this.cell.reserves) && !this.isMajorityAhead)
        assertRule(request.result?.ok === true, 'served', `${what} gets ${JSON.stringify(request.result ?? request.failure)}`);
      if (isChecked && mustBeOnline) assertRule(!isFromLedger(request), 'stays online', `${what} is served offline`);
      this.continueCustomer(request);
    }
    if (site.now >= this.checkedFrom && site.now < this.end)
      for (const id of site.kiosks.keys()) if (!this.sick.has(id)) this.checkStatus(id);
    return false;
  }

  /**
   * A leader that lacks links may need a particular disk, whose fault shows only at the first write. The first sales are then in time, but
   * may be served offline while the leadership moves.
   */
  private mustBeOnlineAt(at: number): boolean {
    const hidesFault =
      this.cell.faults.includes('linked to half of the others') && this.cell.faults.some((name) => name.startsWith('fsync'));
    return this.mustBeOnline && !(hidesFault && at < this.firstSaleAt + GRACE_MS);
  }

  private checkStatus(id: KioskId): void {
    const { site } = this;
    const { faults, isStalled, clockDispute, peers, members } = site.view(id);
    const { problem } = site.kiosk(id).engine!;
    assertRule(problem === null, 'served', `kiosk ${id} refuses to sell: ${problem?.code}`);
    if (this.mustBeOnlineAt(site.now)) assertRule(!isStalled, 'true status', `kiosk ${id} says that it is offline`);
    for (const kiosk of [...faults.map((fault) => fault.kiosk), ...(clockDispute?.wrong ?? [])])
      assertRule(this.sick.has(kiosk), 'true status', `kiosk ${id} blames kiosk ${kiosk}`);
    // Nobody can know of a disk's fault before something is written to that disk.
    if (site.now < this.firstSaleAt + GRACE_MS) return;
    // Lost data heal as soon as a majority can give the vote back, however slowly.
    const hasVote = (kiosk: KioskId) => isMember(members, site.kiosk(kiosk).identity);
    const stillSick = [...this.sick].filter(([kiosk, { shownAs }]) => !shownAs.includes('lost') || !hasVote(kiosk));
    if (stillSick.filter(([, { votes }]) => votes === 'no').length > this.cell.members / 2)
      assertRule(isStalled, 'true status', `kiosk ${id} says that it is online`);
    for (const [kiosk, { shownAs }] of stillSick) {
      const peer = peers.find((other) => other.node === kiosk);
      const shown = [
        faults.find((fault) => fault.kiosk === kiosk)?.kind,
        clockDispute?.clocks.some((clock) => clock.node === kiosk) && 'clock',
        peer !== undefined && !hasVote(kiosk) && 'lost',
      ].filter(Boolean);
      const isNamed = shownAs.length === 0 || shownAs.some((kind) => shown.includes(kind));
      // A link that is bad by chance has good moments, so it has to be named only once.
      const key = `${id} ${kiosk}`;
      if (isNamed && shownAs.includes('link')) this.namedLinks.add(key);
      const isDue = !shownAs.includes('link') || (site.now >= this.end - LAST_CHECK_MS && !this.namedLinks.has(key));
      assertRule(isNamed || !isDue, 'true status', `kiosk ${id} says of kiosk ${kiosk}: ${shown.join(', ') || 'nothing'}`);
    }
  }

  /** Prints the ticket of a successful sale, and then scans it. */
  private continueCustomer({ command, result }: ClientRequest): void {
    if (result?.ok !== true) return;
    const { kiosk } = command;
    if (result.op === 'buy')
      this.submit(kiosk, { op: 'print', sale: result.sale, tickets: [{ event: 'demo', number: result.items[0]!.tickets[0]! }] });
    if (command.op === 'print')
      this.submit(kiosk, { op: 'admit', action: 'in', sale: command.sale, ...command.tickets![0]!, gate: 'demo', secret: 1 });
  }

  private submit(kiosk: KioskId, body: CommandBody): void {
    if (this.site.now >= this.end) return;
    const at = this.site.now;
    if (!this.sick.has(kiosk)) this.firstSaleAt = Math.min(this.firstSaleAt, at);
    this.waiting.add({ request: this.site.submit(kiosk, body.op === 'buy' ? { ...body, secret: 1 } : body), at });
  }
}
