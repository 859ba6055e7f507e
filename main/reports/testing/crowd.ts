import type { Command } from '../../../shared/commands';
import type { AdmitCommand, GateAction } from '../../../shared/commands/gate/admit.format';
import type { CommandResult } from '../../../shared/commands/results.format';
import { Ledger, ShopState } from '../../core/tickets';

const GATES = [2, 3, 4, 5];
const STEWARDS = ['sam', 'tom'];
/** How many different codes the files of a list are drawn from. */
const CODE_COUNT = 12;
/** Each scan takes this long, so no two have the same time. */
const SCAN_MS = 1_000;

export interface Dice {
  int(min: number, max: number): number;
  chance(probability: number): boolean;
  pick<T>(items: readonly T[]): T;
}

/** What admits one person to one event: a ticket, or a code of a list. */
export interface Pass {
  readonly event: string;
  /** Such as `price Adult` or `list Students`. */
  readonly kind: string;
  readonly code: { sale: string; number: number; secret: number } | { list: string; number: number };
  /** False once it is refunded, cancelled, or removed from its list. */
  isValid: boolean;
  /** False while the log lacks its sale. */
  isReported: boolean;
}

/** A person who has come. `at` and `kiosk` are those of the first entry. */
interface Guest {
  readonly pass: Pass;
  readonly at: number;
  readonly kiosk: number;
  readonly isCopy: boolean;
  isInside: boolean;
  /** Whether the log has heard of one of this guest's entries while the pass was valid. */
  hadValidEntry: boolean;
}

/** A scan that a gate has accepted. */
interface Scan {
  readonly guest: Guest;
  readonly pass: Pass;
  readonly round: number;
  readonly action: GateAction;
  readonly at: number;
  readonly kiosk: number;
  readonly clerk: string;
  readonly isManual: boolean;
  readonly isOffline: boolean;
  isUndone: boolean;
  /** Whether the pass was valid when the log heard of the scan. */
  wasValid: boolean;
}

interface List {
  readonly id: string;
  readonly name: string;
  readonly events: readonly string[];
  readonly takesPlaces: boolean;
  /** For each code that it has ever had, a pass for each event. */
  readonly passes: Map<number, Pass[]>;
  /** How many codes it has for each event. That stops changing when the event is over. */
  readonly counts: Map<string, number>;
  isErased: boolean;
}

/** A gate that decides with the state that it had when it was cut off. */
interface Outage {
  readonly state: ShopState;
  readonly ledger: Ledger;
  reports: { readonly scan: Scan; readonly command: Command }[];
  /** The events whose tickets were made valid again meanwhile. */
  readonly rained: Set<string>;
}

interface Site {
  readonly evening: { readonly shop: ShopState; readonly happenings: Set<string>; now: number };
  listTickets(): Pass[];
  toCommand(fields: object, origin: { kiosk: number; clerk: string }): Command;
  submit(command: Command): CommandResult;
}

/**
 * The guests of an evening, its gates and its guest lists. It keeps its own record of what the people did. From the kiosks it takes only
 * the numbers of codes, and whether a gate has opened.
 */
export class Crowd {
  /** In the order in which they were made. */
  readonly scans: Scan[] = [];
  private readonly rounds: ReadonlyMap<string, Guest[][]>;
  private readonly lists: List[] = [];
  private readonly outages = new Map<number, Outage>();

  constructor(
    private readonly dice: Dice,
    private readonly events: readonly { readonly id: string; readonly ends: string }[],
    private readonly site: Site,
  ) {
    this.rounds = new Map(events.map(({ id }) => [id, [[]]]));
  }

  get hasReportedAll(): boolean {
    return [...this.outages.values()].every(({ reports }) => reports.length === 0);
  }

  /** Returns an event's guests. A new round begins each time that its tickets are made valid again. */
  listRounds(event: string): readonly Guest[][] {
    return this.rounds.get(event)!;
  }

  /** Returns how many codes admit to an event, by the `kind` of their passes. */
  countListed(event: string): Record<string, number> {
    return Object.fromEntries(this.lists.flatMap(({ name, counts }) => (counts.has(event) ? [[`list ${name}`, counts.get(event)!]] : [])));
  }

  wasScanned(pass: Pass): boolean {
    return this.scans.some((scan) => scan.pass === pass);
  }

  step(): void {
    const { dice } = this;
    if (dice.chance(0.15)) this.importList();
    if (dice.chance(0.03)) this.eraseList();
    if (dice.chance(0.3)) this.cutOff(dice.pick(GATES.slice(1)));
    for (let count = dice.int(0, 6); count > 0; count -= 1) {
      const unerased = this.lists.filter(({ isErased }) => !isErased).flatMap(({ passes }) => [...passes.values()].flat());
      const all = [...this.site.listTickets(), ...unerased];
      // The same few guests come and go, so that the scans of one pass are spread over the gates.
      const recent = this.scans.slice(-8).flatMap(({ pass }) => (all.includes(pass) ? pass : []));
      const passes = recent.length > 0 && dice.chance(0.6) ? recent : all;
      if (passes.length > 0) this.move(dice.pick(passes));
    }
    if (dice.chance(0.2)) this.reconnect();
    else if (dice.chance(0.25)) this.report(dice.int(1, 4));
  }

  /** Ends an event's round. Call it just before the tickets are made valid again. */
  sendHome(event: string): void {
    // The log remembers only the last time, so it would take a scan from before an earlier one for a later day's.
    if ([...this.outages.values()].some(({ rained }) => rained.has(event))) this.reconnect();
    for (const { rained } of this.outages.values()) rained.add(event);
    if (this.listRounds(event).at(-1)!.length > 0) this.note('guests sent home');
    this.rounds.get(event)!.push([]);
  }

  /** Lets all gates report, and work with the log again. */
  reconnect(): void {
    this.report(Number.POSITIVE_INFINITY);
    this.outages.clear();
  }

  /** Sends somebody with this pass to a gate: its holder comes, leaves or returns, or a friend tries a copy. */
  move(pass: Pass): void {
    const { dice } = this;
    const [kiosk, clerk] = [dice.pick(GATES), dice.pick(STEWARDS)];
    const guests = this.listRounds(pass.event).at(-1)!;
    const holder = guests.find((guest) => guest.pass === pass && !guest.isCopy);
    // A copy that is used while the holder is away can't be told from a return. So friends come only while all are inside, and stay.
    const isCopy = holder?.isInside === true && this.outages.has(kiosk) && dice.chance(0.6);
    if (holder?.isInside && !isCopy) {
      if (this.scan(holder, 'out', kiosk, clerk) !== null) holder.isInside = false;
      return;
    }
    const at = this.site.evening.now + SCAN_MS;
    const guest = isCopy || holder === undefined ? { pass, at, kiosk, isCopy, isInside: false, hadValidEntry: false } : holder;
    const isMistake = dice.chance(0.15);
    const entry = this.scan(guest, 'in', kiosk, clerk, isMistake);
    if (entry === null) return;
    if (isMistake) {
      if (this.scan(guest, 'undo', kiosk, clerk) === null) throw new Error('a gate refuses to undo its last entry');
      return;
    }
    guest.isInside = true;
    if (guest !== holder) guests.push(guest);
    if (isCopy) this.note('copy');
    if (!pass.isReported && !entry.isOffline) this.note('unreported guest');
  }

  /** Returns null if the gate refuses the scan. */
  private scan(guest: Guest, action: GateAction, kiosk: number, clerk: string, isUndone = false): Scan | null {
    const { evening } = this.site;
    const { pass } = guest;
    const [outage, isManual] = [this.outages.get(kiosk), this.dice.chance(0.1)];
    evening.now += SCAN_MS;
    const fields = { op: 'admit', action, ...pass.code, event: pass.event, gate: pass.event, ...(isManual && { manual: true }) };
    const command = this.site.toCommand({ ...fields, ...(outage && { issued: outage.state.applied }) }, { kiosk, clerk }) as AdmitCommand;
    const [at, round, isOffline] = [evening.now, this.listRounds(pass.event).length - 1, outage !== undefined];
    const scan = { guest, pass, round, action, at, kiosk, clerk, isManual, isOffline, isUndone, wasValid: false };
    const outcome = outage === undefined ? this.site.submit(command) : outage.ledger.planCommand(command, at, []);
    evening.now += SCAN_MS;
    if ('message' in outcome) {
      if (!isOffline && pass.isValid && this.hasReportedAll) throw new Error(`a connected gate refuses a guest: ${outcome.message}`);
      return null;
    }
    if ('t' in outcome) {
      outage!.ledger.add(outcome);
      outage!.reports.push({ scan, command: outcome.command });
    } else this.noteLogged(scan);
    this.scans.push(scan);
    this.note(`${isOffline ? 'offline ' : ''}${{ in: 'entry', out: 'exit', undo: 'undo' }[action]}`);
    return scan;
  }

  private noteLogged(scan: Scan): void {
    const { action, pass, guest, isUndone, round } = scan;
    scan.wasValid = pass.isValid;
    if (action !== 'in' || isUndone) return;
    guest.hadValidEntry ||= pass.isValid;
    if (!pass.isValid) this.note('invalid entry');
    if (round < this.listRounds(pass.event).length - 1) this.note('late report of an earlier day');
  }

  private cutOff(kiosk: number): void {
    if (this.outages.has(kiosk)) return;
    const shop = new ShopState(structuredClone(this.site.evening.shop.snapshot()));
    this.outages.set(kiosk, { state: shop, ledger: new Ledger(() => shop, []), reports: [], rained: new Set() });
  }

  /** Reports scans of any gates, in any order, except that a gate reports the scans of one pass oldest first. */
  private report(limit: number): void {
    for (let count = 0; count < limit && !this.hasReportedAll; count += 1) {
      const outage = this.dice.pick([...this.outages.values()].filter(({ reports }) => reports.length > 0));
      const { pass } = this.dice.pick(outage.reports).scan;
      const report = outage.reports.find(({ scan }) => scan.pass === pass)!;
      outage.reports = outage.reports.filter((other) => other !== report);
      this.site.submit(report.command);
      this.noteLogged(report.scan);
    }
  }

  /** Imports a presale for the first event or the students for all, or a changed file of either. */
  private importList(): void {
    const { dice } = this;
    const takesPlaces = dice.chance(0.5);
    const current = this.lists.find((list) => list.takesPlaces === takesPlaces && !list.isErased);
    const list = current ?? this.createList(takesPlaces);
    const { id, name, events } = list;
    const codes = Array.from({ length: CODE_COUNT }, (_, code) => code).filter((code) => code === 0 || dice.chance(0.7));
    const toDigest = (code: number) => String(code).padStart(12, 'c');
    this.changeList(list, { kind: 'stage', draft: 'draft', isFirst: true, digests: codes.map(toDigest).join('') });
    this.changeList(list, { kind: 'change', events, takesPlaces, draft: { id: 'draft', count: codes.length } });
    const { shop, now } = this.site.evening;
    for (const code of codes.filter((other) => !list.passes.has(other))) {
      const pass = { kind: `list ${name}`, code: { list: id, number: shop.lists.findNumber(id, toDigest(code))! } };
      list.passes.set(
        code,
        events.map((event) => ({ ...pass, event, isValid: true, isReported: true })),
      );
    }
    for (const [code, passes] of list.passes) for (const pass of passes) pass.isValid = codes.includes(code);
    for (const event of this.events.filter((other) => events.includes(other.id)))
      if (now < Date.parse(event.ends) || !list.counts.has(event.id)) list.counts.set(event.id, codes.length);
    this.note(current === undefined ? 'import' : 'import again');
  }

  private createList(takesPlaces: boolean): List {
    const position = this.lists.length;
    const events = this.events.slice(0, takesPlaces ? 1 : undefined).map(({ id }) => id);
    const [id, name] = [String(position).padStart(16, 'a'), `${takesPlaces ? 'Presale' : 'Students'} ${position}`];
    const list = { id, name, events, takesPlaces, passes: new Map(), counts: new Map(), isErased: false };
    this.changeList(list, { kind: 'create', events, takesPlaces });
    this.lists.push(list);
    return list;
  }

  private eraseList(): void {
    const list = this.lists.find(({ isErased }) => !isErased);
    if (list === undefined) return;
    this.changeList(list, { kind: 'erase' });
    list.isErased = true;
    this.note('erase');
  }

  private changeList({ id, name }: List, action: object): void {
    const result = this.site.submit(this.site.toCommand({ op: 'list', list: id, name, action }, { kiosk: 2, clerk: 'mia' }));
    if (!result.ok) throw new Error(`list ${name}: ${result.message}`);
  }

  private note(happening: string): void {
    this.site.evening.happenings.add(happening);
  }
}
