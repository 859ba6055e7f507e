import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { cp } from 'node:fs/promises';
import path from 'node:path';
import { expect, onlyInElectron, START_TIMEOUT_MS, test } from './harness/cluster';
import { ROOT } from './harness/process';

const TITLE = 'without user namespaces, npm start opens the demo and says once that it has no sandbox';

test(TITLE, onlyInElectron('it is about the start of Electron'), async ({ cluster }) => {
  // In a namespace without a mapping of user ids, a process is not root and can't create further user namespaces.
  test.skip(spawnSync('unshare', ['--user', 'true']).status !== 0, 'needs unshare --user');
  // This start also tests folder paths that are too long for a socket, and ELECTRON_RUN_AS_NODE, which editors' terminals pass on.
  const longFolder = path.join(cluster.folder, 'x'.repeat(100));
  await cp(cluster.siteFolder, path.join(longFolder, 'demo'), { recursive: true });
  const env = { ...process.env, QUORUM_HOME: longFolder, TMPDIR: longFolder, ELECTRON_RUN_AS_NODE: '1' };
  const npm = spawn('unshare', ['--user', 'npm', 'start'], { cwd: ROOT, env, stdio: ['ignore', 'ignore', 'pipe'] });
  const closed = once(npm, 'close');
  let output = '';
  npm.stderr.on('data', (data) => {
    output += data;
  });
  try {
    await expect.poll(() => output, { timeout: START_TIMEOUT_MS }).toMatch(/Three kiosks of one site are open|could not be opened/);
    expect(output.match(/.*sandbox.*/g)).toEqual([expect.stringMatching(/^Running without Chromium's sandbox.*user namespaces/)]);
  } finally {
    npm.kill('SIGTERM');
    await closed;
  }
  expect(output).toContain('Stopped. Their data is kept');
  expect(output).not.toContain('Still running');
});
