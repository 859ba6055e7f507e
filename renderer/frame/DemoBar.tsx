import { ArrowRightLeft, CirclePlus, type LucideIcon, Plug, RotateCw, ScrollText, Ticket, Unplug, Zap } from 'lucide-react';
import { type MouseEventHandler, useState } from 'react';
import { notify } from '../api/call';
import { useView, windowMode } from '../api/queries';
import { startKiosks } from '../features/cluster/startKiosks';
import { useStoppedKiosks } from '../features/cluster/useStoppedKiosks';
import { toast } from '../features/feedback/Toast';
import { ignoreDoubleTap } from '../input/touch';
import { messages } from '../messages';
import { CrashDialog } from './CrashDialog';
import type { Screen } from './screens';

/** The screens that demonstrate the basic commands buy, show and add_kiosk, and the protocol behind them. */
const DEMO_STEPS = [
  { screen: 'sell', icon: Ticket },
  { screen: 'protocol', icon: ArrowRightLeft },
  { screen: 'log', icon: ScrollText },
  { screen: 'kiosks', icon: CirclePlus },
] as const;

/** The demo's toolbar. Its buttons guide the user through buying tickets, viewing the log, and adding, unplugging or crashing a kiosk. */
export function DemoBar({ screen, onNavigate }: { screen: Screen; onNavigate: (screen: Screen) => void }) {
  const [confirmingCrash, setConfirmingCrash] = useState(false);
  const isUnplugged = useView((view) => view.isUnplugged);
  const { demo } = messages;
  const stoppedKiosks = useStoppedKiosks();
  const restart = () => startKiosks(stoppedKiosks);
  return (
    <aside className="demo-bar strip not-printed" aria-label={demo.title} data-closes-dialogs>
      <p className="demo-label bold">{demo.label}</p>
      {DEMO_STEPS.map((step) => (
        <Step
          key={step.screen}
          icon={step.icon}
          {...demo[step.screen]}
          current={step.screen === screen}
          onClick={() => (step.screen === screen ? toast(demo.how[step.screen]) : onNavigate(step.screen))}
        />
      ))}
      {windowMode() === 'demo' && (
        <Step
          icon={isUnplugged ? Plug : Unplug}
          {...(isUnplugged ? demo.plugIn : demo.unplug)}
          onClick={ignoreDoubleTap(() => notify('setCable', isUnplugged ? 'in' : 'out'))}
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
  readonly onClick: MouseEventHandler | undefined;
}

function Step({ icon: Icon, name, hint, current = false, onClick }: StepProps) {
  return (
    <button
      type="button"
      title={hint}
      aria-label={`${name} ${hint}`}
      aria-current={current && 'step'}
      disabled={onClick === undefined}
      onClick={onClick}
    >
      <strong>
        <Icon />
        {name}
      </strong>
      <span>{hint}</span>
    </button>
  );
}
