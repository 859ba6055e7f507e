import { z } from 'zod';
import type { KioskId } from '../../ballot';
import { HANDED_IN_KEYS_MAX, saleHistorySchema } from '../../domain/handIn/handIn';
import { getPaymentVersion } from '../../domain/money/bankChecks';
import { reserveSaleSchema } from '../../domain/reserves/reserves';
import { FEATURES } from '../../domain/site/features';
import { keyRecordSchema } from '../../domain/site/keys';
import type { LocalizedMessage } from '../../i18n/messages';
import { type AppliedResult, declareResponse, defineLogView, type LoggedDefinition, type ResponseTo } from '../definition';
import { commandFields, requestFields } from '../fields.format';
import type { OfflineSalesReport } from '../reserves/settle.format';
import { choiceSchema, type HandInChange, type HandInSummary, type UncertainReport } from '../site/invite';

const opSchema = z.literal('import');
const pathSchema = z.string().min(1).max(1_000);
const requestSchema = z.strictObject({
  op: opSchema,
  /** The absolute path of a data folder, a backup or a ledger, on the machine of the kiosk that handles the request. */
  file: pathSchema,
  /** The code of an encrypted backup, or the absolute path of a file that holds it. The site's own code need not be given. */
  code: z.string().min(1).max(1_000).optional(),
  codeFile: pathSchema.optional(),
  /** The answer to `asking`. Without one, only sales, refunds, scans and prints are entered. */
  answer: z.enum(['accept', 'decline']).optional(),
  ...choiceSchema.shape,
  ...requestFields,
});
/** Each command imports one sale. */
const commandSchema = z.strictObject({
  op: opSchema,
  ...commandFields,
  sale: reserveSaleSchema,
  /** Set if the sale comes from another log. This log may have the sale already, and lack only its history. */
  history: saleHistorySchema.optional(),
  /** The keys of that log's kiosks that are unknown here. */
  keys: z.array(keyRecordSchema).max(HANDED_IN_KEYS_MAX).optional(),
});

export type ImportRequest = z.infer<typeof requestSchema>;
export type ImportCommand = z.infer<typeof commandSchema>;
export interface ImportResult extends AppliedResult<'import'>, OfflineSalesReport {}

/** What entering a hand-in has done, apart from adding sales. */
export interface HandInOutcome {
  /** How many tickets the log did not know as refunded, and as used. */
  readonly refunded: number;
  readonly used: number;
  /** How many new sales are not in `sales`; see `RESPONSE_SALES_MAX`. It is absent if there are none. */
  readonly unlisted?: number;
  /** The other changes, such as events and clerks, if they wait for a manager's answer. */
  readonly asking?: readonly HandInChange[];
  /** How many of those were entered. It is absent if there are none. */
  readonly changes?: number;
  /** Set if some can be entered only after the update is finished. */
  readonly awaitsUpdate?: true;
  /** The kiosks that the site did not know, and now has as left behind. It is absent if there are none. */
  readonly leftBehind?: readonly KioskId[];
  /** What may have happened, and was not entered. It is absent if there is nothing. */
  readonly uncertain?: UncertainReport;
  /** The tickets that were refunded both there and here. It is absent if there are none. */
  readonly refundedTwice?: HandInSummary['refundedTwice'];
  /** Names the money that is in no shift, the old shifts that are open now, and the changes that are not entered. It is absent if there are none. */
  readonly shiftNotes?: readonly LocalizedMessage[];
  /** Names the reserves that the data have and the site lacks, and what to enter at a write-off. It is absent if there are none. */
  readonly reserveNotes?: readonly LocalizedMessage[];
  /** The path of the file that lists what else differs, or null if nothing does. */
  readonly differences: string | null;
}
export type ImportResponse = ResponseTo<ImportResult> & Partial<HandInOutcome>;

/** A response has at most so many sales and notes, because sending a season's would pause the kiosk's sales. */
export const RESPONSE_SALES_MAX = 10_000;

/**
 * Enters the sales, refunds and admissions that the log lacks from a lost kiosk's data folder, a backup or a ledger. It frees no numbers,
 * because the data may lack the latest sales.
 */
export const importLedger = {
  op: 'import',
  permission: 'kiosks',
  refusalPhrase: 'changed',
  requestSchema,
  commandSchema,
  getMinVersion: ({ history, sale }: ImportCommand) =>
    Math.max(
      history?.reversals.some(({ unpaid }) => unpaid) ? FEATURES.reversals : 1,
      history?.reversals.some(({ cashTaken }) => cashTaken) ? FEATURES.cashTaken : 1,
      history?.admissions.some(({ byCount }) => byCount) ? FEATURES.countedEntries : 1,
      getPaymentVersion(sale.payment),
      (sale.pickUp ?? history?.handOver) === undefined ? 1 : FEATURES.pickUps,
      history?.handOver?.ticketIndexes === undefined ? 1 : FEATURES.partialPickUps,
      sale.unapproved ? FEATURES.approvals : 1,
    ),
  response: declareResponse<ImportResponse>(),
  logView: defineLogView({
    command: ({ sale, history }: ImportCommand) => ({
      sellers: [...new Set([sale, ...(history?.reversals ?? []), ...(history?.admissions ?? [])].map(({ clerk }) => clerk))],
      ...(history && {
        handedIn: {
          sale: sale.sale,
          items: sale.items.map(({ event, price, tickets }) => ({ event, price, tickets })),
          payment: sale.payment,
          ...(sale.packages && { packages: sale.packages }),
          ...(sale.comp && { guest: sale.comp.guest }),
          ...(sale.pickUp !== undefined && { pickUp: sale.pickUp }),
          history,
        },
      }),
    }),
    result: ({ sales, notes }: ImportResult) => ({ sales, notes }),
  }),
} as const satisfies LoggedDefinition;
