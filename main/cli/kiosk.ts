import { LogFile } from '../status/logFile';
import { readKioskArguments } from './kioskArguments';
import { endLog, failStop, keepLog, limitShutdown, log } from '../kiosk/failStop';
import { startKiosk } from '../kiosk/index';

/** A kiosk without a window: `npm run kiosk -- <kiosk_id> --headless`. */

failStop();

async function main(): Promise<void> {
  const args = readKioskArguments(process.argv.slice(2));
  const onFolder = (folder: string) => keepLog(new LogFile(folder));
  const started = args.ok ? await startKiosk({ ...args.value, log, onFolder, onStopping: limitShutdown }) : args;
  if (!started.ok) {
    process.stderr.write(`${started.message}\n`);
    endLog();
    process.exit(1);
  }
  const { kiosk } = started;
  for (const signal of ['SIGTERM', 'SIGINT'] as const) process.on(signal, () => void kiosk.stop());
  process.stdout.write(`ready ${JSON.stringify(kiosk.ready)}\n`);
  const status = await kiosk.stopped;
  endLog();
  process.exit(status);
}

void main();
