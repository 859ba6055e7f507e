import { z } from 'zod';
import { formatClockTime } from '../../i18n/formatters';
import { type LocalizedMessage, toEnglish } from '../../i18n/messages';
import { splitOptions } from '../../terminal/parsing';
import type { CommandDefinition } from '../definition';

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

export const backups = {
  op: 'backups',
  permission: 'kiosks',
  requestSchema,
  help: [{ usage: 'backups [folder]', description: "this kiosk's automatic backups; a folder's full path makes it their target" }],
  parse: (words): z.infer<typeof requestSchema> => ({ op: 'backups', target: splitOptions(words, []).positionalText || undefined }),
  formatResponse({ target, lastGoodAt, error, isRunning }: { readonly ok: true; readonly op: 'backups' } & BackupState, site): string {
    if (target === null) return 'this kiosk makes no backups: give the full path of a folder or a stick';
    const lastGood = lastGoodAt === null ? 'none' : formatClockTime(lastGoodAt, site);
    const failure = error === null ? '' : `\nthe last attempt failed: ${toEnglish(error)}`;
    return `backups go to ${target}; last good one: ${lastGood}${isRunning ? '; one is being made' : ''}${failure}`;
  },
} as const satisfies CommandDefinition;
