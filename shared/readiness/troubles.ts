// The checks that keep "Ready for tonight?" and `doctor` from an all-clear while `status` or the gate reports trouble.

import { getDayRange } from '../domain/day';
import { getEventPhase, getSalesEndTime, isOnDay, isOver } from '../domain/events/eventTimes';
import { groupBy } from '../domain/groupBy';
import type { Check, Finding } from '../domain/site/findings';
import {
  badFinding,
  findTwinCheck,
  formatIds,
  formatNames,
  goodFinding,
  notApplicableFinding,
  type ReadinessTexts,
  type SiteFacts,
  warningFinding,
} from './readyChecks';

/** `doctor` prints these names, and scripts look for them. */
type TroubleName = 'incidents' | 'heldBack' | 'votes' | 'gate';
/** `warnings` are those of one kind, oldest first. */
export type Trouble = Check<TroubleName> | (Check<'warnings'> & { readonly warnings: SiteFacts['warnings'] });

/**
 * Returns a check for each kind of warning that this kiosk has, and for whatever else it waits for. `now` is in ms since 1970.
 * @param shown the names of the checks that have found a fault. A warning is left out only if one of them says the same
 */
export function listTroubles(site: SiteFacts, now: number, shown: readonly string[], texts: ReadinessTexts): Trouble[] {
  const { troubles } = texts.ready;
  const warnings = site.warnings.filter(({ code }) => !shown.includes(findTwinCheck(code) ?? ''));
  const incidentCount = site.incidents.filter(({ needsAttention }) => needsAttention).length;
  const frozen = site.events.filter(
    (event) => !event.cancelled && !isOver(event, now) && site.frozen.some(({ items }) => items.some((item) => item.event === event.id)),
  );
  const newcomers = site.kiosks.filter(({ isJoining, awaitedVoters }) => isJoining && awaitedVoters.length > 0);
  const when = (isSo: boolean, name: TroubleName, finding: Finding) => (isSo ? [{ name, ...finding }] : []);
  return [
    // There may be a thousand of one kind. Each says what to do.
    ...groupBy(warnings, ({ code }) => code).map((kind): Trouble => {
      const what = texts.formatMessage(kind.at(-1)!).replace(/^./, (letter) => letter.toUpperCase());
      const counted = kind.length > 1 ? troubles.more(what, kind.length - 1) : what;
      return { name: 'warnings', state: 'warning', what: counted, remedy: null, warnings: kind };
    }),
    ...when(incidentCount > 0, 'incidents', warningFinding(texts.incidents.notice(incidentCount), troubles.incidentsRemedy)),
    ...when(frozen.length > 0, 'heldBack', warningFinding(troubles.frozen(formatNames(frozen)), texts.ready.reserve.lostRemedy)),
    ...when(newcomers.length > 0, 'votes', warningFinding(troubles.awaitsVote(formatIds(newcomers)), troubles.awaitsVoteRemedy)),
    ...when(site.isLogOutdated, 'gate', badFinding(troubles.gateWaits, texts.ready.links.behindRemedy)),
    ...when(site.clockJumpMs !== null, 'gate', badFinding(troubles.gateWaits, troubles.clockJumpRemedy)),
  ];
}

/** Checks that today's events are on sale, at a price that anybody can buy. Once an event has started or is sold out, its sales may be stopped. */
export function checkToday({ events, site }: SiteFacts, now: number, { ready: { today: texts } }: ReadinessTexts): Finding {
  const day = getDayRange(now, site.timeZone, 0);
  const today = events.filter(
    (event) => event.starts !== undefined && !event.cancelled && !event.postponed && !isOver(event, now) && isOnDay(event, day, now),
  );
  // The log ends the sales only with its next entry.
  const onSale = today.filter((event) => event.open && event.categories.length > 0 && now < getSalesEndTime(event)!);
  const stopped = today.filter((event) => !onSale.includes(event) && event.remaining > 0 && getEventPhase(event, now) !== 'started');
  if (stopped.length > 0) return warningFinding(texts.stopped(formatNames(stopped)), texts.stoppedRemedy);
  const unsellable = onSale.filter(
    ({ remaining, categories }) => remaining > 0 && categories.every(({ comp, left }) => comp || left === 0),
  );
  const onlyComps = unsellable.filter(({ categories }) => categories.every(({ comp }) => comp));
  if (onlyComps.length > 0) return warningFinding(texts.onlyComps(formatNames(onlyComps)), texts.onlyCompsRemedy);
  if (unsellable.length > 0) return warningFinding(texts.quotasUsed(formatNames(unsellable)), texts.quotasUsedRemedy);
  return today.length === 0 ? notApplicableFinding(texts.none) : goodFinding(formatNames(today));
}
