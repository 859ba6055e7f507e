import { Command, CommanderError } from 'commander';
import { toolCommand } from '../../io/site/remedies';
import { writeLines } from '../../lib/terminal';

/** Output, error handling and exit statuses that all command-line programs share. */

/** The exit status if a command or a check fails. */
export const FAILURE_STATUS = 1;
export const USAGE_STATUS = 2;

/** Thrown if a command's arguments are wrong. The message is printed with a pointer to `--help`. */
export class UsageError extends Error {}

/** Thrown if a command could not do its work. The message is printed as it is, and `status` becomes the exit status. */
export class CommandError extends Error {
  constructor(
    message: string,
    readonly status = FAILURE_STATUS,
  ) {
    super(message);
  }
}

/** Returns the value of a successful result. Otherwise it throws a CommandError with the result's message and `status`. */
export function unwrap<T>(
  result: { readonly ok: true; readonly value: T } | { readonly ok: false; readonly message: string },
  status = FAILURE_STATUS,
): T {
  if (!result.ok) throw new CommandError(result.message, status);
  return result.value;
}

export function print(line: string): void {
  writeLines(process.stdout, line);
}

export function printError(line: string): void {
  writeLines(process.stderr, line);
}

/**
 * Creates a Commander program that throws on an error instead of exiting, and lets `runProgram` print the message. Subcommands inherit
 * these settings.
 * @param name what the user types to start the program, for example `npm run fuzz --`
 */
export function createProgram(name: string): Command {
  return new Command(name)
    .exitOverride()
    .enablePositionalOptions()
    .showSuggestionAfterError(false)
    .configureOutput({ outputError: () => undefined })
    .configureHelp({ commandUsage: (command) => `${formatInvocation(command)} ${command.usage()}` });
}

/**
 * Parses the arguments and runs the selected action. An action that prints its own failure message must also set `process.exitCode`.
 * @returns the exit status, which is also stored in `process.exitCode`
 * @throws whatever the action throws, except a `UsageError` or a `CommandError`
 */
export async function runProgram(program: Command, args: readonly string[] = process.argv.slice(2)): Promise<number> {
  try {
    await program.parseAsync(args, { from: 'user' });
  } catch (error) {
    if (error instanceof CommandError) {
      printError(error.message);
      process.exitCode = error.status;
    } else if (error instanceof CommanderError && error.code.startsWith('commander.help')) {
      process.exitCode = error.exitCode === 0 ? 0 : USAGE_STATUS;
    } else {
      printError(`${describeUsageError(error)}; see ${formatInvocation(findSubcommand(program, args))} --help`);
      process.exitCode = USAGE_STATUS;
    }
  }
  return Number(process.exitCode ?? 0);
}

/** Returns the message of a usage error. Any other error is rethrown. */
export function describeUsageError(error: unknown): string {
  if (error instanceof UsageError) return error.message;
  if (error instanceof CommanderError) return error.message.replace(/^error: |\.$/g, '').replace('. Expected', ': expected');
  throw error;
}

/** Returns what the user types to start a command, for example `npm run site -- create` or `quorum-kiosk-tool site create`. */
function formatInvocation(command: Command): string {
  const { parent } = command;
  if (parent === null) return command.name();
  return parent.parent === null ? toolCommand(command.name()) : `${formatInvocation(parent)} ${command.name()}`;
}

/** Returns the subcommand that the leading arguments select, such as `site create`, or `command` itself if they select none. */
function findSubcommand(command: Command, [name, ...rest]: readonly string[]): Command {
  const subcommand = command.commands.find((other) => other.name() === name);
  return subcommand === undefined ? command : findSubcommand(subcommand, rest);
}
