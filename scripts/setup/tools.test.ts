// @slow: it starts programs.

import { execFileSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { readFile, writeFile } from 'node:fs/promises';
import { expect, it, vi } from 'vitest';
import { tempPath } from '../../shared/testing/folder';
import { skipAllBecause } from '../../shared/testing/skip';
import { clearNetworkSettings, startCampus } from './testing/campus';
import { ACTIONLINT, findTool, installTool } from './tools.mjs';

vi.mock('./libraries.mjs', () => ({ findProgram: () => null }));
skipAllBecause(process.platform === 'linux' ? null : 'these tools are only installed on Linux');

it('downloads a tool from its makers, through a proxy, if there is no micromamba, and rejects a damaged archive', async () => {
  await writeFile(tempPath('actionlint'), 'the program');
  const archive = execFileSync('tar', ['-cz', 'actionlint'], { cwd: tempPath() });
  const sums = `${createHash('sha256').update(archive).digest('hex')}  tool.tar.gz\n`;
  let servedArchive = archive.subarray(1);
  const campus = await startCampus(({ url }, response) => response.end(url === `/v1/${ACTIONLINT.checksums}` ? sums : servedArchive));
  const tool = { ...ACTIONLINT, archive: 'https://mirror.invalid/v1/tool.tar.gz' };
  clearNetworkSettings();
  vi.stubEnv('npm_config_https_proxy', campus.proxy).stubEnv('npm_config_cafile', campus.caFile);
  vi.stubEnv('XDG_CACHE_HOME', tempPath());
  const stderrSpy = vi.spyOn(process.stderr, 'write').mockReturnValue(true);

  await installTool(tool);
  expect(stderrSpy).toHaveBeenLastCalledWith(expect.stringContaining('tool.tar.gz has the wrong checksum'));
  expect(findTool(tool)).toBeNull();
  servedArchive = archive;
  await installTool(tool);
  expect(await readFile(findTool(tool)!, 'utf8')).toBe('the program');
});
