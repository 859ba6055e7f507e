import { type ReactNode, useId, useRef, useState, useSyncExternalStore } from 'react';
import { createStore } from 'zustand';
import { type ActionView, DELAY_THRESHOLD_MS } from '../../../shared/api/actions';
import type { MutatingRequest } from '../../../shared/api/requests';
import type { Refusal, Response, Success } from '../../../shared/api/responses';
import type { Approval, RequiredApproval } from '../../../shared/api/session';
import type { LocalizedMessage } from '../../../shared/i18n/messages';
import { call, send } from '../../api/call';
import { getCached, queryClient, useRoute } from '../../api/queries';
import { messages } from '../../messages';
import { Dialog, DialogActions } from '../../ui/Dialog';
import { useEffect } from '../../ui/effects';
import { type DisplayError, refusalError } from '../../ui/errors';
import { useOnChange } from '../../ui/Kept';
import { ApprovalDialog } from './ApprovalDialog';

/** Records that a component is waiting for a request and will show its outcome. */
interface Watch {
  readonly id: string;
  /** The id of the hook that is waiting, or null once the outcome has been shown. */
  readonly owner: string | null;
  /** The request as JSON, which is used to detect duplicates. */
  readonly fingerprint: string;
}

const { getState: getWatches, setState: setWatches, subscribe } = createStore<readonly Watch[]>(() => []);

function updateWatches(shouldRemove: (watch: Watch) => boolean, ...newWatches: Watch[]): void {
  setWatches((old) => [...old.filter((watch) => !shouldRemove(watch)), ...newWatches], true);
}

/** Says which request `owner` will show the outcome of, if any. This is for an owner that is no component. */
export function setWatch(owner: string, id: string | undefined): void {
  updateWatches((watch) => watch.owner === owner, ...(id === undefined ? [] : [{ id, owner, fingerprint: '' }]));
}

function isDelayedAction(id: string): boolean {
  return getCached('actions')?.actions.some(({ command }) => command.requestId === id) === true;
}

/**
 * Returns the text to show while a request's outcome is unknown. If this kiosk is removed or faulty, it will never learn the outcome, so
 * the text tells the clerk to ask at another kiosk.
 */
export function getCheckingText(): string {
  const view = getCached('view');
  if (isUnableToSubmit()) return messages.actions.askElsewhere;
  return view?.isSlowMotion ? messages.demo.slowMotion.waiting : messages.actions.checkingText;
}

export function isUnableToSubmit(): boolean {
  const role = getCached('view')?.role;
  return role === 'removed' || role === 'faulty';
}

export function useDelayedActions(): readonly ActionView[] {
  return useRoute('actions').data?.actions ?? [];
}

/**
 * Returns the delayed actions that no screen is waiting for, because their dialog was closed, the page was reloaded or the kiosk was
 * restarted.
 */
export function useUnwatchedActions(): readonly ActionView[] {
  const actions = useDelayedActions();
  const currentWatches = useSyncExternalStore(subscribe, () => (actions.length > 0 ? getWatches() : null));
  return actions.filter(({ command }) => !currentWatches?.some(({ id }) => id === command.requestId));
}

/**
 * Waits for `whenSeen`, and then tells the main process that the clerk has seen a request's outcome. If the screen has locked by then, the
 * outcome is shown again after unlocking.
 */
export async function acknowledge(id: string, whenSeen?: Promise<unknown>): Promise<void> {
  updateWatches((watch) => watch.id === id, { id, owner: null, fingerprint: '' });
  await whenSeen;
  const remainingActions = await call('acknowledge', id).catch(() => null);
  if (remainingActions !== null) queryClient.setQueryData(['actions'], remainingActions);
  updateWatches((watch) => watch.id === id);
}

/**
 * Resolves at the next tap or key press. The outcome of a delayed action counts as seen only after such input, because the clerk may have
 * walked away.
 */
export async function waitForInput(): Promise<void> {
  const controller = new AbortController();
  await new Promise<void>((resolve) => {
    for (const type of ['pointerdown', 'keydown'])
      window.addEventListener(type, () => resolve(), { capture: true, signal: controller.signal });
  });
  controller.abort();
}

export function newRequestId(): string {
  return `w${getCached('view')?.kiosk.id}-${crypto.randomUUID()}`;
}

export interface Action {
  /**
   * Sends a request, and prompts for a manager's PIN if one is required. Resolves with the final response, which the caller must show.
   * Resolves with null if there is nothing to show: the call was a double tap, nobody approved the request, or `detach` was called.
   * @param approval a PIN that a manager has already entered
   */
  run<R extends MutatingRequest>(request: R, approval?: Approval): Promise<Success<R['op']> | Refusal | null>;
  /** Stops waiting for delayed requests. They keep running, and their outcomes appear in the Messages dialog. Unmounting also detaches. */
  detach(): void;
  readonly busy: boolean;
  /** The request in flight if it is taking longer than usual; otherwise null. */
  readonly delayed: ActionView | null;
  readonly error: DisplayError | null;
  setError(error: DisplayError | null): void;
  /** The PIN dialog or, while a request is delayed, the "Checking" dialog. The caller must render it, outside of any form. */
  readonly dialog: ReactNode;
  /** Only the PIN dialog. A screen that has its own display for delayed requests renders this instead of `dialog`. */
  readonly approval: ReactNode;
}

/**
 * Sends requests that change the log. The main process (main/service/outbox/outbox.ts) tracks each request until its outcome is final.
 * @param onDetach called when the clerk stops waiting for a delayed request, or returns after it has succeeded; typically closes the caller's form
 */
export function useAction(onDetach?: () => void): Action {
  const owner = useId();
  const latestRequestId = useRef('');
  /** The ids of this hook's requests in flight, keyed by fingerprint. This includes requests that the hook has stopped waiting for. */
  const inFlightIds = useRef(new Map<string, string>()).current;
  const [error, setError] = useState<DisplayError | null>(null);
  const [approvalPrompt, setApprovalPrompt] = useState<{
    request: MutatingRequest & { id: string };
    requiredPermission: RequiredApproval;
    why: LocalizedMessage | undefined;
    onEnd: (response: Response | null) => void;
  } | null>(null);
  const isOwn = (watch: Watch) => watch.owner === owner;
  const ownWatches = useSyncExternalStore(subscribe, () => (getWatches().some(isOwn) ? getWatches() : null))?.filter(isOwn) ?? [];
  const delayedActions = useDelayedActions().filter(({ command }) => ownWatches.some(({ id }) => id === command.requestId));
  /** The requests that were running when the screen locked. Until their clerk is back, the Messages dialog has their outcomes. */
  const paused = useRef(new Set<Watch>()).current;
  useEffect(() => {
    if (paused.size > 0) updateWatches(() => false, ...paused);
    paused.clear();
    return () => {
      for (const watch of getWatches()) if (watch.owner === owner) paused.add(watch);
      updateWatches((watch) => watch.owner === owner);
    };
  }, [owner, paused]);
  // A form whose request succeeded behind the lock is closed, so that it is not sent again. Effects don't run for a form that is gone.
  const [unseenSuccess, setUnseenSuccess] = useState<Response | null>(null);
  useOnChange(unseenSuccess, () => unseenSuccess !== null && onDetach?.());
  // When a newer request is sent, such as the next guest's scan, hand the older, delayed request over to the Messages dialog. Otherwise its
  // outcome would be mistaken for that of the newer request.
  const supersededId = delayedActions.find(({ command }) => command.requestId !== latestRequestId.current)?.command.requestId;
  useEffect(() => {
    if (supersededId !== undefined) updateWatches(({ id }) => id === supersededId);
  }, [supersededId]);

  const run = async (input: MutatingRequest, earlierApproval?: Approval) => {
    const fingerprint = JSON.stringify(input);
    if (getWatches().some((other) => other.owner === owner && other.fingerprint === fingerprint)) return null;
    // If an identical request is still in flight (say, a ticket is scanned twice), reuse its id, so that both get the same outcome.
    const request = { ...input, id: input.id ?? inFlightIds.get(fingerprint) ?? newRequestId() };
    const watch = { id: request.id, owner, fingerprint };
    latestRequestId.current = watch.id;
    updateWatches(({ id }) => id === watch.id, watch);
    setError(null);
    const startedAt = performance.now();
    inFlightIds.set(fingerprint, request.id);
    const firstResponse = await send(request, earlierApproval);
    inFlightIds.delete(fingerprint);
    const { needs: requiredPermission, said: why }: Partial<Refusal> = firstResponse.ok ? {} : firstResponse;
    const response =
      requiredPermission === undefined
        ? firstResponse
        : await new Promise<Response | null>((onEnd) => setApprovalPrompt({ request, requiredPermission, why, onEnd }));
    setApprovalPrompt((old) => (old?.request === request ? null : old));
    if (response === null) updateWatches((other) => other === watch);
    if (paused.delete(watch) && response !== null) {
      if (response.ok) setUnseenSuccess(response);
      else setError(refusalError(response));
    }
    if (response === null || !getWatches().includes(watch)) return null;
    if (!response.ok) setError(refusalError(response));
    const wasDelayed = performance.now() - startedAt > DELAY_THRESHOLD_MS && isDelayedAction(watch.id);
    // The Kiosks screen goes on showing a new member, so that outcome need not be kept for the next start.
    const mustBeSeen = wasDelayed && !(response.ok && 'members' in response);
    // Leave a delayed refund unacknowledged, so that it stays in the Messages dialog and a stray touch can't dismiss the amount owed.
    if (response.ok && wasDelayed && response.op === 'void') updateWatches((other) => other === watch);
    // Acknowledge in a microtask, so that React shows the end of the wait and the caller's result in a single render.
    else queueMicrotask(() => void acknowledge(watch.id, mustBeSeen ? waitForInput() : undefined));
    return response;
  };
  const isDelayed = (id: string) => delayedActions.some(({ command }) => command.requestId === id);
  const detach = () => updateWatches(({ id }) => isDelayed(id));
  const detachAndClose = () => {
    detach();
    onDetach?.();
  };

  const needsApproval = approvalPrompt !== null && ownWatches.some(({ id }) => id === approvalPrompt.request.id && !isDelayed(id));
  const approval = needsApproval && <ApprovalDialog {...approvalPrompt} />;
  const dialog =
    delayedActions.length === 0 ? (
      approval
    ) : (
      <Dialog title={messages.actions.checking} hasEntries={onDetach !== undefined} onClose={detachAndClose}>
        <p role="status">{getCheckingText()}</p>
        <DialogActions close={messages.actions.detach} />
      </Dialog>
    );
  const busy = ownWatches.length > 0;
  return { run: run as Action['run'], detach, busy, delayed: delayedActions[0] ?? null, error, setError, dialog, approval };
}
