import { CircleAlert, CircleCheckBig, Hourglass, Undo2 } from 'lucide-react';
import type { ProgressResponse } from '../../shared/api/responses';
import type { PendingRequestView } from '../../shared/api/service';
import { takesVote } from '../../shared/commands/site/change.format';
import { useNow } from '../api/clock';
import { windowMode } from '../api/queries';
import { ignoreDoubleTap } from '../input/touch';
import { messages } from '../messages';
import { Button } from '../ui/Button';
import { ErrorText, refusalError } from '../ui/errors';
import { StatusLine } from '../ui/layout';
import {
  type ChangeController,
  type ChangeRequest,
  getChangeKind,
  type JoinGoal,
  type JoinProgress,
  listSteps,
} from './useMembershipChange';

const STAGE_CLASSES = { done: 'step-done', now: 'step-now', later: '' } as const;
const UNTRACKED_CHANGE_DELAY_MS = 2_000;

export function ChangeStatus({ change }: { change: ChangeController }) {
  const { state } = change;
  switch (state.kind) {
    case 'none':
      return null;
    case 'working':
      return (
        <StatusLine data-testid="change-result" data-state="working">
          <ChangeProgress request={state.request} progress={state.progress} />
          {state.withdrawing ? (
            <span>{messages.kiosks.withdrawing}</span>
          ) : (
            getChangeKind(state.request) !== 'leader' && (
              <Button onClick={ignoreDoubleTap(() => change.withdraw(state.id))}>{messages.kiosks.withdraw}</Button>
            )
          )}
        </StatusLine>
      );
    case 'done':
      return (
        <StatusLine tone="good" icon={CircleCheckBig} data-testid="change-result" data-state="done">
          <span>{messages.kiosks.done[getChangeKind(state.request)](state.request.kiosk, state.members.join(' '))}</span>
        </StatusLine>
      );
    case 'withdrawn':
      return <StatusLine icon={Undo2} data-testid="change-result" data-state="withdrawn" text={messages.kiosks.withdrawn(state.kiosk)} />;
    case 'refused':
      return (
        <StatusLine tone="bad" icon={CircleAlert} data-testid="change-result" data-state="refused">
          <ErrorText error={refusalError(state.refusal)} />
        </StatusLine>
      );
  }
}

/** Lists the pending membership changes that this screen is not tracking, such as those requested on the console or before a reload. */
export function UntrackedChanges({ pending, change }: { pending: readonly PendingRequestView[]; change: ChangeController }) {
  const { state } = change;
  const ownRequestId = state.kind === 'working' ? state.id : undefined;
  const now = useNow(UNTRACKED_CHANGE_DELAY_MS);
  const withdrawnIds = new Set(pending.flatMap(({ target }) => target ?? []));
  return pending
    .filter(({ op, requestId, at }) => op === 'change' && requestId !== ownRequestId && (now < at || now - at >= UNTRACKED_CHANGE_DELAY_MS))
    .map(({ requestId }) => (
      <StatusLine key={requestId} icon={Hourglass} data-testid="other-change" text={messages.kiosks.otherChangePending}>
        {withdrawnIds.has(requestId) ? (
          messages.kiosks.withdrawing
        ) : (
          <Button onClick={ignoreDoubleTap(() => change.withdraw(requestId))}>{messages.kiosks.withdraw}</Button>
        )}
      </StatusLine>
    ));
}

function ChangeProgress({ request, progress }: { request: ChangeRequest; progress: ProgressResponse | null }) {
  const kind = getChangeKind(request);
  const title = <strong className="job-title">{messages.kiosks.working[kind](request.kiosk)}</strong>;
  if (takesVote({ kind }) && progress?.progress === 'catching_up')
    return (
      <>
        {title}
        <span>{messages.kiosks.loadingHistory(progress.percent)}</span>
      </>
    );
  if (kind !== 'add') return title;
  return (
    <>
      {title}
      <JoinSteps progress={progress} goal="member" />
      {progress?.progress === 'contacting' && windowMode() !== 'demo' && <span>{messages.kiosks.startFirst(request.kiosk)}</span>}
      {progress?.progress === 'introducing' && <span>{messages.kiosks.awaitsVoters(progress.awaited.join(', '))}</span>}
    </>
  );
}

/** Shows the steps that a kiosk goes through to sell or to vote, and highlights the current step. */
export function JoinSteps({ progress, goal }: { progress: JoinProgress | null; goal: JoinGoal }) {
  return (
    <ol className="steps cluster">
      {listSteps(progress, goal).map(({ step, stage, percent }) => (
        <li key={step} className={STAGE_CLASSES[stage]} aria-current={stage === 'now' ? 'step' : undefined}>
          {messages.kiosks.steps[step]}
          {percent !== null && ` ${messages.kiosks.percent(percent)}`}
        </li>
      ))}
    </ol>
  );
}
