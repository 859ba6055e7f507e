import { z } from 'zod';
import { settingsSchema } from './settings';

/** The options that are chosen when a kiosk is first started. */
export const installChoicesSchema = z.strictObject({
  /** If true, the window is full screen, the system's shortcuts are blocked, and quitting requires a manager's PIN. */
  kioskMode: z.boolean(),
  printsAtOnce: z.boolean(),
  startAtLogin: z.boolean(),
  language: settingsSchema.shape.language,
  /** The name of the printer, or null for "PDF to a folder". */
  printer: z.string().max(200).nullable(),
});
