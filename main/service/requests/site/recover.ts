import { type Response, refusalFactory } from '../../../../shared/api/responses';
import { DEFAULT_REQUEST_TIMEOUT_MS } from '../../../../shared/commands/fields.format';
import type { RecoverRequest } from '../../../../shared/commands/site/recover';
import { countUnsold } from '../../../../shared/domain/events/holds';
import { splitId } from '../../../../shared/domain/ids';
import { suggestUnseenCount } from '../../../../shared/domain/reserves/unseen';
import { describeError, messageFields, toMessageFields } from '../../../../shared/i18n/messages';
import { unknownEventMessage } from '../../../core/tickets';
import { generateLogTag } from '../../../io/site/logTag';
import type { HandlerDeps } from '../handler';

/**
 * Recovers a site that has lost its majority, and responds once the recovery is on disk. The request is refused if this kiosk can still
 * reach a majority, was retired or stolen, or would commit an entry that it can't apply.
 */
export async function handleRecover({ site, unseen = [], nothingSince }: RecoverRequest, deps: HandlerDeps): Promise<Response> {
  const { self, files, engine, driver } = deps;
  const refuse = refusalFactory('recover');
  const problem = engine.problem ?? engine.otherLog;
  if (problem !== null) return refuse('faulty', toMessageFields(problem));
  const replica = driver.view();
  if (site !== files.site.site) return refuse('bad_request', messageFields('other_site', files.site.site, site));
  if (replica.members.length === 0) return refuse('not_allowed', messageFields('no_log'));
  // A removed kiosk never reaches a majority, even if the site is healthy, so it can't tell whether a recovery is needed.
  if (deps.feed.view.role === 'removed') return refuse('not_allowed', messageFields('recover_removed'));
  if (replica.reachesMajority || replica.canPropose) return refuse('not_allowed', messageFields('nothing_to_recover'));
  // Recovery is not possible while this kiosk is catching up, because a snapshot may be about to replace its log.
  if (replica.catchUpProgress !== null) return refuse('not_allowed', messageFields('recover_while_fetching'));
  try {
    engine.rehearseRecovery();
  } catch (error) {
    return refuse('not_allowed', toMessageFields(describeError(error)));
  }
  const events = engine.shop.events();
  const eventIds = events.map(({ id }) => id);
  const unknownEntry = unseen.find(({ event }) => !eventIds.includes(event));
  if (unknownEntry !== undefined) return refuse('unknown_event', unknownEventMessage(unknownEntry.event, eventIds));
  const unreachableKiosks = replica.members.map(({ node }) => node).filter((kiosk) => kiosk !== self.id);
  const missingEvents = events.filter((event) => countUnsold(event) > 0 && !unseen.some((entry) => entry.event === event.id));
  if (nothingSince !== true && missingEvents.length > 0) {
    const eventsToAsk = missingEvents.map((event) => ({ id: event.id, n: suggestUnseenCount(countUnsold(event)) }));
    return refuse('bad_request', messageFields('recover_asks', site, eventsToAsk, unreachableKiosks));
  }
  const tag = generateLogTag();
  driver.dispatch({ type: 'recover', at: engine.siteTime, tag, ...(unseen.length === 0 ? {} : { unseen }) });
  const { generation } = driver.view();
  deps.log(`RECOVERY: generation ${generation} of the site begins at kiosk ${self.id}`);
  // Reconnect to all peers, because the log's id is part of the handshake.
  deps.links.relink();
  if (!(await driver.saveCommitIndex(DEFAULT_REQUEST_TIMEOUT_MS))) return refuse('timeout', messageFields('recovery_not_saved'));
  const reserve = engine.shop.reserves.frozen.view().find(({ id }) => splitId(id).tag === tag);
  const heldBack = reserve?.items.map(({ event, n }) => ({ event, n }));
  return { ok: true, op: 'recover', generation, away: unreachableKiosks, ...(heldBack && { heldBack }) };
}
