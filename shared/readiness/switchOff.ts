import type { KioskSummary, KioskView } from '../api/service';
import type { KioskId } from '../ballot';
import { findVoteObstacle, isCaughtUp, isKnown, isLinkSlow, isMember, isOnline } from './members';
import { type SiteFacts, SKEW_CRITICAL_MS } from './readyChecks';

/** A disk with less free space than this may fill up while another kiosk is off. */
const DISK_NEARLY_FULL_MB = 20;

/**
 * Whether a kiosk can safely be switched off or updated now: either `yes` or the reason why not. If several reasons apply, the
 * longest-lasting one is given.
 */
export type SwitchOffVerdict =
  | { readonly kind: 'yes' | 'unreachable' | 'onlyKiosk' | 'twoKiosks' | 'changing' | 'onlyHistory' | 'unreported' | 'weakLinks' }
  /** The remaining members could not form a majority. `blockingKiosks` lists the members that can't vote now. */
  | { readonly kind: 'majority'; readonly blockingKiosks: readonly KioskId[] }
  /** Without this kiosk, a wrong clock would determine the site's time. `blockingKiosks` lists the members with wrong clocks. */
  | { readonly kind: 'wrongClock'; readonly blockingKiosks: readonly KioskId[] };

/**
 * Decides whether the site would keep selling, and keep all its data, if `kiosk` were switched off. The answer assumes that no other kiosk
 * is switched off at the same time.
 */
export function assessSwitchOff({ kiosks, pending }: Pick<SiteFacts, 'kiosks' | 'pending'>, kiosk: KioskSummary): SwitchOffVerdict {
  // An unreachable kiosk may still be running and selling from its reserve, so it is not known to be safe to switch off.
  if (!isOnline(kiosk) || (kiosk.report === null && !kiosk.isSelf)) return { kind: 'unreachable' };
  const ownWork = { kind: (kiosk.report?.unreported ?? 0) > 0 ? 'unreported' : 'yes' } as const;
  // The voters need nothing from a kiosk without a vote.
  if (!isMember(kiosk)) return hasPendingMembershipChange(kiosks, kiosk) ? { kind: 'changing' } : ownWork;
  const members = kiosks.filter(isMember);
  const others = members.filter(({ id }) => id !== kiosk.id);
  // A voter that has lost its data can't affect the majority.
  if (kiosk.membership !== 'lost') {
    if (members.length <= 2) return { kind: members.length === 1 ? 'onlyKiosk' : 'twoKiosks' };
    const majority = Math.floor(members.length / 2) + 1;
    const voters = others.filter(canVote);
    if (voters.length < majority)
      return { kind: 'majority', blockingKiosks: others.filter((other) => !canVote(other)).map(({ id }) => id) };
    // At least one remaining voter must be able to lead. A leader needs direct links to a majority, counting itself.
    const canLead = (leader: KioskSummary) => voters.filter((voter) => voter === leader || areLinked(leader, voter)).length >= majority;
    if (!voters.some(canLead)) return { kind: 'weakLinks' };
    // One correct clock is enough, because a majority has confirmed it.
    const running = others.filter((other) => isOnline(other) && other.membership !== 'lost');
    if (running.every(hasWrongClock)) return { kind: 'wrongClock', blockingKiosks: running.map(({ id }) => id) };
  }
  // Wait for a membership change to finish, because the old and the new members may need different majorities.
  if (pending.some(({ op }) => op === 'change') || kiosks.some((other) => hasPendingMembershipChange(kiosks, other)))
    return { kind: 'changing' };
  return kiosk.report?.hasHistory && !others.some(hasWholeLog) ? { kind: 'onlyHistory' } : ownWork;
}

/**
 * Returns the other kiosks that could no longer close their shifts if this one stopped, because the site would lose its majority. One that is
 * away counts too: it needs the majority when it is back.
 */
export function listDependentKiosks(
  view: Pick<KioskView, 'kiosks' | 'pending' | 'reachableMemberCount' | 'memberCount'>,
  openShifts: readonly { readonly kiosk: KioskId }[],
): KioskId[] {
  const self = view.kiosks.find(({ isSelf }) => isSelf);
  if (self === undefined || 2 * view.reachableMemberCount <= view.memberCount) return [];
  if (!['onlyKiosk', 'twoKiosks', 'majority', 'weakLinks'].includes(assessSwitchOff(view, self).kind)) return [];
  return view.kiosks
    .filter((other) => !other.isSelf && isKnown(other) && openShifts.some(({ kiosk }) => kiosk === other.id))
    .map(({ id }) => id);
}

/** Reports whether a member can be relied on to vote. An idle kiosk with a full disk still looks healthy, but fails at the next sale. */
function canVote(kiosk: KioskSummary): boolean {
  const { membership, report } = kiosk;
  if (membership === 'lost' || kiosk.fault === 'disk' || !isOnline(kiosk) || !isCaughtUp(kiosk) || !report?.isSelling) return false;
  return report.disk === null || (report.disk !== 'silent' && report.disk >= DISK_NEARLY_FULL_MB);
}

/**
 * Reports whether a reachable kiosk has the whole log. `hasHistory` only says that its log starts at slot 1, so the kiosk must also have
 * caught up.
 */
function hasWholeLog(kiosk: KioskSummary): boolean {
  return isOnline(kiosk) && isCaughtUp(kiosk) && kiosk.report?.hasHistory === true;
}

function hasWrongClock({ report }: KioskSummary): boolean {
  return Math.abs(report?.clockOffMs ?? 0) > SKEW_CRITICAL_MS;
}

function areLinked(a: KioskSummary, b: KioskSummary): boolean {
  const reaches = (from: KioskSummary, to: KioskSummary) => from.reachablePeers?.includes(to.id) === true && !isLinkSlow(from, to);
  return reaches(a, b) && reaches(b, a);
}

/**
 * Reports whether a membership change for this kiosk is under way or is about to start by itself: a new kiosk asks for its vote, and the
 * others take that of a stolen one. A vote that has to wait does not count, because it may wait for good.
 */
function hasPendingMembershipChange(kiosks: readonly KioskSummary[], kiosk: KioskSummary): boolean {
  const getsVote = kiosk.isJoining && kiosk.isConnected && findVoteObstacle(kiosks, kiosk) === null;
  return kiosk.membership === 'joining' || getsVote || (kiosk.stolen !== null && isMember(kiosk));
}
