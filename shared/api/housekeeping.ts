// This file imports no schemas, because the page loads it at start-up.

import type { Command } from '../commands';
import { DEMO_REQUEST_PREFIX } from '../constants';
import type { LoggedCommand } from './log';

/**
 * Reports whether nobody has asked for a command: it takes or returns a reserve, or gives the demo its clerk, a shift, its games, its list,
 * its pick-up or its leader.
 * @param hasNews whether a `settle` reports offline work, which somebody did ask for
 */
export function isAutomatic({ op, requestId }: Pick<LoggedCommand, 'op' | 'requestId'>, hasNews: boolean): boolean {
  if (op === 'settle') return !hasNews;
  if (op === 'buy') return requestId.startsWith(`${DEMO_REQUEST_PREFIX}pick-up-`);
  return op === 'lend' || (['clerk', 'shift', 'change', 'event', 'list'].includes(op) && requestId.startsWith(DEMO_REQUEST_PREFIX));
}

/** Reports whether a command in the log is automatic, and has succeeded. */
export function isHousekeeping(command: LoggedCommand): boolean {
  if (!command.result.ok) return false;
  return isAutomatic(command, command.op === 'settle' && command.result.sales.length + command.result.notes.length > 0);
}

/**
 * Reports whether a command is only a step of another: of printing a sale, or of importing a list. It needs no result, so it also judges a
 * command that is not chosen yet.
 */
export function isStep(command: Command | LoggedCommand): boolean {
  if (command.op === 'list') return ('action' in command ? command.action.kind : command.change) === 'stage';
  return command.op === 'print' || (command.op === 'confirm' && !command.missing);
}
