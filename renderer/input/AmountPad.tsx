import { type AriaAttributes, type KeyboardEvent, type ReactNode, useRef, useState } from 'react';
import { getCentsPerCurrencyUnit } from '../../shared/domain/money/money';
import { messages } from '../messages';
import { useEffect } from '../ui/effects';
import { Field } from '../ui/fields';
import { decimalSeparator, formatExampleAmount, formatMoney, formatMoneyParts, formatTypedAmount } from '../ui/format';
import { applyAmountKey, parseTypedAmount } from './amount';
import { Keypad } from './Keypad';

const PASTED_LENGTH_MAX = 40;

interface NumberFieldProps extends AriaAttributes {
  readonly label: string;
  /** What has been typed so far. */
  readonly typed: string;
  /** The numeric value of `typed`. */
  readonly value: number;
  /** The value as a screen reader should announce it. */
  readonly valueText: string;
  readonly className: string;
  /** Called with the new text after a key press or a paste. It is also called to restore the text after a scanner has typed into it. */
  readonly onTyped: (typed: string) => void;
  /** Receives the keys that are not part of a number. */
  readonly onKey: (event: KeyboardEvent<HTMLElement>) => void;
  readonly onFocus?: () => void;
  readonly children: ReactNode;
}

/** A numeric field for use with an on-screen keypad. It has no caret: characters can only be added or erased at the end. */
export function NumberField({ label, typed, value, valueText, className, onTyped, onKey, onFocus, children, ...aria }: NumberFieldProps) {
  const field = useRef<HTMLDivElement>(null);
  // Listen on the document, because this element is not editable and so never receives paste events itself.
  useEffect(() => {
    const onPaste = ({ clipboardData }: ClipboardEvent) => {
      if (document.activeElement === field.current) onTyped(clipboardData?.getData('text').trim().slice(0, PASTED_LENGTH_MAX) ?? '');
    };
    document.addEventListener('paste', onPaste);
    return () => document.removeEventListener('paste', onPaste);
  });
  const onKeyDown = (event: KeyboardEvent<HTMLElement>) => {
    // Treat the numpad's decimal key as the decimal separator, whichever character the keyboard layout assigns to it.
    const next = applyAmountKey(typed, event.code === 'NumpadDecimal' ? decimalSeparator() : event.key);
    if (next === null) onKey(event);
    else onTyped(next);
  };
  return (
    <div
      {...aria}
      ref={field}
      className={className}
      role="spinbutton"
      aria-label={label}
      aria-valuenow={value}
      aria-valuemin={0}
      aria-valuetext={valueText}
      data-typed={typed}
      tabIndex={0}
      onFocus={onFocus}
      onKeyDown={onKeyDown}
      onInput={({ nativeEvent }) => onTyped((nativeEvent as InputEvent).data ?? '')}
    >
      {children}
    </div>
  );
}

/** Shows the typed text as an amount of money. Decimal places that have not been typed are lighter. Invalid text is shown as typed. */
export function TypedAmount({ typed, currency }: { readonly typed: string; readonly currency: string }) {
  const cents = parseTypedAmount(typed, currency);
  if (cents === null) return <span className="text-bad truncate">{typed}</span>;
  const decimals = findTypedDecimals(typed, cents, currency);
  return (
    <span className={typed === '' ? 'amount-untyped' : undefined}>
      {formatMoneyParts(cents, currency).map(({ type, value }, index) => {
        const typedLength = type === 'fraction' ? (decimals?.length ?? 0) : type === 'decimal' && decimals === null ? 0 : value.length;
        return (
          // biome-ignore lint/suspicious/noArrayIndexKey: the parts have no state
          <span key={index}>
            {value.slice(0, typedLength)}
            <span className="amount-untyped">{value.slice(typedLength)}</span>
          </span>
        );
      })}
    </span>
  );
}

/** Returns the digits that were typed after the decimal separator, or null if there is no such separator. */
function findTypedDecimals(typed: string, cents: number, currency: string): string | null {
  const [, digits = null] = /[.,](\d*)\D*$/.exec(typed) ?? [];
  const isWhole = Number(typed.replace(/\D/g, '')) * getCentsPerCurrencyUnit(currency) === cents;
  return digits !== '' && isWhole && cents > 0 ? null : digits;
}

/** Returns the keypad's extra key for amounts: the decimal separator, or "00" if the currency has no decimal places. */
export function createAmountKey(currency: string, onKey: (key: string) => void) {
  const key = getCentsPerCurrencyUnit(currency) === 1 ? '00' : decimalSeparator();
  return { label: key, isCharacter: true, onPress: () => onKey(key) };
}

interface AmountPadProps {
  readonly label: string;
  readonly currency: string;
  /** The largest plausible amount, in cents. A larger amount without a decimal separator triggers a warning. */
  readonly maxPlausibleCents: number;
  /** Called with the amount in cents, or with null if the text is not a valid amount. */
  readonly onAmountChange: (cents: number | null) => void;
}

/** A field and keypad for an amount of money. The decimal separator must be typed: "28" means 28.00, and "28.6" or "28,6" means 28.60. */
export function AmountPad({ label, currency, maxPlausibleCents, onAmountChange }: AmountPadProps) {
  const field = useRef<HTMLDivElement>(null);
  useEffect(() => {
    field.current?.querySelector<HTMLElement>('[role=spinbutton]')?.focus();
  }, []);
  const [typed, setTyped] = useState('');
  const cents = parseTypedAmount(typed, currency);
  const change = (text: string) => {
    setTyped(text);
    onAmountChange(parseTypedAmount(text, currency));
  };
  const press = (key: string) => change(applyAmountKey(typed, key) ?? typed);
  const onKey = (event: KeyboardEvent<HTMLElement>) => {
    if (event.key !== 'Enter') return;
    event.preventDefault();
    if (typed !== '') event.currentTarget.closest('form')?.requestSubmit();
  };
  // On many cash registers, typing 2800 means 28.00. Warn the clerk if a large amount looks as if it was entered that way.
  const unit = getCentsPerCurrencyUnit(currency);
  const lacksSeparator = cents !== null && cents > maxPlausibleCents && unit > 1 && /^\d+$/.test(typed);
  return (
    <div className="amount flex-column" ref={field}>
      <Field label={label} error={cents === null ? messages.keypad.invalid(formatExampleAmount(currency)) : null}>
        {(control) => (
          <>
            <NumberField
              {...control}
              label={label}
              typed={typed}
              value={cents ?? 0}
              valueText={cents === null ? typed : formatMoney(cents, currency)}
              className="amount-value control flex-row numeric"
              onTyped={change}
              onKey={onKey}
            >
              <TypedAmount typed={typed} currency={currency} />
            </NumberField>
            {cents !== null && (
              <p className="amount-warning text-warn" aria-live="polite">
                {lacksSeparator && messages.keypad.large(formatMoney(cents / unit, currency), formatTypedAmount(cents / unit, currency))}
              </p>
            )}
          </>
        )}
      </Field>
      <Keypad onDigit={(digit) => press(String(digit))} onErase={() => press('Backspace')} cornerKey={createAmountKey(currency, press)} />
    </div>
  );
}
