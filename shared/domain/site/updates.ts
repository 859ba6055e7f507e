import { z } from 'zod';
import { kioskIdSchema, slotSchema } from '../../ballot';
import { MINUTE_MS } from '../../constants';

/** A kiosk that is not back this long after it got its turn ends the round. The log's results depend on it, so it must not change. */
export const TURN_MS = 3 * MINUTE_MS;

/** A package's version, as dpkg prints it. */
export const packageSchema = z.string().regex(/^[\w.+~:-]{1,80}$/);

/** A kiosk's permission to restart with another package. `slot` and `at` say when the log granted it. */
const turnSchema = z.strictObject({ kiosk: kioskIdSchema, package: packageSchema, slot: slotSchema, at: z.int() });

/** What the log knows about updates. */
export const updatesSchema = z.strictObject({
  turn: turnSchema.optional(),
  /** The last package with which a kiosk did not return in time. It gets no more turns. */
  failedPackage: packageSchema.optional(),
  /** The command version that a manager has allowed, and when. It lapses after `TURN_MS`, so that it can't finish a later update. */
  finished: z.strictObject({ version: z.int().min(1), at: z.int() }).optional(),
});
export type Updates = Readonly<z.infer<typeof updatesSchema>>;

/** If the site's time has been set back to long before `at`, the real age is unknown, which counts as overdue too. */
export function isOverdue({ at }: { readonly at: number }, now: number): boolean {
  return Math.abs(now - at) > TURN_MS;
}

const choiceSchema = z.string().max(100);

/** What a clerk has selected on the page. */
export const pageChoicesSchema = z.object({ screen: choiceSchema, event: choiceSchema, gateMode: choiceSchema }).partial();
export type PageChoices = Readonly<z.infer<typeof pageChoicesSchema>>;

/** What the screens know about updates. */
export interface UpdateView {
  /** The package that has replaced the running one, or null. */
  readonly installed: string | null;
  /** True if a kiosk did not return with that package. */
  readonly hasFailed: boolean;
  readonly turn: { readonly kiosk: number; readonly isOverdue: boolean } | null;
  readonly isRestarting: boolean;
  /** What was selected before the restart. It is empty if this run did not follow one. */
  readonly resumedChoices: PageChoices;
  /** True if this program has commands that the site can use only once a manager has finished the update. */
  readonly isUnfinished: boolean;
  /** The command version that the site's log has turned on. */
  readonly commandsVersion: number;
}
