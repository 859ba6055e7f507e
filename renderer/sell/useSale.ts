import { useCallback, useRef, useState } from 'react';
import type { KioskId, Slot } from '../../shared/ballot';
import type { KioskOnScreen, KioskView, SaleView } from '../../shared/service';
import type { Order, PendingSale } from '../../shared/till';
import { isAlone } from '../common/alone';
import { bridge, unwrap } from '../common/bridge';
import { useEffect } from '../common/effects';
import { play } from '../common/sound';
import { toast } from '../common/Toast';
import { agreementOf } from '../kiosks/standing';
import { messages } from '../messages';
import { afterAnswer, afterCancel, afterChange, mayBegin, pendingOf, resumed, type SaleState, soldOf, withCancel } from './sale';
import { keepTill, rememberedTill } from './tillMemory';

/** Interval for repeating a sale without an answer. It always has the same request id. */
const ASK_AGAIN_MS = 1_000;

export interface Sale {
  readonly state: SaleState;
  /** The kiosks that have reported the last sale, also if they are offline now. */
  readonly agreed: readonly KioskId[];
  begin(order: Order): void;
  /** Cancels the sale in progress. The log decides whether it was sold. */
  cancelSale(): void;
  dismiss(): void;
  /** The last request that left the screen before its outcome was known. */
  readonly leftOpen: string | null;
  /** A refusal came while the next order was typed. It stays until the clerk has seen it. */
  readonly unseen: boolean;
  /** The last sale was undone here, so this clerk gives the money back. */
  readonly undoneHere: boolean;
  /** Undoes a sale without a reason. Resolves with the sale if that takes a reason or a manager. */
  undo(sale: string): Promise<SaleView | null>;
}

/**
 * The current sale: one at a time per window. After a reload it continues.
 * @param ordering the next order is being typed
 * @param printVersion changes with the print queue
 */
export function useSale(view: KioskView, ordering: boolean, printVersion: number | undefined): Sale {
  const { kiosks, applied } = view;
  const kiosk = view.kiosk.id;
  const alone = isAlone(view);
  const [state, setState] = useState(() => resumed(rememberedTill().pending));
  const busy = useRef(!mayBegin(state));

  // The last sale also stays visible after a reload.
  useEffect(() => {
    const { last } = rememberedTill();
    if (last === null) return;
    unwrap(bridge.sale(last)).then(
      (sale) => {
        if (sale?.status !== 'live') return;
        const shown: SaleState = { kind: 'sold', sold: soldOf(sale), fresh: false, printed: false };
        setState((old) => (old.kind === 'idle' ? afterChange(shown, sale) : old));
      },
      () => undefined,
    );
  }, []);

  const sold = state.kind === 'sold' ? state.sold.sale : null;
  // biome-ignore lint/correctness/useExhaustiveDependencies: each entry of the log, and each page printed alone, may have changed it
  useEffect(() => {
    if (sold === null) return;
    unwrap(bridge.sale(sold)).then(
      (sale) => {
        if (sale !== null) setState((old) => afterChange(old, sale));
      },
      () => undefined,
    );
  }, [sold, applied, alone && printVersion]);

  // Alone, a cancel gets no answer. Once the kiosk has taken it, the list of open sales follows it, and the next sale can begin.
  const [leftOpen, setLeftOpen] = useState<string | null>(null);
  const saved =
    alone && state.kind === 'cancelling' && view.pending.some(({ requestId }) => requestId === state.cancel) ? state.pending : null;
  useEffect(() => {
    if (saved === null) return;
    const { kind } = saved.order.payment;
    toast(messages.reserve.cancelled + (kind === 'card' || kind === 'split' ? ` ${messages.payment.charged}` : ''));
    setLeftOpen(saved.id);
    setState({ kind: 'idle' });
  }, [saved]);

  const heard = state.kind === 'sold' && state.fresh ? 'good' : state.kind === 'refused' ? 'refused' : null;
  useEffect(() => {
    if (heard !== null) play(heard);
  }, [heard]);

  const [unseen, setUnseen] = useState<SaleState | null>(null);
  // biome-ignore lint/correctness/useExhaustiveDependencies: only what was typed when the answer came counts
  useEffect(() => {
    if (state.kind === 'refused' && ordering) setUnseen(state);
  }, [state]);

  const undoing = useRef(false);
  const [undone, setUndone] = useState<string | null>(null);
  const undo = useCallback(
    async (id: string) => {
      if (undoing.current) return null;
      // The dialog for refunds says that this has to wait.
      if (alone) return unwrap(bridge.sale(id)).catch(() => null);
      undoing.current = true;
      setUndone(id);
      const answer = await unwrap(bridge.execute({ op: 'void', sale: id, undo: true })).catch(() => null);
      undoing.current = false;
      if (answer?.ok) return null;
      // Without an answer it may still be undone.
      if (answer !== null && answer.reason !== 'timeout') setUndone(null);
      const left = await unwrap(bridge.sale(id)).catch(() => null);
      return left?.status === 'live' ? left : null;
    },
    [alone],
  );

  const ask = useCallback(async ({ id, order }: PendingSale) => {
    const items = order.items.map(({ event, category, n }) => ({ event, category, n }));
    const answer = await unwrap(bridge.execute({ op: 'buy', id, ...order, items })).catch(() => null);
    setState((old) => afterAnswer(old, id, answer));
  }, []);

  const askToCancel = useCallback(async (id: string, cancel: string) => {
    const answer = await unwrap(bridge.execute({ op: 'cancel', id: cancel, target: id })).catch(() => null);
    setState((old) => afterCancel(old, cancel, answer));
  }, []);

  useEffect(() => {
    keepTill({ pending: pendingOf(state), ...(state.kind === 'sold' ? { last: state.sold.sale } : {}) });
    busy.current = !mayBegin(state);
    if (state.kind !== 'checking' && state.kind !== 'cancelling') return undefined;
    // Each new state object restarts the timer.
    const again = () => (state.kind === 'checking' ? ask(state.pending) : askToCancel(state.pending.id, state.cancel));
    const timer = setTimeout(() => void again(), ASK_AGAIN_MS);
    return () => clearTimeout(timer);
  }, [state, ask, askToCancel]);

  const begin = useCallback(
    (order: Order) => {
      // A second tap before the screen has changed must not sell again.
      if (busy.current) return;
      busy.current = true;
      const pending: PendingSale = { id: `w${kiosk}-${crypto.randomUUID()}`, order };
      // Save the sale before sending it: after a crash the page must not forget it.
      keepTill({ pending, last: null });
      setState({ kind: 'selling', pending });
      void ask(pending);
    },
    [kiosk, ask],
  );

  const cancelSale = useCallback(() => {
    if (state.kind !== 'checking') return;
    const { pending } = state;
    const cancel = `w${kiosk}-${crypto.randomUUID()}`;
    keepTill({ pending: { ...pending, cancel } });
    setState((old) => withCancel(old, cancel));
    void askToCancel(pending.id, cancel);
  }, [kiosk, state, askToCancel]);

  const dismiss = useCallback(() => setState((old) => (mayBegin(old) ? { kind: 'idle' } : old)), []);
  const undoneHere = state.kind === 'undone' && state.sold.sale === undone;
  const agreed = useAgreed(kiosks, state.kind === 'sold' ? state.sold.slot : null);
  return { state, agreed, begin, cancelSale, dismiss, leftOpen, unseen: unseen === state, undoneHere, undo };
}

function useAgreed(kiosks: readonly KioskOnScreen[], slot: Slot | null): readonly KioskId[] {
  const [seen, setSeen] = useState<{ readonly slot: Slot; readonly ids: readonly KioskId[] }>();
  if (slot === null) return [];
  const ids = seen?.slot === slot ? seen.ids : [];
  const fresh = kiosks.filter((kiosk) => agreementOf(kiosk, slot) === 'has' && !ids.includes(kiosk.id));
  if (fresh.length > 0) setSeen({ slot, ids: [...ids, ...fresh.map(({ id }) => id)] });
  return ids;
}
