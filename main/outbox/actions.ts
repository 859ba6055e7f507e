import { ACTION_STATES, type ActionState, type ActionsView, type ActionView, type Amounts } from '../../shared/api/actions';
import { toCommandView } from '../../shared/api/log';
import type { MutatingRequest } from '../../shared/api/requests';
import type { SaleRef, SaleView } from '../../shared/api/service';
import type { RequestId } from '../../shared/domain/ids';
import { appError } from '../../shared/i18n/messages';
import { assessCardSale, type CardSale, type SaleFacts, type Step } from './cardRules';
import { type Action, findTarget, type Outbox } from './outbox';

/** Reports whether the signed-in clerk may see an action of this clerk and kind. */
type IsVisible = (clerk: string, op: string) => boolean;

export interface ActionsDeps {
  readonly findSale: (id: string) => (SaleFacts & Pick<SaleView, 'requestId'>) | null;
  readonly getCurrency: () => string;
  /** See `Intent.signIn`. */
  readonly getSignIn: () => number;
}

/** Says what the actions in the outbox mean to a clerk, and decides when they leave it. `assessCardSale` has the rules of a card sale. */
export class Actions {
  constructor(
    private readonly outbox: Outbox,
    private readonly deps: ActionsDeps,
  ) {
    outbox.on('finish', (action) => this.onFinish(action));
  }

  /** Call this when the log has advanced, because what a card sale owes depends on it. */
  onLogChange(): void {
    const action = this.outbox.list().find(({ isCardStep, isListed }) => isCardStep && isListed);
    if (action !== undefined) this.outbox.update(action, {});
  }

  /** Reports whether a request is *Cancel the sale* or *Cash instead*, for a card sale that accepts that answer. Ask before `Outbox.run`. */
  isCardAnswer(request: MutatingRequest): boolean {
    const sale = this.findCardSale(findTarget(request));
    return sale !== undefined && !sale.isLeaving && this.assess(sale).answers.some((answer) => answer === request.op);
  }

  /** Reports whether a sale is a card sale of this kiosk that has not been paid. */
  isUnpaid({ sale, requestId }: Pick<SaleRef, 'sale' | 'requestId'>): boolean {
    const action = this.findCardSale(requestId) ?? this.findCardSale(sale);
    return action !== undefined && ACTION_STATES[this.assess(action).state].isUnpaid;
  }

  /** Reports whether a change of a sale's payment waits for the log. Until then, a receipt or a refund would go by the old payment. */
  isChanging(sale: string): boolean {
    return this.outbox.list().some(({ command, response }) => command?.op === 'payment' && command.sale === sale && response === null);
  }

  /** Reports whether a request is a card sale that waits for its payment. It is false for one that is made in the console. */
  isCardSale(id: RequestId): boolean {
    return this.findCardSale(id) !== undefined;
  }

  /** Whether any action waits for the log's or the clerk's answer. */
  get hasOpenAction(): boolean {
    return this.outbox.list().some((action) => this.isOpen(action));
  }

  get hasOpenCardSale(): boolean {
    return this.outbox.list().some((action) => action.isCardStep && this.isOpen(action));
  }

  /**
   * Forgets an action once a clerk has seen its outcome. This also ends the question of a card sale: *Approved*, *Cash taken*, or *OK* after
   * a refund. It then resolves with what the clerk has taken, once no restart can ask again. Otherwise it resolves with null.
   * @param taken what the screen has asked for. By default, that is the whole sale as it was made.
   * @throws AppError if the card sale has changed or has got another answer first, or the answer can't be saved
   */
  async acknowledge(id: RequestId, isVisible: IsVisible, taken?: Amounts): Promise<Amounts | null> {
    const action = this.outbox.list().find((candidate) => candidate.id === id);
    if (action === undefined || action.response === null || this.isAnswer(action) || !isVisible(action.clerk, action.op)) return null;
    if (!this.isOpen(action)) {
      if (taken !== undefined) throw appError('card_answered');
      this.forget(action);
      return null;
    }
    const { state, answers, card, change } = this.assess(action);
    const isSeen = taken ? taken.cash === card?.owed.cash && taken.card === card.owed.card : state === 'asking' && !card?.isChanged;
    if (action.isLeaving || !answers.includes('acknowledge') || !isSeen) throw appError('card_answered');
    const others = this.listAnswers(action);
    const waiting = change?.response === null ? others.findLast(({ op }) => op === 'payment') : undefined;
    if (waiting !== undefined) this.outbox.update(waiting, { isCardStep: true, isListed: true });
    await this.outbox.forgetDurably([action, ...others.filter((other) => other !== waiting)]);
    if (waiting?.response) this.onFinish(waiting);
    return card!.owed;
  }

  view(isVisible: IsVisible): ActionsView {
    const actions = this.outbox.list().flatMap((action): ActionView[] => {
      const { command, clerk, isListed, response, progress } = action;
      if (command === null || !isListed || this.isAnswer(action) || !isVisible(clerk, command.op)) return [];
      const { card, refusal, answers } = action.isCardStep ? this.assess(action) : ({} as Partial<CardSale>);
      return [
        {
          command: toCommandView(command),
          state: this.findState(action),
          response,
          progress,
          ...(command.op === 'buy' && {
            quote: { kind: command.payment?.kind ?? 'cash', total: command.expects ?? null, hasHold: command.hold !== undefined },
          }),
          ...(card && { card, answers }),
          ...(refusal && { answerRefusal: refusal }),
        },
      ];
    });
    return { version: this.outbox.version, actions };
  }

  /** Assesses a card sale by its `buy`, or by its change to cash once the cash is taken. */
  private assess(action: Action): CardSale {
    const { findSale, getCurrency, getSignIn } = this.deps;
    const toStep = ({ op, command, isSaved, signIn, response }: Action): Step => {
      const payment = command?.op === 'buy' || command?.op === 'payment' ? command.payment : undefined;
      return { op, payment, isSaved, isOld: signIn !== getSignIn(), response };
    };
    const { op, response, target } = action;
    const id = op !== 'buy' ? target : response?.ok && response.op === 'buy' ? response.sale : undefined;
    return assessCardSale({
      buy: op === 'buy' ? toStep(action) : null,
      answers: (op === 'buy' ? this.listAnswers(action) : [action]).map(toStep),
      sale: id === undefined ? null : findSale(id),
      currency: getCurrency(),
    });
  }

  private findState(action: Action): ActionState {
    if (action.isCardStep) return this.assess(action).state;
    if (action.response !== null) return action.response.ok ? 'done' : 'refused';
    return this.outbox.findCancellation(action.id)?.isSaved ? 'cancelling' : 'checking';
  }

  private isOpen(action: Action): boolean {
    if (this.isAnswer(action)) return action.command !== null && action.response === null;
    return action.command !== null && ACTION_STATES[this.findState(action)].isOpen;
  }

  /** Reports whether an action only shows in the state of the one that it concerns, and is forgotten together with that. */
  private isAnswer({ op, target }: Action): boolean {
    return op === 'cancel' || this.findCardSale(target) !== undefined;
  }

  /** Returns the card sale with this request id or sale id. */
  private findCardSale(id: string | undefined): Action | undefined {
    return this.outbox.list().find((action) => action.isCardStep && action.op === 'buy' && this.isTarget(action, id));
  }

  /** Returns the cancellations and changes to cash that concern an action, including those that are still being checked here. */
  private listAnswers(action: Action): readonly Action[] {
    return this.outbox.list().filter(({ op, target }) => (action.isCardStep || op === 'cancel') && this.isTarget(action, target));
  }

  private isTarget({ id, response }: Action, target: string | undefined): boolean {
    if (target === undefined || target === id) return target === id;
    return response?.ok && response.op === 'buy' ? target === response.sale : this.deps.findSale(target)?.requestId === id;
  }

  /**
   * Keeps or forgets an action that has its final response. The answer to a card sale is never forgotten before the sale: after a restart
   * without a network, this kiosk's log may lack the answer, and the question would return.
   */
  private onFinish(action: Action): void {
    // This refusal is no late result: the lockout holds, the log gets it later, and the top of the screen says what to do.
    if (action.response?.ok === false && action.response.said?.code === 'stolen_only_here') this.forget(action);
    const owner = this.findCardSale(action.target) ?? (action.isCardStep && action.op !== 'cancel' ? action : undefined);
    if (action.command === null || (this.isAnswer(action) && (owner === undefined || !action.mustPersist))) this.forget(action);
    if (owner === undefined) return;
    if (this.assess(owner).isOver) this.forget(owner);
    else if (owner.response?.ok) this.outbox.update(owner, { isListed: true });
  }

  /** A cancellation that is still on its way stays. A change to cash goes, because no cash was taken. */
  private forget(action: Action): void {
    this.outbox.forget([action, ...this.listAnswers(action).filter(({ op, response }) => op !== 'cancel' || response !== null)]);
  }
}
