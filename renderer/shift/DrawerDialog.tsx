import { type FormEvent, useState } from 'react';
import type { KioskView } from '../../shared/service';
import { AmountPad } from '../common/AmountPad';
import { isAlone } from '../common/alone';
import { bridge, unwrap } from '../common/bridge';
import { Dialog, DialogActions } from '../common/Dialog';
import { type Fault, FaultLine, faultOf, refusalFault } from '../common/Fault';
import { NetworkDialog } from '../common/NetworkDialog';
import { messages } from '../messages';

export type Step = 'open' | 'in' | 'out';

interface DrawerDialogProps {
  readonly step: Step;
  readonly view: KioskView;
  readonly onDone: () => void;
  readonly onClose: () => void;
}

/** Asks for an amount of cash. */
export function DrawerDialog({ step, view, onDone, onClose }: DrawerDialogProps) {
  const [cents, setCents] = useState(0);
  const [reason, setReason] = useState('');
  const [busy, setBusy] = useState(false);
  const [said, setSaid] = useState<Fault | null>(null);
  const moves = step !== 'open';
  const ready = !busy && (!moves || (cents > 0 && reason.trim() !== ''));
  const words = messages.shift.steps[step];
  const submit = (event: FormEvent) => {
    event.preventDefault();
    if (!ready) return;
    setBusy(true);
    setSaid(null);
    unwrap(
      bridge.execute({
        op: 'shift',
        action: step === 'open' ? { kind: step, float: cents } : { kind: step, cents, reason: reason.trim() },
      }),
    ).then(
      (answer) => {
        setBusy(false);
        if (answer.ok) onDone();
        else setSaid(refusalFault(answer));
      },
      (error: unknown) => {
        setBusy(false);
        setSaid(faultOf(error));
      },
    );
  };
  if (isAlone(view) && !busy && said === null) return <NetworkDialog title={words.title} onClose={onClose} />;
  return (
    <Dialog title={words.title} onClose={onClose}>
      <p>{words.text}</p>
      <form className="form form-beside" id="drawer" onSubmit={submit}>
        {moves && (
          <label className="field">
            <span>{messages.shift.reason}</span>
            <input autoComplete="off" maxLength={200} value={reason} onChange={(typed) => setReason(typed.target.value)} />
          </label>
        )}
        <AmountPad label={words.amount} cents={cents} currency={view.site.currency} onCents={setCents} />
        <FaultLine fault={said} />
      </form>
      <DialogActions close={messages.shift.cancel} onClose={onClose}>
        <button type="submit" form="drawer" className="button button-primary" disabled={!ready}>
          {words.done}
        </button>
      </DialogActions>
    </Dialog>
  );
}
