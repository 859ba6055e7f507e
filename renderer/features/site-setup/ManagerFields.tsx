import { isTrivialPin } from '../../../shared/domain/clerks/trivialPin';
import { isPinConfirmed, type RepeatedPin, RepeatedPinFields } from '../../input/RepeatedPinFields';
import { messages } from '../../messages';
import { NameField } from '../../ui/fields';

export interface ManagerForm extends RepeatedPin {
  readonly name: string;
}

export const EMPTY_MANAGER_FORM: ManagerForm = { name: '', pin: '', confirmation: '' };

export function isManagerComplete(manager: ManagerForm): boolean {
  return manager.name.trim() !== '' && isPinConfirmed(manager) && !isTrivialPin(manager.pin);
}

/** Asks for the name and the PIN of a site's first manager. */
export function ManagerFields({ manager, onChange }: { manager: ManagerForm; onChange: (manager: ManagerForm) => void }) {
  return (
    <RepeatedPinFields
      label={messages.setUp.pin}
      error={isTrivialPin(manager.pin) ? messages.setUp.trivialPin : null}
      pins={manager}
      onChange={(pins) => onChange({ ...manager, ...pins })}
    >
      <NameField maxLength={60} value={manager.name} onValue={(name) => onChange({ ...manager, name })} />
    </RepeatedPinFields>
  );
}
