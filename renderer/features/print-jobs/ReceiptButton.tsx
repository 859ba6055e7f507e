import { type ComponentProps, useState } from 'react';
import type { PrintJob } from '../../../shared/api/printing';
import { call } from '../../api/call';
import { queryClient, usePrintQueue, useWholeView } from '../../api/queries';
import { ignoreDoubleTap } from '../../input/touch';
import { messages } from '../../messages';
import { Button } from '../../ui/Button';
import { Dialog, DialogActions } from '../../ui/Dialog';
import { useEffect } from '../../ui/effects';
import { toDisplayError } from '../../ui/errors';
import { joinFacts } from '../../ui/format';
import { List } from '../../ui/List';
import { toast } from '../feedback/Toast';
import { findJobError, PrintJobRow } from './PrintJobRow';
import { findPrintOutcome } from './printStage';

/** Prints a sale's receipt on the kiosk's printer, with one tap. If one is in the queue already, it shows why that waits. */
export function ReceiptButton({ sale, ...props }: { readonly sale: string } & ComponentProps<typeof Button>) {
  const [stage, setStage] = useState<'idle' | 'sending' | 'queued'>('idle');
  const print = async () => {
    setStage('sending');
    try {
      const { jobs, choice } = await call('printQueue');
      if (!jobs.some((job) => isReceiptOf(job, sale) && job.state !== 'done')) await call('print', { ...choice, sale, receipt: true });
      // The push of the new job may come after the response.
      queryClient.setQueryData(['printQueue'], await call('printQueue'));
      setStage('queued');
    } catch (error) {
      const shown = toDisplayError(error);
      toast(shown.code === 'no_permission' ? { ...shown, format: () => messages.print.noReceiptCopy } : shown);
      setStage('idle');
    }
  };
  return (
    <>
      <Button {...props} disabled={stage !== 'idle'} onClick={ignoreDoubleTap(print)} />
      {stage === 'queued' && <ReceiptProgress sale={sale} onEnd={() => setStage('idle')} />}
    </>
  );
}

const isReceiptOf = (job: PrintJob, sale: string) => job.sale === sale && job.kind === 'receipt';

/** Follows a sale's latest receipt. A toast says that it is done, and a dialog asks what to do if it is stuck. */
function ReceiptProgress({ sale, onEnd }: { readonly sale: string; readonly onEnd: () => void }) {
  const [queue, view] = [usePrintQueue(), useWholeView()];
  const job = queue?.jobs.findLast((other) => isReceiptOf(other, sale));
  /** If the clerk cancels a copy, the latest receipt is an older one. */
  const [olderJobs] = useState(queue?.jobs.filter((other) => other !== job));
  const { receipt, copy, progressLabels } = messages.print;
  useEffect(() => {
    if (job !== undefined && job.state !== 'done') return;
    onEnd();
    if (job === undefined || olderJobs?.some(({ id }) => id === job.id)) return;
    toast(joinFacts(receipt, !!job.copy && copy(job.copy), progressLabels[findPrintOutcome([job])]), job.file ? { file: job.file } : {});
  });
  if (queue === null || job === undefined || findJobError(job, queue.printers) === null) return null;
  return (
    <Dialog title={receipt} onClose={onEnd}>
      <List>
        <PrintJobRow jobs={[job]} view={view} queue={queue} />
      </List>
      <DialogActions close={messages.common.close} focusClose />
    </Dialog>
  );
}
