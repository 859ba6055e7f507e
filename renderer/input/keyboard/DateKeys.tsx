import { ChevronDown, ChevronUp } from 'lucide-react';
import { type ReactNode, useState } from 'react';
import { formatTypedDate, parseTypedDate, putsMonthFirst } from '../../../shared/i18n/formatters';
import { messages, region } from '../../messages';
import { useLayoutEffect } from '../../ui/effects';
import { formatDateTime } from '../../ui/format';
import { writeField } from '../writeField';
import { Key } from './Key';

/** The time of day that is used until the user picks one. */
export const DEFAULT_TIME = 'T19:00';
const STYLES = { month: 'shortMonthAndYear', day: 'weekdayAndDay', hour: 'hour', minute: 'time' } as const;
type Unit = keyof typeof STYLES;

/** Touch keys for a `DateField`. `children` are appended to the bottom row. */
export function DateKeys({ field, children }: { field: HTMLInputElement; children: ReactNode }) {
  const [text, setText] = useState('');
  useLayoutEffect(() => {
    const syncText = () => setText(field.value);
    syncText();
    field.addEventListener('input', syncText);
    return () => field.removeEventListener('input', syncText);
  }, [field]);
  const { today = '', date: type } = field.dataset;
  const hasTime = type !== 'date';
  const value = parseTypedDate(text, hasTime, region) ?? '';
  const [day, time] = value.split(/(?=T)/);
  const localTime = (day || today) + (time ?? DEFAULT_TIME);
  const dateUnits: Unit[] = putsMonthFirst(region) ? ['month', 'day'] : ['day', 'month'];
  const units: Unit[] = hasTime ? [...dateUnits, 'hour', 'minute'] : dateUnits;
  // The month has the year, so the day never needs it.
  const formatUnit = (unit: Unit) =>
    formatDateTime(`${unit === 'hour' ? localTime.replace(/\d\d$/, '00') : localTime}Z`, STYLES[unit], 'UTC', `${localTime}Z`);
  const write = (next: string) => writeField(field, formatTypedDate(hasTime ? next : next.split('T')[0]!, region));
  const texts = messages.keyboard;
  const renderRow = (sign: 1 | -1, name: string, icon: ReactNode) => (
    <div>
      {units.map((unit) => (
        <Key key={unit} name={`${texts.units[unit]}: ${name}`} icon={icon} onPress={() => write(stepTime(localTime, unit, sign))} />
      ))}
    </div>
  );
  return (
    <>
      {renderRow(1, texts.later, <ChevronUp />)}
      <div className="keyboard-date">
        {units.map((unit) => (
          <strong key={unit}>
            <span className="label">{texts.units[unit]}</span>
            {value !== '' && formatUnit(unit)}
          </strong>
        ))}
      </div>
      {renderRow(-1, texts.earlier, <ChevronDown />)}
      <div>
        <Key name={messages.sales.periods.today} onPress={() => write(today + (time ?? DEFAULT_TIME))} />
        <Key name={messages.keypad.erase} onPress={() => write('')} />
        {children}
      </div>
    </>
  );
}

const STEP_MINUTES = { day: 24 * 60, hour: 60, minute: 5 } as const;

/** Moves a local time such as `2026-11-28T19:00` by one step. Returns an empty string if the time is invalid. */
export function stepTime(localTime: string, unit: Unit, sign: 1 | -1): string {
  const date = new Date(`${localTime}Z`);
  if (Number.isNaN(date.getTime())) return '';
  if (unit === 'month') {
    const day = date.getUTCDate();
    date.setUTCMonth(date.getUTCMonth() + sign);
    // If the target month is too short for this day, the date has overflowed, so go back to that month's last day.
    if (date.getUTCDate() !== day) date.setUTCDate(0);
  } else date.setUTCMinutes(date.getUTCMinutes() + sign * STEP_MINUTES[unit]);
  return date.toISOString().slice(0, localTime.length);
}
