import { isDeepStrictEqual } from 'node:util';
import type { KioskReport } from '../../../shared/api/kioskReport';
import type { PrinterSummary } from '../../../shared/api/printing';
import type { KioskView } from '../../../shared/api/service';
import type { KioskId, Slot } from '../../../shared/ballot';
import { MINUTE_MS } from '../../../shared/constants';
import type { ListView } from '../../../shared/domain/gate/lists';
import type { Failure, Fault } from '../../../shared/domain/site/faults';
import { listKiosksIn } from '../../../shared/domain/site/keys';
import { isTimeZone } from '../../../shared/domain/site/region';
import { type KioskSpec, pickVenueSettings, type VenueSettings } from '../../../shared/domain/site/site';
import { isOlderVersion } from '../../../shared/domain/site/versions';
import { formatClockTime } from '../../../shared/i18n/formatters';
import { describeError, type LocalizedMessage, localized, toEnglish } from '../../../shared/i18n/messages';
import { REMEDIES } from '../../../shared/readiness/remedies';
import { listDependentKiosks } from '../../../shared/readiness/switchOff';
import { DISK_STALL_MS, type EngineReader } from '../../core/engine';
import { isListExpired } from '../../core/tickets';
import type { Driver } from '../../io/driver/driver';
import type { Links } from '../../io/driver/links';
import type { History } from '../../io/history/history';
import { isLoopback } from '../../io/mesh/addresses';
import type { SiteFiles } from '../../io/site/siteFiles';
import { DiskSpace, readFreeSpace } from '../../io/storage/diskSpace';
import { findStalledWrite } from '../../io/storage/files';
import { APP_VERSION } from '../../lib/version';
import type { AutomaticBackups } from '../../maintenance/operator/automaticBackups';
import { findClockWarning } from './clockWarning';
import { FaultFilter } from './faults';
import type { Incidents } from './incidents';
import { listLeftovers } from './leftovers';
import { findLostHoldsWarning, listFrozen, listMissingReserveWarnings, listReserveAlarms, listReserves } from './reserveViews';
import { listComingTimes, TimeZoneRules } from './timeZoneRules';
import { buildClusterView, listFaults } from './view';
import { FOLLOW_UP_VIEW_MS, type ViewFeed } from './viewFeed';

/** The grace period after startup during which the screen shows "starting" instead of reporting missing links. */
const STARTUP_GRACE_MS = 1_000;
/** The same for a kiosk that is joining, which has yet to find the others and load the log. */
const JOIN_GRACE_MS = MINUTE_MS;
/** The kiosk shows a warning if a write to any file other than the journal takes this long. */
const WRITE_STALLED_MS = 5_000;
/** How long a link must be down before the kiosk shows a warning. */
const UNLINKED_WARNING_MS = 10_000;
/** A fault that comes and goes is logged again only after it has been gone for this long. */
const FAULT_REPEAT_MS = 10 * MINUTE_MS;
const DISK_FAILURES: Readonly<Record<string, Failure>> = {
  ENOSPC: 'disk_full',
  EDQUOT: 'disk_full',
  EIO: 'disk_error',
  EROFS: 'disk_error',
};

export interface StatusDeps {
  readonly self: KioskSpec;
  readonly files: SiteFiles;
  readonly history: History;
  readonly engine: EngineReader;
  readonly driver: Driver;
  readonly links: Links;
  readonly backups: Pick<AutomaticBackups, 'state'>;
  readonly incidents: Pick<Incidents, 'report' | 'view' | 'listFoldersToImport'>;
  readonly feed: ViewFeed;
  readonly log: (line: string) => void;
}

/** What the parts that handle requests add to the status. */
interface RequestsStatus {
  readonly session: { view(): KioskView['session'] };
  readonly updater: { view(): KioskView['update']; readonly neededVersion: string; readonly oldPackage: string | undefined };
  readonly outbox: { readonly warning: LocalizedMessage | null };
  readonly oldLedgers: {
    readonly unreportedCount: number;
    readonly warnings: readonly LocalizedMessage[];
    addToView(reserve: KioskView['reserve']): KioskView['reserve'];
  };
}

/** Builds the view for this kiosk's screens and the report for the other kiosks, and writes new warnings to the log file. */
export class Status {
  /** What the others are told of this kiosk's warnings, as of the last tick. */
  private troubles: Pick<KioskReport, 'slowLinks' | 'warnings'> = {};
  private loggedWarnings: readonly string[] = [];
  /** When each fault was last present, by its text. */
  private readonly faultSeenAt = new Map<string, number>();
  /** The members that other kiosks can reach but this one can't, each with the time when that was first noticed. */
  private unlinkedSince = new Map<KioskId, number>();
  /** Where a command went after the last engine step: to the log, to the ledger, or nowhere. */
  private mode: 'online' | 'offline' | 'waiting' = 'waiting';
  /** Until this time the screen shows "starting" instead of a lost connection. It is set to 0 as soon as the kiosk can sell. */
  private startingUntil = Number.POSITIVE_INFINITY;
  private joinGraceUntil = Number.POSITIVE_INFINITY;
  /** The time of the recovery in each slot, as far as it was read from the history. */
  private readonly recoveryTimes = new Map<Slot, number>();
  /** The kiosks whose logs were found to differ from this one's. They are forgotten once it is online without them. */
  private lastDissenters: readonly KioskId[] = [];
  private printer: PrinterSummary | null = null;
  private failure: Failure | null = null;
  private readonly disk = new DiskSpace(() => readFreeSpace(this.deps.engine.config.dataFolder));
  private readonly timeZoneRules = new TimeZoneRules(
    () => [getVenueSettings(this.deps).timeZone, listComingTimes(this.deps.engine.shop.events(), this.deps.engine.siteTime)],
    (line) => this.deps.log(line),
  );
  private readonly faultFilter: FaultFilter;

  constructor(
    private readonly deps: StatusDeps,
    private readonly requests: RequestsStatus,
  ) {
    this.faultFilter = new FaultFilter((kiosk) => isLoopback(deps.links.addresses.get(kiosk)?.host ?? ''), deps.driver.now());
  }

  onOpen(): void {
    this.startingUntil = Math.min(this.startingUntil, this.deps.driver.now() + STARTUP_GRACE_MS);
    this.joinGraceUntil = this.deps.driver.now() + JOIN_GRACE_MS;
  }

  /**
   * Schedules a view update after an engine step. A change of the selling mode is published at once, except that a change to `waiting` is
   * delayed briefly, because most elections end too quickly to be worth showing.
   */
  onStep(): void {
    const { engine, feed } = this.deps;
    if (engine.canPropose) this.startingUntil = 0;
    const mode = engine.isOnline ? 'online' : engine.sellingMode === 'offline' ? 'offline' : 'waiting';
    if (mode === this.mode) feed.scheduleUpdate();
    else {
      this.announce();
      feed.scheduleUrgentUpdate(mode === 'waiting' ? FOLLOW_UP_VIEW_MS : 0);
    }
    this.mode = mode;
  }

  /** Tells the other kiosks why this one has failed. Call it before the links close, or they take it to be switched off. */
  onFault(error: Error): void {
    const { code, values } = describeError(error);
    this.failure = (code === 'file_failed' ? DISK_FAILURES[values[2] as string] : undefined) ?? 'suspended';
    this.announce();
  }

  setPrinter(printer: PrinterSummary): void {
    if (isDeepStrictEqual(printer, this.printer)) return;
    this.printer = printer;
    this.announce();
  }

  /** Updates this kiosk's report, and sends it to the others if it has changed. It never waits for the disk or the printer. */
  announce(): void {
    const { self, history, engine, driver, links } = this.deps;
    const { clockOffMs, clockDispute, diskDelayMs, members } = driver.view();
    const { reserves, now } = engine.shop;
    const { ledger } = engine;
    const { target, lastGoodAt, error, isOnOwnDisk } = this.deps.backups.state;
    const isDiskStalled = diskDelayMs > DISK_STALL_MS || findStalledWrite(WRITE_STALLED_MS) !== null;
    links.reports.announce({
      version: APP_VERSION,
      awaitsRestart: this.requests.updater.view().installed !== null,
      oldPackage: this.requests.updater.oldPackage,
      isSelling: engine.sellingMode === 'online',
      hasHistory: history.firstSlot <= 1,
      clockOffMs: Math.round(clockOffMs / MINUTE_MS) * MINUTE_MS,
      isClockInDoubt: clockDispute?.wrong.length === 0,
      timeZoneMismatch: this.timeZoneRules.read(),
      disk: isDiskStalled ? 'silent' : this.disk.read(),
      failure: this.failure,
      printer: this.printer,
      expectsReserve:
        members.length > 1 && [...reserves.computeFairShares(self.id, members.length, now).values()].some((share) => share > 0),
      unreported:
        this.requests.oldLedgers.unreportedCount +
        ledger.unreportedSales().length +
        ledger.unreportedCommands().filter(({ op }) => op === 'admit').length,
      lists: links.listKeys.ids,
      backup: target === null ? null : { lastGoodAt, hasFailed: error !== null, isOnOwnDisk },
      ...this.troubles,
      incidents: this.deps.incidents.report(),
    });
  }

  /** Notes when troubles begin, logs new warnings, and refreshes the elapsed times on the screen. Call it regularly. */
  tick(): void {
    const now = this.deps.driver.now();
    const { faults, linked } = this.measureFaults();
    this.faultFilter.observe(faults, linked, now);
    this.unlinkedSince = new Map(this.listUnlinkedKiosks().map((id) => [id, this.unlinkedSince.get(id) ?? now]));
    void this.loadRecoveryTime();
    const { trust, isOnline } = this.deps.engine;
    this.lastDissenters = [...new Set([...(isOnline ? [] : this.lastDissenters), ...trust.dissenters])].sort((a, b) => a - b);
    const [worthWarning, warnings] = [this.listFaults(), this.listWarnings()];
    this.troubles = {
      slowLinks: worthWarning.flatMap(({ kiosk, kind }) => (kind === 'link' ? kiosk : [])),
      warnings: [...new Set([...warnings.map(({ code }) => code), ...(this.formerDissenters.length > 0 ? ['logs_differ'] : [])])],
    };
    this.logWarnings(worthWarning, warnings, now);
    this.deps.feed.scheduleUpdate();
  }

  private logWarnings(allFaults: readonly Fault[], warnings: readonly LocalizedMessage[], now: number): void {
    // Silent kiosks are left out: one that is switched off is no news, and every start would log one.
    const faults = allFaults.filter(({ kind }) => kind !== 'silent');
    for (const text of faults.map((fault) => toEnglish(describeFault(fault)))) {
      if (now - (this.faultSeenAt.get(text) ?? Number.NEGATIVE_INFINITY) >= FAULT_REPEAT_MS) this.deps.log(`warning: ${text}`);
      this.faultSeenAt.set(text, now);
    }
    // A warning about clocks shows times, which change every minute. So its code identifies it, or it would be logged each time.
    const identify = (warning: LocalizedMessage) => (warning.code.startsWith('clock') ? warning.code : toEnglish(warning));
    for (const warning of warnings) if (!this.loggedWarnings.includes(identify(warning))) this.deps.log(`warning: ${toEnglish(warning)}`);
    this.loggedWarnings = warnings.map(identify);
  }

  /** Builds everything that this kiosk's screens show. */
  view(): Omit<KioskView, 'version'> {
    const { self, files, engine, driver, links } = this.deps;
    const { clockJumpMs } = engine;
    const cluster = buildClusterView({
      replica: driver.view(),
      faults: this.listFaults(),
      isStarting: driver.now() < this.startingUntil,
      isInJoinGrace: driver.now() < this.joinGraceUntil,
      self,
      addresses: links.addresses,
      keyring: files.keyring,
      roster: engine.shop.roster,
      reports: links.reports,
      msSinceHeard: (kiosk) => links.msSinceHeard(kiosk),
      fence: engine.findFenceReason('revoked'),
      isReplaced: engine.shop.isReplaced(engine.config.self),
      // A spare of the site file has no log until it first meets the others, and has not lost one.
      isPaired: (files.keyring.log !== null || engine.shop.applied === 0) && !files.site.members.includes(self.id),
      keys: engine,
      linkError: links.linkError,
      hearsStrangers: engine.hearsStrangers,
      dissenters: engine.trust.dissenters,
      formerDissenters: this.formerDissenters,
      problem: engine.problem,
      otherLog: this.describeOtherLog(),
    });
    return {
      ...cluster,
      site: { id: files.site.site, ...getVenueSettings(this.deps) },
      clockJumpMs: clockJumpMs && Math.round(clockJumpMs / MINUTE_MS) * MINUTE_MS,
      isLogOutdated: engine.isLogOutdated,
      isGateBarred:
        cluster.role === 'faulty' || cluster.role === 'removed' || (!engine.isOnline && (!engine.mayWorkOffline || cluster.applied === 0)),
      events: engine.shop.events(),
      packages: [...engine.shop.packages.values()],
      lists: listGuestLists(this.deps),
      erasedListCount: this.deps.engine.shop.lists.all.filter(({ erased }) => erased).length,
      session: this.requests.session.view(),
      warnings: this.listWarnings(),
      // The log of a kiosk that was removed stands still, so its leftovers may have been dealt with long ago.
      leftovers:
        cluster.role === 'removed' ? [] : listLeftovers(engine.shop, engine.siteTime, (id) => files.keyring.stateOf(id) === 'known'),
      kiosksWithShift: engine.shop.shifts.openShifts.map(({ kiosk }) => kiosk),
      dependentKiosks: listDependentKiosks(cluster, engine.shop.shifts.openShifts),
      incidents: this.deps.incidents.view(),
      reserves: listReserves(driver),
      frozen: listFrozen(engine.shop),
      reserve: this.requests.oldLedgers.addToView(engine.viewReserve()),
      backup: this.deps.backups.state,
      isUnplugged: links.unplugged === 'all' || links.unplugged.length > 0,
      isSlowMotion: links.isSlowMotion,
      update: this.requests.updater.view(),
    };
  }

  /** The kiosks whose logs have differed, while this one has not been online since. After a restart, only a fence tells. */
  private get formerDissenters(): readonly KioskId[] {
    const { engine, files } = this.deps;
    const fenced = (engine.findFenceReason('states_differ')?.values[1] ?? []) as readonly KioskId[];
    const kiosks = this.lastDissenters.length > 0 ? this.lastDissenters : fenced;
    return engine.isOnline ? [] : kiosks.filter((kiosk) => files.keyring.stateOf(kiosk) === 'known');
  }

  /** Reads the time of the last recovery for `describeOtherLog`, which does without it until then, or if it can't be read. */
  private async loadRecoveryTime(): Promise<void> {
    const { engine, history } = this.deps;
    const slot = engine.shop.logTags.all.at(-1)?.slot;
    if (engine.otherLog === null || slot === undefined || this.recoveryTimes.has(slot)) return;
    const time = await history.readRecoveryTime(slot).catch(() => null);
    if (time !== null) this.recoveryTimes.set(slot, time);
  }

  /** Adds what this kiosk knows of its own side to the stop for another log, so that a manager can compare the two. */
  private describeOtherLog(): LocalizedMessage | null {
    const { self, engine, driver } = this.deps;
    if (engine.otherLog === null) return null;
    const { peers, reachesMajority } = driver.view();
    const slot = engine.shop.logTags.all.at(-1)?.slot;
    const at = slot === undefined ? undefined : this.recoveryTimes.get(slot);
    return localized('other_log_sells', engine.otherLog.values[0] as KioskId, {
      kiosks: [self.id, ...peers.filter(({ isReachable }) => isReachable).map(({ node }) => node)].sort((a, b) => a - b),
      hasMajority: reachesMajority,
      recovery: slot === undefined ? null : { time: at === undefined ? null : formatClockTime(at, getVenueSettings(this.deps)) },
    });
  }

  private measureFaults(): { faults: readonly Fault[]; linked: readonly KioskId[] } {
    const { driver, links, engine } = this.deps;
    const replica = driver.view();
    // Kiosks with another log refuse to link, so the network is not to blame for their silence.
    const isExplained = ({ kiosk, kind }: Fault) => links.isUnpluggedFrom(kiosk) || (kind === 'silent' && engine.otherLog !== null);
    return {
      faults: listFaults(replica, links.reports).filter((fault) => !isExplained(fault)),
      linked: replica.peers.map(({ node }) => node),
    };
  }

  private listFaults(): readonly Fault[] {
    const { faults, linked } = this.measureFaults();
    return this.faultFilter.filter(faults, linked, this.deps.driver.now());
  }

  /** Returns the members that are running but have no link to this kiosk. */
  private listUnlinkedKiosks(): readonly KioskId[] {
    const { driver, self, links } = this.deps;
    const { members, peers } = driver.view();
    const reachedPeers = peers.filter((peer) => peer.isReachable);
    return members
      .map(({ node }) => node)
      .filter(
        (id) =>
          id !== self.id &&
          !links.isUnpluggedFrom(id) &&
          !reachedPeers.some(({ node: kiosk }) => kiosk === id) &&
          reachedPeers.some(({ reaches }) => reaches?.includes(id)),
      );
  }

  /** Warns of each link that stays missing. The site still works, but one more failure may stop it. */
  private listLinkWarnings(): readonly LocalizedMessage[] {
    const now = this.deps.driver.now();
    return [...this.unlinkedSince].flatMap(([id, since]) => (now - since >= UNLINKED_WARNING_MS ? localized('link_missing', id) : []));
  }

  /** Names each kiosk that can't start, or won't after its next restart, because its package is too old for the site's log. */
  private listVersionWarnings(): readonly LocalizedMessage[] {
    const { neededVersion } = this.requests.updater;
    return listKiosksIn(this.deps.files.keyring.keys, 'known').flatMap((kiosk) => {
      const report = this.deps.links.reports.get(kiosk);
      const installed = report?.oldPackage ?? report?.version ?? neededVersion;
      return isOlderVersion(installed, neededVersion) ? localized('needs_version', kiosk, installed, neededVersion) : [];
    });
  }

  private findClockWarning(): LocalizedMessage | null {
    const { self, engine, driver } = this.deps;
    const { timeZone, region } = getVenueSettings(this.deps);
    return findClockWarning({ ...driver.view(), self: self.id, siteTime: engine.siteTime, logTime: engine.shop.now, timeZone, region });
  }

  /** Warns that the site may have been restored elsewhere. The restored kiosk doesn't call those that joined after its backup, so they ask. */
  private findRestoreWarning(): LocalizedMessage | null {
    const { engine, driver, links } = this.deps;
    if (engine.otherLog !== null) return null;
    if (engine.restoredAt !== null) return localized('restored_elsewhere', engine.restoredAt);
    const witness = driver.view().peers.find(({ node }) => links.reports.get(node)?.warnings?.includes('restored_elsewhere'));
    return witness === undefined ? null : localized('restore_heard_of', witness.node);
  }

  private listWarnings(): readonly LocalizedMessage[] {
    const { files, engine, driver } = this.deps;
    const { lostReserve } = engine;
    const { dissenters } = engine.trust;
    const { timeZone } = getVenueSettings(this.deps);
    const stalledFile = findStalledWrite(WRITE_STALLED_MS);
    const reserves = listReserves(driver);
    // The gaps in an old ledger matter until its reserve is written off.
    const awaitsWriteOff = reserves.some(({ kiosk, state }) => kiosk === this.deps.self.id && state === 'lost');
    return (
      [
        this.findRestoreWarning(),
        dissenters.length === 0 ? null : localized('logs_differ', dissenters),
        // Until the kiosk sells, it may still have to start over instead.
        ...(engine.isOnline ? this.deps.incidents.listFoldersToImport() : []).map((folder) => localized('folder_not_imported', folder)),
        ...listReserveAlarms(engine.shop, reserves),
        ...(awaitsWriteOff ? this.requests.oldLedgers.warnings : []),
        ...listMissingReserveWarnings(engine.shop),
        ...this.listLinkWarnings(),
        ...this.listVersionWarnings(),
        lostReserve === null ? null : localized('own_reserve_lost', lostReserve.id),
        stalledFile === null ? null : localized('write_stalled', stalledFile),
        files.isKeyringSaved ? null : localized('keyring_not_saved'),
        this.requests.outbox.warning,
        this.findClockWarning(),
        findLostHoldsWarning(engine.shop),
        findListKeysWarning(this.deps),
        isTimeZone(timeZone) ? null : localized('time_zone_unknown', timeZone),
        checkCurrency(files.site, engine.shop.venueSettings),
        engine.hearsStrangers ? localized('strangers_sell') : null,
      ]
        .filter((warning) => warning !== null)
        // While two logs are in sight, the one remedy is to keep one of them.
        .filter(({ code }) => engine.otherLog === null || REMEDIES[code] === undefined)
    );
  }
}

/** Returns the site's currency, time zone, region and place: from the log, or from the site file until this kiosk has the log. */
export function getVenueSettings({ engine, files }: Pick<StatusDeps, 'engine' | 'files'>): VenueSettings {
  return engine.shop.venueSettings ?? pickVenueSettings(files.site);
}

export function listGuestLists({ engine, links }: Pick<StatusDeps, 'engine' | 'links'>): ListView[] {
  const { lists, inventory } = engine.shop;
  const { ids } = links.listKeys;
  return lists.current.map(({ draft: _, ...list }) => ({
    ...list,
    hasKey: ids.includes(list.id),
    isExpired: isListExpired(list, inventory, engine.siteTime),
  }));
}

/** Returns a warning that names the lists in use whose keys this kiosk lacks, unless a linked kiosk is about to send them. */
function findListKeysWarning({ engine, links }: Pick<StatusDeps, 'engine' | 'links'>): LocalizedMessage | null {
  // A log that is out of date may have lists that were erased since.
  if (engine.isLogOutdated) return null;
  const { shop, siteTime } = engine;
  const lists = shop.lists.current.filter(
    (list) => list.count > 0 && links.listKeys.isOutOfReach(list.id) && !isListExpired(list, shop.inventory, siteTime),
  );
  return lists.length === 0 ? null : localized('list_keys_missing', lists.map(({ name }) => name).join(', '));
}

export function describeFault({ kiosk, kind }: Fault): LocalizedMessage {
  return localized('fault', kiosk, kind);
}

/** Returns a warning if the site file and the log disagree on the currency. The name and the time zone may have been corrected since. */
export function checkCurrency({ currency }: VenueSettings, log: VenueSettings | null): LocalizedMessage | null {
  return log === null || log.currency === currency ? null : localized('site_file_differs', currency, log.currency);
}
