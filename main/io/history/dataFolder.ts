/**
 * The one reader of a data folder, for everything but the kiosk that owns it. It changes nothing, and that kiosk may be running.
 *
 * No single file has the log. The archive is not synced for each sale, so a power cut leaves the newest entries only in the journal. The
 * journal in turn lacks what a snapshot covers, and lags behind the archive on a slow disk.
 */
import path from 'node:path';
import type { Slot } from '../../../shared/ballot';
import { type AppliedEntry, appliedEntrySchema } from '../../core/formats/appliedEntry';
import { countCommonEpochs } from '../../core/formats/epochs';
import type { Snapshot } from '../../core/formats/snapshot';
import type { UndecidedEntry, Value } from '../../core/formats/values';
import { ShopState } from '../../core/tickets';
import { reportProgress } from '../../lib/progress';
import { type ArchiveEnd, listArchiveStarts, readArchive } from '../storage/archive';
import { exists, nullIfNoSuchPath } from '../storage/files';
import { readOwner, requireFolderFormat, requireKnownCommands } from '../storage/format';
import { type JournalContents, readJournal } from '../storage/journal';
import { LEDGER_FILE, listSetAsideLedgers } from '../storage/ledgerFile';
import { listSetAsideFolders } from '../storage/setAside';
import { SnapshotFolder } from '../storage/snapshots';

/** The gaps between undecided entries are filled slot by slot, so a forged slot number must not count. */
export const UNDECIDED_SLOTS_MAX = 100_000;

/** Where the chosen entries of a log are. `readHistory` reads them. */
export interface StoredHistory {
  readonly folder: string;
  /** The last slot that comes from the archive. */
  readonly lastArchivedSlot: Slot;
  /** The entries after that, which only the journal has. */
  readonly journaled: readonly AppliedEntry[];
  readonly snapshot: Pick<Snapshot, 'slot' | 'hash'> | null;
}

export interface StoredLog {
  /** The uid of its site, or '' if the folder does not say. */
  readonly uid: string;
  /** The state after the last entry that is known to be chosen. */
  readonly shop: ShopState;
  readonly history: StoredHistory;
  readonly undecided: readonly UndecidedEntry[];
  /** The highest slot that any of its files has, whether or not the entries before it are there. */
  readonly lastSlot: Slot;
  /** What is damaged, or null. What a power cut leaves behind is not damage. */
  readonly damage: string | null;
  /** False if the damage may have cost entries. Otherwise another file has made up for it. */
  readonly isWhole: boolean;
}

interface Unread {
  readonly folder: string;
  readonly damage: string;
}

/**
 * Reads the folder's log, or one that was set aside before the kiosk could load as much again. One that lacks an epoch of a later log does
 * not count: the kiosk has gone on without it, and it may be false. What the others have beyond it is undecided. A folder that is missing
 * or empty has an empty log.
 * @returns the log, and in `unread` the folders that may have had more
 * @throws StorageError if the folder has another version's format, or the system's error if it can't be listed
 */
export async function readStoredLog(dataFolder: string): Promise<StoredLog & { readonly unread: readonly Unread[] }> {
  await requireReadableFormat(dataFolder);
  const logs = [await readOneLog(dataFolder)];
  let longest = logs[0]!;
  for (const folder of (await listSetAsideFolders(dataFolder)).toReversed()) {
    const log = await readOneLog(folder).catch((error: Error) => toUnreadableLog(folder, error));
    const { applied, epochs } = longest.shop;
    // Damage may hide the later epochs.
    const isCutShort = !log.isWhole && log.shop.applied < applied;
    if (!isCutShort && countCommonEpochs({ epochs }, log.shop) < epochs.length) continue;
    logs.push(log);
    if (log.shop.applied > applied) longest = log;
  }
  const { applied } = longest.shop;
  const others = logs.filter((log) => log !== longest);
  const undecided = [...longest.undecided];
  for (const { slot, value } of others.flatMap((log) => log.undecided))
    if (slot > applied) appendUndecided(undecided, longest.shop, slot, value);
  const damaged = logs.filter((log, index) => !log.isWhole && (index === 0 || log.lastSlot >= applied));
  return { ...longest, undecided, unread: damaged.map(({ history, damage }) => ({ folder: history.folder, damage: damage! })) };
}

function toUnreadableLog(folder: string, { message }: Error): StoredLog {
  const history = { folder, lastArchivedSlot: 0, journaled: [], snapshot: null };
  return { uid: '', shop: new ShopState(), history, undecided: [], lastSlot: 0, damage: message, isWhole: false };
}

/** @throws StorageError if the folder has another version's format or commands, or the system's error if it can't be listed */
export async function requireReadableFormat(dataFolder: string): Promise<void> {
  await requireFolderFormat(dataFolder).catch(nullIfNoSuchPath);
  await requireKnownCommands(dataFolder);
}

/** Returns the paths of a data folder's ledgers, oldest first. Those that were set aside count too. @throws the system's error */
export async function listLedgers(dataFolder: string): Promise<readonly string[]> {
  const current = path.join(dataFolder, LEDGER_FILE);
  return [...(await listSetAsideLedgers(dataFolder)), ...((await exists(current)) ? [current] : [])];
}

/**
 * Yields the chosen entries from slot 1. It does not verify them.
 * @returns null, or why it has stopped early
 * @throws the system's error
 */
export async function* readHistory({ folder, lastArchivedSlot, journaled }: StoredHistory): AsyncGenerator<AppliedEntry, string | null> {
  const archive = readArchive(folder);
  for (let slot = 1; slot <= lastArchivedSlot; slot += 1) {
    reportProgress(slot, lastArchivedSlot);
    const next = await archive.next();
    if (!next.done) yield next.value;
    else
      return (
        describeArchiveEnd(next.value) ??
        `the history ends at slot ${slot - 1}, but there is a snapshot of slot ${lastArchivedSlot}: a running kiosk fetches the entries between from the others`
      );
  }
  yield* journaled;
  return null;
}

/**
 * Looks at the end of a folder's log, which is much faster than reading it.
 * @returns null if it has no entries, and otherwise the time of its last batch, in ms since 1970, or null if it has none near its end
 * @throws the system's error
 */
export async function peekAtLog(folder: string): Promise<{ readonly at: number | null } | null> {
  const findTime = (values: readonly Value[]) => values.findLast((value) => value.kind === 'batch')?.at ?? null;
  const journaled = [...(await readJournal(folder)).entries].sort(([a], [b]) => a - b).map(([, { value }]) => value);
  const starts = await listArchiveStarts(folder);
  if (journaled.length + starts.length === 0) return null;
  const archived: Value[] = [];
  if (findTime(journaled) === null) for await (const { value } of readArchive(folder, starts.at(-2) ?? starts[0])) archived.push(value);
  return { at: findTime([...archived, ...journaled]) };
}

async function readOneLog(folder: string): Promise<StoredLog> {
  // A running kiosk deletes journal entries only after a snapshot and the archive have them. So none is missed in this order.
  const journal = await readJournal(folder);
  const owner = await readOwner(folder);
  const { snapshot, restored, damage: snapshotDamage } = await readSnapshot(folder);
  const { shop, history, end, isStopped } = await replay(folder, snapshot, journal, Number.POSITIVE_INFINITY, restored);
  const next = shop.applied + 1;
  const archiveDamage = end === null ? null : describeArchiveEnd(end);
  const loss = [
    journal.damage,
    owner !== null && journal.uid === undefined && `the journal in ${folder} is gone`,
    history.journaled.length === 0 && archiveDamage,
    end === null && `the entry in slot ${next} is damaged or was changed`,
    !isStopped && next <= journal.commitIndex && `the entry in slot ${next} is missing`,
  ].find((what) => typeof what === 'string');
  const undecided = listUndecided(shop, journal, end?.strays ?? []);
  return {
    uid: journal.uid ?? owner?.uid ?? '',
    shop,
    history,
    undecided,
    lastSlot: Math.max(shop.applied, journal.commitIndex, undecided.at(-1)?.slot ?? 0),
    damage: loss ?? archiveDamage ?? snapshotDamage,
    isWhole: loss === undefined,
  };
}

async function readSnapshot(folder: string): Promise<{ snapshot: Snapshot | null; restored?: ShopState; damage: string | null }> {
  try {
    const snapshot = await new SnapshotFolder(folder).read();
    return { snapshot, restored: new ShopState(snapshot), damage: null };
  } catch {
    return { snapshot: null, damage: `the snapshot in ${folder} is damaged` };
  }
}

/**
 * Applies the entries after the snapshot: those in the archive, and then those in the journal up to its commit index. It stops before an
 * entry that can't be applied.
 * @returns in `end` how the archive ends, or null if at such an entry. `isStopped` is set if either of the two has one
 */
async function replay(
  folder: string,
  snapshot: Snapshot | null,
  journal: JournalContents,
  badSlot: Slot,
  shop = new ShopState(snapshot),
): Promise<{ shop: ShopState; history: StoredHistory; end: ArchiveEnd | null; isStopped: boolean }> {
  const archive = readArchive(folder, shop.applied + 1);
  const journaled: AppliedEntry[] = [];
  let slot = shop.applied + 1;
  const tryToApply = (value: Value) => {
    try {
      return shop.apply(slot, value);
    } catch {
      return null;
    }
  };
  let next = await archive.next();
  for (; !next.done && slot < badSlot; next = await archive.next(), slot += 1) {
    const value = appliedEntrySchema.safeParse(next.value).data?.value;
    // An entry that throws leaves the state half changed.
    if (value === undefined || tryToApply(value) === null) return replay(folder, snapshot, journal, slot);
  }
  // A bad entry belongs to the history, so that an audit can show it.
  const lastArchivedSlot = next.done ? slot - 1 : slot;
  for (; next.done && slot < badSlot && slot <= journal.commitIndex && journal.entries.has(slot); slot += 1) {
    const { ballot, value } = journal.entries.get(slot)!;
    const results = tryToApply(value);
    if (results === null) return replay(folder, snapshot, journal, slot);
    journaled.push({ slot, ballot, value, results, hash: shop.hash });
  }
  const history = { folder, lastArchivedSlot, journaled, snapshot: snapshot && { slot: snapshot.slot, hash: snapshot.hash } };
  return { shop, history, end: next.done ? next.value : null, isStopped: slot === badSlot };
}

/**
 * Returns the entries after the last chosen one that have commands. This kiosk's commands in flight follow as further entries: it may have
 * learned that they were chosen, and told their customers, while its own disk was still writing.
 * @param strays entries in the archive that follow a hole
 */
function listUndecided(shop: ShopState, { entries, pending }: JournalContents, strays: readonly AppliedEntry[]): UndecidedEntry[] {
  const { applied } = shop;
  const values = new Map([...entries].map(([slot, { value }]) => [slot, value]));
  for (const { slot, value } of strays.flatMap((entry) => appliedEntrySchema.safeParse(entry).data ?? [])) values.set(slot, value);
  const undecided = [...values]
    .flatMap(([slot, value]) => (slot > applied && slot <= applied + UNDECIDED_SLOTS_MAX && value.kind === 'batch' ? { slot, value } : []))
    .sort((a, b) => a.slot - b.slot);
  for (const command of pending) appendUndecided(undecided, shop, applied + 1, { kind: 'batch', at: command.at, commands: [command] });
  return undecided.filter(({ value }) => value.commands.length > 0);
}

/** Appends those commands of a batch that are new, in its own slot or else in the next free one. */
function appendUndecided(undecided: UndecidedEntry[], shop: ShopState, slot: Slot, value: UndecidedEntry['value']): void {
  const isListed = (id: string) => undecided.some((entry) => entry.value.commands.some(({ requestId }) => requestId === id));
  const commands = value.commands.filter((command) => !isListed(command.requestId) && shop.findKnownResult(command) === null);
  if (commands.length > 0) undecided.push({ slot: Math.max(slot, (undecided.at(-1)?.slot ?? 0) + 1), value: { ...value, commands } });
}

function describeArchiveEnd(end: ArchiveEnd): string | null {
  if (end.kind === 'gap') return `the history up to slot ${end.last} is not complete yet: a running kiosk fetches it from the others`;
  if (end.kind === 'end') return null;
  return `the file ${end.file} is damaged or was changed at slot ${end.slot}: a running kiosk fetches it again from the others`;
}

/** Returns the incarnation of a data folder, or undefined if it has no readable journal. */
export async function readIncarnation(folder: string): Promise<string | undefined> {
  return (await readJournal(folder).catch(() => null))?.incarnation;
}
