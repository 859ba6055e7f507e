import { installedSiteFile } from '../../io/site/folders';
import { readInstallation } from '../../io/site/installation';
import { printError } from './command';
import { OPERATOR_COMMANDS, runCli } from './program';

/**
 * Runs `quorum-kiosk-tool`, which replaces the npm scripts in an installed app. Its subcommands use the installed site by default.
 * @param home the folder that contains the user's sites
 * @returns the exit status
 */
export async function runTool(args: readonly string[], home?: string): Promise<number> {
  const current = await readInstallation(home);
  if (!current.ok) printError(`warning: the installed kiosk is ignored, with the thefts that it knows of: ${current.message}`);
  const installation = current.ok ? current.value : null;
  return runCli(OPERATOR_COMMANDS, args, installation === null ? undefined : installedSiteFile(installation.site, home));
}
