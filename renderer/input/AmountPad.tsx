import { type KeyboardEvent, type ReactNode, useRef } from 'react';
import { messages } from '../messages';
import { useEffect } from '../ui/effects';
import { formatMoney } from '../ui/format';
import { Keypad } from './Keypad';

/** Limits amounts to 9,999,999.99. */
const DIGITS_MAX = 9;
const BASE = 10;

/** Appends a digit as a cash register does: typing 1, 2, 5, 0 gives 12.50. Digits beyond `DIGITS_MAX` are ignored. */
export function appendDigit(cents: number, digit: number): number {
  const next = cents * BASE + digit;
  return String(next).length > DIGITS_MAX ? cents : next;
}

export function dropLastDigit(cents: number): number {
  return Math.floor(cents / BASE);
}

interface NumberFieldProps {
  readonly label: string;
  readonly value: number;
  readonly text: string;
  readonly className: string;
  /** `restored` is true if a scanner had typed into the field and the previous value is being put back. */
  readonly onValue: (value: number, restored: boolean) => void;
  /** Receives all keys except digits and Backspace. */
  readonly onKey: (event: KeyboardEvent<HTMLElement>) => void;
  readonly onFocus?: () => void;
  readonly children: ReactNode;
}

/** A field for a whole number. As on a cash register, digits are only appended or erased at the end. */
export function NumberField({ label, value, text, className, onValue, onKey, onFocus, children }: NumberFieldProps) {
  const onKeyDown = (event: KeyboardEvent<HTMLElement>) => {
    if (/^\d$/.test(event.key)) onValue(appendDigit(value, Number(event.key)), false);
    else if (event.key === 'Backspace') onValue(dropLastDigit(value), false);
    else onKey(event);
  };
  return (
    <div
      className={className}
      role="spinbutton"
      aria-label={label}
      aria-valuenow={value}
      aria-valuemin={0}
      aria-valuetext={text}
      tabIndex={0}
      onFocus={onFocus}
      onKeyDown={onKeyDown}
      onInput={({ nativeEvent }) => onValue(Number((nativeEvent as InputEvent).data), true)}
    >
      {children}
    </div>
  );
}

interface AmountPadProps {
  readonly label: string;
  readonly cents: number;
  readonly currency: string;
  readonly onCents: (cents: number) => void;
}

/** A field and keypad for an amount of money, which is typed without a decimal point, as on a cash register. */
export function AmountPad({ label, cents, currency, onCents }: AmountPadProps) {
  const field = useRef<HTMLDivElement>(null);
  useEffect(() => {
    field.current?.querySelector<HTMLElement>('[role=spinbutton]')?.focus();
  }, []);
  const text = formatMoney(cents, currency);
  const onKey = (event: KeyboardEvent<HTMLElement>) => {
    if (event.key !== 'Enter') return;
    event.preventDefault();
    if (cents > 0) event.currentTarget.closest('form')?.requestSubmit();
  };
  return (
    <div className="amount flex-column">
      <div className="field" ref={field}>
        <span>{label}</span>
        <NumberField
          label={label}
          value={cents}
          text={text}
          className="amount-value control flex-row numeric"
          onValue={onCents}
          onKey={onKey}
        >
          {text}
        </NumberField>
      </div>
      <Keypad
        onDigit={(digit) => onCents(appendDigit(cents, digit))}
        onErase={() => onCents(dropLastDigit(cents))}
        corner={{ label: messages.keypad.hundred, onPress: () => onCents(appendDigit(appendDigit(cents, 0), 0)) }}
      />
    </div>
  );
}
