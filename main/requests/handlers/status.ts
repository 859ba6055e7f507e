import { formatBallot } from '../../../shared/ballot';
import type { StatusAnswer } from '../../../shared/commands/status';
import { englishOf } from '../../../shared/i18n/messages';
import { APP_VERSION } from '../../../shared/version';
import { RUNTIME } from '../../status/runtime';
import type { KioskParts } from './deps';

export function status(parts: KioskParts): StatusAnswer {
  const replica = parts.replica();
  const problem = parts.problem();
  const { role, reason, kiosks, warnings, site } = parts.view();
  const [reserves, reserve] = [parts.reserves(), parts.escrow.view()];
  return {
    ok: true,
    op: 'status',
    kiosk: parts.kiosk,
    currency: site.currency,
    incarnation: parts.incarnation,
    role,
    leader: problem === null ? replica.leader : null,
    ballot: formatBallot(replica.ballot),
    applied: parts.tickets().applied,
    committed: replica.chosen,
    members: replica.members.map(({ kiosk }) => kiosk),
    connected: problem === null ? [...replica.connected].sort((a, b) => a - b) : [],
    majority: problem === null && replica.majority,
    pid: process.pid,
    runtime: RUNTIME,
    version: APP_VERSION,
    problem: problem === null ? null : englishOf(problem),
    notSelling: reason,
    lost: kiosks.filter(({ standing }) => standing === 'lost').map(({ id }) => id),
    warnings: warnings.map(englishOf),
    ...(reserves.length === 0 ? {} : { reserves }),
    ...(reserve === null ? {} : { reserve }),
  };
}
