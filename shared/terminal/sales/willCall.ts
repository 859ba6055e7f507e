import type { PickUpRequest, PickUpResponse, WillCallRequest, WillCallResponse } from '../../commands/sales/willCall';
import { CUSTOMER_NAME_LENGTH_MAX } from '../../constants';
import type { WillCallSale } from '../../domain/sales/willCall';
import { formatClockTime, type TimeFormat } from '../../i18n/formatters';
import { pluralize } from '../../i18n/pluralize';
import { formatId } from '../../i18n/ticketText';
import type { CommandWords, NameEvent } from '../definition';
import { parseEventId } from '../events/arguments';
import { ParseError, parseOptional, parseRequestOptions, REQUEST_OPTIONS, requireOneArgument, splitOptions } from '../parsing';
import { parseSaleId } from './arguments';

export const willCallWords = {
  help: [
    {
      usage: 'will-call [NAME] [--event EVENT]',
      description: 'the sales kept for pick-up, and the holds; NAME may be a part, or a number',
    },
  ],
  parse(words): WillCallRequest {
    const { positionalText, options } = splitOptions(words, ['event']);
    const name = positionalText.trim();
    if (name.length > CUSTOMER_NAME_LENGTH_MAX) throw new ParseError(`a name has at most ${CUSTOMER_NAME_LENGTH_MAX} letters`);
    return { op: 'will-call', name: name || undefined, event: parseOptional(options.get('event'), parseEventId) };
  },
  formatResponse({ sales, holds, hasMore }: WillCallResponse, site, nameEvent): string {
    const lines = [
      ...sales.map((sale) => formatSale(sale, site, nameEvent)),
      ...holds.map(
        ({ id, for: name, n, event, until }) =>
          `${name}: hold ${formatId(id)}, ${pluralize(n, 'ticket')} for ${nameEvent(event)}; unpaid, held until ${formatClockTime(until, site)}`,
      ),
      ...(hasMore ? ['there are more sales; give a name, or more of it'] : []),
    ];
    return lines.join('\n') || 'nothing found at will-call';
  },
} as const satisfies CommandWords;

function formatSale(found: WillCallSale, site: TimeFormat, nameEvent: NameEvent): string {
  const { name, host, sale, tickets, event, otherEvents, pickedUp, part, isCancelled } = found;
  const others = otherEvents === 0 ? '' : ` and ${pluralize(otherEvents, 'more event')}`;
  const count = part === undefined ? '' : `${part.pickedUp} of ${part.pickedUp + part.waiting} `;
  const state =
    pickedUp === undefined
      ? isCancelled
        ? 'the event is cancelled; void refunds it'
        : 'waits'
      : `${pickedUp.by === 'print' ? 'picked up' : 'checked in'} at kiosk ${pickedUp.kiosk}, ${formatClockTime(pickedUp.at, site)}`;
  return `${name}${host === undefined ? '' : `, guest of ${host}`}: sale ${formatId(sale)}, ${pluralize(tickets, 'ticket')} for ${nameEvent(event)}${others}; ${count}${state}`;
}

export const pickUpWords = {
  help: [
    { usage: 'pick-up <sale>', description: "hand over a sale that waits at will-call, on this kiosk's printer" },
    { usage: 'pick-up <sale> --rest', description: 'hand over the tickets that still wait, if some were picked up' },
  ],
  parse(words): PickUpRequest {
    const { positional, options } = splitOptions(words, REQUEST_OPTIONS, { flags: ['rest'] });
    const sale = parseSaleId(requireOneArgument(positional, 'say which sale: pick-up <sale>; will-call NAME finds it'));
    return { op: 'pick-up', sale, ...(options.has('rest') && { rest: true }), ...parseRequestOptions(options) };
  },
  formatResponse: ({ sale, name, n, queued }: PickUpResponse) =>
    queued
      ? `sale ${formatId(sale)} for ${name} is not picked up yet: it waits for the printer; see Printing in the window`
      : `sale ${formatId(sale)} is picked up by ${name}: ${pluralize(n, 'ticket')} on the way to the printer`,
} as const satisfies CommandWords;
