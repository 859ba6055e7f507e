import { type ReactNode, useState } from 'react';
import { hasAccess } from '../../../shared/api/access';
import { findName } from '../../../shared/api/orderText';
import type { KioskSummary, KioskView } from '../../../shared/api/service';
import type { HeldBackView, ReserveView, TicketNumbers } from '../../../shared/domain/reserves';
import { localized } from '../../../shared/i18n/messages';
import { formatSpan } from '../../../shared/i18n/reserveText';
import { formatTicketRanges } from '../../../shared/i18n/ticketText';
import { isMember, isOnline } from '../../../shared/readiness/members';
import { LeftOpenShifts } from '../../features/cash/LeftOpenShifts';
import { type EventField, useEventFields } from '../../features/event-forms/useEventFields';
import { messages } from '../../messages';
import { Button } from '../../ui/Button';
import { messageError } from '../../ui/errors';
import { Checkbox } from '../../ui/fields';
import { ChangeStatus } from '../ChangeStatus';
import { useMembershipChange } from '../useMembershipChange';
import { BlockedStep, FlowDialog, MajorityWarning, StrandedWarning, Success, useFlow, Warning } from './FlowDialog';
import { describeFailureRisk, describeKiosk } from './flow';
import { ImportButtons } from './ImportButtons';

interface RetireFlowProps {
  readonly kiosk: KioskSummary;
  readonly intro?: string | null;
  /** If true, the flow continues by marking the retired kiosk as stolen. */
  readonly isStolen?: boolean;
  /** If true, a new kiosk is waiting for a vote, so the site won't be short of one. */
  readonly isVoteHandedOn?: boolean;
}

/** Takes a kiosk out of the site for good. If the kiosk could not return its reserve of tickets, the flow then offers a write-off. */
export function RetireFlow({ kiosk, intro = null, isStolen = false, isVoteHandedOn = false }: RetireFlowProps) {
  const { view, approval, onFlowChange } = useFlow();
  const { retire, writeOff } = messages.flows;
  const change = useMembershipChange(true);
  const [isInPossession, setIsInPossession] = useState(false);
  const name = describeKiosk(kiosk);
  const isRetired = kiosk.key === 'retired' || kiosk.key === 'stolen';
  const run = () => change.run({ op: 'retire', kiosk: kiosk.id }, approval);
  if (change.state.kind === 'working')
    return (
      <FlowDialog isDone>
        <ChangeStatus change={change} />
      </FlowDialog>
    );
  if (isRetired && isStolen)
    return (
      <FlowDialog action={{ label: messages.common.continue, run: () => onFlowChange({ kind: 'stolen', kiosk: kiosk.id }) }}>
        <Success text={retire.done(name)} />
        <Warning text={messages.flows.stolen.afterRetiring} />
      </FlowDialog>
    );
  if (isRetired) {
    const reserve = view.reserves.find(({ kiosk: holder, state }) => holder === kiosk.id && state === 'lost');
    return (
      <FlowDialog
        isDone
        action={reserve ? { label: writeOff.open, run: () => onFlowChange({ kind: 'writeOff', reserve: reserve.id }) } : null}
      >
        <Success text={retire.done(name)} />
        {reserve && <Warning text={retire.reserveLeft(countTickets(reserve.items))} />}
        <LeftOpenShifts view={view} />
        <p>{retire.disposalHint}</p>
      </FlowDialog>
    );
  }
  if (view.memberCount === 1 && isMember(kiosk)) return <BlockedStep reason={retire.onlyKiosk} />;
  const failureRisk = isMember(kiosk) && !isVoteHandedOn ? describeFailureRisk(view.memberCount - 1) : null;
  const holdsReserve = view.reserves.some(({ kiosk: holder, state }) => holder === kiosk.id && state === 'open');
  const away = holdsReserve ? retire.unreachableWithReserve : retire.unreachable;
  const disabled = view.connection !== 'selling' || !(isOnline(kiosk) || isInPossession);
  return (
    <FlowDialog action={{ label: retire.open, run, disabled, danger: true }}>
      {intro !== null && <p>{intro}</p>}
      <p>{kiosk.key === 'left_behind' ? retire.leftBehind(name) : isOnline(kiosk) ? retire.connected(name) : away(name)}</p>
      <StrandedWarning kiosk={kiosk.id} />
      {!isOnline(kiosk) && (
        <>
          <Checkbox label={retire.inPossession} checked={isInPossession} onChecked={setIsInPossession} />
          <Button onClick={() => onFlowChange({ kind: 'stolen', kiosk: kiosk.id })}>{retire.missing}</Button>
        </>
      )}
      <Warning text={failureRisk && retire.afterwards(failureRisk)} />
      <MajorityWarning />
      {change.state.kind === 'refused' && <ChangeStatus change={change} />}
    </FlowDialog>
  );
}

/** The numbers start empty unless the sales are handed in, because "none sold" would put sold tickets on sale again. */
function toWriteOffForm(reserve: ReserveView | undefined, heldBack: HeldBackView | undefined, events: KioskView['events']): EventField[] {
  const { writeOff } = messages.flows;
  const toField = (event: string, tickets: string, downward = false) => ({
    event,
    label: (downward ? writeOff.lowestNumber : writeOff.number)(findName(events, event), tickets),
    initial: (reserve ?? heldBack)?.isHandedIn ? 0 : undefined,
  });
  return [
    ...(reserve?.items ?? []).map(({ event, tickets }) => toField(event, formatTicketRanges(tickets))),
    ...(heldBack?.items ?? []).map((item) => toField(item.event, formatSpan(item), item.downward)),
  ];
}

function toWriteOffRequest(reserve: string, numbers: readonly { event: string; n: number }[]) {
  return { op: 'write-off', reserve, soldUpTo: numbers.map(({ event, n }) => ({ event, upTo: n })) } as const;
}

/**
 * Frees the unsold tickets of a lost reserve, or of those that a recovery has held back.
 * If the lost kiosk's data are on a drive, the manager can import them first.
 */
export function WriteOffFlow({ id }: { id: string }) {
  const { view, approval, action } = useFlow();
  const { writeOff } = messages.flows;
  const [isConfirmed, setIsConfirmed] = useState(false);
  const [imported, setImported] = useState<ReactNode>(null);
  const [outcome, setOutcome] = useState<string | null>(null);
  const reserve = view.reserves.find((other) => other.id === id);
  const heldBack = view.heldBack.find((other) => other.id === id);
  const isHandedIn = (reserve ?? heldBack)?.isHandedIn === true;
  const { fields, numbers } = useEventFields(toWriteOffForm(reserve, heldBack, view.events));
  if (outcome !== null || (reserve ?? heldBack) === undefined) {
    const result = outcome === null ? imported : <Success text={outcome} />;
    return (
      <FlowDialog isDone error={result === null && !action.busy ? messageError(localized('unknown_reserve', id)) : action.error}>
        {result}
        {outcome === null && imported !== null && <ImportButtons onImported={setImported} />}
      </FlowDialog>
    );
  }
  const run = async () => {
    const response = await action.run(toWriteOffRequest(id, numbers!), approval);
    if (!response?.ok) return;
    const counts = response.counts ?? { freed: countTickets(response.freed), heldBack: countTickets(response.heldBack) };
    setOutcome(writeOff.done(counts.freed, counts.heldBack));
  };
  const isOwn = reserve?.kiosk === view.kiosk.id;
  const disabled = numbers === null || !(isOwn || isConfirmed) || action.busy;
  return (
    <FlowDialog action={{ label: writeOff.open, run, disabled, danger: true }} error={action.error} dialog={action.dialog}>
      {isHandedIn ? (
        <>
          <p>{writeOff.handedIn}</p>
          <Warning text={`${writeOff.copies} ${writeOff.onlyFrees}`} />
        </>
      ) : (
        <>
          <p>
            {reserve === undefined ? writeOff.heldBackText : isOwn ? writeOff.ownText : writeOff.text(reserve.kiosk)} {writeOff.entered}
          </p>
          {reserve && !isOwn && <p className="quiet">{writeOff.ledger}</p>}
          {(reserve || heldBack?.items.some(({ downward }) => !downward)) && <Warning text={`${writeOff.numbers} ${writeOff.onlyFrees}`} />}
          {heldBack?.items.some(({ downward }) => downward) && <Warning text={`${writeOff.lowestNumbers} ${writeOff.onlyFrees}`} />}
        </>
      )}
      {hasAccess(view.session, ['kiosks']) ? <ImportButtons onImported={setImported} /> : <p>{writeOff.signInToImport}</p>}
      {imported}
      {fields}
      {!isOwn && (
        <Checkbox
          label={reserve ? writeOff.neverSellsAgain(reserve.kiosk) : writeOff.noneSellsAgain}
          checked={isConfirmed}
          onChecked={setIsConfirmed}
        />
      )}
    </FlowDialog>
  );
}

function countTickets(items: readonly TicketNumbers[]): number {
  return items.flatMap(({ tickets }) => tickets).length;
}
