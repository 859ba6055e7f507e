import { rm } from 'node:fs/promises';
import { z } from 'zod';
import { PRINT_ACCESS } from '../../../../shared/api/access';
import type { RouteTable } from '../../../../shared/api/ipc';
import { exportSchema, pdfSubjectSchema, reportQuerySchema } from '../../../../shared/api/reports';
import { chooseSheetSize } from '../../../../shared/domain/sales/paper';
import { CATALOGUES } from '../../../../shared/i18n';
import { appError } from '../../../../shared/i18n/messages';
import { runTask } from '../../../lib/tasks';
import { writeToFolder } from '../../../reports/exports/exportFiles';
import type { RouteDeps } from '../deps';
import { route } from '../router';
import { getClerkId } from './access';

/** The path of the USB stick that a file is saved to, or null for the kiosk's own folder. */
const exportDriveSchema = z.string().max(4_096).nullable();

/** The routes that save a report as a file, and open such a file or a printed one. */
export function createExportRoutes({ kiosk, exportFolder, writeWorkbook, queue, desktop, getPrintDeps, mode }: RouteDeps) {
  const { service, session, reports } = kiosk;
  /** The newest export. Only the clerk who made it may open it. */
  let lastExport: { readonly file: string; readonly clerk: string } | null = null;
  /** Saves an export, and returns its path. Nobody can get at the folder of a locked kiosk, so it saves only to a USB stick. */
  const saveExport = (drivePath: string | null, name: string, contents: Uint8Array) =>
    runTask('file', async () => {
      const clerk = getClerkId(session);
      const drive = drivePath === null ? undefined : (await kiosk.backups.listDrives()).find(({ path }) => path === drivePath);
      if (drive === undefined && (drivePath !== null || mode === 'counter')) throw appError('stick_missing');
      const local = await writeToFolder(exportFolder, name, contents);
      const file =
        drive === undefined ? local : await kiosk.backups.copyToDrive(local, drive, name).finally(() => rm(local, { force: true }));
      lastExport = { file, clerk };
      return file;
    });
  const findJobByFile = (file: string) => queue.view().jobs.find((job) => job.file === file);

  return {
    exportCsv: route(['reports'], z.strictObject({ query: exportSchema, drive: exportDriveSchema }), async ({ query, drive }) => {
      const { name, bytes, rows } = await reports.exportCsv(query, getPrintDeps().language, service.view());
      return { file: await saveExport(drive, name, bytes), rows };
    }),
    /** Saves a report as a workbook, and returns the file's path. */
    exportWorkbook: route(['reports'], z.strictObject({ query: reportQuerySchema, drive: exportDriveSchema }), async ({ query, drive }) => {
      const bytes = await runTask('file', () => writeWorkbook(reports.listSheets(query, getPrintDeps().language, service.view())));
      return saveExport(drive, `${reports.nameExport({ what: 'report', query })}.xlsx`, bytes);
    }),
    /** Saves the report that the page has laid out for paper as a PDF, and returns the file's path. `heading` tops each of its pages. */
    exportPdf: route(
      ['sell', 'reports'],
      z.strictObject({ subject: pdfSubjectSchema, heading: z.string().max(1_000), drive: exportDriveSchema }),
      async ({ subject, heading, drive }) => {
        const { site, language } = getPrintDeps();
        const pages = { sheet: chooseSheetSize(site), heading, pageOf: CATALOGUES[language].exports.pageOf };
        const pdf = await runTask('file', () => desktop.printWindowToPdf(pages));
        return saveExport(drive, `${reports.nameExport(subject)}.pdf`, pdf);
      },
    ),
    openFile: route(
      (file) => {
        const job = findJobByFile(file);
        if (job === undefined) return ['sell', 'reports'];
        if (job.kind === 'report') return job.clerk === session.clerk?.id ? ['sell', 'reports'] : ['reports'];
        return job.clerk === session.clerk?.id ? PRINT_ACCESS : ['reprint'];
      },
      z.string().max(4_096),
      async (file) => {
        // Open only the kiosk's own tickets and exports, because any other path could start a program. On a full-screen counter kiosk, open
        // nothing, because even a PDF viewer would let the clerk escape to the desktop.
        const isAllowed =
          mode !== 'counter' &&
          (findJobByFile(file) !== undefined || (file === lastExport?.file && getClerkId(session) === lastExport.clerk));
        if (!isAllowed || (await desktop.openPath(file)) !== '') throw appError('file_not_opened', file);
      },
    ),
  } satisfies RouteTable;
}
