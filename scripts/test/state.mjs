import { mkdtempSync, rmSync } from 'node:fs';
import os from 'node:os';
import path from 'node:path';

const FOLDER_PREFIX = 'qk-state-';

// On macOS the usual temporary folder is behind a symbolic link, and its path leaves too little room for the names of sockets.
if (process.platform === 'darwin') process.env.TMPDIR = '/private/tmp';

/** Gives the kiosks of a test run their own state folder. Vitest's workers load this file too, and inherit the same folder. */
if (!path.basename(process.env.XDG_STATE_HOME ?? '').startsWith(FOLDER_PREFIX)) {
  const folder = mkdtempSync(path.join(os.tmpdir(), FOLDER_PREFIX));
  process.env.XDG_STATE_HOME = folder;
  // See e2e/harness/codeCache.cjs.
  process.env.QK_CODE_CACHE = mkdtempSync(path.join(folder, 'code-'));
  if (process.platform === 'win32') process.env.LOCALAPPDATA = folder;
  process.on('exit', () => rmSync(folder, { recursive: true, force: true }));
}
