import { ChartColumn } from 'lucide-react';
import { type ReactNode, useState } from 'react';
import type { KioskView } from '../../shared/api/service';
import type { EventState } from '../../shared/domain/events/events';
import { listMissingGates } from '../../shared/readiness/missingGates';
import { getSiteTime } from '../api/clock';
import { useRoute } from '../api/queries';
import { AttendanceTables, summarizeKinds } from '../features/attendance/AttendanceTables';
import { MissingGates } from '../features/attendance/MissingGates';
import { isOffline } from '../features/stock/offline';
import { messages } from '../messages';
import { IconButton } from '../ui/Button';
import { Dialog, DialogActions } from '../ui/Dialog';
import { ErrorLine } from '../ui/errors';
import { formatNumber } from '../ui/format';
import { ScrollRegion } from '../ui/layout';

/** The list names this many of the largest kinds of guests. The dialog has them all. */
const KINDS_IN_LIST = 2;

interface GateAttendanceProps {
  readonly view: KioskView;
  readonly event: EventState;
  /** How many people are inside, including this gate's scans that are not in the log yet. */
  readonly inside: number;
  /** The event's name and date. */
  readonly children: ReactNode;
}

/** An event in the gate's list. It says who has come, and has a button that shows the gates and quarter hours too. */
export function GateAttendance({ view, event, inside, children }: GateAttendanceProps) {
  const texts = messages.attendance;
  const [isOpen, setOpen] = useState(false);
  const { data: attendance = null, error } = useRoute('attendance', event.id);
  const isStale = isOffline(view) || view.connection === 'cut_off';
  const missingGates = listMissingGates(view, [{ event: event.id, gates: attendance?.gates }], getSiteTime());
  const kinds = attendance?.kinds.filter(({ admitted }) => admitted > 0).sort((a, b) => b.admitted - a.admitted) ?? [];
  return (
    <li>
      <div className="gate-event cluster flex-row">
        {children}
        <span className="numeric">
          <strong className="gate-inside">{messages.gate.inside(formatNumber(inside))}</strong>
          {missingGates.length > 0 && <strong className="text-warn"> · {texts.missing(missingGates.length)}</strong>}
          <span className="quiet"> · {messages.events.sold(formatNumber(event.sold))}</span>
        </span>
      </div>
      <IconButton icon={ChartColumn} label={texts.open} onClick={() => setOpen(true)} />
      {attendance !== null && attendance.admitted > 0 && (
        <p className="gate-kinds quiet">
          {isStale && <span className="text-warn">{texts.stale} · </span>}
          {texts.admitted(formatNumber(attendance.admitted))} · {summarizeKinds({ ...attendance, kinds: kinds.slice(0, KINDS_IN_LIST) })}
          {kinds.length > KINDS_IN_LIST && '\u00a0…'}
        </p>
      )}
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
