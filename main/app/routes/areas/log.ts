import { z } from 'zod';
import { MANAGER_PERMISSIONS } from '../../../../shared/api/access';
import type { RouteTable } from '../../../../shared/api/ipc';
import { lossQuerySchema } from '../../../../shared/api/loss';
import { slotSchema } from '../../../../shared/ballot';
import { seenMarksSchema } from '../../../../shared/domain/site/incidents';
import type { RouteDeps } from '../deps';
import { noArgument, route } from '../router';
import { getClerkId, requireLog } from './access';

/** The most new protocol events that the page gets at a time, not counting those of elections. */
const NEW_EVENTS_MAX = 80;

/** The routes that show the log, how the kiosks agree on it, and what has gone wrong. */
export function createLogRoutes({ kiosk }: RouteDeps) {
  const { service, session, reports } = kiosk;
  return {
    /** Returns whether a majority confirms that this kiosk is up to date and, if not, how old its data is. */
    freshness: route('anyone', noArgument, async () => {
      const response = await service.handle({ op: 'show', last: 1 }, { kind: 'operator' });
      if (!response.ok || response.op !== 'show') return null;
      // The age of data from before the start is only a bound, so the page does not get it.
      return { confirmed: response.confirmed, ageSeconds: response.predatesStart ? null : (response.ageSeconds ?? 0) };
    }),
    log: route(['kiosks'], z.strictObject({ from: slotSchema, limit: z.int().min(1).max(500) }), ({ from, limit }) =>
      service.log(from, limit),
    ),
    /** Returns all kept protocol events if `after` is 0. Otherwise it returns the later ones, but no more than the page can draw. */
    trace: route(['kiosks'], z.strictObject({ after: z.int().min(0) }), ({ after }) =>
      service.trace(after, after === 0 ? undefined : NEW_EVENTS_MAX),
    ),
    /** Changes whenever `trace` has something new. It is pushed once after each call of `trace`. */
    traceVersion: route(['kiosks'], noArgument, () => ({ version: kiosk.links.trace.version })),
    /** Returns the ranges of slots and the ballots whose messages `trace` still has. */
    traceTopics: route(['kiosks'], noArgument, () => ({
      slots: kiosk.links.trace.listKeptSlots(),
      ballots: kiosk.links.trace.listKeptBallots(),
    })),
    markIncidentsSeen: route(
      () => requireLog(session, MANAGER_PERMISSIONS),
      z.strictObject({ marks: seenMarksSchema.refine((marks) => marks.length > 0) }),
      ({ marks }) => kiosk.markIncidentsSeen(marks, getClerkId(session)),
    ),
    membershipChanges: route(['kiosks'], noArgument, () => reports.membershipChanges()),
    /** A manager may answer at a clerk's screen, with a PIN. The view shows these reserves to every clerk anyway. */
    loss: route('clerk', lossQuerySchema, (query) => reports.loss(service.view(), query)),
  } satisfies RouteTable;
}
