import { formatBallot } from '../../../shared/ballot';
import type { StatusResponse } from '../../../shared/commands/status';
import { toEnglish } from '../../../shared/i18n/messages';
import { APP_VERSION } from '../../../shared/version';
import { RUNTIME } from '../../status/runtime';
import type { HandlerDeps } from './deps';

export function status(deps: HandlerDeps): StatusResponse {
  const replica = deps.replica();
  const problem = deps.problem();
  const { role, reason, kiosks, warnings, site } = deps.view();
  const [reserves, reserve] = [deps.reserves(), deps.escrow.view()];
  return {
    ok: true,
    op: 'status',
    kiosk: deps.kiosk,
    currency: site.currency,
    incarnation: deps.incarnation,
    role,
    leader: problem === null ? replica.leader : null,
    ballot: formatBallot(replica.ballot),
    applied: deps.tickets().applied,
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
  };
}
