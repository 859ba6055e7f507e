import { Check, X } from 'lucide-react';
import { GUIDE_STEPS, type GuideStep } from '../../shared/api/guide';
import type { KioskView } from '../../shared/api/service';
import { notify } from '../api/call';
import { useStoppedKiosks } from '../features/cluster/useStoppedKiosks';
import { messages } from '../messages';
import { IconButton } from '../ui/Button';
import { describeStep } from './steps';

/** The demo's guide: which steps of the story have happened, and how to make the next one happen. */
export function Guide({ done, view }: { done: readonly GuideStep[]; view: KioskView }) {
  const { guide } = messages;
  const stoppedKiosks = useStoppedKiosks();
  const next = GUIDE_STEPS.find((step) => !done.includes(step));
  return (
    <section className="guide" aria-label={guide.title}>
      <ol className="guide-steps flex-row">
        {GUIDE_STEPS.map((step, index) => (
          <li key={step} title={guide.steps[step]} data-step={step} data-done={done.includes(step)} aria-current={step === next && 'step'}>
            {done.includes(step) ? <Check role="img" aria-label={guide.done(guide.steps[step])} /> : index + 1}
          </li>
        ))}
      </ol>
      <h3>{next === undefined ? guide.end : guide.steps[next]}</h3>
      <p>{describeStep(next, view, stoppedKiosks.length > 0)}</p>
      <IconButton kind="quiet" icon={X} label={guide.hide} onClick={() => notify('setGuide', 'hidden')} />
    </section>
  );
}
