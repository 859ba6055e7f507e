import { type Access, hasAccess, PRINT_ACCESS, SALES_ACCESS } from '../../shared/api/access';
import type { SessionView } from '../../shared/api/session';

/** The screens in navigation order, with the access that each requires. The main process checks every call independently. */
const ACCESS = {
  sell: ['sell'],
  holds: ['sell'],
  sales: SALES_ACCESS,
  printing: PRINT_ACCESS,
  gate: ['admit'],
  shift: ['sell', 'reports'],
  reports: ['reports'],
  events: ['events'],
  clerks: ['clerks'],
  kiosks: ['kiosks'],
  log: ['kiosks'],
  console: ['kiosks'],
} as const satisfies Record<string, Access>;

export type Screen = keyof typeof ACCESS;
/** A screen, or the "Ready for tonight?" page. That page has no tab of its own, and is shown under the Kiosks tab. */
export type Page = Screen | 'ready';
export const SCREENS = Object.keys(ACCESS) as readonly Screen[];

export function screensFor(session: Pick<SessionView, 'state' | 'clerk'>): readonly Screen[] {
  return SCREENS.filter((screen) => hasAccess(session, ACCESS[screen]));
}
