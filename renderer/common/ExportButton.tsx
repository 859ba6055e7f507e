import { FileDown, FileSpreadsheet, type LucideIcon } from 'lucide-react';
import { useRef, useState } from 'react';
import type { ExportQuery } from '../../shared/reports';
import { messages } from '../messages';
import { bridge, unwrap } from './bridge';
import { type Fault, FaultText, faultOf } from './Fault';
import { OpenButton } from './OpenButton';

/** Writes a CSV file to the export folder. */
export function CsvButton({ what }: { what: ExportQuery }) {
  const save = () => unwrap(bridge.exportCsv(what)).then(({ file, rows }) => ({ file, text: messages.exports.savedRows(file, rows) }));
  return <ExportButton key={JSON.stringify(what)} icon={FileSpreadsheet} label={messages.exports.csv} save={save} />;
}

/** Writes the printable part of the page as a PDF to the export folder. */
export function PdfButton({ name }: { name: string }) {
  const save = () => unwrap(bridge.pagePdf({ name })).then(({ file }) => ({ file, text: messages.exports.saved(file) }));
  return <ExportButton key={name} icon={FileDown} label={messages.exports.pdf} save={save} />;
}

interface Saved {
  readonly file: string;
  /** A message about the file. */
  readonly text: string;
}

interface ExportButtonProps {
  readonly icon: LucideIcon;
  readonly label: string;
  readonly save: () => Promise<Saved>;
}

/** Writes a file. The outcome lies on top of the screen, so nothing moves, and the next touch puts it away. */
function ExportButton({ icon: Icon, label, save }: ExportButtonProps) {
  const [outcome, setOutcome] = useState<Saved | Fault | null>(null);
  const toast = useRef<HTMLElement>(null);
  const show = (next: Saved | Fault) => {
    setOutcome(next);
    toast.current?.showPopover();
  };
  const fail = (error: unknown) => show(faultOf(error));
  return (
    <div className="not-printed">
      <button type="button" className="button" onClick={() => void save().then(show, fail)}>
        <Icon aria-hidden="true" />
        {label}
      </button>
      <section ref={toast} className="toast" popover="auto" aria-live="polite">
        {outcome !== null && (
          <p className={`job ${'file' in outcome ? 'job-good' : 'job-bad'}`}>
            <span data-testid="exported">{'file' in outcome ? outcome.text : <FaultText fault={outcome} />}</span>
            {'file' in outcome && <OpenButton file={outcome.file} onError={fail} />}
          </p>
        )}
      </section>
    </div>
  );
}
