import { TriangleAlert } from 'lucide-react';
import { type ReactNode, useState } from 'react';
import type { KioskView } from '../../shared/api/service';
import type { LocalizedMessage, MessageValues } from '../../shared/i18n/messages';
import { isGateConflict } from '../features/stock/offline';
import { messages } from '../messages';
import { Button } from '../ui/Button';
import { Dialog, DialogActions } from '../ui/Dialog';
import { joinFacts } from '../ui/format';
import { ScrollRegion } from '../ui/layout';
import { Noted, Table } from '../ui/Table';
import { formatTicket } from './Verdict';

/** A button that opens the table of tickets wrongly admitted by an offline gate. It is hidden if there are none. */
export function ConflictsButton({ view }: { view: KioskView }) {
  const [isOpen, setOpen] = useState(false);
  const conflicts = view.warnings.filter(isGateConflict);
  const texts = messages.gate.conflicts;
  if (conflicts.length === 0) return null;
  return (
    <>
      <Button icon={TriangleAlert} kind="danger" onClick={() => setOpen(true)}>
        {messages.reserve.conflictCount(conflicts.length)}
      </Button>
      {isOpen && (
        <Dialog title={messages.reserve.conflicts} className="gate-conflicts" onClose={() => setOpen(false)}>
          <ScrollRegion className="scroll" aria-label={messages.reserve.conflictCount(conflicts.length)}>
            <Table title={texts.ticket} columns={Object.values(texts.columns)} rows={conflicts.map(toRow)} />
          </ScrollRegion>
          <DialogActions close={messages.common.close} focusClose />
        </Dialog>
      )}
    </>
  );
}

type Scans = readonly [kiosk: number, at: string, secondKiosk?: number, secondAt?: string];

function readConflict({ code, values }: LocalizedMessage): { subject: string; event: string; scans: Scans } {
  if (code === 'note_guest_twice' || code === 'note_guest_invalid') {
    const [list, event, ...scans] = values as MessageValues<typeof code>;
    return { subject: list, event, scans };
  }
  const [number, event, sale, ...scans] = values as MessageValues<'note_admitted_twice' | 'note_admitted_invalid'>;
  return { subject: joinFacts(formatTicket({ number }), messages.result.sale(sale)), event, scans };
}

function toRow(conflict: LocalizedMessage): readonly ReactNode[] {
  const { subject, event, scans } = readConflict(conflict);
  const [kiosk, at, secondKiosk, secondAt = ''] = scans;
  const renderScan = (id: number, time: string) => <Noted notes={[time]}>{messages.common.kiosk(id)}</Noted>;
  return [
    <Noted key="subject" notes={[event]}>
      {subject}
    </Noted>,
    messages.gate.conflicts[secondKiosk === undefined ? 'invalid' : 'twice'],
    renderScan(kiosk, at),
    secondKiosk === undefined ? '–' : renderScan(secondKiosk, secondAt),
  ];
}
