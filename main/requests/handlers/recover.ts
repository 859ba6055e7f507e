import type { Answer, Refusal } from '../../../shared/api/responses';
import type { RecoverRequest } from '../../../shared/commands/recover';
import { heldIn } from '../../../shared/domain/holds';
import { say, type Words, wordsOf } from '../../../shared/i18n/messages';
import { unknownEvent } from '../../tickets';
import type { KioskParts } from './deps';

/** Recovers a site that has lost its majority. Refused while a majority is reached, and at a removed kiosk. */
export function recover({ site, heldBack = [], nothingSince }: RecoverRequest, parts: KioskParts): Answer {
  const refuse = (reason: Refusal['reason'], words: Words): Refusal => ({ ok: false, op: 'recover', reason, ...words });
  const problem = parts.problem();
  if (problem !== null) return refuse('faulty', wordsOf(problem));
  const replica = parts.replica();
  if (site !== parts.site) return refuse('bad_request', say('other_site', parts.site, site));
  if (replica.members.length === 0) return refuse('not_allowed', say('no_log'));
  // A removed kiosk never reaches a majority, even while the members go on selling.
  if (parts.view().role === 'removed') return refuse('not_allowed', say('recover_removed'));
  if (replica.majority || replica.selling) return refuse('not_allowed', say('nothing_to_recover'));
  // The log can't be recovered while a snapshot replaces it.
  if (replica.fetching !== null) return refuse('not_allowed', say('recover_while_fetching'));
  const events = parts.tickets().events();
  const known = events.map(({ id }) => id);
  const unknown = heldBack.find(({ event }) => !known.includes(event));
  if (unknown !== undefined) return refuse('unknown_event', unknownEvent(unknown.event, known));
  const away = replica.members.map(({ kiosk }) => kiosk).filter((kiosk) => kiosk !== parts.kiosk);
  const silent = events.filter((event) => event.remaining + heldIn(event) > 0 && !heldBack.some((known) => known.event === event.id));
  if (nothingSince !== true && silent.length > 0) {
    const asked = silent.map(({ id, downward = false }) => ({ id, downward }));
    return refuse('bad_request', say('recover_asks', site, asked, away));
  }
  const sold = parts.tickets().programme.heldBack(heldBack);
  parts.recover(sold.length === 0 ? undefined : sold);
  return { ok: true, op: 'recover', generation: parts.replica().generation, away };
}
