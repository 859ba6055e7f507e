import { readdir } from 'node:fs/promises';
import type { Ballot, KioskId } from '../../../shared/ballot';
import { MAX_CAPACITY } from '../../../shared/constants';
import { suggestUnseenCount } from '../../../shared/domain/reserves/unseen';
import type { KeyRecord } from '../../../shared/domain/site/keys';
import type { AppliedEntry } from '../../core/formats/appliedEntry';
import { markLog } from '../../core/formats/epochs';
import { type Member, type Recovery, type Value, valueSchema } from '../../core/formats/values';
import { ShopState } from '../../core/tickets';
import { highWaterMarkFolder } from '../../io/site/folders';
import type { SavedKeyring } from '../../io/site/keyring';
import { generateLogTag } from '../../io/site/logTag';
import { toolCommand } from '../../io/site/remedies';
import { StorageError, Store } from '../../io/storage';
import { buildEntries, type HandedInLedger, type LedgerPlan, planLedgers, writeList } from '../handIn';
import { type AuditResult, formatUncertainLines } from './audit';
import type { HistoryEnd } from './backupFile';
import type { HistorySource } from './source';

/** A folder counts as empty if it contains only these files and folders. A new disk or a failed start can leave them behind. */
const IGNORED_FILES = ['lost+found', '.DS_Store', '.gitignore', 'logs', 'window'];
const BATCH_SIZE = 1_000;
/** No site holds this many elections. The hash chain does not cover ballots, so a forger could otherwise use up the rounds. */
const RESTORED_ROUND_MAX = 2 ** 31;

export interface RestoreResult extends Pick<AuditResult, 'offline' | 'offlineScans' | 'notes' | 'signer'> {
  /** The file that lists what may have happened, or null if there is nothing. */
  readonly uncertainFile: string | null;
  readonly generation: number;
  /** The slot of the recovery entry that starts this generation. */
  readonly slot: number;
  /** How many tickets of each event the restore has frozen. That includes a margin for the reserves that the backup does not know. */
  readonly heldBack: readonly { readonly event: string; readonly n: number }[];
  /** The names of the guest lists. No backup has their keys, so each must be imported again. */
  readonly listsWithoutKey: readonly string[];
}

/** Returns null if the folder is missing or contains only `IGNORED_FILES`, and otherwise an error message. */
export async function checkEmpty(data: string): Promise<string | null> {
  if ((await readdir(data).catch(() => [])).every((name) => IGNORED_FILES.includes(name))) return null;
  return `${data} already has data: move that folder away (it may still be needed), or give another one with --data DIR`;
}

/**
 * Checks that `unseen` names only known events, and that it covers every event with tickets left unless `nothingSince` is true. Returns
 * an error message, or null if the check passes.
 */
export function checkUnseen({ totals }: AuditResult, unseen: ReadonlyMap<string, number>, nothingSince: boolean): string | null {
  const unknownEvent = [...unseen.keys()].find((event) => !totals.events.some(({ id }) => id === event));
  if (unknownEvent !== undefined)
    return `there is no event "${unknownEvent}" in the backup; its events are ${totals.events.map(({ id }) => id).join(', ')}`;
  const missingEvents = totals.events.filter(({ id, remaining }) => remaining > 0 && !unseen.has(id));
  if (nothingSince || missingEvents.length === 0) return null;
  return `tickets sold after this backup would be sold AGAIN: for each event, say how many that may be, or use --nothing-since.
The backup ends at slot ${totals.slots}. Tickets left in it: ${missingEvents.map(({ id, remaining, sold }) => `${remaining} of ${id} (${sold} sold)`).join(', ')}.
If in doubt, give a quarter of those: ${missingEvents.map(({ id, remaining }) => `--unseen ${id}=${suggestUnseenCount(remaining)}`).join(' ')}; see ${toolCommand('restore')} --help`;
}

/** The offline work in a verified backup of another kiosk. */
export interface OtherWork {
  readonly kiosk: KioskId;
  readonly ledgers: readonly HandedInLedger[];
  /** Where that backup's log ends. The restored log has this entry, unless they have gone different ways. */
  readonly end: { readonly slot: number; readonly hash: string };
}

interface WriteDataFolderOptions {
  readonly data: string;
  /** The history to restore, which must not have been read yet. `audit` is the result of verifying it in an earlier pass. */
  readonly source: HistorySource;
  readonly audit: AuditResult;
  /** The offline work as the audit has counted it. */
  readonly offlineWork: LedgerPlan;
  readonly otherWork: readonly OtherWork[];
  readonly self: Omit<Member, 'incarnation'>;
  readonly unseen: ReadonlyMap<string, number>;
  /** The keys for the recovery entry, including the new kiosk's. */
  readonly keys: readonly KeyRecord[];
}

/**
 * Writes a data folder with the restored history and a snapshot of its state. It also appends a recovery entry, which makes a new
 * incarnation of this kiosk the only member. The numbers of sales that may have happened are frozen, beside those that are `unseen`.
 * @throws StorageError
 */
export async function writeDataFolder({
  data,
  source,
  audit,
  offlineWork,
  otherWork,
  self,
  unseen: unseenByOperator,
  keys,
}: WriteDataFolderOptions): Promise<RestoreResult & { readonly keyring: SavedKeyring }> {
  const { uid } = source;
  const entries = source.entries as AsyncGenerator<AppliedEntry, HistoryEnd>;
  const store = await Store.open({ folder: data, marksFolder: highWaterMarkFolder(), kiosk: self.node, uid, isRestoring: true });
  try {
    const shop = new ShopState();
    let maxRound = 0;
    const ofOwnLog = new Set<OtherWork>();
    let batch: AppliedEntry[] = [];
    let next = await entries.next();
    for (; !next.done; next = await entries.next()) {
      const entry = next.value;
      // The hash does not cover the messages of refusals, so the backup's own results may be forged.
      const results = shop.apply(entry.slot, entry.value);
      for (const work of otherWork) if (work.end.slot === entry.slot && work.end.hash === entry.hash) ofOwnLog.add(work);
      maxRound = Math.max(maxRound, entry.ballot.round);
      batch.push({ ...entry, results });
      if (batch.length < BATCH_SIZE) continue;
      await store.archive.append(batch);
      batch = [];
      // The state keeps each entry until it has hashed it.
      shop.findHash(entry.slot);
    }
    const end = next.value;
    if (end.kind === 'broken') throw new StorageError('damaged', `${end.what}; remove ${data} and try again`);
    if (shop.hash !== audit.totals.hash)
      throw new StorageError('damaged', `${source.name} has changed since it was verified; remove ${data} and try again`);
    const slot = shop.applied + 1;
    const generation = (shop.memberships.at(-1)?.generation ?? 0) + 1;
    const { incarnation } = store;
    const countOffSale = () => shop.events().map(({ id, heldBack = 0 }) => ({ event: id, n: heldBack }));
    const offSaleBefore = countOffSale();
    const unseen = new Map(unseenByOperator);
    for (const { event, n } of audit.uncertain?.unseen ?? []) unseen.set(event, Math.min(MAX_CAPACITY, n + (unseen.get(event) ?? 0)));
    const value: Recovery = {
      kind: 'recovery',
      generation,
      tag: generateLogTag(),
      members: [{ ...self, incarnation }],
      at: Date.now(),
      ...(unseen.size === 0 ? {} : { unseen: [...unseen].map(([event, n]) => ({ event, n })) }),
      keys,
    };
    const ballot: Ballot = { round: Math.min(maxRound, RESTORED_ROUND_MAX) + 1, priority: self.priority, node: self.node, incarnation };
    const apply = (entryValue: Value) => {
      // No engine runs here, so this stands in for its door.
      valueSchema.parse(entryValue);
      const results = shop.apply(shop.applied + 1, entryValue);
      batch.push({ slot: shop.applied, ballot, value: entryValue, results, hash: shop.hash });
    };
    apply(value);
    const heldBack = countOffSale()
      .map(({ event, n }, index) => ({ event, n: n - offSaleBefore[index]!.n }))
      .filter(({ n }) => n > 0);
    // Import the offline work after the recovery entry. If they came before it, they could conflict with entries that the old generation
    // committed after the backup was made.
    for (const entry of buildEntries(offlineWork.stages, shop, source.kiosk, self.node)) apply(entry);
    for (const work of otherWork) {
      const { ledgers, kiosk } = work;
      const { stages } = planLedgers(shop, { ledgers, kiosk, uid, isOwnLog: ofOwnLog.has(work) });
      for (const entry of buildEntries(stages, shop, kiosk, self.node)) apply(entry);
    }
    await store.archive.append(batch);
    await store.saveSnapshot(shop.snapshot());
    // Begin the new journal with a promise, so that this kiosk's next ballot is higher than all honest ones in the restored history.
    await store.checkpoint([{ t: 'promise', ballot }]);
    const keyring = { keys: shop.roster.keys, log: markLog(shop) };
    const { offline, offlineScans, uncertain, totals, notes, signer } = audit;
    const uncertainFile = uncertain && (await writeList('restore', formatUncertainLines(uncertain, totals), data));
    const listsWithoutKey = shop.lists.current.map(({ name }) => name);
    return { keyring, generation, slot, heldBack, listsWithoutKey, offline, offlineScans, uncertainFile, notes, signer };
  } finally {
    await store.close();
  }
}
