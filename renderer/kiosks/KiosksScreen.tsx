import { ClipboardCheck, DatabaseBackup, Plus } from 'lucide-react';
import { findName } from '../../shared/api/orderText';
import type { MembershipChange } from '../../shared/api/reports';
import type { KioskSummary, KioskView } from '../../shared/api/service';
import type { ReserveView } from '../../shared/domain/reserves/reserves';
import { nameCode } from '../../shared/i18n/formatters';
import { formatSpan } from '../../shared/i18n/reserveText';
import { formatTicketRanges } from '../../shared/i18n/ticketText';
import { isMember, isNonVoter } from '../../shared/readiness/members';
import { useRoute } from '../api/queries';
import { useStoppedKiosks } from '../features/cluster/useStoppedKiosks';
import { mightBeOffline } from '../features/stock/offline';
import { messages, region } from '../messages';
import { Button } from '../ui/Button';
import { ErrorLine } from '../ui/errors';
import { capitalize, formatTime, formatTimestamp, formatTimeZone } from '../ui/format';
import { List, ListRow } from '../ui/List';
import { Fold, Page, Section } from '../ui/layout';
import { ChangeStatus, UntrackedChanges } from './ChangeStatus';
import { canWriteOff, describeFailureRisk, type Flow, findRemedyFlow, getFlowButtonLabel } from './flows/flow';
import { KioskRow } from './KioskRow';
import { MachineSettings } from './MachineSettings';
import { MeshDiagram } from './MeshDiagram';
import { useKioskActivity } from './useKioskActivity';
import { type ChangeController, findBlockedReason } from './useMembershipChange';
import { WithheldList } from './WithheldList';

interface KiosksScreenProps {
  readonly view: KioskView;
  readonly change: ChangeController;
  readonly onFlowChange: (flow: Flow) => void;
  readonly onReady: () => void;
}

export function KiosksScreen({ view, change, onFlowChange: openFlow, onReady }: KiosksScreenProps) {
  const onFlowChange = (flow: Flow) => {
    change.dismiss();
    openFlow(flow);
  };
  const machine = useRoute('machine').data;
  const isRemoved = view.role === 'removed';
  const remedy = findRemedyFlow(view);
  const isStopped = isRemoved || (remedy !== null && remedy.kind !== 'recover');
  const warning = isStopped
    ? view.notSellingCause && `${capitalize(messages.notSelling(view.notSellingCause, view.kiosk.id))}.`
    : describeFailureRisk(view.memberCount);
  const canAdd = (remedy === null || view.connection === 'selling') && !isRemoved;
  const blockedReason = findBlockedReason(view, change);
  const stoppedKiosks = useStoppedKiosks();
  const { groups } = messages.kiosks;
  const voters = view.kiosks.filter(isMember);
  const nonVoters = view.kiosks.filter(isNonVoter);
  const removedSelf = view.kiosks.filter(({ membership }) => membership === 'removed');
  const former = view.kiosks.filter((kiosk) => kiosk.key !== 'unknown' && ![...removedSelf, ...voters, ...nonVoters].includes(kiosk));
  const renderRow = (kiosk: KioskSummary) => (
    <KioskRow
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
      <li key={group} className="list-label">
        <strong>{groups[group].title(kiosks.length)}</strong>{' '}
        <span className="note">
          {groups[group].hint} {group === 'nonVoters' && voters.length === 1 && messages.kiosks.secondVote}
        </span>
      </li>
    ),
    ...kiosks.map(renderRow),
  ];
  const actions = (
    <>
      <Button icon={ClipboardCheck} onClick={onReady}>
        {messages.ready.title}
      </Button>
      <Button icon={DatabaseBackup} onClick={() => onFlowChange({ kind: 'backups' })}>
        {messages.backups.title}
      </Button>
      {remedy !== null && (
        <Button kind={isStopped && !canAdd ? 'primary' : undefined} onClick={() => onFlowChange(remedy)}>
          {getFlowButtonLabel(remedy)}
        </Button>
      )}
      {canAdd && (
        <Button kind={view.session.demo ? undefined : 'primary'} icon={Plus} onClick={() => onFlowChange({ kind: 'add' })}>
          {view.session.demo ? messages.demo.pair : messages.kiosks.add}
        </Button>
      )}
    </>
  );
  return (
    <Page title={messages.nav.kiosks} actions={!view.session.demo && actions}>
      {warning !== null && <p className="dialog-warning">{warning}</p>}
      <div className="kiosks-site" data-demo={view.session.demo}>
        {voters.length + nonVoters.length > 1 && (
          <div className="card kiosks-live">
            {voters.length > 1 && <MeshDiagram kiosks={view.kiosks} />}
            <ActivityList timeZone={view.site.timeZone} />
          </div>
        )}
        <div className="stack">
          {/* It is one list, so that a row keeps the focus when it moves to another group. */}
          <List className="kiosk-rows" aria-label={messages.kiosks.title}>
            {[...removedSelf.map(renderRow), ...renderGroup('voters', voters), ...renderGroup('nonVoters', nonVoters)]}
          </List>
          {former.length > 0 && (
            <Fold title={groups.former(former.length)}>
              <List>{former.toReversed().map(renderRow)}</List>
            </Fold>
          )}
          {machine !== undefined && <p className="note">{messages.flows.ownAddress(machine.addresses.join(', '))}</p>}
        </div>
      </div>
      {/* The demo's windows are small, and the kiosks matter most there. */}
      {view.session.demo && <section className="page-actions cluster">{actions}</section>}
      <SiteSettings view={view} onFlowChange={onFlowChange} />
      <MachineSettings />
      <ReserveList view={view} onFlowChange={onFlowChange} />
      <WithheldList view={view} onFlowChange={onFlowChange} />
      <MembershipHistory view={view} />
      <section className="kiosks-changes">
        {blockedReason !== null && !isRemoved && (
          <p className={blockedReason === messages.kiosks.blockedWorking ? 'visually-hidden' : 'text-warn'} id="kiosks-blocked">
            {blockedReason}
          </p>
        )}
        <ChangeStatus change={change} />
        <UntrackedChanges pending={view.pending} change={change} />
      </section>
    </Page>
  );
}

function ActivityList({ timeZone }: { timeZone: string }) {
  const activity = useKioskActivity();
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

function SiteSettings({ view: { site, role, generation }, onFlowChange }: Pick<KiosksScreenProps, 'view' | 'onFlowChange'>) {
  const { flows, common } = messages;
  const edit = { label: common.edit, 'aria-label': `${common.edit}: ${flows.venue.title}`, onClick: () => onFlowChange({ kind: 'venue' }) };
  return (
    <Section title={flows.site} note={generation > 1 && <span className="chip">{messages.kiosks.recovered(generation - 1)}</span>}>
      <List>
        <ListRow
          title={site.place || site.id}
          detail={[formatTimeZone(site.timeZone), nameCode('region', region, messages.languageCode), site.currency].join(' · ')}
          action={role === 'removed' ? undefined : edit}
        />
      </List>
    </Section>
  );
}

/** All changes of the votes and all retirements in the log, newest first. */
function MembershipHistory({ view }: { view: KioskView }) {
  const { data: changes, error, isPending } = useRoute('membershipChanges');
  return (
    <Section title={messages.membership.title}>
      <ErrorLine error={error} />
      {isPending && <p className="hint">{messages.common.wait}</p>}
      <List>
        {changes?.map((change) => (
          <ListRow
            key={`${change.slot} ${change.change}`}
            title={describeChange(change)}
            detail={[
              messages.membership.members(change.members.map(messages.common.kiosk).join(', ')),
              ...(change.at === null ? [] : [formatTimestamp(change.at, view.site.timeZone)]),
              ...(change.clerk === null ? [] : [findName(view.session.clerks, change.clerk)]),
              messages.membership.entry(change.slot),
            ].join(' · ')}
          />
        ))}
      </List>
    </Section>
  );
}

function describeChange({ kind, change, isTheft }: MembershipChange): string {
  switch (kind) {
    case 'founding':
      return messages.membership.bootstrap;
    case 'recovery':
      return messages.membership.recovery;
    case 'configuration':
      if (change === null) return messages.membership.unknown;
      return isTheft ? messages.membership.theft(messages.log.change(change)) : messages.log.change(change);
  }
}

/** Lists which kiosk holds which tickets in reserve, as far as this kiosk knows, and what recoveries have frozen. */
function ReserveList({ view, onFlowChange }: Pick<KiosksScreenProps, 'view' | 'onFlowChange'>) {
  if (view.reserves.length + view.frozen.length === 0) return null;
  const reserves = view.reserves.map((reserve) => withoutUnreportedSales(reserve, view));
  const formatNumbers = (event: string, numbers: string) => `${findName(view.events, event)}: ${messages.result.numbers(numbers)}`;
  const writeOff = (id: string, state: ReserveView['state']) => ({
    label: state === 'written_off' ? messages.flows.writeOff.correct : messages.flows.writeOff.open,
    onClick: () => onFlowChange({ kind: 'writeOff', reserve: id }),
  });
  const renderState = (state: ReserveView['state']) =>
    state !== 'open' && <span className="chip chip-lost">{messages.reserve.states[state]}</span>;
  const describe = (id: string, since: number, numbers: readonly string[]) =>
    [...numbers, messages.reserve.since(id, formatTimestamp(since, view.site.timeZone))].join(' · ');
  return (
    <Section title={messages.reserve.title}>
      <List>
        {reserves.map(({ id, kiosk, since, state, items }) => (
          <ListRow
            key={id}
            title={messages.reserve.holds(kiosk, items.flatMap(({ tickets }) => tickets).length)}
            detail={describe(
              id,
              since,
              items.map(({ event, tickets }) => formatNumbers(event, formatTicketRanges(tickets))),
            )}
            value={
              renderState(state) ||
              (kiosk !== view.kiosk.id && mightBeOffline(view, kiosk) && (
                <span className="chip chip-low">{messages.reserve.maybeSold}</span>
              ))
            }
            action={canWriteOff(view, { id, state }) ? writeOff(id, state) : undefined}
          />
        ))}
        {view.frozen.map(({ id, since, state, items }) => (
          <ListRow
            key={id}
            title={messages.reserve.frozen(items.reduce((sum, { n }) => sum + n, 0))}
            detail={describe(
              id,
              since,
              items.map(
                (item) => formatNumbers(item.event, formatSpan(item)) + (item.n <= item.last - item.first ? messages.reserve.withGaps : ''),
              ),
            )}
            value={renderState(state)}
            action={writeOff(id, state)}
          />
        ))}
      </List>
    </Section>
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
