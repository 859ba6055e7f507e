import { readFile } from 'node:fs/promises';
import path from 'node:path';
import { createInterface } from 'node:readline';
import { setTimeout as sleep } from 'node:timers/promises';
import { isatty } from 'node:tty';
import type { KioskId } from '../../../shared/ballot';
import { NO_SITE } from '../../../shared/i18n/formatters';
import { splitCommand } from '../../../shared/terminal/keywords';
import { Client, type ClientOptions } from '../../io/client/client';
import { isKioskRunning } from '../../io/client/connection';
import { formatResponse } from '../../io/client/format';
import { createLineScheduler } from '../../io/client/lineOrder';
import { locateKiosk, type Result } from '../../io/site/load';
import { readLocalKiosks } from '../../io/site/localKiosks';
import { isInstalled, quotePath, toolCommand } from '../../io/site/remedies';
import { runCommand } from '../../lib/childProcess';
import { announceReady, hideIncarnation, setPrompt, writeLines, writeLogLine } from '../../lib/terminal';
import { print, printError } from './command';
import { News } from './news';
import type { PathOptions } from './options';

/** The prompt, of the client and of a kiosk in a terminal. It is also a bundle of its own, for `scripts/run.mjs`. */

export { announceReady, print, printError, writeLogLine };

/** The prompt stops reading input while this many commands are waiting for a response. */
const IN_FLIGHT_MAX = 1_000;
/** How often a kiosk in the background looks whether it is in the foreground again. No signal says so. */
const FOREGROUND_POLL_MS = 1_000;
const PS_TIMEOUT_MS = 5_000;

/** The lines that were typed, newest first. They outlast a prompt that is closed and opened again. */
const history: string[] = [];

export interface ClientFlags extends PathOptions {
  readonly json?: true;
  /** Whether the commands that the client suggests start a kiosk without a window. */
  readonly headless?: true | undefined;
}

/** Why a prompt has ended: the end of its input, Ctrl-C, Ctrl-Z, or a command that ends the kiosk. */
type Ending = 'end of input' | 'interrupt' | 'suspend' | 'exit' | 'stop';

/** Creates a client that prints to this process's streams. It does not connect yet. */
export async function createClient(kiosk: KioskId, flags: ClientFlags, options?: Pick<ClientOptions, 'editText'>): Promise<Client> {
  const { data: _, ...peerFlags } = flags;
  return new Client({
    json: flags.json === true,
    dataFolder: await findDataFolder(kiosk, flags),
    startCommand: formatStartCommand(kiosk, flags),
    formatPeerStartCommand: (peer) => formatStartCommand(peer, peerFlags),
    isPeerRunning: (peer) => isRunningHere(peer, peerFlags),
    output: process.stdout,
    printProgress: printError,
    ...options,
  });
}

/** Returns the kiosk's data folder: the one given with `--data`, which needs no site file, or else the default for the kiosk's site. */
async function findDataFolder(kiosk: KioskId, options: PathOptions): Promise<Result<string>> {
  if (options.data !== undefined) return { ok: true, value: options.data };
  const location = await locateKiosk(kiosk, options);
  return location.ok ? { ok: true, value: location.value.data } : location;
}

async function isRunningHere(kiosk: KioskId, options: PathOptions): Promise<boolean> {
  const location = await locateKiosk(kiosk, options);
  if (!location.ok) return false;
  const { siteFile, data } = location.value;
  return isKioskRunning(readLocalKiosks(path.dirname(siteFile)).kiosks.find((other) => other.kiosk === kiosk)?.dataFolder ?? data);
}

function formatStartCommand(kiosk: KioskId, { site, data, headless }: ClientFlags): string {
  // An installed kiosk needs no arguments.
  if (isInstalled()) return toolCommand('kiosk');
  return [toolCommand('kiosk'), kiosk, site && `--site ${quotePath(site)}`, data && `--data ${quotePath(data)}`, headless && '--headless']
    .filter(Boolean)
    .join(' ');
}

/** Runs the client's commands from standard input, until that ends or a command ends the kiosk. Resolves when all have their responses. */
export async function runClientPrompt(client: Client, kiosk: KioskId, json: boolean): Promise<void> {
  while ((await readCommands(client, kiosk, { json, isOwn: false })) === 'suspend') await suspend();
}

/**
 * Gives a kiosk a prompt for as long as it runs in the foreground of a terminal. Other input is never read, and the end of the input never
 * ends the kiosk.
 * @param kill kills the kiosk's process, which works even if it hangs
 */
export async function runKioskPrompt(kiosk: KioskId, flags: ClientFlags, kill: () => void): Promise<void> {
  if (!isatty(0) || !isatty(1)) return;
  const client = await createClient(kiosk, flags, { editText: (text) => hideIncarnation(process.stdout, text) });
  const news = new News();
  await waitForForeground();
  print('Type help for the commands.');
  while (process.stdin.readable) {
    const following = new AbortController();
    void news.follow(
      () => client.readStatus(),
      (line) => client.print(line),
      following.signal,
    );
    const ending = await readCommands(client, kiosk, { json: false, isOwn: true });
    following.abort();
    switch (ending) {
      case 'suspend':
        await suspend();
        break;
      case 'end of input':
        print('The kiosk goes on. To end it, type stop or exit.');
        break;
      case 'interrupt':
        return client.run(0, 'stop');
      case 'stop':
        return;
      case 'exit':
        print(formatResponse({ ok: true, op: 'exit' }, NO_SITE));
        return kill();
    }
  }
}

/**
 * Reads and runs commands until the prompt ends, and leaves the terminal as it has found it.
 * @param isOwn whether this is the kiosk's own terminal. `exit` is then left to the caller.
 */
async function readCommands(client: Client, kiosk: KioskId, { json, isOwn }: { json: boolean; isOwn: boolean }): Promise<Ending> {
  const isTerminal = process.stdin.isTTY === true;
  // The client's standard output has only responses.
  const output = isOwn ? process.stdout : process.stderr;
  const lines = createInterface({ input: process.stdin, output, terminal: isTerminal, prompt: `kiosk ${kiosk}> `, history });
  const inFlight = new Set<Promise<void>>();
  let watching = new AbortController();
  let lineCount = 0;
  /** The lines up to this one are not run any more. */
  let lastCancelledLine = 0;
  let ending = 'end of input' as Ending;
  let isOpen = true;
  const close = (why: Ending) => {
    ending = why;
    lines.close();
  };
  const showPrompt = () => {
    if (isTerminal && isOpen) setPrompt({ output, draw: () => lines.prompt(true), countRowsAbove: () => lines.getCursorPos().rows });
  };
  /** Ends what is running. A request that was sent then prints its id, because it may still take effect. */
  const abandon = async () => {
    lastCancelledLine = lineCount;
    watching.abort();
    watching = new AbortController();
    await client.close();
    await Promise.all(inFlight);
  };
  /** After a stop by a signal, the shell has reset the terminal, and may have put the job into the background. */
  const onContinue = async () => {
    process.stdin.pause();
    await waitForForeground();
    if (isOpen) process.stdin.setRawMode(false).setRawMode(true).resume();
    if (inFlight.size === 0) showPrompt();
  };
  if (isTerminal) process.on('SIGCONT', onContinue);
  lines.on('close', () => {
    isOpen = false;
    process.off('SIGCONT', onContinue);
    setPrompt(null);
    // A key has closed the prompt in the middle of its line.
    if (isTerminal && ending !== 'exit' && ending !== 'stop') writeLines(output, '');
  });
  // A terminal that was closed reports an error.
  lines.on('error', () => lines.close());
  lines.on('SIGINT', () => (inFlight.size > 0 ? abandon() : close('interrupt')));
  lines.on('SIGTSTP', () => close('suspend'));
  const schedule = createLineScheduler({ json, isTerminal });
  showPrompt();
  for await (const text of lines) {
    setPrompt(null);
    const command = splitCommand(text).join(' ');
    const endsKiosk = command === 'exit' || command === 'stop';
    if (endsKiosk) close(command);
    if (command === 'exit' && isOwn) {
      await abandon();
      break;
    }
    lineCount += 1;
    const [lineNumber, { signal }] = [lineCount, watching];
    const run = async () => (lineNumber > lastCancelledLine ? client.run(lineNumber, text, signal) : printError(`not sent: ${command}`));
    const running = schedule(text, run).finally(() => {
      inFlight.delete(running);
      showPrompt();
    });
    inFlight.add(running);
    if (endsKiosk) break;
    if (inFlight.size >= IN_FLIGHT_MAX) await Promise.race(inFlight);
  }
  // A watch that was piped in goes on after the end of the input.
  if (isTerminal || ending !== 'end of input') watching.abort();
  if (ending !== 'suspend') await Promise.all(inFlight);
  return ending;
}

/** Does what Ctrl-Z does where no prompt has taken the keys over: it stops the whole job, npm included. Resolves in the foreground. */
async function suspend(): Promise<void> {
  // Standard input stops reading only in a later tick.
  await sleep(0);
  process.kill(0, 'SIGTSTP');
  await sleep(0);
  await waitForForeground();
}

/** The system stops a process that reads from its terminal in the background, and a stopped kiosk does not vote. */
async function waitForForeground(): Promise<void> {
  while (!(await isInForeground())) await sleep(FOREGROUND_POLL_MS);
}

async function isInForeground(): Promise<boolean> {
  if (process.platform === 'win32') return true;
  if (process.platform !== 'linux') return (await runCommand('ps', ['-o', 'stat=', '-p', `${process.pid}`], PS_TIMEOUT_MS)).includes('+');
  // See proc(5).
  const [, , group, , , foregroundGroup] = (await readFile('/proc/self/stat', 'utf8')).split(') ').at(-1)!.split(' ');
  return group === foregroundGroup;
}
