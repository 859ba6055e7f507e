import { CircleCheck } from 'lucide-react';
import type { ReactNode } from 'react';
import type { RemoteSale } from '../../shared/api/ipc';
import { isAwaitingDecision, isInProgress, MAX_LISTED_JOBS, type PrintQueueView } from '../../shared/api/printing';
import type { KioskView, SaleRef } from '../../shared/api/service';
import { groupJobs, PrintJobRow } from '../features/PrintJobRow';
import { UnprintedRow } from '../features/UnprintedRow';
import { messages } from '../messages';
import { Printers } from './Printers';

interface PrintingScreenProps {
  readonly view: KioskView;
  readonly queue: PrintQueueView;
  readonly unprinted: readonly SaleRef[];
  readonly remoteSales: readonly RemoteSale[];
  readonly onPrint: (sale: string) => void;
}

/** Shows this kiosk's printers, print jobs and unprinted sales, and after them the unprinted sales of other kiosks. */
export function PrintingScreen({ view, queue, unprinted, remoteSales, onPrint }: PrintingScreenProps) {
  const blockedJobs = queue.jobs.filter(isAwaitingDecision);
  /** The unprinted sales, except those already listed in `blockedJobs`. */
  const otherUnprintedSales = unprinted.filter(({ sale }) => !blockedJobs.some((job) => job.sale === sale));
  const activeJobs = queue.jobs.filter(isInProgress);
  const finishedJobs = queue.jobs.filter(({ state }) => state === 'done').reverse();
  const renderRows = (jobs: typeof queue.jobs, total: number) => (
    <>
      {groupJobs(jobs).map((group) => (
        <PrintJobRow key={group.at(-1)!.id} jobs={group} view={view} queue={queue} onReprint={onPrint} />
      ))}
      {total > jobs.length && <li className="quiet">{messages.log.more(total - jobs.length)}</li>}
    </>
  );
  return (
    <div className="page printing-screen">
      <h2>{messages.nav.printing}</h2>
      {blockedJobs.length > 0 && (
        <Section title={messages.print.needsAttention}>
          {renderRows(blockedJobs.slice(0, MAX_LISTED_JOBS), queue.awaitingDecisionCount)}
        </Section>
      )}
      <Printers queue={queue} session={view.session} />
      <div className="print-lists stack-wide">
        {blockedJobs.length + activeJobs.length + otherUnprintedSales.length + remoteSales.length === 0 && (
          <Section title={messages.print.queue}>
            <li className="print-row" data-progress="printed">
              <CircleCheck aria-hidden="true" />
              <span className="open-text">{messages.print.none}</span>
            </li>
          </Section>
        )}
        {activeJobs.length > 0 && (
          <Section title={messages.print.queue}>{renderRows(activeJobs.slice(0, MAX_LISTED_JOBS), queue.inProgressCount)}</Section>
        )}
        {otherUnprintedSales.length > 0 && (
          <Section title={messages.openSales.unprintedTitle}>
            {otherUnprintedSales.map(({ sale }) => (
              <UnprintedRow key={sale} id={sale} view={view} onPrint={onPrint} />
            ))}
          </Section>
        )}
        {finishedJobs.length > 0 && <Section title={messages.print.finished}>{renderRows(finishedJobs, finishedJobs.length)}</Section>}
        {remoteSales.length > 0 && (
          <Section title={messages.print.elsewhere} className="print-elsewhere">
            {remoteSales.map(({ sale, isKioskUnreachable }) => (
              <UnprintedRow key={sale} id={sale} view={view} isKioskUnreachable={isKioskUnreachable} onPrint={onPrint} />
            ))}
          </Section>
        )}
      </div>
    </div>
  );
}

function Section({ title, className = '', children }: { title: string; className?: string; children: ReactNode }) {
  return (
    <section className={`stack ${className}`}>
      <h3>{title}</h3>
      <ul className="print-list card">{children}</ul>
    </section>
  );
}
