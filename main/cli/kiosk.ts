import type { Command } from 'commander';
import type { KioskId } from '../../shared/ballot';
import { startKiosk } from '../kiosk';
import { armShutdownWatchdog, attachLogFile, flushLog, installFailStop, log } from '../kiosk/failStop';
import { LogFile } from '../status/logFile';
import { FAILURE_STATUS, print, printError } from './command';
import { addKioskOptions, type KioskArguments, type KioskOptions, resolveKioskOptions } from './kioskArguments';
import { parseKioskId } from './options';

/** Defines the `kiosk` subcommand, which has no window. `npm run kiosk` only runs it with `--headless`, and otherwise starts Electron. */
export function define(command: Command): void {
  addKioskOptions(command)
    .description(
      "Runs one kiosk in a window. Ctrl-C stops it, and so does the client's command stop. Closing the window kills the process, " +
        'like a power cut. The same command starts the kiosk again, with its data.',
    )
    .argument('<kiosk_id>', "the kiosk's number", parseKioskId)
    .action((kiosk: KioskId, options: KioskOptions) => runHeadless({ kiosk, ...resolveKioskOptions(options) }));
}

async function runHeadless(args: KioskArguments): Promise<never> {
  installFailStop();
  const onFolder = (folder: string) => attachLogFile(new LogFile(folder));
  const startResult = await startKiosk({ ...args, log, onFolder, onStopping: armShutdownWatchdog });
  if (!startResult.ok) {
    printError(startResult.message);
    flushLog();
    process.exit(FAILURE_STATUS);
  }
  const { kiosk } = startResult;
  for (const signal of ['SIGTERM', 'SIGINT'] as const) process.on(signal, () => void kiosk.stop());
  print(`ready ${JSON.stringify(kiosk.readyInfo)}`);
  const status = await kiosk.stopped;
  flushLog();
  process.exit(status);
}
