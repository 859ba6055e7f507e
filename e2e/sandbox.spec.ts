import { spawnSync } from 'node:child_process';
import { cp } from 'node:fs/promises';
import path from 'node:path';
import { expect, onlyInElectron, START_TIMEOUT_MS, test } from './harness/cluster';
import { ROOT, TestProcess } from './harness/process';

const TITLE = 'without user namespaces, npm start opens the demo and says once that it has no sandbox';

test(TITLE, onlyInElectron('it is about the start of Electron'), async ({ cluster }) => {
  // In a namespace without a mapping of user ids, a process is not root and can't create further user namespaces.
  test.skip(spawnSync('unshare', ['--user', 'true']).status !== 0, 'needs unshare --user');
  // This start also tests two other hazards: folder paths that are too long for a socket, and ELECTRON_RUN_AS_NODE, which is set in the
  // terminals of some editors.
  const longFolder = path.join(cluster.folder, 'x'.repeat(100));
  await cp(cluster.siteFolder, path.join(longFolder, 'demo'), { recursive: true });
  const env = { ...process.env, QUORUM_HOME: longFolder, TMPDIR: longFolder, ELECTRON_RUN_AS_NODE: '1' };
  const npm = new TestProcess(['unshare', '--user', 'npm', 'start'], { cwd: ROOT, env });
  try {
    await expect.poll(() => npm.stderr, { timeout: START_TIMEOUT_MS }).toMatch(/Three kiosks of one site are open|plays as text/);
    expect(npm.stderr.match(/.*sandbox.*/g)).toEqual([expect.stringMatching(/^Running without Chromium's sandbox.*user namespaces/)]);
  } finally {
    await npm.end('SIGTERM');
  }
  expect(npm.stderr).toContain('Stopped. Their data is kept');
  expect(npm.stderr).not.toContain('Still running');
});
