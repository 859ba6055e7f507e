import type { KioskSummary } from '../api/service';
import type { KioskId } from '../ballot';
import type { SiteFacts } from './checks';
import { isCaughtUp, isMember, isOnline } from './members';

/** Whether a kiosk can be switched off or updated now and, if not, the most lasting reason. */
export type SwitchOff =
  | { readonly kind: 'yes' | 'unreachable' | 'onlyKiosk' | 'twoKiosks' | 'changing' | 'onlyHistory' | 'unreported' | 'weakLinks' }
  /** The others are too few. `awaited` lists the other members that don't count now. */
  | { readonly kind: 'majority'; readonly awaited: readonly KioskId[] };

/** Decides whether the site sells on, and has all its data, without one kiosk. The answer holds for one kiosk at a time. */
export function judgeSwitchOff({ kiosks, pending }: Pick<SiteFacts, 'kiosks' | 'pending'>, kiosk: KioskSummary): SwitchOff {
  // It may be running, and selling from its reserve.
  if (!isOnline(kiosk)) return { kind: 'unreachable' };
  const members = kiosks.filter(isMember);
  const others = members.filter(({ id }) => id !== kiosk.id);
  // A kiosk without a vote is no part of any majority.
  if (isMember(kiosk) && kiosk.standing !== 'lost') {
    if (members.length <= 2) return { kind: members.length === 1 ? 'onlyKiosk' : 'twoKiosks' };
    const majority = Math.floor(members.length / 2) + 1;
    const voters = others.filter(canVote);
    if (voters.length < majority) return { kind: 'majority', awaited: others.filter((other) => !canVote(other)).map(({ id }) => id) };
    // A leader needs a link of its own to each of its voters.
    const canLead = (leader: KioskSummary) => voters.filter((voter) => voter === leader || areLinked(leader, voter)).length >= majority;
    if (!voters.some(canLead)) return { kind: 'weakLinks' };
  }
  // During a change, the majority of the old members or of the next ones may be another.
  if (pending.some(({ op }) => op === 'change') || kiosks.some(isChanging)) return { kind: 'changing' };
  if (kiosk.report?.hasHistory && !others.some((other) => isOnline(other) && other.report?.hasHistory)) return { kind: 'onlyHistory' };
  return { kind: (kiosk.report?.unreported ?? 0) > 0 ? 'unreported' : 'yes' };
}

function canVote(kiosk: KioskSummary): boolean {
  const { standing, report } = kiosk;
  return standing !== 'lost' && isOnline(kiosk) && isCaughtUp(kiosk) && report?.isSelling === true && report.disk !== 'silent';
}

function areLinked(a: KioskSummary, b: KioskSummary): boolean {
  return a.reaches?.includes(b.id) === true && b.reaches?.includes(a.id) === true;
}

/** A kiosk that is enrolled adds itself once it is linked, and a stolen member is removed without anybody asking. */
function isChanging(kiosk: KioskSummary): boolean {
  return kiosk.standing === 'joining' || (kiosk.joining && kiosk.linked) || (kiosk.stolen !== null && isMember(kiosk));
}
