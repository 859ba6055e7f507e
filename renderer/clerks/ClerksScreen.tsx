import { UserPlus } from 'lucide-react';
import { useState } from 'react';
import { hasManagerPermission } from '../../shared/api/access';
import type { KioskView } from '../../shared/api/service';
import type { ClerkRequest } from '../../shared/commands/clerk';
import { DEFAULT_PERMISSIONS, PERMISSIONS, type Permission } from '../../shared/constants';
import type { ClerkView } from '../../shared/domain/clerks';
import { makeSlug } from '../../shared/domain/slug';
import { isTrivialPin } from '../../shared/domain/trivialPin';
import { useEdits, useOverwriteCheck } from '../features/actions/edits';
import { useAction } from '../features/actions/useAction';
import { toast } from '../features/feedback/Toast';
import { PIN_DIGITS_MIN, PinField } from '../input/PinField';
import { isPinConfirmed, RepeatedPinFields } from '../input/RepeatedPinFields';
import { messages } from '../messages';
import { Button } from '../ui/Button';
import { Dialog, DialogActions, DialogForm } from '../ui/Dialog';
import { ErrorLine } from '../ui/errors';
import { Checkbox, FieldGroup, NameField } from '../ui/fields';
import { Initials } from '../ui/Initials';
import { List, ListRow } from '../ui/List';
import { EmptyState, Page } from '../ui/layout';
import { AllButton, bindTicks } from '../ui/ticks';

export function ClerksScreen({ view }: { view: KioskView }) {
  /** The clerk whose dialog is open, or null. A new clerk has no id. */
  const [editedClerk, setEditedClerk] = useState<{ readonly id?: string } | null>(null);
  const { clerks } = view.session;
  const addButton = (
    <Button kind="primary" icon={UserPlus} onClick={() => setEditedClerk({})}>
      {messages.clerks.add}
    </Button>
  );
  return (
    <Page title={messages.nav.clerks} actions={clerks.length > 0 && addButton}>
      {clerks.length === 0 && (
        <EmptyState title={messages.clerks.none} hint={messages.setUp.text}>
          {addButton}
        </EmptyState>
      )}
      <List>
        {clerks.map((clerk) => (
          <ListRow
            key={clerk.id}
            data-testid={`clerk-${clerk.id}`}
            data-active={clerk.active}
            tone={clerk.active ? undefined : 'quiet'}
            lead={<Initials name={clerk.name} />}
            title={clerk.name}
            detail={describeRights(clerk)}
            value={clerk.id === view.session.clerk?.id ? <span className="quiet">{messages.clerks.you}</span> : undefined}
            action={{
              label: messages.common.edit,
              'aria-label': messages.common.editLabel(clerk.name),
              onClick: () => setEditedClerk({ id: clerk.id }),
            }}
          />
        ))}
      </List>
      {editedClerk !== null && (
        <ClerkDialog clerk={clerks.find(({ id }) => id === editedClerk.id) ?? null} view={view} onClose={() => setEditedClerk(null)} />
      )}
    </Page>
  );
}

function describeRights({ active, permissions }: ClerkView): string {
  const texts = messages.clerks;
  if (!active) return texts.inactive;
  if (permissions.includes('clerks')) return texts.manager;
  return permissions.map((permission) => texts.permissions[permission]).join(' · ') || texts.noPermissions;
}

interface ClerkDialogProps {
  /** The latest state of the clerk being edited, or null when adding a new clerk. */
  readonly clerk: ClerkView | null;
  readonly view: KioskView;
  readonly onClose: () => void;
}

type ClerkForm = Pick<ClerkView, 'name' | 'active'> & Partial<Record<Permission, boolean>>;

function ClerkDialog({ clerk, view, onClose }: ClerkDialogProps) {
  const savedPermissions: readonly Permission[] = clerk?.permissions ?? DEFAULT_PERMISSIONS;
  const ticks = Object.fromEntries(PERMISSIONS.map((permission) => [permission, savedPermissions.includes(permission)]));
  const saved: ClerkForm = { ...ticks, name: clerk?.name ?? '', active: clerk?.active ?? true };
  const { form, edits, edit } = useEdits(saved);
  const { name, active } = form;
  const permissions = PERMISSIONS.filter((permission) => form[permission]);
  const [pins, setPins] = useState({ pin: '', confirmation: '' });
  const { pin } = pins;
  const { run, busy, error, dialog } = useAction(onClose);
  const isPinValid = clerk === null ? pin.length >= PIN_DIGITS_MIN : pin === '' || isPinConfirmed(pins);
  const permissionTicks = bindTicks<Permission>(
    (permission) => permissions.includes(permission),
    (some, checked) => edit(Object.fromEntries(some.map((permission) => [permission, checked]))),
  );
  const isPinTooEasy = hasManagerPermission({ permissions }) && isTrivialPin(pin);
  const pinError = isPinTooEasy ? messages.setUp.trivialPin : null;
  const canSubmit = name.trim() !== '' && isPinValid && !isPinTooEasy && !busy;

  const save = async () => {
    const trimmedName = name.trim();
    const takenIds = [...view.session.clerks.map(({ id }) => id), 'operator'];
    const action: ClerkRequest['action'] =
      clerk === null
        ? { kind: 'add', target: makeSlug(trimmedName, takenIds, 'clerk'), name: trimmedName, permissions, pin }
        : {
            kind: 'change',
            target: clerk.id,
            // Send only the edited fields, because another manager may have changed the others meanwhile.
            ...(trimmedName === clerk.name ? {} : { name: trimmedName }),
            ...(PERMISSIONS.some((permission) => permission in edits) ? { permissions } : {}),
            ...(active === clerk.active ? {} : { active }),
            ...(pin === '' ? {} : { pin }),
          };
    if (!(await run({ op: 'clerk', action }))?.ok) return;
    onClose();
    toast(messages.common.saved(trimmedName));
  };
  const labels = { ...messages.clerks.permissions, name: messages.common.name, active: messages.clerks.active };
  const overwrite = useOverwriteCheck(saved, labels, save);

  return (
    <Dialog title={clerk === null ? messages.clerks.add : messages.common.editLabel(clerk.name)} onClose={onClose}>
      <DialogForm className="form-beside" onSubmit={() => canSubmit && overwrite.submit(edits)}>
        <NameField maxLength={60} value={name} onValue={(name) => edit({ name })} />
        <FieldGroup className="options" label={messages.clerks.permissionsLabel}>
          {PERMISSIONS.map((permission) => (
            <Checkbox key={permission} label={messages.clerks.permissions[permission]} {...permissionTicks([permission])} />
          ))}
          <AllButton ticks={permissionTicks} rows={PERMISSIONS} />
        </FieldGroup>
        {clerk === null ? (
          <PinField
            label={messages.setUp.pin}
            pin={pin}
            error={pinError}
            onPinChange={(digits) => setPins({ ...pins, pin: digits })}
            focused={false}
          />
        ) : (
          <div className="pin flex-column">
            <RepeatedPinFields label={messages.clerks.newPin} pins={pins} error={pinError} onChange={setPins} />
            {isPinConfirmed(pins) && !isPinTooEasy && <p className="dialog-warning">{messages.clerks.signsOut(clerk.name)}</p>}
          </div>
        )}
        {clerk !== null && <Checkbox label={messages.clerks.active} checked={active} onChecked={(active) => edit({ active })} />}
      </DialogForm>
      <ErrorLine error={error} />
      <DialogActions confirm={messages.common.save} disabled={!canSubmit} />
      {overwrite.dialog}
      {dialog}
    </Dialog>
  );
}
