import { useQuery } from '@tanstack/react-query';
import { useState } from 'react';
import type { ActionView } from '../../shared/api/actions';
import type { RemoteSale } from '../../shared/api/ipc';
import type { SaleRef } from '../../shared/api/service';
import { routeQuery } from '../api/queries';
import { useUnwatchedActions } from '../features/useAction';

export interface OpenSales {
  readonly actions: readonly ActionView[];
  readonly unprinted: readonly SaleRef[];
  readonly elsewhere: readonly RemoteSale[];
}

/**
 * What the clerk still has to deal with: delayed actions that no screen shows, and unprinted sales.
 * @param printing a sale that is being printed
 */
export function useOpenSales(mayPrint: boolean, printing: string | null): OpenSales {
  const actions = useUnwatchedActions();
  const { unprinted = [], elsewhere = [] } = useQuery({ ...routeQuery('openSales'), enabled: mayPrint }).data ?? {};
  return {
    actions,
    unprinted: unprinted.filter(
      ({ sale, requestId }) => sale !== printing && !actions.some(({ command }) => command.requestId === requestId),
    ),
    elsewhere: elsewhere.filter(({ sale }) => sale !== printing),
  };
}

/** Holds whether the Messages dialog is open. It opens by itself for each new outcome, unless the clerk has cancelled that action. */
export function useMessagesDialog(actions: readonly ActionView[]): readonly [boolean, (open: boolean) => void] {
  const [opened, setOpened] = useState(false);
  const [shown, setShown] = useState<readonly string[]>([]);
  const ended = actions
    .filter(
      ({ command, response }) =>
        response !== null && (response.ok || response.reason !== (command.op === 'buy' ? 'cancelled' : 'withdrawn')),
    )
    .map(({ command }) => command.requestId);
  const setOpen = (open: boolean) => {
    setOpened(open);
    setShown(ended);
  };
  return [opened || ended.some((id) => !shown.includes(id)), setOpen];
}
