import { z } from 'zod';
import { isRegion, isTimeZone } from '../../domain/site/region';
import { newVenueSettingsSchema, PLACE_LENGTH_MAX, venueSettingsSchema } from '../../domain/site/site';
import { ParseError, parseRequestOptions, REQUEST_OPTIONS, rejectExtraWords, splitOptions } from '../../terminal/parsing';
import { quote } from '../../terminal/typedText';
import { type AppliedResult, defineLogView, type LoggedDefinition, type ResponseTo } from '../definition';
import { commandFields, requestFields } from '../fields.format';

const fields = {
  op: z.literal('site'),
  place: venueSettingsSchema.shape.place.trim().min(1).optional(),
  timeZone: venueSettingsSchema.shape.timeZone.optional(),
  region: venueSettingsSchema.shape.region.optional(),
};
const requestSchema = z.strictObject({ ...fields, timeZone: newVenueSettingsSchema.shape.timeZone.optional(), ...requestFields });
const commandSchema = z.strictObject({ ...fields, ...commandFields });

export type SiteCommand = z.infer<typeof commandSchema>;
type SiteResult = AppliedResult<'site'>;

const USAGE = 'site [--time-zone ZONE] [--region CODE] [--name TEXT]';

/** Corrects the venue's name, time zone or region. Events start at the same moments as before. The currency can't change: sales are in it. */
export const site = {
  op: 'site',
  permission: 'kiosks',
  refusalPhrase: 'changed',
  requestSchema,
  commandSchema,
  help: [{ usage: USAGE, description: "correct the venue's name, time zone or region; events are not moved" }],
  parse(words): z.infer<typeof requestSchema> {
    const { positional, options } = splitOptions(words, [...REQUEST_OPTIONS, 'time-zone', 'region'], { texts: { name: PLACE_LENGTH_MAX } });
    const place = options.get('name');
    rejectExtraWords(positional, USAGE);
    const timeZone = options.get('time-zone');
    const region = options.get('region')?.toUpperCase();
    if ((place ?? timeZone ?? region) === undefined) throw new ParseError('say what is to be changed: --time-zone, --region or --name');
    if (region !== undefined && !isRegion(region)) throw new ParseError(`${quote(region)} is not a country's code, such as GB`);
    if (timeZone !== undefined && !isTimeZone(timeZone))
      throw new ParseError(`${quote(timeZone)} is not a time zone, such as Europe/Berlin`);
    return { op: 'site', place, timeZone, region, ...parseRequestOptions(options) };
  },
  formatResponse: (_: ResponseTo<SiteResult>) => 'site: done',
  logView: defineLogView({
    command: ({ place, timeZone, region }: SiteCommand) => ({
      ...(place && { place }),
      ...(timeZone && { timeZone }),
      ...(region && { region }),
    }),
    result: (_: SiteResult) => ({}),
  }),
} as const satisfies LoggedDefinition;
