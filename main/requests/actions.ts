import { ACTION_STATES, type ActionState, type ActionsView, type ActionView } from '../../shared/api/actions';
import { toCommandView } from '../../shared/api/log';
import type { MutatingRequest } from '../../shared/api/requests';
import type { SaleRef } from '../../shared/api/service';
import type { BuyResponse } from '../../shared/commands/buy';
import type { RequestId } from '../../shared/domain/ids';
import { appError } from '../../shared/i18n/messages';
import { assessCardSale, type CardSale } from './cardSale';
import { type Action, findTarget, type Outbox } from './outbox';

/** Reports whether the signed-in clerk may see an action of this clerk and kind. */
type IsVisible = (clerk: string, op: string) => boolean;

/** Says what the actions in the outbox mean to a clerk, and decides when they leave it. `assessCardSale` has the rules of a card sale. */
export class Actions {
  constructor(private readonly outbox: Outbox) {
    outbox.on('finish', (action) => this.onFinish(action));
  }

  /** Reports whether a request is *Cancel the sale* or *Cash instead*, for a card sale that accepts that answer. Ask before `Outbox.run`. */
  isCardAnswer(request: MutatingRequest): boolean {
    const sale = this.findCardSale(findTarget(request));
    const answer = request.op === 'payment' ? request.payment.kind === 'cash' && request.op : 'cancel';
    return sale !== undefined && answer !== false && this.assess(sale).answers.includes(answer);
  }

  /** Reports whether a sale is a card sale of this kiosk that has not been paid. */
  isUnpaid({ sale, requestId }: Pick<SaleRef, 'sale' | 'requestId'>): boolean {
    const action = this.findCardSale(requestId) ?? this.findCardSale(sale);
    return action !== undefined && ACTION_STATES[this.findState(action)].isUnpaid;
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
   * Forgets an action once a clerk has seen its outcome. For a card sale that is being asked about, this is *Approved*: it resolves with the
   * sale once no restart can ask again. Otherwise it resolves with null.
   * @throws AppError if the card sale has got another answer first, or the approval can't be saved
   */
  async acknowledge(id: RequestId, isVisible: IsVisible): Promise<BuyResponse | null> {
    const action = this.outbox.list().find((candidate) => candidate.id === id);
    // A refused cancellation is forgotten together with its sale.
    if (action === undefined || action.response === null || action.op === 'cancel' || !isVisible(action.clerk, action.op)) return null;
    if (!this.isOpen(action)) {
      this.forget(action);
      return null;
    }
    if (!action.isCardStep) return null;
    if (!this.assess(action).answers.includes('approved')) throw appError('card_answered');
    await this.outbox.forgetDurably([action]);
    return action.response as BuyResponse;
  }

  view(isVisible: IsVisible): ActionsView {
    const actions = this.outbox.list().flatMap((action): ActionView[] => {
      const { command, clerk, isListed, response, progress } = action;
      // A cancellation is not listed itself. It shows in the state of the action that it cancels.
      if (command === null || command.op === 'cancel' || !isListed || !isVisible(clerk, command.op)) return [];
      const cancellation = this.outbox.findCancellation(action.id)?.response;
      return [
        {
          command: toCommandView(command),
          state: this.findState(action),
          response,
          progress,
          ...(command.op === 'buy' && {
            quote: { kind: command.payment?.kind ?? 'cash', total: command.expects ?? null, hasHold: command.hold !== undefined },
          }),
          ...(cancellation?.ok === false && { cancelRefusal: cancellation }),
        },
      ];
    });
    return { version: this.outbox.version, actions };
  }

  private assess(sale: Action): CardSale {
    return assessCardSale({ response: sale.response, answers: this.listAnswers(sale), isBeingApproved: sale.isLeaving });
  }

  private findState(action: Action): ActionState {
    if (action.isCardStep) return this.assess(action).state;
    if (action.response !== null) return action.response.ok ? 'done' : 'refused';
    return this.outbox.findCancellation(action.id)?.isSaved ? 'cancelling' : 'checking';
  }

  private isOpen(action: Action): boolean {
    return action.command !== null && ACTION_STATES[this.findState(action)].isOpen;
  }

  /** Returns the card sale with this request id or sale id. */
  private findCardSale(id: string | undefined): Action | undefined {
    return this.outbox.list().find((action) => action.isCardStep && isTarget(action, id));
  }

  /** Returns the cancellations and changes of payment that concern an action, including those that are still being checked here. */
  private listAnswers(action: Action): readonly Action[] {
    return this.outbox.list().filter(({ target }) => isTarget(action, target));
  }

  /**
   * Keeps or forgets an action that has its final response. The answer to a card sale is never forgotten before the sale: after a restart
   * without a network, this kiosk's log may lack the answer, and the question would return.
   */
  private onFinish(action: Action): void {
    const sale = action.isCardStep ? action : this.findCardSale(action.target);
    if (action.command === null || (action.op === 'cancel' && (sale === undefined || !action.mustPersist))) this.forget(action);
    if (sale === undefined) return;
    if (this.assess(sale).isOver) this.forget(sale);
    else if (sale.response?.ok) this.outbox.update(sale, { isListed: true });
  }

  /** Forgets an action, together with its cancellation if that has ended. */
  private forget(action: Action): void {
    this.outbox.forget([action, ...this.listAnswers(action).filter(({ op, response }) => op === 'cancel' && response !== null)]);
  }
}

function isTarget({ id, response }: Action, target: string | undefined): boolean {
  return target === id || (response?.ok === true && response.op === 'buy' && target === response.sale);
}
