import { Power } from 'lucide-react';
import { useState } from 'react';
import type { Response } from '../../shared/api/responses';
import type { Approval } from '../../shared/api/session';
import { call, send } from '../api/call';
import { useWholeView, windowMode } from '../api/queries';
import { PinDialog } from '../features/actions/ApprovalDialog';
import { DependentShifts } from '../features/cash/DependentShifts';
import { messages } from '../messages';
import { Dialog, DialogActions } from '../ui/Dialog';
import { ErrorCode, refusalError, toDisplayError } from '../ui/errors';

const STOP_REQUEST = { op: 'stop' } as const;

/**
 * A button that quits the app, even from a locked screen. It asks for the PIN of a clerk with permission to manage kiosks. It is shown only
 * in `counter` mode.
 */
export function ExitButton({ className }: { className: string }) {
  const [step, setStep] = useState<'asking' | Response | null>(null);
  if (windowMode() !== 'counter') return null;
  return (
    <>
      <button type="button" className={className} onClick={() => setStep('asking')}>
        <Power />
        <span>{messages.exit.open}</span>
      </button>
      {step === 'asking' ? (
        <ExitQuestion onEnd={setStep} />
      ) : (
        step !== null && <OutcomeDialog response={step} onClose={() => setStep(null)} />
      )}
    </>
  );
}

/** Asks for the PIN, and then once more if other kiosks need this one to close their shifts. `onEnd` receives null if it is cancelled. */
function ExitQuestion({ onEnd }: { onEnd: (response: Response | null) => void }) {
  const view = useWholeView();
  const [approval, setApproval] = useState<Approval>();
  const texts = messages.exit;
  const close = () => onEnd(null);
  const isNeeded = view.dependentKiosks.length > 0;
  // A site without clerks has no PINs, so show a plain confirmation dialog instead.
  if (view.session.state === 'set_up' || approval !== undefined)
    return (
      <Dialog title={texts.title} onClose={close}>
        <p>{approval === undefined ? texts.noClerks : texts.closes}</p>
        <DependentShifts view={view} />
        <DialogActions
          confirm={isNeeded ? texts.anyway : texts.open}
          danger={isNeeded}
          focusClose={isNeeded}
          onConfirm={() => void send(STOP_REQUEST, approval).then(onEnd)}
        />
      </Dialog>
    );
  const submit = async (entered: Approval) => {
    if (isNeeded)
      return call('checkManager', entered).then(() => {
        setApproval(entered);
        return null;
      }, toDisplayError);
    const response = await send(STOP_REQUEST, entered);
    if (!response.ok && (response.reason === 'wrong_pin' || response.reason === 'not_permitted')) return refusalError(response);
    onEnd(response);
    return null;
  };
  return <PinDialog requiredPermission="kiosks" texts={{ ...texts, allow: texts.open }} subject={null} onSubmit={submit} onClose={close} />;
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
