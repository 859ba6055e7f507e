import { z } from 'zod';
import { FEATURES } from '../../domain/site/features';
import { newVenueSettingsSchema, ticketLineSchema, venueSettingsSchema } from '../../domain/site/site';
import { type AppliedResult, declareResponse, defineLogView, type LoggedDefinition, type ResponseTo } from '../definition';
import { commandFields, requestFields } from '../fields.format';

const fields = {
  op: z.literal('site'),
  place: venueSettingsSchema.shape.place.trim().min(1).optional(),
  timeZone: venueSettingsSchema.shape.timeZone.optional(),
  region: venueSettingsSchema.shape.region.optional(),
  ticketLine: ticketLineSchema.optional(),
};
const requestSchema = z.strictObject({ ...fields, timeZone: newVenueSettingsSchema.shape.timeZone.optional(), ...requestFields });
const commandSchema = z.strictObject({ ...fields, ...commandFields });

export type SiteRequest = z.infer<typeof requestSchema>;
export type SiteCommand = z.infer<typeof commandSchema>;
export type SiteResult = AppliedResult<'site'>;

/**
 * Corrects the venue's name, time zone or region, or sets its line on tickets. Events start at the same moments as before. The currency
 * can't change: sales are in it.
 */
export const site = {
  op: 'site',
  permission: 'kiosks',
  refusalPhrase: 'changed',
  requestSchema,
  commandSchema,
  getMinVersion: ({ ticketLine }: SiteCommand) => (ticketLine === undefined ? 1 : FEATURES.ticketLine),
  response: declareResponse<ResponseTo<SiteResult>>(),
  logView: defineLogView({
    command: ({ place, timeZone, region, ticketLine }: SiteCommand) => ({
      ...(place && { place }),
      ...(timeZone && { timeZone }),
      ...(region && { region }),
      ...(ticketLine !== undefined && { ticketLine }),
    }),
    result: (_: SiteResult) => ({}),
  }),
} as const satisfies LoggedDefinition;
