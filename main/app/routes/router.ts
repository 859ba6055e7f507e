import { z } from 'zod';
import { hasAccess } from '../../../shared/api/access';
import type { IpcReply, Route, RouteTable } from '../../../shared/api/ipc';
import { findPassedLimit } from '../../../shared/domain/overLimit';
import { describeIssue } from '../../../shared/domain/site/site';
import { describeError, localized } from '../../../shared/i18n/messages';

/** The schema of a route that takes no argument. */
export const noArgument = z.void();

/** Handles one IPC call from the page. It never throws. */
export type Router = (name: unknown, argument: unknown) => Promise<IpcReply>;

/** Defines a route. The argument's type is inferred from the schema. */
export function route<Argument, Result>(
  access: Route<NoInfer<Argument>>['access'],
  schema: z.ZodType<Argument>,
  handle: (argument: NoInfer<Argument>) => Result,
): Route<Argument, Result> {
  return { access, schema, handle };
}

/** Returns a router that calls a handler only with a valid argument, and only if the current session has access. */
export function createRouter(routes: RouteTable, session: () => Parameters<typeof hasAccess>[0], log: (line: string) => void): Router {
  return async (name, argument) => {
    if (typeof name !== 'string' || !Object.hasOwn(routes, name)) return { ok: false, error: localized('misunderstood', 'route') };
    const { access, schema, handle } = routes[name]!;
    const parsed = schema.safeParse(isPlainData(argument) ? argument : null);
    if (!parsed.success) {
      const { issues } = parsed.error;
      return { ok: false, error: findPassedLimit(issues) ?? localized('misunderstood', issues.map(describeIssue).join('; ')) };
    }
    const data = parsed.data as never;
    const currentSession = session();
    try {
      if (hasAccess(currentSession, typeof access === 'function' ? access(data) : access)) return { ok: true, value: await handle(data) };
    } catch (error) {
      log(`${name} failed: ${(error as Error).message}`);
      return { ok: false, error: describeError(error) };
    }
    const { state } = currentSession;
    return { ok: false, error: localized(state === 'locked' || state === 'signed_out' ? state : 'no_permission') };
  };
}

/** Rejects class instances, such as an Error or a Map, because a schema would accept their inherited properties. */
function isPlainData(argument: unknown): boolean {
  if (typeof argument !== 'object' || argument === null || Array.isArray(argument)) return true;
  return Object.getPrototypeOf(argument) === Object.prototype;
}
