import { type ReactNode, useState } from 'react';
import { messages } from '../messages';
import { useLayoutEffect } from '../ui/effects';
import { Keypad } from './Keypad';
import { PIN_DIGITS_MAX, PIN_DIGITS_MIN, PinField } from './PinField';

export interface RepeatedPin {
  readonly pin: string;
  /** The PIN as it was typed the second time. */
  readonly confirmation: string;
}

export function isPinConfirmed({ pin, confirmation }: RepeatedPin): boolean {
  return pin.length >= PIN_DIGITS_MIN && confirmation === pin;
}

interface RepeatedPinFieldsProps {
  /** The label of the first field. */
  readonly label: string;
  /** What is wrong with the PIN. It is shown once the second field is in use, so that the keypad does not move while the PIN is typed. */
  readonly error?: string | null;
  readonly pins: RepeatedPin;
  readonly onChange: (pins: RepeatedPin) => void;
  /** Another field, which is shown at the start of the same row. */
  readonly children?: ReactNode;
}

/** Asks for a new PIN twice, because a typo could lock out the only manager. One keypad serves both fields. */
export function RepeatedPinFields({ label, error, pins, onChange, children }: RepeatedPinFieldsProps) {
  const [activeField, setActiveField] = useState<keyof RepeatedPin>('pin');
  const { pin, confirmation } = pins;
  // Whoever comes back to these fields types the PIN anew. Added to the old dots in both, it would become a PIN that nobody knows.
  // biome-ignore lint/correctness/useExhaustiveDependencies: only when the fields appear
  useLayoutEffect(() => {
    onChange({ pin: '', confirmation: '' });
  }, []);
  const update = (field: keyof RepeatedPin, digits: string) => onChange({ pin, confirmation, [field]: digits.slice(0, PIN_DIGITS_MAX) });
  const errors = {
    pin: activeField === 'confirmation' || confirmation !== '' ? error : null,
    confirmation: confirmation !== '' && confirmation.length >= pin.length && confirmation !== pin ? messages.setUp.pinMismatch : null,
  };
  return (
    <>
      <div className={children === undefined ? 'form-pair' : 'form-row'}>
        {children}
        {(['pin', 'confirmation'] as const).map((field) => (
          <PinField
            key={field}
            label={field === 'pin' ? label : messages.setUp.repeatPin}
            error={errors[field]}
            pin={pins[field]}
            onPinChange={(digits) => update(field, digits)}
            keypad={false}
            focused={false}
            onFocus={() => setActiveField(field)}
          />
        ))}
      </div>
      <Keypad
        onDigit={(digit) => update(activeField, `${pins[activeField]}${digit}`)}
        onErase={() => update(activeField, pins[activeField].slice(0, -1))}
      />
    </>
  );
}
