/** What a hand-in does with shifts, their cash and counts, and edited payments. */

import type { MergeDetails } from '../../../../shared/commands/handIn/merge.format';
import { CHECKS_PER_SHIFT_MAX } from '../../../../shared/domain/money/bankChecks';
import { findCashPart, isPaper, isPartlyCash, toRequestedPayment } from '../../../../shared/domain/money/paymentKinds';
import type { Correction, ShiftTotals, ShiftView } from '../../../../shared/domain/money/shifts';
import { localized } from '../../../../shared/i18n/messages';
import type { OpenShift } from '../../formats/snapshot';
import { type Comparing, findValue, isSameValue, type OtherLog, type Verdict } from '../handIn/comparison';
import type { Nested, OfKind, SubjectTable, Unread, Words } from '../handIn/row';
import { findHandedInSale, identifySale } from '../sales/handIn';
import type { ShopReader } from '../shopReader';
import { findShiftNumber } from './commands/merge';
import { DEPOSITS } from './depositHandIn';

type ShiftKey = Pick<ShiftView, 'kiosk' | 'openedAt'>;

export const MONEY = {
  shifts: {
    *each({ shifts }) {
      for (let shift = 1; shift <= shifts.lastShiftNumber; shift += 1) yield shifts.view(shift)!;
    },
    rows: {
      // A shift that only the other log has is shown, and never entered. Its sales are in no drawer.
      shift: {
        kind: 'shift',
        read: ({ kiosk, openedAt, float, totals: { cashIn, cashOut, drops } }) => [
          { kiosk, openedAt, value: { float, cashIn, cashOut, ...(drops && { drops }) } },
        ],
        describe({ kiosk, openedAt, value: { float, cashIn, cashOut, drops } }, { money, time }) {
          const dropped = drops === undefined ? '' : money(drops);
          return localized('lost_shift', kiosk, time(openedAt), money(float), money(cashIn), money(cashOut), dropped);
        },
        judge(fact, { shop, common, log }) {
          if (findShiftNumber(shop, fact) === undefined) return 'final';
          // Without both histories, only the sums show that a pay-in or pay-out is missing.
          return common !== null && log.hashes.length >= log.slot ? null : 'unrelated';
        },
        ignoresCommonFacts: true,
        // The movements say how the sums of a known shift have changed.
        isNamedIfUncertain: (_fact, isNew) => isNew,
      },
      kiosk: 'shown',
      clerk: 'shown',
      openedAt: 'shown',
      openedSlot: 'never',
      float: 'in float',
      lastCount: 'derived',
      clerks: 'derived',
      totals: {
        rows: {
          sold: 'with its sale',
          back: 'with its sale',
          rounding: 'with its sale',
          cashIn: {
            kind: 'movement',
            describe({ value, ...key }, words) {
              const [shift, amount] = [nameShift(key, words), words.money(value.cents)];
              if (value.direction === 'drop') return localized('lost_drop', ...shift, amount);
              if (value.direction === 'take-back') return localized('lost_take_back', ...shift, amount);
              return localized('lost_movement', ...shift, value.direction, amount, value.reason);
            },
            judge: judgeInShift,
            // A drop is taken back in the step of the drops, so that both keep their order.
            step: ({ value }) => (value.direction === 'in' ? 'payIn' : 'payOut'),
          },
          cashOut: 'in movement',
          drops: 'in movement',
          dropsBack: 'in movement',
        },
      } satisfies Unread<ShiftTotals>,
      closed: {
        kind: 'closing',
        read({ kiosk, openedAt, closed }) {
          if (closed === null) return [];
          const { at, clerk, counted, checks } = closed;
          return [{ kiosk, openedAt, value: { at, clerk, counted, ...(checks && { checks: checks.found }) } }];
        },
        describe: (fact, words) => localized('lost_count', ...nameShift(fact, words), words.money(fact.value.counted), false),
        judge: judgeClosing,
        step: 'closing',
        // A shift stays open if one of its entries is missing, because its Z report could never be put right.
        dependsOn: ({ openedAt }, other) => 'openedAt' in other && other.openedAt === openedAt,
        findDetails: findCountDetails,
      },
    },
  } satisfies Nested<ShopReader, ShiftView, OpenShift & Pick<ShiftView, 'closed'>>,
  // The rows of `shifts` are for open shifts too.
  openShifts: 'in shift',
  lastShift: 'never',
  reportedSince: 'derived',
  takenBack: 'in movement',
  recounts: {
    kind: 'recount',
    *read(shop) {
      const ticked = new Map<number, readonly string[]>();
      for (const { shift, checks, ...value } of shop.shifts.recounts) {
        // A recount of the cash alone keeps the checks of an earlier one, which it would otherwise hide.
        if (checks) ticked.set(shift, checks.found);
        yield { ...identifyShift(shift, shop), value: { ...value, ...(ticked.has(shift) && { checks: ticked.get(shift) }) } };
      }
    },
    describe: (fact, words) => localized('lost_count', ...nameShift(fact, words), words.money(fact.value.counted), true),
    judge: judgeRecount,
    step: 'recount',
    findDetails: findCountDetails,
  },
  // A correction is of a shift's starting cash, or of a sale's payment. Of several of one thing, the last one stays in an index.
  corrections: {
    each: ({ shifts }) => shifts.corrections,
    rows: {
      shift: {
        kind: 'float',
        read(correction, shop) {
          if (correction.sale !== null) return [];
          const { shift, at, clerk, approver, to: float } = correction;
          return [{ ...identifyShift(shift!, shop), value: { at, clerk, approver, float } }];
        },
        describe: (fact, words) => localized('lost_starting_cash', ...nameShift(fact, words), words.money(fact.value.float)),
        judge(fact, comparing) {
          const verdict = comparing.weigh(fact);
          return verdict === 'entered' ? judgeInShift(fact, comparing) : verdict;
        },
        step: 'float',
        findDetails: (fact, shop) => ({ shift: findShiftNumber(shop, fact) }),
      },
      sale: {
        kind: 'payment',
        read(correction, { sales }) {
          if (correction.sale === null) return [];
          const { at, clerk, approver, cents, from } = correction;
          const sale = sales.find(correction.sale)!;
          return [{ ...identifySale(sale), value: { at, clerk, approver, cents, from, payment: toRequestedPayment(sale.payment) } }];
        },
        describe: ({ sale, value: { payment, clerk } }, { money }) =>
          localized('lost_edit', sale, payment.kind, isPartlyCash(payment) ? money(findCashPart(payment)) : '', clerk),
        judge: judgePayment,
        // A known sale is edited before its refunds are entered, because they are paid back in the way that it was paid.
        step: (fact, { sales }) => (sales.findReported(fact) === null ? 'payment' : 'knownPayment'),
      },
    },
  } satisfies Nested<ShopReader, Correction, Pick<Correction, 'shift' | 'sale'>>,
  ...DEPOSITS,
} satisfies SubjectTable;

function identifyShift(shift: number, { shifts }: ShopReader): ShiftKey {
  const { kiosk, openedAt } = shifts.view(shift)!;
  return { kiosk, openedAt };
}

/** Returns the site's number for a shift, or 0, and its kiosk. */
function nameShift(key: ShiftKey, { shop }: Words) {
  return [findShiftNumber(shop, key) ?? 0, key.kiosk] as const;
}

function judgeInShift(key: ShiftKey, { shop }: Comparing): Verdict | null {
  const shift = findShiftNumber(shop, key);
  return shift === undefined ? null : shop.shifts.isOpen(shift) ? 'entered' : 'final';
}

function judgeClosing(fact: OfKind<'closing'>, comparing: Comparing): Verdict | null {
  const verdict = comparing.weigh(fact);
  if (verdict !== 'entered') return verdict === 'kept' ? 'final' : verdict;
  return comparing.common?.usedShifts.has(findShiftNumber(comparing.shop, fact) ?? 0) ? 'kept' : judgeInShift(fact, comparing);
}

/** Enters a recount only if the site has or gets the other log's closing, because that is the count which it corrects. */
function judgeRecount(fact: OfKind<'recount'>, comparing: Comparing): Verdict | null {
  const verdict = comparing.weigh(fact);
  if (verdict !== 'entered') return verdict;
  const key = { kind: 'closing', kiosk: fact.kiosk, openedAt: fact.openedAt } as const;
  const value = findValue(comparing.theirs, key);
  if (value === undefined || findShiftNumber(comparing.shop, key) === undefined) return null;
  const isCommon = isSameValue(value, findValue(comparing.ours, key) ?? null);
  return isCommon || judgeClosing({ ...key, value }, comparing) === 'entered' ? 'entered' : 'final';
}

function judgePayment(fact: OfKind<'payment'>, comparing: Comparing): Verdict | null {
  const verdict = comparing.weigh(fact);
  if (verdict !== 'entered') return verdict;
  const { sales, shifts } = comparing.shop;
  const own = sales.findReported(fact);
  const shift = own === null ? findShiftOfNewSale(fact, comparing) : own.shift;
  if (shift === undefined || own?.status === 'cancelled') return null;
  const isRefunded = own?.returned.includes(true) && own.payment.kind !== fact.value.payment.kind;
  return isRefunded || (shift !== null && !shifts.isOpen(shift)) ? 'final' : 'entered';
}

/** Returns the site's number for the shift of a sale that will be entered, or undefined if the sale will not. */
function findShiftOfNewSale(fact: OfKind<'payment'>, comparing: Comparing): number | null | undefined {
  const sale = findHandedInSale(fact, comparing);
  const shift = comparing.log.shifts.find((other) => other.shift === sale?.shift);
  return sale && ((shift && findShiftNumber(comparing.shop, shift)) ?? null);
}

function findCountDetails(key: ShiftKey, shop: ShopReader, log: OtherLog | null): MergeDetails {
  const withdrawnChecks = log === null ? [] : listWithdrawnChecks(key, log);
  return { shift: findShiftNumber(shop, key), ...(withdrawnChecks.length > 0 && { withdrawnChecks }) };
}

/** Lists the checks that belonged in a drawer when the other log closed it, and whose sales were cancelled or unpaid afterwards. */
function listWithdrawnChecks({ kiosk, openedAt }: ShiftKey, { shifts, facts, sales }: OtherLog) {
  const isOfShift = (other: ShiftKey) => other.kiosk === kiosk && other.openedAt === openedAt;
  const shift = shifts.find(isOfShift)?.shift;
  const closing = facts.find((other): other is OfKind<'closing'> => other.kind === 'closing' && isOfShift(other));
  if (closing === undefined) return [];
  const checks = sales.flatMap(({ sale, history: { reversals } }) => {
    if (sale.shift !== shift || !isPaper(sale.payment) || sale.at > closing.value.at) return [];
    const isWithdrawn = reversals.some(({ status, unpaid, at }) => (status === 'cancelled' || unpaid) && at > closing.value.at);
    return isWithdrawn ? { sale: sale.sale, cents: sale.items.reduce((sum, { price, tickets }) => sum + price * tickets.length, 0) } : [];
  });
  return checks.slice(0, CHECKS_PER_SHIFT_MAX);
}
