import type { SaleView } from '../../../shared/api/service';
import type { KioskId, Slot } from '../../../shared/ballot';
import { isClearlyAfter } from '../../../shared/clocks';
import { type Command, findLoggedDefinition } from '../../../shared/commands';
import type { CommandResult } from '../../../shared/commands/results.format';
import type { BuyItem } from '../../../shared/commands/sales/buy.format';
import { PERMISSIONS } from '../../../shared/constants';
import type { Clerk } from '../../../shared/domain/clerks/clerks';
import type { EventList, EventState } from '../../../shared/domain/events/events';
import type { PackageSpec } from '../../../shared/domain/events/packageSpec';
import { groupByPackage } from '../../../shared/domain/events/packages';
import type { TicketCode } from '../../../shared/domain/gate/codes';
import type { RequestId } from '../../../shared/domain/ids';
import { supports } from '../../../shared/domain/site/features';
import { listKiosksIn, toKnownKey } from '../../../shared/domain/site/keys';
import type { VenueSettings } from '../../../shared/domain/site/site';
import type { Updates } from '../../../shared/domain/site/updates';
import type { MessageFields } from '../../../shared/i18n/messages';
import { invariant } from '../../../shared/invariant';
import { canonicalJson, sha256 } from '../../lib/hash';
import { mayStartEpoch } from '../formats/epochs';
import {
  type EpochRecord,
  getFirstGovernedSlot,
  type MembershipEntry,
  type Snapshot,
  type SnapshotPart,
  toMembershipEntry,
} from '../formats/snapshot';
import {
  type Bootstrap,
  type ConfigurationEntry,
  commandsIn,
  findSubmitter,
  type Member,
  type Recovery,
  type Value,
} from '../formats/values';
import { findChoices } from './choices';
import { Rows } from './collections/rows';
import { Inventory, Pool } from './events/pool';
import { Admissions } from './gate/admissions';
import { CodeDigests } from './gate/codeDigests';
import { GuestLists } from './gate/guestLists';
import { Scans } from './gate/scans';
import type { State } from './handler';
import { commandFingerprint, findHandler } from './handlers';
import { HashChain, INITIAL_HASH } from './hashChain';
import { toBookedRefund } from './money/shiftRefunds';
import { Shifts, toTransaction } from './money/shifts';
import {
  refuse,
  refuseCancelled,
  refuseExpired,
  refuseReusedId,
  refuseWithdrawnChange,
  unknownCategoryMessage,
  unknownEventMessage,
} from './refusals';
import { Reserves } from './reserves/reserves';
import { canStore, hasFingerprint, ResultTable, type StoredResult } from './resultTable';
import { Reversals } from './sales/reversals';
import {
  findTicketIndex,
  formatSaleId,
  hasSameItems,
  listSecrets,
  type Sale,
  Sales,
  toBuyResult,
  toSaleView,
  toSoldItems,
} from './sales/sales';
import { applyNewMembers } from './site/commands/change';
import { withholdStolenReserves } from './site/commands/roster';
import { LogTags } from './site/logTags';
import { Roster } from './site/roster';
import { mapTables, packHeader, type SnapshotHeader, TABLE_KINDS, type TableKind, unpackHeader } from './snapshotHeader';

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

interface RequestedItem {
  readonly n: number;
  readonly event?: string | undefined;
  readonly category?: string | undefined;
}

/** In hexadecimal digits. Every hello carries all epochs, so their hashes are cut to 128 bits. */
const EPOCH_HASH_LENGTH = 32;
const digestForEpoch = (value: unknown) => sha256(canonicalJson(value)).slice(0, EPOCH_HASH_LENGTH);

export type ResolvedItems =
  { readonly ok: true; readonly items: readonly BuyItem[] } | { readonly ok: false; readonly refusal: MessageFields };

/**
 * The replicated state machine, which applies the log. The same log must give the same state, results and hash at every kiosk, so this
 * class uses no clock, random numbers or locale, except in the wording of refusals, which is not hashed and decides nothing.
 *
 * Applying is total: every command that the log's schema accepts ends in a result or a refusal, in every state. A throw would stop all
 * kiosks alike. `total.test.ts` checks this with generated commands.
 *
 * The state includes the results of earlier requests, so that each request takes effect at most once (Ongaro's dissertation, section 6.3).
 */
export class ShopState implements State {
  readonly clerks: Map<string, Clerk>;
  resetCodeHash: string | null;
  updates: Updates | undefined;
  venueSettings: VenueSettings | null;
  readonly logTags: LogTags;
  readonly shifts: Shifts;
  readonly sales: Sales;
  readonly reversals: Reversals;
  readonly admissions: Admissions;
  readonly scans: Scans;
  readonly lists: GuestLists;
  readonly codeDigests: CodeDigests;
  readonly inventory: Inventory;
  readonly packages: Map<string, PackageSpec>;
  readonly reserves: Reserves;
  readonly roster: Roster;
  /** Oldest first; see `epochs.ts`. */
  epochs: readonly EpochRecord[];
  /** The results that never expire: those of successful membership changes and of commands that were executed offline. */
  private readonly permanentResults: ResultTable;
  /** The results that are neither permanent nor recorded in `sales`. Each is kept for RESULTS_KEPT_SLOTS slots. */
  private readonly recentResults: ResultTable;
  /** The row tables, keyed by their names in a snapshot. */
  private readonly tables: Readonly<Record<TableKind, Rows>>;
  private readonly membership: MembershipEntry[];
  private slot: Slot;
  private time: number;
  private readonly chain: HashChain;
  private version: number;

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
    this.version = header.version;
    this.venueSettings = header.locality;
    this.membership = [...header.membership];
    this.inventory = new Inventory(
      header.pools.map((state) => Pool.restore(state)),
      header.time,
    );
    this.packages = new Map(header.packages?.map((spec) => [spec.id, spec]));
    this.clerks = new Map(header.clerks.map((record) => [record.id, record]));
    this.resetCodeHash = header.resetCodeHash ?? null;
    this.updates = header.updates;
    this.logTags = new LogTags(header.logTags);
    this.shifts = new Shifts(
      header.openShifts,
      header.lastShift,
      this.tables.shifts,
      new Map(header.reportedSince),
      header.corrections,
      header.recounts,
    );
    this.reserves = new Reserves(this.inventory, header.reserves);
    this.roster = new Roster(header.roster);
    this.epochs = header.epochs;
    this.sales = new Sales(
      this.inventory.pools,
      () => this.venueSettings!.currency,
      this.logTags,
      this.tables.sales,
      header.replacements,
      new Map(header.references),
    );
    this.reversals = new Reversals(this.tables.undone, (row) => this.sales.readReportFields(row));
    for (const row of this.reversals.listCancelledAfterClose()) {
      const sale = this.sales.read(row);
      this.shifts.subtractSale(sale.shift, toTransaction(sale, header.locality!.currency));
    }
    for (const refund of this.reversals.unpaid.filter(({ afterClose }) => afterClose)) {
      const sale = this.sales.read(refund.sale);
      this.shifts.addUnpaid(sale.shift, toBookedRefund(this, sale, refund));
    }
    this.admissions = new Admissions(this.tables.admissions);
    this.scans = new Scans(this.tables.scans);
    this.lists = new GuestLists(header.lists ?? [], this.tables.lists);
    this.codeDigests = new CodeDigests(this.tables.digests);
    this.permanentResults = new ResultTable(Number.POSITIVE_INFINITY, this.tables.lasting);
    this.recentResults = new ResultTable(RESULTS_KEPT_SLOTS, this.tables.refusals);
  }

  /** Returns a snapshot of the state after the last applied slot. Applying more slots does not affect it. */
  snapshot(): Snapshot {
    const tableParts = TABLE_KINDS.flatMap((kind) => this.tables[kind].freeze().map((bytes): SnapshotPart => ({ kind, bytes })));
    const reserves = this.reserves.state();
    const reportedSince = [...this.shifts.reportedSince];
    const header: SnapshotHeader = {
      slot: this.slot,
      time: this.time,
      hash: this.hash,
      version: this.version,
      locality: this.venueSettings,
      pools: this.inventory.pools.map((pool) => pool.state()),
      ...(this.packages.size === 0 ? {} : { packages: [...this.packages.values()] }),
      membership: this.membership,
      ...(this.logTags.all.length === 0 ? {} : { logTags: this.logTags.all }),
      clerks: [...this.clerks.values()],
      ...(this.resetCodeHash === null ? {} : { resetCodeHash: this.resetCodeHash }),
      ...(this.updates && { updates: this.updates }),
      openShifts: this.shifts.openShifts,
      lastShift: this.shifts.lastShiftNumber,
      ...(this.shifts.corrections.length === 0 ? {} : { corrections: [...this.shifts.corrections] }),
      ...(this.shifts.recounts.length === 0 ? {} : { recounts: this.shifts.recounts }),
      ...(reserves === null ? {} : { reserves }),
      ...(reportedSince.length === 0 ? {} : { reportedSince }),
      roster: this.roster.state(),
      epochs: this.epochs,
      ...(this.sales.replacements.length === 0 ? {} : { replacements: this.sales.replacements }),
      ...(this.sales.references.size === 0 ? {} : { references: [...this.sales.references] }),
      ...(this.lists.all.length === 0 ? {} : { lists: this.lists.all }),
      firstRows: mapTables((kind) => this.tables[kind].first),
    };
    return { slot: this.slot, hash: this.hash, parts: [...packHeader(header), ...tableParts] };
  }

  /** Every list of members that the site has had, oldest first. A replica that starts from a snapshot needs them. */
  get memberships(): readonly MembershipEntry[] {
    return this.membership;
  }

  get members(): readonly Member[] {
    return this.membership.at(-1)?.members ?? [];
  }

  isMember(incarnation: string): boolean {
    return this.members.some((member) => member.incarnation === incarnation);
  }

  wasEverMember(kiosk: KioskId): boolean {
    return this.membership.some(({ members }) => members.some((member) => member.node === kiosk));
  }

  /** Reports whether an incarnation's vote has gone to another one with the same key. It never gets one again. */
  isReplaced({ node, incarnation }: Pick<Member, 'node' | 'incarnation'>): boolean {
    const holders = this.membership.flatMap(({ members }) => members.filter((member) => member.node === node));
    return holders.at(-1)?.incarnation !== incarnation && holders.some((holder) => holder.incarnation === incarnation);
  }

  /**
   * Returns the owner of a sale, or null if it has none. The owner is the selling kiosk's incarnation at the time the sale entered the log.
   */
  findOwner({ own, slot, kiosk }: Sale): string | null {
    const members = own ? this.membership.findLast((entry) => entry.slot <= slot)!.members : [];
    return members.find((member) => member.node === kiosk)?.incarnation ?? null;
  }

  /**
   * Returns how many reserves the members may hold at once. This is two per member, because a kiosk borrows a new reserve
   * before it returns the old one.
   */
  maxReserves({ members }: MembershipEntry): number {
    return members.length * 2;
  }

  get commandsVersion(): number {
    return this.version;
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
    // This comes first, because the entry may be the next configuration.
    const isInForce = slot > 1 && slot === getFirstGovernedSlot(this.membership.at(-1)!);
    if (isInForce) this.roster.finishRetirement(slot);
    const results = this.execute(slot, value);
    this.chain.add(slot, value, results);
    const haveKiosksChanged = kiosksBefore !== null && kiosksBefore !== this.kiosksDigest;
    if (isInForce || value.kind === 'configuration' || value.kind === 'recovery' || haveKiosksChanged) this.startEpoch();
    return results;
  }

  /** The hash covers part of the state as well as the log, because a false snapshot could come with the hash of the true log. */
  private startEpoch(): void {
    const epoch = {
      slot: this.slot,
      seed: digestForEpoch([this.hash, [...this.clerks.values()], this.resetCodeHash]),
      kiosks: this.kiosksDigest,
      revoked: this.roster.state().revocations.flatMap(({ kiosk, slot }) => (slot === this.slot ? kiosk : [])),
    };
    this.epochs = [...this.epochs, { ...epoch, hash: digestForEpoch(epoch) }];
  }

  /** Whether each epoch matches its hash, and the newest has this state's kiosks. Only a forged snapshot can make that false. */
  get matchesEpochs(): boolean {
    const isSound = ({ hash, ...epoch }: EpochRecord) => epoch.slot <= this.applied && hash === digestForEpoch(epoch);
    return this.epochs.every(isSound) && (this.epochs.at(-1)?.kiosks ?? this.kiosksDigest) === this.kiosksDigest;
  }

  /** A digest of the keys and the members. It changes only with a new epoch. */
  get kiosksDigest(): string {
    return digestForEpoch([this.roster.state(), this.memberships]);
  }

  /** Returns the result of a command if it is already certain, or null if the command has to go through the log. */
  findKnownResult(command: Command): CommandResult | null {
    return this.findEarlierResult(command) ?? (this.isExpired(command) ? refuseExpired(command) : null);
  }

  /** Reports whether a command requires a newer commands version than the log has enabled. Some kiosks may not understand it. */
  requiresNewerVersion(command: Command): boolean {
    const { getMinVersion } = findLoggedDefinition(command.op);
    return (getMinVersion?.(command as never) ?? 1) > this.version;
  }

  events(): readonly EventState[] {
    const listsByEvent = new Map<string, EventList[]>();
    for (const { id, name, events } of this.lists.all)
      for (const { event, count, places } of events)
        listsByEvent.set(event, [...(listsByEvent.get(event) ?? []), { id, name, count, places }]);
    return this.inventory.pools.map((pool) => {
      const lists = listsByEvent.get(pool.spec.id);
      return lists === undefined ? pool.view() : { ...pool.view(), lists };
    });
  }

  /** Returns the committed sale with this id, such as 2.1, or null. */
  sale(id: string): SaleView | null {
    const sale = this.sales.find(id);
    return sale === null ? null : this.view(sale);
  }

  /** Returns every secret that a ticket has had, oldest first. Only the last one is valid. The list is empty if the sale is unknown. */
  ticketSecrets({ sale: id, event, number }: Omit<TicketCode, 'secret'>): readonly number[] {
    const sale = this.sales.find(id);
    return sale === null ? [] : listSecrets(sale, findTicketIndex(sale, event, number));
  }

  /** Returns a sale as screens and printers see it, with its refunds and admissions. */
  view(sale: Sale, findEntry = (ticketIndex: number) => this.admissions.find({ sale: sale.row, ticketIndex })): SaleView {
    const corrections = this.shifts.findCorrections(formatSaleId(sale));
    const view = toSaleView(sale, this.reversals.findBySale(sale.row), (ticketIndex) => findEntry(ticketIndex) ?? undefined);
    return corrections.length === 0 ? view : { ...view, corrections };
  }

  /** Returns an event's index in `inventory.pools`, or undefined if the event is unknown. Rows of sales refer to events by this index. */
  eventIndex(id: string): number | undefined {
    const index = this.inventory.pools.findIndex(({ spec }) => spec.id === id);
    return index === -1 ? undefined : index;
  }

  /** Returns the sale that a request made, or null if it made none. */
  findSaleByRequest(id: RequestId): SaleView | null {
    const sale = this.sales.findByRequest(id);
    return sale === null || sale.status === 'never' ? null : this.view(sale);
  }

  /**
   * Fills in the default event and category wherever an item omits them. A retry resolves to the same items as the first attempt, even if
   * the defaults have changed since.
   * @param now the time in ms since 1970
   * @param originalItems the items of the first attempt, if this is a retry
   */
  resolveItems(items: readonly RequestedItem[], now: number, originalItems: readonly BuyItem[] | null = null): ResolvedItems {
    const resolved: BuyItem[] = [];
    for (const [index, { n, event, category }] of items.entries()) {
      const originalItem = originalItems?.length === items.length ? originalItems[index] : undefined;
      if (
        originalItem?.n === n &&
        (event ?? originalItem.event) === originalItem.event &&
        (category ?? originalItem.category) === originalItem.category
      ) {
        resolved.push(originalItem);
        continue;
      }
      const pool = event === undefined ? this.inventory.findDefaultPool(now) : this.inventory.get(event);
      if (pool === undefined) return { ok: false, refusal: unknownEventMessage(event ?? '', this.inventory.ids) };
      const categoryId = category ?? pool.categories[0]?.id;
      if (categoryId === undefined || pool.indexOf(categoryId) === -1)
        return { ok: false, refusal: unknownCategoryMessage(pool, categoryId ?? '') };
      resolved.push({ event: pool.spec.id, category: categoryId, n });
    }
    return { ok: true, items: resolved };
  }

  /** Returns the items of the `buy` request with this id, without its packages, or null if that request is not in the log. */
  findItems(id: RequestId): readonly BuyItem[] | null {
    const sale = this.sales.findByRequest(id);
    if (sale?.status === 'never') return null;
    if (sale !== null)
      return toSoldItems({ items: groupByPackage(sale).singles }).map(({ event, category, n }) => ({ event, category, n }));
    const stored = this.findStoredResult(id);
    const choices = stored && findChoices(stored);
    return choices?.op === 'buy' ? choices.items : null;
  }

  findStoredResult(id: RequestId): StoredResult | null {
    return this.permanentResults.find(id, this.slot) ?? this.recentResults.find(id, this.slot);
  }

  private execute(slot: Slot, value: Value): readonly CommandResult[] {
    invariant((slot === 1) === (value.kind === 'bootstrap'), `a ${value.kind} in slot ${slot}: slot 1, and no other, founds the site`);
    const previousMembership = value.kind === 'batch' ? undefined : this.membership.at(-1);
    const membership = toMembershipEntry(
      slot,
      value,
      previousMembership === undefined ? null : { ...previousMembership, fromSlot: getFirstGovernedSlot(previousMembership) },
    );
    if (membership !== null) this.membership.push(membership);
    for (const { node: kiosk } of membership?.members ?? []) this.roster.endJoining(kiosk);
    switch (value.kind) {
      case 'bootstrap':
        this.bootstrap(value);
        return [];
      case 'no-op':
        return [];
      case 'recovery':
        this.logTags.add(slot, value.tag);
        this.holdBack(slot, value, this.roster.recover(value.members[0]!.node, value.keys, slot), previousMembership!);
        withholdStolenReserves(this, listKiosksIn(this.roster.keys, 'stolen'));
        return [];
      case 'version':
        this.version = Math.max(this.version, value.version);
        return [];
      case 'configuration':
        return [this.applyConfiguration(slot, value, membership !== null)];
      case 'batch':
        return value.commands.map((command, position) => this.applyOnce(slot, position + 1, command));
    }
  }

  /** Turns the selling order of each event round, and holds back what the kiosks that a recovery has left behind may have sold. */
  private holdBack(slot: Slot, { unseen }: Recovery, kiosks: KioskId[], before: MembershipEntry): void {
    const reserveCount = this.maxReserves(before);
    const items = this.inventory.pools.flatMap((pool) => {
      const item = pool.recover(unseen?.find(({ event }) => event === pool.spec.id)?.n, reserveCount);
      if (item === null || !supports(this, 'withholding')) return item ?? [];
      return { ...item, origin: { ranges: [...item.ranges], margin: (pool.spec.keep ?? 0) * reserveCount } };
    });
    if (items.length > 0)
      this.reserves.heldBack.all.push({ id: this.logTags.formatId(slot, 1), kiosks, since: this.time, state: 'open', items });
  }

  private bootstrap({ enrolments, events, locality, manager, version }: Bootstrap): void {
    this.roster.add(enrolments.map(toKnownKey), 1);
    this.version = version;
    this.venueSettings = locality;
    if (manager !== undefined) {
      const { resetCodeHash = null, ...record } = manager;
      this.clerks.set(manager.id, { ...record, permissions: [...PERMISSIONS], active: true });
      this.resetCodeHash = resetCodeHash;
    }
    for (const event of events) {
      invariant(this.inventory.get(event.id) === undefined, `event ${event.id} is founded twice`);
      this.inventory.add(new Pool(event));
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
}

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
