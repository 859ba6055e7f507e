import { keepPreviousData } from '@tanstack/react-query';
import { CircleAlert, CircleCheckBig, CircleHelp, Hourglass, type LucideIcon, Pointer, Printer, Receipt, Send } from 'lucide-react';
import { type ComponentProps, type ReactNode, useContext, useRef, useState } from 'react';
import type { TicketPreview } from '../../shared/api/ipc';
import {
  choosePrinter,
  isInProgress,
  isPrinterUsable,
  type PrintChoice,
  type PrintDecision,
  type PrinterView,
  type PrintJob,
  type PrintQueueView,
} from '../../shared/api/printing';
import type { SaleView } from '../../shared/api/service';
import { isReplacementPrint } from '../../shared/domain/sales/sales';
import { hasTicketsWaiting, isPickedUpElsewhere } from '../../shared/domain/sales/willCall';
import { localized } from '../../shared/i18n/messages';
import { call } from '../api/call';
import { useQuery, useRoute, useView } from '../api/queries';
import { currentSettings } from '../api/useSettings';
import { OpenButton } from '../features/feedback/Toast';
import { JobAnswers } from '../features/print-jobs/JobAnswers';
import { describeJobs, findJobError, findPrinterName, findRowProgress, toPrinterError } from '../features/print-jobs/PrintJobRow';
import { listPaperOptions } from '../features/print-jobs/paperOptions';
import {
  confirmsPages,
  countTickets,
  findPrintOutcome,
  findPrintStage,
  formatPrinterName,
  listAskedJobs,
  mayHavePrinted,
} from '../features/print-jobs/printStage';
import { describePickUpOf } from '../features/sold-tickets/pickUpText';
import { TerminalWarning } from '../features/sold-tickets/TerminalWarning';
import { countRefundedTickets, ticketKey } from '../features/sold-tickets/TicketChoice';
import { messages } from '../messages';
import { Button } from '../ui/Button';
import { Dialog } from '../ui/Dialog';
import { useLayoutEffect } from '../ui/effects';
import { type DisplayError, ErrorText, KioskIdContext, messageError, toDisplayError } from '../ui/errors';
import { SelectField } from '../ui/fields';
import { joinFacts } from '../ui/format';
import { StatusLine } from '../ui/layout';
import { AllButton, bindTicks } from '../ui/ticks';
import { assessPrint, isAmong, type PrintAssessment, type PrintFacts } from './assessPrint';
import { Previews } from './Previews';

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
  const [ticks, setTicks] = useState<PrintFacts['ticks']>({});
  /** The printer and paper selected in this dialog. If there is no selection, or its printer is gone, the kiosk's default is used. */
  const [choice, setChoice] = useState<PrintChoice | null>(null);
  const { printer, paper } = choice !== null && queue.printers.some(({ name }) => name === choice.printer) ? choice : queue.choice;
  const printerView = queue.printers.find(({ name }) => name === printer);
  const [isChoosing, setChoosing] = useState(false);
  const [{ jobIds, hasQueuedTickets }, setStarted] = useState({ jobIds: [] as string[], hasQueuedTickets: false });
  /** The previews as they were when Print was tapped. Refetched ones would already show the next copy number. */
  const [frozen, setFrozen] = useState<readonly TicketPreview[]>([]);
  const [printError, setPrintError] = useState<unknown>(null);
  /** Guards against a double tap while a print request is in flight. */
  const isSubmitting = useRef(false);
  /** Shows that request. A PDF can be finished before its job is seen, and then nothing else would change on screen. */
  const [isBusy, setBusy] = useState(false);

  // A question that is left from an earlier print, such as one before a crash, becomes this dialog's own.
  const earlierIds = listAskedJobs(queue, sale).flatMap(({ id }) => (jobIds.includes(id) ? [] : id));
  if (earlierIds.length > 0) setStarted({ jobIds: [...jobIds, ...earlierIds], hasQueuedTickets: true });
  const jobs = queue.jobs.filter(({ id }) => jobIds.includes(id));
  const { saleView, tickets, isRefunded, loadError } = useTickets(sale, findPrintStage(jobs, jobIds.length) === 'in_progress');
  const { isHandOver, isTooLate, after } = useHandOver(saleView);
  const rest = saleView?.rest?.tickets;
  const print = assessPrint({ sale, isRefunded: isRefunded || isTooLate, tickets, rest, queue, jobIds, hasQueuedTickets, ticks });
  const error = printError === null ? loadError : toDisplayError(printError);
  const mainButton = useRef<HTMLButtonElement>(null);
  // biome-ignore lint/correctness/useExhaustiveDependencies: keep the focus on the main button, so that Enter first prints and then closes
  useLayoutEffect(() => void mainButton.current?.focus(), [!tickets, print.stage, isChoosing, isBusy]);
  useLayoutEffect(() => {
    if (print.isOnPaper && isBesideResult) onClose();
  });

  const submit = async (kind: PrintJob['kind'], decision?: PrintDecision) => {
    if (isSubmitting.current) return;
    isSubmitting.current = true;
    setBusy(true);
    setPrintError(null);
    if (kind === 'tickets') setFrozen([...frozen, ...print.selection]);
    const selected = print.selection.map(({ event, number }) => ({ event, number }));
    // A ticket that is picked up already can only be copied.
    const handsOver = isHandOver && !hasQueuedTickets && (rest === undefined || selected.every((ticket) => isAmong(rest, ticket)));
    const content = kind === 'tickets' ? { tickets: selected, ...(handsOver && { handOver: true, after }) } : { receipt: true };
    try {
      const newIds = decision ? [] : [...(await call('print', { sale, printer, paper, ...content }))];
      if (decision)
        for (const { id } of print.answered) newIds.push(...(await call('printDecision', { id, decision, choice: { printer, paper } })));
      const keptIds = jobs.filter(({ state }) => decision || state !== 'done').map(({ id }) => id);
      setStarted({ jobIds: [...keptIds, ...newIds], hasQueuedTickets: hasQueuedTickets || kind === 'tickets' });
      if (kind === 'tickets') setTicks({});
      // A kiosk that prints at once keeps its printer. Otherwise one copy as a PDF would divert all later sales, and nobody would see it.
      if (choice !== null && !currentSettings().printsAtOnce) await call('printChoice', { printer, paper });
    } catch (failure) {
      setPrintError(failure);
    }
    isSubmitting.current = false;
    setBusy(false);
  };
  const texts = messages.print;
  const hasEntries = Object.keys(ticks).length > 0;
  const ticketTicks = bindTicks<TicketPreview>(
    (ticket) => print.selection.includes(ticket),
    (some, checked) => setTicks({ ...ticks, ...Object.fromEntries(some.map((ticket) => [ticketKey(ticket), checked])) }),
  );
  const paperOptions = listPaperOptions(printerView?.sheet);

  return (
    <Dialog
      className="print-dialog"
      title={isHandOver ? messages.pickUp.handOverTo(saleView!.pickUp!) : texts.title}
      isDismissible={print.main === 'done'}
      usableButtons={['.result-check-in']}
      hasEntries={hasEntries}
      onClose={onClose}
    >
      <div className="print-sale flex-row">
        <p className="fill quiet numeric">
          {tickets ? texts.sale(sale, tickets.length, saleView ? countRefundedTickets(saleView) : 0) : messages.result.sale(sale)}
        </p>
        {tickets && tickets.length > 1 && !print.isRefunded && print.main !== 'ask' && <AllButton ticks={ticketTicks} rows={tickets} />}
      </div>
      {saleView && <TerminalWarning sale={saleView} className="dialog-warning" />}
      {saleView?.pickedUp && (isTooLate || !isHandOver || (after !== undefined && !hasQueuedTickets)) && (
        <PickedUpWarning sale={saleView} isTooLate={isTooLate} />
      )}
      {print.main === 'print' && <CopyWarning tickets={print.selection} sale={saleView ?? null} />}
      <Previews {...print} sale={sale} frozen={frozen} hasFailed={error !== null} ticks={ticketTicks} />
      <Status {...print} printers={queue.printers} chosen={printerView} error={error} onError={setPrintError} />
      <div className={print.main === 'ask' ? 'print-actions guards-taps' : 'print-actions'}>
        {printerView !== undefined && isPrinterUsable(printerView.state) && !isChoosing && choice === null ? (
          <div className="field print-target">
            <span>{`${formatPrinterName(printerView)}\n${paperOptions.find(({ value }) => value === paper)?.label ?? ''}`}</span>
            <Button onClick={() => setChoosing(true)}>{texts.change}</Button>
          </div>
        ) : (
          <>
            <SelectField
              label={texts.printer}
              value={printer ?? PDF_FOLDER_OPTION}
              options={queue.printers.map(toPrinterOption)}
              onChange={(name) =>
                setChoice(
                  choosePrinter(
                    queue.printers.find((other) => other.name === name),
                    queue.choice,
                  ),
                )
              }
            />
            {printerView?.receipt === undefined && (
              <SelectField label={texts.paper} value={paper} options={paperOptions} onChange={(paper) => setChoice({ printer, paper })} />
            )}
          </>
        )}
        {print.main !== 'ask' && (
          <Button icon={Receipt} disabled={!tickets || jobs.some(isPrintingReceipt)} onClick={() => void submit('receipt')}>
            {saleView?.receipts ? texts.receiptCopy(saleView.receipts) : texts.receiptOnly}
          </Button>
        )}
        <Answers {...print} ref={mainButton} isBusy={isBusy} onSubmit={submit} onError={setPrintError} onClose={onClose} />
      </div>
    </Dialog>
  );
}

const isPrintingReceipt = (job: PrintJob) => job.kind === 'receipt' && isInProgress(job);

/** Loads a sale and its previews. Those are refetched only when this sale changes, and not while it prints. */
function useTickets(sale: string, isPrinting: boolean) {
  const { data: saleView, isPending } = useRoute('sale', sale);
  const { data: tickets, error } = useQuery({
    queryKey: ['tickets', saleView],
    queryFn: () => call('tickets', sale),
    enabled: !isPending && !isPrinting,
    staleTime: 'static',
    placeholderData: keepPreviousData,
  });
  const isRefunded = (saleView?.status ?? 'live') !== 'live';
  const loadError = isRefunded ? messageError(localized('no_tickets_left', sale)) : error && toDisplayError(error);
  return { saleView, tickets, isRefunded, loadError };
}

/**
 * A dialog that has seen tickets of its sale wait is a hand-over until it is closed. So if another kiosk or a gate is first, it says that and prints
 * nothing, where an ordinary one would offer copies under the clerk's finger.
 */
function useHandOver(sale: SaleView | null | undefined) {
  const kiosk = useView((view) => view.kiosk.id);
  const [seen, setSeen] = useState<{ readonly after: number | undefined } | null>(null);
  if (seen === null && hasTicketsWaiting(sale)) setSeen({ after: sale?.rest?.after });
  const isHandOver = seen !== null && sale?.pickUp !== undefined;
  return { isHandOver, isTooLate: isHandOver && isPickedUpElsewhere(sale, kiosk, seen.after), after: seen?.after };
}

function PickedUpWarning({ sale, isTooLate }: { readonly sale: SaleView; readonly isTooLate: boolean }) {
  const text = useView((view) => describePickUpOf(sale, view));
  return (
    <p className="dialog-warning" role="alert">
      {joinFacts(text, isTooLate && (sale.rest ? messages.pickUp.changed : messages.pickUp.tooLate))}
    </p>
  );
}

interface AnswersProps extends PrintAssessment, Pick<ComponentProps<'button'>, 'ref'> {
  readonly isBusy: boolean;
  readonly onSubmit: (kind: PrintJob['kind'], decision?: PrintDecision) => void;
  readonly onError: (error: unknown) => void;
  readonly onClose: () => void;
}

function Answers({ main, jobs, tickets, selection, ref, isBusy, onSubmit, onError, onClose, ...print }: AnswersProps) {
  const [job] = print.asked;
  const onPrint = () => onSubmit('tickets');
  const drop = () => Promise.all(jobs.filter(isInProgress).map(({ id }) => call('printDecision', { id, decision: 'drop' })));
  if (job !== undefined) {
    // After a fault only the clerk knows what came out, so Enter answers nothing.
    const usual = print.stage === 'unconfirmed' ? 'printed' : mayHavePrinted(job) ? undefined : 'copy';
    return (
      <>
        <Button ref={usual ? undefined : ref} onClick={onClose}>
          {messages.common.later}
        </Button>
        <JobAnswers job={job} main={usual} ref={ref} disabled={print.answered.length === 0} onDecide={(how) => onSubmit(job.kind, how)} />
      </>
    );
  }
  return main === 'print' ? (
    <>
      <Button onClick={onClose}>{messages.common.later}</Button>
      <Button kind="primary" icon={Printer} ref={ref} disabled={selection.length === 0 || isBusy} onClick={onPrint}>
        {!tickets || selection.length === tickets.length ? messages.common.print : messages.print.printNumber(selection.length)}
      </Button>
    </>
  ) : (
    <>
      {print.lacksMajority && <Button onClick={() => drop().then(onClose, onError)}>{messages.common.cancel}</Button>}
      {print.stage !== 'in_progress' && (
        <Button disabled={selection.length === 0 || isBusy} onClick={onPrint}>
          {messages.print.again}
        </Button>
      )}
      <Button kind={main === 'wait' ? undefined : 'primary'} ref={ref} onClick={onClose}>
        {main === 'wait' ? messages.print.keepWaiting : messages.common.done}
      </Button>
    </>
  );
}

function toPrinterOption(printer: PrinterView) {
  const { name, state } = printer;
  const problem = isPrinterUsable(state) ? '' : ` (${messages.print.printerStates[state]})`;
  return { value: name ?? PDF_FOLDER_OPTION, label: formatPrinterName(printer) + problem };
}

function CopyWarning({ tickets, sale }: { tickets: readonly TicketPreview[]; sale: SaleView | null }) {
  const kiosk = useContext(KioskIdContext);
  const seller = sale?.kiosk;
  const copies = tickets.filter((ticket) => ticket.copy > 0 && !isReplacementPrint(sale ?? {}, ticket));
  if (copies.length === 0) return null;
  if (seller !== undefined && copies.some(({ isOriginalAtOtherKiosk }) => isOriginalAtOtherKiosk))
    return <p className="dialog-warning">{seller === kiosk ? messages.print.originalsLost : messages.print.copiesOnly(seller)}</p>;
  const copyNumber = copies[0]!.copy;
  const hasSameCopyNumber = copies.length === tickets.length && copies.every(({ copy }) => copy === copyNumber);
  return <p className="dialog-warning">{hasSameCopyNumber ? messages.print.copies(copyNumber) : messages.print.someCopies}</p>;
}

interface StatusProps extends PrintAssessment, Pick<AnswersProps, 'onError'> {
  readonly printers: readonly PrinterView[];
  readonly chosen: PrinterView | undefined;
  readonly error: DisplayError | null;
}

/** Shows the most important of: an error, the progress of the jobs, a fault of the chosen printer, and how many tickets are selected. */
function Status({ jobs, asked, answered, stage, tickets, selection, printers, chosen, error, onError }: StatusProps) {
  const texts = messages.print;
  const [first] = jobs;
  const renderLine = (tone: 'good' | 'bad' | 'waits' | undefined, icon: LucideIcon, text: ReactNode, cause?: DisplayError | null) => (
    <StatusLine tone={tone} icon={icon} data-testid="print-job" data-stage={stage}>
      <span>
        {text}
        {cause && <ErrorText error={cause} />}
      </span>
      {tone === 'good' && first?.file && <OpenButton file={first.file} onError={onError} />}
    </StatusLine>
  );
  if (error !== null) return renderLine('bad', CircleAlert, null, error);
  if (first === undefined)
    return chosen !== undefined && !isPrinterUsable(chosen.state) ? (
      <StatusLine tone="waits" icon={CircleAlert}>
        <ErrorText error={toPrinterError(chosen)} />
      </StatusLine>
    ) : (
      <p className="job print-hint">
        <Pointer aria-hidden="true" />
        {tickets && (
          <span>
            <strong className="job-count">{texts.selectedCount(selection.length, tickets.length)}</strong>
            {tickets.length > 1 && texts.selectHint}
          </span>
        )}
      </p>
    );
  const [job] = asked;
  if (job !== undefined) {
    const question = joinFacts(describeJobs(answered.length > 0 ? answered : asked), texts.progressLabels[findRowProgress(job, true)]);
    const [tone, icon] = mayHavePrinted(job) ? (['waits', CircleHelp] as const) : (['bad', CircleAlert] as const);
    return renderLine(tone, icon, <strong className="job-count">{question}</strong>, findJobError(job, printers));
  }
  const printer = findPrinterName(first.printer, printers);
  const isReceipt = first.kind === 'receipt';
  const total = countTickets(jobs);
  if (stage === 'finished') {
    const outcome = findPrintOutcome(jobs);
    const what = isReceipt ? texts.receipt : messages.common.tickets(total);
    const saved = joinFacts(isReceipt && what, texts.progressLabels[outcome]);
    const text = outcome === 'printed' || outcome === 'sent' ? texts[outcome](what, printer) : saved;
    return renderLine('good', outcome === 'sent' ? Send : CircleCheckBig, text);
  }
  const [cause] = jobs.filter(isInProgress).flatMap((job) => findJobError(job, printers) ?? []);
  const left = countTickets(jobs.filter(isInProgress));
  if (cause !== undefined)
    return renderLine('waits', Hourglass, left > 0 && <strong className="job-count">{texts.waitingCount(left, total)}</strong>, cause);
  const formatCount = confirmsPages(printers.find(({ name }) => name === first.printer)) ? texts.printedCount : texts.sentCount;
  const count = formatCount(countTickets(jobs.filter(({ state }) => state === 'done')), total, printer);
  return renderLine(undefined, Hourglass, first.printer === null ? texts.makingPdf : isReceipt ? texts.progressLabels.printing : count);
}
