import { z } from 'zod';
import { type Access, hasAccess } from '../../../../shared/api/access';
import { signInSchema } from '../../../../shared/api/session';
import { appError } from '../../../../shared/i18n/messages';
import type { RunningKiosk } from '../../kiosk';
import { route } from '../router';

type Session = RunningKiosk['session'];

/** The argument of a route that needs a manager's PIN. `approval` can be null if `ClerkSession.requireManager` waives the PIN. */
export const approvalArgumentSchema = z.strictObject({ approval: signInSchema.nullable() });

/** Returns the id of the clerk. Call it only in a route whose access rule demands one. */
export const getClerkId = (session: Session) => session.clerk!.id;

/**
 * A clerk without the `reports` permission counts the drawer blind: the expected cash is hidden until the count has been recorded in the
 * log.
 */
export const isBlind = (session: Session) => !hasAccess(session.view(), ['reports']);

/**
 * Returns `access` for a route that changes this machine. A kiosk without a log treats everybody as a manager, so it refuses such a route.
 * @throws AppError if the kiosk has no log
 */
export function requireLog(session: Session, access: Access): Access {
  if (!session.hasLog) throw appError('no_pin_to_check');
  return access;
}

/**
 * Defines a route that needs a manager's PIN in addition to `access`, regardless of who is signed in.
 *
 * A kiosk without a log can't verify PINs, and treats every user as having all permissions. Such a kiosk therefore allows the call only
 * if `isRepair` returns true. `isRepair` must return false for any call that reveals or destroys data.
 */
export function managerRoute<Argument extends z.infer<typeof approvalArgumentSchema>, Result>(
  session: Session,
  access: Access,
  schema: z.ZodType<Argument>,
  handle: (argument: NoInfer<Argument>) => Result | Promise<Result>,
  { isRepair }: { readonly isRepair?: (argument: NoInfer<Argument>) => boolean } = {},
) {
  return route(access, schema, async (argument): Promise<Result> => {
    await session.requireManager(argument.approval, isRepair?.(argument));
    return handle(argument);
  });
}
