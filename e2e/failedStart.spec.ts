import { cp, readdir, readFile, rm, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { expect, NIGHTLY, onlyInElectron, test } from './harness/cluster';
import { Namespace } from './harness/namespace';
import { ROOT, TestProcess } from './harness/process';

/** Runs the real `npm start` with a broken build, which it sees in place of out/. */

const DETAILS = { ...onlyInElectron('it is about the start of Electron'), tag: ['@electron', NIGHTLY.tag] };
const THROW = 'throw new Error("broken");';
const PAGE_SCRIPT = /^renderer\/assets\/index-.*\.js$/;
const THROW_AT_COMMAND = `require("node:net").Socket.prototype.emit = function (name, data, ...rest) {
  if (name === "data" && String(data).startsWith('{"seq"')) ${THROW}
  return require("node:events").prototype.emit.call(this, name, data, ...rest);
};`;
const CLOSE = 'require("electron").app.on("browser-window-created", (_, window) => setImmediate(() => window.close()));';

/** The file, the code that goes before its own or null to delete it, and what the user reads. */
const FAULTS: Record<string, [RegExp, string | null, RegExp]> = {
  'a broken worker': [/^main\/worker\.js$/, THROW, /as text.* kiosk \d threw Error: broken/],
  'a worker that fails at its first command': [
    /^main\/worker\.js$/,
    THROW_AT_COMMAND,
    /as text.* kiosk \d (threw Error: broken|ended with status 70)/,
  ],
  'a broken page': [PAGE_SCRIPT, THROW, /as text.* kiosk \d has an error in its page: Uncaught Error: broken/],
  'a missing screen': [/^renderer\/assets\/OtherScreen-.*\.js$/, null, /as text.* lacks the file .*OtherScreen/],
  'a broken preload script': [/^preload\/index\.cjs$/, THROW, /as text.* preload script: Error: broken/],
  'a killed process': [/^main\/worker\.js$/, 'process.kill(process.pid, "SIGKILL");', /as text.* kiosk \d was killed by SIGKILL/],
  'a closed window': [/^main\/window\.cjs$/, CLOSE, /was closed before all three were open.*Stopped/s],
};

/** Returns the command lines of the running processes that name a folder. */
async function listProcesses(folder: string): Promise<string[]> {
  const commands = await Promise.all((await readdir('/proc')).map((pid) => readFile(`/proc/${pid}/cmdline`, 'utf8').catch(() => '')));
  return commands.filter((command) => command.includes(folder));
}

for (const [name, [pattern, code, expected]] of Object.entries(FAULTS)) {
  test(`after ${name}, npm start says what has happened and leaves no kiosk running`, DETAILS, async ({ cluster }) => {
    const mounts = await Namespace.open();
    if (typeof mounts === 'string') return test.skip(true, mounts);
    const [out, demo] = [path.join(cluster.folder, 'out'), path.join(cluster.folder, 'demo')];
    await cp(cluster.siteFolder, demo, { recursive: true });
    await cp(path.join(ROOT, 'out'), out, { recursive: true });
    const file = path.join(out, (await readdir(out, { recursive: true })).find((other) => pattern.test(other))!);
    await (code === null ? rm(file) : writeFile(file, code + (await readFile(file, 'utf8'))));
    await mounts.run('mount --bind $1 $2', out, path.join(ROOT, 'out'));
    const env = { ...process.env, QUORUM_HOME: cluster.folder, TMPDIR: cluster.folder };
    const npm = new TestProcess([...mounts.commandPrefix, process.execPath, path.join(ROOT, 'scripts/main.mjs'), 'start'], { env });
    try {
      await npm.waitForLine(/^sold ticket|are open/);
      expect(npm.stderr).toMatch(expected);
      expect(npm.stderr).not.toContain('are open');
      expect(npm.stdout.includes('sold ticket')).toBe(code !== CLOSE);
      await expect.poll(() => listProcesses(demo)).toEqual([]);
    } finally {
      await npm.end('SIGTERM');
      await mounts.close();
    }
  });
}
