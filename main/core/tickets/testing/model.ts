import { createHash } from 'node:crypto';
import { isDeepStrictEqual } from 'node:util';
import type { Command } from '../../../../shared/commands';
import type { OfflineSalesReport } from '../../../../shared/commands/reserves/settle.format';
import type { AppliedRefusalReason, CommandResult } from '../../../../shared/commands/results.format';
import { UNDO_WINDOW_MS } from '../../../../shared/constants';
import type { SoldPackage } from '../../../../shared/domain/events/packageSpec';
import type { Payment, PaymentDetails } from '../../../../shared/domain/money/payment';
import type { ReserveSale, TicketNumbers } from '../../../../shared/domain/reserves/reserves';
import type { SoldItem } from '../../../../shared/domain/sales/sales';
import { KEY_STATES, type KeyRecord, type KeyState, KNOWN_KEYS_MAX } from '../../../../shared/domain/site/keys';
import type { EventSpec } from '../../../../shared/domain/site/site';
import { canonicalJson } from '../../../lib/hash';
import { ALPHA } from '../../../paxos';
import { assertRule } from '../../../simulator/violation';
import { commandsIn, type Value } from '../../formats/values';
import { deriveReserveId } from '../reserves/reserves';
import { ModelDeposits } from './modelDeposits';
import { ModelEvent } from './modelEvent';
import { admitGroup, moveCountedEntry } from './modelGroups';
import { ModelPackages, matchPackages } from './modelPackages';
import { type ModelScan, ModelVisits } from './modelVisits';
import { checkWithhold } from './modelWithheld';

type CommandOf<Op extends Command['op']> = Extract<Command, { op: Op }>;

/** The fields that a result must have. The real result has more, such as the text of a refusal. */
export type ExpectedResult = ({ readonly ok: true } | { readonly ok: false; readonly reason: AppliedRefusalReason }) &
  Readonly<Record<string, unknown>>;

/** Where a command is in the log: its slot, and its index in the batch, counting from 1. */
export interface Position {
  readonly slot: number;
  readonly index: number;
}

/** One of the results of a request. It applies from this position in the log until the next version. */
export interface ResultVersion extends Position {
  readonly result: ExpectedResult;
}

interface Ticket {
  readonly event: string;
  readonly category: string;
  /** The category's name at the time of the sale. */
  readonly categoryName: string;
  readonly number: number;
  /** The ticket's price in cents. */
  readonly price: number;
  /** The index of the sale item that this ticket belongs to. */
  readonly item: number;
  claims: number;
  returned: boolean;
  /** The ticket's last replacement: its new secret, and how many claims were for older codes. */
  replaced?: { readonly secret: number; readonly claims: number };
}

export interface ModelSale {
  readonly id: string;
  readonly requestId: string;
  readonly kiosk: number;
  readonly offline: boolean;
  /** The only incarnation that may print the sale's original tickets or cancel the sale; undefined if any kiosk may. */
  readonly owner: string | undefined;
  readonly tickets: readonly Ticket[];
  readonly packages: readonly SoldPackage[] | undefined;
  readonly shift: number | null;
  /** What the sale has taken from a hold. */
  readonly fromHold?: { readonly event: ModelEvent; readonly id: string; readonly n: number; readonly until: number } | undefined;
  readonly pickUp?: string | undefined;
  /** The kiosk that has claimed a ticket of a pick-up first, as long as any claim stands. */
  handedOverBy?: number | undefined;
  status: 'live' | 'cancelled' | 'void';
  payment: PaymentDetails;
  /** Set once the customer has got the check back. */
  isHandedBack?: true;
  readonly receipt: { claims: number };
  /** The results of the sale's request: first the original result, then one for each later change to the sale. */
  readonly results: ResultVersion[];
}

interface ModelList {
  readonly name: string;
  /** The events that it admits to, and all that it ever has. */
  events: readonly string[];
  readonly allEvents: Set<string>;
  takesPlaces: boolean;
  /** The number of each digest that it has ever been sent. */
  readonly numbers: Map<string, number>;
  listed: ReadonlySet<number>;
  isReplaced?: true;
  draft: { readonly id: string; readonly numbers: Set<number> } | null;
  isErased: boolean;
}

interface Request {
  /** Null if the request was cancelled before it arrived. */
  readonly fingerprint: string | null;
  readonly results: readonly ResultVersion[];
  readonly sale?: ModelSale;
}

/**
 * The reference model of the box office. It predicts the result of every command in a log, and shares no logic with the real state machine.
 * The property tests, the simulator and the nemesis all compare the product with it.
 *
 * Reserve sizes are a policy choice, so the model does not predict which numbers are lent and freed. It reads them from the result, and
 * checks that no number is ever more than one of free, lent and sold. It does not model the expiry of old requests, forged codes, the
 * dates of events or the limits on table sizes.
 */
export class Model {
  readonly events = new Map<string, ModelEvent>();
  readonly packages = new ModelPackages(this.events);
  private readonly deposits = new ModelDeposits();
  readonly sales = new Map<string, ModelSale>();
  /** The incarnation of each member. */
  members: Pick<ReadonlyMap<number, string>, 'get' | 'keys' | 'size'> = new Map();
  /** The entries that an offline gate accepted but the log refused. Each names its ticket, itself and its rival, as "kiosk time". */
  readonly conflicts: { readonly ticket: string; readonly scans: readonly string[] }[] = [];
  /** The state of the key that each number stands for. */
  readonly keyStates = new Map<number, KeyState>();
  readonly stolen = new Set<number>();
  /** The kiosks that were paired to vote, and still wait for their first vote. */
  readonly joining = new Set<number>();
  private readonly requests = new Map<string, Request>();
  /** The scans of each ticket, by "sale event number" or "list event number". */
  private readonly visits = new Map<string, ModelVisits>();
  readonly lists = new Map<string, ModelList>();
  /** How many codes of a list admit to an event, by "list event". */
  private readonly listCounts = new Map<string, number>();
  private readonly clerks = new Map<string, { isManager: boolean; active: boolean }>();
  private resetCodeHash: string | undefined;
  private turn: { kiosk: number; package: string; slot: number; at: number } | null = null;
  private failedPackage: string | null = null;
  private readonly shifts = new Map<
    number | null | undefined,
    { readonly kiosk: number; open: boolean; float: number; cash: number; inSafe?: number }
  >();
  private readonly dropsTakenBack = new Set<string>();
  private readonly reserves = new Map<string, { readonly kiosk: number; open: boolean }>();
  /** The tickets that an operator has declared unsold, each as "kiosk event number". The kiosk may still report them as sold. */
  private readonly writtenOff = new Set<string>();
  /** Every key of the log, including further keys of a number. */
  private readonly keys: KeyRecord['enrolment'][] = [];
  private readonly paired = new Set<number>();
  /** The kiosk whose key is revoked in slot `changesFrom`. */
  private retiring: number | null = null;
  /** Whether the entry that is being checked is a configuration. */
  private isConfiguration = false;
  /** The first slot in which the members may change again. */
  private changesFrom = 0;
  /** The smallest coin, in cents. */
  private coinCents = 1;
  private version = 1;
  /** The log's time, in ms since 1970. */
  private now = 0;
  /** The tag of the newest recovery. */
  private tag: string | undefined;
  private position: Position = { slot: 0, index: 0 };

  constructor(events: readonly EventSpec[] = []) {
    for (const event of events) this.events.set(event.id, new ModelEvent(event));
  }

  /**
   * Applies the next log entry, and compares the product's results with the predicted ones.
   * @throws Violation at the first difference
   */
  check(slot: number, value: Value, results: readonly CommandResult[]): void {
    this.isConfiguration = value.kind === 'configuration';
    if (this.retiring !== null && slot === this.changesFrom) this.revoke(this.retiring, 'retired');
    if (slot === this.changesFrom || value.kind === 'recovery') this.retiring = null;
    if ('members' in value && (value.kind !== 'configuration' || slot >= this.changesFrom)) {
      this.members = new Map(value.members.map(({ node: kiosk, incarnation }) => [kiosk, incarnation]));
      this.changesFrom = value.kind === 'configuration' ? slot + ALPHA : slot;
      for (const { node: kiosk } of value.members) this.joining.delete(kiosk);
    }
    if (value.kind === 'bootstrap' || value.kind === 'version') this.version = Math.max(this.version, value.version);
    if (value.kind === 'bootstrap') {
      for (const enrolment of value.enrolments) this.learnKey({ enrolment, state: 'known' });
      this.coinCents = value.locality.currency === 'CHF' ? 5 : 1;
      if (value.manager !== undefined) this.clerks.set(value.manager.id, { isManager: true, active: true });
      this.resetCodeHash = value.manager?.resetCodeHash;
      for (const event of value.events) this.events.set(event.id, new ModelEvent(event));
    }
    if (value.kind === 'batch' || value.kind === 'recovery') {
      const before = this.now;
      this.now = value.kind === 'batch' && value.setsTimeBack ? value.at : Math.max(before, value.at);
      for (const event of this.events.values()) {
        event.setTime(this.now, before);
        if (value.kind === 'recovery') event.sellsDownward = !event.sellsDownward;
      }
    }
    if (value.kind === 'recovery') {
      this.tag = value.tag;
      for (const key of value.keys) this.learnKey(key);
      for (const kiosk of this.keyStates.keys()) if (this.members.get(kiosk) === undefined) this.revoke(kiosk, 'left_behind');
    }
    for (const [index, command] of commandsIn(value).entries()) {
      const actual = results[index]!;
      // Paxos decides whether a configuration entry takes effect.
      const outcome = value.kind === 'configuration' && { outcome: actual.ok ? 'done' : 'change_pending' };
      const expected = this.execute({ ...command, ...outcome } as Command, { slot, index: index + 1 }, actual);
      if (matches(actual, expected)) continue;
      const verdict = expected.duplicate ? 'be a duplicate' : expected.ok ? 'succeed' : `be refused as ${expected.reason}`;
      const details = `expected ${JSON.stringify(expected)}, got ${JSON.stringify(actual)}`;
      assertRule(false, 'model', `${command.op} should ${verdict} (${command.requestId} in slot ${slot}): ${details}`);
    }
  }

  /**
   * Applies one command, and returns the result that it must have.
   * @param actual the product's result, which is only read for the commands that manage reserves
   * @throws Violation if such a command lends, sells or frees a number that it doesn't have
   */
  execute(command: Command, position: Position, actual: CommandResult): ExpectedResult {
    this.position = position;
    // `lend` and `settle` are idempotent, so their request ids are not recorded.
    if (command.op === 'lend' || command.op === 'settle') return this.run(command, actual);
    const latest = this.findResults(command).at(-1);
    if (latest !== undefined) return { ...latest.result, duplicate: true };
    // An offline command may enter the log both as a report and as the client's original request, but takes effect only once.
    const requestId = ('offline' in command && command.offline) || command.requestId;
    const attempt = this.findResults({ ...command, requestId }).at(-1)?.result;
    const result = attempt?.ok ? attempt : this.run(command, actual);
    for (const id of [command.requestId, requestId])
      if (result.reason !== 'lent' && !this.requests.has(id))
        this.requests.set(id, { fingerprint: fingerprint(command), results: [{ ...position, result }] });
    return { ...result, duplicate: attempt?.ok || undefined };
  }

  /** Returns every result that a client may have been given for this command so far, oldest first. It is empty for a new request. */
  findResults(command: Command): readonly ResultVersion[] {
    const request = this.requests.get(command.requestId);
    if (request === undefined) return [];
    if (request.sale ? isRetry(command, request.sale) : request.fingerprint === fingerprint(command)) return request.results;
    const reason = request.fingerprint !== null ? 'id_reused' : command.op === 'change' ? 'withdrawn' : 'cancelled';
    return [{ ...request.results[0]!, result: refuse(reason) }];
  }

  /** Counts the numbers of an event that are in open reserves, leaving out the reserves in `without`. */
  countLent(event: ModelEvent, without: readonly string[] = []): number {
    return [...event.lent.values()].filter((id) => this.reserves.get(id)?.open && !without.includes(id)).length;
  }

  private run(command: Command, actual: CommandResult): ExpectedResult {
    const submitter = ('importedBy' in command && command.importedBy) || command.kiosk;
    if (this.stolen.has(submitter) && !this.isConfiguration) return refuse('not_allowed');
    switch (command.op) {
      case 'buy':
        return this.buy(command);
      case 'hold':
        return this.hold(command);
      case 'cancel':
        return this.cancel(command);
      case 'void':
        return this.refund(command);
      case 'replace':
        return this.replace(command);
      case 'payment':
        return this.correctPayment(command);
      case 'paid':
        return this.sales.has(command.sale) ? this.succeed({ sale: command.sale }) : refuse('unknown_sale');
      case 'print':
      case 'confirm':
        return this.print(command);
      case 'admit':
        return command.group === undefined ? this.scan(command) : admitGroup(command, (scan, isTrial) => this.scan(scan, isTrial));
      case 'list':
        return this.manageList(command);
      case 'event':
        return this.manageEvent(command);
      case 'package': {
        const reason = this.packages.manage(command.action, this.now);
        return reason === null ? this.succeed({ package: command.action.id }) : refuse(reason);
      }
      case 'clerk':
        return this.manageClerk(command);
      case 'site':
        return this.succeed({});
      case 'merge':
        assertRule(command.facts.length === 0, 'model', 'the model has no facts: the tests of hand-ins compare them with the lost log');
        return this.succeed({ skipped: [] });
      case 'update':
        return this.update(command);
      case 'reset-code':
        if ([...this.stolen].some((kiosk) => this.members.get(kiosk) !== undefined)) return refuse('not_allowed');
        this.resetCodeHash = command.hash;
        return this.succeed({});
      case 'bank':
        return this.deposits.check(command, actual, this.shifts);
      case 'recount':
        return this.recount(command);
      case 'shift':
        return this.manageShift(command);
      case 'enrol':
        return this.enrol(command);
      case 'stolen':
        return this.recordTheft(command);
      case 'change':
        return this.change(command);
      case 'lend':
      case 'settle':
      case 'import':
      case 'write-off':
        return this.checkReserveResult(command, actual);
      case 'withhold':
        return checkWithhold(command.action, actual, this.events, this.reserves, this.writtenOff);
    }
  }

  private change({ change: { kind, kiosk }, outcome = 'not_allowed' }: CommandOf<'change'>): ExpectedResult {
    if (outcome === 'already') return { ok: true };
    if (outcome !== 'done') return refuse(outcome === 'needed' ? 'not_allowed' : outcome);
    if (kind === 'remove') this.joining.delete(kiosk);
    if (kind === 'retire' && this.isConfiguration) this.retiring = kiosk;
    else if (kind === 'retire') this.revoke(kiosk, 'retired');
    return { ok: true };
  }

  private enrol({ kiosk: issuer, enrolment, votes }: CommandOf<'enrol'>): ExpectedResult {
    const { kiosk, link, signing, by } = enrolment;
    if (this.isRevoked(issuer) || by !== issuer) return refuse('not_allowed');
    const holder = this.keys.find((key) => key.kiosk === kiosk);
    if (holder?.link === link && holder.signing === signing && this.paired.has(kiosk) && !this.isRevoked(kiosk)) return { ok: true };
    const isFull = [...this.keyStates.values()].filter((state) => state === 'known').length >= KNOWN_KEYS_MAX;
    if (holder !== undefined || this.hasKey(enrolment) || isFull) return refuse('not_allowed');
    this.learnKey({ enrolment, state: 'known' });
    this.paired.add(kiosk);
    if (votes) this.joining.add(kiosk);
    return { ok: true };
  }

  private recordTheft({ kiosk: issuer, kiosks }: CommandOf<'stolen'>): ExpectedResult {
    if (kiosks.includes(issuer)) return refuse('not_allowed');
    if (kiosks.some((kiosk) => !this.keyStates.has(kiosk))) return refuse('unknown_kiosk');
    const leavesNoMember = [...this.members.keys()].every((kiosk) => kiosks.includes(kiosk) || this.stolen.has(kiosk));
    if (this.isRevoked(issuer) || leavesNoMember) return refuse('not_allowed');
    if (kiosks.some((kiosk) => !this.stolen.has(kiosk))) this.resetCodeHash = undefined;
    for (const kiosk of kiosks) this.revoke(kiosk, 'stolen');
    return { ok: true };
  }

  /** A number stands for the first key that has it, so what is said about another key changes nothing. */
  private learnKey({ enrolment, state }: KeyRecord): void {
    const key = this.keys.find(({ link }) => link === enrolment.link) ?? enrolment;
    if (!this.keys.includes(key)) this.keys.push(key);
    if (!this.keyStates.has(key.kiosk)) this.keyStates.set(key.kiosk, 'known');
    if (state !== 'known' && this.keys.find(({ kiosk }) => kiosk === key.kiosk) === key) this.revoke(key.kiosk, state);
  }

  private revoke(kiosk: number, reason: KeyState): void {
    const state = this.keyStates.get(kiosk);
    if (state === undefined || KEY_STATES.indexOf(state) >= KEY_STATES.indexOf(reason)) return;
    this.keyStates.set(kiosk, reason);
    this.joining.delete(kiosk);
    if (reason !== 'stolen') return;
    this.stolen.add(kiosk);
    for (const reserve of this.reserves.values()) if (reserve.kiosk === kiosk) reserve.open = false;
  }

  private hasKey({ link, signing }: KeyRecord['enrolment']): boolean {
    return this.keys.some((key) => key.link === link || key.signing === signing);
  }

  private isRevoked(kiosk: number): boolean {
    return (this.keyStates.get(kiosk) ?? 'known') !== 'known';
  }

  private buy(command: CommandOf<'buy'>): ExpectedResult {
    const { requestId, kiosk, hold: holdId = '', shift = null, without } = command;
    const countTickets = (lines: readonly { readonly n: number }[]) => sum(lines, ({ n }) => n);
    const unpacked = this.packages.unpack(command.packages ?? [], countTickets(command.items), holdId, this.now);
    if (typeof unpacked === 'string') return refuse(unpacked);
    const { lines: items, packages } = unpacked;
    for (const item of command.items) {
      const event = this.events.get(item.event);
      if (event === undefined) return refuse('unknown_event');
      if (!event.isOnSale(this.now)) return refuse('closed');
      if (!event.categories.has(item.category)) return refuse('unknown_category');
      items.push({ ...item, price: this.category(item).price });
    }
    if ((command.expectsTickets ?? countTickets(items)) !== countTickets(items)) return refuse('price_changed');
    const quantities = new Map<ModelEvent, number>();
    for (const item of items) quantities.set(this.event(item), (quantities.get(this.event(item)) ?? 0) + item.n);
    if (holdId !== '' && ![...quantities.keys()].some(({ holds }) => holds.has(holdId))) return refuse('unknown_hold');
    const available = (event: ModelEvent) => event.available(event.holds.get(holdId)?.n);
    for (const [event, n] of quantities) {
      const remaining = available(event) + this.countLent(event, without);
      if (n > remaining) return { ...refuseShortage(remaining), remaining };
    }
    for (const item of items) {
      const { quota, sold } = this.category(item);
      const n = sum(items, (other) => (this.category(other) === this.category(item) ? other.n : 0));
      if (n > quota - sold) return refuseShortage(quota - sold);
    }
    const total = sum(items, (item) => item.n * item.price);
    if ((command.expects ?? total) !== total) return refuse('price_changed');
    const payment = this.pay(command.payment, total);
    if (payment === null) return refuse('not_paid');
    if (shift !== null && !this.shifts.get(shift)?.open) return refuse('no_shift');
    if ([...quantities].some(([event, n]) => n > available(event))) return refuse('lent');

    let fromHold: ModelSale['fromHold'];
    for (const [event, n] of quantities) {
      const { holds } = event;
      const hold = holds.get(holdId);
      if (hold !== undefined && this.version >= 4) fromHold = { event, id: holdId, n: Math.min(n, hold.n), until: hold.until };
      if (hold !== undefined && hold.n > n) hold.n -= n;
      else holds.delete(holdId);
    }
    const id = this.newId();
    const { pickUp } = command;
    const owner = pickUp === undefined ? command.own && this.members.get(kiosk) : undefined;
    const soldItems = items.map((item) => ({
      ...item,
      categoryName: this.category(item).name,
      tickets: this.event(item).sell(item.n, id),
    }));
    const sale = this.addSale(
      { id, requestId, kiosk, offline: false, owner, shift, payment, packages, fromHold, pickUp },
      soldItems,
      this.remaining(this.event(items[0]!)),
    );
    this.requests.set(requestId, { fingerprint: fingerprint(command), results: sale.results, sale });
    return sale.results[0]!.result;
  }

  private addSale(
    fields: Omit<ModelSale, 'tickets' | 'status' | 'receipt' | 'results'>,
    items: ReserveSale['items'],
    remaining: number,
  ): ModelSale {
    const { id, payment, shift, packages } = fields;
    const tickets = items.flatMap(({ event, category, categoryName, price, tickets: numbers }, item) =>
      numbers.map((number) => ({ event, category, categoryName, number, price, item, claims: 0, returned: false })),
    );
    for (const ticket of tickets) this.category(ticket).sold += 1;
    const total = totalPrice(tickets);
    this.addCash(shift, this.cashPart(payment, total));
    const result = this.succeed({ sale: id, items: toItems(tickets), packages, total, payment, shift, remaining, voided: undefined });
    const sale: ModelSale = { ...fields, tickets, status: 'live', receipt: { claims: 0 }, results: [{ ...this.position, result }] };
    this.sales.set(id, sale);
    return sale;
  }

  private hold({ action, without }: CommandOf<'hold'>): ExpectedResult {
    if (action.kind === 'release') {
      const findHold = ({ holds, lapsed }: ModelEvent) => holds.get(action.hold) ?? lapsed.get(action.hold);
      // The holds of a postponed event outlast their time.
      const event = [...this.events.values()].find((other) => other.holds.has(action.hold) || this.now < (findHold(other)?.until ?? 0));
      if (event === undefined) return refuse('unknown_hold');
      const { n } = findHold(event)!;
      for (const holds of [event.holds, event.lapsed]) holds.delete(action.hold);
      return this.succeed({ hold: action.hold, n, remaining: this.remaining(event) });
    }
    const event = this.events.get(action.event);
    if (event === undefined) return refuse('unknown_event');
    const { replaces: id = this.newId() } = action;
    if (action.replaces !== undefined && !event.holds.has(id)) return refuse('unknown_hold');
    if (!event.isOnSale(this.now)) return refuse('closed');
    const available = event.available() + (event.holds.get(id)?.n ?? 0);
    const remaining = available + this.countLent(event, without);
    if (action.n > remaining) return { ...refuseShortage(remaining), remaining };
    const until = Date.parse(action.until);
    if (until <= this.now || until > event.salesEnd) return refuse('too_late');
    if (action.n > available) return refuse('lent');
    event.holds.set(id, { n: action.n, until });
    return this.succeed({ hold: id, n: action.n, until: action.until, remaining: this.remaining(event) });
  }

  private cancel(command: Pick<CommandOf<'cancel'>, 'requestId' | 'target' | 'incarnation' | 'restoresHold'>): ExpectedResult {
    const { requestId, target, incarnation, restoresHold } = command;
    if (target === requestId) return refuse('not_allowed');
    const request = this.requests.get(target) ?? { fingerprint: null, results: [{ ...this.position, result: refuse('cancelled') }] };
    this.requests.set(target, request);
    const { sale, results } = request;
    if (!results.at(-1)!.result.ok) return this.succeed({ target, sale: null, items: [] });
    if (sale === undefined) return refuse('not_allowed');
    const { id, tickets, receipt, shift, payment } = sale;
    if (tickets.some(({ returned }) => returned)) return refuse('already_void');
    if (receipt.claims > 0 || tickets.some((ticket) => ticket.claims > 0 || this.isUsed(id, ticket))) return refuse('printed');
    if (sale.owner !== undefined && sale.owner !== incarnation) return refuse('printed');
    if (!this.addCash(shift, -this.cashPart(payment, totalPrice(tickets)))) return refuse('not_allowed');
    this.returnTickets(sale, tickets);
    const restored = restoresHold && this.restoreHold(sale, tickets);
    sale.status = 'cancelled';
    sale.results.push({ ...this.position, result: refuse('cancelled') });
    return this.succeed({ target, sale: id, items: toUnnamedItems(tickets), restored });
  }

  private refund({ sale: id, tickets: requestedTickets, manager, shift, restoresHold, ...said }: CommandOf<'void'>): ExpectedResult {
    const sale = this.sales.get(id);
    if (sale?.status !== 'live') return refuseReversedSale(sale);
    if (requestedTickets?.some((ticket) => findTicket(sale, ticket) === undefined)) return refuse('unknown_sale');
    const validTickets = sale.tickets.filter(({ returned }) => !returned);
    const matchedTickets = requestedTickets?.map((ticket) => findTicket(sale, ticket));
    const tickets = matchedTickets === undefined ? validTickets : sale.tickets.filter((ticket) => matchedTickets.includes(ticket));
    if (tickets.some(({ returned }) => returned)) return refuse('already_void');
    const usedTickets = tickets.filter((ticket) => this.isUsed(id, ticket));
    if (usedTickets.length > 0 && !manager) return refuse('already_used');
    const isHandedBack = sale.payment.kind === 'check' && tickets.length === sale.tickets.length && this.shifts.get(sale.shift)?.open;
    // The card part of a split payment is refunded first.
    const total = totalPrice(tickets);
    const cash = this.cashPart(sale.payment, totalPrice(validTickets)) - this.cashPart(sale.payment, totalPrice(validTickets) - total);
    const keepsCash = said.unpaid === true && !(said.cashTaken && cash > 0);
    const hasCard = sale.payment.kind === 'split' && totalPrice(validTickets) > sale.payment.given;
    const unpaid = keepsCash || hasCard ? said.unpaid : undefined;
    if (!keepsCash && !isHandedBack && shift !== undefined && !this.shifts.get(shift)?.open) return refuse('no_shift');
    if (!this.addCash(keepsCash ? sale.shift : shift, -cash)) return refuse('not_allowed');
    this.returnTickets(sale, tickets);
    const restored = restoresHold && this.restoreHold(sale, tickets);
    if (tickets.length === validTickets.length) {
      sale.status = 'void';
      this.updateResult(sale, { voided: true });
    }
    if (isHandedBack) sale.isHandedBack = true;
    const owed = (sale.payment.reference !== undefined && !isHandedBack && total) || undefined;
    const money = {
      total,
      refund: unpaid ? { cash: keepsCash ? 0 : cash, card: 0 } : { cash, owed, check: isHandedBack ? total : undefined },
      unpaid,
    };
    return this.succeed({ sale: id, items: toUnnamedItems(tickets), used: toUnnamedItems(usedTickets), ...money, restored });
  }

  /** Holds the returned tickets again, one by one, while the customer has fewer than the sale took from the hold. */
  private restoreHold({ id: sale, fromHold, tickets }: ModelSale, returned: readonly Ticket[]) {
    if (fromHold === undefined) return undefined;
    const { event, id, until } = fromHold;
    if (!event.holds.has(id) && (event.status === 'cancelled' || this.now >= until || event.lapsed.has(id))) return undefined;
    const ofEvent = tickets.filter((ticket) => this.event(ticket) === event);
    const freed = ofEvent.filter((ticket) => returned.includes(ticket) && !this.isUsed(sale, ticket));
    const kept = ofEvent.filter((ticket) => (returned.includes(ticket) ? !freed.includes(ticket) : !ticket.returned));
    let n = 0;
    for (; n < freed.length && kept.length + n < fromHold.n && event.available() > 0; n += 1)
      event.holds.set(id, { until, ...event.holds.get(id), n: (event.holds.get(id)?.n ?? 0) + 1 });
    return n === 0 ? undefined : { hold: id, n };
  }

  private replace({ sale: id, tickets: requestedTickets, seed }: CommandOf<'replace'>): ExpectedResult {
    const sale = this.sales.get(id);
    if (sale?.status !== 'live') return refuseReversedSale(sale);
    const tickets =
      requestedTickets?.flatMap((ticket) => findTicket(sale, ticket) ?? []) ?? sale.tickets.filter(({ returned }) => !returned);
    if (tickets.length < (requestedTickets?.length ?? 0)) return refuse('unknown_sale');
    if (tickets.some(({ returned }) => returned)) return refuse('already_void');
    if (sale.pickUp !== undefined && !this.isPickedUp(sale)) return refuse('not_allowed');
    for (const ticket of tickets) {
      const { status, reentry } = this.event(ticket);
      const visits = this.findVisits(id, ticket);
      if (status === 'cancelled') return refuse('cancelled');
      if (visits.lastEntry !== undefined && (visits.valid.at(-1)!.action === 'in' || !reentry)) return refuse('already_used');
    }
    for (const ticket of tickets) {
      ticket.claims ||= 1;
      const secret = createHash('sha256').update(`${seed} ${ticket.event} ${ticket.number}`).digest().readUInt32BE() || 1;
      ticket.replaced = { secret, claims: ticket.claims };
    }
    return this.succeed({ sale: id, items: toUnnamedItems(sale.tickets.filter((ticket) => tickets.includes(ticket))) });
  }

  /** Invalidates tickets and frees their numbers. The number of a used ticket is not sold again. */
  private returnTickets(sale: ModelSale, tickets: readonly Ticket[]): void {
    for (const ticket of tickets) {
      ticket.returned = true;
      if (this.isUsed(sale.id, ticket)) continue;
      this.event(ticket).free(ticket.number);
      this.category(ticket).sold -= 1;
    }
  }

  private correctPayment(command: CommandOf<'payment'>): ExpectedResult {
    const sale = this.sales.get(command.sale);
    if (sale?.status !== 'live') return refuseReversedSale(sale);
    if (sale.tickets.some(({ returned }) => returned)) return refuse('already_void');
    if (this.shifts.get(sale.shift)?.open === false) return refuse('no_shift');
    const total = totalPrice(sale.tickets);
    const payment = this.pay(command.payment, total);
    if (payment === null) return refuse('not_paid');
    if (!this.addCash(sale.shift, this.cashPart(payment, total) - this.cashPart(sale.payment, total))) return refuse('not_allowed');
    sale.payment = payment;
    this.updateResult(sale, { payment });
    return this.succeed({ sale: sale.id, total, payment });
  }

  private print(command: CommandOf<'print' | 'confirm'>): ExpectedResult {
    const sale = this.sales.get(command.sale);
    // A receipt can still be printed after a refund.
    if (sale === undefined || (command.op === 'print' && !command.receipt && sale.status !== 'live')) return refuseReversedSale(sale);
    const tickets = command.tickets.flatMap((ticket) => findTicket(sale, ticket) ?? []);
    if (tickets.length < command.tickets.length) return refuse('unknown_sale');
    const pages = command.receipt ? [sale.receipt] : tickets;
    if (command.op === 'print') {
      if (tickets.some(({ returned }) => returned)) return refuse('already_void');
      if (command.handOver && !command.receipt) {
        if (sale.tickets.every((ticket) => ticket.returned || this.event(ticket).status === 'cancelled')) return refuse('closed');
        const goesOn = sale.handedOverBy === command.kiosk && tickets.every(({ claims }) => claims === 0);
        const taken = sale.tickets.filter((ticket) => ticket.claims > 0 || this.isUsed(sale.id, ticket));
        const takesRest = command.after === taken.length && !tickets.some((ticket) => taken.includes(ticket));
        if (this.isPickedUp(sale) && !goesOn && !takesRest) return refuse('printed');
        if (sale.pickUp !== undefined) sale.handedOverBy = command.kiosk;
      }
      if (sale.pickUp !== undefined && !command.receipt) sale.handedOverBy ??= command.kiosk;
      // Only the sale's owner may print an original (copy 0). For any other kiosk, count the original as already claimed.
      if (sale.owner !== undefined && sale.owner !== command.incarnation) for (const ticket of tickets) ticket.claims ||= 1;
      return this.succeed({ sale: sale.id, copies: pages.map((page) => page.claims++) });
    }
    if (tickets.some(({ claims }) => claims === 0)) return refuse('not_allowed');
    // If the newest copy of a page never came out of the printer, its claim is released, unless that page had an old code.
    for (const [index, page] of pages.entries())
      if (command.missing?.[index] === page.claims - 1 && page.claims > (tickets[index]?.replaced?.claims ?? 0)) page.claims -= 1;
    if (sale.tickets.every(({ claims }) => claims === 0)) sale.handedOverBy = undefined;
    return this.succeed({ sale: sale.id });
  }

  private isPickedUp({ id, pickUp, handedOverBy, tickets }: ModelSale): boolean {
    return pickUp !== undefined && (handedOverBy !== undefined || tickets.some((ticket) => this.isUsed(id, ticket)));
  }

  /** Returns why a scanned ticket does not exist, or else why it is no longer valid and which ID it needs. */
  private findScanned(command: CommandOf<'admit'>): ExpectedResult | { revoked: ExpectedResult | null; fields: object } {
    const { event, number } = command;
    if (command.list !== undefined) {
      const list = this.lists.get(command.list);
      if (!list?.allEvents.has(event) || ![...list.numbers.values()].includes(number)) return refuse('bad_code');
      const isKept = command.onOtherList && this.findVisits(command.list, command).hasEntry;
      const isListed =
        (isKept || (list.listed.has(number) && list.events.includes(event))) && !(list.isErased && command.offline === undefined);
      return { revoked: isListed ? null : refuse('unlisted'), fields: { list: command.list, listName: list.name, check: null } };
    }
    const sale = this.sales.get(command.sale!);
    const ticket = sale && findTicket(sale, command);
    // A ticket that was sold offline is valid before its sale is reported.
    const isUnreported = sale === undefined && this.events.get(event)?.lent.has(number) === true;
    if (ticket === undefined && !isUnreported) return refuse('unknown_sale');
    if (ticket?.replaced !== undefined && ticket.replaced.secret !== command.secret) return refuse('replaced');
    const check = ticket !== undefined && this.category(ticket).checkId ? ticket.categoryName : null;
    return {
      revoked: ticket?.returned ? refuseReversedSale(sale) : null,
      fields: { sale: command.sale, check, unreported: isUnreported || undefined },
    };
  }

  /** Applies a scan. One that a gate has decided offline is recorded whatever the log thinks of it, and may be a conflict. */
  private scan(command: CommandOf<'admit'>, isTrial = false): ExpectedResult {
    const { action, event, number, gate, kiosk, clerk, manager, manual, issued } = command;
    const isReport = command.offline !== undefined;
    const at = !isReport || command.at > this.now + 60_000 ? this.now : command.at;
    const scan: ModelScan = {
      action,
      kiosk,
      clerk,
      at,
      slot: this.position.slot,
      knew: isReport ? issued : null,
      manual,
      isValid: true,
      byCount: action === 'in' ? command.group?.byCount : undefined,
    };
    const found = this.findScanned(command);
    const ticket = `${command.sale ?? command.list} ${event} ${number}`;
    const name = (other: ModelScan) => `${other.kiosk} ${other.at}`;
    const raise = (refusal: ExpectedResult) => {
      if (isReport && action === 'in') this.conflicts.push({ ticket, scans: [name(scan)] });
      return refusal;
    };
    const withdraw = (entries: readonly ModelScan[]) => {
      const index = this.conflicts.findLastIndex(
        (other) => other.ticket === ticket && entries.every((entry) => other.scans.includes(name(entry))),
      );
      if (index !== -1) this.conflicts.splice(index, 1);
    };
    if ('ok' in found && (!isReport || !this.events.has(event))) return raise(found);
    const { status, reentry, isPostponed, revalidated } = this.event(command);
    if (isReport && issued < revalidated.slot && at < revalidated.at) return 'ok' in found ? raise(found) : refuse('too_late');
    const visits = this.findVisits(command.sale ?? command.list!, command);
    const entryRefusal = (revoked: ExpectedResult | null) =>
      revoked ??
      (status === 'cancelled' ? refuse('cancelled') : null) ??
      (isPostponed && !isReport ? refuse('postponed') : null) ??
      (typeof gate === 'string' && gate !== event ? refuse('wrong_event') : null);
    const refusal = 'ok' in found ? found : action === 'in' ? entryRefusal(found.revoked) : null;
    if (refusal === null && command.sale !== undefined && command.group === undefined) this.moveCountedEntry(command.sale, command, scan);
    const last = visits.valid.at(-1);
    const findRival = () => (command.onOtherList && !isReport ? visits.findAnyRival(reentry) : visits.findRival(scan, reentry));
    const rival = action !== 'in' || refusal !== null ? undefined : findRival();
    const first = rival?.manual && { first: { slot: rival.slot, at: rival.at, kiosk: rival.kiosk, clerk: rival.clerk, manual: true } };
    const used = rival && { ...refuse('already_used'), ...first };
    const revoked = 'ok' in found ? null : found.revoked;
    if (!isReport) {
      if (refusal !== null || used !== undefined) return refusal ?? used!;
      if (action === 'out' && !reentry) return refuse('not_allowed');
      if (action === 'undo' && (revoked !== null || last?.action !== 'in')) return revoked ?? refuse('not_inside');
      if (action === 'undo' && !manager && (Math.abs(at - last!.at) > UNDO_WINDOW_MS || last!.clerk !== clerk)) return refuse('too_late');
    }
    if (isTrial) return this.succeed({});
    const unmatched = (action === 'out' && visits.inside === 0) || undefined;
    const list = 'ok' in found ? undefined : this.lists.get(command.list ?? '');
    const lacksPlace = revoked !== null || (list?.isErased && !list.isReplaced && status !== 'cancelled');
    if (isReport && action === 'in' && list?.takesPlaces && lacksPlace && !visits.hasEntry) {
      const { listPlaces } = this.event(command);
      listPlaces.set(command.list!, (listPlaces.get(command.list!) ?? 0) + 1);
    }
    const pairsBefore = visits.listDoubleEntries(reentry);
    if (action === 'undo') {
      const entry = visits.findUndone(scan);
      if (entry === undefined) return refuse('not_inside');
      if (entry.isValid && 'ok' in found) return found;
      // A ticket that was refunded after it was used stays used.
      visits.staysUsed ||= revoked !== null && command.sale !== undefined && visits.isUsed;
      visits.remove(entry);
      if (isReport && !entry.isValid) withdraw([entry]);
    } else visits.add({ ...scan, isValid: refusal === null });
    const pairs = isReport ? visits.listDoubleEntries(reentry) : pairsBefore;
    const lacks = (others: ModelScan[][]) => (pair: ModelScan[]) => !others.some(([a, b]) => a === pair[0] && b === pair[1]);
    pairsBefore.filter(lacks(pairs)).forEach(withdraw);
    this.conflicts.push(...pairs.filter(lacks(pairsBefore)).map((pair) => ({ ticket, scans: pair.map(name) })));
    if ('ok' in found || refusal !== null) return raise(refusal!);
    if (used !== undefined) return used;
    const inside = sum([...this.visits.values()], (other) => (other.event === event ? other.inside : 0));
    return this.succeed({ action, event, number, manual, inside, unmatched, ...found.fields });
  }

  private moveCountedEntry(id: string, ticket: Pick<Ticket, 'event' | 'number'>, scan: ModelScan): void {
    const members = (this.sales.get(id)?.tickets ?? []).filter(({ event, returned }) => event === ticket.event && !returned);
    if (!members.some(({ number }) => number === ticket.number)) return;
    const visits = members.map((member) => this.findVisits(id, member));
    moveCountedEntry(this.findVisits(id, ticket), visits, scan, this.event(ticket).reentry);
  }

  private findVisits(origin: string, { event, number }: Pick<Ticket, 'event' | 'number'>): ModelVisits {
    const key = `${origin} ${event} ${number}`;
    if (!this.visits.has(key)) this.visits.set(key, new ModelVisits(event));
    return this.visits.get(key)!;
  }

  /** The places of the codes pass to the new list at its events. At the others they are freed, as by erasing. */
  private replaceList(oldId: string, id: string): void {
    const [old, { events }] = [this.lists.get(oldId)!, this.lists.get(id)!];
    for (const event of old.allEvents) {
      const { listPlaces, status } = this.event({ event });
      const [places, count] = [listPlaces.get(oldId) ?? 0, this.listCounts.get(`${oldId} ${event}`) ?? 0];
      const used = [...old.numbers.values()].filter((number) => this.findVisits(oldId, { event, number }).hasEntry);
      if (events.includes(event)) listPlaces.set(id, Math.min(places, count)).set(oldId, Math.max(0, places - count));
      else if (status !== 'cancelled' || count === 0) listPlaces.set(oldId, old.takesPlaces ? used.length : 0);
    }
    Object.assign(old, { isErased: true, isReplaced: true });
  }

  /** Events have no dates here, so only a cancelled one keeps its figures when its list changes. */
  private manageList({ list: id, name, action, without }: CommandOf<'list'>): ExpectedResult {
    if ('events' in action && action.events.some((event) => !this.events.has(event))) return refuse('unknown_event');
    const list = this.lists.get(id);
    if (action.kind === 'create') {
      const [oldId, old] = [...this.lists].find(([, other]) => !other.isErased && other.name === name) ?? [];
      if (action.replaces !== undefined && old === undefined) return refuse('unknown_list');
      if (list !== undefined || oldId !== action.replaces) return refuse('not_allowed');
      const { events, takesPlaces } = action;
      const codes = { numbers: new Map(), listed: new Set<number>(), draft: null };
      this.lists.set(id, { name, events, allEvents: new Set(events), takesPlaces, ...codes, isErased: false });
      if (oldId !== undefined) this.replaceList(oldId, id);
      return this.succeed({ count: 0 });
    }
    if (list === undefined || list.isErased) return refuse('unknown_list');
    if (action.kind === 'stage') {
      if (action.isFirst) list.draft = { id: action.draft, numbers: new Set() };
      if (list.draft?.id !== action.draft) return refuse('not_allowed');
      for (const digest of action.digests.match(/.{12}/g)!) {
        if (!list.numbers.has(digest)) list.numbers.set(digest, 1 + sum([...this.lists.values()], ({ numbers }) => numbers.size));
        list.draft.numbers.add(list.numbers.get(digest)!);
      }
    }
    if (action.kind === 'stage' || action.kind === 'cards' || action.kind === 'decline') return this.succeed({ count: list.listed.size });
    const { events = list.events, takesPlaces = list.takesPlaces, draft } = action.kind === 'change' ? action : {};
    if (draft !== undefined && (draft.id !== list.draft?.id || draft.count !== list.draft.numbers.size)) return refuse('not_allowed');
    const listed = draft === undefined ? list.listed : list.draft!.numbers;
    const plans = [...new Set([...list.allEvents, ...events])].map((eventId) => {
      const event = this.event({ event: eventId });
      const before = event.listPlaces.get(id) ?? 0;
      const admits = (number: number) => action.kind === 'change' && events.includes(eventId) && listed.has(number);
      const isUsed = (number: number) => this.findVisits(id, { event: eventId, number }).hasEntry;
      const places = takesPlaces ? [...list.numbers.values()].filter((number) => admits(number) || isUsed(number)).length : 0;
      const isFrozen = event.status === 'cancelled' && this.listCounts.get(`${id} ${eventId}`);
      return { eventId, event, before, places: isFrozen ? before : places, isFrozen };
    });
    const shortfall = ({ event, before, places }: (typeof plans)[number]) => places - before - event.available();
    if (plans.some((plan) => shortfall(plan) > this.countLent(plan.event, without))) return refuse('not_enough');
    if (plans.some((plan) => shortfall(plan) > 0)) return refuse('lent');
    for (const { eventId, event, places, isFrozen } of plans) {
      event.listPlaces.set(id, places);
      list.allEvents.add(eventId);
      if (!isFrozen) this.listCounts.set(`${id} ${eventId}`, events.includes(eventId) ? listed.size : 0);
    }
    const countMissing = (from: ReadonlySet<number>, others: ReadonlySet<number>) =>
      [...from].filter((number) => !others.has(number)).length;
    const changes = { added: countMissing(listed, list.listed), removed: countMissing(list.listed, listed) };
    Object.assign(list, { events, takesPlaces, listed, isErased: action.kind === 'erase' }, draft && { draft: null });
    return this.succeed({ count: listed.size, ...changes });
  }

  private manageEvent({ action, without }: CommandOf<'event'>): ExpectedResult {
    if (action.kind === 'create') {
      if (this.events.has(action.event.id)) return refuse('not_allowed');
      this.events.set(action.event.id, new ModelEvent(action.event));
      return this.succeed({ event: action.event.id });
    }
    const event = this.events.get(action.event);
    if (event === undefined) return refuse('unknown_event');
    const { capacity = event.capacity } = action.kind === 'change' ? action : {};
    const shortfall = event.capacity - capacity - event.available();
    if (shortfall > 0) return refuse(shortfall > this.countLent(event, without) ? 'not_allowed' : 'lent');
    const reason = event.manage(action, this.now);
    if (reason === null && action.kind === 'revalidate') this.revalidate(action.event);
    return reason === null ? this.succeed({ event: action.event }) : refuse(reason);
  }

  /** Forgets an event's admissions, except that a refunded ticket stays used. */
  private revalidate(event: string): void {
    this.event({ event }).revalidated = { slot: this.position.slot, at: this.now };
    for (const [key, visits] of [...this.visits]) {
      if (visits.event !== event) continue;
      const [id = '', , number] = key.split(' ');
      const sale = this.sales.get(id);
      this.visits.delete(key);
      const ticket = sale && findTicket(sale, { event, number: Number(number) });
      if (ticket?.returned) this.findVisits(id, ticket).staysUsed = visits.isUsed;
    }
  }

  private update({ action, kiosk }: CommandOf<'update'>): ExpectedResult {
    let { turn, failedPackage } = this;
    if (turn !== null && this.members.get(turn.kiosk) === undefined) [turn, failedPackage] = [null, turn.package];
    if (action.kind === 'take-turn') {
      const restIsMajority = this.members.get(kiosk) !== undefined && this.members.size - 1 > this.members.size / 2;
      if (turn !== null || failedPackage === action.package || !restIsMajority) return refuse('not_allowed');
      turn = { kiosk, package: action.package, slot: this.position.slot, at: this.now };
    } else if (action.kind === 'end-turn') {
      if (turn === null || turn.kiosk !== kiosk || turn.slot !== action.turn) return refuse('not_allowed');
      if (Math.abs(this.now - turn.at) > 180_000) failedPackage = turn.package;
      turn = null;
    }
    this.turn = turn;
    this.failedPackage = failedPackage;
    return this.succeed({});
  }

  /** Adds or changes a clerk. At least one active manager must remain. */
  private manageClerk({ action, resetCodeHash }: CommandOf<'clerk'>): ExpectedResult {
    const before = this.clerks.get(action.target);
    const isReset = resetCodeHash !== undefined;
    if (isReset && !(resetCodeHash === this.resetCodeHash && before?.isManager && before.active)) return refuse('not_allowed');
    if (action.kind === 'add' && before !== undefined) return refuse('not_allowed');
    if (action.kind === 'change' && before === undefined) return refuse('unknown_clerk');
    const after = {
      isManager: action.permissions?.includes('clerks') ?? before!.isManager,
      active: action.kind === 'add' || (action.active ?? before!.active),
    };
    const others = [...this.clerks.values()].filter((clerk) => clerk !== before);
    if (![after, ...others].some(({ isManager, active }) => isManager && active)) return refuse('not_allowed');
    this.clerks.set(action.target, after);
    if (isReset) this.resetCodeHash = undefined;
    return this.succeed({ clerk: action.target });
  }

  private recount({ shift, counted }: CommandOf<'recount'>): ExpectedResult {
    return this.shifts.get(shift)?.open === false ? this.succeed({ shift, count: { counted } }) : refuse('not_allowed');
  }

  private manageShift({ action, kiosk }: CommandOf<'shift'>): ExpectedResult {
    const shifts = [...this.shifts.values()];
    if (action.kind === 'open') {
      if (shifts.some((shift) => shift.open && shift.kiosk === kiosk)) return refuse('not_allowed');
      this.shifts.set(shifts.length + 1, { kiosk, open: true, float: action.float, cash: action.float });
      return this.succeed({ shift: shifts.length + 1, expected: action.float });
    }
    const shift = this.shifts.get(action.shift);
    if (!shift?.open) return refuse('no_shift');
    if (action.kind === 'close') {
      shift.open = false;
      // A check that is not ticked off is expected in cash.
      for (const { id, shift: own, status, payment, isHandedBack, tickets } of this.sales.values())
        if (own === action.shift && payment.kind === 'check' && status !== 'cancelled' && !isHandedBack && !action.checks?.includes(id))
          shift.cash += totalPrice(tickets);
    } else if (action.kind === 'float') {
      if (!this.addCash(action.shift, action.float - shift.float)) return refuse('not_allowed');
      shift.float = action.float;
    } else if (action.kind === 'take-back') {
      const key = `${action.shift} ${action.drop}`;
      if (this.dropsTakenBack.has(key) || action.cents > (shift.inSafe ?? 0)) return refuse('not_allowed');
      this.dropsTakenBack.add(key);
      [shift.cash, shift.inSafe] = [shift.cash + action.cents, shift.inSafe! - action.cents];
    } else if (!this.addCash(action.shift, action.kind === 'in' ? action.cents : -action.cents)) return refuse('not_allowed');
    if (action.kind === 'drop') shift.inSafe = (shift.inSafe ?? 0) + action.cents;
    const closed = shift.open ? undefined : { z: shifts.filter(({ open }) => !open).length, tag: this.tag };
    return this.succeed({ shift: action.shift, expected: shift.cash, closed });
  }

  /** Validates the actual result of a reserve command, and applies it to the model. */
  private checkReserveResult(command: CommandOf<'lend' | 'settle' | 'import' | 'write-off'>, actual: CommandResult): ExpectedResult {
    if (!actual.ok) return command.op === 'write-off' ? refuse('not_allowed') : { ok: true };
    if (actual.op === 'lend' && actual.reserve !== null) {
      assertRule(!this.stolen.has(command.kiosk), 'stolen', `kiosk ${command.kiosk} borrows a reserve after its theft`);
      this.reserves.set(actual.reserve, { kiosk: command.kiosk, open: true });
      for (const { event, number } of listTickets(actual.lent)) {
        assertRule(this.event({ event }).isFree(number), 'no ticket twice', `ticket ${event} ${number} is lent, but is not free`);
        this.event({ event }).lent.set(number, actual.reserve);
      }
    }
    if (command.op === 'settle' && actual.op === 'settle') this.report(command.sales, actual, command.incarnation);
    if (command.op === 'import' && actual.op === 'import') this.importSale(command, actual);
    if ('reserve' in command && 'freed' in actual) {
      for (const ticket of listTickets(actual.freed)) {
        const isOwn = this.event(ticket).lent.get(ticket.number) === command.reserve;
        assertRule(isOwn, 'no ticket twice', `ticket ${ticket.event} ${ticket.number} is freed, but is not in reserve ${command.reserve}`);
        this.event(ticket).free(ticket.number);
        if (command.op !== 'write-off') continue;
        const isUnsold =
          command.soldUpTo !== 'stolen' && command.soldUpTo.some(({ event, upTo }) => event === ticket.event && upTo < ticket.number);
        assertRule(
          isUnsold,
          'no ticket twice',
          `ticket ${ticket.event} ${ticket.number} is freed, but the operator did not call it unsold`,
        );
        this.writtenOff.add(`${this.reserves.get(command.reserve)!.kiosk} ${ticket.event} ${ticket.number}`);
      }
      const reserve = this.reserves.get(command.reserve);
      if (reserve !== undefined && (command.op === 'write-off' || command.last)) reserve.open = false;
    }
    return { ok: true };
  }

  /** Records a handed-in sale, and the refunds and admissions that are new. It does not model a scan that was undone on one side only. */
  private importSale({ sale: submitted, history, keys = [] }: CommandOf<'import'>, actual: OfflineSalesReport): void {
    for (const { enrolment, state } of keys.filter((key) => !this.hasKey(key.enrolment)))
      this.learnKey({ enrolment, state: state === 'known' ? 'left_behind' : state });
    const isNew = !this.sales.has(submitted.sale);
    const { reversals = [], admissions = [] } = history ?? {};
    const isReleased = (index: number) =>
      isNew &&
      reversals.some(({ ticketIndexes }) => ticketIndexes.includes(index)) &&
      !admissions.some(({ ticketIndex }) => ticketIndex === index);
    this.report([submitted], actual, null, history && isReleased);
    const sale = this.sales.get(submitted.sale);
    assertRule(sale !== undefined || history === undefined, 'handed in', `sale ${submitted.sale} does not enter the log`);
    if (sale === undefined) return;
    for (const { ticketIndex, leftAt, byCount, ...stamp } of admissions) {
      const scan = { ...stamp, byCount: byCount === undefined ? undefined : (true as const) };
      const ticket = sale.tickets[ticketIndex]!;
      const visits = this.findVisits(sale.id, ticket);
      if (visits.hasScan(scan) || (visits.isUsed && this.event(ticket).reentry)) continue;
      if (!scan.byCount)
        this.moveCountedEntry(sale.id, ticket, { ...scan, action: 'in', slot: this.position.slot, knew: 0, isValid: true });
      const fields = { ...scan, slot: this.position.slot, knew: 0, isValid: !ticket.returned && !visits.isUsed };
      visits[scan.byCount ? 'addFirst' : 'add']({ ...fields, action: 'in' });
      if (leftAt !== undefined) visits.add({ ...fields, action: 'out', at: leftAt, byCount: undefined });
    }
    for (const { ticketIndexes, status, shift } of reversals) {
      const cash = () => this.cashPart(sale.payment, totalPrice(sale.tickets.filter(({ returned }) => !returned)));
      const cashBefore = cash();
      for (const [index, ticket] of sale.tickets.entries()) {
        if (ticket.returned || !ticketIndexes.includes(index)) continue;
        ticket.returned = true;
        if (this.isUsed(sale.id, ticket)) continue;
        this.category(ticket).sold -= 1;
        if (!isReleased(index)) this.event(ticket).freeze(ticket.number);
      }
      const drawer = this.shifts.get(status === 'void' ? shift : sale.shift);
      if (drawer?.open) drawer.cash += cash() - cashBefore;
      if (sale.status !== 'live' || !sale.tickets.every(({ returned }) => returned)) continue;
      sale.status = status;
      if (status === 'void') this.updateResult(sale, { voided: true });
      else sale.results.push({ ...this.position, result: refuse('cancelled') });
    }
  }

  /**
   * Records offline sales, whatever has happened to their events, quotas and shifts since.
   * @param incarnation the kiosk incarnation that reports the sales; null for an import
   * @param isReleased is given for a sale from another log, which may have any numbers. It tells, by its index, that a ticket takes none
   */
  private report(
    submitted: readonly ReserveSale[],
    { sales, notes }: OfflineSalesReport,
    incarnation: string | null,
    isReleased?: (index: number) => boolean,
  ): void {
    for (const loggedSale of sales) {
      const { sale: id, requestId, kiosk, clerk, items, payment, ...rest } = submitted.find(({ sale }) => sale === loggedSale.sale)!;
      assertRule(!this.sales.has(id), 'reported once', `sale ${id} enters the log twice`);
      const conflicts = new Set<string | null>();
      for (const ticket of listTickets(items).filter((_, index) => !isReleased?.(index))) {
        const isLent = this.reserves.get(this.event(ticket).lent.get(ticket.number) ?? '')?.kiosk === kiosk;
        const isOwn = isLent || isReleased !== undefined || this.writtenOff.has(`${kiosk} ${ticket.event} ${ticket.number}`);
        assertRule(isOwn, 'no ticket twice', `sale ${id} has ticket ${ticket.event} ${ticket.number}, which is not lent to kiosk ${kiosk}`);
        const lentTo = this.event(ticket).lent.get(ticket.number);
        const isFromReserve = this.members.get(kiosk) === incarnation && lentTo === deriveReserveId(id) && this.reserves.get(lentTo)?.open;
        if (!isFromReserve) this.event(ticket).endDoubts(ticket.number);
        conflicts.add(this.event(ticket).report(ticket.number, id));
      }
      // The kiosk may have sent the request before it went offline. If that attempt made a sale, the offline sale can replace it.
      const earlierRequest = this.requests.get(requestId);
      const note = notes.find(({ kind, sale }) => kind === 'replaced' && sale === id);
      if (note?.kind === 'replaced') {
        const isOwn = earlierRequest?.sale?.id === note.other && earlierRequest.sale.kiosk === kiosk && !earlierRequest.sale.offline;
        assertRule(
          isOwn && this.cancel({ requestId: '', target: requestId, incarnation: earlierRequest.sale?.owner }).ok,
          'replaced',
          `sale ${id} must not replace sale ${note.other}`,
        );
      }
      if (items.some((item) => this.event(item).surplus + this.countLent(this.event(item)) < 0)) conflicts.add('holds_short');
      for (const kind of ['sold_twice', 'capacity_raised', 'holds_short']) {
        const isNoted = notes.some((other) => other.kind === kind && other.sale === id);
        assertRule(
          isNoted === conflicts.has(kind),
          'conflicts listed',
          `sale ${id} ${isNoted ? 'must not have' : 'lacks'} the note ${kind}`,
        );
      }
      const shift = this.shifts.get(rest.shift)?.kiosk === kiosk ? rest.shift : null;
      const owner = this.members.get(kiosk) === incarnation ? incarnation : undefined;
      const sale = this.addSale(
        { id, requestId, kiosk, offline: true, owner, shift, payment, packages: rest.packages },
        items,
        rest.remaining,
      );
      assertRule(
        matches(loggedSale, { items: toItems(sale.tickets), total: totalPrice(sale.tickets) }),
        'reported once',
        `sale ${id} has changed`,
      );
      // The tickets count as printed if their print claims will not be reported.
      if (owner === undefined) for (const ticket of sale.tickets) ticket.claims = 1;
      const isIdFree = earlierRequest === undefined || (earlierRequest.fingerprint !== null && !earlierRequest.results[0]!.result.ok);
      if (isIdFree || note !== undefined)
        this.requests.set(requestId, { fingerprint: fingerprintItems(toItems(sale.tickets)), results: sale.results, sale });
    }
  }

  /** Returns how a total in cents was paid, or null if the payment does not fit it. The default is exact cash. */
  private pay(payment: Payment | undefined, total: number): PaymentDetails | null {
    const kind = payment?.kind ?? (total === 0 ? 'free' : 'cash');
    if (kind === 'free' && total > 0) return null;
    if (kind === 'card') return { kind, given: total, change: 0, rounding: 0 };
    if (payment !== undefined && 'reference' in payment)
      return { ...(total === 0 ? { kind: 'free' } : payment), given: total, change: 0, rounding: 0 };
    if (payment?.kind === 'split')
      return payment.cash < total && payment.cash % this.coinCents === 0 ? { kind, given: payment.cash, change: 0, rounding: 0 } : null;
    const due = this.round(total);
    const given = (payment?.kind === 'cash' ? payment.given : undefined) ?? due;
    return given < due ? null : { kind, given, change: given - due, rounding: due - total };
  }

  /** Returns how many cents of a payment stay in the drawer as cash. `total` is the price of the sale's unrefunded tickets. */
  private cashPart({ kind, given }: PaymentDetails, total: number): number {
    if (kind === 'card' || kind === 'check' || kind === 'invoice') return 0;
    return kind === 'split' && given < total ? given : this.round(total);
  }

  private round(cents: number): number {
    return Math.round(cents / this.coinCents) * this.coinCents;
  }

  /** Adds cents to the drawer of a shift, if it is open. Returns false, and changes nothing, if the drawer would be overdrawn. */
  private addCash(id: number | null | undefined, cents: number): boolean {
    const shift = this.shifts.get(id);
    if (!shift?.open) return true;
    if (shift.cash + cents < 0) return false;
    shift.cash += cents;
    return true;
  }

  private updateResult({ results }: ModelSale, fields: object): void {
    results.push({ ...this.position, result: { ...results.at(-1)!.result, ...fields } });
  }

  private isUsed(sale: string, { event, number }: Ticket): boolean {
    return this.visits.get(`${sale} ${event} ${number}`)?.isUsed ?? false;
  }

  private remaining(event: ModelEvent): number {
    return Math.max(0, event.surplus + this.countLent(event));
  }

  private event({ event }: { readonly event: string }): ModelEvent {
    return this.events.get(event)!;
  }

  private category(item: { readonly event: string; readonly category: string }) {
    return this.event(item).allCategories.get(item.category)!;
  }

  /** Sales and holds are named after the position of their command, and after the log if it has a tag. */
  private newId(): string {
    return `${this.position.slot}.${this.position.index}${this.tag === undefined ? '' : `.${this.tag}`}`;
  }

  private succeed(fields: object): ExpectedResult {
    return { ok: true, ...fields, slot: this.position.slot };
  }
}

/** Reports whether `actual` has all fields of `expected`, at any depth. Arrays must be equal, and undefined fields must be absent. */
export function matches(actual: unknown, expected: unknown): boolean {
  if (typeof expected !== 'object' || expected === null || Array.isArray(expected)) return isDeepStrictEqual(actual, expected);
  return Object.entries(expected).every(([key, value]) => matches((actual as Record<string, unknown> | undefined)?.[key], value));
}

/** Returns a text that is equal for two commands if one is a retry of the other. */
export function fingerprint(command: Command): string {
  if (command.op === 'buy') return fingerprintItems(command.items) + (command.packages ? canonicalJson(command.packages) : '');
  if (command.op === 'hold') return canonicalJson(['hold', { ...command.action, until: undefined }]);
  if (command.op === 'change') return canonicalJson(['change', command.change.kind, command.change.kiosk]);
  if (command.op === 'list') return canonicalJson([command.list, { ...command.action, draft: 0, digests: 0, isFirst: 0, rules: 0 }]);
  if (command.op === 'enrol') return canonicalJson({ ...command.enrolment, by: undefined, signature: undefined });
  if (command.op === 'recount') return canonicalJson([command.op, command.shift, command.counted, command.reason]);
  if (command.op === 'bank') return canonicalJson([command.op, { ...command.action, covers: undefined, until: undefined }]);
  if (command.op === 'stolen') return canonicalJson(command.kiosks);
  if (command.op === 'print' && command.handOver) return `hand-over ${command.after} ${fingerprint({ ...command, handOver: undefined })}`;
  if (command.op === 'admit' && command.group)
    return canonicalJson([command.action, command.sale, command.event, command.group.count ?? 0]);
  const fields: Readonly<Record<string, unknown>> = command;
  const keys = ['op', 'action', 'target', 'sale', 'tickets', 'receipt', 'missing', 'payment', 'event', 'number', 'reserve', 'soldUpTo'];
  return canonicalJson(
    [...keys, 'list', 'secret', 'hash', 'place', 'timeZone', 'region', 'unpaid', 'cashTaken'].map((key) => fields[key] ?? null),
  );
}

/** Reports whether a command asks for what a sale has. */
function isRetry(command: Command, { tickets, packages = [] }: ModelSale): boolean {
  if (command.op !== 'buy') return false;
  const lines = toItems(tickets);
  const events = lines.map(({ event }) => event);
  const packedCount = matchPackages(command.packages ?? [], packages, events);
  return packedCount !== null && fingerprintItems(lines.slice(packedCount)) === fingerprintItems(command.items);
}

export function listTickets(items: readonly TicketNumbers[]): { event: string; number: number }[] {
  return items.flatMap(({ event, tickets }) => tickets.map((number) => ({ event, number })));
}

function fingerprintItems(items: readonly Omit<SoldItem, 'categoryName' | 'tickets'>[]): string {
  return items.map(({ n, event, category }) => `${n} ${event}/${category}`).join(' + ');
}

function toItems(tickets: readonly Ticket[]): SoldItem[] {
  return [...new Set(tickets.map(({ item }) => item))].map((index) => {
    const group = tickets.filter(({ item }) => item === index);
    const { event, category, categoryName } = group[0]!;
    return { event, category, categoryName, n: group.length, tickets: group.map(({ number }) => number) };
  });
}

function toUnnamedItems(tickets: readonly Ticket[]) {
  return toItems(tickets).map(({ categoryName: _, ...item }) => item);
}

function findTicket({ tickets }: ModelSale, { event, number }: Pick<Ticket, 'event' | 'number'>): Ticket | undefined {
  return tickets.find((ticket) => ticket.event === event && ticket.number === number);
}

function totalPrice(tickets: readonly Ticket[]): number {
  return sum(tickets, ({ price }) => price);
}

function sum<T>(list: readonly T[], toAmount: (element: T) => number): number {
  return list.reduce((total, element) => total + toAmount(element), 0);
}

function refuse(reason: AppliedRefusalReason): ExpectedResult {
  return { ok: false, reason };
}

function refuseShortage(remaining: number): ExpectedResult {
  return refuse(remaining > 0 ? 'not_enough' : 'sold_out');
}

/** Refuses a command because its sale does not exist, was cancelled, or was refunded. */
function refuseReversedSale(sale: ModelSale | undefined): ExpectedResult {
  return refuse(sale === undefined ? 'unknown_sale' : sale.status === 'cancelled' ? 'cancelled' : 'already_void');
}
