import { CircleCheck, CircleSlash, Hourglass, OctagonAlert, PlugZap, Unplug } from 'lucide-react';
import type { KioskView } from '../../shared/api/service';
import { AgreementDots } from '../features/AgreementDots';
import { isOffline } from '../features/offline';
import { messages } from '../messages';
import { sellingStatus } from '../sell/sellCheck';

const ICONS = {
  starting: PlugZap,
  selling: CircleCheck,
  waiting: Hourglass,
  cut_off: Unplug,
  offline: Unplug,
  removed: CircleSlash,
  faulty: OctagonAlert,
} as const;

/** Whether this kiosk can sell, who leads, and how many kiosks it reaches. With each sale, a dot per kiosk lights up as it agrees. */
export function MajorityBar({ view, left }: { view: KioskView; left: number }) {
  const status = sellingStatus(view);
  const Icon = ICONS[status];
  return (
    <div className={`majority majority-${status}`} role="status" data-testid="majority-bar" data-connection={view.connection}>
      <Icon aria-hidden="true" className="majority-icon" />
      <div>
        <strong className="majority-title">
          {status === 'offline' ? messages.reserve.cutOff(left) : messages.majority[status]}
          {(status === 'selling' || status === 'cut_off') && <AgreementDots kiosks={view.kiosks} slot={view.applied} />}
        </strong>
        <span className="majority-detail">{detailText(view)}</span>
      </div>
    </div>
  );
}

function detailText(view: KioskView): string {
  if (view.role === 'removed') return messages.majority.notMember;
  if (view.role === 'faulty') return messages.majority.startAgain;
  if (view.connection === 'starting') return messages.majority.connecting;
  const unreported = view.reserve?.unreported.length ?? 0;
  if (isOffline(view) && unreported > 0) return messages.reserve.toReport(unreported);
  const leader = view.leader === null ? messages.majority.noLeader : messages.majority.leader(view.leader);
  return `${messages.majority.reached(view.reached, view.memberCount)} · ${leader}`;
}
