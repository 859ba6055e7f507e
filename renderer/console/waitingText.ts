import { parseLine } from '../../shared/api/commandLine';
import type { KioskView } from '../../shared/api/service';
import { messages } from '../messages';

/** Returns what the console shows in place of a command's output while it runs. If it waits for another kiosk, it says to start that. */
export function getWaitingText(line: string, { kiosks, site }: KioskView): string {
  const parsed = parseLine(line, site);
  const request = parsed?.ok ? parsed.request : null;
  const needsKiosk = request?.op === 'add_kiosk' || (request?.op === 'change' && request.change === 'add');
  if (!needsKiosk || kiosks.some(({ id, isConnected }) => id === request.kiosk && isConnected)) return messages.commandConsole.running;
  return messages.kiosks.startFirst(request.kiosk);
}
