import { ClipboardCheck, DatabaseBackup, Pencil, Plus } from 'lucide-react';
import { findName } from '../../shared/api/orderText';
import type { MembershipChange } from '../../shared/api/reports';
import type { KioskSummary, KioskView } from '../../shared/api/service';
import type { ReserveView } from '../../shared/domain/reserves';
import { formatSpan } from '../../shared/i18n/reserveText';
import { formatTicketRanges } from '../../shared/i18n/ticketText';
import { isMember, isNonVoter } from '../../shared/readiness/members';
import { useRoute } from '../api/queries';
import { mightBeOffline } from '../features/offline';
import { useStoppedKiosks } from '../features/useStoppedKiosks';
import { messages } from '../messages';
import { Button } from '../ui/Button';
import { ErrorLine } from '../ui/errors';
import { capitalize, formatTime, formatTimestamp } from '../ui/format';
import { ChangeStatus, UntrackedChanges } from './ChangeStatus';
import { canWriteOff, describeFailureRisk, type Flow, findRemedyFlow, getFlowButtonLabel } from './flows/flow';
import { KioskCard } from './KioskCard';
import { MeshDiagram } from './MeshDiagram';
import type { KioskActivity } from './useKioskActivity';
import { type ChangeController, findBlockedReason } from './useMembershipChange';

interface KiosksScreenProps {
  readonly view: KioskView;
  readonly change: ChangeController;
  readonly activity: readonly KioskActivity[];
  readonly onFlowChange: (flow: Flow) => void;
  readonly onReady: () => void;
}

export function KiosksScreen({ view, change, activity, onFlowChange: openFlow, onReady }: KiosksScreenProps) {
  const onFlowChange = (flow: Flow) => {
    change.dismiss();
    openFlow(flow);
  };
  const siteActions = <SiteActions view={view} onFlowChange={onFlowChange} onReady={onReady} />;
  const blockedReason = findBlockedReason(view, change);
  const stoppedKiosks = useStoppedKiosks(view);
  const { groups } = messages.kiosks;
  const voters = view.kiosks.filter(isMember);
  const nonVoters = view.kiosks.filter(isNonVoter);
  const removedSelf = view.kiosks.filter(({ membership }) => membership === 'removed');
  const former = view.kiosks.filter((kiosk) => kiosk.key !== 'unknown' && ![...removedSelf, ...voters, ...nonVoters].includes(kiosk));
  const renderCard = (kiosk: KioskSummary) => (
    <KioskCard
      key={kiosk.id}
      view={view}
      kiosk={kiosk}
      canStart={stoppedKiosks.includes(kiosk.id)}
      isBlocked={blockedReason !== null}
      onChange={change.run}
      onMore={() => onFlowChange({ kind: 'menu', kiosk: kiosk.id })}
    />
  );
  const renderGroup = (group: 'voters' | 'nonVoters', kiosks: readonly KioskSummary[]) => [
    nonVoters.length > 0 && kiosks.length > 0 && !view.session.demo && (
      <li key={group} className="kiosk-group">
        <strong>{groups[group].title(kiosks.length)}</strong> <span className="note">{groups[group].hint}</span>
      </li>
    ),
    ...kiosks.map(renderCard),
  ];
  return (
    <div className="page kiosks">
      <div className="kiosks-head flex-row">
        <h2>{messages.kiosks.title}</h2>
        {view.generation > 1 && <span className="chip">{messages.kiosks.generation(view.generation)}</span>}
        {blockedReason !== null && view.role !== 'removed' && (
          <p className="kiosks-blocked" id="kiosks-blocked">
            {blockedReason}
          </p>
        )}
      </div>
      <div className="kiosks-site" data-demo={view.session.demo}>
        <div className="card kiosks-live">
          <MeshDiagram kiosks={view.kiosks} />
          <ActivityList activity={activity} timeZone={view.site.timeZone} />
        </div>
        <div className="kiosk-cards">
          {/* In the demo, the site's buttons go below the kiosk cards, because the cards matter most there. */}
          {!view.session.demo && siteActions}
          {/* It is one list, so that a card keeps the focus when it moves to another group. */}
          <ul className="kiosk-cards">
            {[...removedSelf.map(renderCard), ...renderGroup('voters', voters), ...renderGroup('nonVoters', nonVoters)]}
          </ul>
          {former.length > 0 && (
            <details className="former-kiosks">
              <summary>{groups.former(former.length)}</summary>
              <ul className="kiosk-cards">{former.toReversed().map(renderCard)}</ul>
            </details>
          )}
          {view.session.demo && siteActions}
        </div>
      </div>
      <ReserveList view={view} onFlowChange={onFlowChange} />
      <MembershipHistory view={view} />
      <section className="kiosks-changes">
        <ChangeStatus change={change} />
        <UntrackedChanges pending={view.pending} change={change} />
      </section>
    </div>
  );
}

function ActivityList({ activity, timeZone }: { activity: readonly KioskActivity[]; timeZone: string }) {
  return (
    <section className="activity" aria-label={messages.kiosks.activityTitle} aria-live="polite">
      <h3 className="label">{messages.kiosks.activityTitle}</h3>
      <ol>
        {activity.map(({ kind, kiosk, at }) => (
          <li key={`${at} ${kind} ${kiosk}`} data-kind={kind}>
            {messages.kiosks.activity[kind](kiosk)} <span className="quiet">{formatTime(at, timeZone)}</span>
          </li>
        ))}
      </ol>
    </section>
  );
}

/**
 * Shows the buttons for site-wide actions, and this machine's address. It also warns if the site is too small to survive a kiosk failure,
 * or says why this kiosk has stopped, beside the button for the remedy.
 */
function SiteActions({ view, onFlowChange, onReady }: Pick<KiosksScreenProps, 'view' | 'onFlowChange' | 'onReady'>) {
  const machine = useRoute('machine').data;
  const { flows } = messages;
  const isRemoved = view.role === 'removed';
  const remedy = findRemedyFlow(view);
  const isStopped = isRemoved || (remedy !== null && remedy.kind !== 'recover');
  const warning = isStopped
    ? view.notSellingCause && `${capitalize(messages.notSelling(view.notSellingCause, view.kiosk.id))}.`
    : describeFailureRisk(view.memberCount);
  return (
    <section className="card site-actions cluster" aria-label={flows.site}>
      {warning !== null && <p className="dialog-warning">{warning}</p>}
      {remedy !== null && (
        <Button kind={isStopped ? 'primary' : undefined} onClick={() => onFlowChange(remedy)}>
          {getFlowButtonLabel(remedy)}
        </Button>
      )}
      {(remedy === null || view.connection === 'selling') && !isRemoved && (
        <Button kind="primary" icon={Plus} onClick={() => onFlowChange({ kind: 'add' })}>
          {messages.kiosks.add}
        </Button>
      )}
      <Button icon={ClipboardCheck} onClick={onReady}>
        {messages.ready.title}
      </Button>
      <Button icon={DatabaseBackup} onClick={() => onFlowChange({ kind: 'backups' })}>
        {messages.backups.title}
      </Button>
      {!isRemoved && (
        <Button icon={Pencil} onClick={() => onFlowChange({ kind: 'venue' })}>
          {flows.venue.title}
        </Button>
      )}
      {machine !== undefined && <span className="note">{flows.ownAddress(machine.addresses.join(', '))}</span>}
    </section>
  );
}

/** All changes of the votes and all retirements in the log, newest first. */
function MembershipHistory({ view }: { view: KioskView }) {
  const { data: changes, error, isPending } = useRoute('membershipChanges');
  return (
    <section className="card history" aria-label={messages.membership.title}>
      <h3>{messages.membership.title}</h3>
      <ErrorLine error={error} />
      {isPending && <p className="empty">{messages.common.wait}</p>}
      <ol>
        {changes?.map((change) => (
          <li key={`${change.slot} ${change.change}`} className="text-row history-change">
            <span>{describeChange(change)}</span>
            <span className="quiet">{messages.membership.members(change.members.map(messages.common.kiosk).join(', '))}</span>
            <span className="quiet">
              {[
                ...(change.at === null ? [] : [formatTimestamp(change.at, view.site.timeZone)]),
                ...(change.clerk === null ? [] : [findName(view.session.clerks, change.clerk)]),
                messages.membership.entry(change.slot),
              ].join(' · ')}
            </span>
          </li>
        ))}
      </ol>
    </section>
  );
}

function describeChange({ kind, change, isTheft, generation }: MembershipChange): string {
  switch (kind) {
    case 'founding':
      return messages.membership.bootstrap;
    case 'recovery':
      return messages.kiosks.generation(generation);
    case 'configuration':
      if (change === null) return messages.membership.unknown;
      return isTheft ? messages.membership.theft(messages.log.change(change)) : messages.log.change(change);
  }
}

/** Lists which kiosk holds which tickets in reserve, as far as this kiosk knows, and what recoveries have held back. */
function ReserveList({ view, onFlowChange }: Pick<KiosksScreenProps, 'view' | 'onFlowChange'>) {
  if (view.reserves.length + view.heldBack.length === 0) return null;
  const reserves = view.reserves.map((reserve) => withoutUnreportedSales(reserve, view));
  const formatNumbers = (event: string, numbers: string) => `${findName(view.events, event)}: ${messages.result.numbers(numbers)}`;
  const renderWriteOff = (id: string, state: ReserveView['state']) => (
    <Button className="self-start" onClick={() => onFlowChange({ kind: 'writeOff', reserve: id })}>
      {state === 'written_off' ? messages.flows.writeOff.correct : messages.flows.writeOff.open}
    </Button>
  );
  return (
    <section className="card history" aria-label={messages.reserve.title}>
      <h3>{messages.reserve.title}</h3>
      <ul>
        {reserves.map(({ id, kiosk, since, state, items }) => (
          <li key={id} className="text-row flex-column">
            <span>
              <strong>{messages.reserve.holds(kiosk, items.flatMap(({ tickets }) => tickets).length)}</strong>{' '}
              {state !== 'open' && <span className="chip chip-lost">{messages.reserve.states[state]}</span>}
              {state === 'open' && kiosk !== view.kiosk.id && mightBeOffline(view, kiosk) && (
                <span className="chip chip-low">{messages.reserve.maybeSold}</span>
              )}
            </span>
            <span>{items.map(({ event, tickets }) => formatNumbers(event, formatTicketRanges(tickets))).join(' · ')}</span>
            <span className="quiet">{messages.reserve.since(id, formatTimestamp(since, view.site.timeZone))}</span>
            {canWriteOff(view, { id, state }) && renderWriteOff(id, state)}
          </li>
        ))}
        {view.heldBack.map(({ id, since, state, items }) => (
          <li key={id} className="text-row flex-column">
            <span>
              <strong>{messages.reserve.heldBack(items.reduce((sum, { n }) => sum + n, 0))}</strong>{' '}
              {state !== 'open' && <span className="chip chip-lost">{messages.reserve.states[state]}</span>}
            </span>
            <span>
              {items
                .map(
                  (item) =>
                    formatNumbers(item.event, formatSpan(item)) + (item.n <= item.last - item.first ? messages.reserve.withGaps : ''),
                )
                .join(' · ')}
            </span>
            <span className="quiet">{messages.reserve.since(id, formatTimestamp(since, view.site.timeZone))}</span>
            {renderWriteOff(id, state)}
          </li>
        ))}
      </ul>
    </section>
  );
}

/**
 * Returns the reserve without the tickets that this kiosk has sold offline but not yet reported to the log. Offline sales always take the
 * lowest numbers, so the highest ones remain.
 */
function withoutUnreportedSales(reserve: ReserveView, { kiosk, reserve: ownReserve }: KioskView): ReserveView {
  if (reserve.kiosk !== kiosk.id || reserve.state !== 'open' || !ownReserve?.unreported.length) return reserve;
  const items = reserve.items.flatMap(({ event, tickets }) => {
    const unsoldCount = ownReserve.left.find((stock) => stock.event === event)?.n ?? 0;
    return unsoldCount === 0 ? [] : [{ event, tickets: tickets.slice(-unsoldCount) }];
  });
  return { ...reserve, items };
}
