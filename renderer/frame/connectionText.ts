import type { KioskView } from '../../shared/api/service';
import { isTooOld } from '../../shared/readiness/updates';
import { showsProtocol } from '../features/cluster/AgreementDots';
import { isOffline } from '../features/stock/offline';
import { messages } from '../messages';
import { sellingStatus } from '../sell/sellCheck';

export function reachesMajority({ reachableMemberCount, memberCount }: KioskView): boolean {
  return 2 * reachableMemberCount > memberCount;
}

/** Reports whether a new kiosk has yet to sell. One whose vote has to wait is a kiosk like any other. */
export function isJoining(view: KioskView): boolean {
  const isLoading = view.connection === 'waiting' && (view.memberCount === 0 || view.notSellingCause?.kind === 'fetching');
  return view.isJoining && (view.connection === 'starting' || (isLoading && view.remedy === null));
}

/** Names the kiosk's state, unless it sells offline. A kiosk that has its majority says what else it waits for. */
export function nameConnection(view: KioskView): string {
  const status = sellingStatus(view);
  const cause = view.notSellingCause?.kind;
  if (isJoining(view) && (status === 'starting' || status === 'waiting')) return messages.majority.joining;
  if (
    status === 'waiting' &&
    showsProtocol(view) &&
    reachesMajority(view) &&
    (cause === 'electing' || cause === 'stalled' || cause === 'fetching')
  )
    return messages.majority.waitingFor[cause];
  return messages.majority[status === 'offline' ? 'cut_off' : status];
}

/** Returns the line below the name of the state. It leaves out what would seem to contradict that name. */
export function describeConnection(view: KioskView): string {
  const texts = messages.majority;
  const cause = view.notSellingCause?.kind;
  if (cause === 'stolen') return texts.stolen;
  if (view.role === 'removed') return texts.notMember;
  if (view.role === 'faulty') return isTooOld(view) ? texts.update : texts.seeMessage;
  if (cause === 'problem') return showsProtocol(view) ? texts.otherLog : texts.seeMessage;
  if (view.connection === 'starting') return texts.connecting;
  const unreportedCount = view.reserve?.unreported.length ?? 0;
  if (isOffline(view) && unreportedCount > 0) return messages.reserve.toReport(unreportedCount);
  if (isOffline(view) && reachesMajority(view)) return cause === 'stalled' ? texts.stalled : texts.reconnecting;
  const reached = texts.reached(view.reachableMemberCount, view.memberCount);
  if (!showsProtocol(view)) return reached;
  if (!reachesMajority(view)) return `${reached} · ${texts.noLeader}`;
  const leader = findLeader(view);
  return leader === null ? reached : `${reached} · ${texts.leader(leader)}`;
}

/** Returns the leader, or null. In an election, the view names only a candidate. A kiosk that sells through another one knows none. */
export function findLeader(view: KioskView): number | null {
  return reachesMajority(view) && view.notSellingCause?.kind !== 'electing' ? view.leader : null;
}

/** Reports whether a window of the demo is about to sign in by itself. It shows no PIN pad meanwhile, unless something is wrong. */
export function isAboutToSignIn({ session, isJoining, connection, role, problem }: KioskView): boolean {
  if (!session.isSigningIn || connection === 'cut_off' || role === 'removed' || problem !== null) return false;
  return session.state === 'signed_out' || (session.state === 'set_up' && (isJoining || role === 'learner'));
}
