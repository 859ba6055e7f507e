import type { KioskReport } from '../api/kioskReport';
import type { KioskSummary } from '../api/service';
import { GOOD_REPORT } from '../testing/kioskReport';
import type { SiteFacts } from './readyChecks';

/** How a kiosk differs from a member without faults. */
export type Differences = Partial<Omit<KioskSummary, 'report'>> & { readonly report?: Partial<KioskReport> | null };

export const AWAY = { isConnected: false, commitIndex: null, lag: null, reachablePeers: null, msSinceHeard: 180_000 } as const;

/** Returns what kiosk 1 knows of a site in which all running kiosks are linked with each other. The kiosks are numbered from 1. */
export function createSite(kiosks: readonly Differences[], site: Partial<SiteFacts> = {}): SiteFacts {
  const running = kiosks.flatMap(({ commitIndex }, index) => (commitIndex === null ? [] : [index + 1]));
  const summaries = kiosks.map(({ report, ...differences }, index): KioskSummary => {
    const id = index + 1;
    return {
      id,
      name: `Gate ${id}`,
      address: '',
      loggedAddress: null,
      membership: 'member',
      isLeader: id === 1,
      isSelf: id === 1,
      isConnected: true,
      commitIndex: 1_000,
      lag: 0,
      msSinceHeard: 0,
      reachablePeers: running.filter((other) => other !== id),
      report: report === null ? null : { ...GOOD_REPORT, ...report },
      enrolment: null,
      enrolledKiosks: [],
      fault: null,
      isJoining: false,
      awaitedVoters: [],
      key: 'known',
      stolen: null,
      ...differences,
    };
  });
  const session = { clerks: [], recentClerks: [], hasResetCode: false, demo: false };
  return {
    site: { region: 'US', timeZone: 'UTC' },
    session,
    kiosk: { id: 1, name: 'Gate 1' },
    kiosks: summaries,
    notSellingCause: null,
    reserves: [],
    pending: [],
    lists: [],
    leftovers: [],
    events: [],
    warnings: [],
    incidents: [],
    frozen: [],
    isLogOutdated: false,
    clockJumpMs: null,
    ...site,
  };
}
