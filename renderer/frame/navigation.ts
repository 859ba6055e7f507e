// Where each clerk is: their screen, and the dialogs that may lie over any screen.

import { useMemo } from 'react';
import { createStore } from 'zustand/vanilla';
import { activeClerk, hasAccess, PRINT_ACCESS } from '../../shared/api/access';
import type { TraceTopic } from '../../shared/commands/site/trace';
import { localized } from '../../shared/i18n/messages';
import { getCached, onResult, useView } from '../api/queries';
import { toast } from '../features/feedback/Toast';
import type { Flow } from '../kiosks/flows/flow';
import type { Screens } from '../sell/checkout/store';
import { messageError } from '../ui/errors';
import { useSelect } from '../ui/select';
import { findAllowedPage, type Page } from './screens';

interface Place {
  /** Null until somebody has chosen one. */
  readonly page: Page | null;
  /** What the Protocol screen opens on. */
  readonly traceTopic: TraceTopic | null;
  readonly flow: Flow | null;
  readonly saleToPrint: string | null;
  readonly showsMessages: boolean;
  readonly showsIncidents: boolean;
  readonly permissions: string;
}

const FIRST_PLACE: Place = {
  page: null,
  traceTopic: null,
  flow: null,
  saleToPrint: null,
  showsMessages: false,
  showsIncidents: false,
  permissions: '',
};

/** `clerk` is the one who is signed in, or was last. */
const store = createStore(() => ({ clerk: '', places: new Map([['', FIRST_PLACE]]) }));

function show(clerk: string, change: Partial<Place>): void {
  store.setState(({ places }) => ({ places: new Map(places).set(clerk, { ...places.get(clerk)!, ...change }) }));
}

/**
 * Lets clerks return to the place that they left. At their first sign-in they get their predecessor's screen, so that a kiosk at the gate
 * stays there. Their dialogs close if their permissions change. Returns a function that ends this.
 */
export function startNavigation(): () => void {
  store.setState(store.getInitialState());
  return onResult('view', ({ session }) => {
    const [active, { clerk, places }] = [activeClerk(session), store.getState()];
    if (active === null) return;
    const [own, permissions] = [places.get(active.id), active.permissions.join()];
    if (own?.permissions !== permissions) show(active.id, { ...FIRST_PLACE, page: (own ?? places.get(clerk)!).page, permissions });
    if (active.id !== clerk) store.setState({ clerk: active.id });
  });
}

export function getRequestedPage({ page }: Place): Page {
  return page ?? 'sell';
}

export const CHECKOUT_SCREENS: Screens = {
  show,
  showsSell: (clerk) => findAllowedPage(getCached('view')!.session, getRequestedPage(store.getState().places.get(clerk)!)) === 'sell',
};

export function usePlace<T>(select: (place: Place) => T): T {
  return useSelect(store, ({ clerk, places }) => select(places.get(clerk)!));
}

/** Returns the page on screen, or undefined if the clerk may use none. */
export function usePage(): Page | undefined {
  const requested = usePlace(getRequestedPage);
  return useView(({ session }) => findAllowedPage(session, requested));
}

/** Returns the ways to move. They don't change, and move their own clerk even if they are called after a lock. */
export function useNavigation() {
  const clerk = useSelect(store, (state) => state.clerk);
  return useMemo(
    () => ({
      show: (change: Partial<Place>) => show(clerk, change),
      onNavigate: (page: Page) => show(clerk, { page, ...(page !== 'protocol' && { traceTopic: null }) }),
      onTrace: (traceTopic: TraceTopic) => show(clerk, { page: 'protocol', traceTopic }),
      onFlowChange: (flow: Flow | null) => show(clerk, { flow }),
      onPrint: (saleToPrint: string) =>
        hasAccess(getCached('view')!.session, PRINT_ACCESS)
          ? show(clerk, { saleToPrint })
          : toast(messageError(localized('no_permission'))),
    }),
    [clerk],
  );
}
