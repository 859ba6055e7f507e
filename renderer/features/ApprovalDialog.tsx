import { useRef, useState } from 'react';
import type { PageRequest } from '../../shared/api/requests';
import type { Response } from '../../shared/api/responses';
import type { Permission } from '../../shared/constants';
import { send } from '../api/call';
import { useRoute } from '../api/queries';
import { PinField } from '../input/PinField';
import { messages } from '../messages';
import { Dialog, DialogActions, DialogForm } from '../ui/Dialog';
import { type DisplayError, ErrorLine, refusalError } from '../ui/errors';
import { SelectField } from '../ui/fields';

interface ApprovalDialogProps {
  readonly request: PageRequest;
  /** The permission that the approver must have. */
  readonly needs: Permission;
  /** The dialog's texts. By default they tell a clerk to ask a manager. */
  readonly texts?: { readonly title: string; readonly text: string; readonly allow: string };
  /** Receives the response, or null if nobody approved the request. */
  readonly onEnd: (response: Response | null) => void;
}

/** Asks somebody with the required permission to approve a single request with their PIN. This does not sign them in. */
export function ApprovalDialog({ request, needs, texts = messages.approval, onEnd }: ApprovalDialogProps) {
  const approvers = useRoute('view').data!.session.clerks.filter(({ active, permissions }) => active && permissions.includes(needs));
  const [selectedId, setSelectedId] = useState('');
  const clerk = (approvers.find(({ id }) => id === selectedId) ?? approvers[0])?.id ?? '';
  const [pin, setPin] = useState('');
  const [busy, setBusy] = useState(false);
  const [error, setError] = useState<DisplayError | null>(null);
  /** True once the user has closed the dialog. Closing can't stop a request in flight, so its response is still passed to `onEnd`. */
  const wasClosed = useRef(false);
  const close = () => {
    wasClosed.current = true;
    if (!busy) onEnd(null);
  };
  const submit = async () => {
    setBusy(true);
    setError(null);
    const response = await send(request, { clerk, pin });
    setBusy(false);
    setPin('');
    if (!wasClosed.current && !response.ok && (response.reason === 'wrong_pin' || response.reason === 'not_permitted'))
      setError(refusalError(response));
    else onEnd(response);
  };
  return (
    <Dialog title={texts.title} onClose={close}>
      {approvers.length === 0 ? (
        <p>{messages.approval.nobody}</p>
      ) : (
        <DialogForm onSubmit={submit}>
          <div className="form-pair">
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
            <PinField label={messages.approval.pin} pin={pin} onPin={setPin} disabled={busy} />
          </div>
        </DialogForm>
      )}
      <DialogActions confirm={approvers.length > 0 ? texts.allow : undefined} disabled={busy || pin === ''} />
    </Dialog>
  );
}
