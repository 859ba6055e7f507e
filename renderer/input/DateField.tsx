import { toDateInput } from '../../shared/domain/day';
import { getSiteTime } from '../api/clock';

interface DateFieldProps {
  readonly label: string;
  readonly type?: 'date' | 'datetime-local';
  readonly timeZone: string;
  /** A date (`2026-11-28`) or a date and time (`2026-11-28T19:00`) in the site's time zone. Empty if not set. */
  readonly value: string;
  /** Text that describes the default value. It is shown while the field is empty. */
  readonly placeholder?: string | undefined;
  readonly onValue: (value: string) => void;
}

/** An input for a date and time, or only a date. The `data-today` attribute tells the on-screen keyboard today's date at the site. */
export function DateField({ label, type = 'datetime-local', timeZone, value, placeholder, onValue }: DateFieldProps) {
  // Set a maximum to limit the year to four digits. Otherwise the year field accepts six, and swallows the hour that is typed next.
  const max = type === 'date' ? '9999-12-31' : '9999-12-31T23:59';
  return (
    <label className="field day-field" data-placeholder={value === '' ? placeholder : undefined}>
      <span>{label}</span>
      <input
        type={type}
        max={max}
        data-today={toDateInput(getSiteTime(), timeZone)}
        value={value}
        onChange={({ target }) => onValue(target.value)}
      />
    </label>
  );
}
