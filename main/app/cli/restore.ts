import os from 'node:os';
import path from 'node:path';
import type { Command } from 'commander';
import type { KioskId } from '../../../shared/ballot';
import { MAX_CAPACITY } from '../../../shared/constants';
import { listPinnedEnrolments } from '../../../shared/domain/site/site';
import { parseCount } from '../../../shared/i18n/formatters';
import { pluralize } from '../../../shared/i18n/pluralize';
import { findById } from '../../../shared/terminal/typedText';
import { BASE_PORT, writeKioskFiles } from '../../io/site/create';
import { dataFolder } from '../../io/site/folders';
import { formatFingerprint } from '../../io/site/keys';
import { loadSite, siteFilePath } from '../../io/site/load';
import { noteDataFolder } from '../../io/site/localKiosks';
import { quotePath } from '../../io/site/remedies';
import { exists } from '../../io/storage/files';
import { withProgress } from '../../lib/progress';
import { escapeControls } from '../../lib/terminal';
import { formatReport, formatSigner, formatUncertainLines } from '../../maintenance/operator/audit';
import { readCodeFile } from '../../maintenance/operator/encryptedFile';
import { findBackups } from '../../maintenance/operator/findBackups';
import { compareWithOtherBackups } from '../../maintenance/operator/laterBackup';
import { inspectBackup, restoreAsNewSite } from '../../maintenance/operator/newSite';
import { checkEmpty, checkUnseen, type RestoreResult } from '../../maintenance/operator/restore';
import { isUnfinished } from '../../maintenance/operator/source';
import { loadTrustAnchor, NO_TRUST_ANCHOR, NO_TRUST_ANCHOR_MESSAGE } from '../../maintenance/operator/trustAnchor';
import { CommandError, print, printError, UsageError, unwrap } from './command';
import { createDataOption, createFingerprintOption, createSiteOption, type PathOptions, parseKioskId, parsePath } from './options';

interface Options extends PathOptions {
  readonly fingerprint?: string;
  readonly codeFile?: string;
  readonly unseen?: ReadonlyMap<string, number>;
  /** Set if nothing was sold after the backup. */
  readonly nothingSince?: true;
}

export function defineSubcommand(command: Command, installedSite?: string): void {
  command
    .description(
      "Restores a site from one backup (or one kiosk's data folder) when all kiosks with newer data are lost for good. It makes a " +
        'new kiosk with new keys, which has everything in the backup and begins a new log. Give --site a site.json that does not exist ' +
        'yet, --fingerprint, and a kiosk number that the site has never used. A restore is final: the old machines can only start over. ' +
        "Don't use this to test a backup: the restored kiosk sells. Use audit for that.\n\n" +
        'THE BACKUP DOES NOT HAVE LATER SALES. So that these tickets are not sold twice, say for each event how many they may be. ' +
        'So many numbers are held back from sale, with a margin for reserves. If in doubt, give more: write-off frees them again.',
    )
    .argument('<backup>', "a backup, or a kiosk's data folder", parsePath)
    .argument('<kiosk_id>', "the new kiosk's number", parseKioskId)
    .option('--unseen <event=n>', 'n tickets of the event may have been sold after the backup. Give it for each event', addUnseen)
    .option('--nothing-since', 'nothing was sold after the backup, for example because all kiosks were stopped')
    .option('--code-file <file>', "the code that the backup was encrypted with (default: that of this machine's site)", parsePath)
    .addOption(createSiteOption(installedSite))
    .addOption(createFingerprintOption())
    .addOption(createDataOption())
    .addHelpText('after', '\nExit status: 0 restored, 1 not restored, 2 wrong arguments.')
    .action((backup, kiosk, options) => restoreKiosk(backup, kiosk, options, installedSite));
}

function addUnseen(text: string, previous?: ReadonlyMap<string, number>): ReadonlyMap<string, number> {
  const [, event, count = ''] = /^(.+)=(.*)$/.exec(text) ?? [];
  const n = parseCount(count);
  if (event === undefined || n === null || n > MAX_CAPACITY)
    throw new UsageError(`--unseen is EVENT=N, for example match=25, not "${text}"`);
  return new Map(previous).set(event, n);
}

async function restoreKiosk(backup: string, kiosk: KioskId, options: Options, installedSite?: string): Promise<void> {
  const { site: siteFile, codeFile, fingerprint = null, nothingSince = false } = options;
  const code = codeFile === undefined ? null : unwrap(await readCodeFile(codeFile, false));
  if (siteFile === undefined || (await exists(siteFile)))
    throw new CommandError('a restore makes a new kiosk with new keys: give --site a site.json that does not exist yet');
  const known =
    installedSite === undefined ? NO_TRUST_ANCHOR : loadTrustAnchor(path.dirname(installedSite), unwrap(await loadSite(installedSite)));
  // A thief's backup is refused, but a retired kiosk's is not compared with a log, because no log may be left.
  const anchor = { ...known, believed: null, fingerprint };
  const folder = path.dirname(siteFile);
  if (siteFile !== siteFilePath(folder)) throw new UsageError(`a new site's file must be named ${siteFilePath(folder)}`);
  const inspected = unwrap(await withProgress('checking the backup', () => inspectBackup(backup, code, anchor)));
  const { audit, summary } = inspected;
  if (audit.problems.includes(NO_TRUST_ANCHOR_MESSAGE)) throw new CommandError(`${formatReport(audit)}\nnothing was restored`);
  const comparison = await withProgress('reading other backups', async () => compareWithOtherBackups(inspected, await findBackups()));
  const { later, uncompared, others = [], otherWork } = comparison;
  if (later !== null)
    printError(
      `warning: this backup has ${pluralize(summary.sales, 'sale')}, and ends before ${later.path}, which has ${later.sales}: restore that one, unless you distrust it${summary.fingerprint === null && inspected.offlineWork.stages.flat().length > 0 ? ', and then import this one for its offline work' : ''}`,
    );
  if (uncompared > 0)
    printError(
      `note: ${uncompared} of the other backups need another code, are damaged, come from another side or took too long, and may be newer`,
    );
  const data = options.data ?? dataFolder(summary.site, kiosk);
  if (nothingSince && summary.isDamaged)
    throw new CommandError(`${audit.notes.join('; ')}. Give --unseen for each event, instead of --nothing-since`);
  const unseen = new Map([...(options.unseen ?? [])].map(([event, n]) => [findById(audit.totals.events, event)?.id ?? event, n]));
  const problem = checkUnseen(audit, unseen, nothingSince) ?? ((await isUnfinished(data)) ? null : await checkEmpty(data));
  if (problem !== null) throw new CommandError(problem);
  const self = { id: kiosk, host: os.hostname(), port: BASE_PORT };
  const restored = unwrap(await withProgress('restoring', () => restoreAsNewSite(inspected, { self, unseen, otherWork, data })));
  await writeKioskFiles(folder, restored);
  await noteDataFolder(folder, kiosk, data);
  printRestoreResult(data, restored);
  for (const { kiosk: signer, name, sales, isTaken } of others) {
    const what = `the offline work of kiosk ${signer} in ${escapeControls(name)}`;
    if (isTaken) print(`${what} is entered too, with ${pluralize(sales, 'sale')}`);
    else
      printError(
        `warning: ${what} is left out, because that backup fails the audit, or its kiosk is stolen or unknown; import it if you trust it`,
      );
  }
  for (const line of formatUncertainLines(audit.uncertain, audit.totals)) print(line);
  if (restored.uncertainFile !== null) print(`this list is also in ${restored.uncertainFile}`);
  if (audit.uncertain?.unseen.length)
    print(
      'the numbers of these sales are held back, and the free ones before them. Under "Put back on sale", answer "Some may be" for their events, unless you have replaced these sales or paid them back',
    );
  const newFingerprint = formatFingerprint(summary.uid, listPinnedEnrolments(restored.site)[0]!);
  print(`write these down, for the backups from now on: fingerprint ${newFingerprint}, backup code ${restored.keys.backupCode}`);
  print(`next: start kiosk ${kiosk} with --site ${quotePath(siteFile)}; then let the other machines start over, or join it`);
}

function printRestoreResult(
  data: string,
  { slot, generation, offline, offlineScans, notes, signer, heldBack, listsWithoutKey }: RestoreResult,
): void {
  print(`restored ${data}: everything that was sold up to slot ${slot - 1}. Generation ${generation} of the site begins with slot ${slot}`);
  if (signer !== null) print(formatSigner(signer));
  if (offline > 0) print(`${offline} offline sales were entered into the log`);
  if (offlineScans > 0) print(`${pluralize(offlineScans, 'offline scan')} entered into the log`);
  for (const note of notes) print(`note: ${escapeControls(note)}`);
  for (const { event, n } of heldBack) print(`${n} of ${event} are held back from sale`);
  for (const name of listsWithoutKey)
    print(
      `the guest list ${escapeControls(name)} admits nobody, because no backup has its key; once the kiosk runs, import its file again under that name`,
    );
}
