import { FileDown, FileSpreadsheet, type LucideIcon } from 'lucide-react';
import type { ExportQuery } from '../../shared/api/reports';
import { call } from '../api/call';
import { messages } from '../messages';
import { toDisplayError } from '../ui/errors';
import { toast } from './Toast';

/** Writes a CSV file to the export folder. */
export function CsvButton({ what }: { what: ExportQuery }) {
  const save = () => call('exportCsv', what).then(({ file, rows }) => toast(messages.exports.savedRows(file, rows), file));
  return <ExportButton icon={FileSpreadsheet} label={messages.exports.csv} save={save} />;
}

/** Writes the printable part of the page as a PDF to the export folder. */
export function PdfButton({ name }: { name: string }) {
  const save = () => call('exportPdf', name).then((file) => toast(messages.exports.saved(file), file));
  return <ExportButton icon={FileDown} label={messages.exports.pdf} save={save} />;
}

function ExportButton({ icon: Icon, label, save }: { icon: LucideIcon; label: string; save: () => Promise<void> }) {
  return (
    <button
      type="button"
      className="button not-printed"
      onClick={() => void save().catch((error: unknown) => toast(toDisplayError(error)))}
    >
      <Icon aria-hidden="true" />
      {label}
    </button>
  );
}
