import { useState } from 'react';
import { PERMISSIONS } from '../../shared/constants';
import { makeSlug } from '../../shared/domain/slug';
import { type Draft, FormDialog, useForm } from '../features/actions/FormDialog';
import { EMPTY_MANAGER_FORM, isManagerComplete, ManagerFields, type ManagerForm } from '../features/site-setup/ManagerFields';
import { messages } from '../messages';

export function toSetUpRequest(manager: ManagerForm): Draft<'clerk'> {
  if (!isManagerComplete(manager)) return 'incomplete';
  const clerk = { target: makeSlug(manager.name, [], 'manager'), name: manager.name.trim(), pin: manager.pin };
  return { op: 'clerk', action: { kind: 'add', ...clerk, permissions: [...PERMISSIONS], first: true } };
}

export function SetUpDialog({ onClose }: { onClose: () => void }) {
  const [manager, setManager] = useState(EMPTY_MANAGER_FORM);
  const form = useForm({ toRequest: () => toSetUpRequest(manager), onClose });
  const { title, text, create } = messages.setUp;
  return (
    <FormDialog form={form} title={title} intro={<p>{text}</p>} errorInForm close={messages.common.later} confirm={create}>
      <ManagerFields manager={manager} onChange={setManager} />
    </FormDialog>
  );
}
