import type { ResponseTo } from '../../commands/definition';
import type { BankRequest, BankResult } from '../../commands/money/bank.format';
import type { DepositsRequest, DepositsResponse } from '../../commands/money/deposits';
import { REASON_LENGTH_MAX, SLOT_MAX } from '../../constants';
import { SHIFT_NUMBER_MAX } from '../../domain/ids';
import { BAG_LENGTH_MAX, type DepositBook, type DepositHead, SHIFTS_PER_DEPOSIT_MAX, sumAmounts } from '../../domain/money/deposit';
import { formatClockTime, formatMoney, formatNumericDate, type SiteFormat } from '../../i18n/formatters';
import { pluralize } from '../../i18n/pluralize';
import type { CommandWords } from '../definition';
import {
  ParseError,
  parseInteger,
  parseOptional,
  parseRequestOptions,
  REQUEST_OPTIONS,
  rejectExtraWords,
  requireOneArgument,
  splitOptions,
} from '../parsing';
import { parseAmount } from './arguments';
import { formatCheck, formatSums, listContents, parseDay } from './deposit';

const MAKE_USAGE = 'bank <money> [--shifts N,...] [--bag TEXT]';
const EARLIER_USAGE = 'bank earlier DATE|none';
const REASON_OPTION = { reason: REASON_LENGTH_MAX };

export const bankWords = {
  help: [
    { usage: MAKE_USAGE, description: 'record a bag for the bank with this much in it; by default it has all shifts that wait' },
    { usage: 'bank ... --add MONEY --reason TEXT', description: 'the bag also has this money, which was in no drawer' },
    { usage: 'bank take-back N --reason TEXT', description: 'a deposit was recorded by mistake; its shifts wait again' },
    { usage: EARLIER_USAGE, description: 'once after the update: the shifts up to this day are banked' },
  ],
  parse(words, site): BankRequest {
    if (words[0] === 'earlier') {
      const { positional, options } = splitOptions(words.slice(1), REQUEST_OPTIONS);
      const text = requireOneArgument(positional, `say up to which day the shifts are banked: ${EARLIER_USAGE}`);
      return {
        op: 'bank',
        action: { kind: 'earlier', day: text.toLowerCase() === 'none' ? null : parseDay(text, site) },
        ...parseRequestOptions(options),
      };
    }
    if (words[0] === 'take-back') {
      const { positional, options } = splitOptions(words.slice(1), REQUEST_OPTIONS, { texts: REASON_OPTION });
      const [deposit, reason] = [
        parseDepositNumber(requireOneArgument(positional, 'say which deposit: bank take-back N --reason TEXT')),
        options.get('reason'),
      ];
      if (reason === undefined) throw new ParseError('say why: --reason TEXT');
      return { op: 'bank', action: { kind: 'take-back', deposit, reason }, ...parseRequestOptions(options) };
    }
    const texts = { ...REASON_OPTION, bag: BAG_LENGTH_MAX };
    const { positional, options } = splitOptions(words, [...REQUEST_OPTIONS, 'shifts', 'add'], { texts });
    const total = parseAmount(requireOneArgument(positional, `say how much is in the bag: ${MAKE_USAGE}`), 'that', site);
    const [cents, reason] = [parseOptional(options.get('add'), (text) => parseAmount(text, '--add', site)), options.get('reason')];
    if (cents === 0 || (cents === undefined) !== (reason === undefined))
      throw new ParseError('an added amount is above 0, and needs a reason: --add MONEY --reason TEXT');
    const added = cents === undefined ? undefined : { cents, reason: reason! };
    const action = {
      kind: 'make',
      total,
      shifts: parseOptional(options.get('shifts'), parseShifts),
      bag: options.get('bag'),
      added,
    } as const;
    return { op: 'bank', action, ...parseRequestOptions(options) };
  },
  formatResponse({ kind, deposit }: ResponseTo<BankResult>, site) {
    if (deposit === null) return 'no earlier shift is banked';
    const what = `${pluralize(deposit.shiftCount, 'shift')}, ${formatSums(deposit.sums, site)}`;
    return `deposit ${deposit.name}${kind === 'take-back' ? ' is taken back' : ''}: ${what}`;
  },
} as const satisfies CommandWords;

export const depositsWords = {
  help: [
    { usage: 'deposits', description: 'the closed shifts that are not yet deposited, and the latest deposits' },
    { usage: 'deposits N', description: 'one deposit, with its shifts and checks' },
  ],
  parse(words): DepositsRequest {
    const [number, ...extra] = splitOptions(words, []).positional;
    rejectExtraWords(extra, 'deposits takes the number of one deposit');
    return { op: 'deposits', deposit: parseOptional(number, parseDepositNumber) };
  },
  formatResponse: (response: DepositsResponse, site) =>
    [
      ...('deposit' in response
        ? [...formatHead(response.deposit, site), ...listContents(response.deposit, site)]
        : formatBook(response, site)),
      ...(response.isCutOff ? ['this kiosk is not connected to the others, so their latest shifts and deposits may be missing'] : []),
    ].join('\n'),
} as const satisfies CommandWords;

/** A deposit's name may end in the tag of its log, but its number alone finds it. */
function parseDepositNumber(text: string): number {
  return parseInteger(text.replace(/(?<=\d)-[a-z\d]+$/i, ''), 'a deposit', 1, SLOT_MAX);
}

function parseShifts(text: string): { shift: number }[] {
  const numbers = text.toLowerCase() === 'none' ? [] : text.split(',');
  if (numbers.length > SHIFTS_PER_DEPOSIT_MAX) throw new ParseError(`a deposit has at most ${SHIFTS_PER_DEPOSIT_MAX} shifts`);
  return numbers.map((number) => ({ shift: parseInteger(number, 'a shift', 1, SHIFT_NUMBER_MAX) }));
}

function formatBook({ waiting, noDrawer, older, deposits }: DepositBook, site: SiteFormat): string[] {
  const lines = deposits.flatMap((deposit) => formatHead(deposit, site));
  if (older !== null) {
    const [first, last] = [older.firstAt, older.lastAt].map((at) => formatNumericDate(at, site));
    return [
      `closed before the update: ${pluralize(older.shifts, 'shift')}, from ${first} to ${last}; say which are banked: ${EARLIER_USAGE}`,
      ...lines,
    ];
  }
  return [
    waiting.shifts.length === 0 ? 'every closed shift is deposited' : `not yet deposited: ${formatSums(sumAmounts(waiting.shifts), site)}`,
    ...listContents(waiting, site),
    ...(waiting.moreShifts > 0 ? [`and ${pluralize(waiting.moreShifts, 'later shift')}, for another deposit`] : []),
    ...(noDrawer === null
      ? []
      : [
          `in no drawer, and not included: ${formatMoney(noDrawer.cash, site)} in cash, from kiosk ${noDrawer.kiosks.join(', ')}`,
          ...noDrawer.checks.map((check) => `  ${formatCheck(check, site)}`),
        ]),
    ...lines,
  ];
}

function formatHead({ name, at, clerk, bag, until, sums, shiftCount, added, takenBack, changes }: DepositHead, site: SiteFormat): string[] {
  const money = (cents: number) => formatMoney(cents, site);
  const about = [
    `${formatClockTime(at, site)} by ${clerk}`,
    ...(bag === undefined ? [] : [`bag ${JSON.stringify(bag)}`]),
    pluralize(shiftCount, 'shift') + (until === undefined ? '' : ` up to ${formatNumericDate(until - 1, site)}`),
  ];
  return [
    `deposit ${name}, ${about.join(', ')}: ${formatSums(sums, site)}`,
    ...(added ? [`  added: ${JSON.stringify(added.reason)}`] : []),
    ...(takenBack
      ? [`  taken back ${formatClockTime(takenBack.at, site)} by ${takenBack.clerk}: ${JSON.stringify(takenBack.reason)}`]
      : []),
    ...changes.map(({ shift, kind, cents }) =>
      kind === 'late'
        ? `  since then, ${money(cents)} of offline sales came in for shift ${shift}`
        : `  since then, shift ${shift} was recounted: ${money(Math.abs(cents))} ${cents < 0 ? 'less' : 'more'}`,
    ),
  ];
}
