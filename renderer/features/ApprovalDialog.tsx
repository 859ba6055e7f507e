import { type ReactNode, useRef, useState } from 'react';
import { hasAccess } from '../../shared/api/access';
import type { PageRequest } from '../../shared/api/requests';
import type { Response } from '../../shared/api/responses';
import type { Approval } from '../../shared/api/session';
import type { Permission } from '../../shared/constants';
import { call, send } from '../api/call';
import { useRoute } from '../api/queries';
import { PinField } from '../input/PinField';
import { messages } from '../messages';
import { Dialog, DialogActions, DialogForm } from '../ui/Dialog';
import { type DisplayError, ErrorLine, refusalError, toDisplayError } from '../ui/errors';
import { SelectField } from '../ui/fields';

interface PinDialogProps {
  /** The permission that the approver must have. */
  readonly requiredPermission: Permission;
  /** Overrides the dialog's texts. By default, a clerk is asked to get a manager, and a signed-in manager is asked to reenter their PIN. */
  readonly texts?: { readonly title: string; readonly text: string; readonly allow: string };
  /** Called with the entered PIN. Resolves with an error to show in the dialog, or with null if there is none. */
  readonly onSubmit: (approval: Approval) => Promise<DisplayError | null>;
  readonly onClose: () => void;
}

interface ApprovalDialogProps extends Pick<PinDialogProps, 'requiredPermission' | 'texts'> {
  readonly request: PageRequest;
  /** Receives the response, or null if nobody approved the request. */
  readonly onEnd: (response: Response | null) => void;
}

/** Asks somebody with the required permission to approve a single request with their PIN. This does not sign them in. */
export function ApprovalDialog({ request, onEnd, ...props }: ApprovalDialogProps) {
  /** Closing the dialog can't cancel a request in flight, so `onEnd` is then deferred until the response arrives. */
  const state = useRef({ isSending: false, wasClosed: false }).current;
  const close = () => {
    state.wasClosed = true;
    if (!state.isSending) onEnd(null);
  };
  const submit = async (approval: Approval) => {
    state.isSending = true;
    const response = await send(request, approval);
    state.isSending = false;
    if (!state.wasClosed && !response.ok && (response.reason === 'wrong_pin' || response.reason === 'not_permitted'))
      return refusalError(response);
    onEnd(response);
    return null;
  };
  return <PinDialog {...props} onSubmit={submit} onClose={close} />;
}

interface ManagerPinGuardProps {
  readonly title: string;
  /** If true, the content is shown without asking for a PIN. */
  readonly skipsPin?: boolean;
  readonly onClose: () => void;
  /** Renders the content, which must send `approval` with each of its calls. `approval` is undefined if no PIN is needed. */
  readonly children: (approval: Approval | undefined) => ReactNode;
}

/** Asks for a manager's PIN before showing `children`. The PIN is forgotten when the dialog closes or the screen locks. */
export function ManagerPinGuard({ title, skipsPin = false, onClose, children }: ManagerPinGuardProps) {
  const { session } = useRoute('view').data!;
  const [approval, setApproval] = useState<Approval>();
  const isExempt = skipsPin || session.state === 'set_up' || (session.demo && hasAccess(session, ['kiosks']));
  if (approval !== undefined || isExempt) return children(approval);
  return <ManagerPinDialog title={title} onEnd={(entered) => (entered === null ? onClose() : setApproval(entered))} />;
}

/** Asks for a manager's PIN until a correct one is entered. `onEnd` receives the approval, or null if the dialog was closed. */
export function ManagerPinDialog({ title, onEnd }: { title: string; onEnd: (approval: Approval | null) => void }) {
  const check = (entered: Approval) =>
    call('checkManager', entered).then(() => {
      onEnd(entered);
      return null;
    }, toDisplayError);
  const texts = { title, text: messages.flows.pin, allow: messages.common.continue };
  return <PinDialog requiredPermission="kiosks" texts={texts} onSubmit={check} onClose={() => onEnd(null)} />;
}

/** Asks for the name and the PIN of a clerk who has the permission `requiredPermission`. */
function PinDialog({ requiredPermission, texts: customTexts, onSubmit, onClose }: PinDialogProps) {
  const { session } = useRoute('view').data!;
  const texts = customTexts ?? (hasAccess(session, [requiredPermission]) ? messages.approval.own : messages.approval);
  const approvers = session.clerks.filter(({ active, permissions }) => active && permissions.includes(requiredPermission));
  const [selectedId, setSelectedId] = useState(session.clerk?.id);
  const clerk = (approvers.find(({ id }) => id === selectedId) ?? approvers[0])?.id ?? '';
  const [pin, setPin] = useState('');
  const [busy, setBusy] = useState(false);
  const [error, setError] = useState<DisplayError | null>(null);
  const submit = async () => {
    setBusy(true);
    setError(null);
    setError(await onSubmit({ clerk, pin }));
    setBusy(false);
    setPin('');
  };
  return (
    <Dialog title={texts.title} onClose={onClose}>
      {approvers.length === 0 ? (
        <p>{messages.approval.nobody}</p>
      ) : (
        <DialogForm onSubmit={submit}>
          <div className="form-pair form-pair-top">
            <div className="stack-wide">
              <p>{texts.text}</p>
              <SelectField
                label={messages.approval.who}
                value={clerk}
                options={approvers.map(({ id, name }) => ({ value: id, label: name }))}
                onChange={setSelectedId}
              />
              <ErrorLine error={error} />
            </div>
            <PinField label={messages.approval.pin} pin={pin} onPinChange={setPin} disabled={busy} />
          </div>
        </DialogForm>
      )}
      <DialogActions confirm={approvers.length > 0 ? texts.allow : undefined} disabled={busy || pin === ''} />
    </Dialog>
  );
}
