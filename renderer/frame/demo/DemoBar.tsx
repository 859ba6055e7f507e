import { ArrowRightLeft, CirclePlus, type LucideIcon, Merge, Plug, RotateCw, ScrollText, Split, Ticket, Unplug, Zap } from 'lucide-react';
import { useState } from 'react';
import { flushSync } from 'react-dom';
import { GROWN_MEMBER_COUNT } from '../../../shared/api/guide';
import { isNonVoter } from '../../../shared/readiness/members';
import { notify } from '../../api/call';
import { getCached, onResult, useRoute, useView, windowMode } from '../../api/queries';
import { startKiosks } from '../../features/cluster/startKiosks';
import { useStoppedKiosks } from '../../features/cluster/useStoppedKiosks';
import { hideToast, toast } from '../../features/feedback/Toast';
import { ignoreDoubleTap } from '../../input/touch';
import { type ChangeController, findBlockedReason } from '../../kiosks/useMembershipChange';
import { messages } from '../../messages';
import { explainUnsold, sellNow } from '../../sell/checkout/store';
import { needsOtherKiosks } from '../../sell/sellCheck';
import { inputError } from '../../ui/errors';
import { reachesMajority } from '../connectionText';
import { useNavigation } from '../navigation';
import type { Screen } from '../screens';
import { CrashDialog } from './CrashDialog';

/** The refusal would otherwise stand beside "Selling" until the next tap. */
function hideToastWithMajority(): void {
  const stop = onResult('view', (view) => {
    if (!reachesMajority(view)) return;
    stop();
    hideToast();
  });
}

function buy(): void {
  const reason = sellNow();
  const lacksMajority = !reachesMajority(getCached('view')!);
  if (lacksMajority) notify('noteSaleAttempt');
  if (reason === null) return;
  const isRefused = lacksMajority && needsOtherKiosks(reason);
  toast(inputError(isRefused ? () => messages.demo.noMajority : explainUnsold(reason)));
  if (isRefused) hideToastWithMajority();
}

/** Starts the first kiosk that has no vote, and gives it one. The Kiosks screen shows the progress, or what blocks it. */
function addKiosk(change: ChangeController): void {
  const view = getCached('view')!;
  const next = view.kiosks.find(isNonVoter);
  if (next === undefined || findBlockedReason(view, change) !== null) return;
  change.dismiss();
  if (!next.isConnected) notify('startKiosk', next.id);
  void change.run({ op: 'add_kiosk', kiosk: next.id });
}

/** The demo's toolbar, with the basic commands buy, show and add_kiosk, the protocol behind them, and the faults that it survives. */
export function DemoBar({ screen, change }: { screen: Screen; change: ChangeController }) {
  const [confirmingCrash, setConfirmingCrash] = useState(false);
  const [isUnplugged, canGrow] = useView((view) => [view.isUnplugged, view.kiosks.some(isNonVoter)] as const);
  const isGrown = useView(({ memberCount }) => memberCount >= GROWN_MEMBER_COUNT);
  const isSplit = useRoute('guide').data?.isSplit;
  const { demo } = messages;
  const [stoppedKiosks, { onNavigate }] = [useStoppedKiosks(), useNavigation()];
  const restart = () => startKiosks(stoppedKiosks);
  const runOn = (target: Screen, run: () => void) => () => {
    // A later change of screen would take the toast with it.
    flushSync(() => onNavigate(target));
    run();
  };
  return (
    <aside className="demo-bar strip" aria-label={demo.title} data-closes-dialogs>
      <p className="demo-label bold">{demo.label}</p>
      <Step icon={Ticket} {...demo.sell} onClick={runOn('sell', buy)} />
      <Step icon={ArrowRightLeft} {...demo.protocol} current={screen === 'protocol'} onClick={() => onNavigate('protocol')} />
      <Step icon={ScrollText} {...demo.log} current={screen === 'log'} onClick={runOn('log', () => notify('noteShownLog'))} />
      {/* Once the site has five members, the same button splits them. */}
      {isSplit ? (
        <Step icon={Merge} {...demo.mend} onClick={() => notify('setSplit', 'off')} />
      ) : isSplit === false && isGrown ? (
        <Step icon={Split} {...demo.split} onClick={() => notify('setSplit', 'on')} />
      ) : (
        <Step icon={CirclePlus} {...demo.kiosks} onClick={canGrow ? runOn('kiosks', () => addKiosk(change)) : undefined} />
      )}
      {windowMode() === 'demo' && (
        <Step
          icon={isUnplugged ? Plug : Unplug}
          {...(isUnplugged ? demo.plugIn : demo.unplug)}
          onClick={() => notify('setCable', isUnplugged ? 'in' : 'out')}
        />
      )}
      <Step icon={Zap} {...demo.crash} onClick={() => setConfirmingCrash(true)} />
      {windowMode() === 'demo' && <Step icon={RotateCw} {...demo.restart} onClick={stoppedKiosks.length > 0 ? restart : undefined} />}
      {confirmingCrash && <CrashDialog onClose={() => setConfirmingCrash(false)} />}
    </aside>
  );
}

interface StepProps {
  readonly icon: LucideIcon;
  readonly name: string;
  readonly hint: string;
  readonly current?: boolean;
  /** If undefined, the step's button is disabled. */
  readonly onClick: (() => void) | undefined;
}

function Step({ icon: Icon, name, hint, current = false, onClick }: StepProps) {
  return (
    <button
      type="button"
      title={hint}
      aria-label={`${name} ${hint}`}
      aria-current={current && 'step'}
      disabled={onClick === undefined}
      onClick={onClick && ignoreDoubleTap(onClick)}
    >
      <strong>
        <Icon />
        {name}
      </strong>
      <span>{hint}</span>
    </button>
  );
}
