import { useState } from 'react';
import { hasManagerPermission } from '../../shared/api/access';
import type { ClerkView } from '../../shared/domain/clerks/clerks';
import { isTrivialPin } from '../../shared/domain/clerks/trivialPin';
import { type Draft, FormDialog, useForm } from '../features/actions/FormDialog';
import { isPinConfirmed, type RepeatedPin, RepeatedPinFields } from '../input/RepeatedPinFields';
import { messages } from '../messages';

const isTooEasy = (clerk: ClerkView, pin: string) => hasManagerPermission(clerk) && isTrivialPin(pin);

export function toOwnPinRequest(clerk: ClerkView, pins: RepeatedPin): Draft<'clerk'> {
  if (!isPinConfirmed(pins) || isTooEasy(clerk, pins.pin)) return 'incomplete';
  return { op: 'clerk', action: { kind: 'change', target: clerk.id, pin: pins.pin } };
}

/** Lets the clerk who is signed in choose a new PIN. The main process then asks for the old one. */
export function OwnPinDialog({ clerk, onClose }: { readonly clerk: ClerkView; readonly onClose: () => void }) {
  const texts = messages.clerks.ownPin;
  const [pins, setPins] = useState({ pin: '', confirmation: '' });
  const form = useForm({ toRequest: () => toOwnPinRequest(clerk, pins), onClose });
  const error = isTooEasy(clerk, pins.pin) ? messages.setUp.trivialPin : null;
  return (
    <FormDialog form={form} onlineOnly title={texts.title} intro={<p>{texts.text}</p>} confirm={messages.common.continue}>
      <RepeatedPinFields label={texts.new} pins={pins} error={error} onChange={setPins} />
    </FormDialog>
  );
}
