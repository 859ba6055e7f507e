import { keepPreviousData } from '@tanstack/react-query';
import { Check, CircleAlert, CircleCheckBig, Eye, Hourglass, Pointer, Printer as PrinterIcon, Receipt, Send } from 'lucide-react';
import { type CSSProperties, type ReactNode, useContext, useMemo, useRef, useState } from 'react';
import type { TicketPreview } from '../../shared/api/ipc';
import {
  isAwaitingDecision,
  isInProgress,
  isPrinterUsable,
  type PrintChoice,
  type PrintDecision,
  type PrinterView,
  type PrintJob,
  type PrintQueueView,
} from '../../shared/api/printing';
import type { SaleView } from '../../shared/api/service';
import { isReplacementPrint } from '../../shared/domain/sales';
import { localized } from '../../shared/i18n/messages';
import { call } from '../api/call';
import { useQuery, useRoute } from '../api/queries';
import { currentSettings } from '../api/useSettings';
import { OpenButton } from '../features/feedback/Toast';
import { describeJobs, findJobError, findPrinterName, toPrinterError } from '../features/print-jobs/PrintJobRow';
import { listPaperOptions } from '../features/print-jobs/paperOptions';
import {
  confirmsPages,
  countTickets,
  findBlockingPrinter,
  findPrintOutcome,
  findPrintStage,
  formatPrinterName,
  mayHavePrinted,
  type PrintStage,
} from '../features/print-jobs/printStage';
import { TerminalWarning } from '../features/sold-tickets/TerminalWarning';
import { ticketKey } from '../features/sold-tickets/TicketChoice';
import { messages } from '../messages';
import { Button } from '../ui/Button';
import { Dialog } from '../ui/Dialog';
import { useLayoutEffect } from '../ui/effects';
import { type DisplayError, ErrorText, KioskIdContext, messageError, toDisplayError } from '../ui/errors';
import { SelectField } from '../ui/fields';
import { ScrollRegion, StatusLine } from '../ui/layout';

/** The value of the "PDF to a folder" option in the printer list. Printer names are never empty, so it can't clash with one. */
const PDF_FOLDER_OPTION = '';

interface PrintDialogProps {
  readonly sale: string;
  readonly queue: PrintQueueView;
  /** Whether the sale's result is beside the dialog. It also says "Printed", so the dialog closes once all tickets are on paper. */
  readonly isBesideResult: boolean;
  readonly onClose: () => void;
}

/** Previews a sale's tickets, lets the clerk choose tickets and change the printer, and shows the progress. */
export function PrintDialog({ sale, queue, isBesideResult, onClose }: PrintDialogProps) {
  /** The clerk's changes to the default selection, by ticket key. True selects a ticket, and false deselects it. */
  const [overrides, setOverrides] = useState<ReadonlyMap<string, boolean>>(new Map());
  /** The printer and paper selected in this dialog. If there is no selection, or its printer is gone, the kiosk's default is used. */
  const [choice, setChoice] = useState<PrintChoice | null>(null);
  const { printer, paper } = choice !== null && queue.printers.some(({ name }) => name === choice.printer) ? choice : queue.choice;
  const paperOptions = listPaperOptions();
  const printerView = queue.printers.find(({ name }) => name === printer);
  /** Whether the clerk has asked to change the printer or the paper. */
  const [isChoosing, setChoosing] = useState(false);
  const hasUsablePrinter = printerView !== undefined && isPrinterUsable(printerView.state);
  const [jobIds, setJobIds] = useState<readonly string[]>([]);
  const [hasQueuedTickets, setHasQueuedTickets] = useState(false);
  /** The preview images as they were when Print was tapped. Refetched previews would already show the next copy number. */
  const [frozenSvgs, setFrozenSvgs] = useState<ReadonlyMap<string, string>>(new Map());
  const [printError, setPrintError] = useState<DisplayError | null>(null);
  const mainButton = useRef<HTMLButtonElement>(null);
  /** Guards against a double tap while a print request is in flight. */
  const isSubmitting = useRef(false);
  /** Shows that request. A PDF can be finished before its job is seen, and then nothing else would change on screen. */
  const [isBusy, setBusy] = useState(false);
  const showError = (cause: unknown) => setPrintError(toDisplayError(cause));

  const jobs = queue.jobs.filter(({ id }) => jobIds.includes(id));
  const stage = findPrintStage(jobs, jobIds.length);
  const { data: saleView, isPending } = useRoute('sale', sale);
  // Previews are slow to render, so they are refetched only when this sale changes, not on every log entry.
  const previews = useQuery({
    queryKey: ['tickets', saleView],
    queryFn: () => call('tickets', sale),
    enabled: !isPending && stage !== 'in_progress',
    staleTime: 'static',
    placeholderData: keepPreviousData,
  });
  const tickets = previews.data ?? null;
  const isRefunded = (saleView?.status ?? 'live') !== 'live';
  const error =
    printError ?? (isRefunded ? messageError(localized('no_tickets_left', sale)) : previews.error && toDisplayError(previews.error));
  // Keep the focus on the main button, so that Enter first prints and then closes the dialog.
  // biome-ignore lint/correctness/useExhaustiveDependencies: move the focus whenever the main button changes, or the focused one goes
  useLayoutEffect(() => {
    mainButton.current?.focus();
  }, [tickets === null, stage, isChoosing, isBusy]);

  const isOnPaper = stage === 'finished' && jobs.every((job) => job.printer !== null) && countTickets(jobs) === tickets?.length;
  useLayoutEffect(() => {
    if (isOnPaper && isBesideResult) onClose();
  });

  const saleJobs = queue.jobs.filter((job) => job.sale === sale);
  // Ignore finished jobs that this dialog did not start, because their tickets may have been replaced since they were printed.
  const recentJobs = saleJobs.filter((job) => isInProgress(job) || jobIds.includes(job.id));
  const selection = isRefunded ? [] : selectTickets(tickets ?? [], recentJobs, overrides);
  const submitJobs = async (content: { readonly receipt: true } | { readonly tickets: { event: string; number: number }[] }) => {
    if (isSubmitting.current) return;
    isSubmitting.current = true;
    setBusy(true);
    setPrintError(null);
    try {
      const newJobIds = await call('print', { sale, printer, paper, ...content });
      // Keep tracking the earlier jobs that have not finished.
      setJobIds([...jobs.filter(({ state }) => state !== 'done').map(({ id }) => id), ...newJobIds]);
      if ('tickets' in content) {
        setHasQueuedTickets(true);
        setOverrides(new Map());
      }
      // A kiosk that prints at once keeps its printer. Otherwise one copy as a PDF would divert all later sales, and nobody would see it.
      if (choice !== null && !currentSettings().printsAtOnce) await call('printChoice', { printer, paper });
    } catch (failure) {
      showError(failure);
    } finally {
      isSubmitting.current = false;
      setBusy(false);
    }
  };
  const print = () => {
    setFrozenSvgs(new Map([...frozenSvgs, ...selection.map((ticket) => [ticketKey(ticket), ticket.svg] as const)]));
    void submitJobs({ tickets: selection.map(({ event, number }) => ({ event, number })) });
  };
  const receiptCount = saleView?.receipts ?? 0;
  const refundedCount = saleView?.items.flatMap(({ states }) => states).filter((state) => state === 'void').length ?? 0;
  const isPrintingReceipt = jobs.some((job) => job.kind === 'receipt' && isInProgress(job));
  const unconfirmedJobs = jobs.filter(mayHavePrinted);
  const needsConfirmation = stage === 'needs_clerk' && unconfirmedJobs.length > 0;
  const isStalled = stage === 'in_progress' && jobs.some((job) => findBlockingPrinter(job, queue.printers) !== undefined);
  const confirmAllPrinted = () => {
    setPrintError(null);
    decideJobs(unconfirmedJobs, 'printed').catch(showError);
  };
  const isWaitingForMajority = jobs.some(({ reason }) => reason === 'no_majority');
  // A receipt does not finish a sale whose tickets are still to be printed.
  const needsTickets =
    !hasQueuedTickets && !isRefunded && tickets?.some(({ isPrinted }) => !isPrinted) && !isStalled && !isWaitingForMajority;
  const isDismissible = (stage === 'finished' || stage === 'in_progress') && !needsTickets;
  const cancelJobs = () => void decideJobs(jobs.filter(isInProgress), 'drop').then(onClose, showError);

  return (
    <Dialog
      className="print-dialog"
      title={messages.print.title}
      isDismissible={isDismissible && !isStalled}
      hasEntries={overrides.size > 0}
      onClose={onClose}
    >
      <p className="dialog-sub numeric">
        {tickets === null ? messages.result.sale(sale) : messages.print.sale(sale, tickets.length, refundedCount)}
      </p>
      {saleView && <TerminalWarning sale={saleView} className="dialog-warning" />}
      <CopyWarning tickets={selection} sale={saleView ?? null} isHidden={isDismissible || stage === 'unconfirmed' || needsConfirmation} />
      <Previews
        tickets={tickets}
        frozenSvgs={frozenSvgs}
        selection={selection}
        isRefunded={isRefunded}
        hasFailed={error !== null}
        isStalled={isStalled}
        showsPrintedLabels={!isWaitingForMajority}
        findJobs={(ticket) =>
          (ticket.isPrinted ? saleJobs : recentJobs).filter((job) => job.tickets.map(ticketKey).includes(ticketKey(ticket)))
        }
        onToggle={(ticket, selected) => setOverrides(new Map([...overrides, [ticketKey(ticket), selected]]))}
      />
      <JobStatusLine jobs={jobs} stage={stage} queue={queue} selectedPrinter={printerView} error={error} onError={showError}>
        <p className="job print-hint">
          <Pointer aria-hidden="true" />
          {tickets !== null && (
            <span>
              <strong className="job-count">{messages.print.selectedCount(selection.length, tickets.length)}</strong>
              {tickets.length > 1 && messages.print.selectHint}
            </span>
          )}
        </p>
      </JobStatusLine>
      <div className="print-actions">
        {hasUsablePrinter && !isChoosing && choice === null ? (
          <div className="field print-target">
            <span>{`${formatPrinterName(printerView)} · ${paperOptions.find(({ value }) => value === paper)?.label ?? ''}`}</span>
            <Button onClick={() => setChoosing(true)}>{messages.print.change}</Button>
          </div>
        ) : (
          <>
            <SelectField
              label={messages.print.printer}
              value={printer ?? PDF_FOLDER_OPTION}
              options={queue.printers.map(toPrinterOption)}
              onChange={(name) => setChoice({ printer: name === PDF_FOLDER_OPTION ? null : name, paper })}
            />
            {printerView?.receipt === undefined && (
              <SelectField
                label={messages.print.paper}
                value={paper}
                options={paperOptions}
                onChange={(next) => setChoice({ printer, paper: next })}
              />
            )}
          </>
        )}
        {!needsConfirmation && (
          <Button icon={Receipt} disabled={tickets === null || isPrintingReceipt} onClick={() => void submitJobs({ receipt: true })}>
            {receiptCount === 0 ? messages.print.receiptOnly : messages.print.receiptCopy(receiptCount)}
          </Button>
        )}
        {isDismissible || stage === 'unconfirmed' ? (
          <>
            {isWaitingForMajority && <Button onClick={cancelJobs}>{messages.common.cancel}</Button>}
            {stage !== 'in_progress' && (
              <Button disabled={selection.length === 0 || isBusy} onClick={print}>
                {messages.print.again}
              </Button>
            )}
            <Button kind={isStalled ? undefined : 'primary'} ref={mainButton} onClick={isDismissible ? onClose : confirmAllPrinted}>
              {isStalled ? messages.print.keepWaiting : isDismissible ? messages.common.done : messages.print.allPrinted}
            </Button>
          </>
        ) : (
          <>
            <Button onClick={onClose}>{messages.common.later}</Button>
            {needsConfirmation && <Button onClick={confirmAllPrinted}>{messages.print.alreadyPrinted}</Button>}
            <Button kind="primary" icon={PrinterIcon} ref={mainButton} disabled={selection.length === 0} onClick={print}>
              {tickets === null || selection.length === tickets.length
                ? messages.common.print
                : messages.print.printNumber(selection.length)}
            </Button>
          </>
        )}
      </div>
    </Dialog>
  );
}

function decideJobs(jobs: readonly PrintJob[], decision: PrintDecision): Promise<unknown> {
  return Promise.all(jobs.map(({ id }) => call('printDecision', { id, decision })));
}

function toPrinterOption(printer: PrinterView) {
  const { name, state } = printer;
  const problem = isPrinterUsable(state) ? '' : ` (${messages.print.printerStates[state]})`;
  return { value: name ?? PDF_FOLDER_OPTION, label: formatPrinterName(printer) + problem };
}

/**
 * Returns the tickets that are selected for printing. By default, unprinted tickets are selected unless they are already queued. If that
 * would select nothing, all tickets are selected. The clerk's choices in `overrides` take precedence.
 */
function selectTickets(
  tickets: readonly TicketPreview[],
  jobs: readonly PrintJob[],
  overrides: ReadonlyMap<string, boolean>,
): readonly TicketPreview[] {
  // Check the print jobs as well as `isPrinted`, because the log records a printed ticket slightly later than the queue does.
  const keys = new Set(jobs.flatMap((job) => (isAwaitingDecision(job) ? [] : job.tickets.map(ticketKey))));
  const isUnprinted = (ticket: TicketPreview) => !ticket.isPrinted && !keys.has(ticketKey(ticket));
  const hasUnprintedTickets = tickets.some(isUnprinted);
  return tickets.filter((ticket) => overrides.get(ticketKey(ticket)) ?? (!hasUnprintedTickets || isUnprinted(ticket)));
}

function CopyWarning({ tickets, sale, isHidden }: { tickets: readonly TicketPreview[]; sale: SaleView | null; isHidden: boolean }) {
  const kiosk = useContext(KioskIdContext);
  const seller = sale?.kiosk;
  const copies = tickets.filter((ticket) => ticket.copy > 0 && !isReplacementPrint(sale ?? {}, ticket));
  if (isHidden || copies.length === 0) return null;
  if (seller !== undefined && copies.some(({ isOriginalAtOtherKiosk }) => isOriginalAtOtherKiosk))
    return <p className="dialog-warning">{seller === kiosk ? messages.print.originalsLost : messages.print.copiesOnly(seller)}</p>;
  const copyNumber = copies[0]!.copy;
  const hasSameCopyNumber = copies.length === tickets.length && copies.every(({ copy }) => copy === copyNumber);
  return <p className="dialog-warning">{hasSameCopyNumber ? messages.print.copies(copyNumber) : messages.print.someCopies}</p>;
}

interface PreviewsProps {
  readonly tickets: readonly TicketPreview[] | null;
  readonly frozenSvgs: ReadonlyMap<string, string>;
  readonly selection: readonly TicketPreview[];
  /** Whether the whole sale is refunded, so that no ticket can be selected. */
  readonly isRefunded: boolean;
  readonly hasFailed: boolean;
  /** Whether the jobs are held up by the printer, for example because it has no paper. */
  readonly isStalled: boolean;
  /**
   * Whether to label tickets that have already been printed. False while a job is waiting for a majority of the kiosks, because the labels
   * would suggest that the job is done.
   */
  readonly showsPrintedLabels: boolean;
  readonly findJobs: (ticket: TicketPreview) => readonly PrintJob[];
  readonly onToggle: (ticket: TicketPreview, selected: boolean) => void;
}

function scrollIntoView(element: HTMLElement | null): void {
  element?.scrollIntoView({ block: 'nearest' });
}

function Previews({
  tickets,
  frozenSvgs,
  selection,
  isRefunded,
  hasFailed,
  isStalled,
  showsPrintedLabels,
  findJobs,
  onToggle,
}: PreviewsProps) {
  // Memoize the image URLs, because a sale can have a hundred previews.
  const images = useMemo(
    () =>
      tickets?.map((ticket) => ({
        ticket,
        src: `data:image/svg+xml,${encodeURIComponent(frozenSvgs.get(ticketKey(ticket)) ?? ticket.svg)}`,
      })),
    [tickets, frozenSvgs],
  );
  const waitingTickets = isStalled ? (tickets ?? []).filter((ticket) => findJobs(ticket).some(isInProgress)) : [];
  return (
    <ScrollRegion className="previews" style={{ '--count': tickets?.length } as CSSProperties} aria-label={messages.print.previews}>
      {images === undefined ? (
        <p className="previews-empty">{hasFailed ? messages.print.noTickets : messages.print.loading}</p>
      ) : (
        images.map(({ ticket, src }) => {
          const selected = selection.includes(ticket);
          const outcome = findPrintOutcome(findJobs(ticket));
          return (
            <button
              key={ticketKey(ticket)}
              type="button"
              className="preview"
              ref={ticket === waitingTickets[0] ? scrollIntoView : undefined}
              disabled={isRefunded}
              aria-pressed={selected}
              aria-label={messages.print.choose(ticket.number, selected)}
              onClick={() => onToggle(ticket, !selected)}
            >
              <img alt={messages.print.preview(ticket.number)} src={src} />
              {selected && !isStalled && <Check className="preview-tick" aria-hidden="true" />}
              {waitingTickets.includes(ticket) ? (
                <span className="preview-waiting">{messages.print.waiting}</span>
              ) : (
                showsPrintedLabels &&
                (ticket.isPrinted || outcome !== 'issued') && <span className="preview-mark">{messages.print.progressLabels[outcome]}</span>
              )}
            </button>
          );
        })
      )}
    </ScrollRegion>
  );
}

interface JobLineProps {
  readonly jobs: readonly PrintJob[];
  readonly stage: PrintStage;
  readonly queue: PrintQueueView;
  readonly selectedPrinter: PrinterView | undefined;
  readonly error: DisplayError | null;
  readonly onError: (error: unknown) => void;
  /** The content to show when there is no job, error or printer problem to report. */
  readonly children: ReactNode;
}

function JobStatusLine({ jobs, stage, queue, selectedPrinter, error, onError, children }: JobLineProps) {
  const blockedJob = stage === 'unconfirmed' || stage === 'in_progress' ? undefined : jobs.find(isAwaitingDecision);
  const problem = error ?? (blockedJob === undefined ? null : findJobError(blockedJob, queue.printers));
  if (problem !== null) {
    return (
      <StatusLine tone="bad" icon={CircleAlert} data-testid="print-job" data-stage={stage}>
        <span>
          {error === null && blockedJob !== undefined && jobs.length > 1 && (
            <strong>{describeJobs(jobs.filter(isAwaitingDecision))}: </strong>
          )}
          <ErrorText error={problem} />
        </span>
      </StatusLine>
    );
  }
  const [first] = jobs;
  if (first === undefined) {
    if (selectedPrinter === undefined || isPrinterUsable(selectedPrinter.state)) return children;
    return (
      <StatusLine tone="waits" icon={CircleAlert}>
        <ErrorText error={toPrinterError(selectedPrinter)} />
      </StatusLine>
    );
  }
  const printer = findPrinterName(first.printer, queue.printers);
  if (stage === 'unconfirmed') {
    const unconfirmedJobs = jobs.filter(isAwaitingDecision);
    return (
      <StatusLine tone="waits" icon={Eye} data-testid="print-job" data-stage={stage}>
        <span>
          {first.kind === 'receipt'
            ? messages.print.checkReceipt(printer)
            : messages.print.checkTickets(countTickets(unconfirmedJobs), printer)}
        </span>
      </StatusLine>
    );
  }
  if (stage === 'finished') {
    const outcome = findPrintOutcome(jobs);
    const what = first.kind === 'receipt' ? messages.print.receipt : messages.common.tickets(countTickets(jobs));
    const label = messages.print.progressLabels[outcome];
    const saved = first.kind === 'receipt' ? `${what} · ${label}` : label;
    const text = outcome === 'printed' || outcome === 'sent' ? messages.print[outcome](what, printer) : saved;
    return (
      <StatusLine tone="good" icon={outcome === 'sent' ? Send : CircleCheckBig} data-testid="print-job" data-stage={stage}>
        <span>{text}</span>
        {first.file !== null && <OpenButton file={first.file} onError={onError} />}
      </StatusLine>
    );
  }
  const waitReason = jobs
    .filter(isInProgress)
    .map((job) => findJobError(job, queue.printers))
    .find((cause) => cause !== null);
  const doneCount = countTickets(jobs.filter(({ state }) => state === 'done'));
  const waitingCount = countTickets(jobs.filter(isInProgress));
  const countText = confirmsPages(queue.printers.find(({ name }) => name === first.printer))
    ? messages.print.printedCount
    : messages.print.sentCount;
  return (
    <StatusLine tone={waitReason === undefined ? undefined : 'waits'} icon={Hourglass} data-testid="print-job" data-stage={stage}>
      {waitReason === undefined ? (
        <span>
          {first.printer === null
            ? messages.print.makingPdf
            : first.kind === 'receipt'
              ? messages.print.progressLabels.printing
              : countText(doneCount, countTickets(jobs), printer)}
        </span>
      ) : (
        <span>
          {waitingCount > 0 && <strong className="job-count">{messages.print.waitingCount(waitingCount, countTickets(jobs))}</strong>}
          <ErrorText error={waitReason} />
        </span>
      )}
    </StatusLine>
  );
}
