import { existsSync, mkdirSync, readdirSync, rmSync } from 'node:fs';
import path from 'node:path';
import { parseOptions } from './setup/options.mjs';
import { ROOT, resolveFromInitCwd } from './setup/paths.mjs';
import { runHere, STOP_SIGNALS } from './setup/processes.mjs';
import { exitWithError, log, SetupError } from './setup/report.mjs';
import { setup } from './setup.mjs';
import { startDisplay, whyNoDisplay, windowEnvironment } from './start/display.mjs';

const HELP = `npm run demo [-- --pictures DIR] [--fast]

A demo of two minutes that plays by itself: three kiosks sell from one pool, the leader is killed, the others continue, one
sells on alone, all return, and a fourth kiosk is added. Each step is explained, and pictures of the windows are saved.

  --pictures DIR   save the pictures there; default: test-results/demo, which is emptied first
  --fast           no pauses for reading
`;

/** The limit is for each step, so that a slow machine only slows the demo down. */
const STEP_MAX_MS = 240_000;

async function main() {
  const { values } = parseOptions('npm run demo', HELP, { options: { pictures: { type: 'string' }, fast: { type: 'boolean' } } });
  const pictureFolder = values.pictures === undefined ? path.join(ROOT, 'test-results', 'demo') : resolveFromInitCwd(values.pictures);
  const isHeadless = (await whyNoDisplay()) !== null;
  await setup(isHeadless ? ['windows', 'virtual displays'] : ['windows']);
  if (values.pictures === undefined) rmSync(pictureFolder, { recursive: true, force: true });
  else if (existsSync(pictureFolder) && readdirSync(pictureFolder).length > 0)
    throw new SetupError(`${pictureFolder} is not empty: choose another folder for the pictures`);
  mkdirSync(pictureFolder, { recursive: true });
  // Import Vite only now that the set-up has installed it. It is needed to load the demo, which is written in TypeScript.
  const { runnerImport } = await import('vite');
  /** @type {{ module: typeof import('../e2e/demo') }} */
  const { module } = await runnerImport(path.join(ROOT, 'e2e', 'demo.ts'), { configFile: false });
  const display = isHeadless ? await startDisplay() : null;
  process.env = windowEnvironment(display);
  const demo = new module.Demo(pictureFolder, values.fast === true, () => timer.refresh());
  if (isHeadless) log('There is no display, so the windows are on a virtual one. See the pictures.');
  /** @type {Promise<void> | null} */
  let shutdown = null;
  const stopAll = () => {
    shutdown ??= demo.remove().then(() => display?.stop());
    return shutdown;
  };
  const abort = () => void stopAll().then(() => process.exit(1));
  for (const signal of STOP_SIGNALS) process.on(signal, abort);
  const timer = setTimeout(() => {
    log(`A step took longer than ${STEP_MAX_MS / 60_000} minutes, so the demo was stopped.`);
    abort();
  }, STEP_MAX_MS);
  const startedAt = performance.now();
  try {
    await demo.play();
  } catch (error) {
    // An error is expected during a shutdown, because the demo's windows have been closed.
    if (shutdown !== null) return shutdown;
    if (demo.startFailure === null) throw error;
  } finally {
    clearTimeout(timer);
    await stopAll();
  }
  if (demo.startFailure !== null) {
    for (const signal of STOP_SIGNALS) process.off(signal, abort);
    log(`The story plays as text, without windows, because ${demo.startFailure}`);
    return runHere('story', []);
  }
  log(`
The demo is over after ${Math.round((performance.now() - startedAt) / 1_000)} s. All kiosks have stopped, and their site is deleted.
${demo.picturesTaken} pictures of the windows are in ${pictureFolder}`);
}

main().catch(exitWithError);
