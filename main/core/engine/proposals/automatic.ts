import type { Command } from '../../../../shared/commands';
import { SYSTEM_CLERK } from '../../../../shared/constants';
import type { EngineDeps } from '../effects';

/** A command that the kiosk issues by itself has this prefix in its request id, and `SYSTEM_CLERK` as its clerk. */
export const AUTO_ID_PREFIX = 'auto:';

/** A command without the fields that all commands have. */
export type CommandBody<C = Command> = C extends Command ? Omit<C, 'requestId' | 'kiosk' | 'clerk' | 'issued' | 'at'> : never;

/**
 * Reports whether a command was issued by the kiosk itself rather than by a person. This includes reports of offline work. Automatic
 * commands are not resumed after a restart, and are not shown to the clerk as pending.
 */
export function isAutomatic(command: Command): boolean {
  return (command.requestId.startsWith(AUTO_ID_PREFIX) && command.clerk === SYSTEM_CLERK) || 'offline' in command;
}

/** Returns a command that this kiosk issues by itself. */
export function createAutomaticCommand({ config, shop, statuses }: EngineDeps, body: CommandBody): Command {
  const { node: kiosk } = config.self;
  const requestId = `${AUTO_ID_PREFIX}k${kiosk}-${config.createId()}`;
  return { ...body, requestId, kiosk, clerk: SYSTEM_CLERK, issued: shop().applied, at: statuses.clusterTime.now };
}
