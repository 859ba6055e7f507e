import { existsSync } from 'node:fs';
import { mkdir } from 'node:fs/promises';
import path from 'node:path';
import { expect } from 'vitest';
import { DEPTH } from '../../shared/testing/depth';
import { type Command, execOutput, ROOT, TestProcess } from '../harness/process';
import { type TemporaryUser, whyNoUser } from '../packages/user';

/** What a new user needs to get the project, in the tests of the README's commands and of the npm package. */

/** The variables with which this machine reaches its registry. A new user gets no others. */
const NETWORK_VARIABLES = /^((https?|no)_proxy|NODE_EXTRA_CA_CERTS|npm_config_(registry|cafile))$/i;
/** The user ends up with about 30,000 files. A disk that discards the blocks of each deleted file can take minutes for them. */
export const REMOVAL_TIMEOUT_MS = 600_000;

export function whyNoStranger(): string | null {
  return whyNoUser() ?? (existsSync(path.join(ROOT, '.git')) ? null : 'this folder is not a Git clone');
}

/** Copies what Git would commit, with the changes that are not committed yet. */
export async function copySources(folder: string): Promise<void> {
  const files = (await execOutput('git', '-C', ROOT, 'ls-files', '-z', '--cached', '--others', '--exclude-standard')).split('\0');
  const input = files.filter((file) => file !== '' && existsSync(path.join(ROOT, file))).join('\0');
  await mkdir(folder, { recursive: true });
  const copy = new TestProcess(['xargs', '-0', 'cp', '-P', '--parents', '-t', folder], { cwd: ROOT, input });
  expect(await copy.finish()).toMatchObject({ status: 0 });
}

export async function readRegistryEnvironment(): Promise<NodeJS.ProcessEnv> {
  return {
    ...Object.fromEntries(Object.entries(process.env).filter(([name]) => NETWORK_VARIABLES.test(name))),
    npm_config_registry: (await execOutput('npm', 'config', 'get', 'registry')).trim(),
  };
}

/**
 * Runs a command that plays the story, and presses Ctrl-C at its first sale, by which time all of its programs have run. The nightly run
 * lets it play to its end, as `e2e/terminal.live.test.ts` always does.
 */
export async function expectStory(
  user: TemporaryUser,
  [program = '', ...args]: Command,
  cwd: string,
  env: NodeJS.ProcessEnv,
): Promise<void> {
  const story = new TestProcess(user.wrapCommand(program, args), { cwd, env, detached: true });
  if (DEPTH !== 'nightly' && (await story.waitForLine(/^sold tickets 1-3/)) !== null) process.kill(-story.pid, 'SIGINT');
  const { status, stdout, stderr } = await story.finish();
  expect(stderr + stdout).toMatch(/because there is no display\n.*sold tickets 1-3.*their site is deleted/s);
  if (DEPTH === 'nightly') expect([status, stdout], stderr).toEqual([0, expect.stringContaining('All five kiosks have the same log')]);
  await expect.poll(() => user.processes()).toEqual([]);
}
