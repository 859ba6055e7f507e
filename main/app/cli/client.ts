import type { Command } from 'commander';
import { HELP_TEXT } from '../../../shared/api/commandLine';
import type { KioskId } from '../../../shared/ballot';
import { splitCommand } from '../../../shared/terminal/keywords';
import { type Line, readOption, splitWords } from '../../../shared/terminal/words';
import type { Client } from '../../io/client/client';
import { withProgress } from '../../lib/progress';
import { CommandError, printError, UsageError } from './command';
import { createDataOption, createSiteOption, KIOSK_ID_HELP, parseKioskId, requireOnlyKiosk } from './options';
import { type ClientFlags, createClient, runClientPrompt } from './prompt';

/** The exit status after an internal error. It must differ from 1, which says that this attempt was refused and had no effect. */
const FATAL_STATUS = 70;
/** What a shell reports after Ctrl-C. */
const INTERRUPTED_STATUS = 130;

export function defineSubcommand(command: Command, installedSite?: string): void {
  command
    .description(
      'Sends a command to a running kiosk. Without a command it reads commands, one per line, and runs them in order; ' +
        'at a terminal, exit and cancel act at once. With --json it does not wait for a response before it sends the next. Ctrl-D ends only the client.',
    )
    .argument('[kiosk_id]', KIOSK_ID_HELP)
    .argument('[command...]', 'one of the commands below')
    .addOption(createSiteOption(installedSite))
    .addOption(createDataOption())
    .option('--json', 'print each response as one line of JSON')
    // Let unknown options through, because they belong to the command that is sent to the kiosk, as in `buy 2 --id a1`.
    .allowUnknownOption()
    // Print the help to standard error, because standard output is reserved for responses.
    .configureOutput({ writeOut: (text) => printError(text.trimEnd()) })
    .addHelpText(
      'after',
      `\nExit status: 0 ok, 1 this attempt refused, 2 wrong arguments, 3 kiosk not running, 4 outcome unknown.\n\n${HELP_TEXT}`,
    )
    .action(async (_id, _words, options: ClientFlags) => {
      const words = [...command.args];
      // No command begins with a digit.
      const id = /^-?\d/.test(words[0] ?? '') ? words.shift() : undefined;
      if (words[0]?.startsWith('--')) throw new UsageError(`unknown option '${words[0]}'`);
      const kiosk = id === undefined ? requireOnlyKiosk(options.site) : parseKioskId(id);
      // The shell has split the words, but the first may be a whole command, as in `client 1 "buy 2"`.
      const line = words.length === 0 ? null : [...splitWords(words[0]!), ...words.slice(1)];
      if (line?.length === 0) throw new UsageError('the command is empty; leave it out for a prompt, or try help');
      if (line === null && process.platform === 'win32' && process.versions.electron !== undefined)
        throw new UsageError("give the command as arguments: on Windows, the installed program can't read its input");
      process.exitCode = await runClient(kiosk, line, options).catch((error: Error) => {
        throw new CommandError(error.stack ?? error.message, FATAL_STATUS);
      });
    });
}

/** Sends the command in `line` to the kiosk and returns the exit status. If `line` is null, commands are read from standard input. */
async function runClient(kiosk: KioskId, line: Line | null, options: ClientFlags): Promise<number> {
  // Exit quietly if the reader closes the pipe, as in `show | head`.
  process.stdout.on('error', (error: NodeJS.ErrnoException) => {
    if (error.code === 'EPIPE') process.exit();
    printError(`the output can't be written: ${error.message}`);
    process.exit(FATAL_STATUS);
  });
  const client = await createClient(kiosk, options);
  try {
    if (line === null) await runClientPrompt(client, kiosk, options.json === true);
    else if (await runLine(client, line)) return client.exitStatus || INTERRUPTED_STATUS;
  } finally {
    // An open connection would keep the process from ending.
    await client.close();
  }
  return client.exitStatus;
}

/** Runs one command, and reports whether Ctrl-C has interrupted it. A request that may still take effect then prints its id. */
async function runLine(client: Client, line: Line): Promise<boolean> {
  const watching = new AbortController();
  const stopWaiting = () => {
    watching.abort();
    void client.close();
  };
  process.on('SIGINT', stopWaiting);
  const run = () => client.run(1, line, watching.signal);
  const words = splitCommand(line);
  const isEndless = words.some((word) => readOption(word)?.name === 'watch');
  await (isEndless ? run() : withProgress(words[0] ?? '', run)).finally(() => process.off('SIGINT', stopWaiting));
  return watching.signal.aborted;
}
