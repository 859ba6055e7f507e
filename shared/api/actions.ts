import type { PaymentKind } from '../domain/money/money';
import type { PaymentDetails } from '../domain/money/payment';
import type { CommandView } from './log';
import type { ProgressResponse, Refusal, Response } from './responses';
import type { KioskView, SaleView } from './service';

/** An action counts as delayed if the clerk has not seen its outcome within this time. */
export const DELAY_THRESHOLD_MS = 1_300;

/** What a clerk can say about a card sale: that they have done what the screen asks, *Cash instead*, or *Cancel the sale*. */
export type CardAnswer = 'acknowledge' | 'payment' | 'cancel';

interface StateRules {
  /** The answers that any seller may give, without a manager. */
  readonly answers: readonly CardAnswer[];
  /** Whether the customer has not paid, so that this kiosk prints nothing of the sale, and does not count it as unprinted. */
  readonly isUnpaid: boolean;
  /** Whether the state ends by the log's or the clerk's answer. Until then an update waits, and a card sale keeps the shift open. */
  readonly isOpen: boolean;
}

/**
 * The states of a sale, and of any other action of a clerk. `Actions` derives them; nothing stores them. A card sale is made first, and paid
 * afterwards:
 *
 *     checking -> asking -> (approved: the outbox forgets it)
 *                 asking <-> asking_cash -> (cash taken: forgotten) | changing -> (forgotten) | not_changed
 *                 asking | asking_cash -> refunded -> (seen: forgotten)
 *      checking | asking | asking_cash -> cancelling -> (cancelled: forgotten) | not_cancelled
 *
 * `answers` and `isUnpaid` apply only to card sales.
 */
export const ACTION_STATES = {
  /** The log has not answered yet. */
  checking: { answers: ['cancel'], isUnpaid: true, isOpen: true },
  /** The tickets are sold, and the screen asks whether the terminal has approved the card. */
  asking: { answers: ['acknowledge', 'payment', 'cancel'], isUnpaid: true, isOpen: true },
  /** The change to cash is saved, and the screen asks for the cash. */
  asking_cash: { answers: ['acknowledge', 'cancel'], isUnpaid: true, isOpen: true },
  /** Somebody else has refunded or cancelled the whole sale, and the screen says to take no money. */
  refunded: { answers: ['acknowledge'], isUnpaid: true, isOpen: true },
  /** The cash is taken, and the change of the payment waits for the log. The action is that `payment`; the `buy` is forgotten. */
  changing: { answers: [], isUnpaid: false, isOpen: true },
  /** The cash is taken, but the log has refused the change. */
  not_changed: { answers: [], isUnpaid: false, isOpen: false },
  /** A cancellation is saved. The action can still take effect until the cancellation is in the log. */
  cancelling: { answers: [], isUnpaid: true, isOpen: true },
  /** The cancellation of a card sale was refused, and the kiosk could not refund it by itself. The sale stands, unpaid, and has to be refunded. */
  not_cancelled: { answers: [], isUnpaid: true, isOpen: false },
  done: { answers: [], isUnpaid: false, isOpen: false },
  refused: { answers: [], isUnpaid: false, isOpen: false },
} as const satisfies Record<string, StateRules>;

export type ActionState = keyof typeof ACTION_STATES;

/** Reports whether an action is a card sale whose question is on the screen of every seller. */
export function isAsked({ state }: ActionView): boolean {
  return (ACTION_STATES[state] as StateRules).answers.includes('acknowledge');
}

/** Returns the action of a card sale that was paid in cash, as long as the log does not say so. */
export function findCashTaken(actions: readonly ActionView[], sale: string | null): ActionView | undefined {
  return actions.find(({ command, card }) => command.op === 'payment' && command.sale === sale && card !== undefined);
}

/** Returns the action that says what has become of a sale at this kiosk. */
export function findSaleAction(
  actions: readonly ActionView[],
  { sale, requestId }: Pick<SaleView, 'sale' | 'requestId'>,
): ActionView | undefined {
  return findCashTaken(actions, sale) ?? actions.find(({ command }) => command.requestId === requestId);
}

/** Returns the sales whose cash the log does not know yet: those from the reserve, and those whose cancellation or change to cash waits. */
export function listUnsettledSales({ reserve }: Pick<KioskView, 'reserve'>, actions: readonly ActionView[]): readonly string[] {
  const answered = actions.flatMap(({ state, command, response }) => {
    if (state === 'changing' && command.op === 'payment') return command.sale;
    return state === 'cancelling' && response?.ok && response.op === 'buy' ? response.sale : [];
  });
  return [...new Set([...(reserve?.unreported ?? []), ...answered])];
}

/** Amounts in cents. */
export interface Amounts {
  readonly cash: number;
  readonly card: number;
}

/** What the clerk is told about a card sale. */
export interface CardView {
  /** What the customer is to pay for the tickets that are still valid. */
  readonly owed: Amounts;
  /** The payment that this makes, with the change. */
  readonly payment: PaymentDetails;
  /** Whether the question has returned after a restart or a sign-in, so that somebody may have taken the money. */
  readonly mayBePaid: boolean;
  /** Whether the screen may have asked for something else before, so that money which was taken has to go back. */
  readonly isChanged: boolean;
  /** What this shift's Z report counts for the sale, but the drawer and the terminal will never have. */
  readonly excess: Amounts;
}

/** A clerk's state-changing request whose outcome the clerk has not seen yet, or a card sale that is not paid yet. */
export interface ActionView {
  readonly command: CommandView;
  readonly state: ActionState;
  /** The final response; null while the outcome is unknown. */
  readonly response: Response | null;
  /** For a membership change, the progress so far. Otherwise null. */
  readonly progress: ProgressResponse | null;
  /** For a sale: how it is to be paid, the total in cents that the customer was quoted, if any, and whether it collects a hold. */
  readonly quote?: { readonly kind: PaymentKind; readonly total: number | null; readonly hasHold: boolean };
  /** For a card sale that is made. */
  readonly card?: CardView;
  readonly answers?: readonly CardAnswer[];
  /** Why the log has refused to cancel a card sale, or to change it to cash. */
  readonly answerRefusal?: Refusal;
}

/** The delayed actions and unpaid card sales, oldest first. The version increases with each change. */
export interface ActionsView {
  readonly version: number;
  readonly actions: readonly ActionView[];
}
