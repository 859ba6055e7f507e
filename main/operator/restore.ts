import { readdir } from 'node:fs/promises';
import { parseArgs } from 'node:util';
import type { Ballot } from '../../shared/ballot';
import { recoveryAfter } from '../kiosk/splitBrainGuard';
import type { AppliedEntry } from '../log/appliedEntry';
import { commandsIn, type Member, type Recovery, type Value } from '../log/values';
import { fromCaller, highWaterMarkFolder } from '../site/folders';
import type { Output } from '../cli/site';
import { ownCommand } from '../site/remedies';
import { StorageError, Store } from '../storage';
import { Tickets } from '../tickets';
import { type Audited, audit, auditedSite, reportText } from './audit';
import { planImports } from './offlineSales';
import { findPlace, parseKioskId } from './place';
import { readCodeFile } from './sealedFile';
import { openSource, type SourceEnd } from './source';

const RESTORE_HELP = `${ownCommand('restore')} <backup> <kiosk_id> (--sold-up-to EVENT=N ... | --nothing-since)
                              [--code-file FILE] [--site FILE] [--data DIR]

  Restores a site from one backup (or one kiosk's data folder) when all kiosks with newer data are lost for
  good. It makes a new data folder for one kiosk, with everything in the backup, and begins a new generation
  of the site. Start that kiosk, then the others with empty data folders, and add them again. Old kiosks
  that turn up later do not sell, and say what to do. Don't use this to test a backup: the restored kiosk
  sells. Use audit for that.

  THE BACKUP DOES NOT HAVE LATER SALES. So that these tickets are not sold twice, give the highest ticket
  number of each event that anybody has seen since the backup: on a ticket, a screen or in the printer.
  The lowest number is sold first, so everything up to that number may be sold, and stays out of sale.
  (After an earlier recovery the highest is sold first: then give the lowest number that was seen.) Scanners
  don't know these tickets: admit their holders by hand, and write the numbers down.
  --sold-up-to EVENT=N   numbers up to N of the event are not sold again; 0 if none was seen
  --nothing-since        nothing was sold after the backup, for example because all kiosks were stopped

  --code-file FILE       the code that the backup was encrypted with

  Exit status: 0 restored, 1 not restored, 2 wrong arguments.
`;

const RESTORED = 0;
const NOT_RESTORED = 1;
const USAGE_ERROR = 2;
/** What a new disk, or a kiosk that failed to start, may have left in an unused folder. */
const NOT_DATA = ['lost+found', '.DS_Store', '.gitignore', 'logs', 'window'];
const BATCH = 1_000;

/** Runs `npm run restore -- ...`. @returns the exit status */
export async function runRestore(args: readonly string[], output: Output): Promise<number> {
  const fail = (status: number, message: string) => {
    output.error(`${message}\n`);
    return status;
  };
  let read: {
    values: { site?: string; data?: string; 'code-file'?: string; help?: boolean; 'sold-up-to'?: string[]; 'nothing-since'?: boolean };
    positionals: string[];
  };
  try {
    const options = {
      site: { type: 'string' },
      data: { type: 'string' },
      'code-file': { type: 'string' },
      'sold-up-to': { type: 'string', multiple: true },
      'nothing-since': { type: 'boolean' },
      help: { type: 'boolean', short: 'h' },
    } as const;
    read = parseArgs({ args: [...args], options, allowPositionals: true });
  } catch (error) {
    return fail(USAGE_ERROR, `${(error as Error).message.split(/[.\n]/)[0]}; see ${ownCommand('restore')} --help`);
  }
  const { values, positionals } = read;
  if (values.help) {
    output.out(RESTORE_HELP);
    return RESTORED;
  }
  const [backup, word, ...more] = positionals;
  const kiosk = parseKioskId(word);
  if (backup === undefined || kiosk === null || more.length > 0)
    return fail(USAGE_ERROR, `give a backup and the number of the kiosk to restore; see ${ownCommand('restore')} --help`);
  const soldUpTo = new Map<string, number>();
  for (const text of values['sold-up-to'] ?? []) {
    const [, event, number] = /^(.+)=(\d{1,7})$/.exec(text) ?? [];
    if (event === undefined) return fail(USAGE_ERROR, `--sold-up-to is EVENT=N, for example match=57, not "${text}"`);
    soldUpTo.set(event, Number(number));
  }
  const place = await findPlace(kiosk, values);
  if (!place.ok) return fail(NOT_RESTORED, place.message);
  const { siteFile, site, spec, data } = place.value;
  if ((await readdir(data).catch(() => [])).some((name) => !NOT_DATA.includes(name)))
    return fail(
      NOT_RESTORED,
      `${data} already has data: move that folder away (it may still be needed), or give another one with --data DIR`,
    );

  const code = values['code-file'] === undefined ? null : await readCodeFile(fromCaller(values['code-file']), false);
  if (code?.ok === false) return fail(NOT_RESTORED, code.message);
  const source = await openSource(fromCaller(backup), code?.value ?? null);
  if (typeof source === 'string') return fail(NOT_RESTORED, source);
  const [proved] = await audit([source], await auditedSite(siteFile, site.uid));
  if (proved!.finding !== null || proved!.problems.length > 0)
    return fail(NOT_RESTORED, `${reportText(proved!)}nothing was restored, because the backup is not verified; use another one`);
  const open = unanswered(proved!, soldUpTo, values['nothing-since'] === true);
  if (open !== null) return fail(NOT_RESTORED, open);

  const seen = [...soldUpTo].map(([event, upTo]) => ({ event, upTo }));
  const again = await openSource(fromCaller(backup), code?.value ?? null);
  if (typeof again === 'string') return fail(NOT_RESTORED, again);
  const { id, name, host, port, priority } = spec;
  try {
    const { generation, slots, outOfSale } = await write({
      data,
      uid: site.uid,
      self: { kiosk: id, name, host, port, priority },
      entries: again.entries as Restoration['entries'],
      seen,
    });
    const others = site.kiosks.filter((other) => other.id !== id).map((other) => other.id);
    output.out(
      `restored ${data}: everything that was sold up to slot ${slots - 1}. Generation ${generation} of the site begins with slot ${slots}\n` +
        (proved!.offline > 0 ? `${proved!.offline} offline sales were entered into the log\n` : '') +
        proved!.notes.map((note) => `note: ${note}\n`).join('') +
        outOfSale +
        `next: start kiosk ${id}` +
        (others.length === 0
          ? '\n'
          : `; then each of kiosks ${others.join(', ')} with an empty data folder (or --rejoin), and add_kiosk for each\n`),
    );
    return RESTORED;
  } catch (error) {
    if (!(error instanceof StorageError)) throw error;
    return fail(NOT_RESTORED, error.message);
  }
}

/** What the operator still has to say; null for nothing. */
function unanswered({ totals }: Audited, soldUpTo: ReadonlyMap<string, number>, nothingSince: boolean): string | null {
  const unknown = [...soldUpTo.keys()].find((event) => !totals.events.some(({ id }) => id === event));
  if (unknown !== undefined)
    return `there is no event "${unknown}" in the backup; its events are ${totals.events.map(({ id }) => id).join(', ')}`;
  const silent = totals.events.filter(({ id, remaining }) => remaining > 0 && !soldUpTo.has(id));
  if (nothingSince || silent.length === 0) return null;
  return `tickets sold after this backup would be sold AGAIN: for each event, give the last number that anybody has seen since, or use --nothing-since.
The backup ends at slot ${totals.slots}. Tickets left in it: ${silent.map(({ id, remaining, sold, downward }) => `${remaining} of ${id} (${sold} sold${downward ? ', highest number first' : ''})`).join(', ')}.
For example: ${silent.map(({ id }) => `--sold-up-to ${id}=N`).join(' ')}; see ${ownCommand('restore')} --help`;
}

interface Restoration {
  readonly data: string;
  readonly uid: string;
  readonly self: Omit<Member, 'incarnation'>;
  /** Already verified. */
  readonly entries: AsyncGenerator<AppliedEntry, SourceEnd>;
  /** The operator's numbers. */
  readonly seen: NonNullable<Recovery['heldBack']>;
}

/** Writes a data folder: the history, its state, and a recovery entry that makes this kiosk, as a new incarnation, the only member. */
async function write({ data, uid, self, entries, seen }: Restoration): Promise<{ generation: number; slots: number; outOfSale: string }> {
  // If this is interrupted, the folder must not be used to found a new site. `rejoin` makes sure of that.
  const store = await Store.open({ folder: data, marksFolder: highWaterMarkFolder(), kiosk: self.kiosk, uid, rejoin: true });
  try {
    const tickets = new Tickets();
    let round = 0;
    let soldAt: number | null = null;
    let batch: AppliedEntry[] = [];
    let next = await entries.next();
    for (; !next.done; next = await entries.next()) {
      const entry = next.value;
      tickets.apply(entry.slot, entry.value);
      round = Math.max(round, entry.ballot.round);
      soldAt = commandsIn(entry.value).at(-1)?.at ?? soldAt;
      batch.push(entry);
      if (batch.length < BATCH) continue;
      await store.archive.append(batch);
      batch = [];
    }
    const end = next.value;
    if (end.kind === 'broken') throw new StorageError('damaged', `${end.what}; remove ${data} and try again`);
    const slot = tickets.applied + 1;
    const generation = (tickets.memberships.at(-1)?.generation ?? 0) + 1;
    const { incarnation } = store;
    const heldBack = tickets.programme.heldBack(seen);
    const lines = heldBack.map(({ event, upTo }) => {
      const more = (tickets.programme.get(event)!.spec.keep ?? 0) * tickets.memberships.at(-1)!.members.length;
      return `free numbers up to ${upTo} of ${event} are no longer for sale${more === 0 ? '' : `, nor the next ${more}, which may be in reserves`}\n`;
    });
    const value: Recovery = {
      kind: 'recovery',
      generation,
      members: [{ ...self, incarnation }],
      at: recoveryAfter(soldAt),
      ...(heldBack.length === 0 ? {} : { heldBack }),
    };
    const ballot: Ballot = { round: round + 1, priority: self.priority, kiosk: self.kiosk, incarnation };
    const apply = (chosen: Value) => {
      const results = tickets.apply(tickets.applied + 1, chosen);
      batch.push({ slot: tickets.applied, ballot, value: chosen, results, hash: tickets.hash });
    };
    apply(value);
    // Offline sales follow the recovery, because the old generation may have used the next slots for something else.
    for (const imports of planImports(tickets, end.offline)) apply(imports);
    await store.archive.append(batch);
    await store.saveSnapshot(tickets.snapshot());
    // The journal begins above the snapshot. This kiosk's next ballot must be higher than all before.
    await store.checkpoint([{ t: 'promise', ballot }]);
    return { generation, slots: slot, outOfSale: lines.join('') };
  } finally {
    await store.close();
  }
}
