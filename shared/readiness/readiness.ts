import type { KioskSummary } from '../api/service';
import type { Check, Finding } from '../domain/site/findings';
import type { Leftover } from '../domain/site/leftovers';
import { describeLeftover } from './leftovers';
import { checkLimits } from './limits';
import { checkTodaysLists } from './lists';
import { isMember, isNonVoter, isOnline } from './members';
import {
  type CheckName,
  checkCanSell,
  checkLists,
  checkManagers,
  checkSiteBackup,
  formatIds,
  KIOSK_CHECKS,
  notApplicableFinding,
  type ReadinessTexts,
  type SiteFacts,
} from './readyChecks';
import { assessSwitchOff, type SwitchOffVerdict } from './switchOff';
import { checkToday, listTroubles, type Trouble } from './troubles';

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

export type SiteCheckName =
  'sales' | 'today' | 'admits' | 'unchecked' | 'backups' | 'managers' | 'imports' | 'erasing' | 'limits' | Leftover['kind'];

/** A check that is not good. It has a `kiosk` unless it is about the whole site. */
export type Fault = (Readiness['site'][number] | Check<CheckName>) & { readonly kiosk?: KioskSummary };

export interface Readiness {
  /** The worst state of all checks. */
  readonly state: Finding['state'];
  /** The checks of the site and of the kiosks that are not good, the worst first. */
  readonly faults: readonly Fault[];
  readonly site: readonly (Check<SiteCheckName> | Trouble)[];
  /** The voters, and the other kiosks that are switched on or have failed. Those with the worst faults come first. */
  readonly kiosks: readonly KioskReadiness[];
}

/** Runs all readiness checks against one kiosk's view of the site. `now` is the site's time, in ms since 1970. */
export function assessReadiness(site: SiteFacts, now: number, texts: ReadinessTexts): Readiness {
  // The members refuse a kiosk that was removed, so it can't judge them or their backups.
  const isRemoved = site.kiosks.some(({ membership }) => membership === 'removed');
  const managers = isRemoved ? null : checkManagers(site, texts);
  const isVoter = site.kiosks.some((kiosk) => kiosk.isSelf && isMember(kiosk));
  // A kiosk without a vote may be off. It is not if it has failed, or if it reaches another voter but not this one.
  const isCutOff = ({ id, report }: KioskSummary) =>
    report?.failure != null || (isVoter && site.kiosks.some(({ reachablePeers }) => reachablePeers?.includes(id)));
  const isChecked = (kiosk: KioskSummary) => isMember(kiosk) || isOnline(kiosk) || (isNonVoter(kiosk) && isCutOff(kiosk));
  const kiosks = site.kiosks
    .filter((kiosk) => (isRemoved ? kiosk.isSelf : isChecked(kiosk)))
    .map((kiosk) => assessKiosk(site, kiosk, now, texts));
  kiosks.sort(
    (a, b) =>
      STATES_WORST_FIRST.indexOf(a.state) - STATES_WORST_FIRST.indexOf(b.state) || Number(isOnline(a.kiosk)) - Number(isOnline(b.kiosk)),
  );
  const kioskChecks = kiosks.flatMap(({ kiosk, checks }) =>
    checks.flatMap(({ isLastKnown, ...check }) => (isLastKnown ? [] : { ...check, kiosk })),
  );
  const shown = kioskChecks.flatMap(({ name, state }) => (state === 'good' ? [] : name));
  const unchecked = isRemoved ? [] : site.kiosks.filter((kiosk) => isNonVoter(kiosk) && !isChecked(kiosk));
  const siteChecks: Readiness['site'] = [
    { name: 'sales', ...checkCanSell(site, texts) },
    ...(isRemoved ? [] : [{ name: 'today', ...checkToday(site, now, texts) } as const, ...checkTodaysLists(site, now, texts)]),
    ...(isRemoved ? [] : [{ name: 'backups', ...checkSiteBackup(site, now, texts) } as const]),
    ...(managers === null ? [] : [{ name: 'managers', ...managers } as const]),
    ...(isRemoved ? [] : checkLists(site, texts)),
    ...checkLimits(site, texts),
    ...site.leftovers.map((leftover) => ({ name: leftover.kind, state: 'warning', ...describeLeftover(leftover, site, texts) }) as const),
    ...(isRemoved ? [] : listTroubles(site, now, shown, texts)),
    ...(unchecked.length === 0
      ? []
      : [{ name: 'unchecked', ...notApplicableFinding(texts.ready.unchecked(formatIds(unchecked))) } as const]),
  ];
  // The site-wide backup check and a kiosk's own backup check can report the same fault. Count it only once.
  const distinct = siteChecks.filter(
    ({ name, remedy }) => name !== 'backups' || !kioskChecks.some((check) => check.name === 'backup' && check.remedy === remedy),
  );
  const faults = [...distinct, ...kioskChecks].filter(({ state }) => state !== 'good');
  faults.sort((a, b) => STATES_WORST_FIRST.indexOf(a.state) - STATES_WORST_FIRST.indexOf(b.state));
  return { state: findWorstState(faults), faults, site: siteChecks, kiosks };
}

/**
 * Returns all checks of this kiosk and of the site, and the faults of the other kiosks, in one list for the `doctor` command. Those are named
 * `kiosk N`, and are at most warnings, because they say nothing against this kiosk.
 */
export function listLocalChecks(facts: SiteFacts, now: number, texts: ReadinessTexts): readonly Check[] {
  const { site, kiosks } = assessReadiness(facts, now, texts);
  const { checks, switchOff } = kiosks.find(({ kiosk }) => kiosk.isSelf)!;
  return [
    ...checks.map(toPlainCheck),
    ...kiosks.flatMap(({ kiosk, checks: theirs }) =>
      theirs
        .filter(({ state, isLastKnown }) => !kiosk.isSelf && state !== 'good' && !isLastKnown)
        .map(
          ({ name, what, remedy }): Check => ({
            name: `kiosk ${kiosk.id}`,
            state: 'warning',
            what: `${texts.ready.names[name]}: ${what}`,
            remedy,
          }),
        ),
    ),
    ...site.map((check) => (check.name === 'warnings' ? toPlainCheck(check) : check)),
    { name: 'switching off', state: 'good', what: `${switchOff.advice}. ${switchOff.text}`, remedy: null },
  ];
}

function toPlainCheck({ name, state, what, remedy }: Check): Check {
  return { name, state, what, remedy };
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
