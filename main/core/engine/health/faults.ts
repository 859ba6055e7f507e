import type { KioskId } from '../../../../shared/ballot';
import type { Fault } from '../../../../shared/domain/site/faults';
import { type Fitness, SLOW_MS } from '../../../paxos';
import type { EngineDeps } from '../effects';

/** Says what is wrong with each member that is dead or half broken, including this kiosk. */
export function listFaults({ config, replica, statuses, now }: EngineDeps): readonly Fault[] {
  const { peers } = replica;
  // What a peer reports may be out of date if its link or its processor is slow.
  const witnesses = peers
    .reachableNeighbours()
    .filter(({ roundTrip, status }) => !roundTrip.isSlow(now()) && !(status && findReportedFault(status, false) === 'processor'));
  const findKind = (kiosk: KioskId): Fault['kind'] | null => {
    // This kiosk may be behind through no fault of its own. If so, the link that holds it up is named instead.
    if (kiosk === config.self.node) return findReportedFault({ ...replica.fitness, behind: false }, false);
    const neighbour = peers.neighbour(kiosk);
    const isLinkSlow = neighbour?.roundTrip.isSlow(now()) === true || replica.isStuckOn(kiosk);
    if (neighbour?.status != null && peers.reaches(kiosk)) return findReportedFault(neighbour.status, isLinkSlow);
    if (isLinkSlow) return 'link';
    if (!witnesses.some(({ peer }) => statuses.get(peer.node)?.reaches.includes(kiosk))) return 'silent';
    return peers.isSilent(kiosk) ? 'link' : null;
  };
  return replica.voters.flatMap(({ node: kiosk }) => {
    const kind = findKind(kiosk);
    return kind === null ? [] : [{ kiosk, kind }];
  });
}

/** Missing votes are left out, because the cause may lie with the other kiosks. */
function findReportedFault({ delay, behind }: Fitness, isLinkSlow: boolean): Fault['kind'] | null {
  if (delay !== undefined && delay.ms > SLOW_MS && delay.cause !== 'votes') return delay.cause;
  return isLinkSlow ? 'link' : behind ? 'behind' : null;
}
