import { existsSync } from 'node:fs';
import { mkdir, readdir, symlink } from 'node:fs/promises';
import path from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { DEPTH } from '../../shared/testing/depth';
import { skipAllBecause } from '../../shared/testing/skip';
import { TestProcess } from '../harness/process';
import { TemporaryUser } from '../packages/user';
import { copySources, expectStory, REMOVAL_TIMEOUT_MS, readRegistryEnvironment, whyNoStranger } from './stranger';

skipAllBecause(whyNoStranger());

it("the README's commands work from an archive, for a new user without a display or Xvfb", { timeout: 1_200_000 }, async () => {
  const user = await TemporaryUser.create();
  onTestFinished(() => user.remove(), REMOVAL_TIMEOUT_MS);
  const folder = path.join(user.home, 'Quorum Kiosk für Gäste');
  await copySources(folder);
  await user.chown(folder);
  const programs = path.join(user.home, 'bin');
  await mkdir(programs);
  for (const name of await readdir('/usr/bin')) if (name !== 'Xvfb') await symlink(`/usr/bin/${name}`, path.join(programs, name));
  const env = {
    ...(await readRegistryEnvironment()),
    PATH: process.execPath.startsWith('/usr/bin/') ? programs : `${path.dirname(process.execPath)}:${programs}`,
    LANG: 'de_DE.UTF-8',
    NODE_ENV: 'production',
  };

  await expectStory(user, ['npm', 'start'], folder, env);
  // `npm test -- all` has just run the same tests, so only the nightly run repeats them as this user.
  if (DEPTH === 'nightly') {
    const { status, stdout, stderr } = await new TestProcess(user.wrapCommand('npm', ['test']), { cwd: folder, env }).finish();
    const report = stderr + stdout;
    expect(status, report).toBe(0);
    expect(await user.processes()).toEqual([]);
    expect(report.trim().split('\n').length, report).toBeLessThanOrEqual(24);
    expect(report).toMatch(/== story: 1 passed.*left out, because there is no display\n.*\n\d{4} passed, 0 failed(?!, \d+ flaky)/s);
  }
  // Neither has fetched Electron or touched the demo site.
  expect(['.cache/quorum-kiosk', '.cache/electron', '.local'].filter((name) => existsSync(path.join(user.home, name)))).toEqual([]);
});
