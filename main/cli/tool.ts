import type { Command } from 'commander';
import { installedSiteFile } from '../site/folders';
import { installUnattended, readInstallation } from '../site/installation';
import { print, unwrap } from './command';
import { parsePath } from './options';
import { OPERATOR_COMMANDS, runCli } from './program';

/**
 * Runs `quorum-kiosk-tool`, the command line of an installed app, which has no npm. Its subcommands work on the installed site by default.
 * @param home the folder with the user's sites
 * @returns the exit status
 */
export async function runTool(args: readonly string[], home?: string): Promise<number> {
  const installation = await readInstallation(home);
  const siteFile = installation.ok && installation.value !== null ? installedSiteFile(installation.value.site, home) : undefined;
  const provision = {
    summary: 'set this machine up from a provisioning file, or renew its certificates',
    load: async () => ({ define: (command: Command) => defineProvision(command, home) }),
  };
  return runCli({ ...OPERATOR_COMMANDS, provision }, args, siteFile);
}

interface ProvisionOptions {
  readonly codeFile: string;
  readonly kioskMode?: boolean;
  readonly startAtLogin?: boolean;
  readonly printAtOnce?: boolean;
}

function defineProvision(command: Command, home?: string): void {
  command
    .description(
      "Sets this user's machine up as the kiosk of a provisioning file, without a window: the next start of Quorum Kiosk sells. " +
        'A kiosk that is running takes the certificates and keys of a newer file within seconds, without a restart.',
    )
    .argument('<file>', 'the provisioning file', parsePath)
    .requiredOption('--code-file <file>', 'the file whose first line is the code of the provisioning file', parsePath)
    .option('--kiosk-mode', "full screen, keys locked, and a manager's PIN to leave", false)
    .option('--start-at-login', 'start the kiosk when its user signs in')
    .option('--print-at-once', 'print the tickets of each sale at once, instead of showing them first')
    .addHelpText('after', '\nExit status: 0 done, 1 not done, 2 wrong arguments.')
    .action(async (provisioning: string, { codeFile, kioskMode = false, startAtLogin = false, printAtOnce = false }: ProvisionOptions) => {
      const choices = { kioskMode, startAtLogin, language: null, printsAtOnce: printAtOnce };
      const { kiosk, site } = unwrap(await installUnattended({ provisioning, codeFile, choices }, home));
      print(`this machine is kiosk ${kiosk} of site ${site}`);
    });
}
