import { CircleCheckBig } from 'lucide-react';
import { useState } from 'react';
import { managesClerks } from '../../shared/api/access';
import { findName } from '../../shared/api/orderText';
import type { SessionView } from '../../shared/api/session';
import { isTrivialPin } from '../../shared/domain/trivialPin';
import { useCall } from '../api/queries';
import { CodeField } from '../input/CodeField';
import { isPinConfirmed, RepeatedPinFields } from '../input/RepeatedPinFields';
import { messages } from '../messages';
import { Dialog, DialogActions, DialogForm } from '../ui/Dialog';
import { ErrorLine } from '../ui/errors';
import { SelectField } from '../ui/fields';
import { StatusLine } from '../ui/layout';

interface PinResetDialogProps {
  readonly session: SessionView;
  /** The clerk who is selected on the sign-in screen. */
  readonly selectedId: string | null;
  readonly onClose: () => void;
}

/** Asks for the emergency sheet's reset code, and then for a manager's new PIN. */
export function PinResetDialog({ session, selectedId, onClose }: PinResetDialogProps) {
  const texts = messages.pinReset;
  const managers = session.clerks.filter(managesClerks);
  const [clerk, setClerk] = useState((managers.find(({ id }) => id === selectedId) ?? managers[0]!).id);
  const [code, setCode] = useState('');
  const [pins, setPins] = useState({ pin: '', confirmation: '' });
  const check = useCall('checkResetCode');
  const { mutate, data: scope, error, isPending } = useCall('resetPin');
  const { close, continue: next, save } = messages.common;

  if (scope !== undefined)
    return (
      <Dialog key="done" title={texts.open} onClose={onClose}>
        <StatusLine tone="good" icon={CircleCheckBig} text={texts.done(findName(managers, clerk))} />
        <p>{texts[scope]}</p>
        <DialogActions close={close} closeButtonKind="primary" />
      </Dialog>
    );
  if (!check.isSuccess)
    return (
      <Dialog key="code" title={texts.open} onClose={onClose}>
        <DialogForm onSubmit={() => check.mutate({ code, clerk })}>
          <p>
            {texts.askManager} {session.hasResetCode ? texts.text : texts.noCode}
          </p>
          {session.hasResetCode && <CodeField label={texts.code} groupLength={5} value={code} onValue={setCode} />}
        </DialogForm>
        <ErrorLine error={check.error} />
        <DialogActions close={close} confirm={session.hasResetCode ? next : undefined} disabled={code === '' || check.isPending} />
      </Dialog>
    );
  const { pin } = pins;
  return (
    <Dialog key="pin" hasEntries title={texts.open} onClose={onClose}>
      <DialogForm onSubmit={() => mutate({ code, clerk, pin })}>
        <RepeatedPinFields
          label={messages.setUp.pin}
          error={isTrivialPin(pin) ? messages.setUp.trivialPin : null}
          pins={pins}
          onChange={setPins}
        >
          <SelectField
            label={texts.manager}
            value={clerk}
            options={managers.map(({ id, name }) => ({ value: id, label: name }))}
            onChange={setClerk}
          />
        </RepeatedPinFields>
      </DialogForm>
      <ErrorLine error={error} />
      <DialogActions confirm={save} disabled={isPending || !isPinConfirmed(pins) || isTrivialPin(pin)} />
    </Dialog>
  );
}
