// @slow: it starts programs.

import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import path from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import { Site } from '../e2e/harness/site';
import { tempPath } from '../shared/testing/folder';
import { skipAllBecause } from '../shared/testing/skip';
import { isAlive } from './setup/lock.mjs';
import { ROOT } from './setup/paths.mjs';

describe('a clone on Windows or macOS', () => {
  skipAllBecause(existsSync(path.join(ROOT, '.git')) ? null : 'this folder is not a Git clone');
  const git = (...args: string[]) => execFileSync('git', args, { cwd: ROOT, encoding: 'utf8' });
  const listFiles = () => git('ls-files', '-z').split('\0').filter(Boolean);

  it('has LF line endings even with core.autocrlf, except in batch files', async () => {
    git('-c', 'core.autocrlf=true', 'checkout-index', '--all', `--prefix=${tempPath()}/`);
    const crlfFiles: string[] = [];
    for (const file of listFiles()) {
      const bytes = await readFile(tempPath(file));
      if (!bytes.includes(0) && bytes.includes('\r\n')) crlfFiles.push(file);
    }
    expect(crlfFiles).toEqual(['exec.cmd', 'scripts/dist/resources/quorum-kiosk-tool.cmd']);
  });

  // Windows and macOS ignore case in file names, so an import of './Cart' would find cart.ts instead of Cart.tsx.
  it('has no files or modules whose names differ only in case', () => {
    const names = [...new Set(listFiles().map((file) => file.replace(/\.(tsx?|m?js)$/, '')))].map((name) => name.toLowerCase());
    expect(names.filter((name, index) => names.indexOf(name) !== index)).toEqual([]);
  });

  it('has no symbolic links, and no names that Windows forbids', () => {
    expect(git('ls-files', '--stage')).not.toMatch(/^120000/m);
    expect(listFiles().filter((file) => /[<>:"\\|?*]|(^|\/)(con|prn|aux|nul|com\d|lpt\d)([./]|$)/i.test(file))).toEqual([]);
  });
});

describe('npm run kiosk', () => {
  skipAllBecause(process.platform === 'win32' ? 'Windows has no signals' : null);

  it.each(['SIGTERM', 'SIGINT'] as const)('stops the kiosk in order when npm gets %s', async (signal) => {
    const site = await Site.create({ kiosks: 1 });
    onTestFinished(() => site.remove());
    const npm = spawn('npm', ['run', '-s', 'kiosk', '--', '1', '--headless', '--site', site.siteFile, '--data', site.dataFolder(1)], {
      cwd: ROOT,
    });
    const [readyLine] = await once(npm.stdout, 'data');
    const { pid } = JSON.parse(String(readyLine).slice('ready '.length));
    onTestFinished(() => {
      if (isAlive(pid)) process.kill(pid, 'SIGKILL');
    });
    npm.kill(signal);
    expect(await once(npm, 'exit')).toEqual([0, null]);
    expect(isAlive(pid)).toBe(false);
  });
});
