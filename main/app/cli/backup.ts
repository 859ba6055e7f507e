import { existsSync } from 'node:fs';
import { stat } from 'node:fs/promises';
import path from 'node:path';
import { type Command, Option } from 'commander';
import type { KioskId } from '../../../shared/ballot';
import { pluralize } from '../../../shared/i18n/pluralize';
import { readEmergencySheet } from '../../io/site/emergencySheet';
import { readKeys } from '../../io/site/keyFiles';
import { type KioskLocation, locateKiosk } from '../../io/site/load';
import { toolCommand } from '../../io/site/remedies';
import { withProgress } from '../../lib/progress';
import { formatUncertainLines } from '../../maintenance/operator/audit';
import { writeBackup } from '../../maintenance/operator/backup';
import { nameBackup } from '../../maintenance/operator/backupJobs';
import { readCodeFile, writeCodeFile } from '../../maintenance/operator/encryptedFile';
import { CommandError, print, printError, UsageError, unwrap } from './command';
import { serveJobs } from './jobs';
import { createDataOption, createSiteOption, KIOSK_ID_HELP, type PathOptions, parseKioskId, parsePath, requireOnlyKiosk } from './options';

interface Options extends PathOptions {
  readonly codeFile?: string;
  readonly newCode?: string;
  readonly showCode?: true;
  readonly job?: string;
}

export function defineSubcommand(command: Command, installedSite?: string): void {
  command
    .description(
      'Writes everything that was sold into one file, which can be checked (audit) and restored (restore). The kiosk can sell ' +
        "meanwhile; later sales are in the next backup. The history is checked first, and the file is signed with the kiosk's key. " +
        "An old backup of that name is replaced once the new one is complete. It includes this kiosk's offline work. That of " +
        'another kiosk is included once that one has reported it.\n\n' +
        "A backup is encrypted with the site's backup code, which is on the emergency sheet. Nobody can open it without the code, " +
        'so keep a copy of the code away from this machine and from the backups.',
    )
    .argument('[kiosk_id]', KIOSK_ID_HELP)
    .argument('[file]', 'the backup to write, or a folder to put it in', parseTarget)
    .addOption(createSiteOption(installedSite))
    .addOption(createDataOption())
    .addOption(
      new Option('--show-code', "print the site's backup code and fingerprint, instead of a backup").conflicts(['codeFile', 'newCode']),
    )
    .option('--code-file <file>', 'encrypt with the code in this file instead; audit and restore then need that file too', parsePath)
    .option('--new-code <file>', 'make such a file with a new code, instead of a backup', parsePath)
    .addOption(new Option('--job <json>').hideHelp())
    .addHelpText('after', '\nExit status: 0 written, 1 not written, 2 wrong arguments.')
    .action((first: string | undefined, file: string | undefined, options: Options) => {
      if (options.job !== undefined) return serveJobs(options.job);
      if (options.newCode !== undefined) {
        if (first !== undefined) throw new UsageError("--new-code can't be combined with anything else");
        return createCode(options.newCode);
      }
      if (options.showCode) {
        if (file !== undefined) throw new UsageError('--show-code writes no backup; leave the file out');
        return showCode(first === undefined ? requireOnlyKiosk(options.site) : parseKioskId(first), options);
      }
      if (first !== undefined && file !== undefined) return backUp(parseKioskId(first), file, options);
      if (first === undefined || /^\d+$/.test(first)) throw new UsageError('give the file to write');
      return backUp(requireOnlyKiosk(options.site), parseTarget(first), options);
    });
}

/** A name that ends in a slash is a folder. If that is missing, as on a drive that is not plugged in, no file may take its name. */
function parseTarget(text: string): string {
  const target = parsePath(text);
  if (/[\\/]$/.test(text) && !existsSync(target)) throw new UsageError(`there is no folder ${target}`);
  return target;
}

async function createCode(file: string): Promise<void> {
  const problem = await writeCodeFile(file);
  if (problem !== null) throw new CommandError(problem);
  print(`wrote a new code to ${file}: keep a copy of it, but not with the backups`);
}

/** The code has the first line to itself, so that the output is a code file. */
async function showCode(kiosk: KioskId, options: Options): Promise<void> {
  const { siteFile, site } = unwrap(await locateKiosk(kiosk, options));
  const { backupCode, fingerprint } = unwrap(readEmergencySheet(path.dirname(siteFile), site, kiosk));
  print(`${backupCode}\nis the backup code of site ${site.site}, whose fingerprint is ${fingerprint}`);
}

function readSiteCode({ siteFile, spec }: KioskLocation): string {
  const keys = readKeys(path.dirname(siteFile), spec.id);
  if (keys.ok) return keys.value.backupCode;
  throw new CommandError(
    `${keys.message}\nno backup was written, because the backup code is among these keys: add --code-file FILE, ` +
      `with the code from the emergency sheet, or with a new one from ${toolCommand('backup')} --new-code FILE`,
  );
}

async function backUp(kiosk: KioskId, target: string, options: Options): Promise<void> {
  const location = unwrap(await locateKiosk(kiosk, options));
  const isFolder = (await stat(target).catch(() => null))?.isDirectory();
  const file = isFolder ? path.join(target, nameBackup(location, Date.now())) : target;
  const { codeFile } = options;
  const code = codeFile === undefined ? readSiteCode(location) : unwrap(await readCodeFile(codeFile, true));
  const written = await withProgress('writing the backup', () => writeBackup(location, file, code));
  const { slots, hash, offline, scans, uncertain, site, notes, unsignedReason } = unwrap(written);
  print(`wrote ${file}: slots 1 to ${slots}, hash ${hash}, encrypted`);
  if (codeFile === undefined) print(`only the site's backup code opens it: keep that elsewhere too; --show-code prints it`);
  if (offline > 0) print(`it includes ${offline} offline sales that are not in the log yet`);
  if (scans > 0) print(`it includes ${pluralize(scans, 'offline scan')} that the log lacks`);
  for (const note of notes) print(`note: ${note}`);
  for (const line of formatUncertainLines(uncertain, site)) print(line);
  if (unsignedReason !== null) printError(`it is NOT SIGNED: ${unsignedReason}`);
}
