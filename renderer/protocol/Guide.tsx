import { Check, X } from 'lucide-react';
import { GUIDE_STEPS, type GuideStep } from '../../shared/api/guide';
import type { KioskView } from '../../shared/api/service';
import { isMember } from '../../shared/readiness/members';
import { notify } from '../api/call';
import { messages } from '../messages';
import { IconButton } from '../ui/Button';

/** The demo's guide: which steps of the story have happened, and how to make the next one happen. */
export function Guide({ done, view }: { done: readonly GuideStep[]; view: KioskView }) {
  const { guide } = messages;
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
      <p>{describeStep(next, view)}</p>
      <IconButton kind="quiet" icon={X} label={guide.hide} onClick={() => notify('setGuide', 'hidden')} />
    </section>
  );
}

/** Says what to do for a step, naming kiosks that leave this window free for watching if that is possible. */
function describeStep(step: GuideStep | undefined, view: KioskView): string {
  const { how } = messages.guide;
  const self = view.kiosk.id;
  const members = view.kiosks.filter(isMember);
  const others = members.filter(({ isSelf, isConnected }) => !isSelf && isConnected);
  const leader = members.find(({ isLeader }) => isLeader)?.id;
  const seller = others.find(({ id }) => id !== leader)?.id;
  switch (step) {
    case 'buy':
      return how.buy(seller ?? others[0]?.id ?? self);
    case 'rescue':
      if (leader === undefined || seller === undefined || others.length < members.length - 1) return how.again;
      if (leader === self) return how.watchElsewhere(others.at(-1)!.id);
      return view.isSlowMotion ? how.rescue(leader, seller) : how.slowMotion;
    case 'majority': {
      const toCrash = others.slice(Math.floor(members.length / 2) - 1);
      return toCrash.length === 0 ? how.restart : how.majority(toCrash.map(({ id }) => id).join(', '));
    }
    case 'restart':
      return how.restart;
    case 'grow': {
      // The window of kiosk 3 keeps its height when the others make room.
      const grow = how.grow(self === 3 ? 2 : 3, view.kiosks.find((kiosk) => !isMember(kiosk))?.id ?? members.length);
      return view.isSlowMotion ? `${how.fullSpeed} ${grow}` : grow;
    }
    default:
      return how.end;
  }
}
