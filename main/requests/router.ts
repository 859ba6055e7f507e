import type { z } from 'zod';
import { allows } from '../../shared/api/access';
import type { IpcReply, Route, RouteTable } from '../../shared/api/ipc';
import { describeIssue } from '../../shared/domain/site';
import { describeError, localized } from '../../shared/i18n/messages';

/** Responds to one call of a page. Never throws. */
export type Router = (name: unknown, argument: unknown) => Promise<IpcReply>;

/** Makes a row of a route table. The schema gives the argument its type. */
export function route<Argument, Result>(
  access: Route<NoInfer<Argument>>['access'],
  schema: z.ZodType<Argument>,
  handle: (argument: NoInfer<Argument>) => Result,
): Route<Argument, Result> {
  return { access, schema, handle };
}

/** Returns a router that calls a handler only with a valid argument, and only if the current session has access. */
export function createRouter(routes: RouteTable, session: () => Parameters<typeof allows>[0], log: (line: string) => void): Router {
  return async (name, argument) => {
    if (typeof name !== 'string' || !Object.hasOwn(routes, name)) return { ok: false, error: localized('misunderstood', 'route') };
    const { access, schema, handle } = routes[name]!;
    const parsed = schema.safeParse(isPlainData(argument) ? argument : null);
    if (!parsed.success) return { ok: false, error: localized('misunderstood', parsed.error.issues.map(describeIssue).join('; ')) };
    const data = parsed.data as never;
    const who = session();
    try {
      if (allows(who, typeof access === 'function' ? access(data) : access)) return { ok: true, value: await handle(data) };
    } catch (error) {
      log(`${name} failed: ${(error as Error).message}`);
      return { ok: false, error: describeError(error) };
    }
    return { ok: false, error: who.state === 'locked' || who.state === 'signed_out' ? localized(who.state) : localized('no_permission') };
  };
}

/** A page can also send an error, a date or a map. A schema would accept what these inherit, such as an error's `name`. */
function isPlainData(argument: unknown): boolean {
  if (typeof argument !== 'object' || argument === null || Array.isArray(argument)) return true;
  return Object.getPrototypeOf(argument) === Object.prototype;
}
