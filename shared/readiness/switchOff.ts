import type { KioskSummary } from '../api/service';
import type { KioskId } from '../ballot';
import { type SiteFacts, SKEW_BAD_MS } from './checks';
import { isCaughtUp, isMember, isOnline } from './members';

/** A disk with less free space than this may fill up while another kiosk is off. */
const DISK_FULL_MB = 20;

/**
 * Whether a kiosk can be switched off or updated now and, if not, why. If several reasons apply, this is the one that will last longest.
 */
export type SwitchOff =
  | { readonly kind: 'yes' | 'unreachable' | 'onlyKiosk' | 'twoKiosks' | 'changing' | 'onlyHistory' | 'unreported' | 'weakLinks' }
  /** The other members could not form a majority. `awaited` lists those that can't vote now. */
  | { readonly kind: 'majority'; readonly awaited: readonly KioskId[] }
  /** The other members would take the site's time from a wrong clock. `awaited` lists those whose clocks must be corrected. */
  | { readonly kind: 'wrongClock'; readonly awaited: readonly KioskId[] };

/**
 * Decides whether the site would keep selling, and keep all its data, if `kiosk` were switched off. The answer assumes that no other kiosk
 * is switched off at the same time.
 */
export function assessSwitchOff({ kiosks, pending }: Pick<SiteFacts, 'kiosks' | 'pending'>, kiosk: KioskSummary): SwitchOff {
  // An unreachable kiosk may still be running and selling from its reserve, so it is not known to be safe to switch off.
  if (!isOnline(kiosk)) return { kind: 'unreachable' };
  const members = kiosks.filter(isMember);
  const others = members.filter(({ id }) => id !== kiosk.id);
  // Check the majority only if the kiosk has a vote. Switching off any other kiosk can't affect it.
  if (isMember(kiosk) && kiosk.standing !== 'lost') {
    if (members.length <= 2) return { kind: members.length === 1 ? 'onlyKiosk' : 'twoKiosks' };
    const majority = Math.floor(members.length / 2) + 1;
    const voters = others.filter(canVote);
    if (voters.length < majority) return { kind: 'majority', awaited: others.filter((other) => !canVote(other)).map(({ id }) => id) };
    // One of the remaining voters must be able to lead, which requires direct links to enough voters for a majority.
    const canLead = (leader: KioskSummary) => voters.filter((voter) => voter === leader || areLinked(leader, voter)).length >= majority;
    if (!voters.some(canLead)) return { kind: 'weakLinks' };
    // The site's time is the median of the running members' clocks, and of two clocks it is the earlier one. So a clock that is outvoted
    // now may set the time afterwards. If its battery is empty, that time is years ago, and all kiosks stop selling.
    const running = others.filter((other) => isOnline(other) && other.standing !== 'lost');
    const byClock = running.toSorted((a, b) => clockOffMs(a) - clockOffMs(b));
    if (hasWrongClock(byClock[(byClock.length - 1) >> 1]!))
      return { kind: 'wrongClock', awaited: running.filter(hasWrongClock).map(({ id }) => id) };
  }
  // Wait for a membership change to finish, because the old and the new members may need different majorities.
  if (pending.some(({ op }) => op === 'change') || kiosks.some(isChanging)) return { kind: 'changing' };
  if (kiosk.report?.hasHistory && !others.some(hasWholeLog)) return { kind: 'onlyHistory' };
  return { kind: (kiosk.report?.unreported ?? 0) > 0 ? 'unreported' : 'yes' };
}

/** Reports whether a member can be relied on to vote. An idle kiosk with a full disk still looks healthy, but fails at the next sale. */
function canVote(kiosk: KioskSummary): boolean {
  const { standing, report } = kiosk;
  if (standing === 'lost' || !isOnline(kiosk) || !isCaughtUp(kiosk) || !report?.isSelling) return false;
  return report.disk === null || (report.disk !== 'silent' && report.disk >= DISK_FULL_MB);
}

/** `hasHistory` alone is not enough: it only says that the log has no gap at its start, which is also true of an empty log. */
function hasWholeLog(kiosk: KioskSummary): boolean {
  return isOnline(kiosk) && isCaughtUp(kiosk) && kiosk.report?.hasHistory === true;
}

function clockOffMs({ report }: KioskSummary): number {
  return report?.clockOffMs ?? 0;
}

function hasWrongClock(kiosk: KioskSummary): boolean {
  return Math.abs(clockOffMs(kiosk)) > SKEW_BAD_MS;
}

function areLinked(a: KioskSummary, b: KioskSummary): boolean {
  return a.reaches?.includes(b.id) === true && b.reaches?.includes(a.id) === true;
}

/**
 * Whether a membership change for this kiosk is under way or about to start automatically. An enrolled kiosk adds itself once it is
 * connected, and a stolen member is removed by the others.
 */
function isChanging(kiosk: KioskSummary): boolean {
  return kiosk.standing === 'joining' || (kiosk.joining && kiosk.linked) || (kiosk.stolen !== null && isMember(kiosk));
}
