import { CircleCheck } from 'lucide-react';
import type { ReactNode } from 'react';
import type { RemoteSale } from '../../shared/api/ipc';
import { isAwaitingDecision, isInProgress, MAX_LISTED_JOBS, type PrintQueueView } from '../../shared/api/printing';
import type { KioskView, SaleRef } from '../../shared/api/service';
import { PrintJobRows } from '../features/print-jobs/PrintJobRow';
import { UnprintedRow } from '../features/print-jobs/UnprintedRow';
import { messages } from '../messages';
import { List, ListRow } from '../ui/List';
import { Page, Section } from '../ui/layout';
import { AddPrinter, Printers } from './Printers';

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
  // The list is cut between sales, because one answer is for the whole sale.
  const askedSales = new Set(blockedJobs.slice(0, MAX_LISTED_JOBS).map(({ sale }) => sale));
  /** The unprinted sales, except those whose tickets are already listed in `blockedJobs`. */
  const otherUnprintedSales = unprinted.filter(({ sale }) => !blockedJobs.some((job) => job.sale === sale && job.kind === 'tickets'));
  const activeJobs = queue.jobs.filter(isInProgress);
  const finishedJobs = queue.jobs.filter(({ state }) => state === 'done').reverse();
  const renderRows = (jobs: typeof queue.jobs, total: number) => (
    <>
      <PrintJobRows jobs={jobs} view={view} queue={queue} onReprint={onPrint} />
      {total > jobs.length && <ListRow tone="quiet" title={messages.log.more(total - jobs.length)} />}
    </>
  );
  return (
    <Page title={messages.nav.printing} className="printing-screen" actions={<AddPrinter choice={queue.choice} session={view.session} />}>
      {blockedJobs.length > 0 && (
        <Group title={messages.print.needsAttention}>
          {renderRows(
            blockedJobs.filter(({ sale }) => askedSales.has(sale)),
            queue.awaitingDecisionCount,
          )}
        </Group>
      )}
      <Printers queue={queue} session={view.session} />
      <div className="print-lists stack-wide">
        {blockedJobs.length + activeJobs.length + otherUnprintedSales.length + remoteSales.length === 0 && (
          <Group title={messages.print.queue}>
            <ListRow lead={<CircleCheck />} tone="quiet" title={messages.print.none} />
          </Group>
        )}
        {activeJobs.length > 0 && (
          <Group title={messages.print.queue}>{renderRows(activeJobs.slice(0, MAX_LISTED_JOBS), queue.inProgressCount)}</Group>
        )}
        {otherUnprintedSales.length > 0 && (
          <Group title={messages.openSales.unprintedTitle}>
            {otherUnprintedSales.map(({ sale }) => (
              <UnprintedRow key={sale} id={sale} view={view} onPrint={onPrint} />
            ))}
          </Group>
        )}
        {finishedJobs.length > 0 && (
          <Group title={messages.print.finished} className="print-later">
            {renderRows(finishedJobs, finishedJobs.length)}
          </Group>
        )}
        {remoteSales.length > 0 && (
          <Group title={messages.print.elsewhere} className="print-later">
            {remoteSales.map(({ sale, isKioskUnreachable }) => (
              <UnprintedRow key={sale} id={sale} view={view} isKioskUnreachable={isKioskUnreachable} onPrint={onPrint} />
            ))}
          </Group>
        )}
      </div>
    </Page>
  );
}

function Group({ title, className, children }: { title: string; className?: string; children: ReactNode }) {
  return (
    <Section title={title}>
      <List className={className}>{children}</List>
    </Section>
  );
}
