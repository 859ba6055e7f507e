import { Crown, Hand, Hourglass, Link2, Link2Off, type LucideIcon, OctagonAlert, Plus, Printer, ScrollText, Snail } from 'lucide-react';
import { needsAttention, type PrinterSummary } from '../../shared/api/printing';
import type { KioskSummary, KioskView } from '../../shared/api/service';
import { MEMBERS_MAX, SECOND_MS } from '../../shared/constants';
import { isFailure } from '../../shared/domain/site/faults';
import { isKnown, isLinkSlow, isMember, isNonVoter, isOnline } from '../../shared/readiness/members';
import { assessSwitchOff } from '../../shared/readiness/switchOff';
import { notify } from '../api/call';
import { startKiosks } from '../features/cluster/startKiosks';
import { messages } from '../messages';
import { ListRow, type RowAction } from '../ui/List';
import { describeVoteWait, findSuccessor } from './flows/flow';
import type { ChangeRequest } from './useMembershipChange';

interface KioskRowProps {
  readonly view: KioskView;
  readonly kiosk: KioskSummary;
  /** True if the kiosk is not running, and the demo can start it. */
  readonly canStart: boolean;
  /** True while no vote can be given or taken. */
  readonly isBlocked: boolean;
  readonly onChange: (request: ChangeRequest) => void;
  readonly onMore: () => void;
}

export function KioskRow(props: KioskRowProps) {
  const { view, kiosk } = props;
  // A kiosk that was removed can change nothing but itself. If only a peer says so, it can also mark the others as stolen.
  const isReadOnly = view.role === 'removed';
  const isActive = isKnown(kiosk) && kiosk.membership !== 'removed' && isOnline(kiosk);
  const isHearsay = view.notSellingCause !== null && 'by' in view.notSellingCause;
  const hasMenu = !isReadOnly || kiosk.isSelf || isHearsay;
  return (
    <ListRow
      data-testid={`kiosk-${kiosk.id}`}
      data-membership={kiosk.membership}
      tone={isMember(kiosk) || isActive ? undefined : 'quiet'}
      lead={
        <span className="kiosk-id" aria-hidden="true" data-online={isActive}>
          {kiosk.id}
        </span>
      }
      title={
        <>
          <span className="visually-hidden">{messages.common.kiosk(kiosk.id)}, </span>
          {kiosk.name} <StandingChip kiosk={kiosk} />
        </>
      }
      detail={<KioskDetails view={view} kiosk={kiosk} />}
      value={hasMenu && <span className="quiet">{messages.kiosks.more}</span>}
      onOpen={hasMenu ? props.onMore : undefined}
      openLabel={messages.kiosks.moreLabel(kiosk.id)}
      action={!isReadOnly && isKnown(kiosk) ? getAction(props) : undefined}
    />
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
      <span className="chip chip-member">
        <Crown aria-hidden="true" />
        {texts.leader}
      </span>
    );
  return (
    <span className={membership === 'member' && !isOnline(kiosk) ? 'chip' : `chip chip-${membership}`}>{texts.standing[membership]}</span>
  );
}

/** Gives the kiosk a vote, or cancels that. The demo also starts kiosks here. */
function getAction({ view, kiosk, canStart, isBlocked, onChange }: KioskRowProps): RowAction | undefined {
  const { id } = kiosk;
  const texts = messages.kiosks;
  const changeProps = (label: string, longLabel: string, onClick: () => void) => ({
    label,
    disabled: isBlocked,
    'aria-label': longLabel,
    'aria-describedby': isBlocked ? 'kiosks-blocked' : undefined,
    onClick,
  });
  const giveVote = () => {
    if (!kiosk.isConnected) notify('startKiosk', id);
    onChange({ op: 'add_kiosk', kiosk: id });
  };
  const cancelVote = () => onChange({ op: 'change', change: 'remove', kiosk: id });
  if (canStart) return { label: texts.start, 'aria-label': texts.startLabel(id), onClick: () => startKiosks([id]) };
  if (isMember(kiosk)) return undefined;
  if (kiosk.isJoining) return changeProps(texts.cancelVote, texts.cancelVoteLabel(id), cancelVote);
  if (view.memberCount >= MEMBERS_MAX) return undefined;
  if (!view.session.demo) return changeProps(texts.giveVote, texts.giveVoteLabel(id), giveVote);
  return { icon: Plus, ...changeProps(texts.addLabel(id), texts.addLabel(id), giveVote) };
}

function KioskDetails({ view, kiosk }: Pick<KioskRowProps, 'view' | 'kiosk'>) {
  const successor = isKnown(kiosk) ? findSuccessor(view, kiosk) : undefined;
  const voteWait = describeVoteWait(view, kiosk);
  const online = isOnline(kiosk);
  const lastSeenText = kiosk.msSinceHeard === null ? '' : `, ${messages.kiosks.lastSeen(Math.round(kiosk.msSinceHeard / SECOND_MS))}`;
  const linkText = online ? messages.kiosks.linked : `${messages.kiosks.notLinked}${lastSeenText}`;
  return (
    <span className="kiosk-facts cluster">
      {kiosk.isSelf ? (
        <span>{messages.kiosks.self}</span>
      ) : (
        <Fact icon={online ? Link2 : Link2Off} text={linkText} isWarning={!online && isMember(kiosk)} />
      )}
      {online && kiosk.lag !== null && kiosk.membership !== 'removed' && (
        <Fact icon={ScrollText} text={messages.kiosks.lag(kiosk.lag)} isWarning={kiosk.lag > 0} />
      )}
      {(kiosk.fault === 'disk' || kiosk.fault === 'link' || kiosk.fault === 'processor') && (
        <Fact icon={Snail} text={messages.ready.slow[kiosk.fault].what} isWarning />
      )}
      {online && isNonVoter(kiosk) && view.kiosks.some((other) => other.isSelf && isLinkSlow(kiosk, other)) && (
        <Fact icon={Snail} text={messages.ready.slow.link.what} isWarning />
      )}
      {isFailure(kiosk.fault) && <Fact icon={OctagonAlert} text={messages.ready.failed[kiosk.fault].what} isWarning />}
      <PrinterStatus kiosk={kiosk} />
      <span className="kiosk-address">{kiosk.address}</span>
      {kiosk.loggedAddress !== null && <span className="kiosk-address">{messages.kiosks.loggedAddress(kiosk.loggedAddress)}</span>}
      {isNonVoter(kiosk) && assessSwitchOff(view, kiosk).kind === 'unreported' && (
        <Fact icon={Hand} text={messages.kiosks.unreported} isWarning />
      )}
      {voteWait !== null && <Fact icon={Hourglass} text={voteWait} />}
      {successor !== undefined && <span className="text-warn">{messages.flows.replace.unfinished(successor.id)}</span>}
    </span>
  );
}

function Fact({ icon: Icon, text, isWarning }: { icon: LucideIcon; text: string; isWarning?: boolean }) {
  return (
    <span className={isWarning ? 'text-warn' : undefined}>
      <Icon aria-hidden="true" />
      {text}
    </span>
  );
}

function PrinterStatus({ kiosk: { report, isConnected } }: { kiosk: KioskSummary }) {
  if (!isConnected) return null;
  const printer = report?.printer ?? null;
  const isHealthy = printer === null || !needsAttention(printer.state);
  return (
    <span className={isHealthy ? '' : 'text-warn'} data-testid="kiosk-printer" data-state={printer?.state}>
      <Printer aria-hidden="true" />
      <span>{printer !== null ? describePrinter(printer) : report ? messages.kiosks.needsNoPrinter : messages.kiosks.noPrinter}</span>
    </span>
  );
}

/** Returns a printer's label and state. A printer without a label represents the PDF folder, which has no state. */
function describePrinter({ label, state }: PrinterSummary): string {
  return label === null ? messages.print.folder : `${label}: ${messages.print.printerStates[state]}`;
}
