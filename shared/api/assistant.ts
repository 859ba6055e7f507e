import { z } from 'zod';
import { KIOSK_NAME_LENGTH_MAX } from '../constants';
import { clerkIdSchema, clerkNameSchema, pinSchema } from '../domain/clerks/clerks';
import { isTrivialPin } from '../domain/clerks/trivialPin';
import { PAPER_TYPES } from '../domain/sales/paper';
import { listFirstEvents, newEventSchema, newVenueSettingsSchema, siteIdSchema } from '../domain/site/site';
import type { Language } from '../i18n/languages';
import type { EmergencySheet } from './backups';
import { settingsSchema } from './settings';

const counterSettingsSchema = z.strictObject({
  /** If true, the window is full screen, the system's shortcuts are blocked, and quitting requires a manager's PIN. */
  kioskMode: z.boolean(),
  /** If true, a sale's tickets are printed immediately. Otherwise a preview is shown first. */
  printsAtOnce: z.boolean(),
  startAtLogin: z.boolean(),
});

/** How an installed kiosk starts. */
export const startupSchema = counterSettingsSchema.omit({ printsAtOnce: true });
export type Startup = z.infer<typeof startupSchema>;

/** The per-machine settings that the user chooses in the setup assistant. */
export const machineChoicesSchema = counterSettingsSchema.extend({
  language: settingsSchema.shape.language.unwrap(),
  /** The name of the printer, or null for "PDF to a folder". */
  printer: z.string().min(1).max(200).nullable(),
  paper: z.enum(PAPER_TYPES),
});
export type MachineChoices = z.infer<typeof machineChoicesSchema>;

export const newSiteSchema = z.strictObject({
  site: siteIdSchema,
  ...newVenueSettingsSchema.shape,
  /** The name of the first kiosk. If it is empty, the kiosk is called by its number. */
  kioskName: z.string().trim().max(KIOSK_NAME_LENGTH_MAX),
  manager: z.strictObject({
    id: clerkIdSchema,
    name: clerkNameSchema,
    pin: pinSchema.refine((pin) => !isTrivialPin(pin), 'is too easy to guess'),
  }),
  events: listFirstEvents(newEventSchema).min(1),
});
export type NewSite = z.infer<typeof newSiteSchema>;

/**
 * The defaults that a site-specific installer provides for the setup assistant. Unknown fields are dropped, so a site file can be parsed as
 * a template without copying its uid and keys.
 */
export const siteTemplateSchema = z.object({
  site: siteIdSchema,
  ...newVenueSettingsSchema.shape,
  /** Without it, the assistant guesses the region from the time zone. */
  region: newVenueSettingsSchema.shape.region.optional(),
  place: newVenueSettingsSchema.shape.place.default(''),
  events: listFirstEvents(newEventSchema).default([]),
  counter: counterSettingsSchema.partial().default({}),
});
export type SiteTemplate = z.infer<typeof siteTemplateSchema>;

export interface AssistantState {
  /** The defaults from a site-specific installer, or null if this is the general package. */
  readonly template: SiteTemplate | null;
  /** Set if this machine is a kiosk that was stopped to start over. `language` is the one that its window had. */
  readonly startOver: { readonly language: Language | null } | null;
  /** Set once the site is created or restored, so that the page shows the emergency sheet again after a reload. */
  readonly finished: { readonly sheet: EmergencySheet; readonly choices: MachineChoices } | null;
}
