import { execFileSync } from 'node:child_process';
import { copyFileSync, mkdirSync, readdirSync } from 'node:fs';
import path from 'node:path';
import { PLAYWRIGHT, ROOT } from './setup/paths.mjs';
import { exitWithError, log } from './setup/report.mjs';
import { setup } from './setup.mjs';
import { startDisplay, windowEnvironment } from './start/display.mjs';

/** The pictures that `npm run pictures` updates in docs/pictures, keyed by the title of the end-to-end test that takes them. */
const PICTURES_BY_TEST = {
  'axe finds nothing on any screen': ['sell', 'sales', 'reports', 'events', 'kiosks', 'log'],
  'an evening with': ['print', 'refunds', 'gate', 'shift'],
  'held tickets are sold': ['holds'],
  'a visitor buys': ['start'],
  'a finger is enough': ['keyboard'],
  'from the first start': ['first-screen', 'create', 'recovery-sheet', 'add-kiosk', 'join', 'backups', 'ready', 'stolen', 'restore'].map(
    (name) => `install-${name}`,
  ),
};

async function main() {
  await setup({ window: true, virtualDisplay: true });
  const display = await startDisplay();
  const resultsFolder = path.join(ROOT, 'test-results', 'e2e');
  try {
    execFileSync(process.execPath, [PLAYWRIGHT, 'test', '-g', Object.keys(PICTURES_BY_TEST).join('|')], {
      cwd: ROOT,
      stdio: 'inherit',
      env: windowEnvironment(display),
    });
  } finally {
    await display.stop();
  }
  const target = path.join(ROOT, 'docs', 'pictures');
  mkdirSync(target, { recursive: true });
  for (const [testTitle, names] of Object.entries(PICTURES_BY_TEST)) {
    // Playwright names each result folder after the spec file, followed by the test's title.
    const folder = readdirSync(resultsFolder).find((name) => name.includes(`-${testTitle.replaceAll(' ', '-').slice(0, 8)}`));
    if (folder === undefined) throw new Error(`no pictures of the test "${testTitle} ..." in ${resultsFolder}`);
    for (const name of names) {
      copyFileSync(path.join(resultsFolder, folder, `${name}.png`), path.join(target, `${name}.png`));
      log(path.join('docs', 'pictures', `${name}.png`));
    }
  }
}

main().catch(exitWithError);
