import { useRef, useState } from 'react';
import { toDateInput } from '../../shared/domain/day';
import { formatTypedDate, parseTypedDate } from '../../shared/i18n/formatters';
import { getSiteTime } from '../api/clock';
import { messages, region } from '../messages';
import { useLayoutEffect } from '../ui/effects';

interface DateFieldProps {
  readonly label: string;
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
export function DateField({ label, type = 'datetime-local', timeZone, value, placeholder, onValue }: DateFieldProps) {
  const input = useRef<HTMLInputElement>(null);
  const [typed, setTyped] = useState<string | null>(null);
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
    <label className="field day-field">
      <span>{label}</span>
      <input
        ref={input}
        autoComplete="off"
        spellCheck={false}
        data-date={type}
        data-today={today}
        placeholder={placeholder ?? pattern}
        value={text}
        onChange={({ target }) => {
          setTyped(target.value);
          onValue(parse(target.value));
        }}
        onBlur={() => value !== '' && setTyped(null)}
      />
    </label>
  );
}
