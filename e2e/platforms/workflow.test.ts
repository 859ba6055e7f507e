import { spawnSync } from 'node:child_process';
import { cpSync, readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';
import { APP_VERSION } from '../../main/lib/version';
import { ROOT } from '../../scripts/setup/paths.mjs';
import { ACTIONLINT, findTool } from '../../scripts/setup/tools.mjs';
import { tempPath } from '../../shared/testing/folder';
import { skipBecause } from '../../shared/testing/skip';

const FOLDER = path.join(ROOT, '.github', 'workflows');

it('actionlint accepts the GitHub Actions workflows', (context) => {
  const actionlint = findTool(ACTIONLINT) ?? skipBecause(context, 'needs actionlint, which npm test -- platforms installs on Linux x64');
  const result = spawnSync(actionlint, ['-config-file', '../actionlint.yaml', ...readdirSync(FOLDER)], { cwd: FOLDER, encoding: 'utf8' });
  expect(result).toMatchObject({ status: 0, stdout: '', stderr: '' });
});

it('the schedule runs every part of the nightly run', () => {
  const { stdout: help } = spawnSync(process.execPath, ['scripts/nightly.mjs', '--help'], { cwd: ROOT, encoding: 'utf8' });
  const [, scheduled] = /part: \[(.*)\]/.exec(readFileSync(path.join(FOLDER, 'nightly.yml'), 'utf8'))!;
  expect(scheduled!.split(', ')).toEqual(help.match(/(?<=^ {2})\S+/gm));
});

it('the parallel jobs run every group of .ci/run', () => {
  const { stdout: help } = spawnSync(process.execPath, ['scripts/test.mjs', '--help'], { cwd: ROOT, encoding: 'utf8' });
  const [, jobs] = /groups: \[(.*)\]/.exec(readFileSync(path.join(FOLDER, 'test.yml'), 'utf8'))!;
  expect(jobs!.split(/,? /).sort()).toEqual(
    /-- all +([^;]+);/
      .exec(help)![1]!
      .split(/, | and /)
      .sort(),
  );
});

it('the inline script of the test workflow runs without an error', () => {
  const script = /node -e "(.*)"/.exec(readFileSync(path.join(FOLDER, 'test.yml'), 'utf8'))![1]!;
  expect(spawnSync(process.execPath, ['-e', script], { cwd: ROOT, encoding: 'utf8' }).stderr).toBe('');
});

it("a tag publishes the installers with its section of the changelog, unless it is not the program's version", () => {
  const script = readFileSync(path.join(FOLDER, 'test.yml'), 'utf8').split('run: |').at(-1)!;
  const cwd = tempPath('checkout');
  for (const file of ['package.json', 'CHANGELOG.md']) cpSync(path.join(ROOT, file), path.join(cwd, file));
  const publish = (tag: string, isReleased = false) => {
    const gh = `gh() { echo "$@"; [ "$2" != view ] || ${isReleased}; }`;
    return spawnSync('bash', ['-ec', `${gh}; GITHUB_REF_NAME=${tag}; ${script}`], { cwd, encoding: 'utf8' });
  };
  expect(publish(`v${APP_VERSION}`)).toMatchObject({ status: 1, stdout: '', stderr: 'No system has passed its tests.\n' });
  cpSync(path.join(ROOT, 'LICENSE'), path.join(cwd, 'installers/a.deb'));
  expect(publish(`v${APP_VERSION}`, true)).toMatchObject({
    status: 0,
    stdout: `release upload v${APP_VERSION} installers/a.deb --clobber\n`,
  });
  expect(publish('v99.0.0')).toMatchObject({ status: 1, stdout: '' });
  expect(publish(`v${APP_VERSION}`).stdout).toContain(`release create v${APP_VERSION} installers/a.deb `);
  const notes = readFileSync(path.join(cwd, 'notes.md'), 'utf8');
  expect(notes).toMatch(/^- /m);
  expect(notes).not.toMatch(/^##? /m);
});
