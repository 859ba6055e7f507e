import { useState } from 'react';
import { KIOSK_NAME_LENGTH_MAX } from '../../shared/constants';
import { describeError } from '../../shared/i18n/messages';
import { useCall } from '../api/queries';
import { CodeField } from '../input/CodeField';
import { messages } from '../messages';
import { describeTypo } from '../ui/errors';
import { TextField } from '../ui/fields';
import { MachineStep, useMachineSetup } from './MachineStep';
import { bindLastCall, type FlowProps, Step, useSteps } from './Step';

/** Error codes that mean the inviting kiosk was not found. After such an error, the form also asks for that kiosk's address. */
const NOT_FOUND_CODES: readonly string[] = ['join_nobody_found', 'join_nobody_invites'];

/**
 * Holds the invitation code, and the inviting kiosk's address. The address is asked for only after `onError` has found it necessary.
 * Spread `step` into the props of `Step`. Its error leaves out a typo, which is shown at the code's field.
 */
export function useCodeForm({ busy, error }: ReturnType<typeof bindLastCall>) {
  const texts = messages.assistant;
  const [code, setCode] = useState('');
  const [address, setAddress] = useState<string | null>(null);
  const typo = describeTypo(error);
  return {
    step: { title: texts.joinTitle, canContinue: code.trim() !== '', busy, error: typo === null ? error : null },
    values: { code, address: address?.trim() || null },
    onError: (failure: Error) => NOT_FOUND_CODES.includes(describeError(failure).code) && setAddress(address ?? ''),
    codeField: <CodeField label={texts.code} error={typo} groupLength={4} value={code} onValue={setCode} />,
    addressField: address !== null && (
      <TextField label={texts.address} inputMode="decimal" maxLength={260} value={address} onValue={setAddress} />
    ),
  };
}

/**
 * The flow for joining a site. It asks for the invitation code last, so that the setup is complete once the site has enrolled this machine.
 */
export function JoinSite({ template, onBack }: FlowProps) {
  const texts = messages.assistant;
  const { step, navigation, goToNext } = useSteps(texts.flows.join.title, ['machine', 'code'], onBack);
  const [name, setName] = useState('');
  const machine = useMachineSetup(template);
  const join = useCall('joinSite');
  const form = useCodeForm(bindLastCall(join));
  if (step === 'machine') return <MachineStep {...navigation} machine={machine} onNext={goToNext} />;
  const submit = () => join.mutate({ ...form.values, name, choices: machine.choices }, { onError: form.onError });
  return (
    <Step {...navigation} {...form.step} nextLabel={texts.join} onNext={submit}>
      <p className="hint">{texts.joinHint}</p>
      <div className="form-pair">
        {form.codeField}
        <TextField label={texts.kioskName} autoCapitalize="words" maxLength={KIOSK_NAME_LENGTH_MAX} value={name} onValue={setName} />
      </div>
      <p className="hint">{texts.kioskNameHint}</p>
      {form.addressField}
    </Step>
  );
}
