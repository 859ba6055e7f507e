/** The rules of a card sale, which is made first and paid afterwards. `ACTION_STATES` lists its states. Amounts are in cents. */
import { ACTION_STATES, type ActionState, type Amounts, type CardAnswer, type CardView } from '../../../shared/api/actions';
import type { Refusal, Response } from '../../../shared/api/responses';
import type { SaleView } from '../../../shared/api/service';
import { usesDrawer } from '../../../shared/domain/clerks/clerks';
import { roundToCoins } from '../../../shared/domain/money/money';
import { listPaybacks } from '../../../shared/domain/money/payback';
import type { Payment, PaymentDetails } from '../../../shared/domain/money/payment';
import { findCashGiven, isAllCash } from '../../../shared/domain/money/paymentKinds';
import { computePaymentDetails, computeTakings } from '../../../shared/domain/money/takings';

/** A command in the outbox: the `buy`, a `cancel` of it, or a `payment` that changes it to cash. */
export interface Step {
  readonly op: string;
  readonly payment: Payment | undefined;
  /** False while this kiosk checks it, or writes it to disk. */
  readonly isSaved: boolean;
  /** Whether it is from before a restart or the last sign-in, so that the clerk can't know what has happened since. */
  readonly isOld: boolean;
  /** Null until the log has responded. */
  readonly response: Response | null;
}

export type SaleFacts = Pick<SaleView, 'kiosk' | 'clerk' | 'status' | 'total' | 'payment'> & {
  readonly reversals: readonly Pick<SaleView['reversals'][number], 'kiosk' | 'clerk' | 'total' | 'unpaid' | 'cashTaken'>[];
};

export interface CardFacts {
  /** Null once the clerk has taken the cash. The change to cash is then the only answer. */
  readonly buy: Step | null;
  /** Oldest first. */
  readonly answers: readonly Step[];
  /** The sale as it is now, or null if it is not known to exist. */
  readonly sale: SaleFacts | null;
  readonly currency: string;
}

export interface CardSale {
  readonly state: ActionState;
  /** The answers that are accepted now. */
  readonly answers: readonly CardAnswer[];
  /** Whether nothing is left to do or to say, so that the outbox need not keep it. */
  readonly isOver: boolean;
  /** What the clerk is told. It is missing while there is no sale. */
  readonly card?: CardView;
  /** Why the log has refused the last answer. */
  readonly refusal?: Refusal;
  /** The change to cash that the clerk goes by. It stays in the outbox when the cash is taken. */
  readonly change?: Step;
}

/** Says what is owed, what the clerk is told and which answers there are. */
export function assessCardSale({ buy, answers, sale, currency }: CardFacts): CardSale {
  const saved = answers.filter(({ isSaved }) => isSaved);
  const cancellation = saved.find(({ op }) => op === 'cancel');
  const lastChange = saved.findLast(({ op }) => op === 'payment');
  // The log changes no payment after a refund, so such a change is void although its refusal is still on the way.
  const isRefused = lastChange?.response?.ok === false || (lastChange?.response === null && isLocked(sale));
  const change = buy !== null && isRefused ? undefined : lastChange;
  const card = sale === null ? undefined : describe(sale, buy, change, lastChange !== change, currency);
  const state = findState(buy, cancellation, change, sale, card);

  const isBeingAnswered = answers.some(({ isSaved, response }) => !isSaved && response === null);
  const accepted: readonly CardAnswer[] = isBeingAnswered ? [] : ACTION_STATES[state].answers;
  const { response } = cancellation ?? lastChange ?? {};
  return {
    state,
    answers: accepted.filter((answer) => answer !== 'payment' || !isLocked(sale)),
    isOver: state === 'done' || (buy?.response != null && cancellation?.response?.ok === true),
    ...(card && { card }),
    ...(response?.ok === false && { refusal: response }),
    ...(change && { change }),
  };
}

function findState(buy: Step | null, cancellation?: Step, change?: Step, sale?: SaleFacts | null, card?: CardView): ActionState {
  if (buy === null) {
    if (change?.response === null) return 'changing';
    // A manager may have made the same change meanwhile.
    return change?.response.ok || isAllCash(sale?.payment) ? 'done' : 'not_changed';
  }
  if (buy.response?.ok === false) return 'refused';
  if (cancellation !== undefined) return buy.response !== null && cancellation.response?.ok === false ? 'not_cancelled' : 'cancelling';
  if (buy.response === null || card === undefined) return 'checking';
  return sale?.status !== 'live' ? 'refunded' : card.owed.card > 0 ? 'asking' : 'asking_cash';
}

/** Reports whether the log would refuse to change a sale's payment to cash. */
function isLocked(sale: SaleFacts | null): boolean {
  return sale !== null && sale.reversals.length > 0 && !isAllCash(sale.payment);
}

function describe(sale: SaleFacts, buy: Step | null, change: Step | undefined, isChangeRefused: boolean, currency: string): CardView {
  const { total } = sale;
  // Cash that is taken stays what it was, whatever has become of the sale.
  const left = buy === null ? total : total - sale.reversals.reduce((cents, reversal) => cents + reversal.total, 0);
  const ordered = toDetails((change ?? buy)?.payment, total, currency);
  const { kind, given } = change !== undefined && !change.response?.ok ? ordered : sale.payment;
  const owed = toAmounts(computeTakings({ kind, given }, left, currency));
  const expected = computeTakings(ordered, total, currency);
  return {
    owed,
    payment: computePaymentDetails(kind, given, left, currency),
    mayBePaid: (change ?? buy)?.isOld ?? false,
    isChanged: isChangeRefused || owed.cash !== expected.cash || owed.card !== expected.card,
    excess: buy === null ? { cash: 0, card: computeTakings(sale.payment, total, currency).card } : sumRefundsElsewhere(sale, currency),
  };
}

function toDetails(payment: Payment | undefined, total: number, currency: string): PaymentDetails {
  const given = findCashGiven(payment);
  return computePaymentDetails(payment?.kind ?? 'cash', given ?? roundToCoins(total, currency), total, currency);
}

/** Sums what was paid back from other drawers than the sale's own. A cancellation never is. */
function sumRefundsElsewhere(sale: SaleFacts, currency: string): Amounts {
  let [cash, card] = [0, 0];
  for (const [index, { back }] of sale.status === 'cancelled' ? [] : listPaybacks(sale, currency).entries()) {
    const { kiosk, clerk } = sale.reversals[index]!;
    if (kiosk !== sale.kiosk || !usesDrawer(clerk, sale)) [cash, card] = [cash + back.cash, card + back.card];
  }
  return { cash, card };
}

function toAmounts({ cash, card }: Amounts): Amounts {
  return { cash, card };
}
