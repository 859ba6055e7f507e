/**
 * A V8 code cache for the programs that tests start, loaded with `node --require`. A test run starts them about a thousand times, and the
 * cache saves a third of the processor time that a kiosk needs until its first sale. Node's own NODE_COMPILE_CACHE does not help, because a
 * process that is killed does not write it.
 *
 * The cache is in the folder QK_CODE_CACHE, which lasts for one test run. Each subcommand has its own entries.
 */

const { existsSync, linkSync, readFileSync, statSync, writeFileSync } = require('node:fs');
const Module = require('node:module');
const path = require('node:path');
const { Script } = require('node:vm');

/**
 * V8 compiles a function when it is first called. So a program saves its code anew after each of its first seconds of processor
 * time, and the next one loads the latest stage. On a slow machine, a kiosk is not even ready at the first.
 */
const STAGE_US = 1_000_000;
const STAGES_US = [0, STAGE_US, 2 * STAGE_US, 3 * STAGE_US];
const CHECK_INTERVAL_MS = 500;

/** The scripts that this program has loaded, with the last stage of each that is known to be saved, or -1. */
const scripts = /** @type {{ script: Script, files: string[], stage: number }[]} */ ([]);

require.extensions['.js'] = (loadedModule, filename) => {
  // V8 compares only the length of the source, so the key must change when a file is rebuilt.
  const key = encodeURIComponent(`${process.argv[2]} ${filename} ${statSync(filename).mtimeMs}`);
  const files = STAGES_US.map((_, stage) => path.join(process.env.QK_CODE_CACHE ?? '', `${stage}-${key}`));
  const stage = files.findLastIndex((file) => existsSync(file));
  const cacheFile = files[stage];
  const cachedData = cacheFile === undefined ? undefined : readFileSync(cacheFile);
  const script = new Script(Module.wrap(readFileSync(filename, 'utf8')), { filename, cachedData });
  scripts.push({ script, files, stage });
  const { exports } = loadedModule;
  script.runInThisContext().call(exports, exports, Module.createRequire(filename), loadedModule, filename, path.dirname(filename));
};

function saveScripts() {
  const { user } = process.cpuUsage();
  const stage = STAGES_US.findLastIndex((us) => user >= us);
  for (const entry of scripts) {
    const cacheFile = entry.files[stage];
    if (entry.stage >= stage || cacheFile === undefined) continue;
    entry.stage = stage;
    if (existsSync(cacheFile)) continue;
    const draft = `${cacheFile}.${process.pid}`;
    try {
      writeFileSync(draft, entry.script.createCachedData());
      // Link rather than rename, because tests that kill a kiosk at its nth `rename` would count this call.
      linkSync(draft, cacheFile);
    } catch {
      // Another process was first, or the test run is over.
    }
  }
}

setInterval(() => process.cpuUsage().user >= STAGE_US && saveScripts(), CHECK_INTERVAL_MS).unref();
process.on('exit', saveScripts);
