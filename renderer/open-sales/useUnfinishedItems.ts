import { useState } from 'react';
import { hasAccess, PRINT_ACCESS } from '../../shared/api/access';
import { ACTION_STATES, type ActionView, isAsked } from '../../shared/api/actions';
import type { RemoteSale } from '../../shared/api/ipc';
import type { KioskView, SaleRef } from '../../shared/api/service';
import { routeQuery, useQuery } from '../api/queries';
import { useUnwatchedActions } from '../features/actions/useAction';

export interface UnfinishedItems {
  readonly actions: readonly ActionView[];
  readonly unprinted: readonly SaleRef[];
  /** Unprinted sales that other kiosks made. */
  readonly remoteSales: readonly RemoteSale[];
}

/** Returns the delayed actions that are not shown on any screen, and all unprinted sales except `printingSale`. */
export function useUnfinishedItems({ session }: KioskView, printingSale: string | null): UnfinishedItems {
  const [mayPrint, isSeller] = [hasAccess(session, PRINT_ACCESS), hasAccess(session, ['sell'])];
  // A seller has the question of a card sale on the screen.
  const actions = useUnwatchedActions().filter((action) => !isSeller || !isAsked(action));
  const { unprinted = [], remoteSales = [] } = useQuery({ ...routeQuery('openSales'), enabled: mayPrint }).data ?? {};
  return {
    actions,
    unprinted: unprinted.filter(
      ({ sale, requestId }) => sale !== printingSale && !actions.some(({ command }) => command.requestId === requestId),
    ),
    remoteSales: remoteSales.filter(({ sale }) => sale !== printingSale),
  };
}

/**
 * Returns whether the Messages dialog is open, and a setter. The dialog opens automatically when a delayed action finishes, unless the
 * clerk cancelled that action.
 */
export function useMessagesDialog(actions: readonly ActionView[]): readonly [boolean, (open: boolean) => void] {
  const [isOpen, setIsOpen] = useState(false);
  const [seenIds, setSeenIds] = useState<readonly string[]>([]);
  const finishedIds = actions
    .filter(
      ({ command, state, response }) =>
        !ACTION_STATES[state].isOpen &&
        response !== null &&
        (response.ok || response.reason !== (command.op === 'buy' ? 'cancelled' : 'withdrawn')),
    )
    .map(({ command }) => command.requestId);
  const setOpen = (open: boolean) => {
    setIsOpen(open);
    setSeenIds(finishedIds);
  };
  return [isOpen || finishedIds.some((id) => !seenIds.includes(id)), setOpen];
}
