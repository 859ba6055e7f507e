import { FileDown, FileSpreadsheet, type LucideIcon } from 'lucide-react';
import type { ExportQuery } from '../../shared/api/reports';
import { call } from '../api/call';
import { messages } from '../messages';
import { Button } from '../ui/Button';
import { toDisplayError } from '../ui/errors';
import { toast } from './Toast';

export function CsvButton({ query, label = messages.exports.csv }: { query: ExportQuery; label?: string }) {
  const save = async () => {
    const { file, rows } = await call('exportCsv', query);
    toast(messages.exports.savedRows(file, rows), file);
  };
  return <ExportButton icon={FileSpreadsheet} label={label} save={save} />;
}

export function PdfButton({ name }: { name: string }) {
  const save = async () => {
    const file = await call('exportPdf', name);
    toast(messages.exports.saved(file), file);
  };
  return <ExportButton icon={FileDown} label={messages.exports.pdf} save={save} />;
}

function ExportButton({ icon, label, save }: { icon: LucideIcon; label: string; save: () => Promise<void> }) {
  return (
    <Button icon={icon} className="not-printed" onClick={() => void save().catch((error: unknown) => toast(toDisplayError(error)))}>
      {label}
    </Button>
  );
}
