import { existsSync } from 'node:fs';
import { cp, mkdir, readdir, symlink } from 'node:fs/promises';
import path from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { skipAllBecause } from '../../shared/testing/skip';
import { execOutput, ROOT, TestProcess } from '../harness/process';
import { TemporaryUser, whyNoUser } from '../packages/user';

/** The variables with which this machine reaches its registry. A new user gets no others. */
const NETWORK_VARIABLES = /^((https?|no)_proxy|NODE_EXTRA_CA_CERTS|npm_config_(registry|cafile))$/i;
/** The user ends up with about 30,000 files. A disk that discards the blocks of each deleted file can take minutes for them. */
const REMOVAL_TIMEOUT_MS = 600_000;

skipAllBecause(whyNoUser() ?? (existsSync(path.join(ROOT, '.git')) ? null : 'this folder is not a Git clone'));

it("the README's two commands work from an archive, for a new user without a display or Xvfb", { timeout: 1_200_000 }, async () => {
  const user = await TemporaryUser.create();
  onTestFinished(() => user.remove(), REMOVAL_TIMEOUT_MS);
  const folder = path.join(user.home, 'Quorum Kiosk für Gäste');
  const files = (await execOutput('git', '-C', ROOT, 'ls-files', '-z', '--cached', '--others', '--exclude-standard')).split('\0');
  for (const file of files) if (file !== '' && existsSync(path.join(ROOT, file))) await cp(path.join(ROOT, file), path.join(folder, file));
  await user.chown(folder);
  const programs = path.join(user.home, 'bin');
  await mkdir(programs);
  for (const name of await readdir('/usr/bin')) if (name !== 'Xvfb') await symlink(`/usr/bin/${name}`, path.join(programs, name));
  const env = {
    ...Object.fromEntries(Object.entries(process.env).filter(([name]) => NETWORK_VARIABLES.test(name))),
    npm_config_registry: (await execOutput('npm', 'config', 'get', 'registry')).trim(),
    PATH: process.execPath.startsWith('/usr/bin/') ? programs : `${path.dirname(process.execPath)}:${programs}`,
    LANG: 'de_DE.UTF-8',
    NODE_ENV: 'production',
  };
  const npm = async (script: string) => {
    const { status, stdout, stderr } = await new TestProcess(user.wrapCommand('npm', [script]), { cwd: folder, env }).finish();
    expect(status, stdout + stderr).toBe(0);
    expect(await user.processes()).toEqual([]);
    return stderr + stdout;
  };

  expect(await npm('start')).toMatch(/because there is no display\n.*sold tickets 1-3.*All five kiosks have the same log/s);
  const report = await npm('test');
  expect(report.trim().split('\n').length, report).toBeLessThanOrEqual(24);
  expect(report).toMatch(/== story: 1 passed.*left out, because there is no display\n.*\n\d{4} passed, 0 failed(?!, \d+ flaky)/s);
  // Neither has fetched Electron or touched the demo site.
  expect(['.cache/quorum-kiosk', '.cache/electron', '.local'].filter((name) => existsSync(path.join(user.home, name)))).toEqual([]);
});
