import { useState } from 'react';
import type { KioskView } from '../../shared/api/service';
import { newRequestId, useAction } from '../api/useAction';
import { messages } from '../messages';
import { useEffect } from '../ui/effects';
import { refusalFault } from '../ui/Fault';
import { toast } from '../ui/Toast';
import { afterResponse, type ChangeRequest, type ChangeState, changeKind } from './change';

export interface ChangeWork {
  readonly state: ChangeState;
  run(request: ChangeRequest): void;
  /** Withdraws a pending change. */
  takeBack(requestId: string): void;
  /** An input error. */
  refuse(message: string): void;
}

/**
 * Membership changes, one at a time. Their progress is kept while other screens are open.
 * @param visible the Kiosks screen is open; otherwise the outcome is shown as a toast
 */
export function useChange(visible: boolean): ChangeWork {
  const [state, setState] = useState<ChangeState>({ kind: 'none' });
  const change = useAction();
  const withdrawal = useAction();
  // biome-ignore lint/correctness/useExhaustiveDependencies: only the screen at the time of the outcome counts
  useEffect(() => {
    if (visible) return;
    if (state.kind === 'done') toast(messages.kiosks.done[changeKind(state.request)](state.request.kiosk, state.members.join(' ')));
    if (state.kind === 'refused') toast(refusalFault(state.refusal));
  }, [state]);
  const { progress = null, cancelling = false } = change.delayed ?? {};
  return {
    state: state.kind === 'working' ? { ...state, progress, takingBack: cancelling } : state,
    run(request) {
      if (change.busy) return;
      const id = newRequestId();
      setState({ kind: 'working', request, id, progress: null, takingBack: false });
      void change
        .run({ ...request, id })
        .then((response) => setState(response === null ? { kind: 'none' } : afterResponse(request, response)));
    },
    takeBack: (target) =>
      void withdrawal.run({ op: 'cancel', target }).then((response) => response?.ok === false && toast(refusalFault(response))),
    refuse: (message) => setState({ kind: 'refused', refusal: { message } }),
  };
}

/** Why members can't be changed now; null if they can. */
export function whyBlocked(view: KioskView, change: ChangeWork): string | null {
  if (view.connection !== 'selling') return messages.kiosks.blockedMajority;
  return change.state.kind === 'working' ? messages.kiosks.blockedWorking : null;
}
