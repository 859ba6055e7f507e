import { useRef } from 'react';
import { useEffect, useLayoutEffect } from '../ui/effects';
import { Field, type FieldProps } from '../ui/fields';
import { Keypad } from './Keypad';

export const PIN_DIGITS_MIN = 4;
export const PIN_DIGITS_MAX = 12;

interface PinFieldProps extends Omit<FieldProps, 'className'> {
  readonly pin: string;
  readonly onPinChange: (pin: string) => void;
  readonly disabled?: boolean;
  /** Whether to show a keypad. In a form with several PIN fields, only the active field shows one. */
  readonly keypad?: boolean;
  readonly onFocus?: () => void;
  /** Whether the field takes the focus automatically. */
  readonly focused?: boolean;
}

export function PinField({ label, error, pin, onPinChange, disabled = false, keypad = true, onFocus, focused = true }: PinFieldProps) {
  const input = useRef<HTMLInputElement>(null);
  // Whoever comes back to this field, as after a lock, types the PIN anew.
  // biome-ignore lint/correctness/useExhaustiveDependencies: only when the field appears
  useLayoutEffect(() => {
    if (pin !== '') onPinChange('');
  }, []);
  // Set the native `autofocus` attribute. Without it, a dialog focuses its first field when it opens.
  useLayoutEffect(() => {
    input.current?.toggleAttribute('autofocus', focused);
  }, [focused]);
  // Restore the focus after a wrong PIN, so that the clerk can type it again.
  useEffect(() => {
    if (focused && !disabled) input.current?.focus();
  }, [focused, disabled]);
  const setDigits = (text: string) => onPinChange(text.replace(/\D/g, '').slice(0, PIN_DIGITS_MAX));
  return (
    <div className="pin flex-column">
      <Field label={label} error={error}>
        {(control) => (
          <input
            {...control}
            ref={input}
            className="pin-input"
            type="password"
            inputMode="none"
            autoComplete="off"
            value={pin}
            disabled={disabled}
            onFocus={onFocus}
            onChange={(change) => setDigits(change.target.value)}
          />
        )}
      </Field>
      {keypad && <Keypad onDigit={(digit) => setDigits(`${pin}${digit}`)} onErase={() => onPinChange(pin.slice(0, -1))} />}
    </div>
  );
}
