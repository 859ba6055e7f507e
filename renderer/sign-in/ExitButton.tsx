import { Power } from 'lucide-react';
import { useState } from 'react';
import type { Response } from '../../shared/api/responses';
import type { SessionView } from '../../shared/api/session';
import { send } from '../api/call';
import { windowMode } from '../api/queries';
import { ApprovalDialog } from '../features/actions/ApprovalDialog';
import { messages } from '../messages';
import { Dialog, DialogActions } from '../ui/Dialog';
import { ErrorCode, refusalError } from '../ui/errors';

const STOP_REQUEST = { op: 'stop' } as const;

/**
 * A button that quits the app, even from a locked screen. It asks for the PIN of a clerk with permission to manage kiosks. It is shown only
 * in `counter` mode.
 */
export function ExitButton({ session, className }: { session: SessionView; className: string }) {
  const [step, setStep] = useState<'asking' | Response | null>(null);
  if (windowMode() !== 'counter') return null;
  const texts = messages.exit;
  const close = () => setStep(null);
  // A site without clerks has no PINs, so show a plain confirmation dialog instead.
  const question =
    session.state === 'set_up' ? (
      <Dialog title={texts.title} onClose={close}>
        <p>{texts.noClerks}</p>
        <DialogActions confirm={texts.open} onConfirm={() => void send(STOP_REQUEST).then(setStep)} />
      </Dialog>
    ) : (
      <ApprovalDialog request={STOP_REQUEST} requiredPermission="kiosks" texts={{ ...texts, allow: texts.open }} onEnd={setStep} />
    );
  return (
    <>
      <button type="button" className={className} onClick={() => setStep('asking')}>
        <Power />
        <span>{texts.open}</span>
      </button>
      {step === 'asking' ? question : step !== null && <OutcomeDialog response={step} onClose={close} />}
    </>
  );
}

/** Tells the user that the kiosk is shutting down, or shows why the request failed. */
function OutcomeDialog({ response, onClose }: { response: Response; onClose: () => void }) {
  const error = response.ok ? null : refusalError(response);
  return (
    <Dialog title={messages.exit.title} onClose={onClose}>
      <p role={error === null ? 'status' : 'alert'}>
        {error === null ? messages.exit.busy : messages.exit.failed(error.format())}
        {error?.code && <ErrorCode code={error.code} />}
      </p>
      {error !== null && <DialogActions closeButtonKind="primary" />}
    </Dialog>
  );
}
