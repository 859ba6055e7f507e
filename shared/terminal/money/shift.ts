import type { ShiftRequest, ShiftResponse } from '../../commands/money/shift.format';
import { REASON_LENGTH_MAX } from '../../constants';
import { isGeneratedRequestId, SHIFT_NUMBER_MAX } from '../../domain/ids';
import { CHECKS_PER_SHIFT_MAX } from '../../domain/money/bankChecks';
import { namedChecksSchema } from '../../domain/money/payment';
import type { DrawerCount } from '../../domain/money/shifts';
import { formatMoney, type MoneyFormat } from '../../i18n/formatters';
import { formatZNumber } from '../../i18n/ticketText';
import type { CommandWords } from '../definition';
import {
  formatUnexpectedWord,
  type Options,
  ParseError,
  parseIntegerOption,
  parseRequestOptions,
  REQUEST_OPTIONS,
  requireOneArgument,
  splitOptions,
} from '../parsing';
import { parseAmount } from './arguments';

export const shiftWords = {
  help: [
    { usage: 'shift open <money>', description: "this kiosk's drawer has so much cash in it" },
    { usage: 'shift float <money> [--shift N]', description: 'correct the cash that the shift was opened with' },
    { usage: 'shift close <money> [--shift N]', description: 'the cash was counted: the Z report' },
    { usage: 'shift close <money> --checks NUMBER,...|none', description: 'also tick off the checks that are there; any other is short' },
    { usage: 'shift in|out <money> [--shift N] --reason TEXT', description: 'cash put into the drawer, or taken out' },
    { usage: 'shift drop <money> [--shift N]', description: 'cash taken to the safe, for the deposit' },
    { usage: 'shift take-back <money> [--shift N]', description: 'take back the latest safe drop of that amount' },
  ],
  parse([kind, ...words], site): ShiftRequest {
    switch (kind) {
      case 'open': {
        const { positional, options } = splitOptions(words, REQUEST_OPTIONS);
        const float = parseCash(positional, 'say how much cash is in the drawer: shift open <money>', site);
        return { op: 'shift', action: { kind, float }, ...parseCommonOptions(options) };
      }
      case 'float': {
        const { positional, options } = splitOptions(words, [...REQUEST_OPTIONS, 'shift']);
        const float = parseCash(positional, 'say how much cash was in the drawer at the start: shift float <money>', site);
        return { op: 'shift', action: { kind, shift: parseShiftNumber(options), float }, ...parseCommonOptions(options) };
      }
      case 'close': {
        const { positional, options } = splitOptions(words, [...REQUEST_OPTIONS, 'shift', 'checks']);
        const counted = parseCash(positional, 'say how much cash was counted: shift close <money>', site);
        return {
          op: 'shift',
          action: { kind, shift: parseShiftNumber(options), counted, ...parseChecks(options) },
          ...parseCommonOptions(options),
        };
      }
      case 'in':
      case 'out': {
        const { positional, options } = splitOptions(words, [...REQUEST_OPTIONS, 'shift'], { texts: { reason: REASON_LENGTH_MAX } });
        const reason = options.get('reason');
        const cents = parseCash(positional, `say how much: shift ${kind} <money> --reason TEXT`, site);
        if (cents === 0) throw new ParseError('the amount must not be 0');
        if (reason === undefined) throw new ParseError('say why: --reason TEXT');
        return { op: 'shift', action: { kind, shift: parseShiftNumber(options), cents, reason }, ...parseCommonOptions(options) };
      }
      case 'drop':
      case 'take-back': {
        const { positional, options } = splitOptions(words, [...REQUEST_OPTIONS, 'shift']);
        const cents = parseCash(
          positional,
          kind === 'drop'
            ? 'say how much goes to the safe: shift drop <money>'
            : 'say the amount of the safe drop: shift take-back <money>',
          site,
        );
        if (cents === 0) throw new ParseError('the amount must not be 0');
        return { op: 'shift', action: { kind, shift: parseShiftNumber(options), cents }, ...parseCommonOptions(options) };
      }
      default:
        throw new ParseError(
          `say what to do with the drawer: shift open|float|close|in|out|drop|take-back <money>${formatUnexpectedWord(kind)}`,
        );
    }
  },
  formatResponse({ shift: number, expected, closed }: ShiftResponse, site) {
    const openText = expected === undefined ? 'done' : `${formatMoney(expected, site)} in the drawer`;
    return `shift ${number || 'opened offline'}: ${closed === undefined ? openText : `closed, ${formatDrawerCount(closed, site)}`}`;
  },
} as const satisfies CommandWords;

function parseCommonOptions(options: Options) {
  return { ...parseRequestOptions(options), ...(isGeneratedRequestId(options.get('id') ?? '') && { isRepeat: true as const }) };
}

export function parseCash(positional: readonly string[], usage: string, site: MoneyFormat | null): number {
  return parseAmount(requireOneArgument(positional, usage), 'that', site);
}

export function parseShiftNumber(options: Options): number | undefined {
  return parseIntegerOption(options, 'shift', 1, SHIFT_NUMBER_MAX);
}

/** Parses `--checks 1042,1043` or `--checks none`. A check may also be named by its sale. */
export function parseChecks(options: Options): { checks?: string[] } {
  const text = options.get('checks');
  if (text === undefined) return {};
  const checks = text.toLowerCase() === 'none' ? [] : text.split(',');
  if (!namedChecksSchema.safeParse(checks).success)
    throw new ParseError(`--checks is none, or at most ${CHECKS_PER_SHIFT_MAX} numbers of checks, for example 1042,1043`);
  return { checks };
}

export function formatDrawerCount(count: DrawerCount, site: MoneyFormat): string {
  const { expected, counted, difference, checks } = count;
  const [expectedText, countedText, differenceText] = [expected, counted, difference].map((cents) => formatMoney(cents, site));
  const missingText = checks?.missingCents ? ` (${formatMoney(checks.missingCents, site)} of it for missing checks)` : '';
  const checksText = checks?.foundCents ? `; ${formatMoney(checks.foundCents, site)} in checks` : '';
  return `Z report ${formatZNumber(count)}: ${expectedText} expected${missingText}, ${countedText} counted, difference ${differenceText}${checksText}`;
}
