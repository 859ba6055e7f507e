// The checkout's driver: it holds the state, feeds the reducer, and executes its effects, whichever screen is shown.

import { QueryObserver } from '@tanstack/react-query';
import { createStore } from 'zustand/vanilla';
import type { KioskView } from '../../../shared/api/service';
import { MINUTE_MS } from '../../../shared/constants';
import { call, notify, send } from '../../api/call';
import { CHECK_INTERVAL_MS, getSiteTime } from '../../api/clock';
import { getCached, onResult, queryClient, routeQuery } from '../../api/queries';
import { currentSettings } from '../../api/useSettings';
import { acknowledge, newRequestId, setWatch, waitForInput } from '../../features/actions/useAction';
import { playSound } from '../../features/feedback/sound';
import { toast } from '../../features/feedback/Toast';
import { messages } from '../../messages';
import { isDialogOpen } from '../../ui/Dialog';
import { refusalError } from '../../ui/errors';
import { formatMoney } from '../../ui/format';
import { useSelect } from '../../ui/select';
import { toBuyRequest } from '../cart';
import { findLastSaleId, toPendingSale } from '../saleState';
import { type DisabledReason, describeDisabledReason, findDisabledReason } from '../sellCheck';
import type { CheckoutEvent, Effect } from './events';
import { createCheckout, step } from './reducer';
import { type Checkout, findSelected, showsCart } from './state';

/** What the checkout needs of the screens around it. Each clerk has their own. */
export interface Screens {
  showsSell(clerk: string): boolean;
  show(clerk: string, what: { readonly page: 'sell' } | { readonly saleToPrint: string }): void;
}

const store = createStore<Checkout | null>(() => null);
let screens: Screens;

/** Returns the part of the checkout that a component shows; see `useSelect`. */
export function useCheckout<T>(select: (state: Checkout) => T): T {
  return useSelect(store, (state) => select(state!));
}

export function dispatch(event: CheckoutEvent): void {
  const before = store.getState() ?? (event.type === 'view' ? createCheckout(event.view) : null);
  if (before === null) return;
  const [state, ...effects] = step(before, event);
  store.setState(state, true);
  for (const effect of effects) execute(effect, state.clerk!);
}

/** The demo's *Buy*: sells the cart, or else one ticket at the selected price. Returns why it can't, or null. */
export function sellNow(): DisabledReason | null {
  const { event, offer } = findSelected(store.getState()!);
  if (event && offer && findDisabledReason(store.getState()!) === 'no_quantity')
    dispatch({ type: 'add_one', price: { event: event.id, category: offer.id } });
  const reason = findDisabledReason(store.getState()!);
  if (reason === null) dispatch({ type: 'sell', id: newRequestId() });
  // The last sale's "Sold" would look like the answer.
  else if (store.getState()!.sale.kind === 'sold') dispatch({ type: 'dismiss' });
  return reason;
}

/** Puts the reason that `sellNow` has just returned into words. The function follows the language. */
export function explainUnsold(reason: DisabledReason): () => string {
  const state = store.getState()!;
  return () => describeDisabledReason(reason, state);
}

/** Whether the Sell screen would show the result of this sale. */
export function showsResult(id: string): boolean {
  const state = store.getState()!;
  return 'sold' in state.sale && state.sale.sold.sale === id && !showsCart(state);
}

/** Connects the checkout to the kiosk and the clock. Call it before the first view arrives. Returns a function that ends it. */
export function startCheckout(ownScreens: Screens): () => void {
  screens = ownScreens;
  store.setState(null, true);
  const saleQuery = (id: string | null) => ({ ...routeQuery('sale', id ?? ''), enabled: id !== null });
  const lastSale = new QueryObserver(queryClient, saleQuery(null));
  const onSale = ({ data: sale } = lastSale.getCurrentResult()) => sale && dispatch({ type: 'sale_changed', sale });
  const onView = (view: KioskView) => dispatch({ type: 'view', view, now: getSiteTime() });
  const timer = setInterval(() => {
    const state = store.getState();
    if (state !== null && Math.floor(state.now / MINUTE_MS) !== Math.floor(getSiteTime() / MINUTE_MS)) onView(state.view);
  }, CHECK_INTERVAL_MS);
  const stops = [
    () => clearInterval(timer),
    onResult('view', onView),
    onResult('actions', ({ actions }) => {
      dispatch({ type: 'actions', actions });
      onSale();
    }),
    lastSale.subscribe(() => queueMicrotask(onSale)),
    store.subscribe((state, before) => {
      if (state === null || (state.sale === before?.sale && state.view.session === before.view.session)) return;
      setWatch('checkout', toPendingSale(state.sale)?.id);
      lastSale.setOptions(saleQuery(findLastSaleId(state.sale)));
    }),
  ];
  return () => {
    for (const stop of stops) stop();
  };
}

function execute(effect: Effect, clerk: string): unknown {
  // Whatever is shown waits for React's own microtask, because the clerk's screens may be just returning from a lock.
  const afterRender = queueMicrotask;
  const money = (cents: number) => formatMoney(cents, store.getState()!.view.site.currency);
  switch (effect.type) {
    case 'load':
      // A change of session cancels the query, and the next seller loads again.
      return queryClient.fetchQuery({ ...routeQuery('checkout'), retry: true }).then(
        (saved) => dispatch({ type: 'restore', saved }),
        () => undefined,
      );
    case 'save':
      return notify('saveCheckout', effect.saved);
    case 'send':
      return send(toBuyRequest(effect.pending)).then((response) => dispatch({ type: 'response', clerk, id: effect.pending.id, response }));
    case 'acknowledge':
      return acknowledge(effect.id, effect.wasDelayed ? waitForInput() : undefined);
    case 'print':
      return print(effect.sale, effect.isLate, clerk);
    case 'sound':
      return playSound(effect.sound);
    case 'show_refusal':
      if (screens.showsSell(clerk)) return;
      // Going to Sell would lose an open dialog.
      return afterRender(() => (isDialogOpen() ? toast(refusalError(effect.refusal)) : screens.show(clerk, { page: 'sell' })));
    case 'show_change':
      if (screens.showsSell(clerk) && showsResult(effect.sold.sale)) return;
      return afterRender(() => toast(messages.payment.change(money(effect.sold.payment.change)), { stays: true }));
    case 'show_cancelled': {
      const { payment, reserve } = messages;
      const { cash, waiting } = effect;
      const texts = [
        cash > 0 && payment.cashBack(money(cash)),
        waiting && { card: payment.cancelSaved, pending: reserve.cancelled }[waiting],
      ];
      return afterRender(() => toast(texts.filter(Boolean).join(' '), { stays: cash > 0 }));
    }
  }
}

/** Prints a sale's tickets. If printing at once is off or fails, it opens the print dialog instead. */
async function print(sale: string, isLate: boolean, clerk: string): Promise<void> {
  try {
    if (isLate && !(await isUnprinted(sale))) return;
    if (!currentSettings().printsAtOnce) return screens.show(clerk, { saleToPrint: sale });
    await call('print', { sale, ...(getCached('printQueue') ?? (await call('printQueue'))).choice });
  } catch {
    screens.show(clerk, { saleToPrint: sale });
  } finally {
    dispatch({ type: 'print_started', clerk, sale });
  }
}

async function isUnprinted(id: string): Promise<boolean> {
  const [sale, { jobs }] = await Promise.all([call('sale', id), call('printQueue')]);
  const isQueued = jobs.some((job) => job.sale === id && job.kind === 'tickets');
  return sale?.status === 'live' && !isQueued && sale.items.every(({ printed }) => printed.every((count) => count === 0));
}
