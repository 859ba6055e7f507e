import { CircleCheckBig } from 'lucide-react';
import { managesClerks } from '../../shared/api/access';
import { findName } from '../../shared/api/orderText';
import type { SessionView } from '../../shared/api/session';
import { isTrivialPin } from '../../shared/domain/clerks/trivialPin';
import { useCall } from '../api/queries';
import { useEntries } from '../features/actions/edits';
import { FormDialog } from '../features/actions/FormDialog';
import { CodeField } from '../input/CodeField';
import { ClerkSelect, sortClerks } from '../input/clerks';
import { isPinConfirmed, RepeatedPinFields } from '../input/RepeatedPinFields';
import { messages } from '../messages';
import { Dialog, DialogActions } from '../ui/Dialog';
import { StatusLine } from '../ui/layout';

interface PinResetDialogProps {
  readonly session: SessionView;
  /** The clerk who is selected on the sign-in screen. */
  readonly selectedId: string | null;
  readonly onClose: () => void;
}

function toPinResetForm(managers: SessionView['clerks'], selectedId: string | null) {
  return { clerk: (managers.find(({ id }) => id === selectedId) ?? managers[0]!).id, code: '', pin: '', confirmation: '' };
}

function toPinResetRequest({ code, clerk, ...pins }: ReturnType<typeof toPinResetForm>) {
  return isPinConfirmed(pins) && !isTrivialPin(pins.pin) ? { code, clerk, pin: pins.pin } : null;
}

/** Asks for the emergency sheet's reset code, and then for a manager's new PIN. */
export function PinResetDialog({ session, selectedId, onClose }: PinResetDialogProps) {
  const texts = messages.pinReset;
  const managers = sortClerks(session.clerks, session.recentClerks).filter(managesClerks);
  const [entries, edit] = useEntries(() => toPinResetForm(managers, selectedId));
  const { clerk, code, pin } = entries;
  const check = useCall('checkResetCode');
  const { mutate, data: scope, error, isPending } = useCall('resetPin');
  const { close, continue: next } = messages.common;

  if (scope !== undefined)
    return (
      <Dialog key="done" title={texts.open} onClose={onClose}>
        <StatusLine tone="good" icon={CircleCheckBig} text={texts.done(findName(managers, clerk))} />
        <p>{texts[scope]}</p>
        <DialogActions close={close} closeButtonKind="primary" />
      </Dialog>
    );
  if (!check.isSuccess) {
    const form = { submit: () => check.mutate({ code, clerk }), disabled: code === '' || check.isPending, error: check.error, onClose };
    return (
      <FormDialog key="code" form={form} title={texts.open} close={close} confirm={session.hasResetCode ? next : undefined}>
        <p>
          {texts.askManager} {session.hasResetCode ? texts.text : texts.noCode}
        </p>
        {session.hasResetCode && <CodeField label={texts.code} groupLength={5} value={code} onValue={(code) => edit({ code })} />}
      </FormDialog>
    );
  }
  const request = toPinResetRequest(entries);
  const form = { submit: () => request && mutate(request), disabled: isPending || request === null, error, onClose };
  const { pin: label, trivialPin } = messages.setUp;
  return (
    <FormDialog key="pin" form={form} hasEntries title={texts.open}>
      <RepeatedPinFields label={label} error={isTrivialPin(pin) ? trivialPin : null} pins={entries} onChange={edit}>
        <ClerkSelect label={texts.manager} value={clerk} clerks={managers} onChange={(clerk) => edit({ clerk })} />
      </RepeatedPinFields>
    </FormDialog>
  );
}
