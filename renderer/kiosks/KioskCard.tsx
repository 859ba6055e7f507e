import { Crown, Link2, Link2Off, OctagonAlert, Plus, Printer, ScrollText, Snail } from 'lucide-react';
import { needsAttention, type PrinterSummary } from '../../shared/api/printing';
import type { KioskSummary } from '../../shared/api/service';
import { SECOND_MS } from '../../shared/constants';
import { isFailure } from '../../shared/domain/faults';
import { isMember, isOnline } from '../../shared/readiness/members';
import { notify } from '../api/call';
import { startKiosks } from '../features/startKiosks';
import { messages } from '../messages';
import { Button } from '../ui/Button';
import type { ChangeRequest } from './useMembershipChange';

interface KioskCardProps {
  readonly kiosk: KioskSummary;
  /** The kiosk that has joined in order to replace this one, or null. */
  readonly successor: number | null;
  /** True for a former member that is not connected. */
  readonly isRetired: boolean;
  /** True if the kiosk is not running, and the demo can start it. */
  readonly canStart: boolean;
  /** True while the membership can't be changed. */
  readonly isBlocked: boolean;
  /** True at a kiosk that was removed. It can change nothing but itself. */
  readonly isReadOnly: boolean;
  readonly onChange: (request: ChangeRequest) => void;
  readonly onMore: () => void;
}

export function KioskCard(props: KioskCardProps) {
  const { kiosk } = props;
  const isNonMember = !isMember(kiosk);
  return (
    <li
      className={`card kiosk-card ${isNonMember ? 'card-quiet' : ''}`}
      data-testid={`kiosk-${kiosk.id}`}
      data-membership={kiosk.membership}
    >
      <strong className="kiosk-card-id" aria-hidden="true" data-online={!isNonMember && isOnline(kiosk)}>
        {kiosk.id}
      </strong>
      <div className="kiosk-card-head flex-row strip">
        <h3 className="truncate">
          <span className="visually-hidden">{messages.common.kiosk(kiosk.id)}, </span>
          {kiosk.name}
        </h3>
        {kiosk.stolen !== null ? (
          <span className="chip chip-lost">{messages.kiosks.stolen}</span>
        ) : kiosk.isLeader ? (
          <span className="chip chip-accent">
            <Crown aria-hidden="true" />
            {messages.kiosks.leader}
          </span>
        ) : (
          <span className={kiosk.membership === 'member' && !isOnline(kiosk) ? 'chip' : `chip chip-${kiosk.membership}`}>
            {kiosk.isLeftBehind
              ? messages.kiosks.leftBehind
              : props.isRetired
                ? messages.kiosks.retired
                : messages.kiosks.standing[kiosk.membership]}
          </span>
        )}
      </div>
      <KioskDetails kiosk={kiosk} successor={props.successor} />
      <div className="kiosk-card-actions strip">
        {!props.isReadOnly && <MainAction {...props} />}
        {(!props.isReadOnly || kiosk.isSelf) && (
          <Button aria-label={messages.kiosks.moreLabel(kiosk.id)} onClick={props.onMore}>
            {messages.kiosks.more}
          </Button>
        )}
      </div>
    </li>
  );
}

function MainAction({
  kiosk: { id, membership, isLeader, isConnected, isLeftBehind, stolen },
  isRetired,
  canStart,
  isBlocked,
  onChange,
}: KioskCardProps) {
  const onAdd = () => {
    if (!isConnected) notify('startKiosk', id);
    onChange({ op: 'add_kiosk', kiosk: id });
  };
  const onStart = () => startKiosks([id]);
  const onReadmit = () => onChange({ op: 'change', change: 'readmit', kiosk: id });
  const onLead = () => onChange({ op: 'change', change: 'leader', kiosk: id });
  const changeProps = (label: string, onClick: () => void) => ({
    disabled: isBlocked,
    'aria-label': label,
    'aria-describedby': isBlocked ? 'kiosks-blocked' : undefined,
    onClick,
  });
  if (stolen !== null || isLeftBehind) return null;
  if (isRetired)
    return (
      <Button kind="quiet" {...changeProps(messages.kiosks.addLabel(id), onAdd)}>
        {messages.kiosks.addAgain}
      </Button>
    );
  switch (membership) {
    case 'member':
    case 'joining':
      if (canStart)
        return (
          <Button kind="primary" aria-label={messages.kiosks.startLabel(id)} onClick={onStart}>
            {messages.kiosks.start}
          </Button>
        );
      return isLeader || !isConnected ? null : (
        <Button {...changeProps(messages.kiosks.makeLeaderLabel(id), onLead)}>{messages.kiosks.makeLeader}</Button>
      );
    case 'lost':
      return (
        <Button kind="primary" {...changeProps(messages.kiosks.readmitLabel(id), onReadmit)}>
          {messages.kiosks.readmit}
        </Button>
      );
    case 'learner':
    case 'removed':
    case 'none':
      return (
        <Button kind="primary" icon={Plus} {...changeProps(messages.kiosks.addLabel(id), onAdd)}>
          {messages.kiosks.addLabel(id)}
        </Button>
      );
  }
}

function KioskDetails({ kiosk, successor }: Pick<KioskCardProps, 'kiosk' | 'successor'>) {
  const online = isOnline(kiosk);
  const LinkIcon = online ? Link2 : Link2Off;
  const lastSeenText = kiosk.msSinceHeard === null ? '' : `, ${messages.kiosks.lastSeen(Math.round(kiosk.msSinceHeard / SECOND_MS))}`;
  return (
    <ul className="kiosk-card-facts cluster note">
      {kiosk.isSelf ? (
        <li>{messages.kiosks.self}</li>
      ) : (
        <li className={online || kiosk.membership === 'none' ? '' : 'text-warn'}>
          <LinkIcon aria-hidden="true" />
          {online ? messages.kiosks.linked : `${messages.kiosks.notLinked}${lastSeenText}`}
        </li>
      )}
      {online && kiosk.lag !== null && kiosk.membership !== 'removed' && (
        <li className={kiosk.lag > 0 ? 'text-warn' : ''}>
          <ScrollText aria-hidden="true" />
          {messages.kiosks.lag(kiosk.lag)}
        </li>
      )}
      {(kiosk.fault === 'disk' || kiosk.fault === 'link' || kiosk.fault === 'processor') && (
        <li className="text-warn">
          <Snail aria-hidden="true" />
          {messages.ready.slow[kiosk.fault].what}
        </li>
      )}
      {isFailure(kiosk.fault) && (
        <li className="text-warn">
          <OctagonAlert aria-hidden="true" />
          {messages.ready.failed[kiosk.fault].what}
        </li>
      )}
      <PrinterStatus kiosk={kiosk} />
      <li className="kiosk-card-address">{kiosk.address}</li>
      {kiosk.loggedAddress !== null && <li className="kiosk-card-address">{messages.kiosks.loggedAddress(kiosk.loggedAddress)}</li>}
      {successor !== null && isMember(kiosk) && <li className="text-warn">{messages.flows.replace.unfinished(successor)}</li>}
    </ul>
  );
}

function PrinterStatus({ kiosk: { report, isConnected } }: { kiosk: KioskSummary }) {
  if (!isConnected) return null;
  const printer = report?.printer ?? null;
  const isHealthy = printer === null || !needsAttention(printer.state);
  return (
    <li className={isHealthy ? '' : 'text-warn'} data-testid="kiosk-printer" data-state={printer?.state}>
      <Printer aria-hidden="true" />
      <span>{printer !== null ? describePrinter(printer) : report ? messages.kiosks.needsNoPrinter : messages.kiosks.noPrinter}</span>
    </li>
  );
}

/** Returns a printer's label and state. A printer without a label represents the PDF folder, which has no state. */
function describePrinter({ label, state }: PrinterSummary): string {
  return label === null ? messages.print.folder : `${label}: ${messages.print.printerStates[state]}`;
}
