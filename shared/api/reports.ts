import { z } from 'zod';
import { type KioskId, kioskIdSchema, type Slot } from '../ballot';
import type { Attendance, ReportedEvent } from '../domain/gate/attendance';
import { PAYMENT_KINDS } from '../domain/money/money';
import type { Takings } from '../domain/money/takings';
import type { Comp } from '../domain/sales/sales';
import { nameIdSchema } from '../domain/site/site';
import type { DrawersReport } from './drawers';
import type { SaleView } from './service';

export const SEARCH_SALES_MAX = 200;
export const searchQuerySchema = z.strictObject({
  /** A sale id (12.1), a request id, a ticket number, a ticket code, or words of the name on a hold or on comps. */
  text: z.string().trim().max(512).optional(),
  event: nameIdSchema.optional(),
  /** Selects sales whose log time is in [from, to), in ms since 1970. */
  from: z.int().min(0).optional(),
  to: z.int().min(0).optional(),
  kiosk: kioskIdSchema.optional(),
  clerk: z.string().min(1).max(64).optional(),
  payment: z.enum(PAYMENT_KINDS).optional(),
  status: z.enum(['live', 'cancelled', 'void']).optional(),
  shift: z.int().min(1).optional(),
  /** The cursor at which to start. To get the following page, pass the `next` value of the previous one. */
  before: z.int().min(0).optional(),
  /** The cursor at which to stop. Pass the `next` value of an earlier search to make the results end where that search ended. */
  until: z.int().min(0).optional(),
  limit: z.int().min(1).max(SEARCH_SALES_MAX),
});
export type SearchQuery = z.infer<typeof searchQuerySchema>;

/** The ticket identified by a scanned code. */
export interface ScannedTicket {
  readonly sale: string;
  readonly event: string;
  readonly number: number;
  /** The number of times the ticket had been replaced when this code was issued: 0 for the original. Only the latest code is valid. */
  readonly secretIndex: number;
}

/**
 * Why the log has no sale for a ticket. The sale of a scanned one is `unreported` by its kiosk, or was lost in a recovery. Its number is then
 * still `frozen`, or `freed`. A typed number proves nothing, so its loss is only `possible`.
 */
export type MissingSale = 'unreported' | 'frozen' | 'freed' | 'possible';

export interface SearchPage {
  readonly sales: readonly SaleView[];
  /** If the search text is a ticket code, this is the matching ticket. Its sale is in `sales`. */
  readonly scanned?: ScannedTicket;
  /** Set if no sale is found, but the search text names a ticket whose sale may be missing from the log. */
  readonly missing?: MissingSale;
  /** Set if no sale has the text as its name or number, so that these are found by their event, price, total, payment or time. */
  readonly isBroad?: true;
  /** The cursor for the next page, or null if this is the last page. */
  readonly next: number | null;
}

export const reportQuerySchema = z.strictObject({
  event: nameIdSchema.optional(),
  from: z.int().min(0).optional(),
  to: z.int().min(0).optional(),
});
export type ReportQuery = z.infer<typeof reportQuerySchema>;

/** The totals for a period. The `refunded` fields count the refunds made in the period, regardless of when the tickets were sold. */
export interface SalesFigures {
  readonly sales: number;
  readonly tickets: number;
  readonly cents: number;
  /** The number of fully refunded sales. A sale is counted in the period in which its last ticket was refunded. */
  readonly refundedSales: number;
  readonly refundedTickets: number;
  readonly refundedCents: number;
  /** The tickets without a price, after refunds. */
  readonly freeTickets: number;
  /** What was taken in each way, after refunds. `cash` includes `rounding`, which is not revenue. */
  readonly cash: number;
  readonly card: number;
  readonly check: number;
  readonly invoice: number;
  readonly rounding: number;
}

/** The complimentary tickets of one category that a guest was given, without those that were refunded. */
export interface CompRow extends Comp {
  readonly sale: string;
  readonly at: number;
  readonly clerk: string;
  readonly event: string;
  readonly eventName: string;
  readonly categoryName: string;
  readonly tickets: number;
  /** How many of `tickets` have let somebody in, whenever that was. */
  readonly admitted: number;
}

export interface EventFigures extends SalesFigures, ReportedEvent {
  readonly capacity: number;
  readonly remaining: number;
  /** One row for each name under which tickets were sold. `category` is the id that had the name first. */
  readonly categories: readonly (SalesFigures & { readonly category: string; readonly name: string })[];
}

/** The figures of a package, under the name that it was sold with. `sales` and `refundedSales` count whole packages. */
export interface PackageFigures extends Omit<SalesFigures, 'freeTickets' | keyof Takings> {
  readonly package: string;
  readonly name: string;
}

/** A sales report, computed from the part of the log that this kiosk has applied. */
export interface SalesReport {
  readonly applied: Slot;
  readonly totals: SalesFigures;
  /** The events that have sales or refunds in the period. */
  readonly events: readonly EventFigures[];
  /** The categories of those events. Categories with the same name are added up, so a sale may be counted more than once. */
  readonly categories: readonly (SalesFigures & { readonly name: string })[];
  /** The packages that have sales or refunds in the period. A report for one event has only their tickets for that event. */
  readonly packages: readonly PackageFigures[];
  /** The attendance of those events, and of the events that start in the period or to which somebody came in it. */
  readonly attendance: readonly Attendance[];
  /** Null in the report of one event, because a drawer has the cash of all. */
  readonly drawers: DrawersReport | null;
  /** What is still to be refunded for each cancelled event, whenever its tickets were sold. It stays in the revenue until it is refunded. */
  readonly refundsDue: readonly (ReportedEvent & { readonly tickets: number; readonly cents: number })[];
  /** The times of the recoveries and restores that may have lost sales of the period, in ms since 1970. */
  readonly recoveries: readonly number[];
  /** The comps that were given in the period, in log order. */
  readonly comps: readonly CompRow[];
  /** Totals for each hour with sales or refunds, in the site's time zone, oldest first. `from` is the hour's start in ms since 1970. */
  readonly hours: readonly (SalesFigures & { readonly from: number })[];
  /** Like `hours`, but for each day. */
  readonly days: readonly (SalesFigures & { readonly from: number })[];
  readonly kiosks: readonly (SalesFigures & { readonly kiosk: KioskId; readonly name: string })[];
  readonly clerks: readonly (SalesFigures & { readonly clerk: string; readonly name: string })[];
}

/** A log entry that changed the membership, or retired a kiosk. */
export interface MembershipChange {
  readonly slot: Slot;
  readonly kind: 'founding' | 'configuration' | 'recovery';
  /**
   * The requested change, such as `add 4`. It is null for the bootstrap entry and for a recovery. It is also null if the request is in a
   * part of the log that this kiosk does not have.
   */
  readonly change: string | null;
  readonly members: readonly KioskId[];
  readonly generation: number;
  /** True for the removal of a kiosk that was marked as stolen. */
  readonly isTheft: boolean;
  /** Who asked for the change, or for the theft or enrolment that a kiosk followed up by itself. It is null if the log does not say. */
  readonly clerk: string | null;
  readonly kiosk: KioskId | null;
  readonly at: number | null;
}

export const exportSchema = z.discriminatedUnion('what', [
  z.strictObject({ what: z.literal('sales'), query: searchQuerySchema.omit({ before: true, until: true, limit: true }) }),
  z.strictObject({ what: z.literal('report'), query: reportQuerySchema }),
  z.strictObject({ what: z.literal('scans'), query: reportQuerySchema }),
  z.strictObject({ what: z.literal('shifts') }),
  z.strictObject({ what: z.literal('pay-ins-and-outs') }),
]);
export type ExportQuery = z.infer<typeof exportSchema>;

/** A report that can be saved as a PDF. `z` is a shift's formatted Z number, or null while it is open. */
export const pdfSubjectSchema = z.discriminatedUnion('what', [
  z.strictObject({ what: z.literal('report'), query: reportQuerySchema }),
  z.strictObject({ what: z.literal('deposit'), deposit: z.int().min(1) }),
  z.strictObject({ what: z.literal('shift'), shift: z.int().min(0), z: nameIdSchema.nullable() }),
]);
export type PdfSubject = z.infer<typeof pdfSubjectSchema>;
