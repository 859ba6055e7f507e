// Checks and invoices. Amounts are in cents. The page loads this file at start-up, so it must not import schemas.

import { groupBy } from '../groupBy';
import { FEATURES } from '../site/features';
import type { PaymentKind } from './money';

export const REFERENCE_LENGTH_MAX = 60;
/** Closing a shift names each check that is there. */
export const CHECKS_PER_SHIFT_MAX = 200;

/** The payments that need a reference: the check's number, or who is billed. */
export const REFERENCED_KINDS = ['check', 'invoice'] as const satisfies readonly PaymentKind[];
export type ReferencedKind = (typeof REFERENCED_KINDS)[number];

export function isReferencedKind(kind: string | undefined): kind is ReferencedKind {
  return REFERENCED_KINDS.some((candidate) => candidate === kind);
}

/** Returns the command version that a payment needs. */
export function getPaymentVersion(payment: { readonly kind: PaymentKind } | undefined): number {
  return isReferencedKind(payment?.kind) ? FEATURES.bankChecks : 1;
}

/** A sale that was paid by check or put on invoice. `cents` is its whole total, whatever was refunded. */
export interface ReferencedSale {
  readonly sale: string;
  readonly kind: ReferencedKind;
  readonly reference: string;
  readonly cents: number;
  readonly at: number;
  readonly clerk: string;
  readonly shift: number | null;
}

/** A check that belongs in a drawer. `isMissing` is set if the latest count of its closed shift has not ticked it off. */
export interface DrawerCheck extends ReferencedSale {
  readonly isMissing?: true;
}

/** Where a check is. It is `inDrawer` until its shift is closed, and `noDrawer` if it was taken without a shift. */
export type CheckFate = 'inDrawer' | 'tickedOff' | 'missing' | 'handedBack' | 'noDrawer';

/** A sale by check or on invoice, and what has become of it by now. */
export interface FollowedSale extends ReferencedSale {
  /** `failed` takes the place of a check's fate, unless the check is missing. An invoice has no other. */
  readonly fate: CheckFate | 'failed' | null;
  /** What the business office owes for its refunds. */
  readonly owed: number;
}

/**
 * A refund of a check or an invoice that no drawer has paid. The time and the clerk are those of the refund. If `cents` is negative, the
 * payment has failed at that time, and its earlier refunds are no longer owed.
 */
export type OwedRefund = Omit<ReferencedSale, 'shift'>;

/** Sets the checks with equal numbers together, because one check may have paid for several sales. */
export function groupChecks<Check extends Pick<ReferencedSale, 'reference' | 'cents'>>(checks: readonly Check[]) {
  return groupBy(checks, ({ reference }) => reference).map((sales) => ({
    reference: sales[0]!.reference,
    sales,
    cents: sales.reduce((sum, { cents }) => sum + cents, 0),
  }));
}

/** The checks of a drawer, as they were ticked off. */
export interface CheckCount {
  /** The sales whose checks were there. */
  readonly found: readonly string[];
  readonly foundCents: number;
  /** The drawer is expected to have this much in cash instead. So a missing check is short, unless its sale was paid in cash after all. */
  readonly missingCents: number;
}

/** Counts a drawer's checks. Returns undefined if it has none. */
export function countChecks(
  checks: readonly Pick<ReferencedSale, 'sale' | 'cents'>[],
  ticked: readonly string[] = [],
): CheckCount | undefined {
  if (checks.length === 0) return undefined;
  const sum = (some: typeof checks) => some.reduce((total, { cents }) => total + cents, 0);
  const found = checks.filter(({ sale }) => ticked.includes(sale));
  return { found: found.map(({ sale }) => sale), foundCents: sum(found), missingCents: sum(checks) - sum(found) };
}
