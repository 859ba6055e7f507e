import { installedSiteFile } from '../site/folders';
import { readInstallation } from '../site/installation';
import { OPERATOR_COMMANDS, runCli } from './program';

/**
 * Runs `quorum-kiosk-tool`, which replaces the npm scripts in an installed app. Its subcommands use the installed site by default.
 * @param home the folder that contains the user's sites
 * @returns the exit status
 */
export async function runTool(args: readonly string[], home?: string): Promise<number> {
  const current = await readInstallation(home);
  const installation = current.ok ? current.value : null;
  return runCli(OPERATOR_COMMANDS, args, installation === null ? undefined : installedSiteFile(installation.site, home));
}
