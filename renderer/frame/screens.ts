import { type Access, allows, PRINT_ACCESS, SALES_ACCESS } from '../../shared/api/access';
import type { SessionView } from '../../shared/api/session';

/** The screens in their order, and who sees each. The main process checks every call nevertheless. */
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
export const SCREENS = Object.keys(ACCESS) as readonly Screen[];

/** The screens that the clerk at the window may use. */
export function screensFor(session: Pick<SessionView, 'state' | 'clerk'>): readonly Screen[] {
  return SCREENS.filter((screen) => allows(session, ACCESS[screen]));
}
