import type { PassListPreview, PassListRequest, PassListResponse } from '../../commands/sales/passList';
import { countAdded, countSaleTickets, type PassChange } from '../../domain/sales/passList';
import type { PassNames } from '../../domain/sales/passNames';
import { pluralize } from '../../i18n/pluralize';
import type { CommandWords } from '../definition';
import { ParseError } from '../parsing';

export const passListWords = {
  help: [
    {
      usage: 'pass-list import <file> [--event ID] [--price CATEGORY] [--dry-run]',
      description: 'comps at will-call for the guests in a CSV or xlsx file; adds only what is new; the names stay in the log for good',
    },
    { usage: 'pass-list import ... [--refund all|"GUEST;GUEST"]', description: 'also refund what these guests have beyond the list' },
    {
      usage: 'pass-list import ... [--sheet NAME] [--header ROW|none] [--guest COLUMN] [--host COLUMN]',
      description: "where to read, if the file's header does not tell",
    },
    {
      usage: 'pass-list import ... [--count COLUMN|none] [--plus-guest yes|no]',
      description: 'none: one ticket each; yes: the counts are of companions, and the guest gets a ticket too',
    },
    {
      usage: 'pass-list import ... [--admit "COLUMN=VALUE,...;..."] [--ignore COLUMN,...]',
      description: 'which values of a column get comps, such as a status or a game; in which columns all do',
    },
  ],
  parse([kind]): PassListRequest {
    // The command-line client handles `import` before calling this parser, because the client reads the file itself.
    throw new ParseError(
      kind === 'import' ? 'in the window, import a pass list under Will-call' : 'say which file: pass-list import <file>',
    );
  },
  formatResponse: ({ added, refunded }: PassListResponse) => `imported: ${pluralize(added, 'ticket')} added, ${refunded} refunded`,
} as const satisfies CommandWords;

export const passListPreviewWords = {
  formatResponse: ({ eventName, categoryName, additions, reductions, unchanged, respellings = [] }: PassListPreview) =>
    [
      `${eventName}, ${categoryName}:`,
      ...additions.map((change) => formatChange(change.has === 0 ? 'new' : 'more', change)),
      ...reductions.map((change) => {
        const usedCount = change.has - change.n - countSaleTickets(change.surplus);
        const notes = `${change.isPickedUp ? '; picked up' : ''}${usedCount > 0 ? `; ${usedCount} used, and not refunded` : ''}`;
        return formatChange(change.isMissing ? 'missing' : 'fewer', change) + notes;
      }),
      ...respellings.map((names) => `  same     ${formatNames(names)}: has comps as ${formatNames(names.issuedAs)}`),
      `${pluralize(countAdded(additions), 'ticket')} to add for ${pluralize(additions.length, 'guest')}; ${unchanged} unchanged`,
    ].join('\n'),
} as const satisfies CommandWords;

function formatChange(kind: string, { n, has, ...names }: PassChange): string {
  return `  ${kind.padEnd(8)} ${formatNames(names)}: ${has === 0 ? n : `${n} instead of ${has}`}`;
}

function formatNames({ guest, host }: PassNames): string {
  return host === undefined ? guest : `${guest}, guest of ${host}`;
}
