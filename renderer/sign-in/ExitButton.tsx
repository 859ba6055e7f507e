import { Power } from 'lucide-react';
import { useState } from 'react';
import type { Response } from '../../shared/api/responses';
import type { KioskView } from '../../shared/api/service';
import { send } from '../api/call';
import { windowMode } from '../api/queries';
import { ApprovalDialog } from '../features/ApprovalDialog';
import { messages } from '../messages';
import { Button } from '../ui/Button';
import { Dialog, DialogActions } from '../ui/Dialog';
import { type DisplayError, ErrorCode, refusalError } from '../ui/errors';

const STOP_REQUEST = { op: 'stop' } as const;

type Step = { readonly kind: 'asked' | 'leaving' } | { readonly kind: 'failed'; readonly error: DisplayError };

interface ExitButtonProps {
  readonly view: KioskView;
  readonly className: string;
}

/**
 * A button that quits the app in kiosk mode, even from a locked screen. It asks for the PIN of somebody who may manage kiosks.
 * The button is hidden in a normal window.
 */
export function ExitButton({ view: { session }, className }: ExitButtonProps) {
  const [step, setStep] = useState<Step | null>(null);
  if (windowMode() !== 'counter') return null;
  const close = () => setStep(null);
  const handleResponse = (response: Response | null) => {
    if (response === null) close();
    else setStep(response.ok ? { kind: 'leaving' } : { kind: 'failed', error: refusalError(response) });
  };
  return (
    <>
      <button type="button" className={className} onClick={() => setStep({ kind: 'asked' })}>
        <Power />
        <span>{messages.leave.open}</span>
      </button>
      {step?.kind === 'asked' &&
        (session.state === 'set_up' ? (
          <ConfirmDialog onEnd={handleResponse} />
        ) : (
          <ApprovalDialog
            request={STOP_REQUEST}
            needs="kiosks"
            texts={{ title: messages.leave.title, text: messages.leave.text, allow: messages.leave.open }}
            onEnd={handleResponse}
          />
        ))}
      {step?.kind === 'leaving' && (
        <Dialog title={messages.leave.title} onClose={close}>
          <p role="status">{messages.leave.busy}</p>
        </Dialog>
      )}
      {step?.kind === 'failed' && (
        <Dialog title={messages.leave.title} onClose={close}>
          <p role="alert">
            {messages.leave.failed(step.error.format())}
            {step.error.code !== null && <ErrorCode code={step.error.code} />}
          </p>
          <div className="dialog-actions">
            <Button kind="primary" onClick={close}>
              {messages.common.cancel}
            </Button>
          </div>
        </Dialog>
      )}
    </>
  );
}

/** A site without clerks has no PINs, so this only asks for confirmation. */
function ConfirmDialog({ onEnd }: { onEnd: (response: Response | null) => void }) {
  const stopKiosk = async () => onEnd(await send(STOP_REQUEST));
  return (
    <Dialog title={messages.leave.title} onClose={() => onEnd(null)}>
      <p>{messages.leave.noClerks}</p>
      <DialogActions confirm={messages.leave.open} onConfirm={() => void stopKiosk()} />
    </Dialog>
  );
}
