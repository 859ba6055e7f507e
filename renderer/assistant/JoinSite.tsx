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

/**
 * The flow for joining a site. It asks for the invitation code last, so that the setup is complete once the site has enrolled this machine.
 */
export function JoinSite({ template, onBack }: FlowProps) {
  const texts = messages.assistant;
  const { step, navigation, goToNext } = useSteps(texts.flows.join.title, ['machine', 'code'], onBack);
  const [code, setCode] = useState('');
  const [name, setName] = useState('');
  const [address, setAddress] = useState<string | null>(null);
  const machine = useMachineSetup(template);
  const join = useCall('joinSite');
  if (step === 'machine') return <MachineStep {...navigation} machine={machine} onNext={goToNext} />;
  const submit = () =>
    join.mutate(
      { code, name, address: address?.trim() || null, choices: machine.choices },
      { onError: (error) => NOT_FOUND_CODES.includes(describeError(error).code) && setAddress(address ?? '') },
    );
  return (
    <Step
      {...navigation}
      title={texts.joinTitle}
      nextLabel={texts.join}
      canContinue={code.trim() !== ''}
      busy={join.isPending || join.isSuccess}
      error={join.error}
      onNext={submit}
    >
      <p className="hint">{texts.joinHint}</p>
      <div className="form-pair">
        <CodeField label={texts.code} groupLength={4} value={code} onValue={setCode} />
        <TextField label={texts.kioskName} autoCapitalize="words" maxLength={KIOSK_NAME_LENGTH_MAX} value={name} onValue={setName} />
      </div>
      {address !== null && <TextField label={texts.address} inputMode="decimal" maxLength={260} value={address} onValue={setAddress} />}
    </Step>
  );
}
