import { useState } from 'react';
import { findName } from '../../../shared/api/orderText';
import type { KioskSummary } from '../../../shared/api/service';
import type { InvitationView, OpenInvitation, StartedOver } from '../../../shared/commands/site/invite';
import { MEMBERS_MAX, SECOND_MS } from '../../../shared/constants';
import { isKnown, isMember, isOnline } from '../../../shared/readiness/members';
import { call, send } from '../../api/call';
import { useNow } from '../../api/clock';
import { routeQuery, useQuery } from '../../api/queries';
import { getMsUntilLock } from '../../input/useAutoLock';
import { messages } from '../../messages';
import { Button } from '../../ui/Button';
import { useEffect } from '../../ui/effects';
import { type DisplayError, refusalError } from '../../ui/errors';
import { StatusLine } from '../../ui/layout';
import { Bullets, NoteList } from '../../ui/NoteList';
import { JoinSteps } from '../ChangeStatus';
import { FlowDialog, MajorityWarning, Success, useFlow, Warning } from './FlowDialog';
import { describeKiosk, describeVoteWait, findInheritedName, findInvitedKiosk, findJoinProgress, findSuccessor } from './flow';
import { FinishUpdateButton, useHandInChanges } from './HandInChanges';
import { describeRefundedTwice, describeSales, describeUncertain, listNews, listUncertainAdvice } from './handInText';
import { RetireFlow } from './RetireFlow';
import { ThirdVoteOffer, VoteQuestion } from './VoteChoice';

const POLL_MS = 500;

/** Asks whether the new machine gets a vote, and invites it. */
export function AddFlow() {
  const [votes, setVotes] = useState<boolean | null>(null);
  return votes === null ? <VoteQuestion onAnswer={setVotes} /> : <Invitation votes={votes} onNewCode={() => setVotes(null)} />;
}

/**
 * Adds a machine that votes if `kiosk` does, and then retires `kiosk`. That is safe even if it is dead, because the new machine gets no vote
 * while a voter is missing.
 */
export function ReplaceFlow({ kiosk }: { kiosk: KioskSummary }) {
  const { view } = useFlow();
  const [earlierKiosks] = useState(view.kiosks);
  const [votes] = useState(isMember(kiosk) || kiosk.isJoining);
  // The replacement is normally found by its inherited name. Failing that, look for a kiosk that has joined since this dialog opened.
  const successor = findSuccessor(view, kiosk) ?? findInvitedKiosk(view, earlierKiosks);
  // Remember that the successor has joined, because it may briefly show as joining again while the old kiosk is being retired.
  const [hasJoined, setHasJoined] = useState(false);
  /** How many codes were shown. A replacement that is resumed needs none. */
  const [codeCount, setCodeCount] = useState(successor === undefined ? 1 : 0);
  const onNewCode = () => setCodeCount(codeCount + 1);
  const voteWait = successor === undefined ? null : describeVoteWait(view, successor);
  // A vote that can come now is awaited, so that the site is never short of one.
  const isSettled =
    successor?.membership === 'member' || voteWait !== null || (successor?.membership === 'learner' && !successor.isJoining);
  if (!hasJoined && successor !== undefined && isSettled && findJoinProgress(view, successor.id) === null) setHasJoined(true);
  if (hasJoined) {
    const { joined, retireNow } = messages.flows.replace;
    const intro = successor && [joined(successor.id), voteWait, retireNow].filter(Boolean).join(' ');
    return <RetireFlow kiosk={kiosk} intro={intro ?? null} isVoteHandedOn={successor?.isJoining === true} />;
  }
  if (codeCount > 0 || successor === undefined) return <Invitation key={codeCount} votes={votes} old={kiosk} onNewCode={onNewCode} />;
  return <JoiningKiosk id={successor.id} name={successor.name} old={kiosk} onNewCode={onNewCode} />;
}

/**
 * Opens an invitation when this component mounts, shows its state, and cancels it when the component unmounts. `old` is the kiosk being
 * replaced, if any.
 */
function Invitation({ votes, old, onNewCode }: { votes: boolean; old?: KioskSummary; onNewCode: () => void }) {
  const { approval } = useFlow();
  const name = old && findInheritedName(old);
  const [opened, setOpened] = useState<OpenInvitation | null>(null);
  const [error, setError] = useState<DisplayError | null>(null);
  useEffect(() => {
    const request = { op: 'invite', ...(name === undefined ? {} : { name }), ...(votes ? {} : { noVote: true as const }) } as const;
    void runInOrder(() => send(request, approval)).then((response) => {
      if (!response.ok) setError(refusalError(response));
      else if ('code' in response) setOpened(response);
    });
    return () => {
      setOpened(null);
      void runInOrder(() => call('cancelInvitation'));
    };
  }, [name, votes, approval]);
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
      {votes && old === undefined && <VoteWarning />}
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

/** Says beforehand if a new kiosk will have to wait for its vote. */
function VoteWarning() {
  const { kiosks, memberCount } = useFlow().view;
  const missing = kiosks.filter((kiosk) => isMember(kiosk) && !isOnline(kiosk)).map(({ id }) => id);
  const { awaitsFreeVote, awaitsVoters } = messages.kiosks;
  const wait = memberCount >= MEMBERS_MAX ? awaitsFreeVote : missing.length > 0 ? awaitsVoters(missing.join(', ')) : null;
  return <Warning text={wait && `${messages.flows.add.sellsAtOnce} ${wait}`} />;
}

function InvitationCode({ invitation: { code, addresses, expiresAt }, name }: { invitation: OpenInvitation; name: string | undefined }) {
  const { add } = messages.flows;
  const { view } = useFlow();
  // `expiresAt` is based on this machine's clock, so convert the site's time to that clock.
  const now = useNow(SECOND_MS) + view.clockOffMs;
  const msUntilLock = getMsUntilLock();
  const seconds = Math.max(0, Math.floor(Math.min(expiresAt - now, msUntilLock) / SECOND_MS));
  return (
    <>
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
      <p className="quiet">
        {add.timeLeft(`${Math.floor(seconds / 60)}:${String(seconds % 60).padStart(2, '0')}`)}{' '}
        {msUntilLock < expiresAt - now && add.endsWithLock}
      </p>
    </>
  );
}

/** Shows that a machine starts over with the code, and asks whether to accept what it hands in. */
function StartingOver({ invitation: { kiosk, name, asking } }: { invitation: Extract<InvitationView, { state: 'starting_over' }> }) {
  const { view, approval } = useFlow();
  const texts = messages.flows.handIn;
  const [error, setError] = useState<DisplayError | null>(null);
  const [answered, setAnswered] = useState(false);
  const changes = useHandInChanges(asking?.changes);
  const who = describeKiosk({ id: kiosk, name: name ?? `Kiosk ${kiosk}` });
  if (asking === null || answered)
    return (
      <FlowDialog>
        <StatusLine>
          <strong>{texts.startsOver(who)}</strong>
        </StatusLine>
        <p>{texts.keepOpen}</p>
      </FlowDialog>
    );
  const { lost, leftBehind, offSale } = asking;
  const { currency } = view.site;
  const news = listNews(asking, currency);
  const hasNews = news.length > 0 || asking.changes !== undefined;
  const answer = async (action: 'accept' | 'decline') => {
    setAnswered(true);
    const response = await send({ op: 'invite', action, ...(action === 'accept' && changes.choice) }, approval);
    setError(response.ok ? null : refusalError(response));
    setAnswered(response.ok);
  };
  return (
    <FlowDialog
      title={texts.question}
      focusClose
      action={{ label: texts.accept, run: () => answer('accept') }}
      otherAnswer={<Button onClick={() => answer('decline')}>{texts.decline}</Button>}
      error={error}
    >
      <div>
        <p>
          {texts.startsOver(who)}. {news.length > 0 && texts.lacks}
        </p>
        <Bullets items={news} />
      </div>
      {changes.list}
      <NoteList
        notes={[
          lost.sales > 0 && texts.lost(describeSales(lost, currency), lost.events.join(', ')),
          offSale.length > 0 && texts.offSale(offSale.map(({ event, n }) => `${n} × ${findName(view.events, event)}`).join(', ')),
          leftBehind.length > 0 && texts.leftBehind(leftBehind.join(', ')),
          describeRefundedTwice(asking.refundedTwice, currency),
          describeUncertain(asking.uncertain, currency),
          ...(asking.reserveNotes ?? []),
          ...(asking.shiftNotes ?? []),
        ]}
      />
      {hasNews ? (
        <>
          <p>{texts.acceptText}</p>
          <p>{texts.declineText}</p>
        </>
      ) : (
        <p>{texts.acceptList}</p>
      )}
      {asking.awaitsUpdate && <FinishUpdateButton />}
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

/** Shows which machine has used the invitation code, its progress towards selling, and what its vote waits for. */
function JoiningKiosk({ id, name, old, startedOver, onNewCode }: JoiningKioskProps) {
  const { view, onFlowChange } = useFlow();
  const { add, handIn, writeOff } = messages.flows;
  const kiosk = describeKiosk({ id, name });
  const progress = findJoinProgress(view, id);
  const summary = view.kiosks.find((other) => other.id === id);
  const vote = summary?.membership === 'member' ? 'has' : summary && (summary.isJoining || isMember(summary)) ? 'comes' : 'none';
  const voteWait = summary && describeVoteWait(view, summary);
  const reserve = view.reserves.find(({ kiosk: holder, state }) => holder === startedOver?.kiosk && state === 'lost');
  const { lost, distrusted } = startedOver ?? {};
  const { currency } = view.site;
  return (
    <FlowDialog isDone focusClose action={progress === null && old === undefined ? { label: add.another, run: onNewCode } : null}>
      {progress === null ? (
        <Success text={add.joined[vote](kiosk)} />
      ) : (
        <>
          <StatusLine>
            <strong>{add.joining(kiosk)}</strong>
            <JoinSteps progress={progress} goal="selling" />
          </StatusLine>
          <p>
            {add.joiningText} {old && isKnown(old) && messages.flows.replace.retireLater(old.id)}
          </p>
        </>
      )}
      {voteWait && <p>{voteWait}</p>}
      {vote !== 'none' && old === undefined && <ThirdVoteOffer />}
      {startedOver && (
        <p>
          {handIn.wasKiosk(startedOver.kiosk)} {!(distrusted && startedOver.handIn === 'none') && handIn.outcomes[startedOver.handIn]}
        </p>
      )}
      <NoteList
        notes={[
          lost && handIn.lost(describeSales(lost, currency), lost.events.join(', ')),
          distrusted && handIn.distrusted(distrusted.sales === 0 ? null : describeSales(distrusted, currency)),
          describeRefundedTwice(startedOver?.refundedTwice, currency),
          ...(startedOver?.reserveNotes ?? []),
          ...(startedOver?.shiftNotes ?? []),
          ...listUncertainAdvice(startedOver?.uncertain, currency),
          startedOver?.isDamaged && handIn.damaged,
          startedOver?.stranded && handIn.stranded(startedOver.stranded.join(', ')),
          reserve && handIn.reserveLeft,
        ]}
      />
      {startedOver?.differences && <p className="quiet">{handIn.differences(startedOver.differences)}</p>}
      <MajorityWarning />
      <div className="cluster">
        {reserve && <Button onClick={() => onFlowChange({ kind: 'writeOff', reserve: reserve.id })}>{writeOff.open}</Button>}
        {startedOver?.awaitsUpdate && <FinishUpdateButton />}
        {progress !== null && <Button onClick={onNewCode}>{add.newCode}</Button>}
        <Button onClick={() => onFlowChange({ kind: 'stolen', kiosk: id })}>{add.unknownMachine}</Button>
      </div>
    </FlowDialog>
  );
}
