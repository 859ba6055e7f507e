import { type Ref, useState } from 'react';
import type { PrintDecision, PrintJob } from '../../../shared/api/printing';
import { useSaleView, useWholeView } from '../../api/queries';
import { ignoreDoubleTap } from '../../input/touch';
import { messages } from '../../messages';
import { Button } from '../../ui/Button';
import { VoidDialog } from '../sold-tickets/VoidDialog';
import { mayHavePrinted } from './printStage';

interface JobAnswersProps {
  readonly job: PrintJob;
  /** The answer that a dialog suggests. It gets `ref`. */
  readonly main?: PrintDecision | undefined;
  readonly ref?: Ref<HTMLButtonElement> | undefined;
  readonly disabled?: boolean;
  readonly onDecide: (decision: PrintDecision) => void;
}

/** The answers to a job that waits for a clerk. Every place that shows such a job offers these, and no other way to print its tickets. */
export function JobAnswers({ job, main, ref, disabled, onDecide }: JobAnswersProps) {
  const [isRefunding, setRefunding] = useState(false);
  const [sale, view, texts] = [useSaleView(isRefunding ? job.sale : null), useWholeView(), messages.print];
  // A job can fail at once, and Already printed may then be where Print was.
  const offer = (decision: PrintDecision, label: string) => (
    <Button
      {...(decision === main ? { ref, kind: 'primary' } : decision === 'printed' && { className: 'guarded-longer' })}
      disabled={disabled}
      onClick={ignoreDoubleTap(() => onDecide(decision))}
    >
      {label}
    </Button>
  );
  return (
    <>
      {job.kind === 'tickets' && <Button onClick={() => setRefunding(true)}>{messages.common.refund}</Button>}
      {job.kind !== 'tickets' && offer('drop', texts.removeJob)}
      {offer('copy', job.kind === 'tickets' && mayHavePrinted(job) ? texts.printCopy : texts.printAgain)}
      {job.kind !== 'report' && mayHavePrinted(job) && offer('printed', texts.alreadyPrinted)}
      {sale !== null && <VoidDialog sale={sale} view={view} reason={texts.voidReason} onClose={() => setRefunding(false)} />}
    </>
  );
}
