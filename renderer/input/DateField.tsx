import { toDateInput } from '../../shared/domain/day';
import { siteTime } from '../api/clock';

interface DateFieldProps {
  readonly label: string;
  readonly type?: 'date' | 'datetime-local';
  readonly timeZone: string;
  /** `2026-11-28` or `2026-11-28T19:00` in the site's time zone; empty for none. */
  readonly value: string;
  readonly onValue: (value: string) => void;
}

/** A field for a date and, by default, a time. Its `data-today` attribute gives the on-screen keyboard today's date at the site. */
export function DateField({ label, type = 'datetime-local', timeZone, value, onValue }: DateFieldProps) {
  return (
    <label className="field day-field">
      <span>{label}</span>
      <input type={type} data-today={toDateInput(siteTime(), timeZone)} value={value} onChange={({ target }) => onValue(target.value)} />
    </label>
  );
}
