// @slow: it runs for seconds.

import { mkdir, readdir, readFile, rename, rm, writeFile } from 'node:fs/promises';
import { beforeEach, describe, expect, it, vi } from 'vitest';
import { AppError, appError, localized } from '../../../shared/i18n/messages';
import { tempPath } from '../../../shared/testing/folder';
import { cli } from '../../app/cli/testing/run';
import { toFailure } from '../../io/site/load';
import { AutomaticBackups, START_DELAY_MS } from './automaticBackups';
import * as backupModule from './backup';
import { BACKUPS_FOLDER } from './backupFile';
import { BACKUP_JOBS } from './backupJobs';
import { selectObsolete } from './backupRecord';
import { isEmptyMountPoint, listDrives } from './drives';
import { isEncryptedFile } from './encryptedFile';
import { createJobRunner, type JobRunner } from './jobRunner';
import { createSoldSite, saveKeyStates, useCheapKeyDerivation } from './testing/sold';

const MINUTE_MS = 60_000;
const HOUR_MS = 60 * MINUTE_MS;
const DAY_MS = 24 * HOUR_MS;

let siteFile: string;
let milestones: number | null;
let thefts: number;
let isOnline: boolean;
const listStick = async () => (await readdir(tempPath('stick', BACKUPS_FOLDER))).sort();

beforeEach(async () => {
  siteFile = await createSoldSite(tempPath('site'), tempPath('data'));
  await mkdir(tempPath('stick'));
  useCheapKeyDerivation();
  milestones = 0;
  thefts = 0;
  isOnline = true;
  vi.useFakeTimers({ toFake: ['Date', 'performance'], now: Date.UTC(2027, 0, 1) });
});

const runHere: JobRunner = async (name, argument) => {
  const result = await BACKUP_JOBS[name](argument as never);
  if (!result.ok) throw new AppError(result.said);
  return result.value as never;
};

function start(runJob = runHere) {
  const deps = { siteFile, kiosk: 1, dataFolder: tempPath('data'), runJob, flush: async () => {}, onChange() {}, log() {} };
  return new AutomaticBackups({ ...deps, countMilestones: () => milestones, countThefts: () => thefts, isOnline: () => isOnline });
}

async function startOnStick(runJob = runHere) {
  const backups = start(runJob);
  await backups.chooseTarget(tempPath('stick'));
  await backups.backUp();
  return backups;
}

/** Lets time pass, and returns whether the kiosk then attempts a backup. */
async function attemptsAfter(backups: AutomaticBackups, ms: number): Promise<boolean> {
  vi.advanceTimersByTime(ms);
  backups.tick();
  if (!backups.state.isRunning) return false;
  await backups.backUp();
  return true;
}

describe('an automatic backup', () => {
  it('is made once more at a stop, if the running one began before the shift was closed', async () => {
    const seen: (number | null)[] = [];
    let finished: Promise<void> | undefined;
    const backups = start((async (name) => {
      if (name === 'backUp' && seen.push(milestones) === 1) {
        milestones = 1;
        finished = backups.finish();
      }
      return { made: { ok: true, value: { file: `${seen.length}`, at: Date.now() } }, removed: [], isOnOwnDisk: false };
    }) as JobRunner);
    await backups.chooseTarget(tempPath('stick'));
    await backups.backUp();
    await finished;
    expect(seen).toEqual([0, 1]);
  });

  it.each(['nothing else', 'a restart', 'a failed backup', 'a backup without a majority'])(
    'is made at a stop after %s, by a single job, if it has news',
    async (past) => {
      const jobs: string[] = [];
      let isBroken = false;
      const pretend = (async (name) => {
        if (isBroken) throw appError('backup_target_missing');
        jobs.push(name);
        return { made: { ok: true, value: { file: `${jobs.length}`, at: Date.now() } }, removed: [], isOnOwnDisk: false };
      }) as JobRunner;
      const listJobsAtStop = async () => {
        jobs.length = 0;
        await backups.finish();
        return jobs;
      };
      isOnline = past !== 'a backup without a majority';
      let backups = await startOnStick(pretend);
      if (past === 'a restart') backups = start(pretend);
      isBroken = past === 'a failed backup';
      if (isBroken) await backups.backUp();
      isBroken = false;
      expect(await listJobsAtStop()).toEqual([]);
      milestones = 1;
      expect(await listJobsAtStop()).toEqual(['backUp']);
      thefts = 1;
      expect(await listJobsAtStop()).toEqual(['backUp']);
    },
  );

  it('is made when a target is chosen, after a closed shift, daily, and after the kiosk was off', async () => {
    const pretend = (async () => ({
      made: { ok: true, value: { file: `${Date.now()}`, at: Date.now() } },
      removed: [],
      isOnOwnDisk: false,
    })) as JobRunner;
    expect(await attemptsAfter(start(pretend), DAY_MS)).toBe(false);
    const backups = await startOnStick(pretend);
    expect(backups.state).toEqual({ target: tempPath('stick'), isOnOwnDisk: false, lastGoodAt: Date.now(), error: null, isRunning: false });
    expect(await attemptsAfter(backups, HOUR_MS)).toBe(false);
    milestones = 1;
    expect(await attemptsAfter(backups, 1)).toBe(true);
    expect([await attemptsAfter(backups, DAY_MS - 1), await attemptsAfter(backups, 1)]).toEqual([false, true]);
    expect(await attemptsAfter(start(pretend), START_DELAY_MS)).toBe(false);
    milestones = 2;
    const restarted = start(pretend);
    expect([await attemptsAfter(restarted, 1), await attemptsAfter(restarted, START_DELAY_MS)]).toEqual([false, true]);
    vi.setSystemTime(Date.now() - 365 * DAY_MS);
    expect([await attemptsAfter(restarted, 1), await attemptsAfter(restarted, 1)]).toEqual([true, false]);
  });

  it('is made again when a kiosk that made it while cut off is back online', async () => {
    isOnline = false;
    const backups = await startOnStick();
    expect(await attemptsAfter(backups, HOUR_MS)).toBe(false);
    isOnline = true;
    expect([await attemptsAfter(backups, 1), await attemptsAfter(backups, 1)]).toEqual([true, false]);
  });

  it('follows each theft that a kiosk learns of while it is cut off', async () => {
    isOnline = false;
    const backups = await startOnStick();
    for (thefts of [1, 2]) expect([await attemptsAfter(backups, 1), await attemptsAfter(backups, 1)]).toEqual([true, false]);
  });

  it('is still made by a kiosk that knows that it is retired', async () => {
    await saveKeyStates(tempPath('site'), 1, { 1: 'retired' });
    expect((await startOnStick()).state).toMatchObject({ lastGoodAt: Date.now(), error: null });
  });

  it('is encrypted with the backup code, and replaces only its own old files', async () => {
    const backups = await startOnStick();
    const [first] = await listStick();
    const file = tempPath('stick', BACKUPS_FOLDER, first!);
    expect(await isEncryptedFile(file)).toBe(true);
    expect(await cli('audit', file, '--site', siteFile)).toMatchObject({ status: 0 });
    const foreignFiles = [
      'notes',
      'one-2020-01-01T00-00-00-000Z-kiosk-1.backup',
      'one-2027-01-01T00-00-00-000Z-kiosk-2.backup.new',
      'one-north-2027-01-01T00-00-00-000Z-kiosk-1.backup.new',
    ];
    for (const name of [...foreignFiles, `${first}.new`]) await writeFile(tempPath('stick', BACKUPS_FOLDER, name), 'x');
    milestones = 1;
    await attemptsAfter(backups, HOUR_MS);
    for (let day = 0; day < 3; day += 1) await attemptsAfter(backups, DAY_MS);
    const ownFiles = [1, 2, 3, 4].map((day) => `one-2027-01-0${day}T01-00-00-000Z-kiosk-1.backup`);
    expect(await listStick()).toEqual([...foreignFiles, ...ownFiles].sort());
  });

  it('fails soon after its stick is unplugged, although none is due', async () => {
    const backups = await startOnStick();
    await rename(tempPath('stick'), tempPath('pocket'));
    vi.advanceTimersByTime(MINUTE_MS);
    backups.tick();
    await expect.poll(() => backups.state.error?.code).toBe('backup_target_missing');
  });

  it('does not go to the mount point of an unplugged stick, and follows when the stick returns', async () => {
    const backups = await startOnStick();
    const { lastGoodAt } = backups.state;
    await rename(tempPath('stick'), tempPath('pocket'));
    await mkdir(tempPath('stick'));
    await attemptsAfter(backups, DAY_MS);
    expect(backups.state).toMatchObject({ lastGoodAt, error: { code: 'backup_target_missing' } });
    expect(await readdir(tempPath('stick'))).toEqual([]);
    expect([await listDrives([tempPath()]), await isEmptyMountPoint(tempPath('stick'), [tempPath()])]).toEqual([[], true]);
    await rm(tempPath('stick'), { recursive: true });
    await expect(backups.chooseTarget(tempPath('stick'))).rejects.toMatchObject({ said: { code: 'backup_folder_unknown' } });
    await rename(tempPath('pocket'), tempPath('stick'));
    expect([await attemptsAfter(backups, 1), await attemptsAfter(backups, MINUTE_MS)]).toEqual([false, true]);
    expect(backups.state).toMatchObject({ lastGoodAt: Date.now(), error: null });
  });

  it('makes room on a full target, but never deletes the last good one', async () => {
    const backups = await startOnStick();
    for (let day = 0; day < 2; day += 1) await attemptsAfter(backups, DAY_MS);
    const [, second, third] = await listStick();
    const full = toFailure(backupModule.describeTargetError({ code: 'ENOSPC' }));
    const write = vi.spyOn(backupModule, 'writeBackup').mockResolvedValueOnce(full);
    await attemptsAfter(backups, DAY_MS);
    const afterThinning = await listStick();
    expect(afterThinning).toEqual([second, third, expect.any(String)]);
    write.mockResolvedValue(full);
    await attemptsAfter(backups, DAY_MS);
    expect(backups.state.error).toEqual(localized('backup_target_full'));
    expect(await listStick()).toEqual(afterThinning.slice(-1));
  });

  it('does not count if another whole and signed backup of the same log reads back in its place', async () => {
    const { writeBackup } = backupModule;
    vi.spyOn(backupModule, 'writeBackup').mockImplementation(async (location, file, code) => {
      const result = await writeBackup(location, file, code);
      vi.setSystemTime(Date.now() + 1);
      await writeBackup(location, file, code);
      return result;
    });
    expect((await startOnStick()).state).toMatchObject({ lastGoodAt: null, error: { code: 'backup_read_back_wrong' } });
  });

  it('does not count if it reads back differently', async () => {
    const { writeBackup } = backupModule;
    vi.spyOn(backupModule, 'writeBackup').mockImplementation(async (location, file, code) => {
      const result = await writeBackup(location, file, code);
      await writeFile(file, (await readFile(file)).subarray(0, -1));
      return result;
    });
    expect((await startOnStick()).state).toMatchObject({ lastGoodAt: null, error: { code: 'backup_read_back_wrong' } });
    expect(await listStick()).toEqual([]);
  });

  it('fails within a minute on a drive that hangs, and is made once the drive responds again', async () => {
    let isHanging = false;
    const backups = await startOnStick(async (name, argument, limitMs) => {
      if (!isHanging) return runHere(name, argument, limitMs);
      vi.advanceTimersByTime(limitMs);
      throw appError('backup_target_silent');
    });
    isHanging = true;
    const startedAt = Date.now();
    await backups.backUp();
    expect(backups.state.error).toEqual(localized('backup_target_silent'));
    expect(Date.now() - startedAt).toBeLessThanOrEqual(MINUTE_MS);
    isHanging = false;
    await attemptsAfter(backups, HOUR_MS);
    expect(backups.state).toMatchObject({ lastGoodAt: Date.now(), error: null });
  });

  it('is given up if its process hangs or crashes, and does not hold up the end of the kiosk', async () => {
    const runScript = (script: string) => createJobRunner([process.execPath, '-e', script, '--']);
    const hang = runScript('setInterval(() => {}, 1_000)');
    await expect(hang('drives', null, 100)).rejects.toMatchObject({ said: { code: 'backup_target_silent' } });
    await expect(runScript('process.exit(7)')('drives', null, MINUTE_MS)).rejects.toMatchObject({ said: localized('backup_crashed', '7') });
    const backups = start((name, ...rest) => (name === 'prepare' ? runHere : hang)(name, ...rest));
    await backups.chooseTarget(tempPath('stick'));
    await backups.abort();
    expect(backups.state).toMatchObject({ isRunning: false, error: null });
  });
});

describe('thinning', () => {
  /** Makes a backup at each of the times, thins after each one, and returns the times of those that are left. */
  function keep(times: readonly number[]): readonly number[] {
    let kept: readonly { file: string; at: number }[] = [];
    for (const at of times) {
      const all = [...kept, { file: `${at}`, at }];
      const obsolete = selectObsolete(all);
      kept = all.filter((backup) => !obsolete.includes(backup));
      expect(kept.at(-1)!.at).toBe(at);
    }
    return kept.map(({ at }) => at);
  }
  const fourADay = (from: number, to: number) => Array.from({ length: 4 * (to - from) }, (_, index) => (from + index / 4) * DAY_MS);
  const countIn = (times: readonly number[], from: number, to: number) =>
    times.filter((at) => at >= from * DAY_MS && at < to * DAY_MS).length;

  it('keeps all backups of three days, then one a day for two weeks, then one a week', () => {
    const kept = keep(fourADay(0, 70));
    expect([countIn(kept, 67, 70), countIn(kept, 56, 67), countIn(kept, 0, 56)]).toEqual([12, 11, 8]);
  });

  it.each([1_000, -1_000])('keeps the recent backups if the clock jumps by %i days, and later thins the misdated ones', (days) => {
    const times = [...fourADay(0, 70), ...fourADay(70 + days, 71 + days)];
    expect([countIn(keep(times), 68, 70), countIn(keep(times), 57, 68)]).toEqual([8, 11]);
    expect(countIn(keep([...times, ...fourADay(71, 75)]), 70 + days, 71 + days)).toBe(1);
  });
});
