import type { Command } from 'commander';
import type { KioskId } from '../../../shared/ballot';
import { announceReady } from '../../lib/terminal';
import { LogFile } from '../../service/status/logFile';
import { type KioskArguments, type RunningKiosk, startKiosk } from '../kiosk';
import { armShutdownWatchdog, attachLogFile, FATAL_STATUS, flushLog, HEALING, installFailStop, log } from '../kiosk/failStop';
import { FAILURE_STATUS, printError, UsageError, unwrap } from './command';
import { addKioskOptions, findJoinedKiosk, type KioskOptions, resolveKioskOptions } from './kioskArguments';
import { runKioskPrompt } from './prompt';

/**
 * Defines the `kiosk` subcommand, which runs a kiosk without a window. `npm run kiosk` uses this subcommand if it is given `--headless`,
 * and starts Electron otherwise.
 */
export function defineSubcommand(command: Command): void {
  addKioskOptions(command)
    .description(
      'Runs one kiosk. In the foreground of a terminal it has a prompt. Ctrl-C and stop shut it down; exit and closing its window kill it, ' +
        'like a power cut. The same command, without --join and its options, starts the kiosk again with its data.',
    )
    .action(async (kiosk: KioskId | undefined, options: KioskOptions) => {
      // nohup takes the output away from the terminal, and has SIGHUP ignored. Node resets that signal when it starts.
      if (!process.stdout.isTTY) process.on('SIGHUP', () => log('the terminal has hung up (SIGHUP); the kiosk goes on'));
      const args = resolveKioskOptions(kiosk, options);
      if ('kiosk' in args) return runHeadless(args, options);
      const joined = await findJoinedKiosk(args);
      if (joined === null) throw new UsageError("give the kiosk's number, or --join");
      return runHeadless(unwrap(joined), options);
    });
}

async function runHeadless(args: KioskArguments, options: KioskOptions): Promise<never> {
  installFailStop();
  let kiosk = await startOrExit(args, 0);
  let isStopping = false;
  for (const signal of ['SIGTERM', 'SIGINT'] as const)
    process.on(signal, () => {
      isStopping = true;
      void kiosk.stop();
    });
  announceReady(kiosk.readyInfo);
  void runKioskPrompt(args.kiosk, { ...options, headless: true }, () => process.kill(process.pid, 'SIGKILL'));
  let ending = await kiosk.stopped;
  for (let healCount = 1; ending === HEALING; healCount += 1) {
    kiosk = await startOrExit(args, healCount);
    if (isStopping) void kiosk.stop();
    ending = await kiosk.stopped;
  }
  flushLog();
  process.exit(ending);
}

async function startOrExit(args: KioskArguments, healCount: number): Promise<RunningKiosk> {
  const onFolderLocked = (folder: string) => attachLogFile(new LogFile(folder));
  const startResult = await startKiosk({ ...args, healCount, log, onFolderLocked, onStopping: armShutdownWatchdog });
  if (startResult.ok) return startResult.kiosk;
  printError(startResult.message);
  flushLog();
  process.exit(startResult.said.code === 'entry_failed' ? FATAL_STATUS : FAILURE_STATUS);
}
