// Runs an unpacked application: `electron [-r module] <folder> [arguments]`. It replaces the default_app.asar that the fallback runtime
// lacks.
import fs from 'node:fs';
import { Module } from 'node:module';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import { app } from 'electron/main';

// Node's and Electron's typings leave out these functions, which Electron's own default app uses too.
/** @typedef {{ _preloadModules(names: unknown[]): void, _resolveFilename(name: string, parent: null, isMain: boolean): string }} Loader */
const loader = /** @type {typeof Module & Loader} */ (Module);
const internalApp = /** @type {typeof app & Record<'setVersion' | 'setAppPath', (value: string) => void>} */ (app);

const preloadModules = [];
let folder;
for (let index = 1; index < process.argv.length && folder === undefined; index += 1) {
  const arg = process.argv[index] ?? '';
  if (arg === '-r' || arg === '--require') {
    index += 1;
    preloadModules.push(process.argv[index]);
  } else if (arg === '-v' || arg === '--version') {
    console.log(`v${process.versions.electron}`);
    process.exit(0);
  } else if (!arg.startsWith('-')) folder = path.resolve(arg);
}
if (folder === undefined) {
  console.error('use: electron [-r module] <application folder> [arguments]');
  process.exit(1);
}
// Preload the modules given with -r. Playwright uses that option to load its own module.
if (preloadModules.length > 0) loader._preloadModules(preloadModules);

Object.assign(process, { defaultApp: true });
try {
  const manifestFile = path.join(folder, 'package.json');
  if (fs.existsSync(manifestFile)) {
    const { version, productName, name, desktopName } = JSON.parse(fs.readFileSync(manifestFile, 'utf8'));
    if (version) internalApp.setVersion(version);
    if (productName ?? name) app.name = productName ?? name;
    app.setDesktopName(desktopName ?? `${app.name}.desktop`);
    internalApp.setAppPath(folder);
  }
  const entry = loader._resolveFilename(folder, null, true);
  // Await the import, as Electron does for a packaged application. A mistake such as a top-level `await app.whenReady()` then hangs in
  // development too, not only after packaging.
  await import(pathToFileURL(entry).href);
} catch (error) {
  console.error('The application threw an error while it was loaded:\n', error);
  process.exit(1);
}
