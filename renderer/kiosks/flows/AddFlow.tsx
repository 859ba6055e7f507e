import { useQuery } from '@tanstack/react-query';
import { useState } from 'react';
import type { KioskSummary } from '../../../shared/api/service';
import type { OpenInvitation } from '../../../shared/commands/invite';
import { send } from '../../api/call';
import { useNow } from '../../api/clock';
import { routeQuery } from '../../api/queries';
import { isMember } from '../../features/members';
import { messages } from '../../messages';
import { Button } from '../../ui/Button';
import { useEffect } from '../../ui/effects';
import { type DisplayError, refusalError } from '../../ui/errors';
import { StatusLine } from '../../ui/layout';
import { JoinSteps } from '../ChangeLine';
import { FlowDialog, MajorityWarning, Success, useFlow, Warning } from './FlowDialog';
import { describeFailureCost, describeKiosk, findJoinProgress, findSuccessor } from './flow';
import { RetireFlow } from './RetireFlow';

const POLL_MS = 500;
const MS_PER_SECOND = 1_000;

/** Shows a code, and then the progress of the machine that uses it. `name` is the name that this machine gets. */
export function AddFlow({ name }: { name?: string }) {
  const [attempt, setAttempt] = useState(0);
  return <Invitation key={attempt} name={name} onNewCode={() => setAttempt(attempt + 1)} />;
}

/** Lets a new machine join under the name of a kiosk, and then retires that kiosk. */
export function ReplaceFlow({ kiosk }: { kiosk: KioskSummary }) {
  const successor = findSuccessor(useFlow().view, kiosk);
  // Once the old kiosk is being retired, the successor may briefly show as joining again.
  const [hasJoined, setHasJoined] = useState(false);
  const [isInviting, setIsInviting] = useState(successor === undefined);
  if (!hasJoined && successor?.standing === 'member') setHasJoined(true);
  if (hasJoined)
    return <RetireFlow kiosk={kiosk} intro={successor && isMember(kiosk) ? messages.flows.replace.joined(successor.id) : null} />;
  if (isInviting || successor === undefined) return <AddFlow name={kiosk.name} />;
  return <Newcomer id={successor.id} name={successor.name} onNewCode={() => setIsInviting(true)} />;
}

/** One invitation, which lasts as long as this component. */
function Invitation({ name, onNewCode }: { name: string | undefined; onNewCode: () => void }) {
  const { approval } = useFlow();
  const [opened, setOpened] = useState<OpenInvitation | null>(null);
  const [error, setError] = useState<DisplayError | null>(null);
  useEffect(() => {
    void enqueue({ op: 'invite', ...(name === undefined ? {} : { name }) }, approval).then((response) => {
      if (!response.ok) setError(refusalError(response));
      else if ('code' in response && response.op === 'invite') setOpened(response);
    });
    return () => void enqueue({ op: 'invite', cancel: true });
  }, [name, approval]);
  const query = { ...routeQuery('invitation'), queryKey: ['invitation', opened?.expiresAt] };
  const invitation = useQuery({ ...query, enabled: opened !== null, refetchInterval: POLL_MS, refetchIntervalInBackground: true }).data;
  const { add } = messages.flows;
  if (invitation?.state === 'used') return <Newcomer id={invitation.kiosk} name={invitation.name} onNewCode={onNewCode} />;
  if (error !== null || (invitation !== undefined && invitation.state !== 'open'))
    return (
      <FlowDialog action={{ label: add.newCode, run: onNewCode }} error={error}>
        {error === null && <Warning text={invitation?.state === 'failed' ? add.failed : add.expired} />}
        <MajorityWarning />
      </FlowDialog>
    );
  return <FlowDialog>{invitation === undefined ? <p>{messages.common.wait}</p> : <Code invitation={invitation} name={name} />}</FlowDialog>;
}

let lastRequest: Promise<unknown> = Promise.resolve();

/** Sends a request after the earlier ones have ended. Checking a PIN takes time, so a cancellation could otherwise overtake its invitation. */
const enqueue: typeof send = (...request) => {
  const response = lastRequest.then(() => send(...request));
  lastRequest = response;
  return response;
};

function Code({ invitation: { code, addresses, expiresAt }, name }: { invitation: OpenInvitation; name: string | undefined }) {
  const { add } = messages.flows;
  // The expiry is by this machine's clock, not the site's.
  const now = useNow(MS_PER_SECOND) + useFlow().view.clockOffMs;
  const seconds = Math.max(0, Math.floor((expiresAt - now) / MS_PER_SECOND));
  return (
    <>
      <ol className="flow-list">
        <li>{add.install}</li>
        <li>{add.enter}</li>
      </ol>
      <p className="flow-code" data-testid="invitation-code">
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

/** Shows who has used the code, and its progress until it votes. */
function Newcomer({ id, name, onNewCode }: { id: number; name: string; onNewCode: () => void }) {
  const { view, onFlow } = useFlow();
  const { add } = messages.flows;
  const kiosk = describeKiosk({ id, name });
  const progress = findJoinProgress(
    view,
    view.kiosks.find((other) => other.id === id),
  );
  return (
    <FlowDialog done focusClose action={progress === null ? { label: add.another, run: onNewCode } : null}>
      {progress === null ? (
        <>
          <Success text={add.joined(kiosk)} />
          <Warning text={describeFailureCost(view.memberCount)} />
        </>
      ) : (
        <>
          <StatusLine>
            <strong>{add.joining(kiosk)}</strong>
            <JoinSteps progress={progress} />
          </StatusLine>
          <p>{add.joiningText}</p>
        </>
      )}
      <MajorityWarning />
      <div className="flow-buttons">
        {progress !== null && <Button onClick={onNewCode}>{add.newCode}</Button>}
        <Button onClick={() => onFlow({ kind: 'stolen', kiosk: id })}>{add.stranger}</Button>
      </div>
    </FlowDialog>
  );
}
