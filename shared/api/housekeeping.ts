// This file imports no schemas, because the page loads it at start-up.

import { DEMO_REQUEST_PREFIX } from '../constants';
import type { LoggedCommand } from './log';

/** Reports whether a kiosk did this by itself: it took or returned a reserve, or in the demo signed in its clerk. */
export function isHousekeeping(command: LoggedCommand): boolean {
  if (!command.result.ok) return false;
  if (command.op === 'settle') return command.result.sales.length === 0 && command.result.notes.length === 0;
  return command.op === 'lend' || ((command.op === 'clerk' || command.op === 'shift') && command.requestId.startsWith(DEMO_REQUEST_PREFIX));
}
