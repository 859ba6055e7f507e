import { type ReactNode, useRef, useState } from 'react';
import type { KioskOnScreen, KioskView } from '../../shared/api/service';
import type { Order, PendingSale } from '../../shared/api/till';
import type { KioskId, Slot } from '../../shared/ballot';
import { useSaleView } from '../api/queries';
import { newRequestId, useAction } from '../api/useAction';
import { isOffline } from '../features/offline';
import { replicationState } from '../features/standing';
import { refundedText } from '../features/VoidDialog';
import { messages } from '../messages';
import { useEffect } from '../ui/effects';
import { refusalFault } from '../ui/Fault';
import { play } from '../ui/sound';
import { toast } from '../ui/Toast';
import { afterChange, afterResponse, mayBegin, type SaleState, toPendingSale, toSold } from './sale';
import { keepTill, rememberedTill } from './tillMemory';

export interface Sale {
  readonly state: SaleState;
  /** The kiosks that have reported the last sale, also if they are offline now. */
  readonly agreed: readonly KioskId[];
  begin(order: Order): void;
  /** Cancels the sale in progress. The log decides whether it was sold. */
  cancelSale(): void;
  dismiss(): void;
  /** A refusal came while the next order was typed. It stays until the clerk has seen it. */
  readonly unseen: boolean;
  /** The last sale was undone here, so this clerk gives the money back. */
  readonly undoneHere: boolean;
  /** Undoes a sale without a reason. Resolves with true if that was not possible and the refund dialog should open. */
  undo(sale: string): Promise<boolean>;
  /** Says "Checking" while an undo is delayed. */
  readonly dialog: ReactNode;
}

/**
 * The current sale: one at a time per window. After a reload it continues.
 * @param ordering the next order is being typed
 */
export function useSale(view: KioskView, ordering: boolean): Sale {
  const [buy, cancel, refund] = [useAction(), useAction(), useAction()];
  const [{ pending: resumed, last }] = useState(rememberedTill);
  /** Null at first, unless a sale is resumed. While it is null, the last sale from before the reload or lock is looked up. */
  const [saved, setState] = useState<SaleState | null>(resumed && { kind: 'selling', pending: resumed });

  const current = useSaleView(saved === null ? last : saved.kind === 'sold' ? saved.sold.sale : null);
  if (saved === null && current?.status === 'live') setState({ kind: 'sold', sold: toSold(current), fresh: false, printed: false });
  if (saved !== null && current !== null && afterChange(saved, current) !== saved) setState(afterChange(saved, current));
  const state: SaleState =
    saved?.kind === 'selling' && buy.delayed !== null
      ? { ...saved, kind: buy.delayed.cancelling ? 'cancelling' : 'checking' }
      : (saved ?? { kind: 'idle' });

  const enter = (next: SaleState) => {
    keepTill({ pending: toPendingSale(next), last: next.kind === 'sold' ? next.sold.sale : null });
    setState(next);
  };
  const sell = async (pending: PendingSale) => {
    enter({ kind: 'selling', pending });
    const items = pending.order.items.map(({ event, category, n }) => ({ event, category, n }));
    const response = await buy.run({ op: 'buy', id: pending.id, ...pending.order, items });
    if (response !== null) enter(afterResponse(pending, response));
  };
  // biome-ignore lint/correctness/useExhaustiveDependencies: once, with the same request id
  useEffect(() => {
    if (resumed !== null) void sell(resumed);
  }, []);

  // Offline, a cancellation gets no response. Once it is saved, the sale moves to Messages, and the next one can begin.
  const abandoned = isOffline(view) && state.kind === 'cancelling' ? state.pending : null;
  // biome-ignore lint/correctness/useExhaustiveDependencies: once for each sale
  useEffect(() => {
    if (abandoned === null) return;
    const { kind } = abandoned.order.payment;
    toast(messages.reserve.cancelled + (kind === 'card' || kind === 'split' ? ` ${messages.payment.charged}` : ''));
    buy.detach();
    enter({ kind: 'idle' });
  }, [abandoned]);

  const heard = state.kind === 'sold' && state.fresh ? 'good' : state.kind === 'refused' ? 'refused' : null;
  useEffect(() => {
    if (heard !== null) play(heard);
  }, [heard]);

  const [unseen, setUnseen] = useState<SaleState | null>(null);
  // biome-ignore lint/correctness/useExhaustiveDependencies: only what was typed when the answer came counts
  useEffect(() => {
    if (saved?.kind === 'refused' && ordering) setUnseen(saved);
  }, [saved]);

  const [undone, setUndone] = useState<string | null>(null);
  /** The sale in the result panel. */
  const shown = useRef<string>(undefined);
  shown.current = 'sold' in state && !ordering ? state.sold.sale : undefined;
  return {
    state,
    agreed: useAgreed(view.kiosks, state.kind === 'sold' ? state.sold.slot : null),
    unseen: unseen === state,
    undoneHere: state.kind === 'undone' && state.sold.sale === undone,
    dialog: refund.dialog,
    begin(order) {
      // A second tap before the screen has changed must not sell again.
      if (rememberedTill().pending === null) void sell({ id: newRequestId(), order });
    },
    cancelSale() {
      if (state.kind === 'checking')
        void cancel
          .run({ op: 'cancel', target: state.pending.id })
          .then((response) => response?.ok === false && toast(refusalFault(response)));
    },
    dismiss: () => mayBegin(state) && enter({ kind: 'idle' }),
    async undo(sale) {
      // The dialog for refunds says that this has to wait.
      if (isOffline(view)) return true;
      const response = await refund.run({ op: 'void', sale, undo: true });
      if (!response?.ok || response.op !== 'void') return response?.ok === false && response.reason !== 'already_void';
      setUndone(sale);
      if (shown.current !== sale) toast(refundedText(response.refund.cash, response.refund.card, view.site.currency));
      return false;
    },
  };
}

function useAgreed(kiosks: readonly KioskOnScreen[], slot: Slot | null): readonly KioskId[] {
  const [seen, setSeen] = useState<{ readonly slot: Slot; readonly ids: readonly KioskId[] }>();
  if (slot === null) return [];
  const ids = seen?.slot === slot ? seen.ids : [];
  const fresh = kiosks.filter((kiosk) => replicationState(kiosk, slot) === 'has' && !ids.includes(kiosk.id));
  if (fresh.length > 0) setSeen({ slot, ids: [...ids, ...fresh.map(({ id }) => id)] });
  return ids;
}
