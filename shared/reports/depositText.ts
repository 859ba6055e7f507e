// The words of a deposit that was made. The screen, the PDF and the printed slip all take them from here.

import { groupChecks } from '../domain/money/bankChecks';
import type { DepositHead, DepositShift, DepositSums, MadeDeposit } from '../domain/money/deposit';
import type { Phrase } from './table';
import type { ReportText } from './text';

/** A shift's number says little to whoever packs the bag, and differs from that of its Z report. */
export function nameDepositShift({ kiosk, clerk, closedAt }: DepositShift, text: ReportText): string[] {
  return [text.kiosk(kiosk), text.clerk(clerk), text.time(closedAt)];
}

/** Says who has made a deposit, when, and in which bag. */
export function describeDeposit({ at, clerk, approver, bag, until }: DepositHead, text: ReportText): Phrase[] {
  const { deposits, shift } = text.messages;
  return [
    until !== undefined && deposits.upTo(text.day(until - 1)),
    bag !== undefined && deposits.bagNumber(bag),
    text.time(at),
    text.clerk(clerk),
    approver !== null && shift.approvedBy(text.clerk(approver)),
  ];
}

/** Returns the parts of a deposit, which add up to its total. */
export function listDepositParts(
  { sums, shiftCount, added, checks }: Pick<MadeDeposit, 'shiftCount' | 'added' | 'checks'> & { readonly sums: DepositSums },
  { messages: { deposit, deposits, safeDrop } }: ReportText,
): { readonly label: string; readonly cents: number }[] {
  return [
    { label: deposit.cashOf(shiftCount), cents: sums.cash },
    { label: safeDrop.plural, cents: sums.drops },
    { label: checks.length > 0 ? deposit.checkCount(groupChecks(checks).length) : deposit.checks, cents: sums.checks },
    ...(added ? [{ label: deposits.addedFor(added.reason), cents: added.cents }] : []),
  ];
}

/** Says what has happened since a deposit was made. */
export function listDepositWarnings({ takenBack, changes, shifts }: MadeDeposit, text: ReportText): string[] {
  const texts = text.messages.deposits;
  return [
    ...(takenBack ? [texts.takenBackBy(text.clerk(takenBack.clerk), text.time(takenBack.at), takenBack.reason)] : []),
    ...changes.map(({ shift, kind, cents }) => {
      const own = shifts.find((other) => other.shift === shift);
      const name = text.shift(shift) + (own ? ` (${nameDepositShift(own, text).join(', ')})` : '');
      return texts.changes[kind === 'late' ? kind : cents < 0 ? 'less' : 'more'](name, text.money(Math.abs(cents)));
    }),
  ];
}
