import { createInterface } from 'node:readline';
import type { Command } from 'commander';
import { HELP_TEXT } from '../../shared/api/commandLine';
import type { KioskId } from '../../shared/ballot';
import { Client } from '../client/client';
import { createLineScheduler } from '../client/lineOrder';
import { locateKiosk, type Result } from '../site/load';
import { isInstalled, toolCommand } from '../site/remedies';
import { CommandError, printError, UsageError } from './command';
import { createDataOption, createSiteOption, type PathOptions, parseKioskId } from './options';

/** The exit status after an internal error. It must differ from 1, which says that a request was refused and had no effect. */
const FATAL_STATUS = 70;
/** The prompt stops reading input while this many commands are waiting for a response. */
const IN_FLIGHT_MAX = 1_000;

interface Options extends PathOptions {
  readonly json?: true;
}

export function defineSubcommand(command: Command, installedSite?: string): void {
  command
    .description(
      'Sends a command to a running kiosk. Without a command it reads commands, one per line, and runs them in order; ' +
        'at a terminal, exit and cancel act at once. With --json it does not wait for an answer before it sends the next. End with Ctrl-D.',
    )
    .argument('<kiosk_id>', "the kiosk's number")
    .argument('[command...]', 'one of the commands below')
    .addOption(createSiteOption(installedSite))
    .addOption(createDataOption())
    .option('--json', 'print each answer as one line of JSON')
    // Let unknown options through, because they belong to the command that is sent to the kiosk, as in `buy 2 --id a1`.
    .allowUnknownOption()
    // Print the help to standard error, because standard output is reserved for responses.
    .configureOutput({ writeOut: (text) => printError(text.trimEnd()) })
    .addHelpText('after', `\nExit status: 0 ok, 1 refused, 2 wrong arguments, 3 kiosk not running, 4 outcome unknown.\n\n${HELP_TEXT}`)
    .action(async (id: string, words: readonly string[], options: Options) => {
      const unknownOption = [id, words[0]].find((word) => word?.startsWith('--'));
      if (unknownOption !== undefined) throw new UsageError(`unknown option '${unknownOption}'`);
      const line = words.length === 0 ? null : words.join(' ');
      if (line?.trim() === '') throw new UsageError('the command is empty; leave it out for a prompt, or try help');
      process.exitCode = await runClient(parseKioskId(id), line, options).catch((error: Error) => {
        throw new CommandError(error.stack ?? error.message, FATAL_STATUS);
      });
    });
}

/** Sends the command in `line` to the kiosk and returns the exit status. If `line` is null, commands are read from standard input. */
async function runClient(kiosk: KioskId, line: string | null, options: Options): Promise<number> {
  // Exit quietly if the reader closes the pipe, as in `show | head`.
  process.stdout.on('error', (error: NodeJS.ErrnoException) => {
    if (error.code === 'EPIPE') process.exit();
    printError(`the output can't be written: ${error.message}`);
    process.exit(FATAL_STATUS);
  });
  const client = new Client({
    json: options.json === true,
    dataFolder: await findDataFolder(kiosk, options),
    startCommand: formatStartCommand(kiosk, options),
    formatPeerStartCommand: (peer) => formatStartCommand(peer, options.site === undefined ? {} : { site: options.site }),
    output: process.stdout,
    printProgress: printError,
  });
  try {
    if (line === null) await runPrompt(client, kiosk, options.json === true);
    else await client.run(1, line);
  } finally {
    // An open connection would keep the process from ending.
    await client.close();
  }
  return client.exitStatus;
}

/** Returns the kiosk's data folder: the one given with `--data`, which needs no site file, or else the default for the kiosk's site. */
async function findDataFolder(kiosk: KioskId, options: PathOptions): Promise<Result<string>> {
  if (options.data !== undefined) return { ok: true, value: options.data };
  const location = await locateKiosk(kiosk, options);
  return location.ok ? { ok: true, value: location.value.data } : location;
}

function formatStartCommand(kiosk: KioskId, { site, data }: PathOptions): string {
  // An installed kiosk needs no arguments.
  if (isInstalled()) return toolCommand('kiosk');
  return `${toolCommand('kiosk')} ${kiosk}${site === undefined ? '' : ` --site ${site}`}${data === undefined ? '' : ` --data ${data}`}`;
}

/** Reads commands from standard input until it ends. Resolves when every command has received its response. */
async function runPrompt(client: Client, kiosk: number, json: boolean): Promise<void> {
  const interactive = process.stdin.isTTY === true;
  const lines = createInterface({ input: process.stdin, output: process.stderr, terminal: interactive, prompt: `kiosk ${kiosk}> ` });
  const inFlight = new Set<Promise<void>>();
  const schedule = createLineScheduler({ json, isTerminal: interactive });
  let lineCount = 0;
  if (interactive) lines.prompt();
  for await (const text of lines) {
    lineCount += 1;
    const lineNumber = lineCount;
    const pendingCommand = schedule(text, () => client.run(lineNumber, text)).finally(() => {
      inFlight.delete(pendingCommand);
      if (interactive) lines.prompt();
    });
    inFlight.add(pendingCommand);
    if (inFlight.size >= IN_FLIGHT_MAX) await Promise.race(inFlight);
  }
  await Promise.all(inFlight);
}
