import { createStore } from 'zustand/vanilla';
import type { KioskRoutes } from '../../main/app/routes/routes';
import type { AssistantRoutes } from '../../main/app/window/setup/assistantRoutes';
import type { FailureRoutes } from '../../main/app/window/setup/failureRoutes';
import type { Bridge, RouteArgument, RouteResult } from '../../shared/api/ipc';
import type { PageRequest } from '../../shared/api/requests';
import type { Refusal, Success } from '../../shared/api/responses';
import type { Approval } from '../../shared/api/session';
import { AppError, describeError, toMessageFields } from '../../shared/i18n/messages';

declare global {
  interface Window {
    /** Set by the preload script. */
    readonly kiosk: Bridge;
  }
}

type Routes = KioskRoutes & AssistantRoutes & FailureRoutes;
export type RouteName = keyof Routes;
export type Argument<N extends RouteName> = RouteArgument<Routes[N]>;
export type Result<N extends RouteName> = RouteResult<Routes[N]>;
/** A route's argument as a parameter list, so that callers can omit it if the route takes none. */
export type Arguments<N extends RouteName> = undefined extends Argument<N> ? [] : [Argument<N>];

export const SLOW_CALL_MS = 1_000;
/** How many calls have had no reply for `SLOW_CALL_MS`. */
export const slowCallCount = createStore<number>(() => 0);

async function countIfSlow<T>(reply: Promise<T>): Promise<T> {
  let isSlow = false;
  const timer = setTimeout(() => {
    isSlow = true;
    slowCallCount.setState((count) => count + 1);
  }, SLOW_CALL_MS);
  try {
    return await reply;
  } finally {
    clearTimeout(timer);
    if (isSlow) slowCallCount.setState((count) => count - 1);
  }
}

/**
 * Calls a route of the main process once. Screens normally use `useRoute` to read data and `useAction` to change the log.
 * @throws AppError with the main process's message if the call is refused
 */
export async function call<N extends RouteName>(route: N, ...[argument]: Arguments<N>): Promise<Result<N>> {
  const reply = await countIfSlow(window.kiosk.call(route, argument));
  if (!reply.ok) throw new AppError(reply.error);
  return reply.value as Result<N>;
}

/** Calls a route and discards the result. Errors are ignored too, such as a refusal because the screen has just locked. */
export function notify<N extends RouteName>(route: N, ...argument: Arguments<N>): void {
  call(route, ...argument).catch(() => undefined);
}

/** Sends a request, with or without a manager's PIN. Never throws: an error becomes a refusal. */
export function send<R extends PageRequest>(request: R, approval?: Approval): Promise<Success<R['op']> | Refusal> {
  const response = approval === undefined ? call('execute', request) : call('approve', { request, approval });
  const refuse = (error: unknown): Refusal => ({ ok: false, op: request.op, reason: 'faulty', ...toMessageFields(describeError(error)) });
  return (response as Promise<Success<R['op']> | Refusal>).catch(refuse);
}
