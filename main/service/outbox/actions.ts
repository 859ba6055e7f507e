import { ACTION_STATES, type ActionsView, type ActionView, type Amounts } from '../../../shared/api/actions';
import { toCommandView } from '../../../shared/api/log';
import { appError } from '../../../shared/i18n/messages';
import type { CardSale } from './cardRules';
import type { CardSales } from './cardSales';
import type { Action, Outbox } from './outbox';

/** Reports whether the signed-in clerk may see an action of this clerk and kind. */
type IsVisible = (clerk: string, op: string) => boolean;

/** Says what the actions in the outbox mean to a clerk, and forgets them when they have been seen. */
export class Actions {
  constructor(
    private readonly outbox: Outbox,
    private readonly cards: CardSales,
  ) {
    outbox.on('finish', (action) => this.onFinish(action));
  }

  /** Whether any action waits for the log's or the clerk's answer. */
  get hasOpenAction(): boolean {
    return this.cards.hasOpenSale || this.outbox.list().some(({ command, response }) => command !== null && response === null);
  }

  /** Forgets an action whose outcome a clerk has seen, and resolves with null. For an open question, see `CardSales.settle`. */
  async acknowledge(id: string, isVisible: IsVisible, taken?: Amounts): Promise<Amounts | null> {
    const action = this.outbox.list().find((candidate) => candidate.id === id);
    if (action === undefined || action.response === null || this.isAnswer(action) || !isVisible(action.clerk, action.op)) return null;
    if (ACTION_STATES[this.assess(action).state].isOpen) return this.cards.settle(action, taken);
    if (taken !== undefined) throw appError('card_answered');
    this.cards.forget(action);
    return null;
  }

  view(isVisible: IsVisible): ActionsView {
    const actions = this.outbox.list().flatMap((action): ActionView | [] => {
      const { command, clerk, isListed, response, progress } = action;
      if (command === null || !isListed || this.isAnswer(action) || !isVisible(clerk, command.op)) return [];
      const { state, card, refusal, answers } = this.assess(action);
      return {
        command: toCommandView(command),
        state,
        response,
        progress,
        ...(command.op === 'buy' && {
          quote: { kind: command.payment?.kind ?? 'cash', total: command.expects ?? null, hasHold: command.hold !== undefined },
        }),
        ...(card && { card, answers }),
        ...(refusal && { answerRefusal: refusal }),
      };
    });
    return { version: this.outbox.version, actions };
  }

  private assess(action: Action): Pick<CardSale, 'state'> & Partial<CardSale> {
    if (this.cards.hasQuestion(action)) return this.cards.assess(action);
    if (action.response !== null) return { state: action.response.ok ? 'done' : 'refused' };
    return { state: this.outbox.findCancellation(action.id)?.isSaved ? 'cancelling' : 'checking' };
  }

  /** Reports whether an action only shows in the state of the one that it concerns. */
  private isAnswer({ op, target }: Action): boolean {
    return op === 'cancel' || op === 'paid' || this.cards.find(target) !== undefined;
  }

  private onFinish(action: Action): void {
    const { op, target, command, response } = action;
    // This refusal is no late result: the lockout holds, the log gets it later, and the top of the screen says what to do.
    const isShown = response?.ok === false && response.said?.code === 'stolen_only_here';
    if (this.cards.hasQuestion(action) || this.cards.find(target) !== undefined) this.cards.onFinish(action);
    else if (command === null || op === 'cancel' || op === 'paid' || isShown) this.outbox.forget([action]);
  }
}
