import type { KioskSummary } from '../api/service';
import type { Check, Finding } from '../domain/findings';
import type { Leftover } from '../domain/leftovers';
import {
  type CheckName,
  checkCanSell,
  checkLists,
  checkManagers,
  checkSiteBackup,
  KIOSK_CHECKS,
  type ReadinessTexts,
  type SiteFacts,
} from './checks';
import { describeLeftover } from './leftovers';
import { checkTodaysLists } from './lists';
import { isMember, isOnline } from './members';
import { assessSwitchOff, type SwitchOffVerdict } from './switchOff';

const STATES_WORST_FIRST = ['bad', 'warning', 'good'] as const;

export interface KioskReadiness {
  readonly kiosk: KioskSummary;
  readonly state: Finding['state'];
  /**
   * `isLastKnown` is true if the check is based on an old report from a kiosk that is now unreachable. Such a check never counts as a
   * fault.
   */
  readonly checks: readonly (Check<CheckName> & { readonly isLastKnown: boolean })[];
  /** `advice` says whether it may be switched off, and `text` why. */
  readonly switchOff: { readonly kind: SwitchOffVerdict['kind']; readonly advice: string; readonly text: string };
}

export interface Readiness {
  /** The worst state of all checks. */
  readonly state: Finding['state'];
  readonly faultCount: number;
  readonly site: readonly Check<'sales' | 'backups' | 'managers' | 'admits' | 'imports' | 'erasing' | Leftover['kind']>[];
  /** The voters, and the other kiosks that are switched on. Those with the worst faults come first. */
  readonly kiosks: readonly KioskReadiness[];
}

/** Runs all readiness checks against one kiosk's view of the site. `now` is the site's time, in ms since 1970. */
export function assessReadiness(site: SiteFacts, now: number, texts: ReadinessTexts): Readiness {
  // The members refuse a kiosk that was removed, so it can't judge them or their backups.
  const isRemoved = site.kiosks.some(({ membership }) => membership === 'removed');
  const managers = isRemoved ? null : checkManagers(site, texts);
  const siteChecks: Readiness['site'] = [
    { name: 'sales', ...checkCanSell(site, texts) },
    ...(isRemoved ? [] : [{ name: 'backups', ...checkSiteBackup(site, now, texts) } as const]),
    ...(managers === null ? [] : [{ name: 'managers', ...managers } as const]),
    ...(isRemoved ? [] : [...checkTodaysLists(site, now, texts), ...checkLists(site, texts)]),
    ...site.leftovers.map((leftover) => ({ name: leftover.kind, state: 'warning', ...describeLeftover(leftover, site, texts) }) as const),
  ];
  const kiosks = site.kiosks
    .filter((kiosk) => (isRemoved ? kiosk.isSelf : isMember(kiosk) || isOnline(kiosk)))
    .map((kiosk) => assessKiosk(site, kiosk, now, texts));
  kiosks.sort(
    (a, b) =>
      STATES_WORST_FIRST.indexOf(a.state) - STATES_WORST_FIRST.indexOf(b.state) || Number(isOnline(a.kiosk)) - Number(isOnline(b.kiosk)),
  );
  const kioskChecks = kiosks.flatMap(({ checks }) => checks.filter(({ isLastKnown }) => !isLastKnown));
  // The site-wide backup check and a kiosk's own backup check can report the same fault. Count it only once.
  const distinct = siteChecks.filter(({ remedy }) => !kioskChecks.some((check) => check.name === 'backup' && check.remedy === remedy));
  const faults = [...distinct, ...kioskChecks].filter(({ state }) => state !== 'good');
  return { state: findWorstState(faults), faultCount: faults.length, site: siteChecks, kiosks };
}

/** Returns the check results for this kiosk and for the site as a whole in one list, for the `doctor` command. */
export function listLocalChecks(facts: SiteFacts, now: number, texts: ReadinessTexts): readonly Check[] {
  const { site, kiosks } = assessReadiness(facts, now, texts);
  const { checks, switchOff } = kiosks.find(({ kiosk }) => kiosk.isSelf)!;
  return [
    ...checks.map(({ name, state, what, remedy }) => ({ name, state, what, remedy })),
    ...site,
    { name: 'switching off', state: 'good', what: `${switchOff.advice}. ${switchOff.text}`, remedy: null },
  ];
}

function assessKiosk(site: SiteFacts, kiosk: KioskSummary, now: number, texts: ReadinessTexts): KioskReadiness {
  const checks = (Object.keys(KIOSK_CHECKS) as CheckName[]).flatMap((name) => {
    const finding = KIOSK_CHECKS[name]({ site, kiosk, now }, texts);
    return finding === null ? [] : [{ name, ...finding, isLastKnown: name !== 'links' && !isOnline(kiosk) }];
  });
  return { kiosk, state: findWorstState(checks), checks, switchOff: describeSwitchOff(site, kiosk, texts) };
}

function describeSwitchOff(site: SiteFacts, kiosk: KioskSummary, { ready }: ReadinessTexts): KioskReadiness['switchOff'] {
  const verdict = assessSwitchOff(site, kiosk);
  const { kind } = verdict;
  if (kind === 'yes' && !isMember(kiosk)) return { kind, advice: ready.canSwitchOffAnyTime, text: ready.switchOff.noVote };
  const advice = kind === 'yes' ? ready.canSwitchOff : kind === 'unreachable' ? ready.maybeOff : ready.keepOn;
  const reasons = ready.switchOff;
  return {
    kind,
    advice,
    text: 'blockingKiosks' in verdict ? reasons[verdict.kind](verdict.blockingKiosks.join(', ')) : reasons[verdict.kind],
  };
}

function findWorstState(findings: readonly Finding[]): Finding['state'] {
  return STATES_WORST_FIRST.find((state) => findings.some((finding) => finding.state === state)) ?? 'good';
}
