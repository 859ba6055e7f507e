import { chmodSync, existsSync } from 'node:fs';
import { createRequire } from 'node:module';
import path from 'node:path';
import { makePackageFiles } from './dist/packageFiles.mjs';
import { formatRevision, prepareSite } from './dist/site.mjs';
import { chooseTargets, whyUnbuildable } from './dist/targets.mjs';
import { routeBuilderDownloads } from './setup/network.mjs';
import { parseOptions } from './setup/options.mjs';
import { ROOT, resolveFromInitCwd } from './setup/paths.mjs';
import { exitWithError, log, SetupError, step } from './setup/report.mjs';
import { isFallbackRuntime, runtimeVersion } from './setup/runtime.mjs';
import { setup } from './setup.mjs';

const HELP = `npm run dist -- [package] ...                          make packages for this system, in release/
npm run dist -- --site <folder or file> [package] ...  make them for one site, in release/<site>/. They fill in its name, currency,
                                                       time zone, region, events and counter settings, and contain no secret

  Linux     dir (the unpacked app)  tar.gz  deb  AppImage
  Windows   dir  nsis
  macOS     dir  dmg

By default it makes all that are possible here.
`;

const RELEASE_FOLDER = path.join(ROOT, 'release');
const GENERATED_FOLDER = path.join(RELEASE_FOLDER, '.made');

/**
 * Returns the names of the targets that can be built here. A target that can't be built is skipped with a message, or causes an error if it
 * was requested by name.
 * @param {import('./dist/targets.mjs').Target[]} targets
 * @param {boolean} wereRequested
 */
async function filterTargets(targets, wereRequested) {
  const targetNames = [];
  for (const target of targets) {
    const reason = await whyUnbuildable(target);
    if (reason === null) targetNames.push(target.name);
    else if (wereRequested) throw new SetupError(reason);
    else log(`Left out: ${reason}.`);
  }
  return targetNames;
}

async function main() {
  const { values, positionals: requestedNames } = parseOptions('npm run dist', HELP, {
    options: { site: { type: 'string' } },
    allowPositionals: true,
  });
  const siteSource = values.site === undefined ? null : resolveFromInitCwd(values.site);
  const chosenTargets = chooseTargets(requestedNames, process.platform);
  await setup(['windows']);
  const targets = await filterTargets(chosenTargets, requestedNames.length > 0);
  routeBuilderDownloads();
  process.chdir(ROOT);
  const require = createRequire(import.meta.url);
  const { build, Platform } = require('electron-builder');
  const { path7za } = require('7zip-bin');
  // 7zip-bin ships the binary without execute permission.
  chmodSync(path7za, 0o755);
  process.env.ELECTRON_BUILDER_7ZIP_PATH ??= path7za;
  process.env.ELECTRON_BUILDER_COMPRESSION_LEVEL ??= '1';
  if (existsSync('/usr/bin/dpkg-deb')) process.env.CUSTOM_FPM_PATH ??= path.join(ROOT, 'scripts', 'dist', 'fpm-deb.mjs');
  const electronVersion = runtimeVersion();
  const { version: baseVersion } = require(path.join(ROOT, 'package.json'));
  const version = isFallbackRuntime() ? `${baseVersion}-fallback` : baseVersion;
  if (isFallbackRuntime()) log(`This package contains the fallback runtime, Electron ${electronVersion}: for tests, NOT for production.`);
  await step('icons and papers', () => makePackageFiles(GENERATED_FOLDER, version));
  const siteFiles = siteSource === null ? null : await step("the site's template", () => prepareSite(siteSource, RELEASE_FOLDER));
  await build({
    projectDir: ROOT,
    targets: Platform.current().createTarget(targets),
    publish: 'never',
    config: {
      extends: 'electron-builder.yml',
      // `productName` becomes the folder name in /opt. It must have no space, or Chromium's SUID sandbox helper can't start the app.
      ...(process.platform === 'linux' ? { productName: 'quorum-kiosk', buildNumber: formatRevision(new Date()) } : {}),
      electronVersion,
      electronDist: path.join(ROOT, 'node_modules', 'electron', 'dist'),
      extraMetadata: { version },
      ...(siteFiles === null
        ? {}
        : { directories: { output: siteFiles.output }, extraResources: [{ from: siteFiles.template, to: 'template.json' }] }),
    },
  });
  log(`The packages are in ${siteFiles?.output ?? RELEASE_FOLDER}.`);
}

main().catch(exitWithError);
