/**
 * Finds out what a kiosk has chosen where a request left things open, such as the event of a hold or the shift to close. A repeat of the
 * request must make the same choices, or the log refuses it as `id_reused`. Of a decided command, the state keeps only the result and the
 * fingerprint, and a refusal does not name the choices. So each handler reads them from its own fingerprint.
 */
import type { Command } from '../../../shared/commands';
import type { ChoosingHandler } from './handler';
import { commandFingerprint, HANDLERS } from './handlers';
import type { StoredResult } from './resultTable';

type ChoicesOf<Handler> = Handler extends { readChoices(fields: never): infer Read } ? NonNullable<Read> : never;
export type Choices = ChoicesOf<(typeof HANDLERS)[Command['op']]>;

/** Returns the choices of an attempt. It returns null if there were none, or if its fingerprint was so long that only a digest is stored. */
export function findChoices(attempt: Command | StoredResult): Choices | null {
  const fingerprint = 'op' in attempt ? commandFingerprint(attempt) : attempt.fingerprint;
  if (!fingerprint.startsWith('[')) return null;
  const [op, ...fields] = JSON.parse(fingerprint) as [Command['op'], ...unknown[]];
  const handler: Partial<ChoosingHandler<Command, Choices>> | undefined = HANDLERS[op];
  return handler?.readChoices?.(fields) ?? null;
}
