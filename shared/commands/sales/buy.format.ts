import { z } from 'zod';
import { CUSTOMER_NAME_LENGTH_MAX, MAX_ITEMS_PER_BUY, MAX_TICKETS_PER_BUY } from '../../constants';
import { customerNameSchema } from '../../domain/events/events';
import { getLinesVersion } from '../../domain/events/packagePrices';
import { namesakeFields, type SoldPackage } from '../../domain/events/packageSpec';
import { PACKAGE_PREFIX, toPackageId } from '../../domain/events/packages';
import { isGeneratedRequestId, saleIdSchema, saleSecretSchema, shiftNumberSchema } from '../../domain/ids';
import { getPaymentVersion, isReferencedKind } from '../../domain/money/bankChecks';
import { centsSchema, type Payment, type PaymentDetails, paymentSchema } from '../../domain/money/payment';
import type { TicketNumbers } from '../../domain/reserves/reserves';
import { type SoldItem, withTicketNumbers } from '../../domain/sales/sales';
import { FEATURES } from '../../domain/site/features';
import { nameIdSchema } from '../../domain/site/site';
import { formatMoney, type MoneyFormat } from '../../i18n/formatters';
import { formatId, formatTickets } from '../../i18n/ticketText';
import {
  type Options,
  ParseError,
  parseAmount,
  parseCategoryId,
  parseEventId,
  parseHoldId,
  parseNameId,
  parseOptional,
  parsePaymentKind,
  parseRequestOptions,
  REFERENCE_OPTION,
  REQUEST_OPTIONS,
  rejectExtraWords,
  splitOptions,
} from '../../terminal/parsing';
import { parseDigits, quote } from '../../terminal/typedText';
import { type AppliedResult, defineLogView, type LoggedDefinition, type ResponseTo } from '../definition';
import { commandFields, countSchema, recallFields, requestFields } from '../fields.format';

const opSchema = z.literal('buy');
const quantitySchema = z.int().min(1).max(MAX_TICKETS_PER_BUY);
/**
 * An order of `n` packages. `event` says which event a package for any one event is for. It defaults to that of the hold, or else to the
 * next event on sale. A package that lists its events must still have `event` among them.
 */
const packageOrderSchema = z.strictObject({ package: nameIdSchema, n: quantitySchema, event: nameIdSchema.optional() });
const optionalFields = {
  packages: z.array(packageOrderSchema).min(1).max(MAX_ITEMS_PER_BUY).optional(),
  /** How many tickets the customer was promised. If a package has since lost an event or was changed, nothing is sold. */
  expectsTickets: z.int().min(1).optional(),
  /** How the customer pays. The default is the exact amount in cash, or `free` if the total is 0. */
  payment: paymentSchema.optional(),
  /** The total in cents that the customer was quoted. If the price has changed, nothing is sold. */
  expects: centsSchema.optional(),
  /** The hold to sell from. If more tickets are requested than the hold contains, the rest come from the event's general pool. */
  hold: saleIdSchema.optional(),
  /** Who gets the complimentary tickets. A sale that has any needs this name, and only a manager may give it. */
  guest: customerNameSchema.optional(),
  /** Keeps the sale for pick-up under this name. It then has no owner, and is printed only when it is handed over. */
  pickUp: customerNameSchema.optional(),
};

const hasLines = [
  ({ items, packages = [] }: { readonly items: readonly unknown[]; readonly packages?: readonly unknown[] | undefined }) =>
    items.length + packages.length > 0,
  'name tickets or packages',
] as const;

/** A request for `n` tickets. `event` defaults to the next event on sale, even if it is sold out, and `category` to its first one. */
const requestedItemSchema = z.strictObject({ n: quantitySchema, event: nameIdSchema.optional(), category: nameIdSchema.optional() });
const requestSchema = z
  .strictObject({
    op: opSchema,
    items: z
      .array(requestedItemSchema)
      .max(MAX_ITEMS_PER_BUY)
      .refine((items) => countTickets(items) <= MAX_TICKETS_PER_BUY, `take at most ${MAX_TICKETS_PER_BUY} tickets in all`),
    ...optionalFields,
    expectsTickets: countSchema.min(1).optional(),
    /** Set if an attempt with this id was made before. A kiosk that is cut off then does not sell from its reserve. */
    isRepeat: z.literal(true).optional(),
    ...requestFields,
  })
  .refine(...hasLines);

const itemSchema = z.strictObject({ event: nameIdSchema, category: nameIdSchema, n: quantitySchema });
const commandSchema = z
  .strictObject({
    op: opSchema,
    ...commandFields,
    ...recallFields,
    items: z.array(itemSchema).max(MAX_ITEMS_PER_BUY),
    ...optionalFields,
    ...namesakeFields,
    /** Whose guest `guest` is, as a pass list says. */
    host: customerNameSchema.optional(),
    /** The secret that is embedded in the sale's ticket codes. If it is absent, none of the sale's codes is valid. */
    secret: saleSecretSchema.optional(),
    /** The shift whose drawer gets the money. */
    shift: shiftNumberSchema.optional(),
    /**
     * Set if the selling kiosk owns the sale. No other kiosk may then print the original tickets or cancel the sale. See "Printing" in
     * docs/reserves.md.
     */
    own: z.literal(true).optional(),
  })
  .refine(...hasLines);

export type BuyItem = z.infer<typeof itemSchema>;
export type PackageOrder = z.infer<typeof packageOrderSchema>;
export type BuyRequest = z.infer<typeof requestSchema>;
export type BuyCommand = z.infer<typeof commandSchema>;
export interface BuyResult extends AppliedResult<'buy'> {
  readonly sale: string;
  readonly items: readonly SoldItem[];
  /** The packages that the first of the items belong to. Omitted if there are none. */
  readonly packages?: readonly SoldPackage[];
  /** The name under which the sale is kept for pick-up, if it is. */
  readonly pickUp?: string;
  /** The total price in cents. */
  readonly total: number;
  readonly payment: PaymentDetails;
  /** The shift in which the sale was made, or null if there was none. */
  readonly shift: number | null;
  /** How many tickets are left for the event. If the sale covers several events, this refers to the first. */
  readonly remaining: number;
  /** Set if the sale has since been voided, so its tickets are no longer valid. */
  readonly voided?: true;
  /**
   * Set if the sale was made offline and is not in the log yet. `remaining` then counts only the tickets in this kiosk's reserve, and
   * `slot` is the slot in which that reserve was lent.
   */
  readonly unreported?: true;
}
export interface BuyResponse extends ResponseTo<BuyResult> {
  /** The event of the first item. */
  readonly event: string;
  /** The numbers of all tickets sold, in the order of the items. */
  readonly tickets: readonly number[];
}

export const buy = {
  op: 'buy',
  permission: ({ guest, payment }: BuyRequest) => (guest === undefined && payment?.kind !== 'invoice' ? 'sell' : 'clerks'),
  refusalPhrase: 'sold',
  getMinVersion: ({ namesakes, pickUp, host, payment }: BuyCommand) =>
    Math.max(
      namesakes === undefined ? 1 : FEATURES.namesakes,
      getLinesVersion(namesakes),
      (pickUp ?? host) === undefined ? 1 : FEATURES.pickUps,
      getPaymentVersion(payment),
    ),
  requestSchema,
  commandSchema,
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
      // Only a response can have told the user such an id.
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
  logView: defineLogView({
    command: ({ items, packages, own, guest, host, pickUp }: BuyCommand) => ({
      n: countTickets(items),
      event: (items[0] ?? packages![0]!).event,
      items,
      ...(packages && { packages }),
      ...(own && { own }),
      ...(guest !== undefined && { guest }),
      ...(host !== undefined && { host }),
      ...(pickUp !== undefined && { pickUp }),
    }),
    result: ({ sale, items, packages, total, payment, shift }: BuyResult) => ({
      sale,
      ...withTicketNumbers(items),
      ...(packages && { packages }),
      total,
      payment,
      shift,
    }),
  }),
} as const satisfies LoggedDefinition;

function groupByEvent(items: readonly TicketNumbers[]): readonly TicketNumbers[] {
  const events = [...new Set(items.map(({ event }) => event))];
  return events.map((event) => ({ event, tickets: items.flatMap((item) => (item.event === event ? item.tickets : [])) }));
}

export function countTickets(items: readonly { readonly n: number }[]): number {
  return items.reduce((sum, { n }) => sum + n, 0);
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
  if (payment !== undefined && payment.kind !== 'cash')
    throw new ParseError(`--given is for cash; leave it out, or --pay ${options.get('pay')}`);
  return { kind: 'cash', given: parseAmount(given, '--given', site) };
}

/** Describes a payment as a suffix for a line of text. Returns an empty string if the exact amount was paid in cash. */
export function formatPayment({ kind, given, change, rounding, reference }: PaymentDetails, total: number, site: MoneyFormat): string {
  if (isReferencedKind(kind)) return ` ${kind === 'check' ? 'by check' : 'on invoice to'} ${reference}`;
  if (kind === 'card') return ' by card';
  if (kind === 'split') return ` (${formatMoney(given, site)} in cash, ${formatMoney(total - given, site)} by card)`;
  const roundedCashText = rounding === 0 ? '' : `, in cash ${formatMoney(given - change, site)}`;
  return change === 0 ? roundedCashText : `${roundedCashText} (${formatMoney(given, site)} given, ${formatMoney(change, site)} back)`;
}
