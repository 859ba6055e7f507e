import { expect, vi } from 'vitest';
import { OPERATOR_COMMANDS, runCli } from '../program';

export interface CliRun {
  readonly status: number;
  /** The captured standard output. */
  readonly stdout: string;
  /** The captured standard error. */
  readonly stderr: string;
}

/** Runs a command line in this process, for example `cli('site', 'check', folder)`. Two calls must not overlap. */
export function cli(...args: readonly string[]): Promise<CliRun> {
  return capture(() => runCli(OPERATOR_COMMANDS, args));
}

/** Runs a program that returns its exit status, and collects what it writes to standard output and standard error. */
export async function capture(program: () => Promise<number>): Promise<CliRun> {
  const spies = [process.stdout, process.stderr].map((stream) => vi.spyOn(stream, 'write').mockReturnValue(true));
  // Keep the client's handler for a closed pipe from piling up on the real stream.
  const listenSpy = vi.spyOn(process.stdout, 'on').mockReturnThis();
  try {
    const status = await program();
    const [stdout = '', stderr = ''] = spies.map((spy) => spy.mock.calls.map(([text]) => text).join(''));
    return { status, stdout, stderr };
  } finally {
    for (const spy of [...spies, listenSpy]) spy.mockRestore();
    process.exitCode = 0;
  }
}

/** Matches a run that exits with status 1, and whose standard error contains or matches `message`. */
export function failure(message: string | RegExp): Partial<CliRun> {
  return { status: 1, stderr: typeof message === 'string' ? expect.stringContaining(message) : expect.stringMatching(message) };
}
