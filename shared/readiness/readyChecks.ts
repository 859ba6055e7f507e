// The checks of the "Ready for tonight?" screen, which `doctor` prints too. They measure nothing themselves, and only evaluate the
// facts that they are given.

import { managesClerks } from '../api/access';
import { BACKUP_STALE_MS } from '../api/backups';
import type { KioskReport } from '../api/kioskReport';
import { isPrinterUsable, type PrinterSummary } from '../api/printing';
import type { KioskSummary, KioskView } from '../api/service';
import { SECOND_MS } from '../constants';
import { isOnSale, listCurrentEvents } from '../domain/events/currentEvents';
import { isFailure } from '../domain/site/faults';
import type { Check, Finding } from '../domain/site/findings';
import { isOlderVersion } from '../domain/site/versions';
import { formatAge } from '../i18n/age';
import type { Catalogue } from '../i18n/catalogue';
import { formatClockTime, formatNumber } from '../i18n/formatters';
import { isCaughtUp, isKnown, isLinkSlow, isMember, isNonVoter, isOnline } from './members';

export type ReadinessTexts = Pick<Catalogue, 'ready' | 'print' | 'notSelling' | 'formatMessage' | 'incidents'>;

/** The parts of a kiosk's view that the checks need. */
export type SiteFacts = Pick<
  KioskView,
  | 'kiosk'
  | 'kiosks'
  | 'notSellingCause'
  | 'reserves'
  | 'pending'
  | 'lists'
  | 'erasedListCount'
  | 'leftovers'
  | 'events'
  | 'warnings'
  | 'incidents'
  | 'frozen'
  | 'isLogOutdated'
  | 'clockJumpMs'
> & {
  readonly site: Pick<KioskView['site'], 'region' | 'timeZone'>;
  readonly session: Pick<KioskView['session'], 'clerks' | 'hasResetCode' | 'demo'>;
};

export interface KioskFacts {
  readonly site: SiteFacts;
  readonly kiosk: KioskSummary;
  /** The site's time, in ms since 1970. */
  readonly now: number;
}

/** Thresholds for free disk space. A season with a million sales needs about 500 MB at each kiosk. */
const FREE_SPACE_WARNING_MB = 2_000;
const FREE_SPACE_CRITICAL_MB = 200;
const MB_PER_GB = 1_000;
/** Thresholds for clock skew. A wrong clock affects the times in reports, and the time at which an offline kiosk stops selling an event. */
const SKEW_WARNING_MS = 5_000;
export const SKEW_CRITICAL_MS = 300_000;

/** The checks for each kiosk, in display order. A check returns null if it has nothing to say, or if `report` says why it can't. */
export const KIOSK_CHECKS = {
  links: checkLinks,
  report: checkReport,
  version: withReport(checkVersion),
  clock: withReport(({ clockOffMs, isClockInDoubt }, { site }, texts) => {
    const { clock } = texts.ready;
    if (isClockInDoubt) return badFinding(clock.inDoubt, clock.remedy);
    return site.kiosks.filter(isOnline).length > 1 || clockOffMs !== 0 ? checkClock(clockOffMs, texts) : goodFinding(clock.onlyKiosk);
  }),
  timeZone: withReport(checkTimeZoneRules),
  disk: withReport(({ disk }, { kiosk, site }, texts) => {
    const finding = checkDisk(disk, site.site.region, texts);
    return kiosk.fault === 'disk' && finding.state !== 'bad' ? { state: 'warning', ...texts.ready.slow.disk } : finding;
  }),
  printer: withReport(({ printer }, _facts, texts) => checkPrinter(printer, texts)),
  reserve: withReport(checkReserve),
  lists: withReport(checkListKeys),
  backup: withReport(checkBackup),
} satisfies Record<string, (facts: KioskFacts, texts: ReadinessTexts) => Finding | null>;

export type CheckName = keyof typeof KIOSK_CHECKS;

/** Checks a kiosk's clock. `offsetMs` is how far it is ahead of the other kiosks' clocks, and is negative if it is behind. */
function checkClock(offsetMs: number, { ready: { clock } }: ReadinessTexts): Finding {
  if (Math.abs(offsetMs) <= SKEW_WARNING_MS) return goodFinding(clock.good);
  const what = (offsetMs > 0 ? clock.ahead : clock.behind)(formatDuration(offsetMs));
  return (Math.abs(offsetMs) > SKEW_CRITICAL_MS ? badFinding : warningFinding)(what, clock.remedy);
}

/** Warns if a kiosk's program and its system disagree about the local time of a coming event. Returns null otherwise. */
function checkTimeZoneRules(
  { timeZoneMismatch }: KioskReport,
  { site: { site } }: KioskFacts,
  { ready: { timeZone } }: ReadinessTexts,
): Finding | null {
  if (timeZoneMismatch === null) return null;
  const { event, program, system } = timeZoneMismatch;
  const format = (wallClockMs: number) => formatClockTime(wallClockMs, { ...site, timeZone: 'UTC' });
  return warningFinding(timeZone.differs(event, format(program), format(system)), timeZone.remedy);
}

/** Checks a kiosk's free disk space, in MB. `silent` means that the disk does not respond, and null that it is not measured yet. */
function checkDisk(freeMb: KioskReport['disk'], region: string, { ready: { disk } }: ReadinessTexts): Finding {
  if (freeMb === null) return warningFinding(disk.unknown, disk.unknownRemedy);
  if (freeMb === 'silent') return badFinding(disk.unresponsive, disk.unresponsiveRemedy);
  const what = disk.free(freeMb < MB_PER_GB ? `${freeMb} MB` : `${formatNumber(freeMb / MB_PER_GB, region)} GB`);
  if (freeMb >= FREE_SPACE_WARNING_MB) return goodFinding(what);
  return (freeMb < FREE_SPACE_CRITICAL_MB ? badFinding : warningFinding)(what, disk.fullRemedy);
}

/** Checks a kiosk's printer. `printer` is null if the kiosk has no window. */
function checkPrinter(printer: PrinterSummary | null, { ready, print }: ReadinessTexts): Finding {
  if (printer === null) return notApplicableFinding(ready.printer.noWindow);
  const { label, state } = printer;
  if (label === null) return warningFinding(ready.printer.folder, ready.printer.folderRemedy);
  const what = `${label}: ${print.printerStates[state]}`;
  if (state === 'ready') return goodFinding(what);
  return (isPrinterUsable(state) ? warningFinding : badFinding)(what, print.remedies[state]);
}

/** Checks that this kiosk can sell as part of a majority. */
export function checkCanSell({ kiosk, kiosks, notSellingCause }: SiteFacts, { ready: { sales }, notSelling }: ReadinessTexts): Finding {
  const members = kiosks.filter(isMember);
  const nonVoterCount = kiosks.filter(isNonVoter).filter(isOnline).length;
  if (notSellingCause === null) return goodFinding(sales.good(members.filter(isOnline).length, members.length, nonVoterCount));
  const isSpecific = 'said' in notSellingCause || ['stalled', 'removed', 'stolen'].includes(notSellingCause.kind);
  return badFinding(sales.stopped, isSpecific ? notSelling(notSellingCause, kiosk.id) : sales.remedy);
}

/**
 * Checks that at least one kiosk has a recent backup on a different disk from its data. One backup is enough, because each contains the
 * sales of the whole site.
 */
export function checkSiteBackup({ kiosks }: SiteFacts, now: number, { ready: { backup } }: ReadinessTexts): Finding {
  const newest = findNewestBackup(kiosks, now);
  // Status reports from other kiosks are not persisted. After a restart, we know nothing about a kiosk's backups until it reports again.
  const unheard = kiosks.filter((kiosk) => isMember(kiosk) && kiosk.stolen === null && !isOnline(kiosk) && kiosk.report === null);
  if (newest === null && unheard.length > 0) return warningFinding(backup.unknown(formatIds(unheard)), backup.unknownRemedy);
  if (newest === null) return warningFinding(backup.noneInSite, backup.siteRemedy);
  const what = backup.newest(formatDuration(newest.ageMs), newest.kiosk);
  if (newest.ageMs >= BACKUP_STALE_MS) return warningFinding(what, backup.remedy);
  const withOtherDisk = kiosks.filter(({ report }) => !report?.backup?.isOnOwnDisk);
  const isSafe = (findNewestBackup(withOtherDisk, now)?.ageMs ?? BACKUP_STALE_MS) < BACKUP_STALE_MS;
  return isSafe ? goodFinding(what) : warningFinding(what, backup.ownDiskRemedy);
}

/** Checks that one forgotten PIN can't lock the site's managers out. Returns null for a demo, and for a site without clerks. */
export function checkManagers({ session }: SiteFacts, { ready: { managers } }: ReadinessTexts): Finding | null {
  const names = session.clerks.filter(managesClerks).map(({ name }) => name);
  if (session.demo || names.length === 0) return null;
  const isSingle = names.length === 1;
  const what = isSingle ? managers.single(names[0]!) : managers.several(names.length);
  if (session.hasResetCode) return isSingle ? warningFinding(what, managers.singleRemedy) : goodFinding(what);
  return warningFinding(managers.noResetCode(what), `${isSingle ? `${managers.singleRemedy} ` : ''}${managers.resetCodeRemedy}`);
}

/** Returns a check for the guest lists whose first import was broken off, and one for those that should be erased, if there are any. */
export function checkLists({ lists }: SiteFacts, { ready: { lists: texts } }: ReadinessTexts): Check<'imports' | 'erasing'>[] {
  const empty = lists.filter(({ count, isExpired }) => count === 0 && !isExpired);
  const expired = lists.filter(({ isExpired }) => isExpired);
  return [
    ...(empty.length === 0 ? [] : [{ name: 'imports', ...warningFinding(texts.empty(formatNames(empty)), texts.emptyRemedy) } as const]),
    ...(expired.length === 0
      ? []
      : [{ name: 'erasing', ...warningFinding(texts.expired(formatNames(expired)), texts.expiredRemedy) } as const]),
  ];
}

/** Returns the kiosk with the newest good backup, and that backup's age, or null if none has reported one. */
export function findNewestBackup(kiosks: readonly KioskSummary[], now: number): { readonly kiosk: number; readonly ageMs: number } | null {
  const backups = kiosks.flatMap((kiosk) => {
    const ageMs = kiosk.report === null || !isKnown(kiosk) || kiosk.stolen !== null ? null : getBackupAgeMs(kiosk.report, now);
    return ageMs === null ? [] : [{ kiosk: kiosk.id, ageMs }];
  });
  return backups.sort((a, b) => a.ageMs - b.ageMs)[0] ?? null;
}

/**
 * Returns the age of a kiosk's last good backup in ms, or null if it has none. A wrong clock can date a backup in the future. The absolute
 * difference is used, so that such a backup does not pass as recent.
 */
function getBackupAgeMs({ backup, clockOffMs }: KioskReport, now: number): number | null {
  const lastGoodAt = backup?.lastGoodAt ?? null;
  return lastGoodAt === null ? null : Math.abs(now + clockOffMs - lastGoodAt);
}

function checkLinks({ site, kiosk }: KioskFacts, { ready: { links, slow, failed } }: ReadinessTexts): Finding {
  if (kiosk.stolen !== null && isMember(kiosk)) return badFinding(links.stolen, links.stolenRemedy);
  if (kiosk.membership === 'removed') return notApplicableFinding(links.removed);
  const fault = kiosk.fault ?? kiosk.report?.failure ?? null;
  if (isFailure(fault)) return { state: 'bad', ...failed[fault] };
  if (!isOnline(kiosk) && !isMember(kiosk)) return warningFinding(links.missing(`${site.kiosk.id}`), links.missingRemedy);
  if (!isOnline(kiosk))
    return badFinding(
      kiosk.msSinceHeard === null ? links.neverSeen : links.unreachable(formatDuration(kiosk.msSinceHeard)),
      links.unreachableRemedy,
    );
  if (kiosk.membership === 'lost') return badFinding(links.lost, links.lostRemedy);
  // Only the links to voters matter.
  const others = site.kiosks.filter((other) => other !== kiosk && isMember(other));
  // Check only the links to running kiosks. A kiosk that is switched off is reported once, not as a missing link at every other kiosk.
  const running = others.filter(({ id }) => site.kiosks.some((other) => other.reachablePeers?.includes(id)));
  const missing = running.filter(({ id }) => kiosk.reachablePeers?.includes(id) === false);
  if (missing.length > 0) return warningFinding(links.missing(formatIds(missing)), links.missingRemedy);
  if (running.length === 0 && others.length > 0) return badFinding(links.none, links.missingRemedy);
  if (!isCaughtUp(kiosk) || fault === 'behind') return warningFinding(links.behind, links.behindRemedy);
  if (kiosk.report?.isSelling === false && site.notSellingCause === null) return badFinding(links.notSelling, links.notSellingRemedy);
  if (fault !== null && fault !== 'disk') return { state: 'warning', ...slow[fault === 'silent' ? 'link' : fault] };
  const slowOnes = others.filter((other) => isLinkSlow(kiosk, other));
  if (slowOnes.length > 0) return warningFinding(links.slow(formatIds(slowOnes)), slow.link.remedy);
  if (others.length === 0) return goodFinding(site.kiosks.some(isNonVoter) ? links.onlyVoter : links.onlyKiosk);
  return goodFinding(links.good(formatIds(running)));
}

/** Warns if a running kiosk has sent no report, or has a kind of warning that this kiosk lacks. Returns null otherwise. */
function checkReport({ site, kiosk }: KioskFacts, { ready: { report: texts, links } }: ReadinessTexts): Finding | null {
  if (!isOnline(kiosk)) return null;
  if (kiosk.report === null) return warningFinding(texts.none, texts.noneRemedy);
  const isNews = (code: string) => findTwinCheck(code) === null && !site.warnings.some((own) => own.code === code);
  return !kiosk.isSelf && kiosk.report.warnings?.some(isNews) ? warningFinding(texts.warns, links.notSellingRemedy) : null;
}

/** Returns the check that reports the same as a warning with this code, or null if there is none. */
export function findTwinCheck(code: string): 'clock' | 'links' | 'lists' | null {
  if (code === 'list_keys_missing') return 'lists';
  return code.startsWith('clock') ? 'clock' : code === 'link_missing' ? 'links' : null;
}

function checkVersion({ version, awaitsRestart, oldPackage }: KioskReport, { site }: KioskFacts, { ready }: ReadinessTexts): Finding {
  if (oldPackage !== undefined) return badFinding(ready.version.oldPackage(version, oldPackage), ready.version.remedy);
  if (awaitsRestart) return warningFinding(ready.version.awaitsRestart(version), ready.version.restartRemedy);
  const versions = site.kiosks.filter(isKnown).flatMap(({ report }) => report?.version ?? []);
  const newest = versions.reduce((a, b) => (isOlderVersion(a, b) ? b : a), version);
  return version === newest ? goodFinding(version) : warningFinding(ready.version.older(version, newest), ready.version.remedy);
}

function checkReserve(
  { expectsReserve, unreported }: KioskReport,
  { site, kiosk, now }: KioskFacts,
  { ready: { reserve } }: ReadinessTexts,
): Finding {
  const reserves = site.reserves.filter((held) => held.kiosk === kiosk.id);
  if (reserves.some(({ state }) => state === 'lost')) return warningFinding(reserve.lost, reserve.lostRemedy);
  if (unreported > 0) return warningFinding(reserve.unreported(unreported), reserve.unreportedRemedy);
  const items = reserves.flatMap(({ state, items }) => (state === 'open' ? items : [])).filter(({ tickets }) => tickets.length > 0);
  const current = listCurrentEvents(site.events, now, site.site.timeZone).filter((event) => isOnSale(event, now));
  const count = items.filter(({ event }) => current.some(({ id }) => id === event)).flatMap(({ tickets }) => tickets).length;
  if (count > 0) return goodFinding(reserve.holds(count));
  if (items.length > 0) return notApplicableFinding(reserve.onlyLater);
  if (isNonVoter(kiosk)) return notApplicableFinding(reserve.noVote);
  return expectsReserve ? warningFinding(reserve.missing, reserve.missingRemedy) : notApplicableFinding(reserve.none);
}

/** Checks that a kiosk has the key of each guest list that is in use. Returns null if there is none. */
function checkListKeys(report: KioskReport, { site }: KioskFacts, { ready: { lists } }: ReadinessTexts): Finding | null {
  const inUse = site.lists.filter(({ count, isExpired }) => count > 0 && !isExpired);
  const missing = inUse.filter(({ id }) => !report.lists.includes(id));
  if (missing.length > 0) return badFinding(lists.lacks(formatNames(missing)), lists.lacksRemedy);
  return inUse.length === 0 ? null : goodFinding(lists.has(formatNames(inUse)));
}

function checkBackup(report: KioskReport, { now }: KioskFacts, { ready: { backup } }: ReadinessTexts): Finding {
  if (report.backup === null) return notApplicableFinding(backup.notHere);
  const ageMs = getBackupAgeMs(report, now);
  const what = ageMs === null ? backup.never : backup.age(formatDuration(ageMs));
  if (report.backup.hasFailed) return warningFinding(backup.failed(what), backup.remedy);
  if (ageMs === null || ageMs >= BACKUP_STALE_MS) return warningFinding(what, backup.remedy);
  return report.backup.isOnOwnDisk ? warningFinding(what, backup.ownDiskRemedy) : goodFinding(what);
}

function withReport(check: (report: KioskReport, facts: KioskFacts, texts: ReadinessTexts) => Finding | null) {
  return (facts: KioskFacts, texts: ReadinessTexts) => (facts.kiosk.report === null ? null : check(facts.kiosk.report, facts, texts));
}

export function formatIds(kiosks: readonly KioskSummary[]): string {
  return kiosks.map(({ id }) => id).join(', ');
}

export function formatNames(named: readonly { readonly name: string }[]): string {
  return named.map(({ name }) => name).join(', ');
}

function formatDuration(ms: number): string {
  return formatAge(Math.round(Math.abs(ms) / SECOND_MS));
}

export function goodFinding(what: string): Finding {
  return { state: 'good', what, remedy: null };
}

export function notApplicableFinding(what: string): Finding {
  return { ...goodFinding(what), isNotApplicable: true };
}

export function warningFinding(what: string, remedy: string): Finding {
  return { state: 'warning', what, remedy };
}

export function badFinding(what: string, remedy: string): Finding {
  return { state: 'bad', what, remedy };
}
