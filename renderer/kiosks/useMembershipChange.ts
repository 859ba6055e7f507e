import { useState } from 'react';
import type { Request } from '../../shared/api/requests';
import type { ProgressResponse, Refusal, Response } from '../../shared/api/responses';
import type { KioskView } from '../../shared/api/service';
import type { Approval } from '../../shared/api/session';
import type { KioskId } from '../../shared/ballot';
import type { MembershipChangeSpec } from '../../shared/commands/site/change.format';
import { newRequestId, useAction } from '../features/actions/useAction';
import { toast } from '../features/feedback/Toast';
import { messages } from '../messages';
import { refusalError } from '../ui/errors';
import { useOnChange } from '../ui/Kept';
import { useGoodNews } from '../ui/useGoodNews';

export type ChangeRequest = Extract<Request, { op: 'add_kiosk' | 'change' | 'retire' }>;

type ChangeState =
  | { readonly kind: 'none' }
  | {
      readonly kind: 'working';
      readonly request: ChangeRequest;
      readonly id: string;
      readonly progress: ProgressResponse | null;
      /** True if the clerk has asked to withdraw the change, and the outcome is not known yet. */
      readonly withdrawing: boolean;
    }
  | { readonly kind: 'done'; readonly request: ChangeRequest; readonly members: readonly KioskId[] }
  | { readonly kind: 'withdrawn'; readonly kiosk: KioskId }
  | { readonly kind: 'refused'; readonly refusal: Pick<Refusal, 'message' | 'said'> };

const NO_CHANGE: ChangeState = { kind: 'none' };

/** Returns the kind of membership change that a request asks for. The `add_kiosk` command counts as `change add`. */
export function getChangeKind(request: ChangeRequest): MembershipChangeSpec['kind'] {
  return request.op === 'change' ? request.change : request.op === 'add_kiosk' ? 'add' : request.op;
}

export function stateAfterResponse(request: ChangeRequest, response: Response): ChangeState {
  if (response.ok) return { kind: 'done', request, members: 'members' in response ? response.members : [] };
  if (response.reason === 'withdrawn' || response.reason === 'cancelled') return { kind: 'withdrawn', kiosk: request.kiosk };
  return { kind: 'refused', refusal: response };
}

/** The steps towards each goal. A new kiosk sells before it has a vote. */
const STEPS = {
  member: ['contacting', 'catching_up', 'voting', 'member'],
  selling: ['contacting', 'catching_up', 'selling'],
} as const;

export type JoinGoal = keyof typeof STEPS;

interface ChangeStep {
  readonly step: (typeof STEPS)[JoinGoal][number];
  readonly stage: 'done' | 'now' | 'later';
  readonly percent: number | null;
}

export type JoinProgress = Pick<ProgressResponse, 'progress' | 'percent'>;

export function listSteps(progress: JoinProgress | null, goal: JoinGoal): readonly ChangeStep[] {
  const steps: readonly ChangeStep['step'][] = STEPS[goal];
  const currentIndex = steps.indexOf(progress?.progress === 'introducing' ? 'voting' : (progress?.progress ?? 'contacting'));
  return steps.map((step, index) => {
    const stage = index < currentIndex ? 'done' : index === currentIndex ? 'now' : 'later';
    return { step, stage, percent: stage === 'now' && step === 'catching_up' ? (progress?.percent ?? 0) : null };
  });
}

export type ChangeController = ReturnType<typeof useMembershipChange>;

/**
 * Runs membership changes, one at a time, and tracks their progress even while another screen is open.
 * @param visible whether the caller is showing the change's status; if not, the outcome is shown as a toast
 */
export function useMembershipChange(visible: boolean) {
  const [state, setState] = useState<ChangeState>(NO_CHANGE);
  const change = useAction();
  const withdrawal = useAction();
  useOnChange(state, () => {
    if (visible) return;
    if (state.kind === 'done') toast(messages.kiosks.done[getChangeKind(state.request)](state.request.kiosk, state.members.join(' ')));
    if (state.kind === 'refused') toast(refusalError(state.refusal));
  });
  useGoodNews(state.kind === 'done' || state.kind === 'withdrawn' ? state : null, () => setState(NO_CHANGE));
  const progress = change.delayed?.progress ?? null;
  const withdrawing = change.delayed?.state === 'cancelling';
  const currentState: ChangeState = state.kind === 'working' ? { ...state, progress, withdrawing } : state;
  return {
    /** The state of the current change. It is `NO_CHANGE` while the PIN dialog is still open. */
    state: change.approval ? NO_CHANGE : currentState,
    /** The dialog that asks for a manager's PIN. A component that calls `run` without an approval must render this dialog. */
    pinDialog: change.approval,
    async run(request: ChangeRequest, approval?: Approval) {
      if (change.busy) return;
      const id = newRequestId();
      setState({ kind: 'working', request, id, progress: null, withdrawing: false });
      const response = await change.run({ ...request, id }, approval);
      setState(response === null ? NO_CHANGE : stateAfterResponse(request, response));
    },
    /** Hides the outcome of the last change. Call it before opening a guided flow, which may make that outcome out of date. */
    dismiss: () => setState((old) => (old.kind === 'working' ? old : NO_CHANGE)),
    async withdraw(target: string) {
      const response = await withdrawal.run({ op: 'cancel', target });
      if (response?.ok === false) toast(refusalError(response));
    },
  };
}

/** Returns why the membership can't be changed now, or null if it can. */
export function findBlockedReason(view: KioskView, change: ChangeController): string | null {
  if (view.connection !== 'selling') return messages.kiosks.blockedMajority;
  return change.state.kind === 'working' ? messages.kiosks.blockedWorking : null;
}
