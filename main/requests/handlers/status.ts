import { formatBallot } from '../../../shared/ballot';
import type { StatusRequest, StatusResponse } from '../../../shared/commands/status';
import { pickLocality } from '../../../shared/domain/site';
import * as texts from '../../../shared/i18n/en';
import { toEnglish } from '../../../shared/i18n/messages';
import { listOwnChecks } from '../../../shared/readiness/readiness';
import { listReserves } from '../../status/reserveViews';
import { RUNTIME } from '../../status/view';
import { APP_VERSION } from '../../version';
import type { HandlerDeps } from './handler';

export function handleStatus(request: StatusRequest, deps: HandlerDeps): StatusResponse {
  const replica = deps.driver.view();
  const problem = deps.engine.problem;
  const { view } = deps.feed;
  const { role, reason, kiosks, warnings, site } = view;
  const [reserves, reserve] = [listReserves(deps.driver), deps.engine.escrow.view()];
  return {
    ok: true,
    op: 'status',
    kiosk: deps.self.id,
    ...pickLocality(site),
    incarnation: deps.engine.config.self.incarnation,
    role,
    leader: problem === null ? replica.leader : null,
    ballot: formatBallot(replica.ballot),
    applied: deps.engine.tickets.applied,
    committed: replica.commitIndex,
    members: replica.members.map(({ kiosk }) => kiosk),
    connected: problem === null ? [...replica.connected].sort((a, b) => a - b) : [],
    majority: problem === null && replica.majority,
    pid: process.pid,
    runtime: RUNTIME,
    version: APP_VERSION,
    problem: problem === null ? null : toEnglish(problem),
    notSelling: reason,
    lost: kiosks.filter(({ standing }) => standing === 'lost').map(({ id }) => id),
    warnings: warnings.map(toEnglish),
    ...(reserves.length === 0 ? {} : { reserves }),
    ...(reserve === null ? {} : { reserve }),
    ...(request.checks ? { checks: listOwnChecks(view, Date.now() - view.clockOffMs, texts) } : {}),
  };
}
