import { X } from 'lucide-react';
import { useState } from 'react';
import { GUIDE_STEPS, type GuideView } from '../../../shared/api/guide';
import { notify } from '../../api/call';
import { useNow } from '../../api/clock';
import { useRoute, useWholeView } from '../../api/queries';
import { useStoppedKiosks } from '../../features/cluster/useStoppedKiosks';
import { toast } from '../../features/feedback/Toast';
import { ignoreDoubleTap } from '../../input/touch';
import type { ChangeController } from '../../kiosks/useMembershipChange';
import { messages } from '../../messages';
import { isEmpty } from '../../sell/checkout/state';
import { useCheckout } from '../../sell/checkout/store';
import { isPending } from '../../sell/saleState';
import { Button, IconButton } from '../../ui/Button';
import { Dialog, DialogActions } from '../../ui/Dialog';
import { useEffect } from '../../ui/effects';
import { useNavigation, usePage, usePlace } from '../navigation';
import { describeStep, findRetiree, type GuideAction } from './steps';

const CLOCK_INTERVAL_MS = 5_000;

/** The demo's guide, if this is its window: the next step of the story, and how to make it happen. */
export function Guide({ change }: { change: ChangeController }) {
  const guide = useRoute('guide').data;
  return guide?.isHere && !guide.isHidden ? <ShownGuide {...guide} change={change} /> : null;
}

function hide(): void {
  notify('setGuide', 'hidden');
  toast(messages.guide.hidden, { stays: true });
}

function ShownGuide({ done, isSplit, change }: GuideView & { change: ChangeController }) {
  const texts = messages.guide;
  const view = useWholeView();
  const [isAskingAfresh, setAskingAfresh] = useState(false);
  const step = GUIDE_STEPS.find((other) => !done.includes(other));
  const state = { view, isSplit, canRestart: useStoppedKiosks().length > 0, now: useNow(CLOCK_INTERVAL_MS) };
  const { text, actions = [], watches = false } = describeStep(step, state);
  // A kiosk's number stays on the line of its name.
  const [matter, todo] = text.replaceAll(/(?<=kiosk) (?=\d)/gi, '\u00a0').split('\n');
  useWatch(watches ? step : undefined);
  const run: Record<GuideAction, () => void> = {
    slowMotion: () => notify('setSlowMotion', 'on'),
    retire: () => void change.run({ op: 'retire', kiosk: findRetiree(view) }),
    season: () => notify('changeDemo', 'season'),
    afresh: () => setAskingAfresh(true),
  };
  // Where the story can't go on, its step would be no true title.
  const shownStep = actions.includes('afresh') ? undefined : step;
  return (
    <section className="guide" aria-label={texts.title} data-step={step} data-closes-dialogs>
      <h2>
        {shownStep && <span className="guide-count numeric">{texts.count(GUIDE_STEPS.indexOf(shownStep) + 1, GUIDE_STEPS.length)}</span>}{' '}
        {shownStep ? texts.steps[shownStep] : step ? texts.stuck : texts.end}
      </h2>
      <p aria-live="polite">
        {matter} <strong>{todo}</strong>
      </p>
      <div className="guide-actions cluster">
        {actions.map((action, index) => (
          <Button key={action} kind={index === 0 ? 'primary' : undefined} onClick={ignoreDoubleTap(run[action])}>
            {texts.actions[action]}
          </Button>
        ))}
      </div>
      <IconButton kind="quiet" icon={X} label={texts.hide} onClick={hide} />
      {isAskingAfresh && (
        <Dialog title={texts.afreshTitle} onClose={() => setAskingAfresh(false)}>
          <p>{texts.afreshText}</p>
          <DialogActions confirm={texts.actions.afresh} danger onConfirm={() => notify('changeDemo', 'afresh')} />
        </Dialog>
      )}
    </section>
  );
}

/** Opens *Watch* once for each step that is about the protocol, unless the visitor is selling in this window. */
function useWatch(step: string | undefined): void {
  const [{ onNavigate }, page, isPrinting] = [useNavigation(), usePage(), usePlace(({ saleToPrint }) => saleToPrint !== null)];
  const hasSale = useCheckout(({ draft, sale }) => !isEmpty(draft) || isPending(sale));
  // biome-ignore lint/correctness/useExhaustiveDependencies: the visitor may leave Watch again
  useEffect(() => {
    if (step !== undefined && !isPrinting && !(page === 'sell' && hasSale)) onNavigate('protocol');
  }, [step]);
}
