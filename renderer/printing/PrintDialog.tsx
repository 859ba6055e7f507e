import { keepPreviousData, useQuery } from '@tanstack/react-query';
import { CircleAlert, CircleCheckBig, Eye, Hourglass, Printer as PrinterIcon, Receipt } from 'lucide-react';
import { useMemo, useRef, useState } from 'react';
import type { TicketDocument } from '../../shared/api/ipc';
import {
  isInProgress,
  needsClerk,
  PAPERS,
  type PrintChoice,
  type PrinterView,
  type PrintJobView,
  type PrintQueueView,
} from '../../shared/api/printing';
import { call } from '../api/call';
import { useRoute } from '../api/queries';
import { mayHavePrinted, type PrintStage, printStage } from '../features/printStage';
import { OpenButton } from '../features/Toast';
import { messages } from '../messages';
import { Button } from '../ui/Button';
import { Dialog } from '../ui/Dialog';
import { useLayoutEffect } from '../ui/effects';
import { type DisplayError, ErrorText, toDisplayError } from '../ui/errors';
import { SelectField, toOptions } from '../ui/fields';
import { ScrollRegion, StatusLine } from '../ui/layout';
import { findJobError, findPrinterName, printerName } from './PrintJobRow';

/** Stands for "PDF to a folder" in the list. No printer has an empty name. */
const FOLDER = '';

interface PrintDialogProps {
  /** A committed sale. */
  readonly sale: string;
  readonly queue: PrintQueueView;
  readonly onClose: () => void;
}

function ticketKey({ event, number }: { readonly event: string; readonly number: number }): string {
  return `${event}/${number}`;
}

/** Previews of the tickets, which ones to print and where, and the progress. */
export function PrintDialog({ sale, queue, onClose }: PrintDialogProps) {
  /** Tickets that the clerk has selected or deselected. By default those not printed yet are selected. */
  const [touched, setTouched] = useState<ReadonlyMap<string, boolean>>(new Map());
  /** The kiosk's own printer is used until the clerk selects one, and if that one is removed. */
  const [picked, setPicked] = useState<PrintChoice | null>(null);
  const { printer, paper } = picked !== null && queue.printers.some(({ name }) => name === picked.printer) ? picked : queue.choice;
  const [ids, setIds] = useState<readonly string[]>([]);
  /** The previews as they were when Print was tapped. Fresh ones would already show the next copy number. */
  const [ordered, setOrdered] = useState<ReadonlyMap<string, string>>(new Map());
  const [refusal, setError] = useState<DisplayError | null>(null);
  const action = useRef<HTMLButtonElement>(null);
  /** An order is being sent. A second tap must not print again. */
  const ordering = useRef(false);
  const fail = (why: unknown) => setError(toDisplayError(why));

  const jobs = queue.jobs.filter(({ id }) => ids.includes(id));
  const stage = printStage(jobs, ids.length);
  const { data: view, isPending } = useRoute('sale', sale);
  // Previews are slow to make, so they follow this sale and not the whole log.
  const previews = useQuery({
    queryKey: ['tickets', view],
    queryFn: () => call('tickets', sale),
    enabled: !isPending && stage !== 'under_way',
    staleTime: 'static',
    placeholderData: keepPreviousData,
  });
  const tickets = previews.data ?? null;
  const error = refusal ?? (previews.error && toDisplayError(previews.error));
  // Keep the focus on the main button, so that Enter first prints and then closes the dialog.
  // biome-ignore lint/correctness/useExhaustiveDependencies: move the focus whenever the main button changes
  useLayoutEffect(() => {
    action.current?.focus();
  }, [tickets === null, stage]);

  const chosen = useMemo(() => selectedTickets(tickets ?? [], touched), [tickets, touched]);
  const order = async (what: { readonly receipt: true } | { readonly tickets: { event: string; number: number }[] }) => {
    if (ordering.current) return;
    ordering.current = true;
    setError(null);
    try {
      const created = await call('print', { sale, printer, paper, ...what });
      // Keep unprinted tickets visible.
      setIds([...jobs.filter(({ state }) => state !== 'done').map(({ id }) => id), ...created]);
      setTouched(new Map());
    } catch (failure) {
      fail(failure);
    } finally {
      ordering.current = false;
    }
  };
  const print = () => {
    setOrdered(new Map([...ordered, ...chosen.map((ticket) => [ticketKey(ticket), ticket.svg] as const)]));
    void order({ tickets: chosen.map(({ event, number }) => ({ event, number })) });
  };
  const receipts = view?.receipts ?? 0;
  const refunded = view?.items.flatMap(({ states }) => states).filter((state) => state === 'void').length ?? 0;
  const receiptOnItsWay = jobs.some((job) => job.kind === 'receipt' && isInProgress(job));
  const unconfirmed = jobs.filter(mayHavePrinted);
  /** The clerk must first confirm what was printed. */
  const needsConfirmation = stage === 'trouble' && unconfirmed.length > 0;
  const closes = stage === 'printed' || stage === 'under_way';
  /** Confirms that all uncertain jobs were printed. */
  const allPrinted = () => {
    setError(null);
    const responses = unconfirmed.map(({ id }) => call('printAnswer', { id, answer: 'printed' }));
    Promise.all(responses).catch(fail);
  };

  return (
    <Dialog className="print-dialog" title={messages.print.title} finished={closes} onClose={onClose}>
      <p className="dialog-sub numeric">
        {tickets === null ? messages.result.sale(sale) : messages.print.sale(sale, tickets.length, refunded)}
      </p>
      <CopyWarning tickets={chosen} quiet={closes || stage === 'look'} />
      <Previews
        tickets={tickets}
        ordered={ordered}
        chosen={chosen}
        failed={error !== null}
        onTouch={(ticket, on) => setTouched(new Map([...touched, [ticketKey(ticket), on]]))}
      />
      <JobLine jobs={jobs} stage={stage} queue={queue} error={error} onError={fail} />
      <div className="print-actions">
        <SelectField
          label={messages.print.printer}
          value={printer ?? FOLDER}
          options={queue.printers.map(toPrinterOption)}
          onChange={(name) => setPicked({ printer: name === FOLDER ? null : name, paper })}
        />
        <SelectField
          label={messages.print.paper}
          value={paper}
          options={toOptions(PAPERS, messages.print.papers)}
          onChange={(next) => setPicked({ printer, paper: next })}
        />
        {!needsConfirmation && (
          <Button icon={Receipt} disabled={tickets === null || receiptOnItsWay} onClick={() => void order({ receipt: true })}>
            {receipts === 0 ? messages.print.receipt : messages.print.receiptCopy(receipts)}
          </Button>
        )}
        {closes ? (
          <>
            {stage === 'printed' && (
              <Button disabled={chosen.length === 0} onClick={print}>
                {messages.print.again}
              </Button>
            )}
            <Button kind="primary" ref={action} onClick={onClose}>
              {messages.common.done}
            </Button>
          </>
        ) : stage === 'look' ? (
          <>
            <Button disabled={chosen.length === 0} onClick={print}>
              {messages.print.again}
            </Button>
            <Button kind="primary" ref={action} onClick={allPrinted}>
              {messages.print.allPrinted}
            </Button>
          </>
        ) : (
          <>
            <Button onClick={onClose}>{messages.common.later}</Button>
            {needsConfirmation && <Button onClick={allPrinted}>{messages.print.alreadyPrinted}</Button>}
            <Button kind="primary" icon={PrinterIcon} ref={action} disabled={chosen.length === 0} onClick={print}>
              {tickets === null || chosen.length === tickets.length ? messages.common.print : messages.print.printNumber(chosen.length)}
            </Button>
          </>
        )}
      </div>
    </Dialog>
  );
}

function toPrinterOption(printer: PrinterView) {
  const { name, state } = printer;
  const problem = state === 'ready' || state === 'untold' ? '' : ` (${messages.print.printerStates[state]})`;
  return { value: name ?? FOLDER, label: printerName(printer) + problem };
}

/** Returns the selected tickets. Unless the clerk has chosen otherwise, these are the unprinted ones, or all if none is unprinted. */
function selectedTickets(tickets: readonly TicketDocument[], touched: ReadonlyMap<string, boolean>): readonly TicketDocument[] {
  const all = tickets.every(({ onPaper }) => onPaper);
  return tickets.filter((ticket) => touched.get(ticketKey(ticket)) ?? (all || !ticket.onPaper));
}

/** A warning before printing copies. */
function CopyWarning({ tickets, quiet }: { tickets: readonly TicketDocument[]; quiet: boolean }) {
  const copies = tickets.filter(({ copy }) => copy > 0);
  if (quiet || copies.length === 0) return null;
  const first = copies[0]!.copy;
  const same = copies.length === tickets.length && copies.every(({ copy }) => copy === first);
  return <p className="dialog-warning">{same ? messages.print.copies(first) : messages.print.someCopies}</p>;
}

interface PreviewsProps {
  readonly tickets: readonly TicketDocument[] | null;
  readonly ordered: ReadonlyMap<string, string>;
  readonly chosen: readonly TicketDocument[];
  readonly failed: boolean;
  readonly onTouch: (ticket: TicketDocument, on: boolean) => void;
}

function Previews({ tickets, ordered, chosen, failed, onTouch }: PreviewsProps) {
  // There can be a hundred previews, so they are drawn only once.
  const pictures = useMemo(
    () =>
      tickets?.map((ticket) => ({ ticket, src: `data:image/svg+xml,${encodeURIComponent(ordered.get(ticketKey(ticket)) ?? ticket.svg)}` })),
    [tickets, ordered],
  );
  return (
    <ScrollRegion className="previews" aria-label={messages.print.previews}>
      {pictures === undefined ? (
        <p className="previews-empty">{failed ? messages.print.noTickets : messages.print.loading}</p>
      ) : (
        pictures.map(({ ticket, src }) => {
          const on = chosen.includes(ticket);
          return (
            <button
              key={ticketKey(ticket)}
              type="button"
              className="preview"
              aria-pressed={on}
              aria-label={messages.print.choose(ticket.number, on)}
              onClick={() => onTouch(ticket, !on)}
            >
              <img alt={messages.print.preview(ticket.number)} src={src} />
              {ticket.onPaper && <span className="preview-mark">{messages.print.onPaper}</span>}
            </button>
          );
        })
      )}
    </ScrollRegion>
  );
}

interface JobLineProps {
  readonly jobs: readonly PrintJobView[];
  readonly stage: PrintStage;
  readonly queue: PrintQueueView;
  readonly error: DisplayError | null;
  readonly onError: (error: unknown) => void;
}

/** Progress in one line. */
function JobLine({ jobs, stage, queue, error, onError }: JobLineProps) {
  const asking = stage === 'look' || stage === 'under_way' ? undefined : jobs.find(needsClerk);
  const problem = error ?? (asking === undefined ? null : findJobError(asking, queue.printers));
  if (problem !== null) {
    return (
      <StatusLine tone="bad" icon={CircleAlert} data-testid="print-job" data-stage={stage}>
        <ErrorText error={problem} />
      </StatusLine>
    );
  }
  const [first] = jobs;
  if (first === undefined) return null;
  const printer = findPrinterName(first.printer, queue.printers);
  const count = (some: readonly PrintJobView[]) => some.reduce((sum, { tickets }) => sum + tickets.length, 0);
  if (stage === 'look') {
    const given = jobs.filter(needsClerk);
    return (
      <StatusLine tone="waits" icon={Eye} data-testid="print-job" data-stage={stage}>
        <span>{first.kind === 'receipt' ? messages.print.receiptLook(printer) : messages.print.lookAtPaper(count(given), printer)}</span>
      </StatusLine>
    );
  }
  if (stage === 'printed') {
    const text = first.file !== null ? messages.print.savedPdf : messages.print.sent(printer, count(jobs));
    return (
      <StatusLine tone="good" icon={CircleCheckBig} data-testid="print-job" data-stage={stage}>
        <span>{first.kind === 'receipt' && first.file === null ? messages.print.receiptDone : text}</span>
        {first.file !== null && <OpenButton file={first.file} onError={onError} />}
      </StatusLine>
    );
  }
  const waiting = jobs.map((job) => findJobError(job, queue.printers)).find((why) => why !== null);
  const done = count(jobs.filter(({ state }) => state === 'done'));
  return (
    <StatusLine tone={waiting === undefined ? undefined : 'waits'} icon={Hourglass} data-testid="print-job" data-stage={stage}>
      {waiting === undefined ? (
        <span>{first.kind === 'receipt' ? messages.print.printing : messages.print.progress(done, count(jobs), printer)}</span>
      ) : (
        <ErrorText error={waiting} />
      )}{' '}
    </StatusLine>
  );
}
