import { type DepositRequest, type DepositResponse, daySchema, NAMED_DAYS } from '../../commands/money/deposit';
import type { DrawerCheck } from '../../domain/money/bankChecks';
import type { Deposit, DepositSums } from '../../domain/money/deposit';
import { formatMoney, formatTypedDate, parseTypedDate, type SiteFormat } from '../../i18n/formatters';
import { formatId } from '../../i18n/ticketText';
import type { CommandWords } from '../definition';
import { FormatRequiredError, ParseError, parseOptional, rejectExtraWords, splitOptions } from '../parsing';
import { quote } from '../typedText';

const EXAMPLE_DAY = '2027-02-06';

export const depositWords = {
  help: [
    {
      usage: 'deposit [today|yesterday|DATE] [LAST_DATE]',
      description: 'what the shifts closed on these days have for the bank, deposited or not, with each check',
    },
  ],
  parse(words, site): DepositRequest {
    const [first, last, ...extra] = splitOptions(words, []).positional;
    rejectExtraWords(extra, 'deposit takes a first and a last day');
    const parse = (text: string) => parseDay(text, site);
    return { op: 'deposit', first: parseOptional(first, parse), last: parseOptional(last, parse) };
  },
  formatResponse: (response: DepositResponse, site) => formatDeposit(response, site).join('\n'),
} as const satisfies CommandWords;

export function parseDay(text: string, site: SiteFormat | null): string {
  const named = NAMED_DAYS.find((name) => name === text.toLowerCase());
  if (named !== undefined || daySchema.safeParse(text).success) return named ?? text;
  if (site === null) throw new FormatRequiredError();
  const day = parseTypedDate(text, false, site.region);
  if (day !== null) return day;
  throw new ParseError(`a day is today, yesterday, ${formatTypedDate(EXAMPLE_DAY, site.region)} or ${EXAMPLE_DAY}, not ${quote(text)}`);
}

function formatDeposit(response: DepositResponse, site: SiteFormat): string[] {
  const { first, last, sums, shifts, checks, missingChecks, otherShifts, isCutOff } = response;
  const days = [...new Set([first, last])].map((day) => formatTypedDate(day, site.region)).join(' to ');
  return [
    shifts.length === 0 ? `no shift was closed on ${days}` : `to deposit for ${days}: ${formatSums(sums, site)}`,
    ...listContents({ shifts, checks, missingChecks }, site),
    ...otherShifts.map(
      ({ shift, closedAt }) => `shift ${shift} is not included: it ${closedAt === null ? 'is still open' : 'was closed on another day'}`,
    ),
    ...(isCutOff ? ['this kiosk is not connected to the others, so their latest shifts may be missing'] : []),
  ];
}

export function formatSums({ total, cash, drops, checks }: DepositSums, site: SiteFormat): string {
  const money = (cents: number) => formatMoney(cents, site);
  const added = total - cash - drops - checks;
  return `${money(total)} (${money(cash)} from the drawer, ${money(drops)} in safe drops, ${money(checks)} in checks${added === 0 ? '' : `, ${money(added)} added`})`;
}

export function formatCheck({ reference, cents, sale, shift }: DrawerCheck, site: SiteFormat): string {
  return `check ${JSON.stringify(reference)}, ${shift === null ? '' : `shift ${shift}, `}sale ${formatId(sale)}: ${formatMoney(cents, site)}`;
}

export function listContents(deposit: Pick<Deposit, 'shifts' | 'checks'> & Partial<Deposit>, site: SiteFormat): string[] {
  const { shifts, checks, missingChecks = [] } = deposit;
  return [
    ...shifts.map((row) => `  shift ${row.shift}, ${row.clerk} at kiosk ${row.kiosk}, Z report ${row.z}: ${formatSums(row, site)}`),
    ...checks.map((check) => `  ${formatCheck(check, site)}`),
    ...missingChecks.map((check) => `missing, and not included: ${formatCheck(check, site)}`),
  ];
}
