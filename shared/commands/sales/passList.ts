import { z } from 'zod';
import { MAX_TICKETS_PER_BUY } from '../../constants';
import { saleIdSchema } from '../../domain/ids';
import { ticketNumberSchema } from '../../domain/reserves/reserves';
import { countAdded, countSaleTickets, PASSES_MAX, type PassChange, type PassPlan, passSchema } from '../../domain/sales/passList';
import type { PassNames } from '../../domain/sales/passNames';
import { nameIdSchema } from '../../domain/site/site';
import { pluralize } from '../../i18n/pluralize';
import { ParseError } from '../../terminal/parsing';
import type { CommandDefinition } from '../definition';
import { requestFields } from '../fields.format';

const listFields = {
  /** The default is the next event on sale. */
  event: nameIdSchema.optional(),
  /** The price of the comps. It may be left out if the event has only one. */
  category: nameIdSchema.optional(),
  passes: z.array(passSchema).min(1).max(PASSES_MAX),
};
const previewRequestSchema = z.strictObject({ op: z.literal('pass-list-preview'), ...listFields });
/** It has no id. It says what the guests should have, so a repeat does only what is still missing. */
const requestSchema = z.strictObject({
  op: z.literal('pass-list'),
  ...listFields,
  /** The tickets to refund, from the `surplus` of a preview. Any that is no longer surplus stays valid. */
  refunds: z
    .array(z.strictObject({ sale: saleIdSchema, tickets: z.array(ticketNumberSchema).min(1).max(MAX_TICKETS_PER_BUY).readonly() }))
    .max(2 * PASSES_MAX)
    .optional(),
  clerk: requestFields.clerk,
});

export type PassListPreviewRequest = z.infer<typeof previewRequestSchema>;
export type PassListRequest = z.infer<typeof requestSchema>;

export interface PassListPreview extends PassPlan {
  readonly ok: true;
  readonly op: 'pass-list-preview';
  readonly event: string;
  readonly eventName: string;
  readonly category: string;
  readonly categoryName: string;
}

export interface PassListResponse {
  readonly ok: true;
  readonly op: 'pass-list';
  readonly event: string;
  /** How many tickets this request has made and refunded. What another kiosk did at the same moment is not counted. */
  readonly added: number;
  readonly refunded: number;
}

/** Gives each guest of a list the comps that they lack, in a sale that is kept for pick-up. */
export const passList = {
  op: 'pass-list',
  permission: 'clerks',
  requestSchema,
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
} as const satisfies CommandDefinition;

/** Checks a pass list, and says what its import would change. It changes nothing. */
export const passListPreview = {
  op: 'pass-list-preview',
  permission: 'events',
  requestSchema: previewRequestSchema,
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
} as const satisfies CommandDefinition;

function formatChange(kind: string, { n, has, ...names }: PassChange): string {
  return `  ${kind.padEnd(8)} ${formatNames(names)}: ${has === 0 ? n : `${n} instead of ${has}`}`;
}

function formatNames({ guest, host }: PassNames): string {
  return host === undefined ? guest : `${guest}, guest of ${host}`;
}
