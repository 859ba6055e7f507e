import path from 'node:path';
import type { Slot } from '../../shared/ballot';
import { usesDrawer } from '../../shared/domain/clerks';
import { HANDED_IN_KEYS_MAX } from '../../shared/domain/handIn';
import { type KeyRecord, mergeKeys } from '../../shared/domain/keys';
import type { ReserveSale } from '../../shared/domain/reserves';
import { pickExtras } from '../../shared/domain/saleExtras';
import type { ShiftView } from '../../shared/domain/shifts';
import { formatId } from '../../shared/i18n/ticketText';
import { InvariantError } from '../../shared/invariant';
import { countCommonEpochs } from '../log/epochs';
import type { LedgerRecord } from '../log/ledger';
import type { Value } from '../log/values';
import { readArchive, SnapshotFolder, StorageError } from '../storage';
import { impossibleDataError, isNewerData } from '../storage/errors';
import { exists, nullIfNoSuchPath } from '../storage/files';
import { readOwner, requireFolderFormat, requireKnownCommands } from '../storage/format';
import { readJournalValues } from '../storage/journal';
import { LEDGER_FILE, listQuarantinedLedgers } from '../storage/ledgerFile';
import { listQuarantinedFolders } from '../storage/quarantine';
import { findVisit, formatSaleId, Ledger, listUnreportedAdmissions, type Sale, Tickets, toReserveItem, toTicketSaleId } from '../tickets';
import { describeState } from './describe';
import {
  type HandedInLedger,
  type HandedInLog,
  type HandedInSale,
  type HandIn,
  handedInLedgerSchema,
  handedInLogSchema,
  visitAll,
} from './handIn';
import { readLedgerIfRegularFile } from './ledgers';

/** A folder's applied state, and the values that its journal has for later slots. */
interface StoredLog {
  readonly uid: string;
  readonly tickets: Tickets;
  readonly tail: ReadonlyMap<Slot, Value>;
}

/** The gaps in a tail are filled slot by slot, so a forged slot number must not count. */
const TAIL_SLOTS_MAX = 100_000;

const emptyLog = (uid = ''): StoredLog => ({ uid, tickets: new Tickets(), tail: new Map() });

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
  await requireFolderFormat(dataFolder).catch(nullIfNoSuchPath);
  await requireKnownCommands(dataFolder);
  const { uid, tickets, tail, unread } = ledgersOnly ? { ...emptyLog(), unread: [] } : await readLongestLog(dataFolder);
  const handIn = await toHandIn(uid, tickets, keys);
  handIn.unread = [...unread, ...handIn.unread];
  const current = path.join(dataFolder, LEDGER_FILE);
  for (const file of [...(await listQuarantinedLedgers(dataFolder)), ...((await exists(current)) ? [current] : [])]) {
    const ledger = await readLedger(file, tickets).catch((error: unknown) => (isNewerData(error) ? Promise.reject(error) : null));
    if (ledger === null) handIn.unread.push(file);
    else handIn.ledgers.push(ledger);
  }
  // This comes last, because it changes `tickets`.
  if (handIn.log !== null && !(await addUncertain(handIn.log, tickets, tail))) handIn.unread.push(dataFolder);
  return handIn;
}

/** Applies the entries that may never have been chosen, and adds what they did to `log`. Returns false if one can't be applied. */
async function addUncertain(log: HandedInLog, tickets: Tickets, tail: StoredLog['tail']): Promise<boolean> {
  const { applied } = tickets;
  const firstNewRow = tickets.sales.count;
  let isWhole = true;
  try {
    for (const [slot, value] of [...tail].sort(([a], [b]) => a - b)) {
      if (value.kind !== 'batch') continue;
      while (tickets.applied < slot - 1) tickets.apply(tickets.applied + 1, { kind: 'no-op' });
      tickets.apply(slot, value);
    }
  } catch (error) {
    if (!(error instanceof InvariantError)) throw error;
    isWhole = false;
  }
  if (tickets.applied === applied) return isWhole;
  const sales: HandedInSale[] = [];
  await visitAll(Array(tickets.sales.count).keys(), (row) => {
    const sale = tickets.sales.read(row);
    if (sale.status === 'never' || tickets.sales.findByRequest(sale.requestId)?.row !== row) return;
    const item = toHandedInSale(tickets, sale, [], false, applied);
    if (row >= firstNewRow || item.history.reversals.length + item.history.admissions.length > 0) sales.push(item);
  });
  const { shape } = handedInLogSchema;
  const certain = new Map(log.descriptions);
  const uncertain = {
    descriptions: [...describeState(tickets)].filter(([name, text]) => certain.get(name) !== text),
    sales: sales.filter((item) => shape.sales.element.safeParse(item).success),
    admissions: listAdmissionsByNumber(tickets, applied).filter((item) => shape.admissions.element.safeParse(item).success),
  };
  if (Object.values(uncertain).some(({ length }) => length > 0)) log.uncertain = uncertain;
  return isWhole;
}

/** Reads a single ledger file as a hand-in. Returns null if it is none. @throws StorageError if it has another version's format, or is beyond the bounds */
export async function readLedgerHandIn(file: string): Promise<HandIn | null> {
  const ledger = await readLedger(file, new Tickets()).catch((error: unknown) =>
    error instanceof StorageError ? Promise.reject(error) : null,
  );
  return ledger && { log: null, ledgers: [ledger], keys: [], unread: [] };
}

/**
 * Returns the hand-in of a log's state.
 * @param offlineSales sales that were made at the same kiosk, and are not in that log
 */
export async function toHandIn(
  uid: string,
  tickets: Tickets,
  keyring: readonly KeyRecord[] = [],
  offlineSales: readonly ReserveSale[] = [],
): Promise<HandIn> {
  const log = tickets.applied === 0 ? null : await toLog(uid, tickets);
  for (const sale of offlineSales) log?.sales.push({ sale, history: { reversals: [], admissions: [] }, claims: [] });
  const handIn: HandIn = { log, ledgers: [], keys: mergeKeys(tickets.roster.keys, keyring).slice(0, HANDED_IN_KEYS_MAX), unread: [] };
  if (log === null) return handIn;
  // A log has what it was given, also beyond the bounds. That must not keep the rest from being handed in.
  const { sales, admissions, shifts } = handedInLogSchema.shape;
  const possibleSales: HandedInSale[] = [];
  await visitAll(log.sales, (item) => {
    if (sales.element.safeParse(item).success) possibleSales.push(item);
    else handIn.unread.push(`sale ${formatId(item.sale.sale)}`);
  });
  log.sales = possibleSales;
  log.admissions = log.admissions.filter((item) => admissions.element.safeParse(item).success);
  log.shifts = log.shifts.filter((item) => shifts.element.safeParse(item).success);
  return handIn;
}

/**
 * Reads the folder's log, or one that was set aside before the kiosk could load as much again. One that lacks an epoch of a later log does not
 * count: the kiosk has gone on without it, and it may be false.
 */
async function readLongestLog(dataFolder: string): Promise<StoredLog & { unread: string[] }> {
  let longest = await readLog(dataFolder);
  const unread = longest.isWhole ? [] : [dataFolder];
  for (const folder of (await listQuarantinedFolders(dataFolder)).toReversed()) {
    const log = await readLog(folder).catch(() => ({ ...emptyLog(), isWhole: false }));
    const { applied, epochs } = longest.tickets;
    if (log.tickets.applied < applied || countCommonEpochs({ epochs }, log.tickets) < epochs.length) continue;
    if (log.tickets.applied > applied) longest = log;
    if (!log.isWhole) unread.push(folder);
  }
  return { ...longest, unread };
}

/** Applies the entries after the snapshot. Either the archive or the journal may have more of them, and each makes up for the other's damage. */
async function readLog(dataFolder: string): Promise<StoredLog & { isWhole: boolean }> {
  const uid = (await readOwner(dataFolder))?.uid;
  const journal = await readJournalValues(dataFolder).catch(nullIfNoSuchPath);
  const owner = uid ?? journal?.uid;
  if (owner === undefined) return { ...emptyLog(), isWhole: journal?.isWhole ?? true };
  const tickets = await new SnapshotFolder(dataFolder)
    .read()
    .then((snapshot) => new Tickets(snapshot))
    .catch(() => new Tickets());
  let isArchiveDamaged = false;
  const archive = readArchive(dataFolder, tickets.applied + 1);
  try {
    for (;;) {
      const next = await archive.next().catch(() => ({ done: true, value: { kind: 'damaged' } }) as const);
      isArchiveDamaged = next.done === true && next.value.kind !== 'end';
      if (next.done) break;
      tickets.apply(next.value.slot, next.value.value);
    }
    const slotInArchive = tickets.applied;
    const { values = new Map<Slot, Value>(), commitIndex = 0 } = journal ?? {};
    for (let slot = slotInArchive + 1; slot <= commitIndex && values.has(slot); slot += 1) tickets.apply(slot, values.get(slot)!);
    const isWhole = journal?.isWhole === true && tickets.applied >= commitIndex && !(isArchiveDamaged && tickets.applied === slotInArchive);
    const tail = new Map([...values].filter(([slot]) => slot > tickets.applied && slot <= tickets.applied + TAIL_SLOTS_MAX));
    return { uid: owner, tickets, tail, isWhole };
  } catch (error) {
    if (!(error instanceof InvariantError)) throw error;
    return { ...emptyLog(owner), isWhole: false };
  }
}

async function readLedger(file: string, tickets: Tickets): Promise<HandedInLedger | null> {
  const contents = await readLedgerIfRegularFile(path.resolve(file));
  if (contents === null) return null;
  // The log knows better what has become of these, and a scan must not be handed in by both.
  const isLogged = (record: LedgerRecord) =>
    (record.t === 'sale' && tickets.sales.findReported(record.sale) !== null) ||
    (record.t === 'command' && tickets.findKnownResult(record.command) !== null);
  const { data, error } = handedInLedgerSchema.safeParse({
    file,
    records: contents.records.filter((record) => !isLogged(record)),
    missingRecords: contents.missing,
    missingSales: [...new Ledger(() => tickets, contents.records).missingSales()],
  });
  if (error !== undefined) throw impossibleDataError(file, error);
  return data;
}

async function toLog(uid: string, tickets: Tickets): Promise<HandedInLog> {
  const shifts = tickets.shifts.list(null, Infinity);
  const sales: HandedInSale[] = [];
  /** The requests whose first sale was cancelled, because an offline sale replaced it. The site does the same if it has that sale. */
  const replaced = new Set<string>();
  await visitAll(Array(tickets.sales.count).keys(), (row) => {
    const sale = tickets.sales.read(row);
    if (sale.status === 'never') return;
    if (tickets.sales.findByRequest(sale.requestId)!.row !== row) replaced.add(sale.requestId);
    else sales.push(toHandedInSale(tickets, sale, shifts, replaced.has(sale.requestId)));
  });
  return {
    uid,
    sales,
    admissions: listAdmissionsByNumber(tickets),
    shifts: shifts.map(({ shift, kiosk, openedAt }) => ({ shift, kiosk, openedAt })),
    descriptions: [...describeState(tickets)],
  };
}

function listAdmissionsByNumber(tickets: Tickets, afterSlot: Slot = 0): HandedInLog['admissions'] {
  return listUnreportedAdmissions(tickets).flatMap(({ admission: { slot, ...admission }, ...ticket }) =>
    slot > afterSlot ? { ...ticket, ...admission } : [],
  );
}

/**
 * @param shifts newest first
 * @param afterSlot the history has only what happened after this slot
 */
export function toHandedInSale(
  tickets: Tickets,
  sale: Sale,
  shifts: readonly ShiftView[],
  gaveUp: boolean,
  afterSlot: Slot = 0,
): HandedInSale {
  const { row, requestId, kiosk, clerk, at, shift, secret, payment, remaining } = sale;
  const items = sale.items.map(toReserveItem);
  const reversals = tickets.reversals
    .findBySale(row)
    .filter(({ slot }) => slot > afterSlot)
    .map(({ sale: _, afterClose: __, slot, ticketIndexes, ...reversal }) => {
      const drawer = shifts.find((other) => other.kiosk === reversal.kiosk && other.openedSlot <= slot);
      const hasPaid = drawer !== undefined && slot <= (drawer.closed?.slot ?? slot) && usesDrawer(reversal.clerk, drawer);
      return { ...reversal, ticketIndexes: [...ticketIndexes], shift: hasPaid ? drawer.shift : null };
    });
  const admissions = [...sale.claims.keys()].flatMap((ticketIndex) => {
    const visit = findVisit(tickets, sale, ticketIndex);
    if (visit === null || visit.slot <= afterSlot) return [];
    const { slot: _, ...admission } = visit;
    return { ...admission, ticketIndex };
  });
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
    history: { reversals, admissions },
    claims: [...sale.claims],
  };
}
