import { execOutput } from '../harness/process';

/**
 * The command that creates mount, network and process namespaces. The kernel removes them when their first process ends, even after kill
 * -9.
 */
const UNSHARE = ['unshare', '--mount', '--net', '--pid', '--fork', '--mount-proc', '--kill-child', '--propagation', 'private'];
/** A user other than root also needs a user namespace, which the system may forbid. */
const AS_USER = ['--user', '--map-root-user'];
/** The folder in which iptables keeps its lock. */
const RUN_FOLDER = '/run';

/** The prefix that runs a command in new namespaces, or the reason why that is not possible. */
export type Sandbox = { readonly ok: true; readonly command: readonly string[] } | { readonly ok: false; readonly why: string };

export async function findSandbox(): Promise<Sandbox> {
  if (process.platform !== 'linux') return { ok: false, why: 'only Linux has namespaces' };
  const command = process.getuid?.() === 0 ? UNSHARE : [...UNSHARE, ...AS_USER];
  try {
    await execOutput(...command, 'true');
    return { ok: true, command };
  } catch (error) {
    return { ok: false, why: `no namespaces for this user (${firstLine(error)})` };
  }
}

/** Mounts a private /run and brings up the loopback device. Call it first inside the sandbox. */
export async function prepareSandbox(): Promise<void> {
  await mountTmpfs(RUN_FOLDER);
  await execOutput('ip', 'link', 'set', 'lo', 'up');
}

/** Mounts a tmpfs. `size` is in mount's format, for example 32m. */
export async function mountTmpfs(folder: string, size?: string): Promise<void> {
  await execOutput('mount', '-t', 'tmpfs', ...(size === undefined ? [] : ['-o', `size=${size}`]), 'tmpfs', folder);
}

export function firstLine(error: unknown): string {
  const { stderr, message } = error as { readonly stderr?: string; readonly message: string };
  return (stderr?.trim() || message).split('\n')[0] ?? '';
}
