import type { z } from 'zod';
import { type Access, hasAccess, MANAGER_PERMISSIONS, PRINT_ACCESS } from '../../../../shared/api/access';
import { type CheckoutState, checkoutStateSchema } from '../../../../shared/api/checkout';
import { EMPTY_CHECKOUT } from '../../../../shared/api/defaults';
import type { RouteTable, WindowMode } from '../../../../shared/api/ipc';
import type { KioskView } from '../../../../shared/api/service';
import { type Settings, settingsSchema } from '../../../../shared/api/settings';
import type { Hold } from '../../../../shared/domain/events/events';
import { selectLeftovers } from '../../../../shared/readiness/leftovers';
import type { RunningKiosk } from '../../kiosk';
import { noArgument, route } from '../router';
import type { SettingsFile } from '../settings';
import { requireLog } from './access';

const SETTING_ACCESS: Readonly<Record<keyof Settings, Access>> = {
  language: 'anyone',
  theme: 'anyone',
  textSize: 'anyone',
  sound: 'clerk',
  lockMinutes: ['clerks'],
  printsAtOnce: PRINT_ACCESS,
  gate: ['admit'],
};
const singleSettingSchema = settingsSchema
  .partial()
  .refine((change) => Object.keys(change).length === 1 && !Object.values(change).includes(undefined), 'change one setting') as z.ZodType<
  Partial<Settings>
>;

/** The routes that the page needs for its first render. They are served while the kiosk is still starting. */
export function createStartupRoutes(
  { service, session, updater }: Pick<RunningKiosk, 'service' | 'session' | 'updater'>,
  settings: SettingsFile,
  mode: WindowMode,
) {
  let savedCheckout = { checkout: EMPTY_CHECKOUT, clerk: '' };
  return {
    view: route('anyone', noArgument, () => redact(service.view())),
    windowMode: route('anyone', noArgument, () => mode),
    settings: route('anyone', noArgument, () => settings.get()),
    setSetting: route(
      (change) => {
        const access = SETTING_ACCESS[Object.keys(change)[0] as keyof Settings];
        return 'lockMinutes' in change ? requireLog(session, access) : access;
      },
      singleSettingSchema,
      (change) => settings.set({ ...settings.get(), ...change }),
    ),
    /**
     * Returns the saved checkout state. If another clerk saved it, the cart is kept, but the pending sale and the last completed sale
     * are left out.
     */
    checkout: route(
      ['sell'],
      noArgument,
      (): CheckoutState =>
        savedCheckout.clerk === session.clerk?.id ? savedCheckout.checkout : { ...savedCheckout.checkout, pending: null, lastSaleId: null },
    ),
    saveCheckout: route(['sell'], checkoutStateSchema, (checkout) => {
      savedCheckout = { checkout, clerk: session.clerk!.id };
      updater.hasCart = checkout.cart.length > 0 || checkout.pending !== null;
    }),
  } satisfies RouteTable;
}

/** Leaves out what the current session may not see: customers' names, the open shift, pending requests, leftovers and incidents. */
function redact(view: KioskView): KioskView {
  const { session, events, pending } = view;
  const hideName = (hold: Hold) => ({ ...hold, for: '' });
  return {
    ...view,
    events: hasAccess(session, ['sell'])
      ? events
      : events.map(({ holds, lostHolds, ...event }) => ({
          ...event,
          ...(holds && { holds: holds.map(hideName) }),
          ...(lostHolds && { lostHolds: lostHolds.map(hideName) }),
        })),
    session: hasAccess(session, 'clerk') ? session : { ...session, shift: null },
    pending: hasAccess(session, ['kiosks']) ? pending : [],
    leftovers: selectLeftovers(view),
    incidents: hasAccess(session, MANAGER_PERMISSIONS) ? view.incidents : [],
  };
}
