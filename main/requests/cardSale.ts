/** The rules of a card sale, which is made first and paid afterwards. `ACTION_STATES` lists its states. */
import { ACTION_STATES, type ActionState, type CardAnswer } from '../../shared/api/actions';
import type { Response } from '../../shared/api/responses';
import { usesCard } from '../../shared/domain/takings';

/** A `cancel` or a `payment` in the outbox that concerns the sale. */
export interface Answer {
  readonly op: string;
  /** False while this kiosk checks it, or writes it to disk. */
  readonly isSaved: boolean;
  /** Null until the log has responded. */
  readonly response: Response | null;
}

export interface CardFacts {
  /** The final response to the `buy`, or null. */
  readonly response: Response | null;
  readonly answers: readonly Answer[];
  /** True while *Approved* is being saved. */
  readonly isBeingApproved: boolean;
}

export interface CardSale {
  readonly state: ActionState;
  /** The answers that are accepted now. */
  readonly answers: readonly CardAnswer[];
  /** Whether the sale has ended by an answer, so that the outbox need not keep it. */
  readonly isOver: boolean;
}

export function assessCardSale(facts: CardFacts): CardSale {
  const { response, answers, isBeingApproved } = facts;
  const state = findState(facts);
  const isBeingAnswered = answers.some((answer) => answer.response === null);
  const accepted: readonly CardAnswer[] = isBeingApproved ? [] : ACTION_STATES[state].answers;
  const ending = answers.find(({ op }) => op === 'cancel') ?? answers.find((answer) => isChangedToCash(answer.response));
  return {
    state,
    answers: accepted.filter((answer) => answer === 'cancel' || !isBeingAnswered),
    isOver: response !== null && ending?.response?.ok === true,
  };
}

function findState({ response, answers }: CardFacts): ActionState {
  const saved = answers.filter(({ isSaved }) => isSaved);
  const cancellation = saved.find(({ op }) => op === 'cancel');
  if (response === null) return cancellation === undefined ? 'checking' : 'cancelling';
  if (!response.ok) return 'refused';
  if (cancellation !== undefined) return cancellation.response?.ok === false ? 'not_cancelled' : 'cancelling';
  if (saved.some((answer) => answer.response === null)) return 'changing';
  // A restored sale has its payment as it is now, and somebody may have changed that.
  return response.op === 'buy' && usesCard(response.payment) ? 'asking' : 'done';
}

function isChangedToCash(response: Response | null): boolean {
  return response?.ok === true && response.op === 'payment' && !usesCard(response.payment);
}
