import { ACTION_STATES, type Amounts } from '../../../shared/api/actions';
import type { RefundFacts } from '../../../shared/api/refundQuote';
import type { MutatingRequest } from '../../../shared/api/requests';
import type { Refusal } from '../../../shared/api/responses';
import type { SaleRef } from '../../../shared/api/service';
import type { Command, CommandBase } from '../../../shared/commands';
import type { BuyCommand } from '../../../shared/commands/sales/buy.format';
import { usesCard } from '../../../shared/domain/money/takings';
import { supports, type VersionedLog } from '../../../shared/domain/site/features';
import type { SiteFormat } from '../../../shared/i18n/formatters';
import { appError, type LocalizedMessage, localized } from '../../../shared/i18n/messages';
import { resolvePayment } from '../../core/tickets';
import { assessCardSale, type CardSale, type SaleFacts, type Step } from './cardRules';
import type { Action, Outbox } from './outbox';
import type { Questions } from './questions';

/** A request's part in a card sale: it gets a question if it is a sale by card, or it is *Cancel the sale* or *Cash instead*. */
export type CardRole = 'may-ask' | 'answer' | 'none';
export type SaleUse = 'tickets' | 'receipt' | 'money';

export interface CardSalesDeps {
  readonly findSale: (id: string) => (SaleFacts & Pick<SaleRef, 'sale' | 'requestId'>) | null;
  readonly getFormat: () => SiteFormat;
  /** See `Action.signIn`. */
  readonly getSignIn: () => number;
  readonly getLog: () => VersionedLog;
  /** Returns the fields of a new command of the clerk who is signed in. */
  readonly buildBaseFields: () => CommandBase;
}

/** Keeps each card sale in the outbox, with its answers, until it is paid or undone. `assessCardSale` has the rules. */
export class CardSales {
  constructor(
    private readonly outbox: Outbox,
    private readonly questions: Questions,
    private readonly deps: CardSalesDeps,
  ) {}

  /** Ask before `Outbox.run`, because a sale accepts no answer while the outbox has another. */
  findRole(request: MutatingRequest, otherwise: Exclude<CardRole, 'answer'>): CardRole {
    const sale = this.find(this.questions.findTarget(request));
    return sale?.isLeaving === false && this.assess(sale).answers.some((answer) => answer === request.op) ? 'answer' : otherwise;
  }

  /** Lets the log know that a sale is made before its card is asked for. */
  mark(command: Command, role: CardRole): Command {
    return isAsked(command, role) && supports(this.deps.getLog(), 'approvals') ? { ...command, unapproved: true } : command;
  }

  /** Notes a command before it is saved. Refuses cash that does not cover the sale, which the log would say only after it is taken. */
  enter(command: Command, role: CardRole): Refusal | null {
    if (isAsked(command, role)) this.questions.add(command);
    if (role !== 'answer' || command.op !== 'payment') return null;
    this.questions.add(command);
    const paid = resolvePayment('payment', command.payment, this.deps.findSale(command.sale)!.total, this.deps.getFormat());
    return 'ok' in paid ? { ...paid, op: 'payment', requestId: command.requestId } : null;
  }

  /** Returns the `buy` of the card sale with this request id or sale id. */
  find(id: string | undefined): Action | undefined {
    return this.outbox.list().find((action) => this.hasQuestion(action) && action.op === 'buy' && this.isTarget(action, id));
  }

  /** Reports whether an action is a card sale, or its change to cash. */
  hasQuestion({ command }: Action): boolean {
    return command !== null && this.questions.has(command);
  }

  isUnpaid({ sale, requestId }: Pick<SaleRef, 'sale' | 'requestId'>): boolean {
    const action = this.find(requestId) ?? this.find(sale);
    return action !== undefined && ACTION_STATES[this.assess(action).state].isUnpaid;
  }

  /** Says what the customer has paid for a sale, if that is not what the log has. */
  findPaid(id: string): RefundFacts['paid'] {
    const sale = this.deps.findSale(id);
    if (sale === null) return null;
    if (this.isUnpaid({ sale: sale.sale, requestId: sale.requestId })) return 'nothing';
    const changes = this.outbox
      .list()
      .filter((action) => action.op === 'payment' && action.target === sale.sale && this.hasQuestion(action));
    return changes.some((change) => this.assess(change).state === 'not_changed') ? 'cash' : null;
  }

  /** Returns why this kiosk must not give out something of a sale yet, or null. */
  findObstacle(id: string, use: SaleUse): LocalizedMessage | null {
    const sale = this.deps.findSale(id);
    if (sale !== null && use !== 'money' && this.isUnpaid(sale)) return localized('card_unpaid', id);
    // Until the log has the change, a receipt or a refund would go by the old payment.
    const isChanging = ({ command, response }: Action) => command?.op === 'payment' && command.sale === sale?.sale && response === null;
    return use !== 'tickets' && this.outbox.list().some(isChanging) ? localized('change_waits', id) : null;
  }

  /** Whether a card sale waits for the log's or the clerk's answer. */
  get hasOpenSale(): boolean {
    return this.outbox.list().some((action) => this.hasQuestion(action) && ACTION_STATES[this.assess(action).state].isOpen);
  }

  /** Assesses a card sale by its `buy`, or by its change to cash once the cash is taken. */
  assess(action: Action): CardSale {
    const { findSale, getFormat, getSignIn } = this.deps;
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
      currency: getFormat().currency,
    });
  }

  /**
   * Ends an open question: *Approved*, *Cash taken*, or *OK* after a refund. Resolves with what is taken, once no restart can ask again.
   * @param taken what the screen has asked for. By default, that is the whole sale as it was made.
   * @throws AppError if the card sale has changed or has got another answer first, or the answer can't be saved
   */
  async settle(action: Action, taken?: Amounts): Promise<Amounts> {
    const { state, answers, card, change } = this.assess(action);
    const isSeen = taken ? taken.cash === card?.owed.cash && taken.card === card.owed.card : state === 'asking' && !card?.isChanged;
    if (action.isLeaving || !answers.includes('acknowledge') || !isSeen) throw appError('card_answered');
    const others = this.listAnswers(action);
    const waiting = change?.response === null ? others.findLast(({ op }) => op === 'payment') : undefined;
    if (waiting !== undefined) {
      this.questions.add(waiting.command!);
      this.outbox.update(waiting, { isListed: true });
    }
    // The write that ends the question saves this too.
    const { command, response } = action;
    if (state !== 'refunded' && command?.op === 'buy' && command.unapproved && response?.ok && response.op === 'buy' && response.pickUp)
      this.outbox.post({ op: 'paid', ...this.deps.buildBaseFields(), sale: response.sale });
    await this.outbox.forgetDurably([action, ...others.filter((other) => other !== waiting)]);
    if (waiting?.response) this.onFinish(waiting);
    return card!.owed;
  }

  /** Call this when the log has advanced, because what a card sale owes depends on it. */
  onLogChange(): void {
    const action = this.outbox.list().find((candidate) => candidate.isListed && this.hasQuestion(candidate));
    if (action !== undefined) this.outbox.update(action, {});
  }

  /**
   * Call this when a card sale or an answer has its final response. A saved answer is never forgotten before its sale: after a restart without a network,
   * this kiosk's log may lack the answer, and the question would return.
   */
  onFinish(action: Action): void {
    const sale = this.find(action.target) ?? action;
    if (sale !== action && !action.mustPersist) this.outbox.forget([action]);
    if (this.assess(sale).isOver) this.forget(sale);
    else if (sale.response?.ok) this.outbox.update(sale, { isListed: true });
  }

  /** Forgets an action and its answers. A cancellation that is still on its way stays. A change to cash goes: no cash was taken. */
  forget(action: Action): void {
    this.outbox.forget([action, ...this.listAnswers(action).filter(({ op, response }) => op !== 'cancel' || response !== null)]);
  }

  /** Returns the cancellations and changes to cash that concern an action, including those that are still being checked here. */
  private listAnswers(action: Action): readonly Action[] {
    return this.outbox.list().filter(({ op, target }) => (this.hasQuestion(action) || op === 'cancel') && this.isTarget(action, target));
  }

  private isTarget({ id, response }: Action, target: string | undefined): boolean {
    if (target === undefined || target === id) return target === id;
    return response?.ok && response.op === 'buy' ? target === response.sale : this.deps.findSale(target)?.requestId === id;
  }
}

function isAsked(command: Command, role: CardRole): command is BuyCommand {
  return role === 'may-ask' && command.op === 'buy' && usesCard(command.payment);
}
