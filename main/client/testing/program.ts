import { type ChildProcessWithoutNullStreams, spawn } from 'node:child_process';
import { once } from 'node:events';
import { builtProgramPath } from '../../../scripts/setup/paths.mjs';
import type { Response } from '../../../shared/api/responses';

export type NumberedResponse = Response & { readonly line: number };

export interface ProgramRun {
  readonly status: number;
  readonly stdout: string;
  readonly stderr: string;
}

/** A process of the built client. The test writes its input and reads its output line by line. */
export class ClientProcess {
  private stdout = '';
  private stderr = '';
  private readonly child: ChildProcessWithoutNullStreams;
  private readonly closed: Promise<unknown[]>;

  constructor(args: readonly string[], environment: Readonly<Record<string, string>> = {}) {
    this.child = spawn(process.execPath, [builtProgramPath('cli'), 'client', ...args], {
      env: { ...process.env, INIT_CWD: process.cwd(), ...environment },
    });
    this.closed = once(this.child, 'close');
    this.child.stdout.setEncoding('utf8').on('data', (text: string) => {
      this.stdout += text;
    });
    this.child.stderr.setEncoding('utf8').on('data', (text: string) => {
      this.stderr += text;
    });
  }

  type(line: string): void {
    this.child.stdin.write(`${line}\n`);
  }

  /** Resolves with the first `count` lines of standard output once they have arrived. */
  async waitForLines(count: number): Promise<readonly string[]> {
    while (this.stdout.split('\n').length <= count) await Promise.race([once(this.child.stdout, 'data'), this.closed]);
    return this.stdout.split('\n').slice(0, count);
  }

  async end(): Promise<ProgramRun> {
    this.child.stdin.end();
    const [status] = (await this.closed) as [number];
    return { status, stdout: this.stdout, stderr: this.stderr };
  }

  kill(): void {
    this.child.kill('SIGKILL');
  }
}

export function parseResponses({ stdout }: { readonly stdout: string }): NumberedResponse[] {
  return stdout
    .split('\n')
    .filter((line) => line !== '')
    .map((line) => JSON.parse(line) as NumberedResponse);
}
