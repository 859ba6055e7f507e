import type { Request } from '../../shared/api/requests';
import type { ProgressResponse, Refusal, Response } from '../../shared/api/responses';
import type { KioskId } from '../../shared/ballot';
import type { Change } from '../../shared/commands/change';

export type ChangeRequest = Extract<Request, { op: 'add_kiosk' | 'change' }>;

/** The last membership change of this window. */
export type ChangeState =
  | { readonly kind: 'none' }
  | {
      readonly kind: 'working';
      readonly request: ChangeRequest;
      readonly id: string;
      readonly progress: ProgressResponse | null;
      /** The clerk has withdrawn it, but the log has not answered yet. */
      readonly takingBack: boolean;
    }
  | { readonly kind: 'done'; readonly request: ChangeRequest; readonly members: readonly KioskId[] }
  | { readonly kind: 'taken_back'; readonly kiosk: KioskId }
  | { readonly kind: 'refused'; readonly refusal: Pick<Refusal, 'message' | 'said'> };

/** The kind of change. `add_kiosk` is the same as `change add`. */
export function changeKind(request: ChangeRequest): Change['kind'] {
  return request.op === 'add_kiosk' ? 'add' : request.change;
}

/** The state after the final response to a change. */
export function afterResponse(request: ChangeRequest, response: Response): ChangeState {
  if (response.ok) return { kind: 'done', request, members: 'members' in response ? response.members : [] };
  if (response.reason === 'withdrawn' || response.reason === 'cancelled') return { kind: 'taken_back', kiosk: request.kiosk };
  return { kind: 'refused', refusal: response };
}

const STEPS = ['contacting', 'catching_up', 'voting', 'member'] as const;

export interface ChangeStep {
  readonly step: (typeof STEPS)[number];
  readonly stage: 'done' | 'now' | 'later';
  /** Progress of the current step, if it is known. */
  readonly percent: number | null;
}

/** The steps until a kiosk is a member. */
export function listSteps(progress: ProgressResponse | null): readonly ChangeStep[] {
  const now = STEPS.indexOf(progress?.progress ?? 'contacting');
  return STEPS.map((step, index) => {
    const stage = index < now ? 'done' : index === now ? 'now' : 'later';
    return { step, stage, percent: stage === 'now' && step === 'catching_up' ? (progress?.percent ?? 0) : null };
  });
}
