import { createInterface } from 'node:readline';
import { HELP_TEXT } from '../../shared/commands/commandLine';
import { dataFolder, demoSiteFile } from '../site/folders';
import { findKiosk, loadSite } from '../site/load';
import { isInstalled, ownCommand } from '../site/remedies';
import { type ClientArguments, readClientArguments } from '../client/arguments';
import { Client, type Place } from '../client/client';
import { Output } from '../client/output';

const USAGE_ERROR = 2;
/** Exit status after an internal error. */
const FATAL_STATUS = 70;
/** Most lines of a prompt that wait for answers. Then it stops reading. */
const IN_FLIGHT_MAX = 1_000;

const USAGE = `${ownCommand('client')} <kiosk_id> [--site FILE] [--data DIR] [--json] [command ...]

Without a command it reads commands, one per line, and does not wait for an answer before the next. End with Ctrl-D.
Exit status: 0 ok, 1 refused, 2 wrong arguments, 3 kiosk not running, 4 outcome unknown.

${HELP_TEXT}
`;

async function locate({ kiosk, site, data }: ClientArguments): Promise<Place> {
  if (data !== null) return { ok: true, data };
  const file = site ?? demoSiteFile();
  const loaded = await loadSite(file);
  if (!loaded.ok) return loaded;
  const found = findKiosk(loaded.value, file, kiosk);
  return found.ok ? { ok: true, data: dataFolder(loaded.value.site, kiosk) } : found;
}

/** The command that starts this kiosk. */
function startCommand({ kiosk, site, data }: ClientArguments): string {
  // An installed kiosk needs no arguments.
  if (isInstalled()) return ownCommand('kiosk');
  return `${ownCommand('kiosk')} ${kiosk}${site === null ? '' : ` --site ${site}`}${data === null ? '' : ` --data ${data}`}`;
}

/** Reads commands from standard input until it ends. Resolves when all are answered. */
async function prompt(client: Client, kiosk: number): Promise<void> {
  const interactive = process.stdin.isTTY === true;
  const lines = createInterface({ input: process.stdin, output: process.stderr, terminal: interactive, prompt: `kiosk ${kiosk}> ` });
  const running = new Set<Promise<void>>();
  let line = 0;
  if (interactive) lines.prompt();
  for await (const text of lines) {
    line += 1;
    const run = client.run(line, text).finally(() => {
      running.delete(run);
      if (interactive) lines.prompt();
    });
    running.add(run);
    if (running.size >= IN_FLIGHT_MAX) await Promise.race(running);
  }
  await Promise.all(running);
}

async function run(args: readonly string[]): Promise<number> {
  const parsed = readClientArguments(args);
  if (parsed.kind === 'help' || args.length === 0) {
    process.stderr.write(USAGE);
    return parsed.kind === 'help' ? 0 : USAGE_ERROR;
  }
  if (parsed.kind === 'wrong') {
    process.stderr.write(`${parsed.message}; more: ${ownCommand('client')} --help\n`);
    return USAGE_ERROR;
  }
  const options = parsed.value;
  const client = new Client({
    json: options.json,
    place: await locate(options),
    startCommand: startCommand(options),
    output: new Output(process.stdout),
    note: (text) => process.stderr.write(`${text}\n`),
  });
  try {
    if (options.command === null) await prompt(client, options.kiosk);
    else await client.run(1, options.command);
  } finally {
    // An open connection would keep the program from ending.
    await client.close();
  }
  return client.exitStatus;
}

/** Runs `npm run client -- ...`. @returns the exit status */
export async function runClient(args: readonly string[]): Promise<number> {
  // Nobody reads the answers any more.
  process.stdout.on('error', () => process.exit());
  try {
    return await run(args);
  } catch (error) {
    const { stack, message } = error as Error;
    process.stderr.write(`${stack ?? message}\n`);
    return FATAL_STATUS;
  }
}
