import type { Command } from 'commander';
import type { KioskId } from '../../shared/ballot';
import type { Check } from '../../shared/domain/findings';
import { runChecks } from '../operator/doctor/doctor';
import { defaultSiteFile } from '../site/folders';
import { FAILURE_STATUS, print } from './command';
import { createDataOption, createSiteOption, type PathOptions, parseKioskId } from './options';

const LABELS = { good: ' ok ', warning: 'WARN', bad: 'BAD ' } as const;

export function defineSubcommand(command: Command, installedSite?: string): void {
  command
    .description(
      'Checks everything that a kiosk needs on this machine, and says how to fix what is wrong: site file, keys, ' +
        'data folder, disk space and speed, port, address, the kiosk itself, the address, key and clock of every other kiosk, ' +
        "the printer, and fonts for the site's names. If the kiosk runs, also its links, version, reserve and backups, and whether it " +
        'can be switched off. It changes nothing.',
    )
    .argument('<kiosk_id>', "the kiosk's number", parseKioskId)
    .addOption(createSiteOption(installedSite))
    .addOption(createDataOption())
    .option('--json', 'print the results as JSON')
    .addHelpText('after', '\nExit status: 0 good or only warnings, 1 something is bad, 2 wrong arguments.')
    .action(async (kiosk: KioskId, { site, data, json }: PathOptions & { readonly json?: true }) => {
      const checks = await runChecks(kiosk, site ?? defaultSiteFile(kiosk), data ?? null);
      print(json ? JSON.stringify(checks) : checks.map(formatCheck).join('\n'));
      if (checks.some(({ state }) => state === 'bad')) process.exitCode = FAILURE_STATUS;
    });
}

function formatCheck({ name, state, what, remedy }: Check): string {
  return `[${LABELS[state]}] ${name}: ${what}${remedy === null ? '' : `\n       -> ${remedy}`}`;
}
