import { hasAccess } from '../../../shared/api/access';
import type { ActionView } from '../../../shared/api/actions';
import type { CheckoutState } from '../../../shared/api/checkout';
import type { KioskView } from '../../../shared/api/service';
import { getDayRange } from '../../../shared/domain/day';
import { getEventsWithLocalStock } from '../../features/stock/offline';
import { withPackages } from '../../features/stock/packages';
import { addHoldToStock, listEventsOnSale } from '../../features/stock/stock';
import { findLastSaleId, IDLE, isPending, toPendingSale, withAgreement } from '../saleState';
import { followCalendar, isMoved } from '../selection';
import { edit, forNextCustomer, resumeDraft } from './edit';
import type { CheckoutEvent } from './events';
import { applyOutcome, cancelCard, checkHold, followActions, followSale, sell, submit } from './sale';
import { type Checkout, type ClerkState, EMPTY_DRAFT, findSelected, isEmpty, listEvents, type Step, toDraft } from './state';

const NEW_CLERK: ClerkState = {
  selection: null,
  isTyping: false,
  cleared: null,
  beforeKeys: null,
  question: null,
  sale: IDLE,
  actions: [],
  askedCard: null,
  cancelledCard: null,
};

/** Returns the state of a page that has just loaded. Its first event must be `view`. */
export function createCheckout(view: KioskView): Checkout {
  const inputs = { view, now: 0, today: { from: 0, to: 0 }, events: [], calendar: [] };
  return { ...NEW_CLERK, ...inputs, isRestored: false, draft: EMPTY_DRAFT, waiting: [], clerk: null, absent: [] };
}

/** Takes the checkout through one event. It does no I/O and reads no clock. All effects are those of the clerk who is then selling. */
export function step(before: Checkout, event: CheckoutEvent): Step {
  const [next, ...effects] = reduce(before, event);
  if (next === before) return [next, ...effects];
  const stocked = next.draft.hold === before.draft.hold ? next : withStock(next);
  const question = next.question?.kind === 'undo' && next.question.sale !== findLastSaleId(next.sale) ? null : next.question;
  const state = { ...stocked, question, selection: settleSelection(stocked), sale: withAgreement(next.sale, next.view.kiosks) };
  const [pending, lastSaleId] = [toPendingSale(state.sale), findLastSaleId(state.sale)];
  const isSaved =
    state.clerk === before.clerk &&
    state.draft === before.draft &&
    (state.sale.kind === 'refused') === (before.sale.kind === 'refused') &&
    pending === toPendingSale(before.sale) &&
    lastSaleId === findLastSaleId(before.sale);
  if (isSaved || state.clerk === null || !state.isRestored) return [state, ...effects];
  // A reload forgets a refusal, but not its order.
  const refused = [state, ...state.absent].flatMap(({ sale }) => (sale.kind === 'refused' ? toDraft(sale.pending) : []));
  // Saving comes first. After a reload, a sale that was sent is then resumed with its id, and one that was printed is not.
  return [state, { type: 'save', saved: { ...state.draft, waiting: [...state.waiting, ...refused], pending, lastSaleId } }, ...effects];
}

function reduce(state: Checkout, event: CheckoutEvent): Step {
  if (event.type === 'view') return andThen(applyView(state, event.view, event.now), followActions);
  if (event.type === 'actions') return followActions(applyActions(state, event.actions));
  // Only an `Outcome` names a clerk.
  if ('clerk' in event) {
    if (event.clerk === state.clerk) return applyOutcome(state, event, false);
    const absent = state.absent.map((other) => (other.clerk === event.clerk ? { ...other, outcomes: [...other.outcomes, event] } : other));
    return [{ ...state, absent }];
  }
  if (state.clerk === null) return [state];
  const { question, sale } = state;
  switch (event.type) {
    case 'restore':
      return state.isRestored ? [state] : andThen(restore(state, event.saved), followActions);
    case 'sell':
      return sell(state, event.id);
    case 'confirm':
      return question?.kind === event.kind ? (event.kind === 'typed' ? checkHold : submit)(state, question.pending) : [state];
    case 'name_guest':
      if (question?.kind !== 'guest') return [state];
      return submit(state, { ...question.pending, order: { ...question.pending.order, guest: event.guest } });
    case 'undone':
      return [
        'sold' in sale && sale.sold.sale === event.sale
          ? { ...state, sale: { kind: 'undone', sold: sale.sold, refund: event.refund } }
          : state,
      ];
    case 'cancel_card':
      return cancelCard(state, event.id);
    case 'sale_changed':
      return [followSale(state, event.sale)];
    default:
      return [edit(state, event)];
  }
}

function andThen([state, ...effects]: Step, next: (state: Checkout) => Step): Step {
  const [nextState, ...nextEffects] = next(state);
  return [nextState, ...effects, ...nextEffects];
}

function withStock(state: Checkout): Checkout {
  const { view, now, draft } = state;
  const local = getEventsWithLocalStock(view, now);
  return { ...state, calendar: listEventsOnSale(local, now), events: withPackages(addHoldToStock(local, draft.hold), view, now) };
}

/** The selection follows the calendar, but not in the middle of an order. */
function settleSelection(state: Checkout): Checkout['selection'] {
  const isFixed = state.draft.cart.length > 0 && findSelected(state).event !== undefined;
  return isFixed ? state.selection : followCalendar(state.selection, listEvents(state), state.now);
}

function applyView(before: Checkout, view: KioskView, now: number): Step {
  const isSameDay = now >= before.today.from && now < before.today.to && view.site.timeZone === before.view.site.timeZone;
  const today = isSameDay ? before.today : getDayRange(now, view.site.timeZone, 0);
  const state = leaveMovedEvent(before, withStock({ ...before, view, now, today }));
  const clerk = hasAccess(view.session, ['sell']) ? view.session.clerk!.id : null;
  if (!state.isRestored) return clerk === null ? [{ ...state, clerk }] : [{ ...state, clerk }, { type: 'load' }];
  if (clerk === state.clerk) return [state];
  const absent = state.clerk === null ? state.absent : [...state.absent, { ...state, absent: [], outcomes: [] }];
  const vacant = { ...state, ...NEW_CLERK, clerk: null, absent };
  return clerk === null ? [vacant] : enter(vacant, clerk);
}

/** Returns to the default event if the selected one has a new date, or the next customer would get tickets for that date. */
function leaveMovedEvent(before: Checkout, state: Checkout): Checkout {
  const mustLeave = state.draft.cart.length === 0 && isMoved(findSelected(before).event, findSelected(state).event);
  return mustLeave ? { ...state, selection: null } : state;
}

/** Gives a clerk the customer's draft, which a colleague may have changed or sold, and whatever has waited for that clerk. */
function enter(state: Checkout, clerk: string): Step {
  const { draft, absent } = state;
  const own = absent.find((other) => other.clerk === clerk);
  if (own === undefined) return [resumeDraft({ ...state, clerk }, draft)];
  const { selection, question, actions, askedCard } = own;
  // A refund that is named again might be paid again. A refusal says nothing of a cart that a colleague has changed.
  const isOutdated = own.sale.kind === 'undone' || (own.sale.kind === 'returned' && own.draft !== draft);
  const sale = isOutdated ? IDLE : isPending(own.sale) ? { ...own.sale, isResumed: true as const } : own.sale;
  const back = leaveMovedEvent(own, {
    ...state,
    clerk,
    selection,
    sale,
    actions,
    askedCard,
    absent: absent.filter((other) => other !== own),
  });
  const resumed = isEmpty(draft) ? forNextCustomer(back) : own.draft === draft ? { ...back, question } : resumeDraft(back, draft);
  return own.outcomes.reduce<Step>((last, outcome) => andThen(last, (next) => applyOutcome(next, outcome, true)), [resumed]);
}

/** If an absent clerk's pending sale leaves the outbox, a colleague has dealt with it, so it no longer waits. */
function applyActions(state: Checkout, actions: readonly ActionView[]): Checkout {
  const absent = state.absent.map((other) => {
    const isOwn = ({ command }: ActionView) => command.requestId === toPendingSale(other.sale)?.id;
    return state.actions.some(isOwn) && !actions.some(isOwn) ? { ...other, sale: IDLE } : other;
  });
  return { ...state, actions, absent };
}

function restore(state: Checkout, { pending, lastSaleId, waiting, ...draft }: CheckoutState): Step {
  const restored = resumeDraft({ ...state, waiting, isRestored: true }, draft);
  if (pending === null) return [{ ...restored, sale: { kind: 'idle', lastSaleId } }];
  return [
    { ...restored, sale: { kind: 'selling', pending, isResumed: true } },
    { type: 'send', pending },
  ];
}
