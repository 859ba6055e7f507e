import { formatBallot } from '../../../../shared/ballot';
import type { StatusRequest, StatusResponse } from '../../../../shared/commands/site/status';
import type { TraceResponse } from '../../../../shared/commands/site/trace';
import { pickVenueSettings } from '../../../../shared/domain/site/site';
import * as texts from '../../../../shared/i18n/en';
import { describeIncident, findFolderToImport } from '../../../../shared/i18n/incidentText';
import { toEnglish } from '../../../../shared/i18n/messages';
import { groupWithheld } from '../../../../shared/i18n/withheldText';
import { listLocalChecks } from '../../../../shared/readiness/readiness';
import { isStoppedByFork } from '../../../../shared/readiness/remedies';
import { describeFault, getVenueSettings } from '../../status/status';
import type { HandlerDeps } from '../handler';

/** Returns this kiosk's local view of its status. It contacts no other kiosk, so it also works without a majority. */
export function handleStatus(request: StatusRequest, deps: HandlerDeps): StatusResponse {
  const replica = deps.driver.view();
  const { view } = deps.feed;
  const { role, leader, ballot, problem, reason, kiosks, warnings, site, reserves, frozen, reserve } = view;
  const withheld = groupWithheld(view.events);
  const incidents = view.incidents.map((incident) => {
    const { title, detail } = describeIncident(incident, texts.incidents, (id) => id);
    const folder = findFolderToImport(incident);
    const command = folder === undefined ? '' : ` Or enter there: import ${folder}`;
    return { ...incident, text: detail === null ? title : `${title}. ${detail}${command}` };
  });
  // A kiosk that has failed, was removed, has locked out a thief, may be stranded or has met a fork has its own advice about the others.
  const cause = view.notSellingCause;
  const hasOwnAdvice =
    isStoppedByFork(view) || (cause?.kind === 'linkError' && ['stolen_only_here', 'may_be_stranded'].includes(cause.said.code));
  const faults =
    role === 'faulty' || role === 'removed' || hasOwnAdvice
      ? []
      : kiosks.flatMap(({ id, fault }) => (fault === null ? [] : { kiosk: id, kind: fault }));
  const awaitingVote = kiosks.flatMap(({ id, isJoining, awaitedVoters: awaited }) =>
    isJoining && awaited.length > 0 ? { kiosk: id, awaited } : [],
  );
  return {
    ok: true,
    op: 'status',
    kiosk: deps.self.id,
    ...pickVenueSettings(site),
    incarnation: deps.engine.config.self.incarnation,
    role,
    leader,
    ballot,
    applied: deps.engine.shop.applied,
    committed: replica.commitIndex,
    members: replica.members.map(({ node }) => node),
    connected: role !== 'faulty' || isStoppedByFork(view) ? [...replica.connectedPeers].sort((a, b) => a - b) : [],
    majority: role !== 'faulty' && replica.reachesMajority && !replica.isStalled,
    pid: process.pid,
    runtime: view.runtime,
    version: view.appVersion,
    problem,
    notSelling: reason,
    remedy: view.remedy,
    lost: kiosks.filter(({ membership }) => membership === 'lost').map(({ id }) => id),
    ...(awaitingVote.length === 0 ? {} : { awaitingVote }),
    warnings: [...warnings, ...faults.map(describeFault)].map(toEnglish),
    ...(incidents.length === 0 ? {} : { incidents }),
    ...(reserves.length === 0 ? {} : { reserves }),
    ...(frozen.length === 0 ? {} : { heldBack: frozen }),
    ...(withheld.length === 0 ? {} : { withheld }),
    ...(reserve === null ? {} : { reserve }),
    ...(request.checks ? { checks: listLocalChecks(view, Date.now() - view.clockOffMs, texts) } : {}),
  };
}

/**
 * Returns this kiosk's recent protocol events. It contacts no other kiosk, so it also works without a majority.
 * @param limit the most events to return, not counting those of elections; the default is all that are kept
 */
export function handleTrace({ self, files, engine, driver, links }: HandlerDeps, after = 0, limit?: number): TraceResponse {
  const { trace } = links;
  const { role, ballot } = driver.view();
  return {
    ok: true,
    op: 'trace',
    kiosk: self.id,
    startedAt: trace.startedAt,
    timeZone: getVenueSettings({ engine, files }).timeZone,
    // The view calls every member without a leader a candidate, whether or not it campaigns.
    role: engine.problem !== null ? 'faulty' : role === 'candidate' ? engine.paxos.roleKind : role,
    ballot: formatBallot(ballot),
    slots: trace.listLastSlots(),
    events: trace.listEvents(after, limit),
  };
}
