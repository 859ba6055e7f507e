import { createReadStream } from 'node:fs';
import os from 'node:os';
import { createInterface } from 'node:readline';
import { getProgress } from '../../lib/tasks';
import { BACKUP_JOBS, type BackupJobs } from '../../maintenance/operator/backupJobs';
import { DRIVE_TIMEOUT_MS } from '../../maintenance/operator/drives';
import type { JobLine } from '../../maintenance/operator/jobRunner';
import { print } from './command';

/** A slower job may have given up on a drive, and left one of this process's few I/O threads stuck on it. */
const QUICK_JOB_MS = DRIVE_TIMEOUT_MS / 2;
const PROGRESS_INTERVAL_MS = 500;

/**
 * The hidden `backup --job`, with which a kiosk runs `BACKUP_JOBS` in a child process. The first job is the option's value, and each line of
 * the input is another.
 */
export async function serveJobs(firstJob: string): Promise<void> {
  // A backup is finished even if its kiosk has died, and no longer reads the progress.
  process.stdout.on('error', () => undefined);
  if (!(await runJob(firstJob))) return;
  // On Windows, Electron's `process.stdin` is always empty.
  const input = process.platform === 'win32' && 'electron' in process.versions ? createReadStream('', { fd: 0 }) : process.stdin;
  for await (const job of createInterface({ input })) if (!(await runJob(job))) return;
}

/** Prints the result of a job as JSON, and returns whether this process can take another. */
async function runJob(json: string): Promise<boolean> {
  const [name, argument] = JSON.parse(json) as [keyof BackupJobs, never];
  // Lower the priority of a backup so that it does not slow down sales, but not so far that it starves on a busy machine. The other jobs
  // keep their priority, because a manager is waiting for them.
  const { PRIORITY_BELOW_NORMAL } = os.constants.priority;
  if (name === 'backUp' && os.getPriority() < PRIORITY_BELOW_NORMAL) os.setPriority(PRIORITY_BELOW_NORMAL);
  const startedAt = performance.now();
  const reporter = setInterval(() => print(JSON.stringify({ progress: getProgress() } satisfies JobLine)), PROGRESS_INTERVAL_MS);
  const result = await BACKUP_JOBS[name](argument).finally(() => clearInterval(reporter));
  const takesMore = name !== 'backUp' && performance.now() - startedAt < QUICK_JOB_MS;
  print(JSON.stringify({ ...result, takesMore } satisfies JobLine));
  return takesMore;
}
