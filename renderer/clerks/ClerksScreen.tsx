import { UserPlus } from 'lucide-react';
import { useState } from 'react';
import { hasManagerPermission } from '../../shared/api/access';
import type { KioskView } from '../../shared/api/service';
import { DEFAULT_PERMISSIONS, PERMISSIONS, type Permission } from '../../shared/constants';
import { addDependent, addNeeded, findNameHolder } from '../../shared/domain/clerks/clerkRules';
import type { ClerkView } from '../../shared/domain/clerks/clerks';
import { isTrivialPin } from '../../shared/domain/clerks/trivialPin';
import { searchList } from '../../shared/domain/sales/search';
import { makeSlug } from '../../shared/domain/slug';
import { useEdits } from '../features/actions/edits';
import { type Draft, FormDialog, useForm } from '../features/actions/FormDialog';
import { toast } from '../features/feedback/Toast';
import { FEW_CLERKS_MAX, searchClerks, sortClerks } from '../input/clerks';
import { PIN_DIGITS_MIN, PinField } from '../input/PinField';
import { isPinConfirmed, type RepeatedPin, RepeatedPinFields } from '../input/RepeatedPinFields';
import { messages } from '../messages';
import { Button } from '../ui/Button';
import { Checkbox, FieldGroup, NameField, SearchBox } from '../ui/fields';
import { Initials } from '../ui/Initials';
import { List, ListRow } from '../ui/List';
import { FoldedList } from '../ui/LongList';
import { EmptyState, Page } from '../ui/layout';
import { AllButton, bindTicks } from '../ui/ticks';

export function ClerksScreen({ view }: { view: KioskView }) {
  /** The clerk whose dialog is open, or null. A new clerk has no id. */
  const [editedClerk, setEditedClerk] = useState<{ readonly id?: string } | null>(null);
  const { clerks } = view.session;
  const [search, setSearch] = useState('');
  const named = searchClerks(clerks, search);
  const matches = sortClerks(
    named.length > 0 ? named : searchList(clerks, search, (clerk) => ({ names: [clerk.name], texts: [describeRights(clerk)] })),
  );
  const former = matches.filter(({ active }) => !active);
  const renderRow = (clerk: ClerkView) => (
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
  );
  const searchBox = <SearchBox label={messages.clerks.search} placeholder={messages.clerks.search} value={search} onValue={setSearch} />;
  const addButton = (
    <Button kind="primary" icon={UserPlus} onClick={() => setEditedClerk({})}>
      {messages.clerks.add}
    </Button>
  );
  return (
    <Page title={messages.nav.clerks} filters={clerks.length > FEW_CLERKS_MAX && searchBox} actions={clerks.length > 0 && addButton}>
      {clerks.length === 0 && (
        <EmptyState title={messages.clerks.none} hint={messages.setUp.text}>
          {addButton}
        </EmptyState>
      )}
      {clerks.length > 0 && matches.length === 0 && <EmptyState title={messages.events.noMatch} hint={messages.events.noMatchHint} />}
      <List>{[...matches.filter(({ active }) => active), ...(search === '' ? [] : former)].map(renderRow)}</List>
      {search === '' && <FoldedList title={messages.clerks.former} items={former} renderRow={renderRow} />}
      {editedClerk !== null && (
        <ClerkDialog clerk={clerks.find(({ id }) => id === editedClerk.id) ?? null} view={view} onClose={() => setEditedClerk(null)} />
      )}
    </Page>
  );
}

export function describeRights({ active, permissions }: ClerkView): string {
  const texts = messages.clerks;
  if (!active) return texts.inactive;
  if (PERMISSIONS.every((permission) => permissions.includes(permission))) return texts.manager;
  return permissions.map((permission) => texts.permissions[permission]).join(' · ') || texts.noPermissions;
}

interface ClerkDialogProps {
  /** The latest state of the clerk being edited, or null when adding a new clerk. */
  readonly clerk: ClerkView | null;
  readonly view: KioskView;
  readonly onClose: () => void;
}

type ClerkForm = Pick<ClerkView, 'name' | 'active'> & Partial<Record<Permission, boolean>>;

export function toClerkForm(clerk: ClerkView | null): ClerkForm {
  const granted: readonly Permission[] = clerk?.permissions ?? DEFAULT_PERMISSIONS;
  const ticks = Object.fromEntries(PERMISSIONS.map((permission) => [permission, granted.includes(permission)]));
  return { ...ticks, name: clerk?.name ?? '', active: clerk?.active ?? true };
}

const listTicked = (entries: ClerkForm) => PERMISSIONS.filter((permission) => entries[permission]);
const isTooEasy = (pin: string, entries: ClerkForm) => hasManagerPermission({ permissions: listTicked(entries) }) && isTrivialPin(pin);

/** Returns the edits of a tick. It brings the permissions that it needs, and its removal takes those that need it. */
export function tickPermissions(permissions: readonly Permission[], isTicked: boolean): Partial<ClerkForm> {
  return Object.fromEntries((isTicked ? addNeeded : addDependent)(permissions).map((permission) => [permission, isTicked]));
}

export function toClerkRequest(
  clerk: ClerkView | null,
  edits: Partial<ClerkForm>,
  pins: RepeatedPin,
  view: KioskView,
): Draft<'clerk', 'nameTaken'> {
  const entries = { ...toClerkForm(clerk), ...edits };
  const [name, permissions, pin] = [entries.name.trim(), listTicked(entries), pins.pin];
  const isPinValid = clerk === null ? pin.length >= PIN_DIGITS_MIN : pin === '' || isPinConfirmed(pins);
  if (name === '' || !isPinValid || isTooEasy(pin, entries)) return 'incomplete';
  if (findNameHolder({ id: clerk?.id ?? '', name, active: entries.active }, view.session.clerks)) return { mistake: 'nameTaken' };
  const takenIds = [...view.session.clerks.map(({ id }) => id), 'operator'];
  if (clerk === null) return { op: 'clerk', action: { kind: 'add', target: makeSlug(name, takenIds, 'clerk'), name, permissions, pin } };
  // Send only the edited fields, because another manager may have changed the others meanwhile.
  const changes = {
    ...(name !== clerk.name && { name }),
    ...(PERMISSIONS.some((permission) => permission in edits) && { permissions }),
    ...(entries.active !== clerk.active && { active: entries.active }),
    ...(pin !== '' && { pin }),
  };
  return { op: 'clerk', action: { kind: 'change', target: clerk.id, ...changes } };
}

function ClerkDialog({ clerk, view, onClose }: ClerkDialogProps) {
  const { entries, saved, edits, edit } = useEdits(toClerkForm(clerk));
  const { name, active } = entries;
  const [pins, setPins] = useState({ pin: '', confirmation: '' });
  const form = useForm({
    toRequest: () => toClerkRequest(clerk, edits, pins, view),
    overwrite: { saved, edits, labels: { ...messages.clerks.permissions, name: messages.common.name, active: messages.clerks.active } },
    onSaved: () => toast(messages.common.saved(name.trim())),
    onClose,
  });
  const permissionTicks = bindTicks<Permission>(
    (permission) => entries[permission] === true,
    (some, checked) => edit(tickPermissions(some, checked)),
  );
  const rename = (name: string) => {
    form.clearErrors();
    edit({ name });
  };
  const pinError = isTooEasy(pins.pin, entries) ? messages.setUp.trivialPin : null;
  return (
    <FormDialog form={form} title={clerk ? messages.common.editLabel(clerk.name) : messages.clerks.add} formClassName="form-beside">
      <NameField maxLength={60} value={name} error={form.mistake && messages.clerks[form.mistake]} onValue={rename} />
      <FieldGroup className="options" label={messages.clerks.permissionsLabel}>
        {PERMISSIONS.map((permission) => (
          <Checkbox key={permission} label={messages.clerks.permissions[permission]} {...permissionTicks([permission])} />
        ))}
        <AllButton ticks={permissionTicks} rows={PERMISSIONS} />
      </FieldGroup>
      {clerk === null ? (
        <PinField
          label={messages.setUp.pin}
          pin={pins.pin}
          error={pinError}
          onPinChange={(pin) => setPins({ ...pins, pin })}
          focused={false}
        />
      ) : (
        <div className="pin flex-column">
          <RepeatedPinFields label={messages.clerks.newPin} pins={pins} error={pinError} onChange={setPins} />
          {isPinConfirmed(pins) && pinError === null && <p className="dialog-warning">{messages.clerks.signsOut(clerk.name)}</p>}
        </div>
      )}
      {clerk !== null && <Checkbox label={messages.clerks.active} checked={active} onChecked={(active) => edit({ active })} />}
    </FormDialog>
  );
}
