/** The part of `merge` about drawers. A closed shift's Z report never changes. */
import type { Slot } from '../../../../../shared/ballot';
import type { MergeCommand } from '../../../../../shared/commands/handIn/merge.format';
import type { FactOf } from '../../../../../shared/domain/handIn/facts';
import { countChecks } from '../../../../../shared/domain/money/bankChecks';
import type { State, StateReader } from '../../handler';
import { resolvePayment } from '../../sales/commands/buy';
import { computeTotal, formatSaleId } from '../../sales/sales';
import { listChecks, toCheckChange } from '../bankChecks';
import { toTransaction } from '../shifts';

/** Returns the number that this log has for the shift that a kiosk has opened at that time. */
export function findShiftNumber(
  { shifts }: StateReader,
  { kiosk, openedAt }: Pick<FactOf<'shift'>, 'kiosk' | 'openedAt'>,
): number | undefined {
  return shifts.listSpans().find((span) => span.kiosk === kiosk && span.openedAt === openedAt)?.shift;
}

export function mergeDrawerFact(
  state: State,
  fact: FactOf<'shift' | 'float' | 'closing' | 'recount' | 'payment'>,
  { requestId, kiosk, issued, withdrawnChecks = [] }: MergeCommand,
  slot: Slot,
): boolean {
  if (fact.kind === 'payment') return mergePayment(state, fact);
  const shift = findShiftNumber(state, fact);
  if (shift === undefined || fact.kind === 'shift') return false;
  const { at, clerk } = fact.value;
  const base = { requestId, kiosk, issued, at, clerk, approver: (fact.kind !== 'closing' && fact.value.approver) || undefined };
  const { shifts, logTags } = state;
  if (fact.kind === 'float')
    return shifts.apply(slot, { op: 'shift', ...base, action: { kind: 'float', shift, float: fact.value.float } }, logTags.find(slot)).ok;
  const { counted, checks } = fact.value;
  const listed = listChecks(state, shifts.view(shift)!);
  const withdrawn = withdrawnChecks.filter(({ sale }) => !listed.some((check) => check.sale === sale));
  const count = countChecks([...listed, ...withdrawn], checks);
  if (fact.kind === 'recount')
    return shifts.recount(slot, { op: 'recount', ...base, shift, counted, reason: fact.value.reason }, checks && count).ok;
  return shifts.apply(slot, { op: 'shift', ...base, action: { kind: 'close', shift, counted } }, logTags.find(slot), count).ok;
}

/** A sale that was handed in has its edited payment already, and lacks only the record of the edit. */
function mergePayment({ sales, shifts, venueSettings }: State, fact: FactOf<'payment'>): boolean {
  const sale = sales.findReported(fact);
  if (sale === null || (sale.shift !== null && !shifts.isOpen(sale.shift))) return false;
  const { payment, ...correction } = fact.value;
  const paid = resolvePayment('payment', payment, computeTotal(sale), venueSettings!);
  if ('ok' in paid) return false;
  const { shift } = sale;
  if (paid.kind !== sale.payment.kind || paid.given !== sale.payment.given || paid.reference !== sale.payment.reference) {
    if (sale.returned.includes(true)) return false;
    shifts.subtractSale(shift, toTransaction(sale, venueSettings!.currency));
    shifts.addSale(shift, toTransaction({ ...sale, payment: paid }, venueSettings!.currency));
    sales.correctPayment(sale, paid);
  }
  shifts.addCorrection({
    ...correction,
    shift,
    sale: formatSaleId(sale),
    to: paid.kind,
    ...toCheckChange(correction.from, paid.kind, computeTotal(sale)),
  });
  return true;
}
