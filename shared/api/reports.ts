import { z } from 'zod';
import { type KioskId, kioskIdSchema, type Slot } from '../ballot';
import { PAYMENT_KINDS, type PaymentKind } from '../domain/money';
import { nameIdSchema } from '../domain/site';
import type { SaleView } from './service';

const SEARCH_SALES_MAX = 200;
export const searchQuerySchema = z.strictObject({
  /** A sale id (12.1), a request id, a ticket number or a ticket code. */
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
  /** The `next` value of the previous page, to continue from there. */
  before: z.int().min(0).optional(),
  /** The `next` value of an earlier search. The results then end at the same row as the results of that search. */
  until: z.int().min(0).optional(),
  limit: z.int().min(1).max(SEARCH_SALES_MAX),
});
export type SearchQuery = z.infer<typeof searchQuerySchema>;

/** The ticket that a code belongs to. */
export interface ScannedTicket {
  readonly sale: string;
  readonly event: string;
  readonly number: number;
  /** How often the ticket had been replaced when this code was made. If it has been replaced more often by now, the code is old. */
  readonly generation: number;
}

export interface SearchPage {
  readonly sales: readonly SaleView[];
  /** Set if the text is the code of a ticket in `sales`. */
  readonly scanned?: ScannedTicket;
  /** Where the next page begins; null if there is none. */
  readonly next: number | null;
}

export const reportQuerySchema = z.strictObject({
  event: nameIdSchema.optional(),
  from: z.int().min(0).optional(),
  to: z.int().min(0).optional(),
});
export type ReportQuery = z.infer<typeof reportQuerySchema>;

/** The totals for a period. The `refunded` fields count the refunds made in the period, regardless of when the tickets were sold. */
export interface Figures {
  readonly sales: number;
  readonly tickets: number;
  readonly cents: number;
  /** The number of fully refunded sales. A sale is counted in the period in which its last ticket was refunded. */
  readonly refundedSales: number;
  readonly refundedTickets: number;
  readonly refundedCents: number;
}

export interface EventFigures extends Figures {
  readonly event: string;
  readonly name: string;
  readonly capacity: number;
  readonly remaining: number;
  readonly categories: readonly (Figures & { readonly category: string; readonly name: string })[];
}

/** A sales report, computed from the part of the log that this kiosk has applied. */
export interface SalesReport {
  readonly applied: Slot;
  readonly totals: Figures;
  readonly events: readonly EventFigures[];
  /** Totals for each hour with sales or refunds, in the site's time zone, oldest first. `from` is the hour's start in ms since 1970. */
  readonly hours: readonly (Figures & { readonly from: number })[];
  readonly kiosks: readonly (Figures & { readonly kiosk: KioskId; readonly name: string })[];
  readonly clerks: readonly (Figures & { readonly clerk: string; readonly name: string })[];
  readonly payments: readonly (Figures & { readonly payment: PaymentKind })[];
}

/** A log entry that changed the membership. */
export interface MembershipChange {
  readonly slot: Slot;
  readonly kind: 'founding' | 'configuration' | 'recovery';
  /**
   * The change, such as `add 4`. It is null for the bootstrap entry and for a recovery, and also if this kiosk lacks that part of the log.
   */
  readonly change: string | null;
  readonly members: readonly KioskId[];
  readonly generation: number;
  readonly clerk: string | null;
  readonly kiosk: KioskId | null;
  readonly at: number | null;
}

export const exportSchema = z.discriminatedUnion('what', [
  z.strictObject({ what: z.literal('sales'), query: searchQuerySchema.omit({ before: true, until: true, limit: true }) }),
  z.strictObject({ what: z.literal('report'), query: reportQuerySchema }),
  z.strictObject({ what: z.literal('shifts') }),
  z.strictObject({ what: z.literal('pay-ins-and-outs') }),
]);
export type ExportQuery = z.infer<typeof exportSchema>;

/** Comma-separated values (RFC 4180), with a byte order mark for spreadsheets. */
export interface CsvFile {
  readonly name: string;
  readonly text: string;
  readonly rows: number;
}
