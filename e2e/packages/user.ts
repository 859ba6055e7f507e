import { randomBytes } from 'node:crypto';
import { existsSync } from 'node:fs';
import { readdir, readFile, readlink } from 'node:fs/promises';
import path from 'node:path';
import { expect } from '@playwright/test';
import { startDisplay } from '../../scripts/start/display.mjs';
import { execOutput, TestProcess } from '../harness/process';

/** Returns the reason why no user can be created here, or null if one can. */
export function whyNoUser(): string | null {
  if (process.platform !== 'linux') return 'users are made for tests on Linux only';
  return process.getuid?.() === 0 ? null : 'only root can make a user for the test';
}

export function whyNoWayland(): string | null {
  return existsSync('/usr/bin/weston') ? null : 'weston is not installed';
}

/** A normal user of this machine, created for a test and deleted by it. */
export class TemporaryUser {
  private constructor(
    readonly name: string,
    readonly uid: number,
    readonly home: string,
  ) {}

  static async create(): Promise<TemporaryUser> {
    const name = `qk-${randomBytes(4).toString('hex')}`;
    const home = `/tmp/${name}`;
    await execOutput('useradd', '--create-home', '--home-dir', home, '--shell', '/bin/sh', '--user-group', name);
    return new TemporaryUser(name, Number(await execOutput('id', '-u', name)), home);
  }

  wrapCommand(program: string, args: readonly string[], environment: Readonly<Record<string, string>> = {}): readonly string[] {
    const variables = Object.entries({ HOME: this.home, USER: this.name, LOGNAME: this.name, ...environment });
    const setpriv = ['setpriv', `--reuid=${this.uid}`, `--regid=${this.name}`, '--init-groups'];
    const env = ['env', '-u', 'XDG_RUNTIME_DIR', ...variables.map(([key, value]) => `${key}=${value}`)];
    return [...setpriv, ...env, program, ...args];
  }

  /** Starts a virtual display as this user, who can't connect to the displays of others. It ends when the user is deleted. */
  async startDisplay(): Promise<string> {
    return (await startDisplay({ size: '1280x800', wrapper: this.wrapCommand('env', []) })).name;
  }

  /** Starts a Wayland compositor without a screen, and returns the environment of its session. It ends when the user is deleted. */
  async startWayland(): Promise<Readonly<Record<string, string>>> {
    const session = this.waylandSession;
    await execOutput('install', '-d', '-m', '700', '-o', this.name, session.XDG_RUNTIME_DIR);
    const options = ['--backend=headless-backend.so', '--use-pixman', '--width=1280', '--height=800', '--idle-time=0', '--debug'];
    const weston = new TestProcess(this.wrapCommand('weston', [...options, `--socket=${session.WAYLAND_DISPLAY}`], session));
    const isListening = () => existsSync(path.join(session.XDG_RUNTIME_DIR, session.WAYLAND_DISPLAY));
    await expect.poll(() => isListening() || weston.stderr, { intervals: [100] }).toBe(true);
    return session;
  }

  /** Returns the titles of the windows that the Wayland compositor shows. */
  async listWaylandWindows(): Promise<readonly string[]> {
    const [program, ...args] = this.wrapCommand('weston-debug', ['scene-graph'], this.waylandSession);
    return [...(await execOutput(program!, ...args)).matchAll(/top-level window '(.*?)'/g)].map(([, title]) => title!);
  }

  private get waylandSession() {
    return { XDG_SESSION_TYPE: 'wayland', XDG_RUNTIME_DIR: path.join(this.home, 'run'), WAYLAND_DISPLAY: 'wayland-1' };
  }

  async chown(folder: string): Promise<void> {
    await execOutput('chown', '-R', `${this.name}:${this.name}`, folder);
  }

  /** Ends all processes of the user, and deletes the user with all files. */
  async remove(): Promise<void> {
    await this.endAll();
    await execOutput('userdel', '--remove', this.name).catch(async () => {
      // A process of the user was still exiting, so try again.
      await this.endAll();
      await execOutput('userdel', '--remove', '--force', this.name);
    });
  }

  private async endAll(): Promise<void> {
    for (let remaining = await this.processes(); remaining.length > 0; remaining = await this.processes()) {
      for (const { pid } of remaining) {
        try {
          process.kill(pid, 'SIGKILL');
        } catch {
          // The process has already exited.
        }
      }
      await new Promise((resolve) => setTimeout(resolve, 20));
    }
  }

  async processes(): Promise<readonly ProcessInfo[]> {
    const processes = await Promise.all(
      (await readdir('/proc')).filter((name) => /^\d+$/.test(name)).map((name) => readProcess(Number(name))),
    );
    return processes.filter((info): info is ProcessInfo => info !== null && info.uid === this.uid);
  }
}

export interface ProcessInfo {
  readonly pid: number;
  readonly uid: number;
  readonly command: readonly string[];
  /** The seccomp mode, which is 2 if system calls are filtered. */
  readonly seccomp: number;
  readonly noNewPrivileges: boolean;
  readonly userNamespace: string;
}

/** Reads a process's details from /proc. Returns null if it has exited or is a zombie. */
async function readProcess(pid: number): Promise<ProcessInfo | null> {
  try {
    const [status, command] = await Promise.all([readFile(`/proc/${pid}/status`, 'utf8'), readFile(`/proc/${pid}/cmdline`, 'utf8')]);
    const field = (name: string) => new RegExp(`^${name}:\\s+(\\S+)`, 'm').exec(status)?.[1] ?? '';
    if (['Z', 'X'].includes(field('State'))) return null;
    return {
      pid,
      uid: Number(field('Uid')),
      command: command.split('\0').flatMap((word) => word.split(' ')),
      seccomp: Number(field('Seccomp')),
      noNewPrivileges: field('NoNewPrivs') === '1',
      userNamespace: await readlink(`/proc/${pid}/ns/user`),
    };
  } catch {
    return null;
  }
}
