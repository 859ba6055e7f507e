import { access } from 'node:fs/promises';
import path from 'node:path';
import type { PrintJob } from '../../../shared/api/printing';
import { nameShiftReport } from '../../../shared/i18n/ticketText';
import { FOLDER_MODE, makeFolder, writeDurably } from '../storage/files';

export type WriteResult = { readonly ok: true; readonly file: string } | { readonly ok: false; readonly detail: string };

/** Returns the path of a job's PDF. The event and the sale make the name readable, and the job id makes it unique. */
function getPdfPath(folder: string, job: PrintJob): string {
  if (job.report?.deposit !== undefined) return path.join(folder, `deposit-${job.report.deposit}-${job.id}.pdf`);
  if (job.report?.drop !== undefined) return path.join(folder, `safe-drop-shift-${job.report.shift}-${job.id}.pdf`);
  if (job.report !== undefined)
    return path.join(folder, `${nameShiftReport(job.report)}-printed-${new Date(job.at).getFullYear()}-${job.id}.pdf`);
  const prefix = job.kind === 'receipt' ? 'receipt' : (job.tickets[0]?.event ?? 'tickets');
  return path.join(folder, `${prefix}-sale-${job.sale}-${job.id}.pdf`);
}

/** Writes a job's PDF atomically, for the printer "PDF to a folder". It returns an error result instead of throwing. */
export async function writePdf(folder: string, job: PrintJob, pdf: Uint8Array): Promise<WriteResult> {
  const file = getPdfPath(folder, job);
  try {
    await makeFolder(folder, FOLDER_MODE);
    await writeDurably(file, pdf);
    return { ok: true, file };
  } catch (error) {
    return { ok: false, detail: (error as NodeJS.ErrnoException).code ?? String(error) };
  }
}

export async function pdfExists(folder: string, job: PrintJob): Promise<boolean> {
  return access(getPdfPath(folder, job)).then(
    () => true,
    () => false,
  );
}
