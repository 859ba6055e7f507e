import { type FormEvent, useState } from 'react';
import type { KioskView } from '../../shared/api/service';
import type { ClerkRequest } from '../../shared/commands/clerk';
import { PERMISSIONS, type Permission } from '../../shared/constants';
import type { ClerkView } from '../../shared/domain/clerks';
import { makeSlug } from '../features/slug';
import { toast } from '../features/Toast';
import { useAction } from '../features/useAction';
import { PIN_DIGITS_MIN, PinField } from '../input/PinField';
import { messages } from '../messages';
import { Dialog, DialogActions } from '../ui/Dialog';
import { ErrorLine } from '../ui/errors';

interface ClerkDialogProps {
  /** Null for a new clerk. The caller keeps it up to date. */
  readonly clerk: ClerkView | null;
  readonly view: KioskView;
  readonly onClose: () => void;
}

/** A clerk's name, permissions and PIN. */
export function ClerkDialog({ clerk, view, onClose }: ClerkDialogProps) {
  // The state holds only what was edited. Everything else follows the log.
  const [name = clerk?.name ?? '', setName] = useState<string>();
  const [touched, setTouched] = useState<Partial<Record<Permission, boolean>>>({});
  const current = clerk?.permissions ?? ['sell', 'reprint', 'admit'];
  const permissions = PERMISSIONS.filter((permission) => touched[permission] ?? current.includes(permission));
  const [pin, setPin] = useState('');
  const [active = clerk?.active ?? true, setActive] = useState<boolean>();
  const { run, busy, error, dialog } = useAction(onClose);
  const pinReady = pin.length >= PIN_DIGITS_MIN || (clerk !== null && pin === '');
  const ready = name.trim() !== '' && pinReady && !busy;

  const submit = async (event: FormEvent) => {
    event.preventDefault();
    if (!ready) return;
    const title = name.trim();
    const taken = [...view.session.clerks.map(({ id }) => id), 'operator'];
    const action: ClerkRequest['action'] =
      clerk === null
        ? { kind: 'add', target: makeSlug(title, taken, 'clerk'), name: title, permissions, pin }
        : {
            kind: 'change',
            target: clerk.id,
            // Only what was edited, because another manager may have changed the rest meanwhile.
            ...(title === clerk.name ? {} : { name: title }),
            ...(Object.keys(touched).length === 0 ? {} : { permissions }),
            ...(active === clerk.active ? {} : { active }),
            ...(pin === '' ? {} : { pin }),
          };
    if (!(await run({ op: 'clerk', action }))?.ok) return;
    onClose();
    toast(messages.clerks.saved(title));
  };

  return (
    <Dialog title={clerk === null ? messages.clerks.add : messages.clerks.changeThis(clerk.name)} onClose={onClose}>
      <form className="form form-beside" id="clerk" onSubmit={(event) => void submit(event)}>
        <label className="field">
          <span>{messages.setUp.name}</span>
          <input autoComplete="off" autoCapitalize="words" maxLength={60} value={name} onChange={(typed) => setName(typed.target.value)} />
        </label>
        <fieldset className="options">
          <legend className="label">{messages.clerks.may}</legend>
          {PERMISSIONS.map((permission) => (
            <label key={permission} className="check">
              <input
                type="checkbox"
                checked={permissions.includes(permission)}
                onChange={(change) => setTouched({ ...touched, [permission]: change.target.checked })}
              />
              <span>{messages.clerks.permissions[permission]}</span>
            </label>
          ))}
        </fieldset>
        <PinField label={clerk === null ? messages.setUp.pin : messages.clerks.newPin} pin={pin} onPin={setPin} focused={false} />
        {clerk !== null && (
          <label className="check">
            <input type="checkbox" checked={active} onChange={(change) => setActive(change.target.checked)} />
            <span>{messages.clerks.active}</span>
          </label>
        )}
      </form>
      <ErrorLine error={error} />
      <DialogActions close={messages.events.cancel} onClose={onClose}>
        <button type="submit" form="clerk" className="button button-primary" disabled={!ready}>
          {messages.events.save}
        </button>
      </DialogActions>
      {dialog}
    </Dialog>
  );
}
