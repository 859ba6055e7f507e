import { readdir } from 'node:fs/promises';
import type { Ballot } from '../../shared/ballot';
import { recoveryTime } from '../engine';
import type { AppliedEntry } from '../log/appliedEntry';
import { commandsIn, type Member, type Recovery, type Value } from '../log/values';
import { highWaterMarkFolder } from '../site/folders';
import { type Result, refused } from '../site/load';
import { toolCommand } from '../site/remedies';
import { StorageError, Store } from '../storage';
import { Tickets } from '../tickets';
import { type AuditResult, audit, formatReport, isVerified, loadAuditedSite } from './audit';
import type { KioskLocation } from './location';
import { planImports } from './offlineSales';
import { openSource, type SourceEnd } from './source';

/** A folder with only these entries counts as empty. A new disk or a failed start may leave them behind. */
const IGNORED_FILES = ['lost+found', '.DS_Store', '.gitignore', 'logs', 'window'];
const BATCH_SIZE = 1_000;

export interface RestoreOptions {
  readonly backup: string;
  readonly code: string | null;
  /** For each event id, the last ticket number that anybody has seen since the backup. */
  readonly soldUpTo: ReadonlyMap<string, number>;
  /** Whether the operator knows that nothing was sold after the backup. */
  readonly nothingSince: boolean;
}

interface Generation {
  readonly generation: number;
  /** The slot of the recovery entry that starts this generation. */
  readonly slot: number;
  /** The ticket numbers that are no longer for sale: those up to `upTo`, and the next `inReserves`, which lost kiosks may have sold. */
  readonly heldBack: readonly { readonly event: string; readonly upTo: number; readonly inReserves: number }[];
}

/** Verifies a backup and makes a new data folder from it. It writes nothing if the folder is in use or the backup is not verified. */
export async function restore(
  { siteFile, site, spec, data }: KioskLocation,
  { backup, code, soldUpTo, nothingSince }: RestoreOptions,
): Promise<Result<Generation & Pick<AuditResult, 'offline' | 'notes'>>> {
  if ((await readdir(data).catch(() => [])).some((name) => !IGNORED_FILES.includes(name)))
    return refused(`${data} already has data: move that folder away (it may still be needed), or give another one with --data DIR`);
  const source = await openSource(backup, code);
  if (!source.ok) return source;
  const auditResult = (await audit([source.value], await loadAuditedSite(siteFile, site.uid)))[0]!;
  if (!isVerified(auditResult))
    return refused(`${formatReport(auditResult)}\nnothing was restored, because the backup is not verified; use another one`);
  const problem = checkSoldUpTo(auditResult, soldUpTo, nothingSince);
  if (problem !== null) return refused(problem);

  // The audit has consumed the entries, so they are read again.
  const reopenedSource = await openSource(backup, code);
  if (!reopenedSource.ok) return reopenedSource;
  const { id, name, host, port, priority } = spec;
  try {
    const generation = await writeDataFolder({
      data,
      uid: site.uid,
      self: { kiosk: id, name, host, port, priority },
      entries: reopenedSource.value.entries as Restoration['entries'],
      lastSeenTickets: [...soldUpTo].map(([event, upTo]) => ({ event, upTo })),
    });
    return { ok: true, value: { ...generation, offline: auditResult.offline, notes: auditResult.notes } };
  } catch (error) {
    if (!(error instanceof StorageError)) throw error;
    return refused(error.message);
  }
}

/** Returns an error message unless the operator has accounted for every event that has tickets left. */
function checkSoldUpTo({ totals }: AuditResult, soldUpTo: ReadonlyMap<string, number>, nothingSince: boolean): string | null {
  const unknownEvent = [...soldUpTo.keys()].find((event) => !totals.events.some(({ id }) => id === event));
  if (unknownEvent !== undefined)
    return `there is no event "${unknownEvent}" in the backup; its events are ${totals.events.map(({ id }) => id).join(', ')}`;
  const missingEvents = totals.events.filter(({ id, remaining }) => remaining > 0 && !soldUpTo.has(id));
  if (nothingSince || missingEvents.length === 0) return null;
  return `tickets sold after this backup would be sold AGAIN: for each event, give the last number that anybody has seen since, or use --nothing-since.
The backup ends at slot ${totals.slots}. Tickets left in it: ${missingEvents.map(({ id, remaining, sold, downward }) => `${remaining} of ${id} (${sold} sold${downward ? ', highest number first' : ''})`).join(', ')}.
For example: ${missingEvents.map(({ id }) => `--sold-up-to ${id}=N`).join(' ')}; see ${toolCommand('restore')} --help`;
}

interface Restoration {
  readonly data: string;
  readonly uid: string;
  readonly self: Omit<Member, 'incarnation'>;
  /** Entries that have passed the audit. */
  readonly entries: AsyncGenerator<AppliedEntry, SourceEnd>;
  readonly lastSeenTickets: NonNullable<Recovery['heldBack']>;
}

/** Writes a data folder: the history, its state, and a recovery entry that makes this kiosk, as a new incarnation, the only member. */
async function writeDataFolder({ data, uid, self, entries, lastSeenTickets }: Restoration): Promise<Generation> {
  // Open the store with `rejoin`, so that the folder can't be used to bootstrap a new site if the restore is interrupted.
  const store = await Store.open({ folder: data, marksFolder: highWaterMarkFolder(), kiosk: self.kiosk, uid, rejoin: true });
  try {
    const tickets = new Tickets();
    let maxRound = 0;
    let lastCommandAt: number | null = null;
    let batch: AppliedEntry[] = [];
    let next = await entries.next();
    for (; !next.done; next = await entries.next()) {
      const entry = next.value;
      tickets.apply(entry.slot, entry.value);
      maxRound = Math.max(maxRound, entry.ballot.round);
      lastCommandAt = commandsIn(entry.value).at(-1)?.at ?? lastCommandAt;
      batch.push(entry);
      if (batch.length < BATCH_SIZE) continue;
      await store.archive.append(batch);
      batch = [];
    }
    const end = next.value;
    if (end.kind === 'broken') throw new StorageError('damaged', `${end.what}; remove ${data} and try again`);
    const slot = tickets.applied + 1;
    const generation = (tickets.memberships.at(-1)?.generation ?? 0) + 1;
    const { incarnation } = store;
    const heldBack = tickets.inventory.computeHeldBack(lastSeenTickets);
    const heldBackWithReserves = heldBack.map(({ event, upTo }) => {
      const inReserves = (tickets.inventory.get(event)!.spec.keep ?? 0) * tickets.maxReserves(tickets.memberships.at(-1)!);
      return { event, upTo, inReserves };
    });
    const value: Recovery = {
      kind: 'recovery',
      generation,
      members: [{ ...self, incarnation }],
      at: recoveryTime(lastCommandAt, Date.now()),
      ...(heldBack.length === 0 ? {} : { heldBack }),
    };
    const ballot: Ballot = { round: maxRound + 1, priority: self.priority, kiosk: self.kiosk, incarnation };
    const apply = (entryValue: Value) => {
      const results = tickets.apply(tickets.applied + 1, entryValue);
      batch.push({ slot: tickets.applied, ballot, value: entryValue, results, hash: tickets.hash });
    };
    apply(value);
    // Append the offline sales after the recovery entry, because the old generation may have used the next slots for something else.
    for (const imports of planImports(tickets, end.offline)) apply(imports);
    await store.archive.append(batch);
    await store.saveSnapshot(tickets.snapshot());
    // Start the journal after the snapshot with a promise, so that this kiosk's next ballot is higher than all earlier ones.
    await store.checkpoint([{ t: 'promise', ballot }]);
    return { generation, slot, heldBack: heldBackWithReserves };
  } finally {
    await store.close();
  }
}
