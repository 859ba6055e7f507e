import path from 'node:path';
import type { Command } from 'commander';
import { loadSite, locateKiosk } from '../../io/site/load';
import { findOnlyKiosk } from '../../io/site/localKiosks';
import { withProgress } from '../../lib/progress';
import { audit, formatReport, isVerified } from '../../maintenance/operator/audit';
import { readCodeFile } from '../../maintenance/operator/encryptedFile';
import { type HistorySource, openSourceWithSiteCode } from '../../maintenance/operator/source';
import { loadTrustAnchor, NO_TRUST_ANCHOR } from '../../maintenance/operator/trustAnchor';
import { FAILURE_STATUS, print, USAGE_STATUS, UsageError, unwrap } from './command';
import { createFingerprintOption, createSiteOption, parsePath } from './options';

interface Options {
  readonly site?: string;
  readonly fingerprint?: string;
  readonly codeFile?: string;
  readonly json?: true;
}

export function defineSubcommand(command: Command, installedSite?: string): void {
  command
    .description(
      'Checks the history of a site entry by entry: each has to follow from the one before by the chain of hashes, and applying ' +
        'the log from the start has to give the same results. Then it adds up all sales, including those that this kiosk made offline ' +
        'and has not reported yet. It shows the first entry that was changed. It changes nothing, and the kiosk may be running.\n\n' +
        "Give several histories to compare them. If somebody rewrote one kiosk's history with new hashes, another kiosk's folder or an " +
        'earlier signed backup shows it.',
    )
    .argument('[history...]', "a kiosk's data folder or a backup (default: the data folder of the only kiosk on this machine)")
    .addOption(createSiteOption(installedSite, "the site's site.json, against which a history's site and a backup's signer are checked"))
    .addOption(createFingerprintOption())
    .option('--code-file <file>', 'the code that a backup was encrypted with', parsePath)
    .option('--json', 'print one line of JSON for each history')
    .addHelpText('after', '\nExit status: 0 verified, 1 not verified, 2 wrong arguments.')
    .action((histories: string[], options: Options) =>
      histories.length > 0 ? auditHistories(histories, options) : auditOnlyKiosk(options),
    );
}

async function auditOnlyKiosk(options: Options): Promise<void> {
  // Whoever gives these has a backup in mind, and must not be told that something else is verified.
  if (options.codeFile !== undefined || options.fingerprint !== undefined) throw new UsageError('give the backup to check');
  const kiosk = findOnlyKiosk(options.site);
  if (kiosk === null) throw new UsageError("give a kiosk's data folder or a backup");
  const { data, siteFile } = unwrap(await locateKiosk(kiosk, options), USAGE_STATUS);
  await auditHistories([data], { ...options, site: siteFile });
}

async function auditHistories(histories: readonly string[], { site: siteFile, fingerprint, codeFile, json }: Options): Promise<void> {
  const site =
    siteFile === undefined ? NO_TRUST_ANCHOR : loadTrustAnchor(path.dirname(siteFile), unwrap(await loadSite(siteFile), USAGE_STATUS));
  const code = codeFile === undefined ? null : unwrap(await readCodeFile(codeFile, false), USAGE_STATUS);
  const results = await withProgress('checking the history', async () => {
    const sources: HistorySource[] = [];
    for (const history of histories)
      sources.push(unwrap(await openSourceWithSiteCode(parsePath(history), code, site.backupCode), USAGE_STATUS));
    return audit(sources, { ...site, fingerprint: fingerprint ?? null });
  });
  for (const result of results) print(json ? JSON.stringify(result) : formatReport(result));
  if (!results.every(isVerified)) process.exitCode = FAILURE_STATUS;
}
