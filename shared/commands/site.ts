import { z } from 'zod';
import { isTimeZone } from '../domain/day';
import { PLACE_LENGTH_MAX, venueSettingsSchema } from '../domain/site';
import { type AppliedResult, defineLogView, type LoggedDefinition, type ResponseTo } from './definition';
import { commandFields, requestFields } from './fields';
import { ParseError, parseRequestOptions, REQUEST_OPTIONS, rejectExtraWords, splitFreeText, splitOptions } from './parsing';
import { quote } from './typedText';

const fields = {
  op: z.literal('site'),
  place: venueSettingsSchema.shape.place.trim().min(1).optional(),
  timeZone: venueSettingsSchema.shape.timeZone.optional(),
};
const requestSchema = z.strictObject({ ...fields, ...requestFields });
const commandSchema = z.strictObject({ ...fields, ...commandFields });

export type SiteCommand = z.infer<typeof commandSchema>;
type SiteResult = AppliedResult<'site'>;

const USAGE = 'site [--time-zone ZONE] [--name TEXT]';

/** Corrects the venue's name or the time zone. Events start at the same moments as before. The currency can't change, as sales are in it. */
export const site = {
  op: 'site',
  permission: 'kiosks',
  refusalPhrase: 'changed',
  requestSchema,
  commandSchema,
  help: [{ usage: USAGE, description: "correct the venue's name or time zone; events are not moved" }],
  parse(words): z.infer<typeof requestSchema> {
    const { before, text: place } = splitFreeText(words, 'name', PLACE_LENGTH_MAX);
    const { positional, options } = splitOptions(before, [...REQUEST_OPTIONS, 'time-zone']);
    rejectExtraWords(positional, USAGE);
    const timeZone = options.get('time-zone');
    if (place === undefined && timeZone === undefined) throw new ParseError('say what is to be changed: --time-zone or --name');
    if (timeZone !== undefined && !isTimeZone(timeZone))
      throw new ParseError(`${quote(timeZone)} is not a time zone, such as Europe/Berlin`);
    return { op: 'site', place, timeZone, ...parseRequestOptions(options) };
  },
  formatResponse: (_: ResponseTo<SiteResult>) => 'site: done',
  logView: defineLogView({
    command: ({ place, timeZone }: SiteCommand) => ({ ...(place && { place }), ...(timeZone && { timeZone }) }),
    result: (_: SiteResult) => ({}),
  }),
} as const satisfies LoggedDefinition;
