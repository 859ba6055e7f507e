import { rmSync, statSync } from 'node:fs';
import { enableCompileCache } from 'node:module';
import path from 'node:path';
import { cacheFolder, IS_PACKAGE, ROOT } from './paths.mjs';

/**
 * The compiled code of the built programs. Node adds to it when a program ends, and ignores what does not match its source. Nothing is
 * written into the npm package, so that has its cache in the user's folder.
 */
const CODE_CACHE = IS_PACKAGE ? path.join(cacheFolder(), 'code') : path.join(ROOT, 'node_modules', '.code-cache');

/**
 * Reports whether this user owns the folder, or the one in which it would be made. A run with sudo must neither run code that another user
 * has left there, nor leave files that the owner can't delete.
 * @param {string} folder
 * @returns {boolean}
 */
function isOwn(folder) {
  try {
    const { uid } = statSync(folder);
    return uid === (process.getuid?.() ?? uid);
  } catch {
    return path.dirname(folder) !== folder && isOwn(path.dirname(folder));
  }
}

const mayUseCache = () => isOwn(IS_PACKAGE ? CODE_CACHE : path.join(ROOT, 'main'));

/** Spares the next run of a built program most of its compiling. It does nothing if the cache can't be written. */
export function enableCodeCache() {
  if (mayUseCache()) enableCompileCache(CODE_CACHE);
}

/** Each build gives its files new names, so the cache would only grow. */
export function clearCodeCache() {
  if (mayUseCache()) rmSync(CODE_CACHE, { recursive: true, force: true, maxRetries: 3 });
}
