import { spawnSync } from 'node:child_process';
import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';
import { ROOT } from '../../scripts/setup/paths.mjs';
import { ACTIONLINT, findTool } from '../../scripts/setup/tools.mjs';
import { skipBecause } from '../../shared/testing/skip';

const FOLDER = path.join(ROOT, '.github', 'workflows');

it('actionlint accepts the GitHub Actions workflows', (context) => {
  const actionlint = findTool(ACTIONLINT) ?? skipBecause(context, 'needs actionlint, which npm test -- platforms installs on Linux x64');
  const result = spawnSync(actionlint, readdirSync(FOLDER), { cwd: FOLDER, encoding: 'utf8' });
  expect(result).toMatchObject({ status: 0, stdout: '', stderr: '' });
});

it('the inline script of the test workflow runs without an error', () => {
  const script = /node -e "(.*)"/.exec(readFileSync(path.join(FOLDER, 'test.yml'), 'utf8'))![1]!;
  expect(spawnSync(process.execPath, ['-e', script], { cwd: ROOT, encoding: 'utf8' }).stderr).toBe('');
});
