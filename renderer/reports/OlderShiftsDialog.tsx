import { useState } from 'react';
import { type Draft, FormDialog, useForm } from '../features/actions/FormDialog';
import { DateField } from '../input/DateField';
import { messages } from '../messages';
import { Checkbox } from '../ui/fields';

/** `day` is empty while no date is typed, and null if no shift is banked. */
export function toEarlierRequest(day: string | null): Draft<'bank'> {
  return day === '' ? 'incomplete' : { op: 'bank', action: { kind: 'earlier', day } };
}

/** Asks up to which day the shifts from before the update are banked. It proposes none, because a wrong day would lose sight of a bag. */
export function OlderShiftsDialog({ intro, timeZone, onClose }: { intro: string; timeZone: string; onClose: () => void }) {
  const texts = messages.deposits.older;
  const [day, setDay] = useState<string | null>('');
  const form = useForm({ toRequest: () => toEarlierRequest(day), onClose });
  return (
    <FormDialog form={form} onlineOnly title={texts.title} intro={<p>{`${intro} ${texts.hint}`}</p>}>
      {day !== null && <DateField type="date" label={texts.day} timeZone={timeZone} value={day} onValue={setDay} />}
      <Checkbox label={texts.none} checked={day === null} onChecked={(isNone) => setDay(isNone ? null : '')} />
    </FormDialog>
  );
}
