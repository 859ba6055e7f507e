import { ChartColumn } from 'lucide-react';
import { type ReactNode, useState } from 'react';
import type { KioskView } from '../../shared/api/service';
import type { EventState } from '../../shared/domain/events/events';
import { listMissingGates } from '../../shared/readiness/missingGates';
import { getSiteTime } from '../api/clock';
import { useRoute } from '../api/queries';
import { AttendanceTables } from '../features/attendance/AttendanceTables';
import { isCutOff } from '../features/attendance/cutOff';
import { countTickets, describeTickets } from '../features/attendance/expected';
import { MissingGates } from '../features/attendance/MissingGates';
import { messages } from '../messages';
import { IconButton } from '../ui/Button';
import { Dialog, DialogActions } from '../ui/Dialog';
import { ErrorLine } from '../ui/errors';
import { formatNumber } from '../ui/format';
import { ScrollRegion } from '../ui/layout';

interface GateAttendanceProps {
  readonly view: KioskView;
  readonly event: EventState;
  /** How many people are inside, including this gate's scans that are not in the log yet. */
  readonly inside: number;
  /** The event's name and date. */
  readonly children: ReactNode;
}

/** An event in the gate's list. It says how many are inside, and has a button that shows who they are. */
export function GateAttendance({ view, event, inside, children }: GateAttendanceProps) {
  const texts = messages.attendance;
  const [isOpen, setOpen] = useState(false);
  const { data: attendance = null, error } = useRoute('attendance', event.id);
  const isStale = isCutOff(view);
  const missingGates = listMissingGates(view, [{ event: event.id, gates: attendance?.gates }], getSiteTime());
  return (
    <li>
      <div className="gate-event cluster flex-row">
        {children}
        <span className="numeric">
          <strong className="gate-inside">{messages.gate.inside(formatNumber(inside))}</strong>
          {missingGates.length > 0 && <strong className="text-warn"> · {texts.missing(missingGates.length)}</strong>}
          {/* A gate that is cut off admits with tickets whose sales it does not know. */}
          {inside <= countTickets(event) && (
            <span className="quiet">
              {' · '}
              <span className="gate-expected">{describeTickets(event)}</span>
            </span>
          )}
        </span>
      </div>
      <IconButton icon={ChartColumn} label={texts.open} onClick={() => setOpen(true)} />
      {isOpen && (
        <Dialog title={event.name} className="gate-attendance" onClose={() => setOpen(false)}>
          <ErrorLine error={error} />
          {attendance === null && error === null && <p className="empty">{messages.common.wait}</p>}
          {attendance !== null && (
            <ScrollRegion className="scroll stack" aria-label={texts.open}>
              <p className="semibold numeric">
                {texts.admitted(formatNumber(attendance.admitted))} · {messages.gate.inside(formatNumber(inside))}
              </p>
              {isStale ? <p className="dialog-warning">{texts.staleText}</p> : <MissingGates gates={missingGates} />}
              <AttendanceTables attendance={attendance} timeZone={view.site.timeZone} />
              <p className="note">{texts.hint}</p>
            </ScrollRegion>
          )}
          <DialogActions close={messages.common.close} focusClose />
        </Dialog>
      )}
    </li>
  );
}
