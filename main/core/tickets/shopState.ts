import type { SaleView } from '../../../shared/api/service';
import type { KioskId, Slot } from '../../../shared/ballot';
import { isClearlyAfter } from '../../../shared/clocks';
import { type Command, findLoggedDefinition } from '../../../shared/commands';
import type { CommandResult } from '../../../shared/commands/results.format';
import type { BuyItem } from '../../../shared/commands/sales/buy.format';
import type { EventState } from '../../../shared/domain/events/events';
import type { TicketCode } from '../../../shared/domain/gate/codes';
import type { RequestId } from '../../../shared/domain/ids';
import { invariant } from '../../../shared/invariant';
import { mayStartEpoch } from '../formats/epochs';
import type { Snapshot, SnapshotPart } from '../formats/snapshot';
import { type ConfigurationEntry, commandsIn, findSubmitter, type Member, type Value } from '../formats/values';
import { Staff } from './clerks/state';
import { Rows } from './collections/rows';
import { listEvents, type RequestedItem, type ResolvedItems, resolveItems } from './events/queries';
import { bootstrapEvents, restoreEvents, saveEvents } from './events/state';
import { restoreGate, saveGate } from './gate/state';
import type { State } from './handler';
import { commandFingerprint, findHandler } from './handlers';
import { HashChain, INITIAL_HASH } from './hashChain';
import { beforeNewVersion, restoreMoney, saveMoney } from './money/state';
import { refuse, refuseCancelled, refuseExpired, refuseReusedId, refuseWithdrawnChange } from './refusals';
import { recoverReserves } from './reserves/recovery';
import { restoreReserves, saveReserves } from './reserves/state';
import { canStore, hasFingerprint, ResultTable, type StoredResult } from './resultTable';
import { type FindEntry, findItems, findOwner, findSaleByRequest, findSaleView, listTicketSecrets, viewSale } from './sales/queries';
import { hasSameItems, type Sale, toBuyResult } from './sales/sales';
import { restoreSales, saveSales } from './sales/state';
import { applyNewMembers } from './site/commands/change';
import { Site } from './site/state';
import { mapTables, packHeader, type SnapshotHeader, TABLE_KINDS, type TableKind, type Tables, unpackHeader } from './snapshotHeader';

/** How long the result of a command is kept, in slots. The results of sales and membership changes are kept permanently. */
export const RESULTS_KEPT_SLOTS = 100_000;
/** A command that was first issued more than this many slots ago is refused as `expired`, unless its result is known. */
export const EXPIRY_SLOTS = 50_000;

/** Recovers the client's original request from a command that a kiosk executed offline. Returns null for any other command. */
function toOriginalRequest(command: Command): Command | null {
  if (!('offline' in command) || command.offline === undefined) return null;
  const { offline: requestId, ...rest } = command;
  return { ...rest, requestId };
}

/**
 * The replicated state machine, which applies the log. The same log must give the same state, results and hash at every kiosk, so this
 * class uses no clock, random numbers or locale, except in the wording of refusals, which is not hashed and decides nothing.
 *
 * Applying is total: every command that the log's schema accepts ends in a result or a refusal, in every state. A throw would stop all
 * kiosks alike. `total.test.ts` checks this with generated commands.
 *
 * The state includes the results of earlier requests, so that each request takes effect at most once (Ongaro's dissertation, section 6.3).
 *
 * Each subject's folder has a `state.ts`, which restores and saves its part. This class only puts those parts together.
 */
export class ShopState implements State {
  readonly site: Site;
  readonly staff: Staff;
  readonly logTags: State['logTags'];
  readonly roster: State['roster'];
  readonly inventory: State['inventory'];
  readonly packages: State['packages'];
  readonly reserves: State['reserves'];
  readonly sales: State['sales'];
  readonly reversals: State['reversals'];
  readonly shifts: State['shifts'];
  readonly deposits: State['deposits'];
  readonly admissions: State['admissions'];
  readonly scans: State['scans'];
  readonly lists: State['lists'];
  readonly codeDigests: State['codeDigests'];
  /** The results that never expire: those of successful membership changes and of commands that were executed offline. */
  private readonly permanentResults: ResultTable;
  /** The results that are neither permanent nor recorded in `sales`. Each is kept for RESULTS_KEPT_SLOTS slots. */
  private readonly recentResults: ResultTable;
  /** The row tables, keyed by their names in a snapshot. */
  private readonly tables: Tables;
  private slot: Slot;
  private time: number;
  private readonly chain: HashChain;

  /** Creates an empty state, or restores one from a snapshot. It throws InvariantError if the snapshot is invalid. */
  constructor(snapshot: Snapshot | null = null) {
    const header: SnapshotHeader = snapshot === null ? EMPTY_HEADER : unpackHeader(snapshot);
    const restoreRows = (kind: TableKind) => {
      const chunks = (snapshot?.parts ?? []).filter((part) => part.kind === kind).map(({ bytes }) => bytes);
      return Rows.restore(chunks, header.firstRows[kind]);
    };
    this.tables = mapTables(restoreRows);
    this.slot = header.slot;
    this.time = header.time;
    this.chain = new HashChain(header.slot, header.hash);
    // Each subject is restored after those that it reads.
    this.site = new Site(header);
    ({ logTags: this.logTags, roster: this.roster } = this.site);
    this.staff = new Staff(header);
    ({ inventory: this.inventory, packages: this.packages } = restoreEvents(header));
    ({ reserves: this.reserves } = restoreReserves(header, this.inventory));
    ({ sales: this.sales, reversals: this.reversals } = restoreSales(header, this.tables, this));
    ({ shifts: this.shifts, deposits: this.deposits } = restoreMoney(header, this.tables, this));
    ({
      admissions: this.admissions,
      scans: this.scans,
      lists: this.lists,
      codeDigests: this.codeDigests,
    } = restoreGate(header, this.tables));
    this.permanentResults = new ResultTable(Number.POSITIVE_INFINITY, this.tables.lasting);
    this.recentResults = new ResultTable(RESULTS_KEPT_SLOTS, this.tables.refusals);
  }

  /** Returns a snapshot of the state after the last applied slot. Applying more slots does not affect it. */
  snapshot(): Snapshot {
    const tableParts = TABLE_KINDS.flatMap((kind) => this.tables[kind].freeze().map((bytes): SnapshotPart => ({ kind, bytes })));
    const header: Required<SnapshotHeader> = {
      slot: this.slot,
      time: this.time,
      hash: this.hash,
      firstRows: mapTables((kind) => this.tables[kind].first),
      ...this.site.save(),
      ...this.staff.save(),
      ...saveEvents(this),
      ...saveReserves(this),
      ...saveSales(this),
      ...saveMoney(this),
      ...saveGate(this),
    };
    return { slot: this.slot, hash: this.hash, parts: [...packHeader({ ...HEADER_ORDER, ...header }), ...tableParts] };
  }

  /** The last applied slot. */
  get applied(): Slot {
    return this.slot;
  }

  /** The log's time, in ms since 1970. It is the latest timestamp of any batch or recovery since a leader last set it back. */
  get now(): number {
    return this.time;
  }

  /**
   * The next deadline in ms since 1970, such as the end of sales or the expiry of a hold, or null if there is none. At that time the leader
   * proposes an empty batch, to advance the log's time.
   */
  get deadline(): number | null {
    const next = Math.min(this.inventory.deadline, this.reserves.findNextBanExpiry(this.time));
    return Number.isFinite(next) ? next : null;
  }

  /** The state hash after the last applied slot. */
  get hash(): string {
    return this.lazyHash()();
  }

  /** Returns the state hash after a recent slot, or null if that is too old or not applied yet. */
  findHash(slot: Slot): string | null {
    return this.chain.find(slot);
  }

  /** Returns a function that computes the state hash of the current slot, even if it is called after more slots are applied. */
  lazyHash(): () => string {
    return this.chain.lazyHash();
  }

  /** Takes the state hash of the last applied slot from a caller who has computed it. The state then lets go of that slot's entry. */
  adoptHash(hash: string): void {
    this.chain.adopt(hash);
  }

  /**
   * Applies the entry of the next slot.
   * @returns one result per command
   * @throws InvariantError if `slot` is not the next slot, or if the entry could not appear in a valid log
   */
  apply(slot: Slot, value: Value): readonly CommandResult[] {
    invariant(slot === this.slot + 1, `slot ${slot} is applied after slot ${this.slot}`);
    this.slot = slot;
    this.recentResults.expire(slot);
    if (value.kind === 'batch' && value.setsTimeBack) this.setTime(value.at);
    else if (value.kind === 'batch' || value.kind === 'recovery') this.setTime(Math.max(this.time, value.at));
    const kiosksBefore = commandsIn(value).some(mayStartEpoch) ? this.kiosksDigest : null;
    // The newest configuration takes over before the entry is applied, because the entry may be the next configuration.
    const isInForce = this.site.bringIntoForce(slot);
    const results = this.execute(slot, value);
    this.chain.add(slot, value, results);
    const haveKiosksChanged = kiosksBefore !== null && kiosksBefore !== this.kiosksDigest;
    if (isInForce || value.kind === 'configuration' || value.kind === 'recovery' || haveKiosksChanged) this.startEpoch();
    return results;
  }

  /** Starts an epoch whose hash covers the clerks as well as the log, because a false snapshot could come with the hash of the true log. */
  private startEpoch(): void {
    this.site.startEpoch(this.slot, [this.hash, [...this.clerks.values()], this.resetCodeHash]);
  }

  /** Returns the result of a command if it is already certain, or null if the command has to go through the log. */
  findKnownResult(command: Command): CommandResult | null {
    return this.findEarlierResult(command) ?? (this.isExpired(command) ? refuseExpired(command) : null);
  }

  /** Reports whether a command requires a newer commands version than the log has enabled. Some kiosks may not understand it. */
  requiresNewerVersion(command: Command): boolean {
    const { getMinVersion } = findLoggedDefinition(command.op);
    return (getMinVersion?.(command as never) ?? 1) > this.commandsVersion;
  }

  findStoredResult(id: RequestId): StoredResult | null {
    return this.permanentResults.find(id, this.slot) ?? this.recentResults.find(id, this.slot);
  }

  private execute(slot: Slot, value: Value): readonly CommandResult[] {
    invariant((slot === 1) === (value.kind === 'bootstrap'), `a ${value.kind} in slot ${slot}: slot 1, and no other, founds the site`);
    const membersBefore = this.members;
    const haveMembersChanged = this.site.addMembership(slot, value);
    switch (value.kind) {
      case 'bootstrap':
        this.site.bootstrap(value);
        this.staff.bootstrap(value);
        bootstrapEvents(this, value.events);
        return [];
      case 'no-op':
        return [];
      case 'recovery':
        recoverReserves(this, slot, value, this.site.recover(slot, value), membersBefore.length);
        return [];
      case 'version':
        beforeNewVersion(this, value.version);
        this.site.raiseVersion(value.version);
        return [];
      case 'configuration':
        return [this.applyConfiguration(slot, value, haveMembersChanged)];
      case 'batch':
        return value.commands.map((command, position) => this.applyOnce(slot, position + 1, command));
    }
  }

  /**
   * Records the result of a membership change. Unlike other commands, a membership change never expires, because it may have to wait a long
   * time for a new kiosk to catch up.
   * @param changed false if the entry has no effect, because it was chosen while another change was pending
   */
  private applyConfiguration(slot: Slot, { command }: ConfigurationEntry, changed: boolean): CommandResult {
    const storedResult = this.findEarlierResult(command);
    if (storedResult !== null) return { ...storedResult, duplicate: true };
    const result = applyNewMembers(this, command, changed, slot);
    this.storeResult(command, result);
    return result;
  }

  /** Applies a command at most once. A repeat gets the original result, and a request that is too old to deduplicate is refused. */
  private applyOnce(slot: Slot, index: number, command: Command): CommandResult {
    // `lend` and `settle` skip the checks for duplicates and expiry. Repeating them is harmless, and the kiosk that sent them may have been
    // offline for days.
    if (command.op === 'lend' || command.op === 'settle') return this.applyCommand(command, slot, index);
    const storedResult = this.findEarlierResult(command);
    if (storedResult !== null) return { ...storedResult, duplicate: true };
    const request = toOriginalRequest(command);
    if (request !== null) return this.applyReport(command, request, slot, index);
    const result = this.isExpired(command) ? refuseExpired(command) : this.applyCommand(command, slot, index);
    // Repeating a hand-in is harmless. Its result is not kept if it has very many notes, or if its sale has taken the command's id.
    if (result.ok && result.op === 'import' && (!canStore(result) || this.sales.findByRequest(command.requestId) !== null)) return result;
    // Store the result, with two exceptions. A successful buy is already recorded in `sales`. A `lent` refusal (the tickets are in
    // reserves) is not final, because the request will be retried.
    if (result.ok ? result.op !== 'buy' : result.reason !== 'lent') this.storeResult(command, result);
    return result;
  }

  /**
   * Applies a command that a kiosk executed offline and is now reporting. The command keeps its original time, unless that has not come yet.
   *
   * The kiosk may also have sent the client's original request before it went offline. Whichever of the two reaches the log first takes
   * effect, and the other gets the same result. However, if the original request was refused, the report is still applied.
   */
  private applyReport(report: Command, request: Command, slot: Slot, index: number): CommandResult {
    const storedResult = this.findEarlierResult(request);
    const dated = isClearlyAfter(report.at, this.time) ? { ...report, at: this.time } : report;
    const result = storedResult?.ok ? { ...storedResult, duplicate: true as const } : this.runHandler(dated, slot, index);
    if (storedResult === null && request.requestId !== report.requestId) this.storeResult(request, result);
    this.storeResult(report, result);
    return result;
  }

  /**
   * Returns the result of a request that was applied before, or null. This is the original result, updated if the sale has been reversed
   * since. If the id was used for a different command, the result is `id_reused`.
   */
  private findEarlierResult(command: Command): CommandResult | null {
    const sale = this.sales.findByRequest(command.requestId);
    if (sale !== null) {
      if (sale.status === 'never') return command.op === 'change' ? refuseWithdrawnChange() : refuseCancelled(command);
      if (command.op !== 'buy' || !hasSameItems(sale, command)) return refuseReusedId(command);
      if (sale.status === 'cancelled') return refuseCancelled(command);
      return toBuyResult(sale);
    }
    const stored = this.findStoredResult(command.requestId);
    if (stored === null) return null;
    return hasFingerprint(stored, commandFingerprint(command)) ? stored.result : refuseReusedId(command);
  }

  /** Stores the result of a command. It throws InvariantError if the request already has one. */
  private storeResult(command: Command, result: CommandResult): void {
    const { requestId } = command;
    invariant(
      this.sales.findByRequest(requestId) === null && this.findStoredResult(requestId) === null,
      `request ${requestId} takes effect a second time`,
    );
    const table = (command.op === 'change' && result.ok) || 'offline' in command ? this.permanentResults : this.recentResults;
    table.add(this.slot, requestId, commandFingerprint(command), result);
  }

  /** Runs a command's handler with the log's time, because the clock of the kiosk that issued the command may be wrong. */
  private applyCommand(command: Command, slot: Slot, index: number): CommandResult {
    return this.runHandler({ ...command, at: this.time }, slot, index);
  }

  /** A stolen kiosk's command can follow the theft in the log, if a leader that was cut off had proposed it. It is refused then. */
  private runHandler(command: Command, slot: Slot, index: number): CommandResult {
    const submitter = findSubmitter(command);
    if (this.roster.isStolen(submitter)) return refuse(command.op, 'not_allowed', 'kiosk_stolen', submitter);
    return findHandler(command).apply(this, command, slot, index);
  }

  /** Sets the log's time, forward or back. Whatever the time causes must be undone when it goes back, because a clock can be wrong. */
  private setTime(now: number): void {
    this.inventory.setTime(now);
    this.reserves.setTime(now, this.time);
    this.time = now;
  }

  private isExpired(command: Command): boolean {
    return this.slot > command.issued + EXPIRY_SLOTS && !('offline' in command);
  }

  // The rest only hands questions on to the subjects, where they are described.

  get clerks(): State['clerks'] {
    return this.staff.clerks;
  }

  get resetCodeHash(): State['resetCodeHash'] {
    return this.staff.resetCodeHash;
  }

  get venueSettings(): State['venueSettings'] {
    return this.site.venueSettings;
  }

  get updates(): State['updates'] {
    return this.site.updates;
  }

  get commandsVersion(): State['commandsVersion'] {
    return this.site.commandsVersion;
  }

  get memberships(): State['memberships'] {
    return this.site.memberships;
  }

  get members(): State['members'] {
    return this.site.members;
  }

  get epochs(): State['epochs'] {
    return this.site.epochs;
  }

  get kiosksDigest(): State['kiosksDigest'] {
    return this.site.kiosksDigest;
  }

  get matchesEpochs(): boolean {
    return this.site.matchesEpochs(this.slot);
  }

  isMember(incarnation: string): boolean {
    return this.site.isMember(incarnation);
  }

  wasEverMember(kiosk: KioskId): boolean {
    return this.site.wasEverMember(kiosk);
  }

  isReplaced(member: Pick<Member, 'node' | 'incarnation'>): boolean {
    return this.site.isReplaced(member);
  }

  events(): readonly EventState[] {
    return listEvents(this);
  }

  eventIndex(id: string): number | undefined {
    return this.inventory.findIndex(id);
  }

  resolveItems(items: readonly RequestedItem[], now: number, originalItems: readonly BuyItem[] | null = null): ResolvedItems {
    return resolveItems(this, items, now, originalItems);
  }

  sale(id: string): SaleView | null {
    return findSaleView(this, id);
  }

  view(sale: Sale, findEntry?: FindEntry): SaleView {
    return viewSale(this, sale, findEntry);
  }

  findSaleByRequest(id: RequestId): SaleView | null {
    return findSaleByRequest(this, id);
  }

  findItems(id: RequestId): readonly BuyItem[] | null {
    return findItems(this, id);
  }

  findOwner(sale: Sale): string | null {
    return findOwner(this, sale);
  }

  ticketSecrets(ticket: Omit<TicketCode, 'secret'>): readonly number[] {
    return listTicketSecrets(this, ticket);
  }
}

/** The fields of a header, in the order in which a snapshot has them. */
const HEADER_ORDER: Record<keyof SnapshotHeader, null> = {
  slot: null,
  time: null,
  hash: null,
  version: null,
  locality: null,
  pools: null,
  packages: null,
  membership: null,
  logTags: null,
  clerks: null,
  resetCodeHash: null,
  updates: null,
  openShifts: null,
  lastShift: null,
  corrections: null,
  recounts: null,
  takenBack: null,
  deposits: null,
  olderShifts: null,
  reserves: null,
  reportedSince: null,
  roster: null,
  epochs: null,
  replacements: null,
  references: null,
  keepers: null,
  lists: null,
  firstRows: null,
};

const EMPTY_HEADER: SnapshotHeader = {
  slot: 0,
  time: 0,
  hash: INITIAL_HASH,
  version: 1,
  locality: null,
  pools: [],
  membership: [],
  epochs: [],
  clerks: [],
  openShifts: [],
  lastShift: 0,
  firstRows: mapTables(() => 0),
};
