import path from 'node:path';
import type { Progress } from '../../../shared/api/progress';
import { MINUTE_MS } from '../../../shared/constants';
import { AppError, appError } from '../../../shared/i18n/messages';
import type { Result } from '../../io/site/load';
import { LineProcess } from '../../lib/childProcess';
import { TimeoutError } from '../../lib/timeout';
import type { BackupJobs } from './backupJobs';

/** A process waits this long for another job. The look for the backup drive comes sooner, so one process serves all looks. */
export const IDLE_MS = 10 * MINUTE_MS;

type JobValue<Name extends keyof BackupJobs> = Extract<Awaited<ReturnType<BackupJobs[Name]>>, { ok: true }>['value'];

/**
 * Runs one of `BACKUP_JOBS`, and resolves with the value of its result.
 * @throws AppError if the job fails, crashes, is aborted, or takes longer than `timeoutMs`
 */
export type JobRunner = <Name extends keyof BackupJobs>(
  name: Name,
  argument: Parameters<BackupJobs[Name]>[0],
  timeoutMs: number,
  signal?: AbortSignal,
  onProgress?: (progress: Progress | null) => void,
) => Promise<JobValue<Name>>;

/** What a process prints about a job. The result comes last. With `takesMore`, the process then reads another job from its input. */
export type JobLine = { readonly progress: Progress | null } | (Result<unknown> & { readonly takesMore?: boolean });

/**
 * Returns a `JobRunner` that runs jobs in child processes, one at a time in each, so that a job that hangs holds up no other. Electron takes
 * most of a second to start, so one process is kept for the next job. The argument is the command line that starts this program's CLI.
 */
export function createJobRunner([program, ...args]: readonly string[] = getCliCommand()): JobRunner {
  let idle: { readonly child: LineProcess; readonly timer: NodeJS.Timeout } | null = null;
  const takeIdle = () => {
    const child = idle?.child;
    clearTimeout(idle?.timer);
    idle = null;
    return child?.isRunning ? child : undefined;
  };
  return async (name, argument, timeoutMs, signal, onProgress) => {
    const job = JSON.stringify([name, argument]);
    // A backup lowers its priority for good, and needs much memory, so it has a process of its own.
    const kept = name === 'backUp' ? undefined : takeIdle();
    kept?.writeLine(job);
    const child = kept ?? new LineProcess(program!, [...args, 'backup', '--job', job]);
    const toAnswer = (text: string) => {
      // Electron may print lines of its own.
      const line = text.startsWith('{') ? (JSON.parse(text) as JobLine) : undefined;
      if (line === undefined || 'ok' in line) return line;
      onProgress?.(line.progress);
      return undefined;
    };
    const answer = await child.readAnswer(toAnswer, timeoutMs, signal).catch(rethrowForUser);
    if (answer.takesMore && idle === null) idle = { child, timer: setTimeout(() => takeIdle()?.end(), IDLE_MS).unref() };
    else child.end();
    if (!answer.ok) throw new AppError(answer.said);
    return answer.value as JobValue<typeof name>;
  };
}

function rethrowForUser(error: NodeJS.ErrnoException): never {
  throw error instanceof TimeoutError ? appError('backup_target_silent') : appError('backup_crashed', `${error.code}`);
}

/** Returns the command line that starts this program's CLI. A packaged Electron app can't run as plain Node, so it is passed `--tool`. */
function getCliCommand(): readonly string[] {
  const [, script = ''] = process.argv;
  if (process.versions.electron === undefined) return [process.execPath, script];
  // In a source checkout, Electron must be given the app's root folder, which is derived from the script's path (out/main/worker.js).
  // Chromium's sandbox may not work in a checkout, so turn it off. That is safe, because the CLI opens no page.
  const checkout = /^electron/i.test(path.basename(process.execPath)) ? [path.resolve(script, '../../..'), '--no-sandbox'] : [];
  return [process.execPath, ...checkout, '--ozone-platform=headless', '--disable-gpu', '--log-level=3', '--tool'];
}
