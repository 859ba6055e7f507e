import { useRef } from 'react';
import { hasAccess } from '../../shared/api/access';
import { type ActionView, type CardAnswer, type CardView, isAsked } from '../../shared/api/actions';
import type { CommandView } from '../../shared/api/log';
import type { KioskView } from '../../shared/api/service';
import type { BuyResponse } from '../../shared/commands/buy';
import type { Payment } from '../../shared/domain/payment';
import { call, send } from '../api/call';
import { queryClient } from '../api/queries';
import { newRequestId, useDelayedActions } from '../features/actions/useAction';
import { toast } from '../features/feedback/Toast';
import { messages } from '../messages';
import { type DisplayError, refusalError, toDisplayError } from '../ui/errors';
import { useOnChange } from '../ui/Kept';

/** A sale that is made, and whose customer is at the card terminal. */
export interface CardSale extends ActionView {
  readonly command: CommandView<'buy'>;
  readonly response: BuyResponse;
  readonly quote: NonNullable<ActionView['quote']>;
  readonly card: CardView;
  readonly answers: readonly CardAnswer[];
}

/** The clerk's answers. Each resolves with an error if it was not taken, and the question then stays. */
export type CardAnswers = ReturnType<typeof useCardSale>['answers'];

interface CardListeners {
  /** The customer has paid, by card or in cash. */
  readonly onPaid: (sale: BuyResponse) => void;
  /** The log has taken the tickets back. It is not called if the kiosk was offline, because the clerk has gone on by then. */
  readonly onCancelled: (requestId: string) => void;
}

/** Returns the card sale to ask about, or null. The outbox keeps it, whoever has made it and whenever. */
export function useCardSale(view: KioskView, { onPaid, onCancelled }: CardListeners) {
  const actions = useDelayedActions();
  const cancelledId = useRef<string>(null);
  /** The sale whose cancellation the clerk has stopped waiting for. */
  const waitingId = useRef<string>(null);
  const isCancelSaved = actions.some(({ command, state }) => command.requestId === cancelledId.current && state === 'cancelling');
  const offlineCancellation = isCancelSaved && view.connection !== 'selling' ? cancelledId.current : null;
  useOnChange(offlineCancellation, () => {
    if (offlineCancellation === null) return;
    waitingId.current = offlineCancellation;
    toast(messages.payment.cancelSaved);
  });
  const answers = {
    /** *Approved*, *Cash taken*, or *OK* after a refund. */
    acknowledge: ({ command, state, response, card }: CardSale): Promise<DisplayError | null> =>
      call('acknowledge', { id: command.requestId, taken: card.owed }).then((remaining) => {
        queryClient.setQueryData(['actions'], remaining);
        if (state !== 'refunded') onPaid({ ...response, payment: card.payment });
        return null;
      }, toDisplayError),
    async payCash({ response: { sale } }: CardSale, payment: Payment) {
      const response = await send({ op: 'payment', sale, payment, id: newRequestId() });
      return response.ok ? null : refusalError(response);
    },
    async cancel({ command }: CardSale) {
      cancelledId.current = command.requestId;
      const response = await send({ op: 'cancel', target: command.requestId, id: newRequestId() });
      if (response.ok && waitingId.current !== command.requestId) onCancelled(command.requestId);
      return response.ok ? null : refusalError(response);
    },
  };
  const questions = hasAccess(view.session, ['sell']) ? actions.filter((action): action is CardSale => isAsked(action)) : [];
  // A sale that goes through late must not take the place of the one whose customer is at the terminal.
  const shownId = useRef<string>(undefined);
  const sale = questions.find(({ command }) => command.requestId === shownId.current) ?? questions.at(-1) ?? null;
  shownId.current = sale?.command.requestId;
  return { sale, answers };
}
