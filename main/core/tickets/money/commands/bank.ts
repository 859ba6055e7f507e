import type { Slot } from '../../../../../shared/ballot';
import type { BankCommand, BankResult } from '../../../../../shared/commands/money/bank.format';
import type { FactOf } from '../../../../../shared/domain/handIn/facts';
import {
  CHECKS_PER_DEPOSIT_MAX,
  type DepositAmounts,
  SHIFTS_PER_DEPOSIT_MAX,
  sumAmounts,
} from '../../../../../shared/domain/money/deposit';
import type { DepositRecord } from '../../../../../shared/domain/money/depositRecord';
import { type ClosedShift, getLatestChecks } from '../../../../../shared/domain/money/shifts';
import { formatMoney } from '../../../../../shared/i18n/formatters';
import { formatZNumber } from '../../../../../shared/i18n/ticketText';
import type { CommandHandler, State, StateReader } from '../../handler';
import { type Refused, refuse } from '../../refusals';
import { sumLateCash, toDepositAmounts } from '../deposits';
import { findShiftNumber } from './merge';

type Action<Kind> = Extract<BankCommand['action'], { kind: Kind }>;
type Origin = Pick<DepositRecord, 'requestId' | 'at' | 'clerk' | 'approver' | 'tag'>;

export const bank: CommandHandler<BankCommand> = {
  // What the kiosk has filled in is left out, because it may differ in a repeat.
  fingerprint: ({ action }) => [{ ...action, covers: undefined, until: undefined }],

  apply(state, { action, requestId, at, clerk, approver = null }, slot) {
    const tag = state.logTags.find(slot);
    const origin = { requestId, at, clerk, approver, ...(tag !== undefined && { tag }) };
    const number =
      action.kind === 'make'
        ? make(state, action, origin)
        : action.kind === 'earlier'
          ? bankEarlier(state, action.until, origin)
          : takeBack(state, action, origin);
    if (typeof number === 'object' && number !== null) return number;
    return { ok: true, op: 'bank', kind: action.kind, deposit: number === null ? null : summarizeDeposit(state, number), slot };
  },
};

export function summarizeDeposit({ deposits }: StateReader, number: number): NonNullable<BankResult['deposit']> {
  const { shifts, added, tag } = deposits.all[number - 1]!;
  const name = formatZNumber({ z: number, ...(tag !== undefined && { tag }) });
  return { number, name, sums: sumAmounts(shifts, added?.cents), shiftCount: shifts.length };
}

/** Lists the numbers of the closed shifts that are in no deposit, in the order of their Z reports. It reads no rows. */
export function listUndeposited({ shifts, deposits }: StateReader): number[] {
  return shifts.listSpans().flatMap(({ shift, closedAt }) => (closedAt === null || deposits.findByShift(shift) !== undefined ? [] : shift));
}

function make(state: State, { total, shifts: named, bag, added, covers }: Action<'make'>, origin: Origin): number | Refused {
  const { shifts, deposits, venueSettings } = state;
  if (deposits.isAsking) return refuse('bank', 'not_allowed', 'deposit_asks_first');
  const wanted = named ?? listUndeposited(state).map((shift) => ({ shift, shown: undefined }));
  if (wanted.length > SHIFTS_PER_DEPOSIT_MAX) return refuse('bank', 'not_allowed', 'deposit_too_large', SHIFTS_PER_DEPOSIT_MAX, false);
  const views = new Map<number, ClosedShift>();
  for (const { shift, shown } of wanted) {
    const [view, number] = [shifts.view(shift), deposits.findByShift(shift)];
    if (!view?.closed) return refuse('bank', 'not_allowed', 'deposit_not_closed', shift);
    if (number !== undefined) return refuse('bank', 'not_allowed', 'deposit_has_shift', shift, summarizeDeposit(state, number).name);
    const now = toDepositAmounts(view as ClosedShift);
    if (shown && (shown.cash !== now.cash || shown.drops !== now.drops || shown.checks !== now.checks))
      return refuse('bank', 'price_changed', 'deposit_recounted', shift);
    views.set(shift, view as ClosedShift);
  }
  if (views.size === 0 && added === undefined) return refuse('bank', 'not_allowed', 'deposit_empty');
  const parts = [...views.values()].map((view) => toPart(view));
  const sum = sumAmounts(parts, added?.cents).total;
  const money = (cents: number) => formatMoney(cents, venueSettings!);
  if (sum !== total) return refuse('bank', 'price_changed', 'deposit_differs', money(sum), money(total));
  const checks = [...views.values()].flatMap(({ closed }) => getLatestChecks(closed)?.found ?? []);
  if (checks.length > CHECKS_PER_DEPOSIT_MAX) return refuse('bank', 'not_allowed', 'deposit_too_large', CHECKS_PER_DEPOSIT_MAX, true);
  const extras = { ...(bag !== undefined && { bag }), ...(added && { added }), ...(covers !== undefined && { covers }) };
  return deposits.add({ ...origin, shifts: parts, checks, ...extras });
}

function toPart(view: ClosedShift, amounts: DepositAmounts = toDepositAmounts(view)): DepositRecord['shifts'][number] {
  const late = sumLateCash(view);
  return { shift: view.shift, ...amounts, ...(late !== 0 && { late }) };
}

/** It takes only shifts from before the update, so that it can't cover one whose bag somebody should have signed for. */
function bankEarlier({ shifts, deposits }: State, until: number, origin: Origin): number | null | Refused {
  if (!deposits.isAsking) return refuse('bank', 'not_allowed', 'deposit_not_asked');
  const older = shifts.listSpans().slice(0, deposits.olderShifts);
  const banked = older.filter(({ shift, closedAt }) => closedAt! < until && deposits.findByShift(shift) === undefined);
  if (banked.length > 0)
    return deposits.add({ ...origin, until, shifts: banked.map(({ shift }) => toPart(shifts.view(shift) as ClosedShift)), checks: [] });
  deposits.olderShifts = 0;
  return null;
}

function takeBack(
  { deposits }: State,
  { deposit: number, reason }: Action<'take-back'>,
  { at, clerk, approver }: Origin,
): number | Refused {
  const deposit = deposits.all[number - 1];
  if (deposit === undefined) return refuse('bank', 'not_allowed', 'deposit_unknown', number);
  if (deposit.takenBack !== undefined) return refuse('bank', 'not_allowed', 'deposit_taken_back', number);
  deposits.takeBack(number, { at, clerk, approver, reason });
  return number;
}

/** Returns the number that this log has for a deposit of another log, or 0. */
export function findDepositNumber({ deposits }: StateReader, { requestId, madeAt }: Omit<FactOf<'deposit'>, 'kind' | 'value'>): number {
  return deposits.all.findIndex((deposit) => deposit.requestId === requestId && deposit.at === madeAt) + 1;
}

/** Enters another log's deposit with the amounts that it had there, or takes a known one back. Returns false if the state can't take it. */
export function mergeDeposit(state: State, fact: FactOf<'deposit'>, slot: Slot): boolean {
  const { shifts: parts, checks, takenBack, until, clerk, approver, ...extras } = fact.value;
  const { shifts, deposits } = state;
  const known = findDepositNumber(state, fact);
  if (known > 0) {
    if (takenBack && deposits.all[known - 1]!.takenBack === undefined) deposits.takeBack(known, takenBack);
    return true;
  }
  const tag = state.logTags.find(slot);
  const origin = { requestId: fact.requestId, at: fact.madeAt, clerk, approver, ...(tag !== undefined && { tag }) };
  if (until !== undefined) return takenBack === undefined && typeof bankEarlier(state, until, origin) === 'number';
  const views = parts.map((part) => shifts.view(findShiftNumber(state, part) ?? 0));
  const isFree = (view: (typeof views)[number]) => view?.closed && (takenBack || deposits.findByShift(view.shift) === undefined);
  if (!views.every(isFree) || new Set(views.map((view) => view!.shift)).size < views.length) return false;
  const ownParts = parts.map(({ cash, drops, checks }, index) => toPart(views[index] as ClosedShift, { cash, drops, checks }));
  deposits.add({ ...origin, shifts: ownParts, checks, ...extras, ...(takenBack && { takenBack }) });
  return true;
}
