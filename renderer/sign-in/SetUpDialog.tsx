import { useState } from 'react';
import type { ClerkRequest } from '../../shared/commands/clerk';
import { PERMISSIONS } from '../../shared/constants';
import { makeSlug } from '../features/slug';
import { useAction } from '../features/useAction';
import { Keypad } from '../input/Keypad';
import { PIN_DIGITS_MAX, PIN_DIGITS_MIN, PinField } from '../input/PinField';
import { messages } from '../messages';
import { Dialog, DialogActions, DialogForm } from '../ui/Dialog';
import { ErrorLine } from '../ui/errors';
import { TextField } from '../ui/fields';

export function SetUpDialog({ onClose }: { onClose: () => void }) {
  const [name, setName] = useState('');
  const [pin, setPin] = useState('');
  const [repeatedPin, setRepeatedPin] = useState('');
  const [activeField, setActiveField] = useState<'pin' | 'again'>('pin');
  const { run, busy, error, dialog } = useAction(onClose);
  const pinsDiffer = repeatedPin.length >= pin.length && repeatedPin !== pin;
  const isValid = name.trim() !== '' && pin.length >= PIN_DIGITS_MIN && repeatedPin === pin;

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
        <div className="form-row">
          <TextField label={messages.common.name} autoCapitalize="words" maxLength={60} value={name} onValue={setName} />
          <PinField
            label={messages.setUp.pin}
            pin={pin}
            onPin={setPin}
            keypad={false}
            focused={false}
            onFocus={() => setActiveField('pin')}
          />
          <PinField
            label={messages.setUp.again}
            pin={repeatedPin}
            onPin={setRepeatedPin}
            keypad={false}
            focused={false}
            onFocus={() => setActiveField('again')}
          />
        </div>
        <Keypad
          onDigit={(digit) => (activeField === 'pin' ? setPin : setRepeatedPin)((old) => `${old}${digit}`.slice(0, PIN_DIGITS_MAX))}
          onErase={() => (activeField === 'pin' ? setPin : setRepeatedPin)((old) => old.slice(0, -1))}
        />
        {pinsDiffer && repeatedPin !== '' && <p className="dialog-warning">{messages.setUp.differ}</p>}
        <ErrorLine error={error} />
      </DialogForm>
      <DialogActions close={messages.common.later} confirm={messages.setUp.create} disabled={!isValid || busy} />
      {dialog}
    </Dialog>
  );
}
