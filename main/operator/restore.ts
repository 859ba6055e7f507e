import { readdir } from 'node:fs/promises';
import type { Ballot } from '../../shared/ballot';
import type { ReserveSale } from '../../shared/domain/reserves';
import { suggestUnseenCount } from '../../shared/domain/unseen';
import { chooseRecoveryTime } from '../engine';
import type { AppliedEntry } from '../log/appliedEntry';
import { commandsIn, type Member, type Recovery, type Value } from '../log/values';
import { highWaterMarkFolder } from '../site/folders';
import type { KioskLocation } from '../site/load';
import { type Result, toFailure } from '../site/load';
import { toolCommand } from '../site/remedies';
import { StorageError, Store } from '../storage';
import { type Departures, generateLogTag, listDepartures, Tickets } from '../tickets';
import { type AuditResult, auditOne, formatReport, isVerified } from './audit';
import type { HistoryEnd } from './backupFile';
import { planImports } from './offlineSales';
import { type HistorySource, openSourceWithSiteCode } from './source';
import type { TrustAnchor } from './trustAnchor';

/** A folder counts as empty if it contains only these files and folders. A new disk or a failed start can leave them behind. */
const IGNORED_FILES = ['lost+found', '.DS_Store', '.gitignore', 'logs', 'window'];
const BATCH_SIZE = 1_000;
/** No site holds this many elections. The hash chain does not cover ballots, so a forger could otherwise use up the rounds. */
const RESTORED_ROUND_MAX = 2 ** 31;

export interface RestoreOptions {
  readonly backup: string;
  readonly code: string | null;
  readonly anchor: TrustAnchor;
  /** Maps each event id to how many tickets may have been sold after the backup. */
  readonly unseen: ReadonlyMap<string, number>;
  /** Whether the operator knows that nothing was sold after the backup. */
  readonly nothingSince: boolean;
}

export interface RestoreResult extends Pick<AuditResult, 'offline' | 'notes' | 'signer'> {
  readonly generation: number;
  /** The slot of the recovery entry that starts this generation. */
  readonly slot: number;
  /** How many tickets of each event the restore has held back. That includes a margin for the reserves that the backup does not know. */
  readonly heldBack: readonly { readonly event: string; readonly n: number }[];
}

/**
 * Verifies a backup and creates a new data folder from it, for a kiosk that still has its keys. Nothing is written if the folder is in use
 * or verification fails.
 */
export async function restore(
  { spec, data }: KioskLocation,
  { backup, code, anchor, unseen, nothingSince }: RestoreOptions,
): Promise<Result<RestoreResult>> {
  if (anchor.problem !== null) return toFailure(anchor.problem);
  const folderProblem = await checkEmpty(data);
  if (folderProblem !== null) return toFailure(folderProblem);
  const source = await openSourceWithSiteCode(backup, code, anchor.backupCode);
  if (!source.ok) return source;
  const { result: audit, offlineSales } = await auditOne(source.value, anchor);
  if (!isVerified(audit)) {
    const remedy = source.value.uid === anchor.uid ? 'use another one' : 'to restore that site, give --site a file that does not exist yet';
    return toFailure(`${formatReport(audit)}\nnothing was restored, because the backup is not verified; ${remedy}`);
  }
  const problem = checkUnseen(audit, unseen, nothingSince);
  if (problem !== null) return toFailure(problem);

  // The audit has consumed the entries, so they are read again.
  const reopened = await openSourceWithSiteCode(backup, code, anchor.backupCode);
  if (!reopened.ok) return reopened;
  const { id: kiosk, name, host, port, priority } = spec;
  // The backup may be from before this kiosk was added, and the other site files may lack its keys.
  const keys = anchor.keyring.enrolments.find((enrolment) => enrolment.kiosk === kiosk);
  const self = { node: kiosk, name, host, port, priority, ...(keys === undefined ? {} : { keys }) };
  const departures = { ...anchor.keyring, enrolled: anchor.enrolled };
  try {
    return {
      ok: true,
      value: await writeDataFolder({ data, source: reopened.value, audit, offlineSales, self, unseen, departures }),
    };
  } catch (error) {
    if (!(error instanceof StorageError)) throw error;
    return toFailure(error.message);
  }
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

interface WriteDataFolderOptions {
  readonly data: string;
  /** The history to restore, which must not have been read yet. `audit` is the result of verifying it in an earlier pass. */
  readonly source: HistorySource;
  readonly audit: AuditResult;
  /** The offline sales as the audit has counted them. */
  readonly offlineSales: readonly ReserveSale[];
  readonly self: Omit<Member, 'incarnation'>;
  readonly unseen: ReadonlyMap<string, number>;
  /** What this machine knows of retired and stolen kiosks. It goes into the recovery entry, because the backup may be older. */
  readonly departures: Departures;
}

/**
 * Writes a data folder with the restored history and a snapshot of its state. It also appends a recovery entry, which makes a new
 * incarnation of this kiosk the only member.
 * @throws StorageError
 */
export async function writeDataFolder({
  data,
  source,
  audit,
  offlineSales,
  self,
  unseen,
  departures,
}: WriteDataFolderOptions): Promise<RestoreResult> {
  const { uid } = source;
  const entries = source.entries as AsyncGenerator<AppliedEntry, HistoryEnd>;
  // Open the store with `rejoin`, so that the folder can't be used to bootstrap a new site if the restore is interrupted.
  const store = await Store.open({ folder: data, marksFolder: highWaterMarkFolder(), kiosk: self.node, uid, rejoin: true });
  try {
    const tickets = new Tickets();
    let maxRound = 0;
    let lastCommandAt: number | null = null;
    let batch: AppliedEntry[] = [];
    let next = await entries.next();
    for (; !next.done; next = await entries.next()) {
      const entry = next.value;
      // The hash does not cover the messages of refusals, so the backup's own results may be forged.
      const results = tickets.apply(entry.slot, entry.value);
      maxRound = Math.max(maxRound, entry.ballot.round);
      lastCommandAt = commandsIn(entry.value).at(-1)?.at ?? lastCommandAt;
      batch.push({ ...entry, results });
      if (batch.length < BATCH_SIZE) continue;
      await store.archive.append(batch);
      batch = [];
    }
    const end = next.value;
    if (end.kind === 'broken') throw new StorageError('damaged', `${end.what}; remove ${data} and try again`);
    if (tickets.hash !== audit.totals.hash)
      throw new StorageError('damaged', `${source.name} has changed since it was verified; remove ${data} and try again`);
    const slot = tickets.applied + 1;
    const generation = (tickets.memberships.at(-1)?.generation ?? 0) + 1;
    const { incarnation } = store;
    const countHeldBack = () => tickets.events().map(({ id, heldBack = 0 }) => ({ event: id, n: heldBack }));
    const heldBackBefore = countHeldBack();
    const value: Recovery = {
      kind: 'recovery',
      generation,
      tag: generateLogTag(),
      members: [{ ...self, incarnation }],
      at: chooseRecoveryTime(lastCommandAt, Date.now()),
      ...(unseen.size === 0 ? {} : { unseen: [...unseen].map(([event, n]) => ({ event, n })) }),
      ...listDepartures(tickets, departures, self.node),
    };
    const ballot: Ballot = { round: Math.min(maxRound, RESTORED_ROUND_MAX) + 1, priority: self.priority, node: self.node, incarnation };
    const apply = (entryValue: Value) => {
      const results = tickets.apply(tickets.applied + 1, entryValue);
      batch.push({ slot: tickets.applied, ballot, value: entryValue, results, hash: tickets.hash });
    };
    apply(value);
    const heldBack = countHeldBack()
      .map(({ event, n }, index) => ({ event, n: n - heldBackBefore[index]!.n }))
      .filter(({ n }) => n > 0);
    // Import the offline sales after the recovery entry. If they came before it, they could conflict with entries that the old generation
    // committed after the backup was made.
    for (const imports of planImports(tickets, offlineSales)) apply(imports);
    await store.archive.append(batch);
    await store.saveSnapshot(tickets.snapshot());
    // Begin the new journal with a promise, so that this kiosk's next ballot is higher than all honest ones in the restored history.
    await store.checkpoint([{ t: 'promise', ballot }]);
    return { generation, slot, heldBack, offline: audit.offline, notes: audit.notes, signer: audit.signer };
  } finally {
    await store.close();
  }
}
