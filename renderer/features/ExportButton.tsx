import { FileDown, FileSpreadsheet, Hourglass, type LucideIcon, Monitor, Usb } from 'lucide-react';
import { useState } from 'react';
import { flushSync } from 'react-dom';
import type { Drive } from '../../shared/api/backups';
import type { ExportQuery } from '../../shared/api/reports';
import { call } from '../api/call';
import { windowMode } from '../api/queries';
import { messages } from '../messages';
import { Button } from '../ui/Button';
import { Dialog, DialogActions } from '../ui/Dialog';
import { toDisplayError } from '../ui/errors';
import { toast } from './Toast';

export function CsvButton({ query, label = messages.exports.csv }: { query: ExportQuery; label?: string }) {
  const save = async (drive: string | null) => {
    const { file, rows } = await call('exportCsv', { query, drive });
    toast(messages.exports.savedRows(file, rows), file);
  };
  return <ExportButton icon={FileSpreadsheet} label={label} save={save} />;
}

export function PdfButton({ name }: { name: string }) {
  const save = async (drive: string | null) => {
    const file = await call('exportPdf', { name, drive });
    toast(messages.exports.saved(file), file);
  };
  return <ExportButton icon={FileDown} label={messages.exports.pdf} save={save} />;
}

interface ExportButtonProps {
  readonly icon: LucideIcon;
  readonly label: string;
  /** Saves the file to the USB stick with this path, or to the kiosk's folder if it is null. */
  readonly save: (drive: string | null) => Promise<void>;
}

/** Saves a file. If a USB stick is plugged in, it asks first, because that may be the stick for the backups. */
function ExportButton({ icon, label, save }: ExportButtonProps) {
  const [drives, setDrives] = useState<readonly Drive[]>([]);
  const [isSaving, setSaving] = useState(false);
  const showError = (error: unknown) => toast(toDisplayError(error));
  const saveTo = (drive: string | null) => {
    // Close the dialog first, or it would be in the PDF.
    flushSync(() => setDrives([]));
    setSaving(true);
    save(drive)
      .catch(showError)
      .finally(() => setSaving(false));
  };
  const start = () => call('drives').then((found) => (found.length === 0 ? saveTo(null) : setDrives(found)), showError);
  return (
    <>
      <Button icon={isSaving ? Hourglass : icon} className="not-printed" aria-busy={isSaving} onClick={() => void start()}>
        {label}
      </Button>
      {drives.length > 0 && (
        <Dialog title={messages.exports.where} onClose={() => setDrives([])}>
          <div className="stack">
            {drives.map(({ path, name }) => (
              <Button key={path} icon={Usb} onClick={() => saveTo(path)}>
                {messages.exports.stick(name)}
              </Button>
            ))}
            {windowMode() !== 'counter' && (
              <Button icon={Monitor} onClick={() => saveTo(null)}>
                {messages.exports.here}
              </Button>
            )}
          </div>
          <DialogActions />
        </Dialog>
      )}
    </>
  );
}
