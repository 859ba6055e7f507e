import { useState } from 'react';
import type { KioskSummary } from '../../../shared/api/service';
import type { TicketNumbers } from '../../../shared/domain/reserves/reserves';
import { isMember, isOnline } from '../../../shared/readiness/members';
import { LeftOpenShifts } from '../../features/cash/LeftOpenShifts';
import { messages } from '../../messages';
import { Button } from '../../ui/Button';
import { Checkbox } from '../../ui/fields';
import { ChangeStatus } from '../ChangeStatus';
import { useMembershipChange } from '../useMembershipChange';
import { BlockedStep, FlowDialog, LeavingWarnings, MajorityWarning, StrandedWarning, Success, useFlow, Warning } from './FlowDialog';
import { describeFailureRisk, describeKiosk } from './flow';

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
      <LeavingWarnings kiosk={kiosk} />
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

function countTickets(items: readonly TicketNumbers[]): number {
  return items.flatMap(({ tickets }) => tickets).length;
}
