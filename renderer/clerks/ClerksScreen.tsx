import { Pencil, UserPlus } from 'lucide-react';
import { useState } from 'react';
import { hasManagerPermission } from '../../shared/api/access';
import type { KioskView } from '../../shared/api/service';
import type { ClerkRequest } from '../../shared/commands/clerk';
import { DEFAULT_PERMISSIONS, PERMISSIONS, type Permission } from '../../shared/constants';
import type { ClerkView } from '../../shared/domain/clerks';
import { makeSlug } from '../../shared/domain/slug';
import { isTrivialPin } from '../../shared/domain/trivialPin';
import { toast } from '../features/Toast';
import { useAction } from '../features/useAction';
import { PIN_DIGITS_MIN, PinField } from '../input/PinField';
import { isPinConfirmed, RepeatedPinFields } from '../input/RepeatedPinFields';
import { messages } from '../messages';
import { Button } from '../ui/Button';
import { Dialog, DialogActions, DialogForm } from '../ui/Dialog';
import { ErrorLine } from '../ui/errors';
import { Checkbox, NameField } from '../ui/fields';
import { EmptyState, PageHeader } from '../ui/layout';

export function ClerksScreen({ view }: { view: KioskView }) {
  /** The clerk whose dialog is open, or null. A new clerk has no id. */
  const [editedClerk, setEditedClerk] = useState<{ readonly id?: string } | null>(null);
  return (
    <div className="page clerks">
      <PageHeader title={messages.nav.clerks}>
        <Button kind="primary" icon={UserPlus} onClick={() => setEditedClerk({})}>
          {messages.clerks.add}
        </Button>
      </PageHeader>
      {view.session.clerks.length === 0 && <EmptyState title={messages.clerks.none} hint={messages.setUp.text} />}
      <ul className="clerk-cards">
        {view.session.clerks.map((clerk) => (
          <li
            key={clerk.id}
            className={`card clerk-card flex-row ${clerk.active ? '' : 'card-quiet'}`}
            data-testid={`clerk-${clerk.id}`}
            data-active={clerk.active}
          >
            <div className="fill">
              <div className="clerk-card-line cluster">
                <h3>{clerk.name}</h3>
                {clerk.id === view.session.clerk?.id && <span className="hint">{messages.clerks.you}</span>}
              </div>
              <p className="clerk-card-line cluster">{clerk.active ? <PermissionChips {...clerk} /> : messages.clerks.inactive}</p>
            </div>
            <Button icon={Pencil} aria-label={messages.common.editLabel(clerk.name)} onClick={() => setEditedClerk({ id: clerk.id })}>
              {messages.common.edit}
            </Button>
          </li>
        ))}
      </ul>
      {editedClerk !== null && (
        <ClerkDialog
          clerk={view.session.clerks.find(({ id }) => id === editedClerk.id) ?? null}
          view={view}
          onClose={() => setEditedClerk(null)}
        />
      )}
    </div>
  );
}

function PermissionChips({ permissions }: ClerkView) {
  if (permissions.includes('clerks')) return <span className="chip chip-member">{messages.clerks.manager}</span>;
  if (permissions.length === 0) return messages.clerks.noPermissions;
  return permissions.map((permission) => (
    <span key={permission} className="chip chip-closed">
      {messages.clerks.permissions[permission]}
    </span>
  ));
}

interface ClerkDialogProps {
  /** The latest state of the clerk being edited, or null when adding a new clerk. */
  readonly clerk: ClerkView | null;
  readonly view: KioskView;
  readonly onClose: () => void;
}

function ClerkDialog({ clerk, view, onClose }: ClerkDialogProps) {
  // The state holds only the edited fields, so that the others keep showing the latest values from the log.
  const [name = clerk?.name ?? '', setName] = useState<string>();
  const [permissionEdits, setPermissionEdits] = useState<Partial<Record<Permission, boolean>>>({});
  const savedPermissions = clerk?.permissions ?? DEFAULT_PERMISSIONS;
  const permissions = PERMISSIONS.filter((permission) => permissionEdits[permission] ?? savedPermissions.includes(permission));
  const [pins, setPins] = useState({ pin: '', confirmation: '' });
  const { pin } = pins;
  const [active = clerk?.active ?? true, setActive] = useState<boolean>();
  const { run, busy, error, dialog } = useAction(onClose);
  const isPinValid = clerk === null ? pin.length >= PIN_DIGITS_MIN : pin === '' || isPinConfirmed(pins);
  const isPinTooEasy = hasManagerPermission({ permissions }) && isTrivialPin(pin);
  const canSubmit = name.trim() !== '' && isPinValid && !isPinTooEasy && !busy;

  const submit = async () => {
    if (!canSubmit) return;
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
            ...(Object.keys(permissionEdits).length === 0 ? {} : { permissions }),
            ...(active === clerk.active ? {} : { active }),
            ...(pin === '' ? {} : { pin }),
          };
    if (!(await run({ op: 'clerk', action }))?.ok) return;
    onClose();
    toast(messages.common.saved(trimmedName));
  };

  return (
    <Dialog title={clerk === null ? messages.clerks.add : messages.common.editLabel(clerk.name)} onClose={onClose}>
      <DialogForm className="form-beside" onSubmit={submit}>
        <NameField maxLength={60} value={name} onValue={setName} />
        <fieldset className="options">
          <legend className="label">{messages.clerks.permissionsLabel}</legend>
          {PERMISSIONS.map((permission) => (
            <Checkbox
              key={permission}
              label={messages.clerks.permissions[permission]}
              checked={permissions.includes(permission)}
              onChecked={(checked) => setPermissionEdits({ ...permissionEdits, [permission]: checked })}
            />
          ))}
        </fieldset>
        {clerk === null ? (
          <PinField label={messages.setUp.pin} pin={pin} onPinChange={(digits) => setPins({ ...pins, pin: digits })} focused={false} />
        ) : (
          <div className="pin flex-column">
            <RepeatedPinFields label={messages.clerks.newPin} pins={pins} onChange={setPins} />
            {isPinConfirmed(pins) && !isPinTooEasy && <p className="dialog-warning">{messages.clerks.signsOut(clerk.name)}</p>}
          </div>
        )}
        {clerk !== null && <Checkbox label={messages.clerks.active} checked={active} onChecked={setActive} />}
      </DialogForm>
      {isPinTooEasy && <p className="dialog-warning">{messages.setUp.trivialPin}</p>}
      <ErrorLine error={error} />
      <DialogActions confirm={messages.common.save} disabled={!canSubmit} />
      {dialog}
    </Dialog>
  );
}
