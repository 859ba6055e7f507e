import { FileDown, FileSpreadsheet, Hourglass, type LucideIcon, Monitor, Sheet, Usb } from 'lucide-react';
import { type ReactNode, useState } from 'react';
import type { Drive } from '../../../shared/api/backups';
import type { ExportQuery, PdfSubject, ReportQuery } from '../../../shared/api/reports';
import { call } from '../../api/call';
import { windowMode } from '../../api/queries';
import { messages } from '../../messages';
import { Button } from '../../ui/Button';
import { Dialog, DialogActions } from '../../ui/Dialog';
import { type DisplayError, ErrorLine, toDisplayError } from '../../ui/errors';
import { formatNumber } from '../../ui/format';
import { List, ListRow } from '../../ui/List';
import { withPaper } from '../../ui/paper';
import { toast } from '../feedback/Toast';

export function CsvButton({ query, label = messages.exports.csv }: { query: ExportQuery; label?: string }) {
  const save = async (drive: string | null) => {
    const { file, rows } = await call('exportCsv', { query, drive });
    toast(messages.exports.savedRows(file, rows, formatNumber(rows)), { file });
  };
  return <ExportButton icon={FileSpreadsheet} label={label} save={save} />;
}

export function WorkbookButton({ query }: { query: ReportQuery }) {
  const save = async (drive: string | null) => {
    const file = await call('exportWorkbook', { query, drive });
    toast(messages.exports.saved(file), { file });
  };
  return <ExportButton icon={Sheet} label={messages.tables.workbook} save={save} />;
}

interface PdfButtonProps {
  readonly label?: string;
  readonly subject: PdfSubject;
  /** Stands at the top of each page. It must name the site and the year. */
  readonly heading: string;
  /** Returns what is printed; see `withPaper`. */
  readonly layOut: () => ReactNode | Promise<ReactNode>;
}

export function PdfButton({ label = messages.exports.pdf, subject, heading, layOut }: PdfButtonProps) {
  const save = async (drive: string | null) => {
    const file = await withPaper(await layOut(), () => call('exportPdf', { subject, heading, drive }));
    toast(messages.exports.saved(file), { file });
  };
  return <ExportButton icon={FileDown} label={label} save={save} />;
}

interface ExportButtonProps {
  readonly icon: LucideIcon;
  readonly label: string;
  /** Saves the file to the USB stick with this path, or to the kiosk's folder if it is null. */
  readonly save: (drive: string | null) => Promise<void>;
}

/** After this time, the kiosk's own folder is offered, while the search for USB sticks goes on. */
const SLOW_SEARCH_MS = 2_000;

/** What the search for USB sticks has found. `drives` is null while it runs. */
interface Search {
  readonly drives: readonly Drive[] | null;
  readonly error?: DisplayError;
}

/**
 * Saves a file. If a USB stick is plugged in, it asks first, because that may be the stick for the backups. It also asks if it can't tell,
 * because the clerk may expect the file on a stick.
 */
function ExportButton({ icon, label, save }: ExportButtonProps) {
  const [search, setSearch] = useState<Search | null>(null);
  const [isBusy, setBusy] = useState(false);
  const hasOwnFolder = windowMode() !== 'counter';
  const waitFor = (work: Promise<void>) => {
    setBusy(true);
    work.catch((error: unknown) => toast(toDisplayError(error))).finally(() => setBusy(false));
  };
  const saveTo = (drive: string | null) => {
    setSearch(null);
    waitFor(save(drive));
  };
  const start = async () => {
    const running: Search = { drives: null };
    const searching = call('drives').then(
      (drives): Search => ({ drives }),
      (error: unknown): Search => ({ drives: [], error: toDisplayError(error) }),
    );
    const slow = new Promise<Search>((resolve) => hasOwnFolder && setTimeout(resolve, SLOW_SEARCH_MS, running));
    const found = await Promise.race([searching, slow]);
    if (found.drives?.length === 0 && found.error === undefined) return save(null);
    setSearch(found);
    // The clerk may have answered by the time that a slow search ends.
    void searching.then((result) => setSearch((shown) => (shown === running ? result : shown)));
  };
  return (
    <>
      <Button icon={isBusy ? Hourglass : icon} aria-busy={isBusy} onClick={() => waitFor(start())}>
        {label}
      </Button>
      {search !== null && (
        <Dialog title={messages.exports.where} onClose={() => setSearch(null)}>
          <List>
            {search.drives?.map(({ path, name }) => (
              <ListRow key={path} lead={<Usb />} title={messages.exports.stick(name)} onOpen={() => saveTo(path)} />
            ))}
            {hasOwnFolder && <ListRow lead={<Monitor />} title={messages.exports.here} onOpen={() => saveTo(null)} />}
          </List>
          {search.drives === null && <p role="status">{messages.exports.searching}</p>}
          <ErrorLine error={search.error ?? null} />
          <DialogActions />
        </Dialog>
      )}
    </>
  );
}
