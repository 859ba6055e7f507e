import { FileDown, FileSpreadsheet, Hourglass, type LucideIcon, Monitor, Usb } from 'lucide-react';
import { type ReactNode, useState } from 'react';
import type { Drive } from '../../../shared/api/backups';
import type { ExportQuery, PdfSubject } from '../../../shared/api/reports';
import { call } from '../../api/call';
import { windowMode } from '../../api/queries';
import { messages } from '../../messages';
import { Button } from '../../ui/Button';
import { Dialog, DialogActions } from '../../ui/Dialog';
import { toDisplayError } from '../../ui/errors';
import { List, ListRow } from '../../ui/List';
import { withPaper } from '../../ui/paper';
import { toast } from '../feedback/Toast';

export function CsvButton({ query, label = messages.exports.csv }: { query: ExportQuery; label?: string }) {
  const save = async (drive: string | null) => {
    const { file, rows } = await call('exportCsv', { query, drive });
    toast(messages.exports.savedRows(file, rows), { file });
  };
  return <ExportButton icon={FileSpreadsheet} label={label} save={save} />;
}

interface PdfButtonProps {
  readonly subject: PdfSubject;
  /** Stands at the top of each page. It must name the site and the year. */
  readonly heading: string;
  /** Returns what is printed; see `withPaper`. */
  readonly layOut: () => ReactNode | Promise<ReactNode>;
}

export function PdfButton({ subject, heading, layOut }: PdfButtonProps) {
  const save = async (drive: string | null) => {
    const file = await withPaper(await layOut(), () => call('exportPdf', { subject, heading, drive }));
    toast(messages.exports.saved(file), { file });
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
  const [isBusy, setBusy] = useState(false);
  const waitFor = (work: Promise<void>) => {
    setBusy(true);
    work.catch((error: unknown) => toast(toDisplayError(error))).finally(() => setBusy(false));
  };
  const saveTo = (drive: string | null) => {
    setDrives([]);
    waitFor(save(drive));
  };
  const start = () => waitFor(call('drives').then((found) => (found.length === 0 ? save(null) : setDrives(found))));
  return (
    <>
      <Button icon={isBusy ? Hourglass : icon} aria-busy={isBusy} onClick={start}>
        {label}
      </Button>
      {drives.length > 0 && (
        <Dialog title={messages.exports.where} onClose={() => setDrives([])}>
          <List>
            {drives.map(({ path, name }) => (
              <ListRow key={path} lead={<Usb />} title={messages.exports.stick(name)} onOpen={() => saveTo(path)} />
            ))}
            {windowMode() !== 'counter' && <ListRow lead={<Monitor />} title={messages.exports.here} onOpen={() => saveTo(null)} />}
          </List>
          <DialogActions />
        </Dialog>
      )}
    </>
  );
}
