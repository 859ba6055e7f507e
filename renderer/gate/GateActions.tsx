import { DoorOpen, TriangleAlert, Undo2, Users } from 'lucide-react';
import { useState } from 'react';
import { findName } from '../../shared/api/orderText';
import type { KioskView } from '../../shared/api/service';
import { ignoreDoubleTap } from '../input/touch';
import { messages } from '../messages';
import { Button } from '../ui/Button';
import { Dialog, DialogActions } from '../ui/Dialog';
import { formatTimestamp } from '../ui/format';
import { ConflictsButton } from './Conflicts';
import type { Gate } from './useGate';
import type { Scan } from './useScanHistory';
import { findGroup, findTicket, isUndoable } from './Verdict';

/** The buttons for the last scan, and for what an offline gate got wrong. */
export function GateActions({ view, gate }: { view: KioskView; gate: Gate }) {
  const { lastScan, mode, waiting, action, mayType, choose, undo, resetInput } = gate;
  const refusedEvent = lastScan?.response.ok === false ? lastScan.response.event : undefined;
  const waitingEvent = mode === 'in' ? waiting.find(({ id }) => id === refusedEvent) : undefined;
  const lastManualSale = lastScan && findGroup(lastScan.response)?.left !== 0 ? lastScan.ticket.ticket?.sale : undefined;
  return (
    <div className="gate-actions guards-taps">
      {lastScan !== undefined && waitingEvent !== undefined ? (
        <Button
          icon={DoorOpen}
          className="gate-undo gate-override"
          disabled={action.busy}
          onClick={ignoreDoubleTap(() => choose(lastScan.ticket, 'in', { gate: waitingEvent.id }))}
        >
          {messages.gate.admitAnyway}
        </Button>
      ) : (
        <UndoButton scan={lastScan} wasTapped={gate.wasTapped} view={view} busy={action.busy} onUndo={undo} />
      )}
      {lastManualSale !== undefined && mayType && (
        <Button icon={Users} onClick={ignoreDoubleTap(() => resetInput(lastManualSale))}>
          {messages.gate.restOfSale(lastManualSale)}
        </Button>
      )}
      <ConflictsButton view={view} />
    </div>
  );
}

interface UndoButtonProps {
  readonly scan: Scan | undefined;
  /** Whether a button has made the scan. This one may now be in its place. */
  readonly wasTapped: boolean;
  readonly view: KioskView;
  readonly busy: boolean;
  readonly onUndo: (scan: Scan) => void;
}

/**
 * A button that undoes the last scan. If that scan was refused because the ticket was already used, the button asks for confirmation and
 * undoes the earlier check-in instead. It also asks after a tap on *Check in*, so that a second tap can't undo that.
 */
function UndoButton({ scan, wasTapped, view, busy, onUndo }: UndoButtonProps) {
  const [scanToConfirm, setScanToConfirm] = useState<Scan | null>(null);
  // The refusal of a group names one earlier check-in, but there may be several.
  const isRefusedGroup = scan?.response.ok === false && scan.ticket.ticket !== undefined && scan.ticket.ticket.number === undefined;
  const checkIn = scan?.response.ok === false && !isRefusedGroup ? scan.response.first : undefined;
  const group = scan?.isEntry ? findGroup(scan.response) : undefined;
  const ticket = scan && findTicket(scan.response);
  const earlierLabel = ticket?.sale === undefined ? messages.gate.lists.undoEarlier : messages.gate.undoEarlier(ticket.number);
  const ownLabel = group === undefined ? messages.gate.undo : messages.gate.group.undo(group.numbers.length);
  const label = checkIn === undefined ? ownLabel : earlierLabel;
  const asks = checkIn !== undefined || (wasTapped && scan?.response.ok && scan.response.op === 'admit' && scan.response.action === 'in');
  const close = () => setScanToConfirm(null);
  return (
    <>
      <Button
        icon={checkIn === undefined ? Undo2 : TriangleAlert}
        className={checkIn === undefined ? 'gate-undo' : 'gate-undo gate-override'}
        disabled={busy || scan === undefined || isRefusedGroup || !isUndoable(scan.response)}
        onClick={ignoreDoubleTap(() => scan && (asks ? setScanToConfirm(scan) : onUndo(scan)))}
      >
        {asks ? `${label}\u00a0…` : label}
      </Button>
      {scanToConfirm === scan && (
        <Dialog title={label} onClose={close}>
          <p>
            {checkIn &&
              messages.gate.undoEarlierText(
                formatTimestamp(checkIn.at, view.site.timeZone),
                checkIn.kiosk,
                findName(view.session.clerks, checkIn.clerk),
              )}{' '}
            {group === undefined ? messages.gate.undoText : messages.gate.group.undoText}
          </p>
          <DialogActions
            focusClose
            danger
            confirm={ownLabel}
            onConfirm={() => {
              close();
              onUndo(scanToConfirm);
            }}
          />
        </Dialog>
      )}
    </>
  );
}
