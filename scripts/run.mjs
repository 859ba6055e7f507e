import { spawn } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import { parseArgs } from 'node:util';
import { hasDisplay } from './setup/libraries.mjs';
import { ROOT } from './setup/paths.mjs';
import { giveUp, SetupError, say } from './setup/report.mjs';
import { setup } from './setup.mjs';
import { DEMO_KIOSKS, demoFolder } from './start/demo.mjs';
import { startDisplay, windowEnvironment } from './start/display.mjs';
import { electronCommand, passOn, pictureFile } from './start/electron.mjs';

/** `npm run kiosk|client|site|verify|simulate|bench|nemesis -- ...`: installs what is missing, then runs the program. */
const [program = '', ...args] = process.argv.slice(2);

const USAGE_ERROR = 2;
const KIOSK_USE = 'npm run kiosk -- <kiosk_id> [--site FILE] [--data DIR] [--headless] [--rejoin] [--metrics [HOST:]PORT]';
const KIOSK_HELP = `${KIOSK_USE}

Runs one kiosk in a window. Ctrl-C stops it, and so does the client's command stop. Closing the window kills the process, like
a power cut. The same command starts the kiosk again, with its data.

  --site FILE   the site's site.json, next to the kiosk's certificates; default: the demo site of npm start
  --data DIR    the folder for its data; default: the site's folder in $QUORUM_HOME or in your data folder
  --headless    run without a window, on plain Node
  --metrics P   serve metrics for Prometheus on port P, path /metrics, for this machine only; HOST:P also serves others
  --rejoin      set the data aside and join the site as a new kiosk. To let it vote again: change readmit <kiosk_id>
`;
const KIOSK_OPTIONS = {
  site: { type: 'string' },
  data: { type: 'string' },
  headless: { type: 'boolean' },
  rejoin: { type: 'boolean' },
  metrics: { type: 'string' },
  help: { type: 'boolean', short: 'h' },
};

/** Runs the program in this process, so that it gets all signals and standard streams. */
async function become(name) {
  const file = path.join(ROOT, 'out', 'main', `${name}.js`);
  process.argv = [process.argv[0], file, ...args];
  await import(pathToFileURL(file).href);
}

/** @param {string} kiosk @param {string} siteFile */
async function kioskWindow(kiosk, siteFile) {
  await setup({ window: true });
  const display = hasDisplay() ? null : await startDisplay({ endsWithLastWindow: true });
  const picture = pictureFile(siteFile, kiosk);
  if (display !== null) say(`There is no display, so the window is on a virtual one. Its current picture is ${picture}`);
  const { command, args: first } = electronCommand();
  // A kiosk of the demo returns to its place beside the others.
  const place = path.dirname(siteFile) === demoFolder() ? [`--window-column=${kiosk}/${DEMO_KIOSKS.length}`] : [];
  const child = spawn(command, [...place, ...(display === null ? [] : [`--picture=${picture}`]), ...first, ...args], {
    stdio: ['inherit', 'inherit', 'pipe'],
    env: windowEnvironment(display),
  });
  passOn(child);
  for (const signal of ['SIGTERM', 'SIGINT']) process.on(signal, () => child.kill('SIGTERM'));
  child.on('close', async (code, signal) => {
    await display?.stop();
    process.exit(code ?? (signal === 'SIGKILL' ? 137 : 1));
  });
}

/** Reads only the arguments that this script needs. The kiosk reads them all. */
function readKiosk() {
  try {
    return parseArgs({ args, options: KIOSK_OPTIONS, allowPositionals: true });
  } catch (error) {
    say(`${error.message.split(/[.\n]/)[0]}; use: ${KIOSK_USE}`);
    return process.exit(USAGE_ERROR);
  }
}

async function kiosk() {
  const { values, positionals } = readKiosk();
  if (values.help) {
    process.stdout.write(KIOSK_HELP);
    return;
  }
  const [id] = positionals;
  if (id === undefined) {
    say(`give the kiosk's number; use: ${KIOSK_USE}`);
    process.exit(USAGE_ERROR);
  }
  const siteFile = path.resolve(process.env.INIT_CWD ?? process.cwd(), values.site ?? path.join(demoFolder(), 'site.json'));
  if (!values.headless) return kioskWindow(id, siteFile);
  await setup({ window: false });
  return become('kiosk');
}

async function main() {
  if (program === 'kiosk') return kiosk();
  // Programs without a window don't need Electron.
  const window = program === 'bench' && !args.includes('--help');
  await setup({ window, virtualDisplay: window, faults: program === 'nemesis' });
  return become(program);
}

if (!existsSync(path.join(ROOT, 'package.json')) || !readFileSync(path.join(ROOT, 'package.json'), 'utf8').includes(`run.mjs ${program}"`))
  giveUp(new SetupError(`there is no program "${program}"`));
main().catch(giveUp);
