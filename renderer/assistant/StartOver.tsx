import { useCall } from '../api/queries';
import { messages } from '../messages';
import { useCodeForm } from './JoinSite';
import { type FlowProps, Step } from './Step';

/** The flow for starting over. It asks only for the code, because the machine keeps its name and its settings. */
export function StartOver({ onBack }: FlowProps) {
  const texts = messages.assistant;
  const { mutate, isPending, isSuccess, error } = useCall('startOverWithCode');
  const form = useCodeForm(error);
  return (
    <Step
      title={texts.joinTitle}
      progress={texts.flows.startOver.title}
      onBack={onBack}
      nextLabel={texts.startOver.title}
      canContinue={form.isComplete}
      busy={isPending || isSuccess}
      error={form.refusal}
      onNext={() => mutate(form.values, { onError: form.onError })}
    >
      <p className="hint">{texts.joinHint}</p>
      {form.codeField}
      {form.addressField}
      <p role="status">{isPending ? texts.startOver.waiting : texts.startOver.handsIn}</p>
    </Step>
  );
}
