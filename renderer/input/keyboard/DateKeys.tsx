import { ChevronDown, ChevronUp } from 'lucide-react';
import { type ReactNode, useState } from 'react';
import { messages } from '../../messages';
import { useLayoutEffect } from '../../ui/effects';
import { writeField } from '../writeField';
import { Key } from './Key';

/** An empty field starts from this time today. */
const EVENING = 'T19:00';
const FORMATS = {
  month: { month: 'short', year: 'numeric' },
  day: { weekday: 'short', month: 'short', day: 'numeric' },
  hour: { hour: 'numeric' },
  minute: { timeStyle: 'short' },
} as const;

/** Keys for a `DateField`: the browser's own calendar is too small for a finger. @param children the last keys of the bottom row */
export function DateKeys({ field, children }: { field: HTMLInputElement; children: ReactNode }) {
  const [value, setValue] = useState('');
  useLayoutEffect(() => {
    const read = () => setValue(field.value);
    read();
    field.addEventListener('input', read);
    return () => field.removeEventListener('input', read);
  }, [field]);
  const { today = '' } = field.dataset;
  const [day, time] = value.split(/(?=T)/);
  const local = (day || today) + (time ?? EVENING);
  const hasTime = field.type !== 'date';
  const units = hasTime ? UNITS : UNITS.slice(0, 2);
  const write = (next: string) => writeField(field, hasTime ? next : next.split('T')[0]!);
  const texts = messages.keyboard;
  const row = (sign: 1 | -1, name: string, icon: ReactNode) => (
    <div>
      {units.map((unit) => (
        <Key key={unit} name={`${texts.units[unit]}: ${name}`} icon={icon} onPress={() => write(stepTime(local, unit, sign))} />
      ))}
    </div>
  );
  return (
    <>
      {row(1, texts.later, <ChevronUp />)}
      <div className="keyboard-date">
        {units.map((unit) => (
          <strong key={unit}>
            <span className="label">{texts.units[unit]}</span>
            {value !== '' && new Date(`${local}Z`).toLocaleString(messages.locale, { timeZone: 'UTC', ...FORMATS[unit] })}
          </strong>
        ))}
      </div>
      {row(-1, texts.earlier, <ChevronDown />)}
      <div>
        <Key name={messages.sales.periods.today} onPress={() => write(today + (time ?? EVENING))} />
        <Key name={messages.keypad.erase} onPress={() => write('')} />
        {children}
      </div>
    </>
  );
}

const UNITS = ['month', 'day', 'hour', 'minute'] as const;

const STEP_MINUTES = { day: 24 * 60, hour: 60, minute: 5 } as const;

/** A local time (`2026-11-28T19:00`) one step later or earlier. An invalid one becomes empty. */
export function stepTime(local: string, unit: (typeof UNITS)[number], sign: 1 | -1): string {
  const at = new Date(`${local}Z`);
  if (Number.isNaN(at.getTime())) return '';
  if (unit === 'month') {
    const day = at.getUTCDate();
    at.setUTCMonth(at.getUTCMonth() + sign);
    // The month is too short for that day: take its last one.
    if (at.getUTCDate() !== day) at.setUTCDate(0);
  } else at.setUTCMinutes(at.getUTCMinutes() + sign * STEP_MINUTES[unit]);
  return at.toISOString().slice(0, local.length);
}
