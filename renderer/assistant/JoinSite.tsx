import { useState } from 'react';
import { KIOSK_NAME_LENGTH_MAX } from '../../shared/constants';
import { describeError } from '../../shared/i18n/messages';
import { useCall } from '../api/queries';
import { CodeField } from '../input/CodeField';
import { messages } from '../messages';
import { TextField } from '../ui/fields';
import { MachineStep, useMachineSetup } from './MachineStep';
import { type FlowProps, Step, useSteps } from './Step';

/** Error codes that mean the inviting kiosk was not found. After such an error, the form also asks for that kiosk's address. */
const NOT_FOUND_CODES: readonly string[] = ['join_nobody_found', 'join_nobody_invites'];

/** Holds the invitation code, and the inviting kiosk's address. The address is asked for only after `onError` has found it necessary. */
export function useCodeForm() {
  const texts = messages.assistant;
  const [code, setCode] = useState('');
  const [address, setAddress] = useState<string | null>(null);
  return {
    values: { code, address: address?.trim() || null },
    isComplete: code.trim() !== '',
    onError: (error: Error) => NOT_FOUND_CODES.includes(describeError(error).code) && setAddress(address ?? ''),
    codeField: <CodeField label={texts.code} groupLength={4} value={code} onValue={setCode} />,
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
  const form = useCodeForm();
  const [name, setName] = useState('');
  const machine = useMachineSetup(template);
  const join = useCall('joinSite');
  if (step === 'machine') return <MachineStep {...navigation} machine={machine} onNext={goToNext} />;
  const submit = () => join.mutate({ ...form.values, name, choices: machine.choices }, { onError: form.onError });
  return (
    <Step
      {...navigation}
      title={texts.joinTitle}
      nextLabel={texts.join}
      canContinue={form.isComplete}
      busy={join.isPending || join.isSuccess}
      error={join.error}
      onNext={submit}
    >
      <p className="hint">{texts.joinHint}</p>
      <div className="form-pair">
        {form.codeField}
        <TextField label={texts.kioskName} autoCapitalize="words" maxLength={KIOSK_NAME_LENGTH_MAX} value={name} onValue={setName} />
      </div>
      {form.addressField}
    </Step>
  );
}
