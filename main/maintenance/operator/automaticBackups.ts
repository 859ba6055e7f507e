import type { Drive } from '../../../shared/api/backups';
import type { Progress } from '../../../shared/api/progress';
import type { KioskId } from '../../../shared/ballot';
import type { BackupState } from '../../../shared/commands/site/backups';
import { DAY_MS, MINUTE_MS } from '../../../shared/constants';
import { AppError, describeError, type LocalizedMessage, type MessageCode, toEnglish } from '../../../shared/i18n/messages';
import { writeDurably } from '../../io/storage/files';
import { SerialQueue } from '../../lib/serialQueue';
import { type BackupRecord, backupRecordFile, readBackupRecord } from './backupRecord';
import { mayHaveDrives } from './drives';
import type { JobRunner } from './jobRunner';

/** How long a kiosk waits after starting before it makes a backup. This gives it time to catch up with the others. */
export const START_DELAY_MS = MINUTE_MS / 2;
/** The time limit for writing and verifying a backup. */
const BACKUP_TIMEOUT_MS = 30 * MINUTE_MS;
/** The time limit for the test write before each backup. The test detects a hung drive without waiting for `BACKUP_TIMEOUT_MS`. */
const PROBE_TIMEOUT_MS = MINUTE_MS;
/** The time limit for interactive jobs, where a manager is waiting for the result. */
const INTERACTIVE_TIMEOUT_MS = 20_000;
/**
 * The delay before a failed backup is retried. It is long, because an attempt reads the whole history. A missing USB stick is retried
 * sooner, because looking for it is cheap.
 */
const RETRY_MS = 15 * MINUTE_MS;
const RETRY_MS_BY_CODE: Partial<Record<MessageCode, number>> = { backup_target_missing: MINUTE_MS, backup_target_silent: 60 * MINUTE_MS };
/** How often a kiosk looks for its drive between backups. */
const LOOK_INTERVAL_MS = MINUTE_MS;
/** The maximum number of backups in the `BackupRecord`. Older ones are forgotten, as they are probably on USB sticks no longer in use. */
const RECORDED_BACKUPS_MAX = 2_000;

export interface AutomaticBackupsDeps {
  readonly siteFile: string;
  readonly kiosk: KioskId;
  readonly dataFolder: string;
  /** Returns the number of closed shifts plus that of epochs, or null while this kiosk has no log. */
  readonly countMilestones: () => number | null;
  /** Returns how many kiosks this one knows as stolen. Without a majority, the log does not have them. */
  readonly countThefts: () => number;
  /** Reports whether this kiosk is connected to a majority, which means that it receives the other kiosks' sales. */
  readonly isOnline: () => boolean;
  /** Flushes the newest log entries to the data folder, so that the backup job can read them. */
  readonly flush: () => Promise<void>;
  readonly runJob: JobRunner;
  readonly onChange: () => void;
  readonly log: (line: string) => void;
}

/**
 * Schedules a kiosk's backups. A backup is made daily, after each closed shift, and after each epoch, because a restore would otherwise
 * forget a theft or a new kiosk. If the kiosk was offline during a backup, another one is made when it is back online. All access to the
 * backup drive happens in child processes (see `BACKUP_JOBS`).
 */
export class AutomaticBackups {
  private readonly file: string;
  private record: BackupRecord;
  /** The milestones in the last good backup. Unlike `record.milestones`, it also counts those of a backup that was made offline. */
  private savedMilestones: number | null;
  private error: LocalizedMessage | null = null;
  private activeBackup: { readonly controller: AbortController; readonly done: Promise<void> } | null = null;
  /** The earliest time of the next attempt, by the monotonic clock. */
  private notBefore = performance.now() + START_DELAY_MS;
  private nextLookAt = 0;
  private activeLook: AbortController | null = null;
  private readonly saveQueue = new SerialQueue();
  /** How far the running backup has come. It is not in `state`, which is sent to the page at each change. */
  progress: Progress | null = null;

  constructor(private readonly deps: AutomaticBackupsDeps) {
    this.file = backupRecordFile(deps.siteFile, deps.kiosk);
    this.record = readBackupRecord(this.file, deps.log);
    this.savedMilestones = this.record.milestones;
  }

  get state(): BackupState {
    const { target, isOnOwnDisk, good } = this.record;
    return { target, isOnOwnDisk, lastGoodAt: good.at(-1)?.at ?? null, error: this.error, isRunning: this.activeBackup !== null };
  }

  /** Starts a backup if one is due. Call it regularly. */
  tick(): void {
    const milestones = this.deps.countMilestones();
    if (milestones === null || performance.now() < this.notBefore) return;
    // Use the absolute difference: if the last backup is dated in the future, the clock has been set back and the backup's real age is
    // unknown.
    const isOld = Math.abs(Date.now() - (this.state.lastGoodAt ?? 0)) >= DAY_MS;
    const lacksNews = this.record.milestones === null ? this.deps.isOnline() : milestones !== this.record.milestones;
    if (isOld || lacksNews || this.deps.countThefts() !== this.record.thefts || this.error !== null) void this.backUp();
    else void this.lookForDrive();
  }

  /** Starts a backup if the drive seems to be gone. It fails and says why, so nobody relies on a drive that was unplugged hours ago. */
  private async lookForDrive(): Promise<void> {
    const { target } = this.record;
    if (target === null || this.activeBackup !== null || this.activeLook !== null || performance.now() < this.nextLookAt) return;
    this.activeLook = new AbortController();
    const { signal } = this.activeLook;
    await this.deps
      .runJob('probe', { target, onlyLooks: true }, PROBE_TIMEOUT_MS, signal)
      .catch(() => (signal.aborted ? undefined : this.backUp()));
    this.activeLook = null;
    this.nextLookAt = performance.now() + LOOK_INTERVAL_MS;
  }

  /** Lists the mounted drives. @throws AppError if the job crashes or hangs */
  async listDrives(): Promise<readonly Drive[]> {
    return (await mayHaveDrives()) ? this.deps.runJob('drives', null, INTERACTIVE_TIMEOUT_MS) : [];
  }

  /** Copies a file to a drive under `name`, and returns the path of the copy. @throws AppError if that fails, or the drive hangs */
  copyToDrive(file: string, drive: Drive, name: string): Promise<string> {
    return this.deps.runJob('copy', { file, drive, name }, INTERACTIVE_TIMEOUT_MS);
  }

  /**
   * Makes `target` the drive or folder for all later backups, and starts the first one.
   * @throws AppError if `target` can't be used. The previous target is then kept
   */
  async chooseTarget(target: string): Promise<void> {
    const { isOnOwnDisk } = await this.deps.runJob('prepare', { target, data: this.deps.dataFolder }, INTERACTIVE_TIMEOUT_MS);
    await this.abort();
    await this.save({ ...this.record, target, isOnOwnDisk, milestones: null });
    this.savedMilestones = null;
    this.error = null;
    void this.backUp();
  }

  /**
   * Starts a backup, unless one is already running or no target has been chosen. Resolves when the running backup has ended. The outcome is
   * then in `state`.
   */
  backUp({ probesDrive } = { probesDrive: true }): Promise<void> {
    const { target } = this.record;
    if (this.activeBackup === null && target !== null) {
      const controller = new AbortController();
      const done = this.attempt(target, probesDrive, controller.signal).finally(() => {
        this.activeBackup = null;
        this.progress = null;
        this.deps.onChange();
      });
      this.activeBackup = { controller, done };
      this.deps.onChange();
    }
    return this.activeBackup?.done ?? Promise.resolve();
  }

  /**
   * Makes a backup if the last one lacks a milestone or a theft, and resolves once no backup is running. A kiosk calls this before it stops.
   * There is no later chance, so it waits neither for `notBefore` nor for a majority.
   */
  async finish(): Promise<void> {
    // A backup that is already running may have read the history before the last shift was closed.
    await this.activeBackup?.done;
    const milestones = this.deps.countMilestones();
    const lacksNews = milestones !== this.savedMilestones || this.deps.countThefts() !== this.record.thefts;
    // The stop has its own time limit for a drive that hangs, and the probe's process would use up much of it.
    if (milestones !== null && lacksNews) await this.backUp({ probesDrive: false });
  }

  /** Aborts the running backup, if any, and resolves once it has ended. An aborted backup does not count as failed. */
  async abort(): Promise<void> {
    this.activeLook?.abort();
    this.activeBackup?.controller.abort();
    await this.activeBackup?.done;
  }

  private async attempt(target: string, probesDrive: boolean, signal: AbortSignal): Promise<void> {
    const { siteFile: site, kiosk, dataFolder: data, log } = this.deps;
    try {
      if (probesDrive) await this.deps.runJob('probe', { target }, PROBE_TIMEOUT_MS, signal);
      const ownMilestones = this.deps.countMilestones();
      const milestones = this.deps.isOnline() ? ownMilestones : null;
      const thefts = this.deps.countThefts();
      await this.deps.flush();
      const params = { site, kiosk, data, target, now: Date.now() };
      const { made, removed, removalError } = await this.deps.runJob('backUp', params, BACKUP_TIMEOUT_MS, signal, (progress) => {
        this.progress = progress;
      });
      if (removalError !== undefined) log(`an old backup can't be deleted: ${removalError}`);
      const good = this.record.good.filter(({ file }) => !removed.includes(file));
      if (!made.ok) {
        if (removed.length > 0) await this.save({ ...this.record, good });
        throw new AppError(made.said);
      }
      await this.save({ ...this.record, good: [...good, made.value].slice(-RECORDED_BACKUPS_MAX), milestones, thefts });
      this.savedMilestones = ownMilestones;
      this.error = null;
      this.notBefore = 0;
      this.nextLookAt = performance.now() + LOOK_INTERVAL_MS;
      log(`made and verified the backup ${made.value.file}`);
    } catch (error) {
      if (signal.aborted) return;
      const said = describeError(error);
      if (said.code !== this.error?.code) log(`no backup was made in ${target}: ${toEnglish(said)}`);
      this.error = said;
      this.notBefore = performance.now() + (RETRY_MS_BY_CODE[said.code] ?? RETRY_MS);
    }
  }

  private save(record: BackupRecord): Promise<void> {
    this.record = record;
    return this.saveQueue.run(() => writeDurably(this.file, JSON.stringify(record)));
  }
}
