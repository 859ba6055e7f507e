import path from 'node:path';
import { parseArgs } from 'node:util';
import { APP_VERSION } from '../../shared/version';
import type { AppliedEntry } from '../log/appliedEntry';
import { fromCaller } from '../site/folders';
import type { Output } from '../cli/site';
import { ownCommand } from '../site/remedies';
import { loadTicketKey } from '../site/ticketKeys';
import { readArchive, SnapshotFolder } from '../storage';
import { HistoryError, mayReplace, writeExport } from './exportFile';
import { readOfflineSales } from './offlineSales';
import { findPlace, type Place, parseKioskId } from './place';
import { readCodeFile, writeCodeFile } from './sealedFile';
import { readOwner } from './source';

const BACKUP_HELP = `${ownCommand('backup')} <kiosk_id> <file> [--code-file FILE] [--site FILE] [--data DIR]
${ownCommand('backup')} --new-code FILE

  Writes everything that was sold into one file, which can be checked (audit) and restored (restore). The
  kiosk can sell meanwhile; later sales are in the next backup. The history is checked first, and the file
  is signed with the site's key. An old backup of that name is replaced once the new one is complete.
  It includes this kiosk's offline sales. Those of another kiosk are included once that one has reported them.

  A backup has no keys of the site, but it has all sales, and clerks' PINs as hashes, which can be guessed.
  So encrypt every backup that leaves this machine:
  --code-file FILE   encrypts it with the code in that file. audit and restore need the same code. Nobody can
                     open the backup without it, so keep a copy of the code, but not with the backups
  --new-code FILE    makes such a file with a new code

  Exit status: 0 written, 1 not written, 2 wrong arguments.
`;

const WRITTEN = 0;
const NOT_WRITTEN = 1;
const USAGE_ERROR = 2;

/** Runs `npm run backup -- ...`. @returns the exit status */
export async function runBackup(args: readonly string[], output: Output): Promise<number> {
  const fail = (status: number, message: string) => {
    output.error(`${message}\n`);
    return status;
  };
  let read: {
    values: { site?: string; data?: string; 'code-file'?: string; 'new-code'?: string; help?: boolean };
    positionals: string[];
  };
  try {
    const options = {
      site: { type: 'string' },
      data: { type: 'string' },
      'code-file': { type: 'string' },
      'new-code': { type: 'string' },
      help: { type: 'boolean', short: 'h' },
    } as const;
    read = parseArgs({ args: [...args], options, allowPositionals: true });
  } catch (error) {
    return fail(USAGE_ERROR, `${(error as Error).message.split(/[.\n]/)[0]}; see ${ownCommand('backup')} --help`);
  }
  const { values, positionals } = read;
  if (values.help) {
    output.out(BACKUP_HELP);
    return WRITTEN;
  }
  if (values['new-code'] !== undefined) {
    if (positionals.length > 0)
      return fail(USAGE_ERROR, `--new-code can't be combined with anything else; see ${ownCommand('backup')} --help`);
    const target = fromCaller(values['new-code']);
    const why = await writeCodeFile(target);
    if (why !== null) return fail(NOT_WRITTEN, why);
    output.out(`wrote a new code to ${target}: keep a copy of it, but not with the backups\n`);
    return WRITTEN;
  }
  const [word, file, ...more] = positionals;
  const kiosk = parseKioskId(word);
  if (kiosk === null || file === undefined || more.length > 0)
    return fail(USAGE_ERROR, `give the number of a kiosk and a file; see ${ownCommand('backup')} --help`);
  const place = await findPlace(kiosk, values);
  if (!place.ok) return fail(NOT_WRITTEN, place.message);
  const stranger = await findBackupProblem(place.value);
  if (stranger !== null) return fail(NOT_WRITTEN, stranger);
  const code = values['code-file'] === undefined ? null : await readCodeFile(fromCaller(values['code-file']), true);
  if (code?.ok === false) return fail(NOT_WRITTEN, code.message);
  const { siteFile, site, data } = place.value;
  const key = await loadTicketKey(path.dirname(siteFile), kiosk, site.uid);
  const target = fromCaller(file);
  const offline = await readOfflineSales(data, site.uid);
  if (!offline.ok) return fail(NOT_WRITTEN, `no backup of kiosk ${kiosk} was written: ${offline.message}`);
  try {
    if (!(await mayReplace(target))) return fail(NOT_WRITTEN, `${target} exists and is not a backup: choose another name`);
    const head = { site: site.site, uid: site.uid, kiosk, version: APP_VERSION, at: Date.now() };
    const written = await writeExport(
      target,
      head,
      wholeHistory(data),
      key.ok ? key.value.privateKey : null,
      code?.value ?? null,
      offline.value,
    );
    if (!written.ok) return fail(NOT_WRITTEN, `no backup of kiosk ${kiosk} was written: ${written.message}`);
    const { slots, hash, signature } = written.tail;
    output.out(`wrote ${target}: slots 1 to ${slots}, hash ${hash}${code === null ? '' : ', encrypted'}\n`);
    if (written.offline > 0) output.out(`it includes ${written.offline} offline sales that are not in the log yet\n`);
    if (code === null)
      output.error(
        `it is not encrypted: anybody who gets it can find out the clerks' PINs; --code-file FILE encrypts it, see ${ownCommand('backup')} --help\n`,
      );
    if (signature === null) output.error(`it is NOT SIGNED: ${key.ok ? '' : key.message}\n`);
    return WRITTEN;
  } catch (error) {
    const { code, message } = error as NodeJS.ErrnoException;
    return fail(NOT_WRITTEN, `${target} can't be written (${code ?? message}): choose a folder that you can write to, with enough space`);
  }
}

/** Why the data folder is not this kiosk's; null if it is. */
async function findBackupProblem({ site, spec, data }: Place): Promise<string | null> {
  const owner = await readOwner(data);
  if (owner === null) return `${data} is not a kiosk's data folder: add --data DIR if kiosk ${spec.id} has its data elsewhere`;
  if (owner.uid === site.uid && owner.kiosk === spec.id) return null;
  return `the data folder ${data} belongs to kiosk ${owner.kiosk} of the site with uid ${owner.uid}: --site FILE and --data DIR have to be of the same kiosk`;
}

/** All entries of a data folder's history. @throws HistoryError at the end if entries are missing */
async function* wholeHistory(data: string): AsyncGenerator<AppliedEntry> {
  // Read the snapshot first: the history grows meanwhile, and must reach at least this slot.
  const snapshot = await new SnapshotFolder(data).newest();
  let last = 0;
  const archive = readArchive(data);
  let next = await archive.next();
  for (; !next.done; next = await archive.next()) {
    last = next.value.slot;
    yield next.value;
  }
  const end = next.value;
  switch (end.kind) {
    case 'end':
      if (snapshot === null || last >= snapshot.slot) return;
      throw new HistoryError(
        `its history ends at slot ${last}, but there is a snapshot of slot ${snapshot.slot}: start the kiosk, which fetches the rest from the others, or back up another kiosk`,
      );
    case 'gap':
      throw new HistoryError(
        `its history up to slot ${end.last} is still being fetched from the other kiosks: try later, or back up another kiosk`,
      );
    case 'damaged':
      throw new HistoryError(
        `its file ${end.file} is damaged or was changed at slot ${end.slot}: start the kiosk, which fetches it from the others, or back up another kiosk`,
      );
  }
}
