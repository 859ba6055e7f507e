import { execFileSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { once } from 'node:events';
import { readFile, writeFile } from 'node:fs/promises';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { expect, it, onTestFinished, vi } from 'vitest';
import { tempPath } from '../../shared/testing/folder';
import { skipAllBecause } from '../../shared/testing/skip';
import { ACTIONLINT, findTool, installTool } from './tools.mjs';

vi.mock('./libraries.mjs', () => ({ findProgram: () => null }));
skipAllBecause(process.platform === 'linux' ? null : 'these tools are only installed on Linux');

it('downloads a tool from its makers if there is no micromamba, and rejects a damaged archive', async () => {
  await writeFile(tempPath('actionlint'), 'the program');
  const archive = execFileSync('tar', ['-cz', 'actionlint'], { cwd: tempPath() });
  const sums = `${createHash('sha256').update(archive).digest('hex')}  tool.tar.gz\n`;
  let servedArchive = archive.subarray(1);
  const server = createServer(({ url }, response) => response.end(url === `/v1/${ACTIONLINT.checksums}` ? sums : servedArchive));
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const tool = { ...ACTIONLINT, archive: `http://127.0.0.1:${(server.address() as AddressInfo).port}/v1/tool.tar.gz` };
  vi.stubEnv('XDG_CACHE_HOME', tempPath());
  const stderrSpy = vi.spyOn(process.stderr, 'write').mockReturnValue(true);
  onTestFinished(() => void server.close());

  await installTool(tool);
  expect(stderrSpy).toHaveBeenLastCalledWith(expect.stringContaining('tool.tar.gz has the wrong checksum'));
  expect(findTool(tool)).toBeNull();
  servedArchive = archive;
  await installTool(tool);
  expect(await readFile(findTool(tool)!, 'utf8')).toBe('the program');
});
