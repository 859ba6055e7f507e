import { useRef, useState } from 'react';
import { toDateInput } from '../../shared/domain/day';
import { formatTypedDate, parseTypedDate } from '../../shared/i18n/formatters';
import { getSiteTime } from '../api/clock';
import { messages, region } from '../messages';
import { useLayoutEffect } from '../ui/effects';
import { Field, type FieldProps } from '../ui/fields';

interface DateFieldProps extends Omit<FieldProps, 'className'> {
  readonly type?: 'date' | 'datetime-local';
  readonly timeZone: string;
  /** A date (`2026-11-28`) or a date and time (`2026-11-28T19:00`) in the site's time zone. Empty if not set, or typed only in part. */
  readonly value: string;
  /** Text that describes the default value. It is shown while the field is empty. */
  readonly placeholder?: string | undefined;
  readonly onValue: (value: string) => void;
}

/**
 * An input for a date and time, or only a date, in the format of the site's region. It is a text field, because the browser's own date
 * field follows the machine's settings. The `data-` attributes are for the on-screen keyboard.
 */
export function DateField({ label, error, type = 'datetime-local', timeZone, value, placeholder, onValue }: DateFieldProps) {
  const input = useRef<HTMLInputElement>(null);
  const [typed, setTyped] = useState<string | null>(null);
  /** A date that is still being typed is no mistake yet. */
  const [isTyping, setIsTyping] = useState(false);
  const hasTime = type !== 'date';
  const parse = (text: string) => parseTypedDate(text, hasTime, region) ?? '';
  // What is being typed stays as it is, unless the form has set another value.
  const text = typed !== null && parse(typed) === value ? typed : formatTypedDate(value, region);
  const texts = messages.dateField;
  const sample = formatTypedDate(hasTime ? '2033-11-22T19:00' : '2033-11-22', region);
  const pattern = sample.replace('2033', texts.year).replace('11', texts.month).replace('22', texts.day).replace(/\d/g, '-');
  const today = toDateInput(getSiteTime(), timeZone);
  const problem = value === '' && text.trim() !== '' ? texts.invalid(formatTypedDate(hasTime ? `${today}T19:00` : today, region)) : '';
  // This keeps the form from being submitted as if the field were empty.
  useLayoutEffect(() => void input.current?.setCustomValidity(problem), [problem]);
  return (
    <Field label={label} error={(!isTyping && problem) || error} className="day-field">
      {(control) => (
        <input
          {...control}
          ref={input}
          autoComplete="off"
          spellCheck={false}
          data-date={type}
          data-today={today}
          placeholder={placeholder ?? pattern}
          value={text}
          onChange={({ target }) => {
            setTyped(target.value);
            setIsTyping(true);
            onValue(parse(target.value));
          }}
          onBlur={() => {
            setIsTyping(false);
            if (value !== '') setTyped(null);
          }}
          onInvalid={(event) => {
            // The field says what is wrong, instead of the browser's bubble.
            event.preventDefault();
            event.currentTarget.focus();
            setIsTyping(false);
          }}
        />
      )}
    </Field>
  );
}
