import type { HandInOutcome, ImportRequest, ImportResponse } from '../../commands/handIn/import.format';
import type { OfflineSalesReport } from '../../commands/reserves/settle.format';
import type { MoneyFormat } from '../../i18n/formatters';
import { toEnglish } from '../../i18n/messages';
import { pluralize } from '../../i18n/pluralize';
import { describeReconciliationNote } from '../../i18n/reserveText';
import { formatId, formatTicketRanges } from '../../i18n/ticketText';
import type { CommandWords } from '../definition';
import { ParseError, parseRequestOptions, REQUEST_OPTIONS, splitOptions } from '../parsing';
import { formatChanges, formatLeftBehind, formatRefundedTwice, formatUncertain, parseChoice } from './summary';

/** The text of a response lists no more sales than this one by one. */
const LISTED_SALES_MAX = 25;

/** Returns the line that repeats an import, in a form that both a shell and the prompt read. */
export function formatImportLine({ file, codeFile, answer, without, with: taken, clerk, id }: ImportRequest): string {
  const enclose = (text: string) => (/^[\w./:-]+$/.test(text) ? text : /["$`]/.test(text) ? `'${text}'` : `"${text}"`);
  const option = (name: string, value: string | undefined) => (value ? [`--${name}`, value] : []);
  return [
    `import ${enclose(file)}`,
    ...option('code-file', codeFile && enclose(codeFile)),
    ...(answer === undefined ? [] : [`--${answer}`]),
    ...option('without', without?.join()),
    ...option('with', taken?.join()),
    ...option('clerk', clerk && enclose(clerk)),
    ...option('id', id),
  ].join(' ');
}

export function formatQuestion(asking: HandInOutcome['asking']): string[] {
  const question = 'repeat this command with --accept to enter them, or with --decline; accept only if these data never left your hands';
  return asking === undefined
    ? []
    : ['these data also have the following changes, which are not entered yet:', ...formatChanges(asking), question];
}

function formatResponse(response: ImportResponse, site: MoneyFormat): string {
  const { sales, notes, refunded = 0, used = 0, leftBehind = [], uncertain, refundedTwice, shiftNotes = [], differences } = response;
  const doubled = notes.filter(({ kind }) => kind === 'sold_twice').length;
  const summary = `${pluralize(sales.length + (response.unlisted ?? 0), 'sale')}${doubled === 0 ? '' : `; tickets sold twice: ${doubled} (see status)`}`;
  return [
    `imported: ${Math.max(sales.length, notes.length) > LISTED_SALES_MAX ? summary : formatSalesReport({ sales, notes })}`,
    ...(refunded + used === 0 ? [] : [`tickets refunded there: ${refunded}; used there: ${used}`]),
    ...(response.changes ? [`other changes entered: ${response.changes}`] : []),
    ...[...(response.reserveNotes ?? []), ...shiftNotes].map(toEnglish),
    ...leftBehind.map(formatLeftBehind),
    ...(uncertain ? [formatUncertain(uncertain, site)] : []),
    ...(refundedTwice ? [formatRefundedTwice(refundedTwice, site)] : []),
    ...(differences ? [`what else differs is listed in ${differences}`] : []),
    ...formatQuestion(response.asking),
  ].join('\n');
}

export const importWords = {
  help: [
    {
      usage: 'import <full path> [--code-file FILE]',
      description: "enter the sales that the site lacks from a lost kiosk's data folder, a backup or a ledger.db",
    },
    {
      usage: 'import <full path> --accept [--without ID,...] [--with ID,...]',
      description: 'also enter the changes that it has asked about, such as events and clerks',
    },
    { usage: 'import <full path> --decline', description: 'leave those changes out' },
  ],
  parse(words): ImportRequest {
    const { positionalText: file, options } = splitOptions(words, [...REQUEST_OPTIONS, 'code-file', 'without', 'with'], {
      flags: ['accept', 'decline'],
    });
    if (file === '') throw new ParseError('say what to import: import <full path of a data folder, a backup or a ledger.db>');
    const [answer, other] = (['accept', 'decline'] as const).filter((flag) => options.has(flag));
    if (other !== undefined) throw new ParseError('give either --accept or --decline');
    return { op: 'import', file, codeFile: options.get('code-file'), answer, ...parseChoice(options), ...parseRequestOptions(options) };
  },
  formatResponse,
} as const satisfies CommandWords;

export function formatSalesReport({ sales, notes }: OfflineSalesReport): string {
  const saleTexts = sales.map(
    ({ sale, items }) =>
      `sale ${formatId(sale)} ${items.map(({ event, tickets }) => `${event} ${formatTicketRanges(tickets)}`).join(' + ')}`,
  );
  return [saleTexts.join(', ') || 'no new sales', ...notes.map((note) => `[${toEnglish(describeReconciliationNote(note))}]`)].join(' ');
}
