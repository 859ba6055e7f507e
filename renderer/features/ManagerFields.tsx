import { useState } from 'react';
import { Keypad } from '../input/Keypad';
import { PIN_DIGITS_MAX, PIN_DIGITS_MIN, PinField } from '../input/PinField';
import { messages } from '../messages';
import { TextField } from '../ui/fields';

export interface ManagerForm {
  readonly name: string;
  readonly pin: string;
  /** The PIN as it was typed the second time. */
  readonly again: string;
}

export const NO_MANAGER: ManagerForm = { name: '', pin: '', again: '' };

export function isManagerComplete({ name, pin, again }: ManagerForm): boolean {
  return name.trim() !== '' && pin.length >= PIN_DIGITS_MIN && again === pin;
}

/** Asks for the name and the PIN of a site's first manager. One keypad serves both PIN fields. */
export function ManagerFields({ manager, onChange }: { manager: ManagerForm; onChange: (manager: ManagerForm) => void }) {
  const [activeField, setActiveField] = useState<'pin' | 'again'>('pin');
  const { name, pin, again } = manager;
  const update = (change: Partial<ManagerForm>) => onChange({ ...manager, ...change });
  return (
    <>
      <div className="form-row">
        <TextField
          label={messages.common.name}
          autoCapitalize="words"
          maxLength={60}
          value={name}
          onValue={(text) => update({ name: text })}
        />
        {(['pin', 'again'] as const).map((field) => (
          <PinField
            key={field}
            label={messages.setUp[field]}
            pin={manager[field]}
            onPin={(digits) => update({ [field]: digits })}
            keypad={false}
            focused={false}
            onFocus={() => setActiveField(field)}
          />
        ))}
      </div>
      <Keypad
        onDigit={(digit) => update({ [activeField]: `${manager[activeField]}${digit}`.slice(0, PIN_DIGITS_MAX) })}
        onErase={() => update({ [activeField]: manager[activeField].slice(0, -1) })}
      />
      {again !== '' && again.length >= pin.length && again !== pin && <p className="dialog-warning">{messages.setUp.differ}</p>}
    </>
  );
}
