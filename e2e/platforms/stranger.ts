import { existsSync } from 'node:fs';
import { cp } from 'node:fs/promises';
import path from 'node:path';
import { execOutput, ROOT } from '../harness/process';
import { whyNoUser } from '../packages/user';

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
  for (const file of files) if (file !== '' && existsSync(path.join(ROOT, file))) await cp(path.join(ROOT, file), path.join(folder, file));
}

export async function readRegistryEnvironment(): Promise<NodeJS.ProcessEnv> {
  return {
    ...Object.fromEntries(Object.entries(process.env).filter(([name]) => NETWORK_VARIABLES.test(name))),
    npm_config_registry: (await execOutput('npm', 'config', 'get', 'registry')).trim(),
  };
}
