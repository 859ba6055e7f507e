/** Turns refunds, cancellations and corrections into the reductions of a drawer's expected cash. */
import { type ListedReduction, type Reduction, type ReductionSums, sumReductions } from '../../../shared/api/drawers';
import type { Cancellation, Correction, ShiftRefund } from '../../../shared/domain/shifts';

export function fromRefund({ isUndo, cents, clerk }: ShiftRefund): Reduction & { readonly clerk: string } {
  return { kind: isUndo ? 'undo' : 'refund', cents, clerk };
}

/** Returns nothing if the sale had no cash. */
export function fromCancellation({ cash, shift, sale, at, clerk, approver }: Cancellation): ListedReduction[] {
  return cash === 0 ? [] : [{ kind: 'cancellation', cents: cash, shift, sale, at, clerk, approver, isTakenBack: false }];
}

/** A correction that raises the expected cash is not added up, so that it can't hide one that lowers it. */
export function isLowering({ cents }: Correction): boolean {
  return cents < 0;
}

/** @param ofShift all corrections of its shift, oldest first */
export function fromCorrection(correction: Correction, ofShift: readonly Correction[]): ListedReduction {
  const { cents, shift, sale, at, clerk, approver } = correction;
  const next = ofShift.slice(ofShift.indexOf(correction) + 1).find((later) => later.sale === sale);
  const isTakenBack = next !== undefined && next.cents >= -cents;
  return { kind: sale === null ? 'float' : 'edit', cents: -cents, shift, sale, at, clerk, approver, isTakenBack };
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
