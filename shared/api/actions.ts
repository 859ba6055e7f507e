import type { PaymentKind } from '../domain/money';
import type { CommandView } from './log';
import type { ProgressResponse, Refusal, Response } from './responses';

/** An action counts as delayed if the clerk has not seen its outcome within this time. */
export const DELAY_THRESHOLD_MS = 1_300;

/** What a clerk can say about a card sale: *Approved*, *Cash instead* (a `payment` request), or *Cancel the sale* (a `cancel` request). */
export type CardAnswer = 'approved' | 'payment' | 'cancel';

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
 *                 asking -> changing -> (paid in cash: forgotten) | asking
 *     checking | asking | changing -> cancelling -> (cancelled: forgotten) | not_cancelled
 *
 * `answers` and `isUnpaid` apply only to card sales.
 */
export const ACTION_STATES = {
  /** The log has not answered yet. */
  checking: { answers: ['cancel'], isUnpaid: true, isOpen: true },
  /** The tickets are sold, and the screen asks whether the terminal has approved the card. */
  asking: { answers: ['approved', 'payment', 'cancel'], isUnpaid: true, isOpen: true },
  /** The change to cash is on its way to the log, so the card must not be charged any more. */
  changing: { answers: ['cancel'], isUnpaid: true, isOpen: true },
  /** A cancellation is saved. The action can still take effect until the cancellation is in the log. */
  cancelling: { answers: [], isUnpaid: true, isOpen: true },
  /** The cancellation of a card sale was refused. The sale stands, unpaid, and has to be refunded. */
  not_cancelled: { answers: [], isUnpaid: true, isOpen: false },
  done: { answers: [], isUnpaid: false, isOpen: false },
  refused: { answers: [], isUnpaid: false, isOpen: false },
} as const satisfies Record<string, StateRules>;

export type ActionState = keyof typeof ACTION_STATES;

/** Reports whether an action is a card sale whose question is on the screen of every seller. */
export function isAsked({ state }: ActionView): boolean {
  return state === 'asking' || state === 'changing';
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
  /** For `not_cancelled`: why not. */
  readonly cancelRefusal?: Refusal;
}

/** The delayed actions and unpaid card sales, oldest first. The version increases with each change. */
export interface ActionsView {
  readonly version: number;
  readonly actions: readonly ActionView[];
}
