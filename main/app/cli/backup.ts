import os from 'node:os';
import { type Command, Option } from 'commander';
import type { KioskId } from '../../../shared/ballot';
import { pluralize } from '../../../shared/i18n/pluralize';
import { locateKiosk } from '../../io/site/load';
import { toolCommand } from '../../io/site/remedies';
import { formatUncertainLines } from '../../office/operator/audit';
import { writeBackup } from '../../office/operator/backup';
import { BACKUP_JOBS, type BackupJobs } from '../../office/operator/backupJobs';
import { readCodeFile, writeCodeFile } from '../../office/operator/encryptedFile';
import { CommandError, print, printError, UsageError, unwrap } from './command';
import { createDataOption, createSiteOption, KIOSK_ID_HELP, type PathOptions, parseKioskId, parsePath, requireOnlyKiosk } from './options';

interface Options extends PathOptions {
  readonly codeFile?: string;
  readonly newCode?: string;
  readonly job?: string;
}

export function defineSubcommand(command: Command, installedSite?: string): void {
  command
    .description(
      'Writes everything that was sold into one file, which can be checked (audit) and restored (restore). The kiosk can sell ' +
        "meanwhile; later sales are in the next backup. The history is checked first, and the file is signed with the kiosk's key. " +
        "An old backup of that name is replaced once the new one is complete. It includes this kiosk's offline work. That of " +
        'another kiosk is included once that one has reported it.\n\n' +
        "A backup has no secret keys, but it has all sales, and clerks' PINs as hashes, which can be guessed. So encrypt every " +
        'backup that leaves this machine. Nobody can open it without the code, so keep a copy of the code, but not with the backups.',
    )
    .argument('[kiosk_id]', KIOSK_ID_HELP)
    .argument('[file]', 'the backup to write', parsePath)
    .addOption(createSiteOption(installedSite))
    .addOption(createDataOption())
    .option('--code-file <file>', 'encrypt the backup with the code in this file; audit and restore need the same code', parsePath)
    .option('--new-code <file>', 'make such a file with a new code, instead of a backup', parsePath)
    .addOption(new Option('--job <json>').hideHelp())
    .addHelpText('after', '\nExit status: 0 written, 1 not written, 2 wrong arguments.')
    .action((first: string | undefined, file: string | undefined, options: Options) => {
      if (options.job !== undefined) return runJob(options.job);
      if (options.newCode !== undefined) {
        if (first !== undefined) throw new UsageError("--new-code can't be combined with anything else");
        return createCode(options.newCode);
      }
      if (first !== undefined && file !== undefined) return backUp(parseKioskId(first), file, options);
      if (first === undefined || /^\d+$/.test(first)) throw new UsageError('give the file to write');
      return backUp(requireOnlyKiosk(options.site), parsePath(first), options);
    });
}

/** Runs one of `BACKUP_JOBS` and prints its result as JSON. A kiosk uses the hidden `--job` option to run such a job in a child process. */
async function runJob(json: string): Promise<void> {
  const [name, argument] = JSON.parse(json) as [keyof BackupJobs, never];
  // Lower the priority of a backup so that it does not slow down sales, but not so far that it starves on a busy machine. The other jobs
  // keep their priority, because a manager is waiting for them.
  const { PRIORITY_BELOW_NORMAL } = os.constants.priority;
  if (name === 'backUp' && os.getPriority() < PRIORITY_BELOW_NORMAL) os.setPriority(PRIORITY_BELOW_NORMAL);
  print(JSON.stringify(await BACKUP_JOBS[name](argument)));
}

async function createCode(file: string): Promise<void> {
  const problem = await writeCodeFile(file);
  if (problem !== null) throw new CommandError(problem);
  print(`wrote a new code to ${file}: keep a copy of it, but not with the backups`);
}

async function backUp(kiosk: KioskId, file: string, options: Options): Promise<void> {
  const location = unwrap(await locateKiosk(kiosk, options));
  const code = options.codeFile === undefined ? null : unwrap(await readCodeFile(options.codeFile, true));
  const { slots, hash, offline, scans, uncertain, site, notes, unsignedReason } = unwrap(await writeBackup(location, file, code));
  print(`wrote ${file}: slots 1 to ${slots}, hash ${hash}${code === null ? '' : ', encrypted'}`);
  if (offline > 0) print(`it includes ${offline} offline sales that are not in the log yet`);
  if (scans > 0) print(`it includes ${pluralize(scans, 'offline scan')} that the log lacks`);
  for (const note of notes) print(`note: ${note}`);
  for (const line of formatUncertainLines(uncertain, site)) print(line);
  if (code === null)
    printError(
      `it is not encrypted: anybody who gets it can find out the clerks' PINs; --code-file FILE encrypts it, see ${toolCommand('backup')} --help`,
    );
  if (unsignedReason !== null) printError(`it is NOT SIGNED: ${unsignedReason}`);
}
