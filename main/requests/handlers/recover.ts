import type { Response } from '../../../shared/api/responses';
import type { RecoverRequest } from '../../../shared/commands/recover';
import { countHeld } from '../../../shared/domain/holds';
import { suggestUnseenCount } from '../../../shared/domain/unseen';
import { messageFields, toMessageFields } from '../../../shared/i18n/messages';
import { chooseRecoveryTime } from '../../engine';
import { generateLogTag, unknownEventMessage } from '../../tickets';
import { type HandlerDeps, refusalFactory } from './handler';

/** Recovers a site that has lost its majority. The request is refused if this kiosk can still reach a majority, or was retired or stolen. */
export function handleRecover({ site, unseen = [], nothingSince }: RecoverRequest, deps: HandlerDeps): Response {
  const refuse = refusalFactory('recover');
  const problem = deps.engine.problem;
  if (problem !== null) return refuse('faulty', toMessageFields(problem));
  const replica = deps.driver.view();
  if (site !== deps.files.site.site) return refuse('bad_request', messageFields('other_site', deps.files.site.site, site));
  if (replica.members.length === 0) return refuse('not_allowed', messageFields('no_log'));
  // A removed kiosk never reaches a majority, even if the site is healthy, so it can't tell whether a recovery is needed.
  if (deps.feed.view.role === 'removed') return refuse('not_allowed', messageFields('recover_removed'));
  if (replica.reachesMajority || replica.canPropose) return refuse('not_allowed', messageFields('nothing_to_recover'));
  // Recovery is not possible while this kiosk is catching up, because a snapshot may be about to replace its log.
  if (replica.catchUpProgress !== null) return refuse('not_allowed', messageFields('recover_while_fetching'));
  const events = deps.engine.tickets.events();
  const eventIds = events.map(({ id }) => id);
  const unknownEntry = unseen.find(({ event }) => !eventIds.includes(event));
  if (unknownEntry !== undefined) return refuse('unknown_event', unknownEventMessage(unknownEntry.event, eventIds));
  const unreachableKiosks = replica.members.map(({ node }) => node).filter((kiosk) => kiosk !== deps.self.id);
  const missingEvents = events.filter(
    (event) => event.remaining + countHeld(event) > 0 && !unseen.some((entry) => entry.event === event.id),
  );
  if (nothingSince !== true && missingEvents.length > 0) {
    const eventsToAsk = missingEvents.map((event) => ({ id: event.id, n: suggestUnseenCount(event.remaining + countHeld(event)) }));
    return refuse('bad_request', messageFields('recover_asks', site, eventsToAsk, unreachableKiosks));
  }
  const at = chooseRecoveryTime(deps.engine.guard.lastCommandAt, deps.engine.siteTime);
  deps.driver.dispatch({
    type: 'recover',
    at,
    tag: generateLogTag(),
    ...(unseen.length === 0 ? {} : { unseen }),
  });
  const { generation } = deps.driver.view();
  deps.log(`RECOVERY: generation ${generation} of the site begins at kiosk ${deps.self.id}`);
  // Reconnect to all peers, because the generation is part of the handshake.
  deps.links.relink();
  return { ok: true, op: 'recover', generation, away: unreachableKiosks };
}
