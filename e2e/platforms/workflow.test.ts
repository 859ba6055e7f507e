import { spawnSync } from 'node:child_process';
import { readdirSync } from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';
import { ROOT } from '../../scripts/setup/paths.mjs';
import { ACTIONLINT, findTool } from '../../scripts/setup/tools.mjs';
import { skipBecause } from '../../shared/testing/skip';

it('actionlint accepts the GitHub Actions workflows', (context) => {
  const actionlint = findTool(ACTIONLINT) ?? skipBecause(context, 'needs actionlint, which npm test -- platforms installs on Linux x64');
  const cwd = path.join(ROOT, '.github', 'workflows');
  expect(spawnSync(actionlint, readdirSync(cwd), { cwd, encoding: 'utf8' })).toMatchObject({ status: 0, stdout: '', stderr: '' });
});
