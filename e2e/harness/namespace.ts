import { type ChildProcessByStdio, spawn } from 'node:child_process';
import { once } from 'node:events';
import path from 'node:path';
import type { Readable, Writable } from 'node:stream';
import { type Command, execOutput } from './process';

/**
 * A Linux mount namespace, optionally with a network namespace. An idle process keeps it alive until `close` is called or the test
 * process dies, so that nothing is left behind on the machine.
 */
export class Namespace {
  private constructor(
    private readonly holder: ChildProcessByStdio<Writable, Readable, null>,
    private readonly flags: readonly string[],
  ) {}

  /** Returns a new namespace, or the reason why this machine can't create one. */
  static async open({ network = false } = {}): Promise<Namespace | string> {
    if (process.platform !== 'linux' || process.getuid?.() !== 0) return 'needs root on Linux, to create namespaces';
    const flags = network ? ['--mount', '--net'] : ['--mount'];
    const holder = spawn('unshare', [...flags, '--propagation', 'private', 'sh', '-c', 'echo ready; exec cat'], {
      stdio: ['pipe', 'pipe', 'ignore'],
    });
    const isReady = await new Promise<boolean>((resolve) => {
      holder.once('error', () => resolve(false)).once('close', () => resolve(false));
      holder.stdout.once('data', () => resolve(true));
    });
    return isReady ? new Namespace(holder, flags) : `needs namespaces, but unshare ${flags.join(' ')} fails here`;
  }

  get pid(): number {
    return this.holder.pid!;
  }

  /** The command prefix that runs a program in the namespace. */
  get commandPrefix(): Command {
    return ['nsenter', `--target=${this.pid}`, ...this.flags, '--'];
  }

  /** Returns the path under which a file in the namespace is visible from outside. */
  toHostPath(file: string): string {
    return path.join(`/proc/${this.pid}/root`, file);
  }

  /** Runs a shell script in the namespace, with `args` as $1, $2 and so on. Throws if one of its commands fails. */
  async run(script: string, ...args: readonly string[]): Promise<void> {
    await execOutput(...this.commandPrefix, 'bash', '-eu', '-c', script, 'bash', ...args);
  }

  async close(): Promise<void> {
    if (this.holder.exitCode !== null || this.holder.signalCode !== null) return;
    const closed = once(this.holder, 'close');
    this.holder.stdin.end();
    await closed;
  }
}
