/** What a hand-in does with deposits. */
import { identifyFact } from '../../../../shared/domain/handIn/facts';
import { sumAmounts } from '../../../../shared/domain/money/deposit';
import { localized } from '../../../../shared/i18n/messages';
import { type Comparing, findValue, type Verdict } from '../handIn/comparison';
import type { OfKind, SubjectTable } from '../handIn/row';
import { findDepositNumber } from './commands/bank';
import { findShiftNumber } from './commands/merge';

export const DEPOSITS = {
  deposits: {
    kind: 'deposit',
    read({ deposits, shifts }) {
      const spans = new Map(shifts.listSpans().map(({ shift, kiosk, openedAt }) => [shift, { kiosk, openedAt }]));
      return deposits.all.map(({ requestId, at, tag: _, covers: __, shifts: parts, checks, ...value }) => {
        const named =
          value.until === undefined ? parts.map(({ shift, late: _, ...amounts }) => ({ ...spans.get(shift)!, ...amounts })) : [];
        return { requestId, madeAt: at, value: { ...value, shifts: named, checks: [...checks] } };
      });
    },
    describe({ madeAt, value: { until, shifts, added, bag = '', takenBack } }, { money, time }) {
      if (until !== undefined) return localized('lost_earlier_deposit', time(until), takenBack !== undefined);
      return localized('lost_deposit', time(madeAt), money(sumAmounts(shifts, added?.cents).total), bag, takenBack !== undefined);
    },
    judge: judgeDeposit,
    ignoresCommonFacts: true,
    // The other log may have put the shifts of one that it took back into another.
    step: ({ value }) => (value.takenBack ? 'depositTakenBack' : 'deposit'),
  },
  // The manager is asked here too.
  olderShifts: 'never',
} satisfies SubjectTable;

/** A deposit only ever gets taken back, so no common state is needed. One of which a shift is missing or banked here is only shown. */
function judgeDeposit(fact: OfKind<'deposit'>, { shop, ours, theirs }: Comparing): Verdict | null {
  const { shifts, until, takenBack } = fact.value;
  if (ours.has(identifyFact(fact))) return takenBack && !shop.deposits.all[findDepositNumber(shop, fact) - 1]!.takenBack ? 'entered' : null;
  if (until !== undefined) return takenBack ? null : shop.deposits.isAsking ? 'entered' : 'banked';
  const isFree = (part: (typeof shifts)[number]) => {
    const shift = findShiftNumber(shop, part);
    if (shift === undefined) return false;
    const own = shop.deposits.all[(shop.deposits.findByShift(shift) ?? 0) - 1];
    return takenBack || !own || findValue(theirs, { kind: 'deposit', requestId: own.requestId, madeAt: own.at })?.takenBack;
  };
  return shifts.every(isFree) ? 'entered' : 'banked';
}
