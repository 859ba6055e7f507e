import type { RouteTable } from '../../../shared/api/ipc';
import { createBackupRoutes } from './areas/backups';
import { createDemoRoutes } from './areas/demo';
import { createDepositRoutes } from './areas/deposits';
import { createExportRoutes } from './areas/exports';
import { createImportRoutes } from './areas/imports';
import { createLogRoutes } from './areas/log';
import { createMachineRoutes } from './areas/machine';
import { createPrintRoutes } from './areas/printing';
import { createRequestRoutes } from './areas/requests';
import { createSalesRoutes } from './areas/sales';
import { createShiftRoutes } from './areas/shifts';
import { createSignInRoutes } from './areas/signIn';
import type { createStartupRoutes } from './areas/startup';
import type { RouteDeps } from './deps';

/** The route table of a kiosk's window. The page takes its types from it. */
export type KioskRoutes = ReturnType<typeof createStartupRoutes> & ReturnType<typeof createRunningRoutes>;

/** The routes of a running kiosk. Each has an access rule, an argument schema and a handler. */
export function createRunningRoutes(deps: RouteDeps) {
  return {
    ...createSignInRoutes(deps),
    ...createRequestRoutes(deps),
    ...createLogRoutes(deps),
    ...createMachineRoutes(deps),
    ...createImportRoutes(deps),
    ...createSalesRoutes(deps),
    ...createShiftRoutes(deps),
    ...createDepositRoutes(deps),
    ...createExportRoutes(deps),
    ...createPrintRoutes(deps),
    ...createBackupRoutes(deps),
    ...createDemoRoutes(deps),
  } satisfies RouteTable;
}
