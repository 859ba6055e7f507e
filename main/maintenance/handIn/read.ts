import { stat } from 'node:fs/promises';
import path from 'node:path';
import type { z } from 'zod';
import type { Slot } from '../../../shared/ballot';
import type { Command } from '../../../shared/commands';
import { toScans } from '../../../shared/commands/gate/admit.format';
import { shortHashSchema } from '../../../shared/commands/handIn/merge.format';
import { type Fact, identifyFact } from '../../../shared/domain/handIn/facts';
import { HANDED_IN_KEYS_MAX } from '../../../shared/domain/handIn/handIn';
import type { ReserveSale } from '../../../shared/domain/reserves/reserves';
import { pickExtras } from '../../../shared/domain/sales/saleExtras';
import { type KeyRecord, mergeKeys } from '../../../shared/domain/site/keys';
import { formatId } from '../../../shared/i18n/ticketText';
import type { ScanRecord } from '../../core/formats/ledger';
import type { UndecidedEntry } from '../../core/formats/values';
import {
  countEntries,
  createRefundShiftFinder,
  type FindRefundShift,
  findRules,
  findVisit,
  formatSaleId,
  identifySoldTicket,
  isClaimedHere,
  Ledger,
  listFacts,
  listReserveNumbers,
  listUnreportedAdmissions,
  type Sale,
  type ShopReader,
  ShopState,
  toReserveItem,
  toTicketSaleId,
} from '../../core/tickets';
import {
  listLedgers,
  readHistory,
  readStoredLog,
  requireReadableFormat,
  type StoredLog,
  UNDECIDED_SLOTS_MAX,
} from '../../io/history/dataFolder';
import { readLedger, StorageError } from '../../io/storage';
import { impossibleDataError, isNewerData } from '../../io/storage/errors';
import { readOwner } from '../../io/storage/format';
import { LEDGER_FILE } from '../../io/storage/ledgerFile';
import { canonicalJson } from '../../lib/hash';
import { visitAll } from '../../lib/visitAll';
import { indexFacts, listVisits } from './facts/facts';
import {
  type HandedInLedger,
  type HandedInLog,
  type HandedInReserve,
  type HandedInSale,
  type HandIn,
  handedInLedgerSchema,
  handedInLogSchema,
  type Orphan,
  type OtherScan,
} from './handIn';
import { isUnreported } from './ledgers/ledgers';
import { listEffective, shortenHash, Trail } from './trail';

/** What a data folder or a backup has beside its chosen entries. */
export interface Unlogged {
  /** Its kiosk's offline work that is not in those entries. It has happened. */
  readonly ledgers: readonly HandedInLedger[];
  /** The sales and scans among that. A backup without `ledgers` has only these. */
  readonly sales: readonly ReserveSale[];
  readonly scans: readonly ScanRecord[];
  /** These only may have happened. */
  readonly undecided: readonly UndecidedEntry[];
}

export const NOTHING_UNLOGGED: Unlogged = { ledgers: [], sales: [], scans: [], undecided: [] };

/** Returns all offline work of a source as ledgers. The last one repeats a part of the others, unless the source is an old backup. */
export function toLedgers(file: string, uid: string, { ledgers, sales, scans }: Omit<Unlogged, 'undecided'>): HandedInLedger[] {
  const records = [{ t: 'begun' as const, uid }, ...sales.map((sale) => ({ t: 'sale' as const, sale })), ...scans];
  return [...ledgers, ...(records.length > 1 ? [{ file, records, missingRecords: [], missingSales: [] }] : [])];
}

export interface ReadOptions {
  /** Leaves the log out, because it may be false. */
  readonly ledgersOnly?: boolean;
  /** The machine's keyring, which may have more than the log. */
  readonly keys?: readonly KeyRecord[];
}

/**
 * Reads what a data folder has to hand in: its log and its ledger, also those that it has set aside. It changes nothing. What is
 * damaged is named in the result, and the rest is still read. A folder that is missing or empty gives an empty hand-in.
 * @throws StorageError if the folder has another version's format, or the system's error if it can't be listed
 */
export async function readHandIn(dataFolder: string, { ledgersOnly = false, keys }: ReadOptions = {}): Promise<HandIn> {
  const log = ledgersOnly ? await requireReadableFormat(dataFolder) : await readStoredLog(dataFolder);
  const { uid = '', shop = new ShopState(), undecided = [], unread = [] } = log ?? {};
  const trail = log ? await readTrail(log) : undefined;
  const handIn = await toHandIn(uid, shop, keys, { ...NOTHING_UNLOGGED, undecided }, dataFolder, trail);
  handIn.unread = [...new Set([...unread.map(({ folder }) => folder), ...handIn.unread])];
  for (const file of await listLedgers(dataFolder)) {
    const ledger = await readHandedInLedger(file, shop).catch((error: unknown) => (isNewerData(error) ? Promise.reject(error) : null));
    if (ledger === null) handIn.unread.push(file);
    else handIn.ledgers.push(ledger);
  }
  nameGuests(handIn, shop);
  // A kiosk begins its ledger before it borrows a reserve.
  const [owner, current] = [await readOwner(dataFolder), path.join(dataFolder, LEDGER_FILE)];
  const isGone = handIn.ledgers.every(({ records }) => records.length === 0) && !handIn.unread.includes(current);
  if (isGone && shop.reserves.open.some(({ kiosk }) => kiosk === owner?.kiosk)) handIn.unread.push(current);
  return handIn;
}

/** Reads the history up to the first entry that can't be read, since nothing has checked those that a snapshot covers. */
async function readTrail({ history, shop }: StoredLog): Promise<Trail> {
  const trail = new Trail();
  try {
    for await (const entry of readHistory(history)) {
      if (entry.slot > shop.applied || !shortHashSchema.safeParse(shortenHash(entry.hash)).success) break;
      trail.add(entry);
    }
  } catch {}
  return trail;
}

/**
 * Adds to a hand-in what its source has beside the entries that led to `shop`.
 * @param name the source's path. It counts as unread if an undecided entry can't be applied
 */
export async function addUnlogged(handIn: HandIn, name: string, shop: ShopReader, { undecided, ...work }: Unlogged): Promise<void> {
  const { log } = handIn;
  if (log === null) return;
  handIn.ledgers.push(...toLedgers(name, log.uid, work));
  if (undecided.length > 0 && !(await addUncertain(log, shop, undecided))) handIn.unread.push(name);
}

/** Applies undecided entries to a copy of a state, and adds what they did to `log`. Returns false if one can't be applied, or is beyond the bounds. */
async function addUncertain(log: HandedInLog, state: ShopReader, undecided: Unlogged['undecided']): Promise<boolean> {
  const { applied } = state;
  const shop = new ShopState(state.snapshot());
  const scans: OtherScan[] = [];
  const orphans: Orphan[] = [];
  const trail = new Trail();
  let isWhole = true;
  try {
    for (const { slot, value } of undecided) {
      while (shop.applied < Math.min(slot - 1, applied + 2 * UNDECIDED_SLOTS_MAX)) shop.apply(shop.applied + 1, { kind: 'no-op' });
      const results = shop.apply(slot, value);
      trail.add({ slot, value, results, hash: '' });
      scans.push(...listEffective({ value, results }).flatMap(([command]) => toOtherScan(command)));
      orphans.push(...value.commands.flatMap((command, index) => (results[index]?.ok ? [] : toOrphan(command, state))));
    }
  } catch {
    isWhole = false;
  }
  const sales: HandedInSale[] = [];
  await visitAll(Array(shop.sales.count).keys(), (row) => {
    const sale = shop.sales.read(row);
    if (sale.status === 'never' || shop.sales.findByRequest(sale.requestId)?.row !== row) return;
    const item = toHandedInSale(shop, sale, () => null, false, applied);
    if (row >= state.sales.count || item.history.reversals.length + item.history.admissions.length > 0) sales.push(item);
  });
  const { shape } = handedInLogSchema.shape.uncertain.unwrap();
  const [before, after] = [await indexFacts(listFacts(state)), await indexFacts(listFacts(shop))];
  const changed: Fact[] = [];
  await visitAll([...listFacts(shop)], (fact) => {
    const old = before.get(identifyFact(fact));
    const isChanged = canonicalJson(fact.value) !== canonicalJson(old?.value ?? null);
    const isNamed = isChanged && (findRules(fact).isNamedIfUncertain?.(fact, old === undefined, shop) ?? true);
    if (isNamed && (fact.value === null || canonicalJson(after.get(identifyFact(fact))) === canonicalJson(fact))) changed.push(fact);
  });
  for (const [key, fact] of before)
    if (!after.has(key) && findRules(fact).namesUncertainRemoval) changed.push({ ...fact, value: null } as Fact);
  const uncertain = {
    sales: await keepPossible(sales, shape.sales),
    admissions: await keepPossible(listAdmissionsByNumber(shop, applied), shape.admissions),
    facts: await keepPossible([...changed, ...trail.listMovements(shop).map(({ fact }) => fact)], shape.facts),
    reserves: await keepPossible(
      listReserves(shop).filter(({ id }) => state.reserves.get(id) === undefined),
      shape.reserves,
    ),
    scans: await keepPossible(scans, shape.scans),
    orphans: await keepPossible(orphans, shape.orphans),
  };
  if (Object.values(uncertain).some(({ length }) => length > 0)) log.uncertain = uncertain;
  return isWhole && uncertain.sales.length === sales.length;
}

/** Returns an exit or an undone scan, which the history of a sale does not show. Returns nothing for any other command. */
function toOtherScan(command: Command): OtherScan[] {
  if (command.op !== 'admit' || command.action === 'in') return [];
  const { requestId, action, list, event, kiosk, clerk, at } = command;
  return toScans(command).map(({ number }) => ({ requestId, action, event, number: list === undefined ? number : null, kiosk, clerk, at }));
}

/** Returns a scan, a refund or a payment edit whose sale the state lacks. It has failed here, but may have succeeded in the site's log. */
function toOrphan(command: Command, { sales }: ShopReader): Orphan[] {
  if (command.op !== 'admit' && command.op !== 'void' && command.op !== 'payment') return [];
  const { requestId, op, sale, kiosk, clerk, at } = command;
  return sale === undefined || sales.findAll(sale).length > 0 ? [] : [{ requestId, op, sale, kiosk, clerk, at }];
}

/** Returns the items that keep the bounds. A log may have others, which must not keep the rest from being handed in. */
async function keepPossible<T>(items: readonly T[], { element }: { element: z.ZodType }, onImpossible?: (item: T) => void): Promise<T[]> {
  const possible: T[] = [];
  await visitAll(items, (item) => (element.safeParse(item).success ? possible.push(item) : onImpossible?.(item)));
  return possible;
}

function listReserves({ reserves }: ShopReader): HandedInReserve[] {
  return reserves.all.flatMap((reserve) =>
    listReserveNumbers(reserve).map(({ event, tickets }) => ({ id: reserve.id, kiosk: reserve.kiosk, event, numbers: [...tickets] })),
  );
}

/** Says which codes the ledgers' scans of guests mean. Another log may have given them other numbers. */
function nameGuests({ log, ledgers }: HandIn, { lists }: ShopReader): void {
  if (log === null) return;
  log.guests = ledgers
    .flatMap(({ records }) => records.flatMap((record) => (record.t === 'command' && record.command.op === 'admit' ? record.command : [])))
    .flatMap(({ list, number }) =>
      list !== undefined && lists.hasNumber(list, number) ? { list, number, digest: lists.readDigest(number) } : [],
    );
}

/** Reads a single ledger file as a hand-in. Returns null if it is none. @throws StorageError if it has another version's format, or is beyond the bounds */
export async function readLedgerHandIn(file: string): Promise<HandIn | null> {
  const ledger = await readHandedInLedger(file, new ShopState()).catch((error: unknown) =>
    error instanceof StorageError ? Promise.reject(error) : null,
  );
  return ledger && { log: null, ledgers: [ledger], keys: [], unread: [] };
}

/**
 * Returns the hand-in of a log's state.
 * @param name the path of the data folder or backup that it comes from
 * @param trail of the entries that led to `shop`
 */
export async function toHandIn(
  uid: string,
  shop: ShopReader,
  keyring: readonly KeyRecord[] = [],
  unlogged = NOTHING_UNLOGGED,
  name = '',
  trail = new Trail(),
): Promise<HandIn> {
  const log = shop.applied === 0 ? null : await toLog(uid, shop, trail);
  const handIn: HandIn = { log, ledgers: [], keys: mergeKeys(shop.roster.keys, keyring).slice(0, HANDED_IN_KEYS_MAX), unread: [] };
  if (log === null) return handIn;
  await addUnlogged(handIn, name, shop, unlogged);
  nameGuests(handIn, shop);
  const { shape } = handedInLogSchema;
  log.sales = await keepPossible(log.sales, shape.sales, ({ sale }) => handIn.unread.push(`sale ${formatId(sale.sale)}`));
  for (const field of ['admissions', 'shifts', 'facts', 'visits', 'movements', 'reserves', 'withheld'] as const)
    Object.assign(log, { [field]: await keepPossible<unknown>(log[field], shape[field]) });
  return handIn;
}

/** A larger file is not imported. This is enough for tens of thousands of offline sales. */
const LEDGER_BYTES_MAX = 32_000_000;

/** Returns null unless the file is regular and of limited size, because reading a pipe or a device might never end. Throws as `readLedger` and `toHandedInLedger` do. */
export async function readHandedInLedger(file: string, shop: ShopReader): Promise<HandedInLedger | null> {
  const stats = await stat(file);
  return stats.isFile() && stats.size <= LEDGER_BYTES_MAX ? toHandedInLedger(file, await readLedger(file), shop) : null;
}

/** Returns what a log lacks of a ledger. @throws StorageError if that is beyond the bounds */
export function toHandedInLedger(file: string, contents: Awaited<ReturnType<typeof readLedger>>, shop: ShopReader): HandedInLedger {
  const { data, error } = handedInLedgerSchema.safeParse({
    file,
    // The log knows better what has become of the others, and a scan must not be handed in by both.
    records: contents.records.filter((record) => record.t === 'begun' || isUnreported(shop, record)),
    // A power cut tears only a record that nobody has relied on. But an interrupted copy looks the same.
    missingRecords: contents.tail === 'torn' ? [contents.records.length + 1] : contents.missing,
    missingSales: [...new Ledger(() => shop, contents.records).missingSales()],
  });
  if (error !== undefined) throw impossibleDataError(file, error);
  return data;
}

async function toLog(uid: string, shop: ShopReader, trail: Trail): Promise<HandedInLog> {
  const shifts = shop.shifts.list(null, Infinity);
  const findRefundShift = createRefundShiftFinder(shop);
  const sales: HandedInSale[] = [];
  /** The requests whose first sale was cancelled, because an offline sale replaced it. The site does the same if it has that sale. */
  const replaced = new Set<string>();
  await visitAll(Array(shop.sales.count).keys(), (row) => {
    const sale = shop.sales.read(row);
    if (sale.status === 'never') return;
    if (shop.sales.findByRequest(sale.requestId)!.row !== row) replaced.add(sale.requestId);
    else sales.push(toHandedInSale(shop, sale, findRefundShift, replaced.has(sale.requestId)));
  });
  return {
    uid,
    slot: shop.applied,
    hash: shortenHash(shop.hash),
    hashes: trail.hashes,
    sales,
    admissions: listAdmissionsByNumber(shop),
    shifts: shifts.map(({ shift, kiosk, openedAt }) => ({ shift, kiosk, openedAt })),
    facts: [...(await indexFacts(listFacts(shop))).values()],
    visits: await listVisits(shop),
    movements: trail.listMovements(shop),
    reserves: listReserves(shop),
    withheld: shop.inventory.pools.flatMap(({ spec, withheld }) =>
      (withheld.view().withheld ?? []).map(({ id, doubt, numbers }) => ({ id, doubt, event: spec.id, ranges: [...numbers] })),
    ),
    guests: [],
  };
}

function listAdmissionsByNumber(shop: ShopReader, afterSlot: Slot = 0): HandedInLog['admissions'] {
  return listUnreportedAdmissions(shop).flatMap(({ admission: { slot, ...admission }, ...ticket }) =>
    slot > afterSlot ? { ...ticket, ...admission } : [],
  );
}

/** @param afterSlot the history has only what happened after this slot */
export function toHandedInSale(
  shop: ShopReader,
  sale: Sale,
  findRefundShift: FindRefundShift,
  gaveUp: boolean,
  afterSlot: Slot = 0,
): HandedInSale {
  const { row, requestId, kiosk, clerk, at, shift, secret, payment, remaining } = sale;
  const items = sale.items.map(toReserveItem);
  const reversals = shop.reversals
    .findBySale(row)
    .filter(({ slot }) => slot > afterSlot)
    .map(({ sale: _, afterClose: __, slot, ticketIndexes, ...reversal }) => ({
      ...reversal,
      ticketIndexes: [...ticketIndexes],
      shift: findRefundShift(sale, { ...reversal, slot }),
    }));
  const admissions = [...sale.claims.keys()].flatMap((ticketIndex) => {
    const visit = findVisit(shop, sale, ticketIndex);
    if (visit === null || visit.slot <= afterSlot) return [];
    const { slot: _, byCount, ...admission } = visit;
    const count = byCount && countEntries(shop, sale, identifySoldTicket(sale, ticketIndex).pool, visit);
    return { ...admission, ticketIndex, ...(count && { byCount: count }) };
  });
  const claimed = [...sale.claims.keys()].filter((ticketIndex) => isClaimedHere(sale, ticketIndex));
  const part = claimed.length < sale.claims.length && { ticketIndexes: claimed };
  return {
    sale: {
      sale: toTicketSaleId(formatSaleId(sale), secret),
      requestId,
      kiosk,
      clerk,
      at,
      shift,
      secret,
      payment,
      remaining,
      items,
      confirmed: [...sale.confirmed],
      ...pickExtras(sale),
      ...(gaveUp && { gaveUp }),
    },
    // A hand-over has no slot, so it belongs only to a whole history.
    history: { reversals, admissions, ...(afterSlot === 0 && sale.handOver?.first && { handOver: { ...sale.handOver.first, ...part } }) },
    claims: [...sale.claims],
  };
}
