import type { Command } from 'commander';
import type { KioskId } from '../../../shared/ballot';
import type { Check } from '../../../shared/domain/site/findings';
import { defaultSiteFile } from '../../io/site/folders';
import { withProgress } from '../../lib/progress';
import { runChecks } from '../../maintenance/operator/doctor/doctor';
import { FAILURE_STATUS, print } from './command';
import { createDataOption, createSiteOption, KIOSK_ID_HELP, type PathOptions, parseKioskId, requireOnlyKiosk } from './options';

const LABELS = { good: ' ok ', warning: 'WARN', bad: 'BAD ' } as const;

export function defineSubcommand(command: Command, installedSite?: string): void {
  command
    .description(
      "Finds out why a kiosk can't start or be reached, and says how to fix it. It checks the site file, keys, data folder, port, address " +
        'and every other kiosk. If the kiosk runs, it adds the checks of "Ready for tonight?". It changes nothing.',
    )
    .argument('[kiosk_id]', KIOSK_ID_HELP, parseKioskId)
    .addOption(createSiteOption(installedSite))
    .addOption(createDataOption())
    .option('--json', 'print the results as JSON')
    .addHelpText('after', '\nExit status: 0 good or only warnings, 1 something is bad, 2 wrong arguments.')
    .action(async (id: KioskId | undefined, { site, data, json }: PathOptions & { readonly json?: true }) => {
      const kiosk = id ?? requireOnlyKiosk(site);
      const checks = await withProgress('checking', () => runChecks(kiosk, site ?? defaultSiteFile(kiosk), data ?? null));
      print(json ? JSON.stringify(checks) : checks.map(formatCheck).join('\n'));
      if (checks.some(({ state }) => state === 'bad')) process.exitCode = FAILURE_STATUS;
    });
}

function formatCheck({ name, state, what, remedy }: Check): string {
  return `[${LABELS[state]}] ${name}: ${what}${remedy === null ? '' : `\n       -> ${remedy}`}`;
}
