import type { ResponseTo } from '../../commands/definition';
import type { SiteRequest, SiteResult } from '../../commands/site/site.format';
import { isRegion, isTimeZone } from '../../domain/site/region';
import { PLACE_LENGTH_MAX, TICKET_LINE_LENGTH_MAX } from '../../domain/site/site';
import type { CommandWords } from '../definition';
import { ParseError, parseRequestOptions, REQUEST_OPTIONS, rejectExtraWords, splitOptions } from '../parsing';
import { quote } from '../typedText';

const USAGE = 'site [--time-zone ZONE] [--region CODE] [--name TEXT] [--ticket-line TEXT | --no-ticket-line]';

export const siteWords = {
  help: [
    {
      usage: USAGE,
      description: "correct the venue's name, time zone or region, or set its own line on every ticket; events are not moved",
    },
  ],
  parse(words): SiteRequest {
    const { positional, options } = splitOptions(words, [...REQUEST_OPTIONS, 'time-zone', 'region'], {
      flags: ['no-ticket-line'],
      texts: { name: PLACE_LENGTH_MAX, 'ticket-line': TICKET_LINE_LENGTH_MAX },
    });
    const place = options.get('name');
    rejectExtraWords(positional, USAGE);
    const timeZone = options.get('time-zone');
    const region = options.get('region')?.toUpperCase();
    if (options.has('ticket-line') && options.has('no-ticket-line'))
      throw new ParseError('give only one of --ticket-line and --no-ticket-line');
    const ticketLine = options.has('no-ticket-line') ? '' : options.get('ticket-line');
    if ((place ?? timeZone ?? region ?? ticketLine) === undefined)
      throw new ParseError('say what is to be changed: --time-zone, --region, --name or --ticket-line');
    if (region !== undefined && !isRegion(region)) throw new ParseError(`${quote(region)} is not a country's code, such as GB`);
    if (timeZone !== undefined && !isTimeZone(timeZone))
      throw new ParseError(`${quote(timeZone)} is not a time zone, such as Europe/Berlin`);
    return { op: 'site', place, timeZone, region, ticketLine, ...parseRequestOptions(options) };
  },
  formatResponse: (_: ResponseTo<SiteResult>) => 'site: done',
} as const satisfies CommandWords;
