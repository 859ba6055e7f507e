import assert from 'node:assert/strict';
import { type CheckoutState, checkoutStateSchema, type Order } from '../../../shared/api/checkout';
import { EMPTY_CHECKOUT } from '../../../shared/api/defaults';
import type { Response } from '../../../shared/api/responses';
import type { KioskView } from '../../../shared/api/service';
import type { ClerkView } from '../../../shared/domain/clerks/clerks';
import { usesCard } from '../../../shared/domain/money/takings';
import { ANN } from '../../testing/fixtures';
import type { CheckoutEvent, Effect } from '../checkout/events';
import { createCheckout, step } from '../checkout/reducer';
import { type Checkout, findAskedCard, findSelected } from '../checkout/state';
import { toPendingSale } from '../saleState';
import { makeAction, makeSellingView, makeSold } from './fixtures';

interface Request {
  readonly id: string;
  readonly clerk: string;
  readonly order: Order;
  response: Response | null;
  /** Whether the page that sent it is still there. */
  isAwaited: boolean;
  isInOutbox: boolean;
  printCount: number;
}

/** The checkout's reducer, with a model of the main process that executes its effects. A sale has the id of its request. */
export class Counter {
  state!: Checkout;
  clerk: ClerkView | null = ANN;
  now = Date.parse('2030-05-01T12:00:00Z');
  readonly requests: Request[] = [];
  readonly effects: Effect[] = [];
  private saved: { checkout: CheckoutState; clerk?: string | undefined } = { checkout: EMPTY_CHECKOUT };
  private idCount = 0;

  constructor(
    private fields: Partial<KioskView> = {},
    private readonly reducer = step,
  ) {
    this.reload();
  }

  /** The cart, as in `2 match/adult`. */
  get lines(): string[] {
    return this.state.draft.cart.map(({ n, event, category }) => `${n} ${event}/${category}`);
  }

  get selected(): string {
    const { event, offer } = findSelected(this.state);
    return `${event?.id}/${offer?.id}`;
  }

  dispatch(event: CheckoutEvent): void {
    const [state, ...effects] = this.reducer(this.state, event);
    this.state = state;
    this.effects.push(...effects);
    for (const effect of effects) this.execute(effect);
  }

  /** Presses keys. Enter sells. */
  press(...keys: string[]): void {
    for (const key of keys) this.dispatch(key === 'Enter' ? { type: 'sell', id: this.newId() } : { type: 'key', key });
  }

  newId(): string {
    return `${++this.idCount}.1`;
  }

  show(fields: Partial<KioskView> = {}): void {
    this.fields = { ...this.fields, ...fields };
    this.dispatch({ type: 'view', view: makeSellingView(this.fields, this.clerk), now: this.now });
    this.listActions();
  }

  /** Signs a clerk in, or locks the screen. */
  signIn(clerk: ClerkView | null): void {
    this.clerk = clerk;
    this.show();
  }

  reload(): void {
    for (const request of this.requests) request.isAwaited = false;
    this.state = createCheckout(makeSellingView(this.fields, this.clerk));
    this.show();
  }

  /** Ends one of the open requests, by default with success. */
  respond(refusal?: Response, index = 0): void {
    const request = this.requests.filter(({ response }) => response === null).at(index);
    if (request === undefined) return;
    request.response = refusal ?? makeSold(request.id, request.order, request.id);
    this.listActions();
    this.deliver(request);
  }

  /** Taps *Approved*. `meanwhile` happens before the main process has responded. */
  approveCard(meanwhile = () => {}): void {
    const [card, clerk] = [findAskedCard(this.state), this.clerk?.id];
    if (card === undefined) return;
    this.forget(card.command.requestId);
    meanwhile();
    this.dispatch({ type: 'card_paid', clerk: clerk!, sold: card.response });
  }

  /** Prints the finished sales that Messages lists, and perhaps taps *OK*. */
  readMessages(tapsOk: boolean): void {
    for (const { command, state, response } of this.state.actions) {
      if (response === null || state === 'asking' || command.requestId === toPendingSale(this.state.sale)?.id) continue;
      if (response.ok) this.find(command.requestId)!.printCount ||= 1;
      if (tapsOk) this.forget(command.requestId);
    }
  }

  private find(id: string): Request | undefined {
    return this.requests.find((request) => request.id === id);
  }

  private forget(id: string): void {
    this.find(id)!.isInOutbox = false;
    this.listActions();
  }

  private listActions(): void {
    const toAction = ({ id, order, response }: Request) =>
      makeAction(id, order, !response ? 'checking' : !response.ok ? 'refused' : usesCard(order.payment) ? 'asking' : 'done', response);
    if (this.clerk?.permissions.includes('sell'))
      this.dispatch({ type: 'actions', actions: this.requests.filter((request) => request.isInOutbox).map(toAction) });
  }

  private deliver({ id, clerk, response, isAwaited }: Request): void {
    if (isAwaited && response !== null) this.dispatch({ type: 'response', clerk, id, response });
  }

  private execute(effect: Effect): void {
    assert(this.clerk?.permissions.includes('sell'), `an effect happens while nobody sells: ${effect.type}`);
    const clerk = this.clerk!.id;
    if (effect.type === 'load')
      this.dispatch({
        type: 'restore',
        saved: { ...this.saved.checkout, ...(this.saved.clerk !== clerk && { pending: null, lastSaleId: null }) },
      });
    if (effect.type === 'save') this.saved = { checkout: checkoutStateSchema.parse(effect.saved), clerk };
    if (effect.type === 'acknowledge') this.forget(effect.id);
    if (effect.type === 'send') {
      assert.deepEqual(this.saved.checkout.pending, effect.pending, 'a sale is sent before it is saved');
      if (!this.find(effect.pending.id))
        this.requests.push({ ...effect.pending, clerk, response: null, isAwaited: false, isInOutbox: true, printCount: 0 });
      const request = this.find(effect.pending.id)!;
      assert(request.clerk === clerk && request.isInOutbox && !request.isAwaited, 'a sale is sent twice');
      request.isAwaited = true;
      this.deliver(request);
    }
    if (effect.type === 'print') {
      const request = this.find(effect.sale)!;
      assert(usesCard(request.order.payment) ? !request.isInOutbox : request.clerk === clerk, 'an unpaid sale or a colleague’s is printed');
      if (!effect.isLate || request.printCount === 0) request.printCount += 1;
    }
  }
}
