import { Crown, Hand, Hourglass, Link2, Link2Off, OctagonAlert, Plus, Printer, ScrollText, Snail } from 'lucide-react';
import { needsAttention, type PrinterSummary } from '../../shared/api/printing';
import type { KioskSummary, KioskView } from '../../shared/api/service';
import { MEMBERS_MAX, SECOND_MS } from '../../shared/constants';
import { isFailure } from '../../shared/domain/faults';
import { isKnown, isMember, isNonVoter, isOnline } from '../../shared/readiness/members';
import { assessSwitchOff } from '../../shared/readiness/switchOff';
import { notify } from '../api/call';
import { startKiosks } from '../features/startKiosks';
import { messages } from '../messages';
import { Button } from '../ui/Button';
import { describeVoteWait, findSuccessor } from './flows/flow';
import type { ChangeRequest } from './useMembershipChange';

interface KioskCardProps {
  readonly view: KioskView;
  readonly kiosk: KioskSummary;
  /** True if the kiosk is not running, and the demo can start it. */
  readonly canStart: boolean;
  /** True while no vote can be given or taken. */
  readonly isBlocked: boolean;
  readonly onChange: (request: ChangeRequest) => void;
  readonly onMore: () => void;
}

export function KioskCard(props: KioskCardProps) {
  const { view, kiosk } = props;
  // A kiosk that was removed can change nothing but itself.
  const isReadOnly = view.role === 'removed';
  const isActive = isKnown(kiosk) && kiosk.membership !== 'removed' && isOnline(kiosk);
  return (
    <li
      className={`card kiosk-card ${isMember(kiosk) || isActive ? '' : 'card-quiet'}`}
      data-testid={`kiosk-${kiosk.id}`}
      data-membership={kiosk.membership}
    >
      <strong className="kiosk-card-id" aria-hidden="true" data-online={isActive}>
        {kiosk.id}
      </strong>
      <div className="kiosk-card-head flex-row strip">
        <h3 className="truncate">
          <span className="visually-hidden">{messages.common.kiosk(kiosk.id)}, </span>
          {kiosk.name}
        </h3>
        <StandingChip kiosk={kiosk} />
      </div>
      <KioskDetails view={view} kiosk={kiosk} />
      <div className="kiosk-card-actions strip">
        {!isReadOnly && isKnown(kiosk) && <MainAction {...props} />}
        {(!isReadOnly || kiosk.isSelf) && (
          <Button aria-label={messages.kiosks.moreLabel(kiosk.id)} onClick={props.onMore}>
            {messages.kiosks.more}
          </Button>
        )}
      </div>
    </li>
  );
}

function StandingChip({ kiosk }: { kiosk: KioskSummary }) {
  const { membership, key } = kiosk;
  const texts = messages.kiosks;
  if (kiosk.stolen !== null) return <span className="chip chip-lost">{texts.stolen}</span>;
  if (membership !== 'removed' && !isKnown(kiosk))
    return <span className="chip">{key === 'retired' ? texts.retired : texts.leftBehind}</span>;
  if (kiosk.isLeader)
    return (
      <span className="chip chip-accent">
        <Crown aria-hidden="true" />
        {texts.leader}
      </span>
    );
  return (
    <span className={membership === 'member' && !isOnline(kiosk) ? 'chip' : `chip chip-${membership}`}>{texts.standing[membership]}</span>
  );
}

/** Gives or takes the kiosk's vote. The demo also starts kiosks here. */
function MainAction({ view, kiosk, canStart, isBlocked, onChange }: KioskCardProps) {
  const { id } = kiosk;
  const texts = messages.kiosks;
  const changeProps = (label: string, onClick: () => void) => ({
    disabled: isBlocked,
    'aria-label': label,
    'aria-describedby': isBlocked ? 'kiosks-blocked' : undefined,
    onClick,
  });
  const giveVote = () => {
    if (!kiosk.isConnected) notify('startKiosk', id);
    onChange({ op: 'add_kiosk', kiosk: id });
  };
  const takeVote = () => onChange({ op: 'change', change: 'remove', kiosk: id });
  if (canStart)
    return (
      <Button kind="primary" aria-label={texts.startLabel(id)} onClick={() => startKiosks([id])}>
        {texts.start}
      </Button>
    );
  if (isMember(kiosk))
    return view.memberCount === 1 ? null : <Button {...changeProps(texts.takeVoteLabel(id), takeVote)}>{texts.takeVote}</Button>;
  if (kiosk.isJoining) return <Button {...changeProps(texts.cancelVoteLabel(id), takeVote)}>{texts.cancelVote}</Button>;
  if (view.memberCount >= MEMBERS_MAX) return null;
  if (!view.session.demo) return <Button {...changeProps(texts.giveVoteLabel(id), giveVote)}>{texts.giveVote}</Button>;
  return (
    <Button kind="primary" icon={Plus} {...changeProps(texts.addLabel(id), giveVote)}>
      {texts.addLabel(id)}
    </Button>
  );
}

function KioskDetails({ view, kiosk }: Pick<KioskCardProps, 'view' | 'kiosk'>) {
  const successor = isKnown(kiosk) ? findSuccessor(view, kiosk) : undefined;
  const voteWait = describeVoteWait(view, kiosk);
  const online = isOnline(kiosk);
  const LinkIcon = online ? Link2 : Link2Off;
  const lastSeenText = kiosk.msSinceHeard === null ? '' : `, ${messages.kiosks.lastSeen(Math.round(kiosk.msSinceHeard / SECOND_MS))}`;
  return (
    <ul className="kiosk-card-facts cluster note">
      {kiosk.isSelf ? (
        <li>{messages.kiosks.self}</li>
      ) : (
        <li className={online || !isMember(kiosk) ? '' : 'text-warn'}>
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
      {isNonVoter(kiosk) && assessSwitchOff(view, kiosk).kind === 'unreported' && (
        <li className="text-warn">
          <Hand aria-hidden="true" />
          {messages.kiosks.unreported}
        </li>
      )}
      {voteWait !== null && (
        <li>
          <Hourglass aria-hidden="true" />
          {voteWait}
        </li>
      )}
      {successor !== undefined && <li className="text-warn">{messages.flows.replace.unfinished(successor.id)}</li>}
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
