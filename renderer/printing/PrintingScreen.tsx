import { FileText, Printer } from 'lucide-react';
import type { ReactNode } from 'react';
import type { RemoteSale } from '../../shared/api/ipc';
import { isInProgress, JOBS_LISTED_MAX, needsClerk, type PrintQueueView } from '../../shared/api/printing';
import type { KioskView, SaleRef } from '../../shared/api/service';
import { useCall } from '../api/queries';
import { usePaperOptions } from '../features/paperOptions';
import { UnprintedRow } from '../features/UnprintedRow';
import { messages } from '../messages';
import { Button } from '../ui/Button';
import { ErrorLine } from '../ui/errors';
import { SegmentedControl } from '../ui/fields';
import { PrintJobRow, printerName } from './PrintJobRow';

interface PrintingScreenProps {
  readonly view: KioskView;
  readonly queue: PrintQueueView;
  readonly unprinted: readonly SaleRef[];
  readonly elsewhere: readonly RemoteSale[];
  readonly onPrint: (sale: string) => void;
}

/** Shows the jobs that need attention, the printers, the jobs in progress, and the unprinted tickets of this kiosk and of others. */
export function PrintingScreen({ view, queue, unprinted, elsewhere, onPrint }: PrintingScreenProps) {
  const blockedJobs = queue.jobs.filter(needsClerk);
  /** The unprinted sales, except those that are already listed with a print job that needs attention. */
  const otherUnprintedSales = unprinted.filter(({ sale }) => !blockedJobs.some((job) => job.sale === sale));
  const activeJobs = queue.jobs.filter(isInProgress);
  const finishedJobs = queue.jobs.filter(({ state }) => state === 'done').reverse();
  const renderRows = (jobs: typeof queue.jobs, total: number) => (
    <>
      {jobs.slice(0, JOBS_LISTED_MAX).map((job) => (
        <PrintJobRow key={job.id} job={job} view={view} printers={queue.printers} />
      ))}
      {total > JOBS_LISTED_MAX && <li className="quiet">{messages.log.more(total - JOBS_LISTED_MAX)}</li>}
    </>
  );
  return (
    <div className="printing-screen flex-column">
      <h2>{messages.nav.printing}</h2>
      {blockedJobs.length > 0 && <Section title={messages.print.asks}>{renderRows(blockedJobs, queue.needClerk)}</Section>}
      <Printers queue={queue} />
      {blockedJobs.length + activeJobs.length + otherUnprintedSales.length + elsewhere.length === 0 && (
        <p className="open-none">{messages.print.none}</p>
      )}
      {activeJobs.length > 0 && <Section title={messages.print.underWay}>{renderRows(activeJobs, queue.inProgress)}</Section>}
      {otherUnprintedSales.length > 0 && (
        <Section title={messages.openSales.unprintedTitle}>
          {otherUnprintedSales.map(({ sale }) => (
            <UnprintedRow key={sale} id={sale} view={view} onPrint={onPrint} />
          ))}
        </Section>
      )}
      {elsewhere.length > 0 && (
        <Section title={messages.print.elsewhere}>
          {elsewhere.map(({ sale, away }) => (
            <UnprintedRow key={sale} id={sale} view={view} away={away} onPrint={onPrint} />
          ))}
        </Section>
      )}
      {finishedJobs.length > 0 && <Section title={messages.print.finished}>{renderRows(finishedJobs, finishedJobs.length)}</Section>}
    </div>
  );
}

function Section({ title, children }: { title: string; children: ReactNode }) {
  return (
    <section className="stack">
      <h3>{title}</h3>
      <ul className="stack">{children}</ul>
    </section>
  );
}

function Printers({ queue: { printers, choice } }: { queue: PrintQueueView }) {
  const paperOptions = usePaperOptions();
  const savePrinter = useCall('printChoice');
  return (
    <section className="stack" aria-label={messages.print.printers}>
      <ul className="printer-list">
        {printers.map((printer) => {
          const { name, state, detail } = printer;
          const isSelected = name === choice.printer;
          const Icon = name === null ? FileText : Printer;
          const hint = name === null ? messages.print.folderHint : messages.print.remedies[state];
          return (
            <li
              key={name ?? ''}
              className={`printer printer-${state} ${isSelected ? 'printer-used' : ''}`}
              data-testid="printer"
              data-state={state}
            >
              <Icon aria-hidden="true" />
              <div className="open-text">
                <strong>{printerName(printer)}</strong>
                <span className="printer-state semibold">{messages.print.printerStates[state]}</span>
              </div>
              <Button
                kind={isSelected ? 'primary' : undefined}
                aria-pressed={isSelected}
                onClick={() => savePrinter.mutate({ printer: name, paper: choice.paper })}
              >
                {isSelected ? messages.print.used : messages.print.use}
              </Button>
              <p className="printer-hint">
                {hint}
                {detail !== null && state !== 'ready' && <span className="quiet"> {messages.print.systemMessage(detail)}</span>}
              </p>
            </li>
          );
        })}
      </ul>
      <ErrorLine error={savePrinter.error} />
      <SegmentedControl
        label={messages.print.paper}
        value={choice.paper}
        options={paperOptions}
        onChange={(paper) => savePrinter.mutate({ printer: choice.printer, paper })}
      />
    </section>
  );
}
