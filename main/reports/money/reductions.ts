/** Turns refunds, cancellations and corrections into the reductions of a drawer's expected cash. */
import { type ListedReduction, type Reduction, type ReductionSums, sumReductions } from '../../../shared/api/drawers';
import { isPaper } from '../../../shared/domain/money/paymentKinds';
import type { Cancellation, Correction, ShiftRefund } from '../../../shared/domain/money/shifts';

export function fromRefund({ isUndo, cents, clerk }: ShiftRefund): Reduction & { readonly clerk: string } {
  return { kind: isUndo ? 'undo' : 'refund', cents, clerk };
}

/** Returns nothing if the sale had neither cash nor a check. */
export function fromCancellation({ cash, check = 0, shift, sale, at, clerk, approver }: Cancellation): ListedReduction[] {
  const cents = cash + check;
  return cents === 0 ? [] : [{ kind: 'cancellation', cents, shift, sale, at, clerk, approver, isTakenBack: false }];
}

/** A correction that raises the expected cash is not added up, so that it can't hide one that lowers it. */
export function isLowering(correction: Correction): boolean {
  return measureLowering(correction) > 0;
}

/** A check that is missing is expected in cash. So an edit lowers as much by removing a check, unless cash takes its place. */
function measureLowering({ cents, checks = 0 }: Pick<Correction, 'cents' | 'checks'>): number {
  return 0 - cents - Math.min(0, checks);
}

/** @param ofShift all corrections of its shift, oldest first */
export function fromCorrection(correction: Correction, ofShift: readonly Correction[]): ListedReduction {
  const { shift, sale, at, clerk, approver } = correction;
  const cents = measureLowering(correction);
  const next = ofShift.slice(ofShift.indexOf(correction) + 1).find((later) => later.sale === sale);
  const isTakenBack =
    next !== undefined && next.cents + (correction.sale !== null && isPaper({ kind: correction.from }) ? (next.checks ?? 0) : 0) >= cents;
  return { kind: sale === null ? 'float' : 'edit', cents, shift, sale, at, clerk, approver, isTakenBack };
}

/** Adds up what has lowered the expected cash of one shift. */
export function sumShiftReductions(
  refunds: Iterable<ShiftRefund>,
  cancellations: readonly Cancellation[],
  corrections: readonly Correction[],
): ReductionSums {
  return sumReductions([
    ...[...refunds].map(fromRefund),
    ...cancellations.flatMap(fromCancellation),
    ...corrections.filter(isLowering).map((correction) => fromCorrection(correction, corrections)),
  ]);
}
