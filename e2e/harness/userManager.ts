import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync } from 'node:fs';
import { mkdir, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { execOutput } from './process';

const SYSTEMD = '/lib/systemd/systemd';
const START_TIMEOUT_MS = 20_000;

/** Returns the reason why a user instance of systemd can't run here, or null if it can. */
export function whyNoUserSystemd(): string | null {
  if (!existsSync(SYSTEMD)) return 'there is no systemd here';
  return process.getuid?.() === 0 ? null : 'only root can run a systemd of its own for the test';
}

/** A private `systemd --user` instance, which also works on a machine that was not booted with systemd. */
export class UserSystemd {
  private constructor(
    /** Value for XDG_RUNTIME_DIR. */
    readonly folder: string,
    private readonly child: ChildProcess,
  ) {}

  static async start(folder: string): Promise<UserSystemd> {
    await mkdir(folder, { mode: 0o700 });
    // Fake /run/systemd/system: systemd requires this folder, which only exists on a machine that was booted with systemd.
    const script = `mount -t tmpfs tmpfs /run/systemd && mkdir /run/systemd/system && exec ${SYSTEMD} --user`;
    const env = { ...process.env, XDG_RUNTIME_DIR: folder, HOME: folder };
    const child = spawn('unshare', ['--mount', 'sh', '-c', script], { env, stdio: 'ignore' });
    const manager = new UserSystemd(folder, child);
    const deadline = Date.now() + START_TIMEOUT_MS;
    while (!existsSync(path.join(folder, 'systemd/private'))) {
      if (child.exitCode !== null || Date.now() > deadline) throw new Error('the systemd of the test did not start');
      await new Promise((resolve) => setTimeout(resolve, 20));
    }
    return manager;
  }

  async readProperty(unit: string, name: string): Promise<string> {
    return (await this.systemctl('show', unit, '--property', name, '--value')).trim();
  }

  async run(unit: string, text: string): Promise<void> {
    const folder = path.join(this.folder, 'systemd/user');
    await mkdir(folder, { recursive: true });
    await writeFile(path.join(folder, unit), text);
    await this.systemctl('daemon-reload');
    await this.systemctl('start', unit);
  }

  async stop(): Promise<void> {
    const ended = once(this.child, 'exit');
    this.child.kill('SIGTERM');
    await ended;
  }

  private systemctl(...args: readonly string[]): Promise<string> {
    return execOutput('env', `XDG_RUNTIME_DIR=${this.folder}`, 'systemctl', '--user', ...args);
  }
}
