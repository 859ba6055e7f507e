import { useCall } from '../api/queries';
import { messages } from '../messages';
import { useCodeForm } from './JoinSite';
import { bindLastCall, type FlowProps, Step } from './Step';

/** The flow for starting over. It asks only for the code, because the machine keeps its name and its settings. */
export function StartOver({ onBack }: FlowProps) {
  const texts = messages.assistant;
  const startOver = useCall('startOverWithCode');
  const form = useCodeForm(bindLastCall(startOver));
  const submit = () => startOver.mutate(form.values, { onError: form.onError });
  return (
    <Step {...form.step} progress={texts.flows.startOver.title} onBack={onBack} nextLabel={texts.startOver.title} onNext={submit}>
      <p className="hint">{texts.joinHint}</p>
      {form.codeField}
      {form.addressField}
      <p role="status">{startOver.isPending ? texts.startOver.waiting : texts.startOver.handsIn}</p>
    </Step>
  );
}
