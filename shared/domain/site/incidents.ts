import { z } from 'zod';
import { type KioskId, kioskIdSchema } from '../../ballot';
import { KIOSK_ID_MAX } from '../../constants';

/** Why a link was refused. Each reason has a text for managers in `shared/i18n`. */
export const LINK_REASONS = [
  'no-key',
  /** The peer's key is not in the keyring. */
  'unknown-key',
  'too-many-connections',
  /** The peer tried to join without the code of the open invitation. */
  'wrong-code',
  'left_behind',
  'stolen',
  'retired',
  'other-version',
  /** The peer's hello is malformed, or names another kiosk or site than its key does. */
  'bad-hello',
  'runs-twice',
  /** The peer's vote has gone to another incarnation with the same key. */
  'replaced',
  'other-log',
] as const;
export type LinkReason = (typeof LINK_REASONS)[number];

/** Why a message of a linked peer was ignored. `not-allowed` means that the peer had no right to send it. */
export const MESSAGE_REASONS = ['unreadable', 'not-allowed'] as const;
export type MessageReason = (typeof MESSAGE_REASONS)[number];

/**
 * Something on the network that managers should know of. `kiosk` is set only if the peer has proved that kiosk's key, and `address` is the
 * peer's IP address.
 */
export type MeshIncident =
  | { readonly kind: 'refused-link'; readonly reason: LinkReason; readonly kiosk?: KioskId | undefined; readonly address: string }
  | { readonly kind: 'refused-message'; readonly reason: MessageReason; readonly kiosk: KioskId; readonly logsDiffer?: true };

const INCIDENT_KINDS = ['lost-data', 'wrong-pin', 'refused-link', 'refused-message'] as const;

/** How many clerks or machines a kiosk lists by name for one kind and reason. */
export const SOURCES_MAX: Readonly<Record<(typeof INCIDENT_KINDS)[number], number>> = {
  'lost-data': 5,
  'wrong-pin': 50,
  'refused-link': 5,
  'refused-message': 5,
};
/** More rows than `SOURCES_MAX` allows for all kinds and reasons together. */
const ROWS_MAX = 300;
/** A longer path is cut, so that a report with ROWS_MAX of them fits into one message. */
export const FOLDER_CHARS_MAX = 600;

const incidentSchema = z.object({
  kind: z.enum(INCIDENT_KINDS),
  reason: z.enum([...LINK_REASONS, ...MESSAGE_REASONS]).optional(),
  kiosk: kioskIdSchema.optional(),
  address: z.string().max(64).optional(),
  /** The clerk whose PIN was wrong. */
  clerk: z.string().max(64).optional(),
  /** Set if the kiosk's log was found to contradict that of others. */
  logsDiffer: z.literal(true).optional(),
  /** The path of the data that the kiosk has set aside, if they may have sales that the site lacks. */
  folder: z.string().max(FOLDER_CHARS_MAX).optional(),
  /** Set once that folder has been imported at its kiosk. */
  isImported: z.literal(true).optional(),
  /** Set if the kiosk's lost data have forked the log, and it has gone on with the rest. */
  keepsData: z.literal(true).optional(),
});
export type Incident = Readonly<z.infer<typeof incidentSchema>>;

/** In ms since 1970, by the site's time. */
const timeSchema = z.int().min(-8.64e15).max(8.64e15);

/** Equal incidents at one kiosk, folded. A row without `kiosk`, `address` and `clerk` counts the sources that had no room. */
const rowSchema = incidentSchema.extend({
  count: z.int().min(1),
  /** How many of them are new since a manager marked the row as seen. */
  unseen: z.int().min(0),
  firstAt: timeSchema,
  lastAt: timeSchema,
  /** The kiosk numbers its news consecutively. This is the number of the row's latest. */
  serial: z.int().min(0),
});
export type IncidentRow = Readonly<z.infer<typeof rowSchema>>;
export const incidentRowsSchema = z.array(rowSchema).max(ROWS_MAX).readonly();

/** Each mark says that a manager has seen the incidents at the kiosk `at`, up to a serial number. */
export const seenMarksSchema = z
  .array(z.strictObject({ at: kioskIdSchema, serial: z.int().min(0) }))
  .max(KIOSK_ID_MAX)
  .readonly();
export type SeenMark = z.infer<typeof seenMarksSchema>[number];

export const incidentReportSchema = z.object({ rows: incidentRowsSchema, marks: seenMarksSchema });
export type IncidentReport = z.infer<typeof incidentReportSchema>;

/** Equal incidents at all kiosks, folded. Wrong PINs stay apart, because it matters at which screen they were entered. */
export interface IncidentView extends Omit<IncidentRow, 'serial'> {
  /** The kiosks at which it happened, in ascending order. */
  readonly at: readonly KioskId[];
  /** The marks with which a manager says that they have seen it. */
  readonly marks: readonly SeenMark[];
  /** True if managers get a notice for it. */
  readonly needsAttention: boolean;
  /** Set if the kiosk that has `folder` no longer belongs to the site. It can't import, and starting over moves the folder. */
  readonly hasLeft?: true;
}
