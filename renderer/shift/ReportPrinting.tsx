import { useQuery } from '@tanstack/react-query';
import { Printer } from 'lucide-react';
import { hasAccess, PRINT_ACCESS } from '../../shared/api/access';
import { isInProgress } from '../../shared/api/printing';
import type { KioskView } from '../../shared/api/service';
import type { ShiftView } from '../../shared/domain/shifts';
import { routeQuery, useCall } from '../api/queries';
import { PrintJobRow } from '../features/PrintJobRow';
import { toast } from '../features/Toast';
import { messages } from '../messages';
import { Button } from '../ui/Button';
import { toDisplayError } from '../ui/errors';

interface ReportProps {
  readonly shift: Pick<ShiftView, 'shift' | 'closed'>;
  readonly view: KioskView;
}

/** Returns the print queue and this report's latest job in it. Both are undefined for a clerk who may not see the queue. */
function useReportJob({ shift: { shift, closed }, view }: ReportProps) {
  const queue = useQuery({ ...routeQuery('printQueue'), enabled: hasAccess(view.session, PRINT_ACCESS) }).data;
  return { queue, job: queue?.jobs.findLast(({ report }) => report?.shift === shift && report.z === (closed?.z ?? null)) };
}

/** Prints an X or Z report on the kiosk's selected printer. */
export function PrintReportButton(props: ReportProps) {
  const { queue, job } = useReportJob(props);
  const print = useCall('printShiftReport');
  const submit = () =>
    print.mutate(props.shift.shift, {
      onSuccess: () => queue === undefined && toast(messages.shift.queued),
      onError: (error) => toast(toDisplayError(error)),
    });
  return (
    <Button icon={Printer} disabled={print.isPending || (job !== undefined && isInProgress(job))} onClick={submit}>
      {messages.common.print}
    </Button>
  );
}

/** Shows what has become of the latest print of a report. */
export function ReportPrintState(props: ReportProps) {
  const { queue, job } = useReportJob(props);
  if (queue === undefined || job === undefined) return null;
  return (
    <ul className="print-list card not-printed" aria-live="polite">
      <PrintJobRow key={job.id} jobs={[job]} view={props.view} queue={queue} />
    </ul>
  );
}
