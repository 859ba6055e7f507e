import { accessSync, existsSync, readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import os from 'node:os';
import path from 'node:path';

export const ROOT = path.resolve(import.meta.dirname, '../..');
/**
 * Whether this is the npm package instead of a checkout. The package comes built and without its sources. It may belong to another user,
 * so nothing is written into it.
 */
export const IS_PACKAGE = existsSync(path.join(ROOT, 'package.json')) && !existsSync(path.join(ROOT, 'main'));
export const PLAYWRIGHT = path.join(ROOT, 'node_modules', '@playwright', 'test', 'cli.js');

/** Returns the path of a program that the build has made. @param {string} name `cli`, or a developer's program such as `bench` */
export function builtProgramPath(name) {
  return path.join(ROOT, 'out', 'main', `${name}.js`);
}

/** Returns the exports of a bundle that the build has made for the scripts. @param {'prompt' | 'kioskOptions'} name */
export function loadBuilt(name) {
  return createRequire(import.meta.url)(builtProgramPath(name));
}

/** Resolves a path from the folder in which the user typed the command. npm keeps that folder in INIT_CWD. @param {string} file */
export function resolveFromInitCwd(file) {
  return path.resolve(process.env.INIT_CWD ?? '', file);
}

/** Reads a JSON file, without checking its shape. @param {string} file */
export function readJson(file) {
  // `trim` removes a byte order mark.
  return JSON.parse(readFileSync(file, 'utf8').trim());
}

/**
 * Reports whether this user has access to a file.
 * @param {string} file
 * @param {number} mode for example `constants.W_OK`
 */
export function canAccess(file, mode) {
  try {
    accessSync(file, mode);
    return true;
  } catch {
    return false;
  }
}

/** Returns the folder for downloads that all checkouts of this user share. */
export function cacheFolder() {
  if (process.platform === 'win32') return path.join(process.env.LOCALAPPDATA ?? os.homedir(), 'quorum-kiosk', 'cache');
  if (process.platform === 'darwin') return path.join(os.homedir(), 'Library', 'Caches', 'quorum-kiosk');
  return path.join(process.env.XDG_CACHE_HOME || path.join(os.homedir(), '.cache'), 'quorum-kiosk');
}

/** Returns the folder with the data of this user's sites, as in main/io/site/folders.ts. */
export function appHomeFolder() {
  const { QUORUM_HOME, APPDATA, XDG_DATA_HOME } = process.env;
  if (QUORUM_HOME) return resolveFromInitCwd(QUORUM_HOME);
  if (process.platform === 'win32') return path.join(APPDATA ?? path.join(os.homedir(), 'AppData', 'Roaming'), 'quorum-kiosk');
  if (process.platform === 'darwin') return path.join(os.homedir(), 'Library', 'Application Support', 'quorum-kiosk');
  return path.join(XDG_DATA_HOME || path.join(os.homedir(), '.local', 'share'), 'quorum-kiosk');
}

/** Returns the version of Electron that package.json names. @returns {string} */
export function packagedElectronVersion() {
  return readJson(path.join(ROOT, 'package.json')).devDependencies.electron;
}

/** Returns the folder that has Electron in `dist`. */
export function electronFolder() {
  return IS_PACKAGE ? path.join(cacheFolder(), `runtime-${packagedElectronVersion()}`) : path.join(ROOT, 'node_modules', 'electron');
}
