import { useQuery } from '@tanstack/react-query';
import { useState } from 'react';
import type { KioskSummary } from '../../../shared/api/service';
import type { InvitationView, OpenInvitation, StartedOver } from '../../../shared/commands/invite';
import { SECOND_MS } from '../../../shared/constants';
import { isMember } from '../../../shared/readiness/members';
import { call, send } from '../../api/call';
import { useNow } from '../../api/clock';
import { routeQuery } from '../../api/queries';
import { messages } from '../../messages';
import { Button } from '../../ui/Button';
import { useEffect } from '../../ui/effects';
import { type DisplayError, refusalError } from '../../ui/errors';
import { formatMoney } from '../../ui/format';
import { StatusLine } from '../../ui/layout';
import { JoinSteps } from '../ChangeStatus';
import { FlowDialog, MajorityWarning, Success, useFlow, Warning } from './FlowDialog';
import { describeKiosk, findInheritedName, findInvitedKiosk, findJoinProgress, findSuccessor, isDeadMember } from './flow';
import { RetireFlow } from './RetireFlow';

const POLL_MS = 500;

/** Shows an invitation code, and then the progress of the machine that joins with it. `old` is the kiosk being replaced, if any. */
export function AddFlow({ old }: { old?: KioskSummary }) {
  const [attempt, setAttempt] = useState(0);
  return <Invitation key={attempt} old={old} onNewCode={() => setAttempt(attempt + 1)} />;
}

/** Replaces a kiosk. One that works is retired after the new machine has joined, and a dead one before; see `isDeadMember`. */
export function ReplaceFlow({ kiosk }: { kiosk: KioskSummary }) {
  const { view } = useFlow();
  const [earlierKiosks] = useState(view.kiosks);
  // The replacement is normally found by its inherited name. Failing that, look for a kiosk that has joined since this dialog opened.
  const successor = findSuccessor(view, kiosk) ?? findInvitedKiosk(view, earlierKiosks);
  // Remember that the successor has joined, because it may briefly show as joining again while the old kiosk is being retired.
  const [hasJoined, setHasJoined] = useState(false);
  const [isInviting, setIsInviting] = useState(successor === undefined);
  const [isRetiringFirst, setIsRetiringFirst] = useState(false);
  // If the old kiosk dies while the code is shown, this step withdraws the code.
  if (!isRetiringFirst && successor === undefined && isDeadMember(kiosk)) setIsRetiringFirst(true);
  if (isRetiringFirst) {
    const next = { label: messages.flows.replace.addNew, run: () => setIsRetiringFirst(false) };
    return <RetireFlow kiosk={kiosk} intro={messages.flows.replace.retireFirst} next={next} />;
  }
  if (!hasJoined && successor?.membership === 'member') setHasJoined(true);
  if (hasJoined)
    return <RetireFlow kiosk={kiosk} intro={successor && isMember(kiosk) ? messages.flows.replace.joined(successor.id) : null} />;
  if (isInviting || successor === undefined) return <AddFlow old={kiosk} />;
  return <JoiningKiosk id={successor.id} name={successor.name} old={kiosk} onNewCode={() => setIsInviting(true)} />;
}

/** Opens an invitation when this component mounts, shows its state, and cancels it when the component unmounts. */
function Invitation({ old, onNewCode }: { old: KioskSummary | undefined; onNewCode: () => void }) {
  const { approval } = useFlow();
  const name = old && findInheritedName(old);
  const [opened, setOpened] = useState<OpenInvitation | null>(null);
  const [error, setError] = useState<DisplayError | null>(null);
  useEffect(() => {
    void runInOrder(() => send({ op: 'invite', ...(name === undefined ? {} : { name }) }, approval)).then((response) => {
      if (!response.ok) setError(refusalError(response));
      else if ('code' in response && response.op === 'invite') setOpened(response);
    });
    return () => void runInOrder(() => call('cancelInvitation'));
  }, [name, approval]);
  const query = { ...routeQuery('invitation'), queryKey: ['invitation', opened?.expiresAt] };
  const invitation = useQuery({ ...query, enabled: opened !== null, refetchInterval: POLL_MS, refetchIntervalInBackground: true }).data;
  const { add } = messages.flows;
  if (invitation?.state === 'starting_over') return <StartingOver invitation={invitation} />;
  if (invitation?.state === 'used')
    return (
      <JoiningKiosk id={invitation.kiosk} name={invitation.name} old={old} startedOver={invitation.startedOver} onNewCode={onNewCode} />
    );
  if (error !== null || (invitation !== undefined && invitation.state !== 'open'))
    return (
      <FlowDialog action={{ label: add.newCode, run: onNewCode }} error={error}>
        {error === null && <Warning text={invitation?.state === 'failed' ? add.failed : add.expired} />}
        <MajorityWarning />
      </FlowDialog>
    );
  return (
    <FlowDialog>
      {invitation === undefined ? <p>{messages.common.wait}</p> : <InvitationCode invitation={invitation} name={name} />}
    </FlowDialog>
  );
}

let lastRequest: Promise<unknown> = Promise.resolve();

/**
 * Sends a request once all earlier ones have completed. Opening an invitation is slow because of the PIN check, so without this queue a
 * later request to cancel the invitation could overtake it.
 */
function runInOrder<Result>(request: () => Promise<Result>): Promise<Result> {
  const response = lastRequest.then(request, request);
  lastRequest = response;
  return response;
}

function InvitationCode({ invitation: { code, addresses, expiresAt }, name }: { invitation: OpenInvitation; name: string | undefined }) {
  const { add } = messages.flows;
  const { view } = useFlow();
  // `expiresAt` is based on this machine's clock, so convert the site's time to that clock.
  const now = useNow(SECOND_MS) + view.clockOffMs;
  const dead = view.kiosks.find(isDeadMember);
  const seconds = Math.max(0, Math.floor((expiresAt - now) / SECOND_MS));
  return (
    <>
      <Warning text={dead ? add.deadMember(describeKiosk(dead)) : null} />
      <p>{add.enter}</p>
      <p className="flow-code cluster" data-testid="invitation-code">
        {code.split('-').map((group, index) => (
          // biome-ignore lint/suspicious/noArrayIndexKey: two groups can be equal
          <span key={index}>{group} </span>
        ))}
      </p>
      <p>{add.address}</p>
      {addresses.map((address) => (
        <p key={address} className="flow-address" data-testid="invitation-address">
          {address}
        </p>
      ))}
      {name !== undefined && <p>{messages.flows.replace.takesName(name)}</p>}
      <p className="quiet">{add.timeLeft(`${Math.floor(seconds / 60)}:${String(seconds % 60).padStart(2, '0')}`)}</p>
    </>
  );
}

/** Shows that a machine starts over with the code, and asks whether to accept what it hands in. */
function StartingOver({ invitation: { kiosk, name, asking } }: { invitation: Extract<InvitationView, { state: 'starting_over' }> }) {
  const { view, approval } = useFlow();
  const texts = messages.flows.handIn;
  const [error, setError] = useState<DisplayError | null>(null);
  const [answered, setAnswered] = useState(false);
  const title = texts.startsOver(describeKiosk({ id: kiosk, name: name ?? `Kiosk ${kiosk}` }));
  if (asking === null || answered)
    return (
      <FlowDialog>
        <StatusLine>
          <strong>{title}</strong>
        </StatusLine>
        <p>{texts.keepOpen}</p>
      </FlowDialog>
    );
  const counts = [
    asking.sales > 0 && texts.sales(asking.sales, formatMoney(asking.cents, view.site.currency)),
    asking.refunded > 0 && texts.refunded(asking.refunded),
    asking.used > 0 && texts.used(asking.used),
  ];
  const answer = async (action: 'accept' | 'decline') => {
    setAnswered(true);
    const response = await send({ op: 'invite', action }, approval);
    setError(response.ok ? null : refusalError(response));
    setAnswered(response.ok);
  };
  return (
    <FlowDialog action={{ label: texts.accept, run: () => answer('accept') }} error={error}>
      <StatusLine>
        <strong>{title}</strong>
      </StatusLine>
      <p>
        {texts.lacks} <strong>{counts.filter(Boolean).join(', ')}</strong>
      </p>
      <p>{texts.acceptText}</p>
      <p>{texts.declineText}</p>
      <div className="flow-buttons cluster">
        <Button onClick={() => answer('decline')}>{texts.decline}</Button>
      </div>
    </FlowDialog>
  );
}

interface JoiningKioskProps {
  readonly id: number;
  readonly name: string;
  readonly old: KioskSummary | undefined;
  readonly startedOver?: StartedOver | undefined;
  readonly onNewCode: () => void;
}

/** Shows which machine has used the invitation code, and its progress towards becoming a voting member. */
function JoiningKiosk({ id, name, old, startedOver, onNewCode }: JoiningKioskProps) {
  const { view, onFlowChange } = useFlow();
  const { add, handIn, writeOff } = messages.flows;
  const kiosk = describeKiosk({ id, name });
  const progress = findJoinProgress(view, id);
  const reserve = view.reserves.find(({ kiosk: holder, state }) => holder === startedOver?.kiosk && state === 'lost');
  const lastSold = startedOver?.lastSold?.filter((last) => last.reserve === reserve?.id);
  return (
    <FlowDialog isDone focusClose action={progress === null ? { label: add.another, run: onNewCode } : null}>
      {progress === null ? (
        <Success text={add.joined(kiosk)} />
      ) : (
        <>
          <StatusLine>
            <strong>{add.joining(kiosk)}</strong>
            <JoinSteps progress={progress} />
          </StatusLine>
          <p>
            {add.joiningText} {old && isMember(old) && messages.flows.replace.retireLater(old.id)}
          </p>
        </>
      )}
      {startedOver && (
        <p>
          {handIn.wasKiosk(startedOver.kiosk)} {handIn.outcomes[startedOver.handIn]}
        </p>
      )}
      {startedOver?.differences && <p className="quiet">{handIn.differences(startedOver.differences)}</p>}
      {reserve && <Warning text={handIn.reserveLeft} />}
      <MajorityWarning />
      <div className="flow-buttons cluster">
        {reserve && <Button onClick={() => onFlowChange({ kind: 'writeOff', reserve: reserve.id, lastSold })}>{writeOff.open}</Button>}
        {progress !== null && <Button onClick={onNewCode}>{add.newCode}</Button>}
        <Button onClick={() => onFlowChange({ kind: 'stolen', kiosk: id })}>{add.unknownMachine}</Button>
      </div>
    </FlowDialog>
  );
}
