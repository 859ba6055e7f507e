import { z } from 'zod';
import { startupSchema } from '../../../../shared/api/assistant';
import { CRASH_CAUSE_LENGTH_MAX } from '../../../../shared/api/crash';
import type { RouteTable } from '../../../../shared/api/ipc';
import { pageChoicesSchema } from '../../../../shared/domain/site/updates';
import { LANGUAGES } from '../../../../shared/i18n/languages';
import { getProgress } from '../../../lib/tasks';
import type { RouteDeps } from '../deps';
import { noArgument, route } from '../router';
import { approvalArgumentSchema, managerRoute } from './access';

/** The routes that describe, start, update and reset this machine. */
export function createMachineRoutes({ kiosk, desktop, lifecycle, log }: RouteDeps) {
  const { session } = kiosk;
  return {
    textSizes: route('anyone', noArgument, () => desktop.listTextSizes()),
    /** The cause is indented, so that no line of it looks like one of the kiosk's own. */
    logCrash: route('anyone', z.strictObject({ cause: z.string().max(CRASH_CAUSE_LENGTH_MAX) }), ({ cause }) =>
      log(`a screen has crashed (page_crashed): ${cause.replace(/\s*\n\s*/g, '\n    ')}`),
    ),
    /** What the kiosk is busy with. The page asks while it waits for another call. */
    progress: route('clerk', noArgument, getProgress),
    machine: route('clerk', noArgument, () => ({ isInstalled: lifecycle.isInstalled, addresses: kiosk.addresses })),
    startup: route(['kiosks'], noArgument, () => lifecycle.getStartup()),
    /** Full screen guards the exit, so this needs the same PIN. */
    setStartup: managerRoute(session, ['kiosks'], approvalArgumentSchema.extend(startupSchema.shape), ({ approval: _, ...startup }) =>
      lifecycle.setStartup(startup),
    ),
    /** The page calls this every second during an update. */
    stepUpdate: route('anyone', z.strictObject({ isIdle: z.boolean(), choices: pageChoicesSchema.strict() }), (page) =>
      kiosk.updater.step(page),
    ),
    restartForUpdate: managerRoute(session, 'clerk', approvalArgumentSchema, () => kiosk.updater.restart(), { isRepair: () => true }),
    startOver: managerRoute(
      session,
      'clerk',
      approvalArgumentSchema.extend({ language: z.enum(LANGUAGES) }),
      ({ language }) => lifecycle.startOver(language),
      { isRepair: () => true },
    ),
  } satisfies RouteTable;
}
