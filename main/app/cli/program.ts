import type { Command } from 'commander';
import { installedCommands, packageCommand } from '../../io/site/remedies';
import { createProgram, runProgram } from './command';

export interface Subcommand {
  readonly summary: string;
  /** Imports the subcommand's module. The module's `defineSubcommand` function sets up the arguments, help text and action. */
  readonly load: () => Promise<{ defineSubcommand(command: Command, installedSite?: string): void }>;
}

/** The subcommands that are available both in a source checkout and in an installed app. */
export const OPERATOR_COMMANDS: Readonly<Record<string, Subcommand>> = {
  client: { summary: 'send commands to a running kiosk: show, status, buy ...', load: () => import('./client') },
  doctor: { summary: "find out why a kiosk can't start or be reached", load: () => import('./doctor') },
  backup: { summary: 'save everything that was sold in one signed file', load: () => import('./backup') },
  restore: { summary: 'restore a lost site from a backup', load: () => import('./restore') },
  audit: { summary: 'check a backup or a data folder, entry by entry', load: () => import('./audit') },
  verify: { summary: "check whether a ticket's code was signed by the site", load: () => import('./verify') },
  site: { summary: 'make a site for one machine, with the keys of its kiosks', load: () => import('./site') },
};

/**
 * Runs the subcommand named by the first argument. Only that subcommand's module is loaded, which keeps startup fast.
 * @param installedSite the path of this machine's site file, used as the default for `--site`
 * @returns the exit status
 */
export async function runCli(
  subcommands: Readonly<Record<string, Subcommand>>,
  args: readonly string[],
  installedSite?: string,
): Promise<number> {
  const program = createProgram(packageCommand() ?? installedCommands().tool);
  program.description(
    "Runs one of the operator's programs. Each has its own --help. Run it as the user who sells: only that user can read the data.",
  );
  const selectedName = args.find((word) => word !== 'help');
  for (const [name, { summary, load }] of Object.entries(subcommands)) {
    const command = program.command(name).summary(summary);
    if (name === selectedName) (await load()).defineSubcommand(command, installedSite);
  }
  return runProgram(program, args);
}
