import { type BuyRequest, type BuyResponse, countTickets, type PackageOrder } from '../../commands/sales/buy.format';
import { CUSTOMER_NAME_LENGTH_MAX, MAX_ITEMS_PER_BUY, MAX_TICKETS_PER_BUY } from '../../constants';
import { PACKAGE_PREFIX, toPackageId } from '../../domain/events/packages';
import { isGeneratedRequestId } from '../../domain/ids';
import type { Payment } from '../../domain/money/payment';
import { isAllCash } from '../../domain/money/paymentKinds';
import type { TicketNumbers } from '../../domain/reserves/reserves';
import { formatMoney, type MoneyFormat } from '../../i18n/formatters';
import { formatId, formatTickets } from '../../i18n/ticketText';
import type { CommandWords } from '../definition';
import { parseCategoryId, parseEventId, parseHoldId } from '../events/arguments';
import { parseAmount, parsePaymentKind, REFERENCE_OPTION } from '../money/arguments';
import { formatPayment } from '../money/payment';
import {
  type Options,
  ParseError,
  parseNameId,
  parseOptional,
  parseRequestOptions,
  REQUEST_OPTIONS,
  rejectExtraWords,
  splitOptions,
} from '../parsing';
import { parseDigits, quote } from '../typedText';

export const buyWords = {
  help: [
    { usage: 'buy <n>', description: 'sell n tickets for the next event, all or none, at its first price, for exact cash' },
    { usage: 'buy <n> <event>[/category] [+ <n> event/category ...]', description: 'other events or prices; show --all lists them' },
    { usage: `buy <n> [event/]${PACKAGE_PREFIX}<id> [+ ...]`, description: 'sell n packages, each whole or not at all' },
    {
      usage: 'buy ... [--pay cash|card|free|cash=MONEY,card] [--given MONEY] [--expects MONEY]',
      description: 'how it is paid; --expects: only if that is the total',
    },
    { usage: 'buy ... --pay check|invoice --reference TEXT', description: "with the check's number, or who is billed" },
    { usage: 'buy ... [--hold HOLD] [--guest NAME]', description: 'sell held tickets, or comps; NAME stays in the log for good' },
    { usage: 'buy ... [--pick-up NAME]', description: 'keep the tickets at will-call; NAME stays in the log for good' },
  ],
  parse(words, site): BuyRequest {
    const { positional, options } = splitOptions(words, [...REQUEST_OPTIONS, 'pay', 'given', 'expects', 'hold'], {
      texts: { guest: CUSTOMER_NAME_LENGTH_MAX, 'pick-up': CUSTOMER_NAME_LENGTH_MAX, ...REFERENCE_OPTION },
    });
    const guest = options.get('guest');
    const lines: string[][] = [[]];
    for (const word of positional) {
      if (word === '+') lines.push([]);
      else lines.at(-1)!.push(word);
    }
    if (lines.length > MAX_ITEMS_PER_BUY) throw new ParseError(`one buy takes at most ${MAX_ITEMS_PER_BUY} lines, not ${lines.length}`);
    const parsedLines = lines.map(parseItem);
    const items = parsedLines.filter((line) => !isPackageOrder(line));
    const packages = parsedLines.filter(isPackageOrder);
    const ticketCount = countTickets(items);
    if (ticketCount > MAX_TICKETS_PER_BUY) throw new ParseError(formatTooManyTickets(String(ticketCount)));
    const payment = parsePayment(options, site);
    const expects = parseOptional(options.get('expects'), (text) => parseAmount(text, '--expects', site));
    return {
      op: 'buy',
      items,
      packages: packages.length === 0 ? undefined : packages,
      payment,
      expects,
      hold: parseOptional(options.get('hold'), parseHoldId),
      guest,
      pickUp: options.get('pick-up'),
      // An id that a kiosk or the client has generated marks a repeat, because only a response can have told it to the user.
      isRepeat: isGeneratedRequestId(options.get('id') ?? '') || undefined,
      ...parseRequestOptions(options),
    };
  },
  formatResponse(response: BuyResponse, site, nameEvent): string {
    const { items, packages = [], sale, total, payment, remaining, event, unreported, voided } = response;
    const packagesText = packages.length === 0 ? '' : `${packages.map(({ name }) => name).join(' + ')}: `;
    const groups = groupByEvent(items);
    const sold = groups.map((group) => `${formatTickets(group.tickets)} for ${nameEvent(group.event)}`).join(' + ');
    const paid = `${formatMoney(total, site)}${formatPayment(payment, total, site)}`;
    const left = `${remaining} left${groups.length > 1 ? ` for ${nameEvent(event)}` : ''}${unreported ? " in this kiosk's reserve" : ''}`;
    const kept = response.pickUp === undefined ? '' : `, kept for pick-up by ${response.pickUp}`;
    return `sold ${packagesText}${sold}, ${paid} (sale ${formatId(sale)})${kept}; ${voided ? 'it has been refunded since' : left}`;
  },
} as const satisfies CommandWords;

function groupByEvent(items: readonly TicketNumbers[]): readonly TicketNumbers[] {
  const events = [...new Set(items.map(({ event }) => event))];
  return events.map((event) => ({ event, tickets: items.flatMap((item) => (item.event === event ? item.tickets : [])) }));
}

type OrderLine = BuyRequest['items'][number] | PackageOrder;

function isPackageOrder(line: OrderLine): line is PackageOrder {
  return 'package' in line;
}

function parseItem([countText, target, ...extra]: readonly string[], index: number): OrderLine {
  if (countText === undefined)
    throw new ParseError(
      index === 0
        ? `say how many tickets, from 1 to ${MAX_TICKETS_PER_BUY}, for example: buy 2`
        : 'after + comes a number and event/category, for example + 2 match/child',
    );
  rejectExtraWords(extra, 'buy takes a number and event/category');
  const quantity = parseDigits(countText);
  if (Number.isNaN(quantity) || quantity < 1)
    throw new ParseError(`the number of tickets is a whole number from 1 to ${MAX_TICKETS_PER_BUY}, not ${quote(countText)}`);
  if (quantity > MAX_TICKETS_PER_BUY) throw new ParseError(formatTooManyTickets(countText));
  if (target !== undefined) return { n: quantity, ...parseEventCategory(target) };
  if (index > 0) throw new ParseError(`after + comes a number and event/category, for example + ${quantity} match/child`);
  return { n: quantity };
}

function formatTooManyTickets(countText: string): string {
  return `one buy takes at most ${MAX_TICKETS_PER_BUY} tickets, not ${countText}`;
}

function parseEventCategory(text: string) {
  const [event = '', category, ...extra] = text.split('/');
  if (extra.length > 0) throw new ParseError(`say event/category, not ${quote(text)}`);
  const packageId = toPackageId((category ?? event).replace(/^.*:/, (prefix) => prefix.toLowerCase()));
  if (packageId !== null)
    return { package: parseNameId(packageId, 'package'), event: category === undefined ? undefined : parseEventId(event) };
  return { event: parseEventId(event), category: parseOptional(category, parseCategoryId) };
}

function parsePayment(options: Options, site: MoneyFormat | null): Payment | undefined {
  const reference = options.get('reference');
  const payment = parseOptional(options.get('pay') ?? (reference && 'cash'), (text) => parsePaymentKind(text, site, reference));
  const given = options.get('given');
  if (given === undefined) return payment;
  if (payment !== undefined && !isAllCash(payment))
    throw new ParseError(`--given is for cash; leave it out, or --pay ${options.get('pay')}`);
  return { kind: 'cash', given: parseAmount(given, '--given', site) };
}
