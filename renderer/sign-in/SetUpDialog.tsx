import { useState } from 'react';
import type { ClerkRequest } from '../../shared/commands/clerk';
import { PERMISSIONS } from '../../shared/constants';
import { makeSlug } from '../../shared/domain/slug';
import { useAction } from '../features/actions/useAction';
import { EMPTY_MANAGER_FORM, isManagerComplete, ManagerFields } from '../features/site-setup/ManagerFields';
import { messages } from '../messages';
import { Dialog, DialogActions, DialogForm } from '../ui/Dialog';
import { ErrorLine } from '../ui/errors';

export function SetUpDialog({ onClose }: { onClose: () => void }) {
  const [manager, setManager] = useState(EMPTY_MANAGER_FORM);
  const { name, pin } = manager;
  const { run, busy, error, dialog } = useAction(onClose);
  const isValid = isManagerComplete(manager);

  const submit = async () => {
    if (!isValid || busy) return;
    const action: ClerkRequest['action'] = {
      kind: 'add',
      target: makeSlug(name, [], 'manager'),
      name: name.trim(),
      permissions: [...PERMISSIONS],
      pin,
      first: true,
    };
    if ((await run({ op: 'clerk', action }))?.ok) onClose();
  };

  return (
    <Dialog title={messages.setUp.title} onClose={onClose}>
      <p>{messages.setUp.text}</p>
      <DialogForm onSubmit={submit}>
        <ManagerFields manager={manager} onChange={setManager} />
        <ErrorLine error={error} />
      </DialogForm>
      <DialogActions close={messages.common.later} confirm={messages.setUp.create} disabled={!isValid || busy} />
      {dialog}
    </Dialog>
  );
}
