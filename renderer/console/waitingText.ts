import { parseLine } from '../../shared/api/commandLine';
import type { KioskView } from '../../shared/api/service';
import { messages } from '../messages';

/** Returns what the console shows in place of a command's output while it runs. If it waits for another kiosk, it says to start that. */
export function getWaitingText(line: string, { kiosks, site }: KioskView): string {
  const parsed = parseLine(line, site);
  const requests = parsed?.ok ? [parsed.request, ...(parsed.further ?? [])] : [];
  const missing = requests
    .flatMap((request) => (request.op === 'add_kiosk' || (request.op === 'change' && request.change === 'add') ? request.kiosk : []))
    .find((kiosk) => !kiosks.some(({ id, isConnected }) => id === kiosk && isConnected));
  return missing === undefined ? messages.commandConsole.running : messages.kiosks.startFirst(missing);
}
