import { z } from 'zod';
import type { LocalizedMessage } from '../../i18n/messages';
import { type CommandDefinition, declareResponse } from '../definition';

/** The status of a kiosk's automatic backups. */
export interface BackupState {
  /** The drive or folder that a manager has chosen, or null if this kiosk makes no backups. */
  readonly target: string | null;
  /** True if the target is on the same file system as this kiosk's data. This is checked only when the target is chosen. */
  readonly isOnOwnDisk: boolean;
  /** When the last verified backup was started, in ms since 1970 by this kiosk's clock, or null if there is none. */
  readonly lastGoodAt: number | null;
  /** Why the last attempt failed, or null if it did not fail. */
  readonly error: LocalizedMessage | null;
  readonly isRunning: boolean;
}

export const backupTargetSchema = z.string().min(1).max(1_000);
const requestSchema = z.strictObject({ op: z.literal('backups'), target: backupTargetSchema.optional() });

export type BackupsRequest = z.infer<typeof requestSchema>;
export type BackupsResponse = { readonly ok: true; readonly op: 'backups' } & BackupState;

export const backups = {
  op: 'backups',
  permission: 'kiosks',
  requestSchema,
  response: declareResponse<BackupsResponse>(),
} as const satisfies CommandDefinition;
