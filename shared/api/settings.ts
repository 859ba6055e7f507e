import { z } from 'zod';
import { MAX_TEXT_SIZE } from '../constants';
import { nameIdSchema } from '../domain/site/site';
import { LANGUAGES } from '../i18n/languages';

const MAX_LOCK_MINUTES = 120;

/** The day of a gate's chosen event, and the end of that choice in ms since 1970, as they were when it was made. */
const gateTimesSchema = z.strictObject({ day: z.string().max(16).nullable(), endsAt: z.int() });
const gateSchema = z.strictObject({ event: nameIdSchema, chosenAt: z.int() });

/** Settings of one kiosk's window. They are stored on this machine only. */
export const settingsSchema = z.strictObject({
  /** The display language. Null selects the system's language, or English if there is no translation for it. */
  language: z.enum(LANGUAGES).nullable(),
  /** `system` follows the desktop's theme and contrast. */
  theme: z.enum(['system', 'light', 'dark', 'contrast']),
  /** The size of the text and of everything else, in per cent. A window without room for it shows the largest size that fits. */
  textSize: z.int().min(100).max(MAX_TEXT_SIZE),
  /** The screen locks after this many minutes without input. 0 disables automatic locking. */
  lockMinutes: z.int().min(0).max(MAX_LOCK_MINUTES),
  /** If true, a sale's tickets are printed immediately. Otherwise a preview is shown first. */
  printsAtOnce: z.boolean(),
  /** If true, a sound signals the success or failure of a sale or a scan. */
  sound: z.boolean(),
  /**
   * The event whose tickets this kiosk accepts at the gate, or null to accept tickets for the events that are on. `chosenAt` is in ms since
   * 1970; see `getGateChoiceEnd`. A stored choice may lack `times`.
   */
  gate: gateSchema.extend({ times: gateTimesSchema.optional() }).nullable(),
});
export type Settings = z.infer<typeof settingsSchema>;

/** The settings as they are stored. New fields stand at the top, where a kiosk that goes back to the previous release passes them over. */
export const storedSettingsSchema = settingsSchema.extend({ gate: gateSchema.nullable(), gateTimes: gateTimesSchema.optional() }).strip();
