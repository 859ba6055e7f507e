import type { RouteTable } from '../../../../shared/api/ipc';
import { resetCodeSchema } from '../../../../shared/commands/clerks/resetCode.format';
import { backupTargetSchema } from '../../../../shared/commands/site/backups';
import { chooseSheetSize } from '../../../../shared/domain/sales/paper';
import { appError } from '../../../../shared/i18n/messages';
import { layOutEmergencySheet, printPage } from '../../../io/printing';
import { generateResetCode } from '../../../io/site/backupCode';
import type { RouteDeps } from '../deps';
import { noArgument, route } from '../router';
import { approvalArgumentSchema, managerRoute } from './access';

/** The routes for backups and the emergency sheet. */
export function createBackupRoutes({ kiosk, queue, getPrintDeps, drivers }: RouteDeps) {
  const { session } = kiosk;
  return {
    drives: route(['sell', 'reports', 'kiosks'], noArgument, () => kiosk.backups.listDrives()),
    chooseBackupTarget: managerRoute(session, ['kiosks'], approvalArgumentSchema.extend({ target: backupTargetSchema }), ({ target }) =>
      kiosk.backups.chooseTarget(target),
    ),
    /** Starts a backup. Its outcome appears in the view. */
    backUpNow: route(['kiosks'], noArgument, () => void kiosk.backups.backUp()),
    backupProgress: route('clerk', noArgument, () => kiosk.backups.progress),
    emergencySheet: managerRoute(session, ['clerks'], approvalArgumentSchema, () => kiosk.buildEmergencySheet(null)),
    /** Returns a random code. It means nothing until the `reset-code` command has put its hash into the log. */
    drawResetCode: route(['clerks'], noArgument, generateResetCode),
    printEmergencySheet: managerRoute(
      session,
      ['clerks'],
      approvalArgumentSchema.extend({ resetCode: resetCodeSchema.nullable() }),
      ({ resetCode }) => {
        const { printer, paper } = queue.view().choice;
        if (printer === null) throw appError('sheet_needs_printer');
        const { site, language } = getPrintDeps();
        return printPage(drivers, printer, layOutEmergencySheet(kiosk.buildEmergencySheet(resetCode), language), {
          paper,
          sheet: chooseSheetSize(site),
          language,
        });
      },
    ),
  } satisfies RouteTable;
}
